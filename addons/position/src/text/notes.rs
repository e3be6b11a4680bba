//! Parses *notes*, which give a node's role, term or crash, and *statements*, which are phrases that consist only of
//! names and notes (`S1 is the leader`) or give the cluster's size. Filler words such as "is the" are skipped.
//!
//! ```text
//! notes = { "leader" | "down" | "follower" | "term" number }
//! size  = number "nodes" | "n" "=" number | "cluster of" number
//! ```
//!
//! A statement has its names either before its notes (`S1, S2 down`) or after them (`down S1, S2`). A comma can thus
//! continue a list or begin the next statement, and the parser decides by what the current statement already has. A
//! line with any other content, such as `S1: 1 1 2`, is a *row*, which gives a node's state and is parsed elsewhere.

use super::mistake::{Location, Result};
use super::names::{self, Name};
use super::tokens::{CLOSERS, OPENERS, SEPARATORS, Token, TokenKind, skip_while};
use super::words::{ALL, Meaning, term_digits};
use consensus_simulation::english;

/// The notes about one node, each with its location in the text.
#[derive(Clone, Debug, Default)]
pub(super) struct Notes {
    pub leader: Option<Location>,
    pub down: Option<Location>,
    /// The term's number. If `leader` is set, this is the term that the node leads.
    pub term: Option<Token>,
}

impl Notes {
    pub(super) fn is_empty(&self) -> bool {
        self.leader.is_none() && self.down.is_none() && self.term.is_none()
    }

    /// Parses the note at the start of `tokens`, and returns the tokens after it.
    pub(super) fn take<'a>(&mut self, tokens: &'a [Token]) -> Option<&'a [Token]> {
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
        // After a role, `in T4` is the node's term and not an entry.
        if let [word, label, after @ ..] = rest
            && matches!(first.meaning, Meaning::Leader | Meaning::Role)
            && word.is_word("in for of")
            && self.term.is_none()
            && let Some(digits) = term_digits(&label.text)
        {
            self.term = Some(Token { kind: TokenKind::Number, text: digits.to_owned(), ..label.clone() });
            return Some(after);
        }
        Some(rest)
    }

    /// Consumes successive notes and the filler words, brackets and commas between them. Returns the remaining tokens.
    pub(crate) fn take_all<'a>(&mut self, mut tokens: &'a [Token]) -> &'a [Token] {
        while let Some(rest) =
            self.take(skip_while(tokens, |token| token.meaning == Meaning::Filler || token.is_symbol("([,")))
        {
            tokens = skip_while(rest, |token| token.is_symbol(")]"));
        }
        tokens
    }

    /// Merges further notes about the same node. Fails if they give a different term.
    pub(crate) fn add(&mut self, other: Notes) -> Result<()> {
        if let (Some(existing), Some(other)) = (&self.term, &other.term)
            && existing.text != other.text
        {
            return other.location.fail(format!("This node is already in term {}.", existing.text));
        }
        self.leader = self.leader.or(other.leader);
        self.down = self.down.or(other.down);
        self.term = self.term.take().or(other.term);
        Ok(())
    }

    /// Fails if there is a note that only Raft has.
    pub(crate) fn reject_raft_notes(&self) -> Result<()> {
        let location = self.leader.or(self.term.as_ref().map(|term| term.location));
        location.map_or(Ok(()), |location| location.fail("Only Raft logs have a leader and terms, so leave this out."))
    }
}

/// Parses the number after a word, as in `term 4`, `term = 4` or `term is 4`.
pub(crate) fn number_after(tokens: &[Token]) -> Option<(&Token, &[Token])> {
    skip_while(tokens, |token| token.is_symbol(":=") || token.is_word("is"))
        .split_first()
        .filter(|(number, _)| number.is_number())
}

