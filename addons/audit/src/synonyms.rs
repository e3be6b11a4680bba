//! Infers which field of the Raft paper a logged name such as `CandidateTerm` or `PreLogIdx` means, by splitting it
//! into known words.

use super::class::Class;
use super::json::{Json, Member, normalize};
use super::names::{FIELD_MEANINGS, Field};
use crate::json::JsonExt;
use smallvec::SmallVec;

/// Longer names are not analysed.
const MAX_NAME_LENGTH: usize = 40;
/// The maximum number of names that a report lists, apart from the first ambiguous name of each field.
const MAX_SYNONYMS: usize = 24;

/// The meaning of a word in a name. A name's words are sorted into this order before they are matched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Word {
    Last,
    Previous,
    Snapshot,
    Commit,
    Log,
    Command,
    Vote,
    Index,
    Term,
    Yes,
    Outcome,
    Caller,
    Callee,
    Filler,
}

const WORDS: [(Word, &[&str]); 14] = [
    (Word::Last, &["last", "latest"]),
    (Word::Previous, &["previous", "prev", "pre", "prior", "preceding"]),
    (Word::Snapshot, &["snapshot", "snap", "included", "include", "incl"]),
    (Word::Commit, &["committed", "commited", "commit"]),
    (Word::Log, &["logs", "log", "entries", "entrys", "entry", "items", "item", "list"]),
    (Word::Command, &["command", "cmd"]),
    (Word::Vote, &["voted", "vote"]),
    (Word::Index, &["index", "idx"]),
    (Word::Term, &["term"]),
    (Word::Yes, &["granted", "grant", "successful", "success", "succeeded", "succeed", "succ", "accepted", "accept"]),
    (Word::Outcome, &["ok", "result", "status", "agreed", "agree"]),
    (Word::Caller, &["leader", "candidate", "cand", "args", "arg", "request", "req"]),
    (Word::Callee, &["follower", "voter", "receiver", "reply", "response", "resp", "peer"]),
    (Word::Filler, &["current", "curr", "cur", "my", "self", "sender", "node", "server", "is", "new", "append", "id"]),
];

/// How reliably a combination of words identifies a field.
#[derive(PartialEq)]
enum Confidence {
    Certain,
    Guess,
}

/// A field name whose meaning was inferred from its words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Synonym {
    pub name: String,
    pub field: Field,
    /// Whether programs also use such a name for something else. A violation that depends on it is only suspected.
    pub is_ambiguous: bool,
}

/// Returns what `name` means in a message whose type suggests `class`, if the audit knows all its words.
pub(super) fn of_field(name: &str, value: &Json<'_>, class: Class) -> Option<Synonym> {
    use Word::*;
    // An object within a reply can be a copy of the request.
    let is_nested = name.contains('.');
    if is_nested && !class.is_request() {
        return None;
    }
    let mut words = words(name)?;
    // A name such as `FollowerTerm` in a request may describe the receiver, and not the sender.
    let names_receiver = words.contains(if class.is_request() { &Callee } else { &Caller });
    words.retain(|word| !matches!(word, Caller | Callee));
    let (field, confidence) = match (class, &words[..]) {
        (_, [Term]) => (Field::Term, Confidence::Certain),
        (Class::Vote, [Last, Index] | [Last, Log, Index]) => (Field::LastLogIndex, Confidence::Certain),
        (Class::Vote, [Last, Term] | [Last, Log, Term]) => (Field::LastLogTerm, Confidence::Certain),
        (Class::Vote, [Log, Index]) => (Field::LastLogIndex, Confidence::Guess),
        (Class::Vote, [Log, Term]) => (Field::LastLogTerm, Confidence::Guess),
        (Class::VoteReply, [Yes] | [Vote, Yes]) => (Field::VoteGranted, Confidence::Certain),
        (Class::VoteReply, [Vote] | [Outcome] | [Vote, Outcome]) => (Field::VoteGranted, Confidence::Guess),
        (Class::Append, [Previous, Index] | [Previous, Log, Index]) => (Field::PrevLogIndex, Confidence::Certain),
        (Class::Append, [Previous, Term] | [Previous, Log, Term]) => (Field::PrevLogTerm, Confidence::Certain),
        (Class::Append, [Log]) if !is_nested => (Field::Entries, Confidence::Certain),
        (Class::Append, [Commit] | [Commit, Index] | [Commit, Log, Index]) => {
            (Field::LeaderCommit, Confidence::Certain)
        }
        (Class::Append, [Last, Commit] | [Last, Commit, Index]) => (Field::LeaderCommit, Confidence::Guess),
        (Class::AppendReply, [Yes] | [Log, Yes]) => (Field::Success, Confidence::Certain),
        (Class::AppendReply, [Outcome]) => (Field::Success, Confidence::Guess),
        (Class::Snapshot, [Snapshot, Index] | [Last, Snapshot, Index] | [Last, Snapshot, Log, Index]) => {
            (Field::LastIncludedIndex, Confidence::Certain)
        }
        _ => return None,
    };
    let has_expected_type = match field {
        Field::Entries => value.is_empty() || value.as_array().is_some(),
        Field::VoteGranted | Field::Success => matches!(value, Json::Bool(_)),
        _ => value.integer().is_some(),
    };
    let is_ambiguous = confidence == Confidence::Guess || names_receiver;
    has_expected_type.then(|| Synonym { name: name.to_owned(), field, is_ambiguous })
}

