//! Builds a [`Log`] from the files that a Raft implementation has printed.
//!
//! Events are JSON objects, which may be mixed with other output, spread over several lines, or damaged. Every line is
//! counted as either used or skipped, so that the report can say what the audit could not read.

use super::accounting::{Location, Reason};
use super::class::Class;
use super::damage::{self, Damage, Gap};
use super::error::{NoMessagesError, ReadError, ReadErrorKind};
use super::fields::mentions_membership;
use super::json::{Json, Member, fingerprint_of_members, hash_bytes};
use super::message::Message;
use super::names::{Names, UnknownName, is_generic};
use super::record::{self, Call, RawMessage, Record, Records};
use super::runs::Runs;
use super::unread::{self, UnreadEvent};
use super::{Detail, Kind, Line, Log, NO_INDEX, NONE, conventions, order, pairing};
use consensus_simulation::input;
use indexmap::IndexSet;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read};

/// The maximum size in bytes of all files together, once they are unpacked.
pub const MAX_BYTES: u64 = 1 << 30;
/// The maximum number of events in all files together.
pub const MAX_EVENTS: usize = 5_000_000;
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
    /// These sets intern hashes: a [`Line`] refers to a node, a message and so on by its index in the set.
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
        if bytes.starts_with(input::GZIP) {
            let bytes = input::unpacked(bytes.to_vec(), MAX_BYTES as usize)?;
            return self.read_text(file_name, &bytes);
        }
        self.read_text(file_name, bytes)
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
            if previous.replace(location) != Some(location) && lines > 0 {
                let description = log.describe_fully(event);
                log.accounting.skip(reason, location, lines, &description);
            }
        }
    }

    fn read_text(&mut self, file_name: &str, bytes: &[u8]) -> Result<(), ReadErrorKind> {
        self.begin_file(file_name);
        if input::has_plain_lines(bytes) {
            self.read_lines(bytes)?;
        } else {
            self.read_lines(input::try_text(bytes)?.as_bytes())?;
        }
        self.end_file()
    }

    fn begin_file(&mut self, file_name: &str) {
        self.log.files.push(file_name.to_owned());
        self.runs.begin_file();
        self.file = FileState::default();
    }

    fn end_file(&mut self) -> Result<(), ReadErrorKind> {
        self.finish_object()?;
        self.log.accounting.total += self.file.line as usize;
        if self.file.events == 0 {
            let name = self.log.files.last().map_or("", String::as_str);
            self.log.notices.push(format!("No event was read from {name}."));
        } else if let Some(last) = self.log.lines.last() {
            self.runs.end_file(last.run);
        }
        Ok(())
    }

    fn read_lines(&mut self, bytes: &[u8]) -> Result<(), ReadErrorKind> {
        self.bytes += bytes.len() as u64;
        if self.bytes > MAX_BYTES {
            return Err(ReadErrorKind::TooManyBytes { limit: MAX_BYTES });
        }
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            let decoded = std::str::from_utf8(line).map(Into::into).or_else(|_| input::try_text(line));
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

    /// Reads all objects in `text`, and returns whether one of them is used. `time` is that of an enclosing object.
    fn scan(&mut self, text: &str, time: u64) -> Result<bool, ReadErrorKind> {
        self.runs.read_output(text);
        let mut found = false;
        // The offset after the last parsed object.
        let mut parsed_end = 0;
        let mut search_start = 0;
        let mut gap = None;
        let mut has_fragment = false;
        while let Some(start) = text[search_start..].find('{').map(|start| search_start + start) {
            let mut values = serde_json::Deserializer::from_str(&text[start..]).into_iter();
            search_start = start + 1;
            if let Some(Ok(Json::Object(object))) = values.next() {
                gap = gap.max(damage::guess_lost_event(&text[parsed_end..start]));
                has_fragment |= damage::is_fragment(&text[parsed_end..start]);
                // A truncated event can be followed by a complete one on the same line.
                if (gap.is_some() || has_fragment) && record::records(&object, "", &self.names).is_some() {
                    self.skip_damage(gap.take());
                    has_fragment = false;
                }
                found |= self.read_object(&object, &text[parsed_end..start], time)?;
                parsed_end = start + values.byte_offset();
                search_start = parsed_end;
            }
        }
        gap = gap.max(damage::guess_lost_event(&text[parsed_end..]));
        if gap.is_some() || has_fragment || damage::is_fragment(&text[parsed_end..]) {
            if damage::is_second_half(text) && self.file.damage.precedes(self.file.line) {
                // Both halves of a split line hold the same event.
                self.skip(Reason::Damaged);
            } else {
                self.skip_damage(gap);
            }
        }
        Ok(found)
    }

    /// Records that a part of the current line is not used.
    fn skip(&mut self, reason: Reason) {
        self.file.reason = Some(self.file.reason.map_or(reason, |other| other.min(reason)));
    }

    /// Records invalid JSON. `gap` is the kind of event that it held, if that can be recognised.
    fn skip_damage(&mut self, gap: Option<Gap>) {
        self.skip_event(UnreadEvent { reason: Reason::Damaged, gap: gap.unwrap_or(Gap::Any), kind: None });
    }

    fn skip_event(&mut self, UnreadEvent { reason, gap, kind }: UnreadEvent<'_>) {
        self.skip(reason);
        self.file.damage.add(self.file.line, gap);
        if let Some(kind) = kind {
            self.file.changes_members |= gap != Gap::Message && mentions_membership(&Json::Text(kind.into()));
            UnknownName { name: kind.to_owned(), field_of: None, is_kind: true }.add_to(&mut self.log.unknown_names);
        }
    }

    /// Reads the events in `object`, and returns whether it was used. `before` is the text that precedes it.
    fn read_object(&mut self, object: &[Member<'_>], before: &str, time: u64) -> Result<bool, ReadErrorKind> {
        let time = record::time(object).unwrap_or(time);
        let Some(mut records) = record::records(object, before, &self.names) else {
            return self.read_unknown_object(object, time);
        };
        if records.begins_run {
            self.runs.begin_run();
        }
        for event in &records.unread {
            self.skip_event(*event);
        }
        if records.events.is_empty() && !records.begins_run && !records.changes_members {
            self.skip(Reason::IrrelevantEvent);
            return Ok(false);
        }
        self.file.changes_members |= records.changes_members;
        for record in std::mem::take(&mut records.events) {
            self.add(record, &records, time)?;
        }
        Ok(true)
    }

    /// Reads an object without a known kind, in which a logging library or a container may have wrapped a line.
    fn read_unknown_object(&mut self, object: &[Member<'_>], time: u64) -> Result<bool, ReadErrorKind> {
        let event = unread::event(object);
        let mut found = false;
        if event.is_none_or(|event| event.gap != Gap::Message) {
            for (_, value) in object {
                found |= self.read_wrapped(value, time)?;
            }
        }
        if let Some(event) = event
            && !found
        {
            self.skip_event(event);
        }
        Ok(found)
    }

    fn read_wrapped(&mut self, value: &Json<'_>, time: u64) -> Result<bool, ReadErrorKind> {
        match value {
            Json::Object(inner) => self.read_object(inner, "", time),
            Json::Text(text) => self.scan(text, time),
            Json::List(items) => {
                items.iter().try_fold(false, |found, item| Ok(self.read_wrapped(item, time)? || found))
            }
            _ => Ok(false),
        }
    }

    fn add(&mut self, record: Record<'_>, records: &Records<'_>, time: u64) -> Result<(), ReadErrorKind> {
        if self.log.lines.len() == MAX_EVENTS {
            return Err(ReadErrorKind::TooManyEvents { limit: MAX_EVENTS });
        }
        let Record { kind, detail, index, .. } = record;
        let node = self.intern_node(&record.node)?;
        let file = self.log.files.len() as u32 - 1;
        let life = records.life.map(|life| life.fingerprint(node.into()));
        let run = match records.cluster {
            Some(cluster) => {
                let new_life = if kind == Kind::Restart { life } else { None };
                self.runs.of_cluster(cluster.fingerprint(0), new_life)
            }
            None => self.runs.of_node(node, file, detail == Detail::FirstStart, record.message.is_some()),
        };
        let (may_follow_restart, lost_events) = self.file.damage.take(records.cluster.map(|_| run));
        let mut line = Line {
            kind,
            detail,
            may_follow_restart,
            lost_events,
            changes_members: std::mem::take(&mut self.file.changes_members),
            has_id: false,
            node,
            file,
            number: self.file.line,
            run,
            message: NONE,
            copy_group: NONE,
            call: NONE,
            life: life.map_or(NONE, |life| intern(&mut self.lives, life)),
            partner: NONE,
            index: index.unwrap_or(NO_INDEX),
            time,
        };
        if let Some(raw) = &record.message {
            self.add_message(raw, &mut line)?;
        }
        self.log.lines.push(line);
        self.file.events += 1;
        self.runs.resolve_lone_start(&mut self.log.lines);
        Ok(())
    }

    fn add_message(&mut self, raw: &RawMessage<'_>, line: &mut Line) -> Result<(), ReadErrorKind> {
        let peer = self.intern_node(&raw.peer)?;
        let (from, to) = if line.kind == Kind::Send { (line.node, peer) } else { (peer, line.node) };
        let hash_link = |first: u16, second: u16| hash_bytes(first.into(), &second.to_le_bytes());
        let key = fingerprint_of_members(hash_bytes(hash_link(from, to), raw.type_name.as_bytes()), &raw.fields);
        line.message = intern(&mut self.messages, key);
        let Log { messages, unknown_names, synonyms, .. } = &mut self.log;
        if line.message as usize == messages.len() {
            messages.push(Message::new((from, to), &raw.type_name, &raw.fields, &self.names, unknown_names, synonyms));
            self.copy_groups_without_id.push(NONE);
        }
        let is_request = messages[line.message as usize].class.is_request();
        let call = match raw.call {
            Some(Call::Shared(call)) => Some(call),
            Some(Call::OfRequest(call)) if is_request => Some(call),
            _ => None,
        };
        let caller_first = if is_request { hash_link(from, to) } else { hash_link(to, from) };
        line.call = call.map_or(NONE, |call| intern(&mut self.calls, call.fingerprint(caller_first)));
        line.has_id = raw.id.or(call).is_some();
        line.copy_group = match raw.id.or(call) {
            Some(id) => intern(&mut self.copies, id.fingerprint(key)),
            None => {
                let cached = &mut self.copy_groups_without_id[line.message as usize];
                if *cached == NONE {
                    *cached = intern(&mut self.copies, key);
                }
                *cached
            }
        };
        Ok(())
    }

    fn intern_node(&mut self, name: &str) -> Result<u16, ReadErrorKind> {
        let node = intern(&mut self.nodes, hash_bytes(0, name.as_bytes())) as usize;
        if node == MAX_NODES {
            return Err(ReadErrorKind::TooManyNodes { limit: MAX_NODES });
        }
        if node == self.log.nodes.len() {
            self.log.nodes.push(name.replace(char::is_control, " "));
        }
        Ok(node as u16)
    }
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

/// Returns the index of `fingerprint` in `known`, and inserts it first if it is new.
fn intern(known: &mut IndexSet<u64>, fingerprint: u64) -> u32 {
    known.insert_full(fingerprint).0 as u32
}
