//! `consensus completions`: prints a tab-completion script for a shell.

use crate::exit::Exit;
use crate::output;
use anyhow::Result;
use clap_complete::Shell;

/// Print a shell script that enables tab completion of commands and options
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The shell
    shell: Shell,
}

pub(super) fn run(arguments: Arguments, mut definition: clap::Command) -> Result<Exit> {
    // The generator panics if a write fails, so it writes into memory.
    let mut script = Vec::new();
    let program = definition.get_name().to_owned();
    clap_complete::generate(arguments.shell, &mut definition, program, &mut script);
    output::write(|output| output.write_all(&script))?;
    Ok(Exit::Success)
}
