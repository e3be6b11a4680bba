//! Deliberately broken variants of Zab. Each omits one rule, and differs from the correct code by one condition.

use crate::protocol::Variant;

/// A broken variant. [`VARIANTS`] describes the rule that each one omits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Broken {
    ProposeToSynced,
    CommitLdEchoes,
    AckLdBeforeFsync,
    EpochBeforeHistory,
    KeepTail,
    HistoryByZxid,
    BroadcastUnsynced,
    HoleInDiff,
    PromiseTwice,
}

/// Every broken variant with its description.
pub const VARIANTS: [Variant<Broken>; 9] = [
    Variant {
        broken: Broken::ProposeToSynced,
        id: "propose-to-synced",
        code: "Z1",
        title: "A joining follower misses proposals",
        rule: "After NEWLEADER, the leader sends every proposal to the joining follower. No later message contains \
               these proposals.",
        source: "Junqueira, Reed, Serafini 2011, steps ℓ.3.1 and ℓ.3.4 (which add a follower to Q only after its \
                 ACK-LD); ZooKeeper, zookeeper-specifications/protocol-spec/issues.md, 1",
        breaks: "Local primary order",
    },
    Variant {
        broken: Broken::CommitLdEchoes,
        id: "commit-ld-echoes",
        code: "Z2",
        title: "COMMIT-LD leaves out recent commits",
        rule: "COMMIT-LD names the last transaction that the leader has committed, not the last one that the follower \
               acknowledged.",
        source: "Junqueira, Reed, Serafini 2011, step ℓ.3.4 (which does not say what is committed); ZooKeeper, \
                 zookeeper-specifications/protocol-spec/issues.md, 3",
        breaks: "Agreement",
    },
    Variant {
        broken: Broken::AckLdBeforeFsync,
        id: "ack-ld-before-fsync",
        code: "Z3",
        title: "A follower acknowledges its history too early",
        rule: "A follower writes its epoch and its history to the disk before it acknowledges NEWLEADER.",
        source: "Junqueira, Reed, Serafini 2011, step f.2.1; ZOOKEEPER-3911, ZOOKEEPER-4646",
        breaks: "Prefix consistency",
    },
    Variant {
        broken: Broken::EpochBeforeHistory,
        id: "epoch-before-history",
        code: "Z4",
        title: "The new epoch is written before its history",
        rule: "A follower writes the new epoch and its history to the disk together. With only the epoch, it would seem \
               to have the most recent history.",
        source: "Junqueira, Reed, Serafini 2011, step f.2.1 (epoch and history change in one atomic step); \
                 ZOOKEEPER-4643",
        breaks: "Prefix consistency",
    },
    Variant {
        broken: Broken::KeepTail,
        id: "keep-tail",
        code: "Z5",
        title: "A follower keeps transactions that the leader lacks",
        rule: "A follower that joins a leader removes all transactions that the leader does not have.",
        source: "Junqueira, Reed, Serafini 2011, step f.2.1; ZOOKEEPER-1154, ZOOKEEPER-2832",
        breaks: "Global primary order",
    },
    Variant {
        broken: Broken::HistoryByZxid,
        id: "history-by-zxid",
        code: "Z6",
        title: "The highest zxid wins, whatever its epoch",
        rule: "A new leader takes the history of a node that has synchronised in the latest epoch. The zxid decides \
               only among those nodes.",
        source: "Junqueira, Reed, Serafini 2011, step ℓ.1.2; Zab.tla, MoreResentOrEqual",
        breaks: "Primary integrity",
    },
    Variant {
        broken: Broken::BroadcastUnsynced,
        id: "broadcast-unsynced",
        code: "Z7",
        title: "A leader starts before a quorum has its history",
        rule: "A leader proposes new transactions only after a quorum has acknowledged NEWLEADER.",
        source: "Junqueira, Reed, Serafini 2011, step ℓ.2.2",
        breaks: "Primary integrity",
    },
    Variant {
        broken: Broken::HoleInDiff,
        id: "hole-in-diff",
        code: "Z8",
        title: "A gap in the history is passed on",
        rule: "A leader sends the missing part of its whole history, including the transactions that it received while \
               it was joining.",
        source: "Junqueira, Reed, Serafini 2011, step ℓ.2.1; ZOOKEEPER-4925",
        breaks: "Local primary order",
    },
    Variant {
        broken: Broken::PromiseTwice,
        id: "promise-twice",
        code: "Z9",
        title: "A follower promises one epoch to two leaders",
        rule: "A follower acknowledges an epoch only if it is later than its last promise, or if it made that promise to \
               the same leader.",
        source: "Junqueira, Reed, Serafini 2011, step f.1.2 and §V-C: a follower promises each epoch at most once",
        breaks: "Leadership",
    },
];
