//! Drives a simulation step by step under the manual scheduler, and records the steps as a scenario script. The solvers
//! use it to turn a history into a run that the user can replay.
//!
//! Each step runs until its disk writes finish, and no further, so replaying the script gives the same run.

use crate::error::ScriptError;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::english;
use consensus_simulation::scenario::{Count, Pattern, Scenario, Step, Verb, bounds};
use consensus_simulation::simulation::{EndReason, InFlight, Options, World};
use serde_json::json;
use std::sync::Arc;

/// The time after which the client of a `propose` step gives up, µs.
const CLIENT_TIMEOUT_US: u64 = 1_000_000;

const US_PER_MS: u64 = 1000;

/// A simulation and its script so far. Clones are cheap. It must not be used after an error.
#[derive(Clone)]
pub(crate) struct Player {
    world: World,
    /// The time of the next step, µs, if it does not follow at once.
    next_at_us: Option<u64>,
    /// The time at which the last client gives up, µs.
    clients_deadline_us: u64,
}

/// Selects messages in flight. A field that is `None` matches every message.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct MessageFilter {
    pub from: Option<usize>,
    pub to: Option<usize>,
    /// The name of a kind, such as "RequestVote".
    pub kind: Option<&'static str>,
}

impl MessageFilter {
    /// Selects the messages of one kind.
    pub(crate) fn of(kind: &'static str) -> MessageFilter {
        MessageFilter { kind: Some(kind), ..MessageFilter::default() }
    }

    /// Selects the messages from one node to another.
    pub(crate) fn between(from: usize, to: usize) -> MessageFilter {
        MessageFilter { from: Some(from), to: Some(to), kind: None }
    }
}

/// Converts a node's index in the input to its id in the simulation.
pub(crate) fn node_id(row: usize) -> NodeId {
    NodeId(row as u8)
}

impl Player {
    /// Starts all nodes of a protocol, without tracing or property checks. `settings` has the format of a scenario
    /// file's `settings` field.
    pub(crate) fn new(protocol: &str, nodes: usize, settings: serde_json::Value) -> Result<Player, ScriptError> {
        let file = json!({
            "version": 1, "protocol": protocol, "nodes": nodes, "settings": settings,
            "network": { "model": "asynchronous", "scheduler": "manual" }, "stop": { "quiescent": true },
        });
        let scenario = Arc::new(Scenario::try_from_json(file.to_string())?);
        let mut world = World::new(scenario, Arc::default(), Options { trace: false, properties: false })?;
        step_while(&mut world, |world| !world.started(node_id(nodes - 1)) || is_busy(world));
        Ok(Player { world, next_at_us: None, clients_deadline_us: 0 })
    }

    /// Returns the state after the last step.
    pub(crate) fn world(&self) -> &World {
        &self.world
    }

    /// Returns the number of the selected messages.
    pub(crate) fn in_flight(&self, messages: MessageFilter) -> usize {
        let kinds = self.world.scenario().protocol.message_kinds();
        let matches = |flight: &InFlight| {
            messages.from.is_none_or(|from| flight.from == node_id(from))
                && messages.to.is_none_or(|to| flight.to == node_id(to))
                && messages.kind.is_none_or(|kind| kinds[usize::from(flight.kind)].name == kind)
        };
        self.world.in_flight().filter(|(_, flight)| matches(flight)).count()
    }

    /// Fires the timer with this name.
    pub(crate) fn fire(&mut self, node: usize, timer: &str) -> Result<(), ScriptError> {
        let index = self.world.scenario().protocol.timers().iter().position(|name| *name == timer);
        let timer = index.ok_or_else(|| ScriptError::UnknownTimer { timer: timer.to_owned() })? as u8;
        self.play_single(Verb::Fire { node: node_id(node), timer })
    }

    /// Sends a client request to a node, without retries.
    pub(crate) fn propose(&mut self, node: usize, value: &str) -> Result<(), ScriptError> {
        self.play_single(Verb::ProposeOnce { node: node_id(node), value: value.to_owned() })?;
        self.clients_deadline_us = self.world.now() + CLIENT_TIMEOUT_US;
        Ok(())
    }

