//! Lays out the static part of the stage (the main picture): a row for each node, the bands of labels between the rows,
//! and the legend.
//!
//! Rows are grouped by their *side* of a network partition. The *gutter* is the area to their left, in which messages
//! move. A Byzantine node runs two copies of the protocol, called twins or *faces*, and has a row for each.

use super::bands::{Bands, CommitLine, Note};
use super::clients::{ClientBox, Clients};
use super::commands::{self, StateBox};
use super::content::{Content, Folding};
use super::gutter::Gutter;
use super::legend::Legend;
use super::row::Row;
use super::scale::{self, Span};
use super::sizes::{self, Room, Sizes};
use super::twins;
use super::work::WorkArea;
use crate::detail::Topic;
use crate::evidence::Fact;
use consensus_engine::internal::CompactSort;
use consensus_engine::protocol::NodeId;
use consensus_views::geometry::Rect;
use consensus_views::protocols::logs::overview::Overview;

/// The height of one message in the tray (the list of an opened inbox), on a wide and on a compact stage, px.
const TRAY_ITEM_HEIGHT: f64 = 54.0;
const COMPACT_TRAY_ITEM_HEIGHT: f64 = 92.0;
/// The number of messages that the tray shows without scrolling.
const VISIBLE_TRAY_ITEMS: f64 = 3.5;
/// The height that the tray needs in addition to its messages, and the part of it that is a gap below the tray, px.
const TRAY_SPACING: f64 = 18.0;
const TRAY_GAP: f64 = 6.0;
const MAX_TRAY_WIDTH: f64 = 900.0;
/// The maximum number of rows for which details are folded away: five nodes, of which one is Byzantine.
const MAX_FITTED_ROWS: f64 = 6.0;
/// The width that message paths leave free for inboxes, px, and its limit as a fraction of the gutter.
const INBOX_RESERVE: f64 = 100.0;
const MAX_INBOX_RESERVE_SHARE: f64 = 0.35;

/// The layout of everything on the stage except the moving messages.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Board {
    pub sizes: Sizes,
    /// The total height. It exceeds the available height if the rows cannot shrink further, and the page then scrolls.
    pub height: f64,
    /// The minimum, preferred and maximum total height.
    pub heights: [f64; 3],
    /// From top to bottom.
    pub rows: Vec<Row>,
    /// The row of each Byzantine node's second twin, which is below that of its first twin.
    pub second_faces: Vec<Row>,
    /// The frames that each enclose a twin and the nodes that hear it.
    pub audiences: Vec<Rect>,
    /// The walls between the sides of the network.
    pub walls: Vec<Rect>,
    pub commit_lines: Vec<CommitLine>,
    pub notes: Vec<Note>,
    /// The pending work of each node, if the protocol shows any.
    pub work: Vec<WorkArea>,
    /// The contents of each node's state machine, where shown.
    pub states: Vec<StateBox>,
    /// The client whose command the visitor follows.
    pub client: Option<ClientBox>,
    /// The clients of the workload.
    pub workload: Vec<ClientBox>,
    /// The node whose inbox is opened, and the area of its message list below its row.
    pub tray: Option<(NodeId, Rect)>,
    /// The "≠" sign above the first conflicting entries.
    pub unequal: Option<Rect>,
    /// Always `None`: the description of a violated property goes below the rows.
    pub aside: Option<Rect>,
    /// The facts that do not fit beside their nodes, as sentences below the rows.
    pub footnotes: Vec<String>,
    pub legend: Legend,
    pub gutter: Gutter,
    /// The extent of each tile and each segment of stripes, from left to right.
    #[doc(hidden)]
    pub spans: Vec<Span>,
}

