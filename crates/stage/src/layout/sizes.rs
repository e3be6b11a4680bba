//! Computes the responsive dimensions of the stage, the main picture with one row per node.
//!
//! From left to right, a row has the *gutter* (the area for messages), the node, its role, its *list* (the log, with
//! one cell per entry), and in some protocols its pending *work*. No width depends on the height, so the columns do not
//! move when the text above the stage gains a line.
//!
//! The sizes depend on what the rows show, the [`Picture`]: logs (`Lists`), the delivery order of a broadcast
//! (`Orders`), the ballots of Paxos (`Attempts`), or the rounds of FloodSet (`Knowledge`) or Ben-Or (`Votes`). There
//! are three layouts: ordinary, *compact* for narrow screens, and *dense* for large clusters.

use super::content::Content;
use crate::detail::Detail;
use crate::log_labels::TagForm;
use consensus_views::protocols::picture::Picture;
use consensus_views::text;

/// The default size of the page's small font, px. The lengths below apply to this size, and scale with the font.
const BASE_FONT: f64 = 13.5;
/// The width below which a role has no column of its own.
const COMPACT_BREAKPOINT: f64 = 540.0;
/// The width below which cells are smaller, and the one above which a few nodes get larger cells and cards.
const NARROW_BREAKPOINT: f64 = 820.0;
const WIDE_BREAKPOINT: f64 = 1100.0;
/// The width below which pending work moves under the log, and the work's maximum width when it is beside the log.
const WORK_BELOW_BREAKPOINT: f64 = 860.0;
const MAX_WORK_WIDTH: f64 = 360.0;
/// The minimum width of the gutter, normally and when the inboxes are the focus.
pub(super) const MIN_GUTTER: f64 = 52.0;
const MIN_INBOX_GUTTER: f64 = 74.0;
/// The width of the clients, normally and on a compact stage.
const CLIENTS_WIDTH: f64 = 104.0;
pub(super) const COMPACT_CLIENTS_WIDTH: f64 = 38.0;
/// The width of the gutter below which the clients are compact.
const COMPACT_CLIENTS_BREAKPOINT: f64 = 300.0;
/// The width of a role's column.
const ROLE_WIDTH: f64 = 118.0;
/// The width below which the gutter and the roles shrink to make space for Paxos ballots, and the roles' width then.
const BALLOTS_BREAKPOINT: f64 = 740.0;
const NARROW_ROLE_WIDTH: f64 = 102.0;
/// The heights of an ordinary row.
const MAX_ROW_HEIGHT: f64 = 128.0;
const MIN_ROW_HEIGHT: f64 = 38.0;
const PREFERRED_ROW_HEIGHT: f64 = 56.0;
/// The heights of a compact row, in which the role is above the log. It needs more if the log shows indexes.
const MAX_COMPACT_ROW_HEIGHT: f64 = 84.0;
const MIN_COMPACT_ROW_HEIGHT: f64 = 48.0;
const MIN_INDEXED_ROW_HEIGHT: f64 = 58.0;
/// The height to which a row shrinks before the stage outgrows its window, with a role above its log or
/// buttons in its inbox, and without them.
const MIN_FITTED_TALL_ROW_HEIGHT: f64 = 36.0;
const MIN_FITTED_ROW_HEIGHT: f64 = 28.0;
/// The minimum height of such a row beside a ring. Nine of them fit on a phone.
const MIN_RING_TALL_ROW_HEIGHT: f64 = 34.0;
/// The size of a cell in a lane, the width of its column on a shared scale, and the maximum height of its row.
const LANE_CELL: f64 = 34.0;
const LANE_COLUMN: f64 = 48.0;
const COMPACT_LANE_COLUMN: f64 = 42.0;
const MAX_LANE_ROW_HEIGHT: f64 = 56.0;
/// The width below which a side panel can make the stage compact.
const PANEL_BREAKPOINT: f64 = 1000.0;
/// The width of the node's name at the start of its role, as a multiple of the font size.
const ROW_NAME_EM: f64 = 2.0;
/// The row height from which inbox cards on a wide stage use a larger font, and the size of that font, px.
const LARGE_CARD_ROW_HEIGHT: f64 = 84.0;
const LARGE_CARD_FONT: f64 = 16.0;
/// The minimum vertical gap between the nodes or cells of adjacent rows, px.
const ROW_GAP: f64 = 4.0;
/// The dimensions of the dense layout for large clusters, px.
const DENSE_NODE_WIDTH: f64 = 22.0;
const DENSE_COLUMN_WIDTH: f64 = 38.0;
const DENSE_MIN_ROW_HEIGHT: f64 = 16.0;
const DENSE_PREFERRED_ROW_HEIGHT: f64 = 18.0;
/// The minimum width of a log column if space is short, px.
const MIN_NARROW_COLUMN: f64 = 28.0;
/// The width of a column in the pictures of single-value consensus.
const PICTURE_COLUMN: f64 = 45.0;
/// The height that a cell needs to show a term above a name, as a multiple of the font size.
const TWO_LINE_CELL_HEIGHT: f64 = 2.0;
/// The gap between two log columns is normally proportional to the cells. It is fixed if space is short, px.
const CELL_TO_GAP_RATIO: f64 = 6.5;
const NARROW_COLUMN_GAP: f64 = 4.0;
/// The space for a commit line after the last column, px.
const COMMIT_LINE_SPACE: f64 = 4.0;
/// The font size of a command's name, as a fraction of its cell's size.
const NAME_SHARE: f64 = 0.31;
/// The minimum size of a button on a touch screen, px.
pub(super) const MIN_TOUCH_TARGET: f64 = 44.0;
/// The size to which the font of a name shrinks before the name is cut off, px.
const MIN_NAME_FONT: f64 = 11.0;
/// The vertical padding of a chip and of a quorum tally, px.
const CHIP_PADDING: f64 = 6.0;
const TALLY_PADDING: f64 = 4.0;
/// Heights as multiples of the font size.
const MIN_ROW_EM: f64 = 1.6;
const DENSE_MAX_ROW_EM: f64 = 2.0;
const ROLE_HEADER_EM: f64 = 1.1;
/// The gap between the cells of adjacent rows, as a fraction of the row height.
const ROW_GAP_SHARE: f64 = 0.14;
/// The gap between a node and its log if the role has no column, px.
const COMPACT_LOG_INDENT: f64 = 6.0;
/// The horizontal padding of the name and the term in a cell, px.
const NAME_PADDING: f64 = 6.0;
const MIN_NAME_PADDING: f64 = 4.0;
const TERM_PADDING: f64 = 4.0;
/// The maximum factor by which a large font widens `PICTURE_COLUMN`.
const MAX_PICTURE_SCALE: f64 = 1.3;

