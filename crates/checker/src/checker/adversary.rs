//! The scheduler that Fischer, Lynch and Paterson proved to exist: it delivers every message, crashes no node, and
//! keeps the run undecided for as long as it can.
//!
//! It follows their Lemma 3, and divides a run into *stages*. A stage ends with the delivery of the oldest message, so
//! every message is delivered eventually. Before that, the adversary chooses other steps (deliveries, and timeouts,
//! which in the asynchronous model may come at any moment), so that the configuration after the stage is still
//! *bivalent*, meaning that two different decisions remain possible: "let D be the set of configurations reachable from
//! C by delivering e last; then D contains a bivalent configuration" (M. Fischer, N. Lynch, M. Paterson, *Impossibility
//! of Distributed Consensus with One Faulty Process*, JACM 1985).
//!
//! To show that a configuration is bivalent, the adversary runs each majority in isolation from the other nodes, until
//! two of them decide differently. If none do, it falls back on a stage in which nothing is decided. It cannot choose
//! the result of a coin flip, so it plans again after each one. This is why Ben-Or's protocol still terminates.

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

/// The maximum number of configurations in the breadth-first search for a stage.
const MAX_SEARCH_CONFIGURATIONS: usize = 120;
/// The maximum number of steps that this search takes before the delivery that ends the stage.
const MAX_SEARCH_DEPTH: usize = 6;
/// The maximum number of steps that a rival majority takes before the delivery that ends the stage.
const MAX_RIVAL_STEPS: usize = 24;
/// The maximum number of steps that an isolated majority gets to reach a decision.
const MAX_MAJORITY_STEPS: usize = 160;
/// How often a rival majority may run out of messages and fire its timers.
const MAX_RIVAL_TIMEOUTS: u32 = 4;
/// How often an isolated majority may run out of messages before it counts as stalled.
const MAX_MAJORITY_TIMEOUTS: u32 = 6;
/// The largest cluster in which every majority is tried.
const MAX_EXHAUSTIVE_NODES: usize = 7;
/// The age, in events, after which a message is overdue and the next plan must deliver it. At twice this age, the
/// message is delivered before all others.
const OVERDUE_EVENTS: u64 = 200;
/// The maximum number of steps that are simulated to plan one stage.
const MAX_PLANNED_STEPS: usize = 30_000;
/// The cache is discarded once one of its tables has more entries than this.
const MAX_CACHE_ENTRIES: usize = 100_000;

/// A decision, as `(epoch, command)`. The epoch is 0 except for no-ops: those of two leaders are different decisions.
pub type Decision = (u64, Command);

/// A fair scheduler that delays the next decision for as long as it can.
pub struct FlpAdversary {
    scenario: Scenario,
    /// Cached handler results. The checkpoints of a run share the cache, so its contents may affect only the speed of
    /// planning, and never the plan.
    cache: RefCell<Option<TransitionCache>>,
}

/// A message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct InFlightMessage {
    envelope: u32,
    /// Its id in the world, or `None` if it is self-addressed or the world has not sent it yet.
    id: Option<u32>,
}

/// The nodes and the messages in flight, as ids in the [`TransitionCache`].
#[derive(Clone, Debug)]
struct Configuration {
    members: Vec<u32>,
    /// The oldest message first.
    in_flight: Vec<InFlightMessage>,
}

/// The result of a simulated step.
struct StepOutcome {
    after: Configuration,
    decided: Option<Decision>,
    /// Whether a random choice gives the step several possible results.
    is_random: bool,
}

/// The first steps of a stage, and the configuration after them.
struct StagePrefix {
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
        if cache.as_ref().is_none_or(|cache| cache.sizes().iter().any(|size| *size > MAX_CACHE_ENTRIES)) {
            *cache = self.fresh_cache();
        }
        let oldest_first = || {
            let delivery = oldest_message(world).map(|(_, id)| Pick::Deliver(id));
            Vec::from_iter(delivery.or_else(|| first_timer(world)))
        };
        let Some(cache) = cache.as_mut() else { return oldest_first() };
        let Some(config) = configuration_of(cache, world) else { return oldest_first() };
        // Messages that will be lost come first.
        if let Some(id) = oldest_undeliverable(world) {
            return vec![Pick::Deliver(id)];
        }
        let age = oldest_message(world).map_or(0, |(sent, _)| u64::from(world.events().saturating_sub(sent)));
        if age > 2 * OVERDUE_EVENTS {
            return oldest_first();
        }
        let overdue = age > OVERDUE_EVENTS;
        let mut planner = Planner { cache, witnesses: Vec::new(), steps: 0, frontier: world.frontier(), overdue };
        planner.plan_stage(&config).unwrap_or_else(oldest_first)
    }
}

