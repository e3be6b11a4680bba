//! Builds the text labels of a space–time diagram, for messages and for marks (notable events such as a commit). The
//! messages of a broadcast share one label, as do identical replies to it. `label_placement` then positions the labels.

use crate::drawing::Ink;
use crate::spacetime::content::{Content, MarkKind, Message, Weight};
use crate::spacetime::words::DUPLICATE;
use consensus_protocols::protocol::{NodeId, ProtocolInfo, Purpose};
use consensus_simulation::simulation::MessageStatus;
use consensus_simulation::sorting::CompactSort;
use consensus_views::text::Font;
use indexmap::IndexMap;

/// The maximum number of labels for the messages sent in one event. Above it, there is one label per message kind.
pub(crate) const MAX_LABELS_PER_EVENT: usize = 3;

/// The priority of a label when not all labels fit, from highest to lowest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    /// A new leader, a violation, or a remark.
    Outcome,
    /// An election message, the winner's first message, a duplicate, or an emphasised message.
    Election,
    /// A delivered command, or a value from a coin toss or a proposal.
    Result,
    Routine,
}

/// A text that is to be placed next to an event.
#[derive(Clone, Debug)]
pub(crate) struct Label {
    /// The events to which the label can be attached, best first.
    pub(super) anchors: Vec<(u32, NodeId)>,
    /// Whether the label belongs at a message's arrival instead of its departure.
    pub(super) on_arrival: bool,
    /// Whether the label describes a state that starts at its event. On a time axis, it must not begin further left.
    pub(super) starts_state: bool,
    /// The alternative layouts of the text: in one line, and possibly in two.
    pub(super) forms: Vec<Vec<String>>,
    /// A shorter text without the details, as a last resort.
    pub(super) brief: Option<Vec<String>>,
    /// The kind of its messages; `None` for the label of a mark, which is bold.
    pub(super) kind: Option<&'static str>,
    pub(super) rank: Rank,
    pub(super) ink: Ink,
    /// The label to draw instead if there is no room for this one.
    pub(super) substitute: Option<Box<Label>>,
}

impl Label {
    /// Returns the labels of a diagram, in the order in which they are placed.
    pub(crate) fn all(content: &Content, protocol: &ProtocolInfo) -> Vec<Label> {
        let mut labels = Label::for_marks(content, protocol);
        labels.extend(Label::for_messages(content));
        labels
    }

    fn for_marks(content: &Content, protocol: &ProtocolInfo) -> Vec<Label> {
        let mut marks: Vec<_> = content.marks.iter().collect();
        marks.compact_sort_by_key(|mark| mark.kind);
        let mut labels = Vec::new();
        for mark in marks {
            let (ink, rank) = match mark.kind {
                MarkKind::Violation => (Ink::Alarm, Rank::Outcome),
                MarkKind::Remark | MarkKind::Elected => (Ink::Text, Rank::Outcome),
                kind if kind.is_result() => (Ink::Text, Rank::Result),
                _ => continue,
            };
            let mut forms = vec![vec![mark.text.as_str().to_owned()]];
            forms.extend(mark.text.two_lines().map(|lines| Vec::from(lines.map(str::to_owned))));
            let anchors = vec![(mark.event, mark.node)];
            let starts_state = mark.kind == MarkKind::Elected;
            // The brief form of "becomes leader of term 2" is "leader".
            let brief = starts_state.then(|| vec![protocol.leader_word().to_owned()]);
            labels.push(Label {
                anchors,
                on_arrival: false,
                starts_state,
                forms,
                brief,
                kind: None,
                rank,
                ink,
                substitute: None,
            });
        }
        labels
    }

    fn for_messages(content: &Content) -> Vec<Label> {
        let needs_label =
            |message: &&Message| message.weight > Weight::Faint && message.record.sent >= content.events.start;
        let mut messages: Vec<&Message> = content.messages.iter().filter(needs_label).collect();
        // A broadcast that spans several events is labelled only at its start.
        let ids: indexmap::IndexSet<u32> = messages.iter().map(|message| message.id).collect();
        messages.retain(|message| message.continues.is_none_or(|first| !ids.contains(&first)));
        let mut labels = send_labels(&messages);
        // Raise the priority of each new leader's first message.
        for elected in content.marks.iter().filter(|mark| mark.kind == MarkKind::Elected) {
            let from_leader = labels.iter_mut().filter(|label| {
                let (event, node) = label.anchors[0];
                node == elected.node && event >= elected.event
            });
            if let Some(first) = from_leader.min_by_key(|label| label.event()) {
                first.rank = Rank::Election;
            }
        }
        labels
    }

    /// Returns the label at the arrival of a message whose departure is not visible.
    pub(crate) fn on_arrival(message: &Message) -> Label {
        let record = message.record;
        let sender = format!(" from {}", record.from);
        Label { on_arrival: true, ..Label::of(message, "", &sender, vec![(record.ended, record.to)]) }
    }

    fn of(message: &Message, prefix: &str, suffix: &str, anchors: Vec<(u32, NodeId)>) -> Label {
        let details = message.details();
        let name = format!("{prefix}{}", message.kind.name);
        let rest = format!("{details}{suffix}");
        let mut forms = vec![vec![format!("{name}{rest}")]];
        // Only its label tells a duplicate from its original, so even the brief form says it.
        let mark = if message.is_duplicate() { format!("({DUPLICATE})") } else { String::new() };
        let brief = if details.is_empty() { None } else { Some(vec![format!("{name}{mark}{suffix}")]) };
        if !rest.is_empty() {
            forms.push(vec![name, rest.trim_start().to_owned()]);
        }
        let ink = if message.kind.reply { Ink::Soft } else { Ink::Text };
        let rank = match message.purpose {
            _ if message.is_duplicate() || message.weight == Weight::Strong => Rank::Election,
            Purpose::AskToLead | Purpose::Support => Rank::Election,
            _ => Rank::Routine,
        };
        Label {
            anchors,
            on_arrival: false,
            starts_state: false,
            forms,
            brief,
            kind: Some(message.kind.name),
            rank,
            ink,
            substitute: None,
        }
    }

