//! The protocol's only message, which carries the set W.

use crate::fields;
use crate::protocol::{Command, Contents, FieldValue, Fields, Message, MessageKind, Purpose};

/// The set W of a process at the beginning of a round. The book sends only the set, because the time of arrival implies
/// the round.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Flood {
    /// The consensus instance, counted from 0. Each instance has f + 1 rounds.
    pub instance: u32,
    /// The round, from 1.
    pub round: u32,
    /// The values that the sender knows, in ascending order.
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
