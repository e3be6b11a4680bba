//! Raft.

mod narration;
mod words;

use super::{Presenter, ProtocolView, neutral};
use crate::claims::log::Election;
use consensus_engine::protocol::SettingValue;

pub(super) const VIEW: ProtocolView = ProtocolView {
    id: "raft",
    message: words::message,
    field: words::field,
    variable: words::variable,
    election_rule: |scenario| {
        Some(Election::Votes { pre_vote: !scenario.settings.contains(&("pre_vote", SettingValue::Flag(false))) })
    },
    label: narration::label,
    votes: &["RequestVoteResponse", "PreVoteResponse"],
    narration: narration::NARRATION,
    succession: "The first node with enough votes leads. Its log must be at least as up to date as its voters’.",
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

pub const PRESENTER: Presenter = VIEW.presenter();
