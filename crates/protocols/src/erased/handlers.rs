//! The handlers of a protocol without its type, for the checker: states, disks and messages are numbers, so that the
//! checker is compiled once for all protocols.

use super::cluster::{Cluster, Member, Nodes as RunningNodes};
use super::table::Table;
use crate::fingerprint::{self, Digest};
use crate::protocol::*;
use std::hash::Hash;

/// The input of a handler.
#[derive(Clone, Copy, Debug)]
pub enum Input {
    /// Start from the disk.
    Start,
    /// A message arrives.
    Message { from: NodeId, message: u32 },
    /// A timer fires.
    Timer(u8),
    /// A client asks.
    Request(Command),
}

/// An effect of a handler, with the checker's numbers for disks and messages.
#[derive(Clone, Copy, Debug)]
pub enum NumberedEffect {
    /// A write. This is the number of the disk after it.
    Persist(u32),
    /// Send a message.
    Send { to: NodeId, message: u32 },
    /// Any other effect.
    Other(Effect),
}

/// The reductions that are applied while a handler runs.
#[derive(Clone, Copy, Debug)]
pub struct HandlerOptions {
    /// Messages are sent without what serves learning only; see [`Reductions::without_learning`].
    pub omit_learning: bool,
    /// States are canonicalized; see [`Reductions::canonicalize`].
    pub canonicalize: bool,
    /// Messages that are a [`DeliveryEffect::Shortcut`] are sent nevertheless.
    pub send_shortcuts: bool,
}

/// Returns the fingerprint of an item of `table`, after a permutation if one is given.
fn print<T: Clone + Hash>(
    table: &Table<T>,
    item: u32,
    names: Option<&NodePermutation>,
    permute: Option<fn(&mut T, &NodePermutation)>,
) -> u64 {
    let (Some(names), Some(permute)) = (names, permute) else { return table.print(item) };
    let mut item = table.get(item).clone();
    permute(&mut item, names);
    fingerprint::of(&item)
}

/// The handlers of a protocol over numbered states, disks and messages.
pub trait ErasedProtocol: Send + Sync {
    /// Returns the description of the protocol.
    fn info(&self) -> &'static ProtocolInfo;
    /// Runs a handler of `node` on `state` (ignored for [`Input::Start`]) and `disk`. Returns the number of the state after it.
    #[allow(clippy::too_many_arguments)]
    fn handle(
        &mut self,
        options: HandlerOptions,
        node: NodeId,
        state: u32,
        disk: u32,
        input: Input,
        chooser: &mut dyn Chooser,
        out: &mut Vec<NumberedEffect>,
    ) -> u32;
    /// Returns whether `node` is a [liar](liars).
    fn lies(&self, _node: NodeId) -> bool {
        false
    }
    /// Returns whether handlers can fail, as those of a [program](super::program) do.
    fn can_fail(&self) -> bool {
        false
    }
    /// Returns whether `state` is the result of a handler that has failed. No handler changes such a state.
    fn has_failed(&self, _state: u32) -> bool {
        false
    }
    /// Returns the number of the empty disk.
    fn empty_disk(&mut self) -> u32;
    /// Returns the number of a disk that [replaces a lost one](Stable::lost).
    fn lost_disk(&mut self) -> u32;
    /// Returns the number of the disk that [replaces](Stable::replacement_disk) a particular lost one.
    fn replacement_disk(&mut self, _lost: u32) -> u32 {
        self.lost_disk()
    }
    /// Returns the fingerprint of a state, after a permutation if one is given.
    fn state_print(&self, state: u32, names: Option<&NodePermutation>) -> u64;
    /// Returns the fingerprint of a disk, after a permutation if one is given.
    fn disk_print(&self, disk: u32, names: Option<&NodePermutation>) -> u64;
    /// Returns the fingerprint of a message, after a permutation if one is given.
    fn message_print(&self, message: u32, names: Option<&NodePermutation>) -> u64;
    /// Returns the nodes that are interchangeable, if there are any.
    fn symmetry(&self) -> Option<Interchangeable>;
    /// Returns the [digest](Cluster::digest) of a message, and that of the message
    /// [without learning](Reductions::without_learning).
    fn digests(&self, message: u32) -> (u64, u64);
    /// See [`Message::kind`].
    fn kind(&self, message: u32) -> u8;
    /// See [`Reductions::learning_is_passive`].
    fn learning_is_passive(&self) -> bool;
    /// Returns whether nothing remains of a message [without learning](Reductions::without_learning).
    fn serves_learning_only(&self, message: u32) -> bool;
    /// See [`Reductions::is_obsolete`].
    fn is_obsolete(&self, state: u32, from: NodeId, message: u32) -> bool;
    /// See [`Reductions::delivery_effect`].
    fn delivery_effect(&self, message: u32) -> DeliveryEffect;
    /// See [`Reductions::supersedes`].
    fn supersedes(&self, later: u32, earlier: u32) -> bool;
    /// See [`Inspect::summary`].
    fn summary(&self, state: u32) -> NodeSummary;
    /// Returns the commit index of a state. That of a program can lie beyond its log, where its summary stops.
    fn commit_index(&self, state: u32) -> u64 {
        self.summary(state).committed
    }
    /// See [`Inspect::log_entry`].
    fn log_entry(&self, state: u32, position: u64) -> Option<LogEntry>;
    /// See [`Message::fields`].
    fn message_fields(&self, message: u32, value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)>;
    /// Returns the variables of a state with their values as text. See [`Inspect::variables`].
    fn state_fields(&self, _state: u32, _value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)> {
        Vec::new()
    }
    /// Returns the contents of a disk as text, by key.
    fn disk_fields(&self, _disk: u32, _value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)> {
        Vec::new()
    }
    /// Returns the number of states, disks and messages.
    fn sizes(&self) -> [usize; 3];
    /// Takes over the states, the disks and the messages in `slots` of a running cluster. `canonicalize` is as in
    /// [`HandlerOptions`]. `None` if `cluster` runs another protocol.
    fn adopt(&mut self, cluster: &dyn Cluster, slots: &[u32], canonicalize: bool) -> Option<Adopted>;
}