/// The space that is available for the rows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Room {
    pub width: f64,
    pub height: f64,
    /// The size of the smallest font.
    pub font: f64,
    /// The width that an open side panel has taken. The nodes are placed as if it were closed.
    pub panel: f64,
}

impl Room {
    pub fn new(width: f64, height: f64, font: f64) -> Room {
        Room { width, height, font, panel: 0.0 }
    }

    /// Returns the space that there is while no side panel is open.
    pub(super) fn without_panel(self) -> Room {
        Room { width: self.width + self.panel, panel: 0.0, ..self }
    }

    /// Returns the factor by which the font is larger than usual.
    pub(super) fn scale(self) -> f64 {
        self.font / BASE_FONT
    }

    /// Returns the height of a line of text.
    pub(super) fn line_height(self) -> f64 {
        (text::LINE * self.font).ceil()
    }

    /// Returns the height of a chip, which shows one item of pending work.
    pub(super) fn chip_height(self) -> f64 {
        self.line_height() + CHIP_PADDING
    }

    /// Returns the height of a quorum tally.
    pub(super) fn tally_height(self) -> f64 {
        self.line_height() + TALLY_PADDING
    }

    pub(super) fn is_compact(self) -> bool {
        self.width < COMPACT_BREAKPOINT * self.scale()
    }

