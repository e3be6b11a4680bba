//! Numbers, durations and names as they stand in a sentence.

use consensus_engine::internal::english;
use consensus_engine::protocol::NodeSet;

/// Stands where the name of a command would, for an entry without one.
#[doc(hidden)]
pub const NO_OP: &str = "no-op";

/// Formats microseconds as seconds with three digits after the point.
pub fn seconds(us: u64) -> String {
    format!("{}.{:03}", us / 1_000_000, us / 1000 % 1000)
}

/// A duration, for instance "2.40 s" or "850 ms".
pub fn short_seconds(us: u64) -> String {
    if us < 1_000_000 { format!("{} ms", us / 1000) } else { format!("{}.{:02} s", us / 1_000_000, us / 10_000 % 100) }
}

/// Spells out a number up to ten. Zero is "none", as in "none of five".
pub fn number(n: usize) -> String {
    if n == 0 { "none".to_owned() } else { english::number(n) }
}

/// A large number, for instance "8,391".
pub fn thousands(n: usize) -> String {
    if n < 1000 { n.to_string() } else { format!("{},{:03}", thousands(n / 1000), n % 1000) }
}

/// A number with its noun, for instance "one command" or "three commands".
pub fn count(n: usize, one: &str, many: &str) -> String {
    format!("{} {}", number(n), english::form(n, one, many))
}

/// The names of nodes, for instance "n0, n1 and n3".
pub fn nodes(nodes: NodeSet) -> String {
    consensus_engine::diagnosis::names(nodes)
}

/// A text with a capital letter at its beginning, unless that is the name of a node.
pub fn upper(text: &str) -> String {
    let mut letters = text.chars();
    if letters.clone().nth(1).is_some_and(|second| second.is_ascii_digit()) {
        return text.to_owned();
    }
    letters.next().map_or_else(String::new, |first| format!("{}{}", first.to_ascii_uppercase(), letters.as_str()))
}

/// Returns a value for a sentence, so that it keeps its case at the beginning of one. A word is quoted; "B2" and "1" are not.
#[doc(hidden)]
pub fn quoted(name: String) -> String {
    let is_plain = name.chars().all(|character| character.is_ascii_uppercase() || character.is_ascii_digit());
    if is_plain && !name.is_empty() { name } else { format!("“{name}”") }
}

/// A text with a lower-case letter at its beginning.
pub fn lower(words: &str) -> String {
    let mut letters = words.chars();
    letters.next().map_or_else(String::new, |first| format!("{}{}", first.to_ascii_lowercase(), letters.as_str()))
}

/// Returns "is" for one node, and "are" for several.
pub fn are(nodes: NodeSet) -> &'static str {
    if nodes.len() == 1 { "is" } else { "are" }
}

/// Returns "has" for one node, and "have" for several.
pub fn have(nodes: NodeSet) -> &'static str {
    if nodes.len() == 1 { "has" } else { "have" }
}

/// Returns words as in "red, green and blue".
pub fn joined(words: &[String]) -> String {
    english::and(words)
}

/// Returns a list with commas, and then the same with fewer and fewer of its items: "a, b, c", "a, b, …", "a, …".
#[doc(hidden)]
pub fn shortened_lists(items: &[&str]) -> Vec<String> {
    let first = |count: usize| items[..count].join(", ") + if count < items.len() { ", …" } else { "" };
    (1..=items.len()).rev().map(first).collect()
}
