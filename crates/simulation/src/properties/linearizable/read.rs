//! Parses history files in JSON, EDN or column notation, as Jepsen, Maelstrom, Knossos and Porcupine write them.
//!
//! The submodule for each notation extracts the raw [`Fields`] of an entry, which is an invocation or a completion.
//! This file validates the fields and converts them into an [`Entry`].

mod columns;
mod data_types;
mod edn;
mod forms;
mod json;
mod other_fields;
mod porcupine;

use super::error::{EntryError, HistoryError};
use super::history::{Entry, Function, History, Kind, MAX_BYTES, MAX_LINE_BYTES, MAX_LINES, Notation};
use super::options::Options;
use super::order::{self, Time, Timestamps};
use crate::input::InputError;
use indexmap::IndexMap;
use other_fields::OtherFields;
use serde::Deserialize;
use serde_json::Value as Json;

const BYTE_ORDER_MARK: char = '\u{feff}';
/// The maximum number of characters of the input that a message quotes.
const MAX_QUOTED_CHARS: usize = 30;

impl Notation {
    /// Returns the notation in which the first entry of `text` is written.
    pub fn of(text: &str) -> Notation {
        let outer = skip_separators(text.trim_start_matches(BYTE_ORDER_MARK));
        let start = outer.strip_prefix(['[', '(']).map_or(outer, skip_separators);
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
pub fn try_parse(text: &str) -> Result<History, HistoryError> {
    try_parse_with(text, &Options::default())
}

/// Reads a history file as [`try_parse`] does, with options.
pub fn try_parse_with(text: &str, options: &Options) -> Result<History, HistoryError> {
    let mut history = History::with_notation(Notation::of(text));
    history.set_initial(options.initial.clone()).map_err(HistoryError::InitialValue)?;
    let mut timestamps = Timestamps::default();
    let features = read(text, &mut |line, entry, time, is_whole| {
        history.whole_operations |= is_whole;
        timestamps.times.push(time);
        timestamps.entries.push((entry.process, entry.kind == Kind::Invoke));
        history.push_at(line, entry)
    })?;
    timestamps.whole_operations = history.whole_operations;
    history.ignored_fields = features.other_fields.note();
    timestamps.field = features.other_fields.time;
    if timestamps.whole_operations {
        history.conventions.push(porcupine::CONVENTION);
    }
    if features.flat_cas {
        history.conventions.push("a cas with three values is read as [key old new]");
    }
    if features.unreadable_time {
        history.conventions.push("not every time can be read, so the order of the file counts");
    }
    order::arrange(&mut history, &timestamps, options.order)?;
    Ok(history)
}

/// Calls `each` with the line number and content of every client entry, in file order. Errors, including those from
/// `each`, are prefixed with the line number.
pub fn try_entries(text: &str, mut each: impl FnMut(u32, Entry) -> Result<(), String>) -> Result<(), HistoryError> {
    read(text, &mut |line, entry, _, _| each(line, entry).map_err(|message| EntryError::Callback { message })).map(drop)
}

/// Receives a line number, an entry, its timestamp, and whether the entry was split from a whole-operation record.
type EntryCallback<'a> = dyn FnMut(u32, Entry, Option<Time>, bool) -> Result<(), EntryError> + 'a;

fn read(text: &str, each: &mut EntryCallback<'_>) -> Result<FileFeatures, HistoryError> {
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    if text.len() > MAX_BYTES {
        return Err(HistoryError::TooLarge { max_bytes: MAX_BYTES });
    }
    if text.lines().count() > MAX_LINES {
        return Err(HistoryError::TooManyLines { max_lines: MAX_LINES });
    }
    let mut decoder = EntryDecoder::default();
    let mut on_fields = |line, fields: Fields| {
        let mut emit = |fields: Fields, is_whole| {
            let times = [&fields.time, &fields.timestamp, &fields.ts];
            let time = times.into_iter().find_map(Time::parse);
            decoder.features.unreadable_time |= time.is_none() && times.iter().any(|time| !time.is_null());
            decoder.entry(fields)?.map_or(Ok(()), |entry| each(line, entry, time, is_whole))
        };
        let halves = if fields.kind.is_null() { porcupine::split(&fields) } else { None };
        match halves {
            Some(halves) => halves.into_iter().try_for_each(|half| emit(half, true)),
            None => emit(fields, false),
        }
    };
    let other_fields = match Notation::of(text) {
        Notation::Columns => columns::read(text, &mut on_fields).map(|()| OtherFields::default()),
        notation => read_entries(text, notation, &mut on_fields),
    }?;
    Ok(FileFeatures { other_fields, ..decoder.features })
}

/// The known fields of an entry, not yet validated. EDN keywords become strings that begin with a colon.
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
    // The remaining fields belong to Porcupine's `Operation`.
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
    fn from_row(columns: Vec<Json>) -> Result<Fields, Malformed> {
        let count = columns.len();
        let mut columns = columns.into_iter();
        let [process, kind, f] = [(); 3].map(|()| columns.next().unwrap_or_default());
        let fields = Fields { process, kind, f, value: columns.next(), ..Fields::default() };
        if count > 4 && !fields.ignores_value() {
            return Err(Malformed::Syntax(EntryError::TooManyColumns, 0));
        }
        Ok(fields)
    }

    /// Returns whether the value is irrelevant, as it is for failures, unknown outcomes and Jepsen's fault injector.
    fn ignores_value(&self) -> bool {
        matches!(keyword(&self.kind).as_deref(), Some("fail" | "info"))
            || keyword(&self.process).as_deref() == Some("nemesis")
    }
}

/// Returns the raw type column if `text` begins with a row, such as `:ok` for `[0 :ok :read 1]`.
fn row_kind(text: &str) -> Option<&str> {
    let mut words = text.strip_prefix(['[', '('])?.split([' ', '\t', '\n', '\r', ',']).filter(|word| !word.is_empty());
    let process = words.next()?.trim_matches([':', '"']);
    let second = words.next()?;
    let is_process = process == "nemesis" || process.parse::<u64>().is_ok();
    (is_process && parse_kind(second.trim_matches([':', '"', ']', ')'])).is_some()).then_some(second)
}

/// Returns whether `text` begins with an EDN row. Only the keyword's colon distinguishes a row from other log output.
fn begins_with_row(text: &str) -> bool {
    row_kind(text).is_some_and(|kind| kind.starts_with(':'))
}

/// Receives the fields of an entry with its line.
type FieldsCallback<'a> = dyn FnMut(u32, Fields) -> Result<(), EntryError> + 'a;

/// The reason why an entry cannot be parsed.
enum Malformed {
    /// The text ends in the middle of the entry.
    Unfinished,
    /// The cause, and the number of line breaks before it.
    Syntax(EntryError, usize),
}

/// Parses JSON or EDN entries one at a time, so that an enclosing array is never built in memory.
fn read_entries(
    text: &str,
    notation: Notation,
    on_fields: &mut FieldsCallback<'_>,
) -> Result<OtherFields, HistoryError> {
    let parse_entry = if notation == Notation::Json { json::parse_entry } else { edn::parse_entry };
    let mut other_fields = OtherFields::default();
    let mut rest = text;
    let mut line = 1;
    let mut counted_until = 0;
    // Inside an enclosing array: its closing bracket, and the line on which it was opened.
    let mut closing = None;
    loop {
        rest = skip_separators(rest);
        let offset = text.len() - rest.len();
        line += text.as_bytes()[counted_until..offset].iter().filter(|byte| **byte == b'\n').count();
        counted_until = offset;
        let inside = rest.strip_prefix(['[', '(']).map(skip_separators);
        let is_row = inside
            .is_some_and(|inside| inside.starts_with(|first: char| first.is_ascii_digit() || ":\"".contains(first)));
        let length = match (rest.chars().next(), closing) {
            (None, None) => return Ok(other_fields),
            (None, Some((bracket, opened))) => {
                return Err(EntryError::UnclosedArray { bracket }.at_line(opened));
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
                let (mut fields, length) = parse_entry(window).map_err(|malformed| match malformed {
                    Malformed::Unfinished if window.len() < rest.len() => {
                        EntryError::TooLong { max_bytes: MAX_LINE_BYTES }.at_line(line)
                    }
                    Malformed::Unfinished => EntryError::UnexpectedEndOfFile.at_line(line),
                    Malformed::Syntax(cause, breaks) => cause.at_line(line + breaks),
                })?;
                if keyword(&fields.process).as_deref() != Some("nemesis") {
                    other_fields.add(&window[..length], notation, &mut fields);
                }
                let invokes = keyword(&fields.kind).as_deref() == Some("invoke");
                on_fields(line as u32, fields).map_err(|cause| {
                    let format_error = if invokes { None } else { porcupine::unsupported_error(&window[..length]) };
                    format_error.unwrap_or(cause).at_line(line)
                })?;
                length
            }
            _ => return Err(EntryError::NotAnEntry { found: quoted(rest) }.at_line(line)),
        };
        rest = &rest[length..];
    }
}

/// Skips white space, commas and the comments of EDN.
fn skip_separators(mut text: &str) -> &str {
    loop {
        text = text.trim_start_matches(|character: char| character.is_whitespace() || character == ',');
        if !text.starts_with(';') {
            return text;
        }
        text = text.find('\n').map_or("", |end| &text[end..]);
    }
}

/// Returns the beginning of the first line of `text`, in quotes.
fn quoted(text: &str) -> String {
    let line = text.lines().next().unwrap_or("");
    let start: String = line.chars().take(MAX_QUOTED_CHARS).collect();
    format!("{start:?}{}", if start.len() < line.len() { "…" } else { "" })
}

/// The special cases that the parser has encountered in a file.
#[derive(Default)]
struct FileFeatures {
    /// A `cas` with `[key old new]`.
    flat_cas: bool,
    /// An operation that names no register.
    keyless: bool,
    /// A time that is neither a number nor a date.
    unreadable_time: bool,
    other_fields: OtherFields,
}

/// Converts raw fields into entries. It tracks open operations, because a completion may omit its function.
#[derive(Default)]
struct EntryDecoder {
    /// By process: the function of its open operation, and whether its value begins with the key.
    open: IndexMap<u64, (Function, bool)>,
    features: FileFeatures,
}

impl EntryDecoder {
    /// Converts `fields` into an entry. Returns `None` if they describe an injected fault.
    fn entry(&mut self, fields: Fields) -> Result<Option<Entry>, EntryError> {
        let Some(process) = parse_process(&fields).transpose() else { return Ok(None) };
        // Skip the data type check for completions, whose value can be an error of any shape.
        let is_open = process.as_ref().is_ok_and(|process| self.open.contains_key(process));
        if !is_open && let Some(error) = data_types::unsupported_error(&fields) {
            return Err(error);
        }
        let process = process?;
        let kind = keyword(&fields.kind).and_then(|word| parse_kind(&word));
        let kind = kind.ok_or_else(|| field_error("type", "invoke, ok, fail or info", &fields.kind))?;
        let f = match &fields.f {
            Json::Null => None,
            name => {
                let function = keyword(name).and_then(|word| parse_function(&word));
                Some(function.ok_or_else(|| EntryError::UnsupportedFunction { found: excerpt(name) })?)
            }
        };
        let mut result = match fields.result {
            Json::Null => None,
            Json::Bool(result) => Some(result),
            other => return Err(field_error("result", "true or false", &other)),
        };
        let mut key = parse_key(&fields.key)?;
        let mut value = fields.value;
        let (function, value_has_key) = match (kind, f) {
            (Kind::Invoke, Some(f)) => {
                let value_has_key = key.is_none() && has_key(f, value.as_ref());
                self.open.insert(process, (f, value_has_key));
                self.features.keyless |= key.is_none() && !value_has_key;
                self.features.flat_cas |= value_has_key && value.as_ref().is_some_and(|value| value.get(2).is_some());
                if self.features.flat_cas && self.features.keyless {
                    return Err(EntryError::AmbiguousCas);
                }
                (f, value_has_key)
            }
            // `History` says what is wrong with an entry that has no function or no invocation.
            _ => self.open.swap_remove(&process).unwrap_or((Function::Write, false)),
        };
        if value_has_key && let Some(Json::Array(mut parts)) = value.take_if(|value| has_key(function, Some(&*value))) {
            key = parse_key(&parts.remove(0))?;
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
fn parse_process(fields: &Fields) -> Result<Option<u64>, EntryError> {
    let name = keyword(&fields.process);
    let number = name.as_deref().map_or_else(|| fields.process.to_string(), str::to_owned);
    if let Ok(number) = number.strip_suffix(".0").unwrap_or(&number).parse() {
        return Ok(Some(number));
    }
    // Skip only what is clearly a fault injector. Skipping all named clients would make any history linearizable.
    let is_info = keyword(&fields.kind).as_deref() == Some("info");
    let uses_register = keyword(&fields.f).is_none_or(|word| parse_function(&word).is_some());
    if name.as_deref() == Some("nemesis") || is_info && !uses_register {
        return Ok(None);
    }
    Err(field_error("process", "a number from 0, or nemesis", &fields.process))
}

fn parse_key(key: &Json) -> Result<Option<String>, EntryError> {
    match key {
        Json::Null => Ok(None),
        Json::String(text) => Ok(Some(text.clone())),
        Json::Number(number) => Ok(Some(number.to_string())),
        other => Err(field_error("key", "a string, a keyword or a number", other)),
    }
}

/// Returns a string or a keyword in lower case, without its colon.
fn keyword(json: &Json) -> Option<String> {
    Some(json.as_str()?.trim().trim_start_matches(':').to_ascii_lowercase())
}

fn parse_kind(word: &str) -> Option<Kind> {
    Some(match word {
        "invoke" => Kind::Invoke,
        "ok" => Kind::Ok,
        "fail" => Kind::Fail,
        "info" => Kind::Info,
        _ => return None,
    })
}

fn parse_function(word: &str) -> Option<Function> {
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

/// Returns the error for a missing or invalid field.
fn field_error(field: &'static str, expected: &'static str, found: &Json) -> EntryError {
    match found {
        Json::Null => EntryError::MissingField { field, expected },
        _ => EntryError::InvalidField { field, expected, found: excerpt(found) },
    }
}

/// Returns the beginning of `value`, for an error message.
fn excerpt(value: &Json) -> String {
    match value {
        Json::String(text) => quoted(text),
        other => other.to_string().chars().take(MAX_QUOTED_CHARS).collect(),
    }
}

/// Like [`try_parse`], but returns the error as text.
pub fn parse(text: &str) -> Result<History, String> {
    try_parse(text).map_err(|error| error.to_string())
}

/// Like [`try_parse_with`], but returns the error as text.
pub fn parse_with(text: &str, options: &Options) -> Result<History, InputError> {
    try_parse_with(text, options).map_err(|error| InputError::Unreadable(error.to_string()))
}

/// Like [`try_entries`], but returns the error as text.
pub fn entries(text: &str, each: impl FnMut(u32, Entry) -> Result<(), String>) -> Result<(), String> {
    try_entries(text, each).map_err(|error| error.to_string())
}
