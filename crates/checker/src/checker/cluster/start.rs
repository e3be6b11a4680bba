//! The initial state of a search: the start of a scenario, or the present state of a run.

use super::bounds::{Channels, ClusterBounds, EnabledReductions};
use super::checked_properties::{CheckedProperties, PRIMARY_ORDER};
use super::cluster_model::ClusterModel;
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
    /// The reductions.
    pub reductions: EnabledReductions,
    /// The properties to judge. If there are none: all that the protocol promises.
    pub only: Vec<Name>,
}

/// The origin of a search.
#[derive(Clone, Copy)]
pub enum Origin<'a> {
    /// The start of a scenario.
    Start(&'a Scenario),
    /// The present state of a run.
    Run(&'a World),
}

impl<'a> Origin<'a> {
    /// Returns the scenario.
    pub fn scenario(self) -> &'a Scenario {
        match self {
            Origin::Start(scenario) => scenario,
            Origin::Run(world) => world.scenario(),
        }
    }

    /// Returns the values that clients may ask for, in the order of the commands' numbers.
    pub fn proposals(self) -> impl Iterator<Item = &'a str> {
        self.requests().map(|(_, value)| value)
    }

    /// Returns the requests in the rest of the script, each with the node that it names.
    fn requests(self) -> impl Iterator<Item = (NodeId, &'a str)> {
        let done = if let Origin::Run(world) = self { world.next_step() } else { 0 };
        self.scenario().script.iter().skip(done).filter_map(|step| match &step.verb {
            Verb::Propose { node, value } | Verb::ProposeOnce { node, value } => Some((*node, value.as_str())),
            _ => None,
        })
    }

    /// Returns the values that clients have asked for or may ask for, with the numbers that a model gives them.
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
    /// Creates the model of everything that may happen from `origin` on. An error is one sentence.
    pub fn of(origin: Origin<'_>, question: &Question) -> Result<ClusterModel, String> {
        match origin {
            Origin::Start(scenario) => ClusterModel::of_scenario(scenario, question),
            Origin::Run(world) => ClusterModel::of_world(world, question),
        }
    }

    /// Creates the model of everything that may happen from the start of `scenario`. Its `propose` steps say what
    /// clients may ask for. An error is one sentence.
    pub fn of_scenario(scenario: &Scenario, question: &Question) -> Result<ClusterModel, String> {
        let mut cache = prepare(scenario, question, None)?;
        let n = usize::from(scenario.nodes);
        let disk = cache.handlers.empty_disk();
        let history = HistoryVariables::new(&cache.checked);
        let history = cache.put_history(history);
        let members = NodeId::all(n).map(|node| cache.put_member(Member::down(node, disk))).collect();
        let mut start = State::new(members, history);
        let marks = (0..n).fold(0, |marks, node| marks | step(&mut cache, &mut start, node, NodeEvent::Restart));
        limit(&mut cache, &start, question.bounds.epochs);
        Ok(ClusterModel::new(cache, vec![start]).with_marks(marks))
    }

    /// Creates the model of everything that may happen from the present state of a run on. Pending writes count as
    /// done, partitions as healed and paused nodes as slow. The rest of the script says what clients may ask for.
    pub fn of_world(world: &World, question: &Question) -> Result<ClusterModel, String> {
        let scenario = world.scenario();
        let mut cache = prepare(scenario, question, Some(world))?;
        // The clients of a run retry by their own timeouts.
        cache.bounds.retries = 0;
        cache.sends_shortcuts |= !world.trace().messages.is_empty();
        let n = usize::from(scenario.nodes);
        let (envelopes, timers) = pending(world);
        // The order in which timers must fire is not known any more, so they may fire in any order.
        let range = (0, if cache.reductions.timer_order { u64::MAX } else { 0 });
        let slots: Vec<u32> = envelopes.iter().map(|sent| sent.slot).collect();
        let normal = cache.reductions.normal;
        let adopted = cache.handlers.adopt(world.cluster(), &slots, normal).ok_or("the run is of another protocol")?;
        let fired = if cache.lockstep { rounds_begun(world) } else { vec![0; n] };
        let mut members = SmallVec::new();
        for (((node, armed), (state, disk)), fired) in NodeId::all(n).zip(timers).zip(adopted.nodes).zip(fired) {
            let timers = (0..=u8::MAX).filter(|timer| armed.contains(timer));
            let timers = timers.map(|timer| ArmedTimer { timer, range }).collect();
            let mut member = Member { node, state, disk, timers, fired };
            cache.disarm(&mut member);
            members.push(cache.put_member(member));
        }
        let history = history(&cache, world, &members);
        let history = cache.put_history(history);
        let mut start = State::new(members, history);
        let started =
            world.trace().events.iter().filter(|event| event.kind == EventKind::Start && event.aux == 0).count();
        let mut marks =
            (started..n).fold(0, |marks, node| marks | step(&mut cache, &mut start, node, NodeEvent::Restart));
        for (PendingMessage { from, to, .. }, message) in envelopes.into_iter().zip(adopted.messages) {
            let envelope = cache.put_envelope(Envelope { from, to, message });
            // A message from a node to itself counts as delivered, unless the delivery has several results.
            let own = from == to && cache.reductions.own_messages;
            let event = NodeEvent::Deliver(envelope);
            let transitions = if own { cache.find(start.members[to.index()], event) } else { 0 };
            if own && cache.transitions(transitions).len() < 2 {
                cache.handled_own_message = true;
                marks |= step(&mut cache, &mut start, to.index(), event);
                continue;
            }
            cache.begins_with_own_message |= own;
            cache.handled_own_message |= own;
            send(&cache, &mut start, &[envelope]);
        }
        if cache.drops_obsolete() {
            let live =
                |envelope: &u32| !cache.is_obsolete(start.members[cache.envelope(*envelope).to.index()], *envelope);
            start.in_flight = start.in_flight.iter().copied().filter(live).collect();
        }
        limit(&mut cache, &start, question.bounds.epochs);
        Ok(ClusterModel::new(cache, vec![start]).with_marks(marks))
    }
}

