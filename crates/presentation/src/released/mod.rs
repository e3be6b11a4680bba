//! Items that are kept only for compatibility with earlier releases. Each is available at its original path.

pub mod deck;
mod old_names;
mod string_errors;
