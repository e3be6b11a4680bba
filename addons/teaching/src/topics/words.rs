//! The labels and messages of the controls that filter scenarios and challenges by protocol and topic.

pub const TOPIC: &str = "Topic";
pub const PROTOCOL: &str = "Protocol";
pub const ALL_TOPICS: &str = "All topics";
pub const ALL_PROTOCOLS: &str = "All protocols";
pub const NO_SCENARIO: &str = "No scenario has this protocol and this topic.";
pub const NO_CHALLENGE: &str = "No challenge has this protocol and this topic.";

/// Reports how many items match the filters.
pub fn shown(shown: usize, total: usize) -> String {
    format!("{shown} of {total} shown")
}
