//! The [`Protocol`] trait, and the types that all protocols share with the engine.
//!
//! A protocol is a deterministic state machine ([`Protocol`]). A handler runs at one instant and emits an **ordered
//! list of effects** ([`Effect`]) through its [`Context`]. Nothing here reads a clock, asks for entropy or uses a hash
//! map, so that a recording produces the same trace on every platform.
//!
//! `docs/adding-a-protocol.md` builds a protocol step by step.
//!
//! Protocol authors need only this module. Nodes, values and commands are in `types.rs`; protocol metadata is in
//! `info.rs` and `model.rs`; state inspection is in `inspect.rs`, `roles.rs` and `datum.rs`; message inspection is in
//! `contents.rs` and `fields.rs`; pseudocode is in `pseudocode.rs`; and state-space reductions are in `reductions.rs`.

pub mod acceptance;
mod contents;
mod datum;
mod error;
mod fields;
pub mod growing_timeouts;
mod info;
mod inspect;
pub mod known_settings;
pub mod liars;
mod model;
pub mod pseudocode;
mod reductions;
mod roles;
pub mod twins;
mod types;

pub use contents::*;
pub use datum::*;
pub use error::SettingsError;
pub use fields::*;
pub use info::*;
pub use inspect::*;
pub use model::*;
pub use pseudocode::Pseudocode;
pub use reductions::*;
pub use roles::*;
pub use types::*;

use pseudocode::{AppliedRule, Operands, TypedRule};
use slab::Slab;
use std::collections::VecDeque;
use std::fmt::Debug;
use std::hash::Hash;

/// An internal event that a protocol reports to the property checks, which cannot observe it from outside (a history
/// variable in the sense of TLA+). Facts never influence what nodes do. `docs/adding-a-protocol.md` lists the facts
/// that each property needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fact {
    /// The node believes from now on that it leads `epoch`. Shown in the timeline.
    Leads { epoch: u64 },
    /// The node no longer believes that it leads.
    StepsDown,
    /// The current epoch of the node (term, promised ballot, view) is now `epoch`.
    Epoch { epoch: u64 },
    /// The node voted for `candidate` in `epoch`. Only tests read it.
    Votes { epoch: u64, candidate: NodeId },
    /// The log of the node now has `command` of `epoch` at `position`, in place of an earlier entry if there was one.
    /// Later entries stay.
    Appends { position: u64, epoch: u64, command: Command },
    /// The node removed all entries from index `from` on.
    Truncates { from: u64 },
    /// A snapshot replaces the entries up to `position`. Later entries stay.
    Compacts { position: u64 },
    /// The node knows that everything up to `position` is committed.
    Commits { position: u64 },
    /// The node knows that `members` are the members of the cluster from `position` on.
    Members { position: u64, members: NodeSet },
    /// A proposer proposes `command` in `ballot` at `position` (Paxos 2a). The index is 1 if one value is decided.
    Proposes { position: u64, ballot: u64, command: Command },
    /// An acceptor accepts `command` in `ballot` at `position` (Paxos 2b).
    Accepts { position: u64, ballot: u64, command: Command },
    /// A learner knows that a quorum has accepted `command` in `ballot` at `position`. Only tests read it.
    Learns { position: u64, ballot: u64, command: Command },
    /// A message arrived after the end of the round that it belongs to.
    Late,
}

impl Fact {
    /// Returns whether the fact is a change of leadership. A run needs these facts even if no property is checked,
    /// because a script can refer to the current leader.
    pub fn is_about_leader(&self) -> bool {
        matches!(self, Fact::Leads { .. } | Fact::StepsDown)
    }
}

/// A side effect that a handler requests. Effects are executed in order. A crash may cut the list short before any
/// [`Effect::Persist`]. The methods of [`Context`] describe each effect.
///
/// An effect only refers to its message or its write, so that the effects of all protocols have the same type.
#[derive(Clone, Copy, Debug)]
pub enum Effect {
    /// See [`Context::persist`]. The data is the next item in the node's [`Writes`].
    Persist,
    /// See [`Context::send`]. `slot` is the index of the message in [`Messages`].
    Send { to: NodeId, slot: u32, kind: u8 },
    /// See [`Context::set_timer`]. `timer` is a [`Timer::index`].
    SetTimer { timer: u8, min: u64, max: u64 },
    /// See [`Context::cancel_timer`].
    CancelTimer(u8),
    /// See [`Context::deliver`].
    Deliver { position: u64, command: Command },
    /// See [`Context::deliver_unchecked`].
    DeliverUnchecked { position: u64, command: Command },
    /// See [`Context::redirect`].
    Redirect { command: Command, to: Option<NodeId> },
    /// See [`Context::reply`].
    Reply(Command),
    /// See [`Context::answer`].
    Answer(Command),
    /// See [`Context::take_snapshot`].
    TakeSnapshot(u64),
    /// See [`Context::install_snapshot`].
    InstallSnapshot(SnapshotRef),
    /// See [`Context::observe`].
    Observe(Fact),
}

