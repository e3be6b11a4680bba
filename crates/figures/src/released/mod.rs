//! The types of earlier releases that the core has outgrown, with the conversions to them. Each is re-exported at its
//! released path.

pub mod history;
pub mod shapes;
