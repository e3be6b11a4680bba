//! Reconstructs from the trace what the client of one command has done: which node it contacted, how often it retried,
//! and which reply it received. The page draws this client next to the nodes.

use super::reads::Reading;
use consensus_protocols::protocol::{ClientId, Command, NodeId};
use consensus_simulation::properties::Reply;
use consensus_simulation::simulation::{ClientOperation, Event, EventKind, FIRST_ONE_SHOT, World};
use consensus_views::colour;
use consensus_views::state::requests::{self, RECENT_EVENTS};
use consensus_views::state::run;

/// The maximum number of the workload's clients that are drawn. Further ones would repeat their colours.
const MAX_DRAWN_CLIENTS: u32 = colour::COLOURS;
/// The number of recent operations that are searched for a client's latest one.
const MAX_SEARCHED_OPERATIONS: usize = 1000;
/// The time from which a client shows how long it has waited, µs.
const LONG_WAIT_US: u64 = 300_000;

/// The state of a command's client at one moment.
#[derive(Clone, Debug, PartialEq)]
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
    pub(crate) requests: usize,
    /// The number of retries after a timeout.
    pub timeouts: usize,
    /// Whether the client is still waiting for a node that was down at the last request or has crashed since.
    pub is_stranded: bool,
    /// The reply as text: "OK", "failed", "empty" or the value that was read.
    pub reply: Option<String>,
    /// The time from its first request until the reply, or until now, µs.
    pub(crate) elapsed: u64,
    /// The answer, if the visitor has sent a read.
    pub reading: Option<Reading>,
}

/// Who sent a command: the page's user, the scenario's script, or a client of the workload.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Sender {
    Visitor,
    Script,
    Workload,
}

impl Client {
    /// Returns the state of an operation's client at the time `now_us`.
    pub(super) fn of(world: &World, operation: &ClientOperation, now_us: u64, sender: Sender) -> Client {
        let ClientOperation { command, invoked: (invoked_at, invoked), answered } = *operation;
        let events = &world.trace().events;
        let values = world.values();
        let end_event = answered.map_or(world.events(), |(_, reply_event, _)| reply_event + 1);
        let end_us = answered.map_or(now_us, |(answered_at, ..)| answered_at);

        let mut node = NodeId(0);
        let mut request_count = 0;
        let mut timeouts = 0;
        let mut is_stranded = false;
        let is_request = |event: &Event| event.kind == EventKind::Ask && ClientId(event.data) == command.client;
        // A stall can last for millions of events, and a client of the workload shows only its last request.
        let last_request = || (invoked..end_event).rfind(|number| events.get(*number as usize).is_some_and(is_request));
        let first_event = if sender == Sender::Workload { last_request().unwrap_or(invoked) } else { invoked };
        for event in events.from(first_event as usize).take((end_event - first_event) as usize) {
            if is_request(event) {
                node = event.node;
                is_stranded = !event.runs_handler() && !world.up().contains(node);
                request_count += 1;
                if requests::is_retry(event) {
                    timeouts += 1;
                }
            } else if event.kind == EventKind::Crash && event.node == node {
                is_stranded = true;
            }
        }
        if let Some((_, reply_event, _)) = answered
            && let Some(reply) = events.get(reply_event as usize)
        {
            node = reply.node;
        }

        Client {
            is_visitor: sender == Sender::Visitor,
            command,
            name: colour::name(command, values),
            colour: colour::colour(command, values).unwrap_or(0),
            invoked,
            node,
            requests: request_count,
            timeouts,
            is_stranded: is_stranded && answered.is_none(),
            reply: answered.map(|(.., reply)| reply_text(world, reply)),
            elapsed: end_us.saturating_sub(invoked_at),
            reading: None,
        }
    }

    /// Returns each client of the workload with its latest command, or `None` for one that has sent nothing yet.
    pub(super) fn workload(world: &World, now_us: u64) -> Vec<Option<Client>> {
        let count = world.scenario().clients.map_or(0, |workload| u32::from(workload.count));
        let latest = |id: ClientId| {
            let mut recent = world.clients().history().iter().rev().take(MAX_SEARCHED_OPERATIONS);
            let operation = recent.find(|operation| operation.command.client == id)?;
            Some(Client::of(world, operation, now_us, Sender::Workload))
        };
        (0..count.min(MAX_DRAWN_CLIENTS)).map(ClientId).map(latest).collect()
    }

    /// Returns whether the client has waited unusually long, or for a node that has crashed.
    pub fn is_held_up(&self) -> bool {
        self.reply.is_none() && (self.is_stranded || self.elapsed >= LONG_WAIT_US)
    }

    /// Returns whether the client has read a value that misses an acknowledged write.
    pub fn has_stale_answer(&self) -> bool {
        self.reading.as_ref().is_some_and(|reading| reading.missed.is_some())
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
        let has_crashed = world.account().faults().any(|(number, fault)| {
            (request_event..reply_event).contains(&number) && fault.kind == EventKind::Crash && fault.node == contacted
        });
        if !has_crashed || world.events() - request_event > RECENT_EVENTS {
            return None;
        }
        Some(Client::of(world, operation, now_us, Sender::Script))
    }
}

fn reply_text(world: &World, reply: Reply) -> String {
    match reply {
        Reply::Read(Some(value)) => colour::operand(value, world.values()),
        Reply::Read(None) => "empty".to_owned(),
        Reply::Swapped(false) => "failed".to_owned(),
        _ => "OK".to_owned(),
    }
}
