//! Detects an acknowledged write that a protocol without disks has lost, because too many replicas crashed at once.
//!
//! The monitor compares the logs of successive leaders. It cannot see this loss, after which no node leads again.

use super::World;
use crate::properties::{Action, Assumption, Name, Property, Status};
use consensus_protocols::protocol::{Command, LivenessCondition};
use std::collections::BTreeSet;

impl World {
    /// Withdraws the verdict that no acknowledged write is lost, if there is one that no replica has.
    pub(super) fn recheck_acknowledged_writes(&self, properties: &mut [Property]) {
        let keeps_log_in_memory = self.scenario.protocol.liveness_condition == LivenessCondition::RecoveredMajority;
        if !keeps_log_in_memory {
            return;
        }
        let property = properties.iter_mut().find(|property| property.name == Name::AcknowledgedWriteNotLost.text());
        if let Some(property) = property
            && property.status == Status::Holds
            && let Some(broken) = self.ledger.broken().iter().find(|broken| broken.assumption == Assumption::MajorityUp)
            && let Some(command) = self.first_lost_write()
        {
            let why = format!(
                "{} was acknowledged, but no replica has it any more; the run breaks the assumption “{}”",
                self.values.show(command.value),
                broken.assumption.sentence().trim_end_matches('.')
            );
            property.status = Status::NotPromised { counterexample: Some((broken.event, why)) };
        }
    }

    fn first_lost_write(&self) -> Option<Command> {
        let mut unapplied = BTreeSet::new();
        for node in self.up().iter() {
            let last = self.cluster.summary(node).map_or(0, |summary| summary.last);
            let indexes = self.application(node).position + 1..=last;
            unapplied.extend(indexes.filter_map(|index| Some(self.cluster.log_entry(node, index)?.command)));
        }
        let is_applied = |command| self.up().iter().any(|node| self.application(node).knows(command));
        let is_write =
            |command: Command| self.values.operation(command.value, self.clients.machine()).action != Action::Read;
        let acknowledged = self.clients.history().iter().filter(|operation| operation.answered.is_some());
        acknowledged
            .map(|operation| operation.command)
            .find(|command| is_write(*command) && !is_applied(*command) && !unapplied.contains(command))
    }
}
