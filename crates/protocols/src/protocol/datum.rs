//! The value of a variable as data, for programs that would otherwise have to parse its text.

use super::{NodeId, NodeSet, Value};

/// The value of a [`Variable`](super::Variable); see [`Inspect::data`](super::Inspect::data).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Datum {
    /// The variable is not set.
    Unset,
    /// An epoch, an index or a count.
    Number(u64),
    Node(NodeId),
    Nodes(NodeSet),
    /// A value that a client has proposed.
    Value(Value),
    /// A set of such values. Ben-Or's proposal "?" is the empty set.
    Values(Vec<Value>),
    /// A log index per node, such as Raft's matchIndex.
    Positions(Vec<(NodeId, u64)>),
    /// The log. [`Inspect::log_entry`](super::Inspect::log_entry) returns its entries.
    Log,
}

impl Datum {
    /// Returns the number, if this is one.
    pub fn number(&self) -> Option<u64> {
        if let Datum::Number(number) = self { Some(*number) } else { None }
    }

    /// Returns the value, if this is one.
    pub fn value(&self) -> Option<Value> {
        if let Datum::Value(value) = self { Some(*value) } else { None }
    }

    /// Returns the values of a set of values, or an empty slice for any other datum.
    pub fn values(&self) -> &[Value] {
        if let Datum::Values(values) = self { values } else { &[] }
    }

    /// Returns the nodes of a set of nodes, or the empty set for any other datum.
    pub fn nodes(&self) -> NodeSet {
        if let Datum::Nodes(nodes) = self { *nodes } else { NodeSet::default() }
    }
}

impl From<Option<NodeId>> for Datum {
    fn from(node: Option<NodeId>) -> Datum {
        node.map_or(Datum::Unset, Datum::Node)
    }
}

impl From<Option<Value>> for Datum {
    fn from(value: Option<Value>) -> Datum {
        value.map_or(Datum::Unset, Datum::Value)
    }
}
