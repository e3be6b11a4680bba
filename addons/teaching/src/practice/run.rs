//! Simulates the random runs from which practice questions are made. A run stops at the first message arrival for
//! which the generator returns a question.

use super::moment::{Arrival, Moment, nodes};
use super::question::Posed;
use consensus_engine::session::{Explanation, Session};
use consensus_protocols::protocol::{Inspect, Message, NodeId, NodeSet, Problem};
use consensus_simulation::scenario::{Action, Scenario, Verb};
use consensus_simulation::simulation::{EventKind, Random, World, letters};
use serde_json::{Value, json};
use std::ops::ControlFlow::{self, Continue};

/// The size of a cluster with a leader. With five nodes, a leader can be cut off together with a follower.
pub(super) const NODES: u8 = 5;
/// The size of a majority of [`NODES`].
pub(crate) const QUORUM: usize = 3;

/// The maximum number of leaders that one run waits for and isolates.
const MAX_LEADERS: usize = 6;
/// The maximum simulated time to wait for the next leader, or for a script to produce a question.
const MAX_WAIT_MS: u64 = 3000;
/// The values that the nodes propose in single-value consensus.
const COLOURS: [&str; NODES as usize] = ["red", "green", "blue", "white", "pink"];

// Upper bounds on the random waits around the isolation of a leader. They vary how far its messages get.
const BEFORE_COMMANDS_MS: u64 = 120;
const REPLICATION_MS: u64 = 90;
const BEFORE_EARLY_PARTITION_MS: u64 = 15;
const AFTER_PARTITION_MS: u64 = 80;

/// The time between two commands to the same leader.
const COMMAND_GAP_MS: u64 = 2;

/// How much later a message arrives if it would interfere with the event in question. A disk write takes less.
const INTERFERENCE_DELAY_US: u64 = 1000;

/// Creates a session with a random seed. `fields` are the scenario's JSON fields that depend on the kind of question.
pub(super) fn session(random: &mut Random, protocol: &str, nodes: u8, mut fields: Value) -> Session {
    fields["version"] = json!(1);
    fields["title"] = json!("Practice");
    fields["protocol"] = json!(protocol);
    fields["nodes"] = json!(nodes);
    fields["seed"] = json!(random.below(1 << 31));
    fields["stop"] = json!({"at_ms": 60_000, "quiescent": true});
    let scenario = Scenario::try_from_json(fields.to_string()).expect("a valid scenario");
    Session::try_new(scenario).expect("a valid scenario")
}

/// Returns a network in which every message takes from 1 ms to `delta_ms`.
pub(super) fn network(delta_ms: u64) -> Value {
    json!({"model": "partially-synchronous", "min_ms": 1, "delta_ms": delta_ms})
}

/// Returns a script that submits each of `values` to one of three nodes at random, at most `max_gap_ms` apart.
pub(crate) fn requests(random: &mut Random, values: impl IntoIterator<Item = String>, max_gap_ms: u64) -> Value {
    let mut at_ms = 0;
    let request = |value: String| {
        at_ms += random.within(1, max_gap_ms);
        json!({"at_ms": at_ms, "do": "propose", "node": random.below(3), "value": value})
    };
    values.into_iter().map(request).collect()
}

/// Tries to build a question about an arrival. The arguments are the world before the arrival, the slot that stores the
/// message, its sender and its receiver.
type ArrivalCallback<'a> = Box<dyn FnMut(&World, u32, NodeId, NodeId) -> Option<Posed> + 'a>;

/// A run that calls `ask` for each arrival of a watched kind of message, until `ask` returns a question.
///
/// The private methods return `ControlFlow::Break` with that question, so that `?` ends the run.
pub(super) struct Run<'a> {
    session: Session,
    /// The problem that the protocol solves, such as single-value consensus or log replication.
    problem: Problem,
    /// For each of the protocol's kinds of message, whether its arrivals are passed to `ask`.
    watched: Vec<bool>,
    ask: ArrivalCallback<'a>,
    commands_sent: u32,
}

