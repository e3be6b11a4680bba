//! Identifies the two copies of a Byzantine node. To equivocate, such a node runs the protocol twice, and each copy,
//! called a twin or *face*, talks to a different set of honest nodes.

use consensus_engine::internal::trace::TraceMessage;

/// One of the two copies of a Byzantine node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub enum Face {
    First,
    Second,
}

impl Face {
    /// Returns the copy that sent `message`, or `None` if the sender was honest.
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
