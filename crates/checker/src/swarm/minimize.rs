//! Shrinks a failing scenario by removing script steps, clients and settings, as long as the same property fails.

use super::{correct_variant_fails, fails};
use crate::checker::shrinker::{Pass, Shrinker, halvings};
use consensus_simulation::scenario::{Disk, Scenario};

/// Returns a smaller scenario that still violates `property`. If the original fails only with a deliberately broken
/// protocol variant, the result also passes with the correct protocol.
pub fn minimize(scenario: &Scenario, property: &str) -> Scenario {
    let correct_protocol_fails = correct_variant_fails(scenario, property);
    let mut minimizer = Minimizer::new(scenario.clone(), 0);
    while let Some(candidate) = minimizer.candidate() {
        let fails_the_same_way =
            fails(&candidate, property) && (correct_protocol_fails || !correct_variant_fails(&candidate, property));
        minimizer.record(fails_the_same_way.then_some(candidate));
    }
    minimizer.smallest
}

/// An incremental minimiser. It proposes candidates, and the caller runs each one and records the result.
#[derive(Clone, Debug)]
pub struct Minimizer {
    smallest: Scenario,
    /// The number of steps at the end of the script that must not be removed.
    protected_steps: usize,
    shrinker: Shrinker<Edit>,
}

#[derive(Clone, Copy, Debug)]
enum Edit {
    RemoveSteps,
    /// One of [`SIMPLIFICATIONS`].
    Simplify,
}

impl Minimizer {
    /// Creates a minimiser for a failing scenario. The last `protected_steps` steps of its script are never removed.
    pub fn new(scenario: Scenario, protected_steps: usize) -> Minimizer {
        let removals = halvings(scenario.script.len().saturating_sub(protected_steps))
            .map(|width| Pass::forward(Edit::RemoveSteps, width));
        Minimizer {
            smallest: scenario,
            protected_steps,
            shrinker: Shrinker::new(removals.chain([Pass::backward(Edit::Simplify, 1)])),
        }
    }

    /// Returns the next scenario to try, or `None` when finished. Call [`Minimizer::record`] after each candidate.
    pub fn candidate(&mut self) -> Option<Scenario> {
        let mut candidate = self.smallest.clone();
        let removable = candidate.script.len().saturating_sub(self.protected_steps);
        let count = |edit| if let Edit::Simplify = edit { SIMPLIFICATIONS.len() } else { removable };
        // Skip edits that change nothing.
        while candidate == self.smallest {
            // Running a candidate is slow, so the passes are not repeated: the next round is empty.
            match self.shrinker.next(count, || [])? {
                (Edit::RemoveSteps, indices) => {
                    candidate.script.drain(indices);
                }
                (Edit::Simplify, indices) => SIMPLIFICATIONS[indices.start](&mut candidate),
            }
        }
        Some(candidate)
    }

    /// Records the result of the last candidate. Pass the candidate if it still fails in the same way, or else `None`.
    pub fn record(&mut self, failing: Option<Scenario>) {
        if let Some(candidate) = failing {
            self.smallest = candidate;
            self.shrinker.accept();
        }
    }
}

/// Edits that simplify a scenario's configuration. They are tried from last to first.
const SIMPLIFICATIONS: [fn(&mut Scenario); 9] = [
    |scenario| scenario.disk = Disk { min_us: 0, max_us: 0 },
    |scenario| scenario.network.drift_ppm = 0,
    |scenario| scenario.network.loss_ppm = 0,
    |scenario| scenario.network.duplication_ppm = 0,
    |scenario| scenario.settings.clear(),
    |scenario| scenario.clients.iter_mut().for_each(|clients| clients.operations = clients.operations.div_ceil(2)),
    |scenario| scenario.clients.iter_mut().for_each(|clients| clients.operations = 1),
    |scenario| scenario.clients.iter_mut().for_each(|clients| clients.count = 1),
    |scenario| scenario.clients = None,
];
