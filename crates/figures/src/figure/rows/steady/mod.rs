//! The rows at several moments, in one layout that is low and narrow enough for a slide. Each node keeps its row and each
//! column its place. What the stage writes between the rows stands below them, or in the key.

mod columns;
mod order;

use super::bands::{COMMIT_LINE, WALL};
use super::logs::table_column;
use super::role::Role;
use super::table::{GAP, Table};
use super::{Rows, draw_link, draw_nodes, flights, read, with_run};
use crate::drawing::{Ink, Style};
use crate::figure::sheet::Sheet;
use crate::figure::symbol::{HALF_CELL, Symbol};
use crate::figure::{COLUMNS, pixels, slide, words};
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use consensus_stage::beats::{Beat, BeatMessage, Fate};
use consensus_stage::stage::inboxes::Inboxes;
use consensus_stage::stage::layout::{Board, Content, Flow, NAMED, Places, Room};
use consensus_stage::stage::scene::Scene;
use consensus_stage::stage::traffic::{Telling, Traffic};
use consensus_stage::stage::words as stage;
use consensus_stage::state::sides::SideNote;
use consensus_stage::text::BODY;

/// The least and the greatest width of the room for messages.
const GUTTER: (i32, i32) = (120, 200);
/// The height that a slide needs for a low row, and for its words and headings, roughly.
const LOW_ROW: i32 = 32;
const WORDS: i32 = 200;
/// The distance from the room for messages to the roles.
const BEFORE_ROLE: i32 = 46;
/// The heights of a row that are tried, and those of one with lines to other rows.
const ROWS: [i32; 5] = [54, 44, 37, 32, 29];
const LINKED_ROWS: [i32; 5] = [66, 56, 48, 42, 36];
/// The height of a line of words below the rows.
const LINE: i32 = 17;

/// The rows at one moment, before they have a layout.
pub struct Still {
    pub world: World,
    /// The sentence that says which messages of the beat are left out, if any are.
    pub remark: String,
    sheet: Sheet,
    rows: Rows,
    traffic: Traffic,
    /// For each column of its own table, its place in the common one.
    places: Vec<Option<usize>>,
}

impl Still {
    /// Reads the rows at the cursor, with the messages of `beat`, or else with those in flight.
    pub fn of(session: &Session, shown: u64, columns: u64, viewer: Option<NodeId>, beat: Option<&Beat>) -> Still {
        let (world, (mut sheet, mut rows)) =
            (session.world(), with_run(session, shown, viewer, |run| read(run, columns, false)));
        columns::narrow(&mut rows.table);
        let scene = Scene::paused(session, shown.max(world.now()));
        let (mut traffic, mut remark) = (Traffic::default(), String::new());
        if let Some(beat) = beat {
            // No arrow crosses a cut: a message in flight ends at it, and one that arrived before it is left out.
            let mut drawn = beat.clone();
            let is_cut = |message: &BeatMessage| world.network().blocked(message.from, message.to);
            drawn.messages.retain(|message| message.fate != Fate::Arrived || !is_cut(message));
            drawn.messages.iter_mut().filter(|message| is_cut(message)).for_each(|message| message.fate = Fate::Lost);
            traffic = Traffic::of(&scene, Telling::new(Some(&drawn), 1.0, false));
            let told = beat.messages.iter().filter(|message| message.from != message.to).count();
            if traffic.moving.len() < told || beat.sentence != beat.sentence_for_diagrams() {
                remark = words::only_to(traffic.moving.iter().map(|message| message.to).collect());
            }
            sheet.notes.extend(words::undelivered(traffic.inboxes.waiting.iter().map(|message| message.to)));
        } else if let (None, groups @ [_, ..]) = (viewer, &flights::of(world)[..]) {
            traffic = Traffic::of(&scene, Telling::default());
            flights::list(&mut sheet, groups);
        }
        // The cards of an inbox cannot be read on a slide, so the notes have their messages.
        traffic.inboxes = Inboxes::default();
        traffic.inboxes.told = beat.is_some();
        Still { world: world.clone(), remark, sheet, rows, traffic, places: Vec::new() }
    }

