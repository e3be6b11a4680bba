//! Builds a [`Log`] from the files that a Raft implementation has printed.
//!
//! Events are JSON objects, which may be mixed with other output, spread over several lines, or damaged. Every line is
//! counted as either used or skipped, so that the report can say what the audit could not read.

mod scanning;
mod storing;

use super::accounting::{Location, Reason};
use super::class::Class;
use super::damage::Damage;
use super::error::{NoMessagesError, ReadError, ReadErrorKind};
use super::names::{Names, is_generic};
use super::runs::Runs;
use super::{Log, conventions, order, pairing, unread};
use consensus_simulation::input;
use indexmap::IndexSet;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read};

/// The maximum size in bytes of all files together, once they are unpacked.
pub const MAX_BYTES: u64 = 1 << 30;
/// The maximum number of events in all files together.
pub(crate) const MAX_EVENTS: usize = 5_000_000;
/// The maximum number of nodes, including clients.
pub const MAX_NODES: usize = 1000;
/// How many bytes at the start of a file are inspected to detect compression and the text encoding.
const SNIFFED_BYTES: u64 = 512;

/// Reads the files of one log.
#[derive(Debug, Default)]
pub struct Reader {
    log: Log,
    names: Names,
    bytes: u64,
    /// These sets intern hashes: a stored line refers to a node, a message and so on by its index in the set.
    nodes: IndexSet<u64>,
    messages: IndexSet<u64>,
    copies: IndexSet<u64>,
    calls: IndexSet<u64>,
    lives: IndexSet<u64>,
    /// For each message, the index in `copies` that its sends and receipts without an ID share. This saves a lookup.
    copy_groups_without_id: Vec<u32>,
    runs: Runs,
    /// How many lines count as used for the events at a location, wherever that is not exactly one.
    used_lines: BTreeMap<Location, usize>,
    file: FileState,
}

/// The state of the current file.
#[derive(Debug, Default)]
struct FileState {
    line: u32,
    /// The number of lines that have been counted as used or skipped.
    counted: u32,
    /// Why a part of the current line is not used.
    reason: Option<Reason>,
    events: usize,
    /// The events that may be lost in unreadable lines.
    damage: Damage,
    changes_members: bool,
    unfinished: Option<UnfinishedObject>,
}

/// An object that is spread over several indented lines.
#[derive(Debug)]
struct UnfinishedObject {
    first_line: u32,
    indentation: usize,
    text: String,
}

impl Reader {
    /// Returns a reader that also understands `names`.
    pub fn with_names(names: Names) -> Reader {
        Reader { names, ..Reader::default() }
    }

    /// Reads one whole file, which may be compressed with gzip.
    pub fn read(&mut self, file_name: &str, bytes: &[u8]) -> Result<(), ReadError> {
        self.read_bytes(file_name, bytes).map_err(|cause| ReadError { file: file_name.to_owned(), cause })
    }

    /// Reads one file from a stream. Plain text is read line by line, so it need not fit into memory.
    pub fn read_from(&mut self, file_name: &str, source: impl Read) -> Result<(), ReadError> {
        self.read_stream(file_name, source).map_err(|cause| ReadError { file: file_name.to_owned(), cause })
    }

    fn read_bytes(&mut self, file_name: &str, bytes: &[u8]) -> Result<(), ReadErrorKind> {
        self.begin_file(file_name);
        self.read_lines(&plain_lines(bytes)?)?;
        self.end_file()
    }

    fn read_stream(&mut self, file_name: &str, source: impl Read) -> Result<(), ReadErrorKind> {
        let mut source = BufReader::new(source.take(MAX_BYTES + 1));
        let mut buffer = Vec::new();
        source.by_ref().take(SNIFFED_BYTES).read_to_end(&mut buffer)?;
        if !input::has_plain_lines(&buffer) {
            source.read_to_end(&mut buffer)?;
            return self.read_bytes(file_name, &buffer);
        }
        self.begin_file(file_name);
        while source.read_until(b'\n', &mut buffer)? > 0 || !buffer.is_empty() {
            self.read_lines(&buffer)?;
            buffer.clear();
        }
        self.end_file()
    }

