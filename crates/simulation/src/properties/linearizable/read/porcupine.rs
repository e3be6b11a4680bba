//! Entries with the call and the return of an operation. Porcupine's `Operation` is read, with the input and the output
//! of its key-value model; other such forms are recognised and refused.

use super::super::order::Time;
use super::Fields;
use serde_json::Value as Json;

pub(super) const CONVENTION: &str = "the entries are read as operations of Porcupine's key-value model: Op 0 is get, 1 is \
                                     put and 2 is append, and operations whose times touch are concurrent";

/// The names of the two times in an entry with a whole operation.
const BEGINNINGS: &[&str] = &["call", "called", "start", "started", "begin", "invoke", "invoked", "invocation"];
const ENDS: &[&str] = &[
    "return",
    "returned",
    "ret",
    "end",
    "ended",
    "finish",
    "finished",
    "complete",
    "completed",
    "completion",
    "response",
];

/// Returns the invocation and the completion for an operation of the key-value model.
pub(super) fn split(fields: &Fields) -> Option<[Fields; 2]> {
    let (input, output) = (fields.input.as_object()?, fields.output.as_object()?);
    let (mut op, mut key, mut written, mut read) = (None, None, None, None);
    for (name, value) in input {
        match name.as_str() {
            "Op" | "op" => op = value.as_u64(),
            "Key" | "key" => key = value.as_str(),
            "Value" | "value" => written = Some(value.as_str()?),
            // Another field, such as a version or an error, belongs to another model.
            _ => return None,
        }
    }
    for (name, value) in output {
        read = if name.eq_ignore_ascii_case("value") { Some(value.as_str()?) } else { return None };
    }
    let (f, written, read) = match op? {
        0 if written.is_none_or(str::is_empty) => ("get", None, Some(read?)),
        1 => ("put", Some(written?), None),
        2 => ("append", Some(written?), None),
        _ => return None,
    };
    let (key, process) = (key?, fields.client.as_u64().unwrap_or(0));
    let entry = |kind: &str, value: Option<&str>, time: &Json| Fields {
        process: process.into(),
        kind: kind.into(),
        f: f.into(),
        key: key.into(),
        value: value.map(Json::from),
        time: time.clone(),
        ..Fields::default()
    };
    (Time::of(&fields.call)? <= Time::of(&fields.returned)?)
        .then(|| [entry("invoke", written, &fields.call), entry("ok", read, &fields.returned)])
}

/// Says what form the text of an entry has, if it is one of Porcupine's or has both times of an operation.
pub(super) fn refusal(entry: &str) -> Option<String> {
    let in_name = |letter: char| letter.is_alphanumeric() || "_-".contains(letter);
    // The names of fields: `"name":` in JSON, and `:name` in EDN.
    let json = entry.split("\":").map(|before| &before[before.trim_end_matches(in_name).len()..]);
    let edn = entry.split(':').skip(1).map(|after| after.split(|letter| !in_name(letter)).next().unwrap_or_default());
    let is_edn = !entry.contains("\":");
    let mut names: Vec<&str> = if is_edn { edn.collect() } else { json.collect() };
    if let Some(index) = names.iter().position(|name| is_edn && *name == "type") {
        names.drain(index..names.len().min(index + 2));
    }
    let plain = |name: &&str| {
        let name = name.replace(['_', '-'], "").to_ascii_lowercase();
        let units = ["timestamp", "time", "ts", "at", "ns", "us", "ms"];
        units.iter().find_map(|unit| name.strip_suffix(unit)).unwrap_or(&name).to_owned()
    };
    let names: Vec<String> = names.iter().map(plain).collect();
    let has = |known: &[&str]| names.iter().any(|name| known.contains(&name.as_str()));
    let form = if has(BEGINNINGS) && has(ENDS) {
        "the entry has both the call and the return of an operation, and that form is read only for Porcupine's \
         key-value model, with a Return that is not before its Call"
    } else if has(&["kind"]) && has(&["clientid"]) {
        "the entry is a call or a return in the form of Porcupine's Event, which is not read"
    } else {
        return None;
    };
    Some(format!("{form}; write two entries, of the types invoke and ok, each with process, f, value and time"))
}
