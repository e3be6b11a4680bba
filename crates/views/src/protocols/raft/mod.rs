//! Configures how the page presents Raft.
//!
//! A `ProtocolView` holds a protocol's user-facing text and display callbacks, and documents each field. Fields that
//! are not set here keep the defaults of `neutral::VIEW`.

mod narration;
mod words;

use super::{ProtocolView, neutral};

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "raft",
    in_practice: "Used by etcd, Consul and CockroachDB. Kafka’s KRaft is a variant.",
    message: words::message,
    field: words::field,
    variable: words::variable,
    label: narration::label,
    votes: &["RequestVoteResponse", "PreVoteResponse"],
    narration: narration::NARRATION,
    succession: "The first node with enough votes leads. Its log must be at least as up to date as its voters’.",
    // The node's variables, as (name, explanation for the user).
    meanings: &[
        ("heard since check", "Nodes that have answered since it last checked for a quorum"),
        ("lastApplied", "Index of the last entry that it has applied"),
        ("lastIncludedIndex", "Last index in its snapshot"),
        ("lastIncludedTerm", "Last term in its snapshot"),
        ("members", "Members of the cluster"),
        ("pre-votes", "Nodes that would vote for it"),
        ("votes", "Nodes that have voted for it"),
        ("nextIndex[]", "Next index to send to each follower"),
        ("matchIndex[]", "Last index that each follower has acknowledged"),
        ("in flight", "Unanswered messages with entries, for each follower"),
        ("probing", "Whether it is still searching for the last matching index"),
        ("lease until", "End of its lease, by its own clock"),
    ],
    ..neutral::VIEW
};
