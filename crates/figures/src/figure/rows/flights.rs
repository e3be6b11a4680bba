//! The messages in flight: to the left of the nodes as the stage's layout places them, and a list below the rows.

use crate::drawing::{Drawing, Form, Ink, Path, Stroke, Style};
use crate::figure::pixels::{self, nearest};
use crate::figure::sheet::Sheet;
use crate::figure::symbol::{Symbol, draw_glyph};
use crate::figure::words;
use consensus_engine::protocol::NodeSet;
use consensus_engine::simulation::World;
use consensus_stage::english::{nodes, upper};
use consensus_stage::geometry::{Point, Rect};
use consensus_stage::protocols::payload::{in_parentheses, parts};
use consensus_stage::protocols::work::OpenWork;
use consensus_stage::stage::layout::{Arc, Board, Card, End, Flow, Way, WayKind};
use consensus_stage::stage::signs::{Glyph, Sign};
use consensus_stage::stage::traffic::{DETAILED, Traffic};
use consensus_stage::stage::words as stage;
use consensus_stage::state::flights::flights;
use consensus_stage::text::{Font, LINE};

/// The most groups of messages that are listed.
const LISTED: usize = 6;
/// The radius of the hexagon that marks a no-op.
const NO_OP_RADIUS: i32 = 5;

/// Equal messages from one node, or to one node.
pub struct Group {
    from: NodeSet,
    to: NodeSet,
    label: String,
}

/// Returns the messages that the stage shows, the oldest first.
pub fn of(world: &World) -> Vec<Group> {
    let kinds = world.scenario().protocol.message_kinds();
    let mut groups: Vec<Group> = Vec::new();
    for message in flights(world) {
        let Some(kind) = kinds.get(usize::from(message.flight.kind)) else { continue };
        let label = format!("{}{}", kind.name, in_parentheses(&[&parts(world, kind, &message.contents).join(", ")]));
        let [from, to] = [message.flight.from, message.flight.to].map(NodeSet::of);
        match groups.iter_mut().find(|group| group.label == label && (group.from == from || group.to == to)) {
            Some(group) => (group.from, group.to) = (group.from.union(from), group.to.union(to)),
            None => groups.push(Group { from, to, label }),
        }
    }
    groups
}

/// Lists the messages below the rows.
pub fn list(sheet: &mut Sheet, groups: &[Group]) {
    let listed = groups[groups.len().saturating_sub(LISTED)..].iter();
    let list: Vec<_> =
        listed.map(|group| format!("{} from {} to {}", group.label, nodes(group.from), nodes(group.to))).collect();
    let more = if groups.len() > LISTED { words::MORE_IN_FLIGHT } else { "" };
    sheet.notes.push(format!("{}: {}.{more}", upper(words::IN_FLIGHT), list.join("; ")));
}

/// Draws the messages that move and those that wait, and the timers.
pub fn draw(sheet: &mut Sheet, world: &World, work: Option<&OpenWork>, traffic: &Traffic, board: &Board, flow: &Flow) {
    let protocol = world.scenario().protocol;
    let (inboxes, font) = (Vec::from_iter(board.rows.iter().map(|row| &row.inbox)), board.gutter.font);
    for arc in flow.paths.iter().take(DETAILED) {
        draw_arc(&mut sheet.drawing, arc, 1.0, Stroke::solid(Ink::Soft, 0.5));
    }
    flow.ways.iter().for_each(|way| draw_way(&mut sheet.drawing, way));
    for countdown in &flow.countdowns {
        let words = Rect { height: LINE * font, ..countdown.area };
        draw_box(&mut sheet.drawing, words, Style::filled(Ink::Paper));
        let at = nearest(Point { x: words.x, y: words.middle().y });
        pixels::text(&mut sheet.drawing, at, &countdown.words, Font(font as i32, false), Ink::Text);
        let [corner, size] = [(words.x, countdown.bar.y), (countdown.bar.width, countdown.bar.height)];
        let [corner, size] = [corner, size].map(|(x, y)| nearest(Point { x, y }));
        pixels::rect(&mut sheet.drawing, corner, size, 3, Style::filled(Ink::Vote));
    }
    for mark in &flow.marks {
        let (middle, Point { x, y }) = (mark.area.middle(), mark.direction);
        if mark.sign.glyph == Glyph::Plain {
            let ahead = |distance: f64| nearest(Point { x: middle.x + distance * x, y: middle.y + distance * y });
            pixels::head(&mut sheet.drawing, ahead(-40.0), ahead(4.0), Ink::Soft);
        } else {
            draw_sign(&mut sheet.drawing, &mark.sign, mark.area, mark.font);
        }
    }
    for label in &flow.labels {
        let (area, line) = (label.area, LINE * font);
        draw_box(&mut sheet.drawing, area, Style::filled(Ink::Paper));
        for (number, words) in label.lines.iter().enumerate() {
            let middle = Point { x: area.middle().x, y: area.y + (number as f64 + 0.5) * line };
            pixels::centred(&mut sheet.drawing, nearest(middle), words, Font(font as i32, false), Ink::Text);
        }
    }
    let cards = || inboxes.iter().flat_map(|inbox| &inbox.cards);
    cards().for_each(|card| draw_card(&mut sheet.drawing, card, board.sizes.card));
    for arrow in inboxes.iter().filter_map(|inbox| inbox.arrow) {
        let [from, to] = [arrow.x, arrow.right()].map(|x| nearest(Point { x, y: arrow.middle().y }));
        pixels::line(&mut sheet.drawing, from, (to.0 - 4, to.1), Stroke::solid(Ink::Text, 1.4));
        pixels::head(&mut sheet.drawing, from, to, Ink::Text);
    }
    let to_crashed = traffic.moving.iter().any(|message| !world.up().contains(message.to));
    for sign in flow.marks.iter().map(|mark| &mark.sign).chain(cards().filter_map(|card| card.face.sign.as_ref())) {
        if sign.glyph == Glyph::Command && sign.name.is_none() {
            sheet.explain(no_op_sample(), words::NO_OP);
        }
        let meaning = stage::sign(sign.glyph, protocol.problem, protocol.epoch_word.unwrap_or_default(), work);
        if !meaning.is_empty() {
            let such_as = if to_crashed && sign.glyph == Glyph::Plain { words::TO_CRASHED } else { "" };
            sheet.explain(Symbol::Sign(sign.glyph), &format!("{meaning}{such_as}"));
        }
    }
}

