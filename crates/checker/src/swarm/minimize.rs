//! Reduces a failing scenario: removes steps, clients and settings as long as the same property fails.

use super::{fails, fails_with_the_rule};
use crate::checker::shrinker::{Pass, Shrinker, halvings};
use consensus_simulation::scenario::{Disk, Scenario};

/// Returns a smaller scenario that still violates `property`. If only a broken variant does so, that stays true.
pub fn minimize(scenario: &Scenario, property: &str) -> Scenario {
    let is_shared = fails_with_the_rule(scenario, property);
    let mut minimizer = Minimizer::new(scenario.clone(), 0);
    while let Some(candidate) = minimizer.candidate() {
        let fails_alike = fails(&candidate, property) && (is_shared || !fails_with_the_rule(&candidate, property));
        minimizer.record(fails_alike.then_some(candidate));
    }
    minimizer.smallest
}

/// A reduction whose caller runs the candidates, one after the other.
#[derive(Clone, Debug)]
pub struct Minimizer {
    smallest: Scenario,
    /// The number of steps at the end of the script that stay.
    kept: usize,
    shrinker: Shrinker<Edit>,
}

#[derive(Clone, Copy, Debug)]
enum Edit {
    RemoveSteps,
    /// One of [`SIMPLIFICATIONS`].
    Simplify,
}

impl Minimizer {
    /// Begins with a failing scenario. The last `kept` steps of its script are never removed.
    pub fn new(scenario: Scenario, kept: usize) -> Minimizer {
        let removals =
            halvings(scenario.script.len().saturating_sub(kept)).map(|width| Pass::forward(Edit::RemoveSteps, width));
        Minimizer {
            smallest: scenario,
            kept,
            shrinker: Shrinker::new(removals.chain([Pass::backward(Edit::Simplify, 1)])),
        }
    }

    /// Returns the next scenario to try, or `None` if the reduction is complete. Call [`Minimizer::record`] after each.
    pub fn candidate(&mut self) -> Option<Scenario> {
        let mut candidate = self.smallest.clone();
        let removable = candidate.script.len().saturating_sub(self.kept);
        let count = |edit| if let Edit::Simplify = edit { SIMPLIFICATIONS.len() } else { removable };
        while candidate == self.smallest {
            // Runs are long, so there is only one round.
            match self.shrinker.next(count, || [])? {
                (Edit::RemoveSteps, indices) => _ = candidate.script.drain(indices),
                (Edit::Simplify, indices) => SIMPLIFICATIONS[indices.start](&mut candidate),
            }
        }
        Some(candidate)
    }

    /// Takes the last candidate if it fails in the same way, or `None` if it does not.
    pub fn record(&mut self, failing: Option<Scenario>) {
        if let Some(candidate) = failing {
            self.smallest = candidate;
            self.shrinker.accept();
        }
    }
}

/// They are tried from the last to the first.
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
