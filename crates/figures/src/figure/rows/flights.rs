//! Draws the messages in flight to the left of the nodes' rows, and lists them in a note below the figure.
//!
//! The geometry comes from the layout of the *stage*, the web page's picture of the nodes. There, a moving message is a
//! *sign* (an icon) on a *way* (an arc between two nodes), and a waiting message is a *card* in its receiver's inbox.

use crate::drawing::{Drawing, Form, Ink, Path, Stroke, Style};
use crate::figure::pixels::{self, nearest};
use crate::figure::sheet::Sheet;
use crate::figure::symbol::{Symbol, draw_glyph};
use crate::figure::words;
use consensus_protocols::protocol::NodeSet;
use consensus_simulation::simulation::World;
use consensus_stage::layout::{Arc, Board, Card, End, Flow, Way, WayKind};
use consensus_stage::signs::{Glyph, Sign};
use consensus_stage::traffic::{DETAILED, Traffic};
use consensus_stage::words as stage;
use consensus_views::english::{nodes, upper};
use consensus_views::geometry::{Point, Rect};
use consensus_views::protocols::payload::{in_parentheses, parts};
use consensus_views::protocols::work::OpenWork;
use consensus_views::state::flights::flights;
use consensus_views::text::{Font, LINE};

const MAX_LISTED_GROUPS: usize = 6;
const HALF_ARROWHEAD_LENGTH: i32 = 4;
const CORNER_RADIUS: i32 = 5;
/// The radius of the hexagon that marks a no-op.
const NO_OP_RADIUS: i32 = 5;

/// Equal messages from one node, or to one node.
pub(super) struct Group {
    from: NodeSet,
    to: NodeSet,
    label: String,
}