fn draw_box(drawing: &mut Drawing, area: Rect, style: Style) {
    pixels::rect(
        drawing,
        nearest(Point { x: area.x, y: area.y }),
        nearest(Point { x: area.width, y: area.height }),
        5,
        style,
    );
}

/// Draws the first part of a way. `end` is a fraction of its length.
fn draw_arc(drawing: &mut Drawing, arc: &Arc, end: f64, stroke: Stroke) {
    let path = Path::through(pixels::point(nearest(arc.at(0.0))), arc.points(0.0, end).skip(1));
    drawing.add(Form::Path(path), Style::stroked(stroke));
}

/// Draws the way of a message.
fn draw_way(drawing: &mut Drawing, way: &Way) {
    let WayKind::Message(_, colour) = way.kind else { return };
    let (ink, end) = (Ink::of_command(colour), way.reach());
    draw_arc(drawing, &way.arc, end, if end < 1.0 { Stroke::dotted(ink, 1.2) } else { Stroke::solid(ink, 1.2) });
    match way.end {
        End::Stop(part) => pixels::cross(drawing, nearest(way.arc.at(part)), 4, Stroke::solid(Ink::Alarm, 2.0)),
        _ => pixels::head(drawing, nearest(way.arc.at(1.0 - 10.0 / way.arc.length())), nearest(way.arc.at(1.0)), ink),
    }
}

fn draw_sign(drawing: &mut Drawing, sign: &Sign, area: Rect, font: f64) {
    if sign.glyph != Glyph::Command {
        return draw_glyph(drawing, sign.glyph, nearest(area.middle()));
    }
    draw_box(drawing, area, Style::hollow(Ink::of_command(sign.colour), 1.4));
    let middle = nearest(area.middle());
    match &sign.name {
        Some(name) => pixels::centred(drawing, middle, name, Font(font as i32, true), Ink::Text),
        None => pixels::hexagon(drawing, middle, NO_OP_RADIUS, Style::filled(Ink::Text)),
    }
}

/// Returns the sign of a message with a no-op, for the key.
fn no_op_sample() -> Symbol {
    const SIZE: f64 = 18.0;
    let mut drawing = Drawing::default();
    draw_sign(&mut drawing, &Sign::bare(Glyph::Command), Rect::new(0.0, -SIZE / 2.0, SIZE, SIZE), 0.0);
    Symbol::Shapes(drawing, SIZE as i32)
}

fn draw_card(drawing: &mut Drawing, card: &Card, font: f64) {
    let border = if card.late { Stroke::dashed(Ink::Alarm, 1.4) } else { Stroke::solid(Ink::Text, 1.4) };
    draw_box(drawing, card.area, Style::outlined(border));
    let [sign, title, kinds, sender] = card.parts;
    if let Some(own) = &card.face.sign {
        draw_sign(drawing, own, sign, font);
    }
    pixels::centred(
        drawing,
        nearest(title.middle()),
        &card.face.title,
        Font(font as i32, card.face.sign.is_none()),
        Ink::Text,
    );
    pixels::centred(drawing, nearest(kinds.middle()), &card.face.kinds, Font(font as i32, false), Ink::Text);
    pixels::centred(drawing, nearest(sender.middle()), &card.face.sender, Font(font as i32, false), Ink::Soft);
}
