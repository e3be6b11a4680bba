//! A run under the manual scheduler whose script grows while it is played.
//!
//! Each step is played until the disks are written, and no further. The finished script therefore plays the same run.

use consensus_engine::internal::append_step;
use consensus_engine::internal::english;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::{Count, Pattern, Scenario, Step, Verb, bounds};
use consensus_engine::simulation::{EndReason, InFlight, Options, World};
use serde_json::json;
use std::sync::Arc;

/// The time after which the client of a `propose` step gives up, µs.
const CLIENT_TIMEOUT_US: u64 = 1_000_000;

/// A run and its script so far. Clones are cheap. After an error, which is one sentence, the run cannot go on.
#[derive(Clone)]
pub struct Player {
    world: World,
    /// The time of the next step, µs, if it does not follow at once.
    next_at_us: Option<u64>,
    /// The time at which the last client gives up, µs.
    clients_leave_us: u64,
}

/// Selects messages in flight. A field that is `None` matches every message.
#[derive(Clone, Copy, Debug, Default)]
pub struct Messages {
    pub from: Option<usize>,
    pub to: Option<usize>,
    /// The name of a kind, such as "RequestVote".
    pub kind: Option<&'static str>,
}

impl Messages {
    /// Selects the messages of one kind.
    pub fn of(kind: &'static str) -> Messages {
        Messages { kind: Some(kind), ..Messages::default() }
    }

    /// Selects the messages from one node to another.
    pub fn between(from: usize, to: usize) -> Messages {
        Messages { from: Some(from), to: Some(to), kind: None }
    }
}

/// Returns the node of a row.
pub fn id(row: usize) -> NodeId {
    NodeId(row as u8)
}

impl Player {
    /// Starts all nodes of a protocol. `settings` is that field of a scenario file. The run keeps no trace and checks no property.
    pub fn new(protocol: &str, nodes: usize, settings: serde_json::Value) -> Result<Player, String> {
        let file = json!({
            "version": 1, "protocol": protocol, "nodes": nodes, "settings": settings,
            "network": { "model": "asynchronous", "scheduler": "manual" }, "stop": { "quiescent": true },
        });
        let scenario = Arc::new(Scenario::from_json(file.to_string())?);
        let mut world = World::new(scenario, Arc::default(), Options { trace: false, properties: false })?;
        while (!world.started(id(nodes - 1)) || is_busy(&world)) && world.step() {}
        Ok(Player { world, next_at_us: None, clients_leave_us: 0 })
    }

    /// Returns the state after the last step.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns the number of the selected messages.
    pub fn in_flight(&self, messages: Messages) -> usize {
        let kinds = self.world.scenario().protocol.message_kinds();
        let matches = |flight: &InFlight| {
            messages.from.is_none_or(|from| flight.from == id(from))
                && messages.to.is_none_or(|to| flight.to == id(to))
                && messages.kind.is_none_or(|kind| kinds[usize::from(flight.kind)].name == kind)
        };
        self.world.in_flight().filter(|(_, flight)| matches(flight)).count()
    }

    /// Fires the timer with this name.
    pub fn fire(&mut self, node: usize, timer: &str) -> Result<(), String> {
        let index = self.world.scenario().protocol.timers().iter().position(|name| *name == timer);
        let timer = index.ok_or_else(|| format!("The protocol has no timer {timer}."))? as u8;
        self.play(Verb::Fire { node: id(node), timer }, 1)
    }

    /// Lets a client send a value to a node, once.
    pub fn propose(&mut self, node: usize, value: &str) -> Result<(), String> {
        self.play(Verb::ProposeOnce { node: id(node), value: value.to_owned() }, 1)?;
        self.clients_leave_us = self.world.now() + CLIENT_TIMEOUT_US;
        Ok(())
    }

    /// Crashes a node, if it is up.
    pub fn crash(&mut self, node: usize) -> Result<(), String> {
        self.play(Verb::Crash { node: id(node) }, usize::from(self.world.up().contains(id(node))))
    }

    /// Restarts a node from its disk, if it is down.
    pub fn restart(&mut self, node: usize) -> Result<(), String> {
        let verb = Verb::Restart { node: id(node), disk_lost: false };
        self.play(verb, usize::from(!self.world.up().contains(id(node))))
    }

    /// Partitions the nodes. Those that no group names form another group.
    pub fn partition(&mut self, groups: Vec<NodeSet>) -> Result<(), String> {
        self.play(Verb::Partition { groups }, 1)
    }

    /// Ends the partition, if there is one.
    pub fn heal(&mut self) -> Result<(), String> {
        let all = NodeSet::all(self.world.scenario().nodes.into());
        self.play(Verb::Heal, usize::from(self.world.network().neighbors(id(0), all) != all))
    }

    /// Makes `group` the running nodes that `node` reaches, itself included, unless they are already.
    pub fn connect(&mut self, node: usize, group: NodeSet) -> Result<(), String> {
        if group == self.neighbors(node) {
            Ok(())
        } else if group == self.world.up() {
            self.heal()
        } else {
            self.partition(vec![group])
        }
    }

    /// Returns the running nodes that `node` reaches, itself included.
    pub fn neighbors(&self, node: usize) -> NodeSet {
        self.world.network().neighbors(id(node), self.world.up())
    }

