//! Parses and evaluates goals: conditions on the nodes, such as "node 0 leads in epoch 2", that a search must reach
//! before it explores exhaustively. Goals steer a search towards states that are too deep to reach otherwise.

use consensus_protocols::protocol::*;
use thiserror::Error;

/// A goal: conditions that all hold in the same state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    text: String,
    /// The conditions, which different nodes may meet.
    pub(crate) conditions: Vec<Condition>,
}

/// Requires that a quantity, such as the epoch, has a given value at a given node or at any node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Condition {
    /// The index in [`QUANTITIES`].
    quantity: usize,
    /// The node that must meet the condition; `None` if any node may.
    node: Option<NodeId>,
    /// The required value.
    number: u64,
}

type Quantity = fn(&NodeSummary) -> u64;

/// The quantities that a condition can test, by name. `last` and `committed` are log indices.
const QUANTITIES: &[(&str, Quantity)] = &[
    ("leads", |summary| u64::from(summary.leads)),
    ("epoch", |summary| summary.epoch),
    ("last", |summary| summary.last),
    ("committed", |summary| summary.committed),
];

/// A goal is malformed, or names an unknown quantity or node.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("expected {} of any node or of one, as leads@0=1,epoch@0=2, found {text:?}", quantity_names().join(", "))]
pub struct GoalError {
    /// The text that could not be parsed.
    pub(crate) text: String,
}

fn quantity_names() -> Vec<&'static str> {
    QUANTITIES.iter().map(|(name, _)| *name).collect()
}

impl Goal {
    /// Parses a comma-separated list of `quantity=value` or `quantity@node=value`, such as `"committed=1"` or
    /// `"leads@0=1,epoch@0=2"`. `nodes` is the size of the cluster.
    pub fn parse(text: &str, nodes: u8) -> Result<Goal, GoalError> {
        let conditions: Option<Vec<Condition>> = text.split(',').map(|part| Condition::parse(part, nodes)).collect();
        let conditions = conditions.ok_or_else(|| GoalError { text: text.to_owned() })?;
        Ok(Goal { text: text.to_owned(), conditions })
    }

    /// Returns the text from which the goal was parsed.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns whether a condition refers to `node` explicitly.
    pub(crate) fn names(&self, node: NodeId) -> bool {
        self.conditions.iter().any(|condition| condition.node == Some(node))
    }
}

impl Condition {
    fn parse(text: &str, nodes: u8) -> Option<Condition> {
        let (subject, number) = text.split_once('=')?;
        let (name, node) = match subject.split_once('@') {
            Some((name, id)) => {
                let id = id.parse::<u8>().ok().filter(|id| *id < nodes)?;
                (name, Some(NodeId(id)))
            }
            None => (subject, None),
        };
        let quantity = QUANTITIES.iter().position(|(known, _)| *known == name)?;
        Some(Condition { quantity, node, number: number.parse().ok()? })
    }

    /// Returns whether a node that is up meets the condition.
    pub(crate) fn is_met(&self, node: NodeId, summary: &NodeSummary) -> bool {
        let (_, quantity) = QUANTITIES[self.quantity];
        self.node.is_none_or(|wanted| wanted == node) && quantity(summary) == self.number
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_valid_goals_and_rejects_malformed_ones() {
        assert!(
            Goal::parse("leads@0=1,epoch@0=2", 3).is_ok_and(|goal| goal.names(NodeId(0)) && !goal.names(NodeId(1)))
        );
        for text in ["", "leads", "leads=x", "leads@3=1", "leads@x=1", "lead=1", "leads=1,"] {
            let error = Goal::parse(text, 3).expect_err(text).to_string();
            assert_eq!(
                error,
                format!(
                    "expected leads, epoch, last, committed of any node or of one, as leads@0=1,epoch@0=2, found {text:?}"
                )
            );
        }
    }
}
