//! `consensus check`: model-checks a scenario, which describes a cluster and its clients' commands.
//!
//! The options bound the faults and the size of the search. *Reductions* are optimisations that shrink the state space.
//! With `--walks`, random walks replace the exhaustive search.

mod walks;

use crate::error::PrefixError;
use crate::exit::Exit;
use crate::input::Source;
use crate::numbers::number;
use crate::output::{notice, print};
use crate::progress::StatusLine;
use anyhow::{Context, Result, bail};
use consensus_checker::checker::answer::AskError;
use consensus_checker::checker::cluster::bounds::UNCOUNTED;
use consensus_checker::checker::cluster::{self, Counterexample, EnabledReductions, Goal, Origin, Question, start};
use consensus_checker::checker::{self, Bounds, Order, answer, request};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{MAX_NODES, NodeId, NodeSet};
use consensus_simulation::properties::{Name, Property, Status};
use consensus_simulation::scenario::{Disk, Network, Recording, Scenario, Stop};
use indicatif::{HumanBytes, HumanCount};

const BYTES_PER_MIB: u64 = 1 << 20;

// Headings in the help text.
const RUN_BOUNDS: &str = "Bounds on the runs";
const SEARCH_BOUNDS: &str = "Bounds on the search";

/// Search all runs of a scenario, within given bounds, for a property violation
#[derive(clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    source: Source,
    /// Run the scenario up to this event, and start the search from there
    #[arg(long, value_name = "EVENT", value_parser = number(0, u32::MAX))]
    at: Option<u32>,
    /// Search for this intermediate state first, then continue from it. For example, leads@0=1 means that node 0 is
    /// leader. Can be repeated
    #[arg(long)]
    goal: Vec<String>,
    /// Check only this property, such as Agreement. Can be repeated
    #[arg(long, value_name = "NAME", value_parser = parse_property)]
    property: Vec<Name>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
    /// Save the counterexample, if there is one, as a scenario file
    #[arg(long, value_name = "FILE", value_hint = clap::ValueHint::FilePath)]
    out: Option<String>,

    /// Allow up to K crashes in a run
    #[arg(long, value_name = "K", value_parser = number(0, u8::MAX), help_heading = RUN_BOUNDS)]
    crashes: Option<u8>,
    /// Allow only these nodes to crash, for example 0,2
    #[arg(long, value_name = "NODES", value_parser = parse_nodes, help_heading = RUN_BOUNDS)]
    crashes_at: Option<NodeSet>,
    /// Let crashed nodes restart, even if the protocol assumes that they stay down
    #[arg(long, help_heading = RUN_BOUNDS)]
    restarts: bool,
    /// Allow up to N of the crashes to erase the node's disk
    #[arg(long, value_name = "N", value_parser = number(0_u8, 15), help_heading = RUN_BOUNDS)]
    lost_disks: Option<u8>,
    /// Let each timer fire up to N times on each node; pass "free" for no limit. Use TIMER=N to limit one timer, or
    /// TIMER@NODE=N to limit it on one node, as in Election@0=2. Can be repeated
    #[arg(long, value_name = "N", help_heading = RUN_BOUNDS)]
    timeouts: Vec<String>,
    /// Allow up to N new terms (or ballots, epochs or views) above the highest one in the starting state
    #[arg(long, value_name = "N", value_parser = number(0, u64::MAX), help_heading = RUN_BOUNDS)]
    epochs: Option<u64>,
    /// Send only the first N client commands in the scenario's script
    #[arg(long, value_name = "N", value_parser = number(0, u8::MAX), help_heading = RUN_BOUNDS)]
    commands: Option<u8>,
    /// Allow up to N client retries in a run
    #[arg(long, value_name = "N", value_parser = number(0_u8, 15), help_heading = RUN_BOUNDS)]
    retries: Option<u8>,
    /// Send each command only to the node that the script names
    #[arg(long, help_heading = RUN_BOUNDS)]
    clients_stay: bool,

    /// Stop after this many distinct states
    #[arg(long, value_name = "N", value_parser = number(0, u64::MAX), help_heading = SEARCH_BOUNDS)]
    max_states: Option<u64>,
    /// Explore runs only up to this many steps
    #[arg(long, value_name = "N", value_parser = number(0, u32::MAX), help_heading = SEARCH_BOUNDS)]
    max_depth: Option<u32>,
    /// Stop when the stored states use this many MiB of memory
    #[arg(long, value_name = "N", value_parser = number(0, u64::MAX), default_value_t = 3072, help_heading = SEARCH_BOUNDS)]
    max_mb: u64,
    /// The number of threads [default: one for each core]
    #[arg(long, value_name = "N", value_parser = number(1, usize::MAX), help_heading = SEARCH_BOUNDS)]
    threads: Option<usize>,
    /// Search depth first. This uses less memory, but may not find the shortest counterexample
    #[arg(long, help_heading = SEARCH_BOUNDS)]
    dfs: bool,

    #[command(flatten)]
    walks: walks::Arguments,

    #[command(flatten)]
    disabled_reductions: DisabledReductions,
}

