//! Methods that remain for compatibility with earlier releases. Each forwards to its replacement.

mod old_names;
mod string_errors;
