//! The inbox of a row: a queue of cards that points at its node. Messages that have no room become one card with a count.

use super::sizes::FINGER;
use crate::english;
use crate::geometry::Rect;
use crate::stage::inboxes::{Inboxes, Waiting};
use crate::stage::signs::{Glyph, Sign};
use crate::stage::words;
use crate::text;
use consensus_engine::protocol::{NodeId, NodeSet};
use indexmap::IndexMap;

/// The least heights of cards with two and with three lines, and the greatest one of any card, as multiples of the font's size.
const TWO_LINES: f64 = 3.2;
const THREE_LINES: f64 = 3.9;
const HIGHEST: f64 = 4.6;
/// The width of a sign without a name, and the greatest width of a name, as multiples of the font's size.
const SIGN: f64 = 1.5;
const LONGEST_NAME: f64 = 8.0;
/// The width up to which a count grows to name the kinds of its messages, as a multiple of the font's size.
const KINDS: f64 = 13.0;
/// The gap between the parts of a card, px.
const GAP: f64 = 4.0;
/// The width of the arrow, and its width where it is the button that opens the inbox, px.
const ARROW: f64 = 14.0;
const OPENER: f64 = 24.0;
/// The least width and height of a card for one message, px.
const SMALLEST: f64 = 24.0;
/// The most cards of an inbox, unless they are buttons.
const MOST_CARDS: usize = 3;

/// What is written on a card.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Face {
    /// The sign of a single message.
    pub sign: Option<Sign>,
    /// The words beside the sign, or the count.
    pub title: String,
    /// Below a count, where there is room: the kinds of its messages.
    pub kinds: String,
    /// The words that name the sender.
    pub sender: String,
}

/// A message that waits, or several.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Card {
    pub area: Rect,
    pub face: Face,
    /// The places of its sign, its title, its kinds and its sender.
    #[doc(hidden)]
    pub parts: [Rect; 4],
    /// The messages for which it stands. A card with a sign stands for one.
    pub messages: Vec<u32>,
    pub late: bool,
    /// Whether nothing will come of its messages.
    pub idle: bool,
    /// Whether the sender stands below the title, and not beside it.
    pub two_lines: bool,
}

/// The messages that wait for one node.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Inbox {
    /// From the node outwards.
    pub cards: Vec<Card>,
    /// The arrow from the cards to the node.
    pub arrow: Option<Rect>,
}

/// How much a card says.
#[derive(Clone, Copy, PartialEq)]
enum Detail {
    /// The kind of message, and "from n0".
    Named,
    /// The sign, and "from n0".
    Signed,
    /// The sign, and "n0→".
    Short,
    /// A count, and whether the messages are late.
    Counted,
    /// As little as tells that messages wait.
    Least,
}

/// Makes the cards of one row.
struct Maker {
    font: f64,
    height: f64,
    least_width: f64,
    /// The width that a count may take to name the kinds of its messages.
    kinds_width: f64,
    /// The receiver, if the cards stand away from it and must name it.
    away_from: Option<NodeId>,
}

impl Inbox {
    /// Places the messages that wait for `node` in `room`, whose right edge is at the node. `aside`: the stage is about
    /// something else, so one card stands for all of them.
    pub(crate) fn of(inboxes: &Inboxes, node: NodeId, room: Rect, font: f64, aside: bool) -> Inbox {
        let waiting: Vec<&Waiting> = inboxes.of(node).collect();
        if waiting.is_empty() {
            return Inbox::default();
        }
        let height = (room.height - if room.height > 30.0 { 4.0 } else { 1.0 }).min(HIGHEST * font).floor();
        let touched = inboxes.by_hand && height >= FINGER;
        let away_from = inboxes.stand_back().then_some(node);
        let arrow = if touched { OPENER } else { ARROW }.max(font);
        let arrow = Rect::new(room.right() - arrow, room.middle().y - height / 2.0, arrow, height);
        let kinds_width = if height >= THREE_LINES * font { (arrow.x - room.x).min(KINDS * font).floor() } else { 0.0 };
        let maker =
            Maker { font, height, away_from, kinds_width, least_width: if touched { FINGER } else { SMALLEST } };
        let is_terse = aside || inboxes.told || !inboxes.asked && waiting.iter().any(|message| message.late);
        let usual = if is_terse { 1 } else { MOST_CARDS };
        let untouched = if height < SMALLEST { 0 } else { usual };
        let most = if touched && !aside { usize::MAX } else { untouched };
        let fit = |maker: &Maker| maker.fit(&waiting, most, arrow.x - room.x, touched || inboxes.asked);
        let mut cards = fit(&maker);
        // Where a count would hide all messages but one, narrower buttons are better.
        if touched && cards.len() < waiting.len() && cards.len() <= 2 {
            let narrow = fit(&Maker { least_width: SMALLEST, ..maker });
            cards = if narrow.len() == waiting.len() { narrow } else { cards };
        }
        let mut right = arrow.x;
        for card in &mut cards {
            let x = right - card.area.width;
            for area in card.parts.iter_mut().chain([&mut card.area]) {
                (area.x, area.y) = (area.x + x, area.y + arrow.y);
            }
            right = card.area.x - GAP;
        }
        Inbox { cards, arrow: Some(arrow) }
    }

