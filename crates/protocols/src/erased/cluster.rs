//! The type-erased cluster of a simulated run, so that the simulator is compiled once for all protocols.

use crate::fingerprint::Digest;
use crate::protocol::acceptance::Acceptances;
use crate::protocol::pseudocode::AppliedRule;
use crate::protocol::*;
use std::collections::{BTreeMap, VecDeque};

/// The input of a handler.
#[derive(Clone, Copy, Debug)]
pub enum Input {
    /// Start from the disk.
    Start,
    /// The message in `slot` arrives. The slot is free afterwards.
    Message { from: NodeId, slot: u32 },
    /// A timer fires.
    Timer(u8),
    /// A client submits a command.
    Request(Command),
    /// A client submits a read-only command.
    Read(Command),
}

/// An exception, an endless loop or an invalid effect of a program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramFailure {
    /// What went wrong and where.
    pub sentence: String,
    /// The line of the source text, from 1, if it is known.
    pub line: Option<u32>,
}

/// A cluster of nodes that run one protocol.
pub trait Cluster {
    /// Runs a handler of a node that is up, and appends its effects to `out`.
    fn run(&mut self, node: NodeId, input: Input, now: u64, chooser: &mut dyn Chooser, out: &mut Vec<Effect>);
    /// Does what [`Cluster::run`] does, and returns the rules that the handler [reports](Context::report).
    fn run_reporting(
        &mut self,
        node: NodeId,
        input: Input,
        now: u64,
        chooser: &mut dyn Chooser,
        out: &mut Vec<Effect>,
    ) -> Vec<AppliedRule> {
        self.run(node, input, now, chooser, out);
        Vec::new()
    }
    /// Makes the oldest pending write of `node` durable.
    fn written(&mut self, node: NodeId);
    /// Crashes `node`: only its disk remains.
    fn crash(&mut self, node: NodeId);
    /// Replaces the disk of `node` by [a new one](Stable::replacement_disk).
    fn wipe(&mut self, node: NodeId);
    /// Copies the message in `slot`. Returns the slot of the copy.
    fn duplicate(&mut self, slot: u32) -> u32;
    /// Removes the message in `slot`.
    fn discard(&mut self, slot: u32);
    /// Returns a digest of the message in `slot`, the same on every platform.
    fn digest(&self, slot: u32) -> u64;
    /// See [`Message::fields`].
    fn message_fields(&self, slot: u32, value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)>;
    /// See [`Message::data`].
    fn message_data(&self, _slot: u32) -> Fields {
        Vec::new()
    }
    /// Returns which twin of a Byzantine node sent the message in `slot`, 0 or 1.
    fn message_twin(&self, _slot: u32) -> u8 {
        0
    }
    /// Returns the contents of the message in `slot`, which `from` has sent. See [`Inspect::contents_of`].
    fn message_contents(&self, from: NodeId, slot: u32) -> Contents;
    /// See [`Message::positive`].
    fn positive(&self, slot: u32) -> bool;
    /// See [`Inspect::summary`]. `None` if the node is down.
    fn summary(&self, node: NodeId) -> Option<NodeSummary>;
    /// See [`Inspect::role`]. `None` if the node is down.
    fn role(&self, node: NodeId) -> Option<NodeRole> {
        self.summary(node).map(|summary| if summary.leads { NodeRole::Leader } else { NodeRole::Peer })
    }
    /// See [`Inspect::timer_purpose`]. `timer` is a [`Timer::index`].
    fn timer_purpose(&self, _node: NodeId, _timer: u8) -> TimerPurpose {
        TimerPurpose::Other
    }
    /// See [`Inspect::data`].
    fn data(&self, _node: NodeId) -> Vec<(&'static str, Datum)> {
        Vec::new()
    }
    /// See [`Inspect::log_entry`].
    fn log_entry(&self, node: NodeId, index: u64) -> Option<LogEntry>;
    /// Makes a [Byzantine node](liars) start equivocating, if it is up and has not started yet.
    fn turn_byzantine(&mut self, _node: NodeId) {}
    /// Returns the summary and the role of a Byzantine node's second twin.
    fn second_summary(&self, _node: NodeId) -> Option<(NodeSummary, NodeRole)> {
        None
    }
    /// Returns an entry of the log of a Byzantine node's second twin.
    fn second_log_entry(&self, _node: NodeId, _index: u64) -> Option<LogEntry> {
        None
    }
    /// Returns the entries after the index `after` that a crashed node will recover from its disk.
    fn on_disk(&self, node: NodeId, after: u64) -> Vec<LogEntry>;
    /// Returns the same entries as [`Cluster::on_disk`] by their indexes, and also the [retained](Inspect::retained_entries) ones
    /// and those after an empty slot or a snapshot.
    fn log_on_disk(&self, node: NodeId, after: u64) -> BTreeMap<u64, LogEntry> {
        (after + 1..).zip(self.on_disk(node, after)).collect()
    }
    /// Returns the epoch in which a crashed node would restart, and its [vote](Inspect::voted_for) in that epoch.
    fn epoch_on_disk(&self, _node: NodeId) -> Option<(u64, Option<NodeId>)> {
        None
    }
    /// See [`Inspect::voted_for`]. `None` if the node is down.
    fn voted_for(&self, _node: NodeId) -> Option<NodeId> {
        None
    }
    /// See [`Inspect::lease_until`]. `None` if the node is down.
    fn lease_until(&self, _node: NodeId) -> Option<u64> {
        None
    }
    /// Returns whether a crashed node would be [recovering](Inspect::recovering) after a restart.
    fn would_recover(&self, _node: NodeId) -> bool {
        false
    }
    /// See [`Inspect::variables`] and [`Inspect::not_persisted`].
    fn variables(&self, node: NodeId, value: &dyn Fn(Value) -> String) -> Vec<Variable>;
    /// See [`Inspect::waits`].
    fn waits(&self, node: NodeId) -> Vec<Wait>;
    /// See [`Inspect::holders`].
    fn holders(&self, node: NodeId, index: u64) -> Option<Quorum>;
    /// See [`Inspect::counted_index`].
    fn counted_index(&self, _node: NodeId, index: u64) -> u64 {
        index
    }
    /// See [`Inspect::acceptances`].
    fn acceptances(&self, _node: NodeId) -> Option<Acceptances> {
        None
    }
    /// See [`Inspect::accepted_entry`].
    fn accepted_entry(&self, _node: NodeId, _index: u64) -> Option<LogEntry> {
        None
    }
    /// See [`Inspect::retained_entries`].
    fn retained_entries(&self, _node: NodeId) -> Vec<(u64, LogEntry)> {
        Vec::new()
    }
    /// See [`Inspect::recovering`].
    fn recovering(&self, node: NodeId) -> bool;
    /// Returns how a handler has failed. Only the handlers of a [program](super::program) can fail. `value` returns the text
    /// of a value.
    fn failure(&self, _value: &dyn Fn(Value) -> String) -> Option<ProgramFailure> {
        None
    }
    /// Returns the name of the rule about a single node that a program has broken, and a description without a full stop.
    fn broken_rule(&self, _value: &dyn Fn(Value) -> String) -> Option<(&'static str, String)> {
        None
    }
    /// Returns whether `node` runs a program that reports its log; for a crashed node, whether it would after a restart.
    fn reports_whole_log(&self, _node: NodeId) -> bool {
        false
    }
    /// Returns false if no running node has received a request since it started. Only a program keeps track of that.
    fn has_request(&self) -> bool {
        true
    }
    /// Returns the largest factor by which the timeouts of a node have [grown](growing_timeouts).
    fn max_timeout_factor(&self) -> u64 {
        1
    }
    /// Replaces the settings of all nodes, and keeps their state. Experiments on a stall try longer timeouts this way.
    fn reconfigure(&mut self, _setup: &Setup<'_>) -> Result<(), SettingsError> {
        Err(SettingsError::Configure { message: "the settings of these nodes cannot change".to_owned() })
    }
    /// Returns a copy, which shares memory with the original.
    fn boxed(&self) -> Box<dyn Cluster>;
    /// Returns `self`, so that a caller that knows the protocol can downcast it to [`Nodes`].
    fn any(&self) -> &dyn std::any::Any;
}

