//! A test cluster for any protocol. The test triggers every message delivery, timeout, disk write and crash.
//!
//! A handler's effects are applied in order, by default immediately. After [`Cluster::hold_disk`], they pause before
//! each disk write, and a crash drops the pending ones, as in the simulation.

use consensus_protocols::protocol::{
    Chooser, Command, Context, Effect, Fact, Inspect, Message, Messages, NodeId, NodeSummary, Protocol, SettingValue,
    Setup, SnapshotRef, Stable, Timer, Writes,
};
use std::collections::{BTreeMap, VecDeque};

/// A message in flight.
#[derive(Clone, Debug)]
pub struct Envelope<M> {
    /// Unique within the cluster.
    pub id: u64,
    pub from: NodeId,
    pub to: NodeId,
    pub message: M,
}

/// A deterministic SplitMix64 generator, for the protocols' random choices and for randomised tests.
#[derive(Clone, Debug)]
pub struct Random(pub u64);

impl Random {
    pub fn next_u64(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// Returns a number in `0..bound`.
    pub fn below(&mut self, bound: usize) -> usize {
        (self.next_u64() % bound as u64) as usize
    }

    /// Returns true with probability `chance` / 1000.
    pub fn per_mille(&mut self, chance: u64) -> bool {
        self.next_u64() % 1000 < chance
    }
}

impl Chooser for Random {
    fn choose(&mut self, bound: u32) -> u32 {
        self.below(bound as usize) as u32
    }
}

/// One node: its state machine while it is up, its disk, and a record of its effects.
pub struct Slot<P: Protocol> {
    /// `None` while the node is down.
    pub node: Option<P>,
    /// The persisted state.
    pub disk: P::Stable,
    /// Effects that have yet to happen.
    pub waiting: VecDeque<Effect>,
    /// The messages and the writes of these effects.
    messages: Messages<P>,
    writes: Writes<P>,
    /// Whether effects stop before a write.
    pub slow: bool,
    /// Armed timers, with their minimum and maximum timeouts in µs.
    pub timers: BTreeMap<P::Timer, (u64, u64)>,
    /// How often each timer was set or reset, across restarts.
    pub set: BTreeMap<P::Timer, u32>,
    /// The commands delivered to the application, starting at index `delivered_from`. A crash clears them.
    pub delivered: Vec<Command>,
    /// The log index of `delivered[0]`: 1, or the index after the installed snapshot.
    pub delivered_from: u64,
    /// Redirected requests, each with the suggested node, if any.
    pub redirects: Vec<(Command, Option<NodeId>)>,
    /// Duplicate requests that were answered again.
    pub replies: Vec<Command>,
    /// Reads that were answered without a log entry.
    pub answers: Vec<Command>,
    /// Snapshots that were taken here.
    pub snapshots: Vec<SnapshotRef>,
    /// The facts that the node has reported, across restarts.
    pub facts: Vec<Fact>,
}

/// The nodes, the network between them, and the history that the oracles check.
pub struct Cluster<P: Protocol> {
    pub config: P::Config,
    pub slots: Vec<Slot<P>>,
    /// Messages in flight, in the order in which they were sent.
    pub network: Vec<Envelope<P::Message>>,
    /// For each log index, the first command that any node delivered there.
    pub order: BTreeMap<u64, Command>,
    /// Describes the first delivery that contradicts `order` or leaves a gap.
    pub disorder: Option<String>,
    /// The facts that all nodes have reported, in chronological order.
    pub history: Vec<(NodeId, Fact)>,
    /// The time on every node's clock, in µs.
    pub now: u64,
    next_id: u64,
    random: Random,
}

impl<P: Protocol> Cluster<P> {
    /// Starts `nodes` nodes of `variant` with the given settings and empty disks.
    pub fn new(nodes: u8, variant: &str, given: &[(&'static str, SettingValue)]) -> Self {
        let setup = Setup { nodes: usize::from(nodes), variant, given, declared: P::INFO.settings, delta: None };
        let config = P::configure(&setup).expect("settings that suit the protocol");
        let mut cluster = Cluster {
            config,
            slots: Vec::new(),
            network: Vec::new(),
            order: BTreeMap::new(),
            disorder: None,
            history: Vec::new(),
            now: 0,
            next_id: 0,
            random: Random(7),
        };
        for _ in 0..nodes {
            cluster.slots.push(Slot {
                node: None,
                disk: P::Stable::default(),
                waiting: VecDeque::new(),
                messages: Default::default(),
                writes: VecDeque::new(),
                slow: false,
                timers: BTreeMap::new(),
                set: BTreeMap::new(),
                delivered: Vec::new(),
                delivered_from: 1,
                redirects: Vec::new(),
                replies: Vec::new(),
                answers: Vec::new(),
                snapshots: Vec::new(),
                facts: Vec::new(),
            });
        }
        for node in NodeId::all(usize::from(nodes)) {
            cluster.restart(node);
        }
        cluster
    }

    /// Starts `nodes` nodes of the correct protocol with these settings.
    pub fn with(nodes: u8, given: &[(&'static str, SettingValue)]) -> Self {
        Cluster::new(nodes, "correct", given)
    }

    /// Returns the ids of all nodes, including crashed ones.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<P> {
        NodeId::all(self.slots.len())
    }

    /// Returns the state machine of a node that is up.
    pub fn node(&self, node: NodeId) -> &P {
        self.slots[node.index()].node.as_ref().expect("a node that is up")
    }

    /// Returns the state summary of a node that is up.
    pub fn summary(&self, node: NodeId) -> NodeSummary
    where
        P: Inspect,
    {
        self.node(node).summary(&self.config)
    }

    /// Returns whether the node is up.
    pub fn up(&self, node: NodeId) -> bool {
        self.slots[node.index()].node.is_some()
    }

    /// Returns the commands that the node has delivered since it started.
    pub fn delivered(&self, node: NodeId) -> &[Command] {
        &self.slots[node.index()].delivered
    }

    // ---- inputs

    fn handle(&mut self, node: NodeId, input: impl FnOnce(&mut P, &P::Config, &mut Context<P>)) {
        let slot = &mut self.slots[node.index()];
        let Some(state) = &mut slot.node else { return };
        let mut effects = Vec::new();
        input(
            state,
            &self.config,
            &mut Context::new(&mut effects, &mut slot.messages, &mut slot.writes, &mut self.random, self.now),
        );
        slot.waiting.extend(effects);
        self.run(node);
    }

    /// Delivers a message to the node as if it came from `from`, whether or not it was ever sent.
    pub fn receive(&mut self, node: NodeId, from: NodeId, message: P::Message) {
        self.handle(node, |state, config, ctx| state.on_message(config, from, message, ctx));
    }

    /// Fires an armed timer.
    pub fn fire(&mut self, node: NodeId, timer: P::Timer) {
        let armed = self.slots[node.index()].timers.remove(&timer);
        assert!(armed.is_some(), "{timer:?} is not armed at {node}");
        self.handle(node, |state, config, ctx| state.on_timer(config, timer, ctx));
    }

    /// Submits a client's command to the node.
    pub fn request(&mut self, node: NodeId, command: Command) {
        self.handle(node, |state, config, ctx| state.on_request(config, command, ctx));
    }

    /// Submits a read-only request to the node.
    pub fn query(&mut self, node: NodeId, command: Command) {
        self.handle(node, |state, config, ctx| state.on_read(config, command, ctx));
    }

    /// Crashes the node and drops its pending effects. Messages that it has sent stay in flight.
    pub fn crash(&mut self, node: NodeId) {
        let slot = &mut self.slots[node.index()];
        slot.node = None;
        slot.waiting.clear();
        slot.messages.clear();
        slot.writes.clear();
        slot.timers.clear();
        slot.delivered.clear();
        slot.delivered_from = 1;
    }

    /// Restarts a crashed node from its disk.
    pub fn restart(&mut self, node: NodeId) {
        let slot = &mut self.slots[node.index()];
        assert!(slot.node.is_none(), "{node} is up");
        let mut effects = Vec::new();
        let mut ctx = Context::new(&mut effects, &mut slot.messages, &mut slot.writes, &mut self.random, self.now);
        slot.node = Some(P::start(&self.config, node, &slot.disk, &mut ctx));
        slot.waiting.extend(effects);
        self.run(node);
    }

    /// Puts a state on the disk of a node that is down, and starts it.
    pub fn restart_with(&mut self, node: NodeId, disk: P::Stable) {
        self.slots[node.index()].disk = disk;
        self.restart(node);
    }

    // ---- the disk

    /// Makes the node's effects pause before each write.
    pub fn hold_disk(&mut self, node: NodeId) {
        self.slots[node.index()].slow = true;
    }

    /// Completes one write and applies the effects up to the next one. Returns false if no write is pending.
    pub fn write_one(&mut self, node: NodeId) -> bool {
        let slot = &mut self.slots[node.index()];
        let Some(Effect::Persist) = slot.waiting.front() else { return false };
        slot.waiting.pop_front();
        self.apply_effect(node, Effect::Persist);
        self.run(node);
        true
    }

    /// Undoes [`Cluster::hold_disk`] and applies all pending effects.
    pub fn release_disk(&mut self, node: NodeId) {
        self.slots[node.index()].slow = false;
        self.run(node);
    }

    /// Applies pending effects, stopping at the next write if the disk is held.
    fn run(&mut self, node: NodeId) {
        loop {
            let slot = &mut self.slots[node.index()];
            if slot.slow && matches!(slot.waiting.front(), Some(Effect::Persist)) {
                return;
            }
            let Some(effect) = slot.waiting.pop_front() else { return };
            self.apply_effect(node, effect);
        }
    }

    fn apply_effect(&mut self, node: NodeId, effect: Effect) {
        let slot = &mut self.slots[node.index()];
        match effect {
            Effect::Persist => slot.disk.apply(&slot.writes.pop_front().expect("a write")),
            Effect::Send { to, slot: index, .. } => {
                let message = slot.messages.remove(index as usize);
                if to == node {
                    return self.receive(node, node, message);
                }
                self.network.push(Envelope { id: self.next_id, from: node, to, message });
                self.next_id += 1;
            }
            Effect::SetTimer { timer, min, max } => {
                let (timer, _) = P::Timer::ALL[usize::from(timer)];
                slot.timers.insert(timer, (min, max));
                *slot.set.entry(timer).or_default() += 1;
            }
            Effect::CancelTimer(timer) => {
                slot.timers.remove(&P::Timer::ALL[usize::from(timer)].0);
            }
            Effect::Deliver { position, command } | Effect::DeliverUnchecked { position, command } => {
                if position != slot.delivered_from + slot.delivered.len() as u64 {
                    let gap = format!("{node} delivers {position} behind {} entries", slot.delivered.len());
                    self.disorder.get_or_insert(gap);
                }
                slot.delivered.push(command);
                let first = *self.order.entry(position).or_insert(command);
                if first != command {
                    let differs = format!("{node} delivers {command:?} at {position}, where {first:?} was delivered");
                    self.disorder.get_or_insert(differs);
                }
            }
            Effect::Redirect { command, to } => slot.redirects.push((command, to)),
            Effect::Reply(command) => slot.replies.push(command),
            Effect::Answer(command) => slot.answers.push(command),
            Effect::TakeSnapshot(position) => {
                assert_eq!(position + 1, slot.delivered_from + slot.delivered.len() as u64, "of what is delivered");
                slot.snapshots.push(SnapshotRef { taken_by: node, position });
            }
            Effect::InstallSnapshot(snapshot) => {
                let taken = &self.slots[snapshot.taken_by.index()].snapshots;
                assert!(taken.contains(&snapshot), "{snapshot:?} was never taken");
                let slot = &mut self.slots[node.index()];
                slot.delivered.clear();
                slot.delivered_from = snapshot.position + 1;
            }
            Effect::Observe(fact) => {
                slot.facts.push(fact);
                self.history.push((node, fact));
            }
        }
    }

    // ---- the network

    /// Takes the message out of the network and gives it to its receiver, if that is up.
    pub fn deliver(&mut self, id: u64) {
        let at = self.network.iter().position(|envelope| envelope.id == id).expect("a message in flight");
        let Envelope { from, to, message, .. } = self.network.remove(at);
        self.receive(to, from, message);
    }

    /// Delivers a copy of the message, and leaves the original in flight.
    pub fn deliver_copy(&mut self, id: u64) {
        let envelope = self.network.iter().find(|envelope| envelope.id == id).expect("a message in flight").clone();
        self.receive(envelope.to, envelope.from, envelope.message);
    }

    /// Returns the ids of the messages in flight that meet the condition.
    pub fn in_flight(&self, wanted: impl Fn(&Envelope<P::Message>) -> bool) -> Vec<u64> {
        self.network.iter().filter(|envelope| wanted(envelope)).map(|envelope| envelope.id).collect()
    }

    /// Delivers the messages that are in flight now and meet the condition, oldest first. Returns the count.
    pub fn deliver_where(&mut self, wanted: impl Fn(&Envelope<P::Message>) -> bool) -> usize {
        let ids = self.in_flight(wanted);
        for id in &ids {
            self.deliver(*id);
        }
        ids.len()
    }

    /// Delivers messages that meet the condition, including newly sent ones, until none is left.
    pub fn settle_where(&mut self, wanted: impl Fn(&Envelope<P::Message>) -> bool) {
        for _ in 0..10_000 {
            let Some(id) = self.network.iter().find(|envelope| wanted(envelope)).map(|envelope| envelope.id) else {
                return;
            };
            self.deliver(id);
        }
        panic!("the cluster does not settle");
    }

    /// Delivers messages until the network is empty.
    pub fn settle(&mut self) {
        self.settle_where(|_| true);
    }

    /// Delivers everything among these nodes; the rest stays in flight.
    pub fn settle_among(&mut self, group: &[u8]) {
        self.settle_where(|envelope| group.contains(&envelope.from.0) && group.contains(&envelope.to.0));
    }

    /// Loses everything that meets the condition.
    pub fn lose_where(&mut self, lost: impl Fn(&Envelope<P::Message>) -> bool) {
        self.network.retain(|envelope| !lost(envelope));
    }

    /// Loses everything in flight.
    pub fn lose_all(&mut self) {
        self.network.clear();
    }

    /// Removes and returns all messages in flight.
    pub fn take_all(&mut self) -> Vec<Envelope<P::Message>> {
        std::mem::take(&mut self.network)
    }
}

/// Conditions on messages in flight.
impl<M: Message> Envelope<M> {
    /// Returns whether the message is of this kind.
    pub fn is(&self, kind: &str) -> bool {
        M::KINDS[usize::from(self.message.kind())].name == kind
    }

    /// Returns whether the message goes from `from` to `to`.
    pub fn goes(&self, from: u8, to: u8) -> bool {
        self.from == NodeId(from) && self.to == NodeId(to)
    }
}
