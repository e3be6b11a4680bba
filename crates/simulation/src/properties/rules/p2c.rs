//! P2c: "for any v and n, if a proposal with value v and number n is issued, then there is a set S consisting of a
//! majority of acceptors such that either (a) no acceptor in S has accepted any proposal numbered less than n, or (b) v
//! is the value of the highest-numbered proposal among all proposals numbered less than n accepted by the acceptors in
//! S" (Paxos Made Simple, §2.2).
//!
//! There is no need to try all majorities. Let a(q) be the highest number below n that acceptor q has ever accepted, 0
//! if there is none, and let B be the highest a(q) whose value is v, 0 if there is none. The acceptors with a(q) ≤ B
//! may stand in S, and all of them together are the best S: it serves if they are a majority. (B = 0 is case a.)
//!
//! The rule is an invariant: it is judged when a proposal is issued, and again when an acceptor accepts a lower number
//! afterwards. "Has accepted" is history: an acceptor that overwrites a proposal or loses its disk has still accepted
//! it.

use crate::properties::history::BallotHistory;
use consensus_protocols::protocol::{Command, NodeId, majority};

/// Returns the acceptance that no majority can do without, if none allows `command` under `ballot`: the acceptor, the
/// ballot and the other command.
pub fn violation_by_proposal(
    history: &impl BallotHistory,
    position: u64,
    ballot: u64,
    command: Command,
) -> Option<(NodeId, u64, Command)> {
    let highest = |node| history.accepted_below(position, node, ballot);
    let acceptances = || NodeId::all(history.nodes()).filter_map(|node| highest(node).map(|(n, v)| (node, n, v)));
    let best = acceptances().filter(|(.., other)| other.value == command.value).map(|(_, number, _)| number).max();
    let against = || acceptances().filter(|(_, number, _)| Some(*number) > best);
    let allowed = history.nodes() - against().count();
    if allowed >= majority(history.nodes()) {
        return None;
    }
    against().min_by_key(|(_, number, _)| std::cmp::Reverse(*number))
}

/// Returns a proposal above `ballot` that no majority allows any more now that an acceptor has accepted under `ballot`:
/// its ballot and its command.
pub fn violation_by_acceptance(history: &impl BallotHistory, position: u64, ballot: u64) -> Option<(u64, Command)> {
    let mut proposals = history.proposed_above(position, ballot);
    proposals.find(|(number, command)| violation_by_proposal(history, position, *number, *command).is_some())
}
