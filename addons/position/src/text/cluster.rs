//! The parser stage that gives each node exactly one row and a unique name.
//!
//! A *row* holds a node's state, as in `S1: 1 1 2`. A *statement*, such as `S1 is down`, adds notes about nodes; this
//! stage resolves its names to rows.

use super::header::Indexes;
use super::layout::Layout;
use super::messages;
use super::mistake::{Location, Result};
use super::names::{self, Name};
use super::notes::{Notes, OTHERS, Statement};
use super::outliers::STRAY_LINE;
use super::rows::{Item, Row};
use super::tokens::{Token, check_length};
use super::words::{self, ALL, Meaning};
use crate::position::{Kind, MAX_NODES};
use consensus_simulation::english;

/// The named rows of a text, whose states are not parsed yet.
pub(super) struct Cluster {
    /// The protocol that the text's title names, if any.
    pub kind: Option<Kind>,
    pub rows: Vec<Row>,
    pub indexes: Option<Indexes>,
    /// The notes of the statements, each with its row if it names one.
    pub statements: Vec<(Option<usize>, Notes)>,
}

impl Cluster {
    pub(super) fn of(layout: Layout) -> Result<Cluster> {
        let (mut rows, statements) = separate_items(layout.items)?;
        name_all(&mut rows)?;
        pad_to_stated_size(&mut rows, &statements)?;
        if rows.is_empty() {
            return Location::START
                .fail("Type a row for each node, such as “n0: 1 1 2”. Text after “#” or “//” is a comment.");
        }
        if let Some((size, location)) = layout.mentioned_sizes.iter().find(|(size, _)| *size > rows.len()) {
            return location.fail(format!("There are fewer rows than this, so add a line “{size} nodes”."));
        }
        let mut cluster = Cluster { kind: layout.kind, rows, indexes: layout.indexes, statements: Vec::new() };
        for statement in statements {
            cluster.add_statement(statement)?;
        }
        Ok(cluster)
    }

    /// Records the notes of a statement once for each row that it names.
    fn add_statement(&mut self, Statement { names, notes, .. }: Statement) -> Result<()> {
        for name in &names {
            let rows = match self.find(name) {
                Ok(row) => row..row + 1,
                Err(_) if names::key(&name.text) == "all" => 0..self.rows.len(),
                // `the others are followers` records nothing, so it does not matter who they are.
                Err(_) if name.text == OTHERS && notes.is_empty() => continue,
                Err(_) if name.text == OTHERS => return name.location.fail(NAME_THE_NODES),
                Err(mistake) => return Err(mistake),
            };
            self.statements.extend(rows.map(|row| (Some(row), notes.clone())));
        }
        if names.is_empty() && !notes.is_empty() {
            self.statements.push((None, notes));
        }
        Ok(())
    }

    pub(crate) fn bodies(&self) -> impl Iterator<Item = &[Token]> {
        self.rows.iter().map(|row| row.body.as_slice())
    }

    /// Returns the row with a name.
    pub(super) fn find(&self, name: &Name) -> Result<usize> {
        let all = self.rows.iter().map(|row| row.name.as_str());
        match names::find(all.clone(), &name.text) {
            Some(row) => Ok(row),
            None => {
                name.location.fail(format!("No row is named “{}”; the names are {}.", name.text, english::and(all)))
            }
        }
    }

    /// Returns, for each row, the location of the note that marks it as crashed. Fails on notes that apply only to
    /// Raft.
    pub(crate) fn crashed(&self) -> Result<Vec<Option<Location>>> {
        let mut crashed = vec![None; self.rows.len()];
        let row_notes = self.rows.iter().enumerate().map(|(index, row)| (Some(index), &row.notes));
        for (row, notes) in row_notes.chain(self.statements.iter().map(|(row, notes)| (*row, notes))) {
            notes.reject_raft_notes()?;
            match (row, notes.down) {
                (Some(row), Some(location)) => crashed[row] = Some(location),
                (None, Some(location)) => return location.fail(UNNAMED_CRASH),
                (_, None) => {}
            }
        }
        Ok(crashed)
    }
}

pub(crate) const UNNAMED_CRASH: &str = "Name the node that has crashed, as in “down n2”.";

const NAME_THE_NODES: &str = "Name these nodes, as in “S2, S3” or “S1-S3”.";

fn unknown_row(name: String, location: Location) -> Row {
    Row { location, name, notes: Notes::default(), body: Vec::new(), is_implied: true }
}

/// Separates rows from statements. A statement such as `S3: down` also adds a row if its node has none.
fn separate_items(items: Vec<Item>) -> Result<(Vec<Row>, Vec<Statement>)> {
    let mut row_names = Vec::new();
    for item in &items {
        if let Item::Row(row) = item {
            row_names.push(row.name.clone());
        }
    }

    let mut rows = Vec::new();
    let mut statements = Vec::new();
    for item in items {
        match item {
            Item::Row(row) => add_row(&mut rows, row)?,
            Item::Statement(statement) => {
                if statement.looks_like_row
                    && let Some(name) = statement.names.first()
                    && !may_have_row(name, &row_names)
                {
                    row_names.push(name.text.clone());
                    add_row(&mut rows, unknown_row(name.text.clone(), name.location))?;
                }
                statements.push(statement);
            }
        }
    }
    Ok((rows, statements))
}

