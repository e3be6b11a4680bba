//! The widths of the stage's parts, and the sizes of nodes and cells. No width depends on the height, so the columns stay where
//! they are when a headline gains a line.

use super::content::{Content, NAMED};
use crate::protocols::picture::Picture;
use crate::text;

/// The size of the page's small font, px. Lengths below are given for it, and grow with the font.
const FONT: f64 = 13.5;
/// The width below which a role has no column of its own.
const COMPACT: f64 = 540.0;
/// The width below which cells are smaller, and the one above which a few nodes get larger cells and cards.
const NARROW: f64 = 820.0;
const WIDE: f64 = 1100.0;
/// The width below which open work stands below the list, and the greatest width that it takes beside the list.
const WORK_BELOW: f64 = 860.0;
const WORK: f64 = 360.0;
/// The least width of the gutter, and its least width where the inboxes matter most.
pub(super) const LEAST_GUTTER: f64 = 52.0;
const LEAST_INBOXES: f64 = 74.0;
/// The width of a role's column.
const ROLE: f64 = 118.0;
/// The width below which ballots take room from the messages and the roles, and the width of a role's column then.
const FEW_BALLOTS: f64 = 740.0;
const ROLE_BESIDE_BALLOTS: f64 = 102.0;
/// The least height of a row, and the one that looks good.
const LEAST_ROW: f64 = 38.0;
const USUAL_ROW: f64 = 56.0;
/// The height by which a row exceeds its node and its cells at least, px.
const ROW_GAP: f64 = 4.0;
/// Among many nodes: the width of a node and of a column, and the least and the usual height of a row, px.
const SMALL_NODE: f64 = 22.0;
const STRIPE: f64 = 38.0;
const LOW_ROWS: [f64; 2] = [16.0, 18.0];
/// The width of a column in which nodes disagree, and of one in the pictures of a single decision.
const DISPUTED_COLUMN: f64 = 200.0;
const PICTURE_COLUMN: f64 = 45.0;
/// The size of a name's font, as a part of the size of its cell.
const NAME_SHARE: f64 = 0.31;
/// The least size of a button that a finger must hit, px.
pub(super) const FINGER: f64 = 44.0;
/// The size to which the font of a name shrinks before the name is cut off, px.
const LEAST_NAME: f64 = 11.0;
/// The room for the dots between two columns whose positions are not adjacent.
const SKIP: f64 = 14.0;

/// The room that the rows have.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Room {
    pub width: f64,
    pub height: f64,
    /// The size of the smallest font.
    pub font: f64,
}

impl Room {
    pub fn new(width: f64, height: f64, font: f64) -> Room {
        Room { width, height, font }
    }

    /// Returns the factor by which the font is larger than usual.
    pub(super) fn unit(self) -> f64 {
        self.font / FONT
    }

    /// Returns the height of a line of words.
    pub(super) fn line(self) -> f64 {
        (text::LINE * self.font).ceil()
    }

    /// Returns the height of a chip of open work.
    pub(super) fn chip(self) -> f64 {
        self.line() + 6.0
    }

    /// Returns the height of a line of seats.
    pub(super) fn seats(self) -> f64 {
        self.line() + 4.0
    }

    pub(super) fn is_compact(self) -> bool {
        self.width < COMPACT * self.unit()
    }

    fn is_work_below(self) -> bool {
        self.width < WORK_BELOW * self.unit()
    }
}

/// Where the open work of a node stands.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum WorkPlace {
    /// At the right end of its row.
    End,
    Below,
    /// In the place of its role, because a picture of rounds needs the rest of the row.
    Role,
}

impl WorkPlace {
    /// Returns the place, or `None` if the stage shows no open work.
    pub(super) fn of(content: &Content<'_>, room: Room) -> Option<WorkPlace> {
        let has_rounds = matches!(content.picture, Picture::Knowledge(_) | Picture::Votes(_));
        content.open_work().map(|_| match has_rounds {
            true if !room.is_compact() => WorkPlace::Role,
            false if !room.is_work_below() => WorkPlace::End,
            _ => WorkPlace::Below,
        })
    }
}

/// The sizes that all rows share.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Sizes {
    /// Whether the stage is so narrow that a role stands above its list.
    pub compact: bool,
    /// Whether there are so many nodes that cells are stripes without names.
    pub many: bool,
    /// The widths of a row's parts: for the messages, the node and its role. The list has the rest.
    pub gutter: f64,
    pub slot: f64,
    pub role: f64,
    /// The width of the open work at the right end of a row, and the size of its font.
    pub work: f64,
    pub work_font: f64,
    /// The height of the open work, where it stands below the row.
    pub below: f64,
    /// The width of a column, the gap between two, and the additional gap where positions are skipped.
    pub column: f64,
    pub gap: f64,
    pub skip: f64,
    /// How many columns the list has room for.
    pub columns: u64,
    /// The height of a row, of the role above a compact list, of a node and of a cell.
    pub row: f64,
    pub head: f64,
    pub node: f64,
    pub cell: f64,
    /// The size of the font of a command's name.
    pub name: f64,
    /// The size of the font on the cards of the inboxes.
    pub card: f64,
    /// Whether the term of a cell stands beside its name. It stands above it only in high cells below an index.
    pub term_beside: bool,
}

