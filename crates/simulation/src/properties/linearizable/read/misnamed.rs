//! Detects an unknown field that may be the `key` or the `result` of an entry under another name.
//!
//! Both fields are optional, so such an entry would be valid, and would be judged on the wrong register or with the
//! wrong outcome.

use super::super::error::{EntryError, HistoryError};
use super::super::history::Kind;
use super::{Fields, keyword, quoted};
use indexmap::{IndexMap, IndexSet};
use serde_json::Value as Json;

const KEY_NAMES: &[&str] = &["key", "k", "register", "reg", "object", "variable", "var"];
const RESULT_NAMES: &[&str] = &["result", "ok", "success", "succeeded", "swapped", "applied", "matched"];

/// The unknown fields of the entries that lack an optional field, and of the other entries.
#[derive(Default)]
struct OptionalField {
    /// Whether some entry has the optional field.
    is_used: bool,
    candidates: IndexMap<String, Candidate>,
    /// The unknown fields that also appear in other entries, and so have another meaning.
    unrelated: IndexSet<String>,
}

struct Candidate {
    line: usize,
    first_value: Json,
    has_several_values: bool,
}

impl OptionalField {
    fn add(&mut self, line: usize, is_missing: bool, others: &[(String, Json)], fits: fn(&Json) -> bool) {
        for (name, value) in others {
            if !is_missing {
                self.unrelated.insert(name.clone());
            } else if fits(value) {
                let new = || Candidate { line, first_value: value.clone(), has_several_values: false };
                let candidate = self.candidates.entry(name.clone()).or_insert_with(new);
                candidate.has_several_values |= candidate.first_value != *value;
            }
        }
    }

    /// Fails at the first candidate that `is_misnamed`, given its name and whether only such entries have it.
    fn check(
        &self,
        field: &'static str,
        is_misnamed: impl Fn(&str, &Candidate, bool) -> bool,
    ) -> Result<(), HistoryError> {
        for (name, candidate) in &self.candidates {
            if is_misnamed(&name.to_ascii_lowercase(), candidate, !self.unrelated.contains(name)) {
                return Err(EntryError::MisnamedField { field, found: quoted(name) }.at_line(candidate.line));
            }
        }
        Ok(())
    }
}

/// Which optional field an entry lacks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Missing {
    Key,
    Result,
}

#[derive(Default)]
pub(super) struct MisnamedFields {
    key: OptionalField,
    result: OptionalField,
    /// The processes whose open operation is a `cas`.
    open_cas: IndexSet<Json>,
}

impl MisnamedFields {
    /// Records the known fields of the next entry, and returns the optional field that it lacks.
    pub(crate) fn track(&mut self, fields: &Fields) -> Option<Missing> {
        self.key.is_used |= !fields.key.is_null();
        self.result.is_used |= !fields.result.is_null();
        let kind = fields.parsed_kind()?;
        if kind == Kind::Invoke {
            if keyword(&fields.f).as_deref() == Some("cas") {
                self.open_cas.insert(fields.process.clone());
            }
            return fields.key.is_null().then_some(Missing::Key);
        }
        let is_cas = self.open_cas.swap_remove(&fields.process);
        (is_cas && kind == Kind::Ok && fields.result.is_null()).then_some(Missing::Result)
    }

    /// Returns whether an earlier entry has had the `missing` field.
    pub(crate) fn is_unusual(&self, missing: Missing) -> bool {
        match missing {
            Missing::Key => self.key.is_used,
            Missing::Result => self.result.is_used,
        }
    }

    /// Records the unknown fields of an entry.
    pub(crate) fn add(&mut self, line: usize, fields: &Fields, missing: Option<Missing>, others: &[(String, Json)]) {
        if missing == Some(Missing::Key) || !fields.key.is_null() {
            self.key.add(line, fields.key.is_null(), others, |value| value.is_string() || value.is_number());
        }
        // Without a result, a `cas` counts as successful, so only `false` makes a difference.
        self.result.add(line, missing == Some(Missing::Result), others, |value| *value == false);
    }

    /// Fails if a field may be a misnamed `key` or `result`.
    pub(super) fn check(&self) -> Result<(), HistoryError> {
        self.key.check("key", |name, candidate, is_exclusive| {
            if self.key.is_used { is_exclusive } else { candidate.has_several_values && KEY_NAMES.contains(&name) }
        })?;
        self.result.check("result", |name, _, is_exclusive| is_exclusive || RESULT_NAMES.contains(&name))
    }
}
