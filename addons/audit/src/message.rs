//! Interprets a logged message: decides which Raft message it is, and extracts the fields that the rules need.
//!
//! The audited program chooses its own names and may omit fields, so most of the results are optional.
//!
//! A message's [`Class`] is its role in Raft, such as `Append` for AppendEntries. The type name suggests a class, and
//! the fields must confirm it. The flags of [`Message`] record what could not be read, so that the checks do not
//! mistake an unreadable field for an absent one.

mod classification;

use super::class::Class;
use super::fields::{self, Fields, SEPARATOR};
use super::json::{Json, Member, UNBOUNDED, abbreviate, normalize};
use super::markers::entry_changes_members;
use super::names::{Field, Names, UnknownName, has_raft_keyword, is_generic};
use super::synonyms::{self, Synonyms};
use crate::json::JsonExt;
use classification::{classify, confirm_class, suggested_class};
use consensus_simulation::properties::local_rules::raft::EntryId;
use smallvec::SmallVec;
use std::num::NonZeroU32;

/// The keys under which a line can nest the fields of its message.
const PAYLOAD_KEYS: [&str; 2] = ["fields", "body"];

#[derive(Clone, Debug)]
pub(super) struct Message {
    pub from: u16,
    pub to: u16,
    /// The type and the abbreviated fields, as [`fields::summary`] joins them.
    summary: Box<str>,
    pub class: Class,
    /// Whether a reply grants the vote or accepts the entries.
    pub success: Option<bool>,
    /// Whether it lacks all fields that are specific to requests. It may then be a reply under the name of its request.
    pub lacks_request_fields: bool,
    pub has_unknown_fields: bool,
    /// Whether it was logged without a field of the paper, and has a field that may be that one under an unknown name.
    may_misname_field: bool,
    /// Whether its term or that of an entry is missing, and may be in a field that was not understood.
    has_unread_term: bool,
    /// Whether it is a reply whose answer may be in a field that was not understood.
    pub has_unread_answer: bool,
    /// Whether it has a field for entries whose value was not understood.
    pub has_unread_entries: bool,
    /// Whether its fields are printed as something other than an object, such as a string.
    pub has_invalid_fields: bool,
    /// Whether it has no term, and its type does not show that it is outside Raft.
    pub is_unidentified: bool,
    /// Whether it has a field for entries, or a list, which may be the entries under an unknown name.
    pub may_have_entries: bool,
    /// Whether one of its entries seems to change the members.
    pub changes_members: bool,
    /// The term, or 0 if the message has none.
    pub term: i64,
    /// The class's log index: `lastLogIndex`, `prevLogIndex`, `matchIndex`, or the last index that a snapshot message
    /// covers.
    pub index: Option<i64>,
    /// The term of the entry at `index`, or 0 in an empty log.
    pub log_term: Option<i64>,
    pub commit: Option<i64>,
    /// The number of entries.
    pub entries: Option<u32>,
    /// The entries' terms, as pairs of a cumulative entry count and a term: the terms 4, 4, 5 give `[(2, 4), (3, 5)]`.
    /// Empty if the terms are unknown.
    pub entry_terms: SmallVec<(u32, i64), 1>,
    /// A hash of each entry's command, if it has one. Empty if the terms are unknown.
    pub commands: SmallVec<Option<NonZeroU32>, 4>,
}

