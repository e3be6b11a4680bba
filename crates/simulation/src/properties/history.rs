//! The traits through which the safety [`rules`](super::rules) query what has happened so far.
//!
//! They have two implementations, so that each rule is written only once. The simulation's history (`run_history`)
//! grows with every event and shares its memory with checkpoints. The model checker's history variables are kept small,
//! because they are cloned, hashed and permuted with every state of a search.
//!
//! The vocabulary is protocol-neutral: an *epoch* is a term, view or ballot, a *position* is a log index or slot, and a
//! node *delivers* a command when it hands the command to its application.

use consensus_protocols::protocol::{Command, NodeId, NodeSet, Value};

/// An entry of a log: its epoch and its command.
pub type Entry = (u64, Command);

/// Consensus on one value: proposals and decisions.
pub trait DecisionHistory {
    /// Returns whether some node proposed `value`.
    fn is_proposed(&self, value: Value) -> bool;

    /// Returns the first decision of the run.
    fn first_decision(&self) -> Option<Command>;

    /// Returns the first decision of `node`, those before a restart included.
    fn decision(&self, node: NodeId) -> Option<Command>;

    /// Returns whether `node` has decided since it last started. The checker does not record this.
    fn has_decided_since_start(&self, node: NodeId) -> bool;
}

/// A message that was broadcast.
#[derive(Clone, Copy, Debug)]
pub struct BroadcastMessage {
    /// Its number among all messages, in the order of their broadcasts.
    pub id: u32,
    /// The node that broadcast it.
    pub sender: NodeId,
    /// Its sequence number among the sender's messages, starting at 1, or 0 if it is presumed lost in the sender's
    /// crash.
    pub number: u32,
    /// The nodes that have delivered it since they last started.
    pub delivered: NodeSet,
}

impl BroadcastMessage {
    /// Returns whether the sender restarted before any node had delivered this message or a later one of that sender.
    #[inline]
    pub(crate) fn is_presumed_lost(&self) -> bool {
        self.number == 0
    }
}

/// The delivery of a message at another node.
#[derive(Clone, Copy, Debug)]
pub struct OtherDelivery {
    /// The node that delivered the message.
    pub node: NodeId,
    /// The message's rank in that node's delivery order, starting at 1.
    pub rank: u32,
    /// The `(rank, id)` of the other node's latest delivery among the messages that both nodes have delivered. The rank
    /// is 0 if they have no message in common.
    pub last_common: (u32, u32),
}

/// Broadcast: messages and their deliveries.
pub trait BroadcastHistory {
    /// Returns, for each sender, how many of its messages `node` has delivered since it last started.
    fn delivered_by_sender(&self, node: NodeId) -> impl Iterator<Item = u32>;

    /// Returns the vector clock of `message`: for each sender, the number of its messages in the causal past of
    /// `message`, including `message` itself.
    fn causal_past(&self, message: &BroadcastMessage) -> impl Iterator<Item = u32>;

    /// Returns the deliveries of `message` at nodes other than `node`.
    fn other_deliveries(&self, node: NodeId, message: &BroadcastMessage) -> impl Iterator<Item = OtherDelivery>;
}

/// Replication: the order in which commands were delivered.
pub trait DeliveryHistory {
    /// Returns the position of the last command that `node` has delivered since it last started.
    fn last_delivered(&self, node: NodeId) -> u64;

    /// Returns the first command that was delivered at `position`.
    fn delivered_at(&self, position: u64) -> Option<Command>;

    /// Returns the earliest position of the command at `position`, which a client's retry can put into the log twice.
    /// No-ops never count as duplicates.
    fn first_position(&self, position: u64) -> u64;
}

/// A log or a prefix of one. Positions start at 1.
pub trait Log: Copy {
    /// Returns the position of the last entry.
    fn last(self) -> u64;

    /// Returns the entry at `position`.
    fn entry(self, position: u64) -> Option<Entry>;

    /// Returns the log up to `position`.
    fn up_to(self, position: u64) -> Self;

    /// Returns the first position at which this log does not have the entry of `other`; `None` if it has them all.
    fn first_missing(self, other: Self) -> Option<u64> {
        (1..=other.last()).find(|position| self.entry(*position) != other.entry(*position))
    }

    /// Returns whether the log has the last entry of `other`, at whatever position.
    fn has_last_of(self, other: Self) -> bool {
        let last = other.entry(other.last());
        self.entry(other.last()) == last || (1..=self.last()).any(|position| self.entry(position) == last)
    }
}

/// A log stored as a slice of entries.
impl Log for &[Entry] {
    fn last(self) -> u64 {
        self.len() as u64
    }

    fn entry(self, position: u64) -> Option<Entry> {
        self.get((position as usize).checked_sub(1)?).copied()
    }

    fn up_to(self, position: u64) -> Self {
        &self[..self.len().min(position as usize)]
    }
}

/// Logs and leaders.
pub trait LogHistory {
    /// The representation of a log in this history.
    type Log<'a>: Log
    where
        Self: 'a;

    /// Returns the first leader of `epoch`.
    fn leader(&self, epoch: u64) -> Option<NodeId>;

    /// Returns the leaders of all epochs after `epoch`, each with its epoch and its log when it was elected.
    fn leaders_after(&self, epoch: u64) -> impl Iterator<Item = (u64, NodeId, Self::Log<'_>)>;

    /// Returns the committed log up to `position`, or all of it if it is shorter.
    fn committed(&self, position: u64) -> Self::Log<'_>;

    /// Returns the part of the committed log that was committed in epochs before `epoch`.
    fn committed_before(&self, epoch: u64) -> Self::Log<'_>;
}

/// Primaries that broadcast transactions, as in Zab. Logs hold the transactions.
pub trait PrimaryHistory: LogHistory {
    /// Returns the `number`th transaction, from 1, that the primary of `epoch` broadcast.
    fn broadcast(&self, epoch: u64, number: u64) -> Option<Command>;

    /// Returns the epoch of the transaction that `node` delivered last, 0 if there is none since it last started.
    fn last_delivered_epoch(&self, node: NodeId) -> u64;

    /// Returns how many transactions of `epoch` `node` has delivered since it last started.
    fn delivered_of_epoch(&self, node: NodeId, epoch: u64) -> u64;

    /// Returns the committed log up to its last transaction of an epoch before `epoch`.
    fn committed_of_epochs_before(&self, epoch: u64) -> Self::Log<'_>;

    /// Returns the primaries of epochs after `epoch` that have broadcast: each with its epoch and what it had delivered
    /// when it first broadcast.
    fn primaries_after(&self, epoch: u64) -> impl Iterator<Item = (u64, Self::Log<'_>)>;
}

/// Ballots: proposals, acceptances and promises.
pub trait BallotHistory {
    /// Returns how many nodes there are; all of them are acceptors.
    fn nodes(&self) -> usize;

    /// Returns the highest ballot below `ballot` under which `node` has ever accepted a command at `position`, with
    /// that command.
    fn accepted_below(&self, position: u64, node: NodeId, ballot: u64) -> Option<(u64, Command)>;

    /// Returns the proposals at `position` under ballots above `ballot`, in the order of their ballots.
    fn proposed_above(&self, position: u64, ballot: u64) -> impl Iterator<Item = (u64, Command)>;
}
