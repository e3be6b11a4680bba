//! Describes the entries that have no column in [`Logs`](super::Logs), so that a picture can show the whole log.
//!
//! ```text
//!   band    stripes      tile  stripes   tiles
//!  ▒▒▒▒▒▒ ││││││││││││ [ B7 ] ││││││ [ A9 ] [ C9 ]
//! ```
//!
//! Each range of indexes without a column is a [`Segment`], which all rows share. It has a thin *stripe* for each
//! entry, or is one *band* if stripes would be too thin.

use super::columns::{MIN_CAPACITY, reserved_length};
use super::{Cell, EntryStyle};
use crate::colour::PALETTE_SIZE;
use crate::protocols::broadcast::counterexample::Counterexample;
use crate::protocols::broadcast::orders::Join;
use consensus_protocols::protocol::NodeId;
use std::ops::Range;
use std::rc::Rc;

/// The number of stripes that fit into a column at their minimum width.
const MAX_STRIPES_PER_COLUMN: u64 = 30;
/// The entries after the commit line get at most one of this many parts of the space for stripes.
pub const UNCOMMITTED_PARTS: u64 = 4;

/// A range of log indexes without a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Segment {
    pub first: u64,
    pub last: u64,
    pub is_band: bool,
}

impl Segment {
    pub fn length(self) -> u64 {
        self.last + 1 - self.first
    }
}

/// An entry that is drawn without its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stripe {
    /// The colour of its client, or `None` for a no-op.
    pub colour: Option<u8>,
    pub epoch: u64,
    pub is_committed: bool,
}

impl Stripe {
    /// Returns the height of the stripe's notch, from 0 at the top to 100. It tells clients apart without their colours.
    pub fn notch(self) -> u8 {
        const NOTCHES: [u8; PALETTE_SIZE] = [10, 50, 90, 30, 70, 100, 0, 40];
        self.colour.map_or(0, |colour| NOTCHES[usize::from(colour)])
    }
}

/// Returns the ranges of consecutive stripes that are not committed. A dashed frame surrounds each.
pub fn uncommitted_ranges(stripes: &[Option<Stripe>]) -> Vec<Range<usize>> {
    let is_uncommitted = |stripe: &Option<Stripe>| stripe.is_some_and(|stripe| !stripe.is_committed);
    let mut ranges = Vec::new();
    let mut start = 0;
    for run in stripes.chunk_by(|one, next| is_uncommitted(one) == is_uncommitted(next)) {
        if is_uncommitted(&run[0]) {
            ranges.push(start..start + run.len());
        }
        start += run.len();
    }
    ranges
}

/// What one log has in a segment.
#[derive(Clone, Debug, PartialEq)]
pub enum Fill {
    /// A stripe for each index, unless the log has no entry there.
    Stripes(Vec<Option<Stripe>>),
    /// The log has the first `stored` entries of the band. The first `agreed` of them are committed, and no log has
    /// committed others.
    Band { agreed: u64, stored: u64 },
}

/// The parts of one log that have no column.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LogOverview {
    /// One for each segment.
    pub fills: Vec<Fill>,
    /// The newest entries among the stripes, which a screen reader names.
    pub described: Vec<Cell>,
    /// The last index that the node knows to be committed.
    pub known: u64,
    /// The number of committed entries that the log lacks. In a partition, only those that its side knows count.
    pub behind: u64,
    /// In a broadcast whose orders differ, the lines from the tiles to the same messages in the next row.
    pub joins: Vec<Join>,
}

/// How far one side of the network knows the log to be committed, without a conflict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommitPoint {
    pub index: u64,
    /// The number of commands up to there, without no-ops and repeats. It is `None` if no log has them all.
    pub commands: Option<u64>,
}

/// What a picture of the logs needs in addition to their columns.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Overview {
    /// In ascending order.
    pub segments: Vec<Segment>,
    /// The number of stripes before the commit line for which a layout reserves space.
    pub reserved_stripes: u64,
    /// Indexed by node.
    pub logs: Vec<Rc<LogOverview>>,
    /// The log of each Byzantine node's second twin.
    pub second_twins: Vec<(NodeId, Rc<LogOverview>)>,
    /// One for each side of the network.
    pub commit_points: Vec<CommitPoint>,
    /// The last index that any node has committed.
    pub committed: u64,
    /// The first index at which two nodes have delivered different commands.
    pub conflict: Option<u64>,
    /// The deliveries that show which order a broadcast does not keep.
    pub counterexample: Option<Counterexample>,
    /// The number of entries that fill the width, if the logs share their scale with those of other runs.
    pub shared_length: Option<u64>,
}

