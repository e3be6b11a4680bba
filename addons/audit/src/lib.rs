//! Reads the message log of another program, and finds the first event in it that breaks a rule of Raft.
//! `docs/histories.md` describes the format and what a log can prove.
//!
//! # Where to start
//!
//! [`Reader`] takes the files, and the modules work in this order:
//!
//! - `reader` splits files into lines, `json` parses them, `damage` recognises broken ones, and `record` extracts
//!   events;
//! - `unread` recognises the events that cannot be interpreted, and `accounting` counts the used and the unused lines;
//! - `names`, `synonyms`, `fields`, `class` and `message` map a message to its meaning in Raft;
//! - `conventions` infers how the program numbers terms and indices;
//! - `runs` separates the runs (one cluster each, as in one test), and `pairing` and `order` sort their events
//!   causally;
//! - `raft` checks the events, and `report` holds the result;
//! - [`message_log`] selects and lays out the events for the page.
//!
//! This crate is internal and can change in any release. Programs use the command `consensus audit`.

#![deny(clippy::float_arithmetic)]

mod accounting;
mod class;
mod conventions;
mod damage;
mod error;
mod fields;
mod json;
mod markers;
mod message;
#[allow(clippy::float_arithmetic, reason = "a picture has fractional coordinates")]
pub mod message_log;
mod names;
mod order;
mod pairing;
mod raft;
mod reader;
mod record;
mod report;
mod runs;
mod synonyms;
mod unread;

pub use accounting::UnusedLines;
pub use error::{NoMessagesError, ReadError, ReadErrorKind};
pub use names::{Names, UnknownMeaningError, UnknownName};
pub use reader::{MAX_BYTES, MAX_NODES, Reader};
pub use report::{Fact, Report, Suspicion};

use accounting::Accounting;
use class::Class;
use consensus_simulation::english::form;
use conventions::Conventions;
use message::Message;
use runs::Run;
use synonyms::Synonyms;

/// Marks an absent ID or index in a [`Line`]. An `Option` would take twice the memory.
const NONE: u32 = u32::MAX;
/// Marks an absent log index in a [`Line`].
const NO_INDEX: i64 = i64::MIN;

/// What happens in an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Send,
    Receive,
    Crash,
    /// The node starts, for the first time or after a crash.
    Restart,
    Commit,
}

/// An event of a log. Nodes are indices of [`Log::nodes`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    pub kind: Kind,
    pub node: usize,
    /// The node to which the message is sent, or from which it is received.
    pub peer: Option<usize>,
    /// The index of the matching event: the send of a receipt, or the first receipt of a send.
    pub partner: Option<usize>,
}

/// The result of an audit.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Audit {
    /// Whether the log has messages of Raft. Otherwise no rule is checked.
    pub is_raft: bool,
    pub finding: Option<Finding>,
    /// The names of the rules that were checked throughout the log.
    pub checked: Vec<&'static str>,
    /// Explains which rules were not fully checked, and what the log would need for a full check.
    pub unchecked: Vec<String>,
    /// Whether every event was read and checked, without a suspicion. A rule without any events needs no check.
    pub(crate) is_complete: bool,
}

impl Audit {
    pub fn verdict(&self) -> Verdict {
        if self.finding.is_some() {
            Verdict::Violated
        } else if self.is_complete {
            Verdict::Passed
        } else {
            Verdict::Inconclusive
        }
    }
}

/// The overall result of an [`Audit`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Verdict {
    Passed,
    /// The log proves that a rule is broken.
    Violated,
    Inconclusive,
}

/// The first event that breaks a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    pub event: usize,
    pub rule: &'static str,
    pub sentence: String,
    /// The earlier events that prove it.
    pub evidence: Vec<usize>,
    /// The name of the shipped scenario that shows why the rule matters.
    pub scenario: &'static str,
}

/// Refines the [`Kind`] of a restart or a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Detail {
    None,
    /// The node starts for the first time, with an empty disk.
    FirstStart,
    /// The node has lost its disk.
    LostDisk,
}

/// The compact stored form of an event. An ID or index that does not apply is [`NONE`].
#[derive(Clone, Copy, Debug)]
struct Line {
    kind: Kind,
    detail: Detail,
    /// Whether a start or a restart may be lost in the unreadable lines directly before this one.
    may_follow_restart: bool,
    /// How many sends and receipts may be lost in those lines, plus one if this line's message was not understood.
    lost_events: u8,
    /// Whether the membership of the cluster may change from here on.
    changes_members: bool,
    /// Whether the message has an ID that distinguishes it from messages with equal content.
    has_id: bool,
    node: u16,
    file: u32,
    /// The line number in the file.
    number: u32,
    /// An index into [`Log::runs`].
    run: u32,
    /// An index into [`Log::messages`].
    message: u32,
    /// An ID that all sends and receipts of indistinguishable messages share.
    copy_group: u32,
    /// An ID that a request shares with its reply.
    call: u32,
    /// The ID of the node's incarnation, which changes at each restart.
    life: u32,
    /// See [`Event::partner`].
    partner: u32,
    /// See [`Line::index`].
    index: i64,
    /// A number that grows with the event's time, or 0.
    time: u64,
}

impl Line {
    /// Returns the index of a commit. In other events, returns the last index of the node's log, if it is given.
    fn index(&self) -> Option<i64> {
        (self.index != NO_INDEX).then_some(self.index)
    }
}