    /// Sorts the events of all files causally, and returns the log. Fails if no message was read.
    pub fn finish(mut self) -> Result<Log, NoMessagesError> {
        self.account_for_unknown_messages();
        let Reader { mut log, messages, copies, calls, runs, .. } = self;
        log.copies = copies.len();
        log.calls = calls.len();
        // Free the hash sets before the sorting below allocates more memory.
        drop((messages, copies, calls));
        if log.messages.is_empty() {
            return Err(no_messages_error(&log));
        }
        if runs.all.len() > 1 {
            let advice = if runs.are_split_at_start && !runs.has_test_output {
                " A node that keeps its disk must log restart, not start."
            } else {
                ""
            };
            log.notices.push(format!("The log has {} runs, which are checked separately.{advice}", runs.all.len()));
        }
        log.runs = runs.all;
        log.has_test_output = runs.has_test_output;
        log.has_uneven_runs = runs.are_uneven;
        log.conventions = conventions::infer(&mut log);
        if super::message::may_hold_whole_logs(&log.messages) {
            log.synonyms.mark_ambiguous(super::names::Field::Entries);
        }
        log.notices.extend(log.synonyms.notices());
        // If all of Raft's messages were recognised, the unknown types belong to clients or other layers.
        if log.is_raft() && log.messages.iter().all(|message| message.class != Class::Unknown) && log.has_replies() {
            log.unknown_names.retain(|unknown| unknown.field_of.is_some() || unknown.is_kind);
        }
        pairing::match_replies_by_meaning(&mut log);
        order::arrange(&mut log);
        Ok(log)
    }

    /// Counts the lines with unknown messages as unread. Only the whole log shows which messages those are.
    fn account_for_unknown_messages(&mut self) {
        let log = &mut self.log;
        unread::classify_unidentified(log);
        let mut previous = None;
        for event in 0..log.len() {
            let Some(message) = log.message(event).filter(|message| message.class == Class::Unknown) else { continue };
            let reason = if message.has_invalid_fields {
                Reason::InvalidFields
            } else if is_generic(message.type_name()) {
                Reason::GenericType
            } else {
                Reason::UnknownMessage
            };
            let line = &mut log.lines[event];
            line.lost_events = line.lost_events.saturating_add(1);
            let location = Location { file: line.file, line: line.number };
            let lines = self.used_lines.get(&location).copied().unwrap_or(1);
            // Several events can share a line, which must be counted only once.
            if previous.replace(location) != Some(location) && lines > 0 {
                let description = log.describe_fully(event);
                log.accounting.skip(reason, location, lines, &description);
            }
        }
    }

    /// Returns the number of events that have been read.
    pub(crate) fn events(&self) -> usize {
        self.log.len()
    }

    pub(crate) fn begin_file(&mut self, file_name: &str) {
        self.log.files.push(file_name.to_owned());
        self.runs.begin_file();
        self.file = FileState::default();
    }

    pub(crate) fn end_file(&mut self) -> Result<(), ReadErrorKind> {
        self.finish_object()?;
        self.log.accounting.end_file(self.file.line as usize);
        if self.file.events == 0 {
            let name = self.log.files.last().map_or("", String::as_str);
            self.log.notices.push(format!("No event was read from {name}."));
        } else if let Some(last) = self.log.lines.last() {
            self.runs.end_file(last.run);
        }
        Ok(())
    }

