//! The disk of a node: one record for each of its three roles.

use super::ballot::Ballot;
use crate::protocol::{Command, Stable};

/// A command that was proposed in a ballot. The paper calls these the proposal's value and number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    pub ballot: Ballot,
    pub command: Command,
}

/// The data that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// Proposer: the highest ballot that it has begun (§2.5).
    pub tried: Ballot,
    /// Proposer: the client's value, so that the node still proposes it after a restart.
    pub proposal: Option<Command>,
    /// Acceptor: the highest ballot that it has promised or accepted (§2.2); `maxBal` in Paxos.tla.
    pub promised: Ballot,
    /// Acceptor: its accepted proposal with the highest ballot (§2.2); `maxVBal` and `maxVal` in Paxos.tla. Its
    /// ballot is at most `promised`.
    pub accepted: Option<Proposal>,
    /// Learner: the chosen proposal, if the node knows it.
    pub decided: Option<Proposal>,
}

/// An atomic write, which replaces the record of one role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    Proposer { tried: Ballot, proposal: Option<Command> },
    Acceptor { promised: Ballot, accepted: Option<Proposal> },
    Learner { decided: Proposal },
}

impl Stable for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Proposer { tried, proposal } => {
                self.tried = tried;
                self.proposal = proposal;
            }
            Write::Acceptor { promised, accepted } => {
                self.promised = promised;
                self.accepted = accepted;
            }
            Write::Learner { decided } => self.decided = Some(decided),
        }
    }
}
