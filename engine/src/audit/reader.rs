//! Reads the files of a log line by line, and finds the JSON among other output.

use super::message::{Class, Message, Object, is_empty};
use super::record::{self, Record};
use super::{Detail, Kind, Line, Log, count, order};
use crate::input;
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read};

/// The maximum size in bytes of all files together, once they are unpacked.
pub const MOST_BYTES: u64 = 1 << 30;
/// The maximum number of events in all files together.
pub const MOST_EVENTS: usize = 5_000_000;
/// The maximum number of nodes, including clients.
pub const MOST_NODES: usize = 1000;

/// The lines with which `go test` and the usual course's tester begin a test, which has a cluster of its own.
const TEST_HEADINGS: [&str; 3] = ["=== RUN", "Test (", "Test: "];

/// Reads the files of one log.
#[derive(Debug, Default)]
pub struct Reader {
    log: Log,
    bytes: u64,
    /// The number of each message and each node, by its fingerprint.
    messages: BTreeMap<u64, u32>,
    nodes: BTreeMap<u64, u32>,
    /// The file and the run of each node's latest event.
    latest: Vec<Option<(u32, u32)>>,
    /// The run in which a file begins, and the last run of any file.
    first_run: u32,
    last_run: u32,
    /// The first and the last run of the latest file with events.
    latest_runs: Option<(u32, u32)>,
    other_lines: usize,
    file: File,
}

/// The state of the present file.
#[derive(Debug, Default)]
struct File {
    line: u32,
    run: u32,
    events: usize,
    /// The number of damaged lines, and the first one.
    damaged: usize,
    first_damaged: u32,
    follows_gap: bool,
    changes_members: bool,
}

impl Reader {
    /// Reads one whole file. An error is one sentence.
    pub fn read(&mut self, file_name: &str, bytes: &[u8]) -> Result<(), String> {
        let named = |sentence: String| format!("{file_name}: {sentence}");
        if bytes.starts_with(input::GZIP) {
            let bytes = input::unpacked(bytes.to_vec(), MOST_BYTES as usize).map_err(|error| named(error.into()))?;
            return self.read_text(file_name, &bytes).map_err(named);
        }
        self.read_text(file_name, bytes).map_err(named)
    }

    /// Reads one file piece by piece, so that it need not fit into memory.
    pub fn read_from(&mut self, file_name: &str, source: impl Read) -> Result<(), String> {
        let failed = |error: std::io::Error| format!("{file_name}: {error}");
        let mut source = BufReader::new(source.take(MOST_BYTES + 1));
        let mut piece = Vec::new();
        source.by_ref().take(512).read_to_end(&mut piece).map_err(failed)?;
        if !input::has_plain_lines(&piece) {
            source.read_to_end(&mut piece).map_err(failed)?;
            return self.read(file_name, &piece);
        }
        self.begin(file_name);
        while source.read_until(b'\n', &mut piece).map_err(failed)? > 0 || !piece.is_empty() {
            self.lines(&piece).map_err(|sentence| format!("{file_name}: {sentence}"))?;
            piece.clear();
        }
        self.end();
        Ok(())
    }

    /// Puts the events of all files into order. An error is one sentence.
    pub fn finish(self) -> Result<Log, String> {
        let Reader { mut log, messages, other_lines, last_run, .. } = self;
        drop(messages);
        if log.messages.is_empty() {
            let example = r#"{"kind":"send","from":0,"to":1,"type":"RequestVote","fields":{"term":1}}"#;
            let name = if let [file] = &log.files[..] { file } else { "the log" };
            return Err(format!("{name} has no message; print each one as a line such as {example}"));
        }
        if other_lines > 0 {
            log.notices.push(format!("Skipped {} of other output.", count(other_lines, "line", "lines")));
        }
        if last_run > 0 {
            log.notices.push(format!(
                "The log has {} runs, which are checked separately: a test begins, a node starts again, or a node is in two files. \
                 A node that keeps its disk must log restart, not start.",
                last_run + 1
            ));
        }
        complete(&mut log.messages);
        order::arrange(&mut log);
        Ok(log)
    }

    fn read_text(&mut self, file_name: &str, bytes: &[u8]) -> Result<(), String> {
        self.begin(file_name);
        if input::has_plain_lines(bytes) {
            self.lines(bytes)?;
        } else {
            self.lines(input::text(bytes)?.as_bytes())?;
        }
        self.end();
        Ok(())
    }

