//! Lists the edit buttons for the selected node or cell of the board, the grid in which the user edits Raft logs or
//! Paxos acceptors.

use super::edit::{Edit, Spot, VALUES, proposals};
use super::words;
use crate::{Acceptors, Ballot, Logs, MAX_TERM, Position, Promised, Term};
use std::collections::BTreeSet;

/// Buttons under one label, which may be empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    pub label: &'static str,
    pub choices: Vec<Choice>,
}

/// A button that applies an edit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub label: String,
    /// Whether this toggle button is on, or `None` for a one-off action such as removing an entry.
    pub is_set: Option<bool>,
    pub edit: Edit,
}

/// Up to this value, terms and rounds are offered even if the position skips them.
const MAX_CONSECUTIVE_NUMBER: u32 = 9;

/// The columns of an acceptor's row.
pub(super) const PROMISE_COLUMN: usize = 0;
const PROPOSAL_COLUMN: usize = 1;

/// Returns the buttons for the node or cell at `spot`.
pub fn choices(position: &Position, spot: Spot) -> Vec<Group> {
    let mut groups = match position {
        Position::Raft(logs) => raft_groups(logs, spot),
        Position::Paxos(acceptors) => paxos_groups(acceptors, spot),
        Position::Broadcast(_) => Vec::new(),
    };
    if spot.column.is_none() && position.names().len() > 1 {
        groups.push(group("", [action(words::REMOVE_NODE, Edit::RemoveNode)]));
    }
    groups
}

fn group(label: &'static str, choices: impl IntoIterator<Item = Choice>) -> Group {
    Group { label, choices: choices.into_iter().collect() }
}

fn toggle(label: impl ToString, is_set: bool, edit: Edit) -> Choice {
    Choice { label: label.to_string(), is_set: Some(is_set), edit }
}

fn action(label: &str, edit: Edit) -> Choice {
    Choice { label: label.to_owned(), is_set: None, edit }
}

/// Returns the terms or rounds to offer: those in use, the next higher one, the small numbers below it, and the
/// neighbours of the `current` one.
fn offered_numbers(used: impl Iterator<Item = u32>, current: Option<u32>) -> BTreeSet<u32> {
    let mut numbers: BTreeSet<u32> = used.collect();
    let next = numbers.last().map_or(1, |last| last.saturating_add(1));
    numbers.extend((1..=next.min(MAX_CONSECUTIVE_NUMBER)).chain([next]));
    numbers.extend(current.into_iter().flat_map(|current| [current.saturating_sub(1), current.saturating_add(1)]));
    numbers.remove(&0);
    numbers
}

/// Returns the current term of a row, if it is known.
pub(super) fn current_term(logs: &Logs, row: usize) -> Option<Term> {
    logs.nodes[row].term.or(logs.leader.filter(|leader| leader.node == row).and_then(|leader| leader.term))
}

/// Returns one button for each term on offer. `edit` builds the edit that sets a term.
fn term_choices(logs: &Logs, current: Option<Term>, edit: fn(Term) -> Edit) -> Vec<Choice> {
    let entries = logs.nodes.iter().flat_map(|node| node.log.iter().flatten().flatten());
    let node_terms = (0..logs.nodes.len()).filter_map(|row| current_term(logs, row));
    let used = entries.map(|entry| entry.term).chain(node_terms);
    let numbers = offered_numbers(used.map(u32::from), current.map(u32::from));
    let terms = numbers.into_iter().flat_map(Term::try_from).filter(|term| *term <= MAX_TERM);
    terms.map(|term| toggle(term, current == Some(term), edit(term))).collect()
}

fn raft_groups(logs: &Logs, Spot { row, column }: Spot) -> Vec<Group> {
    match column {
        None => server_groups(logs, row),
        Some(column) => entry_groups(logs, row, column),
    }
}

fn server_groups(logs: &Logs, row: usize) -> Vec<Group> {
    let node = &logs.nodes[row];
    let is_leader = logs.leader.is_some_and(|leader| leader.node == row);
    let states = [
        toggle(words::LEADER, is_leader, Edit::ToggleLeader),
        toggle(words::DOWN, node.down, Edit::ToggleDown),
        toggle(words::UNKNOWN, node.log.is_none(), Edit::ToggleUnknown),
    ];
    let term = current_term(logs, row);
    let mut terms = vec![toggle("?", term.is_none(), Edit::CurrentTerm(None))];
    terms.extend(term_choices(logs, term, |term| Edit::CurrentTerm(Some(term))));
    vec![group("", states), group(words::CURRENT_TERM, terms)]
}

