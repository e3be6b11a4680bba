//! Builds a [`ClusterModel`] and its initial state, from the start of a scenario or from the current state of a
//! simulated run. In the second case, the run's nodes, messages and history are converted to the model's
//! representation.
//!
//! A *member* is a node's state, disk and timers. *Marks* are a bit mask of violated properties.

use super::bounds::{Channels, ClusterBounds, EnabledReductions};
use super::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use super::cluster_model::ClusterModel;
use super::error::ModelError;
use super::history_events::HistoryEvent;
use super::history_variables::HistoryVariables;
use super::node_step::{ArmedTimer, Member};
use super::pending::{PendingMessage, pending};
use super::state::{self, State};
use super::transition_cache::{Envelope, NodeEvent, TransitionCache};
use consensus_protocols::erased::handlers::ErasedProtocol;
use consensus_protocols::protocol::*;
use consensus_simulation::properties::NameSet;
use consensus_simulation::properties::history::Entry;
use consensus_simulation::properties::rules::leader_completeness;
use consensus_simulation::properties::{HistorySnapshot, Name};
use consensus_simulation::scenario::{FOLLOWER, LEADER, Model, Scenario, StateMachine, Verb};
use consensus_simulation::simulation::{Delivery, EventKind, FIRST_ONE_SHOT, Values, World};
use smallvec::SmallVec;

/// What to search for, and how far.
#[derive(Clone, Debug, Default)]
pub struct Question {
    /// The bounds on what happens to the cluster.
    pub bounds: ClusterBounds,
    /// The state-space reductions to use.
    pub reductions: EnabledReductions,
    /// The properties to check. If empty, all that the protocol guarantees.
    pub only: Vec<Name>,
}

/// Where a search starts.
#[derive(Clone, Copy)]
pub enum Origin<'a> {
    /// The start of a scenario.
    Start(&'a Scenario),
    /// The present state of a run.
    Run(&'a World),
}

impl<'a> Origin<'a> {
    /// Returns the scenario that defines the cluster.
    pub fn scenario(self) -> &'a Scenario {
        match self {
            Origin::Start(scenario) => scenario,
            Origin::Run(world) => world.scenario(),
        }
    }

    /// Returns the values that clients may request, by command index.
    pub fn proposals(self) -> impl Iterator<Item = &'a str> {
        self.requests().map(|(_, value)| value)
    }

    /// Returns the requests in the rest of the script, each with the node that it names.
    fn requests(self) -> impl Iterator<Item = (NodeId, &'a str)> {
        let next_step = if let Origin::Run(world) = self { world.next_step() } else { 0 };
        self.scenario().script.iter().skip(next_step).filter_map(|step| match &step.verb {
            Verb::Propose { node, value } | Verb::ProposeOnce { node, value } => Some((*node, value.as_str())),
            _ => None,
        })
    }

    /// Returns the table of all past and possible request values, with the ids that the model uses.
    pub fn values(self) -> Values {
        let mut values = if let Origin::Run(world) = self { world.values().clone() } else { Values::default() };
        let Scenario { clients, nodes, .. } = self.scenario();
        let kind = clients.map_or(StateMachine::Log, |clients| clients.state_machine);
        for text in self.proposals() {
            values.parse(text, kind, usize::from(*nodes));
        }
        values
    }
}

impl ClusterModel {
    /// Creates the model of all runs from `origin`.
    pub fn try_of(origin: Origin<'_>, question: &Question) -> Result<ClusterModel, ModelError> {
        match origin {
            Origin::Start(scenario) => ClusterModel::try_of_scenario(scenario, question),
            Origin::Run(world) => ClusterModel::try_of_world(world, question),
        }
    }

    /// Creates the model of all runs from the start of `scenario`, whose `propose` steps give the values that clients
    /// may request.
    pub fn try_of_scenario(scenario: &Scenario, question: &Question) -> Result<ClusterModel, ModelError> {
        let mut cache = prepare(scenario, question, None)?;
        let node_count = usize::from(scenario.nodes);
        let disk = cache.handlers.empty_disk();
        let history = HistoryVariables::new(&cache.checked);
        let history = cache.put_history(history);
        let members = NodeId::all(node_count).map(|node| cache.put_member(Member::down(node, disk))).collect();
        let mut start = State::new(members, history);
        let marks = start_nodes(&mut cache, &mut start, 0);
        set_epoch_limit(&mut cache, &start, question.bounds.epochs);
        Ok(ClusterModel::new(cache, vec![start]).with_start_marks(marks))
    }

