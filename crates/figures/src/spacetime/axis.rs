//! The choices for the horizontal axis of the space–time diagram, and the user-facing text of the related controls.

use super::columns::MAX_NODES;
use consensus_simulation::scenario::Scenario;

/// What the horizontal axis measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    /// One column per round of messages, such as a broadcast or the replies to it.
    Rounds,
    /// Simulated time.
    Time,
    /// One equal step per event.
    Events,
}

pub const LABEL: &str = "Axis";
pub const EARLIER: &str = "Show earlier rounds";
pub const LATER: &str = "Show later rounds";
pub const KEYS: &str = "With the diagram in focus, Page Up and Page Down move it.";
/// The caption of the diagram when its axis is [`Axis::Rounds`].
pub const ROUNDS: &str = "A column is one round of messages. If commands overlap, only one is shown.";
/// The caption of the diagram when it shows the logical clocks of a broadcast protocol.
pub const BROADCASTS: &str = "An observer keeps these clocks. A vector counts each node’s broadcasts in the causal past of an \
                              event, and a Lamport clock counts all events.";
/// The labels of the axis options for an exported figure.
pub const OF_FIGURES: [&str; 4] = ["automatic", "time", "steps", "rounds"];

impl Axis {
    pub const ALL: [Axis; 3] = [Axis::Rounds, Axis::Time, Axis::Events];

    /// Returns the default axis for a scenario: rounds, unless there are too many nodes for their labels to fit.
    pub fn clearest(scenario: &Scenario) -> Axis {
        if scenario.nodes <= MAX_NODES { Axis::Rounds } else { Axis::Time }
    }

    pub fn name(self) -> &'static str {
        match self {
            Axis::Rounds => "Rounds",
            Axis::Time => "Time",
            Axis::Events => "Events",
        }
    }
}
