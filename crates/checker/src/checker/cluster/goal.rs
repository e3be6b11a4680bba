//! The goals of a search by stages.

use consensus_protocols::protocol::*;

/// A goal: conditions that all hold in the same state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    text: String,
    /// All of them must hold.
    pub conditions: Vec<Condition>,
}

/// A condition on one node, or on any.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Condition {
    /// The index in [`QUANTITIES`].
    quantity: usize,
    node: Option<NodeId>,
    number: u64,
}

type Quantity = fn(&NodeSummary) -> u64;

/// The quantities of a node that is up, by name.
const QUANTITIES: &[(&str, Quantity)] = &[
    ("leads", |view| u64::from(view.leads)),
    ("epoch", |view| view.epoch),
    ("last", |view| view.last),
    ("committed", |view| view.committed),
];

impl Goal {
    /// Reads a goal of a cluster of `nodes`: `"leads=1"`, `"leads@0=1,epoch@0=2"`, `"last@2=1"`, `"committed=1"`. An
    /// error is one sentence.
    pub fn parse(text: &str, nodes: u8) -> Result<Goal, String> {
        let condition = |part: &str| {
            let (left, number) = part.split_once('=')?;
            let (name, node) = left.split_once('@').map_or((left, None), |(name, node)| (name, Some(node)));
            let node = match node {
                None => None,
                Some(node) => Some(NodeId(node.parse().ok().filter(|node| *node < nodes)?)),
            };
            let quantity = QUANTITIES.iter().position(|(quantity, _)| *quantity == name)?;
            Some(Condition { quantity, node, number: number.parse().ok()? })
        };
        let conditions: Option<Vec<Condition>> = text.split(',').map(condition).collect();
        let conditions = conditions.ok_or_else(|| {
            let names: Vec<&str> = QUANTITIES.iter().map(|(name, _)| *name).collect();
            format!("expected {} of any node or of one, as leads@0=1,epoch@0=2, found {text:?}", names.join(", "))
        })?;
        Ok(Goal { text: text.to_owned(), conditions })
    }

    /// Returns the text from which it was read.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns whether it names `node`.
    pub fn names(&self, node: NodeId) -> bool {
        self.conditions.iter().any(|condition| condition.node == Some(node))
    }
}

impl Condition {
    /// Returns whether a node that is up meets the condition.
    pub fn is_met(&self, node: NodeId, summary: &NodeSummary) -> bool {
        self.node.is_none_or(|wanted| wanted == node) && QUANTITIES[self.quantity].1(summary) == self.number
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_goal_is_read() {
        assert!(
            Goal::parse("leads@0=1,epoch@0=2", 3).is_ok_and(|goal| goal.names(NodeId(0)) && !goal.names(NodeId(1)))
        );
        for text in ["", "leads", "leads=x", "leads@3=1", "leads@x=1", "lead=1", "leads=1,"] {
            let error = Goal::parse(text, 3).expect_err(text);
            assert_eq!(
                error,
                format!(
                    "expected leads, epoch, last, committed of any node or of one, as leads@0=1,epoch@0=2, found {text:?}"
                )
            );
        }
    }
}
