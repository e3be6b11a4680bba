//! `consensus linearize`: checks a history of client operations for linearizability, and prints the verdict as JSON.

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::input;
use crate::numbers::number;
use crate::output::{notice, print, write};
use crate::progress::StatusLine;
use anyhow::Result;
use consensus_simulation::properties::linearizable::{
    self, DEFAULT_STEPS, History, Judge, MAX_BYTES, Options, Order, Witness,
};
use indicatif::HumanCount;
use serde_json::json;

/// The number of search steps between two updates of the progress line.
const STEPS_PER_UPDATE: u64 = 1_000_000;

/// Check whether a history of client operations is linearizable
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The history file (JSON, EDN, text columns or a log, optionally gzipped), or - for standard input
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    file: String,
    /// The initial value of every register, such as 0 or '""'. By default, registers start empty
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true)]
    initial: Option<String>,
    /// Order the entries as they appear in the file, or by timestamp. By default, both orders are judged if
    /// they contradict each other
    #[arg(long, value_name = "file|time", value_parser = Order::from_word)]
    order: Option<Order>,
    /// Give up after this many steps of the search
    #[arg(long, value_name = "N", value_parser = number(1, u64::MAX), default_value_t = DEFAULT_STEPS)]
    max_steps: u64,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let name = input::display_name(&arguments.file);
    let bytes = input::read_bytes(&arguments.file, MAX_BYTES)?;
    let progress = StatusLine::spinner("reading the history");
    let history = parse_history(bytes, &arguments).prefix_error(name)?;
    let mut checker = Judge::new(history, arguments.max_steps);
    while checker.run(STEPS_PER_UPDATE) {
        progress.set_message(|| describe_progress(checker.progress()));
    }
    drop(progress);
    // Print the JSON object in two parts, so that the verdict appears at once. Finding the witness that explains it can
    // take longer.
    let linearizable = json!(checker.linearizable());
    let operations = checker.history().len();
    write(|output| write!(output, r#"{{"linearizable":{linearizable},"operations":{operations},"#))?;
    let witness = checker.explain().witness;
    let notes = linearizable::notes(checker.history(), &witness);
    let notes = if notes.is_empty() { String::new() } else { format!(r#","notes":{}"#, json!(notes)) };
    print(format_args!(r#""witness":{}{notes}}}"#, json!(witness)))?;
    if let Some(message) = checker.history().order_notice() {
        notice(format_args!("{name}: {message}"));
    }
    if let Witness::Unsettled { unsettled } = &witness {
        notice(format_args!("{name}: {unsettled}"));
    }
    Ok(checker.linearizable().map_or(Exit::Inconclusive, |linearizable| Exit::verdict(!linearizable)))
}

fn parse_history(bytes: Vec<u8>, arguments: &Arguments) -> Result<History> {
    let mut options = Options::default();
    options.order = arguments.order;
    if let Some(initial) = &arguments.initial {
        options.set_initial(initial);
    }
    let bytes = consensus_simulation::input::unpacked(bytes, MAX_BYTES)?;
    Ok(linearizable::parse_with(&consensus_simulation::input::text(&bytes)?, &options)?)
}

fn describe_progress(search: linearizable::Progress) -> String {
    let [passed, total] = [search.passed, search.operations].map(|count| HumanCount(count.into()));
    format!("at operation {passed} of {total}, {} of {} steps", HumanCount(search.steps), HumanCount(search.max_steps))
}