    /// Returns whether the arrow is wide enough to be the button that opens the inbox.
    pub fn has_opener(&self) -> bool {
        self.arrow.is_some_and(|arrow| arrow.width >= OPENER)
    }

    /// Returns the box around the cards and the arrow.
    pub fn area(&self) -> Option<Rect> {
        let (last, arrow) = (self.cards.last()?.area, self.arrow?);
        Some(Rect::new(last.x, last.y, arrow.right() - last.x, last.height))
    }
}

impl Maker {
    /// Returns at most `most` cards, which say as much as `room` allows. One card with a count is always possible.
    /// With `each`, it prefers a card for each message to fewer cards with more words.
    fn fit(&self, waiting: &[&Waiting], most: usize, room: f64, each: bool) -> Vec<Card> {
        let fits = |cards: &Vec<Card>| cards.iter().map(|card| card.area.width + GAP).sum::<f64>() - GAP <= room;
        let details = [Detail::Named, Detail::Signed, Detail::Short];
        let most = most.min((room / self.least_width) as usize);
        // The messages that can change something keep their own cards longest.
        let mut ranked = waiting.to_vec();
        ranked.sort_by_key(|message| (!message.matters, message.sign.glyph == Glyph::Plain));
        let cards = |singles: usize, detail: Detail| {
            let (singles, rest) = ranked.split_at(singles);
            let mut singles = singles.to_vec();
            singles.sort_by_key(|message| message.id);
            let mut cards: Vec<Card> = singles.iter().map(|message| self.single(message, detail)).collect();
            cards.extend((!rest.is_empty()).then(|| self.stack(rest, !singles.is_empty(), detail)));
            cards
        };
        let all = (waiting.len() <= most).then_some(waiting.len());
        let counts = all.into_iter().chain((1..most.min(waiting.len())).rev());
        let preferred: Vec<_> = if each {
            counts.flat_map(|singles| details.map(|detail| (singles, detail))).collect()
        } else {
            details.into_iter().flat_map(|detail| counts.clone().map(move |singles| (singles, detail))).collect()
        };
        let choices = preferred.into_iter().chain(details.map(|detail| (0, detail))).chain([(0, Detail::Counted)]);
        let found = choices.map(|(singles, detail)| cards(singles, detail)).find(fits);
        found.unwrap_or_else(|| cards(0, Detail::Least))
    }

    fn single(&self, message: &Waiting, detail: Detail) -> Card {
        let short = |text: &str, bold: bool| text::truncated(text, self.font, bold, LONGEST_NAME * self.font);
        let (glyph, value) = (message.sign.glyph, message.sign.name.as_deref().map(|name| short(name, true)));
        let mut title = Vec::new();
        match detail {
            Detail::Named if message.late => title.push(words::LATE.to_owned()),
            // A broadcast message is known by its contents.
            Detail::Named if glyph == Glyph::Command && message.kind.name == "Data" => {}
            Detail::Named => title.push(text::truncated(message.kind.name, self.font, false, 14.0 * self.font)),
            _ if glyph == Glyph::Plain => title.push(short(message.kind.short, false)),
            _ => {}
        }
        match glyph {
            Glyph::Command if message.sign.more > 0 => title.push(format!("+{}", message.sign.more)),
            Glyph::Yes if value.is_some() || message.kind.reply => title.extend(value.clone()),
            // "late 5 in" would read as five late messages.
            Glyph::Ask | Glyph::Yes if !message.late => {
                title.extend(message.sign.vote.as_deref().map(|vote| short(vote, false)))
            }
            _ => {}
        }
        let sign = Sign { name: value.map(Into::into), ..message.sign.clone() };
        let from = NodeSet::of(message.from);
        let sender = match self.away_from {
            Some(node) if detail != Detail::Short => words::route(from, node),
            _ => words::sender(from, detail == Detail::Short),
        };
        self.card(Face { sign: Some(sign), title: title.join(" "), kinds: String::new(), sender }, &[message], detail)
    }

