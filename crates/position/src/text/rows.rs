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
pub struct Row {
    pub location: Location,
    /// Empty for an unnamed row, until `Cluster::of` assigns a name.
    pub name: String,
    pub notes: Notes,
    /// The tokens of the state. No tokens means an empty state, not an unknown one.
    pub body: Vec<Token>,
    /// Whether the node appears only in a statement such as `5 nodes`, so that its state is unknown.
    pub is_implied: bool,
}

pub enum Item {
    Row(Row),
    Statement(Statement),
}

/// Returns whether a line is anything other than a list of statements.
pub fn has_rows(line: &[Token]) -> bool {
    notes::statements(line).is_none()
}

/// Returns whether a token is a Paxos or broadcast keyword, such as "accepted" or "send".
pub fn is_verb(token: &Token) -> bool {
    matches!(token.meaning.kind(), Some(Kind::Paxos | Kind::Broadcast))
}

/// The beginning of a row, up to its state.
pub struct Head<'a> {
    pub name: Name,
    pub notes: Notes,
    /// The `:`, `=` or `→` that ends the head, if any.
    pub symbol: Option<char>,
    pub body: &'a [Token],
}

impl Head<'_> {
    pub fn family(&self) -> Family {
        Family::of(&self.name.text)
    }

    /// Returns whether the body begins like the state of a node.
    pub fn has_state(&self) -> bool {
        let first = skip_while(self.body, |token| token.is_symbol(SEPARATORS) || token.is_word("has")).first();
        first.is_some_and(|first| {
            self.symbol.is_some() || first.is_number() || first.is_symbol(OPENERS) || is_verb(first)
        })
    }
}

/// The maximum number of words in a name such as `old leader`.
const MAX_NAME_WORDS: usize = 3;

/// Parses the head of a row, or returns `None` if the tokens do not start with a name.
pub fn head(tokens: &[Token]) -> Option<Head<'_>> {
    let delimited_head = |name: &Name, notes: &Notes, rest| {
        let (symbol, body) = <[Token]>::split_first(rest).filter(|(symbol, _)| symbol.is_symbol(":=→"))?;
        Some(Head { name: name.clone(), notes: notes.clone(), symbol: symbol.text.chars().next(), body })
    };
    let mut notes = Notes::default();
    let word = skip_while(tokens, |token| token.is_word("the new current"));
    let (name, rest) = if word.first()?.meaning == Meaning::Leader {
        // In `leader for term 8`, "leader" serves as the name, unless a real name follows.
        let rest = notes.take_all(word);
        match names::take(rest) {
            Some(named) if !rest[0].is_number() => named,
            _ => (Name::of(&word[..1]), rest),
        }
    } else if matches!(tokens, [log, of, ..] if log.meaning == Meaning::Log && of.is_word("of")) {
        names::take(&tokens[2..])?
    } else {
        names::take(tokens)?
    };
    let mut all_notes = notes.clone();
    let after_notes = all_notes.take_all(rest);
    let word_count =
        tokens.iter().take(MAX_NAME_WORDS).take_while(|token| token.is_identifier() || token.is_word("leader")).count();
    let is_multi_word = word_count > 1
        && tokens.get(word_count + 1).is_none_or(|next| next.after_space || next.is_symbol(OPENERS))
        && (tokens[0].is_word("old former previous") || tokens[..word_count].iter().all(Token::is_identifier));
    if is_multi_word
        && let Some(head) = delimited_head(&Name::of(&tokens[..word_count]), &Notes::default(), &tokens[word_count..])
    {
        return Some(head);
    }
    let after_log_keyword = skip_while(after_notes, |token| token.meaning == Meaning::Log);
    if let Some(head) = delimited_head(&name, &all_notes, after_log_keyword) {
        return Some(head);
    }
    Some(Head { name, notes, symbol: None, body: rest })
}
