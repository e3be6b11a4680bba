//! The rows of the stage at one moment. All facts come from the views that the page shows.

mod flights;
mod logs;
mod pictures;
mod table;

use super::sheet::Sheet;
use super::svg::{ALARM, At, DASHED, DOTTED, INK, NO_PEN, NONE, PAPER, Pen, SOFT, SOLID, Svg, own};
use super::symbol::{HALF_CELL, Symbol};
use super::words;
use crate::geometry::{Point, Rect};
use crate::perspective::{KnownWorlds, Perspective};
use crate::protocols::past::Past;
use crate::protocols::picture::Picture;
use crate::protocols::{ben_or, paxos};
use crate::stage::cluster::{Cluster, Node, Status};
use crate::stage::logs::Logs;
use crate::stage::sides::SideNote;
use crate::stage::violation::BrokenGuarantee;
use crate::stage::words as stage;
use crate::text::{BODY, BOLD, SMALL};
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::session::Session;
use table::{GAP, Link, Table};

/// The radius of a node.
const NODE: i32 = 17;
/// The height of a row, and of one with lines to other rows.
const ROW: i32 = 42;
const LINKED_ROW: i32 = 58;
/// The height of a line of words between the rows.
const LINE: i32 = 22;

/// Draws the rows at the cursor, with room for `columns` entries, as far as `viewer` knows them.
pub fn draw(session: &Session, shown: u64, columns: u64, viewer: Option<NodeId>) -> Sheet {
    let world = session.world();
    let protocol = world.scenario().protocol;
    let viewer = viewer.filter(|viewer| viewer.0 < world.scenario().nodes);
    let (mut known, mut past) = (KnownWorlds::default(), Past::default());
    past.follow(session);
    let perspective = Perspective::of(session, viewer, &mut known);
    let cluster = Cluster::of(&perspective, shown);
    let mut sheet = Sheet {
        when: words::moment(world, shown) + &viewer.map(words::known_to).unwrap_or_default(),
        broken: BrokenGuarantee::of(world).filter(|_| viewer.is_none()),
        ..Sheet::default()
    };
    // The stage keeps one column free for the next command.
    let mut logs = Logs::of(&perspective, &cluster, columns + 1, None);
    let disputed = sheet.broken.as_ref().and_then(|broken| broken.disagreement.as_ref()).map(|it| it.place);
    if disputed.is_some_and(|place| !logs.columns.contains(&place)) {
        logs = Logs::of(&perspective, &cluster, columns + 1, disputed);
    }
    let picture = Picture::of(&perspective, &cluster, &past, columns);
    let mut table = Table::new(cluster.nodes.len());
    match &picture {
        Picture::Lists => logs::fill(&mut table, &mut sheet, &logs, &cluster, protocol),
        Picture::Attempts(attempts) => pictures::attempts(&mut table, &mut sheet, attempts),
        Picture::Knowledge(knowledge) => pictures::knowledge(&mut table, &mut sheet, knowledge),
        Picture::Votes(votes) => pictures::votes(&mut table, &mut sheet, votes),
        Picture::Orders(orders) => pictures::orders(&mut table, &mut sheet, orders, &cluster),
    }
    if disputed.is_some() {
        // One line cannot stand for two different logs.
        table.commit_lines.clear();
    }
    // The pictures number the epochs themselves.
    let lists = picture == Picture::Lists;
    let epoch_word = if lists { cluster.epoch_word } else { "" };
    let flights = if viewer.is_none() { flights::of(world) } else { Vec::new() };
    let node_x = NODE + 2 + if flights.is_empty() { 0 } else { flights::ROOM };
    let roles: Vec<[String; 2]> = cluster.nodes.iter().map(|node| role(&cluster, node, epoch_word)).collect();
    let role_x = node_x + NODE + 8;
    let role_width = roles.iter().map(|[role, more]| BOLD.width(role).max(SMALL.width(more))).fold(0, i32::max);
    sheet.width = table.arrange(role_x + role_width + 16) + 6;
    sheet.height = table.headings(&mut sheet.svg);
    let heights = sides(&mut sheet, &table, &cluster, &logs, protocol.problem, node_x - NODE);
    for link in &table.links {
        draw_link(&mut sheet.svg, link, &table, &heights);
    }
    for node in cluster.rows().map(|id| &cluster.nodes[id.index()]) {
        let (y, [role, more]) = (heights[node.id.index()], &roles[node.id.index()]);
        draw_node(&mut sheet.svg, node, (node_x, y));
        let apart = if role.is_empty() || more.is_empty() { 0 } else { 8 };
        sheet.svg.text((role_x, y - apart), role, BOLD, if node.status == Status::Crashed { ALARM } else { INK });
        sheet.svg.text((role_x, y + apart), more, SMALL, SOFT);
        for column in &table.columns {
            column.symbols[node.id.index()].draw(&mut sheet.svg, (column.x, y), column.width);
        }
        let row = table.describe(node.id, &|symbol| spoken(symbol, lists));
        sheet.description += format!("{}. {row}", stage::node(node, epoch_word)).trim_end_matches(['.', ' ']);
        sheet.description += ". ";
        sheet.notes.extend(node.reaches.map(|reached| format!("{} {}.", node.id, stage::reaches(reached))));
    }
    if !flights.is_empty() {
        let disc =
            |y: &i32| Rect::around(Point { x: node_x.into(), y: (*y).into() }, (2 * NODE).into(), (2 * NODE).into());
        flights::draw(&mut sheet, session, shown, heights.iter().map(disc).collect(), ROW);
        flights::list(&mut sheet, &flights);
    }
    sheet
}

