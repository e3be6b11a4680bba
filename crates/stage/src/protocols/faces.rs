//! The faces of liars: the row of each second face, and which face each honest node hears.

use super::logs::{Cell, List, Logs};
use crate::colour::Names;
use crate::perspective::Perspective;
use crate::state::cluster::{Cluster, Node, Status};
use crate::state::entry_status::{ClusterLogs, EntryStatus};
use consensus_engine::protocol::{NodeId, NodeSet, NodeSummary};
use consensus_engine::simulation::World;
use indexmap::IndexSet;
use std::rc::Rc;

/// What the liars add to the rows. The [`Cluster`] and the [`Logs`] show their first faces.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Faces {
    pub liars: NodeSet,
    /// The honest nodes that hear the first faces, and those that hear the second faces.
    pub audiences: [NodeSet; 2],
    /// One for each liar that is up.
    pub second: Vec<SecondFace>,
    /// Whether there are more liars than the protocol tolerates.
    pub are_too_many: bool,
}

/// The second face of a liar.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct SecondFace {
    pub node: Node,
    pub list: Rc<List>,
}

impl Faces {
    /// Returns the faces, if some node lies. A single node's perspective has none, because a node does not know who lies.
    pub fn of(world: &World, cluster: &Cluster, logs: &Logs) -> Option<Faces> {
        let liars = Some(world.lying()).filter(|liars| !liars.is_empty() && cluster.perspective.is_none())?;
        let second = |liar: NodeId| {
            let ((summary, role), first) = (world.cluster().second_summary(liar)?, cluster.nodes.get(liar.index())?);
            let status = match first.status {
                Status::Paused => Status::Paused,
                _ if summary.leads => Status::Leads,
                _ if role.in_election() => Status::Asks,
                _ => Status::Follows,
            };
            let role = if status == Status::Leads { world.scenario().protocol.leader_word() } else { summary.role };
            let node = Node { status, role, epoch: summary.epoch, ..first.clone() };
            Some(SecondFace { node, list: Rc::new(list(world, liar, &summary, logs)) })
        };
        let (audiences, are_too_many) = (world.liars().audiences, world.too_many_liars().is_some());
        Some(Faces { liars, audiences, second: liars.iter().filter_map(second).collect(), are_too_many })
    }

    pub fn second_of(&self, liar: NodeId) -> Option<&SecondFace> {
        self.second.iter().find(|face| face.node.id == liar)
    }

    /// Returns the face that a node hears, 0 or 1, or `None` for a liar.
    pub fn heard_by(&self, node: NodeId) -> Option<usize> {
        self.audiences.iter().position(|audience| audience.contains(node))
    }
}

/// Returns the log of a second face, in the columns of `logs`.
fn list(world: &World, liar: NodeId, face: &NodeSummary, logs: &Logs) -> List {
    let names = Names::new(world.values());
    let entry = |position| world.cluster().second_log_entry(liar, position);
    let all_logs = ClusterLogs::of(&Perspective::everything(world), super::identity(world.scenario().protocol));
    let cell = |&position: &u64| {
        let entry = entry(position)?;
        // What a liar takes for committed counts only as far as an honest node has come.
        let is_known = position <= face.committed.min(world.frontier());
        let status = if is_known { EntryStatus::Known } else { all_logs.status(position, entry) };
        Some(Cell::new(position, entry, status, &names))
    };
    let cells: Vec<Option<Cell>> = logs.columns.iter().map(cell).collect();
    let stored = || {
        let commands =
            (1..=face.last).filter_map(entry).map(|entry| entry.command).filter(|command| !command.is_noop());
        commands.collect::<IndexSet<_>>().len() as u64
    };
    let before = (face.last > 0 && cells.iter().all(Option::is_none)).then(stored);
    List { node: liar, cells, before, earlier: logs.earlier && face.last > 0, last_committed: None }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::perspective::Perspective;
    use crate::protocols::logs::Look;
    use consensus_engine::scenario::library;
    use consensus_engine::session::Session;

    /// One audience commits first. The other one's entry is not replaced: it is committed, too.
    #[test]
    fn each_face_commits_its_own_command() {
        let mut session = Session::new(library::shipped("raft-lying-leader").unwrap().scenario().unwrap()).unwrap();
        let mut last = Vec::new();
        while session.step() {
            let (world, perspective) = (session.world(), Perspective::everything(session.world()));
            let cluster = Cluster::of(&perspective, world.now());
            let logs = Logs::of(&perspective, &cluster, 12, None);
            let Some(faces) = Faces::of(world, &cluster, &logs) else { continue };
            let lists = logs.lists.iter().chain([&faces.second[0].list]);
            let cells = lists.flat_map(|list| list.cells.iter().flatten());
            last = cells.map(|cell| (cell.text.to_string(), cell.look)).collect();
            assert!(last.iter().all(|(_, look)| *look != Look::Replaced), "{last:?}");
        }
        assert_eq!(last, ["red", "red", "blue", "blue", "red", "blue"].map(|name| (name.to_owned(), Look::Confirmed)));
    }
}
