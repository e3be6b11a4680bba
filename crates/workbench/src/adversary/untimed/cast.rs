//! The nodes of an episode.

use crate::adversary::draw::{Odds, any_of};
use crate::adversary::run::Run;
use crate::cluster::Nodes;
use consensus_engine::protocol::{NodeId, NodeSet, Problem, majority};
use consensus_engine::simulation::Random;

/// The node that acts in an episode, and the nodes that reach each other.
#[derive(Clone, Copy)]
pub struct Cast {
    pub actor: NodeId,
    /// It includes the actor.
    pub group: NodeSet,
}

impl Cast {
    /// Draws the cast of the episode after `earlier` ones. `was_interrupted`: the last one has ended in the middle of its work.
    pub fn draw(run: &Run, earlier: &[Cast], was_interrupted: bool, random: &mut Random) -> Cast {
        let size = usize::from(run.size());
        let quorum = run.world.quorum().max(majority(size));
        let Some(&last) = earlier.last() else {
            // Most runs begin with the same nodes, so that their first calls are already in the cache.
            let first = if Odds(12).hit(random) { 0 } else { random.below(size as u64) as usize };
            let members = random.one_of(&[quorum, quorum, quorum, quorum, quorum, size, size, quorum - 1]).max(1);
            let group = (first..first + members).map(|node| NodeId((node % size) as u8)).collect();
            return Cast { actor: NodeId(first as u8), group };
        };
        if Odds(if was_interrupted { 8 } else { 3 }).hit(random) {
            // The same actor goes on, mostly with fewer nodes than it needs.
            let members = random.one_of(&[1, 1, 2.min(quorum - 1), quorum - 1, quorum - 1, quorum]);
            let preferred = if members < quorum && Odds(8).hit(random) { last.group } else { NodeSet::all(size) };
            return Cast::around(last.actor, members, &[preferred], size, random);
        }
        let all = NodeSet::all(size);
        if let Some(leader) = run.leaders().pop().filter(|_| Odds(4).hit(random)) {
            // The leader meets nodes that have missed what it did.
            let members = random.one_of(&[2, quorum, quorum, size]);
            return Cast::around(leader, members, &[all.difference(last.group)], size, random);
        }
        // A node seldom gets anywhere with nodes whose logs are ahead of its own.
        let is_promising = Odds(13).hit(random);
        let supporters = |node| if is_promising { not_ahead_of(run, node) } else { all };
        let actor = next_actor(run, earlier, last, &|node| supporters(node).len() >= quorum, random);
        let members = random.one_of(&[quorum, quorum, quorum, quorum, quorum, quorum, quorum - 1, size]);
        let supporters = supporters(actor);
        let (outsiders, bystanders) =
            (supporters.difference(last.group), supporters.difference(NodeSet::of(last.actor)));
        let preferred = [outsiders, bystanders, supporters];
        Cast::around(actor, members, &preferred[random.one_of(&[0, 0, 0, 0, 1, 2, 2, 2])..], size, random)
    }

    /// Draws a group of `members` nodes, from each of the `preferred` sets in turn, and then from all `size` nodes.
    fn around(actor: NodeId, members: usize, preferred: &[NodeSet], size: usize, random: &mut Random) -> Cast {
        let mut group = NodeSet::of(actor);
        for nodes in preferred.iter().chain([&NodeSet::all(size)]) {
            while group.len() < members
                && let Some(node) = any_of(random, nodes.difference(group).iter())
            {
                group.insert(node);
            }
        }
        Cast { actor, group }
    }
}

/// Returns the nodes whose logs do not end later than that of `node`.
fn not_ahead_of(run: &Run, node: NodeId) -> NodeSet {
    let end = |node: NodeId| Some(Nodes::of(&run.world)?.members[node.index()].last_state()?.view.end());
    run.nodes().filter(|other| end(*other) <= end(node)).collect()
}

/// Draws a node that has missed the last episode, an earlier actor that returns, or any node.
fn next_actor(
    run: &Run,
    earlier: &[Cast],
    last: Cast,
    has_chance: &dyn Fn(NodeId) -> bool,
    random: &mut Random,
) -> NodeId {
    let world = &run.world;
    let can_act = |node: &NodeId| match world.scenario().protocol.problem {
        Problem::Broadcast => true,
        Problem::Consensus => world.application(*node).delivered.is_empty(),
        Problem::Replication => world.timers(*node).next().is_some() || world.leadership(*node).is_some(),
    };
    let able: NodeSet =
        run.nodes().filter(can_act).filter(|node| has_chance(*node) || world.leadership(*node).is_some()).collect();
    let others = able.difference(NodeSet::of(last.actor));
    let preferred = match random.below(8) {
        0..=2 => others.difference(last.group),
        3..=5 => others.intersection(earlier.iter().map(|cast| cast.actor).collect()),
        6 => others,
        _ => able,
    };
    [preferred, others, able].into_iter().find_map(|nodes| any_of(random, nodes.iter())).unwrap_or(last.actor)
}
