//! What a search judges, and the commands that clients may ask for.

use consensus_protocols::protocol::{Command, NodeId, Problem};
use consensus_simulation::properties::Name;

/// The properties of primaries.
pub const PRIMARY_ORDER: &[Name] = &[Name::LocalPrimaryOrder, Name::GlobalPrimaryOrder, Name::PrimaryIntegrity];

/// The properties that a search judges, with what they need to know of the cluster.
#[derive(Clone, Debug)]
pub struct CheckedProperties {
    /// The number of nodes.
    pub nodes: usize,
    /// The problem that the protocol solves.
    pub problem: Problem,
    /// The commands that clients may ask for.
    pub commands: Vec<Command>,
    /// By command: the node that the client asks, where that matters.
    pub at: Vec<Option<NodeId>>,
    /// The commands that clients asked for before the search.
    pub done: Vec<Command>,
    /// The properties that are judged: bit *i* of a set of marks stands for the *i*-th.
    pub judged: Vec<Name>,
    /// Whether a value counts as decided as soon as a majority has accepted it under one ballot, learned or not.
    pub chosen: bool,
}

impl CheckedProperties {
    /// Returns whether `name` is judged.
    pub fn judges(&self, name: Name) -> bool {
        self.judged.contains(&name)
    }

    /// Returns whether any of `names` is judged.
    pub fn judges_any(&self, names: &[Name]) -> bool {
        names.iter().any(|name| self.judges(*name))
    }

    /// Returns the mark of `name`, 0 if it is not judged.
    pub fn mark(&self, name: Name) -> u64 {
        self.judged.iter().position(|judged| *judged == name).map_or(0, |bit| 1 << bit)
    }

    /// Returns the marks of `names` if `violated`, else 0.
    pub fn marks_if(&self, violated: bool, names: &[Name]) -> u64 {
        if violated { names.iter().fold(0, |marks, name| marks | self.mark(*name)) } else { 0 }
    }

    /// Returns the commands that clients have asked for or may ask for.
    pub fn requests(&self) -> impl Iterator<Item = &Command> {
        self.commands.iter().chain(&self.done)
    }
}