    /// Returns the words beside each node. They name its side if no wall can show that.
    fn roles(&self, order: &[(NodeId, usize)]) -> Vec<Role> {
        let is_many = self.rows.cluster.nodes.len() > NAMED;
        let (mut roles, sides) = (self.rows.roles(is_many), &self.rows.cluster.sides);
        if !order::keeps_together(order, sides) {
            for (role, node) in roles.iter_mut().zip(self.rows.nodes()) {
                let side = words::side(sides.iter().position(|side| side.nodes.contains(node.id)).unwrap_or(0));
                role.begin_with(side);
            }
        }
        roles
    }

    /// Returns the words about the network and its quorums; empty if there is nothing to remark.
    fn network(&self, order: &[(NodeId, usize)]) -> String {
        let (cluster, problem) = (&self.rows.cluster, self.world.scenario().protocol.problem);
        let is_lettered = !order::keeps_together(order, &cluster.sides);
        let mut sentences = Vec::from_iter(is_lettered.then(|| words::BETWEEN_SIDES.to_owned()));
        for (index, side) in cluster.sides.iter().enumerate() {
            let Some((title, text)) = SideNote::of(cluster, side, problem).map(|note| note.label(cluster)) else {
                continue;
            };
            sentences.push(match cluster.divided() {
                true => words::of_side(is_lettered.then_some(index), side.nodes, side.up, &title, text),
                false => format!("{title}: {text}."),
            });
        }
        sentences.join(" ")
    }
}

/// Stills with their common layout.
pub struct Series {
    pub stills: Vec<Still>,
    /// Whether later columns take the places of earlier ones, because all together are too wide.
    pub scrolls: bool,
    /// The node and the face of each row.
    order: Vec<(NodeId, usize)>,
    gutter: i32,
    width: i32,
    /// The height of the headings, and the number of lines below the rows.
    headings: i32,
    lines: i32,
}

impl Series {
    /// Returns the series that `read` makes for a number of columns: for `columns`, or else for the most that fit on a slide.
    pub fn fitting(columns: Option<u64>, mut read: impl FnMut(u64) -> Vec<Still>) -> Series {
        let mut count = columns.unwrap_or(COLUMNS.2);
        loop {
            let series = Series::of(read(count));
            if columns.is_some() || count <= COLUMNS.0 || series.width <= room(&series.order) {
                return series;
            }
            count -= if count > 8 { 2 } else { 1 };
        }
    }

    fn of(mut stills: Vec<Still>) -> Series {
        let order = order::of(stills.iter().map(|still| &still.rows));
        let (least, most) = if stills.iter().any(|still| !still.traffic.moving.is_empty()) { GUTTER } else { (0, 0) };
        let roles = stills.iter().flat_map(|still| still.roles(&order));
        let role_width = roles.map(|role| role.width()).fold(0, i32::max);
        let tables: Vec<&Table> = stills.iter().map(|still| &still.rows.table).collect();
        let (mut common, scrolls) =
            columns::Common::fitting(&tables, least + BEFORE_ROLE + role_width + 14, room(&order));
        let gutter = (least + room(&order) - common.width).clamp(least, most);
        common.shift(gutter - least);
        for still in &mut stills {
            still.places = common.align(&mut still.rows.table);
        }
        let networks: Vec<String> = stills.iter().map(|still| still.network(&order)).collect();
        let width = networks.iter().map(|words| BODY.width(words).min(slide::WIDTH)).fold(common.width, i32::max);
        let lines = networks.iter().map(|words| BODY.wrap(words, width).len()).max().unwrap_or(0) as i32;
        Series { stills, scrolls, order, gutter, width, headings: common.heading_height(), lines }
    }

    /// Returns the heights of a row that are worth trying, the greatest first.
    pub fn row_heights(&self) -> impl Iterator<Item = i32> + use<> {
        if self.has_links() { LINKED_ROWS } else { ROWS }.into_iter()
    }

    fn has_links(&self) -> bool {
        self.stills.iter().any(|still| !still.rows.table.links.is_empty())
    }

