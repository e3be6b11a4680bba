//! Writes the introduction, titles and captions of a Raft run that reaches or continues from a position (the logs that
//! the user entered). Each term has one title and one caption.

use super::election::Election;
use super::ending::Ending;
use crate::player::{describe_renaming, node_id};
use crate::position::Logs;
use crate::raft::history::{Leadership, Log, common_prefix_len};
use consensus_simulation::english::{and, count, form, number};
use std::collections::BTreeSet;

/// The title of the run that reaches a position.
pub(crate) const TITLE: &str = "One way to reach these Raft logs";

/// Returns the introduction of a run that ends at the position.
pub(crate) fn at_position(input: &Logs) -> String {
    let advice = "Step back to see how. To play on, select a node: crash it, or fire its Election timer.";
    with_renaming(input, "The run has reached the position.".to_owned(), Some(advice))
}

/// Returns the introduction of a run that continues from the position.
pub(crate) fn after_position(input: &Logs, future: &[Leadership]) -> String {
    let terms = future.iter().map(|term| format!("{} leads term {}", node_id(term.leader), term.term));
    let next = (!future.is_empty()).then(|| format!("Next, {}.", and(terms)));
    with_renaming(input, "The run opens at the position.".to_owned(), next.as_deref())
}

/// Joins `first`, a note that maps the user's node names to ids if they differ, and `last`.
fn with_renaming(input: &Logs, first: String, last: Option<&str>) -> String {
    let names: Vec<&str> = input.nodes.iter().map(|node| node.name.as_str()).collect();
    [Some(first), describe_renaming(&names), last.map(str::to_owned)]
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(" ")
}

pub(super) fn title(input: &Logs, term: &Leadership, already_leads: bool) -> String {
    format!(
        "{} {} term {}",
        input.nodes[term.leader].name,
        if already_leads { "still leads" } else { "leads" },
        term.term
    )
}

/// Describes the events of a term. `before` holds the logs at its start.
pub(crate) fn caption(
    input: &Logs,
    term: &Leadership,
    restarted: &[usize],
    election: Option<&Election>,
    before: &[Log],
) -> String {
    let others: Vec<usize> = restarted.iter().copied().filter(|&node| node != term.leader).collect();
    let restarts = others.len() < restarted.len() || election.is_some_and(|election| election.has_restarted);
    let mut sentences = Vec::new();
    if restarts {
        sentences.push("It stands for election after a restart.".to_owned());
    }
    if !others.is_empty() {
        sentences.push(format!("{}.", subject(input, &others, "restarts", "restart")));
    }
    sentences.extend(election.map(|election| describe_votes(input, &election.voters)));
    sentences.push(describe_replication(input, term, before[term.leader].len()));
    sentences.extend(describe_overwrites(input, term, before));
    sentences.extend(election.and_then(|election| describe_skipped_terms(input, election)));
    sentences.join(" ")
}

/// Returns what happens between the last term and the position, if anything does.
pub(crate) fn ending(input: &Logs, Ending { raised, crashed }: &Ending) -> Option<String> {
    let terms = form(raised.len(), "term", "terms");
    let mut events = Vec::new();
    if !raised.is_empty() {
        events.push(format!("timeouts raise the {terms} of {}", names(input, raised)));
    }
    if !crashed.is_empty() {
        events.push(subject(input, crashed, "crashes", "crash"));
    }
    (!events.is_empty()).then(|| format!("Then {}.", clauses(events)))
}

fn describe_skipped_terms(input: &Logs, election: &Election) -> Option<String> {
    let first = election.skipped.start;
    let last = election.skipped.clone().next_back()?;
    let terms = match last - first {
        0 => format!("Term {first}"),
        1 => format!("Terms {first} and {last}"),
        _ => format!("Terms {first} to {last}"),
    };
    // A single node wins each of its elections.
    Some(format!("{terms} had passed without {}.", if input.nodes.len() == 1 { "an entry" } else { "a leader" }))
}

fn describe_votes(input: &Logs, voters: &[usize]) -> String {
    match voters.len() {
        0 => "Its own vote is a majority.".to_owned(),
        voter_count if voter_count > 2 && voter_count + 1 == input.nodes.len() => "All nodes vote for it.".to_owned(),
        _ => format!("{} for it.", subject(input, voters, "votes", "vote")),
    }
}

