//! `consensus history`: prints the client operations of a simulated run, as input for a linearizability checker.

use crate::exit::Exit;
use crate::input::{self, Source};
use crate::output::print;
use anyhow::Result;
use consensus_simulation::report;

/// Print a run's history of client operations as JSON lines
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    source: Source,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let session = arguments.source.session()?;
    print(report::history(session.world()).trim_end())?;
    input::warn_of_remaining_steps(session.world());
    Ok(Exit::Success)
}
