//! Parses one Raft log entry, in any of the notations that course material uses.
//!
//! ```text
//! entry = term [ [ ":" | "/" ] command | "(" command ")" ]          2   2:x   2x   2 x←3   2(x)
//!       | "(" term "," command ")" | "(" command "," term ")"       (2, x)   (x, 2)
//!       | command ( "(" term ")" | "@" term | ":" term )            x(2)   x@2   x:2, if all entries match
//!       | pair | "(" pair [ "," command ] ")"                       3:t2   3.2   (3, 2, x)
//! pair  = term [ ":" | "/" | "." | "," ] term                       `indexes` decides which one is the term
//! term  = number | "t" number | "term" number
//! ```

use super::mistake::{Location, Result};
use super::names::Family;
use super::notes::{Notes, number_after};
use super::rows::Row;
use super::tokens::{
    CLOSERS, OPENERS, SEPARATORS, Token, TokenKind, check_length, count_numbers, skip_while, split, split_bracketed,
    to_text,
};
use super::words::{self, Meaning};
use std::ops::Range;

/// An entry whose numbers have not been interpreted or validated yet.
pub(super) struct RawEntry {
    pub location: Location,
    pub term: String,
    pub command: Option<String>,
    /// The second of two bare numbers, as in `(3, 1)` or `3.1`. Either of the two can be the index.
    pub second: Option<String>,
    /// Whether nothing follows the second number, so that it could be the command.
    pub second_may_be_command: bool,
    /// Whether the first number is labelled as a term, as in `t3`.
    pub first_has_term_label: bool,
    pub second_has_term_label: bool,
    /// Whether only a space joins the command to the term, so that it could be a remark.
    pub has_detached_command: bool,
    /// The offsets of its tokens in the row.
    pub span: Range<usize>,
    /// Whether it is written as `term 3`, which can also be the node's current term.
    pub has_term_keyword: bool,
}

impl RawEntry {
    /// Creates an entry from a number token. `3.1` gives two numbers, but `3.0` is a spreadsheet's way to write 3.
    pub(super) fn of(number: &str, location: Location) -> RawEntry {
        let (term, second) = number.split_once('.').unwrap_or((number, "0"));
        let second = second.contains(|digit| digit != '0').then(|| second.to_owned());
        RawEntry {
            location,
            term: term.to_owned(),
            command: None,
            second,
            second_may_be_command: false,
            first_has_term_label: false,
            second_has_term_label: false,
            has_detached_command: false,
            span: 0..0,
            has_term_keyword: false,
        }
    }

    /// Creates an entry that is written as `term 3`.
    pub(crate) fn with_term_keyword(number: &Token) -> RawEntry {
        RawEntry { has_term_keyword: true, first_has_term_label: true, ..RawEntry::of(&number.text, number.location) }
    }

    pub(crate) fn has_term_label(&self) -> bool {
        self.first_has_term_label || self.second_has_term_label
    }

    /// Takes a number at the start of `command` as the entry's second number, as in `3:2` or `(3, 2, x)`. Returns the
    /// rest of the command.
    fn take_second_number<'a>(&mut self, command: &'a [Token]) -> &'a [Token] {
        let Some((number, rest)) = term(command) else { return command };
        let has_too_many_numbers = self.second.is_some() || number.second.is_some();
        let is_whole_field = rest.first().is_none_or(|next| next.is_symbol(",:/"));
        if has_too_many_numbers || !is_whole_field {
            return command;
        }
        self.second = Some(number.term);
        self.second_has_term_label = number.first_has_term_label;
        self.second_may_be_command = rest.is_empty();
        skip_while(rest, |token| token.is_symbol(",:/"))
    }
}

/// An entry whose command is still a list of tokens.
struct SplitEntry<'a> {
    entry: RawEntry,
    command: &'a [Token],
    /// The tokens after the entry.
    rest: &'a [Token],
}

/// The notation of the entries, inferred from all rows together.
#[derive(Clone, Copy)]
pub(super) struct Style {
    /// Some log is written as `(1, 1, 2)`, so `(1, 3)` is a log too.
    has_tuples: bool,
    /// Some log is written as `[1,1] [1,2]` or `{1,1} {1,2}`, so a single pair is an entry too.
    has_bracketed_pairs: bool,
    /// Some log is written as `1 add 1 mov`, so a word after a term is a command.
    has_words: bool,
    /// Some log has only entries such as `x(1)`, `x@1` or `x:1`. Among other entries, such text could be a remark.
    pub has_commands_first: bool,
}