    /// Draws one of its stills with rows of the height `row`.
    pub fn draw(&self, still: &Still, row: i32) -> Sheet {
        let (mut sheet, rows, problem) = (still.sheet.clone(), &still.rows, still.world.scenario().protocol.problem);
        let mut content = Content::new(&rows.cluster, &rows.logs, &rows.picture, problem, still.traffic.inboxes());
        content.faces = rows.faces.as_ref();
        let places = Places { order: &self.order, gutter: self.gutter.into(), row: row.into() };
        let board = Board::fixed(&content, Room::new(slide::WIDTH.into(), 0.0, BODY.0.into()), &places);
        let (bottom, half_cell) = (board.height as i32, HALF_CELL.min(row / 2 - if self.has_links() { 6 } else { 4 }));
        self.highlight(&mut sheet, &board, still.traffic.highlighted);
        rows.table.headings(&mut sheet.drawing, 0);
        draw_commit_lines(&mut sheet, &board, still);
        for y in board.walls.iter().map(|wall| wall.y as i32) {
            pixels::line(&mut sheet.drawing, (0, y), (self.width, y), WALL);
            sheet.explain(Symbol::Line(WALL), stage::NO_MESSAGE_PASSES);
        }
        let network = still.network(&self.order);
        for (index, line) in (0..).zip(BODY.wrap(&network, self.width)) {
            pixels::text(&mut sheet.drawing, (0, bottom + 3 + LINE * index + LINE / 2), &line, BODY, Ink::Alarm);
        }
        sheet.description += &format!("{network} ");
        for link in &rows.table.links {
            draw_link(&mut sheet.drawing, link, &rows.table, &board, half_cell);
        }
        draw_nodes(&mut sheet, rows, &still.roles(&self.order), &board, 0, self.gutter + BEFORE_ROLE, half_cell);
        let flow = Flow::of(&board.gutter, &still.traffic);
        flights::draw(&mut sheet, &still.world, rows.work.as_ref(), &still.traffic, &board, &flow);
        let drawn = std::mem::take(&mut sheet.drawing);
        sheet.drawing.append_group(drawn, pixels::point((0, self.headings)));
        Sheet { width: self.width, height: self.headings + bottom + 3 + LINE * self.lines, ..sheet }
    }

    /// Shades the rows of the nodes that a beat is about, unless it is about all of them.
    fn highlight(&self, sheet: &mut Sheet, board: &Board, nodes: NodeSet) {
        let rows = board.rows.iter().chain(&board.second_faces);
        for row in rows.filter(|row| nodes.contains(row.node) && nodes.len() < board.rows.len()) {
            let (corner, height) = ((self.gutter - 2, row.area.y as i32 + 1), row.area.height as i32 - 2);
            let size = (self.width - corner.0, height);
            pixels::rect(&mut sheet.drawing, corner, size, height / 2, Style::filled(Ink::Shade));
        }
    }
}

/// Returns the width that rows in this order may take. Many rows make a slide larger, and that gives them more.
fn room(order: &[(NodeId, usize)]) -> i32 {
    slide::WIDTH.max((order.len() as i32 * LOW_ROW + WORDS) * 16 / 9)
}

fn draw_commit_lines(sheet: &mut Sheet, board: &Board, still: &Still) {
    let Rows { table, logs, .. } = &still.rows;
    // Before the first column, a line would claim the hidden entries.
    for line in board.commit_lines.iter().filter(|line| table.has_commit_lines && (line.after > 0 || !logs.earlier)) {
        let Some(column) = still.places[table_column(logs, line.after.saturating_sub(1))].map(|at| &table.columns[at])
        else {
            continue;
        };
        let x = if line.after == 0 { column.x - GAP / 2 } else { column.x + column.width + GAP / 2 };
        pixels::line(&mut sheet.drawing, (x, line.area.y as i32), (x, line.area.bottom() as i32), COMMIT_LINE);
        sheet.explain(Symbol::Bar(COMMIT_LINE), words::COMMIT_LINE);
    }
}

/// Returns ways to draw the rows at the cursor for a slide, each lower than the one before.
pub fn drafts(session: &Session, shown: u64, columns: Option<u64>, viewer: Option<NodeId>) -> Vec<Sheet> {
    let series = Series::fitting(columns, |columns| vec![Still::of(session, shown, columns, viewer, None)]);
    series.row_heights().map(|row| series.draw(&series.stills[0], row)).collect()
}
