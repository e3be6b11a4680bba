//! UI text for the list of built-in scenarios.

pub const TITLE: &str = "Scenarios";
pub const NOTE: &str = "Each one opens shortly before the moment that matters.";
pub const OPEN_FILE: &str = "Open a file";
/// Labels the scenarios whose protocol is deliberately broken by omitting a rule.
pub const BROKEN: &str = "Without one rule";

/// Returns the label of the button that lists all scenarios.
pub fn all(count: usize) -> String {
    format!("All {count}, by protocol")
}
