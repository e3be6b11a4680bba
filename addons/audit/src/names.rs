//! Maps the names of fields, message types and event kinds in an audited log to their meanings in Raft.
//!
//! Common names are built in. Other names are reported as [`UnknownName`]s, which the user can map with [`Names::add`].

use super::json::{abbreviate, matches_name, normalize};

/// What a field means in Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Field {
    Term,
    LastLogIndex,
    LastLogTerm,
    VoteGranted,
    PrevLogIndex,
    PrevLogTerm,
    Entries,
    LeaderCommit,
    Success,
    Error,
    MatchIndex,
    LastIncludedIndex,
    Command,
    // The user cannot map a name to the remaining variants.
    Sender,
    Reject,
    Index,
    LogTerm,
    Irrelevant,
}

/// Each field with its usual names, of which an earlier one takes precedence.
const FIELDS: [(Field, &[&str]); 18] = [
    (Field::Term, &["term", "currentterm"]),
    (Field::LastLogIndex, &["lastlogindex", "lastindex", "lastlogidx"]),
    (Field::LastLogTerm, &["lastlogterm", "lastterm"]),
    (Field::VoteGranted, &["votegranted", "granted"]),
    (Field::PrevLogIndex, &["prevlogindex", "previndex", "prevlogidx"]),
    (Field::PrevLogTerm, &["prevlogterm", "prevterm"]),
    (Field::Entries, &["entries", "logentries"]),
    (Field::LeaderCommit, &["leadercommit", "leadercommitindex", "commitindex", "commit"]),
    (Field::Success, &["success"]),
    (Field::Error, &[]),
    (Field::MatchIndex, &["matchindex"]),
    (Field::LastIncludedIndex, &["lastincludedindex", "lastincludedlogindex", "lastincludeindex", "snapshotindex"]),
    (Field::Command, &["command", "cmd", "op", "operation"]),
    (Field::Sender, &["leaderid", "leader", "candidateid", "candidate"]),
    (Field::Reject, &["reject"]),
    (Field::Index, &["index"]),
    (Field::LogTerm, &["logterm"]),
    (Field::Irrelevant, &["msgid", "inreplyto", "lastincludedterm"]),
];

/// The number of meanings that a field can have.
pub(super) const FIELD_COUNT: usize = FIELDS.len();

/// The meanings that the name of a field can be given, in the order of `Field`.
pub(crate) const FIELD_MEANINGS: &[&str] = &[
    "term",
    "lastLogIndex",
    "lastLogTerm",
    "voteGranted",
    "prevLogIndex",
    "prevLogTerm",
    "entries",
    "leaderCommit",
    "success",
    "error",
    "matchIndex",
    "lastIncludedIndex",
    "command",
];

/// The meanings that the name of a message's type can be given. `other` is for messages that are not part of Raft.
pub(crate) const TYPE_MEANINGS: &[&str] = &[
    "RequestVote",
    "RequestVoteReply",
    "PreVote",
    "PreVoteReply",
    "AppendEntries",
    "AppendEntriesReply",
    "InstallSnapshot",
    "InstallSnapshotReply",
    "other",
];

/// The meanings that the kind of an event can be given. `other` is for events that no rule needs.
pub(super) const KIND_MEANINGS: &[&str] =
    &["send", "receive", "start", "restart", "crash", "commit", "members", "other"];

/// The maximum number of unknown names in a report. Event kinds are counted separately from types and fields.
const MAX_UNKNOWN_NAMES: usize = 24;

/// The user's mapping from the audited program's names to their meanings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    fields: Vec<(String, Field)>,
    types: Vec<(String, &'static str)>,
    kinds: Vec<(String, &'static str)>,
}

/// A name that the audit has not understood, in a line that lacks something that the rules need.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownName {
    pub name: String,
    /// The type of the first message that has this field, or `None` if the name is that of a type or a kind.
    pub field_of: Option<String>,
    /// Whether it names a kind of event, as `receive` does.
    pub is_kind: bool,
}

