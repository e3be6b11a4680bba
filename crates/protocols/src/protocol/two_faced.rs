//! Any protocol, with some nodes that [lie](super::liars).
//!
//! A liar runs the protocol twice. Each face exchanges messages with its own audience, and with the same face of the other
//! liars. Every second client talks to the second face. The faces share the node's timers, and only the first one writes to its
//! disk. Neither delivers or answers a client: the properties speak of honest nodes.

use super::acceptance::Acceptances;
use super::liars::Liars;
use super::*;
use std::hash::Hasher;

/// One node, honest or not.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TwoFaced<P> {
    first: P,
    /// `None` while the node is honest.
    second: Option<P>,
    /// For each face, the timers that it has armed: a bit for each one.
    armed: [u8; 2],
    is_liar: bool,
}

/// The settings of the protocol, and the liars.
#[derive(Clone, Debug)]
pub struct Config<C> {
    inner: C,
    liars: Liars,
    /// Whether the protocol keeps its promises with this many liars.
    is_tolerated: bool,
}

/// A message, and the face that has sent it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Faced<M> {
    /// The message.
    pub message: M,
    /// 0 or 1.
    pub face: u8,
}

/// Until a node lies, the trace is the same as without liars.
impl<M: Hash> Hash for Faced<M> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.message.hash(hasher);
        if self.face > 0 {
            hasher.write_u8(self.face);
        }
    }
}

impl<M: Message> Message for Faced<M> {
    const KINDS: &'static [MessageKind] = M::KINDS;

    fn kind(&self) -> u8 {
        self.message.kind()
    }

    fn fields(&self, value: &dyn Fn(Value) -> String) -> Vec<(&'static str, String)> {
        self.message.fields(value)
    }

    fn data(&self) -> Fields {
        self.message.data()
    }

    fn face(&self) -> u8 {
        self.face
    }

    fn contents(&self) -> Contents {
        self.message.contents()
    }

    fn positive(&self) -> bool {
        self.message.positive()
    }
}

/// What a handler of one face has asked for.
struct Output<P: Protocol> {
    effects: Vec<Effect>,
    messages: Messages<P>,
    writes: Writes<P>,
}

impl<P: Protocol> TwoFaced<P> {
    /// Returns the state of a face, 0 or 1. An honest node has one state.
    pub fn face(&self, face: u8) -> &P {
        if face > 0 { self.second.as_ref().unwrap_or(&self.first) } else { &self.first }
    }

    /// Returns the face that gets a message.
    fn receiver(&self, liars: &Liars, from: NodeId, message: &Faced<P::Message>) -> u8 {
        let face = if liars.nodes.contains(from) { message.face } else { liars.audiences[1].contains(from).into() };
        if self.second.is_some() { face } else { 0 }
    }

    /// Runs a handler of a face.
    fn run(&mut self, liars: &Liars, face: u8, ctx: &mut Context<Self>, handler: impl FnOnce(&mut P, &mut Context<P>)) {
        let state = if face > 0 { self.second.as_mut().unwrap_or(&mut self.first) } else { &mut self.first };
        let ((), output) = collect(ctx, |inner| handler(state, inner));
        self.pass_on(liars, face, output, ctx);
    }

    fn pass_on(&mut self, liars: &Liars, face: u8, output: Output<P>, ctx: &mut Context<Self>) {
        let Output { effects, mut messages, mut writes } = output;
        let (lies, own) = (self.second.is_some(), usize::from(face));
        for effect in effects {
            match effect {
                Effect::Persist if face > 0 => {}
                Effect::Persist => ctx.persist(writes.pop_front().expect("a write for each effect")),
                Effect::Send { to, .. } if lies && liars.audiences[1 - own].contains(to) => {}
                Effect::Send { to, slot, .. } => ctx.send(to, Faced { message: messages.remove(slot as usize), face }),
                Effect::SetTimer { timer, .. } => {
                    self.armed[own] |= 1 << timer;
                    ctx.effects.push(effect);
                }
                Effect::CancelTimer(timer) => {
                    self.armed[own] &= !(1 << timer);
                    ctx.effects.extend((self.armed[1 - own] & 1 << timer == 0).then_some(effect));
                }
                Effect::Redirect { .. } => ctx.effects.push(effect),
                Effect::Observe(fact) if face == 0 && fact.is_about_leader() => ctx.effects.push(effect),
                _ if lies => {}
                _ => ctx.effects.push(effect),
            }
        }
    }

