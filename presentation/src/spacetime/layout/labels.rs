//! Labels: which there are, and where each one stands. A broadcast has one label, and so have the equal replies to it. A
//! kind of message always has the same name.

use super::{Cramped, Draft, room};
use crate::geometry::Point;
use crate::spacetime::shapes::{Align, Area, Form, Ink, Stroke, Style, Text, line_height, point};
use crate::spacetime::stretch::{MarkKind, Message, Stretch, Weight};
use crate::text::Font;
use consensus_engine::protocol::NodeId;
use indexmap::IndexMap;

/// The distance between a node's line and the nearest label.
const CLEAR: f64 = 6.0;
/// The most labels above each other on one side of a line.
const TIERS: u32 = 4;
/// The most labels of the messages that are sent in one event. If there are more, each kind has one.
const AT_ONCE: usize = 3;
/// The most events that are tried for one label.
const ANCHORS: usize = 4;

/// Words at an event.
#[derive(Clone, Debug)]
pub(crate) struct Label {
    /// The events at which it can stand, the best one first.
    pub anchors: Vec<(u32, NodeId)>,
    /// Whether it stands where a message arrives.
    on_arrival: bool,
    /// Its words in one line, and the same in two.
    forms: Vec<Vec<String>>,
    bold: bool,
    ink: Ink,
}

impl Label {
    /// Returns the labels of a stretch, in the order in which they get their room.
    pub fn all(stretch: &Stretch) -> Vec<Label> {
        let mut marks: Vec<_> = stretch.marks.iter().collect();
        marks.sort_by_key(|mark| mark.kind);
        let mut labels = Vec::new();
        for mark in marks {
            let (words, ink) = match mark.kind {
                MarkKind::Violation => (&*mark.text, Ink::Alarm),
                MarkKind::Remark => (&*mark.text, Ink::Text),
                MarkKind::Elected | MarkKind::Delivery => (mark.text.split_once(' ').unwrap_or_default().1, Ink::Text),
                _ => continue,
            };
            let middle = words.match_indices(' ').map(|(at, _)| at).min_by_key(|at| at.abs_diff(words.len() / 2));
            let cut = words.find(" of ").or(words.find(" is ")).or(middle.filter(|_| words.len() > 12));
            let mut forms = vec![vec![words.to_owned()]];
            forms.extend(cut.map(|cut| vec![words[..cut].to_owned(), words[cut + 1..].to_owned()]));
            labels.push(Label { anchors: vec![(mark.event, mark.node)], on_arrival: false, forms, bold: true, ink });
        }
        let labelled = |it: &&Message| it.weight != Weight::Faint && it.record.sent >= stretch.events.start;
        labels.extend(sendings(&stretch.messages.iter().filter(labelled).collect::<Vec<_>>()));
        labels
    }

    /// Returns the label that stands where a message arrives, for one whose sending is out of sight.
    pub fn on_arrival(message: &Message) -> Label {
        let (record, sender) = (message.record, format!(" from {}", message.record.from));
        Label { on_arrival: true, ..Label::of(message, "", &sender, vec![(record.ended, record.to)]) }
    }

    fn of(message: &Message, before: &str, after: &str, anchors: Vec<(u32, NodeId)>) -> Label {
        let (name, rest) = (format!("{before}{}", message.kind.name), format!("{}{after}", message.contents));
        let mut forms = vec![vec![format!("{name}{rest}")]];
        forms.extend((!rest.is_empty()).then(|| vec![name, rest.trim_start().to_owned()]));
        let ink = if message.kind.reply { Ink::Soft } else { Ink::Text };
        Label { anchors, on_arrival: false, forms, bold: false, ink }
    }

    fn width(&self, lines: &[String], font: Font) -> f64 {
        lines.iter().map(|line| Font(font.0, self.bold).width(line)).max().unwrap_or(0).into()
    }
}

/// Returns the labels of messages at their senders: those of requests, then those of replies.
fn sendings(messages: &[&Message]) -> Vec<Label> {
    let alike = |a: &Message, b: &Message| (a.record.kind, &a.contents) == (b.record.kind, &b.contents);
    let mut requests = Vec::new();
    // By the round that they answer, their kind, and the number of requests before them.
    let mut replies: IndexMap<(u32, u8, usize), Vec<&Message>> = IndexMap::new();
    let mut single = Vec::new();
    for event in messages.chunk_by(|a, b| a.record.sent == b.record.sent) {
        let different: IndexMap<_, _> = event.iter().map(|it| ((it.record.kind, &it.contents), *it)).collect();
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
        if group.iter().all(|message| message.contents == first.contents) {
            return Label::of(first, "", "", anchors);
        }
        Label::of(&Message { contents: "".into(), ..first.clone() }, &format!("{} × ", group.len()), "", anchors)
    };
    kinds.into_values().map(label).collect()
}

/// Returns the nodes that get any of these messages.
fn receivers_of<'a>(messages: impl Iterator<Item = &'a &'a Message>) -> indexmap::IndexSet<NodeId> {
    messages.map(|message| message.record.to).collect()
}

/// A place for a label.
struct Spot<'a> {
    at: Point,
    lines: &'a [String],
    area: Area,
    align: Align,
    /// The line from the event to the label.
    pole: Area,
    /// The numbers of arrows and of other lines that it hides.
    hides: (usize, usize),
    cost: f64,
}

