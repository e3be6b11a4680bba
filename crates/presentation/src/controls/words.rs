//! The labels of the buttons that add and repair faults, undo a change, and start again.

use consensus_protocols::protocol::{NodeSet, ProtocolInfo};
use consensus_simulation::scenario::{Action, Model, Scenario, Verb};
use consensus_views::english::{joined, lower, nodes};
use consensus_views::interventions;

pub(crate) const REPAIR_ALL: &str = "Repair everything";
pub const ADD_FAULT: &str = "Add a fault";
pub const FAULTS_IN_PICTURE: &str = "For the faults of a node, a link or a message, click it in the picture.";
pub const FAULTY_NETWORK: &str = "In the network";
pub const FAULTY_ALGORITHM: &str = "In the algorithm";
pub const STRIKE_OUT: &str = "Strike out a rule, to really break it";
pub const OTHER_PARTITION: &str = "Choose a partition …";
pub const READ_MORE: &str = "Read more";
pub const READ_LESS: &str = "Read less";
pub const START_AGAIN: &str = "Start again";
pub const START_AGAIN_HINT: &str = "Start without your changes. The protocol, the nodes and the network stay.";
pub const REPLAY: &str = "Replay the same faults";
pub const TAKE_OVER_HINT: &str = "Stop the clients and the timers, and deliver each message yourself.";
pub(crate) const NO_TAKE_OVER: &str =
    "In a synchronous network, no message may wait longer than Δ. Choose another network to take over.";
pub const START_BLANK: &str = "Start from empty logs";
pub(super) const STOP_DRIFT: &str = "Stop the clock drift";

// What the Undo button calls the changes that replace the whole run.
pub(crate) const REPLAYED_FAULTS: &str = "replay the faults";
pub(crate) const STARTED_BLANK: &str = "empty logs";
pub(crate) const REMOVED_CRASH: &str = "go back";
pub(crate) const ADDED_BYZANTINE: &str = "Byzantine fault";
pub(crate) const REMOVED_BYZANTINE: &str = "make it honest";
pub(crate) const CHANGED_AUDIENCES: &str = "who hears each copy";

/// The maximum number of nodes that a label lists by name. A larger set is shown as a count.
const MAX_NAMED_NODES: usize = 3;

/// Returns the label of the button that undoes a change, as in "Undo: crash n2".
pub(crate) fn undo(change: &str) -> String {
    format!("Undo: {change}")
}

/// Returns the label of the button that partitions some nodes from the others.
pub fn partition(side: NodeSet) -> String {
    format!("{} from the others", for_nodes("Partition", side))
}

pub fn lose(percent: u64) -> String {
    format!("Replay with {percent} % of messages lost")
}

/// Returns a verb with its nodes, as in "Restart n0 and n1" or "Restart 7 nodes".
pub(super) fn for_nodes(verb: &str, set: NodeSet) -> String {
    if set.len() > MAX_NAMED_NODES { format!("{verb} {} nodes", set.len()) } else { format!("{verb} {}", nodes(set)) }
}

pub(super) fn release(messages: usize) -> &'static str {
    if messages == 1 { "Release the held message" } else { "Release the held messages" }
}

pub(super) fn remove_slowdowns(slowdowns: usize) -> &'static str {
    if slowdowns == 1 { "Remove the slowdown" } else { "Remove the slowdowns" }
}

/// Describes the actions of one click for the Undo button, briefly enough for a phone: "crash n2", "restart n2 and
/// partition".
pub(crate) fn change(scenario: &Scenario, actions: &[Action]) -> String {
    let restarted_node = |action: &Action| match action {
        Action::Step(Verb::Restart { node, disk_lost: false }) => Some(*node),
        _ => None,
    };
    let restarted: NodeSet = actions.iter().filter_map(restarted_node).collect();
    let mut parts = Vec::new();
    if !restarted.is_empty() {
        parts.push(for_nodes("restart", restarted));
    }
    // Switching off TCP only prepares the action after it.
    let is_listed = |action: &&Action| restarted_node(action).is_none() && **action != Action::Step(Verb::DisableTcp);
    parts.extend(actions.iter().filter(is_listed).map(|action| describe_action(scenario, action)));
    parts.dedup();
    match &parts[..] {
        [_] | [_, _] => joined(&parts),
        [first, rest @ ..] => format!("{first} and {} more", rest.len()),
        [] => actions.iter().map(|action| describe_action(scenario, action)).collect(),
    }
}

pub(super) fn describe_action(scenario: &Scenario, action: &Action) -> String {
    let text = match action {
        Action::Step(verb) if verb.changes_stability() && scenario.network.model == Model::Asynchronous => "delay",
        Action::Step(verb) => return describe_step(verb),
        Action::DeliverMessage { .. } => "deliver a message",
        Action::HoldMessage { .. } => "hold a message",
        Action::ReleaseMessage { .. } => "release a message",
        Action::DelayMessage { .. } => "delay a message",
        Action::DuplicateMessage { .. } => "duplicate a message",
        Action::DropMessage { .. } => "drop a message",
        Action::TakeOver { .. } => "manual delivery",
    };
    text.to_owned()
}

fn describe_step(verb: &Verb) -> String {
    match verb {
        Verb::Propose { value, .. } | Verb::ProposeOnce { value, .. } => format!("send {value}"),
        Verb::Restart { node, disk_lost: true } => format!("wipe and restart {node}"),
        Verb::Partition { .. } => "partition".to_owned(),
        Verb::Heal => "heal".to_owned(),
        Verb::Cut { from, to } => format!("cut {from} → {to}"),
        Verb::Slow { node, by_us: 0 } => format!("speed {node} up"),
        Verb::SlowLink { from, to, by_us: 0 } => format!("speed up {from} → {to}"),
        Verb::SlowLink { from, to, .. } => format!("slow down {from} → {to}"),
        Verb::Fire { node, .. } => format!("timer of {node}"),
        Verb::Skew { node, .. } => format!("change {node}’s clock"),
        Verb::Destabilize(_) => "unstable network".to_owned(),
        Verb::Stabilize => "stabilise".to_owned(),
        Verb::StartAdversary => "add an adversary".to_owned(),
        _ => lower(&interventions::verb(verb)),
    }
}

/// Explains the button that makes the leader Byzantine.
pub fn byzantine_note(protocol: &ProtocolInfo) -> String {
    let outcome = if protocol.tolerates_byzantine_faults() {
        "tolerates that from fewer than a third of its nodes"
    } else {
        "tolerates only crashes, so its logs can diverge"
    };
    format!("The {} tells different nodes different things. {} {outcome}.", protocol.leader_word(), protocol.title)
}

/// Returns the label of the button that goes back to before the Byzantine fault, and plays on without it.
pub fn make_honest(byzantine: NodeSet) -> String {
    format!("{} honest", for_nodes("Make", byzantine))
}

pub(crate) const REPLAY_WITH_PRE_VOTE: &str = "Replay with pre-vote";