    fn is_work_below(self) -> bool {
        self.width < WORK_BELOW_BREAKPOINT * self.scale()
    }
}

/// Where a node's pending work is drawn.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum WorkLocation {
    /// At the right end of its row.
    End,
    /// Below its row.
    Below,
    /// Instead of its role, because a picture of rounds needs the rest of the row.
    Role,
}

impl WorkLocation {
    /// Returns the location, or `None` if the stage shows no pending work.
    pub(super) fn of(content: &Content<'_>, room: Room) -> Option<WorkLocation> {
        content.open_work()?;
        let has_rounds = matches!(content.picture, Picture::Knowledge(_) | Picture::Votes(_));
        Some(match has_rounds {
            true if !room.is_compact() => WorkLocation::Role,
            false if !room.is_work_below() => WorkLocation::End,
            _ => WorkLocation::Below,
        })
    }
}

/// The sizes that all rows share.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Sizes {
    /// Whether the stage is so narrow that each role is drawn above its log.
    pub compact: bool,
    /// Whether there are so many nodes that cells are stripes without names.
    pub many: bool,
    /// The width of the area for messages.
    pub gutter: f64,
    /// The width of the nodes' column.
    pub slot: f64,
    /// The width of the roles' column.
    pub role: f64,
    /// The width of the name with which a row repeats its node's, or 0.
    pub row_name: f64,
    /// The width of the pending work at the right end of a row, and its font size.
    pub work: f64,
    pub work_font: f64,
    /// The height of the pending work if it is below the row, otherwise 0.
    pub below: f64,
    /// The width of a log column, and of one with a long name.
    pub column: f64,
    pub wide_column: f64,
    /// The gap between two log columns.
    pub gap: f64,
    /// Always 0, because stripes take the place of the indexes that have no column.
    pub(crate) skip: f64,
    /// The number of log columns that fit.
    pub columns: u64,
    /// The height of a row.
    pub row: f64,
    /// The height of the role if it is above the log, otherwise 0.
    pub head: f64,
    /// The diameter of a node.
    pub node: f64,
    /// The height of a log cell.
    pub cell: f64,
    /// The size of the font of a command's name.
    pub name: f64,
    /// The size of the font on the cards of the inboxes.
    pub card: f64,
    /// Whether a cell's term is beside its name. It is above the name if the cell has a line to spare.
    pub term_beside: bool,
    /// Whether a cell's term is abbreviated, as in "t2".
    pub(super) has_short_terms: bool,
    /// The width that the workload's clients take at the left edge of the gutter.
    pub(super) clients: f64,
}

/// Returns the minimum, preferred and maximum height of a row.
pub(super) fn row_heights(content: &Content<'_>, room: Room) -> [f64; 3] {
    if content.is_large_cluster() {
        return [DENSE_MIN_ROW_HEIGHT, DENSE_PREFERRED_ROW_HEIGHT, DENSE_MAX_ROW_EM * room.font];
    }
    let has_header = role_header_height(content, room) > 0.0;
    // A long name needs a cell of two lines.
    let min_height = if content.fits_window && !(has_header && content.has_long_names()) {
        let is_tall = has_header || content.inboxes.by_hand;
        room.scale() * if is_tall { MIN_FITTED_TALL_ROW_HEIGHT } else { MIN_FITTED_ROW_HEIGHT }
    } else if has_header {
        let height = if content.has_tall_entries() { MIN_INDEXED_ROW_HEIGHT } else { MIN_COMPACT_ROW_HEIGHT };
        room.scale() * height
    } else if room.is_compact() || content.inboxes.by_hand {
        MIN_TOUCH_TARGET + ROW_GAP
    } else {
        (MIN_ROW_EM * room.font).max(MIN_ROW_HEIGHT)
    };
    let min_height = match WorkLocation::of(content, room) {
        Some(WorkLocation::End) => min_height.max(work_height(content, room)),
        Some(WorkLocation::Role) => min_height.max(room.line_height() + room.tally_height()),
        Some(WorkLocation::Below) | None => min_height,
    };
    let max_height = if room.is_compact() { MAX_COMPACT_ROW_HEIGHT } else { MAX_ROW_HEIGHT };
    [min_height, min_height.max(PREFERRED_ROW_HEIGHT * room.scale()), max_height * room.scale()]
}

