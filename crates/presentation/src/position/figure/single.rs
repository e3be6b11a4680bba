//! Draws one position: bare for a question, and with marks and remarks for an answer.

use super::layout::{LARGE, Layout, MEDIUM};
use super::symbols::{self, Look, SAMPLE};
use super::table::{Cell, Table};
use super::words;
use crate::position::diagram::{self, Picture};
use consensus_figures::drawing::Ink;
use consensus_figures::figure::pixels;
use consensus_figures::figure::sheet::{self, Page, Sheet};
use consensus_figures::figure::storyboard::grid::LINE;
use consensus_position::internal::{self as position, Answer, Detail, Finding, Position};
use consensus_stage::text::Font;

/// The fonts of the words beside a row: those that were given, and those of the answer.
const STATUS: Font = Font(12, true);
const REMARK: Font = Font(12, false);
/// The space before those words.
const BESIDE: i32 = 16;
/// The least width to which they are wrapped, and the one that they get before the cells may be large.
const WRAPPED: (i32, i32) = (140, 260);
/// The least width of an argument beside a diagram.
const ARGUMENT: i32 = 300;

/// Draws a position for a sheet of this width, with the assumptions that a student needs.
pub fn question(position: &Position, width: i32) -> Sheet {
    let mut sheet = draw(position, None, width);
    sheet.notes.push(words::assumptions(position));
    sheet
}

/// Draws a position with what `answer` says about its rows and cells, and with these of its `details`.
pub fn answer(position: &Position, answer: &Answer, details: &[Detail], width: i32) -> Sheet {
    let mut sheet = draw(position, Some(answer), width);
    sheet.notes.extend(details.iter().map(words::detail));
    sheet.notes.push(answer.assumptions.clone());
    sheet
}

fn draw(position: &Position, answer: Option<&Answer>, width: i32) -> Sheet {
    let table = match position {
        Position::Raft(logs) => Table::of_logs(logs),
        Position::Paxos(acceptors) => Table::of_acceptors(acceptors),
        Position::Broadcast(typed) => return of_diagram(diagram::draw(typed, answer, false), answer, width),
    };
    let mut sheet = of_table(&table, answer, width);
    let describe = |(index, row)| {
        let remark = Some(remark(answer, index)).filter(|text| !text.is_empty());
        let row = table.describe(row, |column| look(answer, index, column).meaning());
        row + &remark.map(|text| sheet::said(&format!("{}: {text}", table.rows[index].name))).unwrap_or_default()
    };
    sheet.description = table.rows.iter().enumerate().map(describe).collect();
    if let Some(given) = words::latest_term(position) {
        pixels::text(&mut sheet.drawing, (0, sheet.height + LINE), &given, STATUS, Ink::Text);
        sheet.height += 2 * LINE - 4;
        sheet.description += &sheet::said(&given);
    }
    sheet.notes.extend(words::reading(position, table.has_commands()));
    sheet
}

/// Sets the findings of an answer beside a diagram, which is high and often narrow, or else below it.
fn of_diagram(picture: Picture, answer: Option<&Answer>, width: i32) -> Sheet {
    let Picture { mut drawing, description, .. } = picture;
    let (right, bottom) = (picture.width as i32, picture.height as i32);
    let width = width.max(right);
    let (x, y) = if right + BESIDE + ARGUMENT <= width { (right + BESIDE, 0) } else { (0, bottom) };
    let (mut page, mut description) = (Page::new(0, width - x), sheet::said(&description));
    for Finding { text, .. } in answer.iter().flat_map(|answer| &answer.findings) {
        page.paragraph(text, REMARK, Ink::Text);
        description += &sheet::said(text);
    }
    let height = bottom.max(y + page.y);
    drawing.append_group(page.drawing, pixels::point((x, y)));
    Sheet { drawing, width, height, description, ..Sheet::default() }
}

fn look(answer: Option<&Answer>, row: usize, column: usize) -> Look {
    let cell = position::Cell { row, column };
    match answer {
        Some(answer) if answer.at_fault.contains(&cell) => Look::AtFault,
        Some(answer) if answer.at_risk.contains(&cell) => Look::AtRisk,
        _ => Look::Plain,
    }
}

fn remark(answer: Option<&Answer>, row: usize) -> &str {
    answer.and_then(|answer| answer.remarks.get(row)).map_or("", |remark| &remark.text)
}

/// Draws a table with the words beside its rows. The sheet is wider than `width` if the table needs that.
fn of_table(table: &Table, answer: Option<&Answer>, width: i32) -> Sheet {
    let beside = |row: usize| [(table.rows[row].status.as_str(), STATUS), (remark(answer, row), REMARK)];
    let rows = 0..table.rows.len();
    let widest = rows.clone().flat_map(beside).map(|(text, font)| font.width(text)).max().unwrap_or(0);
    let needed =
        |layout: &Layout, wrapped: i32| layout.width + if widest > 0 { BESIDE + widest.min(wrapped) } else { 0 };
    let [large, medium] = [LARGE, MEDIUM].map(|scale| Layout::of(std::slice::from_ref(table), scale));
    // Only a slide that lacks height asks for more width than paper has.
    let layout = if needed(&large, WRAPPED.1) <= width && width <= super::WIDTH { large } else { medium };
    let (width, left) = (width.max(needed(&layout, WRAPPED.0)), layout.width + BESIDE);
    let wrap = |(text, font): (&str, Font)| font.wrap(text, width - left).into_iter().map(move |line| (line, font));
    let lines = Vec::from_iter(rows.clone().map(|row| Vec::from_iter(beside(row).into_iter().flat_map(wrap))));
    let (middles, height) = layout.middles(lines.iter().map(|own| LINE * own.len() as i32 + 4));
    let mut drawing = layout.draw(table, &middles, |row, column| look(answer, row, column));
    for (own, middle) in lines.iter().zip(middles) {
        for ((line, font), number) in own.iter().zip(0..) {
            let y = middle + LINE * number - LINE * (own.len() as i32 - 1) / 2;
            pixels::text(&mut drawing, (left, y), line, *font, Ink::Text);
        }
    }
    let mut sheet = Sheet { drawing, width, height, ..Sheet::default() };
    let sample = |cell, look| symbols::sample(|it| symbols::cell(it, cell, look, (0, 0), (SAMPLE, SAMPLE), STATUS));
    let filled = Cell::default();
    if table.has_holes() {
        sheet.explain(sample(None, Look::Plain), words::HOLE);
    }
    for look in rows.flat_map(|row| (0..table.rows[row].cells.len()).map(move |column| look(answer, row, column))) {
        if let Some(meaning) = look.meaning() {
            sheet.explain(sample(Some(&filled), look), meaning);
        }
    }
    sheet
}
