//! What a world tells about itself, and the judgement of its properties.

use super::World;
use crate::properties::{AssumptionLedger, Conditions, Moment, Monitor, Name, Property, Status, Words};
use crate::scenario::Scenario;
use crate::simulation::application::{Application, FIRST_ONE_SHOT};
use crate::simulation::clients::Clients;
use crate::simulation::network::{InFlight, Network};
use crate::simulation::trace::Trace;
use crate::simulation::types::{EndReason, LeadershipInterval, MessageCounts};
use crate::simulation::values::{Values, letters};
use consensus_protocols::erased::cluster::Cluster;
use consensus_protocols::erased::program::ProgramFailure;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::*;
use std::collections::BTreeSet;
use std::sync::Arc;

impl World {
    /// Returns the name of a client in sentences. The clients of the workload have letters, as in their values, and the
    /// clients of single proposals have the letters after those.
    #[doc(hidden)]
    pub fn client_name(&self, client: ClientId) -> String {
        let workload = self.scenario.clients.map_or(0, |clients| u32::from(clients.count));
        format!("client {}", letters(client.0.checked_sub(FIRST_ONE_SHOT).map_or(client.0, |index| workload + index)))
    }

    /// The status of each property. `stalled` is the reason why no progress is possible, if the diagnosis found one.
    pub fn properties(&self, stalled: Option<&str>) -> Vec<Property> {
        let conditions = self.conditions(stalled);
        let mut properties = self.judged(&conditions);
        let all = self.honest(self.up()).intersection(self.configuration.members);
        if all != conditions.must_deliver {
            // A node that is cut off or paused is owed nothing for now, but what it lacks is still pending.
            for (property, for_all) in properties.iter_mut().zip(self.judged(&self.unowed(conditions))) {
                if property.status == Status::Holds {
                    property.status = for_all.status;
                }
            }
        }
        // A liar can still complete a quorum, so what waits is pending, not stalled.
        if let Some(reason) = self.unpromised_by_liars() {
            for property in properties.iter_mut().filter(|property| property.liveness) {
                if let Status::Pending { why } = &mut property.status {
                    *why = format!("{why}; {reason}");
                }
            }
        }
        if self.monitor.violated().is_some() && self.scenario.protocol.problem == Problem::Replication {
            // The monitor compares positions, which say nothing once logs differ.
            let holds =
                |property: &&mut Property| property.name == Name::Agreement.text() && property.status == Status::Holds;
            if let (Some(agreement), Some(why)) = (properties.iter_mut().find(holds), self.undelivered(all)) {
                agreement.status = Status::Pending { why };
            }
        }
        properties
    }

    /// Names a command that one of `nodes` has delivered and another one has not.
    fn undelivered(&self, nodes: NodeSet) -> Option<String> {
        nodes.iter().find_map(|node| {
            let own = self.application(node);
            // A liar can make a node skip a command of a client. The node then takes it for an old one.
            let exact: Option<BTreeSet<Command>> =
                (!self.lying().is_empty()).then(|| own.delivered.iter().map(|delivery| delivery.command).collect());
            let has = |command| exact.as_ref().map_or_else(|| own.knows(command), |exact| exact.contains(&command));
            nodes.iter().find_map(|other| {
                let mut applied = self.application(other).delivered.iter().filter(|delivery| delivery.applied);
                let value = applied.find(|delivery| !has(delivery.command))?.command.value;
                let value = self.values.show(value);
                let has_equal = own.delivered.iter().any(|delivery| self.values.show(delivery.command.value) == value);
                let another = if has_equal { "another " } else { "" };
                Some(format!("{node} has not delivered {another}{value}, which {other} delivered"))
            })
        })
    }

    /// The status of each property, as far as it concerns the nodes that are running and connected.
    pub fn owed_properties(&self) -> Vec<Property> {
        self.judged(&self.conditions(None))
    }

    fn judged(&self, conditions: &Conditions<'_>) -> Vec<Property> {
        self.in_words(|words| self.judged_monitor(conditions).properties(words).collect())
    }

