//! Formats numbers, durations, node names and lists for use in English sentences.

use consensus_simulation::english;
pub use consensus_simulation::english::{are, have, nodes, thousands};

/// The name shown for a log entry that has no command.
pub const NO_OP: &str = "no-op";

/// Formats microseconds as seconds with three digits after the point.
pub fn seconds(us: u64) -> String {
    format!("{}.{:03}", us / 1_000_000, us / 1000 % 1000)
}

/// Formats a duration in microseconds, as in "2.40 s" or "850 ms".
pub fn short_seconds(us: u64) -> String {
    if us < 1_000_000 { format!("{} ms", us / 1000) } else { format!("{}.{:02} s", us / 1_000_000, us / 10_000 % 100) }
}

/// Spells out a number up to ten. Zero is "none", as in "none of five".
pub fn number(n: usize) -> String {
    if n == 0 { "none".to_owned() } else { english::number(n) }
}

/// Formats a number with its noun, as in "one command" or "three commands".
pub fn count(n: usize, singular: &str, plural: &str) -> String {
    format!("{} {}", number(n), english::form(n, singular, plural))
}

/// Capitalises the first character, unless the text starts with a node name such as "n0".
pub fn upper(text: &str) -> String {
    let starts_with_node = text.chars().nth(1).is_some_and(|second| second.is_ascii_digit());
    if starts_with_node {
        return text.to_owned();
    }
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| format!("{}{}", first.to_ascii_uppercase(), chars.as_str()))
}

/// Quotes a value, so that it is not capitalised at the start of a sentence. Values that consist of capitals and
/// digits, such as "B2", need no quotes.
pub fn quoted(name: String) -> String {
    let is_plain = name.chars().all(|character| character.is_ascii_uppercase() || character.is_ascii_digit());
    if is_plain && !name.is_empty() { name } else { format!("“{name}”") }
}

/// Converts the first character to lower case.
pub fn lower(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| format!("{}{}", first.to_ascii_lowercase(), chars.as_str()))
}

/// Joins items as in "red, green and blue".
pub fn joined(items: &[String]) -> String {
    english::and(items)
}

/// Returns ever shorter versions of a comma-separated list: "a, b, c", "a, b, …", "a, …".
pub fn shortened_lists(items: &[&str]) -> Vec<String> {
    let truncated = |count: usize| items[..count].join(", ") + if count < items.len() { ", …" } else { "" };
    (1..=items.len()).rev().map(truncated).collect()
}
