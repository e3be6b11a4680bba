//! Checks each handler call of a JavaScript program against the exercise's *local rules*: invariants that fail at the
//! faulty step. The engine implements some of the rules, and inspects the nodes through the [`States`] trait.

use super::{LastCall, Nodes, RuleViolation};
use crate::command;
use crate::data::State;
use crate::reply::{Action, Outcome};
use crate::rules::AnyRule;
use consensus_checker::checker::cluster::history_events::HistoryEvent;
use consensus_checker::checker::{States, Step};
use consensus_protocols::protocol::{Effect, Fact, LogEntry, NodeId, NodeSummary};
use std::sync::Arc;

impl Nodes {
    /// Checks `call` against the local rules, and records the first violation. `from` is the sender of its message.
    pub(super) fn check_rules(&mut self, call: &LastCall, from: Option<NodeId>) {
        let Outcome::Done(_, actions) = &call.reply.outcome else { return };
        let Some((mut observer, mut run_observer)) = self.observer.take() else { return };

        let step = Step {
            node: call.node,
            before: call.before.clone(),
            started: call.reply.handler == "start",
            message: from.zip(call.message.as_ref().map(|message| message.kind)),
            events: &actions.iter().filter_map(history_event).collect::<Vec<_>>(),
        };
        let description = &self.code.description;
        for &rule in &description.rules {
            let explanation = match rule {
                AnyRule::Engine(rule) => {
                    let violation = observer.observe(rule, &step, self);
                    violation.map(|violation| {
                        violation.sentence(call.node, self.nodes(), &description.info, &command::encode)
                    })
                }
                AnyRule::Run(rule) => run_observer.observe(rule, call, from, self),
            };
            if let Some(why) = explanation {
                // The observers are not put back, so later calls are not checked.
                self.rule_violation = Some(Arc::new(RuleViolation { rule, why }));
                return;
            }
        }
        self.observer = Some((observer, run_observer));
    }
}

/// Converts an acceptance or a delivery to the form that the engine checks.
fn history_event(action: &Action) -> Option<HistoryEvent> {
    match *action {
        Action::Other(Effect::Observe(Fact::Accepts { position, ballot, command })) => {
            Some(HistoryEvent::Accepts { position, ballot, command })
        }
        Action::Other(Effect::Deliver { position, command }) => {
            Some(HistoryEvent::Delivered { position, command, deduplicated: true })
        }
        _ => None,
    }
}

impl States for Nodes {
    type State = Option<Arc<State>>;

    fn nodes(&self) -> usize {
        self.members.len()
    }

    fn state(&self, node: NodeId) -> Self::State {
        self.members[node.index()].state.clone()
    }

    /// Treats pending writes as complete, because rules are checked when a handler runs, but its effects wait for them.
    fn restarted(&mut self, node: NodeId) -> Self::State {
        self.started_from(node, self.members[node.index()].written_disk())
    }

    fn summary(&self, state: &Self::State) -> NodeSummary {
        state.as_ref().map(|state| state.view.summary()).unwrap_or_default()
    }

    fn commit_index(&self, state: &Self::State) -> u64 {
        state.as_ref().map_or(0, |state| state.view.commit_index)
    }

    fn entry(&self, state: &Self::State, position: u64) -> Option<LogEntry> {
        state.as_ref()?.view.entry(position)
    }
}
