//! The user-facing text of the space–time diagram: button labels, captions, and the labels inside the diagram. A
//! caption is a pair of a title and an explanation.

use crate::spacetime::mark_text::MarkText;
use crate::spacetime::{Confirmation, Summary};
use consensus_narration::events::detail::EventDetail;
use consensus_protocols::protocol::{NodeId, NodeSet, ProtocolInfo};
use consensus_simulation::simulation::{Event, EventKind};
use consensus_views::english::{count, nodes, number, short_seconds, upper};

pub const ZOOM_IN: &str = "Show less time";
pub const ZOOM_OUT: &str = "Show more time";
pub const LABEL: &str = "What each node has sent and received. The list of events has the same information as text.";
/// The label at the global stabilisation time, from which messages arrive within their bound.
pub(crate) const GST: &str = "on time from here";
pub const BACK: &str = "Back to now";
pub const FOLLOW: &str = "Follow the run";
pub const STEPS: &str = "One step per event";
pub const WHY: &str = "What led here?";
pub const GO: &str = "Go there";
pub(crate) const NO_LEADER: &str = "no leader";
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
/// Marks a copy that the network has made.
pub(crate) const DUPLICATE: &str = "duplicate";
pub(crate) const STALLED: &str = "stalled";
pub(crate) const WAITS: &str = "waits";
pub(crate) const CLIENT: &str = "client";
pub const KEYS: &str = "With the diagram in focus, + and − zoom, Page Up and Page Down move it.";
pub const FAR: &str = "Zoom out";
pub const NEAR: &str = "Zoom in";
pub const BLOCK: &str = "Click a block to see its rounds.";

/// The default caption, for a diagram of the most recent messages.
pub const ROUNDS: (&str, &str) = (
    "Who told whom, and when",
    "Time runs from left to right. Each arrow leads from the node that sends a message to the node that gets it.",
);

/// Returns the caption that explains how a command was committed, or a value decided.
pub fn confirmation(commit: &Confirmation) -> (String, String) {
    let Confirmation { name, leader, have, nodes: total, late, took, acknowledged, .. } = commit;
    let title = format!(
        "How {name} was {}: after {}, {leader} knew that {} of {} had stored it.",
        if commit.decides { "decided" } else { "committed" },
        short_seconds(*took),
        number(*have),
        number(*total)
    );
    let late_note = match late {
        0 => "",
        1 => " The pale message was not needed.",
        _ => " The pale messages were not needed.",
    };
    (title, format!("{} had acknowledged it. With {leader} itself, that is a quorum.{late_note}", nodes(*acknowledged)))
}

/// Returns the caption for a selected event in a cluster of `total` nodes.
pub fn event(detail: &EventDetail, total: usize) -> (String, String) {
    let title = format!("What led to event {}", detail.number);
    let quorum_note = detail.quorum.as_ref().map(|(quorum, _)| format!(" {}", self::quorum(*quorum, total)));
    let (past, future) = detail.cone;
    let explanation = format!(
        "{}.{} Its causal past has {}, and its causal future so far {}.",
        upper(&detail.text),
        quorum_note.unwrap_or_default(),
        event_count(past),
        event_count(future)
    );
    (title, explanation)
}

/// Returns the caption for a safety violation. `missing` is the rule that a deliberately broken protocol omits.
pub fn violation(detail: &EventDetail, missing: Option<&str>) -> (String, String) {
    let missing = missing.map_or(String::new(), |rule| format!(" {}{rule}", consensus_views::labels::LEFT_OUT));
    ("What led to the violation".to_owned(), format!("Its causal past has {}.{missing}", event_count(detail.cone.0)))
}

fn event_count(number: usize) -> String {
    if number == 0 { "no event".to_owned() } else { count(number, "event", "events") }
}

fn quorum(holders: NodeSet, total: usize) -> String {
    let qualifier = if holders.len() < total { "at least " } else { "" };
    format!(
        "By then {qualifier}{} of {} had the command: {}.",
        number(holders.len()),
        count(total, "node", "nodes"),
        nodes(holders)
    )
}

/// Returns the caption that summarises the leaders and crashes of the run so far.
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

/// Returns the label for a leader's commits. It says "entries" because the count includes no-ops as well as clients'
/// commands.
pub(crate) fn entries_committed(entries: usize) -> String {
    format!("{entries} {} committed", if entries == 1 { "entry" } else { "entries" })
}

/// Returns the label of a won election, as in "becomes leader of term 2".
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
    let name = consensus_narration::details::words::guarantee(property);
    if name == property { MarkText::with_break(name, "is violated") } else { format!("Violated: {name}").into() }
}

pub(crate) fn event_number(event: u32) -> String {
    format!("event {event}")
}

pub(crate) fn down_for(duration_us: u64) -> String {
    format!("down for {}", short_seconds(duration_us))
}

pub fn sends(node: NodeId) -> String {
    format!("{node} sends it")
}

pub fn writes(node: NodeId) -> String {
    format!("{node} stores it")
}

/// Returns one item in the running list of nodes that have stored a command. The `last` node completes the quorum.
pub(crate) fn has_it(node: NodeId, first: bool, last: bool) -> String {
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

pub(crate) fn count_of_total(have: usize, total: usize) -> String {
    format!("{have} of {total}")
}

pub(crate) fn too_few(count: &str, need: usize) -> String {
    format!("{count}, needs {need}")
}

/// Lists the receivers of a message, which are given as node indices.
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
