//! Vector clocks.

use crate::fields;

use crate::protocol::pseudocode::Operand;
use crate::protocol::{FieldValue, Fields, NodeId, joined};
use crate::protocols::dissemination::Stamp;
use std::fmt::{self, Display};
use std::sync::Arc;

/// A vector clock: one message count for each node. Copies of a message share the vector.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vector(Arc<[u64]>);

impl Vector {
    /// Returns the vector of a cluster of `nodes` nodes before the first message.
    pub(crate) fn zero(nodes: usize) -> Self {
        Vector(vec![0; nodes].into())
    }

    /// Returns the entry of `node`.
    pub fn of(&self, node: NodeId) -> u64 {
        self.0[node.index()]
    }

    /// Increments the entry of `node`.
    pub fn tick(&mut self, node: NodeId) {
        Arc::make_mut(&mut self.0)[node.index()] += 1;
    }

    /// Compares `self`, the timestamp of a message from `sender`, with the receiver's clock. Returns the nodes that
    /// have broadcast a causally earlier message which the receiver has not delivered yet.
    ///
    /// Birman, Schiper and Stephenson 1991, CBCAST, rule 2: p_j delays the message of p_i until
    /// VT(m)\[k\] = VT(p_j)\[k\] + 1 for k = i, and VT(m)\[k\] ≤ VT(p_j)\[k\] for every other k.
    pub(crate) fn waits_for<'a>(
        &'a self,
        sender: NodeId,
        receiver_clock: &'a Vector,
    ) -> impl Iterator<Item = NodeId> + 'a {
        NodeId::all(self.0.len()).filter(move |&node| {
            let allowed = receiver_clock.of(node) + u64::from(node == sender);
            self.of(node) > allowed
        })
    }
}

impl Display for Vector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "[{}]", joined(self.0.iter()))
    }
}

impl From<&Vector> for Operand {
    fn from(vector: &Vector) -> Operand {
        Operand::Text(vector.to_string())
    }
}

impl Stamp for Vector {
    fn field(&self) -> Option<(&'static str, String)> {
        Some(("VT", self.to_string()))
    }

    fn data(&self) -> Fields {
        fields!["VT": FieldValue::list(self.0.iter())]
    }
}
