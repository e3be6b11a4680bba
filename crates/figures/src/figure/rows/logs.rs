//! Fills a figure's table with the nodes' logs: one row per node, and one column per log index.
//!
//! *Epoch* is the general name for a term, ballot or view.

use super::table::Table;
use crate::drawing::Ink;
use crate::figure::sheet::Sheet;
use crate::figure::stripes::Stripes;
use crate::figure::symbol::{Cell, Symbol};
use crate::figure::words;
use consensus_protocols::protocol::{NodeId, Problem, ProtocolInfo};
use consensus_stage::entry_key::EntryKey;
use consensus_stage::words as stage;
use consensus_views::english::upper;
use consensus_views::protocols::logs::overview::Overview;
use consensus_views::protocols::logs::{self, EntryStyle, Logs};
use consensus_views::state::cluster::Cluster;
use std::ops::Range;

/// Appears in the corner of a cell whose command was sent twice.
const DUPLICATE_MARK: &str = "*";

/// Adds the log columns to `table`, and their legend and notes to `sheet`.
pub(super) fn fill(
    table: &mut Table,
    sheet: &mut Sheet,
    logs: &Logs,
    overview: &Overview,
    cluster: &Cluster,
    protocol: &ProtocolInfo,
) {
    let key = EntryKey::of(cluster);
    let log_of = |node: NodeId| &logs.lists[node.index()];
    table.group(&upper(if logs.columns.is_empty() { "" } else { protocol.position_word }), "");
    let mut previous = 0;
    for (column, index) in logs.columns.iter().enumerate() {
        add_stripes(table, overview, previous + 1..*index, protocol.problem);
        table.column(&index.to_string(), |node| entry_symbol(log_of(node).cells[column].as_ref(), cluster, key));
        previous = *index;
    }
    // A log that ends before the visible columns gets a label that says how far it lags.
    table.column("", |node| log_of(node).before.map_or(Symbol::Empty, |count| Symbol::Words(stage::behind(count))));
    table.has_commit_lines = protocol.problem == Problem::Replication && !logs.columns.is_empty();
    add_legend(sheet, logs, cluster, key);
}

/// Adds a column with the stripes for these indexes, unless there are none.
pub(crate) fn add_stripes(table: &mut Table, overview: &Overview, indexes: Range<u64>, problem: Problem) {
    let label = match indexes.end - indexes.start {
        0 => return,
        1 => indexes.start.to_string(),
        _ => format!("{}–{}", indexes.start, indexes.end - 1),
    };
    // In the table, the second twins follow the nodes.
    let logs: Vec<_> = overview.logs.iter().chain(overview.second_twins.iter().map(|(_, log)| log)).collect();
    table.column(&label, |row| {
        let parts = overview.segments.iter().copied().zip(logs[row.index()].fills.iter().cloned());
        let parts = parts.filter(|(segment, _)| indexes.contains(&segment.first)).collect();
        Symbol::Stripes(Stripes { parts, problem })
    });
}

/// Returns the table cell for a log entry, which is empty if the node has no entry at that index.
fn entry_symbol(cell: Option<&logs::Cell>, cluster: &Cluster, key: EntryKey) -> Symbol {
    let Some(cell) = cell else { return Symbol::Empty };
    let mut description = key.meaning(cell.style).to_owned();
    let mut corner = String::new();
    // Print the epoch in every cell, because a reader cannot inspect an entry on paper.
    if !cluster.epoch_word.is_empty() && cell.epoch > 0 {
        description = format!("{}, {description}", stage::epoch(cluster.epoch_word, cell.epoch));
        corner = cell.epoch.to_string();
    }
    if cell.again {
        corner.push_str(DUPLICATE_MARK);
    }
    Symbol::Cell(Cell {
        description,
        corner,
        frame: cell.differs.then_some(Ink::Alarm),
        ..Cell::new(if cell.text.is_empty() { words::NO_OP } else { &cell.text }, cell.colour, cell.style)
    })
}

/// Adds a legend entry for each cell style and corner mark that occurs in `logs`.
fn add_legend(sheet: &mut Sheet, logs: &Logs, cluster: &Cluster, key: EntryKey) {
    let cells = || logs.lists.iter().flat_map(|list| list.cells.iter().flatten());
    let styles = [EntryStyle::Confirmed, EntryStyle::Unheard, EntryStyle::Waiting, EntryStyle::Replaced];
    for style in styles.into_iter().filter(|style| cells().any(|cell| cell.style == *style)) {
        sheet.explain(Symbol::Cell(Cell::sample(style)), key.meaning(style));
    }
    let sample = Cell::sample(EntryStyle::Confirmed);
    if cells().any(|cell| cell.differs) {
        sheet.explain(Symbol::Cell(Cell { frame: Some(Ink::Alarm), ..sample.clone() }), words::DIFFERS);
    }
    let newest_epoch = cells().map(|cell| cell.epoch).max().unwrap_or(0);
    if !cluster.epoch_word.is_empty() && newest_epoch > 0 {
        let meaning = format!("written in {}", stage::epoch(cluster.epoch_word, newest_epoch));
        sheet.explain(Symbol::Cell(Cell { corner: newest_epoch.to_string(), ..sample.clone() }), &meaning);
    }
    if cells().any(|cell| cell.again) {
        sheet.explain(Symbol::Cell(Cell { corner: DUPLICATE_MARK.to_owned(), ..sample }), stage::AGAIN);
    }
}

/// Converts an index into `logs.columns` to a column of the table, which has an extra column for each range of stripes.
pub(crate) fn table_column(logs: &Logs, column: usize) -> usize {
    let begins_with_stripes = logs.columns.first().is_some_and(|first| *first > 1);
    column + usize::from(begins_with_stripes) + (0..=column).filter(|earlier| logs.skips_before(*earlier)).count()
}

/// Returns the label of the line that marks how far one side of a partition has committed.
pub(crate) fn line_label(logs: &Logs, side: usize) -> String {
    format!("{} {}", stage::CONFIRMED.0, stage::committed_extent(&logs.lines[side], logs))
}
