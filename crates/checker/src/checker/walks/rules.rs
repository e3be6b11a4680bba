//! The built-in local rules (checks on a single step of a random walk), as types that can be added to a plan
//! individually.
//! [`Plan::add_local_rules`](super::Plan::add_local_rules) picks those that apply to a protocol.

use super::built_in_rule::judge;
use super::observed::{LocalRule, Observed};
use crate::checker::observer::Observer;
use consensus_simulation::properties::local_rules::Rule;

/// An entry that a node knows to be committed stays in its log for as long as the node is up.
#[derive(Clone, Copy, Debug, Default)]
pub struct CommittedEntriesStay;

impl LocalRule for CommittedEntriesStay {
    fn name(&self) -> &'static str {
        Rule::CommittedEntriesStay.name()
    }

    fn judge(&mut self, step: &mut Observed<'_>) -> Option<String> {
        judge(Rule::CommittedEntriesStay, &mut Observer::default(), step)
    }
}

/// Once an entry is committed, it stays on the disks of at least half of the nodes. This checks both "Commits are
/// durable" and "Commits stay durable", and reports either under the first name. It requires fixed membership and
/// durable logs.
#[derive(Clone, Debug, Default)]
pub struct CommitsAreDurable {
    observer: Observer,
}

impl LocalRule for CommitsAreDurable {
    fn name(&self) -> &'static str {
        Rule::CommitsAreDurable.name()
    }

    fn judge(&mut self, step: &mut Observed<'_>) -> Option<String> {
        [Rule::CommitsStayDurable, Rule::CommitsAreDurable]
            .into_iter()
            .find_map(|rule| judge(rule, &mut self.observer, step))
    }
}

/// A decided value was accepted by at least half of the nodes in one ballot. The rule is not checked until some node
/// has reported an acceptance.
#[derive(Clone, Debug, Default)]
pub struct DecisionsAreChosen {
    observer: Observer,
}

impl LocalRule for DecisionsAreChosen {
    fn name(&self) -> &'static str {
        Rule::DecisionsAreChosen.name()
    }

    fn judge(&mut self, step: &mut Observed<'_>) -> Option<String> {
        judge(Rule::DecisionsAreChosen, &mut self.observer, step)
    }
}
