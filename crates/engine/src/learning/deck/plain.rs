//! A slide without a run: a title, and perhaps a text, definitions and a table.

use super::Narration;
use crate::learning::text;
use consensus_simulation::scenario::fields::{Object, array, unexpected};
use consensus_simulation::scenario::json::Path;
use serde_json::Value;
use std::ops::RangeInclusive;

/// A slide without a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PlainSlide {
    pub caption: String,
    /// What stands below the caption. It can be empty.
    pub text: String,
    pub definitions: Vec<Definition>,
    /// Rows of equal length, or none. The first row has the headings.
    pub table: Vec<Vec<String>>,
}

/// A term or the name of a rule, and what it means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Definition {
    pub term: String,
    pub text: String,
}

impl PlainSlide {
    pub const DEFINITIONS: RangeInclusive<usize> = 1..=6;
    /// The number of rows of a table, with that of the headings.
    pub const ROWS: RangeInclusive<usize> = 2..=8;
    pub const COLUMNS: RangeInclusive<usize> = 2..=5;
    /// The most characters of a term.
    pub const TERM_CHARS: usize = 40;
    /// The most characters of a cell.
    pub const CELL_CHARS: usize = 120;

    /// Returns whether an entry of a deck is meant as a plain slide, perhaps with mistakes.
    pub fn resembles(entry: &Value) -> bool {
        let has = |fields: &[&str]| fields.iter().any(|field| entry.get(field).is_some());
        has(FIELDS) && !has(&["protocol", "link", "stops"])
    }

    pub(super) fn read(json: &Value, path: &Path<'_>) -> Result<PlainSlide, String> {
        let slide = Object::open(json, path, "a slide without a run", FIELDS)?;
        let caption = text(&slide, "caption", Narration::CAPTION_CHARS)?;
        let lead = slide.get("text").map(|_| text(&slide, "text", Narration::TEXT_CHARS)).transpose()?;
        let definitions = slide
            .get("definitions")
            .map(|json| list(json, &slide.path_of("definitions"), PlainSlide::DEFINITIONS, "definitions", definition));
        let table = slide.get("table").map(|json| table(json, &slide.path_of("table")));
        Ok(PlainSlide {
            caption,
            text: lead.unwrap_or_default(),
            definitions: definitions.transpose()?.unwrap_or_default(),
            table: table.transpose()?.unwrap_or_default(),
        })
    }
}

const FIELDS: &[&str] = &["caption", "text", "definitions", "table"];

/// Reads an array whose length lies within `lengths`.
fn list<T>(
    json: &Value,
    path: &Path<'_>,
    lengths: RangeInclusive<usize>,
    noun: &str,
    read: fn(&Value, &Path<'_>) -> Result<T, String>,
) -> Result<Vec<T>, String> {
    let expected = format!("an array of {} to {} {noun}", lengths.start(), lengths.end());
    let items = array(json, path, &expected)?;
    if !lengths.contains(&items.len()) {
        return Err(format!("{path}: expected {expected}, found {}", items.len()));
    }
    items.iter().enumerate().map(|(at, item)| read(item, &Path::Index(path, at))).collect()
}

fn definition(json: &Value, path: &Path<'_>) -> Result<Definition, String> {
    let object = Object::open(json, path, "a definition", &["term", "text"])?;
    let term = text(&object, "term", PlainSlide::TERM_CHARS)?;
    Ok(Definition { term, text: text(&object, "text", Narration::TEXT_CHARS)? })
}

fn table(json: &Value, path: &Path<'_>) -> Result<Vec<Vec<String>>, String> {
    let rows =
        list(json, path, PlainSlide::ROWS, "rows", |row, path| list(row, path, PlainSlide::COLUMNS, "cells", cell))?;
    let columns = rows[0].len();
    match rows.iter().position(|row| row.len() != columns) {
        Some(at) => Err(format!(
            "{}: expected {columns} cells, as in the first row, found {}",
            Path::Index(path, at),
            rows[at].len()
        )),
        None => Ok(rows),
    }
}

fn cell(json: &Value, path: &Path<'_>) -> Result<String, String> {
    let most = PlainSlide::CELL_CHARS;
    let text = json.as_str().filter(|text| text.chars().count() <= most);
    text.map(str::to_owned).ok_or_else(|| unexpected(path, format_args!("a string of up to {most} characters"), json))
}