impl Draft<'_> {
    pub(super) fn labels(&mut self, labels: &[Label]) {
        let frame = self.frame;
        let arrivals = std::mem::take(&mut self.arrivals);
        let all = || labels.iter().chain(&arrivals);
        for label in all() {
            let at = |(event, node): (u32, NodeId)| {
                let place = frame.place(event);
                (event, point(if label.on_arrival { place.arrives } else { place.acts }, frame.y(node)))
            };
            let (event, first) = at(label.anchors[0]);
            if !frame.shows(first.x) {
                continue;
            }
            let anchors = label.anchors.iter().copied().map(at).filter(|(_, at)| frame.shows(at.x)).take(ANCHORS);
            let crowded = all().filter(|other| other.anchors[0].0 == event).count() > AT_ONCE;
            let best =
                anchors.filter_map(|(_, at)| self.spot(label, at, crowded)).min_by(|a, b| a.cost.total_cmp(&b.cost));
            let hides = best.as_ref().map(|spot| spot.hides.0);
            if hides != Some(0) {
                let width = label.forms.iter().map(|lines| label.width(lines, frame.font)).fold(f64::MAX, f64::min);
                self.layout.cramped.push(Cramped { event, width, hides });
            }
            if let Some(spot) = best.filter(|spot| spot.hides.0 <= frame.most_hidden) {
                self.label(label, &spot);
            }
        }
    }

    /// Returns the best free place for a label at an event. At a `crowded` one, it leaves as many places as it can to the
    /// others: it takes one line, on one side of the event.
    fn spot<'a>(&self, label: &'a Label, at: Point, crowded: bool) -> Option<Spot<'a>> {
        let (frame, line) = (self.frame, line_height(self.frame.font));
        let reach = label.width(&label.forms[0], frame.font) + 8.0;
        let room = self.room.between(at.x - reach, at.x + reach);
        let mut best: Option<Spot<'a>> = None;
        for lines in &label.forms {
            let (width, height) = (label.width(lines, frame.font), line * lines.len() as f64);
            for (tier, side) in (0..TIERS).flat_map(|tier| [(tier, -1.0), (tier, 1.0)]) {
                let near = at.y + side * (CLEAR + f64::from(tier) * (line + 0.5));
                let mut area = Area::around(point(at.x, near + side * height / 2.0), width, height);
                if frame
                    .rows
                    .iter()
                    .any(|y| *y != at.y && (*y - at.y) * side > 0.0 && (*y - near) * side < height + 3.0)
                {
                    continue;
                }
                let (top, bottom) = if side < 0.0 { (near, at.y - CLEAR) } else { (at.y + CLEAR, near) };
                let pole = Area { left: at.x - 1.0, right: at.x + 1.0, top, bottom };
                // A label may join the others of its event, whose pole then carries it.
                let stacked = self
                    .labelled
                    .iter()
                    .any(|(event, other)| *event == at && other.overlaps(&Area::around(point(at.x, near), 8.0, 4.0)));
                let pole = if stacked { Area { bottom: top, ..pole } } else { pole };
                let lefts = [
                    (Align::Middle, at.x - width / 2.0),
                    (Align::Left, at.x - 4.0),
                    (Align::Right, at.x + 4.0 - width),
                    (Align::Left, at.x + 2.0),
                    (Align::Right, at.x - 2.0 - width),
                ];
                for (align, left) in lefts {
                    let left = left.min(frame.area.right - width).max(frame.area.left);
                    (area.left, area.right) = (left, left + width);
                    let free = room.is_free(&area.widened(2.5)) && (tier == 0 || stacked || room.is_free(&pole));
                    if !free || !frame.area.widened(0.01).contains(&area) {
                        continue;
                    }
                    let hides = (room::crossing(&room.arrows, &area.widened(1.0)), room::crossing(&room.guides, &area));
                    let cost =
                        8.0 * hides.0 as f64 + 0.5 * hides.1 as f64 + 1.5 * f64::from(tier) + 0.6 * lines.len() as f64;
                    let places = lines.len() * if left < at.x && at.x < left + width { 2 } else { 1 };
                    let cost = cost + if crowded { 1000.0 * places as f64 } else { 0.0 };
                    if best.as_ref().is_none_or(|best| cost < best.cost) {
                        best = Some(Spot { at, lines, area, align, pole, hides, cost });
                    }
                }
            }
        }
        best
    }

    fn label(&mut self, label: &Label, Spot { at, lines, area, align, pole, hides, .. }: &Spot<'_>) {
        let font = Font(self.frame.font.0, label.bold);
        let near = if area.top > at.y { area.top } else { area.bottom };
        if (near - at.y).abs() < CLEAR + 1.0 || pole.top < pole.bottom {
            self.back.line(*at, point(at.x, near), Stroke::solid(Ink::Soft, 0.7));
        }
        self.labelled.push((*at, *area));
        for (line, words) in lines.iter().enumerate() {
            let x = match align {
                Align::Left => area.left,
                Align::Middle => area.middle().x,
                Align::Right => area.right,
            };
            let text = Text::new(words, point(x, area.top + line_height(font) * (line as f64 + 0.5)), *align, font);
            // The history has the line of the present behind it.
            if *hides != (0, 0) || self.frame.worded {
                self.front.add(Form::Box(text.area, 2.0), Style::filled(Ink::Paper));
            }
            self.front.write(text, label.ink);
        }
        self.room.taken.push(*area);
        self.room.taken.extend((pole.top < pole.bottom).then_some(*pole));
    }
}