    fn begin(&mut self, file_name: &str) {
        self.log.files.push(file_name.to_owned());
        self.file = File { run: self.first_run, ..File::default() };
    }

    fn end(&mut self) {
        let File { line, events, damaged, first_damaged, .. } = self.file;
        if let Some(last) = self.log.lines.last().filter(|_| events > 0) {
            let earlier = self.latest_runs.replace((self.first_run, last.run));
            self.log.has_uneven_runs |=
                earlier.is_some_and(|(first, other)| first == self.first_run && other != last.run);
        }
        let name = self.log.files.last().map_or("", String::as_str);
        self.log.notices.push(match damaged {
            0 if events > 0 => return,
            0 => format!("{name} has no events."),
            1 if first_damaged == line => format!("The last line of {name} is cut off."),
            _ => format!(
                "Skipped {} of {name}, first line {first_damaged}.",
                count(damaged, "damaged or incomplete line", "damaged or incomplete lines")
            ),
        });
    }

    fn lines(&mut self, bytes: &[u8]) -> Result<(), String> {
        self.bytes += bytes.len() as u64;
        if self.bytes > MOST_BYTES {
            return Err(format!("the log has more than {MOST_BYTES} bytes; audit one run at a time"));
        }
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            let decoded = std::str::from_utf8(line).map(Into::into).or_else(|_| input::text(line));
            let text = decoded.unwrap_or_else(|_| String::from_utf8_lossy(line));
            for line in text.trim_end().split('\r') {
                self.file.line += 1;
                if !self.scan(line, 0)? && !line.is_empty() {
                    self.other_lines += 1;
                }
            }
        }
        Ok(())
    }

    /// Reads all objects in `text`, and returns whether one belongs to the log. `time` is that of an enclosing object.
    fn scan(&mut self, mut text: &str, time: u64) -> Result<bool, String> {
        if TEST_HEADINGS.iter().any(|heading| text.starts_with(heading)) {
            self.next_run();
        }
        let (mut found, mut is_examined) = (false, false);
        while let Some(start) = text.find('{') {
            text = &text[start..];
            let mut values = serde_json::Deserializer::from_str(text).into_iter();
            if let Some(Ok(Json::Object(object))) = values.next() {
                found |= self.object(&object, time)?;
                text = &text[values.byte_offset()..];
            } else {
                if !is_examined && text.starts_with("{\"") {
                    is_examined = true;
                    if may_be_event(text) {
                        found = true;
                        self.skip_damaged();
                    }
                }
                text = &text[1..];
            }
        }
        Ok(found)
    }

    fn object(&mut self, object: &Object, time: u64) -> Result<bool, String> {
        let time = record::time(object).unwrap_or(time);
        let Some(records) = record::records(object) else {
            // A logging library or a container has wrapped the line.
            let mut found = false;
            for value in object.values() {
                found |= match value {
                    Json::Object(inner) => self.object(inner, time)?,
                    Json::String(text) => self.scan(text, time)?,
                    _ => false,
                };
            }
            return Ok(found);
        };
        if records.begins_run {
            self.next_run();
        }
        if records.is_incomplete {
            self.skip_damaged();
        }
        self.file.changes_members |= records.changes_members;
        for record in records.events {
            self.add(record, time)?;
        }
        Ok(true)
    }

    fn skip_damaged(&mut self) {
        if self.file.damaged == 0 {
            self.file.first_damaged = self.file.line;
        }
        self.file.damaged += 1;
        self.file.follows_gap = true;
    }

    /// Begins another run, unless the present one has no message yet.
    fn next_run(&mut self) {
        let this = (self.log.files.len() as u32 - 1, self.file.run);
        let mut lines = self.log.lines.iter().rev().take(MOST_NODES).take_while(|line| (line.file, line.run) == this);
        if lines.any(|line| line.message.is_some()) {
            self.file.run += 1;
        }
    }

    fn add(&mut self, mut record: Record<'_>, time: u64) -> Result<(), String> {
        if self.log.lines.len() == MOST_EVENTS {
            return Err(format!("the log has more than {MOST_EVENTS} events; audit one run at a time"));
        }
        let (node, file) = (self.node(&record.node)?, self.log.files.len() as u32 - 1);
        match self.latest[usize::from(node)] {
            // The order of two files of one node is unknown, and they may be of different clusters.
            Some((other, run)) if other != file && run >= self.file.run => {
                self.first_run = self.last_run + 1;
                self.file.run = self.first_run;
            }
            Some(latest) if latest == (file, self.file.run) && record.detail == Detail::FirstStart => {
                self.next_run();
                if self.file.run == latest.1 {
                    record.detail = Detail::None;
                }
            }
            _ => {}
        }
        let run = self.file.run;
        self.latest[usize::from(node)] = Some((file, run));
        self.last_run = self.last_run.max(run);

        let mut message = None;
        if let Some(sent) = record.message {
            let peer = self.node(&sent.peer)?;
            let (from, to) = if record.kind == Kind::Send { (node, peer) } else { (peer, node) };
            let ends = u64::from(run) << 32 | u64::from(from) << 16 | u64::from(to);
            let envelope = mix(mix(0, &ends.to_le_bytes()), sent.type_name.as_bytes());
            let key = fingerprint_of_members(sent.id.map_or(envelope, |id| fingerprint(envelope, id)), &sent.fields);
            let messages = &mut self.log.messages;
            message = Some(*self.messages.entry(key).or_insert(messages.len() as u32));
            if message == Some(messages.len() as u32) {
                messages.push(Message::new(from, to, sent.type_name, &sent.fields));
            }
        }
        let Record { kind, detail, index, .. } = record;
        let File { line: number, follows_gap, changes_members, .. } = self.file;
        let (partner, follows_run) = (None, run > self.first_run);
        let line = Line {
            kind,
            detail,
            follows_gap,
            changes_members,
            node,
            file,
            number,
            run,
            follows_run,
            message,
            partner,
            index,
            time,
        };
        self.log.lines.push(line);
        self.file = File { events: self.file.events + 1, follows_gap: false, changes_members: false, ..self.file };
        Ok(())
    }

    fn node(&mut self, name: &str) -> Result<u16, String> {
        let nodes = &mut self.log.nodes;
        let number = *self.nodes.entry(mix(0, name.as_bytes())).or_insert(nodes.len() as u32) as usize;
        if number == MOST_NODES {
            return Err(format!("the log has more than {MOST_NODES} nodes; give each node one name in all lines"));
        }
        if number == nodes.len() {
            nodes.push(name.replace(char::is_control, " "));
            self.latest.push(None);
        }
        Ok(number as u16)
    }
}

