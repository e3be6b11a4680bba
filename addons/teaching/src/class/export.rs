//! Writes the marks of a class as CSV for a spreadsheet.

use super::marks::{Mark, Status};
use super::table::Table;
use csv::{QuoteStyle, Terminator, WriterBuilder};

/// The headings of the columns that the marks add to a table.
pub(crate) const MARK_COLUMNS: [&str; 3] = ["Solved", "Why not", "Notes"];

/// The heading of an extra column for practice sets, which are scored by the number of right answers.
const SCORE_COLUMN: &str = "Right answers";

/// Excel reads CSV as UTF-8 only after this mark.
const BYTE_ORDER_MARK: &str = "\u{feff}";

/// The characters with which a spreadsheet's formula can begin.
const FORMULA_STARTS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// The characters at which a spreadsheet may begin a new cell.
const SEPARATORS: [char; 5] = [',', ';', '\t', '\r', '\n'];

/// Returns the submissions table as CSV, with the answer columns removed and each row's mark appended.
pub fn to_csv(table: &Table, marks: &[Mark]) -> String {
    let has_scores = marks.iter().any(|mark| mark.score.is_some());
    let mut headings = MARK_COLUMNS.to_vec();
    if has_scores {
        headings.insert(0, SCORE_COLUMN);
    }
    let cells = |mark: &Mark| {
        let mut cells = Vec::new();
        if has_scores {
            cells.push(mark.score.map(|score| score.right.to_string()).unwrap_or_default());
        }
        let is_yes_or_no = matches!(mark.status, Status::Met | Status::NotMet | Status::Missing);
        let solved = if is_yes_or_no && mark.is_undecided(&[]) { "undecided" } else { mark.status.word() };
        cells.extend([solved.to_owned(), mark.reason().to_owned(), mark.notes.join("; ")]);
        cells
    };
    csv(Some(table), &headings, &mut marks.iter().take(table.rows.len()).map(cells))
}

/// Returns CSV with these `headings` and `rows`, preceded by the columns of `table` other than its answers.
///
/// A table with semicolons gets semicolons back, since its author's spreadsheet expects them; any other gets commas.
pub(crate) fn csv(table: Option<&Table>, headings: &[&str], rows: &mut dyn Iterator<Item = Vec<String>>) -> String {
    let mut writer = WriterBuilder::new()
        .delimiter(if table.is_some_and(|table| table.separator == b';') { b';' } else { b',' })
        .quote_style(QuoteStyle::Always)
        .terminator(Terminator::CRLF)
        .from_writer(Vec::from(BYTE_ORDER_MARK));
    let columns = table.map(|table| table.columns.as_slice()).unwrap_or_default();
    let students = table.map(|table| table.rows.as_slice()).unwrap_or_default();
    let mut write_row = |original: &[String], added: &mut dyn Iterator<Item = &str>| {
        let original =
            (0..columns.len()).map(|column| escape_formulas(original.get(column).map_or("", String::as_str)));
        writer.write_record(original.chain(added.map(escape_formulas))).expect("rows of one length go to memory");
    };
    write_row(columns, &mut headings.iter().copied());
    for (index, added) in rows.enumerate() {
        write_row(students.get(index).map_or(&[], |row| &row.cells), &mut added.iter().map(String::as_str));
    }
    String::from_utf8(writer.into_inner().expect("memory takes all")).expect("the cells are UTF-8")
}

/// Puts an apostrophe wherever a spreadsheet could begin a formula in `cell`: at its start, and after each separator,
/// because a spreadsheet in another locale splits the cell there. Moodle writes a lone `-` for "none", which stays.
pub(crate) fn escape_formulas(cell: &str) -> String {
    if cell.trim() == "-" {
        return cell.to_owned();
    }
    let is_invisible = |character: char| {
        character.is_whitespace() || character.is_control() || matches!(character, '\u{200b}'..='\u{200f}' | '\u{feff}')
    };
    let mut escaped = String::with_capacity(cell.len());
    for (index, piece) in cell.split_inclusive(SEPARATORS).enumerate() {
        let is_formula = if index == 0 {
            let visible = cell.trim_start_matches(|character| character == '"' || is_invisible(character));
            cell.starts_with(['\t', '\r']) || visible.starts_with(FORMULA_STARTS)
        } else {
            piece.trim_start_matches('"').starts_with(FORMULA_STARTS)
        };
        if is_formula {
            escaped.push('\'');
        }
        escaped += piece;
    }
    escaped
}