    /// Creates the model of everything that may happen from the present state of a run on. Pending writes count as
    /// done, partitions as healed and paused nodes as slow. The rest of the script says what clients may ask for.
    pub fn try_of_world(world: &World, question: &Question) -> Result<ClusterModel, ModelError> {
        let scenario = world.scenario();
        let mut cache = prepare(scenario, question, Some(world))?;
        // In a simulated run, clients retry on their own timeouts, so the search adds no retries.
        cache.bounds.retries = 0;
        cache.sends_shortcuts |= !world.trace().messages.is_empty();
        let node_count = usize::from(scenario.nodes);
        let (envelopes, timers) = pending(world);
        // The order in which timers must fire is not known any more, so they may fire in any order.
        let range = (0, if cache.reductions.timer_order { u64::MAX } else { 0 });
        let slots: Vec<u32> = envelopes.iter().map(|sent| sent.slot).collect();
        let normal = cache.reductions.normal;
        let adopted = cache.handlers.adopt(world.cluster(), &slots, normal).ok_or(ModelError::ProtocolMismatch)?;
        let fired = if cache.lockstep { rounds_begun(world) } else { vec![0; node_count] };
        let mut members = SmallVec::new();
        for (((node, armed), (state, disk)), fired) in NodeId::all(node_count).zip(timers).zip(adopted.nodes).zip(fired)
        {
            let timers = (0..=u8::MAX).filter(|timer| armed.contains(timer));
            let timers = timers.map(|timer| ArmedTimer { timer, range }).collect();
            let mut member = Member { node, state, disk, timers, fired };
            cache.disarm(&mut member);
            members.push(cache.put_member(member));
        }
        let history = history_of_run(&cache, world, &members);
        let history = cache.put_history(history);
        let mut start = State::new(members, history);
        // `aux` is 0 for a node's first start, and 1 for a restart.
        let started =
            world.trace().events.iter().filter(|event| event.kind == EventKind::Start && event.aux == 0).count();
        let mut marks = start_nodes(&mut cache, &mut start, started);
        for (PendingMessage { from, to, .. }, message) in envelopes.into_iter().zip(adopted.messages) {
            marks |= add_pending_message(&mut cache, &mut start, Envelope { from, to, message });
        }
        if cache.drops_obsolete() {
            let live =
                |envelope: &u32| !cache.is_obsolete(start.members[cache.envelope(*envelope).to.index()], *envelope);
            start.in_flight = start.in_flight.iter().copied().filter(live).collect();
        }
        set_epoch_limit(&mut cache, &start, question.bounds.epochs);
        Ok(ClusterModel::new(cache, vec![start]).with_start_marks(marks))
    }
}

/// Starts all nodes from `first_node` on. Returns the marks of these steps.
fn start_nodes(cache: &mut TransitionCache, start: &mut State, first_node: usize) -> u64 {
    let mut marks = 0;
    for node in first_node..cache.checked.nodes {
        marks |= apply_initial_step(cache, start, node, NodeEvent::Restart);
    }
    marks
}

/// Adds a run's message to the initial state. With the `own_messages` reduction, a self-addressed message is delivered
/// at once, unless that has several possible results. Returns the marks of the delivery, or 0.
fn add_pending_message(cache: &mut TransitionCache, start: &mut State, envelope: Envelope) -> u64 {
    let id = cache.put_envelope(envelope);
    if envelope.from == envelope.to && cache.reductions.own_messages {
        let node = envelope.to.index();
        let event = NodeEvent::Deliver(id);
        let transitions = cache.find(start.members[node], event);
        cache.handled_own_message = true;
        if cache.transitions(transitions).len() <= 1 {
            return apply_initial_step(cache, start, node, event);
        }
        cache.begins_with_own_message = true;
    }
    send(cache, start, &[id]);
    0
}

