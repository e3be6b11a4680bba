//! Draws the cluster at several moments for a series of slides, with one row per node.
//!
//! All slides share one compact layout, so no row or column moves between them. To save height, the notes on partitions
//! and commits go below the rows or into the legend. The *gutter* is the space for messages to the left of the nodes, a
//! *wall* is the line between two sides of a partition, and a *beat* is one narrated step of the run.

mod columns;
mod order;

use super::bands::{COMMIT_LINE, WALL};
use super::logs::table_column;
use super::role::Role;
use super::table::{GAP, Table};
use super::{Rows, draw_link, draw_nodes, flights, half_cell_height, read, with_run};
use crate::drawing::{Ink, Style};
use crate::figure::sheet::Sheet;
use crate::figure::symbol::Symbol;
use crate::figure::{COLUMNS, pixels, slide, words};
use consensus_engine::session::Session;
use consensus_narration::beats::{Beat, BeatMessage, Fate};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::World;
use consensus_stage::inboxes::Inboxes;
use consensus_stage::layout::{Arrangement, Board, Content, Flow, NAMED, Room};
use consensus_stage::scene::Scene;
use consensus_stage::traffic::{FrameState, Traffic};
use consensus_stage::words as stage;
use consensus_views::protocols::twins::side_note;
use consensus_views::text::BODY;

const MIN_GUTTER: i32 = 120;
const MAX_GUTTER: i32 = 200;
const COMPACT_ROW_HEIGHT: i32 = 32;
/// An estimate of the height of a slide's text and headings.
const TEXT_HEIGHT: i32 = 200;
/// The distance from the gutter to the nodes' labels.
const NODE_WIDTH: i32 = 46;
/// The distance from the nodes' labels to the table.
const TABLE_MARGIN: i32 = 14;
/// The row heights to try.
const ROW_HEIGHTS: [i32; 5] = [54, 44, 37, 32, 29];
/// The row heights to try if there are lines between the rows.
const LINKED_ROW_HEIGHTS: [i32; 5] = [66, 56, 48, 42, 36];
const NOTE_GAP: i32 = 3;
const LINE_HEIGHT: i32 = 17;

/// The content of one slide, before it is laid out.
pub(crate) struct Still {
    pub world: World,
    /// The sentence that says which messages of the beat are left out, if any are.
    pub remark: String,
    sheet: Sheet,
    rows: Rows,
    /// The messages to draw in the gutter.
    traffic: Traffic,
    /// The shared column to which each of the table's original columns has moved.
    column_indices: Vec<Option<usize>>,
}

impl Still {
    /// Reads the rows at the cursor, with the messages of `beat`, or else with those in flight.
    pub(crate) fn of(
        session: &Session,
        now_us: u64,
        columns: u64,
        viewer: Option<NodeId>,
        beat: Option<&Beat>,
    ) -> Still {
        let world = session.world();
        let is_tight = false;
        let (mut sheet, mut rows) = with_run(session, now_us, viewer, |run| read(run, columns, is_tight));
        columns::wrap_long_text(&mut rows.table);
        let scene = Scene::paused(session, now_us.max(world.now()));
        let mut traffic = Traffic::default();
        let mut remark = String::new();
        if let Some(beat) = beat {
            let drawn = without_arrows_across_cuts(beat, world);
            // Freeze the beat's animation at its end.
            let progress = 1.0;
            let is_playing = false;
            traffic = Traffic::of(&scene, FrameState::new(Some(&drawn), progress, is_playing));
            let narrated_count = beat.messages.iter().filter(|message| message.from != message.to).count();
            // If only some of the narrated messages are drawn, name their receivers.
            if traffic.moving.len() < narrated_count || beat.sentence != beat.sentence_for_diagrams() {
                remark = words::drawn_receivers_note(traffic.moving.iter().map(|message| message.to).collect());
            }
            sheet.notes.extend(words::undelivered(traffic.inboxes.waiting.iter().map(|message| message.to)));
        } else if viewer.is_none() {
            let groups = flights::groups(world);
            if !groups.is_empty() {
                traffic = Traffic::of(&scene, FrameState::default());
                flights::list(&mut sheet, &groups);
            }
        }
        // Inboxes would be illegible on a slide, so the notes list their messages instead.
        traffic.inboxes = Inboxes::default();
        traffic.inboxes.is_narrated = beat.is_some();
        Still { world: world.clone(), remark, sheet, rows, traffic, column_indices: Vec::new() }
    }

    /// Returns the label beside each node. It names the node's side of a partition if the sides' rows are interleaved.
    fn roles(&self, order: &[(NodeId, usize)]) -> Vec<Role> {
        let is_large_cluster = self.rows.cluster.nodes.len() > NAMED;
        let mut roles = self.rows.roles(is_large_cluster);
        let sides = &self.rows.cluster.sides;
        if !order::keeps_together(order, sides) {
            for (role, node) in roles.iter_mut().zip(self.rows.nodes()) {
                let side = words::side(sides.iter().position(|side| side.nodes.contains(node.id)).unwrap_or(0));
                role.prepend_detail(side);
            }
        }
        roles
    }

