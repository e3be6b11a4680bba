//! The titles and labels of the space–time diagram.

use crate::spacetime::mark_text::MarkText;
use crate::spacetime::{Confirmation, Summary};
use consensus_engine::protocol::{NodeId, NodeSet, ProtocolInfo};
use consensus_engine::simulation::{Event, EventKind};
use consensus_stage::english::{count, nodes, number, short_seconds, upper};
use consensus_stage::events::detail::EventDetail;

pub const ZOOM_IN: &str = "Show less time";
pub const ZOOM_OUT: &str = "Show more time";
pub const LABEL: &str = "What each node has sent and received. The list of events has the same information as text.";
pub const GST: &str = "on time from here";
pub const BACK: &str = "Back to now";
pub const FOLLOW: &str = "Follow the run";
#[doc(hidden)]
pub const STEPS: &str = "One step per event";
pub const WHY: &str = "What led here?";
pub const GO: &str = "Go there";
pub const NO_LEADER: &str = "no leader";
pub(crate) const WITH_NO_OPS: &str = "no-ops included";
pub(crate) const LOST: &str = "lost";
pub(crate) const BLOCKED: &str = "stopped by a cut";
pub(crate) const IN_FLIGHT: &str = "in flight";
pub(crate) const TOSSES: &str = "tosses";
pub(crate) const ADOPTS: &str = "adopts";
pub(crate) const REQUEST: &str = "request";
pub(crate) const REPLY: &str = "reply";
pub(crate) const NO_ROUNDS: &str = "No recent messages, except heartbeats.";
pub(crate) const VIOLATION: &str = "violation";
pub(crate) const NO_DECISION: &str = "no decision";
pub(crate) const AGAIN: &str = "again";
pub(crate) const STALLED: &str = "stalled";
pub(crate) const WAITS: &str = "waits";
pub(crate) const CLIENT: &str = "client";
pub const KEYS: &str = "With the diagram in focus, + and − zoom, Page Up and Page Down move it.";
pub const FAR: &str = "Zoom out";
pub const NEAR: &str = "Zoom in";
pub const BLOCK: &str = "Click a block to see its rounds.";

/// The title and the sentence for the messages of the last moments.
pub const ROUNDS: (&str, &str) = (
    "Who told whom, and when",
    "Time runs from left to right. Each arrow leads from the node that sends a message to the node that gets it.",
);

/// Says how a command was committed, or a value decided.
pub fn confirmation(found: &Confirmation) -> (String, String) {
    let Confirmation { name, leader, have, nodes: all, late, took, acknowledged, .. } = found;
    let title = format!(
        "How {name} was {}: after {}, {leader} knew that {} of {} had stored it.",
        if found.decides { "decided" } else { "committed" },
        short_seconds(*took),
        number(*have),
        number(*all)
    );
    let grey = match late {
        0 => "",
        1 => " The pale message was not needed.",
        _ => " The pale messages were not needed.",
    };
    (title, format!("{} had acknowledged it. With {leader} itself, that is a quorum.{grey}", nodes(*acknowledged)))
}

/// Says what led to an event.
pub fn event(detail: &EventDetail, all: usize) -> (String, String) {
    let title = format!("What led to event {}", detail.number);
    let had = detail.quorum.as_ref().map(|(quorum, _)| format!(" {}", self::quorum(*quorum, all)));
    let (past, future) = detail.cone;
    let lead = format!(
        "{}.{} Its causal past has {}, and its causal future so far {}.",
        upper(&detail.text),
        had.unwrap_or_default(),
        events(past),
        events(future)
    );
    (title, lead)
}

/// Says what led to the violation of a guarantee.
pub fn violation(detail: &EventDetail, missing: Option<&str>) -> (String, String) {
    let missing = missing.map_or(String::new(), |rule| format!(" {}{rule}", consensus_stage::labels::LEFT_OUT));
    ("What led to the violation".to_owned(), format!("Its causal past has {}.{missing}", events(detail.cone.0)))
}

fn events(number: usize) -> String {
    if number == 0 { "no event".to_owned() } else { count(number, "event", "events") }
}

fn quorum(having: NodeSet, all: usize) -> String {
    let least = if having.len() < all { "at least " } else { "" };
    format!(
        "By then {least}{} of {} had the command: {}.",
        number(having.len()),
        count(all, "node", "nodes"),
        nodes(having)
    )
}

