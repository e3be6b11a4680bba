//! Read-only views of a node's state, for the inspector and the stage.

use super::{BenOrLog, Config, Step};
use crate::protocol::{
    Command, Datum, Inspect, LogEntry, NodeId, NodeSet, NodeSummary, TimerPurpose, Value, Variable, Wait,
};
use crate::protocols::epoch_log::set;
use crate::protocols::links::Retransmit;

/// The status of one batch in the current epoch, as one node sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// The node is still gathering batches. The flag says whether it has this one.
    Gathering(bool),
    /// The node votes to include the batch (`true`) or to exclude it (`false`).
    Voting(bool),
    /// Like `Voting`, but a coin toss chose the vote.
    Tossed(bool),
    /// The node has decided to include the batch (`true`) or to exclude it (`false`).
    Decided(bool),
}

impl BenOrLog {
    /// Returns the last step sent in the current epoch, or `None` while this node has no command to order.
    pub fn last_step(&self) -> Option<&Step> {
        self.sent.last()
    }

    /// Returns the status of the batch of `node`.
    pub fn standing(&self, node: NodeId) -> Standing {
        match self.votes().map(|votes| votes.contains(node)) {
            None => Standing::Gathering(self.batches.nodes().contains(node)),
            Some(is_included) if self.decided.contains(node) => Standing::Decided(is_included),
            Some(is_included) if self.tossed.contains(node) => Standing::Tossed(is_included),
            Some(is_included) => Standing::Voting(is_included),
        }
    }

    /// Returns the commands in the batch of `node`, or an empty list if that batch is unknown.
    pub fn batch(&self, node: NodeId) -> Vec<Command> {
        self.batches.commands(NodeSet::of(node))
    }

    /// Returns the instances in which this node has voted 1 in the current round, or `None` before its first vote.
    fn votes(&self) -> Option<NodeSet> {
        self.sent.iter().rev().find(|step| step.round() > 0 && !step.proposes()).map(|step| step.values[1])
    }
}

impl Inspect for BenOrLog {
    fn summary(&self, _: &Config) -> NodeSummary {
        self.log.summary("node", self.epoch)
    }

    fn timer_purpose(&self, _: &Config, _: Retransmit) -> TimerPurpose {
        TimerPurpose::Retransmit
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        self.log.entry(index)
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        vec![("epoch", Datum::Number(self.epoch)), ("log", Datum::Log), ("step", Datum::Number(self.step().into()))]
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        vec![
            Variable::durable("epoch", self.epoch),
            Variable::durable("log", self.log.text()),
            Variable::durable("step", self.step()),
            Variable::durable("batches", format!("{:?}", self.batches.nodes())),
            Variable::volatile("pending", set(&self.pending, value)),
            Variable::volatile("decided", format!("{:?}", self.decided)),
        ]
    }

    fn waits(&self, config: &Config) -> Vec<Wait> {
        let what = match self.last_step() {
            None => return Vec::new(),
            Some(step) if step.round() == 0 => "batches",
            Some(step) if step.proposes() => "proposals",
            Some(_) => "the votes on batches",
        };
        let have = self.received().map(|(from, _)| from).collect();
        vec![Wait::Quorum { what, epoch: self.epoch, have, need: self.quorum(config) }]
    }
}