impl Clone for Box<dyn Cluster> {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

/// One node: its state while it is up, its disk, and its pending writes.
#[derive(Clone)]
pub struct Member<P: Inspect> {
    pub state: Option<P>,
    pub disk: P::Stable,
    pub writes: Writes<P>,
}

/// The nodes of one protocol, and its messages in flight.
#[derive(Clone)]
pub struct Nodes<P: Inspect> {
    config: P::Config,
    pub members: Vec<Member<P>>,
    messages: Messages<P>,
    /// The factor of each node, or nothing if timeouts do not [grow](growing_timeouts).
    timeout_factors: Vec<u64>,
    /// Whether the [invariants](Inspect::check_invariants) must hold: the protocol is correct, and no disk was lost.
    pub(super) checks_invariants: bool,
}

/// Creates a cluster of `setup.nodes` nodes, none of them started. Fails with the protocol's error message if a setting
/// is invalid.
pub fn build<P: Inspect>(setup: &Setup<'_>) -> Result<Box<dyn Cluster>, SettingsError> {
    assert!((1..=MAX_NODES).contains(&setup.nodes), "1 to {MAX_NODES} nodes");
    let config = P::configure(setup).map_err(|message| SettingsError::Configure { message })?;
    let members = vec![Member { state: None, disk: P::Stable::default(), writes: VecDeque::new() }; setup.nodes];
    Ok(Box::new(Nodes::<P> {
        config,
        members,
        messages: Messages::<P>::new(),
        timeout_factors: vec![1; nodes_with_growing_timeouts(setup)],
        checks_invariants: setup.variant == "correct",
    }))
}

fn nodes_with_growing_timeouts(setup: &Setup<'_>) -> usize {
    if setup.given.contains(&growing_timeouts::ENABLED) { setup.nodes } else { 0 }
}

/// Always chooses 0. Used to start a temporary node whose only purpose is to inspect a disk.
struct FirstChoice;

impl Chooser for FirstChoice {
    fn choose(&mut self, _bound: u32) -> u32 {
        0
    }
}

impl<P: Inspect> Nodes<P> {
    /// Returns the state that a node would have after a restart.
    fn restarted(&self, node: NodeId) -> P {
        let (effects, messages, writes) = &mut Default::default();
        let disk = &self.members[node.index()].disk;
        P::start(&self.config, node, disk, &mut Context::new(effects, messages, writes, &mut FirstChoice, 0))
    }

