//! Parses the rows of a user's text as Paxos acceptors, such as `S1: promised 5, accepted 3 red`. A row that lists
//! messages instead of a state is parsed by `messages`.
//!
//! ```text
//! state    = "?" | [ ballot ] [ proposal ] | { field }
//! field    = "promised" ballot | "accepted" proposal | "na" ballot | "va" value | "down"
//! proposal = ballot value | "(" value "," ballot ")" | value "in" ballot | "none"
//! ballot   = number | number "." number | "(" number "," number ")" | "none"
//! ```

use super::acceptor_parts::{Parts, is_no_ballot};
use super::cluster::Cluster;
use super::context::Context;
use super::messages::{self, RawMessage};
use super::mistake::{Location, Result};
use super::names::Family;
use super::rows::Row;
use super::tokens::{Token, check_case, check_length, quote};
use super::words::Meaning;
use super::write;
use crate::position::{
    Acceptor, AcceptorState, Acceptors, Ballot, MAX_HISTORY, MAX_PROPOSER, MAX_ROUND, MAX_VALUES, Promised, Proposal,
    Request,
};
use std::cmp::Reverse;

/// Parses all rows, and records its assumptions in `context`.
pub(super) fn read(cluster: &Cluster, context: &mut Context) -> Result<Acceptors> {
    check_roles(cluster, context);
    if let Some(header) = &cluster.indexes
        && !cluster.bodies().any(messages::starts_history)
    {
        let message = "These columns could be slots, so type one slot at a time.";
        context.confirm(header.numbers[0].location, message, "All columns belong to one slot.");
    }

    let mut parser = Parser::default();
    let mut acceptors = Acceptors::default();
    for (index, (row, crash_note)) in cluster.rows.iter().zip(cluster.crashed()?).enumerate() {
        let mut acceptor = match messages::read(&row.body) {
            Some(history) => parser.history_row(row, history, context)?,
            None => parser.state_row(row, index, context).or_else(|mistake| {
                // If the row does not parse as a state either, it may be a mistyped history.
                messages::check(&row.body)?;
                Err(mistake)
            })?,
        };
        acceptor.down |= crash_note.is_some();
        acceptors.nodes.push(acceptor);
    }
    forget_unstated_promises(&mut acceptors, &parser.blank_rows, cluster);
    drop_zero_decimals(&mut acceptors);

    // The longest row with unlabelled numbers is the example that shows the user how they were interpreted.
    if let Some(&row) = parser.unlabelled_rows.iter().min_by_key(|&&row| Reverse(cluster.rows[row].body.len())) {
        let can_be_empty = false;
        let standard = write::acceptor(&acceptors.nodes[row], can_be_empty);
        context.assume(format!("{} is read as “{standard}”.", quote(&cluster.rows[row].body)));
    }
    if acceptors.states().any(|state| state.promised == Promised::Unknown) {
        context.assume("A promise that is not shown is unknown.");
    }
    Ok(acceptors)
}

/// Asks the user to confirm names of different series, such as `P1` and `A1`, because some rows could be proposers or
/// learners.
fn check_roles(cluster: &Cluster, context: &mut Context) {
    // A name such as `Alice` belongs to no series, and says nothing about a role.
    let shows_role = |row: &&Row| {
        let name = row.name.to_lowercase();
        Family::of(&row.name) != Family::Word
            || ["proposer", "learner", "client"].iter().any(|role| name.contains(role))
    };
    let mut rows = cluster.rows.iter().filter(|row| !row.is_implied).filter(shows_role);
    let Some(family) = rows.next().map(|row| Family::of(&row.name)) else { return };
    if let Some(other) = rows.find(|row| Family::of(&row.name) != family) {
        let message = "These names could belong to different roles, so leave out proposers and learners.";
        context.confirm(other.location, message, "Every row is read as an acceptor.");
    }
}

/// Marks promises as unknown if the text seems to list only acceptances, as many exercises do. For histories, that is
/// the case if none has a Prepare. For the `blank` rows, it is the case if no row states a promise: beside
/// `S1: accepted 3 red`, the row `S2: none` does not mean that S2 has promised nothing.
fn forget_unstated_promises(acceptors: &mut Acceptors, blank: &[usize], cluster: &Cluster) {
    let is_prepare = |request: &Request| request.proposal().is_none();
    if !acceptors.states().flat_map(|state| &state.history).any(is_prepare) {
        let states = acceptors.nodes.iter_mut().filter_map(|node| node.state.as_mut());
        for state in states.filter(|state| !state.history.is_empty()) {
            state.promised = Promised::Unknown;
        }
    }
    let has_promise = acceptors.has_promise();
    let keeps_empty = acceptors.empty_row_has_no_promise();
    for &row in blank {
        let is_stated = if cluster.rows[row].body.is_empty() { keeps_empty } else { has_promise };
        if !is_stated && let Some(state) = &mut acceptors.nodes[row].state {
            state.promised = Promised::Unknown;
        }
    }
}

/// Parses `5.0` as 5 if all ballots end in `.0`, as a spreadsheet writes them.
fn drop_zero_decimals(acceptors: &mut Acceptors) {
    let mut ballots: Vec<&mut Ballot> = Vec::new();
    for state in acceptors.nodes.iter_mut().filter_map(|node| node.state.as_mut()) {
        if let Promised::Ballot(ballot) = &mut state.promised {
            ballots.push(ballot);
        }
        ballots.extend(state.accepted.as_mut().map(|proposal| &mut proposal.ballot));
        for Request::Prepare(ballot) | Request::Accept(Proposal { ballot, .. }) in &mut state.history {
            ballots.push(ballot);
        }
    }
    if ballots.iter().all(|ballot| ballot.proposer == Some(0)) {
        for ballot in ballots {
            ballot.proposer = None;
        }
    }
}

