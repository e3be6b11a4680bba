//! Parses the rows of a user's text as Raft logs, such as `S1 (leader): 1 1 2`. *Notes* give a node's role, current
//! term or crash; a *remark* is free text, which is ignored.
//!
//! ```text
//! log   = notes [ "log" [ ":" ] ] ( "?" | cells | "[" cells "]" ) notes [ "(" remark ")" ]
//! cells = [ cell { separator cell } ]                  with one separator throughout; see `spacing`
//! cell  = entry | "[" entry "]" | hole
//! hole  = "_" | "-" | "none" | "[" "]" | an empty cell of a table
//! ```
//!
//! Guesses go through the [`Context`]: `assume` tells the user, `confirm` also needs the user's approval, and `choose`
//! offers two readings. The text is parsed once per reading, and `choose` returns `true` for the first.

use super::cluster::{Cluster, UNNAMED_CRASH};
use super::context::Context;
use super::entries::{RawEntry, Style};
use super::header::Indexes;
use super::log_body::{Body, parse_term};
use super::mistake::Result;
use super::notes::Notes;
use super::rows::Row;
use super::tokens::{
    CLOSERS, OPENERS, SEPARATORS, Token, TokenKind, count_numbers, quote, skip_while, split_bracketed,
};
use super::words::Meaning;
use super::{indexes, prose, spacing};
use crate::position::{Entry, Leader, Logs, MAX_ENTRIES, MAX_TERMS, Server, Term};
use consensus_simulation::sorting::CompactSort;
use std::collections::BTreeSet;

const TERM_OR_ENTRY: &str = "This could be the node’s term or an entry.";

/// Parses all rows, and records its assumptions in `context`.
pub(super) fn read(cluster: &Cluster, context: &mut Context) -> Result<Logs> {
    // Split each row into cells. `style` is the notation that the entries of all rows share.
    let rows = without_remarks(cluster, context);
    let style = Style::of(&rows);
    let mut bodies = rows.iter().map(|row| body(row, style)).collect::<Result<Vec<_>>>()?;
    // Take out the nodes' current terms first, so that the later steps see only entries.
    find_current_terms(&mut bodies, context)?;
    check_spelled_terms(cluster, &bodies, context);
    for body in &bodies {
        spacing::check_separators(body, indexes::max_length(&bodies), context)?;
        check_detached_commands(body, context);
    }
    // Decide the index of each entry, from the header above it or from the spacing.
    let header = cluster.indexes.as_ref();
    if !header.is_some_and(|header| spacing::align(&mut bodies, header)) {
        spacing::check_gaps(&bodies, context);
    }
    // Decide what the numbers mean: `112` may be three entries, and `(3, 1)` may include an index.
    separate_digits(&mut bodies, context);
    indexes::check_commands(&bodies, context);
    indexes::resolve_pairs(&mut bodies, header.map_or(1, |header| header.first), context)?;
    for body in &bodies {
        check_cells(body, header, context);
    }
    if let Some(header) = header {
        indexes::fill_earlier(&mut bodies, header, context)?;
    }
    assemble(cluster, bodies)
}

/// Validates the parsed rows, and applies the notes from rows and statements.
fn assemble(cluster: &Cluster, bodies: Vec<Body>) -> Result<Logs> {
    let mut logs = Logs::default();
    let mut terms = BTreeSet::new();
    let mut notes = Vec::new();
    for (index, (row, body)) in cluster.rows.iter().zip(bodies).enumerate() {
        logs.nodes.push(Server { name: row.name.clone(), log: log(&body, &mut terms)?, term: None, down: false });
        let mut row_notes = row.notes.clone();
        row_notes.add(body.notes)?;
        notes.push((Some(index), row_notes));
    }
    notes.extend(cluster.statements.iter().cloned());
    // A statement about "the leader" can come before the one that names it.
    notes.compact_sort_by_key(|(row, _)| row.is_none());
    for (row, notes) in &notes {
        apply_notes(&mut logs, *row, notes)?;
    }
    Ok(logs)
}

