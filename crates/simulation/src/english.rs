//! Helpers for generating English text: lists, spelled-out numbers, plurals and capitalisation.

use consensus_protocols::protocol::{NodeId, NodeSet};

/// This many consecutive nodes or more are abbreviated as a range.
const MIN_RANGE_LEN: usize = 6;

/// Joins items as in "n0, n1 and n3".
pub fn and(items: impl IntoIterator<Item = impl ToString>) -> String {
    join(items.into_iter().map(|item| item.to_string()).collect(), "and")
}

/// Joins items as in "n0, n1 or n3".
pub fn or(items: impl IntoIterator<Item = impl ToString>) -> String {
    join(items.into_iter().map(|item| item.to_string()).collect(), "or")
}

fn join(mut items: Vec<String>, conjunction: &str) -> String {
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { format!("{} {conjunction} {last}", items.join(", ")) }
}

/// Spells out a number up to ten. Zero is "no", as before a noun.
pub fn number(n: usize) -> String {
    const WORDS: [&str; 11] = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
    WORDS.get(n).map_or_else(|| n.to_string(), |word| (*word).to_owned())
}

/// Returns `singular` if `n` is 1, and `plural` otherwise.
pub fn form<'a>(n: usize, singular: &'a str, plural: &'a str) -> &'a str {
    if n == 1 { singular } else { plural }
}

/// Returns a number with its noun, as in "two votes" or "no votes".
pub fn count(n: usize, singular: &str, plural: &str) -> String {
    format!("{} {}", number(n), form(n, singular, plural))
}

/// Returns a count in digits with its noun, as in "1 step" or "2 steps". The noun must form its plural with an s.
pub fn pluralize(count: u64, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// Returns `text` as one line that cannot control a terminal. Line breaks and tabs become spaces. Other control
/// characters and bidirectional overrides become escapes such as `\u001b`, which mean the same inside a JSON string.
pub fn printable(text: &str) -> String {
    let mut line = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '\n' | '\r' | '\t' => line.push(' '),
            '\0'..='\u{1f}' | '\u{7f}'..='\u{9f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => {
                line += &format!("\\u{:04x}", u32::from(character));
            }
            _ => line.push(character),
        }
    }
    line
}

/// Converts the first character to upper case. The text must not begin with a node name or a value, because those are
/// case-sensitive.
pub fn capitalized(text: &str) -> String {
    let mut characters = text.chars();
    characters.next().into_iter().flat_map(char::to_uppercase).chain(characters).collect()
}

/// Formats parts per million as an exact percentage, as in "30 %" or "0.25 %".
pub fn percent(ppm: u32) -> String {
    let with_all_decimals = format!("{}.{:04}", ppm / 10_000, ppm % 10_000);
    format!("{} %", with_all_decimals.trim_end_matches('0').trim_end_matches('.'))
}

/// Formats a set of nodes for a sentence: "n0, n1 and n2", or "n0 to n5 and n7".
pub fn nodes(nodes: NodeSet) -> String {
    let mut names: Vec<String> = Vec::new();
    let nodes: Vec<NodeId> = nodes.iter().collect();
    for consecutive in nodes.chunk_by(|node, next| node.index() + 1 == next.index()) {
        match consecutive {
            [first, .., last] if consecutive.len() >= MIN_RANGE_LEN => names.push(format!("{first} to {last}")),
            _ => names.extend(consecutive.iter().map(NodeId::to_string)),
        }
    }
    if names.is_empty() { "no node".to_owned() } else { and(names) }
}

/// Returns "is" for one node, and "are" for several.
pub fn are(nodes: NodeSet) -> &'static str {
    form(nodes.len(), "is", "are")
}

/// Returns "has" for one node, and "have" for several.
pub fn have(nodes: NodeSet) -> &'static str {
    form(nodes.len(), "has", "have")
}

/// Formats a number with thousands separators, as in "8,391".
pub fn thousands(n: usize) -> String {
    if n < 1000 { n.to_string() } else { format!("{},{:03}", thousands(n / 1000), n % 1000) }
}

/// Formats microseconds as in "850 ms" or "4.2 s", rounding down.
pub fn duration(us: u64) -> String {
    if us < 1_000_000 { format!("{} ms", us / 1000) } else { format!("{}.{} s", us / 1_000_000, us / 100_000 % 10) }
}
