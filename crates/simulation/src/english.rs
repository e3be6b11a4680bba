//! Helpers for generating English text: lists, spelled-out numbers, plurals and capitalisation.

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