/// Records how holes are interpreted, and asks the user to confirm a leading dash or a cell beyond the header.
fn check_cells(body: &Body, header: Option<&Indexes>, context: &mut Context) {
    if body.cells.iter().any(Option::is_none) && !body.tokens.iter().any(|token| token.is_symbol("_")) {
        context.assume(format!("An empty cell in the row of {} is read as a hole.", body.row.name));
    }
    if let ([None, ..], [dash, ..]) = (&body.cells[..], body.tokens)
        && dash.is_symbol("-")
    {
        context.confirm(dash.location, "This dash could be a bullet or a hole.", "A leading dash is read as a hole.");
    }
    if let Some(Some(extra)) = header.and_then(|header| body.cells.get(header.numbers.len())) {
        context.confirm(
            extra.location,
            "The header has no index for this cell.",
            "Cells beyond the header are entries too.",
        );
    }
}

/// Returns the rows without the remarks in parentheses at their ends.
pub(crate) fn without_remarks(cluster: &Cluster, context: &mut Context) -> Vec<Row> {
    let mut rows = cluster.rows.clone();
    let has_commands = cluster.bodies().any(has_command_in_parentheses);
    for row in &mut rows {
        let Some((before, remark)) = prose::final_parentheses(&row.body) else { continue };
        let may_be_command =
            remark[0].is_identifier() && before.last().is_some_and(|last| last.kind != TokenKind::Symbol);
        if may_describe_state(remark) || (may_be_command && has_commands) {
            continue;
        }
        let ignored = prose::ignored(remark);
        let message = "This could be a remark or the entry’s command.";
        let as_command = format!("{} is read as a command.", quote(remark));
        let is_ambiguous = may_be_command && (remark.len() == 1 || before.len() == 1);
        if !is_ambiguous || context.choose(remark[0].location, message, [&ignored, &as_command]) {
            context.assume(ignored);
            row.body.truncate(before.len());
        }
    }
    rows
}

/// Returns whether a row has an entry such as `1 (x)` before its final parentheses.
fn has_command_in_parentheses(body: &[Token]) -> bool {
    let entries = prose::before_final_parentheses(body);
    entries
        .windows(3)
        .any(|tokens| tokens[0].kind != TokenKind::Symbol && tokens[1].is_symbol("(") && tokens[2].is_identifier())
}

/// Returns whether text in parentheses may be a note or an entry, so that it must not be ignored.
fn may_describe_state(remark: &[Token]) -> bool {
    let is_note = Notes::default().take_all(remark).is_empty() || remark.iter().all(Token::is_placeholder);
    let is_entry = remark.iter().any(|token| token.is_symbol("←="))
        || matches!(remark, [.., comma, term] if comma.is_symbol(",") && term.is_number());
    is_note || is_entry || prose::may_state_fact(remark)
}

/// Parses a row's tokens into entries, holes and notes.
fn body(row: &Row, style: Style) -> Result<Body<'_>> {
    let tokens = style.body(row);
    let unknown = row.is_implied.then_some(row.location);
    let mut body = Body { row, tokens, cells: Vec::new(), unknown, notes: Notes::default() };
    // If spaces separate the entries, tabs are only alignment and do not create empty cells.
    let is_aligned = tokens.windows(2).any(|pair| pair[0].is_number() && pair[1].is_number());
    let mut is_cell_empty = true;
    let mut rest = tokens;
    while let [first, after @ ..] = rest {
        if first.is_symbol(SEPARATORS) && is_cell_empty && !(is_aligned && first.is_symbol("\t")) {
            body.cells.push(None);
        }
        is_cell_empty = first.is_symbol(SEPARATORS);
        rest = if is_cell_empty { after } else { take_item(&mut body, rest, style)? };
    }
    body.remove_final_holes();
    Ok(body)
}

