//! What is said about a node beside its state. Filler words such as "is the" can appear between the parts.
//!
//! ```text
//! notes = { "leader" | "down" | "follower" | "term" number }
//! size  = number "nodes" | "n" "=" number | "cluster of" number
//! ```

use super::mistake::{Location, Result};
use super::names::{self, Name};
use super::tokens::{CLOSERS, OPENERS, SEPARATORS, Token, skip};
use super::words::{ALL, Meaning};
use consensus_engine::internal::english;

#[derive(Clone, Debug, Default)]
pub struct Notes {
    pub leader: Option<Location>,
    pub down: Option<Location>,
    /// The number of the term. Beside `leader`, it is the term that the node leads.
    pub term: Option<Token>,
}

impl Notes {
    pub fn is_empty(&self) -> bool {
        self.leader.is_none() && self.down.is_none() && self.term.is_none()
    }

    /// Reads the note with which the tokens begin, and returns the tokens after it.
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

    /// Reads notes as long as only filling words, brackets and commas stand between them.
    pub fn take_all<'a>(&mut self, mut tokens: &'a [Token]) -> &'a [Token] {
        while let Some(rest) = self.take(skip(tokens, |token| token.meaning == Meaning::Filler || token.is("([,"))) {
            tokens = skip(rest, |token| token.is(")]"));
        }
        tokens
    }

    /// Adds the notes from another location of the same row.
    pub fn add(&mut self, other: Notes) -> Result<()> {
        if let (Some(own), Some(other)) = (&self.term, &other.term)
            && own.text != other.text
        {
            return other.location.fail(format!("This node is already in term {}.", own.text));
        }
        (self.leader, self.down) = (self.leader.or(other.leader), self.down.or(other.down));
        self.term = self.term.take().or(other.term);
        Ok(())
    }

    /// Fails if there is a note that only Raft has.
    pub fn check_without_raft(&self) -> Result<()> {
        let location = self.leader.or(self.term.as_ref().map(|term| term.location));
        location.map_or(Ok(()), |location| location.fail("Only Raft logs have a leader and terms, so leave this out."))
    }
}

/// Reads the number after a word, as in `term 4`, `term = 4` or `term is 4`.
pub fn number_after(tokens: &[Token]) -> Option<(&Token, &[Token])> {
    skip(tokens, |token| token.is(":=") || token.says("is")).split_first().filter(|(number, _)| number.is_number())
}

/// Notes about some nodes, or without a name about the leader or the cluster.
#[derive(Clone, Debug, Default)]
pub struct Statement {
    pub names: Vec<Name>,
    pub notes: Notes,
    /// The number of nodes in the cluster.
    pub size: Option<(usize, Location)>,
    /// Whether it reads like a row without a state, as `S3: down` does.
    pub is_row: bool,
}

/// Reads the size with which the tokens begin: `5 nodes`, `five servers`, `nodes: 5`, `n = 5`, `cluster of 5`.
pub fn size(tokens: &[Token]) -> Option<(usize, &[Token])> {
    let count = |token: &Token| token.text.parse().ok().or_else(|| (1..=10).find(|n| english::number(*n) == token.key));
    let is_noun =
        |token: &Token| token.meaning == Meaning::Nodes || (token.meaning == Meaning::Node && !token.says("name"));
    let (number, rest) = match tokens {
        [noun, sign, number, rest @ ..] if noun.meaning == Meaning::Nodes && sign.is(":=") => (number, rest),
        [n, sign, number] if n.says("n") && sign.is("=") => (number, &tokens[3..]),
        [cluster, of, number] if cluster.says("cluster") && of.says("of") => (number, &tokens[3..]),
        [number, dash, noun, rest @ ..] if dash.is("-") && is_noun(noun) => (number, rest),
        [number, noun, rest @ ..] if is_noun(noun) => (number, rest),
        _ => return None,
    };
    Some((count(number)?, rest))
}

/// The words that only make a statement a phrase. In a row, they can be values.
const PHRASING: &str = "on suppose assume consider that becomes became goes went election still also";

/// The name of the nodes that a statement has not named.
pub const OTHERS: &str = "others";

/// Reads a phrase such as `everyone`, `each server` or `all other nodes` as one name.
fn group(tokens: &[Token]) -> Option<(Name, &[Token])> {
    let first = tokens.first().filter(|first| first.says(ALL) || first.says("other others"))?;
    let is_other = |token: &Token| token.says("other others else");
    let rest = skip(tokens, |token| {
        token.says(ALL) || is_other(token) || matches!(token.meaning, Meaning::Node | Meaning::Nodes)
    });
    let is_part = tokens[..tokens.len() - rest.len()].iter().any(is_other)
        || rest.first().is_some_and(|next| next.says("follower followers"));
    Some((Name { text: if is_part { OTHERS } else { "all" }.to_owned(), location: first.location }, rest))
}

