//! Splits the row of a Paxos acceptor, such as `promised 5, accepted 3 red`, into its *parts*: the tokens that give the
//! promise, the accepted ballot and the accepted value. `acceptors` has the grammar, and validates the parts.
//!
//! A keyword claims the part that follows it. Parts without a keyword are taken in the order promise, ballot, value, so
//! `5 3 red` means the same as the row above.

use super::context::Context;
use super::mistake::Result;
use super::rows::Row;
use super::tokens::{CLOSERS, OPENERS, SEPARATORS, Token, TokenKind, count_numbers, skip_while};
use super::words::Meaning;

const TOO_MANY_PARTS: &str =
    "Type one promise and one accepted proposal, or a history such as “prepare(1), accept(1, x), prepare(2)”.";

/// The tokens of one row, sorted by the keyword before them. Each is a number, a value, or a placeholder such as
/// `none`.
#[derive(Default)]
pub(super) struct Parts {
    pub promised: Option<Token>,
    pub ballot: Option<Token>,
    pub value: Option<Token>,
    /// The parts after the word "accepted".
    accepted: Vec<Token>,
    /// The parts without a keyword, whose meaning depends on their order.
    pub positional: Vec<Token>,
    pub down: bool,
}

impl Parts {
    /// Assigns each ballot and value in a row to the keyword that introduces it.
    pub(super) fn read(row: &Row, context: &mut Context) -> Result<Parts> {
        let mut scanner =
            Scanner { row, parts: Parts::default(), pending: None, after_accepted: false, bracket_depth: 0 };
        let mut rest = &row.body[..];
        while let [first, after @ ..] = rest {
            scanner.check_unknown_label(first, after, context);
            if let Some(after_phrase) = scanner.take_phrase(rest)? {
                rest = after_phrase;
            } else {
                scanner.take_token(first, after)?;
                rest = after;
            }
        }
        scanner.finish()
    }

    /// Returns whether the row is empty or has only placeholders, as in `none` or `(0, ⊥)`. Such a row may mean
    /// "accepted nothing" without saying anything about the promise.
    pub(crate) fn is_blank(&self) -> bool {
        let has_key = self.promised.is_some() || self.ballot.is_some() || self.value.is_some();
        !has_key && self.accepted.is_empty() && self.positional.len() <= 2 && self.positional.iter().all(is_no_ballot)
    }

    /// Returns whether the meaning of some number depends on its order in the row.
    pub(crate) fn has_unlabelled_number(&self) -> bool {
        self.positional.iter().any(Token::is_number) || count_numbers(&self.accepted) > 1
    }

    /// Returns whether the row leaves the whole state unknown, as `?` and `down` do, but `promised ?` does not.
    pub(crate) fn is_unknown(&self) -> bool {
        let fields = self.promised.iter().chain(&self.ballot).chain(&self.value);
        let tokens: Vec<&Token> = fields.chain(&self.accepted).chain(&self.positional).collect();
        if tokens.is_empty() {
            return self.down;
        }
        let is_only_promise = self.promised.is_some() && tokens.len() == 1;
        !is_only_promise && tokens.into_iter().all(Token::is_unknown)
    }

    /// Moves the parts that have no keyword of their own into `promised`, `ballot` and `value`.
    pub(crate) fn assign_unlabelled(&mut self) -> Result<()> {
        if self.promised.is_none() && self.first_positional_is_promise()? {
            self.promised = Some(self.positional.remove(0));
        }
        for part in self.accepted.drain(..).chain(self.positional.drain(..)) {
            let fills_value = part.is_identifier() && self.value.is_none();
            if fills_value || self.ballot.is_some() {
                set_once(&mut self.value, part)?;
            } else {
                self.ballot = Some(part);
            }
        }
        Ok(())
    }

    fn has_labelled_proposal(&self) -> bool {
        self.ballot.is_some() || self.value.is_some() || !self.accepted.is_empty()
    }

    /// Tells `5 3 red` and `5 none`, which begin with a promise, from `3 red`. Fails if the order is ambiguous.
    fn first_positional_is_promise(&self) -> Result<bool> {
        let has_proposal = self.has_labelled_proposal();
        let value_lacks_ballot = self.value.is_some() && self.ballot.is_none();
        match &self.positional[..] {
            [] => Ok(false),
            [only] if only.is_number() => Ok(!value_lacks_ballot),
            [only] => Ok(!has_proposal && only.is_placeholder()),
            [first, second] if !has_proposal && first.is_number() && second.is_number() => {
                first.location.fail("Say what these numbers are, as in “promised 5” or “accepted 3 7”.")
            }
            [_, second] => Ok(!has_proposal && second.is_placeholder()),
            [_, second, third, ..] if second.is_identifier() && third.is_number() => {
                second.location.fail("Type the promise first, and then the accepted ballot and its value.")
            }
            _ => Ok(true),
        }
    }
}