impl Board {
    /// Lays out `content` in the available space.
    pub fn of(content: &Content<'_>, available: Room) -> Board {
        let state_width = commands::state_column(content, available).map_or(0.0, |column| column.width);
        let room = Room { width: available.width - state_width, ..available };
        let groups = content.groups();
        let row_count = groups.iter().flatten().map(|node| content.row_count(*node)).sum::<usize>() as f64;
        let heights_with = |folding: Folding| {
            let content = &Content { folding, ..*content };
            let fixed = FixedHeights::of(content, room, groups.len(), row_count);
            sizes::row_heights(content, room).map(|row| (fixed.total + row_count * row).ceil())
        };
        let mut heights = heights_with(Folding::Nothing);
        let mut folding = Folding::Nothing;
        // Folding would not make a larger cluster fit.
        if content.fits_window && row_count <= MAX_FITTED_ROWS {
            let fits = |folding: &Folding| heights_with(*folding)[0] <= room.height;
            folding = [Folding::Nothing, Folding::Work].into_iter().find(fits).unwrap_or(Folding::SideLabels);
            heights[0] = heights_with(Folding::SideLabels)[0];
        }
        let content = &Content { folding, ..*content };
        let mut bands = Bands::new(content, room);

        // The rows share the height that the other parts leave.
        let FixedHeights { top_margin, total: fixed_height } = FixedHeights::of(content, room, groups.len(), row_count);
        let [min_row, _, max_row] = sizes::row_heights(content, room);
        let row_height = ((room.height - fixed_height) / row_count).clamp(min_row, max_row).floor();
        let sizes = Sizes::of(content, room, row_height);
        if content.shows_entries() {
            let no_stripes = Overview::default();
            let overview = content.overview.unwrap_or(&no_stripes);
            bands.spans = scale::spans(&content.logs.columns, overview, &sizes, sizes.log_width(room));
        }

        let RowStack { rows, work, tray, bottom } = stack_rows(content, &groups, room, &sizes, &mut bands, top_margin);
        let audiences = twins::frames(content, &rows, &sizes, room);
        let (rows, second_faces): (Vec<Row>, Vec<Row>) = rows.into_iter().partition(|row| row.face == 0);

        // Record what the moving messages must avoid.
        let mut gutter = gutter_beside(content, &rows, &second_faces, &sizes, room, bottom);
        gutter.occupied.extend(bands.notes.iter().map(|note| note.area).chain(tray.map(|(_, area)| area)));
        gutter.countdowns = rows.iter().filter_map(|row| row.countdown.clone()).collect();
        gutter.occupied.extend(gutter.countdowns.iter().map(|countdown| countdown.area));
        let Clients { followed: client, workload, heading } = Clients::place(content, &rows, &sizes, room, &mut gutter);
        bands.notes.extend(heading);
        let (states, title) = commands::states(content, &rows, &sizes, available);
        bands.notes.extend(title);
        gutter.walls = bands.walls.iter().map(|wall| wall.middle().y).collect();

        let legend = Legend::of(content, &rows, available);
        // Footnotes take their height from the rows, which is not worth it for facts that come and go in an election.
        let is_noted = |fact: &Fact| {
            !content.fits_window || !matches!(fact, Fact::Epoch(_) | Fact::Vote(_) | Fact::Timeout { .. })
        };
        let footnote = |row: &Row| {
            content.evidence?.footnote(row.node, &Vec::from_iter(row.unplaced.iter().copied().filter(is_noted)))
        };
        let footnotes = rows.iter().filter_map(footnote).collect();
        Board {
            sizes,
            height: bottom,
            heights,
            rows,
            second_faces,
            audiences,
            walls: bands.walls,
            commit_lines: bands.commit_lines,
            notes: bands.notes,
            work,
            states,
            client,
            workload,
            tray,
            unequal: bands.unequal,
            aside: None,
            footnotes,
            legend,
            gutter,
            spans: bands.spans,
        }
    }
}

/// The heights that do not depend on the height of a row.
struct FixedHeights {
    top_margin: f64,
    total: f64,
}

