//! Builds links to witness runs: simulated runs that reach a position (a cluster state that the user types).

use super::address;
use crate::{Effort, Mistake, Position, Run, answer};
use consensus_engine::session::Session;
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::scenario::{Recording, RecordingError, Scenario, ScenarioError, link};
use thiserror::Error;

/// Why there is no link to a run that reaches a position.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum WitnessError {
    /// The position cannot be parsed.
    #[error("the position has a mistake in line {}, column {}: {}", .cause.line, .cause.column, .cause.message)]
    InvalidPosition { cause: Mistake },
    /// No run reaches the position.
    #[error("this position cannot occur, so it has no run")]
    Impossible,
    /// The position is possible, but the solver built no run for it.
    #[error("this position can occur, but the playground has no run that reaches it")]
    NoRun,
    /// The search ended without a verdict.
    #[error("the search for a run that reaches this position gave up")]
    Inconclusive,
    /// The scenario is invalid.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// The protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The run is too large for a link.
    #[error(transparent)]
    Link(#[from] RecordingError),
}

/// Returns `recording` with its cursor moved to the time `at_us`.
pub fn opened_at(recording: Recording, at_us: u64) -> Result<Recording, SettingsError> {
    let mut session = Session::open(Recording { cursor: None, ..recording })?;
    session.seek_time(at_us);
    let mut recording = session.recording();
    // The simulated clock stops at the last event, so a time between two events is stored separately.
    recording.left_at_us = (recording.cursor.is_some() && at_us > session.world().now()).then_some(at_us);
    Ok(recording)
}

/// Returns a link that opens `run` at the moment when it reaches the position.
pub(crate) fn link_of(run: &Run) -> Result<String, WitnessError> {
    let recording = Recording::new(Scenario::try_from_json(&run.scenario)?);
    match recording.scenario.opens_at_us {
        Some(at_us) => Ok(link::try_encode(&opened_at(recording, at_us)?)?),
        None => Ok(link::try_encode(&recording)?),
    }
}

/// Converts a link to a position into a link to a run that reaches it. Returns any other text unchanged.
pub fn resolve(text: String) -> Result<String, WitnessError> {
    // A scenario file or a text with a link to a run may also contain a link to a position. The run takes precedence.
    let is_run = text.contains('{') || link::find(&text).any(|found| found.intact);
    if is_run {
        return Ok(text);
    }
    let Some(position_text) = address::text(&text) else { return Ok(text) };
    let position = Position::read(&position_text).map_err(|cause| WitnessError::InvalidPosition { cause })?;
    let answer = answer(&position, Effort::Full);
    match (&answer.witness, answer.possible) {
        (Some(run), _) => link_of(run),
        (None, Some(false)) => Err(WitnessError::Impossible),
        (None, Some(true)) => Err(WitnessError::NoRun),
        (None, None) => Err(WitnessError::Inconclusive),
    }
}