/// Returns whether `text`, which is not JSON, may be the remains of an event.
fn may_be_event(text: &str) -> bool {
    const KEYS: [&str; 5] = ["\"kind\"", "\"fields\"", "\"event\"", "\"from\"", "\"index\""];
    !text.contains(',') || KEYS.iter().any(|key| text.contains(key))
}

/// Completes the messages whose encoding omits empty fields, from others that have those fields.
fn complete(messages: &mut [Message]) {
    let has_entries = messages.iter().any(|message| message.entries > Some(0));
    for (request, reply) in [(Class::Vote, Class::VoteReply), (Class::Append, Class::AppendReply)] {
        let name = messages.iter().find(|message| message.class == reply).map(|reply| reply.type_name().to_owned());
        for message in messages.iter_mut().filter(|message| message.class == request) {
            if message.is_bare && name.as_deref() == Some(message.type_name()) {
                message.class = reply;
            } else if has_entries {
                message.entries.get_or_insert(0);
            }
        }
    }
}

/// Continues the FNV-1a hash `state` with `bytes`, and spreads its bits.
fn mix(state: u64, bytes: &[u8]) -> u64 {
    let start = state ^ 0xcbf2_9ce4_8422_2325;
    let hash = bytes.iter().fold(start, |hash, byte| (hash ^ u64::from(*byte)).wrapping_mul(0x100_0000_01b3));
    (hash ^ hash >> 32).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29)
}

/// Returns a hash that ignores the order of members and those that are empty.
fn fingerprint(state: u64, value: &Json) -> u64 {
    match value {
        Json::Object(members) => fingerprint_of_members(state, members),
        Json::Array(items) => items.iter().fold(state, fingerprint),
        Json::String(text) => mix(state, text.as_bytes()),
        Json::Number(number) => {
            let bits = number.as_u64().or(number.as_f64().map(|number| number.to_bits()));
            mix(state, &bits.unwrap_or(0).to_le_bytes())
        }
        _ => mix(state, &[u8::from(*value == true)]),
    }
}

fn fingerprint_of_members(state: u64, members: &Object) -> u64 {
    let given = members.iter().filter(|(_, value)| !is_empty(value));
    given.fold(state, |sum, (key, value)| sum.wrapping_add(fingerprint(mix(state, key.as_bytes()), value)))
}
