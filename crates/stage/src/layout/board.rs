//! Lays out the static part of the stage (the main picture): a row for each node, the bands of labels between the rows,
//! and the legend.
//!
//! Rows are grouped by their *side* of a network partition. The *gutter* is the area to their left, in which messages
//! move. A Byzantine node runs two copies of the protocol, called twins or *faces*, and has a row for each.

use super::bands::{Bands, CommitLine, Note};
use super::clients::{ClientBox, Clients};
use super::commands::{self, StateBox};
use super::content::Content;
use super::gutter::Gutter;
use super::legend::Legend;
use super::progress::{self, ProgressMarks};
use super::row::Row;
use super::row_plan::RowPlan;
use super::scale::{self, Span};
use super::sizes::{Room, Sizes};
use super::work::WorkArea;
use super::{network, parked, ring, tray, twins};
use crate::detail::Topic;
use crate::evidence::Fact;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::sorting::CompactSort;
use consensus_views::geometry::Rect;
use consensus_views::protocols::logs::overview::Overview;

/// The width that message paths leave free for inboxes, px, and its limit as a fraction of the gutter.
const INBOX_RESERVE: f64 = 100.0;
const MAX_INBOX_RESERVE_SHARE: f64 = 0.35;

/// The layout of everything on the stage except the moving messages.
#[derive(Clone, Debug, PartialEq)]
pub struct Board {
    pub sizes: Sizes,
    /// The total height. It exceeds the available height if the rows cannot shrink further, and the page then scrolls.
    pub height: f64,
    /// The minimum, preferred and maximum total height.
    pub heights: [f64; 3],
    /// From top to bottom.
    pub rows: Vec<Row>,
    /// The row of each Byzantine node's second twin, which is below that of its first twin.
    pub second_twins: Vec<Row>,
    /// The frames that each enclose a twin and the nodes that hear it.
    pub audiences: Vec<Rect>,
    /// The walls between the sides of the network.
    pub walls: Vec<Rect>,
    pub commit_lines: Vec<CommitLine>,
    pub notes: Vec<Note>,
    pub progress: Vec<ProgressMarks>,
    /// The pending work of each node, if the protocol shows any.
    pub work: Vec<WorkArea>,
    /// The contents of each node's state machine, where shown.
    pub states: Vec<StateBox>,
    /// The client whose command the visitor follows.
    pub client: Option<ClientBox>,
    /// The clients of the workload.
    pub workload: Vec<ClientBox>,
    /// The node whose inbox is opened, and the area of its message list.
    pub tray: Option<(NodeId, Rect)>,
    /// The "≠" sign above the first conflicting entries.
    pub unequal: Option<Rect>,
    /// Always `None`: the description of a violated property goes below the rows.
    pub(crate) aside: Option<Rect>,
    /// The facts that do not fit beside their nodes, as sentences below the rows.
    pub footnotes: Vec<String>,
    pub legend: Legend,
    pub gutter: Gutter,
    /// The extent of each tile and each segment of stripes, from left to right.
    pub spans: Vec<Span>,
}

impl Board {
    /// Lays out `content` in the available space.
    pub fn of(content: &Content<'_>, available: Room) -> Board {
        let state_width = commands::state_column(content, available).map_or(0.0, |column| column.width);
        let room = Room { width: available.width - state_width, ..available };
        let groups = content.groups();
        let RowPlan { heights, row_height, top_margin, folding, ring } = if content.shows_network() {
            RowPlan::beside_ring(content, room, available)
        } else {
            RowPlan::in_column(content, room)
        };
        let content = &Content { folding, ring, ..*content };
        let mut bands = Bands::new(content, room);
        let sizes = Sizes::of(content, room, row_height);
        if content.shows_entries() {
            let no_stripes = Overview::default();
            let overview = content.overview.unwrap_or(&no_stripes);
            bands.spans = scale::spans(content, overview, &sizes, sizes.log_width(room));
        }

        let RowStack { mut rows, work, tray, bottom } =
            stack_rows(content, &groups, room, &sizes, &mut bands, top_margin);
        for row in &mut rows {
            row.parked = parked::tiles(content, (row.node, row.area.y), &bands.spans, &sizes, room);
        }
        let audiences = twins::frames(content, &rows, &sizes, room);
        let (mut rows, second_twins): (Vec<Row>, Vec<Row>) = rows.into_iter().partition(|row| row.twin == 0);

        // Record what the moving messages must avoid.
        let mut gutter = gutter_beside(content, &rows, &second_twins, &sizes, room, bottom);
        gutter.occupied.extend(bands.notes.iter().map(|note| note.area).chain(tray.map(|(_, area)| area)));
        gutter.countdowns = rows.iter().filter_map(|row| row.countdown.clone()).collect();
        gutter.occupied.extend(gutter.countdowns.iter().map(|countdown| countdown.area));
        if let Some((ring, links)) = ring.zip(content.links) {
            network::add(content, ring, links, &mut rows, &sizes, &mut gutter);
        }
        let tray = tray.or_else(|| tray::over_rows(content, &rows, available, bottom));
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
            progress: progress::marks(content, &rows, &bands.spans, &sizes),
            rows,
            second_twins,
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
    let opened = if content.ring.is_none() { tray::opened(content) } else { None };
    let mut slot = 0;
    let mut rows = Vec::new();
    let mut work = Vec::new();
    let mut tray = None;
    let mut y = top_margin;
    for (side, group) in groups.iter().enumerate() {
        let band_top = y;
        let first_row = rows.len();
        y += bands.height(side);
        for node in group {
            for twin in 0..content.slot_count(*node) {
                let pitch = sizes.row + sizes.below;
                if twin < content.row_count(*node) {
                    let mut row = Row::new(content, room, sizes, *node, twin, y);
                    if let Some(ring) = content.ring {
                        row.disc = ring.disc(slot, y + pitch / 2.0);
                    }
                    work.extend(WorkArea::of(content, &row, sizes, room));
                    rows.push(row);
                }
                slot += 1;
                y += pitch;
            }
            if opened == Some(*node) {
                tray = Some((*node, tray::between_rows(content, room, y)));
                y += tray::height(content, room);
            }
        }
        bands.place(side, band_top, &mut rows[first_row..], sizes);
    }
    RowStack { rows, work, tray, bottom: y }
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
    let inset = if content.ring.is_some() { ring::MARGIN } else { 0.0 };
    let mut by_node: Vec<&Row> = rows.iter().collect();
    by_node.compact_sort_by_key(|row| row.node);
    let (discs, inboxes): (_, Vec<_>) = by_node.iter().map(|row| (row.disc, &row.inbox)).unzip();
    let mut gutter = Gutter::new(Rect::new(0.0, 0.0, sizes.gutter - inset, height), room.font, discs, &inboxes);
    gutter.hides_kinds = !content.detail.shows(Topic::MessageNames);
    if let Some(twins) = content.twins {
        gutter.add_twins(twin_rows.iter().map(|row| (row.node, row.disc)), twins.audiences);
    }
    // If messages often wait in this run, reserve space even for empty inboxes, except during narration or a question.
    let is_free_play = !content.inboxes.is_narrating() && !content.inboxes.has_lesson_question();
    if content.inboxes.expected && is_free_play && !sizes.compact && !content.is_large_cluster() {
        let reserved = (INBOX_RESERVE * room.scale()).min(MAX_INBOX_RESERVE_SHARE * sizes.gutter);
        gutter.turn_limit = gutter.turn_limit.min(sizes.gutter - reserved);
    }
    gutter
}