    /// Returns the note on partitions and quorums, which is empty if there is nothing to report.
    fn network_note(&self, order: &[(NodeId, usize)]) -> String {
        let cluster = &self.rows.cluster;
        let problem = self.world.scenario().protocol.problem;
        let names_sides = !order::keeps_together(order, &cluster.sides);
        let mut sentences = Vec::new();
        if names_sides {
            sentences.push(words::BETWEEN_SIDES.to_owned());
        }
        for (index, side) in cluster.sides.iter().enumerate() {
            let note = side_note(cluster, self.rows.twins.as_ref(), side, problem);
            let Some((title, text)) = note.map(|note| note.label(cluster)) else {
                continue;
            };
            sentences.push(match cluster.divided() {
                true => words::side_note(names_sides.then_some(index), side.nodes, side.up, &title, text),
                false => format!("{title}: {text}."),
            });
        }
        sentences.join(" ")
    }
}

/// Adjusts the messages on cut links: one in flight is drawn as lost, and one that arrived before the cut is omitted.
fn without_arrows_across_cuts(beat: &Beat, world: &World) -> Beat {
    let mut drawn = beat.clone();
    let is_cut = |message: &BeatMessage| world.network().blocked(message.from, message.to);
    drawn.messages.retain(|message| message.fate != Fate::Arrived || !is_cut(message));
    drawn.messages.iter_mut().filter(|message| is_cut(message)).for_each(|message| message.fate = Fate::Lost);
    drawn
}

/// The content of all slides, with their shared layout.
pub(crate) struct Series {
    pub stills: Vec<Still>,
    /// Whether later columns replace earlier ones, because they do not all fit side by side.
    pub scrolls: bool,
    /// The node and the twin (0 or 1) of each row. Only a Byzantine node has a second twin.
    order: Vec<(NodeId, usize)>,
    gutter: i32,
    width: i32,
    heading_height: i32,
    /// The number of lines reserved for the note below the rows.
    note_lines: i32,
}

impl Series {
    /// Lays out the stills that `read` returns for a number of log columns: `columns` if given, or else as many as fit
    /// on a slide.
    pub(crate) fn fitting(columns: Option<u64>, mut read: impl FnMut(u64) -> Vec<Still>) -> Series {
        let (min_columns, _, default_columns) = COLUMNS;
        let mut count = columns.unwrap_or(default_columns);
        loop {
            let series = Series::of(read(count));
            if columns.is_some() || count <= min_columns || series.width <= available_width(&series.order) {
                return series;
            }
            // Each attempt reads all stills again, so take larger steps while there are many columns.
            count -= if count > 8 { 2 } else { 1 };
        }
    }

    fn of(mut stills: Vec<Still>) -> Series {
        let order = order::of(stills.iter().map(|still| &still.rows));
        let has_messages = stills.iter().any(|still| !still.traffic.moving.is_empty());
        let (min_gutter, max_gutter) = if has_messages { (MIN_GUTTER, MAX_GUTTER) } else { (0, 0) };
        let roles = stills.iter().flat_map(|still| still.roles(&order));
        let role_width = roles.map(|role| role.width()).fold(0, i32::max);
        let tables: Vec<&Table> = stills.iter().map(|still| &still.rows.table).collect();
        let (mut shared, scrolls) = columns::SharedColumns::fitting(
            &tables,
            min_gutter + NODE_WIDTH + role_width + TABLE_MARGIN,
            available_width(&order),
        );
        // Give any spare width to the gutter.
        let gutter = (min_gutter + available_width(&order) - shared.width).clamp(min_gutter, max_gutter);
        shared.shift(gutter - min_gutter);
        for still in &mut stills {
            still.column_indices = shared.align(&mut still.rows.table);
        }
        let network_notes: Vec<String> = stills.iter().map(|still| still.network_note(&order)).collect();
        let width = network_notes.iter().map(|note| BODY.width(note).min(slide::WIDTH)).fold(shared.width, i32::max);
        let note_lines = network_notes.iter().map(|note| BODY.wrap(note, width).len()).max().unwrap_or(0) as i32;
        Series { stills, scrolls, order, gutter, width, heading_height: shared.heading_height(), note_lines }
    }

    /// Returns the row heights to try, the largest first.
    pub(crate) fn row_heights(&self) -> impl Iterator<Item = i32> + use<> {
        if self.has_links() { LINKED_ROW_HEIGHTS } else { ROW_HEIGHTS }.into_iter()
    }

    fn has_links(&self) -> bool {
        self.stills.iter().any(|still| !still.rows.table.links.is_empty())
    }

