//! The parser stage that classifies the lines of a user's text. It skips titles and questions, extracts table headers,
//! and splits the rest into *rows* (a node's state, as in `S1: 1 1 2`) and *statements* (as in `S1 is down`).

use super::context::Context;
use super::header::{self, Columns, Indexes};
use super::mistake::{Location, Result};
use super::names::{self, Family, Name};
use super::notes::{self, Notes, Statement};
use super::rows::{Head, Item, Row, has_rows, head, is_verb};
use super::tokens::{OPENERS, SEPARATORS, Token, skip_while, split, split_bracketed, top_level_offsets, trim};
use super::words::{self, Meaning};
use super::{outliers, prose};
use crate::position::Kind;

/// The rows and statements of a text, with the information from its other lines.
pub struct Layout {
    /// The protocol that the text's title names, if any.
    pub kind: Option<Kind>,
    pub indexes: Option<Indexes>,
    pub items: Vec<Item>,
    /// The cluster sizes in skipped questions.
    pub mentioned_sizes: Vec<(usize, Location)>,
}

/// The lines of a text, sorted by their purpose.
#[derive(Default)]
struct Sections<'a> {
    kind: Option<Kind>,
    columns: Option<Columns>,
    mentioned_sizes: Vec<(usize, Location)>,
    indexes: Option<Indexes>,
    /// The lines with rows or statements.
    content: Vec<&'a [Token]>,
}

pub fn read(lines: &[Vec<Token>], context: &mut Context) -> Result<Layout> {
    let lines = lines.iter().map(|line| prose::without_arrow_remark(line, context));
    let lines: Vec<Vec<Token>> = lines.map(|line| names::range(line).unwrap_or_else(|| line.to_vec())).collect();
    let Sections { kind, columns, indexes, mentioned_sizes, mut content } = sections(&lines, context)?;
    outliers::check_settings(&content)?;
    outliers::remove_stray_lines(&mut content, context);
    outliers::check_first_column(&content, context);
    if columns.is_none() {
        outliers::check_dashes(&content, context);
    }
    outliers::check_tense(&content, context);
    let is_only_line = content.iter().filter(|line| has_rows(line)).count() == 1 && indexes.is_none();
    let mut items = Vec::new();
    for line in content {
        if let Some(row) = continued_row(&mut items, line) {
            context.assume(format!("Line {} continues the row of {}.", line[0].location.line, row.name));
            row.body.extend(line.iter().cloned());
            continue;
        }
        let is_whole = !has_rows(line) || columns.is_some();
        let parts = if is_whole { vec![line.to_vec()] } else { split_rows(line, is_only_line) };
        for part in parts {
            if let Some(statements) = notes::statements(&part) {
                items.extend(statements.into_iter().map(Item::Statement));
                continue;
            }
            for tokens in expand_shared_row(part) {
                items.push(Item::Row(row(&tokens, line[0].location, columns.as_ref(), context)?));
            }
        }
    }
    outliers::check_inline_names(&items, context);
    outliers::note_empty_rows(&items, context);
    Ok(Layout { kind, indexes, items, mentioned_sizes })
}

/// Separates titles, questions and headers from the lines that describe the cluster.
fn sections<'a>(lines: &'a [Vec<Token>], context: &mut Context) -> Result<Sections<'a>> {
    let mut heads = lines.iter().filter_map(|line| head(trim(line)));
    let has_word_names = heads.any(|head| {
        head.family() == Family::Word && head.has_state() && !head.body.iter().any(|token| token.is_symbol("?"))
    });
    let mut sections = Sections::default();
    for (offset, line) in lines.iter().enumerate().filter(|(_, line)| !header::is_table_border(line)) {
        let below = &lines[offset + 1..];
        let location = line[0].location;
        let is_first = !sections.content.iter().any(|line| has_rows(line));
        if is_first {
            if let Some(columns) = Columns::of(line) {
                context.assume(format!("Line {} is read as the titles of the columns.", location.line));
                sections.columns = Some(columns);
                continue;
            }
            header::check_not_transposed(line)?;
        }
        let mut rest = prose::after_title(line);
        let is_heading = is_first && (prose::is_heading(rest) || is_question_label(rest, below));
        if is_heading && below.first().is_some_and(|next| may_title_columns(trim(rest), next)) {
            context.confirm(location, "These words could be the titles of unknown columns.", prose::ignored(line));
        }
        let mut is_question = prose::is_question(rest);
        if is_question
            && has_word_names
            && let [word, _] = trim(rest)
        {
            let options = [&*prose::ignored(rest), &*format!("“{}” is read as a node.", word.text)];
            is_question = context.choose(location, "This could be a question or an unknown node.", options);
        }
        if is_heading || is_question {
            rest = &[];
        }
        let skipped = &line[..line.len() - rest.len()];
        prose::ignore(skipped, context)?;
        sections.mentioned_sizes.extend(prose::find_size(skipped));
        sections.kind = sections.kind.or_else(|| skipped.iter().find_map(|token| words::kind_named(&token.key)));
        let next_token = rest.first().or(below.first().map(|next| &next[0]));
        if !is_first && !skipped.is_empty() && next_token.is_some_and(Token::is_number) {
            let message = "This line could begin another case, so type one case at a time.";
            context.confirm(location, message, "All rows belong to one cluster.");
        }
        if let Some(indexes) = header::indexes(without_bullet(rest), below, is_first, context)? {
            if sections.indexes.is_some_and(|earlier| earlier.first != indexes.first) {
                return location.fail("An earlier header begins at another index, so use one header for all rows.");
            }
            sections.indexes = Some(indexes);
        } else if !rest.is_empty() {
            sections.content.push(without_bullet(rest));
        }
    }
    Ok(sections)
}

