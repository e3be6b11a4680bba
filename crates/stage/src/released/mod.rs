//! The types of earlier releases that the core has outgrown, with the conversions to them. Each is re-exported at its
//! released path.

pub mod account;
pub mod area;
pub mod claim;
mod narration;
pub mod presenter;
pub mod stage_words;
pub mod verdict;
