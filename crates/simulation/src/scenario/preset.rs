//! Re-exports [`Preset`], a named group of protocol settings that a scenario file can select.

pub use consensus_protocols::protocol::Preset;
