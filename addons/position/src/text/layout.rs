//! The parser stage that classifies the lines of a user's text. It skips titles and questions, extracts table headers,
//! and splits the rest into *rows* (a node's state, as in `S1: 1 1 2`) and *statements* (as in `S1 is down`).
//!
//! A row's [`Head`] is its name, up to a delimiter (`symbol`) such as the colon. Its `body` is the state after that.
//!
//! Guesses go through the [`Context`]: `assume` tells the user, `confirm` also needs the user's approval, and `choose`
//! offers two readings. The text is parsed once per reading, and `choose` returns `true` for the first.

use super::context::Context;
use super::header::{self, Columns, Indexes};
use super::line_parts::{begins_with_name, expand_shared_row, split_rows};
use super::mistake::{Location, Result};
use super::names::{self, Family};
use super::notes::{self, Notes};
use super::rows::{Head, Item, Row, has_rows, head, is_verb};
use super::tokens::{SEPARATORS, Token, skip_while, split, trim};
use super::words::{self, Meaning};
use super::{outliers, prose, sentences};
use crate::position::Kind;

/// The rows and statements of a text, with the information from its other lines.
pub(super) struct Layout {
    /// The protocol that the text's title names, if any.
    pub kind: Option<Kind>,
    /// Whether a heading or a question speaks of deliveries.
    pub mentions_deliveries: bool,
    pub indexes: Option<Indexes>,
    pub items: Vec<Item>,
    /// The cluster sizes in skipped questions.
    pub mentioned_sizes: Vec<(usize, Location)>,
}

/// The lines of a text, sorted by their purpose.
#[derive(Default)]
struct Sections<'a> {
    kind: Option<Kind>,
    mentions_deliveries: bool,
    columns: Option<Columns>,
    mentioned_sizes: Vec<(usize, Location)>,
    indexes: Option<Indexes>,
    /// The lines with rows or statements.
    content: Vec<&'a [Token]>,
}

pub(super) fn read(lines: &[Vec<Token>], context: &mut Context) -> Result<Layout> {
    let lines: Vec<_> = lines.iter().filter(|line| !prose::skip_pointer_line(line, context)).collect();
    let lines =
        lines.into_iter().map(|line| sentences::without_introduction(prose::without_arrow_remark(line, context)));
    let lines: Vec<Vec<Token>> = lines.map(|line| names::range(line).unwrap_or_else(|| line.to_vec())).collect();
    let Sections { kind, mentions_deliveries, columns, indexes, mentioned_sizes, mut content } =
        sections(&lines, context)?;

    // Nearly any line parses as a row, so first look for lines that probably mean something else, such as `f = 1`.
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
        let must_not_split = !has_rows(line) || columns.is_some();
        let parts = if must_not_split {
            vec![line.to_vec()]
        } else {
            split_rows(line, is_only_line).iter().flat_map(|part| sentences::split(part, context)).collect()
        };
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
    Ok(Layout { kind, mentions_deliveries, indexes, items, mentioned_sizes })
}