    /// Crashes a node, if it is up.
    pub(crate) fn crash(&mut self, node: usize) -> Result<(), ScriptError> {
        if !self.world.up().contains(node_id(node)) {
            return Ok(());
        }
        self.play_single(Verb::Crash { node: node_id(node) })
    }

    /// Restarts a node from its disk, if it is down.
    pub(crate) fn restart(&mut self, node: usize) -> Result<(), ScriptError> {
        if self.world.up().contains(node_id(node)) {
            return Ok(());
        }
        self.play_single(Verb::Restart { node: node_id(node), disk_lost: false })
    }

    /// Partitions the nodes. Those that no group names form another group.
    pub(crate) fn partition(&mut self, groups: Vec<NodeSet>) -> Result<(), ScriptError> {
        self.play_single(Verb::Partition { groups })
    }

    /// Ends the partition, if there is one.
    pub(crate) fn heal(&mut self) -> Result<(), ScriptError> {
        let all = NodeSet::all(self.world.scenario().nodes.into());
        if self.world.network().neighbors(node_id(0), all) == all {
            return Ok(());
        }
        self.play_single(Verb::Heal)
    }

    /// Partitions or heals the network so that `node` reaches exactly the running nodes in `group`, which includes
    /// itself.
    pub(crate) fn connect(&mut self, node: usize, group: NodeSet) -> Result<(), ScriptError> {
        if group == self.neighbors(node) {
            Ok(())
        } else if group == self.world.up() {
            self.heal()
        } else {
            self.partition(vec![group])
        }
    }

    /// Returns the running nodes that `node` reaches, itself included.
    pub(crate) fn neighbors(&self, node: usize) -> NodeSet {
        self.world.network().neighbors(node_id(node), self.world.up())
    }

    /// Delivers messages until none is in flight.
    pub(crate) fn settle(&mut self) -> Result<(), ScriptError> {
        self.play(Verb::Settle, self.in_flight(MessageFilter::default()))
    }

    /// Delivers up to `count` of the selected messages, oldest first.
    pub(crate) fn deliver(&mut self, messages: MessageFilter, count: Count) -> Result<(), ScriptError> {
        self.play(Verb::Deliver { pattern: self.pattern(messages), count }, self.count_selected(messages, count))
    }

    /// Delivers all selected messages, and crashes a node before its messages to itself arrive.
    pub(crate) fn deliver_and_crash(&mut self, messages: MessageFilter, node: usize) -> Result<(), ScriptError> {
        let at_us = self.next_at_us.take();
        let verb = Verb::Deliver { pattern: self.pattern(messages), count: Count::All };
        self.world.append_step(Step { at_us, verb, optional: false });
        // A step whose time has already passed runs before all other events. Script times are whole milliseconds.
        self.next_at_us = at_us.or(Some(self.world.now() / US_PER_MS * US_PER_MS));
        self.play(Verb::Crash { node: node_id(node) }, self.in_flight(messages) + 1)
    }

    /// Delivers one of the selected messages, which overtakes the oldest `skip` of them.
    pub(crate) fn deliver_one(&mut self, messages: MessageFilter, skip: usize) -> Result<(), ScriptError> {
        if self.in_flight(messages) <= skip {
            return Ok(());
        }
        let pattern = Pattern { skip: skip as u32, ..self.pattern(messages) };
        self.play_single(Verb::Deliver { pattern, count: Count::Number(1) })
    }

    /// Drops up to `count` of the selected messages, oldest first.
    pub(crate) fn drop(&mut self, messages: MessageFilter, count: Count) -> Result<(), ScriptError> {
        self.play(Verb::Drop { pattern: self.pattern(messages), count }, self.count_selected(messages, count))
    }

