//! Recognises the header of a pasted table of node states: either log indexes (`index 1 2 3`) or column titles
//! (`Server | currentTerm | Log`).
//!
//! The difficulty is that `1 2 3` is also a valid Raft log. Such a line is a header if something sets it apart from the
//! rows: a word such as "index", an underline, or the lack of a name. In doubtful cases, the user chooses. A name's
//! [`Family`] is its pattern: `S1` and `S2` share one, and `Family::Word` covers names without a pattern.

use super::context::Context;
use super::mistake::Result;
use super::names::{self, Family};
use super::notes;
use super::tokens::{SEPARATORS, Token, count_numbers, quote, skip_while, split, top_level_offsets, trim};
use super::words::{self, Meaning};
use crate::position::Kind;

/// Returns whether a line is only table formatting, such as `|---|---|`.
pub(crate) fn is_table_border(line: &[Token]) -> bool {
    let is_border = line[0].is_symbol("|+")
        || line.windows(2).any(|pair| pair[0].is_symbol("-=") && pair[1].is_symbol("-=") && !pair[1].after_space);
    // A spreadsheet can name its separator in the first line.
    let is_csv_directive = matches!(line, [word, symbol, _] if word.is_word("sep") && symbol.is_symbol("="));
    is_csv_directive || (is_border && line.iter().all(|token| token.is_symbol("-=|+:\t")))
}

/// Parses a line of log indexes, or returns `None` if it is not a header. `below` holds the following lines, and
/// `is_above_rows` says that no node's row came before.
pub(crate) fn indexes(
    line: &[Token],
    below: &[Vec<Token>],
    is_above_rows: bool,
    context: &mut Context,
) -> Result<Option<Indexes>> {
    let rows = Vec::from_iter(below.iter().filter(|line| !is_table_border(line) && notes::statements(line).is_none()));
    let next_family = rows.first().and_then(|row| names::leading_family(row));
    let (label, cells) = match consecutive_numbers(line) {
        Some(_) => (None, line),
        None => split_label(line, next_family.as_ref()),
    };
    let Some(NumberLine { numbers, is_titled }) = consecutive_numbers(cells) else { return Ok(None) };

    let kind = match label {
        // `index 1 2 3`
        None if is_titled => LineKind::Header,
        _ if !is_above_rows || rows.is_empty() => LineKind::Log,
        // `[1 2 3]`
        None if line.iter().any(|token| token.is_symbol("([):")) => LineKind::Log,
        _ if is_only_underlined_line(below) => LineKind::Header,
        // `1 2 3` above `S1: 1 1`
        None if next_family.is_some() => LineKind::Header,
        // Above unnamed rows, a header needs at least three indexes, and one for each entry below it.
        None if numbers.len() >= 3 && rows.iter().all(|row| count_numbers(row) <= numbers.len()) => LineKind::Ambiguous,
        None => LineKind::Log,
        Some(_) => {
            // `Alice: 1 2` above `Bob: 1` is a log: after a label that resembles a name, two indexes are not enough.
            let resembles_name = cells[0].is_symbol(":=") && next_family == Some(Family::Word);
            let min_indexes = if resembles_name { 3 } else { 2 };
            if numbers.len() >= min_indexes { LineKind::Ambiguous } else { LineKind::Log }
        }
    };

    let as_header = format!("Line {} is read as a header with the indexes.", line[0].location.line);
    match kind {
        LineKind::Log => return Ok(None),
        LineKind::Header => context.assume(as_header),
        LineKind::Ambiguous => {
            let as_log = format!("{} is read as a node.", quote(label.unwrap_or(line)));
            let message = "This line could be indexes or a log, so begin it with “index” or with a name such as “S1:”.";
            if !context.choose(line[0].location, message, [&as_header, &as_log]) {
                return Ok(None);
            }
        }
    }
    Indexes::of(&numbers).map(Some)
}

/// How a line of consecutive numbers is to be read.
enum LineKind {
    Header,
    Log,
    Ambiguous,
}

/// Returns whether `below` starts with a table border that does not repeat after the next row.
fn is_only_underlined_line(below: &[Vec<Token>]) -> bool {
    let has_border_at = |offset: usize| below.get(offset).is_some_and(|line| is_table_border(line));
    has_border_at(0) && !has_border_at(2)
}

