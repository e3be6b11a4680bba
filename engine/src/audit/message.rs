//! A message of a log: its fields under any usual spelling, and what they mean in Raft.

use super::count;
use serde_json::Value as Json;

/// The members of a JSON object.
pub(super) type Object = serde_json::Map<String, Json>;

/// The bound on the magnitude of indices and terms. The sum of two such numbers cannot overflow.
pub(super) const UNBOUNDED: i64 = 1 << 60;

/// Separates the type, the names and the values in [`Message::text`].
const SEPARATOR: char = '\0';
const MOST_FIELDS: usize = 12;
const MOST_LETTERS: usize = 40;

/// What a message is in Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Class {
    PreVote,
    PreVoteReply,
    Vote,
    VoteReply,
    Append,
    AppendReply,
    Snapshot,
    SnapshotReply,
    /// A leader's message that names no index of the log.
    Heartbeat,
    HeartbeatReply,
    /// A message with a term and an unknown type, which may tell its receiver anything.
    Unknown,
    /// A message that Raft's rules do not cover.
    Other,
}

impl Class {
    pub fn is_from_leader(self) -> bool {
        matches!(self, Class::Append | Class::Snapshot | Class::Heartbeat)
    }

    pub fn is_request(self) -> bool {
        self.is_from_leader() || matches!(self, Class::PreVote | Class::Vote)
    }

    pub fn is_election(self) -> bool {
        matches!(self, Class::PreVote | Class::PreVoteReply | Class::Vote | Class::VoteReply)
    }

    /// Returns whether a reply of this class can answer `request`. Programs share one type among several replies.
    pub fn answers(self, request: Class) -> bool {
        match self {
            Class::PreVoteReply => request == Class::PreVote,
            Class::VoteReply => request.is_election(),
            Class::SnapshotReply => request == Class::Snapshot,
            Class::HeartbeatReply => request == Class::Heartbeat,
            _ => request.is_from_leader(),
        }
    }
}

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
    /// Whether one of its entries seems to change the members.
    pub changes_members: bool,
    /// The term, or 0 if the message has none.
    pub term: i64,
    /// The candidate's last index, the index before the entries, a snapshot's last index, or the index that a reply confirms.
    pub index: Option<i64>,
    /// The term of the entry at `index`, or 0 in an empty log.
    pub log_term: Option<i64>,
    pub commit: Option<i64>,
    /// The number of entries.
    pub entries: Option<u32>,
    /// For each term among the entries: the number of entries up to its last one, and the term. Empty if the terms are unknown.
    pub entry_terms: Box<[(u32, i64)]>,
}

impl Message {
    pub fn new(from: u16, to: u16, type_name: &str, fields: &Object) -> Message {
        let name = plain(type_name);
        let has = |words: &[&str]| words.iter().any(|word| name.contains(word));
        let number = |names: &[&str]| field(fields, names).and_then(integer);
        let flag = |names: &[&str]| field(fields, names).and_then(Json::as_bool);
        // etcd and its ports use one structure for all messages.
        let is_etcd = name.starts_with("msg");
        let etcd = |name: &str| number(&[name]).filter(|_| is_etcd);

        let answer = flag(&["votegranted", "granted", "success"]);
        let is_reply = answer.is_some() || has(&["reply", "resp", "result"]) || name.ends_with("ack");
        let last = number(&["lastlogindex", "lastindex", "lastlogidx"]);
        let previous = number(&["prevlogindex", "previndex", "prevlogidx"]);
        let included = number(&["lastincludedindex", "snapshotindex"]);
        let commit = number(&["leadercommit", "leadercommitindex", "commitindex", "commit"]);
        let has_sender = is_etcd || field(fields, &["leaderid", "leader", "candidateid", "candidate"]).is_some();
        let term = number(&["term", "currentterm"]);
        let either = |request, reply| if is_reply { reply } else { request };
        let class = match () {
            _ if term.is_none() && answer.is_none() => Class::Other,
            _ if has(&["prevote"]) || has(&["vote"]) && fields.iter().any(marks_pre_vote) => {
                either(Class::PreVote, Class::PreVoteReply)
            }
            _ if has(&["vote"]) => either(Class::Vote, Class::VoteReply),
            _ if has(&["snap"]) && (is_reply || fields.len() == 1) => Class::SnapshotReply,
            _ if has(&["snap"]) && (has_sender || included.or(last).is_some()) => Class::Snapshot,
            _ if has(&["append", "msgapp"]) || has(&["heartbeat"]) && (previous.is_some() || answer.is_some()) => {
                either(Class::Append, Class::AppendReply)
            }
            _ if has(&["heartbeat"]) && (is_reply || !has_sender && commit.is_none()) => Class::HeartbeatReply,
            _ if has(&["heartbeat"]) => Class::Heartbeat,
            _ if term.is_none() || has(&["timeoutnow", "prop", "client", "transfer"]) => Class::Other,
            _ => Class::Unknown,
        };
        let index = match class {
            Class::Vote => last.or(etcd("index")),
            Class::Append => previous.or(etcd("index")),
            Class::Snapshot => included.or(last),
            Class::SnapshotReply => included,
            // A field that a program never sets is 0.
            Class::AppendReply => number(&["matchindex"]).or(etcd("index")).filter(|index| *index > 0),
            _ => None,
        };
        let mut agrees = answer.or(flag(&["reject"]).map(|reject| !reject));
        if class == Class::AppendReply && is_etcd && index.is_none() {
            // This is how etcd tells an old leader the new term.
            agrees = agrees.filter(|agrees| !agrees);
        }
        let entries = field(fields, &["entries", "logentries"]).filter(|_| class == Class::Append);
        let list = entries.and_then(Json::as_array).map_or(&[][..], Vec::as_slice);
        Message {
            from,
            to,
            text: text(type_name, fields),
            class,
            agrees,
            is_bare: !has_sender && last.or(previous).or(commit).is_none() && entries.is_none(),
            changes_members: list.iter().any(names_members),
            term: term.unwrap_or(0),
            index,
            log_term: number(&["lastlogterm", "lastterm", "prevlogterm", "prevterm", "logterm"])
                .map(|term| term.max(0)),
            commit,
            entries: entries.and_then(|entries| match entries {
                Json::Array(_) | Json::Null => Some(list.len() as u32),
                _ => integer(entries)?.try_into().ok(),
            }),
            entry_terms: entry_terms(list).unwrap_or_default().into(),
        }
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
}

/// Returns a name in lower case and without punctuation: `PrevLogIndex` and `prev_log_index` become one.
pub(super) fn plain(name: &str) -> String {
    letters(name).map(char::from).collect()
}

fn letters(name: &str) -> impl Iterator<Item = u8> {
    name.bytes().filter(u8::is_ascii_alphanumeric).map(|letter| letter.to_ascii_lowercase())
}

/// Returns whether `key` is a spelling of `name`, which is plain.
pub(super) fn spells(key: &str, name: &str) -> bool {
    key.len() >= name.len() && letters(key).eq(name.bytes())
}

/// Returns the member with the first of these plain names that `object` has.
pub(super) fn field<'a>(object: &'a Object, names: &[&str]) -> Option<&'a Json> {
    names.iter().find_map(|name| object.iter().find(|(key, _)| spells(key, name))).map(|(_, value)| value)
}

