//! Read-only views of a node's state, for the page's inspector, the report and the stall diagnosis. They never
//! influence a run.

use super::acceptance::Acceptances;
use super::{Command, Contents, Datum, Message, NodeId, NodeRole, NodeSet, Protocol, TimerPurpose, Value};

/// Shows the state of a node. Every method has a default, so that `impl Inspect for Mine {}` is enough to begin with.
pub trait Inspect: Protocol {
    /// Returns the role, the epoch and the extent of the log.
    fn summary(&self, _config: &Self::Config) -> NodeSummary {
        NodeSummary { role: "node", first: 1, ..NodeSummary::default() }
    }
    /// Returns the node's role. The default distinguishes only leaders, followers and recovering nodes.
    fn role(&self, config: &Self::Config) -> NodeRole {
        match self.summary(config) {
            _ if self.recovering() => NodeRole::Recovering,
            NodeSummary { leads: true, .. } => NodeRole::Leader,
            NodeSummary { leader: Some(_), .. } => NodeRole::Follower,
            _ => NodeRole::Peer,
        }
    }
    /// Returns what the node would do if `timer` fired in its current state.
    fn timer_purpose(&self, _config: &Self::Config, _timer: Self::Timer) -> TimerPurpose {
        TimerPurpose::Other
    }
    /// Returns the entry at `position` of the node's log, if the protocol has a log and the entry exists.
    fn log_entry(&self, _position: u64) -> Option<LogEntry> {
        None
    }
    /// Returns the summary and the role of a [Byzantine node](super::liars)'s second twin.
    fn second_summary(&self, _config: &Self::Config) -> Option<(NodeSummary, NodeRole)> {
        None
    }
    /// Returns the entry at `position` in the second twin's log.
    fn second_log_entry(&self, _position: u64) -> Option<LogEntry> {
        None
    }
    /// Returns every variable of the node under the paper's names. `value` returns the text of a value.
    fn variables(&self, _value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        vec![Variable::volatile("state", format!("{self:?}"))]
    }
    /// Returns variables as data, under their names in [`Inspect::variables`]. The page builds sentences and pictures
    /// from these, and shows the other variables as text.
    fn data(&self) -> Vec<(&'static str, Datum)> {
        Vec::new()
    }
    /// Returns the candidate that the node voted for in its current epoch.
    fn voted_for(&self) -> Option<NodeId> {
        None
    }
    /// Returns when the leader's latest lease expires, in microseconds of local time. Returns `None` if the node is not
    /// the leader or has had no lease.
    fn lease_until(&self) -> Option<u64> {
        None
    }
    /// Returns the names of the durable variables that a broken variant loses in a crash.
    fn not_persisted(&self, _config: &Self::Config) -> &'static [&'static str] {
        &[]
    }
    /// Returns what the node waits for. The diagnosis names it if the run makes no progress.
    fn waits(&self, _config: &Self::Config) -> Vec<Wait> {
        Vec::new()
    }
    /// Returns which nodes have the command at `position`, as far as this leader knows, and how many it needs to commit
    /// the command. Returns `None` if the node is not the leader, or has no uncommitted entry at `position`.
    ///
    /// [`Inspect::waits`] reports the same for the votes or promises of a candidate.
    fn holders(&self, _config: &Self::Config, _position: u64) -> Option<Quorum> {
        None
    }
    /// Returns the index whose replicas this leader counts to commit the entry at `index`.
    fn counted_index(&self, _config: &Self::Config, index: u64) -> u64 {
        index
    }
    /// Returns what the node has accepted, according to the definition of "chosen" in the protocol's paper. An
    /// acceptance that must survive a crash counts only once it is on the `disk`.
    fn acceptances(&self, _config: &Self::Config, _disk: &Self::Stable) -> Option<Acceptances> {
        None
    }
    /// Returns the entry at `index` among the [acceptances](Inspect::acceptances).
    fn accepted_entry(&self, _disk: &Self::Stable, index: u64) -> Option<LogEntry> {
        self.log_entry(index)
    }
    /// Returns the entries that the node stores outside its current log, with their indexes. If two have the same
    /// index, the later one takes precedence.
    fn retained_entries(&self) -> Vec<(u64, LogEntry)> {
        Vec::new()
    }
    /// Returns the contents of a message that this node has sent. Example: a message of Zab names a transaction by its
    /// zxid, and its sender knows the index.
    fn contents_of(&self, message: &Self::Message) -> Contents {
        message.contents()
    }
    /// Returns whether the node has restarted and has not yet recovered the state that it had before its crash. It
    /// counts as crashed until then.
    fn recovering(&self) -> bool {
        false
    }
    /// Asserts the invariants of the node's state. In a build with debug assertions, the engine calls it at the end of
    /// every handler, unless a broken variant, a lost disk or too many Byzantine nodes can legitimately break them. It
    /// must be quick, and must accept a [canonical](super::Reductions::canonicalize) state.
    fn check_invariants(&self, _config: &Self::Config) {}
}

/// The state of a node in protocol-independent terms.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeSummary {
    /// The paper's word for the role: "leader", "acceptor", …
    pub role: &'static str,
    /// Whether the node believes that it leads.
    pub leads: bool,
    /// The term, ballot, epoch or view; 0 if the protocol has none.
    pub epoch: u64,
    /// The first index in the log; 1 unless the log has been compacted.
    pub first: u64,
    /// The last index in the log; 0 if the log is empty.
    pub last: u64,
    /// The last index that the node knows to be committed.
    pub committed: u64,
    /// The leader, as far as the node knows.
    pub leader: Option<NodeId>,
}

/// An entry of a node's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LogEntry {
    /// The epoch in which the entry was proposed.
    pub epoch: u64,
    pub command: Command,
}

/// A variable of a node, as the inspector shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variable {
    /// The paper's name.
    pub name: &'static str,
    /// The value as text.
    pub value: String,
    /// Whether the variable is on the disk.
    pub durable: bool,
}

impl Variable {
    /// Creates a variable that is on the disk.
    pub(crate) fn durable(name: &'static str, value: impl ToString) -> Variable {
        Variable { name, value: value.to_string(), durable: true }
    }

    /// Creates a variable that a crash erases.
    pub(crate) fn volatile(name: &'static str, value: impl ToString) -> Variable {
        Variable { name, value: value.to_string(), durable: false }
    }
}

/// A leader's progress towards the quorum that commits a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// The nodes that have the command, as far as the leader knows, including the leader.
    pub have: NodeSet,
    /// How many nodes must have it.
    pub need: usize,
    /// Whether reaching `need` nodes commits the command. A Raft leader commits entries of earlier terms only together
    /// with an entry of its own term, which it may not have yet.
    pub suffices: bool,
}

/// The `what` of a [`Wait::Quorum`] in an election with one vote per node and epoch, where a split vote is possible.
pub const VOTES: &str = "votes";

/// What a node waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wait {
    /// Responses from `need` nodes, including this one. The nodes in `have` have responded.
    Quorum { what: &'static str, epoch: u64, have: NodeSet, need: usize },
    /// An answer that only `node` can give.
    Node { what: &'static str, node: NodeId },
    /// Message `number` of `from`, which precedes the messages that have arrived.
    Gap { from: NodeId, number: u64 },
    /// An index that is empty while later ones are filled.
    Slot { position: u64 },
}
