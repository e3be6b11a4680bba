//! Records crashes, deliveries and node states after each event of a run, as the ground truth for checking what the
//! page says.

use consensus_protocols::protocol::{Command, LivenessCondition, NodeId, NodeSet, Problem};
use consensus_simulation::simulation::{EventKind, MessageStatus, World};
use std::collections::BTreeMap;

/// A command that a node has delivered.
#[derive(Clone, Copy, Debug)]
pub struct Delivered {
    pub node: NodeId,
    pub position: u64,
    pub command: Command,
    pub at: u64,
}

/// The variables of a node after an event, as text. `writing` is among them while its disk writes.
pub type Variables = BTreeMap<&'static str, String>;

#[derive(Clone)]
pub struct Witness {
    pub all: NodeSet,
    pub up: NodeSet,
    pub paused: NodeSet,
    /// The nodes that have ever crashed.
    pub crashed: NodeSet,
    /// All deliveries, also those that a restart has repeated or undone.
    pub deliveries: Vec<Delivered>,
    /// For protocols that decide one value: each state of each node, in the order of time.
    pub states: Vec<(NodeId, Variables)>,
    /// By node: the number of deliveries recorded since its last start.
    seen: Vec<usize>,
}

impl Witness {
    pub fn new(nodes: u8) -> Witness {
        let (up, paused, crashed, deliveries, states) = Default::default();
        Witness {
            all: NodeId::all(nodes.into()).collect(),
            up,
            paused,
            crashed,
            deliveries,
            states,
            seen: vec![0; nodes.into()],
        }
    }

    /// Records the last event.
    pub fn observe(&mut self, world: &World) {
        let Some(event) = world.trace().events.last() else { return };
        let node = event.node;
        match event.kind {
            EventKind::Start => {
                self.up.insert(node);
                self.seen[node.index()] = 0;
            }
            EventKind::Crash => {
                self.up.remove(node);
                self.paused.remove(node);
                self.crashed.insert(node);
            }
            EventKind::Pause => _ = self.paused.insert(node),
            EventKind::Resume => self.paused.remove(node),
            _ => {}
        }
        let delivered = &world.application(node).delivered;
        for index in self.seen[node.index()]..delivered.len() {
            let delivery = delivered[index];
            self.deliveries.push(Delivered {
                node,
                position: delivery.position,
                command: delivery.command,
                at: event.at,
            });
        }
        self.seen[node.index()] = delivered.len();
        if world.scenario().protocol.problem == Problem::Consensus && self.up.contains(node) && event.kind.local() {
            let variables = world.cluster().variables(node, &|value| world.values().show(value));
            let writing = world.writing(node).then(|| ("writing", String::new()));
            self.states.push((
                node,
                variables.into_iter().map(|variable| (variable.name, variable.value)).chain(writing).collect(),
            ));
        }
    }

    pub fn running(&self) -> NodeSet {
        self.up.difference(self.paused)
    }

    pub fn down(&self) -> NodeSet {
        self.all.difference(self.up)
    }

    /// Returns the running members that are not recovering.
    pub fn taking_part(&self, world: &World) -> NodeSet {
        self.running()
            .iter()
            .filter(|node| world.members().contains(*node) && !world.cluster().recovering(*node))
            .collect()
    }

    /// Returns the nodes that take part and that `node` reaches.
    pub fn reached(&self, world: &World, node: NodeId) -> NodeSet {
        self.taking_part(world).iter().filter(|other| linked(world, node, *other)).collect()
    }

    /// Returns the different commands that a node has delivered, in its order.
    pub fn order(&self, node: NodeId) -> Vec<Command> {
        distinct(self.deliveries.iter().filter(|delivery| delivery.node == node).map(|delivery| delivery.command))
    }

    /// Returns the different commands that a node has delivered since its last start.
    pub fn list(&self, node: NodeId) -> Vec<Command> {
        let since_start =
            self.deliveries.iter().rev().filter(|delivery| delivery.node == node).take(self.seen[node.index()]);
        distinct(since_start.map(|delivery| delivery.command).collect::<Vec<_>>().into_iter().rev())
    }

