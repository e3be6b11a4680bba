//! The stage: a row for each node, the logs, and the messages between the rows.

pub mod cluster;
pub mod elections;
pub mod flights;
pub mod inboxes;
pub mod layout;
pub mod logs;
pub mod sides;
pub mod signs;
pub mod traffic;
pub mod violation;
pub mod waiting;
pub mod words;
