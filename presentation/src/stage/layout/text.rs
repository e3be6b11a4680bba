//! The room that a text needs on the stage. The page paints with the same measures.

pub use crate::text::{LINE, width};
pub(super) use crate::text::{truncated as shortened, widest, wrap};
