//! Labels the columns and the entries of the logs in a protocol's own terms.

use super::words;
use consensus_simulation::simulation::World;
use consensus_views::protocols;
use consensus_views::protocols::logs::{Cell, Logs};
use consensus_views::state::node_log::NodeLog;
use std::collections::BTreeMap;

/// The length of an entry's tag. No form is a bare number, which would look like an index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TagForm {
    /// "term 2" or "⟨2,7⟩".
    Full,
    /// "t2" or "2,7".
    Short,
    /// "t2" or "e2".
    EpochOnly,
}

/// The terms in which a protocol identifies its entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLabels {
    /// The name of a column's number, such as "index" or "slot".
    pub(crate) index_word: &'static str,
    epoch_word: &'static str,
    /// The first index of each visible epoch, if the entries have zxids.
    epoch_starts: Option<BTreeMap<u64, u64>>,
    highest_epoch: u64,
    last_index: u64,
}

impl LogLabels {
    pub fn of(world: &World, logs: &Logs) -> LogLabels {
        let protocol = world.scenario().protocol;
        let summaries = || world.up().iter().filter_map(|node| world.cluster().summary(node));
        LogLabels {
            index_word: protocol.position_word,
            epoch_word: protocol.epoch_word.unwrap_or_default(),
            epoch_starts: protocols::view(protocol).has_zxids.then(|| epoch_starts(world, logs)),
            highest_epoch: summaries().map(|summary| summary.epoch).max().unwrap_or(0),
            last_index: summaries().map(|summary| summary.last).max().unwrap_or(0),
        }
    }

    fn has_zxids(&self) -> bool {
        self.epoch_starts.is_some()
    }

    fn zxid_counter(&self, cell: &Cell) -> Option<u64> {
        (cell.position + 1).checked_sub(*self.epoch_starts.as_ref()?.get(&cell.epoch)?)
    }

    pub fn tag(&self, cell: &Cell, form: TagForm) -> String {
        self.format(cell.epoch, self.zxid_counter(cell), form)
    }

    /// Returns a tag that is as wide as any in the logs. It does not depend on the visible entries, because its width
    /// decides how many entries are visible.
    pub(crate) fn widest_tag(&self, form: TagForm) -> String {
        self.format(self.highest_epoch, self.has_zxids().then_some(self.last_index), form)
    }

    fn format(&self, epoch: u64, zxid_counter: Option<u64>, form: TagForm) -> String {
        // "b12" would look like the command B12.
        let prefix_length = if self.epoch_word == "ballot" { 3 } else { 1 };
        match (form, zxid_counter) {
            (TagForm::Full, Some(counter)) => format!("⟨{epoch},{counter}⟩"),
            (TagForm::Short, Some(counter)) => format!("{epoch},{counter}"),
            (TagForm::Full, None) => words::epoch(self.epoch_word, epoch),
            _ => format!("{:.prefix_length$}{epoch}", self.epoch_word),
        }
    }

    /// Identifies an entry for screen readers, as in "slot 11, ballot 12".
    pub fn describe(&self, cell: &Cell) -> String {
        let tag = self.tag(cell, TagForm::Full);
        format!("{} {}, {tag}", self.index_word, cell.position)
    }
}

fn epoch_starts(world: &World, logs: &Logs) -> BTreeMap<u64, u64> {
    let mut starts = BTreeMap::new();
    for list in &logs.lists {
        let Some(log) = NodeLog::of(world, list.node) else { continue };
        let is_in_log = |cell: &&Cell| log.entry(cell.position).is_some_and(|entry| entry.epoch == cell.epoch);
        for cell in list.cells.iter().flatten().filter(is_in_log) {
            starts.entry(cell.epoch).or_insert_with(|| epoch_start(&log, cell));
        }
    }
    starts
}

/// Finds the first index of a cell's epoch by binary search. Epochs never decrease along a log.
fn epoch_start(log: &NodeLog<'_>, cell: &Cell) -> u64 {
    let (mut low, mut high) = (1, cell.position);
    while low < high {
        let middle = u64::midpoint(low, high);
        if log.entry(middle).is_some_and(|entry| entry.epoch == cell.epoch) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    low
}
