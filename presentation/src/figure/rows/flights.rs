//! The messages in flight: to the left of the nodes as the stage's layout places them, and a list below the rows.

use crate::english::{nodes, upper};
use crate::figure::sheet::Sheet;
use crate::figure::svg::{ALARM, At, DASHED, DOTTED, INK, NO_PEN, NONE, PAPER, Pen, SOFT, SOLID, Svg, own};
use crate::figure::symbol::{Symbol, draw_glyph};
use crate::figure::words;
use crate::geometry::{Point, Rect};
use crate::protocols::work::OpenWork;
use crate::spacetime::payload::{in_parentheses, parts};
use crate::stage::layout::{Arc, Board, Card, End, Flow, Way, WayKind};
use crate::stage::signs::{Glyph, Sign};
use crate::stage::traffic::{DETAILED, Traffic};
use crate::stage::words as stage;
use crate::state::flights::flights;
use crate::text::{Font, LINE};
use consensus_engine::protocol::NodeSet;
use consensus_engine::simulation::World;

/// The most groups of messages that are listed.
const LISTED: usize = 6;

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

/// Draws the messages that move and those that wait.
pub fn draw(sheet: &mut Sheet, world: &World, work: Option<&OpenWork>, traffic: &Traffic, board: &Board, flow: &Flow) {
    let protocol = world.scenario().protocol;
    let (inboxes, font) = (Vec::from_iter(board.rows.iter().map(|row| &row.inbox)), board.gutter.font);
    // On paper nothing moves, so only a line tells where a message goes.
    for arc in flow.marks.iter().filter_map(|mark| mark.untraced).take(DETAILED) {
        draw_arc(&mut sheet.svg, &arc, 1.0, Pen(SOFT, 0.5, SOLID));
    }
    flow.ways.iter().for_each(|way| draw_way(&mut sheet.svg, way));
    for mark in &flow.marks {
        let (middle, Point { x, y }) = (mark.area.middle(), mark.direction);
        if mark.sign.glyph == Glyph::Plain {
            let ahead = |distance: f64| at(Point { x: middle.x + distance * x, y: middle.y + distance * y });
            sheet.svg.head(ahead(-40.0), ahead(4.0), SOFT, NO_PEN);
        } else {
            draw_sign(&mut sheet.svg, &mark.sign, mark.area, mark.font);
        }
    }
    for label in &flow.labels {
        let (area, line) = (label.area, LINE * font);
        draw_box(&mut sheet.svg, area, NO_PEN);
        for (number, words) in label.lines.iter().enumerate() {
            let middle = Point { x: area.middle().x, y: area.y + (number as f64 + 0.5) * line };
            sheet.svg.centred(at(middle), words, Font(font as i32, false), INK);
        }
    }
    let cards = || inboxes.iter().flat_map(|inbox| &inbox.cards);
    cards().for_each(|card| draw_card(&mut sheet.svg, card, board.sizes.card));
    for arrow in inboxes.iter().filter_map(|inbox| inbox.arrow) {
        let [from, to] = [arrow.x, arrow.right()].map(|x| at(Point { x, y: arrow.middle().y }));
        sheet.svg.line(from, (to.0 - 4, to.1), Pen(INK, 1.4, SOLID));
        sheet.svg.head(from, to, INK, NO_PEN);
    }
    let to_crashed = traffic.moving.iter().any(|message| !world.up().contains(message.to));
    for sign in flow.marks.iter().map(|mark| &mark.sign).chain(cards().filter_map(|card| card.face.sign.as_ref())) {
        let meaning = stage::sign(sign.glyph, protocol.problem, protocol.epoch_word.unwrap_or_default(), work);
        if !meaning.is_empty() {
            let such_as = if to_crashed && sign.glyph == Glyph::Plain { words::TO_CRASHED } else { "" };
            sheet.explain(Symbol::Sign(sign.glyph), &format!("{meaning}{such_as}"));
        }
    }
}

fn at(point: Point) -> At {
    (point.x.round() as i32, point.y.round() as i32)
}

fn draw_box(svg: &mut Svg, area: Rect, pen: Pen) {
    svg.rect(at(Point { x: area.x, y: area.y }), at(Point { x: area.width, y: area.height }), 5, PAPER, pen);
}

/// Draws a way up to the part `end` of its length.
fn draw_arc(svg: &mut Svg, arc: &Arc, end: f64, pen: Pen) {
    let rest: String = arc.points(0.0, end).skip(1).map(|point| format!("L{:.1} {:.1}", point.x, point.y)).collect();
    svg.path(at(arc.at(0.0)), &rest, NONE, pen);
}

/// Draws the way of a message.
fn draw_way(svg: &mut Svg, way: &Way) {
    let WayKind::Message(_, colour) = way.kind else { return };
    let (line, end) = (own(colour).1, way.reach());
    draw_arc(svg, &way.arc, end, Pen(line, 1.2, if end < 1.0 { DOTTED } else { SOLID }));
    match way.end {
        End::Stop(part) => svg.cross(at(way.arc.at(part)), 4, Pen(ALARM, 2.0, SOLID)),
        _ => svg.head(at(way.arc.at(1.0 - 10.0 / way.arc.length())), at(way.arc.at(1.0)), line, NO_PEN),
    }
}

fn draw_sign(svg: &mut Svg, sign: &Sign, area: Rect, font: f64) {
    if sign.glyph != Glyph::Command {
        return draw_glyph(svg, sign.glyph, at(area.middle()));
    }
    draw_box(svg, area, Pen(own(sign.colour).1, 1.4, SOLID));
    svg.centred(at(area.middle()), sign.name.as_deref().unwrap_or("–"), Font(font as i32, true), INK);
}

fn draw_card(svg: &mut Svg, card: &Card, font: f64) {
    draw_box(svg, card.area, if card.late { Pen(ALARM, 1.4, DASHED) } else { Pen(INK, 1.4, SOLID) });
    let [sign, title, kinds, sender] = card.parts;
    if let Some(own) = &card.face.sign {
        draw_sign(svg, own, sign, font);
    }
    svg.centred(at(title.middle()), &card.face.title, Font(font as i32, card.face.sign.is_none()), INK);
    svg.centred(at(kinds.middle()), &card.face.kinds, Font(font as i32, false), INK);
    svg.centred(at(sender.middle()), &card.face.sender, Font(font as i32, false), SOFT);
}
