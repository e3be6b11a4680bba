//! `consensus trace`: simulates a run, and prints each event as one line of JSON.

use crate::exit::Exit;
use crate::input::{self, Source};
use crate::output;
use anyhow::{Result, bail};
use consensus_engine::session::Session;
use consensus_simulation::simulation::EndReason;
use consensus_simulation::trace::JsonLines;

/// Print every event of a run, with its messages and their fields, as JSON lines
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    source: Source,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let recording = arguments.source.recording()?;
    // A shared link has a cursor, which is the number of events to replay. Without one, trace the whole run.
    let max_events = recording.cursor.and_then(|event| event.try_into().ok()).unwrap_or(u32::MAX);
    let mut lines = JsonLines::new(Session::initial_world(recording)?, max_events);
    output::print_lines(lines.by_ref())?;
    input::warn_of_remaining_steps(lines.world());
    match lines.world().ended() {
        Some(EndReason::Rejected(message)) => bail!("{message}"),
        _ => Ok(Exit::Success),
    }
}