    /// Returns a copy of the monitor that has judged liveness at this moment.
    pub(super) fn judged_monitor(&self, conditions: &Conditions<'_>) -> Monitor {
        let mut monitor = self.monitor.clone();
        let moment = Moment { event: self.events.saturating_sub(1), at: self.now };
        monitor.judge_clients(&moment, conditions, self.newcomers(), &|client| self.out_of_reach(client));
        monitor
    }

    /// Calls `say` with this run's names of values and clients.
    pub(super) fn in_words<T>(&self, say: impl FnOnce(&Words<'_>) -> T) -> T {
        let show = |value| self.values.show(value);
        say(&Words { client: &|client| self.client_name(client), ..Words::plain(&show) })
    }

    /// The number of faults that the protocol tolerates, if it has such a setting.
    pub fn faults(&self) -> Option<usize> {
        self.scenario.protocol.faults(self.nodes.len(), &self.scenario.settings)
    }

    pub(super) fn given(&self, name: &str) -> Option<SettingValue> {
        self.scenario.settings.iter().find(|(given, _)| *given == name).map(|(_, value)| *value)
    }

    /// Returns the value of a flag, or `None` if the protocol does not have it.
    pub(crate) fn flag(&self, name: &str) -> Option<bool> {
        let declared = self.scenario.protocol.settings.iter().find(|setting| setting.name == name)?;
        Some(self.given(name).unwrap_or_else(|| declared.default_value()) == SettingValue::Flag(true))
    }

    /// The clock drift that leases tolerate, in parts per million. `None` if the protocol does not use leases.
    pub(super) fn lease_drift(&self) -> Option<u32> {
        self.scenario.protocol.lease_drift(&self.scenario.settings)
    }

    /// The scenario.
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    /// The number of events so far.
    pub fn events(&self) -> u32 {
        self.events
    }

    /// Virtual time, µs.
    pub fn now(&self) -> u64 {
        self.now
    }

    /// The reason for the end of the run, if it has ended.
    pub fn ended(&self) -> Option<&EndReason> {
        self.ended.as_ref()
    }

    /// The failure that has ended the run, if its protocol is a program. The last event is that of the failing handler.
    pub fn failure(&self) -> Option<ProgramFailure> {
        self.cluster.failure(&|value| self.values.show(value))
    }

    /// The nodes.
    pub fn cluster(&self) -> &dyn Cluster {
        &*self.cluster
    }

    /// The trace.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The values of this run.
    pub fn values(&self) -> &Values {
        &self.values
    }

    /// The network.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The monitor of the properties.
    pub fn monitor(&self) -> &Monitor {
        &self.monitor
    }

    /// The broken assumptions.
    pub fn ledger(&self) -> &AssumptionLedger {
        &self.ledger
    }

    /// All intervals in which a node believed that it leads.
    pub fn leaderships(&self) -> &PersistentVec<LeadershipInterval> {
        self.nodes.leaderships()
    }

    /// The present leadership of `node`, if it believes that it leads.
    pub fn leadership(&self, node: NodeId) -> Option<&LeadershipInterval> {
        self.nodes.leadership(node)
    }

    /// The message counts, by kind.
    pub fn message_counts(&self) -> &[MessageCounts] {
        self.traffic.counts()
    }

    /// The application on `node`.
    pub fn application(&self, node: NodeId) -> &Application {
        &self.applications[node]
    }

    /// The clients.
    pub fn clients(&self) -> &Clients {
        &self.clients
    }

    /// The nodes that are up.
    pub fn up(&self) -> NodeSet {
        self.nodes.up()
    }

    /// Whether `node` has started. Nodes start in the first events of a run.
    pub fn started(&self, node: NodeId) -> bool {
        node.index() < self.script.started
    }

    /// The nodes that are up and have recovered: "a replica is considered failed until it has recovered its state"
    /// (Liskov and Cowling 2012, §8.2).
    pub fn recovered(&self) -> NodeSet {
        self.up().iter().filter(|node| !self.cluster.recovering(*node)).collect()
    }

    /// The members of the cluster by the last committed change; all nodes, if the membership never changes.
    pub fn members(&self) -> NodeSet {
        self.configuration.members
    }

    /// Returns whether a step such as `drop` or `delay` still applies to messages that have not been sent yet.
    pub(crate) fn has_message_rules(&self) -> bool {
        !self.script.rules.is_empty()
    }

    /// Whether `node` is paused.
    pub fn paused(&self, node: NodeId) -> bool {
        self.nodes[node].paused
    }

    /// The messages in flight with their slots, in no particular order.
    pub fn in_flight(&self) -> impl Iterator<Item = (u32, &InFlight)> {
        self.traffic.in_flight()
    }

    /// The messages in flight that are `wanted`, with their slots, in the order in which they were sent.
    pub fn oldest_first(&self, wanted: impl Fn(&InFlight) -> bool) -> impl Iterator<Item = (u32, &InFlight)> {
        self.traffic.oldest_first(wanted)
    }

    /// What the message in `slot` is for and what it carries. See [`World::in_flight`] for the slots.
    pub fn message_contents(&self, slot: u32) -> Contents {
        self.cluster.message_contents(self.traffic[slot].from, slot)
    }

    /// The armed timers of `node`: index, time of arming, and time of firing, µs.
    pub fn timers(&self, node: NodeId) -> impl Iterator<Item = (u8, u64, u64)> {
        (0..).zip(&self.nodes[node].timers).filter(|(_, armed)| armed.on).map(|(i, armed)| (i, armed.since, armed.at))
    }

    /// The effects of `node` that wait for its disk, in order.
    pub fn outbox(&self, node: NodeId) -> impl Iterator<Item = &Effect> {
        self.nodes[node].disk.outbox.iter().map(|(effect, _)| effect)
    }

    /// The index of the next step of the script.
    pub fn next_step(&self) -> usize {
        self.script.next
    }

    /// Whether the disk of `node` is writing.
    pub fn writing(&self, node: NodeId) -> bool {
        self.nodes[node].disk.is_writing()
    }

    /// Whether only manual steps can continue the run: the script is done, no disk is writing, and every message in
    /// flight is held or waits at a paused node.
    pub fn only_manual_steps_left(&self) -> bool {
        self.script.done(&self.scenario)
            && self.nodes.iter().all(|node| !node.disk.is_writing())
            && self.in_flight().all(|(_, flight)| flight.held || self.paused(flight.to))
    }

    /// The time of the last fault or other disturbance, µs. Progress is owed from then on.
    pub fn stable_since(&self) -> u64 {
        self.disturbances.stable_since
    }

    /// The time of the last delivery or election, µs.
    pub fn progress_at(&self) -> u64 {
        self.progress.last_at
    }

    /// Returns the time of the last new command, µs: the first delivery of a command in a log, and any delivery elsewhere.
    #[doc(hidden)]
    pub fn advanced_at(&self) -> u64 {
        self.progress.advanced_at
    }

    /// Returns the last three times at which a fault has happened or ended, µs, the oldest first; 0 where there were fewer.
    pub(crate) fn last_faults(&self) -> [u64; 3] {
        self.disturbances.last_faults
    }

    /// Returns the nodes that have lost a disk.
    pub(crate) fn wiped(&self) -> NodeSet {
        self.disks.wiped()
    }

    /// How many epochs have begun since the last delivery. Only epochs that are higher than all before count.
    pub fn epochs_without_delivery(&self) -> u64 {
        self.progress.epochs_without_delivery
    }

    /// The highest position that any node has delivered.
    pub fn frontier(&self) -> u64 {
        self.progress.frontier
    }

    /// Returns the entry that is chosen at `index` of a replicated log, whether or not a node knows that.
    #[doc(hidden)]
    pub fn chosen_entry(&self, index: u64) -> Option<LogEntry> {
        self.chosen.get(index)
    }

    /// Returns the highest index at which an entry is chosen, or 0.
    #[doc(hidden)]
    pub fn last_chosen(&self) -> u64 {
        self.chosen.last()
    }
}
