//! The labels of a diagram. A broadcast has one label, and so have the equal replies to it. A kind of message always has the
//! same name.

use crate::drawing::Ink;
use crate::spacetime::content::{Content, MarkKind, Message, Weight};
use consensus_engine::protocol::{NodeId, ProtocolInfo, Purpose};
use consensus_stage::text::Font;
use indexmap::IndexMap;

/// The most labels of the messages that are sent in one event. If there are more, each kind has one.
pub const AT_ONCE: usize = 3;

/// How much a label matters where not all have space.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// A new leader, a violation, or a remark.
    Outcome,
    /// A message of an election, the first one of its winner, or one that is stressed.
    Election,
    /// What a node delivers, tosses or adopts.
    Result,
    Routine,
}

/// Words at an event.
#[derive(Clone, Debug)]
pub(crate) struct Label {
    /// The events at which it can stand, the best one first.
    pub(super) anchors: Vec<(u32, NodeId)>,
    /// Whether it stands where a message arrives.
    pub(super) on_arrival: bool,
    /// Whether it tells of a state that begins at its event. On an axis of time, it must not start earlier.
    pub(super) begins: bool,
    /// Its words in one line, and the same in two.
    pub(super) forms: Vec<Vec<String>>,
    /// Its words without the details, if it has any.
    pub(super) brief: Option<Vec<String>>,
    /// The kind of its messages; `None` for the label of a mark, which is bold.
    pub(super) kind: Option<&'static str>,
    pub(super) rank: Rank,
    pub(super) ink: Ink,
}

impl Label {
    /// Returns the labels of a diagram, in the order in which they get their space.
    pub fn all(content: &Content, protocol: &ProtocolInfo) -> Vec<Label> {
        let mut marks: Vec<_> = content.marks.iter().collect();
        marks.sort_by_key(|mark| mark.kind);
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
            // Of "becomes leader of term 2", the role remains.
            let (anchors, begins) = (vec![(mark.event, mark.node)], mark.kind == MarkKind::Elected);
            let brief = begins.then(|| vec![protocol.leader_word().to_owned()]);
            labels.push(Label { anchors, on_arrival: false, begins, forms, brief, kind: None, rank, ink });
        }
        let labelled =
            |message: &&Message| message.weight > Weight::Faint && message.record.sent >= content.events.start;
        let ids: indexmap::IndexSet<u32> = content.messages.iter().filter(labelled).map(|message| message.id).collect();
        let begins = |message: &&Message| message.continues.is_none_or(|first| !ids.contains(&first));
        let mut sent = sendings(&content.messages.iter().filter(labelled).filter(begins).collect::<Vec<_>>());
        for won in content.marks.iter().filter(|mark| mark.kind == MarkKind::Elected) {
            let later =
                sent.iter_mut().filter(|label| label.anchors[0].1 == won.node && label.anchors[0].0 >= won.event);
            later.min_by_key(|label| label.anchors[0].0).into_iter().for_each(|first| first.rank = Rank::Election);
        }
        labels.extend(sent);
        labels
    }

    /// Returns the label that stands where a message arrives, for one whose sending is out of sight.
    pub fn on_arrival(message: &Message) -> Label {
        let (record, sender) = (message.record, format!(" from {}", message.record.from));
        Label { on_arrival: true, ..Label::of(message, "", &sender, vec![(record.ended, record.to)]) }
    }

    fn of(message: &Message, before: &str, after: &str, anchors: Vec<(u32, NodeId)>) -> Label {
        let details = message.details();
        let (name, rest) = (format!("{before}{}", message.kind.name), format!("{details}{after}"));
        let mut forms = vec![vec![format!("{name}{rest}")]];
        let brief = (!details.is_empty()).then(|| vec![format!("{name}{after}")]);
        forms.extend((!rest.is_empty()).then(|| vec![name, rest.trim_start().to_owned()]));
        let ink = if message.kind.reply { Ink::Soft } else { Ink::Text };
        let rank = match message.purpose {
            _ if message.weight == Weight::Strong => Rank::Election,
            Purpose::AskToLead | Purpose::Support => Rank::Election,
            _ => Rank::Routine,
        };
        Label { anchors, on_arrival: false, begins: false, forms, brief, kind: Some(message.kind.name), rank, ink }
    }

    pub(super) fn font(&self, font: Font) -> Font {
        Font(font.0, self.kind.is_none())
    }

    pub(super) fn width(&self, lines: &[String], font: Font) -> f64 {
        lines.iter().map(|line| self.font(font).width(line)).max().unwrap_or(0).into()
    }
}

