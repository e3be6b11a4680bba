//! Heuristics for lines of a pasted cluster state that parse as a node's row or as a statement, but may mean something
//! else. Rather than guess, the parser asks the user to confirm through the [`Context`].
//!
//! A row's [`Head`] is its name and delimiter (`symbol`), as in `S1:`. A name's [`Family`] is its pattern: `S1` and
//! `S2` share one, and `Family::Word` covers names without a pattern, such as `Alice` or `Note`.
//!
//! Guesses go through the [`Context`]: `assume` tells the user, `confirm` also needs the user's approval, and `choose`
//! offers two readings. The text is parsed once per reading, and `choose` returns `true` for the first.

use super::context::Context;
use super::mistake::Result;
use super::names::Family;
use super::rows::{Head, Item, has_rows, head, is_verb};
use super::tokens::{Token, skip_while, trim};
use super::words::Meaning;
use super::{notes, prose};

/// Treats a line that does not start like the other rows, such as `Note 1` among `S1: …` and `S2: …`, as ambiguous: one
/// interpretation keeps it, and the other removes it.
pub(crate) fn remove_stray_lines(lines: &mut Vec<&[Token]>, context: &mut Context) {
    let heads: Vec<Head> = lines.iter().filter(|line| has_rows(line)).filter_map(|line| head(trim(line))).collect();
    let has_series = heads.iter().any(|head| is_series(&head.family(), &heads));
    lines.retain(|line| {
        if !has_rows(line) {
            return true;
        }
        let Some(first) = trim(line).first() else { return true };
        let name = match head(trim(line)) {
            Some(head) if has_stray_name(line, &head, &heads, has_series) => head.name.text,
            None if starts_like_prose(line, first) && has_series => first.text.clone(),
            _ => return true,
        };
        let as_node = format!("“{name}” is read as a node.");
        context.choose(first.location, STRAY_LINE, [&as_node, &prose::ignored(line)])
    });
}

/// Returns whether the name in `head`, with which `line` begins, does not fit the `heads` of all rows.
/// `has_series` says whether any of their names form a series, such as `S1` and `S2`.
fn has_stray_name(line: &[Token], head: &Head, heads: &[Head], has_series: bool) -> bool {
    if !head.notes.is_empty() {
        return false;
    }
    match head.family() {
        Family::Role => false,
        // Among `S1` and `S2`, an ordinary word is a name only in a row such as `Alice: send a`.
        Family::Word if line.iter().any(is_verb) => !head.has_state() && has_series,
        Family::Word => has_series || is_written_differently(head, heads),
        family if is_series(&family, heads) || !has_series => false,
        // A lone `(a)` probably labels a part of the question.
        Family::Lettered { is_uppercase: false, .. } => true,
        _ => !head.has_state(),
    }
}

/// Returns whether several names follow the pattern `family`, as `S1` and `S2` do.
fn is_series(family: &Family, heads: &[Head]) -> bool {
    *family != Family::Word && heads.iter().filter(|head| head.family() == *family).count() > 1
}

/// Returns whether a name lacks the colon or the capital letter that other names have.
fn is_written_differently(head: &Head, heads: &[Head]) -> bool {
    let lacks_delimiter = head.symbol.is_none() && heads.iter().filter(|other| other.symbol.is_some()).count() > 1;
    let lacks_capital = head.name.text.starts_with(char::is_lowercase)
        && heads.iter().any(|other| other.name.text.starts_with(char::is_uppercase));
    lacks_delimiter || lacks_capital
}

/// Returns whether a line starts with a word such as "the", other than in a state such as `has accepted 3 red`.
fn starts_like_prose(line: &[Token], first: &Token) -> bool {
    let is_state = skip_while(line, |token| token.meaning == Meaning::Filler).first().is_some_and(is_verb);
    matches!(first.meaning, Meaning::Filler | Meaning::Unsupported) && !is_state
}

pub(crate) const STRAY_LINE: &str =
    "This line looks like neither the other rows nor a statement such as “down S1” or “5 nodes”.";

