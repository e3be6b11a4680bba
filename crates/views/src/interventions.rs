//! Labels for interventions: the actions with which a visitor changes a run, such as crashing a node.

use crate::english::{lower, nodes};
use crate::message_actions;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::account::Change;
use consensus_simulation::scenario::{Action, Model, Pattern, Scenario, Verb};

/// The button that ends all partitions.
pub const HEAL: &str = "Heal the network";
/// The switch with which the visitor delivers each message and fires each timer.
pub const TAKE_OVER: &str = "Take over";

/// Returns the label for crashing the leader. `role` is the protocol's name for it, such as "primary".
pub fn crash_the(role: &str) -> String {
    format!("Crash the {role}")
}

/// Returns the label for restarting the `crashed` nodes.
pub fn restart(crashed: NodeSet) -> String {
    format!("Restart {}", nodes(crashed))
}

/// Returns one label for the interventions that end a stall. `verb` labels a single step.
pub fn repair(actions: &[Action], verb: impl Fn(&Verb) -> String) -> String {
    let restarted = actions.iter().map(|action| match action {
        Action::Step(Verb::Restart { node, disk_lost: false }) => Some(*node),
        _ => None,
    });
    // A remedy that consists only of restarts lists the nodes after a single "Restart".
    if let Some(crashed) = restarted.collect::<Option<Vec<NodeId>>>()
        && crashed.len() > 1
    {
        return restart(crashed.into_iter().collect());
    }
    let label = |action: &Action| if let Action::Step(step) = action { verb(step) } else { RELEASE.to_owned() };
    let mut labels: Vec<String> = actions.iter().map(label).collect();
    labels.dedup();
    match &labels[..] {
        [] => String::new(),
        [label] => label.clone(),
        [first, middle @ .., last] => {
            let rest: String = middle.iter().map(|label| [", ", &lower(label)].concat()).collect();
            format!("{first}{rest} and {}", lower(last))
        }
    }
}

/// The label for releasing a held message.
const RELEASE: &str = "Release it";

/// Returns the label for the replay of a stalled run with `changes`.
pub fn replay(changes: &[Change]) -> &'static str {
    match changes {
        [Change::EndLoss] => "Replay without loss",
        [Change::GrowingTimeouts] => "Let timeouts grow",
        [Change::ShorterRounds(_)] => "Replay with shorter rounds",
        [Change::RandomTimeouts(_)] => "Replay with random timeouts",
        [Change::LongerTimeouts(_)] => "Replay with longer timeouts",
        _ => "Replay with these faults repaired",
    }
}

/// Returns the label for a step in `scenario`. The asynchronous model has no GST, so nothing there is called stable.
pub fn verb_in(scenario: &Scenario, step: &Verb) -> String {
    if scenario.network.model != Model::Asynchronous || !step.changes_stability() {
        return verb(step);
    }
    if *step == scenario.usual_delays() { "Restore the usual delays" } else { "Change the delays" }.to_owned()
}

/// Works like [`action`], with the labels of [`verb_in`].
pub fn action_in(scenario: &Scenario, intervention: &Action) -> String {
    if let Action::Step(step) = intervention { verb_in(scenario, step) } else { action(intervention) }
}

/// Returns the label for one step of a scenario's script.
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
        Verb::DisableTcp => "Switch off TCP’s repairs".to_owned(),
        Verb::FixDelay(_) => "Set the delay of new messages".to_owned(),
        Verb::Suspend => TAKE_OVER.to_owned(),
        Verb::HandBack => "Hand back".to_owned(),
        Verb::Settle => "Let all arrive".to_owned(),
        Verb::Expect { .. } => "Check an expectation".to_owned(),
    }
}

/// Returns the label for an intervention.
pub fn action(action: &Action) -> String {
    let (label, id) = match action {
        Action::Step(step) => return verb(step),
        Action::DeliverMessage { id } => (message_actions::DELIVER, id),
        Action::HoldMessage { id } => (message_actions::HOLD, id),
        Action::ReleaseMessage { id } => (message_actions::RELEASE, id),
        Action::DelayMessage { id, .. } => (message_actions::DELAY, id),
        Action::DuplicateMessage { id } => (message_actions::DUPLICATE, id),
        Action::DropMessage { id } => (message_actions::DROP, id),
        Action::TakeOver { .. } => return message_actions::TAKE_OVER.to_owned(),
    };
    format!("{label} message {id}")
}