impl<'a> Run<'a> {
    /// Creates a run that watches the arrivals of `message_kinds`.
    pub(super) fn new<P: Inspect, Found: Into<Posed>>(
        session: Session,
        message_kinds: &[&str],
        mut ask: impl FnMut(&Moment<'_, P>) -> Option<Found> + 'a,
    ) -> Self {
        let mut arrivals = Vec::new();
        let ask: ArrivalCallback<'a> = Box::new(move |world, slot, from, to| {
            let message = nodes::<P>(world).message(slot);
            let question = ask(&Moment { world, from, to, message, earlier: &arrivals });
            arrivals.push(Arrival { from, to, message: message.clone() });
            question.map(Found::into)
        });
        let watched = P::Message::KINDS.iter().map(|kind| message_kinds.contains(&kind.name)).collect();
        Run { session, problem: P::INFO.problem, watched, ask, commands_sent: 0 }
    }

    /// Plays the script of the scenario.
    pub(crate) fn play_script(mut self) -> Option<Posed> {
        self.play_for(MAX_WAIT_MS).break_value()
    }

    /// Partitions one leader after another from the majority while it is working, so that the nodes' states diverge.
    pub(crate) fn force_leader_changes(mut self, random: &mut Random) -> Option<Posed> {
        self.session.start_nodes();
        self.play_leader_changes(random).break_value()
    }

    fn play_leader_changes(&mut self, random: &mut Random) -> ControlFlow<Posed> {
        let mut isolated = NodeSet::default();
        let colour_offset = random.below(NODES.into()) as usize;
        for _ in 0..MAX_LEADERS {
            if self.problem == Problem::Consensus {
                // In single-value consensus, a node tries to lead only when it has a value to propose.
                let connected: Vec<NodeId> =
                    NodeId::all(NODES.into()).filter(|node| !isolated.contains(*node)).collect();
                let node = random.one_of(&connected);
                let value = COLOURS[(colour_offset + node.index()) % COLOURS.len()].to_owned();
                self.session.perform(Verb::ProposeOnce { node, value });
            }
            let leader_count = self.session.world().leaderships().len();
            self.play_until(MAX_WAIT_MS, |world| world.leaderships().len() > leader_count)?;
            if let Some(leader) = self.session.world().leaderships().last().map(|leadership| leadership.node) {
                let companion = NodeId(random.below(NODES.into()) as u8);
                isolated = [leader, companion].into_iter().collect();
                self.isolate(random, leader, isolated)?;
            }
        }
        Continue(())
    }

    /// Lets `leader` work for a random time, and then partitions it off together with the rest of `minority`. The
    /// leader of a replicated log then gets more commands, which it cannot commit.
    fn isolate(&mut self, random: &mut Random, leader: NodeId, minority: NodeSet) -> ControlFlow<Posed> {
        let has_log = self.problem == Problem::Replication;
        // Two of three leaders get time to replicate some commands.
        let replicates_first = has_log && random.below(3) > 0;
        if replicates_first {
            self.play_for(random.below(BEFORE_COMMANDS_MS))?;
            self.send_commands(random, leader)?;
            self.play_for(random.below(REPLICATION_MS))?;
        } else {
            self.play_for(random.below(BEFORE_EARLY_PARTITION_MS))?;
        }
        self.session.perform(Verb::Partition { groups: vec![minority] });
        if has_log { self.send_commands(random, leader) } else { self.play_for(random.below(AFTER_PARTITION_MS)) }
    }

    /// Submits up to two new commands to `node`.
    fn send_commands(&mut self, random: &mut Random, node: NodeId) -> ControlFlow<Posed> {
        for _ in 0..random.below(3) {
            self.session.perform(Verb::ProposeOnce { node, value: letters(self.commands_sent) });
            self.commands_sent += 1;
            self.play_for(COMMAND_GAP_MS)?;
        }
        Continue(())
    }

    fn play_for(&mut self, duration_ms: u64) -> ControlFlow<Posed> {
        self.play_until(duration_ms, |_| false)
    }

    /// Plays until `is_done` holds, for at most `max_ms`.
    fn play_until(&mut self, max_ms: u64, is_done: impl Fn(&World) -> bool) -> ControlFlow<Posed> {
        let end_us = self.session.world().now() + max_ms * 1000;
        while !is_done(self.session.world()) && self.session.next_at().is_some_and(|at| at <= end_us) {
            // Clone the world only if the next event may be a watched arrival. Most events are not.
            let before = if self.is_watched_arrival_due() { Some(self.session.world().clone()) } else { None };
            if !self.session.step() {
                break;
            }
            if let Some(mut posed) = before.and_then(|before| self.ask_about_last_event(&before)) {
                self.finish_last_handler();
                posed.question.run = Some(self.session.recording());
                return ControlFlow::Break(posed);
            }
        }
        Continue(())
    }

    /// Plays on until the node of the last event has finished its disk writes. Its deliveries and replies wait for
    /// them, so only then does the run show the answer. A message that would reach the node in between is delayed,
    /// because it could change what the node shows.
    fn finish_last_handler(&mut self) {
        let Some(node) = self.session.world().trace().events.last().map(|event| event.node) else { return };
        while self.session.world().writing(node) {
            let mut next = self.session.world().clone();
            next.step();
            let arrival =
                next.trace().events.last().filter(|event| event.kind == EventKind::Arrive && event.node == node);
            // For an arrival, `data` is the message's id.
            let delay = arrival.map(|event| Action::DelayMessage { id: event.data, by_us: INTERFERENCE_DELAY_US });
            let was_delayed = delay.is_some_and(|delay| self.session.act(delay));
            if !was_delayed && !self.session.step() {
                return;
            }
        }
    }

    /// Returns whether a watched message is due no later than the next event.
    fn is_watched_arrival_due(&mut self) -> bool {
        let Some(next_event_at) = self.session.next_at() else { return false };
        self.session
            .world()
            .in_flight()
            .any(|(_, flight)| self.watched[usize::from(flight.kind)] && flight.arrives_at <= next_event_at)
    }

    /// Calls `ask` if the last event was a watched arrival. `before` is the world before that event.
    fn ask_about_last_event(&mut self, before: &World) -> Option<Posed> {
        let event = self.session.world().trace().events.last().filter(|event| event.kind == EventKind::Arrive)?;
        let (slot, flight) = before.in_flight().find(|(_, flight)| flight.id == event.data)?;
        if !self.watched[usize::from(flight.kind)] {
            return None;
        }
        let mut posed = (self.ask)(before, slot, flight.from, flight.to)?;
        posed.question.explanation = if posed.question.handled { Explanation::of_next(before) } else { None };
        Some(posed)
    }
}