    /// Delivers the messages in flight, if there are any, and all that they cause.
    pub fn settle(&mut self) -> Result<(), String> {
        self.play(Verb::Settle, self.in_flight(Messages::default()))
    }

    /// Delivers the oldest `count` of the selected messages, as far as there are any.
    pub fn deliver(&mut self, messages: Messages, count: Count) -> Result<(), String> {
        self.play(Verb::Deliver { pattern: self.pattern(messages), count }, self.number(messages, count))
    }

    /// Delivers all selected messages, and crashes a node before its messages to itself arrive.
    pub fn deliver_and_crash(&mut self, messages: Messages, node: usize) -> Result<(), String> {
        let (at_us, verb) =
            (self.next_at_us.take(), Verb::Deliver { pattern: self.pattern(messages), count: Count::All });
        append_step(&mut self.world, Step { at_us, verb, optional: false });
        // A step at a whole millisecond that has passed comes before all other events.
        self.next_at_us = at_us.or(Some(self.world.now() / 1000 * 1000));
        self.play(Verb::Crash { node: id(node) }, self.in_flight(messages) + 1)
    }

    /// Delivers one of the selected messages, which overtakes the oldest `skip` of them.
    pub fn deliver_one(&mut self, messages: Messages, skip: usize) -> Result<(), String> {
        let pattern = Pattern { skip: skip as u32, ..self.pattern(messages) };
        self.play(Verb::Deliver { pattern, count: Count::Number(1) }, usize::from(self.in_flight(messages) > skip))
    }

    /// Drops the oldest `count` of the selected messages, as far as there are any.
    pub fn drop(&mut self, messages: Messages, count: Count) -> Result<(), String> {
        self.play(Verb::Drop { pattern: self.pattern(messages), count }, self.number(messages, count))
    }

    /// Makes the run a good place to go on from: no message is in flight, every client has its answer or has given up, and the
    /// network is healed.
    pub fn tidy(&mut self) -> Result<(), String> {
        self.drop(Messages::default(), Count::All)?;
        if self.world.clients().outstanding() == 0 || self.world.now() > self.clients_leave_us {
            return self.heal();
        }
        self.next_at_us = Some((self.clients_leave_us + 1).next_multiple_of(1000));
        self.play(Verb::Heal, 1)
    }

    /// Returns a time at which the scenario can open to show the present state, µs. The next step comes after it.
    pub fn mark(&mut self) -> u64 {
        // A file opens at a whole millisecond.
        let at = self.world.now().next_multiple_of(1000);
        self.next_at_us = Some(at + 1000);
        at
    }

    /// Returns the content of the scenario file. It opens at a time from [`Player::mark`], or else at its end.
    pub fn scenario(&self, title: &str, watch: &str, opens_at_us: Option<u64>) -> String {
        let scenario = Scenario {
            title: title.chars().take(bounds::TITLE_CHARS).collect(),
            watch: watch.chars().take(bounds::WATCH_CHARS).collect(),
            opens_at_us: opens_at_us.or(Some(self.world.now().next_multiple_of(1000))),
            ..Scenario::clone(self.world.scenario())
        };
        scenario.to_json()
    }

    fn pattern(&self, Messages { from, to, kind }: Messages) -> Pattern {
        let kinds = self.world.scenario().protocol.message_kinds();
        let kind = kinds.iter().position(|known| Some(known.name) == kind).map(|index| index as u8);
        Pattern { from: from.map(id), to: to.map(id), kind, skip: 0 }
    }

    fn number(&self, messages: Messages, count: Count) -> usize {
        match count {
            Count::Number(most) => self.in_flight(messages).min(most as usize),
            Count::All => self.in_flight(messages),
        }
    }

    /// Plays a step that causes at least `events` events. A step without any is left out, because the world would look for its
    /// next event in the future.
    fn play(&mut self, verb: Verb, events: usize) -> Result<(), String> {
        if events == 0 {
            return Ok(());
        }
        let settles = verb == Verb::Settle;
        let world = &mut self.world;
        let until = world.events() + events as u32;
        append_step(world, Step { at_us: self.next_at_us.take(), verb, optional: false });
        let is_under_way = |world: &World| match settles {
            true => world.in_flight().next().is_some(),
            false => world.scripted(),
        };
        while (world.events() < until || is_under_way(world) || is_busy(world)) && world.step() {}
        match world.ended() {
            None => Ok(()),
            Some(EndReason::Refused(sentence)) => Err(sentence.clone()),
            Some(_) => Err("The run has ended before its script.".to_owned()),
        }
    }
}

/// Returns whether a disk is writing, or a message from a node to itself is in flight.
fn is_busy(world: &World) -> bool {
    world.up().iter().any(|node| world.writing(node)) || world.in_flight().any(|(_, flight)| !flight.held)
}

/// Returns a sentence that says which node each row is, or `None` if the rows are named as the nodes are.
pub fn renaming(names: &[&str]) -> Option<String> {
    let differs = |(row, name): (usize, &&str)| *name != id(row).to_string();
    let pairs = names.iter().enumerate().map(|(row, name)| format!("row {name} is {}", id(row)));
    names.iter().enumerate().any(differs).then(|| format!("In this run, {}.", english::and(pairs)))
}