/// Returns the minimum, preferred and maximum distance between the rows beside a ring. These do not depend on what the
/// rows show at the moment.
pub(super) fn ring_row_heights(content: &Content<'_>, room: Room) -> [f64; 3] {
    let view = room.without_panel();
    if content.is_large_cluster() {
        return row_heights(content, view);
    }
    if content.detail.is_lane() {
        return [MIN_FITTED_ROW_HEIGHT, MIN_ROW_HEIGHT, view.scale() * MAX_LANE_ROW_HEIGHT];
    }
    let mut min_height = min_ring_row_height(view);
    // A page that may scroll reserves space for the pending work. A projector, which has larger text, cannot spare it.
    if !content.fits_window && view.scale() <= 1.0 {
        min_height = min_height.max(height_with_work(content, view));
    }
    let max_height = view.scale() * MAX_ROW_HEIGHT;
    [min_height, min_height.max(PREFERRED_ROW_HEIGHT * view.scale()), max_height.max(min_height)]
}

fn min_ring_row_height(room: Room) -> f64 {
    let may_be_compact = room.without_panel().width < PANEL_BREAKPOINT * room.scale() && room.scale() == 1.0;
    let is_tall = may_be_compact || room.is_compact();
    (room.scale() * if is_tall { MIN_RING_TALL_ROW_HEIGHT } else { MIN_FITTED_ROW_HEIGHT }).ceil()
}

/// Returns the distance between the rows beside a ring at which their pending work fits, whether or not it is shown.
pub(super) fn height_with_work(content: &Content<'_>, room: Room) -> f64 {
    let content = &Content { detail: Detail::ALL, ..*content };
    match WorkLocation::of(content, room) {
        Some(WorkLocation::End) => work_height(content, room),
        Some(WorkLocation::Role) => room.line_height() + room.tally_height(),
        Some(WorkLocation::Below) if content.is_large_cluster() => 0.0,
        Some(WorkLocation::Below) => min_ring_row_height(room) + work_height(content, room),
        None => 0.0,
    }
}

/// Returns the diameter of a node in a row of this height.
pub(super) fn node_size(content: &Content<'_>, room: Room, row_height: f64) -> f64 {
    let gap = if content.is_large_cluster() { 1.0 } else { ROW_GAP };
    node_column_width(content, room).min(row_height - gap).floor()
}

/// Returns the height that a node's pending work needs. In a large cluster this is 0, because the work is only a note
/// beside the log.
fn work_height(content: &Content<'_>, room: Room) -> f64 {
    let Some(work) = content.open_work() else { return 0.0 };
    if content.is_large_cluster() {
        0.0
    } else if work.has_chips {
        room.tally_height() + room.chip_height()
    } else {
        room.tally_height()
    }
}

/// Returns the height that pending work adds below each row.
pub(super) fn work_below(content: &Content<'_>, room: Room) -> f64 {
    if WorkLocation::of(content, room) == Some(WorkLocation::Below) { work_height(content, room) } else { 0.0 }
}

/// Returns the height of the role if it is drawn above the log, otherwise 0.
fn role_header_height(content: &Content<'_>, room: Room) -> f64 {
    let shown = content.shows_entries()
        && room.is_compact()
        && !content.shows_spacetime_diagram()
        && !content.detail.is_lane()
        && !content.is_large_cluster();
    if shown { (ROLE_HEADER_EM * room.font).ceil() } else { 0.0 }
}

/// Returns whether the ballots of Paxos would be cramped beside a gutter and roles of the usual widths.
fn are_ballots_cramped(content: &Content<'_>, room: Room) -> bool {
    matches!(content.picture, Picture::Attempts(_)) && room.width < BALLOTS_BREAKPOINT * room.scale()
}

