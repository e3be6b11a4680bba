//! Builds the script steps that isolate a single node or reconnect it, while preserving all other partitions and cuts.
//!
//! The network blocks messages in two independent ways. A *partition* divides the nodes into groups (`is_parted`), and
//! replaces the previous partition. A *cut* blocks one link (`is_cut`) until a `Join` step repairs it. `Heal` ends
//! both.

use crate::state::run;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;
use std::iter::once;

/// Returns the groups of the current partition, or a single group if there is none. The nodes that were never cut off
/// come last.
pub fn groups(world: &World) -> Vec<NodeSet> {
    let mut groups = Vec::new();
    for node in run::nodes(world) {
        let group: NodeSet = run::nodes(world).filter(|other| !world.network().is_parted(node, *other)).collect();
        // Add each group once, at its first member.
        if group.iter().next() == Some(node) {
            groups.push(group);
        }
    }

    // The network does not store the order of the groups, so take it from the visitor's last partition.
    let listed = world.interventions().iter().rev().find_map(|intervention| match &intervention.action {
        Action::Step(Verb::Partition { groups }) => Some(groups),
        _ => None,
    });
    if let Some(listed) = listed {
        groups.compact_sort_by_key(|group| listed.iter().position(|other| other == group).unwrap_or(usize::MAX));
    }
    groups
}

/// Returns the step that cuts `node` off from all other nodes.
pub fn cut_off(world: &World, node: NodeId) -> Verb {
    Verb::Partition { groups: once(NodeSet::of(node)).chain(without_node(groups(world), node)).collect() }
}

/// Returns the steps that connect `node` to the largest group of other nodes, or no steps if it is already connected.
pub fn reconnect(world: &World, node: NodeId) -> Vec<Verb> {
    let network = world.network();
    let all = run::nodes(world);
    let mut groups = without_node(groups(world), node);
    let Some(largest) = groups.iter_mut().max_by_key(|group| group.len()) else { return Vec::new() };

    // Single cut links are independent of the partition, and each needs a step of its own.
    let links = largest.iter().flat_map(|other| [(node, other), (other, node)]);
    let joins: Vec<Verb> =
        links.filter(|(from, to)| network.is_cut(*from, *to)).map(|(from, to)| Verb::Join { from, to }).collect();
    if !largest.iter().any(|other| network.is_parted(node, other)) {
        return joins;
    }

    largest.insert(node);
    let cut_count = all.clone().flat_map(|from| all.clone().filter(move |to| network.is_cut(from, *to))).count();
    // If no partition and no cut link would remain, a single step is enough.
    if groups.len() == 1 && cut_count == joins.len() {
        return vec![Verb::Heal];
    }
    once(Verb::Partition { groups }).chain(joins).collect()
}

/// Removes `node` from `groups`, and drops a group that becomes empty.
fn without_node(mut groups: Vec<NodeSet>, node: NodeId) -> Vec<NodeSet> {
    groups.iter_mut().for_each(|group| group.remove(node));
    groups.retain(|group| !group.is_empty());
    groups
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::session::Session;

    fn session(nodes: u8) -> Session {
        let mut session = Session::try_new(setup::resized(&setup::opening(), nodes)).unwrap();
        session.advance(1_000_000);
        session
    }

    fn connect(session: &mut Session, node: u8) {
        let steps = reconnect(session.world(), NodeId(node));
        assert!(!steps.is_empty() && steps.into_iter().all(|verb| session.perform(verb)));
    }

    /// Returns the nodes that reach no other node.
    fn isolated_nodes(session: &Session) -> Vec<u8> {
        let network = session.world().network();
        let up = session.world().up();
        up.iter().filter(|node| network.neighbors(*node, up).len() == 1).map(|node| node.0).collect()
    }

    #[test]
    fn cut_offs_add_up_and_end_one_by_one() {
        for (nodes, first, second) in [(5, 0, 1), (3, 0, 1), (3, 2, 1), (3, 1, 2), (25, 24, 0)] {
            let mut session = session(nodes);
            for node in [first, second] {
                assert!(session.perform(cut_off(session.world(), NodeId(node))));
            }
            assert!(isolated_nodes(&session).contains(&first) && isolated_nodes(&session).contains(&second));
            connect(&mut session, first);
            assert_eq!(isolated_nodes(&session), [second]);
            connect(&mut session, second);
            assert!(session.world().network().is_fully_connected());
            assert_eq!(reconnect(session.world(), NodeId(first)), []);
        }
    }

    #[test]
    fn a_cut_link_between_other_nodes_stays_cut() {
        let mut session = session(5);
        session.perform(Verb::Cut { from: NodeId(3), to: NodeId(4) });
        session.perform(Verb::Cut { from: NodeId(0), to: NodeId(2) });
        session.perform(cut_off(session.world(), NodeId(0)));
        connect(&mut session, 0);
        let network = session.world().network();
        let up = session.world().up();
        assert_eq!(network.neighbors(NodeId(0), up), up);
        assert!(network.blocked(NodeId(3), NodeId(4)));
    }
}