impl FixedHeights {
    fn of(content: &Content<'_>, room: Room, sides: usize, row_count: f64) -> FixedHeights {
        let bands = Bands::new(content, room);
        // The heading of the state column needs one line above the first row.
        let has_states = commands::state_column(content, room).is_some();
        let top_margin = if has_states { (room.line_height() - bands.height(0)).max(0.0) } else { 0.0 };
        let tray = opened_inbox(content).map_or(0.0, |node| tray_height(content.inboxes.of(node).count(), room));
        let all_bands: f64 = (0..sides).map(|side| bands.height(side)).sum();
        FixedHeights { top_margin, total: top_margin + all_bands + tray + row_count * sizes::work_below(content, room) }
    }
}

/// The rows and the parts between them, at their final coordinates.
struct RowStack {
    rows: Vec<Row>,
    work: Vec<WorkArea>,
    tray: Option<(NodeId, Rect)>,
    bottom: f64,
}

/// Stacks the sides from top to bottom: first a side's band, then its rows. `groups` holds the nodes of each side.
fn stack_rows(
    content: &Content<'_>,
    groups: &[Vec<NodeId>],
    room: Room,
    sizes: &Sizes,
    bands: &mut Bands<'_>,
    top_margin: f64,
) -> RowStack {
    let opened = opened_inbox(content);
    let mut rows = Vec::new();
    let mut work = Vec::new();
    let mut tray = None;
    let mut y = top_margin;
    for (side, group) in groups.iter().enumerate() {
        let band_top = y;
        let first_row = rows.len();
        y += bands.height(side);
        for node in group {
            for face in 0..content.row_count(*node) {
                let row = Row::new(content, room, sizes, *node, face, y);
                work.extend(WorkArea::of(content, &row, sizes, room));
                rows.push(row);
                y += sizes.row + sizes.below;
            }
            if opened == Some(*node) {
                let height = tray_height(content.inboxes.of(*node).count(), room);
                let width = room.width.min(MAX_TRAY_WIDTH * room.scale());
                tray = Some((*node, Rect::new(0.0, y, width, height - TRAY_GAP)));
                y += height;
            }
        }
        bands.place(side, band_top, &mut rows[first_row..], sizes);
    }
    RowStack { rows, work, tray, bottom: y }
}

/// Returns the node whose inbox the user has opened, unless that inbox is empty.
fn opened_inbox(content: &Content<'_>) -> Option<NodeId> {
    content.opened.filter(|node| content.inboxes.of(*node).next().is_some())
}

/// Returns the gutter to the left of the rows, whose total height is `height`.
fn gutter_beside(
    content: &Content<'_>,
    rows: &[Row],
    twin_rows: &[Row],
    sizes: &Sizes,
    room: Room,
    height: f64,
) -> Gutter {
    let mut by_node: Vec<&Row> = rows.iter().collect();
    by_node.compact_sort_by_key(|row| row.node);
    let (discs, inboxes): (_, Vec<_>) = by_node.iter().map(|row| (row.disc, &row.inbox)).unzip();
    let mut gutter = Gutter::new(Rect::new(0.0, 0.0, sizes.gutter, height), room.font, discs, &inboxes);
    gutter.hides_kinds = !content.detail.shows(Topic::MessageNames);
    if let Some(faces) = content.faces {
        gutter.add_twins(twin_rows.iter().map(|row| (row.node, row.disc)), faces.audiences);
    }
    // If messages often wait in this run, reserve space even for empty inboxes, except during narration or a question.
    let is_free_play = !content.inboxes.is_narrating() && !content.inboxes.has_lesson_question();
    if content.inboxes.expected && is_free_play && !sizes.compact && !content.is_large_cluster() {
        let reserved = (INBOX_RESERVE * room.scale()).min(MAX_INBOX_RESERVE_SHARE * sizes.gutter);
        gutter.turn_limit = gutter.turn_limit.min(sizes.gutter - reserved);
    }
    gutter
}

fn tray_height(messages: usize, room: Room) -> f64 {
    let item_height = if room.is_compact() { COMPACT_TRAY_ITEM_HEIGHT } else { TRAY_ITEM_HEIGHT };
    ((messages as f64).min(VISIBLE_TRAY_ITEMS) * item_height * room.scale() + TRAY_SPACING).round()
}