/// Consumes one entry, note, hole or punctuation mark, adds it to `body`, and returns the remaining tokens.
fn take_item<'a>(body: &mut Body, tokens: &'a [Token], style: Style) -> Result<&'a [Token]> {
    let length = body.tokens.len();
    let span = |rest: &[Token]| length - tokens.len()..length - rest.len();

    // Brackets that are empty (a hole) or hold only notes, such as `(leader)`.
    let mut notes = Notes::default();
    if let Some((inner, rest)) = split_bracketed(tokens)
        && notes.take_all(inner).is_empty()
    {
        if inner.is_empty() {
            body.cells.push(None);
        } else if notes.leader.is_none()
            && inner[0].meaning == Meaning::Term
            && let Some(term) = notes.term.take()
        {
            // `(term 1) (term 2)` are entries.
            body.cells.push(Some(RawEntry { span: span(rest), ..RawEntry::with_term_keyword(&term) }));
        }
        body.notes.add(notes)?;
        return Ok(rest);
    }
    if let Some((entry, rest)) = style.entry(tokens)? {
        body.cells.push(Some(RawEntry { span: span(rest), ..entry }));
        return Ok(rest);
    }
    if let Some((notes, rest)) = leading_notes(tokens) {
        body.notes.add(notes)?;
        return Ok(rest);
    }
    take_token(body, tokens)
}

/// Consumes a token that starts neither an entry nor a note: a hole, a `?`, punctuation or a filler word.
fn take_token<'a>(body: &mut Body, tokens: &'a [Token]) -> Result<&'a [Token]> {
    const EXPECTED: &str = "an entry’s term, such as 2";
    let [first, after @ ..] = tokens else { return Ok(tokens) };
    let has_entries = body.entries().any(|entry| !entry.has_term_keyword);
    if starts_partial_list(tokens, has_entries) {
        return first.location.fail("Brackets can hold a whole log, or one entry such as “(2, x)”.");
    }
    let touches_number = after.first().is_some_and(|next| !next.after_space && next.is_number());
    if first.is_symbol("-.") && touches_number {
        // Allow the separator in `1-2`, but not a number such as `-2` or `.5`.
        let is_separator = has_entries && !first.after_space;
        if !is_separator {
            return first.unexpected(EXPECTED);
        }
    } else if first.is_placeholder() {
        body.cells.push(None);
    } else if first.is_unknown() {
        body.unknown = Some(first.location);
    } else if !is_ignorable(first, has_entries) {
        return first.unexpected(EXPECTED);
    }
    Ok(after)
}

/// Returns whether a token adds nothing to the log. `spacing` checks such tokens if they are between two entries.
fn is_ignorable(token: &Token, follows_entry: bool) -> bool {
    let is_punctuation = [OPENERS, CLOSERS, ":=→."].iter().any(|symbols| token.is_symbol(symbols));
    let is_filler = token.meaning == Meaning::Filler && !token.is_word("last latest highest min max total was");
    let is_log_label = token.meaning == Meaning::Log && !follows_entry;
    is_punctuation || is_filler || is_log_label
}

/// Parses notes such as `in term 3` or `← leader`, and returns them with the tokens after them.
fn leading_notes(tokens: &[Token]) -> Option<(Notes, &[Token])> {
    let (first, after) = tokens.split_first()?;
    let begins_note = first.is_symbol("←") || first.is_word("current in") || Notes::default().take(tokens).is_some();
    if !begins_note {
        return None;
    }
    let mut notes = Notes::default();
    let phrase = if first.is_symbol("←") { skip_while(after, |token| token.is_symbol("-")) } else { tokens };
    let rest = notes.take_all(phrase);
    (rest.len() < phrase.len()).then_some((notes, rest))
}

/// Returns whether the tokens start with a bracketed list of numbers that is not the whole log, as in `[1 1] 2`.
fn starts_partial_list(tokens: &[Token], follows_entry: bool) -> bool {
    let Some((inner, rest)) = split_bracketed(tokens) else { return false };
    let is_flat_list = count_numbers(inner) > 1 && !inner.iter().any(|token| token.is_symbol(OPENERS));
    let next = skip_while(rest, |token| token.is_symbol(SEPARATORS) || token.is_symbol(OPENERS)).first();
    is_flat_list && (follows_entry || next.is_some_and(Token::is_number))
}

