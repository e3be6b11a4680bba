//! Read-only queries on a [`World`]: the status of its safety and liveness properties, and accessors for its state.

use super::World;
use crate::properties::{AssumptionLedger, Conditions, Moment, Monitor, Name, Property, Status, Words};
use crate::scenario::Scenario;
use crate::simulation::account::Account;
use crate::simulation::application::{Application, FIRST_ONE_SHOT};
use crate::simulation::clients::Clients;
use crate::simulation::network::{InFlight, Network};
use crate::simulation::trace::Trace;
use crate::simulation::types::{EndReason, LeadershipInterval, MessageCounts, Options};
use crate::simulation::values::{Values, letters};
use consensus_protocols::erased::cluster::Cluster;
use consensus_protocols::erased::program::ProgramFailure;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::*;
use std::collections::BTreeSet;
use std::sync::Arc;

impl World {
    /// Returns a client's display name, such as "client b". Workload clients get the first letters, and the one-shot
    /// clients of `propose` steps get the following ones.
    pub fn client_name(&self, client: ClientId) -> String {
        let workload_count = self.scenario.clients.map_or(0, |clients| u32::from(clients.count));
        let index = match client.0.checked_sub(FIRST_ONE_SHOT) {
            Some(one_shot_index) => workload_count + one_shot_index,
            None => client.0,
        };
        format!("client {}", letters(index))
    }

    /// Returns the status of each property. `stalled` is the reason why no progress is possible, if the diagnosis found
    /// one.
    pub fn properties(&self, stalled: Option<&str>) -> Vec<Property> {
        let conditions = self.conditions(stalled);
        let mut properties = self.evaluate_properties(&conditions);
        let up_members = self.honest(self.up()).intersection(self.configuration.members);

        if up_members != conditions.must_deliver {
            self.include_excused_nodes(&mut properties, conditions);
        }
        self.add_byzantine_caveat(&mut properties);
        self.recheck_acknowledged_writes(&mut properties);
        if self.monitor.violated().is_some() && self.scenario.protocol.problem == Problem::Replication {
            self.recheck_agreement(&mut properties, up_members);
        }
        properties
    }

    /// Re-evaluates the satisfied properties over all members that are up. A disconnected or paused node is not
    /// required to make progress, but its missing deliveries are still pending.
    fn include_excused_nodes(&self, properties: &mut [Property], conditions: Conditions<'_>) {
        let widened_properties = self.evaluate_properties(&self.for_all_up_members(conditions));
        for (property, widened) in properties.iter_mut().zip(widened_properties) {
            if property.status == Status::Holds {
                property.status = widened.status;
            }
        }
    }

    /// Extends the explanation of each pending liveness property if Byzantine nodes void the guarantee of progress.
    /// Such a node may still complete a quorum, so the property stays pending rather than stalled.
    fn add_byzantine_caveat(&self, properties: &mut [Property]) {
        let Some(caveat) = self.byzantine_liveness_caveat() else { return };
        for property in properties.iter_mut().filter(|property| property.liveness) {
            if let Status::Pending { why } = &mut property.status {
                *why = format!("{why}; {caveat}");
            }
        }
    }

    /// Checks Agreement by comparing the commands that `nodes` have delivered. The monitor compares only log indexes,
    /// which is meaningless once logs have diverged.
    fn recheck_agreement(&self, properties: &mut [Property], nodes: NodeSet) {
        let agreement = properties
            .iter_mut()
            .find(|property| property.name == Name::Agreement.text() && property.status == Status::Holds);
        if let Some(agreement) = agreement
            && let Some(why) = self.undelivered(nodes)
        {
            agreement.status = Status::Pending { why };
        }
    }

    /// Names a command that one of `nodes` has delivered and another one has not.
    fn undelivered(&self, nodes: NodeSet) -> Option<String> {
        nodes.iter().find_map(|node| self.describe_missing_delivery(node, nodes))
    }

    /// Describes a command that one of `peers` has applied and `node` has not delivered.
    fn describe_missing_delivery(&self, node: NodeId, peers: NodeSet) -> Option<String> {
        let application = self.application(node);
        let delivered = || application.delivered.iter().map(|delivery| delivery.command);
        // A Byzantine node can make `node` skip a command. `knows` compares serial numbers, and would miss that gap.
        let exact_set: Option<BTreeSet<Command>> =
            if self.byzantine_nodes().is_empty() { None } else { Some(delivered().collect()) };
        let has_delivered = |command: Command| match &exact_set {
            Some(commands) => commands.contains(&command),
            None => application.knows(command),
        };
        peers.iter().find_map(|other| {
            let mut applied = self.application(other).delivered.iter().filter(|delivery| delivery.applied);
            let missing = applied.find(|delivery| !has_delivered(delivery.command))?;
            let value = self.values.show(missing.command.value);
            let has_equal_value = delivered().any(|command| self.values.show(command.value) == value);
            let another = if has_equal_value { "another " } else { "" };
            Some(format!("{node} has not delivered {another}{value}, which {other} delivered"))
        })
    }