/// Returns whether a heading is laid out like the row below it, or has a word for each of that row's cells.
fn may_title_columns(heading: &[Token], next: &[Token]) -> bool {
    if heading.len() < 2 || heading.iter().any(|token| token.is_symbol(":.()")) {
        return false;
    }
    if next.iter().any(|token| token.is_symbol(SEPARATORS)) {
        return heading.iter().any(|token| token.is_symbol(","));
    }
    let has_wide_gaps = heading.windows(2).any(|pair| pair[1].location.column > pair[0].end_column() + 1);
    has_wide_gaps || head(next).is_some_and(|head| head.symbol.is_none() && head.has_state())
}

/// Gives each node its own copy of a row that several share, as in `S1, S2: 1 1` or `A and B accepted 3 red`.
fn expand_shared_row(line: Vec<Token>) -> Vec<Vec<Token>> {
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
    // In `A,x:1` or `A,x arrives`, the second word is a cell of a table.
    let family = |label: &[Token]| Family::of(&Name::of(label).text);
    let is_listed = |label: &&[Token]| {
        label[0].after_space
            || names::ends_name(rest)
            || (matches!(family(label), Family::Numbered(_)) && family(label) == family(labels[0]))
    };
    if labels.len() > 1 && labels.iter().all(is_listed) && next.is_some_and(|next| next.is_symbol(":") || is_verb(next))
    {
        return labels.into_iter().map(|label| [label, rest].concat()).collect();
    }
    vec![line]
}

/// Returns whether a line only has the letter of a question's part, as `(e)` does above rows with other names.
fn is_question_label(line: &[Token], below: &[Vec<Token>]) -> bool {
    let is_lettered = |head: &Head| head.name.text.ends_with(')');
    let next = below.first().and_then(|next| head(next));
    head(line).is_some_and(|own| is_lettered(&own) && own.symbol.is_none() && own.body.is_empty())
        && next.is_some_and(|next| !is_lettered(&next))
}

fn begins_with_name(line: &[Token]) -> bool {
    head(skip_while(line, |token| token.is_symbol(SEPARATORS))).is_some()
}

/// Removes a leading list bullet.
fn without_bullet(line: &[Token]) -> &[Token] {
    match line {
        [bullet, rest @ ..]
            if bullet.is_symbol("-*•◦>") && (begins_with_name(rest) || notes::statements(rest).is_some()) =>
        {
            rest
        }
        _ => line,
    }
}

/// Returns the row that a line continues: one that has only its name so far, or one below which the line is indented.
fn continued_row<'a>(items: &'a mut [Item], line: &[Token]) -> Option<&'a mut Row> {
    let Some(Item::Row(row)) = items.last_mut() else { return None };
    let first = skip_while(line, |token| token.is_symbol("\t")).first()?;
    let is_indented = first.location.column > row.location.column;
    let continues = match notes::statements(line) {
        Some(statements) => {
            is_indented && statements.iter().all(|statement| statement.names.is_empty() && statement.size.is_none())
        }
        None => {
            let is_phrase = is_verb(first);
            !begins_with_name(line)
                && (row.body.is_empty() || is_phrase || (is_indented && first.meaning == Meaning::Log))
        }
    };
    (continues && !row.name.is_empty()).then_some(row)
}