impl UnknownName {
    /// Returns the meanings that it can be given.
    pub fn meanings(&self) -> &'static [&'static str] {
        match self.field_of {
            Some(_) => FIELD_MEANINGS,
            None if self.is_kind => KIND_MEANINGS,
            None => TYPE_MEANINGS,
        }
    }

    /// Adds it to `list`, unless it is already there, cannot be printed, or the list is full.
    pub(super) fn add_to(self, list: &mut Vec<UnknownName>) {
        let is_listed = list.iter().any(|other| other.name == self.name && other.meanings() == self.meanings());
        let is_full = list.iter().filter(|other| other.is_kind == self.is_kind).count() >= MAX_UNKNOWN_NAMES;
        if !is_listed && !is_full && abbreviate(&self.name).eq(self.name.chars()) {
            list.push(self);
        }
    }
}

/// The user has mapped `name` to a `meaning` that does not exist.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "{name} cannot mean \"{meaning}\"; a field can mean {fields}; a type {types}; and a kind {kinds}",
    fields = FIELD_MEANINGS.join(", "),
    types = TYPE_MEANINGS.join(", "),
    kinds = KIND_MEANINGS.join(", ")
)]
pub struct UnknownMeaningError {
    pub(crate) name: String,
    pub(crate) meaning: String,
}

impl Names {
    /// Maps `name` to one of the [meanings](UnknownName::meanings) of a field, a type or a kind, ignoring case and
    /// punctuation. Fails if there is no such meaning.
    pub fn add(&mut self, name: &str, meaning: &str) -> Result<(), UnknownMeaningError> {
        let name = name.trim().to_owned();
        let wanted = normalize(meaning);
        if let Some(index) = FIELD_MEANINGS.iter().position(|known| matches_name(known, &wanted)) {
            self.fields.push((name, FIELDS[index].0));
        } else if let Some(known) = TYPE_MEANINGS.iter().find(|known| matches_name(known, &wanted)) {
            self.types.push((name, known));
        } else if let Some(known) = KIND_MEANINGS.iter().find(|known| **known == wanted) {
            self.kinds.push((name, known));
        } else {
            return Err(UnknownMeaningError { name, meaning: meaning.to_owned() });
        }
        Ok(())
    }

    /// Returns what the field `key` means, and its precedence among the names for that meaning. The lowest one wins.
    pub(super) fn field(&self, key: &str) -> Option<(Field, usize)> {
        if let Some((_, field)) = self.fields.iter().rfind(|(name, _)| are_equal(name, key)) {
            return Some((*field, 0));
        }
        FIELDS.iter().find_map(|(field, names)| {
            let index = names.iter().position(|name| matches_name(key, name))?;
            Some((*field, 1 + index))
        })
    }

    /// Returns whether the user has said that the field or the kind `key` is not part of Raft.
    pub(super) fn is_ignored(&self, key: &str) -> bool {
        // `add` stores every name that means `other` in `types`, because it tries the meanings of types before those of
        // kinds.
        self.types.iter().any(|(name, meaning)| *meaning == "other" && are_equal(name, key))
    }

    /// Returns the meaning that the user has given to a kind of event, unless that is `other`.
    pub(super) fn of_kind(&self, kind: &str) -> Option<&'static str> {
        self.kinds.iter().rfind(|(name, _)| are_equal(name, kind)).map(|(_, meaning)| *meaning)
    }

    /// Returns the meaning that the user has given to a type.
    pub(super) fn of_type(&self, type_name: &str) -> Option<&'static str> {
        self.types.iter().rfind(|(name, _)| are_equal(without_package(name), type_name)).map(|(_, meaning)| *meaning)
    }
}

fn are_equal(name: &str, other: &str) -> bool {
    name == other || (name.is_ascii() && other.is_ascii() && matches_name(other, &normalize(name)))
}

/// Removes what precedes the name of a type, as in `*raft.RequestVoteArgs`, `raft::Append` and `Raft$Append`.
pub(super) fn without_package(type_name: &str) -> &str {
    type_name.rsplit(['.', ':', '$', '*']).next().filter(|name| !name.is_empty()).unwrap_or(type_name)
}

/// Returns whether `name` contains the keyword of a Raft message.
pub(super) fn has_raft_keyword(name: &str) -> bool {
    let name = normalize(name);
    ["vote", "append", "snap", "heartbeat"].iter().any(|word| name.contains(word))
}

/// Returns whether a type, such as `dict`, is that of a container which can hold any message.
pub(super) fn is_generic(type_name: &str) -> bool {
    let name = normalize(type_name);
    ["dict", "map", "object", "namespace"].iter().any(|suffix| name.ends_with(suffix))
        || ["message", "msg", "raftmessage", "rpc", "value"].contains(&&*name)
}
