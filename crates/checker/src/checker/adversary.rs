//! The scheduler that Fischer, Lynch and Paterson proved to exist: it delivers every message, crashes no node, and
//! keeps the run undecided for as long as it can.
//!
//! It follows their Lemma 3. A stage ends with the delivery of the message that has waited longest. Before that, the
//! adversary chooses other steps (deliveries, and timeouts, which in the asynchronous model may come at any moment), so
//! that the configuration after the stage is still bivalent: "let D be the set of configurations reachable from C by
//! delivering e last; then D contains a bivalent configuration" (M. Fischer, N. Lynch, M. Paterson, *Impossibility of
//! Distributed Consensus with One Faulty Process*, JACM 1985). So every message is delivered eventually. A message that
//! has waited for too long (`PATIENCE`) is delivered before all others.
//!
//! Two runs that decide differently show that a configuration is bivalent. In each of them, a majority runs by itself,
//! led by one of its nodes. If no two such runs are found, the adversary chooses a stage in which nothing is decided.
//! It cannot choose the result of a coin, so it plans again after each one. This is how Ben-Or's protocol escapes.

mod reach;

use super::cluster::history_events::HistoryEvent;
use super::cluster::node_step::{ArmedTimer, Member};
use super::cluster::pending::{PendingMessage, pending};
use super::cluster::start;
use super::cluster::transition_cache::{Envelope, NodeEvent, TransitionCache};
use super::cluster::{ClusterBounds, EnabledReductions, Question};
use consensus_protocols::fingerprint;
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{Adversary, Pick, World};
use indexmap::IndexSet;
pub use reach::{Next, ReachByMajorities};
use std::cell::RefCell;
use std::collections::VecDeque;

/// The highest number of configurations in the exhaustive search for a stage.
const MOST_CONFIGURATIONS: usize = 120;
/// The highest number of steps before the last one of a stage.
const MOST_STEPS: usize = 6;
/// The highest number of steps of a rival majority before the last one of a stage.
const MOST_RIVAL_STEPS: usize = 24;
/// The highest number of steps of a majority that runs by itself.
const MOST_MAJORITY_STEPS: usize = 160;
/// How often a rival majority, and a majority that runs by itself, may run out of messages.
const MOST_RIVAL_TIMEOUTS: u32 = 4;
const MOST_MAJORITY_TIMEOUTS: u32 = 6;
/// The largest cluster in which every majority is tried.
const MOST_NODES: usize = 7;
/// The number of events for which a message may wait before its stage is planned completely. After twice as many, it is
/// delivered before all others.
const PATIENCE: u64 = 200;
/// The highest number of steps in the planning of one stage.
const MOST_PLANNED_STEPS: usize = 30_000;
/// The highest number of entries of one kind in the cache before it is emptied.
const MOST_CACHED: usize = 100_000;

/// A possible decision: a command. A no-op has its epoch, since the no-ops of two leaders are different decisions.
pub type Decision = (u64, Command);

/// The scheduler.
pub struct FlpAdversary {
    scenario: Scenario,
    /// The results of handlers that already ran. Checkpoints of a run share it, so a plan must not depend on what it
    /// holds: only the time that planning takes does.
    cache: RefCell<Option<TransitionCache>>,
}

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct InFlightMessage {
    envelope: u32,
    /// Its id in the world; `None` if it was sent in the planning.
    id: Option<u32>,
}

/// A configuration in the planning.
#[derive(Clone, Debug)]
struct Configuration {
    members: Vec<u32>,
    /// The oldest message first.
    in_flight: Vec<InFlightMessage>,
}

/// The result of a step in the planning.
struct StepOutcome {
    after: Configuration,
    decided: Option<Decision>,
    /// Whether the step has several results.
    is_random: bool,
}

/// The beginning of a stage.
struct StageBeginning {
    config: Configuration,
    /// Its steps; `None` for the delivery of a message that the world has not sent yet.
    picks: Vec<Option<Pick>>,
}

impl FlpAdversary {
    /// Creates the adversary for runs of `scenario`.
    pub fn new(scenario: &Scenario) -> Self {
        FlpAdversary { scenario: scenario.clone(), cache: RefCell::default() }
    }

