//! Splits one line of a user's text into the *rows* (a node's state) and *statements* (such as `S1 is down`) that it
//! contains. For example, `S1: 1 1; S2: 1` and `S1, S2: 1 1` each contain two rows.
//!
//! Names of one *family* follow the same pattern, as `S1` and `S2` do. The *head* of a row is its text up to the state.
//!
//! The same dividers can also separate the cells of a single row, as in `S1 | 1 | 2`. A line that begins with a name is
//! therefore split only where another name or a statement follows.

use super::names::{self, Family, Name};
use super::notes;
use super::rows::{Head, head, is_verb};
use super::tokens::{
    OPENERS, SEPARATORS, Token, count_numbers, skip_while, split, split_bracketed, top_level_offsets, trim,
};
use super::words::Meaning;

/// Splits a line into the rows that it contains. `is_only_line` says that the text has no other rows and no index
/// header.
pub(crate) fn split_rows(line: &[Token], is_only_line: bool) -> Vec<Vec<Token>> {
    if begins_with_name(line) {
        return split_named_rows(skip_while(line, |token| token.is_symbol(SEPARATORS)));
    }
    if let Some((inner, [])) = split_bracketed(line)
        && line[0].is_symbol("{")
        && begins_with_name(inner)
    {
        return split_named_rows(inner);
    }
    split_unnamed_rows(line, is_only_line)
}

pub(crate) fn begins_with_name(line: &[Token]) -> bool {
    head(skip_while(line, |token| token.is_symbol(SEPARATORS))).is_some()
}

/// Splits a line such as `1 1 | 1 2` at its dividers, unless they separate the cells of a single row.
fn split_unnamed_rows(line: &[Token], is_only_line: bool) -> Vec<Vec<Token>> {
    let normalised = normalise_dividers(line);
    // In `send a; deliver a`, the semicolon separates the events of one row.
    let dividers = if line.iter().any(is_verb) { "|" } else { "|;" };
    let mut segments = split(&normalised, dividers);

    let is_framed = line[0].is_symbol("|") && line[line.len() - 1].is_symbol("|");
    if is_framed || line[line.len() - 1].is_symbol(";") {
        segments.pop_if(|last| last.is_empty());
    }
    if is_framed && !segments.is_empty() {
        segments.remove(0);
    }

    // Several numbers in one segment are a whole log, unless they belong to an entry such as `1:x←3`.
    let has_log = segments.iter().any(|segment| count_numbers(segment) > 1);
    let has_command = normalised.iter().any(|token| token.is_symbol(":/←=("));
    if (is_only_line && !is_framed) || (has_log && !has_command) {
        segments.into_iter().map(<[Token]>::to_vec).collect()
    } else {
        vec![line.to_vec()]
    }
}

/// Rewrites `[[1, 1], [2]]`, `[1 1] [2]` and `[1 1] / [2]` with a bar between the logs.
fn normalise_dividers(line: &[Token]) -> Vec<Token> {
    let logs = match split_bracketed(line) {
        Some((inner @ [first, ..], [])) if first.is_symbol("[") => inner,
        _ => line,
    };
    let mut normalised: Vec<Token> = Vec::new();
    for token in logs {
        if token.is_symbol("[")
            && let Some(before) = normalised.iter().rposition(|earlier| !earlier.is_symbol(","))
            && normalised[before].is_symbol("]")
        {
            normalised.truncate(before + 1);
            normalised.push(Token::symbol('|', token.location));
        }
        if token.is_symbol("/") && token.after_space {
            normalised.push(Token::symbol('|', token.location));
        } else {
            normalised.push(token.clone());
        }
    }
    normalised
}

/// Splits a line before each further node name, and before a statement that follows a bar or a semicolon.
fn split_named_rows(mut line: &[Token]) -> Vec<Vec<Token>> {
    let mut parts = Vec::new();
    while let Some(end) = first_row_end(line) {
        parts.push(line[..end].to_vec());
        line = &line[end..];
    }
    parts.push(line.to_vec());
    parts
}

/// Returns the offset of the row or statement that follows the first named row of a line.
fn first_row_end(line: &[Token]) -> Option<usize> {
    let current = head(line)?;
    let body_start = line.len() - current.body.len();
    top_level_offsets(line).filter(|&offset| offset >= body_start).find(|&offset| {
        let previous = &line[offset - 1];
        let rest = &line[offset..];
        begins_row(&current, previous, rest) || (previous.is_symbol("|;") && begins_statement(rest))
    })
}

/// Returns whether `rest`, which follows the token `previous`, starts a new row after the `current` row.
fn begins_row(current: &Head, previous: &Token, rest: &[Token]) -> bool {
    let Some(next) = head(rest) else { return false };

    // In `A: x:1 y:2`, the colons join commands and terms.
    let has_commands_first = trim(current.body).first().is_some_and(Token::is_identifier);
    let has_attached_term = next.body.first().is_some_and(|term| !term.after_space && term.is_number());
    if has_commands_first && (next.symbol.is_none() || has_attached_term) {
        return false;
    }

    let follows_divider = previous.is_symbol("|;");
    let is_in_series = next.family() == current.family() && next.symbol == current.symbol && !rest[0].is_number();
    if next.symbol == Some(':') {
        let is_separated = rest[0].after_space || previous.is_symbol(",");
        return follows_divider || (is_in_series && is_separated);
    }

    // A name without a colon needs more evidence, as in `S1 1 1 | S2 1` or `S1 [1 1] S2 [1]`.
    let Some(content) = next.body.first() else { return false };
    let has_state = content.is_number() || content.is_symbol(OPENERS);
    let is_between_lists = previous.is_symbol("],") && content.is_symbol("[");
    is_in_series && has_state && (follows_divider || is_between_lists)
}

/// Returns whether the tokens up to the next divider are a statement that names a node or gives the cluster's size.
fn begins_statement(tokens: &[Token]) -> bool {
    let Some(statements) = notes::statements(split(tokens, "|;")[0]) else { return false };
    !statements[0].names.is_empty() || statements[0].size.is_some()
}

/// Gives each node its own copy of a row that several share, as in `S1, S2: 1 1` or `A and B accepted 3 red`.
pub(crate) fn expand_shared_row(line: Vec<Token>) -> Vec<Vec<Token>> {
    let mut labels = Vec::new();
    let mut rest = &line[..];
    while let Some((_, after)) = names::take(rest) {
        labels.push(&rest[..rest.len() - after.len()]);
        rest = skip_while(after, |token| token.is_symbol(",&") || token.is_word("and"));
        if rest.len() == after.len() {
            break;
        }
    }

    let next = skip_while(rest, |token| token.meaning == Meaning::Filler).first();
    let has_state = next.is_some_and(|next| next.is_symbol(":") || is_verb(next));
    if labels.len() < 2 || !has_state {
        return vec![line];
    }

    // In `A,x:1` or `A,x arrives`, the second word is a cell of a table.
    let is_name_list = names::ends_name(rest)
        || labels.iter().all(|label| label[0].after_space || are_numbered_alike(label, labels[0]));
    if !is_name_list {
        return vec![line];
    }
    labels.into_iter().map(|label| [label, rest].concat()).collect()
}

fn are_numbered_alike(name: &[Token], other: &[Token]) -> bool {
    let family = Family::of(&Name::of(name).text);
    matches!(family, Family::Numbered(_)) && family == Family::of(&Name::of(other).text)
}
