//! A message of a log, and what it means in Raft.

use super::class::Class;
use super::fields::{self, Fields, SEPARATOR};
use super::json::{Json, Member, UNBOUNDED, plain, short};
use super::names::{Field, Names, UnknownName, is_generic, names_raft};
use super::synonyms::{self, Synonyms};
use consensus_simulation::properties::local_rules::raft::EntryId;
use smallvec::SmallVec;

/// The members of a line that hold all fields of its message.
const PAYLOADS: [&str; 2] = ["fields", "body"];

#[derive(Clone, Debug)]
pub(super) struct Message {
    pub from: u16,
    pub to: u16,
    /// The type, and then the name and the short value of each field.
    text: Box<str>,
    pub class: Class,
    /// Whether a reply grants or accepts.
    pub agrees: Option<bool>,
    /// Whether it lacks all fields that are specific to requests. It may then be a reply under the name of its request.
    pub is_bare: bool,
    pub has_unknown_fields: bool,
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
    /// The candidate's last index, the index before the entries, the last index of a snapshot's message, or the index that a reply confirms.
    pub index: Option<i64>,
    /// The term of the entry at `index`, or 0 in an empty log.
    pub log_term: Option<i64>,
    pub commit: Option<i64>,
    /// The number of entries.
    pub entries: Option<u32>,
    /// For each term among the entries: the number of entries up to its last one, and the term. Empty if the terms are unknown.
    pub entry_terms: SmallVec<[(u32, i64); 1]>,
    /// A hash of each entry's command. Empty if the commands are unknown.
    pub commands: SmallVec<[u32; 4]>,
}

