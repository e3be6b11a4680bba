//! The places of a node's open work: beside its list or its node, or below them on a narrow stage.

use super::content::Content;
use super::row::Row;
use super::seats::{PlacedTally, Seating};
use super::sizes::{Room, Sizes, WorkPlace};
use crate::geometry::Rect;
use crate::protocols::logs::Look;
use crate::protocols::work::{Chip, Work};
use crate::text;
use consensus_engine::protocol::NodeId;

/// The room between the line and the work, within a chip on each side, and between two chips, px.
const INDENT: f64 = 10.0;
const PADDING: f64 = 6.0;
const GAP: f64 = 4.0;
/// The greatest width of a chip's name, as a multiple of the font's size.
const LONGEST_NAME: f64 = 6.0;
/// The width of a coin with its margin, as a multiple of the font's size.
const COIN: f64 = 1.6;

/// The open work of a node in its place.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct WorkArea {
    pub node: NodeId,
    /// See [`Row::face`].
    pub face: usize,
    /// The whole room. A line marks its left edge.
    pub area: Rect,
    /// The chips that fit. The last one counts the others, if there are any.
    pub chips: Vec<(Rect, Chip)>,
    pub tallies: Vec<PlacedTally>,
    /// What the node waits for, in place of tallies. Beside a node, it is the heading of the seats.
    pub note: Option<(Rect, String)>,
}

impl WorkArea {
    /// Returns the work of a row, if there is room for any.
    pub(super) fn of(content: &Content<'_>, row: &Row, sizes: &Sizes, room: Room) -> Option<WorkArea> {
        let (open, idle) = (content.open_work()?, Work::default());
        let work = open.of_face(row.node, row.face).unwrap_or(&idle);
        let seating = Seating { work, nodes: content.cluster.nodes.len(), font: room.font };
        let left = sizes.list() - if sizes.compact { 8.0 } else { 0.0 };
        let area = match WorkPlace::of(content, room)? {
            WorkPlace::Below => Rect::new(left, row.area.bottom(), room.width - left, sizes.below),
            WorkPlace::End => Rect::new(room.width - sizes.work, row.area.y, sizes.work, sizes.row),
            WorkPlace::Role => return Some(WorkArea::as_role(&seating, row, room)),
        };
        let (font, left, width) = (room.font, area.x + INDENT, area.width - INDENT);
        let has_chips = open.has_chips && area.height >= room.chip() + room.seats();
        let (above, line) = (if has_chips { room.chip() } else { 0.0 }, room.seats().min(area.height));
        let is_stacked = above + work.tallies.len() as f64 * line <= area.height;
        let count = if is_stacked { work.tallies.len().max(1) } else { 1 };
        let top = (area.middle().y - (above + count as f64 * line) / 2.0).floor().max(area.y);
        let lines: Vec<Rect> =
            (0..count).map(|index| Rect::new(left, top + above + index as f64 * line, width, line)).collect();
        let mut x = left;
        let place = |chip: Chip| {
            let area = Rect::new(x, top, chip_width(&chip, font), above);
            x = area.right() + GAP;
            (area, chip)
        };
        let chips = fitting(if has_chips { &work.chips } else { &[] }, width, font).into_iter().map(place).collect();
        let tallies = seating.labelled(&lines);
        let note = if tallies.is_empty() { first_fitting(&work.notes, lines[0], font) } else { None };
        (area.height > 0.0).then_some(WorkArea { node: row.node, face: row.face, area, chips, tallies, note })
    }

    /// Returns the seats under their heading in the place of the node's role, unless the role has words.
    fn as_role(seating: &Seating<'_>, row: &Row, room: Room) -> WorkArea {
        let (area, height) = (row.role_area, room.line() + room.seats());
        let mut placed =
            WorkArea { node: row.node, face: row.face, area, chips: Vec::new(), tallies: Vec::new(), note: None };
        if let Some(tally) = seating.work.tallies.first().filter(|_| row.role.is_empty() && height <= area.height) {
            let heading = Rect { y: (area.middle().y - height / 2.0).floor().max(area.y), height: room.line(), ..area };
            let name = tally.names[0];
            placed.note = first_fitting(&[format!("{name} from"), name.to_owned()], heading, room.font);
            placed.tallies = seating.bare(Rect { y: heading.bottom(), height: room.seats(), ..area });
        }
        placed
    }
}

/// Returns the first of the notes that fits into `line`, with its place.
fn first_fitting(notes: &[String], line: Rect, font: f64) -> Option<(Rect, String)> {
    let mut placed = notes.iter().map(|note| (Rect { width: text::width(note, font, false), ..line }, note));
    placed.find(|(area, _)| area.width <= line.width).map(|(area, note)| (area, note.clone()))
}

fn chip_width(chip: &Chip, font: f64) -> f64 {
    let detail = if chip.detail.is_empty() { 0.0 } else { text::width(&format!(" {}", chip.detail), font, false) };
    let coin = if chip.is_tossed { COIN * font } else { 0.0 };
    (text::width(&chip.name, font, true) + coin + detail + 2.0 * PADDING).ceil()
}

/// Returns the first chips that fit into `width`, and a count of the others.
fn fitting(chips: &[Chip], width: f64, font: f64) -> Vec<Chip> {
    let short =
        |chip: &Chip| Chip { name: text::truncated(&chip.name, font, true, LONGEST_NAME * font), ..chip.clone() };
    let first = |shown: usize| {
        let rest =
            (shown < chips.len()).then(|| Chip::new(format!("+{}", chips.len() - shown), "", None, Look::Unheard));
        chips[..shown].iter().map(short).chain(rest).collect::<Vec<_>>()
    };
    let fits = |chips: &Vec<Chip>| chips.iter().map(|chip| chip_width(chip, font) + GAP).sum::<f64>() <= width + GAP;
    let most = (width / (2.0 * PADDING + GAP)) as usize;
    (0..=chips.len().min(most)).rev().map(first).find(fits).unwrap_or_default()
}