/// The heights that a row can have: the least one, one that looks good where the height is free, and the greatest one.
pub(super) fn row_heights(content: &Content<'_>, room: Room) -> [f64; 3] {
    let nodes = content.cluster.nodes.len();
    if nodes > NAMED {
        return [LOW_ROWS[0], LOW_ROWS[1], 2.0 * room.font];
    }
    let least = if head(content, room) > 0.0 {
        room.unit() * if content.shows_indexes() { 58.0 } else { 48.0 }
    } else if room.is_compact() || content.inboxes.by_hand {
        FINGER + ROW_GAP
    } else {
        (1.6 * room.font).max(LEAST_ROW)
    };
    let least = match WorkPlace::of(content, room) {
        Some(WorkPlace::End) => least.max(work_height(content, room)),
        Some(WorkPlace::Role) => least.max(room.line() + room.seats()),
        Some(WorkPlace::Below) | None => least,
    };
    let most = if room.is_compact() { 84.0 } else { 128.0 } * room.unit();
    [least, least.max(USUAL_ROW * room.unit()), most]
}

/// Returns the height that the open work of a node needs. Among many nodes, it has only a note beside the list.
fn work_height(content: &Content<'_>, room: Room) -> f64 {
    let work = if content.cluster.nodes.len() <= NAMED { content.open_work() } else { None };
    work.map_or(0.0, |work| room.seats() + if work.has_chips { room.chip() } else { 0.0 })
}

/// Returns the height that the open work adds below each row.
pub(super) fn work_below(content: &Content<'_>, room: Room) -> f64 {
    if WorkPlace::of(content, room) == Some(WorkPlace::Below) { work_height(content, room) } else { 0.0 }
}

/// Returns the height of the role above a list.
fn head(content: &Content<'_>, room: Room) -> f64 {
    let has_roles = match content.picture {
        Picture::Lists => true,
        Picture::Orders(orders) => orders.sequencer.is_some(),
        _ => false,
    };
    let shown = has_roles && room.is_compact() && !content.unrolled && content.cluster.nodes.len() <= NAMED;
    if shown { (1.3 * room.font).ceil() } else { 0.0 }
}

/// Returns whether the ballots of Paxos would be cramped beside a gutter and roles of the usual widths.
fn are_ballots_cramped(content: &Content<'_>, room: Room) -> bool {
    matches!(content.picture, Picture::Attempts(_)) && room.width < FEW_BALLOTS * room.unit()
}

/// Returns the width of the room for messages.
fn gutter(content: &Content<'_>, room: Room) -> f64 {
    let (width, unit, inboxes) = (room.width, room.unit(), content.inboxes);
    if content.unrolled {
        // The space–time diagram leaves the rows only the width of their nodes and of a few entries.
        let with_entries = if room.is_work_below() { 300.0 } else { 400.0 };
        return width - unit * if room.is_compact() { 50.0 } else { with_entries };
    }
    // The shares of the width.
    let [in_free_play, in_beat, for_inboxes] = match (content.picture, room.is_compact()) {
        (Picture::Lists, true) => [0.19, 0.36, 0.36],
        (Picture::Orders(_), true) if content.cluster.nodes.len() <= 4 => [0.4, 0.4, 0.48],
        (Picture::Orders(_), true) => [0.19, 0.36, 0.48],
        (Picture::Attempts(_), true) => [0.19, 0.26, 0.34],
        (Picture::Votes(_), true) => [0.19, 0.22, 0.22],
        (Picture::Knowledge(_), true) => [0.14, 0.14, 0.21],
        (Picture::Lists, false) => [0.29, 0.29, 0.42],
        (Picture::Orders(_), false) => [0.29, 0.29, 0.38],
        (Picture::Attempts(_), false) if are_ballots_cramped(content, room) => [0.19, 0.22, 0.29],
        (Picture::Attempts(_), false) => [0.29, 0.29, 0.29],
        (Picture::Votes(_), false) => [0.21, 0.21, 0.29],
        (Picture::Knowledge(_), false) => [0.17, 0.17, 0.24],
    };
    if inboxes.by_hand || inboxes.asked && room.is_compact() {
        (for_inboxes * width).max(LEAST_INBOXES * unit)
    } else {
        let is_shared = inboxes.told || room.is_compact() && content.has_late_messages();
        (width * if is_shared { in_beat } else { in_free_play }).max(LEAST_GUTTER * unit)
    }
}

