//! Parses the rows of a user's text as Paxos acceptors, such as `S1: promised 5, accepted 3 red`. A row that lists
//! messages instead of a state is parsed by `messages`.
//!
//! ```text
//! state    = "?" | [ ballot ] [ proposal ] | { field }
//! field    = "promised" ballot | "accepted" proposal | "na" ballot | "va" value | "down"
//! proposal = ballot value | "(" value "," ballot ")" | value "in" ballot | "none"
//! ballot   = number | number "." number | "(" number "," number ")" | "none"
//! ```

use super::cluster::Cluster;
use super::context::Context;
use super::messages::{self, RawMessage};
use super::mistake::{Location, Result};
use super::names::Family;
use super::rows::Row;
use super::tokens::{
    CLOSERS, OPENERS, SEPARATORS, Token, TokenKind, check_case, check_length, count_numbers, quote, skip_while,
};
use super::words::Meaning;
use super::write;
use crate::position::{
    Acceptor, AcceptorState, Acceptors, Ballot, MAX_HISTORY, MAX_PROPOSER, MAX_ROUND, MAX_VALUES, Promised, Proposal,
    Request,
};

/// The tokens of one row, sorted by the keyword before them. Each is a number, a value, or a placeholder such as
/// `none`.
#[derive(Default)]
struct Parts {
    promised: Option<Token>,
    ballot: Option<Token>,
    value: Option<Token>,
    /// The parts after the word "accepted".
    accepted: Vec<Token>,
    /// The parts without a keyword, whose meaning depends on their order.
    positional: Vec<Token>,
    down: bool,
}