/// Returns the length of a leading phrase such as `previously accepted value`, or 0 if there is none.
fn proposal_words(tokens: &[Token]) -> usize {
    let is_proposal =
        |token: &Token| token.is_word("proposal proposals value values accept accepts accepted acceptance vote");
    let is_time = |token: &Token| token.is_word("earlier prior previous previously before");
    let phrase = || tokens.iter().take_while(|token| is_proposal(token) || is_time(token));
    if phrase().any(is_proposal) { phrase().count() } else { 0 }
}

/// A keyword that is waiting for its ballot or value.
#[derive(Clone, Copy)]
struct PendingKeyword<'a> {
    meaning: Meaning,
    token: &'a Token,
}

/// Collects the parts of a row from left to right.
struct Scanner<'a> {
    row: &'a Row,
    parts: Parts,
    pending: Option<PendingKeyword<'a>>,
    /// Whether "accepted" has appeared since the last "promised".
    after_accepted: bool,
    bracket_depth: usize,
}

impl<'a> Scanner<'a> {
    /// Asks the user to confirm `rejected 5` or `seen=5`, whose unknown keyword is taken as the value of ballot 5.
    fn check_unknown_label(&self, token: &Token, after: &[Token], context: &mut Context) {
        let is_unknown_word = token.kind == TokenKind::Word && meaning_in_row(token, after) == Meaning::None;
        let expects_part = self.pending.is_some() || (self.after_accepted && !starts_assignment(after));
        if !is_unknown_word || expects_part {
            return;
        }
        let labelled = skip_while(after, |next| next.is_symbol("=:(") || next.meaning == Meaning::Ballot);
        if labelled.first().is_some_and(Token::is_number) {
            let message = "This word could be an accepted value or the label of the number after it.";
            context.confirm(token.location, message, format!("“{}” is read as a value.", token.text));
        }
    }

