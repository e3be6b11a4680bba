//! Draws a single position (a cluster state that the user types). As a question it is unannotated. As an answer it has
//! highlighted cells, and a remark beside each row.
//!
//! The solver's [`Answer`] has *findings* (the steps of its argument), *remarks* (one per node) and *details* (further
//! findings under a title). A cell *at fault* breaks a rule, whereas a cell *at risk* can still be overwritten.

use super::layout::{LARGE, Layout, MEDIUM};
use super::symbols::{self, Highlight, LEGEND_SYMBOL_SIZE};
use super::table::{Cell, Table};
use super::words;
use crate::diagram::{self, Picture};
use crate::{Answer, Detail, Finding, Position};
use consensus_figures::drawing::Ink;
use consensus_figures::figure::pixels;
use consensus_figures::figure::sheet::{self, Page, Sheet};
use consensus_figures::figure::storyboard::grid::LINE_HEIGHT;
use consensus_views::text::Font;

/// The font of facts that the position states, such as "leader".
const STATUS_FONT: Font = Font(12, true);
/// The font of the answer's remarks and findings.
const REMARK_FONT: Font = Font(12, false);
/// The gap between a table or diagram and the text beside it.
const TEXT_GAP: i32 = 16;
/// The minimum width at which the text beside a row wraps.
const MIN_TEXT_WIDTH: i32 = 140;
/// Large cells are used only if they leave this much width for the text beside a row.
const PREFERRED_TEXT_WIDTH: i32 = 260;
/// The minimum width of the findings beside a diagram.
const MIN_FINDINGS_WIDTH: i32 = 300;

/// Draws a position for a sheet of this width, with the assumptions that a student needs.
pub(super) fn question(position: &Position, width: i32) -> Sheet {
    let mut sheet = draw(position, None, width);
    sheet.notes.push(words::assumptions(position));
    sheet
}

/// Draws a position with the highlights and remarks of `answer`, and adds `details` as notes.
pub(super) fn answer(position: &Position, answer: &Answer, details: &[Detail], width: i32) -> Sheet {
    let mut sheet = draw(position, Some(answer), width);
    sheet.notes.extend(details.iter().map(words::detail));
    sheet.notes.push(answer.assumptions.clone());
    sheet
}

fn draw(position: &Position, answer: Option<&Answer>, width: i32) -> Sheet {
    let table = match position {
        Position::Raft(logs) => Table::of_logs(logs),
        Position::Paxos(acceptors) => Table::of_acceptors(acceptors),
        Position::Broadcast(broadcasts) => {
            let show_clocks = false;
            return diagram_sheet(diagram::draw(broadcasts, answer, show_clocks), answer, width);
        }
    };
    let mut sheet = table_sheet(&table, answer, width);
    for (index, row) in table.rows.iter().enumerate() {
        sheet.description += &table.describe(row, |column| highlight(answer, index, column).meaning());
        let text = remark(answer, index);
        if !text.is_empty() {
            sheet.description += &sheet::as_sentence(&format!("{}: {text}", row.name));
        }
    }
    if let Some(term_note) = words::latest_term(position) {
        pixels::text(&mut sheet.drawing, (0, sheet.height + LINE_HEIGHT), &term_note, STATUS_FONT, Ink::Text);
        sheet.height += 2 * LINE_HEIGHT - 4;
        sheet.description += &sheet::as_sentence(&term_note);
    }
    sheet.notes.extend(words::notation_note(position, table.has_commands()));
    sheet
}

/// Places the answer's findings beside a diagram, which is often tall and narrow, or below it if there is no room.
fn diagram_sheet(picture: Picture, answer: Option<&Answer>, width: i32) -> Sheet {
    let Picture { mut drawing, description, .. } = picture;
    let (right, bottom) = (picture.width as i32, picture.height as i32);
    let width = width.max(right);
    let (x, y) = if right + TEXT_GAP + MIN_FINDINGS_WIDTH <= width { (right + TEXT_GAP, 0) } else { (0, bottom) };
    let mut page = Page::new(0, width - x);
    let mut description = sheet::as_sentence(&description);
    for Finding { text, .. } in answer.iter().flat_map(|answer| &answer.findings) {
        page.paragraph(text, REMARK_FONT, Ink::Text);
        description += &sheet::as_sentence(text);
    }
    let height = bottom.max(y + page.y);
    drawing.append_group(page.drawing, pixels::point((x, y)));
    Sheet { drawing, width, height, description, ..Sheet::default() }
}

