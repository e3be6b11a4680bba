//! Chooses the client names and log indexes that the clients' timeline shows, consistently with the rest of the page.
//!
//! A run has workload clients, which send one command after another, and one-shot clients, which send a single command.
//! Each command that the visitor (the page's user) sends has its own one-shot client.

use consensus_protocols::protocol::{ClientId, NodeId};
use consensus_simulation::properties::Reply;
use consensus_simulation::simulation::{ClientOperation, FIRST_ONE_SHOT, World, letters};
use consensus_views::state::{requests, run};
use indexmap::IndexMap;

/// The client name under which the visitor's commands appear.
pub(super) const VISITOR: &str = "you";

/// How the clients of a run and their commands are named.
pub(super) struct Naming<'a> {
    world: &'a World,
    /// The number of workload clients.
    pub workload_clients: u32,
    /// The row of each of the visitor's commands, from 0. Commands that overlap in time need a row each.
    visitor_rows: IndexMap<ClientId, usize>,
    /// Whether to show the length from each reply in place of the log index. That length excludes no-ops and
    /// duplicates.
    uses_reply_lengths: bool,
}

impl Naming<'_> {
    /// Creates the naming for a run. `conflict` holds the operations that violate linearizability. If their log indexes
    /// are ordered differently from their replies, the indexes would hide the conflict, so the replies are shown.
    pub(super) fn of<'a>(world: &'a World, conflict: &[&ClientOperation]) -> Naming<'a> {
        let orders_differ = |left: &ClientOperation, right: &ClientOperation| {
            let by_reply = reply_length(left).cmp(&reply_length(right));
            let by_index = index_in_log(world, left).cmp(&index_in_log(world, right));
            by_reply != by_index
        };
        let uses_reply_lengths = conflict.iter().any(|left| conflict.iter().any(|right| orders_differ(left, right)));
        let workload_clients = world.scenario().clients.map_or(0, |clients| u32::from(clients.count));
        Naming { world, workload_clients, visitor_rows: assign_visitor_rows(world), uses_reply_lengths }
    }

    /// Returns "you" for the visitor, and otherwise "A", "B" and so on, with the workload clients first.
    pub(super) fn client(&self, id: ClientId) -> String {
        match self.visitor_rows.get(&id) {
            Some(0) => VISITOR.to_owned(),
            Some(row) => format!("{VISITOR} ({})", row + 1),
            None => {
                let number = id.0.checked_sub(FIRST_ONE_SHOT).map_or(id.0, |offset| self.workload_clients + offset);
                letters(number).to_ascii_uppercase()
            }
        }
    }

    /// Returns the log index to show for an append, or `None` if it has no reply yet or the protocol has no log.
    pub(crate) fn log_index(&self, operation: &ClientOperation) -> Option<u64> {
        if !run::is_log(self.world) {
            return None;
        }
        if self.uses_reply_lengths { reply_length(operation) } else { index_in_log(self.world, operation) }
    }
}

/// Assigns each of the visitor's commands to the first row that is free when the command is sent.
fn assign_visitor_rows(world: &World) -> IndexMap<ClientId, usize> {
    let mut rows = IndexMap::new();
    let mut busy_until: Vec<u64> = Vec::new();
    for operation in requests::sent(world).filter_map(|(event, _)| requests::invoked_in(world, event)) {
        let (invoked_at, _) = operation.invoked;
        let row = busy_until.iter().position(|end| *end <= invoked_at).unwrap_or(busy_until.len());
        if row == busy_until.len() {
            busy_until.push(0);
        }
        busy_until[row] = operation.answered.map_or(u64::MAX, |(at, ..)| at);
        rows.insert(operation.command.client, row);
    }
    rows
}

/// Returns the reply to an append: the number of applied commands, up to and including this one.
fn reply_length(operation: &ClientOperation) -> Option<u64> {
    if let Some((.., Reply::Length(length))) = operation.answered { Some(length) } else { None }
}

/// Returns the log index of a completed append at the node that replied, or else at any node that still has it.
fn index_in_log(world: &World, operation: &ClientOperation) -> Option<u64> {
    let length = reply_length(operation)?;
    let (_, reply_event, _) = operation.answered?;
    let replier = world.trace().events.get(reply_event as usize).map(|event| event.node);
    let has_command = |node: &NodeId| world.application(*node).knows(operation.command);
    let node = replier.into_iter().chain(run::nodes(world)).find(has_command)?;
    // At least `length - 1` deliveries precede the command.
    let mut candidates = world.application(node).delivered.from((length as usize).saturating_sub(1));
    let delivery = candidates.find(|delivery| delivery.applied && delivery.command == operation.command)?;
    Some(delivery.position)
}