/// Says what has happened so far.
pub fn summary(summary: &Summary) -> (String, String) {
    let time = short_seconds(summary.now);
    let Some(elections) = summary.leaders else { return (format!("The first {time}"), String::new()) };
    let leaders = upper(&count(summary.led.len(), "leader", "leaders"));
    let title = match elections {
        0 => format!("No leader in {time}"),
        _ if elections == summary.led.len() => format!("{leaders} in {time}"),
        _ => format!("{leaders} in {time}, after {} elections", number(elections)),
    };
    let crashes = match summary.crashes {
        0 => "No node has crashed.".to_owned(),
        1 => "There was one crash.".to_owned(),
        crashes => format!("There were {} crashes.", number(crashes)),
    };
    let gap = match summary.longest_gap {
        0 => String::new(),
        gap => format!(" Since the first leader, the longest time without one was {}.", short_seconds(gap)),
    };
    (title, crashes + &gap)
}

pub fn leads(node: NodeId) -> String {
    format!("{node} leads")
}

#[doc(hidden)]
pub fn confirmed(count: usize) -> String {
    format!("{count} committed")
}

/// Counts entries, unlike the curve, which counts the commands of clients.
pub(crate) fn entries_committed(entries: usize) -> String {
    format!("{entries} {} committed", if entries == 1 { "entry" } else { "entries" })
}

/// Says what a node becomes, as in "becomes leader of term 2".
pub(crate) fn elected(protocol: &ProtocolInfo, epoch: u64) -> MarkText {
    let role = format!("becomes {}", protocol.leader_word());
    match protocol.epoch_word {
        Some(word) => MarkText::with_break(&role, &format!("of {word} {epoch}")),
        None => role.into(),
    }
}

pub(crate) fn leaderless_for(time: &str) -> String {
    format!("{NO_LEADER} for {time}")
}

pub(crate) fn violated(property: &str) -> MarkText {
    let name = consensus_stage::details::words::guarantee(property);
    if name == property { MarkText::with_break(name, "is violated") } else { format!("Violated: {name}").into() }
}

pub(crate) fn event_number(event: u32) -> String {
    format!("event {event}")
}

pub fn down_for(us: u64) -> String {
    format!("down for {}", short_seconds(us))
}

/// The number of heartbeats and other routine messages that are drawn as one.
#[doc(hidden)]
pub fn times(count: usize) -> String {
    format!("{count}×")
}

pub fn sends(node: NodeId) -> String {
    format!("{node} sends it")
}

pub fn writes(node: NodeId) -> String {
    format!("{node} stores it")
}

/// Says that a node has stored the command. The `last` such node completes a quorum.
pub fn has_it(node: NodeId, first: bool, last: bool) -> String {
    match (first, last) {
        (true, _) => node.to_string(),
        (false, false) => format!("and {node}"),
        (false, true) => format!("and {node}: a quorum"),
    }
}

pub(crate) fn wants(value: &str) -> String {
    format!("wants {value}")
}

pub(crate) fn broadcasts(value: &str) -> String {
    format!("broadcasts {value}")
}

pub(crate) fn so_many_of(have: usize, all: usize) -> String {
    format!("{have} of {all}")
}

pub(crate) fn too_few(count: &str, need: usize) -> String {
    format!("{count}, needs {need}")
}

/// Names the receivers of a message by the numbers of their nodes.
pub(crate) fn to(receivers: impl Iterator<Item = usize>) -> String {
    format!("to {}", Vec::from_iter(receivers.map(|node| NodeId(node as u8).to_string())).join(", "))
}

/// Names a fault or a repair in a word or two.
pub(crate) fn fault(Event { kind, node, peer, data, .. }: &Event) -> String {
    let name = match kind {
        EventKind::Cut => return format!("cut {node} to {peer}"),
        EventKind::Slow if node == peer && *data > 0 => return format!("{node} slow"),
        EventKind::Wipe => "loses its disk",
        EventKind::Pause => "paused",
        EventKind::Resume => "resumed",
        EventKind::Skew => "clock changes",
        EventKind::Partition => "partition",
        EventKind::Heal => "heal",
        EventKind::Join => "join",
        EventKind::Duplicate => "duplicate",
        EventKind::Stabilize | EventKind::StopAdversary => "on time",
        EventKind::StartAdversary => "adversary",
        _ => "delays",
    };
    name.to_owned()
}