/// Returns the width of the area for messages. It grows when the user must read or click the messages, as far as the
/// picture beside it can spare the space.
fn gutter_width(content: &Content<'_>, room: Room) -> f64 {
    let width = room.width;
    let scale = room.scale();
    let inboxes = content.inboxes;
    if content.shows_spacetime_diagram() {
        // The space–time diagram fills the gutter, and leaves only enough width for the nodes and a few entries.
        let reserved_width = if room.is_compact() {
            50.0
        } else if room.is_work_below() {
            300.0
        } else {
            400.0
        };
        return width - scale * reserved_width;
    }
    // The gutter's fraction of the width: in normal playback, in a narrated step, and when the inboxes are the focus.
    let is_compact = room.is_compact();
    let [in_free_play, in_beat, for_inboxes] = match content.picture {
        Picture::Lists if is_compact => [0.19, 0.36, 0.36],
        Picture::Orders(_) if is_compact => [0.19, 0.36, 0.48],
        Picture::Attempts(_) if is_compact => [0.19, 0.26, 0.34],
        Picture::Votes(_) if is_compact => [0.19, 0.22, 0.22],
        Picture::Knowledge(_) if is_compact => [0.14, 0.14, 0.21],
        Picture::Lists => [0.26, 0.26, 0.42],
        Picture::Orders(_) => [0.26, 0.26, 0.38],
        Picture::Attempts(_) if are_ballots_cramped(content, room) => [0.19, 0.22, 0.29],
        Picture::Attempts(_) => [0.29, 0.29, 0.29],
        Picture::Votes(_) => [0.21, 0.21, 0.29],
        Picture::Knowledge(_) => [0.17, 0.17, 0.24],
    };
    if inboxes.by_hand || (inboxes.has_lesson_question() && room.is_compact()) {
        (for_inboxes * width).max(MIN_INBOX_GUTTER * scale)
    } else {
        let has_clients = !content.workload(room.is_compact()).is_empty() && !content.has_long_names();
        let needs_more_space = inboxes.is_narrating() || has_clients || inboxes.expected;
        let share = if needs_more_space { in_beat } else { in_free_play };
        (width * share).max(MIN_GUTTER * scale)
    }
}

/// Returns the width that a client needs in a gutter of this width.
pub(super) fn clients_width(gutter: f64, room: Room) -> f64 {
    room.scale()
        * if gutter < COMPACT_CLIENTS_BREAKPOINT * room.scale() { COMPACT_CLIENTS_WIDTH } else { CLIENTS_WIDTH }
}

/// Returns the widths of the widest term on a cell with its padding, in each form of its tag.
fn term_widths(content: &Content<'_>, room: Room) -> [f64; 3] {
    match content.labels {
        Some(labels) if content.shows_terms() => [TagForm::Full, TagForm::Short, TagForm::EpochOnly]
            .map(|form| text::regular(room.font).width(&labels.widest_tag(form)) + TERM_PADDING),
        _ => [0.0; 3],
    }
}

/// Returns the width of the nodes' column. Except in a large cluster, a node is slightly larger than a full-size cell.
fn node_column_width(content: &Content<'_>, room: Room) -> f64 {
    if content.is_large_cluster() {
        return DENSE_NODE_WIDTH;
    }
    let node_to_cell_ratio = if room.is_compact() { 1.12 } else { 1.17 };
    (full_cell_size(content, room) * node_to_cell_ratio).round()
}

/// Returns the width of the roles' column, which is only an indent in the compact layout.
fn role_column_width(content: &Content<'_>, room: Room) -> f64 {
    if room.is_compact() {
        return COMPACT_LOG_INDENT;
    }
    let base_width = if are_ballots_cramped(content, room) { NARROW_ROLE_WIDTH } else { ROLE_WIDTH };
    (base_width * room.scale()).round() + row_name_width(content, room)
}

/// Returns the width of the name that a row repeats, because its node is at a distance. The role of a large cluster's
/// node begins with its name anyway.
fn row_name_width(content: &Content<'_>, room: Room) -> f64 {
    if content.shows_network() && !content.is_large_cluster() { (ROW_NAME_EM * room.font).round() } else { 0.0 }
}