/// The messages in flight, indexed by slot.
pub type Messages<P> = Slab<<P as Protocol>::Message>;

/// The writes of one node that are not durable yet, the oldest first.
pub type Writes<P> = VecDeque<<<P as Protocol>::Stable as Stable>::Write>;

/// The source of a protocol's random choices. The simulator uses a seeded generator, and the checker enumerates every
/// outcome.
pub trait Chooser {
    /// Returns a number in `0..bound`. `bound` is at least 1.
    fn choose(&mut self, bound: u32) -> u32;
}

/// A handler's interface to its environment. Collects the handler's effects in order.
pub struct Context<'a, P: Protocol> {
    effects: &'a mut Vec<Effect>,
    messages: &'a mut Messages<P>,
    writes: &'a mut Writes<P>,
    chooser: &'a mut dyn Chooser,
    local_now: u64,
    /// Collects the reported rules, or `None` if reporting is off.
    applied: Option<&'a mut Vec<AppliedRule>>,
    /// The factor of the node's [growing timeouts](growing_timeouts), or `None` if they are fixed.
    pub(crate) timeout_factor: Option<&'a mut u64>,
}

impl<'a, P: Protocol> Context<'a, P> {
    /// Creates a context that adds to `effects`, `messages` and `writes`. `local_now` is the node's local time in
    /// microseconds.
    pub fn new(
        effects: &'a mut Vec<Effect>,
        messages: &'a mut Messages<P>,
        writes: &'a mut Writes<P>,
        chooser: &'a mut dyn Chooser,
        local_now: u64,
    ) -> Self {
        Context { effects, messages, writes, chooser, local_now, applied: None, timeout_factor: None }
    }

    /// Returns a context that adds the rules that the handler reports to `applied`.
    pub fn reporting_to(self, applied: &'a mut Vec<AppliedRule>) -> Self {
        Context { applied: Some(applied), ..self }
    }

    /// Reports that the handler applies `rule` of its [pseudocode](Protocol::PSEUDOCODE), with the values that its
    /// decision was based on. A report is not an effect and never changes a run. Unless the event is being explained,
    /// it costs one comparison.
    #[inline]
    pub fn report<const N: usize>(&mut self, rule: TypedRule<N>, operands: impl Operands<N>) {
        if let Some(applied) = &mut self.applied {
            pseudocode::record(applied, rule, operands);
        }
    }

    /// Returns whether reports are kept. Use it only to skip work that is needed solely for a report.
    #[inline]
    pub fn is_reporting(&self) -> bool {
        self.applied.is_some()
    }

    /// Removes and returns the message that the handler is about to receive.
    pub(crate) fn take_message(&mut self, slot: u32) -> P::Message {
        self.messages.remove(slot as usize)
    }

    /// Writes to the disk of the node. All effects after it wait until the write is durable.
    #[inline]
    pub fn persist(&mut self, write: <P::Stable as Stable>::Write) {
        self.writes.push_back(write);
        self.effects.push(Effect::Persist);
    }