impl Message {
    /// Reads a message, and adds the names that may hide a missing part of it to `unknown`. Adds the names that it
    /// reads by their words to `synonyms`.
    pub fn new(
        (from, to): (u16, u16),
        type_name: &str,
        members: &[Member<'_>],
        names: &Names,
        unknown: &mut Vec<UnknownName>,
        synonyms: &mut Synonyms,
    ) -> Message {
        let (meaning, mut fields) = (names.of_type(type_name), Fields::new(members, names));
        let name = plain(meaning.unwrap_or(type_name));
        for synonym in suggested_class(&name).map(|class| fields.add_synonyms(class, names)).unwrap_or_default() {
            note(unknown, synonym.is_doubtful.then_some(&*synonym.name), Some(type_name));
            synonyms.add(synonym);
        }
        // etcd and its ports use one structure for all messages.
        let is_etcd = name.starts_with("msg");
        let etcd_index = fields.number(Field::Index).filter(|_| is_etcd);
        let named = if meaning == Some("other") { Some(Class::Other) } else { class(&name, members, &fields) };
        let has_term = fields.number(Field::Term).is_some();
        let may_have_term = || has_term || fields.unknown().any(|name| plain(name).contains("term"));
        let class = match named {
            Some(class) if has_term || fields.answer().is_some() || class == Class::Other => class,
            _ if may_have_term() => Class::Unknown,
            _ => Class::Other,
        };
        let (last, previous) = (fields.number(Field::LastLogIndex), fields.number(Field::PrevLogIndex));
        let index = match class {
            Class::Vote => last.or(etcd_index),
            Class::Append => previous.or(etcd_index),
            Class::Snapshot => fields.number(Field::LastIncludedIndex).or(last).map(|last| last + tail(members)),
            Class::SnapshotReply => fields.number(Field::LastIncludedIndex).filter(|index| *index > 0),
            // A field that a program never sets is 0.
            Class::AppendReply => fields.number(Field::MatchIndex).or(etcd_index).filter(|index| *index > 0),
            _ => None,
        };
        let mut agrees = fields.answer().or(fields.get(Field::Reject).and_then(fields::flag).map(|reject| !reject));
        let lacks_answer = matches!(class, Class::VoteReply | Class::AppendReply) && agrees.is_none();
        if class == Class::AppendReply && is_etcd && index.is_none() {
            // This is how etcd tells an old leader the new term.
            agrees = agrees.filter(|agrees| !agrees);
        }
        let log_term = if class == Class::Append { Field::PrevLogTerm } else { Field::LastLogTerm };
        let (entries, commit) = (fields.get(Field::Entries), fields.number(Field::LeaderCommit));
        let has_sender = is_etcd || fields.get(Field::Sender).is_some();
        let mut message = Message {
            from,
            to,
            text: fields::text(type_name, members),
            class,
            agrees,
            is_bare: !has_sender && last.or(previous).or(commit).is_none() && entries.is_none(),
            has_unknown_fields: fields.has_unread(),
            has_unread_answer: lacks_answer && fields.has_unread(),
            has_unread_entries: false,
            has_invalid_fields: !has_term && fields.unknown().any(|name| PAYLOADS.contains(&name)),
            is_unidentified: class == Class::Other && named != Some(Class::Other),
            may_have_entries: entries.is_some() || members.iter().any(|(_, value)| value.list().is_some()),
            changes_members: false,
            term: fields.number(Field::Term).unwrap_or(0),
            index,
            log_term: fields.number(log_term).or(fields.number(Field::LogTerm)),
            commit,
            entries: None,
            entry_terms: SmallVec::new(),
            commands: SmallVec::new(),
        };
        if let Some(entries) = entries.filter(|_| class == Class::Append) {
            let in_entries = message.read_entries(entries, names, synonyms);
            message.has_unread_entries = message.entries.is_none();
            note(unknown, in_entries.iter().map(String::as_str), Some(type_name));
        }
        // No single meaning fits a type that all messages share.
        if named.is_none() && !is_generic(type_name) {
            note(unknown, [type_name], None);
        }
        if named != Some(Class::Other) && (!has_term && class != Class::Other || message.lacks_fields())
            || named.is_some_and(Class::is_raft) && class == Class::Other
        {
            // A payload that is not an object holds all fields at once, so no meaning fits it.
            note(unknown, fields.unknown().filter(|name| !PAYLOADS.contains(name)), Some(type_name));
        }
        message
    }

    /// Reads the entries, or their number. Returns the unknown names in an entry that has no term.
    fn read_entries(&mut self, entries: &Json<'_>, names: &Names, synonyms: &mut Synonyms) -> Vec<String> {
        let Some(list) = entries.list() else {
            self.entries = if entries.is_empty() { Some(0) } else { entries.integer().and_then(|n| n.try_into().ok()) };
            return Vec::new();
        };
        self.entries = Some(list.len() as u32);
        self.changes_members = list.iter().any(fields::names_members);
        let (mut terms, mut commands) = (SmallVec::new(), SmallVec::with_capacity(list.len()));
        let first = list.first().and_then(Json::object).unwrap_or_default();
        let lacks_term = Fields::new(first, names).get(Field::Term).is_none();
        let synonym = lacks_term.then(|| synonyms::of_entry_term(first)).flatten();
        let term_name = synonym.filter(|own| !names.is_ignored(&own.name)).map(|synonym| {
            let name = plain(&synonym.name);
            synonyms.add(synonym);
            name
        });
        for (nth, entry) in (1..).zip(list) {
            let fields = Fields::new(entry.object().unwrap_or_default(), names);
            let term = fields.number(Field::Term).or_else(|| entry.get(term_name.as_ref()?)?.integer());
            let Some(term) = term else { return fields.unknown().map(str::to_owned).collect() };
            let own_index = fields.number(Field::Index).filter(|index| *index > 0);
            if own_index.zip(self.index).is_some_and(|(own, previous)| own != previous + i64::from(nth)) {
                // The entries do not begin where the paper says.
                self.entries = None;
                return Vec::new();
            }
            match terms.last_mut() {
                Some((last, own)) if *own == term => *last = nth,
                _ => terms.push((nth, term)),
            }
            commands.extend(fields.get(Field::Command).map(|command| command.fingerprint(0) as u32));
        }
        self.entry_terms = terms;
        if commands.len() == list.len() {
            self.commands = commands;
        }
        Vec::new()
    }

    /// Returns whether it lacks a field that Figure 2 gives it.
    pub fn lacks_fields(&self) -> bool {
        match self.class {
            Class::Vote => self.entry_id().is_none(),
            Class::Append => self.entry_id().is_none() || self.entries.is_none() || self.commit.is_none(),
            Class::Snapshot => self.index.is_none(),
            Class::VoteReply | Class::AppendReply => self.agrees.is_none(),
            _ => false,
        }
    }

    /// Returns whether its type indicates Raft, although its term was not read.
    pub fn seems_raft(&self) -> bool {
        if !self.is_unidentified {
            return false;
        }
        // Other protocols also have votes and heartbeats, whose readable fields have no term.
        let name = plain(self.type_name());
        name.contains("requestvote") || name.contains("appendentries") || self.has_invalid_fields && names_raft(&name)
    }

    pub fn type_name(&self) -> &str {
        self.text.split(SEPARATOR).next().unwrap_or_default()
    }

    pub fn fields(&self) -> String {
        let mut parts = self.text.split(SEPARATOR).skip(1);
        Vec::from_iter(std::iter::from_fn(|| Some(format!("{}: {}", parts.next()?, parts.next()?)))).join(", ")
    }

    /// Returns the last index that a leader's message covers, which is unbounded if its fields do not tell.
    pub fn end(&self) -> i64 {
        let entries = if self.class == Class::Append { self.entries } else { Some(0) };
        self.index.zip(entries).map_or(UNBOUNDED, |(index, entries)| index + i64::from(entries))
    }

    /// Returns the term of the leader's entry at `index`, if the message shows it.
    pub fn term_at(&self, index: i64) -> Option<i64> {
        match index - self.index? {
            ..0 => None,
            0 => self.log_term,
            nth => self.entry_terms.iter().find(|(last, _)| nth <= i64::from(*last)).map(|(_, term)| *term),
        }
    }

    /// Returns a candidate's last entry, or the entry before a leader's entries.
    pub fn entry_id(&self) -> Option<EntryId> {
        Some(EntryId { term: self.log_term?, index: self.index? })
    }

    /// Returns a lower bound of the last entry that an AppendEntries covers.
    pub fn last(&self) -> Option<EntryId> {
        let previous = self.entry_id().filter(|_| self.class == Class::Append)?;
        let index = previous.index + i64::from(self.entries.unwrap_or(0));
        Some(EntryId { term: self.term_at(index).unwrap_or(previous.term), index })
    }

    /// Returns whether a node that accepts this message may get `entry` from it.
    pub fn may_bring(&self, entry: EntryId) -> bool {
        let has_index =
            self.index < Some(entry.index) && self.term_at(entry.index).is_none_or(|term| term == entry.term);
        entry.index <= self.end() && (self.class == Class::Snapshot || self.class == Class::Append && has_index)
    }
}

/// Returns the number of entries that a snapshot's message carries along.
fn tail(members: &[Member<'_>]) -> i64 {
    let lists = members.iter().filter_map(|(_, value)| value.list());
    lists.filter(|list| list.iter().all(|item| item.object().is_some())).map(|list| list.len() as i64).sum()
}

fn names_reply(name: &str) -> bool {
    ["reply", "resp", "result"].iter().any(|word| name.contains(word))
        || ["ack", "res", "ok"].iter().any(|end| name.ends_with(end))
}

/// Returns the class that the plain name of a type suggests, whatever fields the message has.
fn suggested_class(name: &str) -> Option<Class> {
    let classes = [
        ("vote", Class::Vote, Class::VoteReply),
        ("snap", Class::Snapshot, Class::SnapshotReply),
        ("append", Class::Append, Class::AppendReply),
        ("heartbeat", Class::Append, Class::AppendReply),
    ];
    let (_, request, reply) = classes.into_iter().find(|(word, ..)| name.contains(word))?;
    Some(if names_reply(name) { reply } else { request })
}

/// Returns the class that the plain name of a type stands for, if the audit knows a word in it.
fn class(name: &str, members: &[Member<'_>], fields: &Fields<'_>) -> Option<Class> {
    let has = |words: &[&str]| words.iter().any(|word| name.contains(word));
    let is_given = |field| fields.get(field).is_some();
    let has_answer = fields.answer().is_some();
    let is_reply = has_answer || names_reply(name);
    let has_sender = name.starts_with("msg") || is_given(Field::Sender);
    let either = |request, reply| if is_reply { reply } else { request };
    Some(match () {
        _ if has(&["prevote"]) || has(&["vote"]) && members.iter().any(fields::marks_pre_vote) => {
            either(Class::PreVote, Class::PreVoteReply)
        }
        _ if has(&["vote"]) => either(Class::Vote, Class::VoteReply),
        _ if has(&["snap"]) && (is_reply || members.len() == 1) => Class::SnapshotReply,
        _ if has(&["snap"]) && (has_sender || is_given(Field::LastIncludedIndex) || is_given(Field::LastLogIndex)) => {
            Class::Snapshot
        }
        _ if has(&["append", "msgapp"]) || has(&["heartbeat"]) && (is_given(Field::PrevLogIndex) || has_answer) => {
            either(Class::Append, Class::AppendReply)
        }
        _ if has(&["heartbeat"]) && (is_reply || !has_sender && !is_given(Field::LeaderCommit)) => {
            Class::HeartbeatReply
        }
        _ if has(&["heartbeat"]) => Class::Heartbeat,
        _ if has(&["timeoutnow", "prop", "client", "transfer"]) => Class::Other,
        _ => return None,
    })
}

fn note<'a>(unknown: &mut Vec<UnknownName>, names: impl IntoIterator<Item = &'a str>, field_of: Option<&str>) {
    for name in names {
        let field_of = field_of.map(|type_name| short(type_name).collect());
        UnknownName { name: name.to_owned(), field_of, is_kind: false }.add_to(unknown);
    }
}

/// Returns whether the messages leave open that a field such as `Logs` holds the leader's whole log.
pub(super) fn may_hold_whole_logs(messages: &[Message]) -> bool {
    let follows_entry = |own: &&Message| own.class == Class::Append && own.log_term > Some(0);
    let mut appends = messages.iter().filter(follows_entry).filter(|own| own.entries > Some(0)).peekable();
    let is_tail = |own: &Message| {
        own.entries.map(i64::from) < own.index || own.entry_terms.first().map(|first| first.1) > own.log_term
    };
    appends.peek().is_some() && !appends.any(is_tail)
}
