//! The one reader of history files: JSON, EDN, columns and logs, as Jepsen, Maelstrom, Knossos and Porcupine write them.
//!
//! Each notation yields the [`Fields`] of one entry after the other. This file gives them their meaning.

mod columns;
mod data_types;
mod edn;
mod forms;
mod json;
mod other_fields;
mod porcupine;

use super::history::{Entry, Function, History, Kind, MAX_BYTES, MAX_LINE_BYTES, MAX_LINES, Notation};
use super::options::Options;
use super::order::{self, Stamps, Time};
use crate::input::InputError;
use indexmap::IndexMap;
use other_fields::OtherFields;
use serde::Deserialize;
use serde_json::Value as Json;

impl Notation {
    /// Returns the notation in which the first entry of `text` is written.
    pub fn of(text: &str) -> Notation {
        let start = skip_separators(text.trim_start_matches('\u{feff}'));
        let outer = start;
        let start = start.strip_prefix(['[', '(']).map_or(start, skip_separators);
        if let Some(kind) = row_kind(outer).or_else(|| row_kind(start)) {
            return if kind.starts_with('"') { Notation::Json } else { Notation::Edn };
        }
        match start.strip_prefix('{').map(skip_separators) {
            Some(inside) if inside.starts_with(':') => Notation::Edn,
            Some(_) => Notation::Json,
            None if start.is_empty() || start.starts_with([']', ')']) => Notation::Json,
            None if edn::begins_with_tagged_map(start) => Notation::Edn,
            None => Notation::Columns,
        }
    }
}

/// Reads a history file in any [`Notation`]. The error is one sentence that names the line.
pub fn parse(text: &str) -> Result<History, String> {
    history(text, &Options::default())
}

/// Reads a history file as [`parse`] does, with options.
pub fn parse_with(text: &str, options: &Options) -> Result<History, InputError> {
    history(text, options).map_err(InputError::Unreadable)
}

fn history(text: &str, options: &Options) -> Result<History, String> {
    let mut history = History::written_in(Notation::of(text));
    history
        .start_with(options.initial.clone())
        .map_err(|cause| format!("the first value of the registers: {cause}"))?;
    let mut stamps = Stamps::default();
    let seen = read(text, &mut |line, entry, time, is_whole| {
        history.whole_operations |= is_whole;
        stamps.times.push(time);
        stamps.entries.push((entry.process, entry.kind == Kind::Invoke));
        history.push_at(line, entry)
    })?;
    stamps.whole_operations = history.whole_operations;
    history.ignored_fields = seen.other_fields.note();
    stamps.field = seen.other_fields.time;
    history.readings.extend(stamps.whole_operations.then_some(porcupine::CONVENTION));
    history.readings.extend(seen.flat_cas.then_some("a cas with three values is read as [key old new]"));
    history
        .readings
        .extend(seen.unreadable_time.then_some("not every time can be read, so the order of the file counts"));
    order::arrange(&mut history, &stamps, options.order)?;
    Ok(history)
}

/// Calls `each` with every entry of a client and the line on which it begins, in the order of the file. An error is one
/// sentence that names the line, and `each` need not name it.
pub fn entries(text: &str, mut each: impl FnMut(u32, Entry) -> Result<(), String>) -> Result<(), String> {
    read(text, &mut |line, entry, _, _| each(line, entry)).map(drop)
}

/// Receives a line, an entry, its time, and whether the file has it as one half of a whole operation.
type Each<'a> = dyn FnMut(u32, Entry, Option<Time>, bool) -> Result<(), String> + 'a;