/// Returns by how many rounds each node is ahead of the last node that is up. All nodes begin a round before any
/// message of it arrives.
fn rounds_begun(world: &World) -> Vec<u32> {
    let mut fired = vec![0u32; usize::from(world.scenario().nodes)];
    for event in world.trace().events.iter().filter(|event| event.kind == EventKind::Fire) {
        fired[event.node.index()] += 1;
    }
    let least = world.up().iter().map(|node| fired[node.index()]).min().unwrap_or(0);
    fired.into_iter().map(|fired| fired.saturating_sub(least)).collect()
}

/// Returns the history variables of a run.
fn history(cache: &TransitionCache, world: &World, members: &[u32]) -> HistoryVariables {
    let checked = &cache.checked;
    let mut history = HistoryVariables::new(checked);
    let mut history_events = Vec::new();
    // Within one event, a request comes before a delivery.
    if checked.problem == Problem::Broadcast {
        let mut done: Vec<Command> = checked.done.iter().rev().copied().collect();
        for (number, event) in (0..).zip(world.trace().events.iter()).filter(|(_, event)| event.kind == EventKind::Ask)
        {
            // A client asks for each broadcast once, and for one after the other.
            if let Some(at) = done.iter().rposition(|command| command.client.0 == event.data) {
                history_events.push((number, event.node, HistoryEvent::Requested { command: done.remove(at) }));
            }
        }
    }
    for node in NodeId::all(checked.nodes) {
        let delivered = world.application(node).delivered.iter();
        history_events.extend(delivered.map(|delivery| {
            let &Delivery { event, position, command, .. } = delivery;
            (event, node, HistoryEvent::Delivered { position, command, deduplicated: true })
        }));
    }
    // Effects that wait for a disk write count as done.
    let snapshot = world.monitor().snapshot();
    let mut leaderships = Vec::new();
    for &(position, ballot, node, command) in &snapshot.proposed {
        history_events.push((0, node, HistoryEvent::Proposes { position, ballot, command }));
    }
    for &(position, ballot, node, command) in &snapshot.accepted {
        history_events.push((0, node, HistoryEvent::Accepts { position, ballot, command }));
    }
    for (node, &ballot) in NodeId::all(checked.nodes).zip(&snapshot.promised) {
        history_events.push((0, node, HistoryEvent::Promises { ballot }));
    }
    for (node, effect) in
        NodeId::all(checked.nodes).flat_map(|node| world.outbox(node).map(move |effect| (node, effect)))
    {
        let delivered = |position, command, deduplicated| HistoryEvent::Delivered { position, command, deduplicated };
        let done = match *effect {
            Effect::Deliver { position, command } => delivered(position, command, true),
            Effect::DeliverUnchecked { position, command } => delivered(position, command, false),
            Effect::InstallSnapshot(snapshot) => HistoryEvent::Installed { position: snapshot.position },
            Effect::Observe(Fact::Leads { epoch }) => {
                leaderships.extend((!cache.handlers.lies(node)).then_some((node, epoch)));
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
        history_events.push((u32::MAX, node, done));
    }
    history_events.sort_by_key(|(number, ..)| *number);
    for (_, node, event) in history_events.iter().filter(|(.., event)| cache.records(event)) {
        history.record(checked, *node, event);
    }
    let primaries = snapshot.primaries.clone();
    leaders_and_logs(cache, members, snapshot, leaderships, &mut history);
    history.set_primaries(checked, primaries);
    history
}

/// Records leaders with their logs, and what is committed. `leaderships` wait for a disk write.
fn leaders_and_logs(
    cache: &TransitionCache,
    members: &[u32],
    snapshot: HistorySnapshot,
    leaderships: Vec<(NodeId, u64)>,
    history: &mut HistoryVariables,
) {
    let checked = &cache.checked;
    let logs = checked.judges_any(leader_completeness::NAMES);
    let log = |state: u32, last: u64| -> Vec<Entry> {
        (1..=last).map_while(|at| cache.handlers.log_entry(state, at)).map(|row| (row.epoch, row.command)).collect()
    };
    let state = |node: NodeId| cache.member(members[node.index()]).state;
    // A log that a snapshot has cut was equal to the committed one.
    let committed: Vec<Entry> = snapshot.committed.iter().map(|(entry, _)| *entry).collect();
    let watched = logs || checked.judges_any(PRIMARY_ORDER) || checked.judges(Name::PrefixConsistency);
    history.set_committed(checked, if watched { snapshot.committed } else { Vec::new() });
    let led =
        snapshot.leaders.into_iter().map(|(epoch, node, log)| (node, epoch, log.unwrap_or_else(|| committed.clone())));
    let leads = leaderships.into_iter().map(|(node, epoch)| {
        let mut log = state(node).map_or_else(Vec::new, |state| log(state, cache.handlers.summary(state).last));
        log.retain(|(earlier, _)| *earlier <= epoch);
        (node, epoch, log)
    });
    for (node, epoch, log) in led.chain(leads) {
        history.record(checked, node, &HistoryEvent::Leads { epoch, log: if logs { log } else { Vec::new() } });
    }
    if !watched {
        return;
    }
    for (node, state) in NodeId::all(checked.nodes).filter_map(|node| Some((node, state(node)?))) {
        let view = cache.handlers.summary(state);
        history.record(checked, node, &HistoryEvent::Commits { epoch: view.epoch, log: log(state, view.committed) });
    }
}

/// Creates the transition cache for `scenario`. If the search begins in a run, `world` has the commands that clients
/// have asked for already; the rest of the script follows them.
pub(crate) fn prepare(
    scenario: &Scenario,
    question: &Question,
    world: Option<&World>,
) -> Result<TransitionCache, String> {
    let info = scenario.protocol;
    let n = usize::from(scenario.nodes);
    if world.is_some_and(|world| world.lying() != world.liars().nodes) {
        return Err("a search has no clock, so it can start only after the Byzantine faults have begun".to_owned());
    }
    let handlers = info.handlers(&scenario.setup())?;
    let mut values = world.map_or_else(Values::default, |world| world.values().clone());
    let kind = scenario.clients.map_or(StateMachine::Log, |clients| clients.state_machine);
    let operations = world.iter().flat_map(|world| world.clients().history().iter());
    let done: Vec<Command> = operations.map(|operation| operation.command).collect();
    let one_shot = |command: &&Command| command.client.0 >= FIRST_ONE_SHOT;
    let first = FIRST_ONE_SHOT + done.iter().filter(one_shot).count() as u32;
    let proposed = world.map_or(Origin::Start(scenario), Origin::Run).requests();
    let mut commands = Vec::new();
    let mut at = Vec::new();
    for (number, (node, text)) in (0..).zip(proposed.take(usize::from(question.bounds.commands.min(MAX_COMMANDS)))) {
        let client = ClientId(first + number);
        commands.push(Command { client, serial: 1, value: values.parse(text, kind, n) });
        if [LEADER, FOLLOWER].contains(&node) {
            return Err("a search needs the node of each propose step by its number".to_owned());
        }
        at.push((info.problem != Problem::Replication || question.bounds.clients_stay).then_some(node));
    }
    let judged = judged(scenario, &question.only, &*handlers)?;
    let mut reductions = question.reductions;
    reductions.timer_order &= scenario.network.model != Model::Asynchronous;
    let chosen = reductions.learners && handlers.learning_is_passive();
    let checked = CheckedProperties { nodes: n, problem: info.problem, commands, at, done, judged, chosen };
    let lockstep = scenario.network.model == Model::Synchronous;
    // The number of rounds that a node has taken is the number of its timeouts.
    let bounds = if lockstep { question.bounds.clone().counted() } else { question.bounds.clone() };
    let mut cache = TransitionCache::new(handlers, checked, bounds, reductions, world.is_none());
    if lockstep {
        (cache.lockstep, cache.channels) = (true, Channels::Bag);
    }
    Ok(cache)
}

/// Returns the promises that a search judges: those among `only`, or all if it is empty. An error says that there is
/// nothing to judge, or that liars rule out one of `only`.
pub(crate) fn judged(scenario: &Scenario, only: &[Name], handlers: &dyn ErasedProtocol) -> Result<Vec<Name>, String> {
    let info = scenario.protocol;
    let watched = if scenario.setup().has_liars() { NameSet::among_liars(info) } else { NameSet::watched(info) };
    if let Some(name) = only.iter().find(|name| judges(info, **name) && !watched.has(**name)) {
        return Err(format!("{} cannot be checked with Byzantine nodes, because it applies to all nodes", name.text()));
    }
    let wanted = |name: &Name| watched.has(*name) && judges(info, *name) && (only.is_empty() || only.contains(name));
    let judged: Vec<Name> = Name::ALL.iter().copied().filter(wanted).collect();
    if judged.is_empty() && !handlers.can_fail() {
        return Err(format!("{} guarantees nothing that the search can check", info.title));
    }
    Ok(judged)
}

/// Returns whether the protocol promises `name` and a search can judge it.
pub fn judges(info: &ProtocolInfo, name: Name) -> bool {
    info.promises.contains(&name.text()) && !name.liveness(info.problem) && name != Name::Linearizability
}

/// The highest number of commands that clients may ask for in a search: each has one bit.
pub const MAX_COMMANDS: u8 = 16;

/// Takes a step of `node` before the search begins. If it has several results, it takes the first. Returns its marks.
fn step(cache: &mut TransitionCache, start: &mut State, node: usize, event: NodeEvent) -> u64 {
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
fn limit(cache: &mut TransitionCache, start: &State, epochs: Option<u64>) {
    let states = start.members.iter().filter_map(|member| cache.member(*member).state);
    let highest = states.map(|state| cache.handlers.summary(state).epoch).max().unwrap_or(0);
    cache.last_epoch = epochs.map_or(u64::MAX, |epochs| highest.saturating_add(epochs));
}
