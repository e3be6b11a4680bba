//! Entries as EDN maps and vectors, and the values of EDN.

use super::{Fields, Malformed, forms};
use clojure_reader::edn::{self, Edn};
use clojure_reader::error::{Code, Error};
use serde_json::Value as Json;

/// The deepest value that has a meaning: `[key [old new]]` with a tag.
const DEPTH: u8 = 4;

const TWICE: &str = "a map has the same key twice";
const MALFORMED: &str = "a keyword, a tag or a character is malformed";

/// Returns whether `text` begins with a record, such as `#jepsen.history.Op{…}`.
pub(super) fn begins_with_tagged_map(text: &str) -> bool {
    let in_tag = |letter: char| letter.is_alphanumeric() || "./-_".contains(letter);
    text.strip_prefix('#').is_some_and(|tag| tag.trim_start_matches(in_tag).trim_start_matches(' ').starts_with("{:"))
}

/// Reads the map or the row with which `text` begins. Only the fields that matter are parsed.
pub(super) fn first(text: &str) -> Result<(Fields, usize), Malformed> {
    let is_row = text.starts_with(['[', '(']);
    let tag = if begins_with_tagged_map(text) { text.find('{').unwrap_or(0) } else { 0 };
    let Some((forms, length)) = forms::within(&text[tag..]).filter(|(forms, _)| is_row || forms.len() % 2 == 0) else {
        // The parser knows the cause.
        edn::read(text).map_err(|error| malformed(error, text))?;
        return Err(Malformed::Syntax("expected a map".to_owned(), 0));
    };
    let read = |form: &str| {
        let before = form.as_ptr() as usize - text.as_ptr() as usize;
        let breaks = || text[..before].matches('\n').count();
        value(form).map_err(|malformed| match malformed {
            Malformed::Syntax(cause, within) => Malformed::Syntax(cause, breaks() + within),
            Malformed::Unfinished => Malformed::Syntax(format!("not valid EDN: {MALFORMED}"), breaks()),
        })
    };
    let (mut fields, value) = if is_row {
        // As in columns, a type and a function need no colon.
        let head = |form: &&str| read(form).ok().filter(|json| !json.is_object()).unwrap_or_else(|| (*form).into());
        let mut columns: Vec<Json> = forms.iter().take(3).map(head).collect();
        columns.resize(forms.len(), Json::Null);
        (Fields::of_row(columns)?, forms.get(3).copied())
    } else {
        let form = |name: &str| {
            let mut own = forms.chunks(2).filter(|pair| pair[0] == name);
            match (own.next(), own.next()) {
                (_, Some(_)) => Err(Malformed::Syntax(format!("not valid EDN: {TWICE}"), 0)),
                (pair, None) => Ok(pair.map(|pair| pair[1])),
            }
        };
        let field = |name| Ok(form(name)?.map(read).transpose()?.unwrap_or_default());
        let (process, kind, f) = (field(":process")?, field(":type")?, field(":f")?);
        let [time, timestamp, ts] = [":time", ":timestamp", ":ts"].map(|name| field(name).unwrap_or_default());
        let (key, result) = (field(":key")?, field(":result")?);
        (Fields { process, kind, f, key, result, time, timestamp, ts, ..Fields::default() }, form(":value")?)
    };
    fields.value = value.map(read).transpose().or_else(|error| fields.ignores_value().then_some(None).ok_or(error))?;
    Ok((fields, tag + length))
}

/// Reads the value with which `text` begins.
pub(super) fn value(text: &str) -> Result<Json, Malformed> {
    edn::read(text).map(|(form, _)| json(&form, DEPTH)).map_err(|error| malformed(error, text))
}

fn field<'a, 'e>(map: &'a Edn<'e>, name: &str) -> Option<&'a Edn<'e>> {
    let Edn::Map(map) = map else { return None };
    map.iter().find(|(key, _)| matches!(key, Edn::Key(key) if key == name)).map(|(_, value)| value)
}

/// Converts a value. One that no register can hold becomes an empty object, which is refused where it matters.
fn json(form: &Edn<'_>, depth: u8) -> Json {
    let other = || Json::Object(Default::default());
    match form {
        Edn::Nil => Json::Null,
        Edn::Bool(flag) => (*flag).into(),
        Edn::Int(integer) => (*integer).into(),
        Edn::Double(number) if number.is_finite() => number.0.into(),
        Edn::Str(text) => text.as_ref().into(),
        Edn::Key(name) => format!(":{name}").into(),
        _ if depth == 0 => other(),
        Edn::Vector(items) | Edn::List(items) => items.iter().map(|item| json(item, depth - 1)).collect(),
        // Jepsen's pair of key and value is a record in some versions.
        Edn::Tagged(_, inner) => match (field(inner, "key"), field(inner, "value")) {
            (Some(key), Some(value)) => [key, value].map(|part| json(part, depth - 1)).into(),
            _ => json(inner, depth - 1),
        },
        _ => other(),
    }
}

fn malformed(error: Error, text: &str) -> Malformed {
    let cause = match error.code {
        // The parser reports a key without a value in the same way, at the closing brace.
        Code::UnexpectedEOF if error.ptr.is_some_and(|at| at < text.len()) => "a key of a map has no value".to_owned(),
        Code::UnexpectedEOF => return Malformed::Unfinished,
        Code::HashMapDuplicateKey => TWICE.to_owned(),
        Code::SetDuplicateKey => "a set has the same element twice".to_owned(),
        Code::InvalidEscape => r#"a string has an escape other than \t, \r, \n, \\ and \""#.to_owned(),
        Code::InvalidNumber | Code::InvalidRadix(_) => "a number is malformed or has more than 64 bits".to_owned(),
        Code::UnmatchedDelimiter(bracket) => format!("{bracket} closes no bracket"),
        _ => MALFORMED.to_owned(),
    };
    // The parser's own count of lines takes a lone carriage return for a line break.
    let breaks = text.bytes().take(error.ptr.unwrap_or(0)).filter(|byte| *byte == b'\n').count();
    Malformed::Syntax(format!("not valid EDN: {cause}"), breaks)
}