impl Message {
    /// Interprets a message. If a required part is missing, adds the names that were not understood to `unknown`. Adds
    /// the names whose meaning was inferred to `synonyms`.
    pub(crate) fn new(
        (from, to): (u16, u16),
        type_name: &str,
        members: &[Member<'_>],
        names: &Names,
        unknown: &mut Vec<UnknownName>,
        synonyms: &mut Synonyms,
    ) -> Message {
        let meaning = names.of_type(type_name);
        let mut fields = Fields::new(members, names);
        let name = normalize(meaning.unwrap_or(type_name));
        if let Some(class) = suggested_class(&name) {
            for synonym in fields.add_synonyms(class, names) {
                if synonym.is_ambiguous {
                    add_unknown_names(unknown, [synonym.name.as_str()], Some(type_name));
                }
                synonyms.add(synonym);
            }
        }

        // `None` means that the name is unknown, and `Some(Class::Other)` that the message is not part of Raft.
        let class_by_name =
            if meaning == Some("other") { Some(Class::Other) } else { classify(&name, members, &fields) };
        let class = confirm_class(class_by_name, &fields);
        // etcd and its ports use one structure for all messages.
        let is_etcd = name.starts_with("msg");
        let index = log_index(class, &fields, members, is_etcd);

        let is_rejection = fields.get(Field::Reject).and_then(fields::flag);
        let mut success = fields.answer().or(is_rejection.map(|reject| !reject));
        let lacks_answer = matches!(class, Class::VoteReply | Class::AppendReply) && success.is_none();
        if is_etcd && class == Class::AppendReply && index.is_none() && success == Some(true) {
            // etcd sends such a reply only to inform an old leader of the new term, so it acknowledges nothing.
            success = None;
        }

        let has_term = fields.number(Field::Term).is_some();
        let has_unmapped_name = fields.unknown().any(|name| !names.is_ignored(name));
        let log_term = if class == Class::Append { Field::PrevLogTerm } else { Field::LastLogTerm };
        let entries = fields.get(Field::Entries);
        let mut message = Message {
            from,
            to,
            summary: fields::summary(type_name, members),
            class,
            success,
            lacks_request_fields: !is_etcd && !has_request_field(&fields),
            has_unknown_fields: fields.has_unread(),
            may_misname_field: false,
            has_unread_term: !has_term && (has_unmapped_name || fields.get(Field::Term).is_some()),
            has_unread_answer: lacks_answer && fields.has_unread(),
            has_unread_entries: false,
            has_invalid_fields: !has_term && fields.unknown().any(|name| PAYLOAD_KEYS.contains(&name)),
            is_unidentified: class == Class::Other && class_by_name != Some(Class::Other),
            may_have_entries: entries.is_some() || members.iter().any(|(_, value)| value.as_array().is_some()),
            changes_members: false,
            term: fields.number(Field::Term).unwrap_or(0),
            index,
            log_term: fields.number(log_term).or(fields.number(Field::LogTerm)),
            commit: fields.number(Field::LeaderCommit),
            entries: None,
            entry_terms: SmallVec::new(),
            commands: SmallVec::new(),
        };
        if class == Class::Append
            && let Some(entries) = entries
        {
            let unknown_in_entries = message.read_entries(entries, names, synonyms);
            message.has_unread_entries = message.entries.is_none();
            message.has_unread_term |= unknown_in_entries.iter().any(|name| !names.is_ignored(name));
            add_unknown_names(unknown, unknown_in_entries.iter().map(String::as_str), Some(type_name));
        }
        message.may_misname_field = has_unmapped_name && class.is_request() && message.lacks_fields();
        message.report_unknown_names(type_name, class_by_name, &fields, unknown);
        message
    }

    /// Adds the names to `unknown` that the user could map in order to complete this message.
    fn report_unknown_names(
        &self,
        type_name: &str,
        class_by_name: Option<Class>,
        fields: &Fields<'_>,
        unknown: &mut Vec<UnknownName>,
    ) {
        // Do not ask the user to map a generic type such as `dict`, which all messages share.
        if class_by_name.is_none() && !is_generic(type_name) {
            add_unknown_names(unknown, [type_name], None);
        }

        let lacks_term = self.class != Class::Other && fields.number(Field::Term).is_none();
        let is_incomplete = lacks_term || self.lacks_fields();
        let is_raft_in_name_only = class_by_name.is_some_and(Class::is_raft) && self.class == Class::Other;
        if (class_by_name != Some(Class::Other) && is_incomplete) || is_raft_in_name_only {
            // A payload that is not an object holds all fields at once, so the user cannot map it to one of them.
            add_unknown_names(unknown, fields.unknown().filter(|name| !PAYLOAD_KEYS.contains(name)), Some(type_name));
        }
    }

    /// Reads the entries, or their number. Returns the unknown names in an entry that has no term.
    fn read_entries(&mut self, entries: &Json<'_>, names: &Names, synonyms: &mut Synonyms) -> Vec<String> {
        let Some(list) = entries.as_array() else {
            self.entries = if entries.is_empty() { Some(0) } else { entries.integer().and_then(|n| n.try_into().ok()) };
            return Vec::new();
        };
        self.entries = Some(list.len() as u32);
        self.changes_members = list.iter().any(entry_changes_members);
        let mut terms = SmallVec::new();
        let mut commands = SmallVec::with_capacity(list.len());

        let first = list.first().and_then(Json::object).unwrap_or_default();
        // If entries have no `term` field, look for a synonym such as `LogTerm` in the first entry.
        let mut term_name = None;
        if Fields::new(first, names).get(Field::Term).is_none()
            && let Some(synonym) = synonyms::of_entry_term(first)
            && !names.is_ignored(&synonym.name)
        {
            term_name = Some(normalize(&synonym.name));
            synonyms.add(synonym);
        }

        for (nth, entry) in (1..).zip(list) {
            let fields = Fields::new(entry.object().unwrap_or_default(), names);
            let term = fields.number(Field::Term).or_else(|| entry.member(term_name.as_ref()?)?.integer());
            let Some(term) = term else { return fields.unknown().map(str::to_owned).collect() };
            let stated_index = fields.number(Field::Index).filter(|index| *index > 0);
            if stated_index.zip(self.index).is_some_and(|(stated, previous)| stated != previous + i64::from(nth)) {
                // The entries do not directly follow `prevLogIndex`, so treat them as unknown.
                self.entries = None;
                return Vec::new();
            }
            match terms.last_mut() {
                Some((count, last_term)) if *last_term == term => *count = nth,
                _ => terms.push((nth, term)),
            }
            commands.push(fields.get(Field::Command).map(|command| NonZeroU32::MIN | command.fingerprint(0) as u32));
        }

        self.entry_terms = terms;
        self.commands = commands;
        Vec::new()
    }

    /// Returns whether the message lacks a field from Figure 2 of the Raft paper.
    pub(crate) fn lacks_fields(&self) -> bool {
        match self.class {
            Class::Vote => self.entry_id().is_none(),
            Class::Append => self.entry_id().is_none() || self.entries.is_none() || self.commit.is_none(),
            Class::Snapshot => self.index.is_none(),
            Class::VoteReply | Class::AppendReply => self.success.is_none(),
            _ => false,
        }
    }

    /// Returns whether a term, or a field of a request, may be in a field that was not understood.
    pub(crate) fn has_unread_field(&self) -> bool {
        self.class.is_raft() && (self.has_unread_term || (self.may_misname_field && self.lacks_fields()))
    }

    /// Returns whether its type indicates Raft, although its term was not read.
    pub(crate) fn seems_raft(&self) -> bool {
        if !self.is_unidentified {
            return false;
        }
        // Other protocols also have votes and heartbeats, so these keywords count only if the fields are unreadable.
        let name = normalize(self.type_name());
        name.contains("requestvote")
            || name.contains("appendentries")
            || (self.has_invalid_fields && has_raft_keyword(&name))
    }

    pub(crate) fn type_name(&self) -> &str {
        self.summary.split(SEPARATOR).next().unwrap_or_default()
    }

    pub(crate) fn fields(&self) -> String {
        let mut parts = self.summary.split(SEPARATOR).skip(1);
        let mut pairs = Vec::new();
        while let (Some(name), Some(value)) = (parts.next(), parts.next()) {
            pairs.push(format!("{name}: {value}"));
        }
        pairs.join(", ")
    }

    /// Returns the last index that a leader's message covers, or [`UNBOUNDED`] if that is unknown.
    pub(crate) fn end_index(&self) -> i64 {
        let entries = if self.class == Class::Append { self.entries } else { Some(0) };
        self.index.zip(entries).map_or(UNBOUNDED, |(index, entries)| index + i64::from(entries))
    }

    /// Returns the term of the leader's entry at `index`, if the message shows it.
    pub(crate) fn term_at(&self, index: i64) -> Option<i64> {
        match index - self.index? {
            ..0 => None,
            0 => self.log_term,
            nth => self.entry_terms.iter().find(|(last, _)| nth <= i64::from(*last)).map(|(_, term)| *term),
        }
    }

    /// Returns a candidate's last entry, or the entry before a leader's entries.
    pub(crate) fn entry_id(&self) -> Option<EntryId> {
        Some(EntryId { term: self.log_term?, index: self.index? })
    }

    /// Returns a lower bound of the last entry that an AppendEntries covers.
    pub(crate) fn last_entry(&self) -> Option<EntryId> {
        if self.class != Class::Append {
            return None;
        }
        let previous = self.entry_id()?;
        let index = previous.index + i64::from(self.entries.unwrap_or(0));
        Some(EntryId { term: self.term_at(index).unwrap_or(previous.term), index })
    }

    /// Returns whether a node that accepts this message may get `entry` from it.
    pub(crate) fn may_contain(&self, entry: EntryId) -> bool {
        if entry.index > self.end_index() {
            return false;
        }
        match self.class {
            Class::Snapshot => true,
            Class::Append => {
                self.index < Some(entry.index) && self.term_at(entry.index).is_none_or(|term| term == entry.term)
            }
            _ => false,
        }
    }
}

/// Returns the value of [`Message::index`].
fn log_index(class: Class, fields: &Fields<'_>, members: &[Member<'_>], is_etcd: bool) -> Option<i64> {
    let etcd_index = if is_etcd { fields.number(Field::Index) } else { None };
    match class {
        Class::Vote => fields.number(Field::LastLogIndex).or(etcd_index),
        Class::Append => fields.number(Field::PrevLogIndex).or(etcd_index),
        Class::Snapshot => {
            let last_included = fields.number(Field::LastIncludedIndex).or(fields.number(Field::LastLogIndex))?;
            Some(last_included + attached_entry_count(members))
        }
        // In a reply, 0 may mean that the program never sets the field.
        Class::SnapshotReply => fields.number(Field::LastIncludedIndex).filter(|index| *index > 0),
        Class::AppendReply => fields.number(Field::MatchIndex).or(etcd_index).filter(|index| *index > 0),
        _ => None,
    }
}

