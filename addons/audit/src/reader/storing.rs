//! Stores the parsed events of a message log as compact [`Line`]s, by interning their nodes, messages and IDs.

use super::{MAX_EVENTS, MAX_NODES, Reader};
use crate::error::ReadErrorKind;
use crate::json::{JsonExt, fingerprint_of_members, hash_bytes};
use crate::message::Message;
use crate::record::{Call, RawMessage, Record, Records};
use crate::{Detail, Kind, Line, Log, NO_INDEX, NONE};
use indexmap::IndexSet;

impl Reader {
    /// Appends an event to the log. `records` describes the JSON object that the event came from.
    pub(super) fn add(&mut self, record: Record<'_>, records: &Records<'_>, time: u64) -> Result<(), ReadErrorKind> {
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
        self.log.accounting.continue_file();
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
        // Hash the caller first, so that a request and its reply get the same call ID.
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

/// Returns the index of `fingerprint` in `known`, and inserts it first if it is new.
fn intern(known: &mut IndexSet<u64>, fingerprint: u64) -> u32 {
    known.insert_full(fingerprint).0 as u32
}