    /// Sends `message` to `to`. A message that a node sends to itself arrives at once and is never lost.
    #[inline]
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        let kind = message.kind();
        let slot = self.messages.insert(message) as u32;
        self.effects.push(Effect::Send { to, slot, kind });
    }

    /// Sends `message` to each of `nodes`, in ascending order.
    pub(crate) fn send_each(&mut self, nodes: NodeSet, message: &P::Message) {
        nodes.iter().for_each(|node| self.send(node, message.clone()));
    }

    /// Arms `timer`, which fires after `min` to `max` microseconds of the node's own clock. Replaces a pending timer of the
    /// same kind.
    pub fn set_timer(&mut self, timer: P::Timer, min: u64, max: u64) {
        debug_assert!(min <= max);
        self.effects.push(Effect::SetTimer { timer: timer.index(), min, max });
    }

    /// Disarms `timer`.
    pub fn cancel_timer(&mut self, timer: P::Timer) {
        self.effects.push(Effect::CancelTimer(timer.index()));
    }

    /// Hands `command` to the application at `position`, and answers its client if the client has asked this node.
    ///
    /// A node delivers indexes 1, 2, 3, … without a gap. In consensus on one value, delivery at index 1 is the decision.
    /// In broadcasts, each node counts its own deliveries.
    pub fn deliver(&mut self, position: u64, command: Command) {
        self.effects.push(Effect::Deliver { position, command });
    }

    /// Delivers `command` to an application that does not deduplicate commands. Only for broken variants.
    pub fn deliver_unchecked(&mut self, position: u64, command: Command) {
        self.effects.push(Effect::DeliverUnchecked { position, command });
    }

    /// Redirects the client of `command` to another node. `to` is the leader, if this node knows it.
    pub fn redirect(&mut self, command: Command, to: Option<NodeId>) {
        self.effects.push(Effect::Redirect { command, to });
    }

    /// Answers the client of a command that this node has already delivered. The application keeps the last result of each
    /// client.
    pub fn reply(&mut self, command: Command) {
        self.effects.push(Effect::Reply(command));
    }

    /// Answers a read-only command from the current state of the application, without a log entry.
    pub fn answer(&mut self, command: Command) {
        self.effects.push(Effect::Answer(command));
    }

    /// Takes a snapshot of the application after `position`, which must be the last delivered one. `me` is the node itself.
    pub fn take_snapshot(&mut self, me: NodeId, position: u64) -> SnapshotRef {
        self.effects.push(Effect::TakeSnapshot(position));
        SnapshotRef { taken_by: me, position }
    }

    /// Replaces the state of the application by a snapshot. Delivery continues after the snapshot's index.
    pub fn install_snapshot(&mut self, snapshot: SnapshotRef) {
        self.effects.push(Effect::InstallSnapshot(snapshot));
    }

    /// Reports `fact` to the property checks.
    pub fn observe(&mut self, fact: Fact) {
        self.effects.push(Effect::Observe(fact));
    }

    /// Returns a random number in `0..bound`. `bound` must be at least 1. A protocol has no other randomness.
    pub fn choose(&mut self, bound: u32) -> u32 {
        assert!(bound > 0, "choose needs at least one alternative");
        self.chooser.choose(bound)
    }

    /// Returns the node's own clock in microseconds. It may drift and jump, and in the asynchronous model it means nothing.
    pub fn local_now(&self) -> u64 {
        self.local_now
    }
}

/// A node's stable storage, which survives a crash. A write describes a change, so that appending to a long log costs
/// one entry.
pub trait Stable: Clone + Default + Eq + Hash + Debug + Send + Sync + 'static {
    /// An atomic write.
    type Write: Clone + Debug + Send + Sync;
    /// Applies a write to the disk.
    fn apply(&mut self, write: &Self::Write);
    /// Returns the storage of a node that has lost its disk, which is empty by default. A protocol can instead mark the
    /// disk as a replacement, as an operator would.
    fn lost() -> Self {
        Self::default()
    }
    /// Returns the disk that replaces this one when it is lost: by default [`Stable::lost`]. A protocol can carry over
    /// data that it keeps on the disk only to model something else, such as the identity of TCP connections.
    fn replacement_disk(&self) -> Self {
        Self::lost()
    }
}

/// The messages of a protocol: one enum with the paper's names.
pub trait Message: Clone + Ord + Hash + Debug + Send + Sync + 'static {
    /// The kinds of messages, indexed by [`Message::kind`].
    const KINDS: &'static [MessageKind];
    /// Returns the index of the message's kind in [`Message::KINDS`].
    fn kind(&self) -> u8;
    /// Returns all fields under the paper's names. If there are none, a trace falls back to [`Message::fields`].
    fn data(&self) -> Fields {
        Vec::new()
    }
    /// Returns the fields as text. `value` returns the text of a value.
    fn fields(&self, value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)> {
        self.data().iter().map(|(name, field)| (*name, field.show(value))).collect()
    }
    /// Returns the message's purpose and payload in protocol-independent terms.
    fn contents(&self) -> Contents;
    /// Returns `false` for a rejection, which the page draws with a minus sign.
    fn positive(&self) -> bool {
        true
    }
    /// Returns which twin of a [Byzantine node](liars) sent the message, 0 or 1.
    fn twin(&self) -> u8 {
        0
    }
}