/// Reads an integer. The JSON of Protocol Buffers writes it as a string.
pub(super) fn integer(value: &Json) -> Option<i64> {
    value.as_i64().or_else(|| value.as_str()?.parse().ok()).filter(|number| (-UNBOUNDED..UNBOUNDED).contains(number))
}

fn entry_terms(entries: &[Json]) -> Option<Vec<(u32, i64)>> {
    let mut terms: Vec<(u32, i64)> = Vec::new();
    for (nth, entry) in (1..).zip(entries) {
        let term = integer(field(entry.as_object()?, &["term"])?)?;
        terms.pop_if(|(_, last)| *last == term);
        terms.push((nth, term));
    }
    Some(terms)
}

/// Returns whether a field of a vote, such as `IsPreElection: true` or `phase: "pre-vote"`, says that the vote is a trial.
fn marks_pre_vote((name, value): (&String, &Json)) -> bool {
    let word = plain(if *value == true { name } else { value.as_str().unwrap_or_default() });
    ["pre", "dry", "trial", "probe"].iter().any(|start| word.trim_start_matches("is").starts_with(start))
}

/// Returns whether an entry has a word with which programs name a change of the members.
pub(super) fn names_members(entry: &Json) -> bool {
    const WORDS: [&str; 8] =
        ["confchange", "config", "member", "voter", "addn", "removen", "addserver", "removeserver"];
    let is_named = |text: &str| {
        let text = plain(text);
        WORDS.iter().any(|word| text.contains(word))
    };
    match entry {
        Json::String(text) => text.len() <= MOST_LETTERS && is_named(text),
        Json::Object(members) => {
            members.iter().any(|(key, value)| !is_empty(value) && is_named(key) || names_members(value))
        }
        _ => false,
    }
}

/// Returns whether a value is one that encodings omit or exchange for another, as Go's does with `nil` and `[]`.
pub(super) fn is_empty(value: &Json) -> bool {
    value.is_null() || value.as_array().is_some_and(Vec::is_empty)
}

fn text(type_name: &str, fields: &Object) -> Box<str> {
    let mut text = String::with_capacity(128);
    let mut add = |part: &str| {
        let mut letters = part.chars().map(|letter| if letter.is_control() { ' ' } else { letter });
        text.extend(letters.by_ref().take(MOST_LETTERS));
        text.extend(letters.next().map(|_| '…'));
        text.push(SEPARATOR);
    };
    add(type_name);
    for is_term in [true, false] {
        for (name, value) in fields.iter().filter(|(name, _)| spells(name, "term") == is_term).take(MOST_FIELDS) {
            add(name);
            match value {
                Json::String(text) => add(text),
                Json::Array(items) => add(&(count(items.len(), "entry", "entries") + &of_terms(items))),
                Json::Null => add("none"),
                _ => add(&value.to_string()),
            }
        }
    }
    text.pop();
    text.as_str().into()
}

/// Returns " of term 2" or " of terms 1 to 3", if the items are entries with terms.
fn of_terms(items: &[Json]) -> String {
    match entry_terms(items).as_deref() {
        Some([(_, term)]) => format!(" of term {term}"),
        Some([(_, first), .., (_, last)]) => format!(" of terms {first} to {last}"),
        _ => String::new(),
    }
}
