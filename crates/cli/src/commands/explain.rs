//! `consensus explain`: prints the causal past of one event of a simulated run, one event per line.

use crate::exit::Exit;
use crate::input::Source;
use crate::numbers::number;
use crate::output;
use anyhow::{Context, Result};

/// Print the earlier events that led to a given event
#[derive(clap::Args)]
#[command(override_usage = "consensus explain <FILE|LINK> --event <N>")]
pub(crate) struct Arguments {
    #[command(flatten)]
    source: Source,
    /// The event to explain, counting from 0
    #[arg(long, value_name = "N", value_parser = number(0, u32::MAX))]
    event: Option<u32>,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let event = arguments.event.context("--event: expected the number of an event")?;
    let session = arguments.source.session()?;
    let last_event = session.world().events().saturating_sub(1);
    let causal_past = session.past(event).with_context(|| format!("--event: the run has events 0 to {last_event}"))?;
    output::print_lines(causal_past.into_iter().map(|number| {
        let time_us = session.head().trace().events[number as usize].at;
        let line = session.line(number).unwrap_or_default();
        format!("{number:>7} {:>8}.{:03} ms  {line}", time_us / 1000, time_us % 1000)
    }))?;
    Ok(Exit::Success)
}