/// Returns the content of a row that is one list of numbers in brackets.
fn tuple(row: &Row) -> Option<&[Token]> {
    let (inner, rest) = split_bracketed(&row.body)?;
    (rest.is_empty() && inner.iter().all(|token| token.is_number() || token.is_symbol(","))).then_some(inner)
}

/// Returns whether the tokens start with two numbers in brackets that could also hold a log: `[1,2]` or `{1,2}`.
fn is_bracketed_pair(tokens: &[Token]) -> bool {
    matches!(tokens, [open, first, comma, second, close, ..]
        if open.is_symbol("[{") && first.is_number() && comma.is_symbol(",") && second.is_number() && close.is_symbol("]}"))
}

fn is_command(token: &Token) -> bool {
    token.is_identifier() && !is_term_label(token)
}

impl Style {
    pub(super) fn of(rows: &[Row]) -> Style {
        let count_commands =
            |row: &Row| row.body.windows(2).filter(|pair| pair[0].is_number() && is_command(&pair[1])).count();
        Style {
            has_tuples: rows.iter().filter_map(tuple).any(|inner| count_numbers(inner) > 2),
            has_bracketed_pairs: rows
                .iter()
                .any(|row| row.body.windows(5).filter(|tokens| is_bracketed_pair(tokens)).count() > 1),
            has_words: rows.iter().any(|row| count_commands(row) > 1),
            has_commands_first: rows.iter().any(|row| count_commands_first(&row.body) > Some(0)),
        }
    }

    /// Returns the body of a row, without enclosing brackets that could be mistaken for those of an entry.
    pub(crate) fn body(self, row: &Row) -> &[Token] {
        if self.has_tuples
            && !self.has_bracketed_pairs
            && let Some(inner) = tuple(row)
        {
            return inner;
        }
        &row.body
    }

    /// Parses the entry at the start of `tokens`, and returns it with the tokens after it.
    pub(super) fn entry(self, tokens: &[Token]) -> Result<Option<(RawEntry, &[Token])>> {
        let Some(SplitEntry { mut entry, command, rest }) = self.split_entry(tokens)? else { return Ok(None) };
        // With a command, `term 3` cannot be the node's current term.
        entry.has_term_keyword &= command.is_empty();

        let command = entry.take_second_number(command);
        check_command(&entry, command)?;
        if let Some(first) = command.first() {
            entry.command = Some(check_length(to_text(command), "A command", first.location)?);
        }
        Ok(Some((entry, rest)))
    }

    /// Finds the term and the command of the entry at the start of `tokens`.
    fn split_entry(self, tokens: &[Token]) -> Result<Option<SplitEntry<'_>>> {
        let Some(first) = tokens.first() else { return Ok(None) };
        if self.has_commands_first {
            if let Some(found) = command_first(tokens) {
                return Ok(Some(found));
            }
            if first.is_symbol(OPENERS) {
                return Ok(None);
            }
            if is_command(first) {
                return first
                    .location
                    .fail("Give this command one term, as in “x(2)”; type a node’s term as “currentTerm 3”.");
            }
        }
        if let Some((inner, rest)) = split_bracketed(tokens) {
            let is_pair = self.has_bracketed_pairs && is_bracketed_pair(tokens);
            let opener = if is_pair { &Token::symbol('(', first.location) } else { first };
            return Ok(bracketed_entry(inner, opener).map(|(entry, command)| SplitEntry { entry, command, rest }));
        }

        let Some((mut entry, rest)) = term(tokens) else { return Ok(None) };
        if self.has_commands_first && !entry.has_term_keyword {
            return entry
                .location
                .fail("Another row has the command before the term, so write this entry in that order too.");
        }
        check_suffix(rest)?;
        let is_spaced = rest.first().is_some_and(|next| next.after_space && !next.is_symbol(":/"));
        let (command, rest) = command_after(rest, entry.has_term_keyword || self.has_words);
        entry.has_detached_command = is_spaced && !command.is_empty();
        Ok(Some(SplitEntry { entry, command, rest }))
    }
}

