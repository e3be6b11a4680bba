//! The disk of a node, which records whether the node has run before.

pub use crate::protocols::flooding::{Begun, Disk};
