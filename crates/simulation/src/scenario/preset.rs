//! Presets: one word for several settings of a protocol.

pub use consensus_protocols::protocol::Preset;