/// Returns the size of a cell when the row's height does not limit it.
fn full_cell_size(content: &Content<'_>, room: Room) -> f64 {
    let has_few_rows = content.cluster.nodes.len() <= 4 && !content.shows_spacetime_diagram();
    match room.scale() {
        scale if content.detail.is_lane() => LANE_CELL * scale,
        scale if room.is_compact() => 36.0 * scale,
        scale if room.width < NARROW_BREAKPOINT * scale => 40.0 * scale,
        scale if scale > 1.0 => 44.0 * scale,
        _ if room.width > WIDE_BREAKPOINT && has_few_rows => 60.0,
        _ => 48.0,
    }
}

/// Returns the height of a log cell: its full size, or as much as the row leaves for it.
fn cell_height(content: &Content<'_>, room: Room, row_height: f64) -> f64 {
    if content.is_large_cluster() {
        return row_height - ROW_GAP;
    }
    let full_size = full_cell_size(content, room);
    let header_height = role_header_height(content, room);
    let available = row_height - header_height;

    if header_height > 0.0 {
        // The header already separates the rows, so half the usual gap is enough.
        let space_for_term = if content.has_tall_entries() { 6.0 } else { 0.0 };
        (available - ROW_GAP / 2.0).min(full_size + space_for_term)
    } else if matches!(content.picture, Picture::Orders(_)) {
        // Leave a third of the height for the lines that this picture draws between the rows.
        let min_legible_height = 1.4 * room.font;
        full_size.min(0.66 * available).max(min_legible_height)
    } else {
        let gap = (ROW_GAP_SHARE * row_height).max(ROW_GAP);
        full_size.min(row_height - gap)
    }
}

impl Sizes {
    /// Returns the sizes for rows of this height.
    pub(super) fn of(content: &Content<'_>, room: Room, row: f64) -> Sizes {
        let scale = room.scale();
        let compact = room.is_compact();
        let is_large_cluster = content.is_large_cluster();
        let full_size = full_cell_size(content, room);
        let (gutter, slot) = match content.ring {
            Some(ring) => (ring.right - ring.node, ring.node),
            None => (gutter_width(content, room).floor(), node_column_width(content, room)),
        };
        let clients = match content.ring {
            Some(ring) => ring.left,
            None if content.workload(compact).is_empty() => 0.0,
            None => clients_width(gutter, room),
        };

        let cell = cell_height(content, room, row);
        let has_one_line_cells = cell < TWO_LINE_CELL_HEIGHT * room.font;
        let full_name_font =
            if compact || is_large_cluster { room.font } else { (full_size * NAME_SHARE).max(room.font) };
        let has_large_cards = scale == 1.0 && row >= LARGE_CARD_ROW_HEIGHT && room.width > WIDE_BREAKPOINT;
        let mut sizes = Sizes {
            compact,
            many: is_large_cluster,
            gutter,
            slot,
            role: role_column_width(content, room),
            row_name: row_name_width(content, room),
            gap: if is_large_cluster || compact { NARROW_COLUMN_GAP } else { (full_size / CELL_TO_GAP_RATIO).round() },
            row,
            head: role_header_height(content, room),
            node: content.ring.map_or_else(|| node_size(content, room, row), |ring| ring.node),
            cell: cell.floor(),
            name: full_name_font.min(cell * 0.5).max(room.font),
            card: if has_large_cards { LARGE_CARD_FONT } else { room.font },
            term_beside: content.shows_terms() && (!content.has_unwrapped_names() || has_one_line_cells),
            clients,
            work_font: room.font,
            below: work_below(content, room),
            ..Sizes::default()
        };
        if WorkLocation::of(content, room) == Some(WorkLocation::End) {
            sizes.work = (0.5 * (room.width - sizes.list())).min(MAX_WORK_WIDTH * scale).floor();
        }
        sizes.fit_columns(content, room, full_size, full_name_font);
        sizes
    }