/// Describes what the leader appends and replicates. `initial_len` is the length of its log at the start of the term.
fn describe_replication(input: &Logs, term: &Leadership, initial_len: usize) -> String {
    let appended = term.appended;
    let appends = match appended {
        0 => "It appends nothing".to_owned(),
        _ => format!("It appends {}", count(appended, "entry", "entries")),
    };
    let lengths: BTreeSet<usize> = term.copies.iter().map(|&(_, length)| length).collect();
    let copy_phrases = lengths.iter().rev().map(|&length| {
        let entries = describe_copied_entries(term, initial_len, length);
        format!("{entries} to {}", describe_receivers(input, term, length))
    });
    let copies = clauses(copy_phrases.collect());
    let copies_new_entries = lengths.last().is_some_and(|&longest| longest > initial_len);
    match lengths.len() {
        0 if appended == 0 || input.nodes.len() == 1 => format!("{appends}."),
        0 => format!("{appends}, which {} no other node.", form(appended, "reaches", "reach")),
        _ if appended == 0 => format!("{appends}, but copies {copies}."),
        _ if !copies_new_entries => format!("{appends}, but copies only {copies}."),
        _ => format!("{appends} and copies {copies}."),
    }
}

/// Refers to the leader's entries up to `length`, in a sentence that has just said how many it appends.
fn describe_copied_entries(term: &Leadership, initial_len: usize, length: usize) -> String {
    let new_entries = length.saturating_sub(initial_len);
    let is_whole_log = length == initial_len + term.appended;
    if !is_whole_log {
        return match new_entries {
            0 => format!("its log up to index {length}"),
            1 => "the first".to_owned(),
            _ => format!("the first {}", number(new_entries)),
        };
    }
    let all_get_whole_log = term.copies.iter().all(|&(_, copied)| copied == length);
    match new_entries {
        0 => "its log".to_owned(),
        1 => "it".to_owned(),
        _ if all_get_whole_log => "them".to_owned(),
        2 => "both".to_owned(),
        _ => format!("all {}", number(new_entries)),
    }
}

/// Names the followers that end the term with exactly `length` of the leader's entries.
fn describe_receivers(input: &Logs, term: &Leadership, length: usize) -> String {
    let followers = term.copies.iter().filter(|&&(_, copied)| copied == length).map(|&(follower, _)| follower);
    let receivers = Vec::from_iter(followers.collect::<BTreeSet<_>>());
    let is_every_follower = receivers.len() + 1 == input.nodes.len();
    if is_every_follower && receivers.len() > 1 { "all nodes".to_owned() } else { names(input, &receivers) }
}

fn describe_overwrites(input: &Logs, term: &Leadership, before: &[Log]) -> Option<String> {
    let lost = |node: usize| before[node].len() - common_prefix_len(&before[node], &before[term.leader]);
    let followers: BTreeSet<usize> = term.copies.iter().map(|&(follower, _)| follower).collect();
    let amounts: BTreeSet<usize> = followers.iter().map(|&node| lost(node)).filter(|&amount| amount > 0).collect();
    let losses = amounts.iter().rev().map(|&amount| {
        let losers: Vec<usize> = followers.iter().copied().filter(|&node| lost(node) == amount).collect();
        format!(
            "{} {} {}",
            count(amount, "entry", "entries"),
            form(losers.len(), "on", "each on"),
            names(input, &losers)
        )
    });
    (!amounts.is_empty()).then(|| format!("This overwrites {}.", clauses(losses.collect())))
}

/// Joins clauses that may have lists of their own.
fn clauses(mut clauses: Vec<String>) -> String {
    let separator = if clauses.len() > 2 { "; " } else { ", " };
    if let [_, .., last] = &mut clauses[..] {
        last.insert_str(0, "and ");
    }
    clauses.join(separator)
}

fn names(input: &Logs, nodes: &[usize]) -> String {
    and(nodes.iter().map(|&node| &input.nodes[node].name))
}

/// Returns the nodes' names followed by the singular or plural form of a verb.
fn subject(input: &Logs, nodes: &[usize], singular: &str, plural: &str) -> String {
    format!("{} {}", names(input, nodes), form(nodes.len(), singular, plural))
}
