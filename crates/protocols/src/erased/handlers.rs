//! Type-erased protocol handlers for the checker. States, disks and messages are interned as integer ids, so that the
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
    /// A client submits a command.
    Request(Command),
}

/// An effect of a handler, with interned ids for disks and messages.
#[derive(Clone, Copy, Debug)]
pub enum NumberedEffect {
    /// A write, with the id of the resulting disk.
    Persist(u32),
    /// Send a message.
    Send { to: NodeId, message: u32 },
    /// Any other effect.
    Other(Effect),
}

/// The reductions that are applied while a handler runs.
#[derive(Clone, Copy, Debug)]
pub struct HandlerOptions {
    /// Messages are sent without the parts that only announce decisions; see [`Reductions::without_learning`].
    pub omit_learning: bool,
    /// States are canonicalized; see [`Reductions::canonicalize`].
    pub canonicalize: bool,
    /// Messages that are a [`DeliveryEffect::Shortcut`] are sent nevertheless.
    pub send_shortcuts: bool,
}

/// Returns the fingerprint of an item of `table`, after a permutation if one is given.
fn permuted_fingerprint<T: Clone + Hash>(
    table: &Table<T>,
    item: u32,
    permutation: Option<&NodePermutation>,
    permute: Option<fn(&mut T, &NodePermutation)>,
) -> u64 {
    let (Some(permutation), Some(permute)) = (permutation, permute) else { return table.fingerprint(item) };
    let mut item = table.get(item).clone();
    permute(&mut item, permutation);
    fingerprint::of(&item)
}

/// The handlers of a protocol over interned states, disks and messages.
pub trait ErasedProtocol: Send + Sync {
    /// Returns the description of the protocol.
    fn info(&self) -> &'static ProtocolInfo;
    /// Runs a handler of `node` on `state` (ignored for [`Input::Start`]) and `disk`. Returns the id of the resulting
    /// state.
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
    /// Returns whether `node` is [Byzantine](liars).
    fn is_byzantine(&self, _node: NodeId) -> bool {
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
    /// Returns the id of the empty disk.
    fn empty_disk(&mut self) -> u32;
    /// Returns the id of a disk that [replaces a lost one](Stable::lost).
    fn lost_disk(&mut self) -> u32;
    /// Returns the id of the disk that [replaces](Stable::replacement_disk) a particular lost one.
    fn replacement_disk(&mut self, _lost: u32) -> u32 {
        self.lost_disk()
    }
    /// Returns the fingerprint of a state, after a permutation if one is given.
    fn state_print(&self, state: u32, permutation: Option<&NodePermutation>) -> u64;
    /// Returns the fingerprint of a disk, after a permutation if one is given.
    fn disk_print(&self, disk: u32, permutation: Option<&NodePermutation>) -> u64;
    /// Returns the fingerprint of a message, after a permutation if one is given.
    fn message_print(&self, message: u32, permutation: Option<&NodePermutation>) -> u64;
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
    /// Returns the commit index of a state. A program's commit index can lie beyond the end of its log, whereas its
    /// summary is clamped to the log.
    fn commit_index(&self, state: u32) -> u64 {
        self.summary(state).committed
    }
    /// See [`Inspect::log_entry`].
    fn log_entry(&self, state: u32, index: u64) -> Option<LogEntry>;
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
    /// Interns the states, the disks and the messages in `slots` of a running cluster. `canonicalize` is as in
    /// [`HandlerOptions`]. `None` if `cluster` runs another protocol.
    fn adopt(&mut self, cluster: &dyn Cluster, slots: &[u32], canonicalize: bool) -> Option<Adopted>;
}

/// The ids that [`ErasedProtocol::adopt`] has assigned.
#[derive(Clone, Debug, Default)]
pub struct Adopted {
    /// The state of each node, and its disk after all pending writes.
    pub nodes: Vec<(Option<u32>, u32)>,
    /// The message in each of the requested slots.
    pub messages: Vec<u32>,
}

struct Handlers<P: Protocol> {
    config: P::Config,
    byzantine: NodeSet,
    /// Whether the [invariants](Inspect::check_invariants) must hold: the protocol is correct, and no disk was lost.
    checks_invariants: bool,
    symmetry: Option<Symmetry<P>>,
    states: Table<P>,
    disks: Table<P::Stable>,
    messages: Table<P::Message>,
}

/// Creates the handlers of `P`. Fails with the protocol's error message if a setting is invalid.
pub fn build<P: Inspect + Reductions>(setup: &Setup<'_>) -> Result<Box<dyn ErasedProtocol>, SettingsError> {
    let config = P::configure(setup).map_err(|message| SettingsError::Configure { message })?;
    Ok(Box::new(Handlers::<P> {
        symmetry: P::symmetry(&config),
        config,
        byzantine: liars::ByzantineConfig::read(setup)?.nodes,
        checks_invariants: setup.variant == "correct",
        states: Table::default(),
        disks: Table::default(),
        messages: Table::default(),
    }))
}

impl<P: Inspect + Reductions> ErasedProtocol for Handlers<P> {
    fn info(&self) -> &'static ProtocolInfo {
        P::INFO
    }

