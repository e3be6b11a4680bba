//! The details panel beside the stage, and its contents.

pub(crate) mod algorithm;
pub(crate) mod details;
mod events;
mod inspector;
pub(crate) mod messages;
pub(crate) mod network;
mod properties;
