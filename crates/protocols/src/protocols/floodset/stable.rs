//! The disk of a node: whether it has been up before.

pub use crate::protocols::flooding::{Begun, Disk};