    /// Returns the face that gets a client's command.
    fn addressee(&self, command: Command) -> u8 {
        if self.second.is_some() { liars::face_for(command) } else { 0 }
    }
}

/// Runs a handler of the inner protocol, and returns what it has asked for.
fn collect<P: Protocol, T>(
    ctx: &mut Context<TwoFaced<P>>,
    handler: impl FnOnce(&mut Context<P>) -> T,
) -> (T, Output<P>) {
    let (mut effects, mut messages, mut writes) = Default::default();
    let mut inner = Context::new(&mut effects, &mut messages, &mut writes, &mut *ctx.chooser, ctx.local_now);
    inner.applied = ctx.applied.as_deref_mut();
    (handler(&mut inner), Output { effects, messages, writes })
}

impl<P: Protocol> Protocol for TwoFaced<P> {
    type Config = Config<P::Config>;
    type Message = Faced<P::Message>;
    type Timer = P::Timer;
    type Stable = P::Stable;

    const INFO: &'static ProtocolInfo = P::INFO;
    const MODEL: ProtocolModel = P::MODEL;
    const PSEUDOCODE: Option<&'static Pseudocode> = P::PSEUDOCODE;

    fn configure(setup: &Setup<'_>) -> Result<Self::Config, String> {
        let (inner, liars) = (P::configure(setup)?, Liars::read(setup)?);
        let is_tolerated =
            P::MODEL.faults == FaultModel::Byzantine && liars.nodes.len() <= liars::tolerable(setup.nodes);
        Ok(Config { inner, liars, is_tolerated })
    }

    fn start(config: &Self::Config, me: NodeId, stable: &P::Stable, ctx: &mut Context<Self>) -> Self {
        let (first, mut output) = collect(ctx, |inner| P::start(&config.inner, me, stable, inner));
        let mut node = TwoFaced { first, second: None, armed: [0; 2], is_liar: config.liars.nodes.contains(me) };
        if node.is_liar && config.liars.from_us == 0 {
            // It would deliver again what its first face has on the disk.
            output.effects.retain(|effect| !matches!(effect, Effect::Deliver { .. } | Effect::DeliverUnchecked { .. }));
        }
        node.pass_on(&config.liars, 0, output, ctx);
        if config.liars.from_us == 0 {
            node.begin_to_lie();
        }
        node
    }

    fn begin_to_lie(&mut self) {
        if self.is_liar && self.second.is_none() {
            (self.second, self.armed[1]) = (Some(self.first.clone()), self.armed[0]);
        }
    }

    fn on_message(&mut self, config: &Self::Config, from: NodeId, message: Self::Message, ctx: &mut Context<Self>) {
        let face = self.receiver(&config.liars, from, &message);
        self.run(&config.liars, face, ctx, |state, ctx| state.on_message(&config.inner, from, message.message, ctx));
    }

    fn on_timer(&mut self, config: &Self::Config, timer: P::Timer, ctx: &mut Context<Self>) {
        let bit = 1 << timer.index();
        let is_due = [self.armed[0] & bit != 0 || self.armed[1] & bit == 0, self.armed[1] & bit != 0];
        self.armed = self.armed.map(|armed| armed & !bit);
        for face in (0..2).filter(|face| is_due[usize::from(*face)]) {
            self.run(&config.liars, face, ctx, |state, ctx| state.on_timer(&config.inner, timer, ctx));
        }
    }

