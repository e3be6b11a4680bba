//! A wrapper that adds [Byzantine nodes](super::liars) to any protocol.
//!
//! A Byzantine node runs two copies of the protocol, its twins (*faces* in public names). Each twin exchanges messages
//! with its own subset of the honest nodes, and with the corresponding twin of the other Byzantine nodes. Clients with
//! odd ids talk to the second twin. The twins share the node's timers, and only the first one writes to the disk.
//! Neither delivers commands or answers clients, because the properties apply only to honest nodes.

use super::acceptance::Acceptances;
use super::liars::ByzantineConfig;
use super::*;
use std::hash::Hasher;

/// A node of protocol `P`, either honest or Byzantine.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Twins<P> {
    first: P,
    /// `None` while the node is honest.
    second: Option<P>,
    /// For each twin, a bit mask of the timers that it has armed.
    armed: [u8; 2],
    is_byzantine: bool,
}

/// The configuration of the wrapped protocol and of the Byzantine nodes.
#[derive(Clone, Debug)]
pub struct Config<C> {
    inner: C,
    byzantine: ByzantineConfig,
    /// Whether the protocol tolerates this many Byzantine nodes.
    is_tolerated: bool,
}

/// A message tagged with the twin that sent it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct TwinMessage<M> {
    pub message: M,
    /// The sending twin, 0 or 1.
    pub twin: u8,
}

/// The tag of twin 0 is not hashed, so that the trace matches that of an honest run until a node equivocates.
impl<M: Hash> Hash for TwinMessage<M> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.message.hash(hasher);
        if self.twin > 0 {
            hasher.write_u8(self.twin);
        }
    }
}

impl<M: Message> Message for TwinMessage<M> {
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

    fn twin(&self) -> u8 {
        self.twin
    }

    fn contents(&self) -> Contents {
        self.message.contents()
    }

    fn positive(&self) -> bool {
        self.message.positive()
    }
}

/// The output of one twin's handler.
struct Output<P: Protocol> {
    effects: Vec<Effect>,
    messages: Messages<P>,
    writes: Writes<P>,
}

impl<P: Protocol> Twins<P> {
    /// Returns the state of a twin, 0 or 1. An honest node has one state.
    pub fn twin(&self, twin: u8) -> &P {
        if twin > 0 { self.second.as_ref().unwrap_or(&self.first) } else { &self.first }
    }

    /// Returns the twin that receives a message.
    fn twin_for_message(&self, byzantine: &ByzantineConfig, from: NodeId, message: &TwinMessage<P::Message>) -> u8 {
        if self.second.is_none() {
            return 0;
        }
        if byzantine.nodes.contains(from) { message.twin } else { byzantine.audiences[1].contains(from).into() }
    }

    /// Runs a handler on one twin, and forwards its effects.
    fn run(
        &mut self,
        byzantine: &ByzantineConfig,
        twin: u8,
        ctx: &mut Context<Self>,
        handler: impl FnOnce(&mut P, &mut Context<P>),
    ) {
        let state = if twin > 0 { self.second.as_mut().unwrap_or(&mut self.first) } else { &mut self.first };
        let ((), output) = capture_output(ctx, |inner| handler(state, inner));
        self.forward_effects(byzantine, twin, output, ctx);
    }