/// Returns the two lines beside a node: what it does, and its epoch and delay.
fn role(cluster: &Cluster, node: &Node, epoch_word: &str) -> [String; 2] {
    let newest = cluster.leaders().first().map_or(0, |leader| leader.epoch);
    let outdated = node.status == Status::Leads && node.epoch < newest;
    let mut more = Vec::new();
    more.extend((!epoch_word.is_empty() && node.epoch > 0).then(|| stage::epoch(epoch_word, node.epoch)));
    more.extend((node.slow_ms > 0).then(|| stage::slow(node.slow_ms)));
    [if outdated { stage::OLD_LEADER.to_owned() } else { stage::status(node) }, more.join(", ")]
}

/// Draws the walls between the sides of the network, their notes and their commit lines. The notes begin at `left`.
/// Returns the height of each node.
fn sides(sheet: &mut Sheet, table: &Table, cluster: &Cluster, logs: &Logs, problem: Problem, left: i32) -> Vec<i32> {
    let row = if table.links.is_empty() { ROW } else { LINKED_ROW };
    let (mut heights, mut walls, mut y) = (vec![0; cluster.nodes.len()], Vec::new(), sheet.height);
    for (number, side) in cluster.sides.iter().enumerate() {
        if number > 0 {
            walls.push(y + LINE / 2);
            y += LINE;
        }
        let top = y;
        for node in side.nodes.iter() {
            heights[node.index()] = y + row / 2;
            y += row;
        }
        let mut free_from = 0;
        if let Some((title, text)) = SideNote::of(cluster, side, problem).map(SideNote::words) {
            let note = format!("{title}{} {text}", if cluster.divided() { ":" } else { "" });
            sheet.svg.text((left, y + LINE / 2), &note, BODY, INK);
            free_from = left + BODY.width(&note) + 2 * GAP;
            sheet.description += &format!("{}: {note}. ", crate::english::nodes(side.nodes));
        }
        if let Some(column) = table.commit_lines.get(number) {
            let (x, label) = (table.columns[*column].x - GAP / 2, logs::line_label(logs, number));
            if x < free_from {
                // The note of the side has this line of words.
                sheet.svg.line((x, top + 2), (x, y), Pen(INK, 2.5, SOLID));
                y += LINE;
                sheet.svg.line((x, y + 2), (x, y + LINE - 4), Pen(INK, 2.5, SOLID));
            } else {
                sheet.svg.line((x, top + 2), (x, y + LINE - 4), Pen(INK, 2.5, SOLID));
            }
            sheet.svg.text((x + 7, y + LINE / 2), &label, BODY, INK);
            free_from = free_from.max(x + 7 + BODY.width(&label));
        }
        sheet.width = sheet.width.max(free_from);
        y += if free_from > 0 { LINE } else { 0 };
    }
    let words = SMALL.width(stage::NO_MESSAGE_PASSES);
    for wall in walls {
        sheet.width = sheet.width.max(3 * words);
        sheet.svg.line((0, wall), (sheet.width - words - GAP, wall), Pen(ALARM, 3.0, "10 5"));
        sheet.svg.text((sheet.width - words, wall), stage::NO_MESSAGE_PASSES, SMALL, ALARM);
    }
    sheet.height = y;
    heights
}

