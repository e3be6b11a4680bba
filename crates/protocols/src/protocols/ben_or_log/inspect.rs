//! What a node of the randomised log shows of its state.

use super::{BenOrLog, Config, Step};
use crate::protocol::{
    Command, Datum, Inspect, LogEntry, NodeId, NodeSet, NodeSummary, TimerPurpose, Value, Variable, Wait,
};
use crate::protocols::epoch_log::set;
use crate::protocols::links::Retransmit;

/// How the batch of one node stands in the open epoch, as far as another node knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Standing {
    /// The nodes are gathering. The flag says whether the batch is known.
    Gathering(bool),
    /// The node votes for the batch, or against it.
    Voting(bool),
    /// A coin has chosen that vote.
    Tossed(bool),
    /// The batch is in, or out.
    Decided(bool),
}

impl BenOrLog {
    /// Returns its last step in the open epoch, or `None` while it has no command to order.
    pub fn last_step(&self) -> Option<&Step> {
        self.sent.last()
    }

    /// Returns how the batch of `node` stands.
    pub fn standing(&self, node: NodeId) -> Standing {
        match self.votes().map(|votes| votes.contains(node)) {
            None => Standing::Gathering(self.batches.nodes().contains(node)),
            Some(is_in) if self.decided.contains(node) => Standing::Decided(is_in),
            Some(is_in) if self.tossed.contains(node) => Standing::Tossed(is_in),
            Some(is_in) => Standing::Voting(is_in),
        }
    }

    /// Returns the commands in the batch of `node`, if it knows that batch.
    pub fn batch(&self, node: NodeId) -> Vec<Command> {
        self.batches.commands(NodeSet::of(node))
    }

    /// Returns the instances in which it has voted 1 in this round.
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

    fn log_entry(&self, position: u64) -> Option<LogEntry> {
        self.log.entry(position)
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
        vec![Wait::Quorum { what, epoch: self.epoch, have, need: self.need(config) }]
    }
}
