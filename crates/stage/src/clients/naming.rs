//! The names of clients and the positions of their commands, as the stage and the panel of a node have them.

use crate::state::{requests, run};
use consensus_engine::properties::Reply;
use consensus_engine::protocol::{ClientId, NodeId};
use consensus_engine::simulation::{ClientOperation, FIRST_ONE_SHOT, World, letters};
use indexmap::IndexMap;

/// The name of the visitor.
pub(super) const VISITOR: &str = "you";

/// How the clients of a run and their commands are named.
pub(super) struct Naming<'a> {
    world: &'a World,
    /// The number of clients that ask again and again.
    pub regular: u32,
    /// The row of each of the visitor's commands, from 0. Commands that overlap in time need a row each.
    visitor: IndexMap<ClientId, usize>,
    /// Whether a position is the reply itself, which counts no no-op and no duplicate.
    counts_commands: bool,
}

impl Naming<'_> {
    /// `conflict` are the operations whose replies do not fit together. If their positions in the logs would hide that, all
    /// positions are those of the replies.
    pub fn of<'a>(world: &'a World, conflict: &[&ClientOperation]) -> Naming<'a> {
        let (mut visitor, mut busy_until) = (IndexMap::new(), Vec::new());
        for operation in requests::sent(world).filter_map(|(event, _)| requests::invoked_in(world, event)) {
            let row = busy_until.iter().position(|end| *end <= operation.invoked.0).unwrap_or(busy_until.len());
            busy_until.resize(busy_until.len().max(row + 1), 0);
            busy_until[row] = operation.answered.map_or(u64::MAX, |(at, ..)| at);
            visitor.insert(operation.command.client, row);
        }
        let is_kept = |one: &ClientOperation, other: &ClientOperation| {
            count(one).cmp(&count(other)) == in_log(world, one).cmp(&in_log(world, other))
        };
        let counts_commands = !conflict.iter().all(|one| conflict.iter().all(|other| is_kept(one, other)));
        let regular = world.scenario().clients.map_or(0, |clients| u32::from(clients.count));
        Naming { world, regular, visitor, counts_commands }
    }

    /// Returns the name of a client: "A" for the first one. Clients that ask only once come after the regular ones.
    pub fn client(&self, id: ClientId) -> String {
        match self.visitor.get(&id) {
            Some(0) => VISITOR.to_owned(),
            Some(row) => format!("{VISITOR} ({})", row + 1),
            None => letters(id.0.checked_sub(FIRST_ONE_SHOT).map_or(id.0, |place| self.regular + place))
                .to_ascii_uppercase(),
        }
    }

    /// Returns the position in the log at which a command has been appended, once its client has the reply.
    pub fn position(&self, operation: &ClientOperation) -> Option<u64> {
        let position = if self.counts_commands { count(operation) } else { in_log(self.world, operation) };
        position.filter(|_| run::is_log(self.world))
    }
}

/// Returns the reply to an append: the number of commands up to its own.
fn count(operation: &ClientOperation) -> Option<u64> {
    if let Some((.., Reply::Length(count))) = operation.answered { Some(count) } else { None }
}

/// Returns the position of an answered append at the node that has replied, or else at any node that still has it.
fn in_log(world: &World, operation: &ClientOperation) -> Option<u64> {
    let (count, (_, event, _)) = count(operation).zip(operation.answered)?;
    let replier = world.trace().events.get(event as usize).map(|event| event.node);
    let has_it = |node: &NodeId| world.application(*node).knows(operation.command);
    let delivered = &world.application(replier.into_iter().chain(run::nodes(world)).find(has_it)?).delivered;
    let mut later = delivered.from((count as usize).saturating_sub(1));
    later.find(|own| own.applied && own.command == operation.command).map(|own| own.position)
}