/// Returns by how many synchronous rounds each node is ahead of the slowest running node. All nodes begin a round
/// before any of its messages arrives.
fn rounds_begun(world: &World) -> Vec<u32> {
    let mut fired = vec![0u32; usize::from(world.scenario().nodes)];
    for event in world.trace().events.iter().filter(|event| event.kind == EventKind::Fire) {
        fired[event.node.index()] += 1;
    }
    let min_fired = world.up().iter().map(|node| fired[node.index()]).min().unwrap_or(0);
    fired.into_iter().map(|fired| fired.saturating_sub(min_fired)).collect()
}

/// A history event, as `(index of the simulator's event, node, event)`. The index serves as the sort key.
type IndexedEvent = (u32, NodeId, HistoryEvent);

/// Returns the broadcast requests of a run so far.
fn broadcast_requests(checked: &CheckedProperties, world: &World) -> Vec<IndexedEvent> {
    let mut requests = Vec::new();
    let mut unmatched = checked.done.clone();
    for (number, event) in (0..).zip(world.trace().events.iter()).filter(|(_, event)| event.kind == EventKind::Ask) {
        // A client requests its broadcasts in order, and each only once.
        if let Some(index) = unmatched.iter().position(|command| command.client.0 == event.data) {
            requests.push((number, event.node, HistoryEvent::Requested { command: unmatched.remove(index) }));
        }
    }
    requests
}

/// Returns the proposals, acceptances and promises of a run so far. They sort as if they came at its start.
fn ballot_events(checked: &CheckedProperties, snapshot: &HistorySnapshot) -> Vec<IndexedEvent> {
    let mut events = Vec::new();
    for &(position, ballot, node, command) in &snapshot.proposed {
        events.push((0, node, HistoryEvent::Proposes { position, ballot, command }));
    }
    for &(position, ballot, node, command) in &snapshot.accepted {
        events.push((0, node, HistoryEvent::Accepts { position, ballot, command }));
    }
    for (node, &ballot) in NodeId::all(checked.nodes).zip(&snapshot.promised) {
        events.push((0, node, HistoryEvent::Promises { ballot }));
    }
    events
}

/// Reconstructs the history variables, which the safety properties read, from a run.
fn history_of_run(cache: &TransitionCache, world: &World, members: &[u32]) -> HistoryVariables {
    let checked = &cache.checked;
    let mut history = HistoryVariables::new(checked);
    let mut history_events: Vec<IndexedEvent> = Vec::new();
    // Requests are added first, so that the stable sort keeps them before the deliveries of the same event.
    if checked.problem == Problem::Broadcast {
        history_events.extend(broadcast_requests(checked, world));
    }
    for node in NodeId::all(checked.nodes) {
        let delivered = world.application(node).delivered.iter();
        history_events.extend(delivered.map(|delivery| {
            let &Delivery { event, position, command, .. } = delivery;
            (event, node, HistoryEvent::Delivered { position, command, deduplicated: true })
        }));
    }
    let snapshot = world.monitor().snapshot();
    history_events.extend(ballot_events(checked, &snapshot));
    // Effects that wait for a disk write count as done, and sort last.
    let mut pending_leaders = Vec::new();
    for (node, effect) in
        NodeId::all(checked.nodes).flat_map(|node| world.outbox(node).map(move |effect| (node, effect)))
    {
        let delivered = |position, command, deduplicated| HistoryEvent::Delivered { position, command, deduplicated };
        let event = match *effect {
            Effect::Deliver { position, command } => delivered(position, command, true),
            Effect::DeliverUnchecked { position, command } => delivered(position, command, false),
            Effect::InstallSnapshot(snapshot) => HistoryEvent::Installed { position: snapshot.position },
            Effect::Observe(Fact::Leads { epoch }) => {
                if !cache.handlers.lies(node) {
                    pending_leaders.push((node, epoch));
                }
                continue;
            }
            Effect::Observe(Fact::Proposes { position, ballot, command }) => {
                HistoryEvent::Proposes { position, ballot, command }
            }
            Effect::Observe(Fact::Accepts { position, ballot, command }) => {
                HistoryEvent::Accepts { position, ballot, command }
            }
            Effect::Observe(Fact::Epoch { epoch }) => HistoryEvent::Promises { ballot: epoch },
            _ => continue,
        };
        history_events.push((u32::MAX, node, event));
    }
    history_events.sort_by_key(|(number, ..)| *number);
    for (_, node, event) in history_events.iter().filter(|(.., event)| cache.records(event)) {
        history.record(checked, *node, event);
    }
    let primaries = snapshot.primaries.clone();
    record_leaders_and_commits(cache, members, snapshot, pending_leaders, &mut history);
    history.set_primaries(checked, primaries);
    history
}