/// Returns the size of a cell in rows that are high enough.
fn full_cell(content: &Content<'_>, room: Room) -> f64 {
    let has_few_rows = content.cluster.nodes.len() <= 4 && !content.unrolled;
    match room.unit() {
        unit if room.is_compact() => 36.0 * unit,
        unit if room.width < NARROW * unit => 40.0 * unit,
        unit if unit > 1.0 => 44.0 * unit,
        _ if room.width > WIDE && has_few_rows => 60.0,
        _ => 48.0,
    }
}

impl Sizes {
    /// Returns the sizes for rows of this height.
    pub(super) fn of(content: &Content<'_>, room: Room, row: f64) -> Sizes {
        let (unit, compact, many) = (room.unit(), room.is_compact(), content.cluster.nodes.len() > NAMED);
        let full = full_cell(content, room);
        let (head, gutter) = (head(content, room), gutter(content, room).floor());
        let slot = if many { SMALL_NODE } else { (full * if compact { 1.12 } else { 1.17 }).round() };
        let role = if are_ballots_cramped(content, room) { ROLE_BESIDE_BALLOTS } else { ROLE };
        let role = if compact { 10.0 } else { (role * unit).round() + if unit > 1.0 { SKIP } else { 0.0 } };
        let cell = match content.picture {
            _ if many => row - ROW_GAP,
            // The lines between the rows need a part of their height.
            Picture::Orders(_) => full.min(0.66 * (row - head)).max(1.4 * room.font),
            _ if head > 0.0 => (row - head - 2.0).min(full + 6.0 * f64::from(content.shows_indexes())),
            _ => full.min(row - (0.14 * row).max(ROW_GAP)),
        };
        let full_name = if compact || many { room.font } else { (full * NAME_SHARE).max(room.font) };
        let mut sizes = Sizes {
            compact,
            many,
            gutter,
            slot,
            role,
            gap: if many || compact { 4.0 } else { (full / 6.5).round() },
            skip: (SKIP * unit).round(),
            row,
            head,
            node: slot.min(row - if many { 1.0 } else { ROW_GAP }).floor(),
            cell: cell.floor(),
            name: full_name.min(cell * 0.5).max(room.font),
            card: if unit == 1.0 && row >= 84.0 && room.width > WIDE { 16.0 } else { room.font },
            term_beside: content.shows_terms() && (!content.shows_indexes() || cell < 2.6 * room.font),
            work_font: room.font,
            below: work_below(content, room),
            ..Sizes::default()
        };
        if WorkPlace::of(content, room) == Some(WorkPlace::End) {
            sizes.work = (0.5 * (room.width - sizes.list())).min(WORK * unit).floor();
        }
        sizes.fit_columns(content, room, full, full_name);
        sizes
    }

    /// Returns the left edge of the lists.
    pub fn list(&self) -> f64 {
        self.gutter + self.slot + self.role
    }

    /// Makes the columns as wide as the names in them, and counts how many fit. `full` and `font` are the sizes of a
    /// cell and of its name in rows that are high enough.
    fn fit_columns(&mut self, content: &Content<'_>, room: Room, full: f64, font: f64) {
        let newest = || content.cluster.nodes.iter().map(|node| node.epoch).max().unwrap_or(0).to_string();
        let term = if self.term_beside { text::width(&newest(), room.font, false) + 4.0 } else { 0.0 };
        let wanted = match content.picture {
            _ if self.many => STRIPE,
            Picture::Lists if content.disagreement().is_some() => DISPUTED_COLUMN * room.unit(),
            Picture::Lists | Picture::Orders(_) => full.max(content.name_width() * font + 6.0 + term).ceil(),
            // These pictures count their room in cells of the usual size.
            _ => PICTURE_COLUMN * room.unit().min(1.3),
        };
        let skips = content.logs.columns.windows(2).filter(|pair| pair[1] > pair[0] + 1).count() as f64;
        let (shown, reserve) = match content.picture {
            Picture::Lists => (content.logs.columns.len(), 2.0 * self.skip),
            Picture::Orders(orders) => (orders.sequences.first().map_or(0, |first| first.messages.len()), 0.0),
            _ => (0, 0.0),
        };
        let list = (room.width - self.list() - self.work + if self.work > 0.0 { -self.gap } else { self.gap }).max(0.0);
        self.columns = ((list - reserve) / (wanted + self.gap)).floor().max(1.0) as u64;
        let shared = (list - skips * self.skip) / shown.max(1) as f64 - self.gap;
        self.column = wanted.min(shared).floor().max(1.0);
        if self.column < wanted && !self.many {
            self.name = self.name.min((self.column - 4.0 - term) / content.name_width()).max(LEAST_NAME);
        }
    }
}
