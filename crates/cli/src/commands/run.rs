//! `consensus run`: simulates a scenario (a cluster with a script of commands and faults), and prints a JSON report.
//! The exit code says whether a property was violated.

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::input::{self, Source};
use crate::numbers::number;
use crate::output::{notice, print, print_json};
use crate::progress::StatusLine;
use anyhow::{Result, bail};
use consensus_engine::evaluation;
use consensus_engine::session::Session;
use consensus_presentation::forms::settings::NoEffect;
use consensus_simulation::replay::FaultSchedule;
use consensus_simulation::report::StreamedReport;
use consensus_simulation::scenario::{Condition, bounds};
use consensus_simulation::simulation::{EndReason, World};
use consensus_views::blame::Culprit;
use consensus_views::setup::setting_words;

/// The number of events between two updates of the progress line.
const EVENTS_PER_UPDATE: u32 = 10_000;

/// Run a scenario and print the report as JSON
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    source: Source,
    /// Print a short report of about 25 lines, with counts instead of lists
    #[arg(long)]
    brief: bool,
    /// Truncate lists that grow during the run, such as logs, to N elements. The report's "shortened" field names the
    /// truncated lists
    #[arg(long, value_name = "N", value_parser = number(0, usize::MAX))]
    max_list: Option<usize>,
    /// Stop as soon as this JSON condition holds, for example '{"leader": "any"}'
    #[arg(long, value_name = "CONDITION")]
    until: Option<String>,
    /// Stop after this step of the scenario's script, counting from 0. If --until is also given, continue from that
    /// step until the condition holds
    #[arg(long, value_name = "STEP", value_parser = number(0, bounds::STEPS))]
    at: Option<usize>,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let recording = arguments.source.recording()?;
    let max_events = recording.cursor;
    let mut world = Session::initial_world(recording)?;
    let until = match &arguments.until {
        Some(text) => Some(Condition::from_json(text, world.scenario().nodes).prefix_error("--until")?),
        None => None,
    };
    let stops_at_cursor = arguments.at.is_none() && until.is_none();
    let mut unmet_expectation = simulate(&mut world, arguments.at, until, max_events);
    match world.ended() {
        Some(EndReason::Rejected(message)) => bail!("{message}"),
        Some(EndReason::Unmet(message)) => unmet_expectation = Some(message.clone()),
        _ => {}
    }
    if stops_at_cursor {
        input::warn_of_remaining_steps(&world);
    }
    warn_of_unused_settings(&world);
    let report = StreamedReport::of(&world, arguments.max_list);
    // A culprit is a cause of a violation, such as an assumption of the protocol that the scenario breaks.
    let culprits = Culprit::all(&world);
    if arguments.brief {
        let is_blamed = |assumption: &str| culprits.iter().any(|culprit| culprit.assumption() == Some(assumption));
        print(report.brief_json_blaming(|assumption| !report.violated() || is_blamed(assumption)))?;
    } else {
        print_json(&report)?;
    }
    if let Some(message) = unmet_expectation {
        notice(message);
        return Ok(Exit::Unmet);
    }
    culprits.iter().map(Culprit::notice).for_each(notice);
    if report.inconclusive() {
        notice("a property is inconclusive: its search has reached a bound");
    }
    let limit = world.cut_short_by();
    if let Some(limit) = limit {
        notice(format_args!("the run is inconclusive: it reached the limit of {limit} before its end"));
    }
    Ok(Exit::of_check(report.violated(), report.inconclusive() || limit.is_some()))
}

/// Prints the settings dialog's notices about loss and duplication that cannot take effect.
fn warn_of_unused_settings(world: &World) {
    let faults = FaultSchedule::of(world);
    for (field, label) in [("network.loss", setting_words::LOSS), ("network.duplication", setting_words::DUPLICATION)] {
        if let Some(no_effect) = NoEffect::of(faults.source(), label) {
            notice(format!("{field}: {}", no_effect.message));
        }
    }
}

/// Runs past the script step `at`, and then until the condition `until` holds. If neither is given, runs for
/// `max_events` events or to the end. Returns a message if the run ends before `at` or `until` is reached.
fn simulate(world: &mut World, at: Option<usize>, until: Option<Condition>, max_events: Option<u64>) -> Option<String> {
    let status = StatusLine::spinner("simulating");
    let is_slow = world.network().adversarial();
    if is_slow {
        let message = "the adversary plans each event, which can take several seconds per 1,000 events; its search is \
                       bounded, so it can let a decision through";
        status.suspend(|| notice(message));
    }
    let advance = |world: &mut World| {
        if is_slow || world.events().is_multiple_of(EVENTS_PER_UPDATE) {
            status.set_message(|| format!("{} events, {} ms of the run", world.events(), world.now() / 1000));
        }
        world.step()
    };
    if let Some(step) = at {
        while world.next_step() <= step && advance(world) {}
        if world.next_step() <= step {
            return Some(format!("--at: the run ended before step {step} of the script"));
        }
    } else if until.is_none() {
        while max_events.is_none_or(|max| u64::from(world.events()) < max) && advance(world) {}
    }
    if let Some(condition) = until
        && !evaluation::run_until(condition, world)
    {
        return Some("--until: the run ended before the condition held".to_owned());
    }
    None
}
