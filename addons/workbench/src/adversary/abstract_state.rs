//! An abstraction of the cluster's state, whose hash measures the coverage of random runs. It omits node ids and exact
//! epochs, indices and values, so that similar states count as one.

use super::run::Run;
use crate::cluster::Nodes;
use crate::view::View;
use consensus_protocols::protocol::{Command, NodeId};
use consensus_simulation::properties::Reply;
use std::cmp::Ordering;

/// A log with more committed entries than these may need several batches.
const LONG_LOG: usize = 8;

/// How the nodes' roles, logs and accepted values compare to each other.
#[derive(Hash)]
pub(super) struct AbstractState {
    nodes: usize,
    /// Sorted and deduplicated, so that node ids do not matter.
    node_states: Vec<AbstractNode>,
    /// The accepted values, in the order of their ballots.
    values: Vec<AcceptedValue>,
    /// Whether a node has accepted a ballot after a higher one.
    has_ballot_regression: bool,
    has_had_leader: bool,
    has_delivered: bool,
    has_long_log: bool,
    has_read: bool,
}

/// The state of one node relative to the others.
#[derive(Hash, PartialEq, Eq, PartialOrd, Ord)]
struct AbstractNode {
    leads: bool,
    /// Whether the node is leader, and was also leader earlier in the run.
    is_reelected: bool,
    has_old_epoch: bool,
    /// Whether the node has no timer or write pending, so that only a message or a request can make it act.
    is_idle: bool,
    /// Whether its log has an entry that differs from the most up-to-date log.
    conflicts: bool,
    /// The length of its log compared to the most up-to-date log.
    length: Ordering,
    /// Whether its log reaches the highest commit index of any node.
    has_all_commits: bool,
}

/// A value that one or more nodes have accepted most recently.
#[derive(Hash)]
struct AcceptedValue {
    holders: usize,
    has_several_ballots: bool,
    is_chosen: bool,
}

impl AbstractState {
    /// Abstracts the current state of `run`.
    pub(super) fn of(run: &Run) -> AbstractState {
        let world = &run.world;
        let members = Nodes::of(world).map_or(&[][..], |nodes| &nodes.members);
        let views = || run.nodes().zip(members).filter_map(|(node, member)| Some((node, &member.last_state()?.view)));
        let latest_log =
            views().map(|(_, view)| view).max_by_key(|view| view.log_recency()).map_or(&[][..], |view| &view.log);
        let max_epoch = views().map(|(_, view)| view.epoch).max().unwrap_or(0);
        let max_committed = views().map(|(_, view)| view.committed).max().unwrap_or(0);
        let abstract_node = |(node, view): (NodeId, &View)| {
            let leads = world.leadership(node).is_some();
            AbstractNode {
                leads,
                is_reelected: leads
                    && world.leaderships().iter().filter(|leadership| leadership.node == node).count() > 1,
                is_idle: run.is_idle(node),
                has_old_epoch: view.has_log && view.epoch < max_epoch,
                conflicts: view.log.iter().zip(latest_log).any(|(own, other)| own != other),
                length: view.log.len().cmp(&latest_log.len()),
                has_all_commits: view.log.len() >= max_committed,
            }
        };
        let mut node_states: Vec<AbstractNode> = views().map(abstract_node).collect();
        node_states.sort_unstable();
        node_states.dedup();
        let last_delivered_index = world.max_delivered_index();
        let operations = world.clients().history();
        AbstractState {
            nodes: members.len(),
            node_states,
            values: accepted_values(&run.accepted),
            has_ballot_regression: run.accepted.iter().any(|history| !history.is_sorted_by_key(|(ballot, _)| *ballot)),
            has_had_leader: !world.leaderships().is_empty(),
            has_delivered: last_delivered_index > 0,
            has_long_log: max_committed > LONG_LOG,
            has_read: operations.iter().any(|operation| matches!(operation.answered, Some((_, _, Reply::Read(_))))),
        }
    }

    /// Counts the conditions in this state that tend to expose bugs, such as conflicting logs.
    pub(crate) fn risk(&self) -> u32 {
        let conditions = [
            // If the leader fails, an idle node will not take over.
            self.has_had_leader && self.node_states.iter().any(|node| node.is_idle),
            self.node_states.iter().any(|node| node.conflicts),
            self.node_states.iter().any(|node| node.is_reelected),
            self.values.len() > 1,
            self.has_ballot_regression,
        ];
        conditions.into_iter().map(u32::from).sum()
    }
}

/// Sorts the nodes' latest acceptances by ballot, and groups adjacent ones with the same command. `histories` holds
/// every `(ballot, command)` that each node has accepted.
fn accepted_values(histories: &[Vec<(u64, Command)>]) -> Vec<AcceptedValue> {
    let mut latest: Vec<(u64, Command)> = histories.iter().filter_map(|history| history.last().copied()).collect();
    latest.sort_unstable_by_key(|(ballot, _)| *ballot);
    let has_majority = |proposal: &(u64, Command)| {
        histories.iter().filter(|history| history.contains(proposal)).count() > histories.len() / 2
    };
    let summarize = |group: &[(u64, Command)]| {
        let (first_ballot, command) = group[0];
        let (last_ballot, _) = group[group.len() - 1];
        AcceptedValue {
            holders: group.len(),
            has_several_ballots: first_ballot < last_ballot,
            is_chosen: histories.iter().flatten().any(|proposal| proposal.1 == command && has_majority(proposal)),
        }
    };
    latest.chunk_by(|(_, command), (_, next)| command == next).map(summarize).collect()
}