/// Asks the user to confirm rows without names whose first numbers are 1, 2, 3 and so on.
pub(crate) fn check_first_column(lines: &[&[Token]], context: &mut Context) {
    let rows: Vec<&[Token]> = lines.iter().filter(|line| has_rows(line)).map(|line| trim(line)).collect();
    let is_counted = |(row, number): (&&[Token], usize)| {
        head(row).is_none() && row.first().is_some_and(|first| first.text == number.to_string())
    };
    if rows.len() > 2 && rows.iter().any(|row| row.len() > 1) && rows.iter().zip(1..).all(is_counted) {
        let message = "The first column could number the rows.";
        context.confirm(rows[0][0].location, message, "The first column is part of each node’s state.");
    }
}

/// Asks the user to confirm a name such as the second one of `S1: 1 2 | applied: 1`, which could be a field of the row
/// before it.
pub(crate) fn check_inline_names(items: &[Item], context: &mut Context) {
    for pair in items.windows(2) {
        if let [Item::Row(before), Item::Row(row)] = pair
            && before.location.line == row.location.line
            && Family::of(&row.name) == Family::Word
            && !matches!(Family::of(&before.name), Family::Word | Family::Role)
        {
            let message = "This could be a node or a detail of the row before it.";
            context.confirm(row.location, message, format!("“{}” is read as a node.", row.name));
        }
    }
}

/// States that a line such as `Carol:` is an empty node. Above all other rows it could be a heading, so the user is
/// asked.
pub(crate) fn note_empty_rows(items: &[Item], context: &mut Context) {
    for (offset, item) in items.iter().enumerate() {
        let Item::Row(row) = item else { continue };
        if !row.body.is_empty() || row.name.is_empty() || Family::of(&row.name) != Family::Word {
            continue;
        }
        let assumption = format!("“{}” is read as a node.", row.name);
        if offset == 0 {
            context.confirm(row.location, "This could be a heading or an empty node.", assumption);
        } else {
            context.assume(assumption);
        }
    }
}

/// Fails at a line such as `f = 1` among rows that are written without `=`.
pub(crate) fn check_settings(lines: &[&[Token]]) -> Result<()> {
    let heads = lines.iter().filter(|line| notes::statements(line).is_none()).filter_map(|line| head(line));
    let (settings, rows): (Vec<Head>, Vec<Head>) = heads.partition(|head| head.symbol == Some('='));
    match &settings[..] {
        [Head { name, body: [_], .. }] if !rows.is_empty() => {
            name.location.fail(format!("Leave out “{}”, or put a colon after it if it is a node.", name.text))
        }
        _ => Ok(()),
    }
}

/// Asks the user to confirm a dash after a name, as in `S2 - 1`, unless all rows have one.
pub(crate) fn check_dashes(lines: &[&[Token]], context: &mut Context) {
    let heads = lines.iter().filter(|line| has_rows(line)).filter_map(|line| head(line));
    let bodies: Vec<&[Token]> = heads.filter(|head| head.symbol.is_none()).map(|head| head.body).collect();
    let dashed =
        bodies.iter().find(|body| matches!(body, [dash, next, ..] if dash.is_symbol("-") && !next.is_placeholder()));
    if let Some(body) = dashed
        && bodies.iter().filter_map(|body| body.first()).any(|first| !first.is_symbol("-"))
    {
        let message = "This dash could be an empty cell; type “_” for one.";
        context.confirm(body[0].location, message, "A dash after a name is read as a colon.");
    }
}

/// Asks the user to confirm a statement such as `S1 was the leader`, which may no longer hold.
pub(crate) fn check_tense(lines: &[&[Token]], context: &mut Context) {
    for line in lines.iter().filter(|line| !line.iter().any(|token| token.is_word("elected"))) {
        let has_note = line.iter().any(|token| matches!(token.meaning, Meaning::Leader | Meaning::Down));
        if has_note && let Some(verb) = line.iter().find(|token| token.is_word("was were")) {
            let message = "This may no longer hold, so state only the present leader and crashes.";
            context.confirm(verb.location, message, "Statements about the past still hold.");
        }
    }
}
