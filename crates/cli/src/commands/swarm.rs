//! `consensus swarm`: tests a protocol on randomly generated scenarios with faults, and prints a minimised scenario for
//! each failure. A *variant* is a version of the protocol with a deliberate bug.

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::numbers::number;
use crate::output::{notice, print};
use crate::progress::StatusLine;
use anyhow::{Context, Result};
use consensus_checker::swarm::{self, Failure};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::Problem;
use consensus_protocols::protocols::registry;
use consensus_simulation::english::pluralize;
use consensus_simulation::properties::Name;
use consensus_simulation::scenario::Scenario;

/// The command stops after this many failures.
const MAX_FAILURES: u32 = 10;
/// Only this many inconclusive seeds are reported individually.
const MAX_INCONCLUSIVE_NOTICES: u64 = 5;

/// Run random scenarios with faults and print those that fail
#[derive(clap::Args)]
#[command(override_usage = "consensus swarm --protocol <P> [OPTIONS]")]
pub(crate) struct Arguments {
    /// The id of the protocol; see `consensus list`
    #[arg(long, value_name = "P")]
    protocol: Option<String>,
    /// The id of a broken variant of the protocol
    #[arg(long, value_name = "V", default_value = "correct")]
    variant: String,
    /// The number of random seeds to test. Each seed generates a base scenario and a variation of it
    #[arg(long, value_name = "N", value_parser = number(0, u64::MAX), default_value_t = 1000)]
    runs: u64,
    /// The first seed; later runs use S+1, S+2 and so on
    #[arg(long, value_name = "S", value_parser = number(0, u64::MAX), default_value_t = 1)]
    seed: u64,
    /// Run only the base scenarios. Skip the variations, which change the disks or timeouts, or leave clients idle
    #[arg(long)]
    plain: bool,
}

#[derive(Default)]
struct Totals {
    runs: u64,
    events: u64,
    failures: u32,
    inconclusive: u64,
}

/// The combined result of the scenarios of one seed.
#[derive(Default)]
struct SeedOutcome {
    events: u64,
    failure: Option<(Scenario, Failure)>,
    inconclusive_property: Option<&'static str>,
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let protocol = find_protocol(arguments.protocol.as_deref())?;
    let variant = find_variant(protocol, &arguments.variant)?;
    let Totals { runs, events, failures, inconclusive } = run_seeds(protocol, variant, &arguments)?;

    let inconclusive_text = if inconclusive > 0 { format!("{inconclusive} inconclusive, ") } else { String::new() };
    let size = format!("{}, {}", pluralize(runs, "run"), pluralize(events, "event"));
    print(format!("{}, {variant}: {size}, {inconclusive_text}{failures} failed", protocol.id))?;
    Ok(Exit::of_check(failures > 0, inconclusive > 0 || runs == 0))
}

fn find_protocol(id: Option<&str>) -> Result<&'static AnyProtocol> {
    id.and_then(registry::find).with_context(|| {
        let known: Vec<_> = registry::ALL.iter().map(|protocol| protocol.id).collect();
        format!("--protocol: expected one of {}", known.join(", "))
    })
}

fn find_variant(protocol: &'static AnyProtocol, id: &str) -> Result<&'static str> {
    let mut known = vec!["correct"];
    known.extend(protocol.variants.iter().map(|variant| variant.id));
    let found = known.iter().copied().find(|known_id| *known_id == id);
    found.with_context(|| format!("--variant: expected one of {}", known.join(", ")))
}

/// Runs the requested seeds with a progress bar, and reports those that fail or are inconclusive.
fn run_seeds(protocol: &'static AnyProtocol, variant: &'static str, arguments: &Arguments) -> Result<Totals> {
    let progress = StatusLine::bar(arguments.runs, "runs");
    let mut totals = Totals::default();
    for seed in (0..arguments.runs).map(|run| arguments.seed.wrapping_add(run)) {
        let outcome = run_seed(protocol, variant, seed, arguments.plain)?;
        totals.runs += 1;
        totals.events += outcome.events;
        progress.advance();
        if let Some((scenario, failure)) = outcome.failure {
            totals.failures += 1;
            progress.set_message(|| format!("{} failed", totals.failures));
            report_failure(seed, &scenario, failure, &progress)?;
            if totals.failures == MAX_FAILURES {
                progress.suspend(|| print(format!("{MAX_FAILURES} seeds failed; the rest was not run")))?;
                break;
            }
        } else if let Some(property) = outcome.inconclusive_property {
            if totals.inconclusive < MAX_INCONCLUSIVE_NOTICES {
                let reason = inconclusive_reason(property, protocol.problem);
                progress.suspend(|| notice(format!("seed {seed} is inconclusive: {reason}")));
            }
            totals.inconclusive += 1;
        }
    }
    Ok(totals)
}

/// Runs the plain scenario of `seed` and, unless `plain_only` is set, its variation. Stops at the first failure.
fn run_seed(protocol: &'static AnyProtocol, variant: &'static str, seed: u64, plain_only: bool) -> Result<SeedOutcome> {
    let generators = [swarm::generate, swarm::generate_varied];
    let generators = if plain_only { &generators[..1] } else { &generators[..] };
    let mut outcome = SeedOutcome::default();
    for generate in generators {
        let scenario = generate(protocol, variant, seed);
        let examined = swarm::examine(&scenario).prefix_error(format_args!("seed {seed}"))?;
        outcome.events += u64::from(examined.result.events);
        outcome.inconclusive_property = outcome.inconclusive_property.or(examined.inconclusive);
        if let Some(failure) = examined.result.failure {
            outcome.failure = Some((scenario, failure));
            break;
        }
    }
    Ok(outcome)
}

/// Minimises a failing scenario, and prints it with the reason for the failure.
fn report_failure(seed: u64, scenario: &Scenario, failure: Failure, progress: &StatusLine) -> Result<()> {
    let smallest = swarm::minimize(scenario, &failure.property);
    let reason = swarm::examine(&smallest)?.result.failure.map_or(failure.why, |minimized| minimized.why);
    let report = format!("seed {seed}: {} is violated: {reason}\n{}", failure.property, smallest.to_json());
    progress.suspend(|| print(report))?;
    if swarm::correct_variant_fails(&smallest, &failure.property) {
        let note = format!("seed {seed}: the correct protocol fails in the same way, so the variant is not the cause");
        progress.suspend(|| notice(note));
    }
    Ok(())
}

/// Explains why a run has no verdict on `property`.
fn inconclusive_reason(property: &str, problem: Problem) -> String {
    if Name::of(property).is_some_and(|name| name.liveness(problem)) {
        format!("{property} is still pending when its run ends")
    } else {
        format!("the search for a violation of {property} has reached a bound")
    }
}
