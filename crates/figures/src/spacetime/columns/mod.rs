//! Draws a space–time diagram with one column per *round* of messages, such as a broadcast or the replies to it. Each
//! column is headed by the name that the protocol's paper gives those messages.
//!
//! 1. [`Source`] holds the messages and events of a part of the run.
//! 2. `grouping` groups the messages into rounds, and `closure` adds the causes of the chosen messages.
//! 3. [`Exchange`] turns them into arrows and annotations.
//! 4. [`Plan`] assigns those to columns, and draws a range of columns as a [`Strip`].
//!
//! Each node's events stay in their real order, and every arrow points to the right. Therefore a late message ends in a
//! later column than its round, and a lagging node gets extra columns.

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

/// The maximum cluster size for which this layout is the default. With more nodes, the labels do not fit.
pub(crate) const MAX_NODES: u8 = 9;