/// Splits a line into the rows that it contains. `is_only_line` says that the text has no other rows and no index
/// header.
fn split_rows(line: &[Token], is_only_line: bool) -> Vec<Vec<Token>> {
    if begins_with_name(line) {
        return split_named_rows(skip_while(line, |token| token.is_symbol(SEPARATORS)));
    }
    if let Some((inner, [])) =
        split_bracketed(line).filter(|(inner, _)| line[0].is_symbol("{") && begins_with_name(inner))
    {
        return split_named_rows(inner);
    }
    // Normalise `[[1, 1], [2]]`, `[1 1] [2]` and `[1 1] / [2]` to `[1 1] | [2]`.
    let inner = split_bracketed(line)
        .filter(|(inner, rest)| rest.is_empty() && inner.first().is_some_and(|token| token.is_symbol("[")));
    let mut normalised: Vec<Token> = Vec::new();
    for token in inner.map_or(line, |(inner, _)| inner) {
        let before = normalised.iter().rposition(|token| !token.is_symbol(","));
        if let Some(before) = before.filter(|&before| normalised[before].is_symbol("]") && token.is_symbol("[")) {
            normalised.truncate(before + 1);
            normalised.push(Token::symbol('|', token.location));
        }
        normalised.push(if token.is_symbol("/") && token.after_space {
            Token::symbol('|', token.location)
        } else {
            token.clone()
        });
    }
    let is_phrase = line.iter().any(is_verb);
    let is_framed = line[0].is_symbol("|") && line[line.len() - 1].is_symbol("|");
    let mut segments = split(&normalised, if is_phrase { "|" } else { "|;" });
    if is_framed || line[line.len() - 1].is_symbol(";") {
        segments.pop_if(|last| last.is_empty());
    }
    if is_framed && !segments.is_empty() {
        segments.remove(0);
    }
    let has_log = segments.iter().any(|segment| segment.iter().filter(|token| token.is_number()).count() > 1);
    let has_command = normalised.iter().any(|token| token.is_symbol(":/←=("));
    if (is_only_line && !is_framed) || (has_log && !has_command) {
        segments.into_iter().map(<[Token]>::to_vec).collect()
    } else {
        vec![line.to_vec()]
    }
}

/// Splits a line before each further node name, and before a statement that follows a bar or a semicolon.
fn split_named_rows(mut line: &[Token]) -> Vec<Vec<Token>> {
    let mut parts = Vec::new();
    while let Some(first) = head(line) {
        let start = line.len() - first.body.len();
        let Some(end) = top_level_offsets(line)
            .find(|&offset| offset >= start && begins_part(&first, &line[offset - 1], &line[offset..]))
        else {
            break;
        };
        parts.push(line[..end].to_vec());
        line = &line[end..];
    }
    parts.push(line.to_vec());
    parts
}

/// Returns whether `rest` starts a new row or statement. `first` is the head of the current row, and `before` is the
/// token before `rest`.
fn begins_part(first: &Head, before: &Token, rest: &[Token]) -> bool {
    let follows_divider = before.is_symbol("|;");
    let is_row = head(rest).is_some_and(|next| {
        let is_same_family = next.family() == first.family();
        let has_content = next.body.first().is_some_and(|token| token.is_number() || token.is_symbol(OPENERS));
        let is_in_series = is_same_family && next.symbol == first.symbol && !rest[0].is_number();
        // In `A: x:1 y:2`, the colons join commands and terms.
        let is_entry = trim(first.body).first().is_some_and(Token::is_identifier)
            && (next.symbol.is_none() || next.body.first().is_some_and(|term| !term.after_space && term.is_number()));
        match next.symbol {
            _ if is_entry => false,
            Some(':') => follows_divider || (is_in_series && (rest[0].after_space || before.is_symbol(","))),
            _ => {
                is_in_series
                    && has_content
                    && (follows_divider || (before.is_symbol("],") && next.body[0].is_symbol("[")))
            }
        }
    });
    let is_statement = |statements: Vec<Statement>| !statements[0].names.is_empty() || statements[0].size.is_some();
    is_row || (follows_divider && notes::statements(split(rest, "|;")[0]).is_some_and(is_statement))
}

/// Splits a row into its name, notes and body. `line` is the location to use if the row is empty.
fn row(tokens: &[Token], line: Location, columns: Option<&Columns>, context: &mut Context) -> Result<Row> {
    let tokens = skip_while(tokens, |token| token.is_symbol(SEPARATORS));
    let location = tokens.first().map_or(line, |first| first.location);
    let (name, notes, body) = match head(tokens) {
        None => (String::new(), Notes::default(), tokens),
        Some(Head { name, notes, symbol: Some(_), body }) => {
            let cells = skip_while(body, |token| token.is_symbol("\t|"));
            let has_one_per_cell = split(cells, "\t|").iter().all(|cell| cell.len() <= 1);
            if body.len() - cells.len() > 1 && cells.first().is_some_and(Token::is_number) && has_one_per_cell {
                let message = "This row could begin with an empty cell; type “_” for one.";
                context.confirm(cells[0].location, message, "No row begins with an empty cell.");
            }
            (name.text, notes, cells)
        }
        Some(Head { name, mut notes, symbol: None, body }) => {
            // Notes can share the name's cell, as in `S1 (leader) | 1 | 2`.
            let body = if body.first().is_some_and(|first| first.is_symbol("(")) { notes.take_all(body) } else { body };
            let body = match body {
                [number, next, ..] if tokens[0].is_word("follower") && number.is_number() && next.is_number() => {
                    return number
                        .location
                        .fail("This number could be an entry or part of the name, so put a colon after the name.");
                }
                [symbol, rest @ ..] if symbol.is_symbol(SEPARATORS) || symbol.is_symbol(".") => rest,
                [dash, next, ..] if dash.is_symbol("-") && !next.is_placeholder() && columns.is_none() => &body[1..],
                _ => body,
            };
            (name.text, notes, body)
        }
    };
    let body = columns.map_or_else(|| body.to_vec(), |columns| columns.apply(body));
    Ok(Row { location, name, notes, body, is_implied: false })
}