    /// Returns the card with a count. `further`: other messages of the inbox have cards of their own.
    fn stack(&self, messages: &[&Waiting], further: bool, detail: Detail) -> Card {
        let (count, late) = (messages.len(), messages.iter().all(|message| message.late));
        let senders: NodeSet = messages.iter().map(|message| message.from).collect();
        let state = words::waiting_state(count, late, further);
        // A narrow card with three lines has room for one sender.
        let arrow = words::sender(senders, true);
        let widest = text::width(&arrow, self.font, false).max(text::width(state, self.font, false));
        if detail == Detail::Counted && senders.len() == 1 && widest + self.margins(detail) <= self.kinds_width {
            let face = Face { sign: None, title: count.to_string(), kinds: state.to_owned(), sender: arrow };
            return self.card(face, messages, detail);
        }
        let (title, sender) = match (detail, self.away_from) {
            (Detail::Signed, Some(node)) if senders.len() > 1 => (format!("{count} {state}"), format!("for {node}")),
            (Detail::Named | Detail::Signed, Some(node)) => (format!("{count} {state}"), words::route(senders, node)),
            (Detail::Named | Detail::Signed, None) => (format!("{count} {state}"), words::sender(senders, false)),
            (Detail::Short, away) if (late || away.is_some()) && senders.len() == 1 => {
                (format!("{count} {state}"), words::sender(senders, true))
            }
            (Detail::Short | Detail::Counted, _) => (count.to_string(), state.to_owned()),
            (Detail::Least, _) => (if count > 99 { "99+".to_owned() } else { count.to_string() }, String::new()),
        };
        // Beside other cards, the room goes to them.
        let fits = |kinds: &String| {
            !further && text::width(kinds, self.font, false) + self.margins(detail) <= self.kinds_width
        };
        let kinds = english::shortened_lists(&most_frequent_first(messages)).into_iter().find(fits).unwrap_or_default();
        self.card(Face { sign: None, title, kinds, sender }, messages, detail)
    }

    /// Returns the room that a card leaves on both sides of its words.
    fn margins(&self, detail: Detail) -> f64 {
        if matches!(detail, Detail::Named | Detail::Signed) { 1.1 * self.font } else { 0.5 * self.font - 2.5 }.max(4.0)
    }

    /// Returns a card that is as wide as its face.
    fn card(&self, face: Face, messages: &[&Waiting], detail: Detail) -> Card {
        let (font, two_lines) = (self.font, self.height >= TWO_LINES * self.font);
        let sign = face.sign.as_ref().map_or(0.0, |sign| match (sign.glyph, &sign.name) {
            (Glyph::Command, Some(name)) => (text::width(name, font, true) + 4.0).max(SIGN * font),
            _ => SIGN * font,
        });
        let beside = |one: f64, other: f64| one + other + if one > 0.0 && other > 0.0 { GAP } else { 0.0 };
        let title = text::width(&face.title, font, face.sign.is_none());
        let top = beside(sign, title);
        let sender = text::width(&face.sender, font, false);
        let kinds = text::width(&face.kinds, font, false);
        let width = if two_lines { top.max(kinds).max(sender) } else { beside(top, sender) };
        let width = (width + self.margins(detail)).max(self.least_width);
        let part = |x: f64, middle: f64, width: f64| {
            Rect::new(x, middle * self.height - SIGN * font / 2.0, width, SIGN * font)
        };
        let left = (width - if two_lines { top } else { beside(top, sender) }) / 2.0;
        // The middles of the first and of the last line, as parts of the height.
        let (first, last) = match (two_lines, kinds > 0.0) {
            (true, true) => (0.21, 0.79),
            (true, false) => (0.32, 0.74),
            (false, _) => (0.5, 0.5),
        };
        let sender_x = if two_lines { (width - sender) / 2.0 } else { width - left - sender };
        Card {
            area: Rect::new(0.0, 0.0, width.ceil(), self.height),
            parts: [
                part(left, first, sign),
                part(left + top - title, first, title),
                part((width - kinds) / 2.0, 0.5, kinds),
                part(sender_x, last, sender),
            ],
            face,
            messages: messages.iter().map(|message| message.id).collect(),
            late: messages.iter().all(|message| message.late),
            idle: messages.iter().all(|message| !message.matters),
            two_lines,
        }
    }
}

/// Returns the names of the kinds of some messages.
fn most_frequent_first(messages: &[&Waiting]) -> Vec<&'static str> {
    let mut counts: IndexMap<&str, usize> = IndexMap::new();
    messages.iter().for_each(|message| *counts.entry(message.kind.name).or_default() += 1);
    let mut kinds = Vec::from_iter(counts.keys().copied());
    kinds.sort_by(|one, other| counts[other].cmp(&counts[one]));
    kinds
}
