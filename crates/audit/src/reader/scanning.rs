//! Finds the JSON objects in a line of a message log, and records the parts of the line that are damaged or unknown.
//!
//! In `INFO {"kind":"se{"kind":"crash","node":1}`, the crash is read, and the text before it counts as a damaged event.
//! A [`Gap`] is the kind of event that such text may have held. The audit reports no violation that a lost event could
//! explain.

use super::Reader;
use crate::accounting::Reason;
use crate::damage::{self, Gap};
use crate::error::ReadErrorKind;
use crate::fields::mentions_membership;
use crate::json::{Json, Member};
use crate::names::UnknownName;
use crate::record;
use crate::unread::{self, UnreadEvent};

impl Reader {
    /// Reads all objects in `text`, and returns whether one of them is used. `time` is that of an enclosing object.
    pub(super) fn scan(&mut self, text: &str, time: u64) -> Result<bool, ReadErrorKind> {
        self.runs.read_output(text);
        let mut found = false;
        // The offset after the last parsed object.
        let mut parsed_end = 0;
        let mut search_start = 0;
        // `max` merges the guesses for several pieces of text, because a higher `Gap` is the more cautious guess.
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
        // Do not search within an object that looks like a message, because its values are payload.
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
}