    pub(crate) fn read_lines(&mut self, bytes: &[u8]) -> Result<(), ReadErrorKind> {
        self.bytes += bytes.len() as u64;
        if self.bytes > MAX_BYTES {
            return Err(ReadErrorKind::TooManyBytes { limit: MAX_BYTES });
        }
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            let decoded = std::str::from_utf8(line).map(Into::into).or_else(|_| input::text(line));
            let text = decoded.unwrap_or_else(|_| String::from_utf8_lossy(line));
            for line in text.trim_end().split('\r') {
                self.file.line += 1;
                self.read_line(line)?;
            }
        }
        Ok(())
    }

    fn read_line(&mut self, line: &str) -> Result<(), ReadErrorKind> {
        let content = line.trim_start();
        let indentation = line.len() - content.len();
        if let Some(object) = &mut self.file.unfinished {
            let is_inside = indentation > object.indentation;
            if is_inside || content.starts_with('}') {
                object.text.extend(["\n", line]);
                return if is_inside { Ok(()) } else { self.finish_object() };
            }
            self.finish_object()?;
        }
        match content {
            "{" | "[{" => {
                self.file.unfinished =
                    Some(UnfinishedObject { first_line: self.file.line, indentation, text: line.into() });
            }
            _ => self.read_and_count(line, self.file.line)?,
        }
        Ok(())
    }

    /// Reads `text`, which spans the current line to `last_line`, and counts those lines as used or skipped.
    fn read_and_count(&mut self, text: &str, last_line: u32) -> Result<(), ReadErrorKind> {
        let has_events = self.scan(text, 0)?;
        // A line with events counts as used, unless another part of it may hold an event that could not be read.
        let reason = match self.file.reason.take() {
            Some(reason) if reason.is_unread() || !has_events => Some(reason),
            _ if has_events => None,
            _ if matches!(text.trim(), "" | "[" | "]") => Some(Reason::Blank),
            _ => Some(Reason::OtherOutput),
        };
        let location = Location { file: self.log.files.len() as u32 - 1, line: self.file.line };
        let lines = (last_line - self.file.counted) as usize;
        self.file.counted = last_line;
        if let Some(reason) = reason
            && lines > 0
        {
            self.log.accounting.skip(reason, location, lines, text);
        }
        let used = if reason.is_some() { 0 } else { lines };
        if has_events && used != 1 {
            self.used_lines.insert(location, used);
        }
        Ok(())
    }

    /// Parses the buffered multi-line object, if there is one. Its events get the number of its first line.
    fn finish_object(&mut self) -> Result<(), ReadErrorKind> {
        let Some(UnfinishedObject { first_line, text, .. }) = self.file.unfinished.take() else { return Ok(()) };
        let line = std::mem::replace(&mut self.file.line, first_line);
        self.read_and_count(&text, first_line + text.matches('\n').count() as u32)?;
        self.file.line = line;
        // As in `}, {`, the next object can begin in the same line.
        if let Some((_, last)) = text.rsplit_once('\n').filter(|(_, last)| last.ends_with('{')) {
            let indentation = last.len() - last.trim_start().len();
            self.file.unfinished = Some(UnfinishedObject { first_line: line, indentation, text: "{".into() });
        }
        Ok(())
    }
}

/// Returns the content of a file as lines that can be decoded one by one. It is borrowed only if it is unchanged.
pub(crate) fn plain_lines(bytes: &[u8]) -> Result<Cow<'_, [u8]>, ReadErrorKind> {
    let is_packed = bytes.starts_with(input::GZIP);
    let bytes = if is_packed { Cow::Owned(input::unpacked(bytes.to_vec(), MAX_BYTES as usize)?) } else { bytes.into() };
    if input::has_plain_lines(&bytes) { Ok(bytes) } else { Ok(input::text(&bytes)?.into_owned().into_bytes().into()) }
}

/// Finds the most specific reason why `log` has no messages.
fn no_messages_error(log: &Log) -> NoMessagesError {
    let file = if let [only] = &log.files[..] { Some(only.clone()) } else { None };
    if log.accounting.has(Reason::MissingKind) {
        NoMessagesError::MissingKind { file }
    } else if let Some(lines) = log.accounting.first_unread(&log.files) {
        NoMessagesError::Unreadable { file, lines }
    } else {
        NoMessagesError::NoneLogged { file }
    }
}