/// Returns the message that has waited longest for a node that is not paused: the event that sent it, and its id.
fn oldest_message(world: &World) -> Option<(u32, u32)> {
    let messages = world.in_flight().filter(|(_, flight)| flight.from != flight.to && !world.paused(flight.to));
    messages.map(|(_, flight)| (flight.sent, flight.id)).min_by_key(|(_, id)| *id)
}

/// Returns the oldest message that will be lost when it is delivered.
fn oldest_undeliverable(world: &World) -> Option<u32> {
    let is_lost = |to, from| !world.up().contains(to) || world.network().blocked(from, to);
    let messages = world.in_flight().filter(|(_, flight)| is_lost(flight.to, flight.from));
    messages.map(|(_, flight)| flight.id).min()
}

fn first_timer(world: &World) -> Option<Pick> {
    let running = world.up().iter().filter(|node| !world.paused(*node));
    running.filter_map(|node| world.timers(node).next().map(|(timer, ..)| Pick::Fire(node, timer))).next()
}

/// Returns the present configuration of `world`. Effects that wait for a disk write count as done.
fn configuration_of(cache: &mut TransitionCache, world: &World) -> Option<Configuration> {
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

/// A majority that runs in isolation, and how its steps are scheduled.
#[derive(Clone, Copy)]
struct Majority {
    /// The node whose timers fire first.
    leader: NodeId,
    group: NodeSet,
    /// Whether it delivers the newest message first.
    newest_first: bool,
    /// Whether random choices take their last alternative instead of the first.
    last_answer: bool,
}

/// Why an isolated majority has not decided.
#[derive(Clone, Copy, PartialEq)]
enum Undecided {
    /// It keeps running out of messages, although its timers fire.
    Stalled,
    /// It has taken [`MAX_MAJORITY_STEPS`] steps.
    StepLimit,
}

/// Plans one stage by simulating steps.
struct Planner<'a> {
    cache: &'a mut TransitionCache,
    /// The two majorities that decided differently in the last bivalent configuration.
    witnesses: Vec<Majority>,
    /// The number of steps simulated so far.
    steps: usize,
    /// The highest log index that is already decided.
    frontier: u64,
    /// Whether this plan must deliver the oldest message, without replanning first.
    overdue: bool,
}