/// Returns whether any of the fields is specific to requests.
fn has_request_field(fields: &Fields<'_>) -> bool {
    let indices = [Field::LastLogIndex, Field::PrevLogIndex, Field::LeaderCommit];
    fields.get(Field::Sender).is_some()
        || fields.get(Field::Entries).is_some()
        || indices.into_iter().any(|field| fields.number(field).is_some())
}

/// Returns the number of log entries that are sent together with a snapshot.
fn attached_entry_count(members: &[Member<'_>]) -> i64 {
    let lists = members.iter().filter_map(|(_, value)| value.as_array());
    lists.filter(|list| list.iter().all(|item| item.object().is_some())).map(|list| list.len() as i64).sum()
}

fn add_unknown_names<'a>(
    unknown: &mut Vec<UnknownName>,
    names: impl IntoIterator<Item = &'a str>,
    field_of: Option<&str>,
) {
    for name in names {
        let field_of = field_of.map(|type_name| abbreviate(type_name).collect());
        UnknownName { name: name.to_owned(), field_of, is_kind: false }.add_to(unknown);
    }
}

/// Returns whether a field such as `Logs` may hold the leader's whole log, and not only the entries after
/// `prevLogIndex`.
pub(super) fn may_hold_whole_logs(messages: &[Message]) -> bool {
    let follows_entry = |message: &&Message| message.class == Class::Append && message.log_term > Some(0);
    let mut appends = messages.iter().filter(follows_entry).filter(|message| message.entries > Some(0)).peekable();
    // A whole log would reach `prevLogIndex`, and would not begin with a term after `prevLogTerm`.
    let is_suffix = |message: &Message| {
        message.entries.map(i64::from) < message.index
            || message.entry_terms.first().map(|(_, term)| *term) > message.log_term
    };
    appends.peek().is_some() && !appends.any(is_suffix)
}
