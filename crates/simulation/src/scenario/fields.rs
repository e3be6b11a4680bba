//! Reads objects field by field. Each error is one sentence that begins with the path of the field.

use super::bounds;
use super::json::{Path, found, is_word, unsigned};
use serde_json::{Map, Value};
use std::fmt::Display;

/// The sentence on a value that is not as expected.
pub fn unexpected(path: &Path<'_>, expected: impl Display, value: &Value) -> String {
    format!("{path}: expected {expected}, found {}", found(value))
}

/// The elements of an array.
pub fn array<'a>(json: &'a Value, path: &Path<'_>, expected: impl Display) -> Result<&'a [Value], String> {
    match json {
        Value::Array(items) => Ok(items),
        other => Err(unexpected(path, expected, other)),
    }
}

/// An object in a scenario file.
pub struct Object<'a> {
    path: &'a Path<'a>,
    fields: &'a Map<String, Value>,
}

impl<'a> Object<'a> {
    /// The object at `path`. Its fields are not checked yet.
    pub fn raw(json: &'a Value, path: &'a Path<'a>) -> Result<Self, String> {
        match json {
            Value::Object(fields) => Ok(Object { path, fields }),
            other => Err(unexpected(path, "an object", other)),
        }
    }

    /// The object at `path`, which has no other fields than `known`. The sentence on an unknown field says that `whose`
    /// has them ("propose").
    pub fn open(json: &'a Value, path: &'a Path<'a>, whose: &str, known: &[&str]) -> Result<Self, String> {
        let object = Object::raw(json, path)?;
        object.check(known, || format!("unknown field; {whose} has {}", list(known)))?;
        Ok(object)
    }

    /// Refuses fields that are not in `known`.
    pub fn check(&self, known: &[&str], unknown: impl Fn() -> String) -> Result<(), String> {
        match self.fields.keys().find(|name| !known.contains(&name.as_str())) {
            Some(name) => Err(self.says(name, unknown())),
            None => Ok(()),
        }
    }

    /// The value of a field.
    pub fn get(&self, name: &str) -> Option<&'a Value> {
        self.fields.get(name)
    }

    /// The field, which may be absent. `read` returns `None` for a value that is not as `expected`.
    pub fn given<T>(
        &self,
        name: &str,
        expected: impl Display,
        read: impl FnOnce(&'a Value) -> Option<T>,
    ) -> Result<Option<T>, String> {
        let Some(json) = self.get(name) else { return Ok(None) };
        read(json).map(Some).ok_or_else(|| unexpected(&Path::Field(self.path, name), expected, json))
    }

    /// The field, which must be present.
    pub fn required<T>(
        &self,
        name: &str,
        expected: impl Display,
        read: impl FnOnce(&'a Value) -> Option<T>,
    ) -> Result<T, String> {
        self.given(name, &expected, read)?.ok_or_else(|| self.says(name, format_args!("missing; expected {expected}")))
    }

    /// An integer within `min..=max`, which may be absent.
    pub fn integer(&self, name: &str, what: &str, min: u64, max: u64) -> Result<Option<u64>, String> {
        self.given(name, format_args!("{what} from {min} to {max}"), |json| unsigned(json, min, max))
    }

    /// One of `words`, which may be absent.
    pub fn word<T: Copy>(&self, name: &str, words: &[(&str, T)]) -> Result<Option<T>, String> {
        self.given(name, one_of(words), |json| pick(json, words))
    }

    /// One of `words`, which must be present.
    pub fn required_word<T: Copy>(&self, name: &str, words: &[(&str, T)]) -> Result<T, String> {
        self.required(name, one_of(words), |json| pick(json, words))
    }

    /// The path of the field `name`.
    pub fn path_of<'b>(&'b self, name: &'b str) -> Path<'b> {
        Path::Field(self.path, name)
    }

    /// The sentence `sentence`, after the path of the field `name`.
    pub fn says(&self, name: &str, sentence: impl Display) -> String {
        format!("{}: {sentence}", Path::Field(self.path, name))
    }
}

/// Returns the value of the word that `json` is. Another spelling counts if it fits one word only.
pub fn pick<T: Copy>(json: &Value, words: &[(&str, T)]) -> Option<T> {
    let exact = words.iter().find(|(word, _)| json.as_str() == Some(word));
    let mut similar = words.iter().filter(|(word, _)| is_word(json, word));
    exact.or_else(|| similar.next().xor(similar.next())).map(|(_, value)| *value)
}

fn one_of<T>(words: &[(&str, T)]) -> String {
    format!("one of {}", list(&words.iter().map(|(word, _)| *word).collect::<Vec<_>>()))
}

/// The names with commas between them, or "none".
pub fn list(names: &[&str]) -> String {
    if names.is_empty() { "none".to_string() } else { names.join(", ") }
}

/// The word for `value`.
pub(super) fn word<T: Copy + PartialEq>(words: &[(&'static str, T)], value: T) -> &'static str {
    words.iter().find(|(_, v)| *v == value).map_or("", |(word, _)| word)
}

/// A probability in parts per million. One with more than six decimal places is refused, not rounded.
pub(super) fn probability(object: &Object<'_>, name: &str) -> Result<u32, String> {
    let Some(json) = object.get(name) else { return Ok(0) };
    let number = |json: &Value| json.as_f64().filter(|number| (0.0..=1.0).contains(number));
    let number = object.required(name, "a number from 0 to 1", number)?;
    let ppm = (number * f64::from(bounds::MILLION)).round() as u32;
    if as_probability(ppm) == number {
        Ok(ppm)
    } else {
        Err(object.says(name, format_args!("expected at most six decimal places, found {}", found(json))))
    }
}

/// The number that a file has for `ppm`.
pub(super) fn as_probability(ppm: u32) -> f64 {
    f64::from(ppm) / f64::from(bounds::MILLION)
}