/// The events of all files in a causal order: a send precedes its receipt, and each node's own order is kept.
#[derive(Debug, Default)]
pub struct Log {
    nodes: Vec<String>,
    files: Vec<String>,
    lines: Vec<Line>,
    /// Messages with the same sender, receiver, type and fields are stored once.
    messages: Vec<Message>,
    /// The numbers of different values of [`Line::copy_group`] and [`Line::call`].
    copies: usize,
    calls: usize,
    runs: Vec<Run>,
    conventions: Conventions,
    unknown_names: Vec<UnknownName>,
    synonyms: Synonyms,
    notices: Vec<String>,
    accounting: Accounting,
    /// Whether the log contains the output of a test runner. It may then be an excerpt of a longer log.
    has_test_output: bool,
    /// Whether the files of one cluster have different numbers of runs, so that it is unknown which belong together.
    has_uneven_runs: bool,
}

impl Log {
    /// Returns the names of the nodes, as the log spells them.
    pub fn nodes(&self) -> &[String] {
        &self.nodes
    }

    /// Returns a node's name for use in a sentence: "n1" stays as it is, and "1" becomes "node 1".
    pub fn name(&self, node: usize) -> String {
        let name = &self.nodes[node];
        format!("{}{name}", if name.starts_with(char::is_alphabetic) { "" } else { "node " })
    }

    /// Returns the number of events.
    pub fn len(&self) -> usize {
        self.lines.len()
    }

    /// Returns whether the log has no events.
    pub fn is_empty(&self) -> bool {
        self.lines.is_empty()
    }

    /// Returns the event at `index` in the causal order.
    pub fn event(&self, index: usize) -> Event {
        let line = &self.lines[index];
        let peer = self.message(index).map(|message| if line.kind == Kind::Send { message.to } else { message.from });
        let partner = (line.partner != NONE).then_some(line.partner as usize);
        Event { kind: line.kind, node: line.node.into(), peer: peer.map(usize::from), partner }
    }

    /// Returns the type of an event's message, which is empty if it has no message.
    pub fn message_type(&self, index: usize) -> &str {
        self.message(index).map_or("", Message::type_name)
    }

    /// Summarises the fields of an event's message, as in "term: 1, success: true", or the index of a commit.
    pub fn fields(&self, index: usize) -> String {
        match (self.message(index), self.lines[index]) {
            (Some(message), _) => message.fields(),
            (_, Line { kind: Kind::Commit, index, .. }) => format!("index: {index}"),
            _ => String::new(),
        }
    }

    /// Describes an event, without its fields: "node 1 sends RequestVote to node 2".
    pub fn describe(&self, index: usize) -> String {
        let event = self.event(index);
        let message = self.message_type(index);
        let peer = event.peer.map(|peer| self.name(peer)).unwrap_or_default();
        let predicate = match event.kind {
            Kind::Send => &format!("sends {message} to {peer}"),
            Kind::Receive => &format!("receives {message} from {peer}"),
            Kind::Crash => "crashes",
            Kind::Restart if self.lines[index].detail == Detail::FirstStart => "starts",
            Kind::Restart => "restarts",
            Kind::Commit => "commits",
        };
        format!("{} {predicate}", self.name(event.node))
    }

    /// Describes an event, with its fields.
    pub fn describe_fully(&self, index: usize) -> String {
        let what = self.describe(index);
        let fields = self.fields(index);
        if fields.is_empty() { what } else { format!("{what} ({fields})") }
    }

    /// Returns the file of an event, and its line number, counted from 1.
    pub fn file_and_line(&self, index: usize) -> (&str, u32) {
        let line = &self.lines[index];
        (&self.files[line.file as usize], line.number)
    }

    /// Returns where an event is written: "n1.log, line 17".
    pub fn location(&self, index: usize) -> String {
        let (file, line) = self.file_and_line(index);
        format!("{file}, line {line}")
    }

    /// Returns sentences about how the log was read: what is missing, how many lines were used, and why the others were
    /// not.
    pub fn notices(&self) -> Vec<String> {
        [self.notices.clone(), self.accounting.notices(&self.files)].concat()
    }

    /// Checks the rules of Raft, and returns only what the log proves.
    pub fn audit(&self) -> Audit {
        self.report().audit
    }

    /// Checks the rules of Raft, and also returns unproven suspicions and a description of any stall.
    pub fn report(&self) -> Report {
        let report = if self.is_raft() { raft::report(self) } else { Report::default() };
        Report { unknown_names: self.unknown_names.clone(), ..report }
    }

    fn is_raft(&self) -> bool {
        self.messages.iter().any(|message| matches!(message.class, Class::PreVote | Class::Vote | Class::Append))
    }

    /// Returns whether each kind of request in the log has replies, and each kind of reply has requests.
    fn has_replies(&self) -> bool {
        let has = |class| self.messages.iter().any(|message| message.class == class);
        has(Class::Vote) == has(Class::VoteReply) && has(Class::Append) == has(Class::AppendReply)
    }

    fn message(&self, index: usize) -> Option<&Message> {
        self.messages.get(self.lines[index].message as usize)
    }
}

/// Returns "1 line" or "2 lines".
fn pluralize(number: usize, singular: &str, plural: &str) -> String {
    format!("{number} {}", form(number, singular, plural))
}