fn draw_node(svg: &mut Svg, node: &Node, at: At) {
    let (fill, pen, name) = match node.status {
        Status::Leads => (INK, Pen(INK, 2.0, SOLID), PAPER),
        Status::Follows => (PAPER, Pen(INK, 2.0, SOLID), INK),
        Status::Asks | Status::Recovers => (PAPER, Pen(INK, 2.0, DASHED), INK),
        Status::Paused | Status::NotStarted => (PAPER, Pen(SOFT, 2.0, DOTTED), SOFT),
        Status::Crashed => (PAPER, Pen(ALARM, 1.2, SOLID), SOFT),
    };
    svg.circle(at, NODE, fill, pen);
    if node.status == Status::Crashed {
        svg.cross(at, NODE - 2, Pen(ALARM, 2.0, SOLID));
        svg.circle(at, NODE - 5, PAPER, NO_PEN);
    }
    svg.centred(at, &node.id.to_string(), BOLD, name);
}

fn draw_link(svg: &mut Svg, link: &Link, table: &Table, heights: &[i32]) {
    let middle = |(node, column): (NodeId, usize)| {
        (table.columns[column].x + table.columns[column].width / 2, heights[node.index()])
    };
    let ((x0, y0), (x1, y1)) = (middle(link.from), middle(link.to));
    let down = (y1 - y0).signum();
    let (y0, y1) = (y0 + down * HALF_CELL, y1 - down * HALF_CELL);
    if link.colour.is_some() {
        return svg.line((x0, y0), (x1, y1), Pen(own(link.colour).1, 1.6, SOLID));
    }
    // The arrow keeps to the gaps: between the rows, and before the group of its end.
    let group = table.columns[..=link.to.1].iter().rev().find(|column| column.group.is_some());
    let (gap, turn) = (group.map_or(x1, |column| column.x - GAP), down * (LINKED_ROW / 2 - HALF_CELL));
    svg.path((x0, y0), &format!("v{turn}H{gap}V{}H{x1}V{y1}", y1 - turn), NONE, Pen(INK, 1.6, SOLID));
    svg.head((x1, y1 - turn), (x1, y1), INK, NO_PEN);
}

/// Returns a symbol in words. `entry`: a cell is an entry of a log.
fn spoken(symbol: &Symbol, entry: bool) -> String {
    match symbol {
        Symbol::Cell(cell) if entry => format!("{} ({})", cell.text, logs::meaning(cell.look)),
        Symbol::Cell(cell) => cell.text.clone(),
        Symbol::Words(words) | Symbol::Yes(words) => words.clone(),
        Symbol::No => paxos::words::TOO_LATE.to_owned(),
        Symbol::Coin(result) => format!("{}: {result}", ben_or::words::COIN),
        _ => String::new(),
    }
}
