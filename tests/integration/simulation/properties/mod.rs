//! Tests the online property monitors by feeding them observations directly, without a simulation. The tests cover
//! properties that hold, the event and explanation of each violation, and counterexamples to properties that a protocol
//! does not promise. This file has the shared harness, in which a letter stands for a command.

use consensus_protocols::protocol::{
    ClientId, Command, Fact, NodeId, NodeSet, Problem, ProtocolInfo, SnapshotRef, Value,
};
use consensus_protocols::protocols::registry;
use consensus_simulation::properties::{
    Conditions, Moment, Monitor, Name, Observation, Operation, Property, Reply, Status, Words,
};
use test_support::effort::TestEffort;

mod assumptions;
mod ballots;
mod broadcast;
mod consensus;
mod history_variables;
mod linearizability;
mod linearizable;
mod local_rules;
mod logs;
mod orders;
mod primaries;
mod replicated;
mod table;

/// Returns a copy of Raft's `ProtocolInfo` with the given problem and promised properties.
pub(crate) fn protocol_info(problem: Problem, promises: &[Name]) -> &'static ProtocolInfo {
    let raft = registry::find("raft").expect("raft is registered");
    let promises: Vec<&'static str> = promises.iter().map(|name| name.text()).collect();
    Box::leak(Box::new(ProtocolInfo { problem, promises: promises.leak(), ..**raft }))
}

/// Returns the command for a letter: `a` is the first command of client 1, `b` the second, and so on.
pub(crate) fn command(letter: char) -> Command {
    let number = letter as u32 - 'a' as u32;
    Command { client: ClientId(1), serial: number + 1, value: Value(number) }
}

pub(crate) fn value(letter: char) -> Value {
    command(letter).value
}

pub(crate) fn nodes(ids: &[u8]) -> NodeSet {
    ids.iter().copied().map(NodeId).collect()
}

/// A monitor and a clock: every observation is an event of its own, one millisecond after the one before.
#[derive(Clone)]
pub(crate) struct Run {
    pub monitor: Monitor,
    pub event: u32,
    /// Every observation passed to the monitor so far.
    pub observations: Vec<Observation>,
}

impl Run {
    pub(crate) fn new(info: &'static ProtocolInfo, nodes: usize) -> Self {
        Run { monitor: Monitor::new(info, nodes), event: 0, observations: Vec::new() }
    }

    pub(crate) fn moment(&self) -> Moment {
        Moment { event: self.event, at: u64::from(self.event) * 1000 }
    }

    /// Passes `observation` to the monitor as a new event, and returns the event's number.
    pub(crate) fn observe(&mut self, observation: Observation) -> u32 {
        self.event += 1;
        self.monitor.observe(&self.moment(), &observation);
        self.observations.push(observation);
        self.event
    }

    pub(crate) fn request(&mut self, node: u8, letter: char) -> u32 {
        self.observe(Observation::Request { node: NodeId(node), command: command(letter) })
    }

    pub(crate) fn deliver(&mut self, node: u8, position: u64, letter: char) -> u32 {
        self.apply(node, position, letter, false)
    }

    pub(crate) fn apply(&mut self, node: u8, position: u64, letter: char, repeat: bool) -> u32 {
        self.observe(Observation::Delivered { node: NodeId(node), position, command: command(letter), repeat })
    }

    pub(crate) fn noop(&mut self, node: u8, position: u64) -> u32 {
        self.observe(Observation::Delivered { node: NodeId(node), position, command: Command::NOOP, repeat: false })
    }

    pub(crate) fn fact(&mut self, node: u8, fact: Fact) -> u32 {
        self.observe(Observation::Fact { node: NodeId(node), fact })
    }

    pub(crate) fn crash(&mut self, node: u8) -> u32 {
        self.observe(Observation::Crashed { node: NodeId(node) })
    }

    pub(crate) fn restart(&mut self, node: u8, disk_lost: bool) -> u32 {
        self.observe(Observation::Restarted { node: NodeId(node), disk_lost })
    }

    pub(crate) fn install(&mut self, node: u8, taken_by: u8, position: u64) -> u32 {
        let from = SnapshotRef { taken_by: NodeId(taken_by), position };
        self.observe(Observation::SnapshotInstalled { node: NodeId(node), from })
    }

    pub(crate) fn invoke(&mut self, client: u32, serial: u32, operation: Operation) -> u32 {
        self.observe(Observation::Invoked { client: ClientId(client), serial, operation })
    }

    pub(crate) fn result(&mut self, client: u32, serial: u32, reply: Reply) -> u32 {
        self.observe(Observation::Returned { client: ClientId(client), serial, reply })
    }

    /// Evaluates the liveness properties at time `at_ms`.
    pub(crate) fn judge(&mut self, at_ms: u64, conditions: Conditions<'_>) {
        let moment = Moment { event: self.event, at: at_ms * 1000 };
        self.monitor.check_liveness(&moment, &conditions, Default::default(), &|_| None);
    }

    pub(crate) fn properties(&self) -> Vec<Property> {
        let show = |value: Value| char::from_u32('a' as u32 + value.0).unwrap_or('?').to_string();
        self.monitor.properties(&Words::plain(&show)).collect()
    }

    pub(crate) fn status(&self, name: Name) -> Status {
        let property = self.properties().into_iter().find(|property| property.name == name.text());
        property.unwrap_or_else(|| panic!("{} is not watched", name.text())).status
    }

    /// Returns the event of the first violation of `name`, or of the first counterexample if it is not promised.
    pub(crate) fn found(&self, name: Name) -> Option<u32> {
        match self.status(name) {
            Status::Violated { event, .. } | Status::NotPromised { counterexample: Some((event, _)) } => Some(event),
            _ => None,
        }
    }

    #[track_caller]
    pub(crate) fn holds(&self, name: Name) {
        assert_eq!(self.status(name), Status::Holds, "{}", name.text());
    }

    #[track_caller]
    pub(crate) fn violated(&self, name: Name, event: u32, why: &str) {
        assert_eq!(self.status(name), Status::Violated { event, why: why.to_owned() }, "{}", name.text());
        assert!(self.monitor.violated().is_some());
    }

    #[track_caller]
    pub(crate) fn counterexample(&self, name: Name, event: u32, why: &str) {
        let counterexample = Some((event, why.to_owned()));
        assert_eq!(self.status(name), Status::NotPromised { counterexample }, "{}", name.text());
    }

    #[track_caller]
    pub(crate) fn pending(&self, name: Name, why: &str) {
        assert_eq!(self.status(name), Status::Pending { why: why.to_owned() }, "{}", name.text());
    }

    #[track_caller]
    pub(crate) fn stalled(&self, name: Name, why: &str) {
        assert_eq!(self.status(name), Status::Stalled { why: why.to_owned() }, "{}", name.text());
    }
}

/// Returns a proptest configuration that writes no regression files. A quick run tries a quarter of the cases.
pub(crate) fn cases(full_count: u64) -> proptest::test_runner::Config {
    let cases = TestEffort::new(full_count / 4, full_count).count as u32;
    proptest::test_runner::Config { cases, failure_persistence: None, ..Default::default() }
}

/// Returns conditions in which the nodes `up` have been connected since the start and must progress within 100 ms.
pub(crate) fn good_conditions(up: &[u8]) -> Conditions<'static> {
    Conditions {
        bound_us: Some(100_000),
        good_since: Some(0),
        up: nodes(up),
        connected: nodes(up),
        must_deliver: nodes(up),
        quiescent: false,
        stalled_why: None,
        promised: true,
    }
}
