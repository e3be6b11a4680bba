//! Decides which numbers in a user's Raft logs are indexes, terms or commands. For example, `(3, 1)` can mean index 3
//! and term 1, or the reverse. A number that counts up with the entries is taken as the index.
//!
//! So `(1, 1) (2, 1) (3, 2)` has the terms 1, 1, 2. If neither number counts up, as in `(1, 7) (1, 4)`, they are a term
//! and a command. A [`Body`] is one node's parsed log. Until this step, each entry holds its first number in `term`,
//! whatever that number means.
//!
//! Guesses go through the [`Context`]: `assume` tells the user, `confirm` also needs the user's approval, and `choose`
//! offers two readings. The text is parsed once per reading, and `choose` returns `true` for the first.

use super::context::Context;
use super::entries::RawEntry;
use super::header::Indexes;
use super::log_body::{Body, parse_term};
use super::mistake::Result;
use super::tokens::{OPENERS, Token, check_length, quote};
use crate::position::MAX_ENTRIES;

/// What the two numbers of an entry are.
#[derive(Clone, Copy)]
enum PairFormat {
    IndexTerm,
    TermIndex,
    TermCommand,
    CommandTerm,
}

impl PairFormat {
    /// Returns the assumption that entries like `example` have this format.
    fn describe(self, example: &[Token]) -> String {
        let parts = match self {
            PairFormat::IndexTerm => "an index and a term",
            PairFormat::TermIndex => "a term and an index",
            PairFormat::TermCommand => "a term and a command",
            PairFormat::CommandTerm => "a command and a term",
        };
        format!("Entries such as {} are read as {parts}.", quote(example))
    }
}

/// Resolves entries with two numbers, in the same way in all rows. `first_index` is the index of the first column.
pub(crate) fn resolve_pairs(bodies: &mut [Body], first_index: usize, context: &mut Context) -> Result<()> {
    let Some(pair) = infer_pair_format(bodies, first_index, context)? else { return Ok(()) };
    for entry in bodies.iter_mut().flat_map(|body| body.cells.iter_mut().flatten()) {
        let Some(second) = entry.second.take() else { continue };
        match pair {
            PairFormat::IndexTerm => entry.term = second,
            PairFormat::TermIndex if !entry.second_has_term_label => {}
            PairFormat::TermCommand if entry.second_may_be_command && !entry.second_has_term_label => {
                entry.command = Some(check_length(second, "A command", entry.location)?);
            }
            PairFormat::CommandTerm if entry.second_may_be_command && !entry.first_has_term_label => {
                let command = std::mem::replace(&mut entry.term, second);
                entry.command = Some(check_length(command, "A command", entry.location)?);
            }
            _ => {
                return entry
                    .location
                    .fail("One of these numbers must be the term, and the other the index, from 1 and without gaps.");
            }
        }
    }
    Ok(())
}

/// Infers what the two numbers of an entry mean, or returns `None` if no entry has two.
fn infer_pair_format(bodies: &[Body], first_index: usize, context: &mut Context) -> Result<Option<PairFormat>> {
    let Some((body, sample)) = sample(bodies, |entry| entry.second.is_some()) else { return Ok(None) };
    let tokens = &body.tokens[sample.span.clone()];
    if max_length(bodies) == 1 && sample.second_may_be_command && !sample.has_term_label() {
        return sample.location.fail("These numbers could be one entry or two, so type only the terms, as in “1 2”.");
    }

    let has_only_pairs = bodies.iter().flat_map(Body::entries).all(|entry| entry.second.is_some());
    let pair = if has_only_pairs && !sample.first_has_term_label && matches_indexes(bodies, first_index, first_number) {
        choose_index_or_term(bodies, sample, tokens, context)
    } else if has_only_pairs && may_end_with_term(bodies, sample, tokens, context) {
        PairFormat::CommandTerm
    } else if has_only_pairs && matches_indexes(bodies, first_index, second_number) {
        PairFormat::TermIndex
    } else {
        let first_rises =
            !sample.has_term_label() && neighbours(bodies, first_number).all(|(left, right)| left < right);
        let second_counts_up =
            neighbours(bodies, second_number).all(|(left, right)| right.checked_sub(left) == Some(1));
        if first_rises || second_counts_up {
            let message = "One of these numbers could be an index, but neither counts the entries from 1.";
            context.confirm(sample.location, message, PairFormat::TermCommand.describe(tokens));
        }
        PairFormat::TermCommand
    };
    context.assume(pair.describe(tokens));
    Ok(Some(pair))
}

