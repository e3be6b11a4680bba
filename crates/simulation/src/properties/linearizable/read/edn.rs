//! Parses history entries in EDN, the Clojure data notation that Jepsen writes, and converts their values to JSON.
//!
//! An entry is a map, such as `{:process 0 :type :ok :f :read :value 1}`, or a row, such as `[0 :ok :read 1]`.

use super::super::error::{EdnError, EntryError};
use super::{Fields, Malformed, forms};
use clojure_reader::edn::{self, Edn};
use clojure_reader::error::{Code, Error};
use serde_json::Value as Json;

/// The maximum nesting depth of a meaningful value, which is a tagged `[key [old new]]`.
const MAX_DEPTH: u8 = 4;

/// Returns whether `text` begins with a record, such as `#jepsen.history.Op{…}`.
pub(super) fn begins_with_tagged_map(text: &str) -> bool {
    let in_tag = |character: char| character.is_alphanumeric() || "./-_".contains(character);
    text.strip_prefix('#').is_some_and(|tag| tag.trim_start_matches(in_tag).trim_start_matches(' ').starts_with("{:"))
}

/// Parses the map or row at the start of `text`, and returns its fields and its length in bytes. Unknown fields are
/// skipped without being parsed.
pub(super) fn parse_entry(text: &str) -> Result<(Fields, usize), Malformed> {
    let is_row = text.starts_with(['[', '(']);
    let tag_length = if begins_with_tagged_map(text) { text.find('{').unwrap_or(0) } else { 0 };
    let Some((forms, length)) =
        forms::split_collection(&text[tag_length..]).filter(|(forms, _)| is_row || forms.len() % 2 == 0)
    else {
        // Run the full parser to get a precise error.
        edn::read(text).map_err(|error| convert_error(error, text))?;
        return Err(Malformed::Syntax(EntryError::NotAMap, 0));
    };
    let read = |form: &str| {
        let offset = form.as_ptr() as usize - text.as_ptr() as usize;
        let line_breaks = || text[..offset].matches('\n').count();
        value(form).map_err(|malformed| match malformed {
            Malformed::Syntax(cause, within) => Malformed::Syntax(cause, line_breaks() + within),
            Malformed::Unfinished => Malformed::Syntax(EdnError::InvalidToken.into(), line_breaks()),
        })
    };
    let (mut fields, value) = if is_row {
        // As in columns, a type and a function need no colon.
        let read_column =
            |form: &&str| read(form).ok().filter(|json| !json.is_object()).unwrap_or_else(|| (*form).into());
        let mut columns: Vec<Json> = forms.iter().take(3).map(read_column).collect();
        columns.resize(forms.len(), Json::Null);
        (Fields::from_row(columns)?, forms.get(3).copied())
    } else {
        let form = |name: &str| {
            let mut matching = forms.chunks(2).filter(|pair| pair[0] == name);
            match (matching.next(), matching.next()) {
                (_, Some(_)) => Err(Malformed::Syntax(EdnError::DuplicateKey.into(), 0)),
                (pair, None) => Ok(pair.map(|pair| pair[1])),
            }
        };
        let field = |name| Ok(form(name)?.map(read).transpose()?.unwrap_or_default());
        let process = field(":process")?;
        let kind = field(":type")?;
        let f = field(":f")?;
        let [time, timestamp, ts] = [":time", ":timestamp", ":ts"].map(|name| field(name).unwrap_or_default());
        let key = field(":key")?;
        let result = field(":result")?;
        (Fields { process, kind, f, key, result, time, timestamp, ts, ..Fields::default() }, form(":value")?)
    };
    fields.value = match value.map(read).transpose() {
        Ok(value) => value,
        Err(_) if fields.ignores_value() => None,
        Err(error) => return Err(error),
    };
    Ok((fields, tag_length + length))
}

/// Reads the value with which `text` begins.
pub(super) fn value(text: &str) -> Result<Json, Malformed> {
    edn::read(text).map(|(form, _)| to_json(&form, MAX_DEPTH)).map_err(|error| convert_error(error, text))
}

fn field<'a, 'e>(map: &'a Edn<'e>, name: &str) -> Option<&'a Edn<'e>> {
    let Edn::Map(map) = map else { return None };
    map.iter().find(|(key, _)| matches!(key, Edn::Key(key) if key == name)).map(|(_, value)| value)
}

/// Converts EDN to JSON. A value that no register can hold becomes an empty object, which is rejected later if the
/// value is used.
fn to_json(form: &Edn<'_>, depth: u8) -> Json {
    let unsupported = || Json::Object(Default::default());
    match form {
        Edn::Nil => Json::Null,
        Edn::Bool(flag) => (*flag).into(),
        Edn::Int(integer) => (*integer).into(),
        Edn::Double(number) if number.is_finite() => number.0.into(),
        Edn::Str(text) => text.as_ref().into(),
        Edn::Key(name) => format!(":{name}").into(),
        _ if depth == 0 => unsupported(),
        Edn::Vector(items) | Edn::List(items) => items.iter().map(|item| to_json(item, depth - 1)).collect(),
        // Jepsen's pair of key and value is a record in some versions.
        Edn::Tagged(_, inner) => match (field(inner, "key"), field(inner, "value")) {
            (Some(key), Some(value)) => [key, value].map(|part| to_json(part, depth - 1)).into(),
            _ => to_json(inner, depth - 1),
        },
        _ => unsupported(),
    }
}

/// Converts an error of the EDN parser.
fn convert_error(error: Error, text: &str) -> Malformed {
    let cause = match error.code {
        // The parser reports a key without a value in the same way, at the closing brace.
        Code::UnexpectedEOF if error.ptr.is_some_and(|at| at < text.len()) => EdnError::KeyWithoutValue,
        Code::UnexpectedEOF => return Malformed::Unfinished,
        Code::HashMapDuplicateKey => EdnError::DuplicateKey,
        Code::SetDuplicateKey => EdnError::DuplicateElement,
        Code::InvalidEscape => EdnError::InvalidEscape,
        Code::InvalidNumber | Code::InvalidRadix(_) => EdnError::InvalidNumber,
        Code::UnmatchedDelimiter(bracket) => EdnError::UnmatchedBracket { bracket },
        _ => EdnError::InvalidToken,
    };
    // Count the lines here, because the parser treats a lone carriage return as a line break.
    let line_breaks = text.bytes().take(error.ptr.unwrap_or(0)).filter(|byte| *byte == b'\n').count();
    Malformed::Syntax(cause.into(), line_breaks)
}
