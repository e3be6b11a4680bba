//! The axis of rounds: a column holds one round of messages, under its name in the paper.
//!
//! ```text
//! Source → grouping → closure → Exchange → Plan → strips
//! ```
//!
//! Each line keeps the true order of its node's events, and every arrow points to the right. So a message that misses its
//! round ends in a later column, and a node that lags behind gets columns of its own.

mod closure;
mod exchange;
mod grouping;
mod plan;
mod recent;
mod source;
mod strip;
#[cfg(test)]
mod tests;

pub(crate) use exchange::{Exchange, NoteKind};
pub(crate) use plan::Plan;
pub(crate) use recent::recent;
pub(crate) use source::Source;
pub(crate) use strip::{Frame, Strip};

/// The most nodes for which rounds are the default. More leave no space for words on their lines.
pub(crate) const MOST_NODES: u8 = 9;
