//! Divides the available space among the rows and their nodes, and decides what is folded away if they do not fit.

use super::bands::Bands;
use super::content::{Content, Folding};
use super::ring::Ring;
use super::sizes::{self, Room};
use super::{commands, tray};
use consensus_views::protocols::picture::Picture;

/// The maximum number of rows in a column for which details are folded away: five nodes, of which one is Byzantine.
const MAX_FITTED_ROWS: f64 = 6.0;
/// The maximum number of rows of a ring, on a wide and on a compact stage.
const MAX_RING_ROWS: usize = 10;
const MAX_COMPACT_RING_ROWS: usize = 7;
/// The limits of a ring's width on a wide stage, px.
const MIN_RING_WIDTH: f64 = 176.0;
const MAX_RING_WIDTH: f64 = 380.0;
/// The share of a wide stage's width that a ring needs for each row, so that its links clear the nodes.
const RING_SHARE_PER_ROW: f64 = 0.033;

/// The share of the width that a ring with waiting messages takes, and its limit in px.
const BY_HAND_SHARE: f64 = 0.54;
const MAX_BY_HAND_WIDTH: f64 = 700.0;

/// The vertical arrangement of the rows.
pub(super) struct RowPlan {
    /// The minimum, preferred and maximum total height.
    pub heights: [f64; 3],
    /// The height of a row, without the pending work below it.
    pub row_height: f64,
    pub top_margin: f64,
    pub folding: Folding,
    pub ring: Option<Ring>,
}

impl RowPlan {
    /// Plans the rows beside a ring. Their distance depends only on the available space and on the sides of the network,
    /// and what a row shows must fit into it. `room` is `available` without the column of states.
    pub(crate) fn beside_ring(content: &Content<'_>, room: Room, available: Room) -> RowPlan {
        let rows = content.slot_total() as f64;
        let sides = content.cluster.sides.len();
        let bands_height = |folding: Folding, sides: usize| {
            let content = Content { folding, ..*content };
            let bands = Bands::new(&content, available);
            (0..sides).map(|side| bands.height(side)).sum::<f64>()
        };
        let [min_pitch, preferred_pitch, max_pitch] = sizes::ring_row_heights(content, available);
        let pitch_beside = |bands_height: f64| ((available.height - bands_height) / rows).floor();

        // There is always space for one wall, so that a partition changes neither the total height nor the nodes' size.
        let divided = bands_height(Folding::Nothing, 2);
        let heights = [
            bands_height(Folding::SideLabels, sides.max(2)) + rows * min_pitch,
            divided + rows * preferred_pitch,
            divided + rows * max_pitch,
        ];
        let smallest_pitch = pitch_beside(divided).clamp(min_pitch, max_pitch);
        let ring = arrange_nodes(content, available, smallest_pitch);

        let labelled_pitch = pitch_beside(bands_height(Folding::Nothing, sides));
        let has_side_labels = sides == 1 || labelled_pitch >= min_pitch.max(ring.node);
        let pitch =
            if has_side_labels { labelled_pitch } else { pitch_beside(bands_height(Folding::SideLabels, sides)) };
        let pitch = pitch.clamp(min_pitch, max_pitch);
        let folding = if !has_side_labels {
            Folding::SideLabels
        } else if pitch < sizes::height_with_work(content, room) {
            Folding::Work
        } else {
            Folding::Nothing
        };
        let row_height = pitch - sizes::work_below(&Content { folding, ..*content }, room);
        RowPlan { heights: heights.map(f64::ceil), row_height, top_margin: 0.0, folding, ring: Some(ring) }
    }