/// Records the leaders with their logs, and the committed entries. `pending_leaders` holds the `(node, epoch)` of
/// elections that still wait for a disk write.
fn record_leaders_and_commits(
    cache: &TransitionCache,
    members: &[u32],
    snapshot: HistorySnapshot,
    pending_leaders: Vec<(NodeId, u64)>,
    history: &mut HistoryVariables,
) {
    let checked = &cache.checked;
    let needs_leader_logs = checked.judges_any(leader_completeness::NAMES);
    let log = |state: u32, last: u64| -> Vec<Entry> {
        (1..=last)
            .map_while(|index| cache.handlers.log_entry(state, index))
            .map(|row| (row.epoch, row.command))
            .collect()
    };
    let state = |node: NodeId| cache.member(members[node.index()]).state;
    // If compaction has left a leader's log unknown, the committed log is used instead.
    let committed: Vec<Entry> = snapshot.committed.iter().map(|(entry, _)| *entry).collect();
    let needs_commits =
        needs_leader_logs || checked.judges_any(PRIMARY_ORDER) || checked.judges(Name::PrefixConsistency);
    history.set_committed(checked, if needs_commits { snapshot.committed } else { Vec::new() });
    let past =
        snapshot.leaders.into_iter().map(|(epoch, node, log)| (node, epoch, log.unwrap_or_else(|| committed.clone())));
    let pending = pending_leaders.into_iter().map(|(node, epoch)| {
        let mut log = state(node).map_or_else(Vec::new, |state| log(state, cache.handlers.summary(state).last));
        log.retain(|(entry_epoch, _)| *entry_epoch <= epoch);
        (node, epoch, log)
    });
    for (node, epoch, log) in past.chain(pending) {
        let log = if needs_leader_logs { log } else { Vec::new() };
        history.record(checked, node, &HistoryEvent::Leads { epoch, log });
    }
    if !needs_commits {
        return;
    }
    for (node, state) in NodeId::all(checked.nodes).filter_map(|node| Some((node, state(node)?))) {
        let summary = cache.handlers.summary(state);
        let commit = HistoryEvent::Commits { epoch: summary.epoch, log: log(state, summary.committed) };
        history.record(checked, node, &commit);
    }
}

/// Creates the transition cache for `scenario`. If the search begins in a run, `world` has the commands that clients
/// have asked for already; the rest of the script follows them.
pub(crate) fn prepare(
    scenario: &Scenario,
    question: &Question,
    world: Option<&World>,
) -> Result<TransitionCache, ModelError> {
    let info = scenario.protocol;
    let node_count = usize::from(scenario.nodes);
    if world.is_some_and(|world| world.lying() != world.liars().nodes) {
        return Err(ModelError::ByzantineFaultsPending);
    }
    let handlers = info.try_handlers(&scenario.setup())?;
    let mut values = world.map_or_else(Values::default, |world| world.values().clone());
    let kind = scenario.clients.map_or(StateMachine::Log, |clients| clients.state_machine);
    let operations = world.iter().flat_map(|world| world.clients().history().iter());
    let done: Vec<Command> = operations.map(|operation| operation.command).collect();
    let is_one_shot = |command: &&Command| command.client.0 >= FIRST_ONE_SHOT;
    let first_client = FIRST_ONE_SHOT + done.iter().filter(is_one_shot).count() as u32;
    let proposed = world.map_or(Origin::Start(scenario), Origin::Run).requests();
    let mut commands = Vec::new();
    let mut targets = Vec::new();
    for (number, (node, text)) in (0..).zip(proposed.take(usize::from(question.bounds.commands.min(MAX_COMMANDS)))) {
        let client = ClientId(first_client + number);
        commands.push(Command { client, serial: 1, value: values.parse(text, kind, node_count) });
        if [LEADER, FOLLOWER].contains(&node) {
            return Err(ModelError::ProposalToRole);
        }
        let has_fixed_target = info.problem != Problem::Replication || question.bounds.clients_stay;
        targets.push(has_fixed_target.then_some(node));
    }
    let judged = properties_to_check(scenario, &question.only, &*handlers)?;
    let mut reductions = question.reductions;
    reductions.timer_order &= scenario.network.model != Model::Asynchronous;
    let chosen = reductions.learners && handlers.learning_is_passive();
    let checked =
        CheckedProperties { nodes: node_count, problem: info.problem, commands, at: targets, done, judged, chosen };
    let lockstep = scenario.network.model == Model::Synchronous;
    // A synchronous node's round is its number of timeouts, so all timeouts must be counted.
    let bounds = if lockstep { question.bounds.clone().counted() } else { question.bounds.clone() };
    let mut cache = TransitionCache::new(handlers, checked, bounds, reductions, world.is_none());
    if lockstep {
        cache.lockstep = true;
        cache.channels = Channels::Bag;
    }
    Ok(cache)
}

