//! Reduces a failing scenario: removes steps, clients and settings as long as the same property fails.

use super::judge;
use crate::scenario::{Disk, Scenario};

/// Returns a smaller scenario that still violates `property`.
pub fn minimize(scenario: &Scenario, property: &str) -> Scenario {
    let mut minimizer = Minimizer::new(scenario.clone(), 0);
    while let Some(candidate) = minimizer.candidate() {
        let failure = judge(&candidate).ok().and_then(|outcome| outcome.failure);
        minimizer.record(failure.is_some_and(|failure| failure.property == property).then_some(candidate));
    }
    minimizer.smallest
}

/// A reduction whose caller runs the candidates, one after the other.
#[derive(Clone, Debug)]
pub struct Minimizer {
    smallest: Scenario,
    /// The number of steps at the end of the script that stay.
    kept: usize,
    /// The next candidate lacks `chunk` steps from the step `from` on.
    from: usize,
    chunk: usize,
    /// Once `chunk` is 0: the next one of [`CHANGES`].
    change: usize,
}

impl Minimizer {
    /// Begins with a failing scenario. The last `kept` steps of its script are never removed.
    pub fn new(scenario: Scenario, kept: usize) -> Minimizer {
        Minimizer { chunk: scenario.script.len().saturating_sub(kept), smallest: scenario, kept, from: 0, change: 0 }
    }

    /// Returns the next scenario to try, or `None` if the reduction is complete. Call [`Minimizer::record`] after each.
    pub fn candidate(&mut self) -> Option<Scenario> {
        let mut candidate = self.smallest.clone();
        let removable = candidate.script.len().saturating_sub(self.kept);
        while self.chunk > 0 {
            if self.from < removable {
                candidate.script.drain(self.from..(self.from + self.chunk).min(removable));
                return Some(candidate);
            }
            (self.from, self.chunk) = (0, self.chunk / 2);
        }
        while candidate == self.smallest {
            CHANGES.get(self.change)?(&mut candidate);
            self.change += 1;
        }
        Some(candidate)
    }

    /// Takes the last candidate if it fails in the same way, or `None` if it does not.
    pub fn record(&mut self, failing: Option<Scenario>) {
        match failing {
            Some(candidate) => self.smallest = candidate,
            None => self.from += self.chunk,
        }
    }
}

/// Other simplifications, the largest first.
const CHANGES: [fn(&mut Scenario); 9] = [
    |scenario| scenario.clients = None,
    |scenario| halve(scenario, |clients| clients.count = 1),
    |scenario| halve(scenario, |clients| clients.operations = 1),
    |scenario| halve(scenario, |clients| clients.operations = clients.operations.div_ceil(2)),
    |scenario| scenario.settings.clear(),
    |scenario| scenario.network.duplication_ppm = 0,
    |scenario| scenario.network.loss_ppm = 0,
    |scenario| scenario.network.drift_ppm = 0,
    |scenario| scenario.disk = Disk { min_us: 0, max_us: 0 },
];

fn halve(scenario: &mut Scenario, change: fn(&mut crate::scenario::Clients)) {
    if let Some(clients) = &mut scenario.clients {
        change(clients);
    }
}