/// Returns the name of the field that holds an entry's term, if there is exactly one candidate.
pub(super) fn of_entry_term(entry: &[Member<'_>]) -> Option<Synonym> {
    use Word::*;
    let is_term = |name: &str| words(name).is_some_and(|words| matches!(words[..], [Term] | [Log | Command, Term]));
    let mut terms = entry.iter().filter(|(name, value)| value.integer().is_some() && is_term(name));
    let (name, _) = terms.next()?;
    if terms.next().is_some() {
        return None;
    }
    Some(Synonym { name: name.to_string(), field: Field::Term, is_ambiguous: false })
}

/// Splits a name into words, longest match first, and returns them sorted and without fillers. Returns `None` if a word
/// is unknown.
fn words(name: &str) -> Option<SmallVec<Word, 8>> {
    let is_name_byte = |byte: u8| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte);
    if name.len() > MAX_NAME_LENGTH || !name.bytes().all(is_name_byte) {
        return None;
    }
    let normalized = normalize(name);
    let mut words = SmallVec::<Word, 8>::new();
    let mut rest = &*normalized;
    while let Some(first) = rest.bytes().next() {
        let all = WORDS.iter().flat_map(|(word, spellings)| spellings.iter().map(move |spelling| (*word, *spelling)));
        let fitting = all.filter(|(_, spelling)| spelling.as_bytes()[0] == first && rest.starts_with(spelling));
        let (word, spelling) = fitting.max_by_key(|(_, spelling)| spelling.len())?;
        if word != Word::Filler {
            words.push(word);
        }
        rest = &rest[spelling.len()..];
    }
    words.sort_unstable();
    words.dedup();
    Some(words)
}

/// The synonyms of a whole log.
#[derive(Debug, Default)]
pub(super) struct Synonyms(Vec<Synonym>);

impl Synonyms {
    pub(crate) fn add(&mut self, new: Synonym) {
        let is_new_ambiguity = new.is_ambiguous && !self.ambiguous_fields().any(|field| field == new.field);
        if is_new_ambiguity || (self.0.len() < MAX_SYNONYMS && !self.0.contains(&new)) {
            self.0.push(new);
        }
    }

    /// Marks every synonym of `field` as ambiguous.
    pub(crate) fn mark_ambiguous(&mut self, field: Field) {
        for synonym in self.0.iter_mut().filter(|synonym| synonym.field == field) {
            synonym.is_ambiguous = true;
        }
    }

    /// Returns the fields that were read from an ambiguous name.
    pub(crate) fn ambiguous_fields(&self) -> impl Iterator<Item = Field> {
        self.0.iter().filter(|synonym| synonym.is_ambiguous).map(|synonym| synonym.field)
    }

    /// Returns sentences that say how the names were read.
    pub(crate) fn notices(&self) -> impl Iterator<Item = String> {
        let certain = self.notice("Read these names by their words", false);
        let ambiguous = self.notice("Guessed what these names mean", true);
        certain.into_iter().chain(ambiguous)
    }

    fn notice(&self, heading: &str, is_ambiguous: bool) -> Option<String> {
        let pairs: Vec<_> = self
            .0
            .iter()
            .filter(|synonym| synonym.is_ambiguous == is_ambiguous)
            .map(|synonym| format!("{}={}", synonym.name, FIELD_MEANINGS[synonym.field as usize]))
            .collect();
        if pairs.is_empty() {
            return None;
        }
        Some(format!("{heading}: {}.", pairs.join(", ")))
    }
}