/// Asks the user to confirm `S1 (term 2)` if other entries are also written as `term 2`.
fn check_spelled_terms(cluster: &Cluster, bodies: &[Body], context: &mut Context) {
    let statements = cluster.statements.iter().filter(|(row, _)| row.is_some_and(|row| cluster.rows[row].is_implied));
    let notes = cluster.rows.iter().map(|row| &row.notes).chain(statements.map(|(_, notes)| notes));
    if let Some(term) = notes.filter(|notes| notes.leader.is_none()).find_map(|notes| notes.term.as_ref())
        && bodies.iter().flat_map(Body::entries).any(|entry| entry.has_term_keyword)
    {
        context.confirm(term.location, TERM_OR_ENTRY, "The term next to a name is read as the node’s current term.");
    }
}

/// Asks the user to confirm a word after an entry, unless every entry of the row has a command.
fn check_detached_commands(body: &Body, context: &mut Context) {
    if let Some(entry) = body.entries().find(|entry| entry.has_detached_command)
        && body.entries().any(|entry| entry.command.is_none())
    {
        let message = "The text after this entry could be a command, a remark or the start of another case; type one \
                       case at a time.";
        context.confirm(entry.location, message, "Text after a term is read as a command.");
    }
}

/// Takes each digit as an entry if all logs are written without spaces, as in `1122`.
fn separate_digits(bodies: &mut [Body], context: &mut Context) {
    let is_digit_string = |body: &Body| match &body.cells[..] {
        [Some(only)] => {
            only.span.len() == 1 && !only.first_has_term_label && only.second.is_none() && !only.term.contains('0')
        }
        others => others.is_empty(),
    };
    let Some(longest) = bodies.iter().flat_map(Body::entries).max_by_key(|entry| entry.term.len()) else { return };
    if longest.term.len() == 1 || !bodies.iter().all(is_digit_string) {
        return;
    }
    let options = ["Each digit is read as one entry.", "Each number is read as one entry."];
    let can_be_term = parse_term(&longest.term, 1, longest.location).is_ok();
    if can_be_term && !context.choose(longest.location, "These digits could be one term or two.", options) {
        return;
    }
    context.assume(options[0]);
    for body in bodies {
        let Some(Some(digits)) = body.cells.pop() else { continue };
        body.cells = digits.term.chars().map(|digit| Some(RawEntry::of(&digit.to_string(), digits.location))).collect();
    }
}

/// Takes a lone `term 4` beside a log as the node's current term.
fn find_current_terms(bodies: &mut [Body], context: &mut Context) -> Result<()> {
    let count_term_keywords = |body: &Body| body.entries().filter(|entry| entry.has_term_keyword).count();
    if bodies.iter().all(|body| count_term_keywords(body) <= 1) {
        return bodies.iter_mut().try_for_each(|body| extract_current_term(body, context));
    }

    // Some row repeats "term", so the word marks entries.
    let mut entries = bodies.iter().filter(|body| count_term_keywords(body) > 0).flat_map(Body::entries);
    match entries.find(|entry| !entry.has_term_keyword && entry.command.is_none()) {
        Some(entry) => {
            entry.location.fail("Write “term” before every entry of this row, or only before the node’s current term.")
        }
        None => Ok(()),
    }
}

