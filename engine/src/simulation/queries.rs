//! What a world tells about itself, and the judgement of its properties.

use super::application::{Application, FIRST_ONE_SHOT};
use super::clients::Clients;
use super::network::{InFlight, Network};
use super::trace::Trace;
use super::types::{EndReason, LeadershipInterval, MessageCounts};
use super::values::{Values, letters};
use super::world::World;
use crate::erased::cluster::Cluster;
use crate::erased::program::ProgramFailure;
use crate::persistent_vec::PersistentVec;
use crate::properties::{Assumption, AssumptionLedger, Conditions, Moment, Monitor, Name, Property, Status, Words};
use crate::protocol::*;
use crate::scenario::{Model, Scenario};
use std::sync::Arc;

impl World {
    /// Returns the name of a client in sentences. The clients of the workload have letters, as in their values, and the
    /// clients of single proposals have the letters after those.
    fn client_name(&self, client: ClientId) -> String {
        let workload = self.scenario.clients.map_or(0, |clients| u32::from(clients.count));
        format!("client {}", letters(client.0.checked_sub(FIRST_ONE_SHOT).map_or(client.0, |place| workload + place)))
    }

    /// The status of each property. `stalled` is the reason why no progress is possible, if the diagnosis found one.
    pub fn properties(&self, stalled: Option<&str>) -> Vec<Property> {
        let conditions = self.conditions(stalled);
        let mut properties = self.judged(&conditions);
        let all = NodeSet(self.up().0 & self.members().0);
        if all != conditions.must_deliver {
            // A node that is cut off or paused is owed nothing for now, but what it lacks is still pending.
            let unowed = Conditions {
                up: all,
                must_deliver: all,
                promised: false,
                quiescent: false,
                stalled_why: None,
                ..conditions
            };
            for (property, for_all) in properties.iter_mut().zip(self.judged(&unowed)) {
                if property.status == Status::Holds {
                    property.status = for_all.status;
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
        let mut pairs = nodes.iter().flat_map(|node| nodes.iter().map(move |other| (node, other)));
        pairs.find_map(|(node, other)| {
            let mut applied = self.application(other).delivered.iter().filter(|delivery| delivery.applied);
            let value = applied.find(|delivery| !self.application(node).knows(delivery.command))?.command.value;
            Some(format!("{node} has not delivered {}, which {other} delivered", self.values.show(value)))
        })
    }

    /// The status of each property, as far as it concerns the nodes that are running and connected.
    pub fn owed_properties(&self) -> Vec<Property> {
        self.judged(&self.conditions(None))
    }

    fn judged(&self, conditions: &Conditions<'_>) -> Vec<Property> {
        let mut monitor = self.monitor.clone();
        let moment = Moment { event: self.events.saturating_sub(1), at: self.now };
        monitor.judge_with(&moment, conditions, self.newcomers());
        let show = |value| self.values.show(value);
        let words = Words { client: &|client| self.client_name(client), ..Words::plain(&show) };
        monitor.properties(&words).collect()
    }

    fn conditions<'a>(&self, stalled_why: Option<&'a str>) -> Conditions<'a> {
        let up = NodeSet(self.standing(self.up()).0 & self.members().0);
        let config = self.network.config();
        let (base, factor) = self.scenario.protocol.liveness_bound;
        let bounded = config.model != Model::Asynchronous && !self.network.manual();
        let can_progress = self.can_progress();
        Conditions {
            bound_us: bounded.then_some(base * 1000 * self.timeout_factor() + factor * config.delta_us),
            good_since: (can_progress && self.now >= config.gst_us).then_some(self.stable_since.max(config.gst_us)),
            up,
            connected: self.largest_group(up),
            must_deliver: self.must_deliver(),
            quiescent: (self.ended.is_some() || self.script.done(&self.scenario))
                && self.in_flight().next().is_none()
                && !self.may_rely_on_retries()
                && self.nodes.iter().all(|node| node.writing.is_none() && node.timers.iter().all(|timer| !timer.on)),
            stalled_why,
            promised: (bounded || self.needs_no_bound())
                && can_progress
                && self.has_sufficient_timeouts()
                && !self.liveness_lost()
                && self.failure().is_none(),
        }
    }

    /// Whether a client will ask a program again. Unlike the built-in protocols, a program may have no timer and leave all
    /// retransmission to its clients.
    fn may_rely_on_retries(&self) -> bool {
        self.can_fail && self.scenario.protocol.problem != Problem::Broadcast && self.clients.outstanding() > 0
    }

    /// Whether the protocol promises progress although delays have no bound. A manual scheduler can hold a message for
    /// ever, so it promises nothing then.
    fn needs_no_bound(&self) -> bool {
        self.scenario.protocol.timing == TimingModel::Asynchronous && !self.network.manual()
    }

    /// The number of faults that the protocol tolerates, if it has such a setting.
    pub fn faults(&self) -> Option<usize> {
        self.scenario.protocol.faults(self.nodes.len(), &self.scenario.settings)
    }

    /// Whether timeouts are long enough for an election: at least two messages, each of which can take Δ. Raft §5.6:
    /// "broadcastTime ≪ electionTimeout".
    fn has_sufficient_timeouts(&self) -> bool {
        let info = self.scenario.protocol;
        let least = info.settings.iter().filter_map(|setting| match setting.kind {
            SettingKind::Timeout { default: (low, _), .. } => {
                Some(self.range(setting.name).map_or(low, |(low, _)| low))
            }
            _ => None,
        });
        !info.liveness_condition.majority()
            || least.min().is_none_or(|ms| ms * 1000 >= 2 * self.network.config().delta_us)
    }

    /// The factor by which the given timeouts exceed their defaults.
    fn timeout_factor(&self) -> u64 {
        let settings = self.scenario.protocol.settings.iter().filter_map(|setting| match setting.kind {
            SettingKind::Timeout { default: (_, high), .. } => Some((self.range(setting.name)?.1, high)),
            SettingKind::Integer { default, .. } if setting.name.ends_with("_ms") => {
                Some((self.integer(setting.name)?, default))
            }
            _ => None,
        });
        settings.map(|(given, default)| given.div_ceil(default.max(1))).max().unwrap_or(1).max(1)
    }

    pub(super) fn given(&self, name: &str) -> Option<SettingValue> {
        self.scenario.settings.iter().find(|(given, _)| *given == name).map(|(_, value)| *value)
    }

    fn range(&self, name: &str) -> Option<(u64, u64)> {
        match self.given(name)? {
            SettingValue::Range(low, high) => Some((low, high)),
            _ => None,
        }
    }

    pub(super) fn integer(&self, name: &str) -> Option<u64> {
        match self.given(name)? {
            SettingValue::Integer(number) => Some(number),
            _ => None,
        }
    }

    /// The clock drift that leases tolerate, in parts per million. `None` if the protocol does not use leases.
    pub(super) fn lease_drift(&self) -> Option<u32> {
        let leases = self.given("lease_reads") == Some(SettingValue::Flag(true));
        let declared = self.scenario.protocol.settings.iter().find(|setting| setting.name == "clock_drift_ppm")?;
        let SettingKind::Integer { default, .. } = declared.kind else { return None };
        leases.then(|| self.integer(declared.name).unwrap_or(default) as u32)
    }

    /// Whether an assumption is broken on which progress depends. Lost messages do not count if the protocol sends
    /// them again.
    fn liveness_lost(&self) -> bool {
        let bare = self.scenario.settings.contains(&("retransmit", SettingValue::Flag(false)));
        let broken = |assumption| self.ledger.is_broken(assumption);
        broken(Assumption::StableStorage)
            || broken(Assumption::CrashStop)
            || self.scenario.protocol.timing == TimingModel::Synchronous && !self.ledger.is_clean()
            || bare && (broken(Assumption::ReliableLinks) || self.network.config().loss_ppm > 0)
    }
}

impl World {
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
        &self.leaderships
    }

