//! Lays out a node's pending ("open") work: what it is working on and has not delivered yet.
//!
//! The work consists of *chips*, small boxes for items such as queued commands, and *tallies*, which show the progress
//! towards a quorum. It is drawn after the node's log, instead of its role, or below its row on a narrow screen.

use super::content::Content;
use super::row::Row;
use super::sizes::{Room, Sizes, WorkLocation};
use super::tallies::{PlacedTally, TallyLayout};
use consensus_protocols::protocol::NodeId;
use consensus_views::geometry::Rect;
use consensus_views::protocols::logs::EntryStyle;
use consensus_views::protocols::work::{Chip, Work};
use consensus_views::text;

/// The left indent of the work, px.
const INDENT: f64 = 10.0;
/// The padding on each side of a chip's text, px.
const PADDING: f64 = 6.0;
/// The gap between two chips, px.
const GAP: f64 = 4.0;
/// How far the work starts to the left of the log in the compact layout, px.
const COMPACT_OUTDENT: f64 = 8.0;
/// The maximum width of a chip's name, as a multiple of the font size.
const MAX_NAME_WIDTH: f64 = 6.0;
/// The width of the icon that marks the result of a coin flip, with its margin, as a multiple of the font size.
const COIN_WIDTH: f64 = 1.6;

/// The layout of one node's pending work.
#[derive(Clone, Debug, PartialEq)]
pub struct WorkArea {
    pub node: NodeId,
    /// Which copy of a Byzantine node the work belongs to.
    pub twin: usize,
    /// The bounding box. A line marks its left edge.
    pub area: Rect,
    /// The chips that fit. If some are omitted, the last chip shows their number.
    pub chips: Vec<(Rect, Chip)>,
    pub tallies: Vec<PlacedTally>,
    /// A text on what the node waits for, if no tallies are shown. If the work replaces the role, this is the heading
    /// of the tallies.
    pub note: Option<(Rect, String)>,
}

impl WorkArea {
    /// Lays out the work of a row. Returns `None` if no work is shown or there is no space for it.
    pub(super) fn of(content: &Content<'_>, row: &Row, sizes: &Sizes, room: Room) -> Option<WorkArea> {
        let open = content.open_work()?;
        let idle = Work::default();
        let work = open.of_twin(row.node, row.twin).unwrap_or(&idle);
        let tally_layout = TallyLayout { work, nodes: content.cluster.nodes.len(), font: room.font };
        let left = if sizes.compact { sizes.list() - COMPACT_OUTDENT } else { sizes.list() };
        let area = match WorkLocation::of(content, room)? {
            WorkLocation::Below => Rect::new(left, row.area.bottom(), room.width - left, sizes.below),
            WorkLocation::End => Rect::new(room.width - sizes.work, row.area.y, sizes.work, sizes.row),
            WorkLocation::Role => return Some(WorkArea::as_role(&tally_layout, row, room)),
        };
        let font = room.font;
        let left = area.x + INDENT;
        let width = area.width - INDENT;

        // Centre a line of chips and the lines of tallies vertically. The tallies share one line if space is short.
        let has_chips = open.has_chips && area.height >= room.chip_height() + room.tally_height();
        let chips_height = if has_chips { room.chip_height() } else { 0.0 };
        let line_height = room.tally_height().min(area.height);
        let is_stacked = chips_height + work.tallies.len() as f64 * line_height <= area.height;
        let line_count = if is_stacked { work.tallies.len().max(1) } else { 1 };
        let top = (area.middle().y - (chips_height + line_count as f64 * line_height) / 2.0).floor().max(area.y);
        let lines: Vec<Rect> = (0..line_count)
            .map(|index| Rect::new(left, top + chips_height + index as f64 * line_height, width, line_height))
            .collect();

        let mut chips = Vec::new();
        if has_chips {
            let mut x = left;
            for chip in fitting_chips(&work.chips, width, font) {
                let chip_area = Rect::new(x, top, chip_width(&chip, font), chips_height);
                x = chip_area.right() + GAP;
                chips.push((chip_area, chip));
            }
        }
        let tallies = tally_layout.labelled(&lines);
        let note = if tallies.is_empty() { first_fitting(&work.notes, lines[0], font) } else { None };
        (area.height > 0.0).then_some(WorkArea { node: row.node, twin: row.twin, area, chips, tallies, note })
    }

    /// Lays out the tallies and their heading in the area of the node's role. The result is empty if the role has text.
    fn as_role(tally_layout: &TallyLayout<'_>, row: &Row, room: Room) -> WorkArea {
        let area = row.role_area;
        let height = room.line_height() + room.tally_height();
        let mut placed =
            WorkArea { node: row.node, twin: row.twin, area, chips: Vec::new(), tallies: Vec::new(), note: None };
        let has_space = row.role.is_empty() && height <= area.height;
        if has_space && let Some(tally) = tally_layout.work.tallies.first() {
            let heading =
                Rect { y: (area.middle().y - height / 2.0).floor().max(area.y), height: room.line_height(), ..area };
            let name = tally.names[0];
            placed.note = first_fitting(&[format!("{name} from"), name.to_owned()], heading, room.font);
            placed.tallies = tally_layout.bare(Rect { y: heading.bottom(), height: room.tally_height(), ..area });
        }
        placed
    }
}

/// Returns the first note that fits into `line`, with its area.
fn first_fitting(notes: &[String], line: Rect, font: f64) -> Option<(Rect, String)> {
    let mut placed = notes.iter().map(|note| (Rect { width: text::regular(font).width(note), ..line }, note));
    placed.find(|(area, _)| area.width <= line.width).map(|(area, note)| (area, note.clone()))
}

fn chip_width(chip: &Chip, font: f64) -> f64 {
    let detail = if chip.detail.is_empty() { 0.0 } else { text::regular(font).width(&format!(" {}", chip.detail)) };
    let coin = if chip.is_tossed { COIN_WIDTH * font } else { 0.0 };
    (text::bold(font).width(&chip.name) + coin + detail + 2.0 * PADDING).ceil()
}

/// Returns as many leading chips as fit into `width`, followed by a chip such as "+3" if some are omitted.
fn fitting_chips(chips: &[Chip], width: f64, font: f64) -> Vec<Chip> {
    let truncate = |chip: &Chip| {
        let mut short = chip.clone();
        short.name = text::bold(font).truncated(&chip.name, MAX_NAME_WIDTH * font);
        short
    };
    let max_chips = (width / (2.0 * PADDING + GAP)) as usize;

    for count in (0..=chips.len().min(max_chips)).rev() {
        let mut visible: Vec<Chip> = chips[..count].iter().map(truncate).collect();
        let omitted = chips.len() - count;
        if omitted > 0 {
            visible.push(Chip::new(format!("+{omitted}"), "", None, EntryStyle::Unheard));
        }
        let width_with_gaps: f64 = visible.iter().map(|chip| chip_width(chip, font) + GAP).sum();
        if width_with_gaps <= width + GAP {
            return visible;
        }
    }
    Vec::new()
}
