//! The safety properties that a search checks, and the client commands that they refer to.
//!
//! Violations are reported as *marks*: a bit mask with one bit per checked property.

use consensus_protocols::protocol::{Command, NodeId, Problem};
use consensus_simulation::properties::Name;

/// The properties of primary-order broadcast, which Zab guarantees.
pub const PRIMARY_ORDER: &[Name] = &[Name::LocalPrimaryOrder, Name::GlobalPrimaryOrder, Name::PrimaryIntegrity];

/// The properties that a search checks, with the facts about the cluster that the checks need.
#[derive(Clone, Debug)]
pub struct CheckedProperties {
    /// The number of nodes.
    pub nodes: usize,
    /// The problem that the protocol solves.
    pub problem: Problem,
    /// The commands that clients may request during the search.
    pub commands: Vec<Command>,
    /// For each command, the node that receives the request, or `None` if any node may.
    pub at: Vec<Option<NodeId>>,
    /// The commands that clients requested before the search began.
    pub done: Vec<Command>,
    /// The checked properties. Bit *i* of the marks belongs to the *i*-th.
    pub judged: Vec<Name>,
    /// Whether a value counts as decided as soon as a majority has accepted it under one ballot, learned or not.
    pub chosen: bool,
}

impl CheckedProperties {
    /// Returns whether the property `name` is checked.
    pub(crate) fn includes(&self, name: Name) -> bool {
        self.judged.contains(&name)
    }

    /// Returns whether any of `names` is checked.
    pub(crate) fn includes_any(&self, names: &[Name]) -> bool {
        names.iter().any(|name| self.includes(*name))
    }

    /// Returns the bit mask of the property `name`, or 0 if it is not checked.
    pub fn mark(&self, name: Name) -> u64 {
        self.judged.iter().position(|judged| *judged == name).map_or(0, |bit| 1 << bit)
    }

    /// Returns the marks of `names` if `violated`, else 0.
    pub(crate) fn marks_if(&self, violated: bool, names: &[Name]) -> u64 {
        if violated { names.iter().fold(0, |marks, name| marks | self.mark(*name)) } else { 0 }
    }

    /// Returns the commands that clients have requested or may still request.
    pub(crate) fn requests(&self) -> impl Iterator<Item = &Command> {
        self.commands.iter().chain(&self.done)
    }
}
