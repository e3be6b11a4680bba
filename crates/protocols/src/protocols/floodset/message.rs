//! The one message: the set W.

use crate::fields;
use crate::protocol::{Command, Contents, FieldValue, Fields, Message, MessageKind, Purpose};

/// The set W of a process at the beginning of a round. The book sends only the set, because the time of arrival tells
/// the round.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Flood {
    /// Which run of f + 1 rounds, from 0.
    pub instance: u32,
    /// The round, from 1.
    pub round: u32,
    /// The set, ascending.
    pub w: Vec<Command>,
}

impl Message for Flood {
    const KINDS: &'static [MessageKind] = &[MessageKind::new("Flood", "W")];

    fn kind(&self) -> u8 {
        0
    }

    fn data(&self) -> Fields {
        fields!["instance": self.instance, "round": self.round, "W": FieldValue::set(&self.w)]
    }

    fn contents(&self) -> Contents {
        Contents::new(Purpose::Store).epoch(self.round).commands(self.w.iter().map(|command| (1, *command)))
    }
}