/// Fails if a command contains something that could be the entry's term or the start of a remark.
fn check_command(entry: &RawEntry, command: &[Token]) -> Result<()> {
    if let Some(label) = command.iter().find(|token| is_term_label(token))
        && !entry.has_term_label()
    {
        return label
            .location
            .fail("This could be the entry’s term, so type only the term, or put the command in quotation marks.");
    }
    let begins_remark = |pair: &&[Token]| {
        pair[0].is_symbol("←")
            && pair[0].after_space
            && pair[1].kind == TokenKind::Word
            && Family::of(&pair[1].text) == Family::Word
    };
    if let Some(pair) = command.windows(2).find(begins_remark) {
        return pair[0].location.fail("This arrow could begin a remark, so type a command without spaces.");
    }
    Ok(())
}

/// Counts the entries that start with their command, or returns `None` if a term appears outside such an entry.
fn count_commands_first(mut tokens: &[Token]) -> Option<usize> {
    let mut count = 0;
    while let [_, after @ ..] = tokens {
        tokens = match (command_first(tokens), Notes::default().take(tokens)) {
            (Some(SplitEntry { rest, .. }), _) => {
                count += 1;
                rest
            }
            (None, Some(rest)) => rest,
            (None, None) if term(tokens).is_some() => return None,
            (None, None) => after,
        };
    }
    Some(count)
}

/// Parses an entry such as `P(1)`, `x←3 (t2)`, `put(x, 1)@2` or `x:2`.
fn command_first(tokens: &[Token]) -> Option<SplitEntry<'_>> {
    if !is_command(tokens.first()?) {
        return None;
    }
    let mut end = 1;
    loop {
        let (command, rest) = tokens.split_at(end);
        if let Some((entry, after)) = term_after(rest) {
            match term_after(after) {
                None => return Some(SplitEntry { entry, command, rest: after }),
                // In `x(1) (term 2)`, either number could be the entry's term.
                Some((next, _)) if next.has_term_keyword => return None,
                // In `x(1)@2`, the first number belongs to the command.
                Some(_) => {}
            }
        }
        if ends_command(&tokens[end - 1], rest.first()?) {
            return None;
        }
        end = split_bracketed(rest).map_or(end + 1, |(_, after)| tokens.len() - after.len());
    }
}

/// Returns whether a command ends between two tokens. A space ends it, except in an assignment such as `x ← 3`.
fn ends_command(previous: &Token, next: &Token) -> bool {
    let is_assignment = next.is_symbol("←=") || previous.is_symbol("←=");
    next.is_symbol(SEPARATORS) || next.is_symbol(CLOSERS) || (next.after_space && !is_assignment)
}

/// Parses the term that ends a command: `(2)`, `(t2)`, `@2` or `:2`.
fn term_after(tokens: &[Token]) -> Option<(RawEntry, &[Token])> {
    let found = match tokens {
        [symbol, rest @ ..] if symbol.is_symbol("@") || (symbol.is_symbol(":") && !rest.first()?.after_space) => {
            term(rest)
        }
        _ => {
            let (inner, rest) = split_bracketed(tokens)?;
            let (entry, []) = term(inner)? else { return None };
            Some((entry, rest))
        }
    };
    found.filter(|(entry, _)| entry.second.is_none())
}

/// Parses a term as `3`, `t3` or `term 3`.
pub(super) fn term(tokens: &[Token]) -> Option<(RawEntry, &[Token])> {
    let (first, rest) = tokens.split_first()?;
    if first.meaning == Meaning::Term {
        let (number, rest) = number_after(rest)?;
        return Some((RawEntry::with_term_keyword(number), rest));
    }
    let digits = if first.is_number() {
        first.text.as_str()
    } else if first.is_identifier() {
        words::term_digits(&first.text)?
    } else {
        return None;
    };
    Some((RawEntry { first_has_term_label: !first.is_number(), ..RawEntry::of(digits, first.location) }, rest))
}

fn is_term_label(token: &Token) -> bool {
    token.meaning == Meaning::Term || (token.kind == TokenKind::Word && words::term_digits(&token.text).is_some())
}

