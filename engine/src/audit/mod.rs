//! Reads the message log of another program, and finds the first event in it that breaks a rule of Raft.
//! `docs/histories.md` describes the format and what a log can prove.
//!
//! - `reader` finds the JSON in the lines of files, and `record` finds the events in that JSON;
//! - `message` reads the fields of a message, and what they mean in Raft;
//! - `order` matches receipts with sendings, and puts all events into a causal order;
//! - `raft` finds the acts that the [local rules](crate::properties::local_rules::raft) judge.
//!
//! If a log has several interpretations, the audit chooses one that breaks no rule:
//!
//! | the log … | the audit … |
//! |---|---|
//! | has replies that do not name their requests | tries every pending request. A `matchIndex` in the reply makes it exact. |
//! | has a request long after it was made, from another thread | does not count that as a decreasing term |
//! | has a sending that no node receives, just before a restart or at any time after it | ignores it, because a stopped process can still print. Without lines of the kinds `start` or `restart`, that can be anywhere. |
//! | has a sending in a later run that no node receives | ignores it, because a thread of the earlier run can still print |
//! | begins in the middle, or has a damaged line | judges replies, and what a node has *not* received, only from the next election on |
//! | numbers its entries from 0 | does not judge the commit of index 0 |
//! | has a leader that stops sending to a node for eight rounds | does not count that node, which may have been removed |
//! | does not give the size of the cluster | counts the nodes that a candidate asks for votes |
//! | changes the members, in a line or in an entry with a word such as `config` or `member` | checks no majority and no commit from that line on, or from the first message of that entry's leader |

mod message;
mod order;
mod raft;
mod reader;
mod record;

pub use reader::{MOST_BYTES, MOST_EVENTS, MOST_NODES, Reader};

use message::Message;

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
    /// The other end of its message.
    pub peer: Option<usize>,
    /// The sending of a receipt, or the first receipt of a sending.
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
    /// Sentences that name a rule that was not checked, or only in part, and what would allow it.
    pub unchecked: Vec<String>,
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

/// What an event says beyond its [`Kind`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Detail {
    None,
    /// The node starts for the first time, with an empty disk.
    FirstStart,
    /// The node has lost its disk.
    LostDisk,
}

/// An event as it is stored.
#[derive(Clone, Copy, Debug)]
struct Line {
    kind: Kind,
    detail: Detail,
    /// Whether a damaged line precedes it in its file.
    follows_gap: bool,
    /// Whether the members of the cluster may change from here on.
    changes_members: bool,
    node: u16,
    file: u32,
    number: u32,
    /// Which run of a cluster it belongs to, if the log has several.
    run: u32,
    /// Whether another run precedes that one in its file, so that the threads of the earlier one may still print.
    follows_run: bool,
    message: Option<u32>,
    partner: Option<u32>,
    /// The index of a commit. In other events, the last index of the node's log, if it is given.
    index: Option<i64>,
    /// A number that grows with the event's time, or 0.
    time: u64,
}

/// The events of all files in a causal order: a sending precedes its receipt, and each node's own order is kept.
#[derive(Debug, Default)]
pub struct Log {
    nodes: Vec<String>,
    files: Vec<String>,
    lines: Vec<Line>,
    /// Messages with the same ends, type and fields are stored once.
    messages: Vec<Message>,
    notices: Vec<String>,
    /// Whether the files of one cluster have different numbers of runs, so that it is unknown which belong together.
    has_uneven_runs: bool,
}

impl Log {
    /// Returns the names of the nodes, as the log spells them.
    pub fn nodes(&self) -> &[String] {
        &self.nodes
    }

    /// Returns a node as a sentence names it: "n1", but "node 1".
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

    /// Returns an event.
    pub fn event(&self, index: usize) -> Event {
        let line = &self.lines[index];
        let peer = self.message(index).map(|message| if line.kind == Kind::Send { message.to } else { message.from });
        let partner = line.partner.map(|partner| partner as usize);
        Event { kind: line.kind, node: line.node.into(), peer: peer.map(usize::from), partner }
    }

    /// Returns the type of an event's message, which is empty if it has no message.
    pub fn message_type(&self, index: usize) -> &str {
        self.message(index).map_or("", Message::type_name)
    }

    /// Returns the fields of an event's message in short, with the term first, or the index of a commit: "term: 1, success: true".
    pub fn fields(&self, index: usize) -> String {
        match (self.message(index), self.lines[index]) {
            (Some(message), _) => message.fields(),
            (_, Line { kind: Kind::Commit, index: Some(index), .. }) => format!("index: {index}"),
            _ => String::new(),
        }
    }

    /// Describes an event, without its fields: "node 1 sends RequestVote to node 2".
    pub fn describe(&self, index: usize) -> String {
        let (event, message) = (self.event(index), self.message_type(index));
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

    /// Returns sentences about what was skipped or is missing.
    pub fn notices(&self) -> Vec<String> {
        self.notices.clone()
    }

    /// Checks the rules of Raft.
    pub fn audit(&self) -> Audit {
        raft::audit(self)
    }

    fn message(&self, index: usize) -> Option<&Message> {
        self.lines[index].message.map(|message| &self.messages[message as usize])
    }
}

/// Returns "1 line" or "2 lines".
fn count(number: usize, one: &str, many: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { many })
}
