//! Identifies the two copies of a Byzantine node. To equivocate, such a node runs the protocol twice, and each copy,
//! called a twin or *face*, talks to a different set of honest nodes.

use consensus_simulation::trace::TraceMessage;

/// One of the two copies of a Byzantine node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Twin {
    First,
    Second,
}

impl Twin {
    /// Returns the copy that sent `message`, or `None` if the sender was honest.
    pub fn of(message: &TraceMessage) -> Option<Twin> {
        message.twin.map(|twin| if twin == 0 { Twin::First } else { Twin::Second })
    }

    pub fn other(self) -> Twin {
        if self == Twin::First { Twin::Second } else { Twin::First }
    }

    /// Returns "first" or "second".
    pub(crate) fn ordinal(self) -> &'static str {
        if self == Twin::First { "first" } else { "second" }
    }
}