/// Fails if a term is followed directly by another number, as in `1x3`, `1(3)`, `1e3` or `1E+00`.
fn check_suffix(tokens: &[Token]) -> Result<()> {
    let Some((first, rest)) = tokens.split_first().filter(|(first, _)| !first.after_space) else { return Ok(()) };
    let has_number = match rest {
        [number, ..] if first.is_symbol("(") => number.is_number(),
        [symbol, number, ..] if first.is_word("e") && symbol.is_symbol("+-") => number.is_number(),
        _ => first.key.contains(char::is_numeric) && !is_term_label(first),
    };
    if has_number {
        return first.location.fail(
            "This could repeat the entry or be an exponent, so type each term as a whole number, and a colon before \
             a command.",
        );
    }
    Ok(())
}

/// Parses the content of brackets as a term and a command. Returns `None` if it is something else, such as a whole log.
fn bracketed_entry<'a>(inner: &'a [Token], opener: &Token) -> Option<(RawEntry, &'a [Token])> {
    let (entry, command) = match term(inner) {
        Some((entry, [comma, command @ ..])) if comma.is_symbol(",;") => (entry, command),
        Some((_, suffix)) if check_suffix(suffix).is_err() => return None,
        Some((entry, command)) if entry.has_term_keyword || !opener.is_symbol("[") => {
            (entry, skip_while(command, |token| token.is_symbol(":/")))
        }
        Some(_) => return None,
        None => {
            // The term comes last, as in `(x, 2)`.
            let comma = inner.iter().rposition(|token| token.is_symbol(","))?;
            let (entry, []) = term(&inner[comma + 1..])? else { return None };
            (entry, &inner[..comma])
        }
    };
    let command = match command {
        [word, symbol, rest @ ..] if word.is_word("cmd command") && symbol.is_symbol(":=") => rest,
        _ => command,
    };
    let is_entry = match command {
        [number] if number.is_number() => !opener.is_symbol("[{"),
        [number, comma, word, ..] if number.is_number() => comma.is_symbol(",") && is_command(word),
        [first, ..] if is_term_label(first) => !entry.first_has_term_label,
        [first, ..] => is_command(first),
        [] => false,
    };
    // In `(1:x, 2:y)` or `(1, x, 2)`, a further number could be a term.
    let has_other_term = split(command, ",;").iter().skip(1).any(|field| term(field).is_some());
    (is_entry && !has_other_term).then_some((entry, command))
}

/// Splits the tokens after a term into its command and the rest. With `takes_word`, a word after a space also counts as
/// a command.
fn command_after(tokens: &[Token], takes_word: bool) -> (&[Token], &[Token]) {
    if let Some((inner, rest)) = split_bracketed(tokens).filter(|(inner, _)| inner.first().is_some_and(is_command)) {
        return (inner, rest);
    }
    let Some(start) = command_start(tokens, takes_word) else { return (&[], tokens) };
    let mut end = start + 1;
    let mut depth = 0_usize;
    while let Some(next) = tokens.get(end) {
        // In `1:x→2:y`, the arrow separates two entries.
        let is_arrow_to_entry = next.is_symbol("→") && tokens.get(end + 2).is_some_and(|symbol| symbol.is_symbol(":/"));
        if depth == 0 && (is_arrow_to_entry || ends_command(&tokens[end - 1], next)) {
            break;
        }
        if next.is_symbol("()") {
            depth = next.depth_after(depth);
        }
        end += 1;
    }
    (&tokens[start..end], &tokens[end..])
}

/// Returns the offset at which a command starts in the tokens after a term, if there is a command.
fn command_start(tokens: &[Token], takes_word: bool) -> Option<usize> {
    let (first, rest) = tokens.split_first()?;
    // `2:x`, `2:7` or `2: x`
    if first.is_symbol(":/") {
        let next = rest.first()?;
        let is_attached = !first.after_space && !next.after_space && next.kind != TokenKind::Symbol;
        return (is_attached || is_command(next)).then_some(1);
    }
    // `2x`
    if !first.after_space && first.kind == TokenKind::Word {
        return Some(0);
    }
    if first.is_word(words::ALTERNATIVE) || !is_command(first) {
        return None;
    }
    // `2 add` or `2 x←3`
    let is_assignment = rest.first().is_some_and(|symbol| symbol.is_symbol("←="));
    (takes_word || is_assignment).then_some(0)
}
