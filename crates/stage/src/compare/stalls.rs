//! Why a run of a comparison commits nothing.

use crate::state::run;
use consensus_engine::diagnosis::diagnose;
use consensus_engine::protocol::{LeaderModel, LivenessCondition, NodeId};
use consensus_engine::simulation::World;

/// A time in which a run commits nothing, µs.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Stall {
    pub from: u64,
    pub to: u64,
    /// What was true for the longest part of that time, or at its end if the run has not recovered.
    pub reason: Reason,
    /// The number of events up to a moment at which it was true.
    pub event: u32,
    /// The reasons that explain it, in their order: the longest, each that is a stall by itself, and the last one if the run
    /// has not recovered. A stall counts from the last commit, so it can begin before its reason.
    pub spells: Vec<Spell>,
    /// Whether the run has not recovered, and will not until something is changed.
    pub is_lasting: bool,
}

/// A part of a stall throughout which one reason is true, µs.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Spell {
    pub from: u64,
    pub to: u64,
    pub reason: Reason,
    /// The number of events up to the last moment at which it was seen to be true.
    pub event: u32,
}

/// A claim about a run that commits nothing. Of several, the first one that is true is given.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Reason {
    /// The diagnosis has found an obstacle that lasts until something is changed. This is its sentence.
    Stuck(String),
    /// An adversary chooses the delays.
    Adversary,
    /// No running node leads.
    NoLeader,
    /// This node leads the highest epoch, and reaches no quorum of nodes that take part.
    NoQuorum(NodeId),
    /// The network is before GST.
    Unstable,
    /// This node leads the highest epoch, and has entries that it has not committed.
    Uncommitted(NodeId),
    /// This node leads the highest epoch, and has committed its whole log.
    NoRequest(NodeId),
    /// The log has no leader, and no node has ended its open epoch.
    OpenEpoch,
    /// No node leads, and each delivery needs a message from every node.
    AwaitsAll,
    /// This node leads the highest epoch, and lies.
    Lies(NodeId),
}

impl Reason {
    fn of(world: &World) -> Reason {
        if let Some(diagnosis) = diagnose(world).filter(|cause| cause.stuck) {
            return Reason::Stuck(diagnosis.why);
        }
        let summary = |node| Some((node, world.cluster().summary(node)?));
        let leaders = run::running(world).iter().filter_map(summary).filter(|(_, summary)| summary.leads);
        let has_quorum = |node| world.network().neighbors(node, run::taking_part(world)).len() >= world.quorum();
        match leaders.max_by_key(|(_, summary)| summary.epoch) {
            _ if world.is_held_up() => Reason::Adversary,
            None if world.scenario().protocol.is_leaderless_log() => Reason::OpenEpoch,
            None if world.scenario().protocol.liveness_condition == LivenessCondition::AllNodes => Reason::AwaitsAll,
            None => Reason::NoLeader,
            Some((leader, _)) if !has_quorum(leader) => Reason::NoQuorum(leader),
            _ if world.is_unstable() => Reason::Unstable,
            Some((leader, _)) if world.lying().contains(leader) => Reason::Lies(leader),
            Some((leader, summary)) if summary.committed < summary.last => Reason::Uncommitted(leader),
            Some((leader, _)) => Reason::NoRequest(leader),
        }
    }
}

/// The time between two looks at a run, µs.
const LOOK_US: u64 = 20_000;
/// A run stands still if it commits nothing for so long, µs.
pub(super) const STILL_US: u64 = 200_000;

/// The reasons that were true since the last commit of a run.
#[derive(Default)]
pub(super) struct Observations {
    spells: Vec<Spell>,
    /// The time of the last look or commit, µs.
    looked_at: u64,
}

impl Observations {
    /// Forgets all reasons: the run has committed a command at `now`, µs.
    pub fn restart(&mut self, now: u64) {
        *self = Observations { spells: Vec::new(), looked_at: now };
    }

    /// Looks at the run, unless the last look was a moment ago.
    pub fn look(&mut self, world: &World) {
        if world.now() >= self.looked_at + LOOK_US {
            self.note(world, world.now());
        }
    }

    /// Notes the reason that is true at `now`, µs.
    fn note(&mut self, world: &World, now: u64) {
        let (reason, event) = (Reason::of(world), world.events());
        self.looked_at = now;
        if let Some(last) = self.spells.last_mut() {
            last.to = now;
        }
        match self.spells.last_mut().filter(|last| last.reason == reason) {
            Some(last) => last.event = event,
            None => self.spells.push(Spell { from: now, to: now, reason, event }),
        }
    }

    /// Returns the stall that ends with the present event of `world`. `recovers`: that event commits a command.
    pub fn stall(&mut self, (from, to): (u64, u64), world: &World, recovers: bool) -> Stall {
        if !recovers || self.spells.is_empty() {
            self.note(world, world.now().min(to));
        }
        let mut spells = std::mem::take(&mut self.spells);
        let last = spells.len() - 1;
        spells[last].to = to;
        let length = |spell: &Spell| spell.to - spell.from;
        let longest = (0..=last).max_by_key(|place| length(&spells[*place])).unwrap_or(last);
        let (Spell { reason, event, .. }, longest) =
            (spells[if recovers { longest } else { last }].clone(), spells[longest].event);
        spells.retain(|spell| [event, longest].contains(&spell.event) || length(spell) > STILL_US);
        // An adversary only slows down a protocol without a leader.
        let has_leader = world.scenario().protocol.model().leadership != LeaderModel::None;
        let is_lasting = !recovers && (matches!(reason, Reason::Stuck(_)) || reason == Reason::Adversary && has_leader);
        Stall { from, to, reason, event, spells, is_lasting }
    }
}