impl Planner<'_> {
    /// Plans a stage that delivers the oldest message and leaves the run undecided. Returns as many of its steps as can
    /// be scheduled now.
    fn plan_stage(&mut self, start: &Configuration) -> Option<Vec<Pick>> {
        let oldest = start.in_flight.first().copied();
        let mut fallback = None;
        let empty_prefix = StagePrefix { config: start.clone(), picks: Vec::new() };
        let found = self.end_stage(&empty_prefix, oldest, &mut fallback);
        let found = found.or_else(|| self.search_rival_majorities(start, oldest, &mut fallback));
        let found = found.or_else(|| self.search_breadth_first(empty_prefix, oldest, &mut fallback));
        let picks = found.or(fallback)?;
        // A message has no id until it is sent. The rest of the stage is planned again at that point.
        Some(picks.into_iter().map_while(|pick| pick).collect())
    }

    /// Tries each majority as a rival to the `oldest` message: runs it in isolation until the message can be delivered
    /// and leave the configuration bivalent.
    fn search_rival_majorities(
        &mut self,
        start: &Configuration,
        oldest: Option<InFlightMessage>,
        fallback: &mut Plan,
    ) -> Plan {
        for majority in majorities(start.members.len()) {
            let mut prefix = StagePrefix { config: start.clone(), picks: Vec::new() };
            let mut timeout_rounds = 0;
            let mut events = VecDeque::new();
            while prefix.picks.len() < MAX_RIVAL_STEPS
                && timeout_rounds < MAX_RIVAL_TIMEOUTS
                && self.steps < MAX_PLANNED_STEPS
            {
                if events.is_empty() {
                    events.extend(self.next_majority_steps(&prefix.config, majority, oldest, &mut timeout_rounds));
                }
                let Some((node, event)) = events.pop_front() else { continue };
                let pick = pick_of(&prefix.config, node, event);
                let StepOutcome { after, decided, is_random } = self.step(&prefix.config, node, event, false);
                if decided.is_some() || is_random {
                    break;
                }
                prefix.config = after;
                prefix.picks.push(pick);
                let found = self.end_stage(&prefix, oldest, fallback);
                if found.is_some() {
                    return found;
                }
            }
        }
        None
    }

    /// Searches all short sequences of steps for a stage that ends in a bivalent configuration.
    fn search_breadth_first(
        &mut self,
        empty_prefix: StagePrefix,
        oldest: Option<InFlightMessage>,
        fallback: &mut Plan,
    ) -> Plan {
        let mut seen = IndexSet::from([self.fingerprint(&empty_prefix.config)]);
        let mut waiting = VecDeque::from([empty_prefix]);
        let mut explored = 0;
        while let Some(StagePrefix { config, picks }) = waiting.pop_front() {
            if explored >= MAX_SEARCH_CONFIGURATIONS
                || picks.len() >= MAX_SEARCH_DEPTH
                || self.steps >= MAX_PLANNED_STEPS
            {
                break;
            }
            for (event, node) in self.other_steps(&config, oldest) {
                explored += 1;
                let pick = pick_of(&config, node, event);
                let StepOutcome { after, decided, is_random } = self.step(&config, node, event, false);
                if decided.is_some() {
                    continue;
                }
                let prefix = StagePrefix { config: after, picks: [&picks[..], &[pick]].concat() };
                if is_random {
                    // The result cannot be predicted, so a plan must end with this step.
                    if !self.overdue {
                        fallback.get_or_insert(prefix.picks);
                    }
                    continue;
                }
                let found = self.end_stage(&prefix, oldest, fallback);
                if found.is_some() {
                    return found;
                }
                if seen.insert(self.fingerprint(&prefix.config)) {
                    waiting.push_back(prefix);
                }
            }
        }
        None
    }

    /// Completes `prefix` with the delivery of `oldest`, and returns the steps if the result is bivalent. If it is
    /// merely undecided, stores the steps in `fallback`, unless that already holds a plan.
    fn end_stage(&mut self, prefix: &StagePrefix, oldest: Option<InFlightMessage>, fallback: &mut Plan) -> Plan {
        let StagePrefix { config, picks } = prefix;
        let Some(message) = oldest else {
            // Nothing is in flight: the stage ends with any timeout that leaves the configuration bivalent.
            if picks.is_empty() {
                return None;
            }
            if self.is_bivalent(config) {
                return Some(picks.clone());
            }
            fallback.get_or_insert_with(|| picks.clone());
            return None;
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
        if !is_random && self.is_bivalent(&after) {
            return Some(picks);
        }
        fallback.get_or_insert(picks);
        None
    }

    /// Returns every step but the delivery of `oldest`: timeouts first, then deliveries from the newest message back.
    fn other_steps(&self, config: &Configuration, oldest: Option<InFlightMessage>) -> Vec<(NodeEvent, NodeId)> {
        let mut others = Vec::new();
        for member in &config.members {
            let member = self.cache.member(*member);
            others.extend(member.timers.iter().map(|armed| (NodeEvent::Fire(armed.timer), member.node)));
        }
        let envelopes = config.in_flight.iter().rev().filter(|message| Some(**message) != oldest);
        others.extend(
            envelopes.map(|message| (NodeEvent::Deliver(message.envelope), self.cache.envelope(message.envelope).to)),
        );
        others
    }

    /// Simulates one step from `config`. Of several possible results, takes the last if `last_answer` is set, and
    /// otherwise the first.
    fn step(&mut self, config: &Configuration, node: NodeId, event: NodeEvent, last_answer: bool) -> StepOutcome {
        self.steps += 1;
        let mut after = config.clone();
        if let NodeEvent::Deliver(envelope) = event
            && let Some(index) = after.in_flight.iter().position(|message| message.envelope == envelope)
        {
            after.in_flight.remove(index);
        }
        let transitions_id = self.cache.find(config.members[node.index()], event);
        let transitions = self.cache.transitions(transitions_id);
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
            let epoch = if command.is_noop() { entry.map_or(0, |entry| entry.epoch) } else { 0 };
            (epoch, command)
        });
        StepOutcome { after, decided, is_random }
    }

    /// Returns whether two runs from `config` decide differently. The two majorities that did so last time are tried
    /// first.
    fn is_bivalent(&mut self, config: &Configuration) -> bool {
        let mut first: Option<(Majority, Decision)> = None;
        let node_count = config.members.len();
        let witnesses = self.witnesses.clone();
        for majority in witnesses.into_iter().chain(majorities(node_count)) {
            let Ok(decision) = self.run_majority(config, majority) else { continue };
            let (first_majority, first_decision) = *first.get_or_insert((majority, decision));
            if first_decision != decision {
                self.witnesses = vec![first_majority, majority];
                return true;
            }
        }
        false
    }

    /// Returns the decision of a majority if no other node takes a step.
    fn run_majority(&mut self, config: &Configuration, majority: Majority) -> Result<Decision, Undecided> {
        let mut config = config.clone();
        let mut timeout_rounds = 0;
        let mut steps = 0;
        while timeout_rounds < MAX_MAJORITY_TIMEOUTS {
            if steps >= MAX_MAJORITY_STEPS {
                return Err(Undecided::StepLimit);
            }
            for (node, event) in self.next_majority_steps(&config, majority, None, &mut timeout_rounds) {
                steps += 1;
                let StepOutcome { after, decided, .. } = self.step(&config, node, event, majority.last_answer);
                if let Some(decision) = decided {
                    return Ok(decision);
                }
                config = after;
            }
        }
        Err(Undecided::Stalled)
    }

    /// Returns the next steps of an isolated majority: the delivery of one message between its nodes, other than
    /// `withheld`. If there is no such message, increments `timeout_rounds` and returns timeouts instead, alternating
    /// between those of the leader and those of all its nodes.
    fn next_majority_steps(
        &self,
        config: &Configuration,
        majority: Majority,
        withheld: Option<InFlightMessage>,
        timeout_rounds: &mut u32,
    ) -> Vec<(NodeId, NodeEvent)> {
        let is_deliverable = |message: &&InFlightMessage| {
            let Envelope { from, to, .. } = *self.cache.envelope(message.envelope);
            majority.group.contains(from) && majority.group.contains(to) && Some(**message) != withheld
        };
        let mut envelopes = config.in_flight.iter().filter(is_deliverable);
        let next = if majority.newest_first { envelopes.next_back() } else { envelopes.next() };
        if let Some(message) = next {
            return vec![(self.cache.envelope(message.envelope).to, NodeEvent::Deliver(message.envelope))];
        }
        *timeout_rounds += 1;
        let fire = |node: NodeId| {
            let timers = self.cache.member(config.members[node.index()]).timers.iter();
            timers.map(move |armed| (node, NodeEvent::Fire(armed.timer))).collect::<Vec<_>>()
        };
        if *timeout_rounds % 2 == 1 { fire(majority.leader) } else { majority.group.iter().flat_map(fire).collect() }
    }

    /// Returns the fingerprint of a configuration.
    fn fingerprint(&self, config: &Configuration) -> u64 {
        let members = config.members.iter().map(|member| self.cache.member_prints(*member)[0]);
        let envelopes = config.in_flight.iter().map(|message| self.cache.envelope_print(message.envelope, 0));
        members.chain(envelopes.map(fingerprint::scramble)).fold(0, u64::wrapping_add)
    }
}