/// Moves `term 4` from the entries of a row to its notes.
fn extract_current_term(body: &mut Body, context: &mut Context) -> Result<()> {
    let offset = body.cells.iter().position(|cell| cell.as_ref().is_some_and(|entry| entry.has_term_keyword));
    let Some(offset) = offset else { return Ok(()) };
    let Some(entry) = body.cells.remove(offset) else { return Ok(()) };
    let before = &body.tokens[..entry.span.start];
    let after = &body.tokens[entry.span.end..];
    body.remove_final_holes();

    let marks_log = |token: &Token| token.is_symbol("[") || token.meaning == Meaning::Log;
    let shows_log =
        before.iter().chain(after).any(|token| marks_log(token) || token.is_placeholder() || token.is_unknown());
    if body.cells.is_empty() && !shows_log {
        let term = entry.term;
        return entry
            .location
            .fail(format!("Type “{term}” alone for an entry, or “currentTerm {term}” for the node’s term."));
    }

    // In `term 1 1 2`, the word could title the whole list.
    let options =
        ["The number after “term” is read as the node’s current term.", "The number after “term” is read as an entry."];
    let begins_list = body.tokens[entry.span.start].kind == TokenKind::Word
        && skip_while(after, |token| token.is_symbol(SEPARATORS)).first().is_some_and(Token::is_number);
    if begins_list && !context.choose(entry.location, TERM_OR_ENTRY, options) {
        let unlabelled = RawEntry { first_has_term_label: false, second_has_term_label: false, ..entry };
        body.cells.insert(offset.min(body.cells.len()), Some(unlabelled));
        return Ok(());
    }
    context.assume(options[0]);
    let term = Token { kind: TokenKind::Number, text: entry.term, ..Token::symbol(' ', entry.location) };
    body.notes.add(Notes { term: Some(term), ..Notes::default() })
}

/// Returns the log of a row, and adds its terms to those of the earlier rows.
fn log(body: &Body, terms: &mut BTreeSet<Term>) -> Result<Option<Vec<Option<Entry>>>> {
    match body.unknown {
        Some(location) if !body.cells.is_empty() => {
            return location.fail("Only a whole log can be unknown; type “_” for a hole, or “?” alone.");
        }
        Some(_) => return Ok(None),
        None => {}
    }
    let entry = |(offset, cell): (usize, &Option<RawEntry>)| {
        let Some(RawEntry { location, term, command, .. }) = cell else { return Ok(None) };
        let term = parse_term(term, 1, *location)?;
        terms.insert(term);
        if offset >= MAX_ENTRIES {
            return location.fail(format!("A log can have up to {MAX_ENTRIES} entries."));
        } else if terms.len() > MAX_TERMS {
            return location.fail(format!("The logs can have up to {MAX_TERMS} different terms."));
        }
        Ok(Some(Entry { term, command: command.clone() }))
    };
    body.cells.iter().enumerate().map(entry).collect::<Result<_>>().map(Some)
}

/// Applies notes to the node in `row`. Without a row, they refer to the leader or the whole cluster.
fn apply_notes(logs: &mut Logs, mut row: Option<usize>, notes: &Notes) -> Result<()> {
    if let Some(location) = notes.leader {
        let Some(node) = row.or(logs.leader.map(|leader| leader.node)) else {
            return location.fail("Name the leader, as in “leader n0 in term 4”.");
        };
        let leader = logs.leader.get_or_insert(Leader { node, term: None });
        if leader.node != node {
            let name = &logs.nodes[leader.node].name;
            return location.fail(format!("{name} is already the leader; name only the leader of the latest term."));
        }
        row = Some(node);
    }
    match (row, notes.down) {
        (Some(row), Some(_)) => logs.nodes[row].down = true,
        (None, Some(location)) => return location.fail(UNNAMED_CRASH),
        (_, None) => {}
    }
    let Some(token) = &notes.term else { return Ok(()) };
    // A node can be in term 0, but the first term with a leader is 1.
    let (known, min) = match (&mut logs.leader, row) {
        (Some(leader), _) if notes.leader.is_some() => (&mut leader.term, 1),
        (_, Some(row)) => (&mut logs.nodes[row].term, 0),
        (_, None) => (&mut logs.latest_term, 0),
    };
    let term = parse_term(&token.text, min, token.location)?;
    match known.replace(term) {
        Some(other) if other != term => token.location.fail(format!("This term is already given as {other}.")),
        _ => Ok(()),
    }
}
