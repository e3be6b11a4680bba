//! Control of the playground by a page that embeds it.

mod files;
pub mod host;
pub mod item;