    /// Consumes a part that spans several tokens, if one comes next, and returns the tokens after it.
    fn take_phrase(&mut self, tokens: &'a [Token]) -> Result<Option<&'a [Token]>> {
        let wants_ballot = matches!(self.pending_meaning(), Some(Meaning::Promised | Meaning::AcceptedBallot))
            || self.bracket_depth > 0;
        let (part, rest) = match tokens {
            // `(5, 1)` is the ballot 5.1.
            [open, round, comma, proposer, close, rest @ ..]
                if wants_ballot
                    && open.is_symbol(OPENERS)
                    && comma.is_symbol(",")
                    && close.is_symbol(CLOSERS)
                    && round.is_number()
                    && proposer.is_number() =>
            {
                (Token { text: format!("{}.{}", round.text, proposer.text), ..round.clone() }, rest)
            }
            // `no earlier proposal` means `accepted none`.
            [no, rest @ ..] if no.is_word("no nothing") && self.pending.is_none() && proposal_words(rest) > 1 => {
                self.after_accepted = true;
                (Token::symbol('-', no.location), &rest[proposal_words(rest)..])
            }
            // `never promised` means `promised none`.
            [not, word, rest @ ..]
                if not.is_word("no not never hasn't") && word.meaning.kind().is_some() && self.pending.is_none() =>
            {
                if word.meaning != Meaning::Promised {
                    self.after_accepted = true;
                }
                if word.meaning != Meaning::Accepted {
                    self.await_part(word.meaning, word);
                }
                (Token::symbol('-', not.location), rest)
            }
            // Programs write -1 for no ballot.
            [minus, one, rest @ ..] if minus.is_symbol("-") && one.text == "1" && !one.after_space => {
                (minus.clone(), rest)
            }
            [number, word, ..] if number.is_number() && word.kind == TokenKind::Word && !word.after_space => {
                return word.location.fail("Put a space between a ballot and its value.");
            }
            _ => return Ok(None),
        };
        self.add_part(part)?;
        Ok(Some(rest))
    }

    /// Consumes a keyword, a part or a punctuation mark.
    fn take_token(&mut self, token: &'a Token, after: &[Token]) -> Result<()> {
        let is_part = token.is_number() || token.is_identifier() || token.is_placeholder() || token.is_unknown();
        match meaning_in_row(token, after) {
            Meaning::Promised => {
                self.await_part(Meaning::Promised, token);
                self.after_accepted = false;
            }
            Meaning::Accepted => {
                self.check_nothing_pending()?;
                self.after_accepted = true;
            }
            Meaning::Ballot => self.take_ballot_keyword(token, after),
            meaning @ (Meaning::AcceptedBallot | Meaning::Value) => self.await_part(meaning, token),
            Meaning::Down => self.parts.down = true,
            Meaning::Filler | Meaning::Role => {}
            _ if is_part => self.add_part(token.clone())?,
            _ if token.is_symbol(OPENERS) || token.is_symbol(CLOSERS) => {
                self.bracket_depth = token.depth_after(self.bracket_depth)
            }
            _ if token.is_symbol(SEPARATORS) || token.is_symbol(":=/.→") => {}
            _ => return token.unexpected("“promised 5” or “accepted 3 red”"),
        }
        Ok(())
    }

    /// Decides whether a word such as "ballot" introduces the promised ballot or the accepted ballot.
    fn take_ballot_keyword(&mut self, token: &'a Token, after: &[Token]) {
        // In `promised ballot 5` and `ballot promised 5`, "ballot" adds nothing.
        let follows_promised = self.pending_meaning() == Some(Meaning::Promised);
        let precedes_promised = after.first().is_some_and(|next| next.meaning == Meaning::Promised);
        if follows_promised || (precedes_promised && !self.after_accepted) {
            return;
        }

        // `min proposal 5` and `highest ballot 5` state a promise.
        if !self.after_accepted && self.row.body[0].is_word("min max highest") && self.parts.promised.is_none() {
            self.await_part(Meaning::Promised, token);
        } else {
            self.await_part(Meaning::AcceptedBallot, token);
        }
    }

    fn pending_meaning(&self) -> Option<Meaning> {
        self.pending.map(|keyword| keyword.meaning)
    }

    fn await_part(&mut self, meaning: Meaning, token: &'a Token) {
        self.pending = Some(PendingKeyword { meaning, token });
    }

    fn add_part(&mut self, part: Token) -> Result<()> {
        match self.pending_meaning() {
            Some(Meaning::Promised) => set_once(&mut self.parts.promised, part)?,
            Some(Meaning::Value) => set_once(&mut self.parts.value, part)?,
            Some(_) => set_once(&mut self.parts.ballot, part)?,
            None if self.after_accepted => self.parts.accepted.push(part),
            None => self.parts.positional.push(part),
        }
        self.pending = None;
        Ok(())
    }

    fn check_nothing_pending(&self) -> Result<()> {
        let Some(PendingKeyword { token, .. }) = self.pending else { return Ok(()) };
        token.location.fail(format!("Type a ballot, a value or “none” after “{}”.", token.text))
    }

    fn finish(self) -> Result<Parts> {
        self.check_nothing_pending()?;
        if self.after_accepted && !self.parts.has_labelled_proposal() && self.parts.positional.is_empty() {
            return self.row.location.fail("Say what this node has accepted, as in “accepted 3 red”.");
        }
        Ok(self.parts)
    }
}

fn set_once(field: &mut Option<Token>, part: Token) -> Result<()> {
    if field.is_some() {
        return part.location.fail(TOO_MANY_PARTS);
    }
    *field = Some(part);
    Ok(())
}

/// Returns whether a token means "no ballot": a placeholder, `0` or `0.0`.
pub(crate) fn is_no_ballot(token: &Token) -> bool {
    token.is_placeholder() || (token.is_number() && token.text.trim_matches(['0', '.']).is_empty())
}

fn starts_assignment(tokens: &[Token]) -> bool {
    tokens.first().is_some_and(|symbol| symbol.is_symbol("=:"))
}

/// Returns the meaning of a token in an acceptor's row, where `n=`, `v=` and `in` are keywords too.
fn meaning_in_row(token: &Token, after: &[Token]) -> Meaning {
    let is_assigned = starts_assignment(after);
    match token.meaning {
        Meaning::None if is_assigned && token.is_word("n b id") => Meaning::Ballot,
        Meaning::None if is_assigned && token.is_word("v") => Meaning::Value,
        _ if token.is_word("in at") || token.is_symbol("@") => Meaning::Ballot,
        meaning => meaning,
    }
}