// Not a doc comment, because clap would show it in place of the command's help.
#[derive(clap::Args)]
#[command(next_help_heading = "Turn off a search optimisation (reduction)")]
struct DisabledReductions {
    /// Deliver each message at most once. By default, sent messages stay in a set and can be delivered repeatedly
    #[arg(long)]
    no_set: bool,
    /// Allow delays in the messages that a node sends to itself
    #[arg(long)]
    no_own_messages: bool,
    /// Treat a crash and its restart as two steps
    #[arg(long)]
    no_fused_restarts: bool,
    /// Explore timeouts that change nothing
    #[arg(long)]
    no_idle_timeouts: bool,
    /// Also deliver messages that only announce a decision
    #[arg(long)]
    no_learners: bool,
    /// Explore a crash as a separate step even if the node never restarts
    #[arg(long)]
    no_silent_crashes: bool,
    /// Let the timers of a node fire in any order
    #[arg(long)]
    no_timer_order: bool,
    /// Distinguish states that differ only in the names of nodes
    #[arg(long)]
    no_symmetry: bool,
    /// Keep an older message in flight when a newer one of the same type is sent
    #[arg(long)]
    no_latest: bool,
    /// Do not normalise states by discarding data that nodes will never read
    #[arg(long)]
    no_normal: bool,
}

impl DisabledReductions {
    fn apply(&self, reductions: &mut EnabledReductions) {
        reductions.set &= !self.no_set;
        reductions.own_messages &= !self.no_own_messages;
        reductions.fused_restarts &= !self.no_fused_restarts;
        reductions.idle_timeouts &= !self.no_idle_timeouts;
        reductions.learners &= !self.no_learners;
        reductions.silent_crashes &= !self.no_silent_crashes;
        reductions.timer_order &= !self.no_timer_order;
        reductions.symmetry &= !self.no_symmetry;
        reductions.latest &= !self.no_latest;
        reductions.normal &= !self.no_normal;
    }
}

fn parse_property(name: &str) -> Result<Name> {
    Name::of(name).with_context(|| format!("there is no {name:?}"))
}

fn parse_nodes(list: &str) -> Result<NodeSet> {
    let parse_node = |text: &str| text.parse().ok().filter(|node| usize::from(*node) < MAX_NODES).map(NodeId);
    list.split(',').map(parse_node).collect::<Option<_>>().context("expected nodes, as 0,2")
}

pub(super) fn run(arguments: Arguments) -> Result<Exit> {
    let recording = arguments.source.recording()?;
    let scenario = recording.scenario.clone();
    if let Some(count) = arguments.walks.walks {
        return walks::run(&arguments, &scenario, count);
    }
    let question = build_question(&arguments, &scenario)?;
    validate_question(&question, &scenario)?;
    let session = match arguments.at {
        Some(event) => Some(Session::open(Recording { cursor: Some(event.into()), ..recording })?),
        None => None,
    };
    let origin = match (&session, arguments.at) {
        (Some(session), Some(event)) if session.world().events() < event => {
            bail!("--at: the run has {} events", session.world().events());
        }
        (Some(session), _) => Origin::Run(session.world()),
        (None, _) => Origin::Start(&scenario),
    };
    let order = if arguments.dfs { Order::Depth } else { Order::Breadth };
    let bounds = Bounds {
        states: arguments.max_states.unwrap_or(Bounds::NONE.states),
        depth: arguments.max_depth.unwrap_or(Bounds::NONE.depth),
        bytes: arguments.max_mb.saturating_mul(BYTES_PER_MIB),
    };
    let threads = arguments.threads.unwrap_or_else(crate::numbers::default_threads);
    let progress = StatusLine::spinner("searching");
    let can_walk = !cluster::runs_in_rounds(&scenario);
    let hint = if can_walk && scenario.nodes > 3 { "; --walks is faster" } else { "" };
    let on_progress = |search: checker::Progress| progress.set_message(|| describe_progress(search, bounds) + hint);
    let answer = answer::ask_watched(origin, &question, order, bounds, threads, &on_progress);
    drop(progress);
    let answer = match answer {
        Err(error @ AskError::Inconclusive { .. }) => {
            notice(error);
            return Ok(Exit::Inconclusive);
        }
        result => result?,
    };
    print(if arguments.json { answer.json() } else { answer.text() })?;
    if can_walk && answer.inconclusive() && !arguments.json {
        print(format!("  {:<11}{}\n", "hint", walks::HINT))?;
    }
    finish(&arguments, answer.counterexample.as_ref(), answer.inconclusive())
}

/// Writes the counterexample for `--out`, and returns the exit code.
fn finish(arguments: &Arguments, counterexample: Option<&Counterexample>, inconclusive: bool) -> Result<Exit> {
    if let Some(path) = &arguments.out {
        write_counterexample(path, counterexample)?;
    }
    Ok(Exit::of_check(counterexample.is_some(), inconclusive))
}

