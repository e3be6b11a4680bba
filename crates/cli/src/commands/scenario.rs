//! `consensus scenario`: converts a recorded run, such as a shared link, into a scenario file that reproduces it.

use crate::exit::Exit;
use crate::input::Source;
use crate::output::print;
use anyhow::{Result, bail};
use consensus_engine::session::{ScriptError, Session};
use consensus_simulation::scenario::bounds;

const ADVICE: &str = "To keep the run exactly, save its link in a file, which the page and these commands can open. \
    To edit it, print its scenario with --without-changes and add steps to the script; `consensus run` lists the \
    changes under \"interventions\", and the times of the faults under \"faults\".";

/// Print a run as a scenario file
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    source: Source,
    /// Leave out the changes that were made on the page, such as crashes and commands
    #[arg(long)]
    without_changes: bool,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let mut recording = arguments.source.recording()?;
    if recording.cursor.is_some_and(|events| events > 0) {
        // Make the scenario open at the same moment as the recording, rounded up to a whole millisecond.
        let last_event_us = Session::open(recording.clone())?.world().now();
        let at_us = last_event_us.max(recording.left_at_us.unwrap_or(0));
        recording.scenario.opens_at_us = Some(at_us.div_ceil(1000).min(bounds::AT_MS) * 1000);
    }
    if arguments.without_changes {
        recording.interventions.clear();
    }
    match Session::as_scenario(recording) {
        Ok(scenario) => print(scenario.to_json().trim_end())?,
        Err(error @ (ScriptError::InterventionChangesRun { .. } | ScriptError::NoSuchStep { .. })) => {
            bail!("{error}. {ADVICE}")
        }
        Err(error) => return Err(error.into()),
    }
    Ok(Exit::Success)
}
