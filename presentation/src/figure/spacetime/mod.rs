//! The space–time diagram of a stretch: a line for each node, and an arrow for each message.

mod axis;
mod labels;

use super::sheet::Sheet;
use super::stretch::{Mark, MarkKind, Message, Stretch};
use super::svg::{ALARM, At, DOTTED, HAIR, INK, NO_PEN, PAPER, Pen, SOFT, SOLID};
use super::symbol::{Arrow, Symbol};
use super::text::{BOLD, Font, SMALL};
use super::words;
use crate::english::upper;
use crate::spacetime::leaderless;
use crate::spacetime::words::NO_LEADER;
use crate::stage::violation::BrokenGuarantee;
use axis::{Axis, LEFT};
use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::{MessageStatus, World};
use labels::Labels;

/// The most nodes whose lines are far enough apart for two tiers of labels.
const ROOMY: u8 = 9;
/// The room for the numbers of the notes, above the lines.
const TOP: i32 = 22;
/// The most notes, and the most events in one of them.
const NOTES: usize = 12;
const EVENTS_IN_NOTE: usize = 6;
/// The most marks that the description lists.
const DESCRIBED: usize = 60;
/// Replies with longer names are always abbreviated.
const LONG_NAME: usize = 12;
const MARK_FONT: Font = Font(SMALL.0, true);

struct Diagram<'a> {
    world: &'a World,
    stretch: &'a Stretch,
    axis: Axis<'a>,
    /// The distance of two lines.
    lane: i32,
    sheet: Sheet,
    labels: Labels,
}

/// Draws a stretch of `world`. With `steps`, each event is one step on the axis.
pub fn draw(world: &World, stretch: &Stretch, steps: bool) -> Sheet {
    let nodes = world.scenario().nodes;
    let (lane, tiers) = if nodes <= ROOMY { (80, 2) } else { (48, 1) };
    let axis = Axis::new(world.trace(), stretch, steps);
    let sheet = Sheet {
        width: axis.right(),
        height: TOP + lane * i32::from(nodes) + 22,
        when: words::stretch(stretch.times, stretch.events),
        description: words::spacetime(stretch.messages.len()),
        broken: BrokenGuarantee::of(world).filter(|broken| broken.event >= stretch.events.0),
        ..Sheet::default()
    };
    let labels = Labels { within: (LEFT, axis.right()), tiers, arrows: Vec::new(), taken: Vec::new() };
    let mut diagram = Diagram { world, stretch, axis, lane, sheet, labels };
    diagram.lanes();
    diagram.notes();
    diagram.messages();
    diagram.marks();
    diagram.sheet.notes.extend_from_slice(&stretch.notes);
    diagram.label();
    diagram.sheet
}

