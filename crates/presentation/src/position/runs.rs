//! Builds links to witness runs: simulated runs that reach a position (a cluster state that the user types).

use super::address;
use consensus_engine::scenario::{Recording, Scenario, link};
use consensus_engine::session::Session;
use consensus_position::internal::{Effort, Mistake, Position, Run, answer};

/// Returns `recording` with its cursor moved to the time `at_us`.
pub fn opened_at(recording: Recording, at_us: u64) -> Result<Recording, String> {
    let mut session = Session::open(Recording { cursor: None, ..recording })?;
    session.seek_time(at_us);
    let mut recording = session.recording();
    // The simulated clock stops at the last event, so a time between two events is stored separately.
    recording.left_at_us = (recording.cursor.is_some() && at_us > session.world().now()).then_some(at_us);
    Ok(recording)
}

/// Returns a link that opens `run` at the moment when it reaches the position.
pub fn link_of(run: &Run) -> Result<String, String> {
    let recording = Recording::new(Scenario::from_json(&run.scenario)?);
    match recording.scenario.opens_at_us {
        Some(at_us) => link::encode(&opened_at(recording, at_us)?),
        None => link::encode(&recording),
    }
}

/// Converts a link to a position into a link to a run that reaches it. Returns any other text unchanged.
pub fn resolve(text: String) -> Result<String, String> {
    // A scenario file or a text with a link to a run may also contain a link to a position. The run takes precedence.
    let is_run = text.contains('{') || link::find(&text).any(|found| found.intact);
    if is_run {
        return Ok(text);
    }
    let Some(position_text) = address::text(&text) else { return Ok(text) };
    let position = Position::read(&position_text).map_err(|Mistake { line, column, message, .. }| {
        format!("the position has a mistake in line {line}, column {column}: {message}")
    })?;
    let answer = answer(&position, Effort::Full);
    match (&answer.witness, answer.possible) {
        (Some(run), _) => link_of(run),
        (None, Some(false)) => Err("this position cannot occur, so it has no run".to_owned()),
        (None, Some(true)) => Err("this position can occur, but the playground has no run that reaches it".to_owned()),
        (None, None) => Err("the search for a run that reaches this position gave up".to_owned()),
    }
}
