//! Coverage guidance for random runs, as in a coverage-guided fuzzer.
//!
//! A *feature* is a code path through a handler, or an abstract state of the cluster. When a run reaches a new feature,
//! a snapshot of the run is saved. Later runs branch from the snapshots, and prefer those with rare features.

use super::abstract_state::AbstractState;
use super::handler_summary::Impact;
use super::run::Run;
use consensus_protocols::erased::table::Index;
use consensus_protocols::fingerprint;
use consensus_simulation::simulation::Random;

const MAX_SNAPSHOTS: usize = 1_000;
/// A run branches from the best of this many randomly chosen snapshots.
const TOURNAMENT_SIZE: usize = 6;
/// One in this many runs starts from scratch, even if there are enough snapshots.
const FRESH_START_ONE_IN: u64 = 3;
/// This many script steps add one point to a snapshot's penalty.
const STEPS_PER_PENALTY: u32 = 24;

/// A run, saved when it was the first to reach a feature.
struct Snapshot<S> {
    state: S,
    /// An index into `Coverage::counts`.
    feature: u32,
    /// The number of runs that have branched from here.
    branches: u32,
    script_len: u32,
    /// See [`AbstractState::risk`].
    risk: u32,
}

/// The features reached so far, and their snapshots. `S` is the state from which a run can be resumed.
pub(crate) struct Coverage<S> {
    /// Maps the hash of a feature to its index in `counts`.
    features: Index,
    /// How often each feature was reached.
    counts: Vec<u32>,
    snapshots: Vec<Snapshot<S>>,
}

impl<S: Clone> Coverage<S> {
    pub(super) fn new() -> Self {
        Coverage { features: Index::default(), counts: Vec::new(), snapshots: Vec::new() }
    }

    /// Counts the features of the last handler call in `run`, and saves a copy of `state` if one of them is new.
    pub(super) fn observe(&mut self, run: &Run, state: &S) {
        let Some(handler) = run.last_handler else { return };
        let cluster = if handler.impact > Impact::Routine { Some(AbstractState::of(run)) } else { None };
        let mut new_feature = None;
        for hash in cluster.iter().map(fingerprint::of).chain([handler.path_hash]) {
            let index = self.features.get_or_add(hash, self.counts.len() as u32);
            match self.counts.get_mut(index as usize) {
                Some(count) => *count += 1,
                None => {
                    self.counts.push(1);
                    new_feature = Some(index);
                }
            }
        }
        let Some(feature) = new_feature else { return };
        if !run.can_branch() {
            return;
        }
        if self.snapshots.len() == MAX_SNAPSHOTS {
            let worst = (0..MAX_SNAPSHOTS).max_by_key(|index| self.penalty(*index)).unwrap_or(0);
            self.snapshots.swap_remove(worst);
        }
        let script_len = run.world.scenario().script.len() as u32;
        let risk = cluster.map_or(0, |cluster| cluster.risk());
        self.snapshots.push(Snapshot { state: state.clone(), feature, branches: 0, script_len, risk });
    }

    /// Chooses the snapshot from which the next run branches, or returns `None` if it should start from scratch.
    pub(crate) fn branch_point(&mut self, random: &mut Random) -> Option<&S> {
        if self.snapshots.len() < 2 * TOURNAMENT_SIZE || random.below(FRESH_START_ONE_IN) == 0 {
            return None;
        }
        let candidates = (0..TOURNAMENT_SIZE).map(|_| random.below(self.snapshots.len() as u64) as usize);
        let best = candidates.min_by_key(|index| self.penalty(*index))?;
        self.snapshots[best].branches += 1;
        Some(&self.snapshots[best].state)
    }

    /// Scores a snapshot; lower is better. A common feature, earlier branches and a long script raise the penalty, and
    /// a risky cluster state lowers it.
    fn penalty(&self, index: usize) -> i64 {
        let Snapshot { feature, branches, script_len, risk, .. } = self.snapshots[index];
        let frequency = self.counts[feature as usize].ilog2() / 2;
        i64::from(frequency + branches + script_len / STEPS_PER_PENALTY) - i64::from(2 * risk)
    }
}