fn read(text: &str, each: &mut Each<'_>) -> Result<Seen, String> {
    let text = text.trim_start_matches('\u{feff}');
    if text.len() > MAX_BYTES {
        return Err(format!("a history has at most {} MiB", MAX_BYTES >> 20));
    }
    if text.lines().count() > MAX_LINES {
        return Err(format!("line {}: a history has at most {MAX_LINES} lines", MAX_LINES + 1));
    }
    let mut open = OpenOperations::default();
    let mut take = |line, fields: Fields| {
        let mut pass = |fields: Fields, is_whole| {
            let times = [&fields.time, &fields.timestamp, &fields.ts];
            let time = times.into_iter().find_map(Time::of);
            open.seen.unreadable_time |= time.is_none() && times.iter().any(|time| !time.is_null());
            open.entry(fields)?.map_or(Ok(()), |entry| each(line, entry, time, is_whole))
        };
        match fields.kind.is_null().then(|| porcupine::split(&fields)).flatten() {
            Some(halves) => halves.into_iter().try_for_each(|half| pass(half, true)),
            None => pass(fields, false),
        }
    };
    let other_fields = match Notation::of(text) {
        Notation::Columns => columns::read(text, &mut take).map(|()| OtherFields::default()),
        notation => maps(text, notation, &mut take),
    }?;
    Ok(Seen { other_fields, ..open.seen })
}

/// The fields of an entry that matter, as the file has them. Keywords are strings that begin with a colon.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
struct Fields {
    process: Json,
    #[serde(rename = "type")]
    kind: Json,
    f: Json,
    key: Json,
    #[serde(deserialize_with = "super::history::present")]
    value: Option<Json>,
    result: Json,
    time: Json,
    timestamp: Json,
    ts: Json,
    // Those of Porcupine's operations.
    #[serde(rename = "ClientId")]
    client: Json,
    #[serde(rename = "Input")]
    input: Json,
    #[serde(rename = "Output")]
    output: Json,
    #[serde(rename = "Call")]
    call: Json,
    #[serde(rename = "Return")]
    returned: Json,
}

impl Fields {
    /// Reads process, type, function and value. In a failure, a fifth column describes the error.
    fn of_row(columns: Vec<Json>) -> Result<Fields, Malformed> {
        let (count, mut columns) = (columns.len(), columns.into_iter());
        let [process, kind, f] = [(); 3].map(|()| columns.next().unwrap_or_default());
        let fields = Fields { process, kind, f, value: columns.next(), ..Fields::default() };
        if count > 4 && !fields.ignores_value() {
            let cause =
                "expected a row [process type f value]; with a key, the value is [key value] or [key [old new]]";
            return Err(Malformed::Syntax(cause.to_owned(), 0));
        }
        Ok(fields)
    }

    fn ignores_value(&self) -> bool {
        matches!(word(&self.kind).as_deref(), Some("fail" | "info"))
            || word(&self.process).as_deref() == Some("nemesis")
    }
}

/// Returns the type of the row with which `text` begins, such as `[0 :ok :read 1]`, as the file has it.
fn row_kind(text: &str) -> Option<&str> {
    let mut words = text.strip_prefix(['[', '('])?.split([' ', '\t', '\n', '\r', ',']).filter(|word| !word.is_empty());
    let (process, second) = (words.next()?.trim_matches([':', '"']), words.next()?);
    let is_process = process == "nemesis" || process.parse::<u64>().is_ok();
    (is_process && kind(second.trim_matches([':', '"', ']', ')'])).is_some()).then_some(second)
}

/// Returns whether `text` begins with a row in EDN. Among other text, only the colon tells it.
fn begins_with_row(text: &str) -> bool {
    row_kind(text).is_some_and(|kind| kind.starts_with(':'))
}

/// Receives the fields of an entry with its line.
type Take<'a> = dyn FnMut(u32, Fields) -> Result<(), String> + 'a;

/// Why a text does not begin with a map.
enum Malformed {
    /// The text ends within the map.
    Unfinished,
    /// The cause, and the number of line breaks before it.
    Syntax(String, usize),
}

