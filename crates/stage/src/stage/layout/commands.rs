//! Lays out the two ends of a command's path: the client, at the left end of the row of the node that it talks to, and
//! the contents of each node's state machine, in a column at the right end of the rows.

use super::bands::{Note, NoteKind};
use super::content::Content;
use super::row::Row;
use super::sizes::{Room, Sizes};
use crate::command::words;
use crate::geometry::Rect;
use crate::text;
use consensus_engine::protocol::NodeId;

/// The total width of the state column and the gap that this includes, for three widths of the picture, px.
const COMPACT_COLUMN: (f64, f64) = (66.0, 4.0);
const NARROW_COLUMN: (f64, f64) = (112.0, 10.0);
const WIDE_COLUMN: (f64, f64) = (170.0, 20.0);
/// The width of the picture from which the wide column is used, px.
const WIDE_BREAKPOINT: f64 = 1050.0;
/// The width and the height that a state box needs for its border and padding, px.
const FRAME_WIDTH: f64 = 8.0;
const FRAME_HEIGHT: f64 = 4.0;
/// The factor by which the font of a short state is enlarged.
const LARGE_FONT: f64 = 1.25;
/// The padding around a client's name, px.
const PADDING: f64 = 14.0;
/// The dimensions of the arrow between a client and its node, and the gap at its right end, px.
const MIN_ARROW_LENGTH: f64 = 12.0;
const ARROW_HEIGHT: f64 = 10.0;
const ARROW_GAP: f64 = 3.0;
/// The width of the arrow's label, its distance from the client, and its vertical padding, px.
const LABEL_WIDTH: f64 = 136.0;
const LABEL_GAP: f64 = 6.0;
const LABEL_PADDING: f64 = 2.0;

/// The box that shows the contents of a node's state machine.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct StateBox {
    pub node: NodeId,
    pub area: Rect,
    /// As much of the state as fits.
    pub lines: Vec<String>,
    /// Whether the text fits in a font that is 25% larger.
    pub is_large: bool,
}

/// The box that shows a client.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct ClientBox {
    pub area: Rect,
    /// The arrow between the client and its node.
    pub arrow: Rect,
    /// The area and the two lines of the label above and below the arrow, if it fits.
    pub words: Option<(Rect, [String; 2])>,
}

impl ClientBox {
    /// Lays out the client. Returns `None` if no client is shown, or if it would overlap an inbox, a note or a timer.
    pub(super) fn of(
        content: &Content<'_>,
        rows: &[Row],
        notes: &[Note],
        sizes: &Sizes,
        room: Room,
    ) -> Option<ClientBox> {
        if sizes.many || content.unrolled {
            return None;
        }
        let client = content.commands?.client.as_ref()?;
        let row = rows.iter().find(|row| row.node == client.node)?;
        let centre_y = row.area.middle().y;
        let line_height = room.line_height();
        let padding = PADDING * if sizes.compact { 0.7 } else { 2.0 };
        let width = text::width(words::client(client), room.font, true) + padding;
        let area = Rect::new(0.0, centre_y - line_height, width, 2.0 * line_height);

        let arrow_end = row.inbox.area().map_or(row.disc.x, |inbox| inbox.x) - ARROW_GAP;
        let countdown_area = row.countdown.as_ref().map(|countdown| countdown.area);
        let is_free = |area: Rect| {
            let mut occupied = notes.iter().map(|note| note.area).chain(countdown_area);
            area.right() + MIN_ARROW_LENGTH <= arrow_end && !occupied.any(|other| other.meets(area))
        };
        if !is_free(area) {
            return None;
        }
        let arrow = Rect::new(width, centre_y - ARROW_HEIGHT / 2.0, arrow_end - width, ARROW_HEIGHT);

        let label_height = area.height + 2.0 * LABEL_PADDING;
        let label_area = Rect::new(width + LABEL_GAP, area.y - LABEL_PADDING, LABEL_WIDTH * room.scale(), label_height);
        let label = if is_free(label_area) && label_height <= row.area.height {
            let lines = words::exchange(client).map(|line| text::truncated(&line, room.font, true, label_area.width));
            Some((label_area, lines))
        } else {
            None
        };
        Some(ClientBox { area, arrow, words: label })
    }

    /// Returns the areas that moving messages and their labels must avoid.
    pub(super) fn occupied(&self) -> impl Iterator<Item = Rect> {
        std::iter::once(self.area).chain(self.words.as_ref().map(|(area, _)| *area))
    }
}

/// Returns the total width of the state column and the gap that this includes. Both are 0 if no state is shown.
pub(super) fn state_column(content: &Content<'_>, room: Room) -> (f64, f64) {
    if content.commands.is_none_or(|commands| commands.states.is_empty()) {
        return (0.0, 0.0);
    }
    let (width, gap) = if room.is_compact() {
        COMPACT_COLUMN
    } else if room.width >= WIDE_BREAKPOINT * room.scale() {
        WIDE_COLUMN
    } else {
        NARROW_COLUMN
    };
    ((width * room.scale()).round(), gap)
}

/// Returns a state box for each row that has one, and the heading of their column. `room` includes that column.
pub(super) fn states(content: &Content<'_>, rows: &[Row], sizes: &Sizes, room: Room) -> (Vec<StateBox>, Option<Note>) {
    let (column, gap) = state_column(content, room);
    let (commands, first_row) = match (content.commands, rows.first()) {
        (Some(commands), Some(first_row)) if column > 0.0 => (commands, first_row),
        _ => return (Vec::new(), None),
    };
    let x = room.width - column + gap;
    let width = column - gap;
    let two_line_height = 2.0 * room.line_height() + FRAME_HEIGHT;
    let height = if sizes.many { sizes.row } else { sizes.cell.max(two_line_height).min(sizes.row - 2.0) };
    let max_lines = (((height - FRAME_HEIGHT) / room.line_height()) as usize).max(1);
    let state_box = |row: &Row| {
        let entries = &commands.states.get(row.node.index())?.as_ref()?.entries;
        let fits = |line: &str, font: f64| text::width(line, font, true) <= width - FRAME_WIDTH;
        let full_text = if entries.is_empty() { words::EMPTY.to_owned() } else { entries.join(", ") };
        // A single entry may wrap at its spaces. Several entries are spread evenly over the lines instead.
        let lines = match text::wrap(&full_text, room.font, true, width - FRAME_WIDTH) {
            Some(lines) if lines.len() == 1 || entries.len() == 1 && lines.len() <= max_lines => lines,
            _ if entries.is_empty() => vec![full_text.clone()],
            _ => entries.chunks(entries.len().div_ceil(max_lines)).map(|chunk| chunk.join(", ")).collect(),
        };
        let centre_y = row.area.middle().y + sizes.head / 2.0;
        Some(StateBox {
            node: row.node,
            area: Rect::new(x, (centre_y - height / 2.0).min(row.area.bottom() - height), width, height),
            lines: lines.iter().map(|line| text::truncated(line, room.font, true, width - FRAME_WIDTH)).collect(),
            is_large: !sizes.many && !sizes.compact && fits(&full_text, LARGE_FONT * room.font),
        })
    };
    let area = Rect::new(x, first_row.area.y - room.line_height(), width, room.line_height());
    let title = Note { area, lines: vec![(String::new(), words::STATE.to_owned())], kind: NoteKind::Index };
    (rows.iter().filter_map(state_box).collect(), Some(title))
}
