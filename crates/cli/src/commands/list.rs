//! `consensus list`: lists the built-in protocols, or the example scenarios that ship with the program.

use crate::exit::Exit;
use crate::output::print;
use anyhow::Result;
use consensus_simulation::catalogue;
use consensus_simulation::scenario::library;

/// Print all protocols with their variants, settings and properties as JSON
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// Print the names and titles of the shipped scenarios instead
    #[arg(long)]
    scenarios: bool,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    if !arguments.scenarios {
        print(catalogue::json())?;
        return Ok(Exit::Success);
    }
    let scenarios = || library::all().chain(library::BUGS);
    let width = scenarios().map(|shipped| shipped.stem.len()).max().unwrap_or(0);
    for shipped in scenarios() {
        print(format!("{:width$}  {}", shipped.stem, shipped.try_scenario()?.title))?;
    }
    Ok(Exit::Success)
}
