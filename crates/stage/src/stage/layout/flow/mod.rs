//! What moves on the stage: the ways of the messages, their signs and their labels.

mod labels;

pub use labels::Label;

use super::arc::Arc;
use super::content::NAMED;
use super::countdown::Countdown;
use super::gutter::{BEAT_MARGIN, Gutter};
use crate::geometry::{Point, Rect};
use crate::stage::signs::{Glyph, Sign};
use crate::stage::traffic::{DETAILED, Moving, Traffic};
use crate::text;
use labels::Labeller;
use std::collections::{BTreeMap, BTreeSet};

/// The size of an arrowhead that stands for a message, px.
const SMALL: f64 = 9.0;
/// The smallest font for the name of a command, px.
const LEGIBLE: f64 = 11.0;
/// The width that the name of a command may take even in a narrow gutter, px. It holds a command such as `x = 5`.
const MIN_NAME_WIDTH: f64 = 36.0;
/// The greatest share of the gutter's width that the sign of a vote may take.
const VOTE_SHARE: f64 = 0.8;
/// The distance between the places that a sign tries on its way, px.
const STEP: f64 = 6.0;

/// Why a way is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum WayKind {
    /// It is a link, whatever it carries.
    Link,
    /// It is a link that is cut.
    Cut,
    /// A message takes it: one with this glyph, and with a command of this colour.
    Message(Glyph, Option<u8>),
}

/// How a way ends.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum End {
    Open,
    Arrowhead,
    /// With a cross at this part of its length: the message gets no further.
    Stop(f64),
}

/// A line from one row to another.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Way {
    pub arc: Arc,
    pub kind: WayKind,
    pub end: End,
}

impl Way {
    /// Returns the part of its length that is drawn.
    #[doc(hidden)]
    pub fn reach(&self) -> f64 {
        if let End::Stop(part) = self.end { part } else { 1.0 }
    }
}

/// The sign of a moving message, in its place.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Mark {
    /// The message, if a click can open it.
    pub id: Option<u32>,
    pub area: Rect,
    pub sign: Sign,
    /// The size of the font of its name.
    pub font: f64,
    /// Where it goes, as a vector of length 1.
    pub direction: Point,
    /// Whether an arrowhead in front of the sign shows that.
    pub pointed: bool,
    /// Whether it is translucent, because it will have no effect or because another message is selected.
    pub faint: bool,
    pub selected: bool,
    /// The message, also if it has arrived or is lost. A client's command has none.
    pub message: Option<u32>,
}

/// The places of all that moves, in the order of painting.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Flow {
    /// The nodes that the beat is about.
    pub highlighted: Vec<Rect>,
    /// The thin lines on which the messages travel that have no way of their own.
    pub paths: Vec<Arc>,
    pub ways: Vec<Way>,
    pub countdowns: Vec<Countdown>,
    pub marks: Vec<Mark>,
    pub labels: Vec<Label>,
}

impl Flow {
    /// Places the moving messages in the gutter. Where the two do not have the same nodes, nothing is placed.
    pub fn of(gutter: &Gutter, traffic: &Traffic) -> Flow {
        let mut flow = Flow { countdowns: gutter.countdowns.clone(), ..Flow::default() };
        let nodes =
            traffic.moving.iter().flat_map(|message| [message.from, message.to]).chain(traffic.highlighted.iter());
        let nodes = nodes.chain(traffic.links.iter().flat_map(|(from, to, _)| [*from, *to]));
        let nodes = nodes.chain(traffic.requests.iter().map(|request| request.to));
        if nodes.max().is_none_or(|node| node.index() >= gutter.discs.len()) {
            return flow;
        }
        flow.highlighted = traffic.highlighted.iter().flat_map(|node| gutter.places(node)).copied().collect();
        // The labels of a beat stand to the left of its ways.
        let room = gutter.clear - gutter.area.x;
        let half_sign = sign_size(gutter) / 2.0;
        let margin = if traffic.inboxes.told { BEAT_MARGIN } else { 0.1 } * room;
        let margin = margin.max(gutter.stepped_back + half_sign);
        for (from, to, cut) in &traffic.links {
            let kind = if *cut { WayKind::Cut } else { WayKind::Link };
            flow.ways.push(Way { arc: Arc::between(gutter, *from, *to, false, margin), kind, end: End::Open });
        }
        let mut taken = gutter.taken.clone();
        flow.place_messages(gutter, traffic, margin, &mut taken);
        let mut captions = traffic.captions.clone();
        for request in &traffic.requests {
            let places = gutter.places(request.to);
            let (mut mark, disc) = (Mark::new(gutter, &request.sign), places.get(request.face).unwrap_or(&places[0]));
            let x = (gutter.tails[request.to.index()] - mark.area.width - gutter.area.x).max(0.0) * request.part;
            (mark.area.x, mark.area.y) = (gutter.area.x + x, disc.middle().y - mark.area.height / 2.0);
            if traffic.still && taken.iter().any(|area| area.meets(mark.area)) {
                continue;
            }
            let of = vec![flow.marks.len()];
            captions.extend(request.caption.clone().map(|text| crate::stage::traffic::Caption { text, of }));
            taken.push(mark.area);
            flow.marks.push(mark);
        }
        let mut labeller = Labeller::new(gutter, &flow, taken);
        let labels = captions.iter().filter_map(|caption| labeller.place(caption)).collect();
        Flow { labels, ..flow }
    }

