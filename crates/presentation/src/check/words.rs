//! The labels and messages of the model checker's dialog.

use consensus_checker::checker::answer_report;
use consensus_narration::details::words::guarantee;
use consensus_simulation::scenario::Scenario;
use consensus_views::english::{thousands, upper};

pub const TITLE: &str = "Check all runs within bounds";
pub const NOTE: &str = "The model checker tries the orders of messages, timeouts and crashes within these bounds. Some rules \
                        matter only after a crash: allow one if it finds no counterexample. Each further node multiplies the \
                        number of states.";
pub const HERE: &str = "Start from the current moment";
pub const PAUSE: &str = "Pause";
pub const RESUME: &str = "Continue";
pub const VALENCE: &str = "What can still be decided?";
pub const ADVERSARY: &str = "Let an adversary deliver the messages";
pub const ROUNDS: &str = "Count the rounds of 200 runs";
pub const WALKS: &str = "Try random walks";
pub const WALKS_NOTE: &str = "Random walks reach longer runs than a search. They begin at the start, on 3 to 5 nodes, and ignore \
                              the bounds above.";
pub const WALKS_LIMITS: &str = "Walks try only some runs, so this is no proof. They check neither liveness nor linearizability. \
                                Try again for different walks.";
pub const UNEXPLORED: &str =
    "The unexplored states may contain a counterexample. Allow more states, or fewer crashes and timeouts.";
pub const WALKED: &str = "Walks taken";
pub const CRASHES: &str = "Crashes";
pub const TIMEOUTS: &str = "Timeouts of each kind at each node";
pub const STATES: &str = "Maximum number of states";
pub const START: &str = "Check";
pub const STOP: &str = "Stop";
pub const OPEN: &str = "Show the counterexample";
pub const STOPPED: &str = "Inconclusive: you stopped the search.";
pub const STARTING: &str = "Starting the search …";
pub const USED: &str = "Share of the state limit used";
pub const CANCEL: &str = "Cancel";
pub const ROUNDS_COLUMNS: [&str; 3] = ["Round", "at random", "adversary"];
pub const NOT_DECIDED: &str = "not decided";

/// Says that a run of `scenario` violates `property`, under the name that the page gives that property.
pub fn violation(property: &str, scenario: &Scenario) -> String {
    sentence(&answer_report::violation(guarantee(property), scenario))
}

/// Returns a verdict of the checker as a sentence.
pub fn sentence(verdict: &str) -> String {
    format!("{}.", upper(verdict))
}

/// Describes the protocol and cluster being checked. `is_shown` is set if that run is visible behind the dialog.
pub fn subject(scenario: &Scenario, is_shown: bool) -> String {
    let variant = scenario.protocol.variants.iter().find(|variant| variant.id == scenario.variant);
    let variant = variant.map_or(String::new(), |variant| format!(" Broken variant: {}.", variant.title));
    let nodes = consensus_views::english::count(scenario.nodes.into(), "node", "nodes");
    let origin = if is_shown { "" } else { ", as set up under Play" };
    format!("{} on {nodes}{origin}.{variant}", scenario.protocol.title)
}

/// Explains what went wrong in a counterexample. `why` is not capitalised, because it may start with a node's name.
pub fn why(why: &str) -> String {
    format!("In the last step: {}.", why.trim_end_matches('.'))
}

/// Returns the caption of the table that counts the rounds until a decision.
pub fn rounds(seeds: u32) -> String {
    format!("Rounds until a decision: {seeds} seeds, each scheduled at random and by an adversary")
}

/// Returns the status once the rounds have been counted for all seeds.
pub fn rounds_done(seeds: u32) -> String {
    format!("Done: {seeds} seeds.")
}

/// Describes which values can still be decided, given the checker's `verdict` and the decisions that it `reached`.
pub fn valence(verdict: &str, reached: &[String]) -> String {
    let values = reached.join(" and ");
    match verdict {
        "bivalent" => format!("Bivalent: {values} can both still be decided."),
        "univalent" => format!("Univalent: within the bounds, only {values} can still be decided."),
        "undecided" => "Within the bounds, no value can be decided.".to_owned(),
        "not settled" if reached.is_empty() => "Inconclusive: the bound on states was reached.".to_owned(),
        "not settled" => format!("Inconclusive: {values} can be decided, and the bound on states was reached."),
        other => other.to_owned(),
    }
}

/// Reports the progress of a search. `rate` is in states per second.
pub fn progress(states: u64, depth: u32, rate: u64) -> String {
    let states = thousands(states as usize);
    let rate = thousands(rate as usize);
    let steps = depth.saturating_sub(1);
    format!(
        "{states} distinct states, {rate} generated a second. Each column counts the states at one depth, up to {steps}."
    )
}

/// Reports the progress of `count` random walks. `left` is 0 while a failing walk is being shortened.
pub fn walking(count: u64, left: u64) -> String {
    match left {
        0 => "A walk has found a violation. Shortening it …".to_owned(),
        _ => format!("{} of {} random walks taken.", thousands((count - left) as usize), thousands(count as usize)),
    }
}

/// Reports the queue length and the memory use of a search.
pub fn load(waiting: u64, bytes: u64) -> String {
    format!("{} states are waiting. The search uses {} MB.", thousands(waiting as usize), bytes.div_ceil(1 << 20))
}

/// Lists the caveats of a search that has reached its verdict without a counterexample.
/// `heuristics` names the pruning heuristics that it used.
pub fn limits(heuristics: &[String]) -> String {
    let left_out = heuristics.iter().map(|name| match name.as_str() {
        "own-messages" => {
            " The search left out runs in which another message overtakes one that a node sent to itself."
        }
        "latest" => " The search left out runs in which an old message arrives after a newer one of its kind was sent.",
        _ => " The search used a heuristic that can leave out runs.",
    });
    let beyond =
        "Runs with more crashes, timeouts or requests were not checked, and neither were liveness and linearizability.";
    std::iter::once(beyond).chain(left_out).collect()
}

/// Reports the progress of a search that tests the claim that a challenge (an exercise) is impossible.
pub fn examining(states: u64) -> String {
    format!("Searching for a counterexample: {} states so far.", thousands(states as usize))
}
