//! Types that are kept only for compatibility with earlier releases. Each is re-exported at its original path.

pub mod deck;
