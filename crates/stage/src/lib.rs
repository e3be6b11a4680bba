//! The stage is the main picture of a run: a row for each node with its log, and the messages that travel between the
//! rows. These modules decide what it shows, and [`layout`] computes the coordinates.
//!
//! This crate is internal and can change in any release. Use `consensus-presentation`.

pub mod descriptions;
pub mod detail;
pub mod entry_key;
pub mod evidence;
pub mod inboxes;
pub mod layout;
pub mod links;
pub mod log_labels;
mod receiver;
pub mod scene;
pub mod signs;
pub mod topics;
pub mod traffic;
mod votes;
pub mod waves;
pub mod words;
