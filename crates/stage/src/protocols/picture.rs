//! The picture that explains the protocol of the run.

use crate::protocols::ben_or::votes::Votes;
use crate::protocols::broadcast::orders::Orders;
use crate::protocols::floodset::known_values::Knowledge;
use crate::protocols::paxos::attempts::Attempts;
use std::rc::Rc;

/// What stands beside the nodes.
#[derive(Clone, Debug, PartialEq)]
pub enum Picture {
    /// The lists of a replicated log, see [`crate::protocols::logs`].
    Lists,
    /// The ballots of Paxos.
    Attempts(Rc<Attempts>),
    /// The sets of FloodSet.
    Knowledge(Rc<Knowledge>),
    /// The votes and coins of Ben-Or.
    Votes(Rc<Votes>),
    /// What the nodes have delivered of a broadcast.
    Orders(Rc<Orders>),
}
