//! The logs of a replicated log as a table.

use super::table::Table;
use crate::drawing::Ink;
use crate::figure::sheet::Sheet;
use crate::figure::symbol::{Cell, Symbol};
use crate::figure::words;
use consensus_engine::protocol::{NodeId, Problem, ProtocolInfo};
use consensus_stage::english::upper;
use consensus_stage::protocols::logs::{self, List, Logs, Look};
use consensus_stage::stage::entry_key::EntryKey;
use consensus_stage::stage::words as stage;
use consensus_stage::state::cluster::Cluster;

/// The corner of a command that was sent twice.
const AGAIN: &str = "*";
/// The heading of a column that stands for entries that are left out.
const OMITTED: &str = "…";

pub fn fill(table: &mut Table, sheet: &mut Sheet, logs: &Logs, cluster: &Cluster, protocol: &ProtocolInfo) {
    let cells = || logs.lists.iter().flat_map(|list| list.cells.iter().flatten());
    let newest = cells().map(|cell| cell.epoch).max().unwrap_or(0);
    // A reader of paper cannot ask for the epoch of an entry.
    let numbered = !cluster.epoch_word.is_empty();
    let key = EntryKey::of(cluster);
    let symbol = |cell: &Option<logs::Cell>| {
        let Some(cell) = cell else { return Symbol::Empty };
        let epoch = if numbered && cell.epoch > 0 { cell.epoch.to_string() } else { String::new() };
        let mut description = key.meaning(cell.look).to_owned();
        if !epoch.is_empty() {
            description = format!("{}, {description}", stage::epoch(cluster.epoch_word, cell.epoch));
        }
        Symbol::Cell(Cell {
            description,
            corner: epoch + if cell.again { AGAIN } else { "" },
            frame: cell.differs.then_some(Ink::Alarm),
            ..Cell::new(if cell.text.is_empty() { words::NO_OP } else { &cell.text }, cell.colour, cell.look)
        })
    };
    let list = |node: NodeId| &logs.lists[node.index()];
    table.group(&upper(if logs.columns.is_empty() { "" } else { protocol.position_word }), "");
    for (column, position) in logs.columns.iter().enumerate() {
        if logs.skips_before(column) {
            let first_omitted = logs.columns[column - 1] + 1;
            let has_omitted = |list: &List| list.before.is_some() || list.cells[column..].iter().any(Option::is_some);
            let mark = |node| if has_omitted(list(node)) { Symbol::Words(OMITTED.to_owned()) } else { Symbol::Empty };
            table.column(OMITTED, &mark);
            sheet.notes.push(omitted(first_omitted, position - 1));
        }
        table.column(&position.to_string(), &|node| symbol(&list(node).cells[column]));
    }
    table.column("", &|node| list(node).before.map_or(Symbol::Empty, |count| Symbol::Words(stage::behind(count))));
    table.has_commit_lines = protocol.problem == Problem::Replication && !logs.columns.is_empty();
    if let Some(first @ 2..) = logs.columns.first() {
        sheet.notes.push(format!("Entries before {} {first} are not shown.", protocol.position_word));
    }
    let looks = [Look::Confirmed, Look::Unheard, Look::Waiting, Look::Replaced];
    for look in looks.into_iter().filter(|look| cells().any(|cell| cell.look == *look)) {
        sheet.explain(Symbol::Cell(Cell::sample(look)), key.meaning(look));
    }
    let sample = Cell::sample(Look::Confirmed);
    if cells().any(|cell| cell.differs) {
        sheet.explain(Symbol::Cell(Cell { frame: Some(Ink::Alarm), ..sample.clone() }), words::DIFFERS);
    }
    if numbered && newest > 0 {
        let meaning = format!("written in {}", stage::epoch(cluster.epoch_word, newest));
        sheet.explain(Symbol::Cell(Cell { corner: newest.to_string(), ..sample.clone() }), &meaning);
    }
    if cells().any(|cell| cell.again) {
        sheet.explain(Symbol::Cell(Cell { corner: AGAIN.to_owned(), ..sample }), stage::AGAIN);
    }
}

fn omitted(first: u64, last: u64) -> String {
    if first == last {
        format!("Entry {first} is not shown.")
    } else {
        format!("Entries {first} to {last} are not shown.")
    }
}

/// Returns the index in the table of a column of the logs. The table has a further column for each omitted range.
pub fn table_column(logs: &Logs, column: usize) -> usize {
    column + (0..=column).filter(|own| logs.skips_before(*own)).count()
}

/// Returns the words at the commit line of a side.
pub fn line_label(logs: &Logs, side: usize) -> String {
    format!("{} {}", stage::CONFIRMED.0, stage::committed_extent(&logs.lines[side], logs))
}
