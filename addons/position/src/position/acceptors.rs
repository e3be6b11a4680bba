//! The states of single-decree Paxos acceptors, as a user enters them. Parts of a state can be unknown.

use serde::{Deserialize, Serialize};
use std::fmt;

/// The highest round of a ballot.
pub(crate) const MAX_ROUND: u32 = 9999;

/// The highest number of a proposer in a ballot.
pub(crate) const MAX_PROPOSER: u8 = 99;

/// The maximum number of messages in an acceptor's history.
pub(crate) const MAX_HISTORY: usize = 16;

/// The maximum number of different values across all acceptors.
pub(crate) const MAX_VALUES: usize = 12;

/// All acceptors of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Acceptors {
    pub nodes: Vec<Acceptor>,
}

/// One acceptor, which is one row of the input.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Acceptor {
    pub name: String,
    /// The state, if it is known.
    pub state: Option<AcceptorState>,
    pub down: bool,
}

/// What an acceptor has on its disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcceptorState {
    pub promised: Promised,
    /// The last proposal that it has accepted, or `None` if it has accepted nothing.
    pub accepted: Option<Proposal>,
    /// The messages that led to this state, if the user listed them. If the promise is unknown, only Accepts are
    /// listed.
    pub history: Vec<Request>,
}

/// A message from a proposer to an acceptor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    Prepare(Ballot),
    Accept(Proposal),
}

impl Acceptors {
    /// Returns the known states.
    pub fn states(&self) -> impl Iterator<Item = &AcceptorState> + Clone {
        self.nodes.iter().filter_map(|node| node.state.as_ref())
    }

    /// Returns whether any acceptor is known to have promised a ballot.
    pub(crate) fn has_promise(&self) -> bool {
        self.states().any(|state| matches!(state.promised, Promised::Ballot(_)))
    }

    /// Returns whether an empty row means "promised nothing". If the other rows show proposals but no promises, it
    /// means that the promise is unknown.
    pub(crate) fn empty_row_has_no_promise(&self) -> bool {
        self.has_promise() || self.states().all(|state| state.accepted.is_none())
    }
}

impl AcceptorState {
    pub const fn new(promised: Promised, accepted: Option<Proposal>) -> AcceptorState {
        AcceptorState { promised, accepted, history: Vec::new() }
    }

    /// Returns the state of a new acceptor after it has handled `history`.
    pub fn after(history: Vec<Request>) -> AcceptorState {
        let mut state = AcceptorState { promised: Promised::Nothing, accepted: None, history };
        state.promised = state.history.iter().map(Request::ballot).max().map_or(Promised::Nothing, Promised::Ballot);
        state.accepted = state.granted_requests().filter_map(Request::proposal).last().cloned();
        state
    }

    pub(crate) fn granted_requests(&self) -> impl Iterator<Item = &Request> {
        self.requests(true)
    }

    pub(crate) fn rejected_requests(&self) -> impl Iterator<Item = &Request> {
        self.requests(false)
    }

    /// Returns the messages of the history that the acceptor has granted, or those that it has rejected.
    fn requests(&self, granted: bool) -> impl Iterator<Item = &Request> {
        let mut highest = None;
        self.history.iter().filter(move |request| {
            let ballot = Some(request.ballot());
            // A Prepare needs a ballot above all earlier ones. An Accept may also equal the highest.
            let is_granted = ballot > highest || (ballot == highest && request.proposal().is_some());
            highest = highest.max(ballot);
            is_granted == granted
        })
    }
}

impl Request {
    pub(crate) fn ballot(&self) -> Ballot {
        match self {
            Request::Prepare(ballot) | Request::Accept(Proposal { ballot, .. }) => *ballot,
        }
    }

    pub fn proposal(&self) -> Option<&Proposal> {
        if let Request::Accept(proposal) = self { Some(proposal) } else { None }
    }
}

/// The highest ballot that an acceptor has promised.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Promised {
    Unknown,
    Nothing,
    Ballot(Ballot),
}

/// A value in a ballot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposal {
    pub ballot: Ballot,
    pub value: String,
}

/// A ballot above 0, such as `5`, or `5.1` for round 5 of proposer 1. All ballots of a position have the same form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Ballot {
    pub round: u32,
    pub proposer: Option<u8>,
}

impl fmt::Display for Ballot {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}", self.round)?;
        self.proposer.map_or(Ok(()), |proposer| write!(formatter, ".{proposer}"))
    }
}
