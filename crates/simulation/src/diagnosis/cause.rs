//! The reasons why a simulated run can stall, and their names in reports.
//!
//! An *epoch* is a term, ballot or view, depending on the protocol. A *sequencer* is a fixed node that orders
//! broadcasts.

/// Why a run makes no progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Cause {
    /// No running node reaches a quorum.
    NoQuorum,
    /// The sequencer has crashed.
    SequencerDown,
    /// The sequencer is paused.
    SequencerPaused,
    /// Some running nodes cannot reach the sequencer. The others still make progress.
    SequencerCutOff,
    /// Nodes time out before a reply can arrive.
    ShortTimeouts,
    /// Proposers preempt each other.
    Duel,
    /// No proposer chooses a ballot above the promised one.
    Outranked,
    /// No candidate or value has enough votes.
    SplitVotes,
    /// Messages that a round waits for do not arrive.
    IncompleteRound,
    /// The leader proposes nothing for a log slot, which blocks all later slots.
    Gap,
    /// Too few followers have adopted the leader's history.
    Unsynchronized,
    /// A follower has missed a commit that is not sent again.
    ForgottenCommit,
    /// A node that can send but not receive keeps starting new epochs.
    DisturbedElections,
    /// A message is held until the user or an adversary lets it through.
    HeldMessage,
    /// A node buffers messages until an earlier one arrives, and no node retransmits that one.
    MissingMessage,
    /// The cluster is idle, although a node lacks messages that another has delivered or no value is decided.
    NothingInFlight,
    /// A timer waits for the user or an adversary to fire it.
    HeldTimer,
    /// A node is waiting for the reply of one particular node.
    SilentNode,
    /// A node has fewer replies than a quorum.
    SilentQuorum,
    /// Disk writes take so long that nodes time out before a reply can arrive.
    SlowDisks,
    /// Nodes have lost persistent state that is needed for progress.
    LostDisk,
    /// A leader can send but not receive, and is not replaced.
    DeafLeader,
    /// A client does not reach the leader.
    ClientCutOff,
    /// The nodes that still have to make progress are paused or cut off.
    LeftOut,
    /// Messages are slowed down, or their delays are currently unbounded.
    LateMessages,
    /// Each fault comes before the nodes have recovered from the last one.
    RepeatedFaults,
    /// The leader keeps changing, and no new command is delivered.
    LeaderChanges,
    /// Timeouts, message delays or disk writes are long enough to explain the wait.
    LongDelays,
    /// No fault or setting explains the stall.
    NoProgress,
    /// The protocol needs every node, and one is down, paused or cut off.
    NodeMissing,
    /// There are more Byzantine nodes than the protocol tolerates, or too few honest nodes are available.
    Byzantine,
    /// The leader has only entries of older epochs, which it commits together with one of its own.
    OlderEntry,
    /// The script of a manually scheduled run has ended, and only client retries still happen.
    ClientRetries,
    /// The next primary in the rotation is down, paused, recovering or cut off.
    UnavailablePrimary,
    /// A leader has lost its quorum, but followers still receive its heartbeats and do not replace it.
    OldLeader,
    /// The only nodes that reach a quorum have older logs than their voters.
    OutdatedLog,
    /// The network or the script loses too many messages.
    LostMessages,
    /// Commands commit, but with long pauses.
    SlowProgress,
    /// The run will resume by itself.
    Recovering,
}

impl Cause {
    /// Returns the name that reports and `stalled` conditions use for this cause.
    pub fn name(self) -> &'static str {
        match self {
            Cause::NoQuorum => "no quorum reachable",
            Cause::SequencerDown => "sequencer down",
            Cause::SequencerPaused => "sequencer paused",
            Cause::SequencerCutOff => "sequencer cut off",
            Cause::ShortTimeouts => "timeouts shorter than the delays",
            Cause::NodeMissing => "a node is missing",
            Cause::Byzantine => "lying nodes",
            Cause::Duel => "duelling ballots",
            Cause::Outranked => "no higher number",
            Cause::SplitVotes => "votes split",
            Cause::IncompleteRound => "a round lacks messages",
            Cause::Gap => "a gap",
            Cause::Unsynchronized => "synchronisation not acknowledged",
            Cause::ForgottenCommit => "waiting for a commit",
            Cause::DisturbedElections => "disturbed elections",
            Cause::HeldMessage => "waiting for a message",
            Cause::MissingMessage => "waiting for a message",
            Cause::NothingInFlight => "nothing under way",
            Cause::HeldTimer => "waiting for a timer",
            Cause::SilentNode => "waiting for a node",
            Cause::SilentQuorum => "waiting for a quorum",
            Cause::SlowDisks => "disks slower than the timeouts",
            Cause::LostDisk => "a lost disk",
            Cause::DeafLeader => "a leader that only sends",
            Cause::ClientCutOff => "client cut off",
            Cause::LeftOut => "nodes cut off",
            Cause::LateMessages => "late messages",
            Cause::RepeatedFaults => "repeated faults",
            Cause::LeaderChanges => "leaders keep changing",
            Cause::LongDelays => "long delays",
            Cause::OlderEntry => "waiting for a newer entry",
            Cause::ClientRetries => "retries after the script",
            Cause::UnavailablePrimary => "the next primary is unavailable",
            Cause::OldLeader => "an old leader is still heard",
            Cause::OutdatedLog => "the candidates' logs are outdated",
            Cause::LostMessages => "lost messages",
            Cause::SlowProgress => "slow progress",
            Cause::Recovering => "recovering",
            Cause::NoProgress => "no progress",
        }
    }
}