/// Parses all rows, and records its assumptions in `context`.
pub fn read(cluster: &Cluster, context: &mut Context) -> Result<Acceptors> {
    let mut nodes = Vec::new();
    let mut parser = Parser::default();
    // The rows that are empty or contain only placeholders.
    let mut blank = Vec::new();
    // The longest row with positional parts. It serves as the example that shows the user how they were interpreted.
    let mut unlabelled: Option<usize> = None;
    check_roles(cluster, context);
    if let Some(header) = &cluster.indexes
        && !cluster.bodies().any(messages::starts_history)
    {
        let message = "These columns could be slots, so type one slot at a time.";
        context.confirm(header.numbers[0].location, message, "All columns belong to one slot.");
    }
    for (row, down) in cluster.rows.iter().zip(cluster.crashed()?) {
        if let Some(messages) = messages::read(&row.body) {
            let down = down.is_some() || messages::ends_with_crash(&row.body);
            messages::check_layout(row, &messages, context);
            let state = Some(parser.history(messages)?);
            if row.body.iter().any(|token| token.meaning == Meaning::Restart) {
                context.assume("An acceptor keeps its state when it restarts.");
            }
            nodes.push(Acceptor { name: row.name.clone(), down, state });
            continue;
        }
        // If the row does not parse as a state either, it may be a mistyped history.
        let prefer_history_error = |mistake| messages::check(&row.body).err().unwrap_or(mistake);
        let mut parts = parts(row, context).map_err(prefer_history_error)?;
        let is_unlabelled = parts.positional.iter().any(Token::is_number) || count_numbers(&parts.accepted) > 1;
        if is_unlabelled && unlabelled.is_none_or(|other| cluster.rows[other].body.len() < row.body.len()) {
            unlabelled = Some(nodes.len());
        }
        if parts.is_blank() {
            parts.positional.truncate(1);
            blank.push(nodes.len());
        }
        let down = down.is_some() || parts.down;
        let state =
            if row.is_implied { None } else { parser.state(parts, row.location).map_err(prefer_history_error)? };
        nodes.push(Acceptor { name: row.name.clone(), down, state });
    }
    let mut acceptors = Acceptors { nodes };
    forget_unstated_promises(&mut acceptors, &blank, cluster);
    drop_zero_decimals(&mut acceptors);
    if let Some(row) = unlabelled {
        let standard = write::acceptor(&acceptors.nodes[row], false);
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

/// Makes the promises of blank rows and of histories unknown, unless some row states a promise.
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

impl Parts {
    /// Returns whether the row is empty or has only placeholders, as in `none` or `(0, ⊥)`. Such a row may mean
    /// "accepted nothing" without saying anything about the promise.
    fn is_blank(&self) -> bool {
        let has_key = self.promised.is_some() || self.ballot.is_some() || self.value.is_some();
        !has_key && self.accepted.is_empty() && self.positional.len() <= 2 && self.positional.iter().all(is_no_ballot)
    }
}

/// Returns whether a token means "no ballot": a placeholder, `0` or `0.0`.
fn is_no_ballot(token: &Token) -> bool {
    token.is_placeholder() || (token.is_number() && token.text.trim_matches(['0', '.']).is_empty())
}

const TOO_MANY_PARTS: &str =
    "Type one promise and one accepted proposal, or a history such as “prepare(1), accept(1, x), prepare(2)”.";

/// Returns the meaning of a token in an acceptor's row. `is_assigned` says whether `=` or `:` follows it.
fn meaning_in_row(token: &Token, is_assigned: bool) -> Meaning {
    match token.meaning {
        Meaning::None if is_assigned && token.is_word("n b id") => Meaning::Ballot,
        Meaning::None if is_assigned && token.is_word("v") => Meaning::Value,
        _ if token.is_word("in at") || token.is_symbol("@") => Meaning::Ballot,
        meaning => meaning,
    }
}

/// Assigns each ballot and value in a row to the keyword that introduces it.
fn parts(row: &Row, context: &mut Context) -> Result<Parts> {
    let mut parts = Parts::default();
    let mut rest = &row.body[..];
    // The keyword that is waiting for its ballot or value.
    let mut key: Option<(Meaning, &Token)> = None;
    // Whether "accepted" has appeared since the last "promised".
    let mut is_accepted = false;
    let mut depth = 0_usize;
    while let [first, after @ ..] = rest {
        let pending = key.map(|(meaning, _)| meaning);
        let wants_ballot = matches!(pending, Some(Meaning::Promised | Meaning::AcceptedBallot)) || depth > 0;
        let is_assigned = after.first().is_some_and(|symbol| symbol.is_symbol("=:"));
        let meaning = meaning_in_row(first, is_assigned);
        // In `rejected 5` or `seen=5`, an unknown keyword could be mistaken for the value of ballot 5.
        let labels_number = skip_while(after, |token| token.is_symbol("=:(") || token.meaning == Meaning::Ballot)
            .first()
            .is_some_and(Token::is_number);
        if meaning == Meaning::None
            && first.kind == TokenKind::Word
            && labels_number
            && key.is_none()
            && (!is_accepted || is_assigned)
        {
            let message = "This word could be an accepted value or the label of the number after it.";
            context.confirm(first.location, message, format!("“{}” is read as a value.", first.text));
        }
        let part;
        (rest, part) = match rest {
            // `(5, 1)` is the ballot 5.1.
            [open, round, comma, proposer, close, rest @ ..]
                if wants_ballot
                    && open.is_symbol(OPENERS)
                    && comma.is_symbol(",")
                    && close.is_symbol(CLOSERS)
                    && round.is_number()
                    && proposer.is_number() =>
            {
                (rest, Some(Token { text: format!("{}.{}", round.text, proposer.text), ..round.clone() }))
            }
            // `never promised` means `promised none`.
            [not, word, rest @ ..]
                if not.is_word("no not never hasn't") && word.meaning.kind().is_some() && key.is_none() =>
            {
                is_accepted |= word.meaning != Meaning::Promised;
                key = Some((word.meaning, word)).filter(|(meaning, _)| *meaning != Meaning::Accepted);
                (rest, Some(Token::symbol('-', not.location)))
            }
            // Programs write -1 for no ballot.
            [minus, one, rest @ ..] if minus.is_symbol("-") && one.text == "1" && !one.after_space => {
                (rest, Some(minus.clone()))
            }
            [number, word, ..] if number.is_number() && word.kind == TokenKind::Word && !word.after_space => {
                return word.location.fail("Put a space between a ballot and its value.");
            }
            _ => {
                let mut part = None;
                match meaning {
                    Meaning::Promised => (key, is_accepted) = (Some((meaning, first)), false),
                    Meaning::Accepted => {
                        if let Some((_, word)) = key {
                            return missing_part(word);
                        }
                        is_accepted = true;
                    }
                    // In `promised ballot 5` and `ballot promised 5`, "ballot" adds nothing.
                    Meaning::Ballot if pending == Some(Meaning::Promised) => {}
                    Meaning::Ballot
                        if !is_accepted && after.first().is_some_and(|token| token.meaning == Meaning::Promised) => {}
                    // `min proposal 5` and `highest ballot 5` state a promise.
                    Meaning::Ballot
                        if !is_accepted && row.body[0].is_word("min max highest") && parts.promised.is_none() =>
                    {
                        key = Some((Meaning::Promised, first));
                    }
                    Meaning::Ballot | Meaning::AcceptedBallot => key = Some((Meaning::AcceptedBallot, first)),
                    Meaning::Value => key = Some((meaning, first)),
                    Meaning::Down => parts.down = true,
                    Meaning::Filler | Meaning::Role => {}
                    _ if first.is_number() || first.is_identifier() || first.is_placeholder() || first.is_unknown() => {
                        part = Some(first.clone());
                    }
                    _ if first.is_symbol(OPENERS) => depth += 1,
                    _ if first.is_symbol(CLOSERS) => depth = depth.saturating_sub(1),
                    _ if first.is_symbol(SEPARATORS) || first.is_symbol(":=/.→") => {}
                    _ => return first.unexpected("“promised 5” or “accepted 3 red”"),
                }
                (after, part)
            }
        };
        let Some(part) = part else { continue };
        let location = part.location;
        let field = match key.take().map(|(meaning, _)| meaning) {
            Some(Meaning::Promised) => &mut parts.promised,
            Some(Meaning::Value) => &mut parts.value,
            Some(_) => &mut parts.ballot,
            None => {
                let list = if is_accepted { &mut parts.accepted } else { &mut parts.positional };
                list.push(part);
                continue;
            }
        };
        if field.replace(part).is_some() {
            return location.fail(TOO_MANY_PARTS);
        }
    }
    if let Some((_, word)) = key {
        return missing_part(word);
    }
    if is_accepted
        && parts.accepted.is_empty()
        && parts.ballot.is_none()
        && parts.value.is_none()
        && parts.positional.is_empty()
    {
        return row.location.fail("Say what this node has accepted, as in “accepted 3 red”.");
    }
    Ok(parts)
}

fn missing_part(word: &Token) -> Result<Parts> {
    word.location.fail(format!("Type a ballot, a value or “none” after “{}”.", word.text))
}

/// The ballots and values seen so far, to check that all rows are consistent.
#[derive(Default)]
struct Parser {
    first_ballot: Option<Ballot>,
    values: Vec<String>,
}

impl Parser {
    /// Builds an acceptor's state from its parts, or returns `None` if the state is unknown.
    fn state(&mut self, parts: Parts, row: Location) -> Result<Option<AcceptorState>> {
        let Parts { mut promised, mut ballot, mut value, mut accepted, mut positional, down } = parts;
        let all = || promised.iter().chain(&ballot).chain(&value).chain(&accepted).chain(&positional);
        let is_only_promise = promised.is_some() && all().count() == 1;
        let has_content = down || all().next().is_some();
        if has_content && !is_only_promise && all().all(Token::is_unknown) {
            return Ok(None);
        }
        let has_proposal = ballot.is_some() || value.is_some() || !accepted.is_empty();
        let begins_with_promise = match &positional[..] {
            _ if promised.is_some() => false,
            [] => false,
            [first, second] if !has_proposal && first.is_number() && second.is_number() => {
                return first.location.fail("Say what these numbers are, as in “promised 5” or “accepted 3 7”.");
            }
            [_, second] => !has_proposal && second.is_placeholder(),
            [only] => {
                only.is_placeholder() && !has_proposal || only.is_number() && (value.is_none() || ballot.is_some())
            }
            [_, second, third, ..] if second.is_identifier() && third.is_number() => {
                return second.location.fail("Type the promise first, and then the accepted ballot and its value.");
            }
            _ => true,
        };
        if begins_with_promise {
            promised = Some(positional.remove(0));
        }
        let is_empty = !has_proposal && positional.is_empty();
        accepted.extend(positional);
        for part in accepted {
            let is_ballot = ballot.is_none() && (!part.is_identifier() || value.is_some());
            let location = part.location;
            let field = if is_ballot { &mut ballot } else { &mut value };
            if field.replace(part).is_some() {
                return location.fail(TOO_MANY_PARTS);
            }
        }
        let promised = match promised {
            None if is_empty => Promised::Nothing,
            Some(token) if !token.is_unknown() => self.ballot(&token)?.map_or(Promised::Nothing, Promised::Ballot),
            _ => Promised::Unknown,
        };
        Ok(Some(AcceptorState::new(promised, self.proposal(ballot, value, row)?)))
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
        let (round, proposer) =
            token.text.split_once('.').map_or((&token.text[..], None), |(round, proposer)| (round, Some(proposer)));
        let Some(round) = round.parse().ok().filter(|round| (1..=MAX_ROUND).contains(round)) else {
            return token.location.fail(format!("Ballots go from 1 to {MAX_ROUND}."));
        };
        let proposer = proposer.map(|text| text.parse().ok().filter(|proposer| *proposer <= MAX_PROPOSER));
        if proposer == Some(None) {
            return token.location.fail(format!("The number after a ballot’s point goes up to {MAX_PROPOSER}."));
        }
        let ballot = Ballot { round, proposer: proposer.flatten() };
        let first = *self.first_ballot.get_or_insert(ballot);
        if first.proposer.is_some() != ballot.proposer.is_some() {
            return token
                .location
                .fail(format!("{ballot} and {first} cannot be compared, so write all ballots in one form."));
        }
        Ok(Some(ballot))
    }
}