    /// Drops all messages, waits for outstanding client requests to time out, and heals the network, so that the user
    /// can continue from a quiet cluster.
    pub(crate) fn quiesce(&mut self) -> Result<(), ScriptError> {
        self.drop(MessageFilter::default(), Count::All)?;
        if self.world.clients().outstanding() == 0 || self.world.now() > self.clients_deadline_us {
            return self.heal();
        }
        self.next_at_us = Some((self.clients_deadline_us + 1).next_multiple_of(US_PER_MS));
        self.play_single(Verb::Heal)
    }

    /// Returns a time at which the scenario can open to show the present state, µs. The next step comes after it.
    pub(crate) fn mark(&mut self) -> u64 {
        // Scenario files store this time in whole milliseconds.
        let opens_at_us = self.world.now().next_multiple_of(US_PER_MS);
        self.next_at_us = Some(opens_at_us + US_PER_MS);
        opens_at_us
    }

    /// Serialises the scenario, with `watch` as its introduction. It opens at a time from [`Player::mark`], or at its
    /// end.
    pub(crate) fn scenario(&self, title: &str, watch: &str, opens_at_us: Option<u64>) -> String {
        let scenario = Scenario {
            title: title.chars().take(bounds::TITLE_CHARS).collect(),
            watch: watch.chars().take(bounds::WATCH_CHARS).collect(),
            opens_at_us: opens_at_us.or(Some(self.world.now().next_multiple_of(US_PER_MS))),
            ..Scenario::clone(self.world.scenario())
        };
        scenario.to_json()
    }

    fn pattern(&self, MessageFilter { from, to, kind }: MessageFilter) -> Pattern {
        let kinds = self.world.scenario().protocol.message_kinds();
        let kind = kinds.iter().position(|known| Some(known.name) == kind).map(|index| index as u8);
        Pattern { from: from.map(node_id), to: to.map(node_id), kind, skip: 0 }
    }

    fn count_selected(&self, messages: MessageFilter, count: Count) -> usize {
        match count {
            Count::Number(max) => self.in_flight(messages).min(max as usize),
            Count::All => self.in_flight(messages),
        }
    }

    /// Appends a step that causes one event, and runs it.
    fn play_single(&mut self, verb: Verb) -> Result<(), ScriptError> {
        self.play(verb, 1)
    }

    /// Appends a step that causes at least `min_events` events, and runs it. A step without events is skipped, because
    /// the simulation would advance to an unrelated future event.
    fn play(&mut self, verb: Verb, min_events: usize) -> Result<(), ScriptError> {
        if min_events == 0 {
            return Ok(());
        }
        let settles = verb == Verb::Settle;
        let world = &mut self.world;
        let target_events = world.events() + min_events as u32;
        world.append_step(Step { at_us: self.next_at_us.take(), verb, optional: false });
        // `Settle` lasts until the network is empty, and any other step until the script has finished.
        let is_under_way = |world: &World| if settles { world.in_flight().next().is_some() } else { world.scripted() };
        step_while(world, |world| world.events() < target_events || is_under_way(world) || is_busy(world));
        match world.ended() {
            None => Ok(()),
            Some(EndReason::Rejected(reason)) => Err(ScriptError::StepRejected { reason: reason.clone() }),
            Some(_) => Err(ScriptError::EndedEarly),
        }
    }
}

/// Runs the simulation until `condition` fails or the run ends.
fn step_while(world: &mut World, condition: impl Fn(&World) -> bool) {
    while condition(world) && world.step() {}
}

/// Returns whether a disk is writing, or a message from a node to itself is in flight.
fn is_busy(world: &World) -> bool {
    // The manual scheduler holds every message between two different nodes.
    world.up().iter().any(|node| world.writing(node)) || world.in_flight().any(|(_, flight)| !flight.held)
}

/// Returns a sentence that maps the user's node names to the simulation's ids, or `None` if they are the same.
pub(crate) fn describe_renaming(names: &[&str]) -> Option<String> {
    let differs = |(row, name): (usize, &&str)| *name != node_id(row).to_string();
    let pairs = names.iter().enumerate().map(|(row, name)| format!("row {name} is {}", node_id(row)));
    names.iter().enumerate().any(differs).then(|| format!("In this run, {}.", english::and(pairs)))
}