    /// Forwards a twin's effects to the node's context, dropping those that an equivocating node suppresses.
    fn forward_effects(&mut self, byzantine: &ByzantineConfig, twin: u8, output: Output<P>, ctx: &mut Context<Self>) {
        let Output { effects, mut messages, mut writes } = output;
        let equivocates = self.second.is_some();
        let own = usize::from(twin);
        let other = 1 - own;
        for effect in effects {
            match effect {
                Effect::Persist if twin > 0 => {}
                Effect::Persist => ctx.persist(writes.pop_front().expect("a write for each effect")),
                Effect::Send { to, .. } if equivocates && byzantine.audiences[other].contains(to) => {}
                Effect::Send { to, slot, .. } => {
                    ctx.send(to, TwinMessage { message: messages.remove(slot as usize), twin })
                }
                Effect::SetTimer { timer, .. } => {
                    self.armed[own] |= 1 << timer;
                    ctx.effects.push(effect);
                }
                Effect::CancelTimer(timer) => {
                    self.armed[own] &= !(1 << timer);
                    // The shared timer keeps running while the other twin needs it.
                    if self.armed[other] & (1 << timer) == 0 {
                        ctx.effects.push(effect);
                    }
                }
                Effect::Redirect { .. } => ctx.effects.push(effect),
                Effect::Observe(fact) if twin == 0 && fact.is_about_leader() => ctx.effects.push(effect),
                // An equivocating node delivers nothing, answers no client, and reports no other facts.
                _ if equivocates => {}
                _ => ctx.effects.push(effect),
            }
        }
    }

    /// Returns the twin that receives a client's command.
    fn twin_for_command(&self, command: Command) -> u8 {
        if self.second.is_some() { liars::twin_for(command) } else { 0 }
    }
}

/// Runs a handler of the inner protocol, and returns its result and its buffered effects.
fn capture_output<P: Protocol, T>(
    ctx: &mut Context<Twins<P>>,
    handler: impl FnOnce(&mut Context<P>) -> T,
) -> (T, Output<P>) {
    let (mut effects, mut messages, mut writes) = Default::default();
    let mut inner = Context::new(&mut effects, &mut messages, &mut writes, &mut *ctx.chooser, ctx.local_now);
    inner.applied = ctx.applied.as_deref_mut();
    inner.timeout_factor = ctx.timeout_factor.as_deref_mut();
    let result = handler(&mut inner);
    (result, Output { effects, messages, writes })
}

impl<P: Protocol> Protocol for Twins<P> {
    type Config = Config<P::Config>;
    type Message = TwinMessage<P::Message>;
    type Timer = P::Timer;
    type Stable = P::Stable;

    const INFO: &'static ProtocolInfo = P::INFO;
    const MODEL: ProtocolModel = P::MODEL;
    const PSEUDOCODE: Option<&'static Pseudocode> = P::PSEUDOCODE;

    fn configure(setup: &Setup<'_>) -> Result<Self::Config, String> {
        let inner = P::configure(setup)?;
        let byzantine = ByzantineConfig::read(setup).map_err(|error| error.to_string())?;
        let is_tolerated =
            P::MODEL.faults == FaultModel::Byzantine && byzantine.nodes.len() <= liars::tolerable(setup.nodes);
        Ok(Config { inner, byzantine, is_tolerated })
    }

    fn start(config: &Self::Config, me: NodeId, stable: &P::Stable, ctx: &mut Context<Self>) -> Self {
        let (first, mut output) = capture_output(ctx, |inner| P::start(&config.inner, me, stable, inner));
        let mut node = Twins { first, second: None, armed: [0; 2], is_byzantine: config.byzantine.nodes.contains(me) };
        if node.is_byzantine && config.byzantine.from_us == 0 {
            // A Byzantine node delivers nothing, so drop the commands that the first twin replays from its disk.
            output.effects.retain(|effect| !matches!(effect, Effect::Deliver { .. } | Effect::DeliverUnchecked { .. }));
        }
        node.forward_effects(&config.byzantine, 0, output, ctx);
        if config.byzantine.from_us == 0 {
            node.turn_byzantine();
        }
        node
    }

    fn turn_byzantine(&mut self) {
        if self.is_byzantine && self.second.is_none() {
            self.second = Some(self.first.clone());
            self.armed[1] = self.armed[0];
        }
    }

    fn on_message(&mut self, config: &Self::Config, from: NodeId, message: Self::Message, ctx: &mut Context<Self>) {
        let twin = self.twin_for_message(&config.byzantine, from, &message);
        self.run(&config.byzantine, twin, ctx, |state, ctx| {
            state.on_message(&config.inner, from, message.message, ctx)
        });
    }

