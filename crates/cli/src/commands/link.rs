//! `consensus link`: encodes a scenario as a link that opens its run in the browser.

use crate::exit::Exit;
use crate::input::Source;
use crate::numbers::number;
use crate::output::print;
use anyhow::Result;
use consensus_position::runs::opened_at;
use consensus_simulation::scenario::{bounds, link};

/// Print a link that opens a scenario in the playground
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    source: Source,
    /// Make the link open the run at this time, in milliseconds, instead of at the scenario's `opens_at_ms`
    #[arg(long, value_name = "T", value_parser = number(0, bounds::AT_MS))]
    at_ms: Option<u64>,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let mut recording = arguments.source.recording()?;
    // A cursor (the event at which an existing link opens) takes precedence over the scenario's opening time.
    let opens_at_us = if recording.cursor.is_none() { recording.scenario.opens_at_us } else { None };
    if let Some(at_us) = arguments.at_ms.map(|ms| ms * 1000).or(opens_at_us) {
        recording = opened_at(recording, at_us)?;
    }
    print(link::try_encode(&recording)?)?;
    Ok(Exit::Success)
}