/// A number of entries that are as wide as a number of commands. No-ops and repeated commands then add no length.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Density {
    entries: u64,
    commands: u64,
}

impl Density {
    pub const PLAIN: Density = Density { entries: 1, commands: 1 };

    /// Returns the density of a log that has committed this much. No-ops alone are half as wide as one command.
    pub fn of(entries: u64, commands: u64) -> Density {
        if commands == 0 {
            Density { entries: (2 * entries).max(1), commands: 1 }
        } else {
            Density { entries, commands }
        }
    }

    /// Returns the number of commands that are as wide as these `entries`.
    pub fn in_commands(self, entries: u64) -> u64 {
        (entries * self.commands).div_ceil(self.entries.max(1))
    }
}

/// The scale that the logs of several runs share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SharedScale {
    /// The length of the longest log, in commands.
    pub longest: u64,
    /// How densely the entries of this log are drawn.
    pub density: Density,
    /// Whether each entry is a tile. Otherwise, none is.
    pub has_tiles: bool,
}

impl Overview {
    /// Returns the segments around `columns` in logs that end at `last`, without their content. `capacity` is the
    /// number of columns that the tiles and the stripes share.
    pub(super) fn around(columns: &[u64], last: u64, committed: u64, capacity: u64) -> Overview {
        let free_columns = capacity.max(MIN_CAPACITY).saturating_sub(columns.len() as u64).max(1);
        let max_stripes = free_columns.min(u64::from(u8::MAX)) * MAX_STRIPES_PER_COLUMN;
        let mut gaps = Vec::new();
        let mut first = 1;
        for next in columns.iter().copied().chain([last + 1]) {
            if next > first {
                gaps.push(Segment { first, last: next - 1, is_band: false });
            }
            first = next + 1;
        }
        let (older, uncommitted) = gaps.split_at(gaps.partition_point(|gap| gap.first <= committed));
        let older_end = older.last().map_or(0, |gap| gap.last);

        // The band takes a third of the stripes at a time, and ends at a round number.
        let band_end = older_end.saturating_sub(max_stripes).next_multiple_of(max_stripes / 3);
        let mut segments = Vec::new();
        for gap in older {
            let band = Segment { last: gap.last.min(band_end), is_band: true, ..*gap };
            let stripes = Segment { first: gap.first.max(band_end + 1), ..*gap };
            segments.extend([band, stripes].into_iter().filter(|part| part.first <= part.last));
        }
        let is_band = uncommitted.iter().map(|gap| gap.length()).sum::<u64>() > max_stripes / UNCOMMITTED_PARTS;
        segments.extend(uncommitted.iter().map(|gap| Segment { is_band, ..*gap }));
        let reserved_stripes = if band_end > 0 { max_stripes } else { reserved_length(older_end).min(max_stripes) };
        Overview { segments, reserved_stripes, committed, ..Overview::default() }
    }

    /// Works like [`Overview::around`] for logs on a shared scale.
    pub(super) fn to_scale(scale: SharedScale, last: u64, committed: u64, capacity: u64) -> Overview {
        let shared_length =
            (reserved_length(scale.longest) * scale.density.entries).div_ceil(scale.density.commands).max(1);
        let is_band = shared_length > capacity * MAX_STRIPES_PER_COLUMN;
        let whole_log = (last > 0 && !scale.has_tiles).then_some(Segment { first: 1, last, is_band });
        Overview {
            segments: Vec::from_iter(whole_log),
            committed,
            shared_length: Some(shared_length),
            ..Overview::default()
        }
    }

    /// Returns the log of twin 0 or 1 of a node. An honest node has only twin 0.
    pub fn log(&self, node: NodeId, twin: usize) -> Option<&Rc<LogOverview>> {
        match twin {
            0 => self.logs.get(node.index()),
            _ => self.second_twins.iter().find(|(byzantine, _)| *byzantine == node).map(|(_, log)| log),
        }
    }

    /// Returns whether a broadcast marks a delivery. Most allow different orders, so only one difference is marked.
    pub fn marks_delivery(&self, node: NodeId, index: u64) -> bool {
        match &self.counterexample {
            Some(counterexample) => counterexample.deliveries.contains(&(node, index)),
            None => self.conflict == Some(index),
        }
    }

    /// Returns whether an entry meets the commit condition although no node knows that yet.
    pub fn is_only_chosen(&self, cell: &Cell) -> bool {
        cell.style == EntryStyle::Unheard && cell.position > self.committed
    }
}
