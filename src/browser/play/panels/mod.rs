//! The details panel beside the stage, and its contents.

pub mod algorithm;
pub mod details;
mod events;
mod inspector;
pub mod messages;
pub mod network;
mod properties;