    fn fresh_cache(&self) -> Option<TransitionCache> {
        let reductions = EnabledReductions {
            set: false,
            learners: false,
            timer_order: false,
            normal: false,
            ..EnabledReductions::default()
        };
        let bounds = ClusterBounds { timeouts: super::cluster::bounds::UNCOUNTED, ..ClusterBounds::default() };
        let question = Question { bounds, reductions, only: Vec::new() };
        start::prepare(&self.scenario, &question, None).ok()
    }
}

impl Adversary for FlpAdversary {
    fn plan(&self, world: &World) -> Vec<Pick> {
        let mut cache = self.cache.borrow_mut();
        if cache.as_ref().is_none_or(|cache| cache.sizes().iter().any(|size| *size > MOST_CACHED)) {
            *cache = self.fresh_cache();
        }
        let undirected =
            || oldest(world).map(|(_, id)| Pick::Deliver(id)).or_else(|| first_timer(world)).into_iter().collect();
        let Some(cache) = cache.as_mut() else { return undirected() };
        let Some(config) = adopt(cache, world) else { return undirected() };
        let waited = world.events().saturating_sub(oldest(world).map_or(world.events(), |(sent, _)| sent));
        let overdue = u64::from(waited) > PATIENCE;
        let mut search = Planner { cache, differing: Vec::new(), steps: 0, frontier: world.frontier(), overdue };
        // Messages that will be lost come first.
        if let Some(id) = lost(world) {
            return vec![Pick::Deliver(id)];
        }
        if u64::from(waited) > 2 * PATIENCE {
            return undirected();
        }
        search.stage(&config).unwrap_or_else(undirected)
    }
}

/// Returns the message that has waited longest for a node that is not paused: the event that sent it, and its id.
fn oldest(world: &World) -> Option<(u32, u32)> {
    let waits = world.in_flight().filter(|(_, flight)| flight.from != flight.to && !world.paused(flight.to));
    waits.map(|(_, flight)| (flight.sent, flight.id)).min_by_key(|(_, id)| *id)
}

/// Returns the oldest message that will be lost when it is delivered.
fn lost(world: &World) -> Option<u32> {
    let is_lost = |to, from| !world.up().contains(to) || world.network().blocked(from, to);
    let waits = world.in_flight().filter(|(_, flight)| is_lost(flight.to, flight.from));
    waits.map(|(_, flight)| flight.id).min()
}

fn first_timer(world: &World) -> Option<Pick> {
    let able = world.up().iter().filter(|node| !world.paused(*node));
    able.filter_map(|node| world.timers(node).next().map(|(timer, ..)| Pick::Fire(node, timer))).next()
}

/// Returns the present configuration of `world`. Effects that wait for a disk write count as done.
fn adopt(cache: &mut TransitionCache, world: &World) -> Option<Configuration> {
    let (mut envelopes, timers) = pending(world);
    envelopes.retain(|sent| sent.id.is_none() || !world.paused(sent.to));
    let slots: Vec<u32> = envelopes.iter().map(|sent| sent.slot).collect();
    let adopted = cache.handlers.adopt(world.cluster(), &slots, cache.reductions.normal)?;
    let mut members = Vec::new();
    for ((node, (state, disk)), armed) in NodeId::all(timers.len()).zip(adopted.nodes).zip(timers) {
        let armed = if world.paused(node) { Vec::new() } else { armed };
        let timers = armed.into_iter().map(|timer| ArmedTimer { timer, range: (0, 0) }).collect();
        members.push(cache.put_member(Member { node, state, disk, timers, fired: 0 }));
    }
    let in_flight =
        envelopes.into_iter().zip(adopted.messages).map(|(PendingMessage { from, to, id, .. }, message)| {
            let envelope = cache.put_envelope(Envelope { from, to, message });
            InFlightMessage { envelope, id: if from == to { None } else { id } }
        });
    Some(Configuration { members, in_flight: in_flight.collect() })
}