    /// Returns the status of each property, considering only the nodes that are running and connected.
    pub fn required_properties(&self) -> Vec<Property> {
        self.evaluate_properties(&self.conditions(None))
    }

    fn evaluate_properties(&self, conditions: &Conditions<'_>) -> Vec<Property> {
        self.with_display_names(|words| self.evaluated_monitor(conditions).properties(words).collect())
    }

    /// Returns a copy of the property monitor with liveness evaluated at the current time.
    pub(super) fn evaluated_monitor(&self, conditions: &Conditions<'_>) -> Monitor {
        let mut monitor = self.monitor.clone();
        let moment = Moment { event: self.last_event(), at: self.now };
        monitor.check_liveness(&moment, conditions, self.newcomers(), &|client| self.out_of_reach(client));
        monitor
    }

    /// Calls `render` with the display names of this run's values and clients.
    pub(super) fn with_display_names<T>(&self, render: impl FnOnce(&Words<'_>) -> T) -> T {
        let show = |value| self.values.show(value);
        render(&Words { client: &|client| self.client_name(client), ..Words::plain(&show) })
    }

    /// Returns the number of faults that the protocol tolerates, if it has such a setting.
    pub fn tolerated_faults(&self) -> Option<usize> {
        self.scenario.protocol.faults(self.nodes.len(), &self.scenario.settings)
    }

    /// Returns the value of a setting if the scenario specifies one.
    pub(super) fn configured_setting(&self, name: &str) -> Option<SettingValue> {
        self.scenario.settings.iter().find(|(key, _)| *key == name).map(|(_, value)| *value)
    }

    /// Returns the value of a flag, or `None` if the protocol does not have it.
    pub(crate) fn flag(&self, name: &str) -> Option<bool> {
        let declared = self.scenario.protocol.settings.iter().find(|setting| setting.name == name)?;
        Some(self.configured_setting(name).unwrap_or_else(|| declared.default_value()) == SettingValue::Flag(true))
    }

    /// Returns the clock drift that leases tolerate, in parts per million. `None` if the protocol does not use leases.
    pub(super) fn lease_drift(&self) -> Option<u32> {
        self.scenario.protocol.lease_drift(&self.scenario.settings)
    }

    /// Returns the scenario that is being run.
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    /// Returns the number of events so far.
    pub fn events(&self) -> u32 {
        self.events
    }

    /// Returns the current virtual time, in µs.
    pub fn now(&self) -> u64 {
        self.now
    }

    /// Returns the reason for the end of the run, if it has ended.
    pub fn ended(&self) -> Option<&EndReason> {
        self.ended.as_ref()
    }

    /// Returns the error with which a user-written protocol ended the run, if any. The failing handler ran in the last
    /// event.
    pub fn failure(&self) -> Option<ProgramFailure> {
        self.cluster.failure(&|value| self.values.show(value))
    }

    /// Returns the name and a description of the rule about a single node that a user's program has broken.
    pub fn broken_rule(&self) -> Option<(&'static str, String)> {
        self.cluster.broken_rule(&|value| self.values.show(value))
    }

    /// Returns the protocol state of all nodes.
    pub fn cluster(&self) -> &dyn Cluster {
        &*self.cluster
    }

    /// Returns what the run records.
    pub fn options(&self) -> Options {
        self.options
    }

    /// Returns the events and messages recorded so far.
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Returns what has happened so far.
    pub fn account(&self) -> &Account {
        &self.account
    }

    /// Returns the members that are running and not recovering.
    pub fn voters(&self) -> NodeSet {
        self.running().intersection(self.members()).intersection(self.recovered())
    }

    /// Returns the table that maps value ids to their text or operation.
    pub fn values(&self) -> &Values {
        &self.values
    }

    /// Returns the network's configuration and current faults.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// Returns the monitor that checks the properties.
    pub fn monitor(&self) -> &Monitor {
        &self.monitor
    }

    /// Returns the broken assumptions.
    pub fn ledger(&self) -> &AssumptionLedger {
        &self.ledger
    }

    /// Returns all intervals in which a node considered itself the leader.
    pub fn leaderships(&self) -> &PersistentVec<LeadershipInterval> {
        self.nodes.leaderships()
    }

    /// Returns the current leadership of `node`, if it considers itself the leader.
    pub fn leadership(&self, node: NodeId) -> Option<&LeadershipInterval> {
        self.nodes.leadership(node)
    }

    /// Returns the message counts, by kind.
    pub fn message_counts(&self) -> &[MessageCounts] {
        self.traffic.counts()
    }

    /// Returns the replicated state machine of `node`.
    pub fn application(&self, node: NodeId) -> &Application {
        &self.applications[node]
    }

    /// Returns the clients and the history of their operations.
    pub fn clients(&self) -> &Clients {
        &self.clients
    }

    /// Returns the nodes that are up.
    pub fn up(&self) -> NodeSet {
        self.nodes.up()
    }

    /// Returns whether `node` has started. Nodes start in the first events of a run.
    pub fn started(&self, node: NodeId) -> bool {
        node.index() < self.script.started
    }

    /// Returns the nodes that are up and have recovered: "a replica is considered failed until it has recovered its
    /// state" (Liskov and Cowling 2012, §8.2).
    pub fn recovered(&self) -> NodeSet {
        self.up().iter().filter(|node| !self.cluster.recovering(*node)).collect()
    }

    /// Returns the members according to the last committed membership change; all nodes if the membership is fixed.
    pub fn members(&self) -> NodeSet {
        self.configuration.members
    }

    /// Returns whether `node` is paused.
    pub fn paused(&self, node: NodeId) -> bool {
        self.nodes[node].paused
    }

    /// Returns the most messages that have been in flight, or have waited for a disk, at the same time.
    pub(crate) fn peak_in_flight(&self) -> usize {
        self.traffic.slots()
    }

    /// Returns the messages in flight with their slots, in no particular order.
    pub fn in_flight(&self) -> impl Iterator<Item = (u32, &InFlight)> {
        self.traffic.in_flight()
    }

    /// Returns the messages in flight that satisfy `wanted`, with their slots, in sending order.
    pub fn oldest_first(&self, wanted: impl Fn(&InFlight) -> bool) -> impl Iterator<Item = (u32, &InFlight)> {
        self.traffic.oldest_first(wanted)
    }

    /// Returns the purpose and payload of the message in `slot`. [`World::in_flight`] yields the slots.
    pub fn message_contents(&self, slot: u32) -> Contents {
        self.cluster.message_contents(self.traffic[slot].from, slot)
    }

    /// Returns the armed timers of `node`: index, time of arming, and time of firing, in µs.
    pub fn timers(&self, node: NodeId) -> impl Iterator<Item = (u8, u64, u64)> {
        (0..)
            .zip(&self.nodes[node].timers)
            .filter(|(_, timer_state)| timer_state.is_armed)
            .map(|(index, timer_state)| (index, timer_state.since, timer_state.at))
    }

    /// Returns the effects of `node` that wait for its disk, in order.
    pub fn outbox(&self, node: NodeId) -> impl Iterator<Item = &Effect> {
        self.nodes[node].disk.outbox.iter().map(|(effect, _)| effect)
    }

    /// Returns the index of the next step of the script.
    pub fn next_step(&self) -> usize {
        self.script.next
    }

    /// Returns whether the disk of `node` is writing.
    pub fn writing(&self, node: NodeId) -> bool {
        self.nodes[node].disk.is_writing()
    }

    /// Returns whether only manual steps can continue the run: the script is done, no disk is writing, and every
    /// message in flight is held or waits at a paused node.
    pub fn only_manual_steps_left(&self) -> bool {
        !self.scripted()
            && self.nodes.iter().all(|node| !node.disk.is_writing())
            && self.in_flight().all(|(_, flight)| flight.held || self.paused(flight.to))
    }

    /// Returns the time of the last fault or other disturbance, in µs. The deadline for progress is measured from it.
    pub fn stable_since(&self) -> u64 {
        self.disturbances.stable_since
    }

    /// Returns the time of the last delivery or election, in µs.
    pub fn progress_at(&self) -> u64 {
        self.progress.last_progress_at
    }

    /// Returns when a new command was last delivered, in µs. For a replicated log, only a command's first delivery
    /// counts.
    pub fn last_new_delivery_at(&self) -> u64 {
        self.progress.advanced_at
    }

    /// Returns the last three times at which a fault began or ended, in µs, oldest first, padded with leading zeros.
    pub(crate) fn last_faults(&self) -> [u64; 3] {
        self.disturbances.last_faults
    }

    /// Returns the nodes that have lost a disk.
    pub(crate) fn wiped(&self) -> NodeSet {
        self.disks.wiped()
    }

    /// Returns how many times the highest epoch (term, ballot or view) has increased since the last delivery.
    pub fn epochs_without_delivery(&self) -> u64 {
        self.progress.epochs_without_delivery
    }

    /// Returns the highest log index that any node has delivered.
    pub fn max_delivered_index(&self) -> u64 {
        self.progress.frontier
    }

    /// Returns the entry that is chosen at `index` of a replicated log, whether or not a node knows that.
    pub fn chosen_entry(&self, index: u64) -> Option<LogEntry> {
        self.chosen.get(index)
    }

    /// Returns the highest index at which an entry is chosen, or 0.
    pub fn last_chosen(&self) -> u64 {
        self.chosen.last()
    }
}
