//! The error for a JSON document that is well-formed, but has an invalid field.

use super::json::{self, Path};
use serde_json::Value;
use std::borrow::Borrow;
use std::fmt::Display;
use thiserror::Error;

/// An error at one field of a JSON document, such as `nodes: expected a number from 1 to 25, found 0`.
///
/// A file format with rules of its own can use its own error type as the cause `C`.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{path}: {cause}")]
pub struct FieldError<C = FieldProblem> {
    /// The location of the field, such as `script[3].node`.
    pub path: String,
    /// What is wrong with the field.
    pub cause: C,
}

/// Why a field is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum FieldProblem {
    /// The value has the wrong type or is out of range.
    #[error("expected {expected}, found {found}")]
    Invalid { expected: String, found: String },
    /// A required field is absent.
    #[error("missing; expected {expected}")]
    Missing { expected: String },
    /// The field does not meet a requirement, and quoting its value would not help.
    #[error("expected {expected}")]
    Expected { expected: String },
    /// The object allows only the `known` fields.
    #[error("unknown field; {object} has {}", join_or_none(.known))]
    Unknown { object: String, known: Vec<String> },
    /// The field `other` must be the only one in its object.
    #[error("unknown field; {other} has no other fields")]
    NotAlone { other: &'static str },
    /// A duration is longer than the time window that must contain it.
    #[error("from_ms and to_ms leave only {window_ms} ms for it")]
    ExceedsWindow { window_ms: u64 },
}

impl<C> FieldError<C> {
    /// Attaches the location `path` to `cause`.
    pub fn new(path: &Path<'_>, cause: C) -> Self {
        FieldError { path: path.to_string(), cause }
    }
}

impl FieldError {
    /// Creates a [`FieldProblem::Invalid`] error that quotes `value`, or summarises it if it is long.
    pub fn unexpected(path: &Path<'_>, expected: impl Display, value: &Value) -> Self {
        Self::invalid(path, expected, json::found(value))
    }

    /// Creates a [`FieldProblem::Invalid`] error.
    pub fn invalid(path: &Path<'_>, expected: impl Display, found: impl Display) -> Self {
        Self::new(path, FieldProblem::Invalid { expected: expected.to_string(), found: found.to_string() })
    }

    /// Creates a [`FieldProblem::Missing`] error.
    pub fn missing(path: &Path<'_>, expected: impl Display) -> Self {
        Self::new(path, FieldProblem::Missing { expected: expected.to_string() })
    }

    /// Creates a [`FieldProblem::Expected`] error.
    pub fn expected(path: &Path<'_>, expected: impl Display) -> Self {
        Self::new(path, FieldProblem::Expected { expected: expected.to_string() })
    }
}

pub(super) fn join_or_none(names: &[impl Borrow<str>]) -> String {
    if names.is_empty() { "none".to_owned() } else { names.join(", ") }
}
