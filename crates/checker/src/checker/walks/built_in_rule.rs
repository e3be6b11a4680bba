//! Adapts the built-in local rules (checks on a single step of one node) to the [`LocalRule`] trait of random walks.

use super::observed::{Event, LocalRule, Node, Observed};
use crate::checker::observer::{Observer, States, Step};
use consensus_protocols::protocol::{LogEntry, NodeId, NodeSummary};
use consensus_simulation::properties::local_rules::Rule;

/// A built-in rule, and the observer that keeps the history needed to check it.
#[derive(Clone, Debug)]
pub struct BuiltInRule(pub Rule, pub Observer);

impl LocalRule for BuiltInRule {
    fn name(&self) -> &'static str {
        let BuiltInRule(rule, _) = self;
        rule.name()
    }

    fn judge(&mut self, step: &mut Observed<'_>) -> Option<String> {
        let BuiltInRule(rule, observer) = self;
        judge(*rule, observer, step)
    }
}

/// Checks a step against `rule`, and returns a description of the violation, if any.
pub(super) fn judge(rule: Rule, observer: &mut Observer, observed: &mut Observed<'_>) -> Option<String> {
    let Observed { node, before, crashed, events, event, .. } = *observed;
    let message = match event {
        Event::Receive(envelope) => Some((envelope.from, observed.handlers.kind(envelope.message))),
        _ => None,
    };
    let step = Step { node, before, started: crashed, message, events };
    let act = observer.observe(rule, &step, observed)?;
    let description = act.sentence(node, observed.nodes(), observed.protocol, &|command| observed.show(command));
    Some(description + ".")
}

// `nodes`, `restarted`, `summary` and `entry` delegate to the inherent methods of the same names.
impl States for Observed<'_> {
    type State = Node;

    fn nodes(&self) -> usize {
        self.nodes()
    }

    fn state(&self, node: NodeId) -> Node {
        self.of(node)
    }

    fn restarted(&mut self, node: NodeId) -> Node {
        self.restarted(node)
    }

    fn summary(&self, node: &Node) -> NodeSummary {
        self.summary(*node)
    }

    fn commit_index(&self, node: &Node) -> u64 {
        node.state.map_or(0, |state| self.handlers.commit_index(state))
    }

    fn entry(&self, node: &Node, position: u64) -> Option<LogEntry> {
        self.entry(*node, position)
    }
}
