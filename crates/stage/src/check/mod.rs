//! The checker on the page.

pub mod lookahead;
pub mod words;