    /// Adds a mark for each moving message, in their order. The places that they take are added to `taken`.
    fn place_messages(&mut self, gutter: &Gutter, traffic: &Traffic, margin: f64, taken: &mut Vec<Rect>) {
        let told = traffic.inboxes.told;
        let is_selected = |message: &Moving| message.is_selectable && Some(message.id) == traffic.selected;
        let has_selected = traffic.moving.iter().any(is_selected);
        let mut marks: Vec<Option<Mark>> = vec![None; traffic.moving.len()];
        // Many messages share a few ways.
        let mut known = BTreeMap::new();
        let arc = |&Moving { from, to, answer, .. }: &Moving| {
            *known.entry((from, to, answer)).or_insert_with(|| Arc::between(gutter, from, to, answer && !told, margin))
        };
        let arcs: Vec<Arc> = traffic.moving.iter().map(arc).collect();
        let untraced = traffic.moving.iter().filter(|message| !message.traced);
        let links: BTreeSet<_> = untraced.map(|message| (message.from, message.to, message.answer)).collect();
        self.paths = links.iter().map(|link| known[link]).collect();
        let stops: Vec<Option<f64>> =
            arcs.iter().zip(&traffic.moving).map(|(arc, message)| stop(gutter, arc, message)).collect();
        for (arc, stop) in arcs.iter().zip(&stops) {
            taken.extend(stop.map(|part| Rect::around(arc.at(part), gutter.font, gutter.font)));
        }
        let mut placed: Vec<(&Moving, f64)> = Vec::new();
        // Signs choose their places before arrowheads do.
        let (signs, plain): (Vec<usize>, Vec<usize>) =
            (0..marks.len()).partition(|index| traffic.moving[*index].sign.glyph != Glyph::Plain);
        for index in signs.into_iter().chain(plain) {
            let (message, arc, stop) = (&traffic.moving[index], &arcs[index], stops[index]);
            let mut mark = Mark::new(gutter, &message.sign);
            let (mut first, last) = mark.clear_range(arc, stop);
            if !traffic.still {
                // A token starts where its path comes out from behind the sender's inbox.
                first = (first + gutter.inbox_width(message.from) / arc.length()).min(last);
            }
            let wanted = if told { last.min(0.5) } else { first + (last - first) * message.part };
            let mut part = wanted;
            if traffic.still && (message.sign.glyph != Glyph::Plain || marks.len() <= DETAILED) {
                // A message that makes room must not seem to pass another one on its link.
                let (mut behind, mut ahead) = (0.0, 1.0);
                let link = (message.from, message.to);
                for (other, part) in placed.iter().filter(|(other, _)| (other.from, other.to) == link && !told) {
                    behind = if other.part < message.part { part.max(behind) } else { behind };
                    ahead = if other.part > message.part { part.min(ahead) } else { ahead };
                }
                let keeps_order = |part: &f64| (behind..=ahead).contains(part);
                // A sign that finds no room gives up its vote, and then its shape.
                let bare = Sign { vote: None, ..message.sign.clone() };
                let plain = Sign { glyph: Glyph::Plain, ..bare.clone() };
                let found = [&message.sign, &bare, &plain].into_iter().find_map(|sign| {
                    mark = Mark::new(gutter, sign);
                    mark.free_part(gutter, arc, stop, wanted, taken).filter(keeps_order)
                });
                part = found.unwrap_or(wanted.max(behind).min(ahead));
                placed.push((message, part));
                taken.push(mark.area_at(gutter, arc, part));
            }
            if told {
                part = first + (part - first) * message.part;
            }
            mark.area = mark.area_at(gutter, arc, part);
            mark.selected = is_selected(message) || Some(message.id) == traffic.pointed;
            mark.faint = !mark.selected && (message.idle || has_selected);
            (mark.id, mark.message) = (message.is_selectable.then_some(message.id), Some(message.id));
            (mark.direction, mark.pointed) = (arc.direction(part), !told);
            marks[index] = Some(mark);
            if message.traced {
                let end = stop.map_or(End::Arrowhead, End::Stop);
                self.ways.push(Way { arc: *arc, kind: WayKind::Message(message.sign.glyph, message.sign.colour), end });
            }
        }
        self.marks = marks.into_iter().flatten().collect();
    }

    /// Returns the message in flight whose sign is nearest to a point, if one is within `distance`.
    pub fn hit(&self, at: Point, distance: f64) -> Option<u32> {
        self.nearest(at, distance, |mark| mark.id)
    }