/// Implements [`Message::KINDS`] and [`Message::kind`] for an enum, from one list of its variants.
macro_rules! message_kinds {
    ($($case:ident => $kind:expr),+ $(,)?) => {
        const KINDS: &'static [MessageKind] = &[$($kind),+];

        fn kind(&self) -> u8 {
            enum Kind {
                $($case),+
            }
            match self {
                $(Self::$case { .. } => Kind::$case as u8),+
            }
        }
    };
}
pub(crate) use message_kinds;

/// A kind of message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageKind {
    /// The paper's name, which scenarios use too.
    pub name: &'static str,
    /// An abbreviation of up to four characters.
    pub short: &'static str,
    /// Whether this is a response to another message.
    pub reply: bool,
    /// Whether the message is sent periodically even without new information. The stall diagnosis does not wait for
    /// such messages.
    pub heartbeat: bool,
}

impl MessageKind {
    /// Creates a kind that is neither a response nor a heartbeat.
    pub const fn new(name: &'static str, short: &'static str) -> Self {
        MessageKind { name, short, reply: false, heartbeat: false }
    }

    /// Marks the kind as a response to another message.
    pub const fn reply(self) -> Self {
        MessageKind { reply: true, ..self }
    }

    /// Marks the kind as a heartbeat, which is sent periodically even without new information.
    pub const fn heartbeat(self) -> Self {
        MessageKind { heartbeat: true, ..self }
    }
}

/// A kind of timer. A node has at most one pending timer of each kind, and a protocol at most eight kinds.
pub trait Timer: Copy + Ord + Hash + Debug + Send + Sync + 'static {
    /// All kinds with their names, which the `fire` step of a scenario uses.
    const ALL: &'static [(Self, &'static str)];
    /// Returns the index in [`Timer::ALL`].
    fn index(self) -> u8 {
        Self::ALL.iter().position(|(timer, _)| *timer == self).expect("a timer of ALL") as u8
    }
}

/// A protocol: a deterministic state machine, one instance for each node.
///
/// Implementing this trait is enough to run a protocol. [`Inspect`] shows its state on the page, and [`Reductions`]
/// makes exhaustive searches smaller; an empty `impl` of each is enough to begin with.
pub trait Protocol: Clone + Eq + Hash + Debug + Sized + Send + Sync + 'static {
    /// The settings as the handlers read them: cluster size, quorums, timeouts, variant.
    type Config: Clone + Debug + Send + Sync + 'static;
    /// The messages: one enum with the paper's names.
    type Message: Message;
    /// The kinds of timers.
    type Timer: Timer;
    /// The state that survives a crash.
    type Stable: Stable;

    /// The description of the protocol.
    const INFO: &'static ProtocolInfo;
    /// The fault model, leader model, phases and timing requirements.
    const MODEL: ProtocolModel = ProtocolModel::implied_by(Self::INFO);
    /// The pseudocode that the page shows beside a run. The handlers [report](Context::report) its rules.
    const PSEUDOCODE: Option<&'static Pseudocode> = None;

    /// Reads the settings. The error message names the invalid setting ("quorum must be …").
    fn configure(setup: &Setup<'_>) -> Result<Self::Config, String>;
    /// Starts a node, for the first time or after a crash, using only the state on its disk.
    ///
    /// The application is empty after a restart: the node delivers its commands again, from index 1.
    fn start(config: &Self::Config, me: NodeId, stable: &Self::Stable, ctx: &mut Context<Self>) -> Self;
    /// Handles a message.
    fn on_message(&mut self, config: &Self::Config, from: NodeId, message: Self::Message, ctx: &mut Context<Self>);
    /// Handles a timer that has fired. The timer is no longer armed.
    fn on_timer(&mut self, config: &Self::Config, timer: Self::Timer, ctx: &mut Context<Self>);
    /// Handles a client's command.
    fn on_request(&mut self, config: &Self::Config, command: Command, ctx: &mut Context<Self>);
    /// Handles a client's read-only command. By default it is ordered like any other command.
    fn on_read(&mut self, config: &Self::Config, command: Command, ctx: &mut Context<Self>) {
        self.on_request(config, command, ctx);
    }
    /// Makes a [Byzantine node](liars) start equivocating. The engine implements this for every protocol that supports
    /// Byzantine nodes.
    fn turn_byzantine(&mut self) {}
}
