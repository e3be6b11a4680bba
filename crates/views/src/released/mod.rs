//! Types and functions that are kept for compatibility with earlier releases, and the conversions from their internal
//! replacements. Each is re-exported at the path under which it was released.

pub mod area;
pub mod claim;
