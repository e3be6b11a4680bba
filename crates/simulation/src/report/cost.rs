//! Measures the average cost of a command in a run: the messages sent, and the latency in message delays.

use crate::simulation::{ClientOperation, EventKind, World};
use consensus_protocols::protocol::{NodeId, Problem, TimingModel};

/// The message count and latency of an average command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cost {
    /// The number of applied commands, at the node that has applied the most.
    pub commands: u64,
    /// The total number of messages sent.
    pub sent: u64,
    /// The average number of messages per command, in tenths.
    pub messages: u64,
    /// The average number of message delays from a client's request to the reply, in tenths. A broadcast is measured up
    /// to its delivery at the other nodes.
    pub delays: Option<u64>,
}

/// The maximum number of events that are followed back along a causal chain.
const MAX_CHAIN_LENGTH: usize = 200;

/// How many of a node's most recent deliveries are searched for a broadcast command.
const MAX_DELIVERIES_SEARCHED: usize = 200;

impl Cost {
    /// Returns the cost so far, or `None` before the first delivery. The latency is averaged over the last
    /// `sample_size` answered operations.
    pub fn of(world: &World, sample_size: usize) -> Option<Cost> {
        let sent = world.message_counts().iter().map(|counts| counts.sent).sum();
        let nodes = NodeId::all(usize::from(world.scenario().nodes));
        let commands = nodes.map(|node| world.application(node).applied).max().filter(|commands| *commands > 0)?;
        let answered = world.clients().history().iter().rev().filter(|operation| operation.answered.is_some());
        let mut count = 0;
        let mut sum: u64 = 0;
        for operation in answered.take(sample_size) {
            let (_, invocation) = operation.invoked;
            for_each_completion(world, operation, |event| {
                let delays = message_delays(world, event, invocation);
                // The sender of a broadcast delivers it without a delay.
                if delays > 0 || world.scenario().protocol.problem != Problem::Broadcast {
                    count += 1;
                    sum += delays;
                }
            });
        }
        let delays = (sum * 10).checked_div(count);
        Some(Cost { commands, sent, messages: sent * 10 / commands, delays })
    }
}

/// Calls `visit` with the events that complete `operation`: its reply, or the deliveries of a broadcast.
fn for_each_completion(world: &World, operation: &ClientOperation, mut visit: impl FnMut(u32)) {
    if world.scenario().protocol.problem != Problem::Broadcast {
        if let Some((_, event, _)) = operation.answered {
            visit(event);
        }
        return;
    }
    for node in NodeId::all(usize::from(world.scenario().nodes)) {
        let mut delivered = world.application(node).delivered.iter().rev().take(MAX_DELIVERIES_SEARCHED);
        if let Some(delivery) = delivered.find(|delivery| delivery.command == operation.command) {
            visit(delivery.event);
        }
    }
}

/// Returns the number of messages between nodes on the causal chain from `event` back to `start`.
fn message_delays(world: &World, mut event: u32, start: u32) -> u64 {
    let events = &world.trace().events;
    // In a synchronous protocol a timer ends each round. A round in which a message arrived counts as one delay.
    let has_rounds = world.scenario().protocol.timing == TimingModel::Synchronous;
    let is_arrival = |number: u32| events.get(number as usize).is_some_and(|event| event.kind == EventKind::Arrive);
    let mut delays = 0;
    for _ in 0..MAX_CHAIN_LENGTH {
        if event <= start {
            break;
        }
        let Some(record) = events.get(event as usize) else { break };
        let is_delay = match record.kind {
            EventKind::Arrive => record.peer != record.node,
            EventKind::Fire if has_rounds => (record.cause..event).any(is_arrival),
            _ => false,
        };
        if is_delay {
            delays += 1;
        }

        // An event that is its own cause starts the chain.
        if record.cause >= event {
            break;
        }
        event = record.cause;
    }
    delays
}
