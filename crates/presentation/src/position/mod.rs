//! The editor, figures and reports for positions. A position is a cluster state that the user types, such as the Raft
//! logs from an exam. The crate `consensus-position` parses it and decides whether it can occur.

pub mod address;
pub mod board;
pub mod choices;
pub mod diagram;
pub mod edit;
pub mod editor;
pub mod examples;
pub mod figure;
pub mod report;
pub mod runs;
pub mod words;
