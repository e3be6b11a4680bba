//! The client of one command: whom it has asked, and what it has heard.

use crate::colour;
use crate::state::requests::{self, RECENT_EVENTS};
use crate::state::run;
use consensus_engine::properties::Reply;
use consensus_engine::protocol::{Command, NodeId};
use consensus_engine::simulation::{ClientOperation, EventKind, FIRST_ONE_SHOT, World};

/// A client at one moment.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Client {
    /// Whether it is the visitor.
    pub is_visitor: bool,
    pub command: Command,
    /// The name and the colour of the command.
    pub name: String,
    pub colour: u8,
    /// The event of its first request.
    pub invoked: u32,
    /// The node that has replied, or else the node that it has asked last.
    pub node: NodeId,
    /// The number of its requests, and how many of them have followed a timeout.
    pub requests: usize,
    pub timeouts: usize,
    /// Whether its node has crashed since the last request, or was down then. False once it has a reply.
    pub is_stranded: bool,
    /// The reply, in a word.
    pub reply: Option<String>,
    /// The time from its first request until the reply, or until now, µs.
    pub elapsed: u64,
}

impl Client {
    /// Returns the client of an operation at the moment `shown`, µs.
    pub(super) fn of(world: &World, operation: &ClientOperation, shown: u64, is_visitor: bool) -> Client {
        let ClientOperation { command, invoked: (invoked_at, invoked), answered } = *operation;
        let (events, values) = (&world.trace().events, world.values());
        let end = answered.map_or(world.events(), |(_, event, _)| event + 1);
        let (mut node, mut count, mut timeouts, mut is_stranded) = (NodeId(0), 0, 0, false);
        for event in events.from(invoked as usize).take((end - invoked) as usize) {
            if event.kind == EventKind::Ask && event.data == command.client.0 {
                (node, is_stranded) = (event.node, !event.runs_handler() && !world.up().contains(event.node));
                count += 1;
                timeouts += usize::from(requests::follows_timeout(event));
            }
            is_stranded |= event.kind == EventKind::Crash && event.node == node;
        }
        let word = |reply: Reply| match reply {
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
            requests: count,
            timeouts,
            is_stranded: is_stranded && answered.is_none(),
            reply: answered.map(|(.., reply)| word(reply)),
            elapsed: answered.map_or(shown, |(at, ..)| at).saturating_sub(invoked_at),
        }
    }

    /// Returns the client of the last command of a log, if that is a single proposal whose node has crashed before it replied.
    pub(super) fn stranded(world: &World, shown: u64) -> Option<Client> {
        let operation = world.clients().history().last().filter(|last| last.command.client.0 >= FIRST_ONE_SHOT)?;
        let (first, end) = (operation.invoked.1, operation.answered.map_or(u32::MAX, |(_, event, _)| event));
        let asked = world.trace().events.get(first as usize)?.node;
        let has_crashed = run::faults(world).any(|(number, fault)| {
            (first..end).contains(&number) && fault.kind == EventKind::Crash && fault.node == asked
        });
        let is_scripted = super::input::sent(world).next().is_none();
        (run::is_log(world) && has_crashed && is_scripted && world.events() - first <= RECENT_EVENTS)
            .then(|| Client::of(world, operation, shown, false))
    }
}