    /// Returns the state of `node`, or `None` while it is down.
    fn state(&self, node: NodeId) -> Option<&P> {
        self.members[node.index()].state.as_ref()
    }

    /// Returns the message in `slot`.
    #[inline]
    pub fn message(&self, slot: u32) -> &P::Message {
        &self.messages[slot as usize]
    }

    /// Runs a handler. Its effects go to `out`, and its reports to `applied`.
    #[inline]
    fn handle(
        &mut self,
        node: NodeId,
        input: Input,
        now: u64,
        chooser: &mut dyn Chooser,
        out: &mut Vec<Effect>,
        applied: Option<&mut Vec<AppliedRule>>,
    ) {
        let Nodes { config, members, messages, timeout_factors, checks_invariants } = self;
        let Member { state, disk, writes } = &mut members[node.index()];
        assert!(state.is_some() || writes.is_empty(), "a node that is down has no pending write");
        let mut ctx = Context::new(out, messages, writes, chooser, now);
        ctx.timeout_factor = timeout_factors.get_mut(node.index());
        if let Some(applied) = applied {
            ctx = ctx.reporting_to(applied);
        }
        match (&mut *state, input) {
            (None, Input::Start) => *state = Some(P::start(config, node, disk, &mut ctx)),
            (None, _) => panic!("a node that is down handles nothing"),
            (Some(_), Input::Start) => panic!("a node starts once"),
            (Some(state), Input::Message { from, slot }) => {
                state.on_message(config, from, ctx.take_message(slot), &mut ctx)
            }
            (Some(state), Input::Timer(timer)) => state.on_timer(config, P::Timer::ALL[usize::from(timer)].0, &mut ctx),
            (Some(state), Input::Request(command)) => state.on_request(config, command, &mut ctx),
            (Some(state), Input::Read(command)) => state.on_read(config, command, &mut ctx),
        }
        if cfg!(debug_assertions)
            && *checks_invariants
            && let Some(state) = state
        {
            state.check_invariants(config);
        }
    }
}

impl<P: Inspect> Cluster for Nodes<P> {
    fn run(&mut self, node: NodeId, input: Input, now: u64, chooser: &mut dyn Chooser, out: &mut Vec<Effect>) {
        self.handle(node, input, now, chooser, out, None);
    }