impl Diagram<'_> {
    fn y(&self, node: NodeId) -> i32 {
        TOP + self.lane * i32::from(node.0) + self.lane / 2
    }

    fn bottom(&self) -> i32 {
        TOP + self.lane * i32::from(self.world.scenario().nodes)
    }

    fn at(&self, event: u32, node: NodeId) -> At {
        (self.axis.event(event) as i32, self.y(node))
    }

    /// Draws what lasts: the time without a leader, each node's line with the times when it is down, and the leaders.
    fn lanes(&mut self) {
        let ((from, to), right, bottom) = (self.stretch.times, self.axis.right(), self.bottom());
        // What lasts beyond the stretch reaches the end of the line.
        let span = |begins: u64, ends: u64| {
            let left = if begins < from { LEFT } else { self.axis.time(begins) };
            let right = if ends > to { right } else { self.axis.time(ends) };
            (ends > from && begins <= to).then_some((left, (right - left).max(1)))
        };
        for (begins, ends) in leaderless::from_leadership(self.world, 0, u64::MAX) {
            if let Some((x, width)) = span(begins, ends) {
                self.sheet.svg.rect((x, TOP), (width, bottom - TOP), 0, HAIR, NO_PEN);
                self.sheet.explain(Symbol::Leaderless, NO_LEADER);
            }
        }
        for node in NodeId::all(self.world.scenario().nodes.into()) {
            let y = self.y(node);
            self.sheet.svg.text((0, y), &node.to_string(), BOLD, INK);
            let changes = self.stretch.marks.iter().filter(|mark| mark.node == node);
            let changes = changes.filter(|mark| matches!(mark.kind, MarkKind::Crash | MarkKind::Restart));
            let changes = changes.map(|mark| (self.axis.event(mark.event) as i32, mark.kind == MarkKind::Crash));
            let (mut x, mut down) = (LEFT, self.stretch.down.contains(node));
            for next in changes.chain([(right, false)]) {
                let pen = if down { Pen(ALARM, 1.6, DOTTED) } else { Pen(SOFT, 1.6, SOLID) };
                self.sheet.svg.line((x, y), (next.0, y), pen);
                (x, down) = next;
            }
        }
        for leadership in self.world.leaderships().iter() {
            if let Some((x, width)) = span(leadership.from, leadership.to.unwrap_or(u64::MAX)) {
                let y = self.y(leadership.node);
                Symbol::Leads.draw(&mut self.sheet.svg, (x, y), width);
                self.sheet.explain(Symbol::Leads, self.world.scenario().protocol.leader_word());
            }
        }
        self.axis.draw(&mut self.sheet.svg, bottom);
    }

    /// Draws a numbered line for each fault and each violation, and says below the diagram what they are. Those that are
    /// close together share a number.
    fn notes(&mut self) {
        let noted = |mark: &&Mark| matches!(mark.kind, MarkKind::NodeFault | MarkKind::Network | MarkKind::Violation);
        let (mut number, mut numbered_at, mut in_note, mut unlisted) = (0, i32::MIN, 0, 0);
        let mut drawn_at = i32::MIN;
        for mark in self.stretch.marks.iter().filter(noted) {
            let (x, y) = self.at(mark.event, mark.node);
            let violation = mark.kind == MarkKind::Violation;
            let end = if mark.kind == MarkKind::NodeFault { y } else { self.bottom() };
            if x > drawn_at || violation {
                let pen = if violation { Pen(ALARM, 2.5, SOLID) } else { Pen(ALARM, 1.2, "9 3 2 3") };
                self.sheet.svg.line((x, TOP - 3), (x, end), pen);
                drawn_at = x;
            }
            let begins_note = x >= numbered_at.saturating_add(20);
            if !violation && if begins_note { number >= NOTES } else { in_note >= EVENTS_IN_NOTE } {
                unlisted += 1;
                continue;
            }
            let time = words::time(self.world.trace().events[mark.event as usize].at);
            let sentence = format!(" {time}: {}.", upper(&mark.text));
            if begins_note {
                (number, numbered_at, in_note) = (number + 1, x, 0);
                self.sheet.svg.circle((x, 10), 9, PAPER, Pen(ALARM, 1.4, SOLID));
                self.sheet.svg.centred((x, 10), &number.to_string(), SMALL, INK);
                self.sheet.notes.push(format!("({number})"));
            }
            self.sheet.notes[number - 1] += &sentence;
            in_note += 1;
        }
        self.sheet.notes.extend((unlisted > 0).then(|| words::unlisted(unlisted)));
    }

    fn messages(&mut self) {
        for message in &self.stretch.messages {
            let (arrow, from, to) = self.arrow(message);
            arrow.draw(&mut self.sheet.svg, from, to, message.colour);
            self.labels.arrows.push((from, to));
            let meaning = match arrow {
                Arrow::Request => words::MESSAGE,
                Arrow::Reply => words::REPLY,
                Arrow::Lost => words::LOST,
                Arrow::InFlight => words::IN_FLIGHT,
            };
            self.sheet.explain(Symbol::Arrow(arrow), meaning);
        }
    }

    /// Returns the arrow of a message and its ends. One that does not arrive ends before the line of its receiver.
    fn arrow(&self, Message { record, kind, .. }: &Message) -> (Arrow, At, At) {
        let (x0, y0, y1) = (self.axis.event(record.sent), self.y(record.from), self.y(record.to));
        let short = y1 - (y1 - y0).signum() * self.lane / 4;
        let (arrow, x1, y1) = match record.status {
            MessageStatus::Arrived => {
                let arrow = if kind.reply { Arrow::Reply } else { Arrow::Request };
                (arrow, self.axis.event(record.ended) as i32, y1)
            }
            MessageStatus::InFlight => (Arrow::InFlight, self.axis.right(), short),
            MessageStatus::Lost => (Arrow::Lost, self.axis.event(record.ended) as i32, short),
            MessageStatus::LostAtOnce => (Arrow::Lost, x0 as i32 + 10, short),
        };
        // A message that was sent before the stretch comes in from the left edge.
        let hidden = ((f64::from(LEFT) - x0) / (f64::from(x1) - x0).max(1.0)).max(0.0);
        (arrow, ((x0 as i32).max(LEFT), y0 + (f64::from(y1 - y0) * hidden) as i32), (x1, y1))
    }

    /// Draws the crashes, restarts and deliveries.
    fn marks(&mut self) {
        let delivery = words::delivers(self.world.scenario().protocol.problem).1;
        // By node: the position of its last delivery.
        let mut delivered_at = vec![i32::MIN; self.world.scenario().nodes.into()];
        for mark in &self.stretch.marks {
            let (x, y) = self.at(mark.event, mark.node);
            let (symbol, meaning) = match mark.kind {
                MarkKind::Crash => (Symbol::Crash, words::CRASH),
                MarkKind::Restart => (Symbol::Restart, words::RESTART),
                MarkKind::Delivery if x - 5 > delivered_at[mark.node.index()] => {
                    delivered_at[mark.node.index()] = x;
                    (Symbol::Delivery, delivery)
                }
                _ => continue,
            };
            symbol.draw(&mut self.sheet.svg, (x - 7, y), 14);
            self.sheet.explain(symbol, meaning);
        }
        for mark in self.stretch.marks.iter().take(DESCRIBED) {
            self.sheet.description += &format!("{}. ", upper(&mark.text));
        }
    }

    /// Labels the elections, the deliveries, the messages and the replies, in this order, as far as there is room.
    fn label(&mut self) {
        let mut complete = true;
        for kind in [MarkKind::Elected, MarkKind::Delivery] {
            for mark in self.stretch.marks.iter().filter(|mark| mark.kind == kind) {
                let (at, text) = (self.at(mark.event, mark.node), mark.text.split_once(' ').unwrap_or_default().1);
                complete &= self.labels.place(&mut self.sheet.svg, at, text, (MARK_FONT, INK), usize::MAX);
            }
        }
        let mut abbreviations = Vec::new();
        for reply in [false, true] {
            for (place, message) in self.stretch.messages.iter().enumerate() {
                let alike = |other: &&Message| {
                    (other.record.sent, other.record.kind) == (message.record.sent, message.record.kind)
                };
                let labelled = self.stretch.messages[..place].iter().any(|other| alike(&other));
                if message.kind.reply != reply || labelled || message.record.sent < self.stretch.events.0 {
                    continue;
                }
                let together: Vec<&Message> = self.stretch.messages.iter().filter(alike).collect();
                let abbreviation = format!("{}: {}.", message.kind.short, message.kind.name);
                match self.label_messages(&together) {
                    None => complete = false,
                    Some(name) if name == message.kind.name || abbreviations.contains(&abbreviation) => {}
                    Some(_) => abbreviations.push(abbreviation),
                }
            }
        }
        self.sheet.notes.push(abbreviations.join(" "));
        self.sheet.notes.extend((!complete).then(|| words::UNLABELLED.to_owned()));
    }

    /// Gives one label to messages of one kind that were sent together: the fullest one that hides few arrows. Returns the
    /// name or the abbreviation in it, or `None` if there is no room.
    fn label_messages(&mut self, together: &[&Message]) -> Option<&'static str> {
        let Message { record, kind, .. } = together[0];
        let shared = |form: usize| {
            let known = together.iter().filter(|it| it.record.status != MessageStatus::LostAtOnce);
            let mut contents = known.map(|it| it.contents[form].as_str());
            contents.next().filter(|first| contents.all(|other| other == *first)).unwrap_or_default()
        };
        let name = if kind.reply && kind.name.len() > LONG_NAME { kind.short } else { kind.name };
        // The epoch of a reply is seldom news.
        let forms = [(name, shared(kind.reply.into()), 1), (name, shared(1), 1), (kind.short, shared(1), 3)];
        let (at, colour) = (self.at(record.sent, record.from), if kind.reply { SOFT } else { INK });
        let placed = forms.into_iter().find(|(name, contents, hidden)| {
            self.labels.place(&mut self.sheet.svg, at, &format!("{name}{contents}"), (SMALL, colour), *hidden)
        });
        placed.map(|(name, ..)| name)
    }
}
