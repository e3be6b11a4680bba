//! The intermediate data between the events of a trace and the *beats*, the narrated steps of a run.
//!
//! An [`Item`] is what one event contributes to a beat. Items in the same *group*, such as the replies to one request,
//! merge into one beat. Items in the same [`Thread`] are either narrated or summarised together.
//!
//! A Byzantine node runs as two copies, its *twins*. A `position` is a log index.

use super::beat::BeatMessage;
use super::claim::{BeatClaim, Reason, Support, Tally, Vote};
use super::entry::{Entry, EntryFate};
use super::twins::Twin;
use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_views::protocols::narration::CommitRule;
use indexmap::IndexMap;

/// A chain of causally related items, such as an election, the replication of a command, or a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Thread {
    pub kind: ThreadKind,
    /// The event in which it began; for a round or a repair, the epoch.
    pub number: u32,
    /// The node that began it.
    pub node: NodeId,
    /// The twin that began it, if the node is Byzantine.
    pub twin: Option<Twin>,
}

/// What a thread is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ThreadKind {
    /// An election, a view change or a ballot.
    Attempt,
    Command,
    /// The messages with which a leader brings logs up to date.
    Repair,
    Round,
    /// A recovery, or any unprompted activity of a protocol that defines no narration.
    Other,
}

impl ThreadKind {
    pub(crate) fn spreads_commands(self) -> bool {
        matches!(self, ThreadKind::Command | ThreadKind::Repair)
    }
}

/// Background to an item that is needed to write the text of its beat.
#[derive(Clone, Debug)]
pub(super) enum Note {
    /// The node called for an election after a message from `by`, or on its own if `by` is `None`.
    Prompted { node: NodeId, by: Option<NodeId> },
    /// In Ben-Or, the node proposed after receiving this many reports of 0 and of 1.
    ReportsReceived { node: NodeId, zeros: usize, ones: usize },
    /// The answer has gone to every node.
    ToAll,
    /// The messages of other nodes that a node has counted for its decision.
    Counted(Vec<BeatMessage>),
    /// In the sender's log, `command` is at `position`, before the item's own command.
    PrecededBy { command: Command, position: u64, is_uncommitted: bool },
    /// The item carries a command at `position` that the sender also has at the index `earlier`.
    Retry { command: Command, position: u64, earlier: u64 },
    /// The sender's other twin sent `command` for the same log index, in `thread`.
    OtherTwin { twin: Twin, position: u64, command: Command, differs: bool, thread: Thread },
    /// The node is Byzantine, and the item is about its first twin.
    FirstTwin,
    /// The senders so far of an all-to-all vote, as in PBFT. They include `leader` if its proposal counts as a vote.
    Echoes { tally: Tally, leader: Option<NodeId> },
    /// What a node has counted towards a quorum. The last such note applies.
    Support(Support),
    /// The node crashed partway through a broadcast, which it had sent only to the nodes in `reached`.
    PartialBroadcast { node: NodeId, kind: u8, reached: NodeSet },
    /// Cut links block the positive replies of these nodes to `asker`.
    BlockedReplies { from: NodeSet, asker: NodeId },
    /// The links from the node to these receivers of its messages are cut.
    CutOff { node: NodeId, from: NodeSet },
    /// The node was in this epoch when its handler sent the item's messages.
    ActedIn { node: NodeId, epoch: u64 },
    /// These nodes have sent their messages before a message of this kind that an earlier beat has shown.
    SentBefore { nodes: NodeSet, kind: u8 },
    /// The messages have waited for the disk of their sender.
    WaitedForDisk,
    /// The node has acted in an earlier epoch, and is in `epoch` by the end of the beat.
    MovedOn { node: NodeId, epoch: u64 },
    /// By the end of the beat, the asker no longer leads the epoch of its request, nor campaigns for it.
    GivenUp,
    /// The vote of a node at the time of the item.
    CurrentVote(VoteRecord),
    /// The node now casts `vote`. An earlier beat reported its vote for `former`, which it withdrew for `reason`.
    VoteChanged { vote: Vote, former: NodeId, reason: Reason },
    /// Why the node commits.
    Commit(CommitCause),
    /// The node has heard of this epoch, which is later than the one that it led.
    LaterEpoch(u64),
    /// The node has got a broadcast from `by`, because its origin cannot reach it.
    Relayed { node: NodeId, by: NodeId },
    /// The item also commits the command of this thread.
    Completes(Thread),
    /// The node removed `entries` from its log. `fates` has the status of every entry that any node has removed since
    /// the last election; the `fates` of the last such note apply.
    Removed { node: NodeId, entries: Vec<Entry>, fates: Vec<(Entry, EntryFate)> },
    /// The node has delivered this message just before, in the same event.
    DeliveredAfter(Command),
    /// A node has doubled its timeouts, to `factor` times their setting.
    TimeoutsGrew { node: NodeId, factor: u64 },
}