/// Returns whether some row has this name, or has no name yet and so could get it.
fn may_have_row(name: &Name, row_names: &[String]) -> bool {
    row_names.iter().any(String::is_empty) || names::find(row_names.iter().map(String::as_str), &name.text).is_some()
}

/// Adds a row. The events of a process can take several lines, each under its name.
fn add_row(rows: &mut Vec<Row>, row: Row) -> Result<()> {
    check_is_node(&row, rows)?;

    let same_name = rows.iter_mut().find(|other| names::key(&other.name) == names::key(&row.name));
    if !row.name.is_empty()
        && let Some(earlier) = same_name
    {
        let has_events = row.body.iter().any(|token| token.meaning.kind() == Some(Kind::Broadcast));
        if has_events {
            earlier.body.push(Token::symbol(';', row.location));
            earlier.body.extend(row.body);
            return earlier.notes.add(row.notes);
        }
        // Several rows may be named "follower". `name_all` numbers them.
        if !is_follower(&row) {
            return reject_repeated_name(&row);
        }
    }

    if rows.len() == MAX_NODES {
        return too_many_nodes(row.location);
    }
    rows.push(row);
    Ok(())
}

/// Fails if the name of `row` suggests something other than a single node. `rows` are the rows above it.
fn check_is_node(row: &Row, rows: &[Row]) -> Result<()> {
    // `leader: 2` could be the leader's log, or could name node 2 as the leader.
    if let [number] = &row.body[..]
        && names::key(&row.name) == "leader"
        && row.notes.leader.is_some()
        && row.notes.term.is_none()
        && let Some(other) = names::find(rows.iter().map(|row| row.name.as_str()), &number.text)
    {
        let name = &rows[other].name;
        return number
            .location
            .fail(format!("This number could be a log or a node, so type “[{}]” or “{name}”.", number.text));
    }
    let key = names::key(&row.name);
    if words::contains_word(ALL, &key) || words::contains_word("other others rest", &key) {
        return row.location.fail(NAME_THE_NODES);
    }
    if words::contains_word("answer solution note hint", &key) {
        return row.location.fail(STRAY_LINE);
    }
    Ok(())
}

/// Fails at the second row with a name. If words follow the name, the row was probably meant as a statement.
fn reject_repeated_name(row: &Row) -> Result<()> {
    let starts_with_word =
        row.body.first().is_some_and(|first| first.meaning == Meaning::Filler || first.is_identifier());
    if starts_with_word && !messages::starts_history(&row.body) {
        return row.location.fail("Expected a statement such as “leader S1 in term 4”, “S1 in term 4” or “down S1”.");
    }
    row.location.fail(format!("Two rows are named “{}”, so type one case at a time, or rename one row.", row.name))
}

fn too_many_nodes(location: Location) -> Result<()> {
    location.fail(format!(
        "A position can have up to {MAX_NODES} nodes. A header or a remark may have been counted as one."
    ))
}

fn is_follower(row: &Row) -> bool {
    names::key(&row.name) == "follower"
}

/// Numbers the rows that have no name, or that are all named "follower".
fn name_all(rows: &mut [Row]) -> Result<()> {
    let has_names = rows.iter().any(|row| !row.name.is_empty() && row.notes.leader.is_none());
    let has_followers = rows.iter().filter(|row| is_follower(row)).count() > 1;
    let mut followers = 0;
    for index in 0..rows.len() {
        let (before, [row, ..]) = rows.split_at_mut(index) else { break };
        if row.name.is_empty() && has_names {
            return match row.body.first() {
                Some(first) if !first.is_number() => first.unexpected("a node’s name"),
                _ => {
                    row.location.fail("Other rows have a name, so name this one too, or remove it if it is not a node.")
                }
            };
        } else if row.name.is_empty() {
            row.name = format!("n{index}");
        } else if has_followers && is_follower(row) {
            followers += 1;
            row.name = format!("{} {followers}", row.name);
        }
        row.name = check_length(std::mem::take(&mut row.name), "A name", row.location)?;
        if before.iter().any(|other| names::key(&other.name) == names::key(&row.name)) {
            return row.location.fail(format!("Two rows are named “{}”, so rename one of them.", row.name));
        }
    }
    Ok(())
}

/// Adds unknown rows up to the size that is stated.
fn pad_to_stated_size(rows: &mut Vec<Row>, statements: &[Statement]) -> Result<()> {
    for (size, location) in statements.iter().filter_map(|statement| statement.size) {
        if size > MAX_NODES {
            return too_many_nodes(location);
        } else if size < rows.len() {
            return location.fail(format!("There are {} rows, which is more than this.", english::number(rows.len())));
        } else if rows.is_empty() && size > 0 {
            rows.push(unknown_row("n0".to_owned(), location));
        }
        let first = rows.iter().find(|row| names::key(&row.name) != "leader").map(|row| row.name.clone());
        let first = first.unwrap_or_default();
        let mut series = names::series(&first);
        while rows.len() < size {
            let is_unused = |name: &String| rows.iter().all(|row| names::key(&row.name) != names::key(name));
            let name = check_length(series.find(is_unused).unwrap_or_default(), "A name", location)?;
            rows.push(unknown_row(name, location));
        }
    }
    Ok(())
}
