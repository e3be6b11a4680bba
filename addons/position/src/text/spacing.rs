//! Checks the separators and spacing between the entries of a pasted Raft log. A wide gap can mean a missing entry (a
//! *hole*), or that an exercise shows several cases side by side.
//!
//! Below an aligned header such as `index 1 2 3`, each entry gets the index above it, and skipped columns become holes.
//! Otherwise spacing never changes the log, but the user must confirm an irregular row such as `1 1, 2`. A [`Body`] is
//! one node's parsed log.

use super::context::Context;
use super::entries::RawEntry;
use super::header::Indexes;
use super::log_body::Body;
use super::mistake::Result;
use super::tokens::{CLOSERS, OPENERS, SEPARATORS, Token, to_text};
use std::ops::Range;

const DASH_SEPARATES: &str = "A dash between two numbers separates two entries.";
const MIXED_NOTATION: &str =
    "These numbers are not all written alike, so the row could show pairs or several cases; type one case at a time.";
const ONE_LOG: &str = "Each row is read as one log, without regard to its spacing.";

/// Checks that a row has the same separator between all entries. `max_length` is the length of the longest log.
pub(crate) fn check_separators(body: &Body, max_length: usize, context: &mut Context) -> Result<()> {
    let mut previous_separator: Option<Option<&str>> = None;
    let mut separator_changes = 0;
    for (left, right) in body.neighbours() {
        let between = body.between(left, right);
        let is_joined = matches!(between, [dash] if dash.is_symbol("-") && !dash.after_space);
        let separator = if is_joined { Some("-") } else { find_separator(between)? };
        if is_joined && max_length == 2 && left.term != right.term {
            context.confirm(left.location, "This could be a range or a pair.", DASH_SEPARATES);
        } else if is_joined {
            context.assume(DASH_SEPARATES);
        }

        let has_changed = previous_separator.is_some_and(|previous| previous != separator);
        previous_separator = Some(separator);
        if has_changed {
            separator_changes += 1;
        }
        // Alternating separators, as in `1,1 1,2`, form groups, so the row cannot be a plain list of terms.
        if separator_changes > 1 {
            return left.location.fail(MIXED_NOTATION);
        }
        if has_changed || left.first_has_term_label != right.first_has_term_label {
            context.confirm(right.location, MIXED_NOTATION, ONE_LOG);
        }
    }
    let is_dashed =
        |(left, right)| matches!(body.between(left, right), [dash] if dash.is_symbol("-") && dash.after_space);
    if body.neighbours().count() > 1 && body.neighbours().all(is_dashed) {
        context.confirm(
            body.row.location,
            "These dashes could be separators or holes.",
            "Each dash is read as a hole.",
        );
    }
    Ok(())
}

/// Returns the first separator between two entries, or `None` if they have only spaces, holes and balanced brackets
/// between them.
fn find_separator(between: &[Token]) -> Result<Option<&str>> {
    let mut symbols: Vec<&Token> =
        between.iter().filter(|token| !token.is_placeholder() && !token.is_unknown()).collect();
    symbols.dedup_by_key(|token| &token.text);
    let count = |brackets| symbols.iter().filter(|token| token.is_symbol(brackets)).count();
    if count(OPENERS) == count(CLOSERS) {
        symbols.retain(|token| !token.is_symbol(OPENERS) && !token.is_symbol(CLOSERS));
    }
    if let Some(other) = symbols.iter().find(|token| !token.is_symbol(SEPARATORS) && !token.is_symbol("-→")) {
        return other.unexpected("a space or a comma between two entries");
    }
    Ok(symbols.first().map(|&token| token.text.as_str()))
}

/// Returns whether each entry that skips a header column follows a gap with room for an entry of the same width.
fn holes_are_blank(body: &Body, columns: &[usize]) -> bool {
    let mut next_column = 0;
    for (entry, &column) in body.entries().zip(columns) {
        let has_room = body.tokens[entry.span.start].spaces_before > extent(body, entry).len() + 1;
        if column != next_column && !has_room {
            return false;
        }
        next_column = column + 1;
    }
    true
}

/// Returns the text columns that an entry occupies.
fn extent(body: &Body, entry: &RawEntry) -> Range<usize> {
    body.tokens[entry.span.start].location.column..body.tokens[entry.span.end - 1].end_column()
}

