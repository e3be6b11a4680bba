//! The places of the nodes' states, at the right end of their rows, and of a client, at the left end of its node's row.

use super::bands::{Note, NoteKind};
use super::content::Content;
use super::row::Row;
use super::sizes::{Room, Sizes};
use crate::command::words;
use crate::geometry::Rect;
use crate::text;
use consensus_engine::protocol::NodeId;

/// The width of the states on a compact, a narrow and a wide stage, with the gap before them, and that gap.
const STATES: [(f64, f64); 3] = [(66.0, 4.0), (112.0, 10.0), (170.0, 20.0)];
/// The width that the border and the padding of a state take, px.
const FRAME: f64 = 8.0;
/// The room around the name of a client, the least length of its arrow, and the width of the words at the arrow.
const PADDING: f64 = 14.0;
const ARROW: f64 = 12.0;
const WORDS: f64 = 136.0;

/// The state of a node in its place.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct StateBox {
    pub node: NodeId,
    pub area: Rect,
    /// As much of the state as fits.
    pub lines: Vec<String>,
    /// Whether it has room for a font that is larger by a quarter.
    pub is_large: bool,
}

/// A client in its place.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct ClientBox {
    pub area: Rect,
    /// The arrow between the client and its node.
    pub arrow: Rect,
    /// The words above and below the arrow, where they have room.
    pub words: Option<(Rect, [String; 2])>,
}

impl ClientBox {
    /// Places the client, unless an inbox or a note is in its way.
    pub(super) fn of(
        content: &Content<'_>,
        rows: &[Row],
        notes: &[Note],
        sizes: &Sizes,
        room: Room,
    ) -> Option<ClientBox> {
        let client = content.commands?.client.as_ref().filter(|_| !sizes.many && !content.unrolled)?;
        let row = rows.iter().find(|row| row.node == client.node)?;
        let (middle, line) = (row.area.middle().y, room.line());
        let width =
            text::width(words::client(client), room.font, true) + PADDING * if sizes.compact { 0.7 } else { 2.0 };
        let area = Rect::new(0.0, middle - line, width, 2.0 * line);
        let inbox = row.inbox.area();
        let end = inbox.map_or(row.disc.x, |inbox| inbox.x) - 3.0;
        let taken = || notes.iter().map(|note| note.area).chain(row.countdown.as_ref().map(|own| own.area));
        let is_free = |area: Rect| area.right() + ARROW <= end && !taken().any(|other| other.meets(area));
        let beside = Rect::new(width + 6.0, middle - line - 2.0, WORDS * room.unit(), 2.0 * line + 4.0);
        let lines = || words::exchange(client).map(|line| text::truncated(&line, room.font, true, beside.width));
        is_free(area).then(|| ClientBox {
            area,
            arrow: Rect::new(width, middle - 5.0, end - width, 10.0),
            words: (is_free(beside) && beside.height <= row.area.height).then(|| (beside, lines())),
        })
    }

    /// Returns the places that signs and labels keep off.
    pub(super) fn taken(&self) -> impl Iterator<Item = Rect> {
        std::iter::once(self.area).chain(self.words.as_ref().map(|(area, _)| *area))
    }
}

/// Returns the width of the states with the gap before them, and that gap.
pub(super) fn state_column(content: &Content<'_>, room: Room) -> (f64, f64) {
    if content.commands.is_none_or(|commands| commands.states.is_empty()) {
        return (0.0, 0.0);
    }
    let (width, gap) = STATES[usize::from(!room.is_compact()) + usize::from(room.width >= 1050.0 * room.unit())];
    ((width * room.unit()).round(), gap)
}

/// Places the states beside these rows, and their title above them. `room` includes their column.
pub(super) fn states(content: &Content<'_>, rows: &[Row], sizes: &Sizes, room: Room) -> (Vec<StateBox>, Option<Note>) {
    let (column, gap) = state_column(content, room);
    let Some((commands, first)) = content.commands.filter(|_| column > 0.0).zip(rows.first()) else {
        return Default::default();
    };
    let (x, width) = (room.width - column + gap, column - gap);
    let height = if sizes.many { sizes.row } else { sizes.cell.max(2.0 * room.line() + 4.0).min(sizes.row - 2.0) };
    let most = (((height - 4.0) / room.line()) as usize).max(1);
    let place = |row: &Row| {
        let entries = &commands.states.get(row.node.index())?.as_ref()?.entries;
        let fits = |line: &str, font: f64| text::width(line, font, true) <= width - FRAME;
        let all = if entries.is_empty() { words::EMPTY.to_owned() } else { entries.join(", ") };
        let lines = match text::wrap(&all, room.font, true, width - FRAME) {
            Some(lines) if lines.len() == 1 || entries.len() == 1 && lines.len() <= most => lines,
            _ if entries.is_empty() => vec![all.clone()],
            _ => entries.chunks(entries.len().div_ceil(most)).map(|chunk| chunk.join(", ")).collect(),
        };
        let middle = row.area.middle().y + sizes.head / 2.0;
        Some(StateBox {
            node: row.node,
            area: Rect::new(x, (middle - height / 2.0).min(row.area.bottom() - height), width, height),
            lines: lines.iter().map(|line| text::truncated(line, room.font, true, width - FRAME)).collect(),
            is_large: !sizes.many && !sizes.compact && fits(&all, 1.25 * room.font),
        })
    };
    let area = Rect::new(x, first.area.y - room.line(), width, room.line());
    let title = Note { area, lines: vec![(String::new(), words::STATE.to_owned())], kind: NoteKind::Index };
    (rows.iter().filter_map(place).collect(), Some(title))
}
