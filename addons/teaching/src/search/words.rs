//! UI text for the search, and the word lists that the search index uses.

use super::Kind;
use consensus_views::setup::setting_words as settings;

pub const TITLE: &str = "Search";
pub const PLACEHOLDER: &str = "A term, a protocol, a feature …";
pub const ABOUT: &str =
    "Search the terms, lessons, practice, scenarios, challenges, settings, algorithms and the manual.";
pub const MANUAL_LOADING: &str = "The manual is still loading. Its results will follow.";
pub const MANUAL_MISSING: &str = "The manual could not be loaded, so these results leave it out.";
/// Introduces [`EXAMPLES`].
pub const TRY: &str = "For example:";
pub const EXAMPLES: [&str; 4] = ["quorum", "split brain", "pre-vote", "homework"];

/// Common words that a query ignores, unless it has no others.
pub(super) const STOP_WORDS: &[&str] = &[
    "a", "an", "and", "are", "can", "do", "does", "for", "how", "i", "in", "is", "my", "of", "on", "the", "to", "what",
    "why", "with",
];

pub(super) const NOT_SIMULATED: &str = "Not simulated here";
pub(super) const PRACTICE_KEYWORDS: &str = "drill quiz exam";

/// The label and description of each setting that all protocols share.
pub(super) const RUN_SETTINGS: &[(&str, &str)] = &[
    (settings::DELTA, "The bound delta on the latency of a message."),
    (settings::MIN, "The least latency of a message."),
    (settings::GST, settings::GST_NOTE),
    (settings::LATE, "How many messages take much longer than the others, and how long."),
    (settings::DRIFT, "How much faster or slower than real time a clock may run."),
    (settings::LOSS, "Message loss: the share of messages that the network drops."),
    (settings::DUPLICATION, "Duplication: the share of messages that arrive twice."),
    (settings::SCHEDULER, "Chooses the next message: random, manual or an adversary."),
    (settings::LINKS, "Whether the network may reorder messages, or keeps them in order as TCP does."),
    (settings::VARIANT, "The correct protocol, or a broken variant without one rule."),
    (settings::CLIENTS, "The workload: the number of clients that send commands."),
    (settings::MACHINE, "What the commands act on: a log, a register or a key–value store."),
    (settings::THINK, "The time for which a client waits before its next command."),
];

/// Returns the label of a kind of hit.
pub fn kind(kind: Kind) -> &'static str {
    match kind {
        Kind::Page => "Page",
        Kind::Term => "Term",
        Kind::Lesson => "Lesson",
        Kind::Protocol => "Protocol",
        Kind::Practice => "Practice",
        Kind::Scenario => "Scenario",
        Kind::Setting => "Setting",
        Kind::Challenge => "Challenge",
        Kind::Exercise => "Exercise",
        Kind::Manual => "Manual",
        Kind::Chapter => "Chapter",
        Kind::Line => "Algorithm",
    }
}

/// Reports the number of results shown. Only the best of each kind are shown, so more items may match.
pub fn found(hits: usize, query: &str) -> String {
    match hits {
        0 => format!("No results for “{}”. Try a shorter or another word.", query.trim()),
        1 => "1 result".to_owned(),
        _ => format!("{hits} results"),
    }
}

pub(super) fn example_of(term: &str) -> String {
    format!("Example: {term}")
}

pub(super) fn step(page: usize) -> String {
    format!("Step {}", page + 1)
}
