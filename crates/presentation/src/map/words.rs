//! The text for the cells of the map, the table of protocols against network models: a protocol's guarantees, the
//! results of its runs, and the link to an example run.

use super::{Cell, Point, Results, Trial};
use consensus_protocols::protocol::{Problem, ProtocolInfo};
use consensus_simulation::properties::Name;
use consensus_views::setup::{Liveness, Needs, Promise, Safety};

pub const OPEN: &str = "Map of all protocols and networks";
pub const PROTOCOL: &str = "Protocol";
pub const RUNNING: &str = "Running …";

/// Describes a protocol's safety and liveness guarantees in one or two sentences.
pub fn promise(info: &ProtocolInfo, promise: Promise) -> String {
    let verb = match info.problem {
        Problem::Replication => "Commits",
        Problem::Consensus => "Decides",
        Problem::Broadcast => "Delivers",
    };
    let safety = match promise.safety {
        Safety::Always if info.problem == Problem::Broadcast => broadcast_guarantee(info),
        Safety::Always => "Always safe.",
        Safety::WithinBounds if info.problem == Problem::Replication => {
            return "Safe, and commits every f + 1 rounds, even if all nodes but one crash.".to_owned();
        }
        Safety::NoAgreement if info.problem == Problem::Replication => {
            return "Not safe: the logs can diverge.".to_owned();
        }
        Safety::WithinBounds => {
            return format!("Safe, and decides after f + 1 rounds, {}.", crash_condition(promise.needs));
        }
        Safety::NoAgreement => return "Not safe: nodes can decide different values.".to_owned(),
    };
    // The only node that has a value may crash before it has sent it.
    let proposer = if info.problem == Problem::Consensus { ", provided that a proposer survives" } else { "" };
    let when = match promise.progress {
        Liveness::NotPromised => return format!("{safety} Progress is not promised."),
        Liveness::FixedRounds => " after f + 1 rounds",
        Liveness::Bounded => " in bounded time",
        Liveness::BoundedAfterGst => " in bounded time after GST",
        Liveness::Eventually => " eventually",
        Liveness::WithTimeouts => "",
        Liveness::WithTimeoutsAfterGst => " after GST",
        Liveness::ProbabilityOne => {
            return format!("{safety} {verb} with probability 1 if fewer than half crash{proposer}.");
        }
    };
    let condition = if info.tolerates_byzantine_faults() {
        "if more than two thirds stay up"
    } else {
        crash_condition(promise.needs)
    };
    format!("{safety} {verb}{when} {condition}{proposer}.")
}

/// Describes the guarantees for a trial, taking a Byzantine leader into account.
pub fn promise_of(trial: Trial) -> String {
    let Cell { protocol, crash, .. } = trial.cell;
    if !trial.byzantine {
        return promise(protocol, trial.cell.promise());
    }
    if !protocol.tolerates_byzantine_faults() {
        return "Not safe: it assumes that no node is Byzantine.".to_owned();
    }
    if crash {
        return "Safe against equivocation. Progress is not promised with a crash as well.".to_owned();
    }
    match trial.cell.promise().progress {
        Liveness::WithTimeouts => "Safe against equivocation, and commits.".to_owned(),
        Liveness::WithTimeoutsAfterGst => "Safe against equivocation, and commits after GST.".to_owned(),
        _ => "Safe against equivocation. Progress is not promised.".to_owned(),
    }
}

/// Returns the label of the link to a trial's example run.
pub fn point_of(trial: Trial) -> &'static str {
    if trial.byzantine { "Watch the leader equivocate" } else { point(trial.point()) }
}

/// Returns the strongest guarantee of a broadcast.
fn broadcast_guarantee(info: &ProtocolInfo) -> &'static str {
    let strongest_first = [
        (Name::TotalOrder, "One order for all nodes."),
        (Name::CausalOrder, "Reliable, in causal order."),
        (Name::FifoOrder, "Reliable, in each sender’s order."),
        (Name::Agreement, "All correct nodes deliver a message, or none does."),
    ];
    let promised = strongest_first.into_iter().find(|(name, _)| info.promises.contains(&name.text()));
    promised.map_or("A crashing sender may reach only some nodes.", |(_, guarantee)| guarantee)
}

/// Returns the clause that says which nodes must stay up for progress.
fn crash_condition(needs: Needs) -> &'static str {
    match needs {
        Needs::SenderAndReceiver => "if sender and receiver stay up",
        Needs::Sequencer => "if sequencer, sender and receiver stay up",
        Needs::Majority => "if a majority stays up",
        Needs::AllButF => "if at most f nodes crash",
        Needs::AllNodes => "if no node crashes",
    }
}

/// Returns the counts for safety and for progress, such as "20 safe" and "3 of 20 stalled". Each text comes with a flag
/// that is true if any run failed in that respect.
pub fn results(results: &Results) -> [(String, bool); 2] {
    let all = results.runs.len();
    let count = |bad: usize, good_word: &str, bad_word: &str| match bad {
        0 => (format!("{all} {good_word}"), false),
        _ if bad == all => (format!("{all} {bad_word}"), true),
        _ => (format!("{bad} of {all} {bad_word}"), true),
    };
    [count(results.violated(), "safe", "violated"), count(results.stalled(), "finished", "stalled")]
}

/// Returns the label of the link to an example run that demonstrates `point`.
pub fn point(point: Point) -> &'static str {
    match point {
        Point::OnTime => "Watch it run on time",
        Point::SurvivesCrash => "Watch it survive the crash",
        Point::StallsWithoutSequencer => "Watch it stall",
        Point::ResumesAfterGst => "Watch it wait for GST",
        Point::GoesOnDespiteDelays => "Watch it finish despite delays",
        Point::LiveLeaderSuspected => "Watch nodes suspect a live leader",
        Point::HeldUp => "Watch an adversary stall it",
        Point::Disagreement => "Watch nodes disagree",
    }
}