    /// Returns the label at the departure of a message. That of a duplicate can move to its arrival.
    fn on_departure(message: &Message, suffix: &str) -> Label {
        let can_move = message.is_duplicate() && message.record.status == MessageStatus::Arrived;
        let substitute = can_move.then(|| Box::new(Label::on_arrival(message)));
        Label { substitute, ..Label::of(message, "", suffix, vec![departure(message)]) }
    }

    /// Returns the event of the preferred anchor.
    pub(super) fn event(&self) -> u32 {
        let (event, _) = self.anchors[0];
        event
    }

    pub(super) fn font(&self, font: Font) -> Font {
        Font(font.0, self.kind.is_none())
    }

    pub(super) fn width(&self, lines: &[String], font: Font) -> f64 {
        lines.iter().map(|line| self.font(font).width(line)).max().unwrap_or(0).into()
    }
}

/// Identifies replies that may share a label.
#[derive(PartialEq, Eq, Hash)]
struct ReplyGroup {
    request_event: u32,
    kind: u8,
    /// The number of request labels so far. It separates replies between which another request is sent.
    preceding_requests: usize,
}

/// Returns the labels of messages at their senders: those of requests, then those of replies.
///
/// For example, a RequestVote to four nodes gets one label, and four equal replies get one that begins with "4 ×".
fn send_labels(messages: &[&Message]) -> Vec<Label> {
    let mut requests = Vec::new();
    let mut replies: IndexMap<ReplyGroup, Vec<&Message>> = IndexMap::new();
    let mut single_replies = Vec::new();
    for sent_together in messages.chunk_by(|a, b| a.record.sent == b.record.sent) {
        let by_label: IndexMap<_, _> = sent_together.iter().map(|message| (message.label_key(), *message)).collect();
        let has_several_labels = by_label.len() > 1;
        if by_label.len() > MAX_LABELS_PER_EVENT {
            requests.extend(labels_by_kind(sent_together));
            continue;
        }
        for message in by_label.into_values() {
            let to = if has_several_labels { receivers_suffix(message, sent_together) } else { String::new() };
            let label = || Label::on_departure(message, &to);
            match message.answers {
                Some((_, request_event)) if !has_several_labels => {
                    let group =
                        ReplyGroup { request_event, kind: message.record.kind, preceding_requests: requests.len() };
                    replies.entry(group).or_default().push(message);
                }
                _ if message.kind.reply => single_replies.push(label()),
                _ => requests.push(label()),
            }
        }
    }

    // Identical replies get one label with their count, which is placed before the labels of single replies.
    for group in replies.into_values() {
        match shared_reply_label(&group) {
            Some(label) => requests.push(label),
            None => single_replies.extend(group.iter().map(|reply| Label::on_departure(reply, ""))),
        }
    }
    requests.extend(single_replies);
    requests
}

/// Returns the anchor of a label at the sender of `message`.
fn departure(message: &Message) -> (u32, NodeId) {
    (message.record.sent, message.record.from)
}

/// Names the receivers of the messages that share the label of `message`, as in " to n1, n2". The suffix is empty
/// unless the event sends different messages to different nodes.
fn receivers_suffix(message: &Message, sent_together: &[&Message]) -> String {
    let receivers = receivers_of(sent_together.iter().filter(|other| message.label_key() == other.label_key()));
    if receivers == receivers_of(sent_together.iter()) {
        return String::new();
    }
    match receivers.len() {
        count @ 4.. => format!(" to {count} nodes"),
        _ => format!(" to {}", receivers.iter().map(|node| node.to_string()).collect::<Vec<_>>().join(", ")),
    }
}

/// Returns one label for all `replies`, if there are several and they are identical.
fn shared_reply_label(replies: &[&Message]) -> Option<Label> {
    let first = replies[0];
    if replies.len() == 1 || replies.iter().any(|reply| reply.label_key() != first.label_key()) {
        return None;
    }
    let mut anchors: Vec<_> = replies.iter().copied().map(departure).collect();
    // Prefer the nodes farthest from the requester, because fewer arrows pass them.
    anchors.compact_sort_by_key(|(_, node)| std::cmp::Reverse(node.0.abs_diff(first.record.to.0)));
    Some(Label::of(first, &format!("{} × ", replies.len()), "", anchors))
}

/// Returns one label per kind for the messages of one event. If the messages of a kind differ, the label shows their
/// count instead of their contents.
fn labels_by_kind(messages: &[&Message]) -> Vec<Label> {
    let mut kinds: IndexMap<u8, Vec<&Message>> = IndexMap::new();
    messages.iter().for_each(|message| kinds.entry(message.record.kind).or_default().push(message));
    let label = |group: Vec<&Message>| {
        let first = group[0];
        let anchors = vec![departure(first)];
        if group.iter().all(|message| message.label_key() == first.label_key()) {
            return Label::of(first, "", "", anchors);
        }
        let bare = Message { payload: "".into(), twin: None, ..first.clone() };
        Label::of(&bare, &format!("{} × ", group.len()), "", anchors)
    };
    kinds.into_values().map(label).collect()
}

/// Returns the nodes that get any of these messages.
fn receivers_of<'a>(messages: impl Iterator<Item = &'a &'a Message>) -> indexmap::IndexSet<NodeId> {
    messages.map(|message| message.record.to).collect()
}
