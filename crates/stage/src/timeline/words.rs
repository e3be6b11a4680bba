//! The bar at the bottom.

use crate::timeline::curve::{MarkKind, StretchKind};
use crate::timeline::goal::Goal;
use consensus_engine::protocol::{NodeId, Problem};

pub const LABEL: &str = "Time";
pub const PLAY: &str = "Play";
pub const PAUSE: &str = "Pause";
pub const AGAIN: &str = "Play again from the start";
#[doc(hidden)]
pub const NEXT_MESSAGES: &str = "Next messages";
pub const SCRUB: &str = "Timeline: drag to go back";
pub const SPEED: &str = "Speed";
pub const QUIET: &str = "fast-forward";
pub const CLOSER: &str = "More views";
#[doc(hidden)]
pub const DIAGRAM: &str = "Diagram";
/// The released name of `DIAGRAM`.
pub const HISTORY: &str = DIAGRAM;
pub const CLIENTS: &str = "Clients";
pub const PROPERTIES: &str = "Guarantees";
pub const EVENTS: &str = "Events";
pub const CHECK: &str = "Check";
pub const MORE: &str = "More";
pub const UNDO: &str = "Undo";
pub const OVER: &str = "The run has ended.";
pub const TAKEN_BACK: &str = "undone";
pub const TREE: &str = "Branches";
pub const TREE_NOTE: &str = "A change in the past starts a new branch. The old branch stays.";

/// How fast time passes, in virtual seconds per second.
pub fn speed(speed: f64) -> String {
    if speed == 1.0 {
        "Real time".to_owned()
    } else if speed > 1.0 {
        format!("{} times faster", speed.round() as u32)
    } else {
        format!("{} times slower", (1.0 / speed).round() as u32)
    }
}

/// What happened at a mark of the curve.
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

pub const GST: &str = "GST";

/// What the network does in a stretch of the curve.
pub fn stretch(kind: StretchKind) -> &'static str {
    match kind {
        // The label must also fit a pause or a changed clock, which leave the network stable.
        StretchKind::Unstable => "Δ suspended",
        StretchKind::Adversary => "adversary",
    }
}

/// The number at the end of the curve.
pub fn count(problem: Problem, count: u64) -> String {
    match (problem, count) {
        (Problem::Consensus, 0) => "no node has decided yet".to_owned(),
        (Problem::Consensus, _) => "decided".to_owned(),
        // Nodes can have delivered different messages, so all of them together can be more.
        (Problem::Broadcast, _) => format!("up to {count} delivered per node"),
        (Problem::Replication, 1) => "1 command committed".to_owned(),
        (Problem::Replication, _) => format!("{count} commands committed"),
    }
}

/// Nothing has been committed for some time.
pub fn nothing_for(us: u64) -> String {
    format!("nothing for {}", crate::english::short_seconds(us))
}

/// A goal, as a clause.
pub fn goal(goal: Goal, problem: Problem) -> String {
    let (one, many, done) = match problem {
        Problem::Broadcast => ("message", "messages", "delivered"),
        Problem::Consensus | Problem::Replication => ("command", "commands", "committed"),
    };
    match goal {
        Goal::Leader => "a node is elected".to_owned(),
        Goal::Delivered(_) if problem == Problem::Consensus => "a value is decided".to_owned(),
        Goal::Delivered(1) => format!("one more {one} is {done}"),
        Goal::Delivered(more) => format!("{more} more {many} are {done}"),
        Goal::Violated => "a guarantee is broken".to_owned(),
        Goal::Stalled => "progress stalls".to_owned(),
    }
}

pub fn branch(number: usize, line: &super::branch::BranchLine) -> String {
    let name = match line.left {
        None => "original run".to_owned(),
        Some((_, at)) => format!("branch {number}, from {}", crate::english::short_seconds(at)),
    };
    if line.last_action.is_empty() { name } else { format!("{name}: {}", line.last_action) }
}

pub fn at(now: u64, event: u32) -> String {
    format!("{} s, {event} {}", crate::english::seconds(now), if event == 1 { "event" } else { "events" })
}

/// Whether the run has reached a goal.
pub fn run_until(goal: Goal, problem: Problem, reached: bool) -> String {
    let goal = self::goal(goal, problem);
    if reached { format!("Stopped: {goal}.") } else { format!("This has not happened for a long time: {goal}.") }
}
