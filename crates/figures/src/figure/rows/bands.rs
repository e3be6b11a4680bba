//! What stands between the rows: the walls of the network, the note of each side, and its commit line.

use super::fit::LEGIBLE_WIDTH;
use super::logs;
use super::table::{GAP, Table};
use crate::drawing::{Ink, Stroke};
use crate::figure::pixels;
use crate::figure::sheet::Sheet;
use consensus_stage::protocols::logs::Logs;
use consensus_stage::stage::layout::{Board, CommitLine, Note, NoteKind};
use consensus_stage::stage::words as stage;
use consensus_stage::text::{BODY, SMALL};

/// The height of a line of words.
const LINE: i32 = 20;
pub const COMMIT_LINE: Stroke = Stroke::solid(Ink::Text, 2.5);
pub const WALL: Stroke = Stroke { ink: Ink::Alarm, width: 3.0, dashes: &[10.0, 5.0] };

fn commit_lines<'a>(board: &'a Board, table: &Table) -> &'a [CommitLine] {
    if table.has_commit_lines { &board.commit_lines } else { &[] }
}

fn side_notes(board: &Board) -> impl Iterator<Item = &Note> {
    board.notes.iter().filter(|note| matches!(note.kind, NoteKind::Side(_)))
}

/// Returns the left and the right edge of a note, in a figure that lacks the first `cut` pixels of the stage.
fn edges(note: &Note, cut: i32) -> (i32, i32) {
    let left = (note.area.x as i32 - cut).max(0);
    (left, left + note.area.width as i32)
}

/// Returns the right edge of the notes that share their line with a commit line.
pub fn beside_commit_lines(board: &Board, cut: i32) -> i32 {
    let shares = |note: &&Note| board.commit_lines.iter().any(|line| line.area.y == note.area.y);
    side_notes(board).filter(shares).map(|note| edges(note, cut).1).max().unwrap_or(0)
}

/// Returns by how much the first band must rise, so that the table's headings fit between its words and the first row.
pub fn rise(board: &Board, table: &Table) -> i32 {
    let top = board.rows[0].area.y as i32;
    let label = commit_lines(board, table).iter().map(|line| line.area.y as i32 + LINE);
    let words = side_notes(board).map(|note| note.area.bottom() as i32).chain(label).filter(|bottom| *bottom <= top);
    words.max().unwrap_or(0) + table.heading_height() - top
}

/// Draws the bands, the first one higher by `rise`. The figure lacks the first `cut` pixels of the stage.
pub fn draw(sheet: &mut Sheet, board: &Board, table: &Table, logs: &Logs, rise: i32, cut: i32) {
    let height = |y: f64| y as i32 - if y < board.rows[0].area.y { rise } else { 0 };
    for note in side_notes(board) {
        // Here the title is not bold, so it always needs a colon.
        let with_colon = |(title, rest): &(String, String)| format!("{}:{rest}", title.trim_end_matches(':'));
        let words: String = note.lines.iter().map(with_colon).collect();
        let (left, right) = edges(note, cut);
        pixels::text(&mut sheet.drawing, (left, height(note.area.middle().y)), &words, BODY, Ink::Text);
        sheet.width = sheet.width.max(right);
    }
    for line in commit_lines(board, table) {
        let next = line.after.checked_sub(1).map_or(0, |last| logs::table_column(logs, last) + 1);
        let (x, y) = (table.columns[next].x - table.gap() / 2, height(line.area.y));
        let mut from = y + 2;
        if let Some((above, below)) = table.title_across(x, board.rows[0].area.y as i32).filter(|gap| from < gap.0) {
            pixels::line(&mut sheet.drawing, (x, from), (x, above), COMMIT_LINE);
            from = below;
        }
        pixels::line(&mut sheet.drawing, (x, from), (x, line.area.bottom() as i32 - 2), COMMIT_LINE);
        let Some(label) = line.labelled.map(|side| logs::line_label(logs, side)) else { continue };
        // After the line, the words stand above what is not committed, so they begin with an arrow.
        let (after, before) = (format!("← {label}"), x - 7 - BODY.width(&label));
        let is_before = x + 7 + BODY.width(&after) > LEGIBLE_WIDTH && before >= beside_commit_lines(board, cut) + GAP;
        let (x, label) = if is_before { (before, label) } else { (x + 7, after) };
        pixels::text(&mut sheet.drawing, (x, y + LINE / 2), &label, BODY, Ink::Text);
        sheet.width = sheet.width.max(x + BODY.width(&label));
    }
    let words = SMALL.width(stage::NO_MESSAGE_PASSES);
    for wall in board.walls.iter().map(|wall| wall.middle().y as i32) {
        sheet.width = sheet.width.max(3 * words);
        pixels::line(&mut sheet.drawing, (0, wall), (sheet.width - words - GAP, wall), WALL);
        pixels::text(&mut sheet.drawing, (sheet.width - words, wall), stage::NO_MESSAGE_PASSES, SMALL, Ink::Alarm);
    }
}
