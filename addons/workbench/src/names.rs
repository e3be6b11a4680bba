//! Interns the names that a JavaScript program produces at run time, because the engine expects `&'static str`.

use crate::limits::NAME_CHARS;
use consensus_protocols::erased::table::Index;
use consensus_protocols::fingerprint;
use std::cell::RefCell;

/// The maximum number of names per thread. Names are leaked, and a program can generate any number of them.
const MAX_NAMES: usize = 50_000;

thread_local! {
    static NAMES: RefCell<(Index, Vec<&'static str>)> = RefCell::default();
}

/// Interns `name` for display. Truncates a long name, and returns "…" for a new name once the table is full.
pub(crate) fn intern(name: &str) -> &'static str {
    NAMES.with_borrow_mut(|(index, names)| {
        let key = fingerprint::of(&name);
        if index.get(key).is_none() && names.len() < MAX_NAMES {
            index.add(key, names.len() as u32);
            names.push(truncated(name, NAME_CHARS).leak());
        }
        index.get(key).map_or("…", |id| names[id as usize])
    })
}

/// Returns the first `max_chars` characters of `text`, followed by an ellipsis if there are more.
pub(crate) fn truncated(text: &str, max_chars: usize) -> String {
    match text.char_indices().nth(max_chars) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