    fn on_request(&mut self, config: &Self::Config, command: Command, ctx: &mut Context<Self>) {
        self.run(&config.liars, self.addressee(command), ctx, |state, ctx| {
            state.on_request(&config.inner, command, ctx)
        });
    }

    fn on_read(&mut self, config: &Self::Config, command: Command, ctx: &mut Context<Self>) {
        self.run(&config.liars, self.addressee(command), ctx, |state, ctx| state.on_read(&config.inner, command, ctx));
    }
}

/// A liar shows its first face.
impl<P: Inspect> Inspect for TwoFaced<P> {
    fn summary(&self, config: &Self::Config) -> NodeSummary {
        self.first.summary(&config.inner)
    }

    fn second_summary(&self, config: &Self::Config) -> Option<(NodeSummary, NodeRole)> {
        self.second.as_ref().map(|face| (face.summary(&config.inner), face.role(&config.inner)))
    }

    fn second_log_entry(&self, position: u64) -> Option<LogEntry> {
        self.second.as_ref()?.log_entry(position)
    }

    fn role(&self, config: &Self::Config) -> NodeRole {
        self.first.role(&config.inner)
    }

    fn timer_purpose(&self, config: &Self::Config, timer: P::Timer) -> TimerPurpose {
        let is_own = self.armed[0] & 1 << timer.index() != 0;
        if is_own { self.first.timer_purpose(&config.inner, timer) } else { TimerPurpose::Other }
    }

    fn log_entry(&self, position: u64) -> Option<LogEntry> {
        self.first.log_entry(position)
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        self.first.variables(value)
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        self.first.data()
    }

    fn voted_for(&self) -> Option<NodeId> {
        self.first.voted_for()
    }

    fn lease_until(&self) -> Option<u64> {
        self.first.lease_until()
    }

    fn not_persisted(&self, config: &Self::Config) -> &'static [&'static str] {
        self.first.not_persisted(&config.inner)
    }

    fn waits(&self, config: &Self::Config) -> Vec<Wait> {
        if self.second.is_some() { Vec::new() } else { self.first.waits(&config.inner) }
    }

    fn holders(&self, config: &Self::Config, position: u64) -> Option<Quorum> {
        if self.second.is_some() { None } else { self.first.holders(&config.inner, position) }
    }

    fn counted_index(&self, config: &Self::Config, index: u64) -> u64 {
        self.first.counted_index(&config.inner, index)
    }

    /// The acceptances of a liar never count, because it can deny them later.
    fn acceptances(&self, config: &Self::Config, disk: &Self::Stable) -> Option<Acceptances> {
        if self.is_liar { None } else { self.first.acceptances(&config.inner, disk) }
    }

    fn accepted_entry(&self, disk: &Self::Stable, index: u64) -> Option<LogEntry> {
        self.first.accepted_entry(disk, index)
    }

    fn retained_entries(&self) -> Vec<(u64, LogEntry)> {
        self.first.retained_entries()
    }

    fn contents_of(&self, message: &Self::Message) -> Contents {
        self.face(message.face).contents_of(&message.message)
    }

    fn recovering(&self) -> bool {
        self.first.recovering()
    }

    fn check_invariants(&self, config: &Self::Config) {
        if config.is_tolerated && !self.is_liar {
            self.first.check_invariants(&config.inner);
        }
    }
}

/// Only the reductions that rest on a node's own state carry over. The others assume that all nodes are honest.
impl<P: Reductions> Reductions for TwoFaced<P> {
    fn canonicalize(&mut self, config: &Self::Config) {
        self.first.canonicalize(&config.inner);
        self.second.iter_mut().for_each(|second| second.canonicalize(&config.inner));
    }

    fn is_obsolete(&self, config: &Self::Config, from: NodeId, message: &Self::Message) -> bool {
        self.second.is_none() && !self.is_liar && self.first.is_obsolete(&config.inner, from, &message.message)
    }
}
