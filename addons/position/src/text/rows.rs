//! A *row* is the text for one node, such as `S1 (leader): 1 1 2`. This module splits it into a head, with the name and
//! notes such as "leader", and a body with the node's state.

use super::mistake::Location;
use super::names::{self, Family, Name};
use super::notes::{self, Notes, Statement};
use super::tokens::{OPENERS, SEPARATORS, Token, skip_while};
use super::words::Meaning;
use crate::position::Kind;

/// One node of the input, with its state still as tokens.
#[derive(Clone, Debug)]
pub(super) struct Row {
    pub location: Location,
    /// Empty for an unnamed row, until `Cluster::of` assigns a name.
    pub name: String,
    pub notes: Notes,
    /// The tokens of the state. No tokens means an empty state, not an unknown one.
    pub body: Vec<Token>,
    /// Whether the node appears only in a statement such as `5 nodes`, so that its state is unknown.
    pub is_implied: bool,
}

pub(super) enum Item {
    Row(Row),
    Statement(Statement),
}

/// Returns whether a line is anything other than a list of statements.
pub(crate) fn has_rows(line: &[Token]) -> bool {
    notes::statements(line).is_none()
}

/// Returns whether a token is a Paxos or broadcast keyword, such as "accepted" or "send".
pub(crate) fn is_verb(token: &Token) -> bool {
    matches!(token.meaning.kind(), Some(Kind::Paxos | Kind::Broadcast))
}

/// The beginning of a row, up to its state.
pub(super) struct Head<'a> {
    pub name: Name,
    pub notes: Notes,
    /// The `:`, `=` or `→` that ends the head, if any.
    pub symbol: Option<char>,
    pub body: &'a [Token],
}

impl Head<'_> {
    pub(crate) fn family(&self) -> Family {
        Family::of(&self.name.text)
    }

    /// Returns whether the body begins like the state of a node.
    pub(crate) fn has_state(&self) -> bool {
        let first = skip_while(self.body, |token| token.is_symbol(SEPARATORS) || token.is_word("has")).first();
        first.is_some_and(|first| {
            self.symbol.is_some() || first.is_number() || first.is_symbol(OPENERS) || is_verb(first)
        })
    }
}

/// The maximum number of words in a name such as `old leader`.
const MAX_NAME_WORDS: usize = 3;

/// Parses the head of a row, or returns `None` if the tokens do not start with a name.
pub(super) fn head(tokens: &[Token]) -> Option<Head<'_>> {
    let mut notes = Notes::default();
    let (name, rest) = take_name(tokens, &mut notes)?;
    if let Some(head) = multi_word_head(tokens) {
        return Some(head);
    }

    // Notes after the name belong to the head only if a delimiter follows, as in `S1 (leader) log:`.
    let mut all_notes = notes.clone();
    let after_notes = all_notes.take_all(rest);
    let after_log_keyword = skip_while(after_notes, |token| token.meaning == Meaning::Log);
    if let Some(head) = delimited_head(name.clone(), all_notes, after_log_keyword) {
        return Some(head);
    }
    Some(Head { name, notes, symbol: None, body: rest })
}

/// Parses the name in `S1`, `log of S1` or `the leader S1`, and returns it with the tokens after it. Adds any notes
/// before the name to `notes`.
fn take_name<'a>(tokens: &'a [Token], notes: &mut Notes) -> Option<(Name, &'a [Token])> {
    let after_article = skip_while(tokens, |token| token.is_word("the new current"));
    if after_article.first()?.meaning == Meaning::Leader {
        // In `leader for term 8`, "leader" serves as the name, unless a real name follows.
        let rest = notes.take_all(after_article);
        return match names::take(rest) {
            Some(named) if !rest[0].is_number() => Some(named),
            _ => Some((Name::of(&after_article[..1]), rest)),
        };
    }
    match tokens {
        [log, of, rest @ ..] if log.meaning == Meaning::Log && of.is_word("of") => names::take(rest),
        _ => names::take(tokens),
    }
}

/// Parses a head such as `old leader:` or `San Jose:`.
fn multi_word_head(tokens: &[Token]) -> Option<Head<'_>> {
    let word_count =
        tokens.iter().take(MAX_NAME_WORDS).take_while(|token| token.is_identifier() || token.is_word("leader")).count();
    if word_count < 2 {
        return None;
    }
    let (name, rest) = tokens.split_at(word_count);
    // In `S1 leader:`, the second word is a note. In `S1 x:1`, it begins an entry.
    let is_one_name = name[0].is_word("old former previous") || name.iter().all(Token::is_identifier);
    let is_body_separate = rest.get(1).is_none_or(|next| next.after_space || next.is_symbol(OPENERS));
    if !is_one_name || !is_body_separate {
        return None;
    }
    delimited_head(Name::of(name), Notes::default(), rest)
}

/// Completes a head if `rest` starts with `:`, `=` or `→`.
fn delimited_head(name: Name, notes: Notes, rest: &[Token]) -> Option<Head<'_>> {
    let (symbol, body) = rest.split_first().filter(|(symbol, _)| symbol.is_symbol(":=→"))?;
    Some(Head { name, notes, symbol: symbol.text.chars().next(), body })
}
