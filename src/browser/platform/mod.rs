//! Browser services without a user interface.

pub mod address;
pub mod checker;
pub mod context;
pub mod dom;
pub mod download;
pub mod files;
pub mod panic_panel;
pub mod parts;
pub mod png;
pub mod preferences;
pub mod results;
pub mod storage;