/// Notes about the named nodes. Without names, they refer to the leader or the whole cluster.
#[derive(Clone, Debug, Default)]
pub(super) struct Statement {
    pub names: Vec<Name>,
    pub notes: Notes,
    /// The number of nodes in the cluster.
    pub size: Option<(usize, Location)>,
    /// Whether it reads like a row without a state, as `S3: down` does.
    pub looks_like_row: bool,
}

/// Parses the size at the start of `tokens`: `5 nodes`, `five servers`, `nodes: 5`, `n = 5`, `cluster of 5`.
pub(super) fn size(tokens: &[Token]) -> Option<(usize, &[Token])> {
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
pub(crate) const OTHERS: &str = "others";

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

/// Parses a line that has nothing but statements, such as `S1 is the leader of term 4, and S2 and S3 are down`.
pub(crate) fn statements(mut tokens: &[Token]) -> Option<Vec<Statement>> {
    if tokens.last()?.is_symbol(":") {
        return None;
    }
    if restates_default(tokens) {
        return Some(vec![Statement::default()]);
    }
    let mut parser = StatementParser::default();
    while !tokens.is_empty() {
        tokens = parser.advance(tokens)?;
    }
    parser.finish()
}

/// Recognises lines such as `no crashes` and `leader: none`.
fn restates_default(tokens: &[Token]) -> bool {
    let ([first, last] | [first, _, last]) = tokens else { return false };
    if first.is_word("no") {
        return last.is_word("leader failures crashes");
    }
    first.is_word("leader") && last.is_word("none unknown") && !tokens[1].is_number()
}

/// Collects the statements of one line. Its steps return `None` if the line turns out to be something else.
#[derive(Default)]
struct StatementParser {
    finished: Vec<Statement>,
    current: Statement,
    /// Whether the current statement has the order of `S1 down` rather than `down S1`.
    starts_with_name: bool,
    /// Whether punctuation or "and" has appeared since the last name or note.
    after_separator: bool,
    bracket_depth: usize,
    /// Whether the line has words that a table row would not have.
    is_sentence: bool,
    /// Whether the last note was a role that records nothing, such as "follower".
    ends_in_role: bool,
}

impl StatementParser {
    /// Consumes one size, name, note, filler word or punctuation mark, and returns the remaining tokens.
    fn advance<'a>(&mut self, tokens: &'a [Token]) -> Option<&'a [Token]> {
        let (first, rest) = tokens.split_first()?;
        if let Some((count, rest)) = size(tokens) {
            self.finished.push(Statement { size: Some((count, first.location)), ..Statement::default() });
            return Some(rest);
        }
        if first.is_word("a") && rest.first().is_some_and(|next| next.is_number() || next.is_word("cluster follower")) {
            // This "a" is an article, not a node's name.
            return Some(rest);
        }
        if first.is_word(STATEMENT_FILLERS) {
            self.is_sentence = true;
            self.current.looks_like_row = false;
            return Some(rest);
        }
        if let Some((name, rest)) = self.leading_name(tokens) {
            self.add_name(name)?;
            if group(tokens).is_some() {
                self.is_sentence = true;
                self.current.looks_like_row = false;
            }
            return Some(rest);
        }
        let mut note = Notes::default();
        if let Some(rest) = note.take(tokens) {
            self.add_note(note)?;
            return Some(rest);
        }

        if matches!(first.meaning, Meaning::Filler | Meaning::Nodes) {
            self.skip_filler(first);
        } else {
            self.skip_punctuation(first, rest)?;
        }
        Some(rest)
    }

    /// Parses a leading name or group of nodes, if the current statement allows one here.
    fn leading_name<'a>(&self, tokens: &'a [Token]) -> Option<(Name, &'a [Token])> {
        let notes = &self.current.notes;
        let (first, rest) = tokens.split_first()?;
        // A bare number names a node only in a list such as `down 2, 3`. After `leader`, it could be a log.
        if first.is_number() && !self.starts_with_name && notes.down.is_some() && notes.term.is_none() {
            return Some((Name::of(&tokens[..1]), rest));
        }
        if let Some(group) = group(tokens) {
            return Some(group);
        }
        // In `S2 is a follower`, "follower" is a note and not a second name.
        let is_role_note = first.meaning == Meaning::Role && !self.current.names.is_empty() && !self.after_separator;
        if is_role_note { None } else { names::take(tokens) }
    }

    fn add_name(&mut self, name: Name) -> Option<()> {
        let starts_statement = self.name_starts_statement();
        let follows_name = !self.current.names.is_empty() && self.current.notes.is_empty();
        let needs_separator = starts_statement || follows_name;
        if needs_separator && !self.after_separator {
            return None;
        }
        if starts_statement {
            self.end_statement();
        }

        self.starts_with_name = self.current.notes.is_empty();
        self.current.looks_like_row = self.starts_with_name && self.current.names.is_empty();
        self.current.names.push(name);
        self.ends_in_role = false;
        self.after_separator = false;
        Some(())
    }

    fn name_starts_statement(&self) -> bool {
        let notes = &self.current.notes;
        if self.current.names.is_empty() {
            // `term 4, S1 down` is two statements, but `leader, S1` is one.
            self.after_separator && notes.leader.is_none() && !notes.is_empty()
        } else if self.starts_with_name {
            // In `S1, S2 down`, the list of names ends at the first note.
            !notes.is_empty()
        } else {
            // Only a crash can come before a list of names, as in `down S1, S2`.
            notes.down.is_none()
        }
    }

    fn add_note(&mut self, note: Notes) -> Option<()> {
        let follows_name_list = !self.starts_with_name && self.current.names.len() > 1;
        let is_second_term = note.term.is_some() && self.current.notes.term.is_some();
        if self.after_separator && !self.note_continues_statement(&note) {
            self.end_statement();
        } else if follows_name_list || is_second_term {
            return None;
        }

        self.ends_in_role = note.is_empty();
        self.after_separator = false;
        self.current.notes.add(note).ok()
    }

    /// Returns whether a note after a separator is still about the same nodes.
    fn note_continues_statement(&self, note: &Notes) -> bool {
        if self.current.notes.is_empty() {
            return true;
        }
        if note.term.is_none() {
            return self.starts_with_name;
        }
        // The term is the node's in `leader S1, term 4` and `S1 (down, term 4)`, but not in `S1 is down, term 4`.
        self.current.notes.leader.is_some() || self.bracket_depth > 0 || self.current.looks_like_row
    }

    fn skip_filler(&mut self, word: &Token) {
        if self.bracket_depth == 0 && !word.is_word("current") {
            self.current.looks_like_row = false;
        }
        if word.is_word("and") {
            self.after_separator = true;
        } else {
            self.is_sentence = true;
        }
    }

    fn skip_punctuation(&mut self, token: &Token, rest: &[Token]) -> Option<()> {
        if ![SEPARATORS, OPENERS, CLOSERS, ":=.&"].iter().any(|symbols| token.is_symbol(symbols)) {
            return None;
        }
        // In `S1: term 4`, the term could be an entry.
        let has_only_term = matches!(rest, [term, _] if term.meaning == Meaning::Term) && self.current.notes.is_empty();
        if has_only_term && self.current.looks_like_row && !self.is_sentence {
            return None;
        }
        self.bracket_depth = token.depth_after(self.bracket_depth);
        self.after_separator |= token.is_symbol(",;|.&");
        Some(())
    }

    fn end_statement(&mut self) {
        self.finished.push(std::mem::take(&mut self.current));
        self.starts_with_name = false;
    }

    fn finish(mut self) -> Option<Vec<Statement>> {
        let has_names = !self.current.names.is_empty();
        // Names without notes are a statement only in a sentence such as `S2 is a follower`.
        let states_role = has_names && self.ends_in_role && self.is_sentence;
        if states_role || !self.current.notes.is_empty() {
            self.end_statement();
        } else if has_names {
            return None;
        }
        (!self.finished.is_empty()).then_some(self.finished)
    }
}
