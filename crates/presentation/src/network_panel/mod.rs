//! The model of the Network panel.
//!
//! A *dial* is a slider for one property of a run. The delay changes from now on, through an intervention. The other
//! dials change the scenario, and replay the run with the same faults up to the same time.

pub mod chart;
pub mod chart_words;
pub(crate) mod delay;
pub(crate) mod loss;
mod outcome;
pub mod sweep;
pub(crate) mod timeout;
pub mod words;

pub use outcome::{Baseline, Failover};
pub use timeout::set_growth;

use consensus_protocols::protocol::growing_timeouts;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::World;

/// A new value for one dial.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// The longest delay, ms.
    Delay(u64),
    /// The lower end of the protocol's main timeout, or the length of its round, ms.
    Timeout(u64),
    /// Whether timeouts grow.
    Growth(bool),
    /// The percentage of messages that are lost.
    Loss(u64),
}

impl Turn {
    /// Returns whether `scenario` has this timeout or this loss.
    pub(crate) fn is_value_of(self, scenario: &Scenario) -> bool {
        match self {
            Turn::Timeout(ms) => timeout::range_ms(scenario).is_some_and(|(min_ms, _)| min_ms == ms),
            Turn::Loss(percent) => u64::from(scenario.network.loss_ppm) == percent * u64::from(loss::PPM_PER_PERCENT),
            Turn::Growth(_) | Turn::Delay(_) => false,
        }
    }

    /// Changes the scenario of a replay. The new settings are derived from those of `original`.
    pub(crate) fn apply(self, scenario: &mut Scenario, original: &Scenario) {
        match self {
            Turn::Timeout(min_ms) => timeout::set(scenario, original, min_ms),
            Turn::Growth(grows) => set_growth(scenario, grows),
            Turn::Loss(percent) => loss::set(scenario, original, percent),
            Turn::Delay(_) => {}
        }
    }
}

/// Why a dial does not apply to a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unavailable {
    Challenge,
    Activity,
    NoRandomDelays,
    SingleNode,
    Ended,
    NoFailureDetector,
    NoLeaderBasedLog,
    LosslessModel,
}

/// A slider.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dial {
    /// The values on offer, in ascending order.
    pub stops: Vec<u64>,
    /// The present value. A scenario can set one between two stops.
    pub value: u64,
    /// The value with its unit.
    pub text: String,
    /// What the value means in this run. It can be empty.
    pub note: String,
}

impl Dial {
    /// Returns the index of the stop that is nearest to the value.
    pub fn index(&self) -> usize {
        (0..self.stops.len()).min_by_key(|index| self.stops[*index].abs_diff(self.value)).unwrap_or(0)
    }
}

/// All dials at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dials {
    pub delay: Result<Dial, Unavailable>,
    pub timeout: Result<Dial, Unavailable>,
    pub growth: Result<bool, Unavailable>,
    pub loss: Result<Dial, Unavailable>,
}

impl Dials {
    /// Reads the dials of `world`. `original` is its scenario before any replay.
    pub(crate) fn of(world: &World, original: &Scenario) -> Dials {
        let scenario = world.scenario();
        if world.network().manual() {
            return Dials::unavailable(Unavailable::NoRandomDelays);
        }
        if scenario.nodes == 1 {
            return Dials::unavailable(Unavailable::SingleNode);
        }
        let can_grow = scenario.protocol.settings.contains(&growing_timeouts::SETTING);
        Dials {
            delay: if world.accepts_actions() { Ok(delay::dial(world)) } else { Err(Unavailable::Ended) },
            timeout: timeout::dial(scenario, original).ok_or(Unavailable::NoFailureDetector),
            growth: if can_grow {
                Ok(scenario.settings.contains(&growing_timeouts::ENABLED))
            } else {
                Err(Unavailable::NoLeaderBasedLog)
            },
            loss: loss::dial(world),
        }
    }

    /// Disables the dials that would replace the scenario of a lesson or a challenge.
    pub fn without_replays(self) -> Dials {
        Dials { delay: self.delay, ..Dials::unavailable(Unavailable::Activity) }
    }

    fn unavailable(reason: Unavailable) -> Dials {
        Dials { delay: Err(reason), timeout: Err(reason), growth: Err(reason), loss: Err(reason) }
    }
}
