//! The declarations that precede an algorithm: its assumptions, its state and its messages.
//!
//! A [`Pseudocode`] stores the declarations of one kind as a [`Block`] under that kind's heading. Each declaration is a
//! line with a single rule, whose sentence holds the description. No handler reports such a rule.

use super::{Block, Pseudocode, Switch};
use crate::protocol::Setup;

/// The kind of a declaration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Declared {
    /// What the algorithm assumes of nodes, links and disks, or a word that its lines use.
    Assumption,
    /// A variable that survives a crash, with its initial value: "currentTerm = 0".
    Durable,
    /// A variable that a crash erases, with its value after a start. A variable that exists in only one role has no
    /// such value.
    Volatile,
    /// A message with its fields: "Accept(bal, val)".
    Message,
}

impl Declared {
    /// All kinds, in reading order.
    pub const ALL: &[Declared] = &[Declared::Assumption, Declared::Durable, Declared::Volatile, Declared::Message];

    /// Returns the heading of the declarations of this kind.
    pub const fn heading(self) -> &'static str {
        match self {
            Declared::Assumption => "Assumptions and notation",
            Declared::Durable => "State on the disk",
            Declared::Volatile => "State in memory, lost in a crash",
            Declared::Message => "Messages and their fields",
        }
    }

    /// Returns the kind of the declarations that `block` holds, or `None` if it holds the lines of a handler.
    pub fn by(block: &Block) -> Option<Declared> {
        Declared::ALL.iter().copied().find(|kind| kind.heading() == block.heading)
    }
}

/// An assumption, a variable or a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Declaration {
    pub kind: Declared,
    /// The name, with a variable's initial value or a message's fields.
    pub text: &'static str,
    /// The description.
    pub meaning: &'static str,
    switch: Option<Switch>,
}

impl Declaration {
    /// Returns the name under which the inspector shows the variable or the message.
    pub fn name(&self) -> &'static str {
        self.text.split(['=', '(']).next().unwrap_or_default().trim_end()
    }

    /// Returns the initial value of a variable, if it has one.
    pub fn initial(&self) -> Option<&'static str> {
        self.text.split_once(" = ").map(|(_, value)| value)
    }

    /// Returns the fields of a message.
    pub fn fields(&self) -> impl Iterator<Item = &'static str> + use<> {
        let list = self.text.split_once('(').and_then(|(_, rest)| rest.strip_suffix(')'));
        list.into_iter().flat_map(|list| list.split(", "))
    }

    /// Returns whether the declaration exists under `setup`.
    pub fn exists(&self, setup: &Setup<'_>) -> bool {
        self.switch.is_none_or(|switch| switch.holds(setup))
    }
}

impl Pseudocode {
    /// Returns the declarations of all layers, those of the lowest first.
    pub fn declarations(&self) -> Vec<Declaration> {
        let mut all: Vec<Declaration> = self.uses.iter().flat_map(|layer| layer.declarations()).collect();
        for block in self.blocks {
            let Some(kind) = Declared::by(block) else { continue };
            all.extend(block.lines.iter().map(|line| Declaration {
                kind,
                text: line.text,
                meaning: line.rules[0].sentence,
                switch: line.switch,
            }));
        }
        all
    }
}