    /// The present leadership of `node`, if it believes that it leads.
    pub fn leadership(&self, node: NodeId) -> Option<&LeadershipInterval> {
        self.nodes[node.index()].leads.and_then(|place| self.leaderships.get(place))
    }

    /// The message counts, by kind.
    pub fn message_counts(&self) -> &[MessageCounts] {
        &self.message_counts
    }

    /// The application on `node`.
    pub fn application(&self, node: NodeId) -> &Application {
        &self.applications[node.index()]
    }

    /// The clients.
    pub fn clients(&self) -> &Clients {
        &self.clients
    }

    /// The nodes that are up.
    pub fn up(&self) -> NodeSet {
        NodeId::all(self.nodes.len()).filter(|node| self.nodes[node.index()].up).collect()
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
        self.members.1
    }

    /// Whether `node` is paused.
    pub fn paused(&self, node: NodeId) -> bool {
        self.nodes[node.index()].paused
    }

    /// The messages in flight with their slots, in no particular order.
    pub fn in_flight(&self) -> impl Iterator<Item = (u32, &InFlight)> {
        (0..).zip(&self.in_flight).filter(|(_, flight)| flight.live)
    }

    /// The messages in flight that are `wanted`, with their slots, in the order in which they were sent.
    pub fn oldest_first(&self, wanted: impl Fn(&InFlight) -> bool) -> impl Iterator<Item = (u32, &InFlight)> {
        let wanted = self.in_flight().filter(|(_, flight)| wanted(flight));
        let mut messages: Vec<(u32, u32)> = wanted.map(|(slot, flight)| (flight.id, slot)).collect();
        messages.sort_unstable();
        messages.into_iter().map(|(_, slot)| (slot, &self.in_flight[slot as usize]))
    }