/// Returns the labels of messages at their senders: those of requests, then those of replies.
fn sendings(messages: &[&Message]) -> Vec<Label> {
    let alike = |a: &Message, b: &Message| a.label_key() == b.label_key();
    let mut requests = Vec::new();
    // By the round that they answer, their kind, and the number of requests before them.
    let mut replies: IndexMap<(u32, u8, usize), Vec<&Message>> = IndexMap::new();
    let mut single = Vec::new();
    for event in messages.chunk_by(|a, b| a.record.sent == b.record.sent) {
        let different: IndexMap<_, _> = event.iter().map(|message| (message.label_key(), *message)).collect();
        let mixed = different.len() > 1;
        if different.len() > AT_ONCE {
            requests.extend(by_kind(event));
            continue;
        }
        for message in different.into_values() {
            let receivers = receivers_of(event.iter().filter(|other| alike(message, other)));
            let to = match receivers.len() {
                _ if !mixed || receivers == receivers_of(event.iter()) => String::new(),
                count @ 4.. => format!(" to {count} nodes"),
                _ => format!(" to {}", receivers.iter().map(|node| node.to_string()).collect::<Vec<_>>().join(", ")),
            };
            let label = || Label::of(message, "", &to, vec![(message.record.sent, message.record.from)]);
            match message.answers {
                Some((_, round)) if !mixed => {
                    replies.entry((round, message.record.kind, requests.len())).or_default().push(message);
                }
                _ if message.kind.reply => single.push(label()),
                _ => requests.push(label()),
            }
        }
    }
    for group in replies.into_values() {
        let anchor = |message: &&Message| (message.record.sent, message.record.from);
        if group.len() > 1 && group.iter().all(|message| alike(message, group[0])) {
            let mut anchors: Vec<_> = group.iter().map(anchor).collect();
            // Fewer arrows pass the nodes that are far from the one that has asked.
            anchors.sort_by_key(|(_, node)| std::cmp::Reverse(node.0.abs_diff(group[0].record.to.0)));
            requests.push(Label::of(group[0], &format!("{} × ", group.len()), "", anchors));
        } else {
            single.extend(group.iter().map(|message| Label::of(message, "", "", vec![anchor(message)])));
        }
    }
    requests.extend(single);
    requests
}

/// Returns a label for each kind among the messages of one event. If those of a kind differ, it gives their number only.
fn by_kind(messages: &[&Message]) -> Vec<Label> {
    let mut kinds: IndexMap<u8, Vec<&Message>> = IndexMap::new();
    messages.iter().for_each(|message| kinds.entry(message.record.kind).or_default().push(message));
    let label = |group: Vec<&Message>| {
        let (first, anchors) = (group[0], vec![(group[0].record.sent, group[0].record.from)]);
        if group.iter().all(|message| message.label_key() == first.label_key()) {
            return Label::of(first, "", "", anchors);
        }
        let bare = Message { payload: "".into(), face: None, ..first.clone() };
        Label::of(&bare, &format!("{} × ", group.len()), "", anchors)
    };
    kinds.into_values().map(label).collect()
}

/// Returns the nodes that get any of these messages.
fn receivers_of<'a>(messages: impl Iterator<Item = &'a &'a Message>) -> indexmap::IndexSet<NodeId> {
    messages.map(|message| message.record.to).collect()
}
