//! The facts that a beat (one narrated step of a run) states, as data.
//!
//! The comment on each claim defines exactly when it is true, and the tests check that against the simulation. *Epoch*
//! is the general word for a term, view or ballot. A Byzantine node is simulated by two copies, its *twins*, each of
//! which talks to different honest nodes.

use consensus_protocols::protocol::pseudocode::Operand;
use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::simulation::Event;

/// What a beat claims about the events up to its end.
#[derive(Clone, Debug, PartialEq)]
pub enum BeatClaim {
    /// These events are faults, repairs, or changes to single messages.
    Faults(Vec<Fault>),
    /// The nodes have become Byzantine, and in the last event a twin sent its first message that can appear in a beat.
    /// `audiences` holds the honest nodes that hear the first twins, and those that hear the second twins.
    Equivocates { nodes: NodeSet, audiences: [NodeSet; 2] },
    /// A timer of the node has fired in `event`, and the node has begun an election because of it.
    TimedOut { node: NodeId, event: u32, silence: Silence },
    /// The nodes in `from` sent the beat's messages, all of one `kind`, to the nodes in `to`. `joins` is set if they
    /// join an election that another node called with the same kind. `epoch` is the messages' epoch, or 0. For a round
    /// of Ben-Or, the beat may keep only the messages to one node.
    Sent { kind: u8, from: NodeSet, to: NodeSet, epoch: u64, joins: bool, reason: Option<Reason> },
    /// Messages of `kind` from `asker`, with these commands, have arrived, and the beat's messages answer them.
    Answered { kind: u8, asker: NodeId, epoch: u64, commands: Vec<Command>, answers: Vec<Answer>, tally: Option<Tally> },
    /// Each of these votes is the last one that its node has cast. The beat's messages carry them to their candidates;
    /// if all nodes vote for themselves, they carry the first vote to the others.
    Voted { votes: Vec<Vote> },
    /// The node became the leader of the epoch. `elected` is set if a quorum replied to it. `ended` is set if it
    /// stepped down again while its announcement was waiting for a disk write.
    Leads { node: NodeId, epoch: u64, elected: bool, ended: bool, reason: Option<Reason> },
    /// The node is still up, but is no longer the leader.
    StepsDown { node: NodeId, reason: Option<Reason> },
    /// The node applied these commands, at log indices that no node had applied before. `stored` is set if a quorum has
    /// had them in its logs.
    Committed { node: NodeId, commands: Vec<Command>, stored: bool },
    /// Each of the nodes delivered or decided the command. `before` is set if other nodes did so earlier.
    Delivered { nodes: NodeSet, command: Command, before: bool, reason: Option<Reason> },
    /// The nodes executed a pseudocode rule. If it gives them a value for a new round, that value is on their disks.
    Applied { nodes: NodeSet, reason: Reason },
    /// Each of the commands was removed from a position in the log of one of these nodes.
    Removed { nodes: NodeSet, commands: Vec<Command> },
    /// The nodes have been sent committed entries that they lacked, and have them now.
    CaughtUp { nodes: NodeSet },
    /// The node has finished its recovery.
    Recovered { node: NodeId },
    /// The beat's messages, which belong to one round, are lost while that round still needs them.
    Lost,
    /// The last event has violated the property. `why` is the engine's reason.
    Violated { property: &'static str, why: String },
    /// The beat summarises events that repeat what was narrated before.
    Folded(Fold),
    /// The run has no further event, unless the user acts.
    Ended,
}

/// A fault or a repair.
#[derive(Clone, Debug, PartialEq)]
pub struct Fault {
    /// The index of the event in the trace.
    pub number: u32,
    pub event: Event,
    /// Whether the affected node was the leader before the fault.
    pub led: bool,
    /// After a partition: the sides of the network.
    pub sides: Vec<NodeSet>,
}

/// What a node was waiting for when it timed out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    /// It was waiting to hear from `leader`. `for_us` is the time since the last message from that node, if that is
    /// known and the run is not scheduled manually. `up` is set if the leader has not crashed.
    Leader { leader: NodeId, for_us: Option<u64>, up: bool },
    /// It had chosen `leader` in an election, and was waiting for that node to bring it into its epoch.
    Unsynchronized { leader: NodeId },
    /// It was waiting for a command to be executed under `leader`.
    Unexecuted { leader: NodeId },
    /// It was taking part in an election.
    Election,
    /// It was the leader, and was waiting to hear from a quorum.
    OwnQuorum,
    /// It is Byzantine, and only its second twin acted. The engine does not expose what that twin waits for.
    SecondTwin,
    /// It knew of no leader, or of no decision.
    Unknown,
}

/// The answer of one node.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    pub from: NodeId,
    /// Whether it grants, promises or acknowledges.
    pub yes: bool,
    pub reason: Option<Reason>,
}

/// A node's vote in an election in which votes can change, such as Zab's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vote {
    pub from: NodeId,
    pub candidate: NodeId,
    /// What makes the candidate better than the voter, if that is known.
    pub merit: Option<Merit>,
}

impl Vote {
    pub(super) fn is_for_itself(&self) -> bool {
        self.candidate == self.from
    }
}

/// What makes a candidate better than its voter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Merit {
    /// It has accepted the history of a later epoch.
    Epoch,
    /// Its epoch is the same, and its last zxid (Zab's transaction id) is higher.
    Zxid,
    /// Its epoch and last zxid are the same, and its id is higher.
    Id,
    /// It is worse by these three, but has lost fewer elections in a row.
    FewerLosses,
}

/// The positive replies that were sent and not lost, including those in flight. [`Support`] counts only those that have
/// arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The nodes that have said yes, including the asker if it counts itself.
    pub have: NodeSet,
    /// The size of a quorum.
    pub need: usize,
}

/// What a node has counted towards a quorum by the end of a beat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Support {
    pub node: NodeId,
    /// The nodes whose positive replies have reached `node`, including `node` if it counts itself.
    pub from: NodeSet,
    /// The size of a quorum.
    pub need: usize,
}

/// A rule of the pseudocode that a node has applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    pub event: u32,
    /// The name of the rule.
    pub rule: &'static str,
    /// The operands of the rule, as text. Those that the beat does not name are empty.
    pub operands: Vec<String>,
    /// All operands, as data.
    pub(crate) values: Vec<Operand>,
}

/// A summary of repetitive events that get no beats of their own, such as a series of failed elections.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fold {
    /// The first event of each candidacy, view change, election or ballot that begins here and fails.
    pub failed: Vec<u32>,
    /// Whether all of these are still under way at the end of the beat.
    pub(crate) under_way: bool,
    /// Whether the last ballot is still under way, although an earlier one has failed.
    pub(crate) last_is_open: bool,
    /// The ballots that earlier beats left undecided, and that a quorum rejects here.
    pub(crate) ended: Vec<u64>,
    /// For duelling proposers, the `failed` ballots whose Accept is rejected because of another node's higher ballot.
    /// Empty unless they make up more than half of `failed`.
    pub preempted: Vec<u32>,
    /// The proposers of the preempted ballots: none, or several.
    pub rivals: NodeSet,
    /// The nodes that become the leader of a log, in their order.
    pub leaders: Vec<NodeId>,
    /// The number of commands that a log commits.
    pub committed: usize,
    /// The number of messages that are broadcast for the first time.
    pub broadcast: usize,
    /// The number of rounds that begin.
    pub rounds: usize,
}
