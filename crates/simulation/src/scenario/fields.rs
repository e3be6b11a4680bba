//! Helpers that read and validate JSON objects field by field. Every error message starts with the path of the field,
//! as in `nodes: expected a number from 1 to 25, found 0`.

pub use super::field_error::{FieldError, FieldProblem};

use super::bounds;
use super::field_error::join_or_none;
use super::json::{Path, found, is_word, unsigned};
use serde_json::{Map, Value};
use std::fmt::Display;

/// Returns the elements of `json`, or an error if it is not an array.
pub fn array<'a>(json: &'a Value, path: &Path<'_>, expected: impl Display) -> Result<&'a [Value], FieldError> {
    match json {
        Value::Array(items) => Ok(items),
        other => Err(FieldError::unexpected(path, expected, other)),
    }
}

/// A JSON object together with its path in the file, which error messages need.
pub struct Object<'a> {
    path: &'a Path<'a>,
    fields: &'a Map<String, Value>,
}

impl<'a> Object<'a> {
    /// Wraps `json` without checking its fields. Fails if it is not an object.
    pub fn raw(json: &'a Value, path: &'a Path<'a>) -> Result<Self, FieldError> {
        match json {
            Value::Object(fields) => Ok(Object { path, fields }),
            other => Err(FieldError::unexpected(path, "an object", other)),
        }
    }

    /// Wraps `json` and rejects any field that is not in `known`. The error message calls the object `object_name`.
    pub fn open(json: &'a Value, path: &'a Path<'a>, object_name: &str, known: &[&str]) -> Result<Self, FieldError> {
        let object = Object::raw(json, path)?;
        object.check(object_name, known)?;
        Ok(object)
    }

    /// Rejects the first field that is not in `known`. The error message calls the object `object_name`.
    pub fn check(&self, object_name: &str, known: &[&str]) -> Result<(), FieldError> {
        let Some(name) = self.unknown_field(known) else { return Ok(()) };
        let known = known.iter().copied().map(str::to_owned).collect();
        Err(self.field_error(name, FieldProblem::Unknown { object: object_name.to_owned(), known }))
    }

    /// Returns the name of the first field that is not in `known`.
    pub(crate) fn unknown_field(&self, known: &[&str]) -> Option<&'a str> {
        self.fields.keys().map(String::as_str).find(|name| !known.contains(name))
    }

    /// Returns the unvalidated value of a field, if it is present.
    pub fn get(&self, name: &str) -> Option<&'a Value> {
        self.fields.get(name)
    }

    /// Reads an optional field. If `read` returns `None`, the value is invalid, and the error says what was `expected`.
    pub fn optional<T>(
        &self,
        name: &str,
        expected: impl Display,
        read: impl FnOnce(&'a Value) -> Option<T>,
    ) -> Result<Option<T>, FieldError> {
        let Some(json) = self.get(name) else { return Ok(None) };
        read(json).map(Some).ok_or_else(|| FieldError::unexpected(&Path::Field(self.path, name), expected, json))
    }

    /// Reads a field like [`Object::optional`], but fails if it is missing.
    pub fn required<T>(
        &self,
        name: &str,
        expected: impl Display,
        read: impl FnOnce(&'a Value) -> Option<T>,
    ) -> Result<T, FieldError> {
        self.optional(name, &expected, read)?.ok_or_else(|| self.missing(name, &expected))
    }

    /// Reads an optional integer within `min..=max`. `what` describes it in the error message.
    pub fn integer(&self, name: &str, what: &str, min: u64, max: u64) -> Result<Option<u64>, FieldError> {
        self.optional(name, format_args!("{what} from {min} to {max}"), |json| unsigned(json, min, max))
    }

    /// Reads an optional field that must be one of `keywords`, and returns the value paired with that keyword.
    pub fn word<T: Copy>(&self, name: &str, keywords: &[(&str, T)]) -> Result<Option<T>, FieldError> {
        self.optional(name, one_of(keywords), |json| pick(json, keywords))
    }

    /// Reads a keyword like [`Object::word`], but fails if the field is missing.
    pub fn required_word<T: Copy>(&self, name: &str, keywords: &[(&str, T)]) -> Result<T, FieldError> {
        self.required(name, one_of(keywords), |json| pick(json, keywords))
    }

    /// Returns the path of the field `name`.
    pub fn path_of<'b>(&'b self, name: &'b str) -> Path<'b> {
        Path::Field(self.path, name)
    }

    /// Attaches the path of the field `name` to `cause`.
    pub fn field_error<C>(&self, name: &str, cause: C) -> FieldError<C> {
        FieldError::new(&self.path_of(name), cause)
    }

    /// Creates a [`FieldProblem::Invalid`] error for the field `name`.
    pub fn invalid(&self, name: &str, expected: impl Display, found: impl Display) -> FieldError {
        FieldError::invalid(&self.path_of(name), expected, found)
    }

    /// Creates a [`FieldProblem::Missing`] error for the field `name`.
    pub fn missing(&self, name: &str, expected: impl Display) -> FieldError {
        FieldError::missing(&self.path_of(name), expected)
    }

    /// Creates a [`FieldProblem::Expected`] error for the field `name`.
    pub fn expected(&self, name: &str, expected: impl Display) -> FieldError {
        FieldError::expected(&self.path_of(name), expected)
    }
}

/// Looks `json` up in a table of keywords. A spelling that differs in case or separators is accepted if it matches only
/// one keyword.
pub fn pick<T: Copy>(json: &Value, keywords: &[(&str, T)]) -> Option<T> {
    if let Some((_, value)) = keywords.iter().find(|(word, _)| json.as_str() == Some(word)) {
        return Some(*value);
    }
    let mut similar = keywords.iter().filter(|(word, _)| is_word(json, word));
    match (similar.next(), similar.next()) {
        (Some((_, value)), None) => Some(*value),
        _ => None,
    }
}

fn one_of<T>(keywords: &[(&str, T)]) -> String {
    format!("one of {}", list(&keywords.iter().map(|(word, _)| *word).collect::<Vec<_>>()))
}

/// Joins `names` with commas, or returns "none" if there are none.
pub fn list(names: &[&str]) -> String {
    join_or_none(names)
}

/// Returns the keyword that is paired with `value`, or an empty string if there is none.
pub(super) fn keyword_for<T: Copy + PartialEq>(keywords: &[(&'static str, T)], value: T) -> &'static str {
    keywords.iter().find(|(_, candidate)| *candidate == value).map_or("", |(word, _)| word)
}

/// Reads a probability as parts per million; a missing field is 0. More than six decimal places are rejected, not
/// rounded.
pub(super) fn probability(object: &Object<'_>, name: &str) -> Result<u32, FieldError> {
    let Some(json) = object.get(name) else { return Ok(0) };
    let read_fraction = |json: &Value| json.as_f64().filter(|number| (0.0..=1.0).contains(number));
    let number = object.required(name, "a number from 0 to 1", read_fraction)?;
    let ppm = (number * f64::from(bounds::MILLION)).round() as u32;
    if as_probability(ppm) == number {
        Ok(ppm)
    } else {
        Err(object.invalid(name, "at most six decimal places", found(json)))
    }
}

/// Converts parts per million to a probability from 0 to 1, as files store it.
pub(super) fn as_probability(ppm: u32) -> f64 {
    f64::from(ppm) / f64::from(bounds::MILLION)
}