    /// Plans the rows of a column with curved paths. They share the height that the other parts leave.
    pub(crate) fn in_column(content: &Content<'_>, room: Room) -> RowPlan {
        let rows = content.slot_total() as f64;
        let heights_with = |folding: Folding| {
            let content = &Content { folding, ..*content };
            let fixed = FixedHeights::of(content, room, rows);
            sizes::row_heights(content, room).map(|row| (fixed.total + rows * row).ceil())
        };
        let mut heights = heights_with(Folding::Nothing);
        let mut folding = Folding::Nothing;
        // Folding would not make a larger cluster fit.
        if content.fits_window && rows <= MAX_FITTED_ROWS {
            let fits = |folding: &Folding| heights_with(*folding)[0] <= room.height;
            folding = [Folding::Nothing, Folding::Work].into_iter().find(fits).unwrap_or(Folding::SideLabels);
            heights[0] = heights_with(Folding::SideLabels)[0];
        }
        let content = &Content { folding, ..*content };
        let FixedHeights { top_margin, total } = FixedHeights::of(content, room, rows);
        let [min_row, _, max_row] = sizes::row_heights(content, room);
        let row_height = ((room.height - total) / rows).clamp(min_row, max_row).floor();
        RowPlan { heights, row_height, top_margin, folding, ring: None }
    }
}

/// Returns a ring for rows that are at least `row_height` apart, or a column if none fits. Nothing here may depend on
/// what happens in the run, or the nodes would move.
fn arrange_nodes(content: &Content<'_>, room: Room, row_height: f64) -> Ring {
    let view = room.without_panel();
    let rows = content.slot_total();
    let has_clients =
        content.shows_logs() && !view.is_compact() && !content.is_large_cluster() && !content.detail.is_lane();
    let mut width = ring_width(content, view);
    let mut left = if has_clients { sizes::clients_width(width, view) } else { 0.0 };
    if has_clients && content.links.is_some_and(|links| links.needs_room) {
        // The cards take the space of the workload's clients, and what the logs can spare.
        let right = (BY_HAND_SHARE * room.width).min(MAX_BY_HAND_WIDTH * view.scale()).max(left + width);
        left = sizes::COMPACT_CLIENTS_WIDTH * view.scale();
        width = (right - left).floor();
    }
    let column = Ring::column([left, left + width], rows, sizes::node_size(content, view, row_height), view.font);

    let max_rows = if view.is_compact() { MAX_COMPACT_RING_ROWS } else { MAX_RING_ROWS };
    if rows > max_rows || content.is_large_cluster() {
        return column;
    }
    column.spread(row_height).unwrap_or(column)
}

/// Returns the width for the nodes and their links: as much as the picture beside them can spare.
fn ring_width(content: &Content<'_>, view: Room) -> f64 {
    let (compact_share, wide_share) = match content.picture {
        _ if content.detail.is_lane() => (0.34, 0.2),
        Picture::Lists | Picture::Orders(_) => (0.45, 0.3),
        Picture::Attempts(_) if content.links.is_some_and(|links| links.needs_room) => (0.4, 0.33),
        Picture::Attempts(_) => (0.4, 0.27),
        Picture::Votes(_) => (0.32, 0.22),
        Picture::Knowledge(_) => (0.27, 0.2),
    };
    if view.is_compact() {
        return (compact_share * view.width).floor();
    }
    let rows = if content.is_large_cluster() { 0 } else { content.cluster.nodes.len() };
    let share = (RING_SHARE_PER_ROW * rows as f64).max(wide_share);
    (share * view.width).clamp(MIN_RING_WIDTH * view.scale(), MAX_RING_WIDTH * view.scale()).floor()
}

/// The heights of a column that do not depend on the height of a row.
struct FixedHeights {
    top_margin: f64,
    total: f64,
}

impl FixedHeights {
    fn of(content: &Content<'_>, room: Room, rows: f64) -> FixedHeights {
        let bands = Bands::new(content, room);
        // The heading of the state column needs one line above the first row.
        let has_states = commands::state_column(content, room).is_some();
        let top_margin = if has_states { (room.line_height() - bands.height(0)).max(0.0) } else { 0.0 };
        let all_bands: f64 = (0..content.cluster.sides.len()).map(|side| bands.height(side)).sum();
        let total = top_margin + all_bands + tray::height(content, room) + rows * sizes::work_below(content, room);
        FixedHeights { top_margin, total }
    }
}
