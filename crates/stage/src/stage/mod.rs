//! The stage: a row for each node, the logs, and the messages between the rows.

pub(crate) mod entry_key;
pub mod evidence;
pub mod inboxes;
pub mod layout;
mod receiver;
pub(crate) mod scene;
pub mod signs;
pub mod traffic;
mod votes;
pub(crate) mod waves;
pub mod words;

pub use crate::protocols::logs;
pub use crate::state::{cluster, elections, flights, sides, violation, waiting};
