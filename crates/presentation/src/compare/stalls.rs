//! Explains the stalls in a comparison of runs. While a run commits nothing, an observer polls it for the reason, and
//! divides the stall into *spells*: intervals with a single reason. Times are in µs.
//!
//! For example, a stall after the leader crashes may have a `NoLeader` spell during the election, and then an
//! `Uncommitted` spell while the new leader replicates its entries.

use consensus_protocols::protocol::{LivenessCondition, NodeId, Problem};
use consensus_simulation::account::{self, Change, Experiment, Observation, Outcome, Sentence};
use consensus_simulation::diagnosis::stall::{self, Progress, StallWatch};
use consensus_simulation::simulation::World;

/// An interval in which a run commits nothing.
#[derive(Clone, Debug, PartialEq)]
pub struct Stall {
    pub from: u64,
    pub to: u64,
    /// The main reason: that of the longest spell, or of the last spell if the run has not recovered.
    pub reason: Reason,
    /// The event count at a moment when the main reason applied.
    pub(crate) event: u32,
    /// The significant spells in time order: the longest, any that is long enough to be a stall itself, and the last if
    /// the run has not recovered. The stall starts at the last commit, which can be before its first spell.
    pub spells: Vec<Spell>,
    /// Whether the run has not recovered, and will not until something is changed.
    pub is_lasting: bool,
}

/// An interval of a stall during which the reason stays the same.
#[derive(Clone, Debug, PartialEq)]
pub struct Spell {
    pub from: u64,
    pub to: u64,
    pub reason: Reason,
    /// The event count when this reason was last observed.
    pub event: u32,
}

/// Why a run commits nothing. If several reasons apply, only the most fundamental is reported.
#[derive(Clone, Debug, PartialEq)]
pub enum Reason {
    /// The run cannot progress without an intervention. Holds the engine's explanation.
    Stuck(String),
    /// An adversary chooses the delays.
    Adversary,
    /// No running node leads.
    NoLeader,
    /// This node leads the highest epoch, but cannot reach a quorum.
    NoQuorum(NodeId),
    /// The network has not reached its global stabilisation time (GST).
    Unstable,
    /// This node leads the highest epoch, and has entries that it has not committed.
    Uncommitted(NodeId),
    /// This node leads the highest epoch, and has committed its whole log.
    NoRequest(NodeId),
    /// The log is leaderless, and no node has finished the current epoch.
    OpenEpoch,
    /// No node leads, and each delivery needs a message from every node.
    AwaitsAll,
    /// This node leads the highest epoch, and is Byzantine.
    Equivocates(NodeId),
    /// Experiments have found another cause. Holds its description.
    Found(String),
}

impl Reason {
    /// Returns the cause of `stall`, or the state of the leader if the pause has no lasting cause.
    fn of(world: &World, stall: Option<stall::Stall>) -> Reason {
        let is_delayed = world.scenario().protocol.problem == Problem::Broadcast && world.scenario().nodes > 1;
        let stall = stall.filter(|stall| stall.progress != Progress::Unknown);
        let first_change = stall.as_ref().and_then(|stall| stall.repairs.first()?.experiment.changes.first());
        match (&stall, first_change) {
            (Some(stall), _) if stall.diagnosis.stuck => Reason::Stuck(describe(world, stall)),
            (_, Some(Change::StopAdversary)) => Reason::Adversary,
            (_, Some(Change::EndLateness)) if world.is_unstable() => Reason::Unstable,
            (Some(stall), _) if !describe(world, stall).is_empty() => Reason::Found(describe(world, stall)),
            _ if world.network().adversarial() || (is_delayed && world.has_unbounded_adversary()) => Reason::Adversary,
            _ if is_delayed && world.is_unstable() => Reason::Unstable,
            _ => Reason::of_leader(world),
        }
    }

    fn of_leader(world: &World) -> Reason {
        // Either twin of a Byzantine node can lead.
        let summaries = |node| {
            let second_twin = world.cluster().second_summary(node).map(|(summary, _)| summary);
            world.cluster().summary(node).into_iter().chain(second_twin).map(move |summary| (node, summary))
        };
        let leaders = world.running().iter().flat_map(summaries).filter(|(_, summary)| summary.leads);
        let has_quorum = |node| world.network().neighbors(node, world.voters()).len() >= world.quorum();
        let Some((leader, state)) = leaders.max_by_key(|(_, summary)| summary.epoch) else {
            return Reason::without_leader(world);
        };

        if !has_quorum(leader) {
            Reason::NoQuorum(leader)
        } else if world.byzantine_nodes().contains(leader) {
            Reason::Equivocates(leader)
        } else if state.committed < state.last {
            Reason::Uncommitted(leader)
        } else {
            Reason::NoRequest(leader)
        }
    }