/// Returns the header column above each entry of a row, or `None` if the row is not aligned with the header by spaces.
fn aligned_columns(body: &Body, indexes: &Indexes) -> Option<Vec<usize>> {
    let column = |entry| {
        let extent = extent(body, entry);
        indexes.numbers.iter().position(|index| index.location.column < extent.end && extent.start < index.end_column())
    };
    let columns: Vec<usize> = body.entries().map(column).collect::<Option<_>>()?;
    // A long name can push its row to the right.
    let is_pushed = columns.first() > Some(&0) && name_end(body) >= indexes.numbers[0].location.column;
    let has_cells = body.tokens.iter().any(|token| token.is_symbol(SEPARATORS) || token.is_symbol("_"));
    let is_ascending = columns.is_sorted_by(|left, right| left < right);
    if is_pushed || has_cells || !holes_are_blank(body, &columns) || !is_ascending {
        return None;
    }
    Some(columns)
}

/// Gives each entry the index above it if the whole table is aligned by spaces, and returns whether it is.
pub(crate) fn align(bodies: &mut [Body], indexes: &Indexes) -> bool {
    let rows: Option<Vec<_>> = bodies.iter().map(|body| aligned_columns(body, indexes)).collect();
    let Some(rows) = rows else { return false };
    if !rows.iter().any(|columns| columns.first() == Some(&0)) {
        return false;
    }
    for (body, columns) in bodies.iter_mut().zip(rows) {
        for (entry, column) in std::mem::take(&mut body.cells).into_iter().flatten().zip(columns) {
            body.cells.resize_with(column, || None);
            body.cells.push(Some(entry));
        }
    }
    true
}

fn name_end(body: &Body) -> usize {
    body.row.location.column + body.row.name.chars().count()
}

/// Returns the widest gap between two entries that does not suggest a hole.
fn max_ordinary_gap(bodies: &[Body]) -> usize {
    // Narrow entries may be padded to line up with the widest entry.
    let widths = || bodies.iter().flat_map(|body| body.entries().map(|entry| extent(body, entry).len()));
    let padding = widths().max().unwrap_or(0) - widths().min().unwrap_or(0);
    let min_gap = bodies.iter().flat_map(gaps).map(|(gap, _)| gap).min().unwrap_or(0);
    let padded_gap = min_gap + padding;

    // One extra space is a typing error, unless several rows have it.
    let is_uneven =
        |body: &&Body| gaps(body).any(|(gap, _)| gap == min_gap) && gaps(body).any(|(gap, _)| gap > padded_gap);
    let uneven_rows = bodies.iter().filter(is_uneven).count();
    if uneven_rows > 1 { padded_gap } else { padded_gap + 1 }
}

/// Asks the user to confirm a gap that has room for another entry.
pub(crate) fn check_gaps(bodies: &[Body], context: &mut Context) {
    let max_gap = max_ordinary_gap(bodies);
    for body in bodies {
        if let Some((_, entry)) = gaps(body).find(|(gap, _)| *gap > max_gap) {
            let before = body.entries().take_while(|other| other.span != entry.span);
            let first_case = Vec::from_iter(before.map(|other| to_text(&body.tokens[other.span.clone()]))).join(" ");
            let message = format!(
                "This gap could be a hole or begin another case; type “_” for a hole, or one case at a time, as in \
                 “{}: {first_case}”.",
                body.row.name
            );
            context.confirm(entry.location, message, ONE_LOG);
        }
        if let Some(Some(entry)) = body.cells.first()
            && bodies.iter().any(|other| is_indented(body, other))
        {
            let message = "This row could begin at a later index; type its earlier entries, or “_” for each hole.";
            context.confirm(entry.location, message, ONE_LOG);
        }
    }
}

/// Returns the width of the gap before each entry, where that gap has only spaces and brackets.
fn gaps<'a>(body: &'a Body) -> impl Iterator<Item = (usize, &'a RawEntry)> {
    let is_bracket = |token: &Token| token.is_symbol(OPENERS) || token.is_symbol(CLOSERS);
    let adjacent = body.cells.windows(2).filter_map(|pair| pair[0].as_ref().zip(pair[1].as_ref()));
    let unseparated = adjacent.filter(move |(left, right)| body.between(left, right).iter().all(is_bracket));
    unseparated.map(|(left, right)| (extent(body, right).start.saturating_sub(extent(body, left).end), right))
}

/// Returns whether a row has only spaces below the first entry of another row, and begins below a later one.
fn is_indented(body: &Body, other: &Body) -> bool {
    let Some(token) = body.tokens.first() else { return false };
    let Some(entry) = body.entries().next() else { return false };
    let Some((first, second)) = other.neighbours().next() else { return false };
    let blank = token.location.column.saturating_sub(token.spaces_before)..token.location.column;
    let is_blank_below_first = blank.start < extent(other, first).start && blank.end >= extent(other, first).end;
    let starts_below_later = extent(body, entry).start >= extent(other, second).start;
    let has_name = token.location != body.row.location;
    has_name && is_blank_below_first && starts_below_later
}
