//! Control of the playground by a page that embeds it.

pub mod host;
mod item;