    /// Draws one still of the series.
    pub(crate) fn draw(&self, still: &Still, row_height: i32) -> Sheet {
        let mut sheet = still.sheet.clone();
        let rows = &still.rows;
        let problem = still.world.scenario().protocol.problem;
        let mut content = Content::new(&rows.cluster, &rows.logs, &rows.picture, problem, still.traffic.inboxes());
        content.twins = rows.twins.as_ref();
        let arrangement = Arrangement { order: &self.order, gutter: self.gutter.into(), row: row_height.into() };
        let board = Board::fixed(&content, Room::new(slide::WIDTH.into(), 0.0, BODY.0.into()), &arrangement);
        let bottom = board.height as i32;
        let half_cell = half_cell_height(row_height, self.has_links());

        self.highlight(&mut sheet, &board, still.traffic.highlighted);
        rows.table.draw_headings(&mut sheet.drawing, 0);
        draw_commit_lines(&mut sheet, &board, still);
        for y in board.walls.iter().map(|wall| wall.y as i32) {
            pixels::line(&mut sheet.drawing, (0, y), (self.width, y), WALL);
            sheet.explain(Symbol::Line(WALL), stage::NO_MESSAGE_PASSES);
        }
        self.draw_network_note(&mut sheet, still, bottom);
        for link in &rows.table.links {
            draw_link(&mut sheet.drawing, link, &rows.table, &board, half_cell);
        }
        draw_nodes(&mut sheet, rows, &still.roles(&self.order), &board, 0, self.gutter + NODE_WIDTH, half_cell);
        let flow = Flow::of(&board.gutter, &still.traffic);
        flights::draw(&mut sheet, &still.world, rows.work.as_ref(), &still.traffic, &board, &flow);

        // Move everything down to make room for the headings.
        let drawn = std::mem::take(&mut sheet.drawing);
        sheet.drawing.append_group(drawn, pixels::point((0, self.heading_height)));
        Sheet {
            width: self.width,
            height: self.heading_height + bottom + NOTE_GAP + LINE_HEIGHT * self.note_lines,
            ..sheet
        }
    }

    /// Draws the note on partitions and quorums below the rows, which end at y = `bottom`.
    fn draw_network_note(&self, sheet: &mut Sheet, still: &Still, bottom: i32) {
        let network = still.network_note(&self.order);
        for (index, line) in (0..).zip(BODY.wrap(&network, self.width)) {
            pixels::text(
                &mut sheet.drawing,
                (0, bottom + NOTE_GAP + LINE_HEIGHT * index + LINE_HEIGHT / 2),
                &line,
                BODY,
                Ink::Alarm,
            );
        }
        sheet.description += &format!("{network} ");
    }

    /// Shades the rows of the nodes that a beat is about, unless it is about all of them.
    fn highlight(&self, sheet: &mut Sheet, board: &Board, nodes: NodeSet) {
        if nodes.len() >= board.rows.len() {
            return;
        }
        let rows = board.rows.iter().chain(&board.second_twins);
        for row in rows.filter(|row| nodes.contains(row.node)) {
            let corner = (self.gutter - 2, row.area.y as i32 + 1);
            let height = row.area.height as i32 - 2;
            let size = (self.width - corner.0, height);
            pixels::rect(&mut sheet.drawing, corner, size, height / 2, Style::filled(Ink::Shade));
        }
    }
}

/// Returns the width available to the rows. Many rows need a taller slide, which at 16:9 is also wider.
fn available_width(order: &[(NodeId, usize)]) -> i32 {
    slide::WIDTH.max((order.len() as i32 * COMPACT_ROW_HEIGHT + TEXT_HEIGHT) * 16 / 9)
}

/// Draws a vertical line after the committed entries. `line.after` is the number of log columns to its left.
fn draw_commit_lines(sheet: &mut Sheet, board: &Board, still: &Still) {
    let Rows { table, logs, .. } = &still.rows;
    if !table.has_commit_lines {
        return;
    }
    // Skip a line before the first column if earlier entries are hidden: it would imply that they are committed.
    for line in board.commit_lines.iter().filter(|line| line.after > 0 || !logs.earlier) {
        let Some(index) = still.column_indices[table_column(logs, line.after.saturating_sub(1))] else { continue };
        let column = &table.columns[index];
        let x = if line.after == 0 { column.x - GAP / 2 } else { column.x + column.width + GAP / 2 };
        pixels::line(&mut sheet.drawing, (x, line.area.y as i32), (x, line.area.bottom() as i32), COMMIT_LINE);
        sheet.explain(Symbol::Bar(COMMIT_LINE), words::COMMIT_LINE);
    }
}

/// Draws the rows at the cursor for a single slide, once for each row height, the tallest first.
pub(crate) fn drafts(session: &Session, now_us: u64, columns: Option<u64>, viewer: Option<NodeId>) -> Vec<Sheet> {
    let series = Series::fitting(columns, |columns| vec![Still::of(session, now_us, columns, viewer, None)]);
    series.row_heights().map(|row| series.draw(&series.stills[0], row)).collect()
}