/// What a handler has counted, and what it commits as a result.
#[derive(Clone, Debug)]
pub(super) struct CommitCause {
    pub rule: &'static CommitRule,
    /// The entry for which it has a quorum. That can be a no-op, a repeated command, or one that another node has
    /// committed.
    pub counted: Entry,
    /// The epoch of the node.
    pub epoch: u64,
    /// The other entries that the handler is the first to commit.
    pub further: Vec<Entry>,
    /// The entries that earlier handlers have committed, and whose delivery has waited for the same write.
    pub earlier: Vec<Entry>,
}

/// The votes of a node in elections in which votes can change.
#[derive(Clone, Debug)]
pub(super) struct VoteRecord {
    pub vote: Vote,
    /// The candidates for which it has voted before, each with the reason for which it last withdrew that vote.
    pub withdrawn: IndexMap<NodeId, Reason>,
}

/// What one event contributes to a beat.
#[derive(Clone, Debug)]
pub(super) struct Item {
    pub event: u32,
    /// The event in which it began. An election lasts until its messages have left.
    pub first_event: u32,
    /// The node at which it happens.
    pub node: NodeId,
    pub thread: Option<Thread>,
    /// Whether it is the first of its thread.
    pub starts_thread: bool,
    /// Whether it is a message of a phase that another node has already left. It can join a beat, but gets none of its
    /// own.
    pub is_late: bool,
    /// Items with the same group id can be merged into one beat.
    pub group: Option<u32>,
    /// The group that caused this item.
    pub parent: Option<u32>,
    pub claim: BeatClaim,
    /// The position in the log of the command that it is about, or at which two logs differ.
    pub position: Option<u64>,
    pub messages: Vec<BeatMessage>,
    pub notes: Vec<Note>,
}

impl Item {
    /// Returns an item that belongs to no thread and to no group.
    pub(super) fn new(event: u32, node: NodeId, claim: BeatClaim) -> Item {
        Item {
            event,
            first_event: event,
            node,
            thread: None,
            starts_thread: false,
            is_late: false,
            group: None,
            parent: None,
            claim,
            position: None,
            messages: Vec::new(),
            notes: Vec::new(),
        }
    }

    /// Returns the item as a part of a thread and of a group.
    pub(super) fn within(self, thread: Option<Thread>, group: Option<u32>) -> Item {
        Item { thread, group, ..self }
    }

    /// Returns its thread, and then the others that it completes.
    pub(super) fn threads(&self) -> impl Iterator<Item = Thread> {
        let completed = |note: &Note| if let Note::Completes(thread) = note { Some(*thread) } else { None };
        self.thread.into_iter().chain(self.notes.iter().filter_map(completed))
    }

    /// Returns whether its thread is of this kind.
    pub(crate) fn has_thread_kind(&self, kind: ThreadKind) -> bool {
        self.thread.is_some_and(|thread| thread.kind == kind)
    }

    /// Returns the newest command in the item's first message.
    pub(crate) fn sent_command(&self) -> Option<Command> {
        self.messages.first()?.commands().next_back()
    }

    /// Returns whether this item resets the limits on repetition, so that elections and commands are narrated again.
    pub(crate) fn is_turning_point(&self) -> bool {
        match &self.claim {
            // A fault has messages if it only drops, delays or duplicates them, which changes little.
            BeatClaim::Faults(_) => self.messages.is_empty(),
            claim => matches!(claim, BeatClaim::Violated { .. } | BeatClaim::Equivocates { .. }),
        }
    }

    /// Returns whether the item completes its attempt: a node is elected, or is the first to deliver.
    pub(crate) fn wins(&self) -> bool {
        matches!(self.claim, BeatClaim::Leads { .. } | BeatClaim::Delivered { before: false, .. })
    }
}

impl Note {
    /// Returns the latest quorum count in `notes`.
    pub(crate) fn support(notes: &[Note]) -> Option<Support> {
        notes.iter().rev().find_map(|note| if let Note::Support(support) = note { Some(*support) } else { None })
    }
}
