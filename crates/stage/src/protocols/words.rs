//! The words that several pictures share.

/// The last column of protocols with rounds.
pub const DECIDES: &str = "Decides";
