//! Random runs that are stopped at the first moment worth a question.

use super::moment::{Arrival, Moment, nodes};
use super::question::Posed;
use consensus_engine::protocol::{Inspect, Message, NodeId, NodeSet, Problem};
use consensus_engine::scenario::{Scenario, Verb};
use consensus_engine::session::{Explanation, Session};
use consensus_engine::simulation::{EventKind, Random, World, letters};
use serde_json::{Value, json};
use std::ops::ControlFlow::{self, Continue};

/// The size of a cluster with a leader. With five nodes, a leader can be cut off together with a follower.
pub const NODES: u8 = 5;
/// The size of a majority of [`NODES`].
pub const QUORUM: usize = 3;

/// The number of leaders that one run has at most.
const LEADERS: usize = 6;
/// The time for which a run waits for its next leader, ms.
const PATIENCE_MS: u64 = 3000;
const COLOURS: [&str; NODES as usize] = ["red", "green", "blue", "white", "pink"];

/// Returns the session of a scenario with a random seed. `fields` are those that differ between kinds of questions.
pub fn session(random: &mut Random, protocol: &str, nodes: u8, mut fields: Value) -> Session {
    fields["version"] = json!(1);
    fields["title"] = json!("Practice");
    fields["protocol"] = json!(protocol);
    fields["nodes"] = json!(nodes);
    fields["seed"] = json!(random.below(1 << 31));
    fields["stop"] = json!({"at_ms": 60_000, "quiescent": true});
    let scenario = Scenario::from_json(fields.to_string()).expect("a valid scenario");
    Session::new(scenario).expect("a valid scenario")
}

/// Returns a network in which every message takes from 1 ms to `delta_ms`.
pub fn network(delta_ms: u64) -> Value {
    json!({"model": "partially-synchronous", "min_ms": 1, "delta_ms": delta_ms})
}

/// Returns a script in which random ones of three nodes get the `values`, up to `gap_ms` after each other.
pub fn requests(random: &mut Random, values: impl IntoIterator<Item = String>, gap_ms: u64) -> Value {
    let mut at_ms = 0;
    let request = |value: String| {
        at_ms += random.within(1, gap_ms);
        json!({"at_ms": at_ms, "do": "propose", "node": random.below(3), "value": value})
    };
    values.into_iter().map(request).collect()
}

/// Looks for a question in the arrival of a message, given the world before it, and the message's slot, sender and receiver.
type Ask<'a> = Box<dyn FnMut(&World, u32, NodeId, NodeId) -> Option<Posed> + 'a>;

/// A run that shows each arrival of some kinds of message to `ask`, until that returns a question.
pub struct Run<'a> {
    session: Session,
    problem: Problem,
    /// Whether each kind of message is one of those.
    watched: Vec<bool>,
    ask: Ask<'a>,
    /// The number of commands so far.
    commands: u32,
}

impl<'a> Run<'a> {
    pub fn new<P: Inspect, Found: Into<Posed>>(
        session: Session,
        kinds: &[&str],
        mut ask: impl FnMut(&Moment<'_, P>) -> Option<Found> + 'a,
    ) -> Self {
        let mut arrivals = Vec::new();
        let ask: Ask<'a> = Box::new(move |world, slot, from, to| {
            let message = nodes::<P>(world).message(slot);
            let question = ask(&Moment { world, from, to, message, earlier: &arrivals });
            arrivals.push(Arrival { from, to, message: message.clone() });
            question.map(Found::into)
        });
        let watched = P::Message::KINDS.iter().map(|kind| kinds.contains(&kind.name)).collect();
        Run { session, problem: P::INFO.problem, watched, ask, commands: 0 }
    }

    /// Plays the script of the scenario.
    pub fn play_script(mut self) -> Option<Posed> {
        self.play(PATIENCE_MS, &|_| false).break_value()
    }

    /// Cuts off one leader after the other in the middle of its work, so that the nodes come to hold different things.
    pub fn unseat_leaders(mut self, random: &mut Random) -> Option<Posed> {
        self.session.start_nodes();
        let (mut cut_off, colour) = (NodeSet::default(), random.below(NODES.into()) as usize);
        let mut turn = |_| {
            if self.problem == Problem::Consensus {
                let connected: Vec<NodeId> =
                    NodeId::all(NODES.into()).filter(|node| !cut_off.contains(*node)).collect();
                let node = random.one_of(&connected);
                let value = COLOURS[(colour + node.index()) % COLOURS.len()].to_owned();
                self.session.perform(Verb::ProposeOnce { node, value });
            }
            let before = self.session.world().leaderships().len();
            self.play(PATIENCE_MS, &|world| world.leaderships().len() > before)?;
            if let Some(leader) = self.session.world().leaderships().last().map(|leadership| leadership.node) {
                cut_off = [leader, NodeId(random.below(NODES.into()) as u8)].into_iter().collect();
                self.unseat(random, leader, cut_off)?;
            }
            Continue(())
        };
        (0..LEADERS).try_for_each(&mut turn).break_value()
    }

    /// Lets `leader` work for a moment, cuts off its `side`, and gives it more commands there.
    fn unseat(&mut self, random: &mut Random, leader: NodeId, side: NodeSet) -> ControlFlow<Posed> {
        let replicates = self.problem == Problem::Replication;
        if replicates && random.below(3) > 0 {
            self.play(random.below(120), &|_| false)?;
            self.send_commands(random, leader)?;
            self.play(random.below(90), &|_| false)?;
        } else {
            self.play(random.below(15), &|_| false)?;
        }
        self.session.perform(Verb::Partition { groups: vec![side] });
        if replicates { self.send_commands(random, leader) } else { self.play(random.below(80), &|_| false) }
    }

    fn send_commands(&mut self, random: &mut Random, node: NodeId) -> ControlFlow<Posed> {
        for _ in 0..random.below(3) {
            self.session.perform(Verb::ProposeOnce { node, value: letters(self.commands) });
            self.commands += 1;
            self.play(2, &|_| false)?;
        }
        Continue(())
    }

    /// Plays for `ms`, or until `done` holds.
    fn play(&mut self, ms: u64, done: &dyn Fn(&World) -> bool) -> ControlFlow<Posed> {
        let end = self.session.world().now() + ms * 1000;
        while !done(self.session.world()) && self.session.next_at().is_some_and(|at| at <= end) {
            let watched = |kind: u8| self.watched[usize::from(kind)];
            // Most events need no copy of the world.
            let due = self.session.next_at();
            let world = self.session.world();
            let arrives = world.in_flight().any(|(_, flight)| watched(flight.kind) && Some(flight.arrives_at) <= due);
            let before = arrives.then(|| world.clone());
            if !self.session.step() {
                break;
            }
            if let Some(mut posed) = before.and_then(|before| self.ask_about_last_event(&before)) {
                posed.question.run = Some(self.session.recording());
                return ControlFlow::Break(posed);
            }
        }
        Continue(())
    }

    fn ask_about_last_event(&mut self, world: &World) -> Option<Posed> {
        let event = self.session.world().trace().events.last().filter(|event| event.kind == EventKind::Arrive)?;
        let (slot, flight) = world.in_flight().find(|(_, flight)| flight.id == event.data)?;
        if !self.watched[usize::from(flight.kind)] {
            return None;
        }
        let mut posed = (self.ask)(world, slot, flight.from, flight.to)?;
        posed.question.explanation = posed.question.handled.then(|| Explanation::of_next(world)).flatten();
        Some(posed)
    }
}
