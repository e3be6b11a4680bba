//! Draws the storyboard of a run that reaches a position.

use super::layout::{Layout, MEDIUM, TIGHT};
use super::symbols::{self, Look, SAMPLE};
use super::table::{Row, Table};
use super::words;
use consensus_figures::figure::sheet::{self, Sheet};
use consensus_figures::figure::storyboard::grid::{self, NARROWEST, Tile, share};
use consensus_figures::figure::storyboard::{LOST, Mark, NEW, draw_mark};
use consensus_position::internal::{Panel, Position};

/// Half the height of the cells for which the marks are made.
const HALF_MARKED: i32 = 10;

/// Draws the panels for a sheet of this width, or a wider one if a single panel needs that.
pub fn draw(position: &Position, panels: &[Panel], width: i32) -> Sheet {
    let has_commands = Table::of(position).is_some_and(|table| table.has_commands());
    let tables = Vec::from_iter(panels.iter().filter_map(|panel| table(panel, has_commands)));
    let (across, layout) = arrange(&tables, width);
    let mut sheet = Sheet { width: width.max(layout.width), ..Sheet::default() };
    let (mut tiles, mut marks) = (Vec::new(), Vec::new());
    for (index, (panel, table)) in panels.iter().zip(&tables).enumerate() {
        let change = |row, column| table.change(&tables[index.checked_sub(1)?], row, column);
        let (middles, height) = layout.middles(table.rows.iter().map(|_| 0));
        let mut picture = layout.draw(table, &middles, |_, _| Look::Plain);
        let title = format!("{} {}", words::label(position, index, panels.len()), panel.title);
        sheet.description += &(sheet::said(&title) + &sheet::said(&panel.caption));
        for (row, (own, middle)) in table.rows.iter().zip(middles).enumerate() {
            sheet.description += &table.describe(own, |column| change(row, column).map(meaning));
            for (column, &(x, width)) in layout.columns().iter().enumerate() {
                let Some(mark) = change(row, column) else { continue };
                let is_empty = column >= own.cells.len();
                let y = if is_empty { middle } else { middle - layout.cell_height / 2 + HALF_MARKED };
                draw_mark(&mut picture, mark, (x, y), width, is_empty);
                marks.push(mark);
            }
        }
        tiles.push(Tile { title, picture, height, sentence: panel.caption.clone() });
    }
    grid::draw(&mut sheet, tiles.into_iter(), across);
    explain(&mut sheet, &tables, &marks);
    sheet.notes.extend(words::reading(position, has_commands));
    sheet
}

/// Returns the table of a panel. The commands of a run are shown only if the position `has_commands` of its own.
fn table(panel: &Panel, has_commands: bool) -> Option<Table> {
    let mut table = Table::of(&panel.state)?;
    for (index, row) in table.rows.iter_mut().enumerate() {
        row.leads = panel.leader == Some(index);
        // The word "empty" would cover the marks of lost entries.
        row.blank = "";
        row.cells.iter_mut().flatten().filter(|_| !has_commands).for_each(|cell| cell.command.clear());
    }
    Some(table)
}

/// Returns how many panels stand side by side, and their layout. The cells are tight only if that saves a line of panels.
fn arrange(tables: &[Table], width: i32) -> (usize, Layout) {
    let lines = |layout: &Layout| {
        let most = (1..=tables.len()).rfind(|across| share(width, *across) >= layout.width.max(NARROWEST));
        most.map(|across| tables.len().div_ceil(across))
    };
    let [medium, tight] = [MEDIUM, TIGHT].map(|scale| Layout::of(tables, scale));
    let layout = if lines(&medium).is_some() && lines(&medium) == lines(&tight) { medium } else { tight };
    (lines(&layout).map_or(1, |lines| tables.len().div_ceil(lines)), layout)
}

fn meaning(mark: Mark) -> &'static str {
    if mark == Mark::New { NEW } else { LOST }
}

/// Adds the looks of nodes and the marks that the panels use to the key.
fn explain(sheet: &mut Sheet, tables: &[Table], marks: &[Mark]) {
    let node = |row: Row| symbols::sample(|drawing| symbols::node(drawing, &row, (0, 0), (SAMPLE, SAMPLE)));
    let rows = || tables.iter().flat_map(|table| &table.rows);
    if rows().any(|row| row.leads) {
        let role = if tables[0].has_logs { words::LEADER } else { words::PROPOSER };
        sheet.explain(node(Row { leads: true, ..Row::default() }), role);
    }
    if rows().any(|row| row.down) {
        sheet.explain(node(Row { down: true, ..Row::default() }), words::CRASHED);
    }
    for (mark, y) in [(Mark::New, 6), (Mark::Lost, 0)].into_iter().filter(|(mark, _)| marks.contains(mark)) {
        sheet.explain(symbols::sample(|drawing| draw_mark(drawing, mark, (5, y), 8, true)), meaning(mark));
    }
}