    fn run_reporting(
        &mut self,
        node: NodeId,
        input: Input,
        now: u64,
        chooser: &mut dyn Chooser,
        out: &mut Vec<Effect>,
    ) -> Vec<AppliedRule> {
        let mut applied = Vec::new();
        self.handle(node, input, now, chooser, out, Some(&mut applied));
        applied
    }

    fn written(&mut self, node: NodeId) {
        let member = &mut self.members[node.index()];
        let write = member.writes.pop_front().expect("a write under way");
        member.disk.apply(&write);
    }

    fn crash(&mut self, node: NodeId) {
        let member = &mut self.members[node.index()];
        member.state = None;
        member.writes.clear();
        if let Some(factor) = self.timeout_factors.get_mut(node.index()) {
            *factor = 1;
        }
    }

    fn wipe(&mut self, node: NodeId) {
        let disk = &mut self.members[node.index()].disk;
        *disk = disk.replacement_disk();
        self.checks_invariants = false;
    }

    fn duplicate(&mut self, slot: u32) -> u32 {
        let copy = self.message(slot).clone();
        self.messages.insert(copy) as u32
    }

    fn discard(&mut self, slot: u32) {
        self.messages.remove(slot as usize);
    }

    fn digest(&self, slot: u32) -> u64 {
        Digest::of(self.message(slot))
    }

    fn message_fields(&self, slot: u32, value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)> {
        self.message(slot).fields(value)
    }

    fn message_data(&self, slot: u32) -> Fields {
        self.message(slot).data()
    }

    fn message_twin(&self, slot: u32) -> u8 {
        self.message(slot).twin()
    }

    fn message_contents(&self, from: NodeId, slot: u32) -> Contents {
        let message = self.message(slot);
        self.state(from).map_or_else(|| message.contents(), |sender| sender.contents_of(message))
    }

    fn positive(&self, slot: u32) -> bool {
        self.message(slot).positive()
    }

    fn summary(&self, node: NodeId) -> Option<NodeSummary> {
        self.state(node).map(|state| state.summary(&self.config))
    }

    fn role(&self, node: NodeId) -> Option<NodeRole> {
        self.state(node).map(|state| state.role(&self.config))
    }

    fn timer_purpose(&self, node: NodeId, timer: u8) -> TimerPurpose {
        match (self.state(node), P::Timer::ALL.get(usize::from(timer))) {
            (Some(state), Some((timer, _))) => state.timer_purpose(&self.config, *timer),
            _ => TimerPurpose::Other,
        }
    }