    pub fn has_delivered(&self, command: Command) -> bool {
        self.deliveries.iter().any(|delivery| delivery.command == command)
    }
}

pub fn distinct(commands: impl IntoIterator<Item = Command>) -> Vec<Command> {
    let mut seen = std::collections::BTreeSet::new();
    commands.into_iter().filter(|command| !command.is_noop() && seen.insert(*command)).collect()
}

/// Returns whether the link between two nodes works in both directions.
pub fn linked(world: &World, one: NodeId, other: NodeId) -> bool {
    !world.network().blocked(one, other) && !world.network().blocked(other, one)
}

/// Returns the size of a quorum, by the protocol's paper.
pub fn quorum(world: &World) -> usize {
    quorum_among(world, world.members().len())
}

/// Returns the commands in the log of a node, or on its disk while it is down.
pub fn log(world: &World, node: NodeId) -> Vec<Command> {
    let entries = match world.cluster().summary(node) {
        Some(summary) => (1..=summary.last).filter_map(|at| world.cluster().log_entry(node, at)).collect(),
        None => world.cluster().on_disk(node, 0),
    };
    let mut commands: Vec<Command> = entries.iter().map(|entry| entry.command).collect();
    let retained = match world.cluster().summary(node) {
        Some(_) => world.cluster().retained_entries(node).into_iter().collect(),
        None => world.cluster().log_on_disk(node, entries.len() as u64),
    };
    let unlisted = retained.into_values().map(|entry| entry.command).filter(|command| !commands.contains(command));
    commands.extend(Vec::from_iter(unlisted));
    commands
}

/// Returns whether the page may call a command by this name.
pub fn is_named(world: &World, command: Command, name: &str) -> bool {
    let text = world.values().show(command.value).to_lowercase();
    text == name.to_lowercase() || text.ends_with(&format!(" {}", name.to_lowercase()))
}

/// The timing and outcome of a message between two different nodes.
pub struct Transmission {
    pub from: NodeId,
    pub to: NodeId,
    pub sent_at: u64,
    /// The time for which it was in flight, up to now at most.
    pub delay: u64,
    pub status: MessageStatus,
}

pub fn transmissions(world: &World) -> impl Iterator<Item = Transmission> {
    let trace = world.trace();
    trace.messages.iter().filter(|message| message.from != message.to).map(|message| {
        let sent_at = trace.events[message.sent as usize].at;
        let until = trace.events.get(message.ended as usize).map_or(world.now(), |event| event.at);
        Transmission { from: message.from, to: message.to, sent_at, delay: until - sent_at, status: message.status }
    })
}

/// Returns the times of the events of some kinds.
pub fn times(world: &World, kinds: &[EventKind]) -> Vec<u64> {
    world.trace().events.iter().filter(|event| kinds.contains(&event.kind)).map(|event| event.at).collect()
}

/// Returns the times of all faults and repairs.
pub fn faults(world: &World) -> Vec<u64> {
    use EventKind::*;
    let restarts =
        world.trace().events.iter().filter(|event| event.kind == Start && event.aux == 1).map(|event| event.at);
    restarts.chain(times(world, &[Crash, Pause, Resume, Partition, Heal, Cut, Join, Drop])).collect()
}

/// Returns the size of a quorum among `members` nodes.
pub fn quorum_among(world: &World, members: usize) -> usize {
    let protocol = world.scenario().protocol;
    match protocol.liveness_condition {
        LivenessCondition::AllNodes => members,
        LivenessCondition::Majority | LivenessCondition::RecoveredMajority => members / 2 + 1,
        // These protocols have no quorums.
        LivenessCondition::SenderAndReceiver | LivenessCondition::Setting(_) => 1,
        LivenessCondition::AllButF if protocol.tolerates_byzantine_faults() => {
            (members + members.saturating_sub(1) / 3) / 2 + 1
        }
        LivenessCondition::AllButF => members.saturating_sub(world.tolerated_faults().unwrap()),
    }
}
