//! P2c: "for any v and n, if a proposal with value v and number n is issued, then there is a set S consisting of a
//! majority of acceptors such that either (a) no acceptor in S has accepted any proposal numbered less than n, or (b) v
//! is the value of the highest-numbered proposal among all proposals numbered less than n accepted by the acceptors in
//! S" (Paxos Made Simple, §2.2).
//!
//! There is no need to try all majorities. Let a(q) be the highest number below n that acceptor q has ever accepted,
//! and let B be the highest a(q) whose value is v; each is 0 if there is none. The acceptors with a(q) ≤ B form the
//! largest possible S, so P2c holds if they are a majority. (B = 0 is case a.)
//!
//! P2c is an invariant, so it is checked when a proposal is issued, and again when an acceptor later accepts a lower
//! number. An acceptance still counts after the acceptor overwrites it or loses its disk.

use crate::properties::history::BallotHistory;
use consensus_protocols::protocol::{Command, NodeId, majority};

/// Checks the proposal of `command` in `ballot` for the log slot `position`. If no majority justifies it, returns the
/// highest conflicting acceptance as `(acceptor, ballot, command)`.
pub fn violation_by_proposal(
    history: &impl BallotHistory,
    position: u64,
    ballot: u64,
    command: Command,
) -> Option<(NodeId, u64, Command)> {
    // This is B in the module's documentation. `None` is less than every ballot.
    let highest_matching = latest_acceptances(history, position, ballot)
        .filter(|acceptance| acceptance.command.value == command.value)
        .map(|acceptance| acceptance.ballot)
        .max();
    let conflicting = || {
        latest_acceptances(history, position, ballot).filter(|acceptance| Some(acceptance.ballot) > highest_matching)
    };

    let compatible_count = history.nodes() - conflicting().count();
    if compatible_count >= majority(history.nodes()) {
        return None;
    }

    // Unlike `max_by_key`, this selects the first acceptor in a tie.
    let highest = conflicting().min_by_key(|acceptance| std::cmp::Reverse(acceptance.ballot))?;
    Some((highest.acceptor, highest.ballot, highest.command))
}

struct Acceptance {
    acceptor: NodeId,
    ballot: u64,
    command: Command,
}

/// Returns each acceptor's highest acceptance at `position` among the ballots less than `below`.
fn latest_acceptances(history: &impl BallotHistory, position: u64, below: u64) -> impl Iterator<Item = Acceptance> {
    NodeId::all(history.nodes()).filter_map(move |acceptor| {
        let (ballot, command) = history.accepted_below(position, acceptor, below)?;
        Some(Acceptance { acceptor, ballot, command })
    })
}

/// Rechecks the higher proposals after an acceptance in `ballot`. Returns the ballot and command of the first one that
/// no majority justifies any more.
pub fn violation_by_acceptance(history: &impl BallotHistory, position: u64, ballot: u64) -> Option<(u64, Command)> {
    let mut proposals = history.proposed_above(position, ballot);
    proposals.find(|(number, command)| violation_by_proposal(history, position, *number, *command).is_some())
}
