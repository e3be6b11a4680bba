//! Explains which entries in a user's Raft logs are *safe* (every possible future leader has them), and how the others
//! can be lost.
//!
//! An entry is identified by the log prefix that ends in it. It is *doomed* if no possible future leader has it.
//!
//! For example, `[1, 1, 2]` identifies the entry of term 2 at index 3, and its *holders* are the nodes whose logs begin
//! that way. An entry that is neither safe nor doomed can still be either committed or lost.

use super::chosen::describe_chosen;
use super::{Context, last_entry};
use crate::answer::{Answer, Cell, Finding};
use crate::position::Term;
use crate::raft::cluster::ANY_TERM;
use crate::raft::future::Future;
use crate::raft::history::{Leadership, common_prefix_len, last_term_and_index};
use crate::raft::safety::{Candidate, Leaders, safe_despite_unknown_logs};
use consensus_simulation::english::{and, capitalized, form};
use consensus_simulation::sorting::CompactSort;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// Adds the safe entries and the possible losses to `answer`. All logs must be known.
pub(crate) fn describe_safety(context: Context<'_>, leaders: &Leaders, answer: &mut Answer) {
    let safe = leaders.safe();
    // Losing an entry also loses all later ones, so only the first unsafe entry of each log needs an explanation.
    let mut first_unsafe = BTreeSet::new();
    for (row, log) in context.cluster.known() {
        let kept = common_prefix_len(log, safe);
        answer.at_risk.extend((kept..log.len()).map(|column| Cell { row, column }));
        first_unsafe.extend(log.get(..=kept));
    }
    if !safe.is_empty() {
        let text = format!(
            "{}: every later leader has {}. {}",
            are_safe(safe),
            form(safe.len(), "it", "them"),
            why_safe(context, safe)
        );
        answer.findings.push(Finding { cells: context.cells(safe), ..Finding::new(text) });
        answer.findings.push(describe_chosen(context, safe));
    } else if !first_unsafe.is_empty() {
        answer.findings.push(Finding::new("No entry is safe."));
    }
    for (loss, entries) in group_by_loss(context, leaders, &first_unsafe) {
        answer.findings.push(explain_loss(context, &entries, loss.is_doomed, &leaders.candidates[loss.candidate]));
    }

    let logs = context.cluster.known().map(|(_, log)| log);
    // `max_prefix_len` is the most that any future leader has of a log, so the next entry is the first doomed one.
    let doomed: BTreeSet<&[Term]> = logs.filter_map(|log| log.get(..=leaders.max_prefix_len(log))).collect();
    let unreported: Vec<&[Term]> = doomed.difference(&first_unsafe).copied().collect();
    if !unreported.is_empty() {
        let EntriesPhrase { subject, cells, pronoun } = describe_suffixes(context, &unreported);
        answer.findings.push(Finding { cells, ..Finding::new(never_committed(&subject, pronoun)) });
    }
    if answer.at_risk.iter().any(|cell| cell.column < leaders.max_prefix_len(context.log(cell.row))) {
        let which = if doomed.is_empty() { "Each entry" } else { "Each other entry" };
        let text = format!("{which} that can be lost can also be committed, because a node with it can become leader.");
        answer.findings.push(Finding::new(text));
    }
}

/// How an entry can be lost.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Loss {
    /// The leader that overwrites it, as an index into [`Leaders::candidates`].
    candidate: usize,
    is_doomed: bool,
}