/// Chooses the format of entries whose first numbers equal their indexes. `tokens` is the text of `sample`.
fn choose_index_or_term(bodies: &[Body], sample: &RawEntry, tokens: &[Token], context: &mut Context) -> PairFormat {
    if !sample.second_may_be_command || sample.has_term_label() || ends_with_term(bodies, tokens) {
        return PairFormat::IndexTerm;
    }

    let as_index = PairFormat::IndexTerm.describe(tokens);
    let as_term = PairFormat::TermCommand.describe(tokens);
    if context.choose(sample.location, INDEX_OR_TERM, [&as_index, &as_term]) {
        PairFormat::IndexTerm
    } else {
        PairFormat::TermCommand
    }
}

/// Returns whether the second numbers behave so much like terms that they are not commands. `sample` is one entry.
fn ends_with_term(bodies: &[Body], sample: &[Token]) -> bool {
    let never_falls = never_falls(bodies, second_number);
    let repeats = neighbours(bodies, second_number).any(|(left, right)| left == right);
    let starts_at_one = bodies.iter().any(|body| body.entries().next().and_then(second_number) == Some(1));
    if max_length(bodies) > 2 && never_falls && (repeats || starts_at_one) {
        return true;
    }
    // `1:2` is the standard notation of a term and a command, so it needs more evidence than `(1, 2)`.
    let numbers_agree = bodies.iter().flat_map(Body::entries).all(|entry| first_number(entry) == second_number(entry));
    sample[0].is_symbol(OPENERS) && (numbers_agree || (repeats && (never_falls || starts_at_one)))
}

/// Offers to read entries such as `(7, 1) (4, 2)`, whose first numbers fall, with the term last. Returns whether this
/// pass does so.
fn may_end_with_term(bodies: &[Body], sample: &RawEntry, tokens: &[Token], context: &mut Context) -> bool {
    let is_unlabelled = sample.second_may_be_command && !sample.has_term_label() && tokens[0].is_symbol(OPENERS);
    if !is_unlabelled || never_falls(bodies, first_number) || !never_falls(bodies, second_number) {
        return false;
    }
    let options = ["The first number of an entry is read as its term.", "The second number is read as the term."];
    !context.choose(sample.location, "Either of these numbers could be the entry’s term.", options)
}

fn never_falls(bodies: &[Body], field: Field) -> bool {
    neighbours(bodies, field).all(|(left, right)| left <= right)
}

const INDEX_OR_TERM: &str = "This number could be the entry’s index or its term.";

/// Records how entries with a command are interpreted. Asks the user to confirm if their terms could be indexes, as in
/// `1:x 2:y 3:z`.
pub(crate) fn check_commands(bodies: &[Body], context: &mut Context) {
    let Some((body, entry)) = sample(bodies, |entry| entry.command.is_some() && entry.second.is_none()) else { return };
    let written = quote(&body.tokens[entry.span.clone()]);
    let assumption = format!("{written} is read as an entry of term {} with a command.", entry.term);
    let first_index = body.entries().next().and_then(first_number).unwrap_or(1);
    let starts_with_word = body.tokens[entry.span.start].is_identifier();
    if bodies.iter().any(has_mismatched_index) {
        context.confirm(entry.location, "These entries could have indexes that do not count from 1.", assumption);
    } else if !starts_with_word && terms_could_be_indexes(bodies, first_index) {
        context.confirm(entry.location, INDEX_OR_TERM, assumption);
    } else {
        context.assume(assumption);
    }
}

/// Returns whether a command such as `i5` or `index=5` disagrees with its entry's actual index.
fn has_mismatched_index(body: &Body) -> bool {
    body.cells
        .iter()
        .zip(1_usize..)
        .any(|(cell, index)| cell.as_ref().and_then(index_in_command).is_some_and(|written| written != index))
}