/// Writes a counterexample as a scenario file, or says why there is no such file.
fn write_counterexample(path: &str, counterexample: Option<&Counterexample>) -> Result<()> {
    let reason = match counterexample {
        None => "no counterexample was found",
        Some(Counterexample { run: Err(reason), .. }) => reason,
        Some(Counterexample { run: Ok(run), property, .. }) => match &run.file {
            Some(scenario) => {
                let scenario = paced_for_viewing(scenario, property)?;
                return std::fs::write(path, scenario.to_json()).prefix_error(path);
            }
            None => "a script cannot repeat the run before the counterexample; use its link instead",
        },
    };
    notice(format_args!("{path} was not written: {reason}"));
    Ok(())
}

fn describe_progress(search: checker::Progress, bounds: Bounds) -> String {
    let states = HumanCount(search.unique);
    let waiting = HumanCount(search.waiting);
    let used = HumanBytes(search.bytes);
    let allowed = HumanBytes(bounds.bytes);
    format!("{states} states, {waiting} waiting, depth {}, {used} of {allowed}", search.depth)
}

/// Converts the options into the checker's input: the properties, the reductions and the bounds on faults.
fn build_question(arguments: &Arguments, scenario: &Scenario) -> Result<Question> {
    let mut question = Question { only: arguments.property.clone(), ..Question::default() };
    arguments.disabled_reductions.apply(&mut question.reductions);
    let bounds = &mut question.bounds;
    bounds.timeouts = request::CheckRequest::usual_timeouts(scenario);
    bounds.crashes = arguments.crashes.unwrap_or(bounds.crashes);
    bounds.crashes_at = arguments.crashes_at.or(bounds.crashes_at);
    bounds.restarts |= arguments.restarts;
    bounds.lost_disks = arguments.lost_disks.unwrap_or(bounds.lost_disks);
    bounds.epochs = arguments.epochs.or(bounds.epochs);
    bounds.commands = arguments.commands.unwrap_or(bounds.commands);
    bounds.retries = arguments.retries.unwrap_or(bounds.retries);
    bounds.clients_stay |= arguments.clients_stay;
    for text in &arguments.timeouts {
        apply_timeout_option(bounds, text, scenario).prefix_error("--timeouts")?;
    }
    for goal in &arguments.goal {
        bounds.goals.push(Goal::parse(goal, scenario.nodes).prefix_error("--goal")?);
    }
    Ok(question)
}

/// Applies one `--timeouts` option: `N` limits all timers, and `TIMER=N` limits one.
fn apply_timeout_option(bounds: &mut cluster::ClusterBounds, text: &str, scenario: &Scenario) -> Result<()> {
    match text.split_once('=') {
        Some((timer, limit)) => request::bound_timer(bounds, timer, parse_timeout_limit(limit)?, scenario)?,
        None => bounds.timeouts = parse_timeout_limit(text)?,
    }
    Ok(())
}

/// Parses the maximum number of timeouts. `free` means no limit.
fn parse_timeout_limit(text: &str) -> Result<u8> {
    if text == "free" {
        return Ok(u8::MAX);
    }
    let limit = text.parse().ok().filter(|limit| *limit < UNCOUNTED);
    limit.with_context(|| format!("expected a number up to {}, or free, found {text:?}", UNCOUNTED - 1))
}

/// Prepares a counterexample for viewing in the browser. The result opens at time 0. It also has network and disk
/// latency, provided that it still violates `property` with them.
fn paced_for_viewing(original: &Scenario, property: &str) -> Result<Scenario> {
    let original = Scenario { opens_at_us: Some(0), ..original.clone() };
    let network = Network { min_us: 1000, ..original.network };
    // Disk writes add events, so the original event limit no longer applies.
    let stop = Stop { at_us: None, events: None, quiescent: true };
    let slow = Scenario { network, disk: Disk::default(), stop, ..original.clone() };
    let mut session = Session::try_new(slow.clone())?;
    session.run();
    let violates = |checked: &Property| checked.name == property && matches!(checked.status, Status::Violated { .. });
    Ok(if session.properties().iter().any(violates) { slow } else { original })
}

/// Rejects contradictory bounds, under which the search would cover fewer faults than the user asked for.
fn validate_question(question: &Question, scenario: &Scenario) -> Result<()> {
    let cluster::ClusterBounds { crashes, crashes_at, lost_disks, .. } = &question.bounds;
    let last = NodeId(scenario.nodes - 1);
    if crashes_at.is_some_and(|nodes| nodes.iter().any(|node| node > last)) {
        bail!("--crashes-at: the nodes are 0 to {}", last.0);
    }
    if crashes_at.is_some() && *crashes == 0 {
        bail!("--crashes-at: no node crashes without --crashes");
    }
    if lost_disks > crashes {
        bail!("--lost-disks: only a crash loses a disk, and --crashes is {crashes}");
    }
    validate_properties(&question.only, scenario)
}

/// Rejects any property in `only` that the checker cannot check for the scenario's protocol.
fn validate_properties(only: &[Name], scenario: &Scenario) -> Result<()> {
    let unsupported = only.iter().find(|name| !start::judges(scenario.protocol, **name));
    match unsupported {
        Some(name) => {
            bail!("--property: the search cannot check {} of {}", name.text(), scenario.protocol.title)
        }
        None => Ok(()),
    }
}