/// The steps of a stage, if one was found.
type Plan = Option<Vec<Option<Pick>>>;

/// Converts an event to a scheduler's pick. Returns `None` for a message that the world has not sent yet.
fn pick_of(config: &Configuration, node: NodeId, event: NodeEvent) -> Option<Pick> {
    match event {
        NodeEvent::Fire(timer) => Some(Pick::Fire(node, timer)),
        NodeEvent::Deliver(envelope) => {
            config.in_flight.iter().find(|message| message.envelope == envelope)?.id.map(Pick::Deliver)
        }
        _ => None,
    }
}

/// Returns the majorities to try, with every leader and with both schedules.
fn majorities(node_count: usize) -> impl Iterator<Item = Majority> {
    let led_groups = NodeId::all(node_count)
        .flat_map(move |leader| groups(leader, node_count).into_iter().map(move |group| (leader, group)));
    let schedules = [(false, false), (true, true)].into_iter();
    schedules.flat_map(move |(newest_first, last_answer)| {
        led_groups.clone().map(move |(leader, group)| Majority { leader, group, newest_first, last_answer })
    })
}

/// Returns the smallest majorities that include `leader`; only the first above [`MAX_EXHAUSTIVE_NODES`] nodes.
fn groups(leader: NodeId, node_count: usize) -> Vec<NodeSet> {
    let limit = if node_count > MAX_EXHAUSTIVE_NODES { 1 } else { usize::MAX };
    let sets = (0..1u32 << node_count)
        .map(NodeSet)
        .filter(move |set| set.len() == majority(node_count) && set.contains(leader));
    sets.take(limit).collect()
}
