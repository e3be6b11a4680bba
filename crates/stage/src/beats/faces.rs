//! The faces of a liar. A liar is a Byzantine node that equivocates: it runs as two copies, its *faces*, each with its own
//! audience.

use consensus_engine::internal::trace::TraceMessage;

/// One of the two faces of a liar.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub enum Face {
    First,
    Second,
}

impl Face {
    /// Returns the face that has sent a message, if its sender had two.
    pub fn of(message: &TraceMessage) -> Option<Face> {
        message.face.map(|face| if face == 0 { Face::First } else { Face::Second })
    }

    pub fn other(self) -> Face {
        if self == Face::First { Face::Second } else { Face::First }
    }

    /// Returns "first" or "second".
    pub fn ordinal(self) -> &'static str {
        if self == Face::First { "first" } else { "second" }
    }
}
