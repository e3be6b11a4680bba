//! The user-facing text of the model checker: [`words`] for its dialog, and [`lookahead`] for the labels that show
//! which values can still be decided.

pub mod lookahead;
pub mod words;