/// Groups the entries that can be lost in the same way. The group with the most widely replicated entry comes first.
fn group_by_loss<'a>(
    context: Context<'_>,
    leaders: &Leaders,
    entries: &BTreeSet<&'a [Term]>,
) -> Vec<(Loss, Vec<&'a [Term]>)> {
    let current_leader = context.current_leader().map(|(node, _)| node);
    let mut groups: BTreeMap<Loss, Vec<&[Term]>> = BTreeMap::new();
    for &entry in entries {
        let candidate =
            leaders.first_without(entry, current_leader).expect("some leader lacks an entry that is not safe");
        let is_doomed = leaders.max_prefix_len(entry) < entry.len();
        groups.entry(Loss { candidate, is_doomed }).or_default().push(entry);
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.compact_sort_by_key(|(_, entries)| Reverse(entries.iter().map(|first| context.holders(first).len()).max()));
    groups
}

/// Describes a log prefix that can be lost only if a crashed node restarts.
pub(crate) fn safe_while_down(context: Context<'_>, kept: &[Term]) -> Finding {
    let down: Vec<usize> = (0..context.cluster.size()).filter(|&node| context.input.nodes[node].down).collect();
    let text = format!(
        "As long as {} {} down, the log up to {} cannot be lost: every leader that the running nodes can elect has it.",
        context.names(&down),
        form(down.len(), "stays", "stay"),
        last_entry(kept)
    );
    Finding { cells: context.cells(kept), ..Finding::new(text) }
}

fn never_committed(subject: &str, pronoun: &str) -> String {
    format!("{subject} can never be committed, because no node can be elected while it has {pronoun}.")
}

/// A reference to some entries in a sentence.
struct EntriesPhrase {
    subject: String,
    cells: Vec<Cell>,
    /// "it" or "them".
    pronoun: &'static str,
}

/// Describes `entries` and all entries after them.
fn describe_suffixes(context: Context<'_>, entries: &[&[Term]]) -> EntriesPhrase {
    let mut parts = Vec::new();
    let mut cells = Vec::new();
    let mut is_singular = entries.len() == 1;
    for first in entries {
        let holders = || context.cluster.known().filter(|(_, log)| log.starts_with(first));
        cells.extend(
            holders().flat_map(|(row, log)| (first.len() - 1..log.len()).map(move |column| Cell { row, column })),
        );
        let is_last = holders().all(|(_, log)| log == first);
        let names = context.names(&context.holders(first));
        is_singular &= is_last;
        parts.push(if is_last {
            format!("{} of {names}", last_entry(first))
        } else {
            format!("the entries of {names} from index {} on", first.len())
        });
    }
    EntriesPhrase { subject: capitalized(&and(parts)), cells, pronoun: if is_singular { "it" } else { "them" } }
}

/// Explains what is safe although some logs are unknown, and returns the number of those entries if no other entry can
/// be safe.
pub(crate) fn describe_safety_with_unknown_logs(context: Context<'_>, answer: &mut Answer) -> Option<usize> {
    let cluster = context.cluster;
    let latest = cluster.latest_shown();
    let unknown = cluster.size() - cluster.known().count();
    let bounded = cluster.with_max_term(latest);
    let safe = safe_despite_unknown_logs(&bounded);
    if safe.is_empty() {
        let text = "To see which entries are safe, fill in the unknown logs.";
        if unknown < cluster.size() {
            answer.findings.push(Finding::new(text));
        }
        return None;
    }
    let condition =
        if cluster.latest() == ANY_TERM { format!(", if term {latest} is the latest") } else { String::new() };
    let text = format!(
        "{} whatever the unknown logs hold{condition}. A majority ({}) has {}, and no log without it can be more up \
         to date.",
        are_safe(safe),
        context.names(&context.holders(safe)),
        last_entry(safe)
    );
    answer.findings.push(Finding { cells: context.cells(safe), ..Finding::new(text) });
    answer.findings.push(describe_chosen(context, safe));
    // No later entry is safe if a node with exactly the safe entries can win an election.
    let votes = cluster.known().filter(|(_, log)| last_term_and_index(log) <= last_term_and_index(safe)).count();
    let is_complete = votes >= cluster.majority() && cluster.known().any(|(_, log)| log == safe);
    if !is_complete {
        answer.findings.push(Finding::new("To see whether later entries are safe too, fill in the unknown logs."));
    }
    (is_complete && condition.is_empty()).then_some(safe.len())
}

/// Returns "Entries 1 to 3 are safe".
fn are_safe(safe: &[Term]) -> String {
    match safe.len() {
        1 => "Entry 1 is safe".into(),
        2 => "Entries 1 and 2 are safe".into(),
        last => format!("Entries 1 to {last} are safe"),
    }
}

/// Explains why no node that lacks the safe entries can be elected.
fn why_safe(context: Context<'_>, safe: &[Term]) -> String {
    let others = || context.cluster.known().filter(|(_, log)| !log.starts_with(safe));
    let Some((best, best_log)) = others().max_by_key(|(_, log)| last_term_and_index(log)) else {
        return format!("Every log has {}, so no leader can overwrite it.", last_entry(safe));
    };
    let holders = context.holders(safe);
    let others: Vec<usize> = others().map(|(node, _)| node).collect();
    let lack = form(others.len(), "lacks", "lack");
    let pronoun = form(others.len(), "it", "they");
    let opening = format!(
        "Only {} {lack} {}, and without that entry {pronoun} cannot win",
        context.names(&others),
        last_entry(safe)
    );
    if last_term_and_index(best_log) < last_term_and_index(safe) {
        return format!(
            "{opening}, because {} {} more up to date.",
            context.names(&holders),
            form(holders.len(), "is", "are")
        );
    }
    let ahead: Vec<usize> = context
        .cluster
        .known()
        .filter(|(_, log)| last_term_and_index(log) > last_term_and_index(best_log))
        .map(|(node, _)| node)
        .collect();
    format!(
        "{opening}. {} {} more up to date even than {}, which leaves no majority, and no node that can be elected \
         has an entry that would change this.",
        context.names(&ahead),
        form(ahead.len(), "is", "are"),
        context.name(best)
    )
}

/// Explains how `candidate` can overwrite `entries` and all entries after them.
fn explain_loss(context: Context<'_>, entries: &[&[Term]], is_doomed: bool, candidate: &Candidate) -> Finding {
    let leader = candidate.node;
    let before = &candidate.before;

    // The leader appends one entry, and copies its log to the running nodes and to every node with one of `entries`.
    let is_lost = |log: &[Term]| entries.iter().any(|first| log.starts_with(first));
    let mut future = before.clone();
    let length = future.logs[leader].len() + 1;
    let followers = (0..future.logs.len())
        .filter(|&node| node != leader && (is_lost(&future.logs[node]) || !context.input.nodes[node].down));
    let copies = followers.map(|node| (node, length)).collect();
    let current_leader = context.current_leader().filter(|&(node, _)| node == leader && before.terms.is_empty());
    match current_leader {
        Some((_, term)) => future.add(Leadership { term, leader, voters: Vec::new(), appended: 1, copies }),
        None => future.elect(leader, 1, copies),
    }

    let EntriesPhrase { subject, cells, pronoun } = describe_suffixes(context, entries);
    let restart = describe_needed_restarts(context, &future);
    let name = context.name(leader);
    let how = match current_leader {
        Some(_) => format!("the leader {name} can overwrite {pronoun}"),
        None => format!("{}, and overwrite {pronoun}", describe_election(context, &future)),
    };
    let text = if is_doomed {
        format!("{} For instance{restart}, {how}.", never_committed(&subject, pronoun))
    } else {
        format!("{subject} can still be lost{restart}: {how}.{}", majority_note(context, entries, pronoun))
    };
    let link_text = if is_doomed { format!("overwrite {pronoun}") } else { "can still be lost".to_owned() };
    Finding { text, cells, proof: context.proof(&link_text, &format!("{name} overwrites entries"), &future) }
}

/// Explains why the number of their copies does not protect `entries`.
fn majority_note(context: Context<'_>, entries: &[&[Term]], pronoun: &str) -> String {
    let is_on_majority = entries.iter().any(|first| context.holders(first).len() >= context.cluster.majority());
    if is_on_majority {
        " A majority does not protect an entry from a log that ends in a later term.".to_owned()
    } else {
        format!(" No majority has {pronoun}, so {} not chosen.", if pronoun == "it" { "it is" } else { "they are" })
    }
}

/// Returns a condition such as " if S1 restarts", or an empty string if no crashed node leads or votes in `future`.
fn describe_needed_restarts(context: Context<'_>, future: &Future) -> String {
    let takes_part = |node: &usize| future.terms.iter().any(|term| term.leader == *node || term.voters.contains(node));
    let restarted: Vec<usize> =
        (0..future.logs.len()).filter(|&node| context.input.nodes[node].down).filter(takes_part).collect();
    match restarted.len() {
        0 => String::new(),
        count => format!(" if {} {}", context.names(&restarted), form(count, "restarts", "restart")),
    }
}

/// Describes the last election of `future`, and the terms that lead up to it.
fn describe_election(context: Context<'_>, future: &Future) -> String {
    let (last, earlier) = future.terms.split_last().expect("the leader has been elected");
    let preparation: String =
        earlier.iter().map(|term| format!("{}. Then ", describe_preparatory_term(context, term))).collect();
    format!("{preparation}{} can be elected by {}", context.name(last.leader), context.names(&last.voters))
}

/// Describes a term that makes a later election possible.
fn describe_preparatory_term(context: Context<'_>, term: &Leadership) -> String {
    let leader = context.name(term.leader);
    let followers: Vec<usize> = term.copies.iter().map(|&(node, _)| node).collect();
    match term.copies.first() {
        None if term.voters.is_empty() => {
            format!("{leader}, which still leads term {}, can append an entry", term.term)
        }
        None => format!("{leader} can be elected, and append an entry"),
        Some((_, index)) => {
            format!("{leader} can be elected, and cut back {} to its own entry {index}", context.names(&followers))
        }
    }
}
