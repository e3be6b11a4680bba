//! Reconstructs from the trace what the client of one command has done: which node it contacted, how often it retried,
//! and which reply it received. The page draws this client next to the nodes.

use crate::colour;
use crate::state::requests::{self, RECENT_EVENTS};
use crate::state::run;
use consensus_engine::properties::Reply;
use consensus_engine::protocol::{Command, NodeId};
use consensus_engine::simulation::{ClientOperation, EventKind, FIRST_ONE_SHOT, World};

/// The state of a command's client at one moment.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Client {
    /// Whether the page's user sent the command, rather than the scenario's script.
    pub is_visitor: bool,
    pub command: Command,
    /// The command's display name.
    pub name: String,
    /// The command's index in the colour palette.
    pub colour: u8,
    /// The number of the event in which the client first sent the command.
    pub invoked: u32,
    /// The node that replied, or else the node that the client contacted last.
    pub node: NodeId,
    /// The number of requests sent, including retries and redirections.
    pub requests: usize,
    /// The number of retries after a timeout.
    pub timeouts: usize,
    /// Whether the client is still waiting for a node that was down at the last request or has crashed since.
    pub is_stranded: bool,
    /// The reply as text: "OK", "failed", "empty" or the value that was read.
    pub reply: Option<String>,
    /// The time from its first request until the reply, or until now, µs.
    pub elapsed: u64,
}

impl Client {
    /// Returns the state of an operation's client at the time `now_us`.
    pub(super) fn of(world: &World, operation: &ClientOperation, now_us: u64, is_visitor: bool) -> Client {
        let ClientOperation { command, invoked: (invoked_at, invoked), answered } = *operation;
        let events = &world.trace().events;
        let values = world.values();
        let end = answered.map_or(world.events(), |(_, event, _)| event + 1);

        let mut node = NodeId(0);
        let mut request_count = 0;
        let mut timeouts = 0;
        let mut is_stranded = false;
        for event in events.from(invoked as usize).take((end - invoked) as usize) {
            if event.kind == EventKind::Ask && event.data == command.client.0 {
                node = event.node;
                is_stranded = !event.runs_handler() && !world.up().contains(node);
                request_count += 1;
                timeouts += usize::from(requests::is_retry(event));
            }
            is_stranded |= event.kind == EventKind::Crash && event.node == node;
        }
        let reply_text = |reply: Reply| match reply {
            Reply::Read(value) => value.map_or("empty".to_owned(), |value| colour::operand(value, values)),
            Reply::Swapped(false) => "failed".to_owned(),
            _ => "OK".to_owned(),
        };
        Client {
            is_visitor,
            command,
            name: colour::name(command, values),
            colour: colour::colour(command, values).unwrap_or(0),
            invoked,
            node: answered.and_then(|(_, event, _)| events.get(event as usize)).map_or(node, |event| event.node),
            requests: request_count,
            timeouts,
            is_stranded: is_stranded && answered.is_none(),
            reply: answered.map(|(.., reply)| reply_text(reply)),
            elapsed: answered.map_or(now_us, |(at, ..)| at).saturating_sub(invoked_at),
        }
    }

    /// Returns the client of the latest command if the node that it first contacted crashed before any reply.
    ///
    /// This applies only to a recent one-shot command from the script, in a replicated log where the user has sent no
    /// command.
    pub(super) fn stranded(world: &World, now_us: u64) -> Option<Client> {
        let operation = world.clients().history().last()?;
        let is_one_shot = operation.command.client.0 >= FIRST_ONE_SHOT;
        if !is_one_shot || !run::is_log(world) || requests::sent(world).next().is_some() {
            return None;
        }
        let (_, request_event) = operation.invoked;
        let reply_event = operation.answered.map_or(u32::MAX, |(_, event, _)| event);
        let contacted = world.trace().events.get(request_event as usize)?.node;
        let has_crashed = run::faults(world).any(|(number, fault)| {
            (request_event..reply_event).contains(&number) && fault.kind == EventKind::Crash && fault.node == contacted
        });
        if !has_crashed || world.events() - request_event > RECENT_EVENTS {
            return None;
        }
        Some(Client::of(world, operation, now_us, false))
    }
}