    fn without_leader(world: &World) -> Reason {
        let protocol = world.scenario().protocol;
        if protocol.is_leaderless_log() {
            Reason::OpenEpoch
        } else if protocol.liveness_condition == LivenessCondition::AllNodes {
            Reason::AwaitsAll
        } else {
            Reason::NoLeader
        }
    }
}

/// Names the faults of a stall, with its proof or the experiment that has ended it. The text has no measured figures,
/// because a new text begins a new spell.
fn describe(world: &World, stall: &stall::Stall) -> String {
    let mut sentences = account::status(world, world.now(), Vec::new(), &stall.diagnosis.evidence);
    sentences.retain(|sentence| {
        matches!(sentence, Sentence::Fault(_) | Sentence::Rule(_) | Sentence::Observation(Observation::Recovering(_)))
    });
    let repair = stall.repairs.first().filter(|_| !stall.diagnosis.stuck).map(|repair| {
        Sentence::Experiment(Experiment { changes: repair.experiment.changes.clone(), outcome: Outcome::Resumed })
    });
    sentences.extend(repair);
    account::text(&sentences, world.scenario().protocol)
}

/// The minimum time between two polls of a run.
const POLL_INTERVAL_US: u64 = 20_000;
/// A run counts as stalled if it commits nothing for longer than this.
pub(super) const STALL_THRESHOLD_US: u64 = 200_000;

/// Collects the spells since a run's last commit.
#[derive(Default)]
pub(super) struct StallObserver {
    spells: Vec<Spell>,
    /// The time of the last poll or commit.
    polled_at: u64,
    watch: StallWatch,
    /// Whether the last poll has found that the run commits nothing unless something changes.
    is_stalled: bool,
}

impl StallObserver {
    /// Discards all spells, because the run has committed a command at `now`.
    pub(super) fn restart(&mut self, now: u64) {
        self.spells.clear();
        self.polled_at = now;
    }

    /// Records the current reason if the poll interval has passed. Does only a small part of any experiments.
    pub(crate) fn poll(&mut self, world: &World) {
        if world.now() < self.polled_at + POLL_INTERVAL_US {
            return;
        }
        self.watch.advance(world, &|| false);
        if !self.is_busy() {
            self.record(world, world.now());
        }
    }

    /// Returns whether the same state has to be polled again.
    pub(crate) fn is_busy(&self) -> bool {
        self.watch.is_busy()
    }

    /// Extends the last spell to `now`, and starts a new spell if the reason has changed.
    fn record(&mut self, world: &World, now: u64) {
        let stall = self.watch.stall(world);
        self.is_stalled = stall.as_ref().is_some_and(|stall| stall.progress == Progress::Stalled);
        let reason = Reason::of(world, stall);
        let event = world.events();
        self.polled_at = now;
        if let Some(last) = self.spells.last_mut() {
            last.to = now;
        }
        match self.spells.last_mut().filter(|last| last.reason == reason) {
            Some(last) => last.event = event,
            None => self.spells.push(Spell { from: now, to: now, reason, event }),
        }
    }

    /// Returns the stall that ends with the latest event of `world`. `recovers` says whether that event commits a
    /// command.
    pub(crate) fn finish_stall(&mut self, (from, to): (u64, u64), world: &World, recovers: bool) -> Stall {
        if !recovers || self.spells.is_empty() {
            self.record(world, world.now().min(to));
        }
        let mut spells = std::mem::take(&mut self.spells);
        let last = spells.len() - 1;
        spells[last].to = to;

        let length = |spell: &Spell| spell.to - spell.from;
        let longest = (0..=last).max_by_key(|index| length(&spells[*index])).unwrap_or(last);
        let longest_event = spells[longest].event;
        let main = if recovers { longest } else { last };
        let Spell { reason, event, .. } = spells[main].clone();

        // Keep the main spell, the longest, and any that would be a stall on its own.
        spells
            .retain(|spell| spell.event == event || spell.event == longest_event || length(spell) > STALL_THRESHOLD_US);

        let is_lasting = !recovers && self.is_stalled;
        Stall { from, to, reason, event, spells, is_lasting }
    }
}