fn highlight(answer: Option<&Answer>, row: usize, column: usize) -> Highlight {
    let cell = crate::Cell { row, column };
    match answer {
        Some(answer) if answer.at_fault.contains(&cell) => Highlight::AtFault,
        Some(answer) if answer.at_risk.contains(&cell) => Highlight::AtRisk,
        _ => Highlight::Plain,
    }
}

fn remark(answer: Option<&Answer>, row: usize) -> &str {
    answer.and_then(|answer| answer.remarks.get(row)).map_or("", |remark| &remark.text)
}

/// Draws a table with a status and a remark beside each row. The sheet grows beyond `width` if necessary.
fn table_sheet(table: &Table, answer: Option<&Answer>, width: i32) -> Sheet {
    let side_texts = |row: usize| [(table.rows[row].status.as_str(), STATUS_FONT), (remark(answer, row), REMARK_FONT)];
    let rows = 0..table.rows.len();
    let widest = rows.clone().flat_map(side_texts).map(|(text, font)| font.width(text)).max().unwrap_or(0);
    let (layout, width) = choose_layout(table, widest, width);

    let left = layout.width + TEXT_GAP;
    let wrap = |(text, font): (&str, Font)| font.wrap(text, width - left).into_iter().map(move |line| (line, font));
    let wrap_row = |row: usize| Vec::from_iter(side_texts(row).into_iter().flat_map(wrap));
    let lines_by_row = Vec::from_iter(rows.map(wrap_row));
    let (row_centres, height) =
        layout.row_centres(lines_by_row.iter().map(|lines| LINE_HEIGHT * lines.len() as i32 + 4));
    let mut drawing = layout.draw(table, &row_centres, |row, column| highlight(answer, row, column));
    for (lines, centre_y) in lines_by_row.iter().zip(row_centres) {
        for ((line, font), number) in lines.iter().zip(0..) {
            // Centre the block of lines on the row.
            let y = centre_y + LINE_HEIGHT * number - LINE_HEIGHT * (lines.len() as i32 - 1) / 2;
            pixels::text(&mut drawing, (left, y), line, *font, Ink::Text);
        }
    }
    let mut sheet = Sheet { drawing, width, height, ..Sheet::default() };
    add_legend(&mut sheet, table, answer);
    sheet
}

/// Chooses the cell size for a table with text of `text_width` beside it. Also returns the width of the sheet.
fn choose_layout(table: &Table, text_width: i32, width: i32) -> (Layout, i32) {
    let required_width = |layout: &Layout, wrap_width: i32| {
        if text_width > 0 { layout.width + TEXT_GAP + text_width.min(wrap_width) } else { layout.width }
    };
    let [large, medium] = [LARGE, MEDIUM].map(|scale| Layout::of(std::slice::from_ref(table), scale));
    // A width above that of paper means a slide that is short of height, so large cells would not help.
    let fits_large = required_width(&large, PREFERRED_TEXT_WIDTH) <= width && width <= super::PAPER_WIDTH;
    let layout = if fits_large { large } else { medium };
    let width = width.max(required_width(&layout, MIN_TEXT_WIDTH));
    (layout, width)
}

/// Adds the cell styles that occur in the table to the legend.
fn add_legend(sheet: &mut Sheet, table: &Table, answer: Option<&Answer>) {
    let size = (LEGEND_SYMBOL_SIZE, LEGEND_SYMBOL_SIZE);
    let legend_symbol =
        |cell, style| symbols::legend_symbol(|drawing| symbols::cell(drawing, cell, style, (0, 0), size, STATUS_FONT));
    let filled = Cell::default();
    if table.has_holes() {
        sheet.explain(legend_symbol(None, Highlight::Plain), words::HOLE);
    }
    for (index, row) in table.rows.iter().enumerate() {
        for column in 0..row.cells.len() {
            let style = highlight(answer, index, column);
            if let Some(meaning) = style.meaning() {
                sheet.explain(legend_symbol(Some(&filled), style), meaning);
            }
        }
    }
}