/// What [`ErasedProtocol::adopt`] has taken over, as numbers.
#[derive(Clone, Debug, Default)]
pub struct Adopted {
    /// The state of each node, and its disk after all pending writes.
    pub nodes: Vec<(Option<u32>, u32)>,
    /// The messages.
    pub messages: Vec<u32>,
}

struct Handlers<P: Protocol> {
    config: P::Config,
    liars: NodeSet,
    /// Whether the [invariants](Inspect::check_invariants) must hold: the protocol is correct, and no disk was lost.
    keeps_invariants: bool,
    symmetry: Option<Symmetry<P>>,
    states: Table<P>,
    disks: Table<P::Stable>,
    messages: Table<P::Message>,
}

/// Creates the handlers of `P`. An error is the protocol's own sentence.
pub fn build<P: Inspect + Reductions>(setup: &Setup<'_>) -> Result<Box<dyn ErasedProtocol>, String> {
    let config = P::configure(setup)?;
    Ok(Box::new(Handlers::<P> {
        symmetry: P::symmetry(&config),
        config,
        liars: liars::Liars::read(setup)?.nodes,
        keeps_invariants: setup.variant == "correct",
        states: Table::default(),
        disks: Table::default(),
        messages: Table::default(),
    }))
}

impl<P: Inspect + Reductions> ErasedProtocol for Handlers<P> {
    fn info(&self) -> &'static ProtocolInfo {
        P::INFO
    }

    fn lies(&self, node: NodeId) -> bool {
        self.liars.contains(node)
    }

    fn handle(
        &mut self,
        options: HandlerOptions,
        node: NodeId,
        state: u32,
        disk: u32,
        input: Input,
        chooser: &mut dyn Chooser,
        out: &mut Vec<NumberedEffect>,
    ) -> u32 {
        let Handlers { config, states, disks, messages, keeps_invariants, .. } = self;
        let (effects, sent, writes) = &mut Default::default();
        // A clock says nothing here: timers are steps.
        let mut ctx = Context::new(effects, sent, writes, chooser, 0);
        let mut after = match input {
            Input::Start => P::start(config, node, disks.get(disk), &mut ctx),
            _ => states.get(state).clone(),
        };
        match input {
            Input::Start => {}
            Input::Message { from, message } => after.on_message(config, from, messages.get(message).clone(), &mut ctx),
            Input::Timer(timer) => after.on_timer(config, P::Timer::ALL[usize::from(timer)].0, &mut ctx),
            Input::Request(command) => after.on_request(config, command, &mut ctx),
        }
        if cfg!(debug_assertions) && *keeps_invariants {
            after.check_invariants(config);
        }
        let mut durable = None;
        for &effect in effects.iter() {
            out.push(match effect {
                Effect::Persist => {
                    let mut written = disks.get(durable.unwrap_or(disk)).clone();
                    written.apply(&writes.pop_front().expect("a write under way"));
                    let id = disks.put(written);
                    durable = Some(id);
                    NumberedEffect::Persist(id)
                }
                Effect::Send { to, slot, .. } => {
                    let message = sent.remove(slot as usize);
                    let shortcut = || P::delivery_effect(config, &message) == DeliveryEffect::Shortcut;
                    if !options.send_shortcuts && to != node && shortcut() {
                        continue;
                    }
                    let message = if options.omit_learning { P::without_learning(message) } else { Some(message) };
                    let Some(message) = message else { continue };
                    NumberedEffect::Send { to, message: messages.put(message) }
                }
                other => NumberedEffect::Other(other),
            });
        }
        if options.canonicalize {
            after.canonicalize(config);
        }
        states.put(after)
    }

    fn empty_disk(&mut self) -> u32 {
        self.disks.put(P::Stable::default())
    }

    fn lost_disk(&mut self) -> u32 {
        self.keeps_invariants = false;
        self.disks.put(P::Stable::lost())
    }

    fn replacement_disk(&mut self, lost: u32) -> u32 {
        self.keeps_invariants = false;
        let replacement = self.disks.get(lost).replacement_disk();
        self.disks.put(replacement)
    }

    fn state_print(&self, state: u32, names: Option<&NodePermutation>) -> u64 {
        print(&self.states, state, names, self.symmetry.as_ref().map(|symmetry| symmetry.state))
    }

    fn disk_print(&self, disk: u32, names: Option<&NodePermutation>) -> u64 {
        print(&self.disks, disk, names, self.symmetry.as_ref().map(|symmetry| symmetry.disk))
    }

    fn message_print(&self, message: u32, names: Option<&NodePermutation>) -> u64 {
        print(&self.messages, message, names, self.symmetry.as_ref().map(|symmetry| symmetry.message))
    }

    fn symmetry(&self) -> Option<Interchangeable> {
        self.symmetry.as_ref().map(|symmetry| symmetry.nodes)
    }

    fn digests(&self, message: u32) -> (u64, u64) {
        let message = self.messages.get(message);
        let whole = Digest::of(message);
        (whole, P::without_learning(message.clone()).map_or(whole, |rest| Digest::of(&rest)))
    }

    fn kind(&self, message: u32) -> u8 {
        self.messages.get(message).kind()
    }

    fn learning_is_passive(&self) -> bool {
        P::learning_is_passive(&self.config)
    }

    fn serves_learning_only(&self, message: u32) -> bool {
        P::without_learning(self.messages.get(message).clone()).is_none()
    }

    fn is_obsolete(&self, state: u32, from: NodeId, message: u32) -> bool {
        self.states.get(state).is_obsolete(&self.config, from, self.messages.get(message))
    }

    fn delivery_effect(&self, message: u32) -> DeliveryEffect {
        P::delivery_effect(&self.config, self.messages.get(message))
    }

    fn supersedes(&self, later: u32, earlier: u32) -> bool {
        P::supersedes(&self.config, self.messages.get(later), self.messages.get(earlier))
    }

    fn summary(&self, state: u32) -> NodeSummary {
        self.states.get(state).summary(&self.config)
    }

    fn log_entry(&self, state: u32, position: u64) -> Option<LogEntry> {
        self.states.get(state).log_entry(position)
    }

    fn message_fields(&self, message: u32, value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)> {
        self.messages.get(message).fields(value)
    }

    fn state_fields(&self, state: u32, value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)> {
        self.states.get(state).variables(value).into_iter().map(|variable| (variable.name, variable.value)).collect()
    }

    fn disk_fields(&self, disk: u32, _value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)> {
        vec![("disk", format!("{:?}", self.disks.get(disk)))]
    }

    fn sizes(&self) -> [usize; 3] {
        [self.states.count(), self.disks.count(), self.messages.count()]
    }

    fn adopt(&mut self, cluster: &dyn Cluster, slots: &[u32], canonicalize: bool) -> Option<Adopted> {
        let nodes = cluster.any().downcast_ref::<RunningNodes<P>>()?;
        self.keeps_invariants &= nodes.keeps_invariants;
        let mut adopted = Adopted::default();
        for Member { state, mut disk, writes } in nodes.members.iter().cloned() {
            writes.iter().for_each(|write| disk.apply(write));
            let state = state.map(|mut state| {
                if canonicalize {
                    state.canonicalize(&self.config);
                }
                self.states.put(state)
            });
            adopted.nodes.push((state, self.disks.put(disk)));
        }
        adopted.messages = slots.iter().map(|slot| self.messages.put(nodes.message(*slot).clone())).collect();
        Some(adopted)
    }
}
