//! Helpers for the Ben-Or tests: constructors for clusters and messages.

use consensus_protocols::protocol::{SettingValue, Value};
use consensus_protocols::protocols::ben_or::message::BenOrMessage::{self, Proposal, Report};
use consensus_protocols::protocols::ben_or::{BenOr, command};
use test_support::harness::{Cluster, n};

pub(super) const ZERO: Value = Value(0);
pub(super) const ONE: Value = Value(1);

/// Starts `nodes` nodes with the default f, the largest minority.
pub(super) fn ben_or(nodes: u8, variant: &str) -> Cluster<BenOr> {
    Cluster::new(nodes, variant, &[])
}

/// Starts `nodes` nodes, `f` of which may be down.
pub(super) fn with_f(nodes: u8, f: u64) -> Cluster<BenOr> {
    Cluster::new(nodes, "correct", &[("f", SettingValue::Integer(f))])
}

pub(super) fn report(round: u64, value: Value) -> BenOrMessage {
    Report { round, value }
}

pub(super) fn proposal(round: u64, value: Option<Value>) -> BenOrMessage {
    Proposal { round, value }
}

/// Shorthands for a cluster of Ben-Or.
pub(super) trait BenOrCluster {
    /// Gives node `at` the input `value`.
    fn propose(&mut self, at: u8, value: Value);

    /// Starts round 1 at n0, n1, … with these inputs, and drops the messages that they send.
    fn begin(&mut self, values: &[Value]);

    /// Returns the value that a node has decided since it started.
    fn decided(&self, at: u8) -> Option<Value>;
}

impl BenOrCluster for Cluster<BenOr> {
    fn propose(&mut self, at: u8, value: Value) {
        self.request(n(at), command(value));
    }

    fn begin(&mut self, values: &[Value]) {
        (0..).zip(values).for_each(|(at, value)| self.propose(at, *value));
        self.lose_all();
    }

    fn decided(&self, at: u8) -> Option<Value> {
        self.decision(at).map(|command| command.value)
    }
}
