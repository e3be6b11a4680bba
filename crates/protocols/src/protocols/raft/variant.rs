//! Raft with one rule left out, on purpose. Each variant differs from the correct code by one condition.

use crate::protocol::Variant;

/// The rule that is left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    CommitOlderTerm,
    VolatileTermAndVote,
    TruncateUnconditionally,
    CommitToLogLength,
    VoteIgnoresLog,
    CountOldAnswers,
    EntriesBeforeTerm,
    ChangeBeforeCommit,
    AcknowledgeBeforeFsync,
    LeaseIgnoresDrift,
    NoPreVote,
}

/// Every broken variant with its description.
pub const VARIANTS: [Variant<Broken>; 11] = [
    Variant {
        broken: Broken::CommitOlderTerm,
        id: "commit-older-term",
        code: "R1",
        title: "An entry of an older term is committed by counting",
        rule: "A leader commits by counting replicas only for an entry of its own term. An older entry can still be replaced, \
               so it is committed only together with a newer one.",
        source: "Ongaro, Ousterhout 2014 (extended version), §5.4.2 and Figure 8",
        breaks: "Leader Completeness",
    },
    Variant {
        broken: Broken::VolatileTermAndVote,
        id: "volatile-term-and-vote",
        code: "R2",
        title: "A node forgets its vote",
        rule: "A node writes its term and its vote to the disk before it answers, so that it never votes twice in a \
               term.",
        source: "Ongaro 2014 (thesis), §3.8",
        breaks: "Election Safety",
    },
    Variant {
        broken: Broken::TruncateUnconditionally,
        id: "truncate-unconditionally",
        code: "R3",
        title: "A follower removes entries without a conflict",
        rule: "A follower removes entries only if they conflict with new ones. Otherwise a late message removes \
               committed entries.",
        source: "Ongaro, Ousterhout 2014 (extended version), Figure 2, AppendEntries rule 3",
        breaks: "Leader Completeness",
    },
    Variant {
        broken: Broken::CommitToLogLength,
        id: "commit-to-log-length",
        code: "R4",
        title: "A follower commits unchecked entries",
        rule: "A follower commits entries only up to the last one in the leader's message. Later entries may differ \
               from the leader's.",
        source: "Ongaro, Ousterhout 2014 (extended version), Figure 2, AppendEntries rule 5",
        breaks: "State Machine Safety",
    },
    Variant {
        broken: Broken::VoteIgnoresLog,
        id: "vote-ignores-log",
        code: "R5",
        title: "A node votes for a candidate with an outdated log",
        rule: "A node votes only for a candidate whose log is at least as up-to-date as its own.",
        source: "Ongaro, Ousterhout 2014 (extended version), §5.4.1",
        breaks: "Leader Completeness",
    },
    Variant {
        broken: Broken::CountOldAnswers,
        id: "count-old-answers",
        code: "R6",
        title: "The leader counts answers to an earlier term",
        rule: "A leader ignores answers to messages of earlier terms, because the follower may have removed those \
               entries since.",
        source: "Ongaro, Ousterhout 2014 (extended version), Figure 2; Students' Guide to Raft, \"Term \
                     confusion\"",
        breaks: "Leader Completeness",
    },
    Variant {
        broken: Broken::EntriesBeforeTerm,
        id: "entries-before-term",
        code: "R7",
        title: "The entries are on the disk, but their term is not",
        rule: "A follower writes a new term to its disk no later than the entries of that term. Otherwise it may obey \
               the old leader again after a restart.",
        source: "Ongaro, Ousterhout 2014 (extended version), Figure 2, persistent state; Ongaro 2014 (thesis), §3.8",
        breaks: "Leader Completeness",
    },
    Variant {
        broken: Broken::ChangeBeforeCommit,
        id: "change-before-commit",
        code: "R8",
        title: "A leader changes the membership too early",
        rule: "A leader changes the membership only after it has committed an entry of its own term. Otherwise two \
               majorities may have no node in common.",
        source: "Ongaro, raft-dev mailing list, 10 July 2015, on the thesis, §4.1",
        breaks: "Leader Completeness",
    },
    Variant {
        broken: Broken::AcknowledgeBeforeFsync,
        id: "acknowledge-before-fsync",
        code: "R9",
        title: "A follower acknowledges entries too early",
        rule: "A follower writes entries to its disk before it acknowledges them.",
        source: "Ongaro, Ousterhout 2014 (extended version), Figure 2, persistent state; Ongaro 2014 (thesis), §3.8",
        breaks: "Leader Completeness",
    },
    Variant {
        broken: Broken::LeaseIgnoresDrift,
        id: "lease-ignores-drift",
        code: "R10",
        title: "A lease ignores clock drift",
        rule: "A leader's lease is shorter than the election timeout, because two clocks may run at different speeds.",
        source: "Ongaro 2014 (thesis), §6.4.1",
        breaks: "Linearizability",
    },
    Variant {
        broken: Broken::NoPreVote,
        id: "no-pre-vote",
        code: "R11",
        title: "A node that receives nothing disrupts the others",
        rule: "Before a node starts an election, it checks whether it could win. Nodes that hear from a leader refuse.",
        source: "Ongaro 2014 (thesis), §9.6 and §4.2.3",
        breaks: "Validity",
    },
];
