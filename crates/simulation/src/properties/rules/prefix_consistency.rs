//! Prefix consistency: of the committed logs of any two nodes, one is a prefix of the other (Zab.tla,
//! PrefixConsistency). Total order states the same for delivered commands instead of logs.

use crate::properties::history::{Log, LogHistory};

/// Checks a node's commit of `log`. Returns the first index at which it differs from what was committed earlier.
pub fn violation<'a, H: LogHistory>(history: &'a H, log: H::Log<'a>) -> Option<u64> {
    log.first_missing(history.committed(log.last()))
}
