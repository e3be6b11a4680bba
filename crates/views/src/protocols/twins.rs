//! Builds the extra rows that show Byzantine nodes.
//!
//! A Byzantine node (a *liar*) is simulated as two twins (its *faces*) that share one identity. Each twin runs the
//! protocol with its own state, and talks to its own subset of the honest nodes (its *audience*).

use super::logs::{Cell, List, Logs};
use crate::colour::Names;
use crate::perspective::Perspective;
use crate::state::cluster::{Cluster, Node, Side, Status};
use crate::state::entry_status::ClusterLogs;
use crate::state::sides::{Ability, SideNote};
use consensus_protocols::protocol::{NodeId, NodeSet, NodeSummary, Problem};
use consensus_simulation::simulation::World;
use indexmap::IndexSet;
use std::rc::Rc;

/// The Byzantine nodes and their second twins. [`Cluster`] and [`Logs`] already describe the first twins.
#[derive(Clone, Debug, PartialEq)]
pub struct TwinStates {
    pub byzantine: NodeSet,
    /// The honest nodes that hear the first twins, and those that hear the second twins.
    pub audiences: [NodeSet; 2],
    /// The second twin of each Byzantine node that is up.
    pub second: Vec<SecondTwin>,
    /// Whether there are more Byzantine nodes than the protocol tolerates.
    pub are_too_many: bool,
}

/// The status and the log of a Byzantine node's second twin.
#[derive(Clone, Debug, PartialEq)]
pub struct SecondTwin {
    pub node: Node,
    pub list: Rc<List>,
}

impl TwinStates {
    /// Collects the twins. Returns `None` if all nodes are honest, or from a single node's perspective, because a node
    /// does not know which peers are Byzantine.
    pub fn of(world: &World, cluster: &Cluster, logs: &Logs) -> Option<TwinStates> {
        let byzantine = world.byzantine_nodes();
        if byzantine.is_empty() || cluster.perspective.is_some() {
            return None;
        }
        let second_twin = |id: NodeId| {
            let (summary, role) = world.cluster().second_summary(id)?;
            let first = cluster.nodes.get(id.index())?;
            let status = match first.status {
                Status::Paused => Status::Paused,
                _ if summary.leads => Status::Leads,
                _ if role.in_election() => Status::Asks,
                _ => Status::Follows,
            };
            let role = if status == Status::Leads { world.scenario().protocol.leader_word() } else { summary.role };
            let node = Node { status, role, epoch: summary.epoch, ..first.clone() };
            Some(SecondTwin { node, list: Rc::new(second_twin_log(world, id, &summary, logs)) })
        };
        Some(TwinStates {
            byzantine,
            audiences: world.byzantine_config().audiences,
            second: byzantine.iter().filter_map(second_twin).collect(),
            are_too_many: world.too_many_byzantine().is_some(),
        })
    }

    /// Returns the second twin of a Byzantine node, if that node is up.
    pub fn second_of(&self, byzantine_node: NodeId) -> Option<&SecondTwin> {
        self.second.iter().find(|twin| twin.node.id == byzantine_node)
    }

    /// Returns the twin (0 or 1) that `node` hears, or `None` if it is Byzantine itself.
    pub fn heard_by(&self, node: NodeId) -> Option<usize> {
        self.audiences.iter().position(|audience| audience.contains(node))
    }
}

/// Works like [`SideNote::of`], but counts the second twins as leaders too.
pub fn side_note(cluster: &Cluster, twins: Option<&TwinStates>, side: &Side, problem: Problem) -> Option<SideNote> {
    let mut note = SideNote::of(cluster, side, problem)?;
    let leads_side = |twin: &SecondTwin| twin.node.status == Status::Leads && side.nodes.contains(twin.node.id);
    if note.ability == Ability::CanElect && twins.is_some_and(|twins| twins.second.iter().any(leads_side)) {
        note.ability = Ability::Quorum;
    }
    Some(note)
}

/// Returns the log of a second twin, aligned with the columns of `logs`.
fn second_twin_log(world: &World, id: NodeId, twin: &NodeSummary, logs: &Logs) -> List {
    let names = Names::new(world.values());
    let entry = |index| world.cluster().second_log_entry(id, index);
    let all_logs = ClusterLogs::of(&Perspective::everything(world), super::identity(world.scenario().protocol));
    let cell = |&index: &u64| {
        let (entry, status) = all_logs.second_twin_entry(id, twin, index)?;
        Some(Cell::new(index, entry, status, &names))
    };
    let cells: Vec<Option<Cell>> = logs.columns.iter().map(cell).collect();
    let command_count = || {
        let commands =
            (1..=twin.last).filter_map(entry).map(|entry| entry.command).filter(|command| !command.is_noop());
        commands.collect::<IndexSet<_>>().len() as u64
    };
    let is_out_of_view = twin.last > 0 && cells.iter().all(Option::is_none);
    let before = is_out_of_view.then(command_count);
    List { node: id, cells, before, earlier: logs.earlier && twin.last > 0, last_committed: None }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::perspective::Perspective;
    use crate::protocols::logs::EntryStyle;
    use consensus_engine::session::Session;
    use consensus_simulation::scenario::library;

    /// One audience commits first. The other audience's entry must not be shown as replaced, because it is committed
    /// too.
    #[test]
    fn each_face_commits_its_own_command() {
        let mut session =
            Session::try_new(library::shipped("raft-lying-leader").unwrap().try_scenario().unwrap()).unwrap();
        let mut last = Vec::new();
        while session.step() {
            let world = session.world();
            let perspective = Perspective::everything(session.world());
            let cluster = Cluster::of(&perspective, world.now());
            let logs = Logs::of(&perspective, &cluster, 12, None);
            let Some(twins) = TwinStates::of(world, &cluster, &logs) else { continue };
            let lists = logs.lists.iter().chain([&twins.second[0].list]);
            let cells = lists.flat_map(|list| list.cells.iter().flatten());
            last = cells.map(|cell| (cell.text.to_string(), cell.style)).collect();
            assert!(last.iter().all(|(_, style)| *style != EntryStyle::Replaced), "{last:?}");
        }
        assert_eq!(
            last,
            ["red", "red", "blue", "blue", "red", "blue"].map(|name| (name.to_owned(), EntryStyle::Confirmed))
        );
    }
}