/// Reads maps one at a time, so that memory does not depend on the brackets around them.
fn maps(text: &str, notation: Notation, take: &mut Take<'_>) -> Result<OtherFields, String> {
    let first = if notation == Notation::Json { json::first } else { edn::first };
    let mut other_fields = OtherFields::default();
    let (mut rest, mut line, mut counted) = (text, 1, 0);
    let mut closing = None;
    loop {
        rest = skip_separators(rest);
        let offset = text.len() - rest.len();
        line += text.as_bytes()[counted..offset].iter().filter(|byte| **byte == b'\n').count();
        counted = offset;
        let inside = rest.strip_prefix(['[', '(']).map(skip_separators);
        let is_row = inside
            .is_some_and(|inside| inside.starts_with(|first: char| first.is_ascii_digit() || ":\"".contains(first)));
        let length = match (rest.chars().next(), closing) {
            (None, None) => return Ok(other_fields),
            (None, Some((bracket, opened))) => {
                return Err(format!("line {opened}: the closing {bracket} is missing; the file may be incomplete"));
            }
            (Some(opening @ ('[' | '(')), None) if !is_row => {
                closing = Some((if opening == '[' { ']' } else { ')' }, line));
                1
            }
            (Some(found), Some((bracket, _))) if found == bracket => {
                closing = None;
                1
            }
            (Some(start), _) if is_row || matches!(start, '{' | '#') => {
                let window = &rest[..rest.floor_char_boundary(MAX_LINE_BYTES)];
                let (mut fields, length) = first(window).map_err(|malformed| match malformed {
                    Malformed::Unfinished if window.len() < rest.len() => too_long(line),
                    Malformed::Unfinished => format!("line {line}: the file ends within this entry"),
                    Malformed::Syntax(cause, breaks) => format!("line {}: {cause}", line + breaks),
                })?;
                if word(&fields.process).as_deref() != Some("nemesis") {
                    other_fields.add(&window[..length], notation, &mut fields);
                }
                let invokes = word(&fields.kind).as_deref() == Some("invoke");
                take(line as u32, fields).map_err(|cause| {
                    let form = if invokes { None } else { porcupine::refusal(&window[..length]) };
                    format!("line {line}: {}", form.unwrap_or(cause))
                })?;
                length
            }
            _ => return Err(format!("line {line}: expected an entry in braces, found {}", quoted(rest))),
        };
        rest = &rest[length..];
    }
}

fn too_long(line: usize) -> String {
    format!("line {line}: an entry has at most {MAX_LINE_BYTES} bytes")
}

/// Skips white space, commas and the comments of EDN.
fn skip_separators(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches(|letter: char| letter.is_whitespace() || letter == ',');
        if !text.starts_with(';') {
            return text;
        }
        text = text.find('\n').map_or("", |end| &text[end..]);
    }
}

/// Returns the beginning of the first line of `text`, in quotes.
fn quoted(text: &str) -> String {
    let line = text.lines().next().unwrap_or("");
    let start: String = line.chars().take(30).collect();
    format!("{start:?}{}", if start.len() < line.len() { "…" } else { "" })
}

/// The forms that a file has used.
#[derive(Default)]
struct Seen {
    /// A `cas` with `[key old new]`.
    flat_cas: bool,
    /// An operation that names no register.
    keyless: bool,
    /// A time that is neither a number nor a date.
    unreadable_time: bool,
    other_fields: OtherFields,
}

#[derive(Default)]
struct OpenOperations {
    /// By process: the function of its open operation, and whether its value begins with the key.
    open: IndexMap<u64, (Function, bool)>,
    seen: Seen,
}