fn index_in_command(entry: &RawEntry) -> Option<usize> {
    let after_initial = entry.command.as_ref()?.strip_prefix(['i', 'I'])?;
    // Skip the rest of "index" or "idx", and any punctuation.
    after_initial.trim_start_matches(['n', 'd', 'e', 'x', '=', ':', ' ']).parse().ok()
}

/// Returns whether every entry has a command, and an unlabelled number that counts up from `first_index`.
fn terms_could_be_indexes(bodies: &[Body], first_index: usize) -> bool {
    let entries = || bodies.iter().flat_map(Body::entries);
    let are_unlabelled = entries().all(|entry| entry.command.is_some() && !entry.first_has_term_label);
    // Two consecutive terms are common. They raise doubt only if the real terms could be in the commands.
    let commands_may_hold_terms = entries().filter_map(|entry| entry.command.as_deref()).all(may_hold_term);
    let min_length = if commands_may_hold_terms { 2 } else { 3 };
    are_unlabelled && max_length(bodies) >= min_length && matches_indexes(bodies, first_index, first_number)
}

/// Returns whether a number in a command could be a term, as in `x3` or `t=3`, but not in `x=3`.
fn may_hold_term(command: &str) -> bool {
    let assigns_other_variable = command.contains(['←', '=']) && !command.starts_with(['t', 'T']);
    command.contains(char::is_numeric) && !assigns_other_variable
}

/// Picks an example to quote: the last entry that satisfies `predicate`, in the first row that has one.
fn sample<'a>(bodies: &'a [Body], predicate: fn(&RawEntry) -> bool) -> Option<(&'a Body<'a>, &'a RawEntry)> {
    bodies.iter().find_map(|body| Some((body, body.entries().filter(|entry| predicate(entry)).last()?)))
}

pub(crate) fn max_length(bodies: &[Body]) -> usize {
    bodies.iter().map(|body| body.cells.len()).max().unwrap_or(0)
}

/// Selects one of the numbers of an entry.
type Field = fn(&RawEntry) -> Option<usize>;

fn first_number(entry: &RawEntry) -> Option<usize> {
    entry.term.parse().ok()
}

fn second_number(entry: &RawEntry) -> Option<usize> {
    entry.second.as_ref()?.parse().ok()
}

/// Returns whether a field equals the index in every entry.
fn matches_indexes(bodies: &[Body], first_index: usize, field: Field) -> bool {
    let mut cells = bodies.iter().flat_map(|body| body.cells.iter().enumerate());
    cells.all(|(offset, cell)| cell.as_ref().is_none_or(|entry| field(entry) == first_index.checked_add(offset)))
}

/// Returns the values of a field in all pairs of successive entries.
fn neighbours(bodies: &[Body], field: Field) -> impl Iterator<Item = (usize, usize)> {
    bodies.iter().flat_map(Body::neighbours).filter_map(move |(left, right)| field(left).zip(field(right)))
}

/// Fills the indexes before a table's first column with the lowest term of that column.
pub(crate) fn fill_earlier(bodies: &mut [Body], indexes: &Indexes, context: &mut Context) -> Result<()> {
    let missing = indexes.first - 1;
    let location = indexes.numbers[0].location;
    if missing == 0 {
        return Ok(());
    } else if bodies.iter().any(|body| missing + body.cells.len() > MAX_ENTRIES) {
        return location.fail(format!("A log can have up to {MAX_ENTRIES} entries, so number these columns from 1."));
    }
    let firsts = bodies.iter().filter_map(|body| body.cells.first()?.as_ref());
    let terms = firsts.map(|entry| parse_term(&entry.term, 1, entry.location)).collect::<Result<Vec<_>>>()?;
    let Some(lowest) = terms.into_iter().min() else {
        return location.fail("No log has an entry at this index, so begin the header at the first entry.");
    };
    context.assume(format!("Every log is filled with entries of term {lowest} before index {}.", indexes.first));
    for body in bodies.iter_mut().filter(|body| body.unknown.is_none()) {
        body.cells.splice(0..0, (0..missing).map(|_| Some(RawEntry::of(&lowest.to_string(), location))));
    }
    Ok(())
}