/// Separates titles, questions and headers from the lines that describe the cluster.
fn sections<'a>(lines: &'a [Vec<Token>], context: &mut Context) -> Result<Sections<'a>> {
    let has_word_names = lines.iter().any(|line| is_row_named_by_word(line));
    let mut sections = Sections::default();
    for (offset, line) in lines.iter().enumerate().filter(|(_, line)| !header::is_table_border(line)) {
        let below = &lines[offset + 1..];
        let location = line[0].location;
        let is_above_rows = !sections.content.iter().any(|line| has_rows(line));
        if is_above_rows {
            if let Some(columns) = Columns::of(line) {
                context.assume(format!("Line {} is read as the titles of the columns.", location.line));
                sections.columns = Some(columns);
                continue;
            }
            header::check_not_transposed(line)?;
        }

        let mut rest = prose::after_title(line);
        let is_heading = is_above_rows && (prose::is_heading(rest) || is_question_label(rest, below));
        if is_heading && below.first().is_some_and(|next| may_title_columns(trim(rest), next)) {
            context.confirm(location, "These words could be the titles of unknown columns.", prose::ignored(line));
        }
        let is_question = reads_as_question(rest, location, has_word_names, context);
        if is_heading || is_question {
            rest = &[];
        }
        let skipped = &line[..line.len() - rest.len()];
        sections.skip_prose(skipped, context)?;

        let next_token = rest.first().or(below.first().map(|next| &next[0]));
        if !is_above_rows && !skipped.is_empty() && next_token.is_some_and(Token::is_number) {
            let message = "This line could begin another case, so type one case at a time.";
            context.confirm(location, message, "All rows belong to one cluster.");
        }
        if let Some(indexes) = header::indexes(without_bullet(rest), below, is_above_rows, context)? {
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

impl Sections<'_> {
    /// Skips a title, heading or question, but keeps the cluster size and the protocol that it mentions.
    fn skip_prose(&mut self, tokens: &[Token], context: &mut Context) -> Result<()> {
        prose::ignore(tokens, context)?;
        self.mentioned_sizes.extend(prose::find_size(tokens));
        self.mentions_deliveries |=
            tokens.iter().any(|token| token.is_word("delivery deliveries delivered ordered fifo causal"));
        if self.kind.is_none() {
            self.kind = tokens.iter().find_map(|token| words::kind_named(&token.key));
        }
        Ok(())
    }
}

/// Returns whether a line is a row such as `Alice: 1 1`.
fn is_row_named_by_word(line: &[Token]) -> bool {
    let Some(head) = head(trim(line)) else { return false };
    head.family() == Family::Word && head.has_state() && !head.body.iter().any(|token| token.is_symbol("?"))
}

/// Returns whether to skip a line as a question. `Carol?` is ambiguous if other nodes have such names.
fn reads_as_question(line: &[Token], location: Location, has_word_names: bool, context: &mut Context) -> bool {
    if !prose::is_question(line) {
        return false;
    }
    if has_word_names && let [word, _] = trim(line) {
        let as_node = format!("“{}” is read as a node.", word.text);
        return context.choose(
            location,
            "This could be a question or an unknown node.",
            [&prose::ignored(line), &as_node],
        );
    }
    true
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

/// Returns whether a line only has the letter of a question's part, as `(e)` does above rows with other names.
fn is_question_label(line: &[Token], below: &[Vec<Token>]) -> bool {
    let is_lettered = |head: &Head| head.name.text.ends_with(')');
    let next = below.first().and_then(|next| head(next));
    head(line).is_some_and(|label| is_lettered(&label) && label.symbol.is_none() && label.body.is_empty())
        && next.is_some_and(|next| !is_lettered(&next))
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
            let is_indented_log = is_indented && first.meaning == Meaning::Log;
            !begins_with_name(line) && (row.body.is_empty() || is_verb(first) || is_indented_log)
        }
    };
    (continues && !row.name.is_empty()).then_some(row)
}

/// Skips the tabs and bars after a name's colon. Asks the user to confirm if they could enclose an empty cell.
fn skip_to_first_cell<'a>(body: &'a [Token], context: &mut Context) -> &'a [Token] {
    let cells = skip_while(body, |token| token.is_symbol("\t|"));
    let has_one_per_cell = split(cells, "\t|").iter().all(|cell| cell.len() <= 1);
    if body.len() - cells.len() > 1 && cells.first().is_some_and(Token::is_number) && has_one_per_cell {
        let message = "This row could begin with an empty cell; type “_” for one.";
        context.confirm(cells[0].location, message, "No row begins with an empty cell.");
    }
    cells
}

/// Splits a row into its name, notes and body. `line` is the location to use if the row is empty.
fn row(tokens: &[Token], line: Location, columns: Option<&Columns>, context: &mut Context) -> Result<Row> {
    let tokens = skip_while(tokens, |token| token.is_symbol(SEPARATORS));
    let location = tokens.first().map_or(line, |first| first.location);
    let (name, notes, body) = match head(tokens) {
        None => (String::new(), Notes::default(), tokens),
        Some(Head { name, notes, symbol: Some(_), body }) => (name.text, notes, skip_to_first_cell(body, context)),
        Some(Head { name, symbol: None, body, .. })
            if tokens[0].is_word(sentences::NOT_NAMES) && body.iter().any(is_verb) =>
        {
            return location.fail(format!("Begin with the name of a node, not with “{}”.", name.text));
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
