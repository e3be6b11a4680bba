//! The cost of a command in messages and message delays.

use crate::simulation::{ClientOperation, EventKind, World};
use consensus_protocols::protocol::{NodeId, Problem, TimingModel};

/// The cost of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    /// The number of applied commands, at the node that has applied the most.
    pub commands: u64,
    /// The number of messages.
    pub sent: u64,
    /// The number of messages for each command, in tenths.
    pub messages: u64,
    /// The number of message delays from the request of a client to its reply, in tenths. For a broadcast: to its
    /// delivery at other nodes.
    pub delays: Option<u64>,
}

/// The greatest length of a causal chain.
const CHAIN: usize = 200;

/// How many of the last deliveries are searched for a broadcast.
const BACK: usize = 200;

impl Cost {
    /// The cost so far, or `None` before the first delivery. The delays are an average over the last `last` operations
    /// with a reply.
    pub fn of(world: &World, last: usize) -> Option<Cost> {
        let sent = world.message_counts().iter().map(|tally| tally.sent).sum();
        let nodes = NodeId::all(usize::from(world.scenario().nodes));
        let commands = nodes.map(|node| world.application(node).applied).max().filter(|commands| *commands > 0)?;
        let answered = world.clients().history().iter().rev().filter(|operation| operation.answered.is_some());
        let (mut count, mut sum) = (0, 0);
        for operation in answered.take(last) {
            ends(world, operation, |event| {
                let delays = delays(world, event, operation.invoked.1);
                // The sender of a broadcast delivers it without a delay.
                if delays > 0 || world.scenario().protocol.problem != Problem::Broadcast {
                    (count, sum) = (count + 1, sum + delays);
                }
            });
        }
        let delays = (sum * 10u64).checked_div(count);
        Some(Cost { commands, sent, messages: sent * 10 / commands, delays })
    }
}

/// Calls `each` with the events that complete `operation`: its reply, or the deliveries of a broadcast.
fn ends(world: &World, operation: &ClientOperation, mut each: impl FnMut(u32)) {
    if world.scenario().protocol.problem != Problem::Broadcast {
        return operation.answered.iter().for_each(|(_, event, _)| each(*event));
    }
    for node in NodeId::all(usize::from(world.scenario().nodes)) {
        let mut delivered = world.application(node).delivered.iter().rev().take(BACK);
        if let Some(delivery) = delivered.find(|delivery| delivery.command == operation.command) {
            each(delivery.event);
        }
    }
}

/// The number of messages between nodes on the causal chain from `event` back to `start`.
fn delays(world: &World, mut event: u32, start: u32) -> u64 {
    let events = &world.trace().events;
    // A round of the synchronous model takes one message delay and ends by the clock.
    let rounds = world.scenario().protocol.timing == TimingModel::Synchronous;
    let arrives = |at: u32| events.get(at as usize).is_some_and(|event| event.kind == EventKind::Arrive);
    let mut delays = 0;
    for _ in 0..CHAIN {
        let (true, Some(happened)) = (event > start, events.get(event as usize)) else { break };
        delays += u64::from(match happened.kind {
            EventKind::Arrive => happened.peer != happened.node,
            EventKind::Fire if rounds => (happened.cause..event).any(arrives),
            _ => false,
        });
        if happened.cause >= event {
            break;
        }
        event = happened.cause;
    }
    delays
}
