//! The error of starting a run.

use consensus_protocols::protocol::SettingsError;
use consensus_simulation::scenario::ScenarioError;
use thiserror::Error;

/// Why the player cannot start a scenario.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum StartError {
    /// The scenario fails validation.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// The protocol rejects its settings when its nodes are created.
    #[error(transparent)]
    Settings(#[from] SettingsError),
}
