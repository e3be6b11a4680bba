//! The titles and captions of a run and its panels.

use super::election::Election;
use super::ending::Ending;
use crate::player::{id, renaming};
use crate::position::Logs;
use crate::raft::history::{Leadership, Log, shared};
use consensus_engine::internal::english::{and, count, form, number};
use std::collections::BTreeSet;

/// The title of the run that reaches a position.
pub const TITLE: &str = "One way to reach these Raft logs";

/// Returns what to watch in the run that reaches a position.
pub fn at_position(typed: &Logs) -> String {
    let advice = "Step back to see how. To play on, select a node: crash it, or fire its Election timer.";
    with_renaming(typed, "The run has reached the position.".to_owned(), Some(advice))
}

/// Returns what to watch in a run that goes on from a position.
pub fn after_position(typed: &Logs, future: &[Leadership]) -> String {
    let terms = future.iter().map(|term| format!("{} leads term {}", id(term.leader), term.term));
    let next = (!future.is_empty()).then(|| format!("Next, {}.", and(terms)));
    with_renaming(typed, "The run opens at the position.".to_owned(), next.as_deref())
}

fn with_renaming(typed: &Logs, first: String, last: Option<&str>) -> String {
    let names: Vec<&str> = typed.nodes.iter().map(|node| node.name.as_str()).collect();
    [Some(first), renaming(&names), last.map(str::to_owned)].into_iter().flatten().collect::<Vec<_>>().join(" ")
}

pub fn title(typed: &Logs, term: &Leadership, goes_on: bool) -> String {
    format!("{} {} term {}", typed.nodes[term.leader].name, if goes_on { "still leads" } else { "leads" }, term.term)
}

/// Returns what happens in a term. `before` has the logs at its beginning.
pub fn caption(
    typed: &Logs,
    term: &Leadership,
    restarted: &[usize],
    election: Option<&Election>,
    before: &[Log],
) -> String {
    let others: Vec<usize> = restarted.iter().copied().filter(|&node| node != term.leader).collect();
    let restarts = others.len() < restarted.len() || election.is_some_and(|election| election.has_restarted);
    let sentences = [
        restarts.then(|| "It stands for election after a restart.".to_owned()),
        (!others.is_empty()).then(|| format!("{}.", subject(typed, &others, "restarts", "restart"))),
        election.map(|election| votes(typed, &election.voters)),
        Some(entries(typed, term, before[term.leader].len())),
        overwritten(typed, term, before),
        election.and_then(|election| skipped(typed, election)),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}

/// Returns what happens between the last term and the position, if anything does.
pub fn ending(typed: &Logs, Ending { raised, crashed }: &Ending) -> Option<String> {
    let terms = form(raised.len(), "term", "terms");
    let events = [
        (!raised.is_empty()).then(|| format!("timeouts raise the {terms} of {}", names(typed, raised))),
        (!crashed.is_empty()).then(|| subject(typed, crashed, "crashes", "crash")),
    ];
    let events: Vec<String> = events.into_iter().flatten().collect();
    (!events.is_empty()).then(|| format!("Then {}.", clauses(events)))
}

fn skipped(typed: &Logs, election: &Election) -> Option<String> {
    let (first, last) = (election.skipped.start, election.skipped.clone().next_back()?);
    let terms = match last - first {
        0 => format!("Term {first}"),
        1 => format!("Terms {first} and {last}"),
        _ => format!("Terms {first} to {last}"),
    };
    // A single node wins each of its elections.
    Some(format!("{terms} had passed without {}.", if typed.nodes.len() == 1 { "an entry" } else { "a leader" }))
}

fn votes(typed: &Logs, voters: &[usize]) -> String {
    match voters.len() {
        0 => "Its own vote is a majority.".to_owned(),
        many if many > 2 && many + 1 == typed.nodes.len() => "All nodes vote for it.".to_owned(),
        _ => format!("{} for it.", subject(typed, voters, "votes", "vote")),
    }
}

/// Returns what the leader appends and who gets what. `at_first` is the length of its log before.
fn entries(typed: &Logs, term: &Leadership, at_first: usize) -> String {
    let (appended, last) = (term.appended, at_first + term.appended);
    let appends = match appended {
        0 => "It appends nothing".to_owned(),
        _ => format!("It appends {}", count(appended, "entry", "entries")),
    };
    let lengths: BTreeSet<usize> = term.copies.iter().map(|&(_, length)| length).collect();
    let receivers = |length: usize| {
        let followers = term.copies.iter().filter(|&&(_, copied)| copied == length).map(|&(follower, _)| follower);
        Vec::from_iter(followers.collect::<BTreeSet<_>>())
    };
    let share = |length: usize| {
        let what = match length.saturating_sub(at_first) {
            0 if length == last => "its log".to_owned(),
            0 => format!("its log up to index {length}"),
            1 if length == last => "it".to_owned(),
            _ if length == last && lengths.len() == 1 => "them".to_owned(),
            2 if length == last => "both".to_owned(),
            new if length == last => format!("all {}", number(new)),
            1 => "the first".to_owned(),
            new => format!("the first {}", number(new)),
        };
        match receivers(length) {
            all if all.len() > 1 && all.len() + 1 == typed.nodes.len() => format!("{what} to all nodes"),
            some => format!("{what} to {}", names(typed, &some)),
        }
    };
    let shares = clauses(lengths.iter().rev().map(|&length| share(length)).collect());
    let spreads = lengths.last().is_some_and(|&longest| longest > at_first);
    match lengths.len() {
        0 if appended == 0 || typed.nodes.len() == 1 => format!("{appends}."),
        0 => format!("{appends}, which {} no other node.", form(appended, "reaches", "reach")),
        _ if appended == 0 => format!("{appends}, but copies {shares}."),
        _ if !spreads => format!("{appends}, but copies only {shares}."),
        _ => format!("{appends} and copies {shares}."),
    }
}

fn overwritten(typed: &Logs, term: &Leadership, before: &[Log]) -> Option<String> {
    let lost = |node: usize| before[node].len() - shared(&before[node], &before[term.leader]);
    let followers: BTreeSet<usize> = term.copies.iter().map(|&(follower, _)| follower).collect();
    let amounts: BTreeSet<usize> = followers.iter().map(|&node| lost(node)).filter(|&amount| amount > 0).collect();
    let losses = amounts.iter().rev().map(|&amount| {
        let losers: Vec<usize> = followers.iter().copied().filter(|&node| lost(node) == amount).collect();
        format!(
            "{} {} {}",
            count(amount, "entry", "entries"),
            form(losers.len(), "on", "each on"),
            names(typed, &losers)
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

fn names(typed: &Logs, nodes: &[usize]) -> String {
    and(nodes.iter().map(|&node| &typed.nodes[node].name))
}

/// Returns some names with the form of a verb that suits them.
fn subject(typed: &Logs, nodes: &[usize], one: &str, many: &str) -> String {
    format!("{} {}", names(typed, nodes), form(nodes.len(), one, many))
}