    fn data(&self, node: NodeId) -> Vec<(&'static str, Datum)> {
        self.state(node).map_or_else(Vec::new, P::data)
    }

    fn log_entry(&self, node: NodeId, index: u64) -> Option<LogEntry> {
        self.state(node)?.log_entry(index)
    }

    fn turn_byzantine(&mut self, node: NodeId) {
        if let Some(state) = &mut self.members[node.index()].state {
            state.turn_byzantine();
        }
    }

    fn second_summary(&self, node: NodeId) -> Option<(NodeSummary, NodeRole)> {
        self.state(node)?.second_summary(&self.config)
    }

    fn second_log_entry(&self, node: NodeId, index: u64) -> Option<LogEntry> {
        self.state(node)?.second_log_entry(index)
    }

    fn on_disk(&self, node: NodeId, after: u64) -> Vec<LogEntry> {
        let state = self.restarted(node);
        let last = state.summary(&self.config).last;
        (after + 1..=last).map_while(|index| state.log_entry(index)).collect()
    }

    fn log_on_disk(&self, node: NodeId, after: u64) -> BTreeMap<u64, LogEntry> {
        let state = self.restarted(node);
        let last = state.summary(&self.config).last;
        let logged = (after + 1..=last).filter_map(|index| Some((index, state.log_entry(index)?)));
        logged.chain(state.retained_entries()).collect()
    }

    fn epoch_on_disk(&self, node: NodeId) -> Option<(u64, Option<NodeId>)> {
        let state = self.restarted(node);
        Some((state.summary(&self.config).epoch, state.voted_for()))
    }

    fn voted_for(&self, node: NodeId) -> Option<NodeId> {
        self.state(node)?.voted_for()
    }

    fn lease_until(&self, node: NodeId) -> Option<u64> {
        self.state(node)?.lease_until()
    }

    fn would_recover(&self, node: NodeId) -> bool {
        self.restarted(node).recovering()
    }

    fn variables(&self, node: NodeId, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let Some(state) = self.state(node) else { return Vec::new() };
        let mut variables = state.variables(value);
        for variable in &mut variables {
            variable.durable &= !state.not_persisted(&self.config).contains(&variable.name);
        }
        variables
    }

    fn waits(&self, node: NodeId) -> Vec<Wait> {
        self.state(node).map_or_else(Vec::new, |state| state.waits(&self.config))
    }

    fn holders(&self, node: NodeId, index: u64) -> Option<Quorum> {
        self.state(node)?.holders(&self.config, index)
    }

    fn counted_index(&self, node: NodeId, index: u64) -> u64 {
        self.state(node).map_or(index, |state| state.counted_index(&self.config, index))
    }

    fn acceptances(&self, node: NodeId) -> Option<Acceptances> {
        self.state(node)?.acceptances(&self.config, &self.members[node.index()].disk)
    }

    fn accepted_entry(&self, node: NodeId, index: u64) -> Option<LogEntry> {
        self.state(node)?.accepted_entry(&self.members[node.index()].disk, index)
    }

    fn retained_entries(&self, node: NodeId) -> Vec<(u64, LogEntry)> {
        self.state(node).map_or_else(Vec::new, P::retained_entries)
    }

    fn recovering(&self, node: NodeId) -> bool {
        self.state(node).is_some_and(P::recovering)
    }

    fn max_timeout_factor(&self) -> u64 {
        self.timeout_factors.iter().copied().max().unwrap_or(1)
    }

    fn reconfigure(&mut self, setup: &Setup<'_>) -> Result<(), SettingsError> {
        self.config = P::configure(setup).map_err(|message| SettingsError::Configure { message })?;
        self.timeout_factors.resize(nodes_with_growing_timeouts(setup), 1);
        Ok(())
    }

    fn boxed(&self) -> Box<dyn Cluster> {
        Box::new(self.clone())
    }

    fn any(&self) -> &dyn std::any::Any {
        self
    }
}
