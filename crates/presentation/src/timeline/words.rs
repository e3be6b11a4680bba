//! The user-facing text of the timeline at the bottom of the page: its playback controls, progress chart and branches.

use crate::timeline::curve::{DisruptionKind, MarkKind, ProgressChart};
use crate::timeline::goal::Goal;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::account::Outage;
use consensus_simulation::english::pluralize;
use consensus_views::english::short_seconds;

pub const LABEL: &str = "Time";
pub const PLAY: &str = "Play";
pub const PAUSE: &str = "Pause";
pub const AGAIN: &str = "Play again from the start";
pub const SCRUB: &str = "Timeline: drag to go back";
pub const SPEED: &str = "Speed";
pub const QUIET: &str = "fast-forward";
/// The accessible name of the group of buttons that open the detail panels.
pub const CLOSER: &str = "More views";
pub const DIAGRAM: &str = "Diagram";
pub const CLIENTS: &str = "Clients";
pub const PROPERTIES: &str = "Guarantees";
pub const EVENTS: &str = "Events";
pub const CHECK: &str = "Check";
pub const MORE: &str = "More";
pub(crate) const TAKEN_BACK: &str = "undone";
pub const TREE: &str = "Branches";
pub const TREE_NOTE: &str = "A change in the past starts a new branch. The old branch stays.";

/// Formats a playback speed, given in simulated seconds per real second.
pub fn speed(speed: f64) -> String {
    if speed == 1.0 {
        "Real time".to_owned()
    } else if speed > 1.0 {
        format!("{} times faster", speed.round() as u32)
    } else {
        format!("{} times slower", (1.0 / speed).round() as u32)
    }
}

/// Returns the label of an event marker on the progress chart.
pub fn mark(kind: MarkKind, node: NodeId) -> String {
    match kind {
        MarkKind::Elected => format!("{node} leads"),
        MarkKind::Crashed => format!("{node} crashes"),
        MarkKind::Restarted => format!("{node} restarts"),
        MarkKind::Cut => "partition or cut".to_owned(),
        MarkKind::Healed => "network healed".to_owned(),
        MarkKind::Violated => "guarantee broken".to_owned(),
    }
}

/// The label of the global stabilisation time, after which the delay bound Δ holds.
pub const GST: &str = "GST";

/// Returns the label of an interval in which the network can prevent progress.
pub fn disruption(kind: DisruptionKind) -> &'static str {
    match kind {
        // The label must also fit a pause or a changed clock, which leave the network stable.
        DisruptionKind::Unstable => "Δ suspended",
        DisruptionKind::Adversary => "adversary",
    }
}

/// Returns the label for the current value of the progress chart.
pub fn count(chart: &ProgressChart) -> String {
    let ProgressChart { problem, count, repeats, .. } = *chart;
    match (problem, count) {
        (Problem::Consensus, 0) => "no node has decided yet".to_owned(),
        (Problem::Consensus, _) => "decided".to_owned(),
        // Nodes may have delivered different messages, so the total across all nodes can be higher.
        (Problem::Broadcast, _) => format!("up to {count} delivered per node"),
        (Problem::Replication, _) if repeats > 0 => {
            format!("{} committed, {}", pluralize(count, "command"), pluralize(repeats, "repeat"))
        }
        (Problem::Replication, 1) => "1 command committed".to_owned(),
        (Problem::Replication, _) => format!("{count} commands committed"),
    }
}

/// Describes a stop condition as a clause, such as "a node is elected".
pub fn goal(goal: Goal, problem: Problem) -> String {
    let (singular, plural, participle) = match problem {
        Problem::Broadcast => ("message", "messages", "delivered"),
        Problem::Consensus | Problem::Replication => ("command", "commands", "committed"),
    };
    match goal {
        Goal::Leader => "a node is elected".to_owned(),
        Goal::Delivered(_) if problem == Problem::Consensus => "a value is decided".to_owned(),
        Goal::Delivered(1) => format!("one more {singular} is {participle}"),
        Goal::Delivered(more) => format!("{more} more {plural} are {participle}"),
        Goal::Violated => "a guarantee is broken".to_owned(),
        Goal::Stalled => "progress stalls".to_owned(),
    }
}

/// Returns the label of a branch: when it forked, and the user's last action on it.
pub fn branch(number: usize, line: &super::branch::BranchLine) -> String {
    let name = match line.left {
        None => "original run".to_owned(),
        Some((_, at)) => format!("branch {number}, from {}", short_seconds(at)),
    };
    if line.last_action.is_empty() { name } else { format!("{name}: {}", line.last_action) }
}

/// Formats the playback position from the time in µs and the number of events so far.
pub fn at(now: u64, event: u32) -> String {
    format!("{} s, {event} {}", consensus_views::english::seconds(now), if event == 1 { "event" } else { "events" })
}

/// Formats the time of the run, given in µs.
pub fn clock(now: u64) -> String {
    format!("{} s", consensus_views::english::seconds(now))
}

/// Reports the outcome of a "run until" request.
pub fn run_until(goal: Goal, problem: Problem, reached: bool) -> String {
    let goal = self::goal(goal, problem);
    if reached { format!("Stopped: {goal}.") } else { format!("This has not happened for a long time: {goal}.") }
}

/// Says what an outage is.
pub fn outage_description(outage: Outage) -> String {
    let [from, to, duration] = [outage.from, outage.to, outage.to - outage.from].map(short_seconds);
    format!("An outage: nothing was committed for {duration}, from {from} to {to}.")
}

/// Returns the labels of an outage, the longest first. The last is a bare duration.
pub fn outage_labels(outage: Outage) -> [String; 3] {
    let duration = short_seconds(outage.to - outage.from);
    [format!("no commit for {duration}"), format!("{duration} outage"), duration]
}

/// Returns the labels that distinguish the newest outage from earlier ones, the longer one first.
pub fn last_outage_labels(outage: Outage) -> [String; 2] {
    let duration = short_seconds(outage.to - outage.from);
    [format!("last outage: {duration}"), format!("last: {duration}")]
}