/// What the rows so far have shown, for the checks that span several rows.
#[derive(Default)]
struct Parser {
    first_ballot: Option<Ballot>,
    values: Vec<String>,
    /// The rows that are empty or contain only placeholders.
    blank_rows: Vec<usize>,
    /// The rows with a number that no keyword explains.
    unlabelled_rows: Vec<usize>,
}

impl Parser {
    fn history_row(&mut self, row: &Row, history: Vec<RawMessage>, context: &mut Context) -> Result<Acceptor> {
        messages::check_layout(row, &history, context);
        let state = Some(self.history(history)?);
        if row.body.iter().any(|token| token.meaning == Meaning::Restart) {
            context.assume("An acceptor keeps its state when it restarts.");
        }
        Ok(Acceptor { name: row.name.clone(), down: messages::ends_with_crash(&row.body), state })
    }

    fn state_row(&mut self, row: &Row, index: usize, context: &mut Context) -> Result<Acceptor> {
        let mut parts = Parts::read(row, context)?;
        if parts.has_unlabelled_number() {
            self.unlabelled_rows.push(index);
        }
        if parts.is_blank() {
            // `(0, ⊥)` says no more than `0`.
            parts.positional.truncate(1);
            self.blank_rows.push(index);
        }
        let down = parts.down;
        let state = if row.is_implied || parts.is_unknown() { None } else { Some(self.state(parts, row.location)?) };
        Ok(Acceptor { name: row.name.clone(), down, state })
    }

    fn state(&mut self, mut parts: Parts, row: Location) -> Result<AcceptorState> {
        parts.assign_unlabelled()?;
        let Parts { promised, ballot, value, .. } = parts;
        let promised = match promised {
            None if ballot.is_none() && value.is_none() => Promised::Nothing,
            Some(token) if !token.is_unknown() => self.ballot(&token)?.map_or(Promised::Nothing, Promised::Ballot),
            _ => Promised::Unknown,
        };
        Ok(AcceptorState::new(promised, self.proposal(ballot, value, row)?))
    }

    fn history(&mut self, messages: Vec<RawMessage>) -> Result<AcceptorState> {
        let mut history = Vec::new();
        for RawMessage { ballot, value, .. } in messages {
            let location = ballot.location;
            let request = match value {
                None => self.ballot(&ballot)?.map(Request::Prepare),
                value => self.proposal(Some(ballot), value, location)?.map(Request::Accept),
            };
            let Some(request) = request else { return location.fail(format!("Ballots go from 1 to {MAX_ROUND}.")) };
            if history.len() == MAX_HISTORY {
                return location.fail(format!("A history can have up to {MAX_HISTORY} messages."));
            }
            history.push(request);
        }
        Ok(AcceptorState::after(history))
    }

    fn proposal(&mut self, ballot: Option<Token>, value: Option<Token>, row: Location) -> Result<Option<Proposal>> {
        if let Some(token) = ballot.iter().chain(&value).find(|token| token.is_unknown()) {
            return token
                .location
                .fail("Only a promise or a whole row can be unknown, so type the proposal, or “?” alone.");
        }
        let location = ballot.as_ref().map_or(row, |token| token.location);
        let ballot = ballot.map(|token| self.ballot(&token)).transpose()?.flatten();
        match (ballot, value.filter(|token| !token.is_placeholder())) {
            (None, None) => Ok(None),
            (Some(_), None) => location.fail("An accepted ballot needs its value, as in “accepted 3 red”."),
            (None, Some(token)) => {
                token.location.fail("An accepted value needs a ballot above 0, as in “accepted 3 red”.")
            }
            (Some(ballot), Some(token)) => {
                let value = check_length(token.text, "A value", token.location)?;
                check_case(&self.values, &value, token.location)?;
                if !self.values.contains(&value) {
                    self.values.push(value.clone());
                }
                if self.values.len() > MAX_VALUES {
                    return token.location.fail(format!("A position can have up to {MAX_VALUES} different values."));
                }
                Ok(Some(Proposal { ballot, value }))
            }
        }
    }

    /// Parses a ballot, or returns `None` for a placeholder.
    fn ballot(&mut self, token: &Token) -> Result<Option<Ballot>> {
        if is_no_ballot(token) {
            return Ok(None);
        } else if !token.is_number() {
            return token.unexpected("a ballot, such as 5 or 5.1");
        }
        let (round, proposer) = match token.text.split_once('.') {
            Some((round, proposer)) => (round, Some(proposer)),
            None => (token.text.as_str(), None),
        };
        let Some(round) = round.parse().ok().filter(|round| (1..=MAX_ROUND).contains(round)) else {
            return token.location.fail(format!("Ballots go from 1 to {MAX_ROUND}."));
        };
        let proposer = match proposer.map(str::parse::<u8>) {
            None => None,
            Some(Ok(proposer)) if proposer <= MAX_PROPOSER => Some(proposer),
            Some(_) => {
                return token.location.fail(format!("The number after a ballot’s point goes up to {MAX_PROPOSER}."));
            }
        };
        let ballot = Ballot { round, proposer };
        let first = *self.first_ballot.get_or_insert(ballot);
        if first.proposer.is_some() != ballot.proposer.is_some() {
            return token
                .location
                .fail(format!("{ballot} and {first} cannot be compared, so write all ballots in one form."));
        }
        Ok(Some(ballot))
    }
}
