//! `consensus check --walks`: looks for a violation by taking random walks through the state space. Walks reach longer
//! runs than an exhaustive search, but cannot prove that there is no violation.

use crate::exit::Exit;
use crate::numbers::number;
use crate::output::print;
use crate::progress::StatusLine;
use anyhow::{Result, bail};
use consensus_checker::checker::walks::{Plan, Walks};
use consensus_protocols::protocol::MAX_NODES;
use consensus_simulation::scenario::Scenario;
use std::ops::RangeInclusive;

/// The advice that is printed when an exhaustive search is inconclusive.
pub(super) const HINT: &str =
    "random walks reach longer runs, and send their own commands: use --walks 4000 instead of the bounds";

/// The clap IDs of the options and option groups that conflict with `--walks`.
const EXHAUSTIVE_SEARCH_OPTIONS: [&str; 15] = [
    "at",
    "goal",
    "crashes",
    "crashes_at",
    "timeouts",
    "epochs",
    "commands",
    "retries",
    "clients_stay",
    "max_states",
    "max_depth",
    "max_mb",
    "threads",
    "dfs",
    "DisabledReductions",
];

/// The number of steps between two updates of the progress.
const STEPS_PER_UPDATE: u64 = 20_000;

// No doc comment, because clap would show it in place of the command's help.
#[derive(clap::Args)]
#[group(id = "Walks")]
#[command(next_help_heading = "Random walks instead of an exhaustive search")]
pub(super) struct Arguments {
    /// Try N random runs (walks). They can find a violation, but cannot prove that there is none
    #[arg(long, value_name = "N", value_parser = number(1, u64::MAX), conflicts_with_all = EXHAUSTIVE_SEARCH_OPTIONS)]
    pub walks: Option<u64>,
    /// The random seed for the walks [default: 1]
    #[arg(long, value_name = "N", value_parser = number(0, u64::MAX), requires = "walks")]
    seed: Option<u64>,
    /// The maximum number of steps in a walk [default: 400]
    #[arg(long, value_name = "N", value_parser = number(1, Plan::MAX_STEPS), requires = "walks")]
    walk_steps: Option<u32>,
    /// The cluster size, or a range from which each walk picks a size at random [default: 3-5]
    #[arg(long, value_name = "N|A-B", value_parser = parse_cluster_sizes, requires = "walks")]
    walk_nodes: Option<RangeInclusive<u8>>,
    /// Also check rules about single steps, such as "Commits have a majority". These can catch a bug before it violates
    /// a property
    #[arg(long, requires = "walks")]
    local_rules: bool,
}

fn parse_cluster_sizes(text: &str) -> Result<RangeInclusive<u8>> {
    let (min, max) = text.split_once('-').unwrap_or((text, text));
    let parse_size = |text: &str| text.parse().ok().filter(|size| (1..=MAX_NODES as u8).contains(size));
    match (parse_size(min), parse_size(max)) {
        (Some(min), Some(max)) if min <= max => Ok(min..=max),
        _ => bail!("expected 1 to {MAX_NODES} nodes, as 4 or 3-5"),
    }
}

/// Takes up to `count` walks, and prints the outcome.
pub(super) fn run(arguments: &super::Arguments, scenario: &Scenario, count: u64) -> Result<Exit> {
    super::validate_properties(&arguments.property, scenario)?;
    let mut walks = Walks::new(scenario, build_plan(arguments, scenario, count)?)?;
    let progress = StatusLine::bar(count, "walks");
    while !walks.progress().ended {
        let before = walks.progress();
        let after = walks.advance(STEPS_PER_UPDATE);
        for _ in before.walks..after.walks {
            progress.advance();
        }
        if after.shortening {
            progress.set_message(|| "shortening a counterexample".to_owned());
        }
    }
    drop(progress);
    let outcome = walks.outcome();
    print(if arguments.json { outcome.json() } else { outcome.text() })?;
    let counterexample = outcome.finding.as_ref().map(|finding| &finding.counterexample);
    super::finish(arguments, counterexample, false)
}

fn build_plan(arguments: &super::Arguments, scenario: &Scenario, count: u64) -> Result<Plan> {
    let walk_options = &arguments.walks;
    let mut plan = Plan::default();
    plan.walks = count;
    plan.seed = walk_options.seed.unwrap_or(plan.seed);
    plan.steps = walk_options.walk_steps.unwrap_or(plan.steps);
    plan.nodes = walk_options.walk_nodes.clone().unwrap_or(plan.nodes);
    plan.only = arguments.property.clone();
    plan.restarts = arguments.restarts;
    plan.lost_disks = arguments.lost_disks.unwrap_or(0);
    if plan.lost_disks > 0 && !plan.restarts && !scenario.protocol.restarts {
        bail!("--lost-disks: no node of {} restarts without --restarts", scenario.protocol.title);
    }
    if walk_options.local_rules {
        plan.add_local_rules(scenario);
    }
    Ok(plan)
}
