//! `consensus scenario`: converts a recorded run, such as a shared link, into a scenario file that reproduces it.

use crate::exit::Exit;
use crate::input::Source;
use crate::output::print;
use anyhow::Result;
use consensus_engine::scenario::bounds;
use consensus_engine::session::Session;

/// Print a run as a scenario file
#[derive(clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    source: Source,
}

pub fn run(arguments: Arguments) -> Result<Exit> {
    let mut recording = arguments.source.recording()?;
    if recording.cursor.is_some_and(|events| events > 0) {
        // Make the scenario open at the same moment as the recording, rounded up to a whole millisecond.
        let last_event_us = Session::try_open(recording.clone())?.world().now();
        let at_us = last_event_us.max(recording.left_at_us.unwrap_or(0));
        recording.scenario.opens_at_us = Some(at_us.div_ceil(1000).min(bounds::AT_MS) * 1000);
    }
    print(Session::try_as_scenario(recording)?.to_json().trim_end())?;
    Ok(Exit::Success)
}