    fn is_byzantine(&self, node: NodeId) -> bool {
        self.byzantine.contains(node)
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
        let Handlers { config, states, disks, messages, checks_invariants, .. } = self;
        let (effects, sent, writes) = &mut Default::default();
        // The checker has no clock: a timer firing is an ordinary step. So local time is always 0.
        let mut ctx = Context::new(effects, sent, writes, chooser, 0);
        let mut next_state = match input {
            Input::Start => P::start(config, node, disks.get(disk), &mut ctx),
            _ => states.get(state).clone(),
        };
        match input {
            Input::Start => {}
            Input::Message { from, message } => {
                next_state.on_message(config, from, messages.get(message).clone(), &mut ctx)
            }
            Input::Timer(timer) => next_state.on_timer(config, P::Timer::ALL[usize::from(timer)].0, &mut ctx),
            Input::Request(command) => next_state.on_request(config, command, &mut ctx),
        }
        if cfg!(debug_assertions) && *checks_invariants {
            next_state.check_invariants(config);
        }
        let mut current_disk = disk;
        for &effect in effects.iter() {
            out.push(match effect {
                Effect::Persist => {
                    let mut written = disks.get(current_disk).clone();
                    written.apply(&writes.pop_front().expect("a write under way"));
                    current_disk = disks.put(written);
                    NumberedEffect::Persist(current_disk)
                }
                Effect::Send { to, slot, .. } => {
                    let message = sent.remove(slot as usize);
                    let is_shortcut = || P::delivery_effect(config, &message) == DeliveryEffect::Shortcut;
                    if !options.send_shortcuts && to != node && is_shortcut() {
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
            next_state.canonicalize(config);
        }
        states.put(next_state)
    }

    fn empty_disk(&mut self) -> u32 {
        self.disks.put(P::Stable::default())
    }

    fn lost_disk(&mut self) -> u32 {
        self.checks_invariants = false;
        self.disks.put(P::Stable::lost())
    }

    fn replacement_disk(&mut self, lost: u32) -> u32 {
        self.checks_invariants = false;
        let replacement = self.disks.get(lost).replacement_disk();
        self.disks.put(replacement)
    }

    fn state_print(&self, state: u32, permutation: Option<&NodePermutation>) -> u64 {
        permuted_fingerprint(&self.states, state, permutation, self.symmetry.as_ref().map(|symmetry| symmetry.state))
    }

    fn disk_print(&self, disk: u32, permutation: Option<&NodePermutation>) -> u64 {
        permuted_fingerprint(&self.disks, disk, permutation, self.symmetry.as_ref().map(|symmetry| symmetry.disk))
    }

    fn message_print(&self, message: u32, permutation: Option<&NodePermutation>) -> u64 {
        permuted_fingerprint(
            &self.messages,
            message,
            permutation,
            self.symmetry.as_ref().map(|symmetry| symmetry.message),
        )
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

    fn log_entry(&self, state: u32, index: u64) -> Option<LogEntry> {
        self.states.get(state).log_entry(index)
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
        self.checks_invariants &= nodes.checks_invariants;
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
