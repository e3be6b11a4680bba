//! Draws the annotations between the nodes' rows in a figure.
//!
//! Each side of a network partition has a horizontal *band* above its rows, with a note on its quorum. A vertical
//! *commit line* marks the end of its committed entries, and a dashed *wall* separates it from the next side.
//!
//! Coordinates come from the web page's layout, the [`Board`], of which the figure omits the leftmost `crop` pixels.

use super::fit::LEGIBLE_WIDTH;
use super::logs;
use super::table::{GAP, Table};
use crate::drawing::{Ink, Stroke};
use crate::figure::pixels;
use crate::figure::sheet::Sheet;
use consensus_stage::layout::{Board, CommitLine, Note, NoteKind};
use consensus_stage::words as stage;
use consensus_views::protocols::logs::Logs;
use consensus_views::text::{BODY, SMALL};

/// The distance between a commit line and its label.
const LABEL_GAP: i32 = 7;
const LINE_HEIGHT: i32 = 20;
pub(crate) const COMMIT_LINE: Stroke = Stroke::solid(Ink::Text, 2.5);
pub(crate) const WALL: Stroke = Stroke { ink: Ink::Alarm, width: 3.0, dashes: &[10.0, 5.0] };

fn commit_lines<'a>(board: &'a Board, table: &Table) -> &'a [CommitLine] {
    if table.has_commit_lines { &board.commit_lines } else { &[] }
}

fn side_notes(board: &Board) -> impl Iterator<Item = &Note> {
    board.notes.iter().filter(|note| matches!(note.kind, NoteKind::Side(_)))
}

/// Returns the left and the right edge of a note.
fn note_edges(note: &Note, crop: i32) -> (i32, i32) {
    let left = (note.area.x as i32 - crop).max(0);
    (left, left + note.area.width as i32)
}

/// Returns the rightmost edge of the notes that are level with the top of a commit line.
pub(crate) fn right_edge_of_notes(board: &Board, crop: i32) -> i32 {
    let is_beside_line = |note: &&Note| board.commit_lines.iter().any(|line| line.area.y == note.area.y);
    side_notes(board).filter(is_beside_line).map(|note| note_edges(note, crop).1).max().unwrap_or(0)
}

/// Returns how far the first band must move up, so that the table's headings fit between it and the first row.
pub(crate) fn rise(board: &Board, table: &Table) -> i32 {
    let top = board.rows[0].area.y as i32;
    let label_bottoms = commit_lines(board, table).iter().map(|line| line.area.y as i32 + LINE_HEIGHT);
    let text_bottoms =
        side_notes(board).map(|note| note.area.bottom() as i32).chain(label_bottoms).filter(|bottom| *bottom <= top);
    text_bottoms.max().unwrap_or(0) + table.heading_height() - top
}

/// Draws the notes, commit lines and walls. The first band is moved up by `rise`.
pub(crate) fn draw(sheet: &mut Sheet, board: &Board, table: &Table, logs: &Logs, rise: i32, crop: i32) {
    let shifted_y = |y: f64| if y < board.rows[0].area.y { y as i32 - rise } else { y as i32 };
    for note in side_notes(board) {
        // Here the title is not bold, so it always needs a colon.
        let with_colon = |(title, rest): &(String, String)| format!("{}:{rest}", title.trim_end_matches(':'));
        let text: String = note.lines.iter().map(with_colon).collect();
        let (left, right) = note_edges(note, crop);
        pixels::text(&mut sheet.drawing, (left, shifted_y(note.area.middle().y)), &text, BODY, Ink::Text);
        sheet.width = sheet.width.max(right);
    }

    for line in commit_lines(board, table) {
        let first_uncommitted = match line.after {
            0 => logs::table_column(logs, 0),
            after => logs::table_column(logs, after - 1) + 1,
        };
        let x = table.columns[first_uncommitted].x - table.gap() / 2;
        let y = shifted_y(line.area.y);
        let mut top = y + 2;
        // Interrupt the line where it would cross a title.
        if let Some((above, below)) = table.title_span_at(x, board.rows[0].area.y as i32)
            && top < above
        {
            pixels::line(&mut sheet.drawing, (x, top), (x, above), COMMIT_LINE);
            top = below;
        }
        pixels::line(&mut sheet.drawing, (x, top), (x, line.area.bottom() as i32 - 2), COMMIT_LINE);
        if let Some(side) = line.labelled {
            let min_x = right_edge_of_notes(board, crop) + GAP;
            draw_commit_label(sheet, logs::line_label(logs, side), (x, y), min_x);
        }
    }
    draw_walls(sheet, board);
}

/// Labels the commit line whose top is at `(x, y)`. The label goes to the right of the line, unless it would make the
/// figure too wide and there is space between `min_x` and the line.
fn draw_commit_label(sheet: &mut Sheet, label: String, (x, y): pixels::At, min_x: i32) {
    // To the right of the line, the label is above uncommitted entries, so an arrow points back to the committed
    // ones.
    let right_label = format!("← {label}");
    let left_x = x - LABEL_GAP - BODY.width(&label);
    let overflows_right = x + LABEL_GAP + BODY.width(&right_label) > LEGIBLE_WIDTH;
    let goes_left = overflows_right && left_x >= min_x;
    let (x, label) = if goes_left { (left_x, label) } else { (x + LABEL_GAP, right_label) };
    pixels::text(&mut sheet.drawing, (x, y + LINE_HEIGHT / 2), &label, BODY, Ink::Text);
    sheet.width = sheet.width.max(x + BODY.width(&label));
}

fn draw_walls(sheet: &mut Sheet, board: &Board) {
    let label_width = SMALL.width(stage::NO_MESSAGE_PASSES);
    for y in board.walls.iter().map(|wall| wall.middle().y as i32) {
        // The label takes at most a third of the width.
        sheet.width = sheet.width.max(3 * label_width);
        pixels::line(&mut sheet.drawing, (0, y), (sheet.width - label_width - GAP, y), WALL);
        pixels::text(&mut sheet.drawing, (sheet.width - label_width, y), stage::NO_MESSAGE_PASSES, SMALL, Ink::Alarm);
    }
}