/// Returns the guarantees to check: those in `only`, or all if it is empty. Fails if there is nothing to check, or if a
/// property in `only` cannot be checked with Byzantine nodes.
pub(crate) fn properties_to_check(
    scenario: &Scenario,
    only: &[Name],
    handlers: &dyn ErasedProtocol,
) -> Result<Vec<Name>, ModelError> {
    let info = scenario.protocol;
    let watched =
        if scenario.setup().has_liars() { NameSet::watched_with_byzantine_nodes(info) } else { NameSet::watched(info) };
    if let Some(name) = only.iter().find(|name| judges(info, **name) && !watched.has(**name)) {
        return Err(ModelError::NeedsHonestNodes { property: *name });
    }
    let wanted = |name: &Name| watched.has(*name) && judges(info, *name) && (only.is_empty() || only.contains(name));
    let judged: Vec<Name> = Name::ALL.iter().copied().filter(wanted).collect();
    if judged.is_empty() && !handlers.can_fail() {
        return Err(ModelError::NothingToCheck { protocol: info.title });
    }
    Ok(judged)
}

/// Returns whether the protocol guarantees the property `name` and a search can check it.
pub fn judges(info: &ProtocolInfo, name: Name) -> bool {
    info.promises.contains(&name.text()) && !name.liveness(info.problem) && name != Name::Linearizability
}

/// The maximum number of commands that clients may request in a search. Each takes one bit of every state.
pub const MAX_COMMANDS: u8 = 16;

/// Applies `event` at `node` to the initial state, taking the first of its possible results. Returns the step's marks.
fn apply_initial_step(cache: &mut TransitionCache, start: &mut State, node: usize, event: NodeEvent) -> u64 {
    let transitions = cache.find(start.members[node], event);
    let Some(transition) = cache.transitions(transitions).first().cloned() else { return 0 };
    start.members[node] = transition.member;
    cache.record(start.history, transition.history_events);
    let (history, marks) = cache.recorded(start.history, transition.history_events).unwrap_or((start.history, 0));
    start.history = history;
    send(cache, start, &transition.envelopes);
    marks
}

fn send(cache: &TransitionCache, start: &mut State, envelopes: &[u32]) {
    for envelope in envelopes.iter() {
        if cache.channels != Channels::Set || !start.in_flight.contains(envelope) {
            state::send(cache, &mut start.in_flight, *envelope);
        }
    }
}

/// Sets the highest epoch of the search, counted from the highest one at its start.
fn set_epoch_limit(cache: &mut TransitionCache, start: &State, epochs: Option<u64>) {
    let states = start.members.iter().filter_map(|member| cache.member(*member).state);
    let highest = states.map(|state| cache.handlers.summary(state).epoch).max().unwrap_or(0);
    cache.last_epoch = epochs.map_or(u64::MAX, |epochs| highest.saturating_add(epochs));
}
