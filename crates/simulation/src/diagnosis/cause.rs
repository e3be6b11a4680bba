//! The causes of a stall.

/// Why a run makes no progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Cause {
    /// No running node reaches a quorum.
    NoQuorum,
    /// The sequencer has crashed.
    SequencerDown,
    /// The sequencer is paused.
    SequencerPaused,
    /// Some running nodes do not reach the sequencer. The others go on.
    SequencerCutOff,
    /// Nodes give up before an answer can arrive.
    ShortTimeouts,
    /// Proposers preempt each other.
    Duel,
    /// No proposer chooses a ballot above the promised one.
    Outranked,
    /// No candidate or value has enough votes.
    SplitVotes,
    /// Messages that a round waits for do not arrive.
    IncompleteRound,
    /// The leader leaves a position empty.
    Gap,
    /// Too few followers have taken over the leader's history.
    Unsynchronized,
    /// A follower has missed a commit that is not sent again.
    ForgottenCommit,
    /// A node that cannot hear the others ends each epoch.
    DisturbedElections,
    /// A message waits for a person or an adversary.
    HeldMessage,
    /// A node holds messages back behind one that no node sends again.
    MissingMessage,
    /// A node has delivered less than another one, and no node sends the rest; or no node tries to decide.
    NothingInFlight,
    /// A timer waits for a person or an adversary.
    HeldTimer,
    /// The answer of one node does not come.
    SilentNode,
    /// Too few answers have come.
    SilentQuorum,
    /// Writes take so long that nodes give up before an answer can arrive.
    SlowDisks,
    /// Nodes have lost their disks, and with them what progress needs.
    LostDisk,
    /// A leader can send but not receive, and is not replaced.
    DeafLeader,
    /// A client does not reach the leader.
    ClientCutOff,
    /// The nodes that lack something are paused or cut off.
    LeftOut,
    /// The network keeps no bound on delays at present.
    LateMessages,
    /// Each fault comes before the nodes have recovered from the last one.
    RepeatedFaults,
    /// Leaders follow each other without a new command.
    LeaderChanges,
    /// Timers, messages or writes take long.
    LongDelays,
    /// No fault and no setting explains it.
    NoProgress,
    /// The protocol needs every node, and one is down, paused or not heard.
    NodeMissing,
    /// There are more liars than the protocol tolerates, or too few honest nodes beside them.
    Liars,
    /// The leader has only entries of older epochs, which it commits together with one of its own.
    OlderEntry,
    /// The steps of a manual run have ended, and only its clients go on.
    ClientRetries,
    /// It is the turn of a primary that is down, paused, recovering or cut off.
    UnavailablePrimary,
    /// A leader without a quorum is still heard, so its followers do not replace it.
    OldLeader,
    /// The only nodes that reach a quorum have older logs than their voters.
    OutdatedLog,
}

impl Cause {
    /// Returns its name in reports and in conditions.
    pub fn name(self) -> &'static str {
        match self {
            Cause::NoQuorum => "no quorum reachable",
            Cause::SequencerDown => "sequencer down",
            Cause::SequencerPaused => "sequencer paused",
            Cause::SequencerCutOff => "sequencer cut off",
            Cause::ShortTimeouts => "timeouts shorter than the delays",
            Cause::NodeMissing => "a node is missing",
            Cause::Liars => "lying nodes",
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
            Cause::NoProgress => "no progress",
        }
    }
}
