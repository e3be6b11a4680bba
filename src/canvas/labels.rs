//! Labels on messages that stand still: those that wait for a person, and those about which a lesson asks.

use super::arcs::Rows;
use super::texts::Texts;
use super::{Scene, Surface};
use consensus_engine::protocol::NodeId;
use consensus_presentation::english::short_seconds;
use consensus_presentation::geometry::Point;
use consensus_presentation::stage::flights::{Flight, is_answer};

/// The largest number of messages that get labels.
const LABELLED: usize = 12;
/// The number of straight pieces in the rest of a way.
const PIECES: u8 = 16;
/// The length of an arrowhead, px.
const HEAD: f64 = 9.0;

/// The least room to the left of the nodes for times, px.
const ROOM: f64 = 150.0;

/// A message, how far it has come, from 0 to 1, and its position.
type Placed<'a> = (Flight<'a>, f64, Point);

/// Paints an arrow from each message to its receiver, while a lesson asks what happens next.
pub fn arrows(surface: &Surface, rows: &Rows, scene: &Scene<'_>, messages: &[Placed<'_>]) {
    if !scene.question || messages.len() > LABELLED {
        return;
    }
    let ctx = &surface.ctx;
    ctx.set_stroke_style_str(&scene.palette.soft);
    ctx.set_line_width(1.5);
    for (Flight { flight, contents, .. }, part, at) in messages {
        let arc = rows.arc(flight.from, flight.to, is_answer(contents.purpose));
        let way =
            (1..=PIECES).map(|piece| rows.along(&arc, part + (1.0 - part) * f64::from(piece) / f64::from(PIECES)));
        let outside = |point: &Point| point.distance(rows.at(flight.to)) > rows.node / 2.0 + 2.0;
        let way: Vec<_> = std::iter::once(*at).chain(way.take_while(outside)).collect();
        let [.., before, tip] = way[..] else { continue };
        ctx.begin_path();
        way.iter().for_each(|point| ctx.line_to(point.x, point.y));
        let length = tip.distance(before).max(0.1);
        let (x, y) = ((before.x - tip.x) * HEAD / length, (before.y - tip.y) * HEAD / length);
        ctx.move_to(tip.x + x - y / 2.0, tip.y + y + x / 2.0);
        ctx.line_to(tip.x, tip.y);
        ctx.line_to(tip.x + x + y / 2.0, tip.y + y - x / 2.0);
        ctx.stroke();
    }
}

/// Paints a label on each message: its sender if it waits for a person, and the time until it arrives while a lesson
/// asks. A label that has no free place is left out. `size`: that of a message, px.
pub fn labels(surface: &Surface, texts: &Texts, rows: &Rows, scene: &Scene<'_>, messages: &[Placed<'_>], size: f64) {
    if messages.len() > LABELLED * 2 || scene.session.world().network().adversarial() {
        return;
    }
    let timed = scene.question && messages.len() <= LABELLED && rows.at(NodeId(0)).x >= ROOM;
    let mut by_arrival: Vec<_> = messages.iter().collect();
    by_arrival.sort_by_key(|(it, ..)| it.flight.arrives_at);
    for (Flight { flight, .. }, _, at) in by_arrival {
        let label = match flight.held {
            true => flight.from.to_string(),
            false if timed => short_seconds(flight.arrives_at.saturating_sub(scene.shown)),
            false => continue,
        };
        let half = texts.width(surface, scene.palette, &label) / 2.0 + 1.0;
        let (x, away) = (at.x.max(half), (size + texts.size) / 2.0);
        let places = [Point { x, y: at.y + away }, Point { x, y: at.y - away }];
        texts.label(surface, scene.palette, &label, &scene.palette.ink, &places);
    }
}