fn entry_groups(logs: &Logs, row: usize, column: usize) -> Vec<Group> {
    let node = &logs.nodes[row];
    let log = node.log.as_deref().unwrap_or_default();
    let term = log.get(column).and_then(Option::as_ref).map(|entry| entry.term);
    let mut other_choices = Vec::new();
    if column + 1 < log.len() {
        other_choices.push(toggle(words::HOLE, term.is_none(), Edit::Hole));
    }
    if column < log.len() {
        other_choices.push(action(words::REMOVE, Edit::RemoveEntry));
    }
    if log.is_empty() {
        other_choices.push(toggle(words::UNKNOWN, node.log.is_none(), Edit::ToggleUnknown));
    }
    vec![group(words::TERM, term_choices(logs, term, Edit::Term)), group("", other_choices)]
}

/// Returns the ballot of a row's promise or proposal.
pub(super) fn ballot_at(acceptors: &Acceptors, row: usize, column: usize) -> Option<Ballot> {
    let state = acceptors.nodes[row].state.as_ref()?;
    match (column, state.promised) {
        (PROMISE_COLUMN, Promised::Ballot(ballot)) => Some(ballot),
        (PROMISE_COLUMN, _) => None,
        _ => state.accepted.as_ref().map(|proposal| proposal.ballot),
    }
}

fn ballots(acceptors: &Acceptors) -> impl Iterator<Item = Ballot> {
    let ballots_in_row = move |row| [PROMISE_COLUMN, PROPOSAL_COLUMN].map(|column| ballot_at(acceptors, row, column));
    (0..acceptors.nodes.len()).flat_map(ballots_in_row).flatten()
}

/// Returns a ballot for `round`. Copies the proposer, if any, from an existing ballot, preferably of the same round.
pub(super) fn ballot_of_round(acceptors: &Acceptors, round: u32) -> Ballot {
    let template = ballots(acceptors).max_by_key(|ballot| ballot.round == round);
    Ballot { round, proposer: template.and_then(|template| template.proposer) }
}

fn paxos_groups(acceptors: &Acceptors, Spot { row, column }: Spot) -> Vec<Group> {
    match column {
        None => acceptor_groups(acceptors, row),
        Some(PROMISE_COLUMN) => promise_groups(acceptors, row),
        Some(_) => proposal_groups(acceptors, row),
    }
}

/// Returns one button for each ballot on offer. `edit` builds the edit that sets a ballot.
fn ballot_choices(acceptors: &Acceptors, current: Option<Ballot>, edit: fn(Ballot) -> Edit) -> Vec<Choice> {
    let rounds = offered_numbers(ballots(acceptors).map(|ballot| ballot.round), current.map(|ballot| ballot.round));
    let offered: BTreeSet<Ballot> =
        rounds.into_iter().map(|round| ballot_of_round(acceptors, round)).chain(ballots(acceptors)).collect();
    offered.into_iter().map(|ballot| toggle(ballot, current == Some(ballot), edit(ballot))).collect()
}

fn acceptor_groups(acceptors: &Acceptors, row: usize) -> Vec<Group> {
    let node = &acceptors.nodes[row];
    let down = toggle(words::DOWN, node.down, Edit::ToggleDown);
    let unknown = toggle(words::UNKNOWN, node.state.is_none(), Edit::ToggleUnknown);
    vec![group("", [down, unknown])]
}

fn promise_groups(acceptors: &Acceptors, row: usize) -> Vec<Group> {
    let promised = acceptors.nodes[row].state.as_ref().map(|state| state.promised);
    let current = ballot_at(acceptors, row, PROMISE_COLUMN);
    let mut choices = vec![
        toggle("?", promised == Some(Promised::Unknown), Edit::Promise(Promised::Unknown)),
        toggle(words::NOTHING, promised == Some(Promised::Nothing), Edit::Promise(Promised::Nothing)),
    ];
    choices.extend(ballot_choices(acceptors, current, |ballot| Edit::Promise(Promised::Ballot(ballot))));
    vec![group(words::PROMISED, choices)]
}

fn proposal_groups(acceptors: &Acceptors, row: usize) -> Vec<Group> {
    let node = &acceptors.nodes[row];
    let current = ballot_at(acceptors, row, PROPOSAL_COLUMN);
    let mut choices = vec![toggle(words::NOTHING, node.state.is_some() && current.is_none(), Edit::Accept(None))];
    choices.extend(ballot_choices(acceptors, current, |ballot| Edit::Accept(Some(ballot))));

    let mut groups = vec![group(words::ACCEPTED, choices)];
    if let Some(accepted) = node.state.as_ref().and_then(|state| state.accepted.as_ref()) {
        let custom_values: BTreeSet<&str> =
            proposals(acceptors).map(|proposal| &*proposal.value).filter(|value| !VALUES.contains(value)).collect();
        let value_choice = |value: &str| toggle(value, accepted.value == value, Edit::Value(value.to_owned()));
        groups.push(group(words::VALUE, custom_values.into_iter().chain(VALUES).map(value_choice)));
    }
    groups
}
