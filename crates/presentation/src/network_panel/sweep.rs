//! "How slow is too slow?": runs every replicated log at several positions of the delay dial, and counts its commands.

use super::{delay, timeout};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{TimingModel, growing_timeouts};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Scenario, default_model, default_scenario};
use consensus_simulation::simulation::{Options, World};
use consensus_views::setup;
use consensus_views::state::run;
use std::sync::Arc;

/// The longest delay in each run. The first is the usual Δ.
pub const DELAYS_MS: [u64; 6] = [36, 150, 300, 600, 1200, 2000];
/// The virtual duration of each run.
pub(crate) const DURATION_US: u64 = 40_000_000;

/// The result of one run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Committed(u64),
    /// A safety property was violated at this time.
    Unsafe {
        at_us: u64,
    },
}

/// One line of the chart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series {
    pub protocol: &'static AnyProtocol,
    pub has_growing_timeouts: bool,
    /// The results so far, in the order of [`DELAYS_MS`].
    pub outcomes: Vec<Outcome>,
}

/// The lines that the chart shows together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    FixedTimeouts,
    GrowingTimeouts,
    Leaderless,
}

impl Group {
    pub const ALL: [Group; 3] = [Group::FixedTimeouts, Group::GrowingTimeouts, Group::Leaderless];
}

impl Series {
    pub fn group(&self) -> Group {
        if self.protocol.is_leaderless_log() {
            Group::Leaderless
        } else if self.has_growing_timeouts {
            Group::GrowingTimeouts
        } else {
            Group::FixedTimeouts
        }
    }

    /// Returns the run for an index of [`DELAYS_MS`]. It opens at the moment of its result.
    pub fn scenario(&self, index: usize) -> Scenario {
        let Scenario { nodes, seed, .. } = setup::opening();
        let mut scenario =
            setup::paced_for_viewing(default_scenario(self.protocol, default_model(self.protocol), nodes, seed));
        if DELAYS_MS[index] * 1000 != scenario.network.delta_us {
            let step = delay::up_to(&scenario.network, DELAYS_MS[index]);
            setup::insert_step(&mut scenario, 0, step);
        }
        timeout::equalize(&mut scenario, &setup::opening());
        timeout::set_growth(&mut scenario, self.has_growing_timeouts);
        scenario.opens_at_us = Some(match self.outcomes.get(index) {
            Some(Outcome::Unsafe { at_us }) => at_us.next_multiple_of(1000),
            _ => DURATION_US,
        });
        scenario
    }

    fn start_next_run(&self) -> World {
        // Checking is slow, and only a synchronous protocol relies on the delays for its safety.
        let options = Options { trace: false, properties: self.protocol.timing == TimingModel::Synchronous };
        World::new(Arc::new(self.scenario(self.outcomes.len())), Arc::default(), options)
            .expect("the default settings are valid")
    }
}

/// The runs of the chart, which are simulated in small batches of events.
pub struct Sweep {
    pub series: Vec<Series>,
    current_run: Option<World>,
}

impl Default for Sweep {
    fn default() -> Sweep {
        let mut series = Vec::new();
        for protocol in registry::ALL.iter().filter(|protocol| protocol.has_failover() || protocol.is_leaderless_log())
        {
            series.push(Series { protocol, has_growing_timeouts: false, outcomes: Vec::new() });
            if protocol.settings.contains(&growing_timeouts::SETTING) {
                series.push(Series { protocol, has_growing_timeouts: true, outcomes: Vec::new() });
            }
        }
        Sweep { series, current_run: None }
    }
}

impl Sweep {
    /// Simulates up to `events` events. Returns false once all runs are complete.
    pub fn advance(&mut self, events: u32) -> bool {
        let Some(series) = self.series.iter_mut().find(|series| series.outcomes.len() < DELAYS_MS.len()) else {
            return false;
        };
        let world = self.current_run.get_or_insert_with(|| series.start_next_run());
        if let Some(outcome) = (0..events).find_map(|_| step(world)) {
            series.outcomes.push(outcome);
            self.current_run = None;
        }
        true
    }
}

/// Executes one event, or returns the result if the run is over.
fn step(world: &mut World) -> Option<Outcome> {
    if world.monitor().violated().is_some() {
        return Some(Outcome::Unsafe { at_us: world.now() });
    }
    if world.next_at().is_some_and(|at| at <= DURATION_US) && world.step() {
        return None;
    }
    Some(Outcome::Committed(run::nodes(world).map(|node| world.application(node).applied).max().unwrap_or(0)))
}