/// Reads a line that has nothing but statements, such as `S1 is the leader of term 4, and S2 and S3 are down`.
pub fn statements(mut tokens: &[Token]) -> Option<Vec<Statement>> {
    if tokens.last()?.is(":") {
        return None;
    }
    // A position without a named leader covers these.
    if let [first, .., last] = tokens
        && tokens.len() <= 3
        && (first.says("no") && last.says("leader failures crashes")
            || first.says("leader") && last.says("none unknown") && !tokens[1].is_number())
    {
        return Some(vec![Statement::default()]);
    }
    let (mut all, mut current) = (Vec::new(), Statement::default());
    // Whether the current statement begins with a name, and whether a comma or "and" came last.
    let (mut name_first, mut paused) = (false, false);
    let (mut depth, mut is_phrase, mut ends_in_role) = (0_usize, false, false);
    while let [first, rest @ ..] = tokens {
        let mut note = Notes::default();
        // A bare number names a node only in a list such as `down 2, 3`. Behind `leader`, it could be a log.
        let numbered =
            (first.is_number() && !name_first && current.notes.down.is_some() && current.notes.term.is_none())
                .then(|| (Name::of(&tokens[..1]), rest));
        let has_role = first.meaning == Meaning::Role && !current.names.is_empty() && !paused;
        if let Some((count, rest)) = size(tokens) {
            all.push(Statement { size: Some((count, first.location)), ..Statement::default() });
            tokens = rest;
        } else if first.says("a") && rest.first().is_some_and(|next| next.is_number() || next.says("cluster follower"))
        {
            tokens = rest;
        } else if first.says(PHRASING) {
            (tokens, is_phrase, current.is_row) = (rest, true, false);
        } else if let Some((name, rest)) =
            numbered.or_else(|| group(tokens)).or_else(|| names::take(tokens).filter(|_| !has_role))
        {
            let is_list = if name_first { current.notes.is_empty() } else { current.notes.down.is_some() };
            let ends = match current.names.is_empty() {
                true => paused && current.notes.leader.is_none() && !current.notes.is_empty(),
                false => !is_list,
            };
            if ends && !paused || (!current.names.is_empty() && current.notes.is_empty() && !paused) {
                return None;
            } else if ends {
                all.push(std::mem::take(&mut current));
            }
            name_first = current.notes.is_empty();
            let is_group = group(tokens).is_some();
            is_phrase |= is_group;
            current.is_row = name_first && current.names.is_empty() && !is_group;
            current.names.push(name);
            ends_in_role = false;
            (tokens, paused) = (rest, false);
        } else if let Some(rest) = note.take(tokens) {
            let is_own_term = note.term.is_some() && (current.notes.leader.is_some() || depth > 0 || current.is_row);
            let continues = is_own_term || (name_first && note.term.is_none()) || current.notes.is_empty();
            if paused && !continues {
                all.push(std::mem::take(&mut current));
                name_first = false;
            } else if (!name_first && current.names.len() > 1) || (note.term.is_some() && current.notes.term.is_some())
            {
                return None;
            }
            ends_in_role = note.is_empty();
            current.notes.add(note).ok()?;
            (tokens, paused) = (rest, false);
        } else if first.meaning == Meaning::Filler || first.meaning == Meaning::Nodes {
            current.is_row &= depth > 0 || first.says("current");
            is_phrase |= !first.says("and");
            (tokens, paused) = (rest, paused || first.says("and"));
        } else if first.is(SEPARATORS) || first.is(OPENERS) || first.is(CLOSERS) || first.is(":=.&") {
            depth = (depth + usize::from(first.is(OPENERS))).saturating_sub(usize::from(first.is(CLOSERS)));
            // In `S1: term 4`, the term could be an entry.
            let is_entry = matches!(rest, [term, _] if term.meaning == Meaning::Term) && current.notes.is_empty();
            if is_entry && current.is_row && !is_phrase {
                return None;
            }
            (tokens, paused) = (rest, paused || first.is(",;|.&"));
        } else {
            return None;
        }
    }
    if current.notes.is_empty() && !current.names.is_empty() && !(ends_in_role && is_phrase) {
        return None;
    }
    all.extend((!current.notes.is_empty() || !current.names.is_empty()).then_some(current));
    (!all.is_empty()).then_some(all)
}
