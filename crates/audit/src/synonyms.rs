//! Understands a name that is not the paper's by its words, such as `CandidateTerm` or `PreLogIdx`.

use super::class::Class;
use super::json::{Json, Member, plain};
use super::names::{FIELD_MEANINGS, Field};
use smallvec::SmallVec;

/// The maximum length of a name, and the maximum number of names in a notice.
const MOST_LETTERS: usize = 40;
const MOST_SYNONYMS: usize = 24;

/// What a word of a name stands for. The words of a name are compared in this order.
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

/// A name that was read by its words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Synonym {
    pub name: String,
    pub field: Field,
    /// Whether programs also use such a name for something else. No finding may then rest on it.
    pub is_doubtful: bool,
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
    let names_receiver = words.contains(if class.is_request() { &Callee } else { &Caller });
    words.retain(|word| !matches!(word, Caller | Callee));
    let (field, is_vague) = match (class, &words[..]) {
        (_, [Term]) => (Field::Term, false),
        (Class::Vote, [Last, Index] | [Last, Log, Index]) => (Field::LastLogIndex, false),
        (Class::Vote, [Last, Term] | [Last, Log, Term]) => (Field::LastLogTerm, false),
        (Class::Vote, [Log, Index]) => (Field::LastLogIndex, true),
        (Class::Vote, [Log, Term]) => (Field::LastLogTerm, true),
        (Class::VoteReply, [Yes] | [Vote, Yes]) => (Field::VoteGranted, false),
        (Class::VoteReply, [Vote] | [Outcome] | [Vote, Outcome]) => (Field::VoteGranted, true),
        (Class::Append, [Previous, Index] | [Previous, Log, Index]) => (Field::PrevLogIndex, false),
        (Class::Append, [Previous, Term] | [Previous, Log, Term]) => (Field::PrevLogTerm, false),
        (Class::Append, [Log]) if !is_nested => (Field::Entries, false),
        (Class::Append, [Commit] | [Commit, Index] | [Commit, Log, Index]) => (Field::LeaderCommit, false),
        (Class::Append, [Last, Commit] | [Last, Commit, Index]) => (Field::LeaderCommit, true),
        (Class::AppendReply, [Yes] | [Log, Yes]) => (Field::Success, false),
        (Class::AppendReply, [Outcome]) => (Field::Success, true),
        (Class::Snapshot, [Snapshot, Index] | [Last, Snapshot, Index] | [Last, Snapshot, Log, Index]) => {
            (Field::LastIncludedIndex, false)
        }
        _ => return None,
    };
    let fits = match field {
        Field::Entries => value.is_empty() || value.list().is_some(),
        Field::VoteGranted | Field::Success => matches!(value, Json::Bool(_)),
        _ => value.integer().is_some(),
    };
    fits.then(|| Synonym { name: name.to_owned(), field, is_doubtful: is_vague || names_receiver })
}

/// Returns the name of an entry's term, if exactly one of its members can be that.
pub(super) fn of_entry_term(entry: &[Member<'_>]) -> Option<Synonym> {
    use Word::*;
    let is_term = |name: &str| words(name).is_some_and(|own| matches!(own[..], [Term] | [Log | Command, Term]));
    let mut terms = entry.iter().filter(|(name, value)| value.integer().is_some() && is_term(name));
    let (name, _) = terms.next().filter(|_| terms.next().is_none())?;
    Some(Synonym { name: name.to_string(), field: Field::Term, is_doubtful: false })
}

/// Returns the words of a name in their order, without fillers, or `None` if it has an unknown one.
fn words(name: &str) -> Option<SmallVec<[Word; 8]>> {
    let is_usual = |letter: u8| letter.is_ascii_alphanumeric() || b"_-.".contains(&letter);
    if name.len() > MOST_LETTERS || !name.bytes().all(is_usual) {
        return None;
    }
    let (letters, mut words) = (plain(name), SmallVec::<[Word; 8]>::new());
    let mut rest = &*letters;
    while let Some(first) = rest.bytes().next() {
        let all = WORDS.iter().flat_map(|(word, spellings)| spellings.iter().map(move |spelling| (*word, *spelling)));
        let fitting = all.filter(|(_, spelling)| spelling.as_bytes()[0] == first && rest.starts_with(spelling));
        let (word, spelling) = fitting.max_by_key(|(_, spelling)| spelling.len())?;
        words.extend((word != Word::Filler).then_some(word));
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
    pub fn add(&mut self, new: Synonym) {
        let is_new_doubt = new.is_doubtful && !self.doubts().any(|field| field == new.field);
        if is_new_doubt || self.0.len() < MOST_SYNONYMS && !self.0.contains(&new) {
            self.0.push(new);
        }
    }

    /// Doubts every name that was read as `field`.
    pub fn doubt(&mut self, field: Field) {
        self.0.iter_mut().filter(|own| own.field == field).for_each(|own| own.is_doubtful = true);
    }

    /// Returns the meanings that rest on a doubtful name.
    pub fn doubts(&self) -> impl Iterator<Item = Field> {
        self.0.iter().filter(|own| own.is_doubtful).map(|own| own.field)
    }

    /// Returns sentences that say how the names were read.
    pub fn notices(&self) -> impl Iterator<Item = String> {
        [(false, "Read these names by their words"), (true, "Guessed what these names mean")].into_iter().filter_map(
            |(are_doubtful, heading)| {
                let own = self.0.iter().filter(|own| own.is_doubtful == are_doubtful);
                let pairs =
                    Vec::from_iter(own.map(|own| format!("{}={}", own.name, FIELD_MEANINGS[own.field as usize])));
                (!pairs.is_empty()).then(|| format!("{heading}: {}.", pairs.join(", ")))
            },
        )
    }
}