/// Groups the messages in flight, the oldest first.
pub(crate) fn groups(world: &World) -> Vec<Group> {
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
pub(super) fn list(sheet: &mut Sheet, groups: &[Group]) {
    let listed = groups[groups.len().saturating_sub(MAX_LISTED_GROUPS)..].iter();
    let list: Vec<_> =
        listed.map(|group| format!("{} from {} to {}", group.label, nodes(group.from), nodes(group.to))).collect();
    let more = if groups.len() > MAX_LISTED_GROUPS { words::MORE_IN_FLIGHT } else { "" };
    sheet.notes.push(format!("{}: {}.{more}", upper(words::IN_FLIGHT), list.join("; ")));
}

/// Draws the messages that move and those that wait, and the timers.
///
/// `traffic` lists the messages. `board` has the coordinates of the rows and inboxes, and `flow` those of everything
/// that moves. `work`, the nodes' pending items, only affects the wording of the legend.
pub(crate) fn draw(
    sheet: &mut Sheet,
    world: &World,
    work: Option<&OpenWork>,
    traffic: &Traffic,
    board: &Board,
    flow: &Flow,
) {
    let inboxes = Vec::from_iter(board.rows.iter().map(|row| &row.inbox));
    let font = board.gutter.font;
    // Ordinary messages get thin lines (`paths`, up to a limit), and emphasised ones get arrows (`ways`).
    for arc in flow.paths.iter().take(DETAILED) {
        draw_arc(&mut sheet.drawing, arc, 1.0, Stroke::solid(Ink::Soft, 0.5));
    }
    flow.ways.iter().for_each(|way| draw_way(&mut sheet.drawing, way));
    draw_countdowns(&mut sheet.drawing, flow, font);
    draw_moving_signs(&mut sheet.drawing, flow);
    draw_labels(&mut sheet.drawing, flow, font);
    let cards = || inboxes.iter().flat_map(|inbox| &inbox.cards);
    cards().for_each(|card| draw_card(&mut sheet.drawing, card, board.sizes.card));
    for arrow in inboxes.iter().filter_map(|inbox| inbox.arrow) {
        let [from, to] = [arrow.x, arrow.right()].map(|x| nearest(Point { x, y: arrow.middle().y }));
        let (tip_x, y) = to;
        pixels::line(&mut sheet.drawing, from, (tip_x - HALF_ARROWHEAD_LENGTH, y), Stroke::solid(Ink::Text, 1.4));
        pixels::head(&mut sheet.drawing, from, to, Ink::Text);
    }

    // Add each sign that was drawn to the legend.
    let protocol = world.scenario().protocol;
    let to_crashed = traffic.moving.iter().any(|message| !world.up().contains(message.to));
    for sign in flow.marks.iter().map(|mark| &mark.sign).chain(cards().filter_map(|card| card.label.sign.as_ref())) {
        if sign.glyph == Glyph::Command && sign.name.is_none() {
            sheet.explain(no_op_sample(), words::NO_OP);
        }
        let meaning = stage::sign(sign.glyph, protocol.problem, protocol.epoch_word.unwrap_or_default(), work);
        if !meaning.is_empty() {
            let example = if to_crashed && sign.glyph == Glyph::Plain { words::TO_CRASHED } else { "" };
            sheet.explain(Symbol::Sign(sign.glyph), &format!("{meaning}{example}"));
        }
    }
}

/// Draws each timer as a label and a progress bar.
fn draw_countdowns(drawing: &mut Drawing, flow: &Flow, font: f64) {
    for countdown in &flow.countdowns {
        let label_area = Rect { height: LINE * font, ..countdown.area };
        draw_box(drawing, label_area, Style::filled(Ink::Paper));
        let at = nearest(Point { x: label_area.x, y: label_area.middle().y });
        pixels::text(drawing, at, &countdown.words, regular(font), Ink::Text);
        let corner = nearest(Point { x: label_area.x, y: countdown.bar.y });
        let size = nearest(Point { x: countdown.bar.width, y: countdown.bar.height });
        pixels::rect(drawing, corner, size, 3, Style::filled(Ink::Vote));
    }
}

/// Draws the icon of each moving message. A plain message is an arrowhead in its direction of travel.
fn draw_moving_signs(drawing: &mut Drawing, flow: &Flow) {
    for mark in &flow.marks {
        if mark.sign.glyph == Glyph::Plain {
            let centre = mark.area.middle();
            let Point { x, y } = mark.direction;
            let ahead = |distance: f64| nearest(Point { x: centre.x + distance * x, y: centre.y + distance * y });
            // The first point only gives the direction. It is far away, so that rounding hardly changes the angle.
            pixels::head(drawing, ahead(-40.0), ahead(HALF_ARROWHEAD_LENGTH.into()), Ink::Soft);
        } else {
            draw_sign(drawing, &mark.sign, mark.area, mark.font);
        }
    }
}

fn draw_labels(drawing: &mut Drawing, flow: &Flow, font: f64) {
    let line_height = LINE * font;
    for label in &flow.labels {
        draw_box(drawing, label.area, Style::filled(Ink::Paper));
        for (index, line) in label.lines.iter().enumerate() {
            let centre = Point { x: label.area.middle().x, y: label.area.y + (index as f64 + 0.5) * line_height };
            pixels::centred(drawing, nearest(centre), line, regular(font), Ink::Text);
        }
    }
}

fn draw_box(drawing: &mut Drawing, area: Rect, style: Style) {
    pixels::rect(
        drawing,
        nearest(Point { x: area.x, y: area.y }),
        nearest(Point { x: area.width, y: area.height }),
        CORNER_RADIUS,
        style,
    );
}

/// Draws an arc from its start up to `end`, which is a fraction of its length.
fn draw_arc(drawing: &mut Drawing, arc: &Arc, end: f64, stroke: Stroke) {
    let path = Path::through(pixels::point(nearest(arc.at(0.0))), arc.points(0.0, end).skip(1));
    drawing.add(Form::Path(path), Style::stroked(stroke));
}

/// Draws the path of a message. It ends in an arrowhead, or in a cross where the message is stopped.
fn draw_way(drawing: &mut Drawing, way: &Way) {
    let WayKind::Message(_, colour) = way.kind else { return };
    let ink = Ink::of_command(colour);
    let end = way.reach();
    draw_arc(drawing, &way.arc, end, if end < 1.0 { Stroke::dotted(ink, 1.2) } else { Stroke::solid(ink, 1.2) });
    match way.end {
        End::Stop(fraction) => pixels::cross(drawing, nearest(way.arc.at(fraction)), 4, Stroke::solid(Ink::Alarm, 2.0)),
        _ => {
            // Point the arrowhead along the last 10 pixels of the arc.
            let near_end = way.arc.at(1.0 - 10.0 / way.arc.length());
            pixels::head(drawing, nearest(near_end), nearest(way.arc.at(1.0)), ink);
        }
    }
}

fn draw_sign(drawing: &mut Drawing, sign: &Sign, area: Rect, font: f64) {
    if sign.glyph != Glyph::Command {
        return draw_glyph(drawing, sign.glyph, nearest(area.middle()));
    }
    draw_box(drawing, area, Style::hollow(Ink::of_command(sign.colour), 1.4));
    let middle = nearest(area.middle());
    match &sign.name {
        Some(name) => pixels::centred(drawing, middle, name, bold(font), Ink::Text),
        None => pixels::hexagon(drawing, middle, NO_OP_RADIUS, Style::filled(Ink::Text)),
    }
}

/// Returns the sign of a message with a no-op, for the legend.
fn no_op_sample() -> Symbol {
    const SIZE: f64 = 18.0;
    let mut drawing = Drawing::default();
    draw_sign(&mut drawing, &Sign::bare(Glyph::Command), Rect::new(0.0, -SIZE / 2.0, SIZE, SIZE), 0.0);
    Symbol::Shapes(drawing, SIZE as i32)
}

fn draw_card(drawing: &mut Drawing, card: &Card, font: f64) {
    // Highlight a message that has exceeded the network's delay bound.
    let border = if card.late { Stroke::dashed(Ink::Alarm, 1.4) } else { Stroke::solid(Ink::Text, 1.4) };
    draw_box(drawing, card.area, Style::outlined(border));
    let [sign_area, title, kinds, sender] = card.parts;
    if let Some(sign) = &card.label.sign {
        draw_sign(drawing, sign, sign_area, font);
    }
    let title_font = if card.label.sign.is_none() { bold(font) } else { regular(font) };
    pixels::centred(drawing, nearest(title.middle()), &card.label.title, title_font, Ink::Text);
    pixels::centred(drawing, nearest(kinds.middle()), &card.label.kinds, regular(font), Ink::Text);
    pixels::centred(drawing, nearest(sender.middle()), &card.label.sender, regular(font), Ink::Soft);
}

fn regular(size: f64) -> Font {
    Font(size as i32, false)
}

fn bold(size: f64) -> Font {
    Font(size as i32, true)
}