    /// Does the same as [`Flow::hit`], but also finds the messages that have arrived or are lost.
    pub fn pointed(&self, at: Point, distance: f64) -> Option<u32> {
        self.nearest(at, distance, |mark| mark.message)
    }

    fn nearest(&self, at: Point, distance: f64, id: fn(&Mark) -> Option<u32>) -> Option<u32> {
        let near = self.marks.iter().filter_map(|mark| Some((mark.area.middle().distance(at), id(mark)?)));
        near.filter(|(own, _)| *own <= distance).min_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, id)| id)
    }
}

/// Returns the part of its way at which a lost message is stopped: at a wall, or else shortly before its receiver.
fn stop(gutter: &Gutter, arc: &Arc, message: &Moving) -> Option<f64> {
    let at_wall = || gutter.walls.iter().filter_map(|wall| arc.crosses(*wall)).reduce(f64::min);
    message.lost.then(|| at_wall().unwrap_or((1.0 - 1.6 * gutter.font / arc.length()).max(0.6)))
}

/// Returns the size of a command's sign.
fn sign_size(gutter: &Gutter) -> f64 {
    let node = gutter.discs.first().map_or(0.0, |disc| disc.height);
    (0.68 * node).min(0.4 * gutter.area.width).clamp(16.0, 3.0 * gutter.font)
}

impl Mark {
    /// Returns a mark of the right size, without a place.
    fn new(gutter: &Gutter, sign: &Sign) -> Mark {
        let size = sign_size(gutter);
        let font = gutter.font.min(0.5 * size).max(LEGIBLE);
        let room = (0.6 * gutter.area.width).clamp(MIN_NAME_WIDTH, 7.0 * font);
        let name = if sign.glyph == Glyph::Command { sign.name.as_ref() } else { None };
        let name = name.map(|name| if sign.more > 0 { format!("{name}…") } else { name.to_string() });
        // The low rows of many nodes have no names, so only the colour identifies a command there.
        let is_named = gutter.discs.len() <= NAMED || size >= 2.0 * LEGIBLE;
        let name = name.map(|name| if is_named { text::truncated(&name, font, true, room) } else { String::new() });
        let disc = (0.74 * size).max(16.0);
        // A vote that has no room on its sign is still in the name of its wave.
        let vote_width = |vote: &str| text::width(vote, font, true) + 0.6 * disc;
        let vote_room = (VOTE_SHARE * gutter.area.width).min(7.0 * font);
        let vote = sign.vote.clone().filter(|vote| vote_width(vote) <= vote_room);
        let (width, height) = match sign.glyph {
            Glyph::Command => (size.max(name.as_ref().map_or(0.0, |name| text::width(name, font, true) + 6.0)), size),
            Glyph::Plain => (SMALL, SMALL),
            Glyph::Commit => (0.4 * size, 0.4 * size),
            Glyph::Ask | Glyph::Yes | Glyph::No | Glyph::Stored => {
                (vote.as_deref().map_or(0.0, vote_width).max(disc), disc)
            }
        };
        Mark {
            id: None,
            area: Rect::new(0.0, 0.0, width, height),
            sign: Sign { name: name.map(Into::into), vote, ..sign.clone() },
            font,
            direction: Point { x: 1.0, y: 0.0 },
            pointed: true,
            faint: false,
            selected: false,
            message: None,
        }
    }

    /// Returns the first and the last part of a way at which the mark is clear of the way's ends.
    fn clear_range(&self, arc: &Arc, stop: Option<f64>) -> (f64, f64) {
        let half = self.area.width / 2.0;
        let last = (stop.unwrap_or(1.0) - (half + 14.0) / arc.length()).max(0.0);
        (((half + 3.0) / arc.length()).min(last), last)
    }

    fn area_at(&self, gutter: &Gutter, arc: &Arc, part: f64) -> Rect {
        let area = Rect::around(arc.at(part), self.area.width, self.area.height);
        let x = area.x.min(gutter.area.right() - area.width).max(gutter.area.x);
        Rect { x, y: area.y.min(gutter.area.bottom() - area.height).max(gutter.area.y), ..area }
    }

    /// Returns the free part of the way that is nearest to `wanted`.
    fn free_part(&self, gutter: &Gutter, arc: &Arc, stop: Option<f64>, wanted: f64, taken: &[Rect]) -> Option<f64> {
        let ((first, last), step) = (self.clear_range(arc, stop), STEP / arc.length());
        let wanted = wanted.clamp(first, last);
        let steps = (0..=((last - first) / step) as u32).map(|steps| f64::from(steps) * step);
        let mut parts =
            steps.flat_map(|away| [wanted + away, wanted - away]).filter(|part| (first..=last).contains(part));
        parts.find(|part| {
            let area = self.area_at(gutter, arc, *part).grown(3.0);
            !taken.iter().any(|other| other.meets(area))
        })
    }
}
