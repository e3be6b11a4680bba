//! The three axes of the diagram, among which the visitor chooses.

use super::columns::MOST_NODES;
use consensus_engine::scenario::Scenario;

/// What the horizontal position stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    Rounds,
    Time,
    Events,
}

pub const LABEL: &str = "Axis";
pub const EARLIER: &str = "Show earlier rounds";
pub const LATER: &str = "Show later rounds";
pub const KEYS: &str = "With the diagram in focus, Page Up and Page Down move it.";
/// The sentence above the rounds.
pub const ROUNDS: &str = "A column is one round of messages. If commands overlap, only one is shown.";
/// The sentence above the clocks of a broadcast.
pub const BROADCASTS: &str = "An observer keeps these clocks. A vector counts each node’s broadcasts in the causal past of an \
                              event, and a Lamport clock counts all events.";
/// The choices for a figure.
pub const OF_FIGURES: [&str; 4] = ["automatic", "time", "steps", "rounds"];

impl Axis {
    pub const ALL: [Axis; 3] = [Axis::Rounds, Axis::Time, Axis::Events];

    /// Returns the axis on which the diagram of a run opens.
    pub fn clearest(scenario: &Scenario) -> Axis {
        if scenario.nodes <= MOST_NODES { Axis::Rounds } else { Axis::Time }
    }

    pub fn name(self) -> &'static str {
        match self {
            Axis::Rounds => "Rounds",
            Axis::Time => "Time",
            Axis::Events => "Events",
        }
    }
}