/// Splits off the table's top-left label: leading words that do not follow the naming pattern of the next row.
fn split_label<'a>(line: &'a [Token], next_family: Option<&Family>) -> (Option<&'a [Token]>, &'a [Token]) {
    let line = trim(line);
    let is_noun = |token: &Token| matches!(token.meaning, Meaning::Node | Meaning::Nodes | Meaning::Log);
    let rest = skip_while(line, |token| is_unnumbered(token) || is_noun(token) || token.is_symbol("."));
    let label = &line[..line.len() - rest.len()];

    let has_name_delimiter = rest.iter().any(|token| token.is_symbol(":=)"));
    let is_name = match names::leading_family(line) {
        None | Some(Family::Word) => false,
        Some(family) => Some(&family) == next_family || has_name_delimiter,
    };
    if is_name || label.is_empty() { (None, line) } else { (Some(label), rest) }
}

fn is_unnumbered(token: &Token) -> bool {
    token.is_identifier() && !token.text.contains(char::is_numeric)
}

/// A line of consecutive numbers, which may be a header or a log.
struct NumberLine<'a> {
    numbers: Vec<&'a Token>,
    /// Whether a word such as "index" marks it as a header.
    is_titled: bool,
}

fn consecutive_numbers(line: &[Token]) -> Option<NumberLine<'_>> {
    let numbers: Vec<&Token> = line.iter().filter(|token| token.is_number()).collect();
    let values = numbers
        .iter()
        .map(|number| number.text.trim_end_matches(".0").parse::<u16>().ok())
        .collect::<Option<Vec<_>>>()?;
    let counts_up = values.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]));
    let fits_header =
        |token: &Token| token.is_number() || is_header_word(token) || token.is_symbol("\t|;,:/\\→←…()[]=");
    if numbers.is_empty() || !counts_up || !line.iter().all(fits_header) {
        return None;
    }

    // In `Server 1: 2 3`, the word is part of a name.
    let is_titled = has_title(line);
    if !is_titled && line.iter().any(is_header_word) {
        return None;
    }
    Some(NumberLine { numbers, is_titled })
}

fn is_header_word(token: &Token) -> bool {
    matches!(token.meaning, Meaning::Index | Meaning::Node | Meaning::Nodes | Meaning::Log)
        || token.is_word("i id position pos number")
}

/// Returns whether a line has a word such as "index", or a cell that ends in a word such as "server".
fn has_title(line: &[Token]) -> bool {
    let is_corner_word =
        |token: &Token| matches!(token.meaning, Meaning::Node | Meaning::Nodes) || token.is_word("id position pos");
    line.iter().any(|token| token.meaning == Meaning::Index)
        || line.windows(2).any(|pair| is_corner_word(&pair[0]) && pair[1].is_symbol(SEPARATORS))
}

/// The indexes above the columns of a table.
pub(super) struct Indexes {
    pub first: usize,
    pub numbers: Vec<Token>,
}

impl Indexes {
    pub(super) fn of(numbers: &[&Token]) -> Result<Indexes> {
        match numbers[0].text.trim_end_matches(".0").parse() {
            Ok(first @ 1..) => Ok(Indexes { first, numbers: numbers.iter().copied().cloned().collect() }),
            _ => numbers[0].location.fail(
                "Indexes count from 1 here, so number the entries as in “index 1 2 3”, and \
                 leave out a placeholder entry of term 0.",
            ),
        }
    }
}

/// Fails if a line lists node names, which means that the table has one column per node instead of one row.
pub(crate) fn check_not_transposed(line: &[Token]) -> Result<()> {
    let names: Vec<&Token> =
        line.iter().filter(|token| !token.is_symbol(SEPARATORS) && token.meaning != Meaning::Index).collect();
    let is_in_series = |pair: &[&Token]| {
        let is_name = |token: &&Token| token.is_identifier() && words::term_digits(&token.text).is_none();
        let family = Family::of(&pair[0].text);
        pair.iter().all(is_name) && family != Family::Word && family == Family::of(&pair[1].text)
    };
    if names.len() > 2 && names.windows(2).all(is_in_series) {
        return names[0].location.fail("Each node needs a row, so swap the rows and the columns of this table.");
    }
    Ok(())
}