    /// Returns the form of tag that fits on a cell.
    pub fn tag_form(&self) -> TagForm {
        if self.term_beside {
            TagForm::EpochOnly
        } else if self.has_short_terms {
            TagForm::Short
        } else {
            TagForm::Full
        }
    }

    /// Returns the left edge of the logs.
    pub fn list(&self) -> f64 {
        self.gutter + self.slot + self.role
    }

    /// Returns the width for the columns, each with the gap after it. The last one needs no gap, or two before pending
    /// work.
    pub(super) fn log_width(&self, room: Room) -> f64 {
        let gap_correction = if self.work > 0.0 { -self.gap } else { self.gap - COMMIT_LINE_SPACE };
        (room.width - self.list() - self.work + gap_correction).max(0.0)
    }

    /// Returns whether a cell has a line to spare for its term.
    pub fn has_line_for_term(&self, font: f64) -> bool {
        self.cell >= TWO_LINE_CELL_HEIGHT * font
    }

    /// Sizes the columns for the names in them, and counts how many fit. `full_size` and `font` are the sizes of a cell
    /// and of its name when the row's height does not limit them.
    fn fit_columns(&mut self, content: &Content<'_>, room: Room, full_size: f64, font: f64) {
        let [full_term_width, short_term_width, epoch_width] = term_widths(content, room);
        let log_width = self.log_width(room);
        // Besides the columns that differ, the newest entry and the stripes each need one.
        let differences_width = (content.logs.differences + 2) as f64 * (full_size.max(full_term_width) + self.gap);
        let is_crowded = self.compact || (content.logs.differences > 0 && differences_width > log_width);
        let prefers_short_terms = self.term_beside || is_crowded || room.width < NARROW_BREAKPOINT * room.scale();
        let min_size = if is_crowded { MIN_NARROW_COLUMN * room.scale() } else { full_size };
        let min_width = min_size.max(if prefers_short_terms { short_term_width } else { full_term_width });
        let term_width = if self.term_beside { epoch_width } else { 0.0 };
        let names = content.name_widths();
        let has_shared_scale = content.overview.is_some_and(|overview| overview.shared_length.is_some());
        let [preferred, preferred_wide] = [names.short, names.widest].map(|name_width| match content.picture {
            _ if has_shared_scale => room.scale() * if self.compact { COMPACT_LANE_COLUMN } else { LANE_COLUMN },
            _ if self.many => DENSE_COLUMN_WIDTH,
            Picture::Lists | Picture::Orders(_) => min_width.max(name_width * font + NAME_PADDING + term_width).ceil(),
            // The other pictures measure their space in columns of a fixed width.
            _ => PICTURE_COLUMN * room.scale().min(MAX_PICTURE_SCALE),
        });

        let wide_count = (log_width / (preferred_wide + self.gap)).floor().min(names.wide_columns as f64);
        let other_count = ((log_width - wide_count * (preferred_wide + self.gap)) / (preferred + self.gap)).floor();
        self.columns = (wide_count + other_count).max(1.0) as u64;

        // If more columns are shown than fit, shrink the wide ones first, and the font of all. Stripes need a column.
        let has_stripes = content.overview.is_some_and(|overview| !overview.segments.is_empty());
        let shown = if content.shows_entries() { content.logs.columns.len() + usize::from(has_stripes) } else { 0 };
        let shown_wide = content.wide_columns().into_iter().filter(|is_wide| *is_wide).count();
        self.column = preferred.min(log_width / shown.max(1) as f64 - self.gap).floor().max(1.0);
        let spare = log_width - shown as f64 * (self.column + self.gap);
        self.wide_column = preferred_wide.min(self.column + spare.max(0.0) / shown_wide.max(1) as f64).floor();
        self.has_short_terms = self.column < full_term_width;
        if !self.many && (has_shared_scale || self.column < preferred || self.wide_column < preferred_wide) {
            let fitting = |column: f64, name_width: f64| (column - MIN_NAME_PADDING - term_width) / name_width;
            let fitting = fitting(self.column, names.short).min(fitting(self.wide_column, names.widest));
            self.name = self.name.min(fitting).max(MIN_NAME_FONT);
        }
    }
}
