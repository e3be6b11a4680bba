//! The protocol's only message, which carries the set W.

use crate::fields;
use crate::protocol::{Command, Contents, FieldValue, Fields, Message, MessageKind, Purpose};

/// The set W of a node at the beginning of a round.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Flood {
    /// The epoch, from 1.
    pub epoch: u32,
    /// The round within the epoch, from 1.
    pub round: u32,
    /// The commands of this epoch that the sender knows.
    pub w: Vec<Command>,
}

impl Message for Flood {
    const KINDS: &'static [MessageKind] = &[MessageKind::new("Flood", "W")];

    fn kind(&self) -> u8 {
        0
    }

    fn data(&self) -> Fields {
        fields!["epoch": self.epoch, "round": self.round, "W": FieldValue::set(&self.w)]
    }

    fn contents(&self) -> Contents {
        Contents::new(Purpose::Store).epoch(self.epoch).commands(self.w.iter().map(|command| (0, *command)))
    }
}
