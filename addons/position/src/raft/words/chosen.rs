//! Explains which of the safe entries in a user's Raft logs are also chosen. An entry is *safe* if every possible
//! future leader has it.
//!
//! An entry is chosen once a majority has stored it, or a later entry of the same log, while in that entry's own term.
//! Every chosen entry is safe and stays on a majority. The converse fails in two ways: a safe entry may not be on a
//! majority, or it may have reached its majority in a later term.

use super::{Context, entries};
use crate::answer::Finding;
use crate::position::Term;
use consensus_simulation::english::{capitalized, form};

/// Describes which entries of `safe` are chosen, as far as the position shows it.
pub(crate) fn describe_chosen(context: Context<'_>, safe: &[Term]) -> Finding {
    let is_on_majority = |length: &usize| context.holders(&safe[..*length]).len() >= context.cluster.majority();
    let on_majority = (1..=safe.len()).take_while(is_on_majority).count();
    let mut sentences = Vec::new();
    if on_majority < safe.len() {
        let count = safe.len() - on_majority;
        sentences.push(format!(
            "{} {} safe, but neither chosen nor committed: no majority has {}.",
            capitalized(&entries(on_majority..safe.len())),
            form(count, "is", "are"),
            form(count, "it", "them")
        ));
    }
    if on_majority > 0 {
        sentences.push(describe_majority(context, &safe[..on_majority]));
    }
    Finding::new(sentences.join(" "))
}

/// Describes whether a log that a majority has is chosen. The log must not be empty.
fn describe_majority(context: Context<'_>, log: &[Term]) -> String {
    let term = log[log.len() - 1];
    let chosen = format!(
        "{} {} chosen, which the Raft paper calls committed",
        capitalized(&entries(0..log.len())),
        form(log.len(), "is", "are")
    );
    // A node that has seen no later term cannot have got the entry from a later leader.
    let holders_in_term =
        context.holders(log).into_iter().filter(|&node| context.cluster.max_terms[node] <= term).count();
    if holders_in_term >= context.cluster.majority() {
        format!("{chosen}: a majority has stored entry {} during term {term}.", log.len())
    } else {
        format!("{chosen}, if a majority stored entry {} during term {term}. Later copies do not count.", log.len())
    }
}