    /// What the message in `slot` is for and what it carries. See [`World::in_flight`] for the slots.
    pub fn message_contents(&self, slot: u32) -> Contents {
        self.cluster.message_contents(self.in_flight[slot as usize].from, slot)
    }

    /// The armed timers of `node`: index, time of arming, and time of firing, µs.
    pub fn timers(&self, node: NodeId) -> impl Iterator<Item = (u8, u64, u64)> {
        (0..)
            .zip(&self.nodes[node.index()].timers)
            .filter(|(_, armed)| armed.on)
            .map(|(i, armed)| (i, armed.since, armed.at))
    }

    /// The effects of `node` that wait for its disk, in order.
    pub fn outbox(&self, node: NodeId) -> impl Iterator<Item = &Effect> {
        self.nodes[node.index()].outbox.iter().map(|(effect, _)| effect)
    }

    /// The index of the next step of the script.
    pub fn next_step(&self) -> usize {
        self.script.next
    }

    /// Whether the disk of `node` is writing.
    pub fn writing(&self, node: NodeId) -> bool {
        self.nodes[node.index()].writing.is_some()
    }

    /// Whether only manual steps can continue the run: the script is done, no disk is writing, and every message in
    /// flight is held or waits at a paused node.
    pub fn only_manual_steps_left(&self) -> bool {
        self.script.done(&self.scenario)
            && self.nodes.iter().all(|node| node.writing.is_none())
            && self.in_flight().all(|(_, flight)| flight.held || self.paused(flight.to))
    }

    /// How many interventions were executed or skipped.
    pub(super) fn intervened(&self) -> usize {
        self.intervened
    }

    /// The time of the last fault or other disturbance, µs. Progress is owed from then on.
    pub fn stable_since(&self) -> u64 {
        self.stable_since
    }

    /// The time of the last delivery or election, µs.
    pub fn progress_at(&self) -> u64 {
        self.progress_at
    }

    /// How many epochs have begun since the last delivery. Only epochs that are higher than all before count.
    pub fn epochs_without_delivery(&self) -> u64 {
        self.epochs.1
    }

    /// The highest position that any node has delivered.
    pub fn frontier(&self) -> u64 {
        self.frontier
    }
}
