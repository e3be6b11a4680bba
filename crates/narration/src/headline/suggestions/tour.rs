//! Guides a new visitor through the faults of a replicated log, by choosing the button that the page suggests next.

use super::{Suggestion, Try, words};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::Verb;
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::interventions;
use consensus_views::state::run;

/// The lesson on partitions, which is the last suggestion of the tour.
const PARTITION_LESSON: &str = "two-leaders";

/// The smallest cluster that can be split into a majority and a minority.
const MIN_NODES_TO_PARTITION: usize = 3;

/// Suggests the next step of a new visitor's tour: crash the leader, restart it, partition the network,
/// and finally open other scenarios or a lesson.
pub(super) fn suggestions(world: &World) -> Vec<Suggestion> {
    let node_count = usize::from(world.scenario().nodes);
    let leaders = world.running().iter().filter_map(|node| Some((world.leadership(node)?.epoch, node)));
    // The tour waits for a leader that reaches all nodes.
    let Some((_, leader)) = leaders.max().filter(|_| world.network().is_fully_connected()) else { return Vec::new() };
    let crashed = run::crashed(world);
    let has_tried = |kinds: &[EventKind]| world.account().faults().any(|(_, fault)| kinds.contains(&fault.kind));
    let has_tried_crash = has_tried(&[EventKind::Crash]);
    let has_tried_partition = has_tried(&[EventKind::Partition, EventKind::Cut]);

    if !has_tried_crash && node_count > 1 {
        let label = interventions::crash_the(world.scenario().protocol.leader_word());
        return vec![Suggestion::act(label, [Verb::Crash { node: leader }])];
    }

    if has_tried_crash && !has_tried_partition && crashed.is_empty() {
        // The partition leaves the majority with a bare quorum, so every node must have recovered before it.
        let live_members = world.up().intersection(world.members());
        if world.voters() != live_members {
            return Vec::new();
        }
        if node_count >= MIN_NODES_TO_PARTITION && world.quorum() < node_count {
            return vec![suggest_partition(world, leader)];
        }
    }

    if let Some(restart) = Suggestion::restart(world) {
        return vec![restart];
    }
    if !has_tried_crash {
        return Vec::new();
    }

    let mut suggestions = vec![Suggestion::new(words::MORE, Try::Scenarios)];
    if world.scenario().clients.is_some() {
        suggestions.push(Suggestion::new(words::LESSON, Try::Lesson(PARTITION_LESSON)));
    }
    suggestions
}

/// Suggests isolating `leader` in the largest minority that leaves the rest a quorum.
fn suggest_partition(world: &World, leader: NodeId) -> Suggestion {
    let node_count = usize::from(world.scenario().nodes);
    // A client that gets no answer tries the next node. Taking the leader's predecessors puts that one in the majority.
    let predecessors = (1..node_count).rev().map(|distance| NodeId(((leader.index() + distance) % node_count) as u8));
    let minority_size = node_count - world.quorum();
    let minority: NodeSet = std::iter::once(leader).chain(predecessors).take(minority_size).collect();
    let majority = NodeSet::all(node_count).difference(minority);
    let partition = Verb::Partition { groups: vec![minority, majority] };
    Suggestion::act(words::CUT, [partition])
}
