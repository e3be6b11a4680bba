//! PBFT with a rule left out.

use crate::protocol::Variant;

/// A deliberate bug: the rule that a broken variant leaves out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Broken {
    QuorumOfTwoF,
    MajorityQuorum,
    NoCommitRound,
    IgnoreCertificates,
}

/// Every broken variant with its description.
pub(super) const VARIANTS: [Variant<Broken>; 4] = [
    Variant {
        broken: Broken::QuorumOfTwoF,
        id: "quorum-of-2f",
        code: "PF1",
        title: "A quorum has only 2f replicas",
        rule: "Among 3f + 1 replicas, a quorum has 2f + 1. Two sets of 2f need not share an honest replica.",
        source: "Castro and Liskov 1999, §4.2",
        breaks: "State Machine Safety",
    },
    Variant {
        broken: Broken::MajorityQuorum,
        id: "majority-quorum",
        code: "PF2",
        title: "A majority counts as a quorum",
        rule: "Any two quorums share an honest replica. Two majorities may share only a Byzantine one.",
        source: "Castro and Liskov 1999, §4.2; Malkhi and Reiter 1998, dissemination quorum systems",
        breaks: "State Machine Safety",
    },
    Variant {
        broken: Broken::NoCommitRound,
        id: "no-commit-round",
        code: "PF3",
        title: "There is no COMMIT round",
        rule: "A replica executes only when a quorum is prepared, so that every later view learns of the command.",
        source: "Castro and Liskov 1999, §4.2, committed-local",
        breaks: "State Machine Safety",
    },
    Variant {
        broken: Broken::IgnoreCertificates,
        id: "ignore-certificates",
        code: "PF4",
        title: "A new view ignores what was prepared",
        rule: "A new view repeats, for each sequence number, the command that was prepared in the highest view.",
        source: "Castro and Liskov 1999, §4.4",
        breaks: "State Machine Safety",
    },
];
