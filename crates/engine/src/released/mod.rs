//! Backward compatibility: the types, names and signatures of earlier releases, which cannot change.

mod deck;
mod old_names;
mod string_errors;
