//! Parses *notes*, which give a node's role, term or crash, and *statements*, which are phrases that consist only of
//! names and notes (`S1 is the leader`) or give the cluster's size. Filler words such as "is the" are skipped.
//!
//! ```text
//! notes = { "leader" | "down" | "follower" | "term" number }
//! size  = number "nodes" | "n" "=" number | "cluster of" number
//! ```

use super::mistake::{Location, Result};
use super::names::{self, Name};
use super::tokens::{CLOSERS, OPENERS, SEPARATORS, Token, skip_while};
use super::words::{ALL, Meaning};
use consensus_engine::internal::english;

/// The notes about one node, each with its location in the text.
#[derive(Clone, Debug, Default)]
pub struct Notes {
    pub leader: Option<Location>,
    pub down: Option<Location>,
    /// The term's number. If `leader` is set, this is the term that the node leads.
    pub term: Option<Token>,
}

impl Notes {
    pub fn is_empty(&self) -> bool {
        self.leader.is_none() && self.down.is_none() && self.term.is_none()
    }

    /// Parses the note at the start of `tokens`, and returns the tokens after it.
    pub fn take<'a>(&mut self, tokens: &'a [Token]) -> Option<&'a [Token]> {
        let (first, rest) = tokens.split_first()?;
        match first.meaning {
            Meaning::Leader => self.leader = Some(first.location),
            Meaning::Down => self.down = Some(first.location),
            Meaning::Role => {}
            Meaning::Term | Meaning::CurrentTerm if self.term.is_none() => {
                let (number, rest) = number_after(rest)?;
                self.term = Some(number.clone());
                return Some(rest);
            }
            _ => return None,
        }
        Some(rest)
    }

    /// Consumes successive notes and the filler words, brackets and commas between them. Returns the remaining tokens.
    pub fn take_all<'a>(&mut self, mut tokens: &'a [Token]) -> &'a [Token] {
        while let Some(rest) =
            self.take(skip_while(tokens, |token| token.meaning == Meaning::Filler || token.is_symbol("([,")))
        {
            tokens = skip_while(rest, |token| token.is_symbol(")]"));
        }
        tokens
    }

    /// Merges further notes about the same node. Fails if they give a different term.
    pub fn add(&mut self, other: Notes) -> Result<()> {
        if let (Some(own), Some(other)) = (&self.term, &other.term)
            && own.text != other.text
        {
            return other.location.fail(format!("This node is already in term {}.", own.text));
        }
        self.leader = self.leader.or(other.leader);
        self.down = self.down.or(other.down);
        self.term = self.term.take().or(other.term);
        Ok(())
    }

    /// Fails if there is a note that only Raft has.
    pub fn reject_raft_notes(&self) -> Result<()> {
        let location = self.leader.or(self.term.as_ref().map(|term| term.location));
        location.map_or(Ok(()), |location| location.fail("Only Raft logs have a leader and terms, so leave this out."))
    }
}

/// Parses the number after a word, as in `term 4`, `term = 4` or `term is 4`.
pub fn number_after(tokens: &[Token]) -> Option<(&Token, &[Token])> {
    skip_while(tokens, |token| token.is_symbol(":=") || token.is_word("is"))
        .split_first()
        .filter(|(number, _)| number.is_number())
}

/// Notes about the named nodes. Without names, they refer to the leader or the whole cluster.
#[derive(Clone, Debug, Default)]
pub struct Statement {
    pub names: Vec<Name>,
    pub notes: Notes,
    /// The number of nodes in the cluster.
    pub size: Option<(usize, Location)>,
    /// Whether it reads like a row without a state, as `S3: down` does.
    pub is_row: bool,
}

/// Parses the size at the start of `tokens`: `5 nodes`, `five servers`, `nodes: 5`, `n = 5`, `cluster of 5`.
pub fn size(tokens: &[Token]) -> Option<(usize, &[Token])> {
    let count = |token: &Token| token.text.parse().ok().or_else(|| (1..=10).find(|n| english::number(*n) == token.key));
    let is_noun =
        |token: &Token| token.meaning == Meaning::Nodes || (token.meaning == Meaning::Node && !token.is_word("name"));
    let (number, rest) = match tokens {
        [noun, symbol, number, rest @ ..] if noun.meaning == Meaning::Nodes && symbol.is_symbol(":=") => (number, rest),
        [n, symbol, number] if n.is_word("n") && symbol.is_symbol("=") => (number, &tokens[3..]),
        [cluster, of, number] if cluster.is_word("cluster") && of.is_word("of") => (number, &tokens[3..]),
        [number, dash, noun, rest @ ..] if dash.is_symbol("-") && is_noun(noun) => (number, rest),
        [number, noun, rest @ ..] if is_noun(noun) => (number, rest),
        _ => return None,
    };
    Some((count(number)?, rest))
}

/// Additional filler words in statements. In a node's row, they can be values.
const STATEMENT_FILLERS: &str = "on suppose assume consider that becomes became goes went election still also";

/// The pseudo-name for a phrase such as "all other nodes".
pub const OTHERS: &str = "others";

/// Parses a phrase such as `everyone`, `each server` or `all other nodes` as one name.
fn group(tokens: &[Token]) -> Option<(Name, &[Token])> {
    let first = tokens.first().filter(|first| first.is_word(ALL) || first.is_word("other others"))?;
    let is_other = |token: &Token| token.is_word("other others else");
    let rest = skip_while(tokens, |token| {
        token.is_word(ALL) || is_other(token) || matches!(token.meaning, Meaning::Node | Meaning::Nodes)
    });
    let is_subset = tokens[..tokens.len() - rest.len()].iter().any(is_other)
        || rest.first().is_some_and(|next| next.is_word("follower followers"));
    Some((Name { text: if is_subset { OTHERS } else { "all" }.to_owned(), location: first.location }, rest))
}

