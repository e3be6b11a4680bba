//! Chooses the nodes that take part in an episode of an untimed random run.
//!
//! In an *episode*, one node, the *actor*, gets timeouts and requests, and messages are delivered only within a group
//! around it. The choice favours bare quorums that overlap little with the previous group, which exposes safety bugs.
//! In the lists passed to `one_of`, a value is repeated to make it more likely.

use crate::adversary::draw::{Chance, choose};
use crate::adversary::run::Run;
use crate::cluster::Nodes;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, majority};
use consensus_simulation::simulation::Random;

/// The actor and the group of one episode.
#[derive(Clone, Copy)]
pub(crate) struct Participants {
    pub actor: NodeId,
    /// The nodes that can exchange messages, including the actor.
    pub group: NodeSet,
}

impl Participants {
    /// Draws the participants of the next episode, given those of the `earlier` ones and whether the
    /// last one was interrupted.
    pub(crate) fn draw(
        run: &Run,
        earlier: &[Participants],
        was_interrupted: bool,
        random: &mut Random,
    ) -> Participants {
        let Some(&last) = earlier.last() else { return Participants::first(run, random) };

        let same_actor_chance = if was_interrupted { Chance::HALF } else { Chance::in_16(3) };
        if same_actor_chance.occurs(random) {
            return Participants::with_same_actor(run, last, random);
        }
        if let Some(leader) = run.leaders().pop()
            && Chance::in_16(4).occurs(random)
        {
            return Participants::with_leader(run, leader, last, random);
        }
        Participants::with_new_actor(run, earlier, last, random)
    }

    /// Draws consecutive nodes for the first episode.
    fn first(run: &Run, random: &mut Random) -> Participants {
        let size = usize::from(run.size());
        let quorum = quorum_size(run);
        // Most runs begin with the same nodes, so that their first calls are already in the cache.
        let first = if Chance::in_16(12).occurs(random) { 0 } else { random.below(size as u64) as usize };
        let group_size = random.one_of(&[quorum, quorum, quorum, quorum, quorum, size, size, quorum - 1]).max(1);
        let group = (first..first + group_size).map(|node| NodeId((node % size) as u8)).collect();
        Participants { actor: NodeId(first as u8), group }
    }

    /// Keeps the last actor, usually with less than a quorum.
    fn with_same_actor(run: &Run, last: Participants, random: &mut Random) -> Participants {
        let size = usize::from(run.size());
        let quorum = quorum_size(run);
        let group_size = random.one_of(&[1, 1, 2.min(quorum - 1), quorum - 1, quorum - 1, quorum]);
        let stays_in_last_group = group_size < quorum && Chance::HALF.occurs(random);
        let preferred = if stays_in_last_group { last.group } else { NodeSet::all(size) };
        Participants::around(last.actor, group_size, &[preferred], size, random)
    }

    /// Connects the leader to nodes that missed the last episode.
    fn with_leader(run: &Run, leader: NodeId, last: Participants, random: &mut Random) -> Participants {
        let size = usize::from(run.size());
        let quorum = quorum_size(run);
        let group_size = random.one_of(&[2, quorum, quorum, size]);
        Participants::around(leader, group_size, &[NodeSet::all(size).difference(last.group)], size, random)
    }

    /// Draws an actor, and a group that is likely to elect it.
    fn with_new_actor(run: &Run, earlier: &[Participants], last: Participants, random: &mut Random) -> Participants {
        let size = usize::from(run.size());
        let quorum = quorum_size(run);
        // Nodes with more up-to-date logs would probably reject the actor, so usually avoid them.
        let compares_logs = Chance::in_16(13).occurs(random);
        let supporters_of = |node| if compares_logs { not_ahead_of(run, node) } else { NodeSet::all(size) };
        let electable: NodeSet = run.nodes().filter(|node| supporters_of(*node).len() >= quorum).collect();
        let actor = next_actor(run, earlier, last, electable, random);

        let group_size = random.one_of(&[quorum, quorum, quorum, quorum, quorum, quorum, quorum - 1, size]);
        let supporters = supporters_of(actor);
        // From the least to the most overlap with the last episode.
        let preferred = [supporters.difference(last.group), supporters.difference(NodeSet::of(last.actor)), supporters];
        let skipped: usize = random.one_of(&[0, 0, 0, 0, 1, 2, 2, 2]);
        Participants::around(actor, group_size, &preferred[skipped..], size, random)
    }

    /// Builds a group of `group_size` nodes around `actor`. Draws from each `preferred` set in turn, and
    /// then from the whole cluster.
    fn around(
        actor: NodeId,
        group_size: usize,
        preferred: &[NodeSet],
        size: usize,
        random: &mut Random,
    ) -> Participants {
        let mut group = NodeSet::of(actor);
        for nodes in preferred.iter().chain([&NodeSet::all(size)]) {
            while group.len() < group_size
                && let Some(node) = choose(random, nodes.difference(group).iter())
            {
                group.insert(node);
            }
        }
        Participants { actor, group }
    }
}

/// Returns the size of a quorum, which is taken to be at least a majority.
pub(crate) fn quorum_size(run: &Run) -> usize {
    run.world.quorum().max(majority(run.size().into()))
}

/// Returns the nodes whose logs are no more up to date than that of `node`.
fn not_ahead_of(run: &Run, node: NodeId) -> NodeSet {
    let recency = |node: NodeId| Some(Nodes::of(&run.world)?.members[node.index()].last_state()?.view.log_recency());
    run.nodes().filter(|other| recency(*other) <= recency(node)).collect()
}

/// Draws the next actor. Prefers a node that missed the last episode, or the actor of an earlier one.
fn next_actor(
    run: &Run,
    earlier: &[Participants],
    last: Participants,
    electable: NodeSet,
    random: &mut Random,
) -> NodeId {
    let world = &run.world;
    let can_act = |node: &NodeId| match world.scenario().protocol.problem {
        Problem::Broadcast => true,
        Problem::Consensus => world.application(*node).delivered.is_empty(),
        Problem::Replication => world.timers(*node).next().is_some() || world.leadership(*node).is_some(),
    };
    let eligible: NodeSet = run
        .nodes()
        .filter(can_act)
        .filter(|node| electable.contains(*node) || world.leadership(*node).is_some())
        .collect();
    let others = eligible.difference(NodeSet::of(last.actor));
    let preferred = match random.below(8) {
        0..=2 => others.difference(last.group),
        3..=5 => others.intersection(earlier.iter().map(|episode| episode.actor).collect()),
        6 => others,
        _ => eligible,
    };
    // If a set is empty, fall back to the next wider one.
    [preferred, others, eligible].into_iter().find_map(|nodes| choose(random, nodes.iter())).unwrap_or(last.actor)
}
