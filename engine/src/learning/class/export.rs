//! Writes the marks of a class as CSV for a spreadsheet.

use super::marks::Mark;
use super::table::Table;
use csv::{QuoteStyle, Terminator, WriterBuilder};

/// The headings of the columns that the marks add to a table.
pub const MARK_COLUMNS: [&str; 3] = ["Solved", "Why not", "Notes"];

/// The heading of the column that the marks of a practice set add before the others.
const SCORE_COLUMN: &str = "Right answers";

/// Excel reads CSV as UTF-8 only behind this mark.
const BYTE_ORDER_MARK: &str = "\u{feff}";

/// Returns the table without its answers, and with the mark of each row.
///
/// A table with semicolons gets semicolons back, since its author's spreadsheet expects them; any other gets commas.
pub fn to_csv(table: &Table, marks: &[Mark]) -> String {
    let mut writer = WriterBuilder::new()
        .delimiter(if table.separator == b';' { b';' } else { b',' })
        .quote_style(QuoteStyle::Always)
        .terminator(Terminator::CRLF)
        .from_writer(Vec::from(BYTE_ORDER_MARK));
    let scored = marks.iter().any(|mark| mark.score.is_some());
    let mut write = |own: &[String], score: &str, added: [&str; 3]| {
        let own = (0..table.columns.len()).map(|column| own.get(column).map_or("", String::as_str));
        let cells = own.chain(scored.then_some(score)).chain(added);
        writer.write_record(cells.map(as_text)).expect("rows of one length go to memory");
    };
    write(&table.columns, SCORE_COLUMN, MARK_COLUMNS);
    for (row, mark) in table.rows.iter().zip(marks) {
        let score = mark.score.map(|score| score.right.to_string()).unwrap_or_default();
        write(&row.cells, &score, [mark.status.word(), mark.reason(), &mark.notes.join("; ")]);
    }
    String::from_utf8(writer.into_inner().expect("memory takes all")).expect("the cells are UTF-8")
}

/// Puts an apostrophe before a cell that a spreadsheet would run as a formula.
fn as_text(cell: &str) -> String {
    let is_formula = cell.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    if is_formula { format!("'{cell}") } else { cell.to_owned() }
}
