//! Lays out the contents of each node's state machine, in a column at the right end of the rows.

use super::bands::{Note, NoteKind, regular_line};
use super::content::Content;
use super::row::Row;
use super::sizes::{Room, Sizes};
use crate::detail::Topic;
use consensus_narration::command::words;
use consensus_protocols::protocol::NodeId;
use consensus_views::geometry::Rect;
use consensus_views::text;

/// The state column for three widths of the picture.
const COMPACT_COLUMN: StateColumn = StateColumn { width: 66.0, left_gap: 4.0 };
const NARROW_COLUMN: StateColumn = StateColumn { width: 112.0, left_gap: 10.0 };
const WIDE_COLUMN: StateColumn = StateColumn { width: 170.0, left_gap: 20.0 };
/// The minimum vertical gap between two state boxes, px.
const BOX_GAP: f64 = 2.0;
/// The width of the picture from which the wide column is used, px.
const WIDE_BREAKPOINT: f64 = 1050.0;
/// The width and the height that a state box needs for its border and padding, px.
const FRAME_WIDTH: f64 = 8.0;
const FRAME_HEIGHT: f64 = 4.0;
/// The factor by which the font of a short state is enlarged.
const LARGE_FONT: f64 = 1.25;

/// The box that shows the contents of a node's state machine.
#[derive(Clone, Debug, PartialEq)]
pub struct StateBox {
    pub node: NodeId,
    pub area: Rect,
    /// As much of the state as fits.
    pub lines: Vec<String>,
    /// Whether the text fits in a font that is 25% larger.
    pub is_large: bool,
}

/// The horizontal dimensions of the column of state boxes, px.
#[derive(Clone, Copy)]
pub(super) struct StateColumn {
    /// The total width, including `left_gap`.
    pub width: f64,
    left_gap: f64,
}

/// Returns the state column for the available space, or `None` if no state is shown.
pub(super) fn state_column(content: &Content<'_>, room: Room) -> Option<StateColumn> {
    // Beside a side panel, the logs need all of the space.
    let is_unwanted = room.panel > 0.0 || (room.is_compact() && !content.detail.shows(Topic::States));
    if content.commands?.states.is_empty() || is_unwanted {
        return None;
    }
    let column = if room.is_compact() {
        COMPACT_COLUMN
    } else if room.width >= WIDE_BREAKPOINT * room.scale() {
        WIDE_COLUMN
    } else {
        NARROW_COLUMN
    };
    let width = (column.width * room.scale()).round();
    (width > 0.0).then_some(StateColumn { width, ..column })
}

/// Returns the state boxes and the heading above them. `room` includes their column.
pub(super) fn states(content: &Content<'_>, rows: &[Row], sizes: &Sizes, room: Room) -> (Vec<StateBox>, Option<Note>) {
    let (Some(column), Some(commands), Some(first_row)) = (state_column(content, room), content.commands, rows.first())
    else {
        return (Vec::new(), None);
    };
    let x = room.width - column.width + column.left_gap;
    let width = column.width - column.left_gap;
    let height = state_box_height(sizes, room);
    let role_header_height = sizes.head;

    let mut boxes = Vec::new();
    for row in rows {
        let Some(Some(state)) = commands.states.get(row.node.index()) else { continue };
        // Align the box with the log, which is centred below the role header, but keep the box inside the row.
        let log_centre_y = row.area.middle().y + role_header_height / 2.0;
        let y = (log_centre_y - height / 2.0).min(row.area.bottom() - height);
        boxes.push(StateBox::new(row.node, &state.entries, Rect::new(x, y, width, height), sizes, room));
    }

    let area = Rect::new(x, first_row.area.y - room.line_height(), width, room.line_height());
    let heading = Note { area, lines: vec![regular_line(words::STATE)], kind: NoteKind::Index };
    (boxes, Some(heading))
}

/// Returns the height of a log cell or of two lines of text, whichever is greater, as far as the row allows. In a large
/// cluster, the rows are so short that a box fills its row.
fn state_box_height(sizes: &Sizes, room: Room) -> f64 {
    let is_large_cluster = sizes.many;
    if is_large_cluster {
        return sizes.row;
    }
    let two_line_height = 2.0 * room.line_height() + FRAME_HEIGHT;
    sizes.cell.max(two_line_height).min(sizes.row - BOX_GAP)
}

impl StateBox {
    /// Fits the entries of a state machine, such as `x = 5`, into `area`.
    fn new(node: NodeId, entries: &[String], area: Rect, sizes: &Sizes, room: Room) -> StateBox {
        let style = text::bold(room.font);
        let max_width = area.width - FRAME_WIDTH;
        let max_lines = (((area.height - FRAME_HEIGHT) / room.line_height()) as usize).max(1);
        let full_text = if entries.is_empty() { words::EMPTY.to_owned() } else { entries.join(", ") };

        // Only a single entry may wrap at its spaces. Several entries are broken at their commas instead.
        let max_wrapped_lines = if entries.len() == 1 { max_lines } else { 1 };
        let lines = match style.wrap(&full_text, max_width) {
            Some(lines) if lines.len() <= max_wrapped_lines => lines,
            _ if entries.is_empty() => vec![full_text.clone()],
            _ => spread_evenly(entries, max_lines),
        };
        let lines = lines.iter().map(|line| style.truncated(line, max_width)).collect();

        let is_large_cluster = sizes.many;
        let is_cramped = is_large_cluster || sizes.compact;
        let is_large = !is_cramped && text::bold(LARGE_FONT * room.font).width(&full_text) <= max_width;
        StateBox { node, area, lines, is_large }
    }
}

/// Joins the entries into at most `max_lines` lines. `entries` must not be empty.
fn spread_evenly(entries: &[String], max_lines: usize) -> Vec<String> {
    let entries_per_line = entries.len().div_ceil(max_lines);
    entries.chunks(entries_per_line).map(|line| line.join(", ")).collect()
}
