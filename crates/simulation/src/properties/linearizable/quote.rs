//! Quotes a history file's text in a message.

/// The maximum number of characters of the input that a message quotes.
pub(super) const MAX_QUOTED_CHARS: usize = 30;

/// Returns the beginning of the first line of `text`, in quotes.
pub(super) fn quoted(text: &str) -> String {
    let line = text.lines().next().unwrap_or("");
    let start: String = line.chars().take(MAX_QUOTED_CHARS).collect();
    format!("{start:?}{}", if start.len() < line.len() { "…" } else { "" })
}
