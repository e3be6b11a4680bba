//! A fixed-size bit set of log ids, which are indexes into [`PossibleLogs`](super::possible_logs::PossibleLogs).

use std::ops::{BitAnd, BitOr};

/// The maximum number of logs.
pub(crate) const CAPACITY: usize = 256;

const WORD_BITS: usize = u64::BITS as usize;

/// A set of log ids below [`CAPACITY`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct LogSet([u64; CAPACITY / WORD_BITS]);

impl LogSet {
    pub(super) fn of(log: usize) -> LogSet {
        LogSet::from_iter([log])
    }

    pub(super) fn is_empty(self) -> bool {
        self == LogSet::default()
    }

    pub(super) fn contains(self, log: usize) -> bool {
        self.0[log / WORD_BITS] >> (log % WORD_BITS) & 1 == 1
    }

    pub(crate) fn is_subset(&self, other: &LogSet) -> bool {
        self.0.iter().zip(&other.0).all(|(own, other)| own & !other == 0)
    }

    /// Returns the highest id.
    pub(super) fn last(self) -> Option<usize> {
        let word = self.0.iter().rposition(|&word| word != 0)?;
        Some(word * WORD_BITS + self.0[word].ilog2() as usize)
    }

    /// Iterates over the ids in descending order.
    pub(super) fn iter(mut self) -> impl Iterator<Item = usize> {
        std::iter::from_fn(move || {
            let log = self.last()?;
            self.0[log / WORD_BITS] ^= 1 << (log % WORD_BITS);
            Some(log)
        })
    }
}

impl FromIterator<usize> for LogSet {
    fn from_iter<I: IntoIterator<Item = usize>>(logs: I) -> LogSet {
        let mut set = LogSet::default();
        for log in logs {
            set.0[log / WORD_BITS] |= 1 << (log % WORD_BITS);
        }
        set
    }
}

impl BitAnd for LogSet {
    type Output = LogSet;

    fn bitand(self, other: LogSet) -> LogSet {
        LogSet(std::array::from_fn(|word| self.0[word] & other.0[word]))
    }
}

impl BitOr for LogSet {
    type Output = LogSet;

    fn bitor(self, other: LogSet) -> LogSet {
        LogSet(std::array::from_fn(|word| self.0[word] | other.0[word]))
    }
}
