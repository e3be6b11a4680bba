//! Prefix consistency: what any two nodes have committed of their histories is the same as far as both have (Zab.tla,
//! PrefixConsistency). Total order says this of delivered commands, this rule says it of the logs.

use crate::properties::history::{Log, LogHistory};

/// Returns the first position at which `log`, which a node commits, differs from the committed log.
pub fn violation<'a, H: LogHistory>(history: &'a H, log: H::Log<'a>) -> Option<u64> {
    log.first_missing(history.committed(log.last()))
}
