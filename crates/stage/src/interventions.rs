//! Interventions in words, and the change that ends a stall.

use crate::details;
use crate::english::{lower, nodes};
use consensus_engine::diagnosis::Diagnosis;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::{Action, Pattern, Verb};

/// The button that ends all partitions.
pub const HEAL: &str = "Heal the network";

/// The suggestion to crash the leader.
pub fn crash_the(word: &str) -> String {
    format!("Crash the {word}")
}

/// The suggestion to restart crashed nodes.
pub fn restart(crashed: NodeSet) -> String {
    format!("Restart {}", nodes(crashed))
}

/// The change that ends a stall.
pub fn change(diagnosis: &Diagnosis) -> String {
    let restarted = diagnosis.change.iter().map(|verb| match verb {
        Verb::Restart { node, disk_lost: false } => Some(*node),
        _ => None,
    });
    if let Some(all) = restarted.collect::<Option<Vec<NodeId>>>().filter(|all| all.len() > 1) {
        return restart(all.into_iter().collect());
    }
    let mut words: Vec<String> = diagnosis.change.iter().map(verb).collect();
    words.extend(diagnosis.release.first().map(|_| RELEASE.to_owned()));
    match &words[..] {
        [] => diagnosis.restart_with.map_or("", |_| LONGER_TIMEOUTS).to_owned(),
        [one] => one.clone(),
        [first, most @ .., last] => {
            let rest: String = most.iter().map(|words| [", ", &lower(words)].concat()).collect();
            format!("{first}{rest} and {}", lower(last))
        }
    }
}

/// The label for releasing a held message.
const RELEASE: &str = "Release it";

/// The label for a new run whose timeouts outlast its delays.
const LONGER_TIMEOUTS: &str = "Start again with longer timeouts";

/// A script verb in words.
pub fn verb(verb: &Verb) -> String {
    match verb {
        Verb::Propose { node, value } | Verb::ProposeOnce { node, value } => format!("Write {value} to {node}"),
        Verb::Crash { node } => format!("Crash {node}"),
        Verb::Restart { node, disk_lost: false } => format!("Restart {node}"),
        Verb::Restart { node, disk_lost: true } => format!("Restart {node} without its disk"),
        Verb::Pause { node } => format!("Pause {node}"),
        Verb::Resume { node } => format!("Resume {node}"),
        Verb::Partition { .. } => "Partition the network".to_owned(),
        Verb::Heal => HEAL.to_owned(),
        Verb::Cut { from, to } => format!("Cut the link from {from} to {to}"),
        Verb::Join { from, to } => format!("Reconnect {from} to {to}"),
        Verb::Drop { .. } => "Drop messages".to_owned(),
        Verb::Duplicate { .. } => "Duplicate messages".to_owned(),
        Verb::Delay { .. } => "Delay messages".to_owned(),
        Verb::Slow { node, by_us: 0 } => format!("Remove the slowdown of {node}"),
        Verb::Slow { node, .. } => format!("Slow {node} down"),
        Verb::SlowLink { from, to, by_us: 0 } => format!("Remove the slowdown from {from} to {to}"),
        Verb::SlowLink { from, to, .. } => format!("Slow down the link from {from} to {to}"),
        Verb::Skew { node, .. } => format!("Change the clock of {node}"),
        Verb::Deliver { pattern: Pattern { from: Some(from), to: Some(to), .. }, .. } => {
            format!("Deliver {from} → {to}")
        }
        Verb::Deliver { .. } => "Deliver messages".to_owned(),
        Verb::Fire { node, .. } => format!("Let a timer of {node} fire"),
        Verb::Destabilize(_) => "Make the network unstable".to_owned(),
        Verb::Stabilize => "Let the network stabilise".to_owned(),
        Verb::StartAdversary => "Add an adversary".to_owned(),
        Verb::StopAdversary => "Stop the adversary".to_owned(),
        Verb::Settle => "Deliver everything".to_owned(),
        Verb::Expect { .. } => "Check an expectation".to_owned(),
    }
}

/// An intervention in words.
pub fn action(action: &Action) -> String {
    let (word, id) = match action {
        Action::Step(done) => return verb(done),
        Action::DeliverMessage { id } => (details::words::DELIVER, id),
        Action::HoldMessage { id } => (details::words::HOLD, id),
        Action::ReleaseMessage { id } => (details::words::RELEASE, id),
        Action::DelayMessage { id, .. } => (details::words::DELAY, id),
        Action::DuplicateMessage { id } => (details::words::DUPLICATE, id),
        Action::DropMessage { id } => (details::words::DROP, id),
        Action::TakeOver { .. } => return details::words::TAKE_OVER.to_owned(),
    };
    format!("{word} message {id}")
}