/// A majority that runs by itself.
#[derive(Clone, Copy)]
struct Majority {
    leader: NodeId,
    group: NodeSet,
    /// Whether it delivers the newest message first.
    newest: bool,
    /// Whether random choices get the last answer instead of the first.
    last: bool,
}

/// Why a majority that runs by itself has not decided.
#[derive(Clone, Copy, PartialEq)]
enum Undecided {
    /// It runs out of messages again and again, whatever timers fire.
    AtRest,
    /// It has used up its steps.
    CutShort,
}

/// The planning of one stage.
struct Planner<'a> {
    cache: &'a mut TransitionCache,
    /// The two majorities that decided differently in the last configuration.
    differing: Vec<Majority>,
    /// The number of steps so far.
    steps: usize,
    /// Everything up to this position is decided already.
    frontier: u64,
    /// Whether the oldest message has waited for long enough: the plan must deliver it without planning again.
    overdue: bool,
}

impl Planner<'_> {
    /// Plans a stage that delivers the oldest message and leaves the run undecided. Returns its steps, or the first of
    /// them.
    fn stage(&mut self, start: &Configuration) -> Option<Vec<Pick>> {
        let last = start.in_flight.first().copied();
        let mut harmless = None;
        let begin = StageBeginning { config: start.clone(), picks: Vec::new() };
        let found = self.end_stage(&begin, last, &mut harmless);
        let found = found.or_else(|| self.with_rival_majority(start, last, &mut harmless));
        let found = found.or_else(|| self.exhaustively(begin, last, &mut harmless));
        let picks = found.or(harmless)?;
        // The id of a message is known when it is sent. The rest of the stage is planned again then.
        Some(picks.into_iter().map_while(|pick| pick).collect())
    }

    /// Lets a majority run by itself, led by one of its nodes, until it makes the delivery of the oldest message
    /// harmless.
    fn with_rival_majority(
        &mut self,
        start: &Configuration,
        last: Option<InFlightMessage>,
        harmless: &mut Plan,
    ) -> Plan {
        for majority in majorities(start.members.len()) {
            let mut reached = StageBeginning { config: start.clone(), picks: Vec::new() };
            let (mut idle, mut events) = (0, VecDeque::new());
            while reached.picks.len() < MOST_RIVAL_STEPS
                && idle < MOST_RIVAL_TIMEOUTS
                && self.steps < MOST_PLANNED_STEPS
            {
                if events.is_empty() {
                    events.extend(self.next_of(&reached.config, majority, last, &mut idle));
                }
                let Some((node, event)) = events.pop_front() else { continue };
                let pick = pick_of(&reached.config, node, event);
                let StepOutcome { after, decided, is_random } = self.step(&reached.config, node, event, false);
                if decided.is_some() || is_random {
                    break;
                }
                reached.config = after;
                reached.picks.push(pick);
                let found = self.end_stage(&reached, last, harmless);
                if found.is_some() {
                    return found;
                }
            }
        }
        None
    }

    /// Tries all steps in breadth-first order.
    fn exhaustively(&mut self, begin: StageBeginning, last: Option<InFlightMessage>, harmless: &mut Plan) -> Plan {
        let mut seen = IndexSet::from([self.print(&begin.config)]);
        let mut waiting = VecDeque::from([begin]);
        let mut looked_at = 0;
        while let Some(StageBeginning { config, picks }) = waiting.pop_front() {
            if looked_at >= MOST_CONFIGURATIONS || picks.len() >= MOST_STEPS || self.steps >= MOST_PLANNED_STEPS {
                break;
            }
            for (event, node) in self.others(&config, last) {
                looked_at += 1;
                let pick = pick_of(&config, node, event);
                let StepOutcome { after, decided, is_random } = self.step(&config, node, event, false);
                if decided.is_some() {
                    continue;
                }
                let reached = StageBeginning { config: after, picks: [&picks[..], &[pick]].concat() };
                if is_random {
                    // Its result is known when it has happened.
                    if !self.overdue {
                        harmless.get_or_insert(reached.picks);
                    }
                    continue;
                }
                let found = self.end_stage(&reached, last, harmless);
                if found.is_some() {
                    return found;
                }
                if seen.insert(self.print(&reached.config)) {
                    waiting.push_back(reached);
                }
            }
        }
        None
    }

    /// Ends the stage `reached` with the delivery of `last`. Returns its steps if the configuration after it is
    /// bivalent. If nothing is decided in it, at least, it is kept in `harmless`.
    fn end_stage(&mut self, reached: &StageBeginning, last: Option<InFlightMessage>, harmless: &mut Plan) -> Plan {
        let StageBeginning { config, picks } = reached;
        let Some(message) = last else {
            // Nothing is in flight: the stage ends with any timeout that leaves the configuration bivalent.
            let is_bivalent = !picks.is_empty() && self.bivalent(config);
            if !is_bivalent && !picks.is_empty() {
                harmless.get_or_insert_with(|| picks.clone());
            }
            return is_bivalent.then(|| picks.clone());
        };
        if self.overdue && picks.iter().any(Option::is_none) {
            return None;
        }
        let to = self.cache.envelope(message.envelope).to;
        let StepOutcome { after, decided, is_random } =
            self.step(config, to, NodeEvent::Deliver(message.envelope), false);
        if decided.is_some() {
            return None;
        }
        let picks = [picks, &[message.id.map(Pick::Deliver)][..]].concat();
        if !is_random && self.bivalent(&after) {
            return Some(picks);
        }
        harmless.get_or_insert(picks);
        None
    }

    /// Returns every step but the delivery of `last`, the newest messages first.
    fn others(&self, config: &Configuration, last: Option<InFlightMessage>) -> Vec<(NodeEvent, NodeId)> {
        let mut others = Vec::new();
        for member in &config.members {
            let member = self.cache.member(*member);
            others.extend(member.timers.iter().map(|armed| (NodeEvent::Fire(armed.timer), member.node)));
        }
        let envelopes = config.in_flight.iter().rev().filter(|message| Some(**message) != last);
        others.extend(
            envelopes.map(|message| (NodeEvent::Deliver(message.envelope), self.cache.envelope(message.envelope).to)),
        );
        others
    }

    /// Takes a step from `config`.
    fn step(&mut self, config: &Configuration, node: NodeId, event: NodeEvent, last_answer: bool) -> StepOutcome {
        self.steps += 1;
        let mut after = config.clone();
        if let NodeEvent::Deliver(envelope) = event
            && let Some(at) = after.in_flight.iter().position(|message| message.envelope == envelope)
        {
            after.in_flight.remove(at);
        }
        let known = self.cache.find(config.members[node.index()], event);
        let transitions = self.cache.transitions(known);
        let chosen = if last_answer { transitions.last() } else { transitions.first() };
        let Some(transition) = chosen else { return StepOutcome { after, decided: None, is_random: false } };
        after.members[node.index()] = transition.member;
        after.in_flight.extend(transition.envelopes.iter().map(|&envelope| InFlightMessage { envelope, id: None }));
        let is_random = transitions.len() > 1;
        let history_events = self.cache.history_events(transition.history_events);
        let delivered = history_events.iter().find_map(|event| match event {
            HistoryEvent::Delivered { position, command, .. } if *position > self.frontier => {
                Some((*position, *command))
            }
            _ => None,
        });
        let state = self.cache.member(transition.member).state;
        let decided = delivered.map(|(position, command)| {
            let entry = state.and_then(|state| self.cache.handlers.log_entry(state, position));
            (if command.is_noop() { entry.map_or(0, |entry| entry.epoch) } else { 0 }, command)
        });
        StepOutcome { after, decided, is_random }
    }

    /// Returns whether two runs from `config` decide differently. The two majorities that did so last time are tried
    /// first.
    fn bivalent(&mut self, config: &Configuration) -> bool {
        let mut first: Option<(Majority, Decision)> = None;
        let n = config.members.len();
        let differing = self.differing.clone();
        for majority in differing.into_iter().chain(majorities(n)) {
            let Ok(decision) = self.run_majority(config, majority) else { continue };
            let (other, earlier) = *first.get_or_insert((majority, decision));
            if earlier != decision {
                self.differing = vec![other, majority];
                return true;
            }
        }
        false
    }

    /// Returns the decision of a majority if no other node takes a step.
    fn run_majority(&mut self, config: &Configuration, majority: Majority) -> Result<Decision, Undecided> {
        let mut config = config.clone();
        let (mut idle, mut steps) = (0, 0);
        while idle < MOST_MAJORITY_TIMEOUTS {
            if steps >= MOST_MAJORITY_STEPS {
                return Err(Undecided::CutShort);
            }
            for (node, event) in self.next_of(&config, majority, None, &mut idle) {
                steps += 1;
                let StepOutcome { after, decided, .. } = self.step(&config, node, event, majority.last);
                if let Some(decision) = decided {
                    return Ok(decision);
                }
                config = after;
            }
        }
        Err(Undecided::AtRest)
    }

    /// Returns the next steps of a majority that runs by itself: the delivery of a message within it, except `not`. If
    /// there is none, the timeouts of its leader, and the next time those of all its nodes. `idle` counts the times
    /// without a message.
    fn next_of(
        &self,
        config: &Configuration,
        majority: Majority,
        not: Option<InFlightMessage>,
        idle: &mut u32,
    ) -> Vec<(NodeId, NodeEvent)> {
        let within = |message: &&InFlightMessage| {
            let Envelope { from, to, .. } = *self.cache.envelope(message.envelope);
            majority.group.contains(from) && majority.group.contains(to) && Some(**message) != not
        };
        let mut envelopes = config.in_flight.iter().filter(within);
        let next = if majority.newest { envelopes.next_back() } else { envelopes.next() };
        if let Some(message) = next {
            return vec![(self.cache.envelope(message.envelope).to, NodeEvent::Deliver(message.envelope))];
        }
        *idle += 1;
        let fire = |node: NodeId| {
            let timers = self.cache.member(config.members[node.index()]).timers.iter();
            timers.map(move |armed| (node, NodeEvent::Fire(armed.timer))).collect::<Vec<_>>()
        };
        if *idle % 2 == 1 { fire(majority.leader) } else { majority.group.iter().flat_map(fire).collect() }
    }

    /// Returns the fingerprint of a configuration.
    fn print(&self, config: &Configuration) -> u64 {
        let members = config.members.iter().map(|member| self.cache.member_prints(*member)[0]);
        let envelopes = config.in_flight.iter().map(|message| self.cache.envelope_print(message.envelope, 0));
        members.chain(envelopes.map(fingerprint::scramble)).fold(0, u64::wrapping_add)
    }
}