/// The keywords in each column's title, excluding the column of node names.
pub(super) struct Columns {
    titles: Vec<Vec<Token>>,
}

impl Columns {
    /// Parses a header such as `Server | currentTerm | Log` or `np na va`.
    pub(super) fn of(line: &[Token]) -> Option<Columns> {
        use Meaning::{Filler, Node};
        let line = without_corner_cell(line);
        let is_ignorable =
            |token: &Token| matches!(token.meaning, Node | Filler) || token.is_word("id") || token.is_symbol("\t|;,()");
        if !line.iter().all(|token| is_field_name(token) || is_ignorable(token)) || !line.iter().any(is_field_name) {
            return None;
        }

        let mut cells = split(line, SEPARATORS);
        if cells.len() == 1 {
            cells = line.split_inclusive(|token| is_field_name(token) || token.meaning == Node).collect();
        }
        cells.retain(|cell| !cell.is_empty());
        if cells.len() < 2 {
            return None;
        }

        cells.retain(|cell| !cell.iter().all(|token| token.meaning == Node || token.is_word("id")));
        let title = |cell: &&[Token]| cell.iter().filter(|token| is_field_name(token)).cloned().collect();
        Some(Columns { titles: cells.iter().map(title).collect() })
    }

    /// Inserts each column's title before its cell, so that `5 | 3 | red` becomes `np 5 | na 3 | va red`.
    pub(super) fn apply(&self, body: &[Token]) -> Vec<Token> {
        if body.iter().all(|token| token.is_unknown() || token.is_symbol(SEPARATORS)) {
            return body.to_vec();
        }
        let mut titled = Vec::new();
        for (column, cell) in self.split_cells(body).into_iter().enumerate() {
            let location = cell.first().unwrap_or(&body[0]).location;
            let title = self.titles.get(column).map_or(&[][..], Vec::as_slice);
            let is_term = title.iter().any(|token| token.meaning.kind() == Some(Kind::Raft));
            let lacks_promise = cell.is_empty() && title.iter().any(|token| token.meaning == Meaning::Promised);
            let lacks_term = is_term && cell.iter().all(|token| token.is_placeholder() || token.is_unknown());
            if lacks_promise || lacks_term {
                continue;
            }
            titled.extend(title.iter().map(|token| Token { location, after_space: true, ..token.clone() }));
            titled.extend(cell.iter().cloned());
            if cell.is_empty() && title.iter().any(is_paxos_keyword) {
                titled.push(Token::symbol('-', location));
            }
            titled.push(Token::symbol('|', location));
        }
        titled
    }

    /// Splits a row at tabs or bars, or else at commas or semicolons. Without any of these, each token or bracketed
    /// group is a cell, and the last column takes the rest.
    fn split_cells<'a>(&self, body: &'a [Token]) -> Vec<&'a [Token]> {
        let separators = if body.iter().any(|token| token.is_symbol("\t|")) { "\t|" } else { ";," };
        let cells = split(body, separators);
        if cells.len() > 1 {
            return cells;
        }
        let starts: Vec<usize> = top_level_offsets(body).take(self.titles.len()).chain([body.len()]).collect();
        starts.windows(2).map(|pair| &body[pair[0]..pair[1]]).collect()
    }
}

/// Removes a first cell of ordinary words, such as `Member`, which titles the column of node names.
fn without_corner_cell(line: &[Token]) -> &[Token] {
    let rest = skip_while(trim(line), |token| is_unnumbered(token) && Family::of(&token.text) == Family::Word);
    if rest.first().is_some_and(|next| next.is_symbol(SEPARATORS)) { rest } else { line }
}

fn is_field_name(token: &Token) -> bool {
    matches!(token.meaning, Meaning::Term | Meaning::CurrentTerm | Meaning::Log) || is_paxos_keyword(token)
}

fn is_paxos_keyword(token: &Token) -> bool {
    token.meaning.kind() == Some(Kind::Paxos)
}