    fn on_timer(&mut self, config: &Self::Config, timer: P::Timer, ctx: &mut Context<Self>) {
        let bit = 1 << timer.index();
        let [first_armed, second_armed] = self.armed.map(|armed| armed & bit != 0);
        // A timer that neither twin has armed goes to the first twin.
        let fires_at_first = first_armed || !second_armed;
        self.armed = self.armed.map(|armed| armed & !bit);

        let fire = |state: &mut P, ctx: &mut Context<P>| state.on_timer(&config.inner, timer, ctx);
        if fires_at_first {
            self.run(&config.byzantine, 0, ctx, fire);
        }
        if second_armed {
            self.run(&config.byzantine, 1, ctx, fire);
        }
    }

    fn on_request(&mut self, config: &Self::Config, command: Command, ctx: &mut Context<Self>) {
        self.run(&config.byzantine, self.twin_for_command(command), ctx, |state, ctx| {
            state.on_request(&config.inner, command, ctx)
        });
    }

    fn on_read(&mut self, config: &Self::Config, command: Command, ctx: &mut Context<Self>) {
        self.run(&config.byzantine, self.twin_for_command(command), ctx, |state, ctx| {
            state.on_read(&config.inner, command, ctx)
        });
    }
}

/// A Byzantine node reports the state of its first twin.
impl<P: Inspect> Inspect for Twins<P> {
    fn summary(&self, config: &Self::Config) -> NodeSummary {
        self.first.summary(&config.inner)
    }

    fn second_summary(&self, config: &Self::Config) -> Option<(NodeSummary, NodeRole)> {
        self.second.as_ref().map(|twin| (twin.summary(&config.inner), twin.role(&config.inner)))
    }

    fn second_log_entry(&self, index: u64) -> Option<LogEntry> {
        self.second.as_ref()?.log_entry(index)
    }

    fn role(&self, config: &Self::Config) -> NodeRole {
        self.first.role(&config.inner)
    }

    fn timer_purpose(&self, config: &Self::Config, timer: P::Timer) -> TimerPurpose {
        let first_armed = self.armed[0] & (1 << timer.index()) != 0;
        if first_armed { self.first.timer_purpose(&config.inner, timer) } else { TimerPurpose::Other }
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        self.first.log_entry(index)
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

    fn holders(&self, config: &Self::Config, index: u64) -> Option<Quorum> {
        if self.second.is_some() { None } else { self.first.holders(&config.inner, index) }
    }

    fn counted_index(&self, config: &Self::Config, index: u64) -> u64 {
        self.first.counted_index(&config.inner, index)
    }

    /// Returns `None` for a Byzantine node, because it can deny its acceptances later.
    fn acceptances(&self, config: &Self::Config, disk: &Self::Stable) -> Option<Acceptances> {
        if self.is_byzantine { None } else { self.first.acceptances(&config.inner, disk) }
    }

    fn accepted_entry(&self, disk: &Self::Stable, index: u64) -> Option<LogEntry> {
        self.first.accepted_entry(disk, index)
    }

    fn retained_entries(&self) -> Vec<(u64, LogEntry)> {
        self.first.retained_entries()
    }

    fn contents_of(&self, message: &Self::Message) -> Contents {
        self.twin(message.twin).contents_of(&message.message)
    }

    fn recovering(&self) -> bool {
        self.first.recovering()
    }

    fn check_invariants(&self, config: &Self::Config) {
        if config.is_tolerated && !self.is_byzantine {
            self.first.check_invariants(&config.inner);
        }
    }
}

/// Only the reductions that depend on a node's own state carry over. The others assume that all nodes are honest.
impl<P: Reductions> Reductions for Twins<P> {
    fn canonicalize(&mut self, config: &Self::Config) {
        self.first.canonicalize(&config.inner);
        if let Some(second) = &mut self.second {
            second.canonicalize(&config.inner);
        }
    }

    fn is_obsolete(&self, config: &Self::Config, from: NodeId, message: &Self::Message) -> bool {
        self.second.is_none() && !self.is_byzantine && self.first.is_obsolete(&config.inner, from, &message.message)
    }
}