/// The steps of a stage, if one was found.
type Plan = Option<Vec<Option<Pick>>>;

/// Returns a step as the world knows it; `None` for the delivery of a message that it has not sent yet.
fn pick_of(config: &Configuration, node: NodeId, event: NodeEvent) -> Option<Pick> {
    match event {
        NodeEvent::Fire(timer) => Some(Pick::Fire(node, timer)),
        NodeEvent::Deliver(envelope) => {
            config.in_flight.iter().find(|message| message.envelope == envelope)?.id.map(Pick::Deliver)
        }
        _ => None,
    }
}

/// Returns all majorities of a cluster of `n` nodes, with every leader and order of deliveries.
fn majorities(n: usize) -> impl Iterator<Item = Majority> {
    let all = NodeId::all(n).flat_map(move |leader| groups(leader, n).into_iter().map(move |group| (leader, group)));
    let orders = [(false, false), (true, true)].into_iter();
    orders.flat_map(move |(newest, last)| {
        all.clone().map(move |(leader, group)| Majority { leader, group, newest, last })
    })
}

/// Returns the smallest majorities of `n` nodes that include `leader`.
fn groups(leader: NodeId, n: usize) -> Vec<NodeSet> {
    let most = if n > MOST_NODES { 1 } else { usize::MAX };
    let sets = (0..1u32 << n).map(NodeSet).filter(move |set| set.len() == majority(n) && set.contains(leader));
    sets.take(most).collect()
}