impl OpenOperations {
    /// Returns the entry that `fields` stand for, or `None` if they are about a fault.
    fn entry(&mut self, fields: Fields) -> Result<Option<Entry>, String> {
        let Some(process) = process(&fields).transpose() else { return Ok(None) };
        // The value of an operation on a register can be an error of any form.
        let is_open = process.as_ref().is_ok_and(|process| self.open.contains_key(process));
        if !is_open && let Some(refusal) = data_types::refusal(&fields) {
            return Err(refusal);
        }
        let process = process?;
        let kind = word(&fields.kind).and_then(|word| kind(&word));
        let kind = kind.ok_or_else(|| expected("type", "invoke, ok, fail or info", &fields.kind))?;
        let f = match &fields.f {
            Json::Null => None,
            name => Some(word(name).and_then(|word| function(&word)).ok_or_else(|| {
                let found = expected("f", "an operation on a register (read, write, cas, get, put or append)", name);
                format!("{found}; other data types are not supported")
            })?),
        };
        let mut result = match fields.result {
            Json::Null => None,
            Json::Bool(result) => Some(result),
            other => return Err(expected("result", "true or false", &other)),
        };
        let (mut key, mut value) = (key(&fields.key)?, fields.value);
        let (function, paired) = match (kind, f) {
            (Kind::Invoke, Some(f)) => {
                let paired = key.is_none() && has_key(f, value.as_ref());
                self.open.insert(process, (f, paired));
                self.seen.keyless |= key.is_none() && !paired;
                self.seen.flat_cas |= paired && value.as_ref().is_some_and(|value| value.get(2).is_some());
                if self.seen.flat_cas && self.seen.keyless {
                    return Err("a cas with three values is [key old new], but another operation has no key; without \
                                keys, a cas has [old new]"
                        .to_owned());
                }
                (f, paired)
            }
            // `History` says what is wrong with an entry that has no function or no invocation.
            _ => self.open.swap_remove(&process).unwrap_or((Function::Write, false)),
        };
        if paired && let Some(Json::Array(mut parts)) = value.take_if(|value| has_key(function, Some(&*value))) {
            key = self::key(&parts.remove(0))?;
            value = if parts.len() == 1 { parts.pop() } else { Some(parts.into()) };
        }
        match (kind, function) {
            // Jepsen copies the result of a read into its invocation, and writes errors in the place of values.
            (Kind::Invoke, Function::Read | Function::Get) | (Kind::Fail | Kind::Info, _) => value = None,
            // In Jepsen, a `cas` that finds another value fails.
            (Kind::Ok, Function::Cas) => result = result.or(Some(true)),
            _ => {}
        }
        Ok(Some(Entry { process, kind, f, key, value, result }))
    }
}

/// Returns whether `value` is `[key value]`, as in Jepsen's tests of independent registers, or `[key old new]`.
fn has_key(f: Function, value: Option<&Json>) -> bool {
    match value.and_then(Json::as_array).map(Vec::as_slice) {
        Some([_, inner]) => f != Function::Cas || inner.is_array(),
        Some([_, _, _]) => f == Function::Cas,
        _ => false,
    }
}

/// Returns the number of the client, or `None` for a process that injects faults.
fn process(fields: &Fields) -> Result<Option<u64>, String> {
    let name = word(&fields.process);
    let number = name.as_deref().map_or_else(|| fields.process.to_string(), str::to_owned);
    if let Ok(number) = number.strip_suffix(".0").unwrap_or(&number).parse() {
        return Ok(Some(number));
    }
    // To skip a client because of its name would make every history linearizable.
    let reports = word(&fields.kind).as_deref() == Some("info");
    let uses_register = word(&fields.f).is_none_or(|word| function(&word).is_some());
    if name.as_deref() == Some("nemesis") || reports && !uses_register {
        return Ok(None);
    }
    Err(expected("process", "a number from 0, or nemesis", &fields.process))
}

fn key(key: &Json) -> Result<Option<String>, String> {
    match key {
        Json::Null => Ok(None),
        Json::String(text) => Ok(Some(text.clone())),
        Json::Number(number) => Ok(Some(number.to_string())),
        other => Err(expected("key", "a string, a keyword or a number", other)),
    }
}

/// Returns a string or a keyword in lower case, without its colon.
fn word(json: &Json) -> Option<String> {
    Some(json.as_str()?.trim().trim_start_matches(':').to_ascii_lowercase())
}

fn kind(word: &str) -> Option<Kind> {
    Some(match word {
        "invoke" => Kind::Invoke,
        "ok" => Kind::Ok,
        "fail" => Kind::Fail,
        "info" => Kind::Info,
        _ => return None,
    })
}

fn function(word: &str) -> Option<Function> {
    Some(match word {
        "read" => Function::Read,
        "write" => Function::Write,
        "cas" => Function::Cas,
        "get" => Function::Get,
        "put" => Function::Put,
        "append" => Function::Append,
        _ => return None,
    })
}

fn expected(field: &str, wanted: &str, found: &Json) -> String {
    match found {
        Json::Null => format!("{field} is missing; expected {wanted}"),
        Json::String(text) => format!("{field}: expected {wanted}, found {}", quoted(text)),
        other => {
            format!("{field}: expected {wanted}, found {}", other.to_string().chars().take(30).collect::<String>())
        }
    }
}
