//! Control of the playground by a page that embeds it.

mod files;
pub(super) mod host;
pub(super) mod item;