/// Parses a leading name or group of nodes, if the statement so far, `current`, allows one here.
fn next_name<'a>(
    tokens: &'a [Token],
    current: &Statement,
    starts_with_name: bool,
    after_separator: bool,
) -> Option<(Name, &'a [Token])> {
    let (first, rest) = tokens.split_first()?;
    // A bare number names a node only in a list such as `down 2, 3`. After `leader`, it could be a log.
    if first.is_number() && !starts_with_name && current.notes.down.is_some() && current.notes.term.is_none() {
        return Some((Name::of(&tokens[..1]), rest));
    }
    if let Some(group) = group(tokens) {
        return Some(group);
    }
    // In `S2 is a follower`, "follower" is a note and not a second name.
    let is_role_note = first.meaning == Meaning::Role && !current.names.is_empty() && !after_separator;
    if is_role_note { None } else { names::take(tokens) }
}

/// Parses a line that has nothing but statements, such as `S1 is the leader of term 4, and S2 and S3 are down`.
pub fn statements(mut tokens: &[Token]) -> Option<Vec<Statement>> {
    if tokens.last()?.is_symbol(":") {
        return None;
    }
    // `no leader` and `no crashes` only restate the defaults.
    if let [first, .., last] = tokens
        && tokens.len() <= 3
        && (first.is_word("no") && last.is_word("leader failures crashes")
            || first.is_word("leader") && last.is_word("none unknown") && !tokens[1].is_number())
    {
        return Some(vec![Statement::default()]);
    }
    let mut statements = Vec::new();
    let mut current = Statement::default();
    let mut starts_with_name = false;
    // Whether punctuation or "and" has appeared since the last name or note.
    let mut after_separator = false;
    // The number of open brackets.
    let mut depth = 0_usize;
    // Whether the line has words that make it a sentence rather than a table row.
    let mut is_phrase = false;
    // Whether the last note was a role that records nothing, such as "follower".
    let mut ends_in_role = false;
    while let [first, rest @ ..] = tokens {
        let mut note = Notes::default();
        if let Some((count, rest)) = size(tokens) {
            statements.push(Statement { size: Some((count, first.location)), ..Statement::default() });
            tokens = rest;
        } else if first.is_word("a")
            && rest.first().is_some_and(|next| next.is_number() || next.is_word("cluster follower"))
        {
            // This "a" is an article, not a node's name.
            tokens = rest;
        } else if first.is_word(STATEMENT_FILLERS) {
            tokens = rest;
            is_phrase = true;
            current.is_row = false;
        } else if let Some((name, rest)) = next_name(tokens, &current, starts_with_name, after_separator) {
            let is_list = if starts_with_name { current.notes.is_empty() } else { current.notes.down.is_some() };
            let starts_new_statement = if current.names.is_empty() {
                after_separator && current.notes.leader.is_none() && !current.notes.is_empty()
            } else {
                !is_list
            };
            let follows_name = !current.names.is_empty() && current.notes.is_empty();
            if !after_separator && (starts_new_statement || follows_name) {
                return None;
            } else if starts_new_statement {
                statements.push(std::mem::take(&mut current));
            }
            starts_with_name = current.notes.is_empty();
            let is_group = group(tokens).is_some();
            is_phrase |= is_group;
            current.is_row = starts_with_name && current.names.is_empty() && !is_group;
            current.names.push(name);
            ends_in_role = false;
            tokens = rest;
            after_separator = false;
        } else if let Some(rest) = note.take(tokens) {
            let is_own_term = note.term.is_some() && (current.notes.leader.is_some() || depth > 0 || current.is_row);
            let continues = is_own_term || (starts_with_name && note.term.is_none()) || current.notes.is_empty();
            if after_separator && !continues {
                statements.push(std::mem::take(&mut current));
                starts_with_name = false;
            } else if (!starts_with_name && current.names.len() > 1)
                || (note.term.is_some() && current.notes.term.is_some())
            {
                return None;
            }
            ends_in_role = note.is_empty();
            current.notes.add(note).ok()?;
            tokens = rest;
            after_separator = false;
        } else if first.meaning == Meaning::Filler || first.meaning == Meaning::Nodes {
            current.is_row &= depth > 0 || first.is_word("current");
            is_phrase |= !first.is_word("and");
            tokens = rest;
            after_separator |= first.is_word("and");
        } else if first.is_symbol(SEPARATORS)
            || first.is_symbol(OPENERS)
            || first.is_symbol(CLOSERS)
            || first.is_symbol(":=.&")
        {
            depth =
                (depth + usize::from(first.is_symbol(OPENERS))).saturating_sub(usize::from(first.is_symbol(CLOSERS)));
            // In `S1: term 4`, the term could be an entry.
            let is_entry = matches!(rest, [term, _] if term.meaning == Meaning::Term) && current.notes.is_empty();
            if is_entry && current.is_row && !is_phrase {
                return None;
            }
            tokens = rest;
            after_separator |= first.is_symbol(",;|.&");
        } else {
            return None;
        }
    }
    if current.notes.is_empty() && !current.names.is_empty() && !(ends_in_role && is_phrase) {
        return None;
    }
    if !current.notes.is_empty() || !current.names.is_empty() {
        statements.push(current);
    }
    (!statements.is_empty()).then_some(statements)
}
