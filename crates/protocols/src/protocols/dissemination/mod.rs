//! The part that all broadcasts without total order share: how a message reaches all nodes.
//!
//! A node numbers its messages, writes them to its disk, and sends them to all other nodes. A receiver ignores
//! duplicates, writes each new message to its disk, acknowledges it, and hands it to the protocol. All protocols but
//! best-effort broadcast then relay it once, so that all nodes get it even if the sender crashes half-way. The
//! [`DeliveryRule`] of the protocol decides when the node delivers a message.
//!
//! After a restart, the protocol reads [`Disk::envelopes`] in order and applies its rule again. So it delivers the same
//! messages in the same order from index 1. The links retransmit messages that may not have arrived. A node that has
//! lost its disk has also lost its sequence number, so the other nodes ignore its next messages as duplicates. A
//! crash-stop algorithm does not survive that.

mod clients;
mod disk;
mod message;
mod outlet;
pub mod pseudocode;
mod seen;

pub(crate) use clients::Clients;
pub use disk::{Append, Disk};
pub use message::{Envelope, Message, Stamp};
pub use outlet::Outlet;
pub(crate) use seen::Seen;

use super::links::{LinkConfig, Links, RETRANSMIT, RETRANSMIT_MS, Retransmit};
use crate::protocol::{
    Command, Context, Datum, FaultModel, Inspect, Interchangeable, LeaderModel, LivenessCondition, NodeId,
    NodePermutation, NodeSet, NodeSummary, Permute, Problem, Protocol, ProtocolInfo, ProtocolModel, Pseudocode,
    Reductions, Setup, Symmetry, TimerPurpose, TimingModel, Value, Variable, Variant, Wait, joined,
};
use outlet::ContextOutlet;
use pseudocode::{self as rule, relay};
use std::fmt::Debug;
use std::hash::Hash;

/// The description of a broadcast without total order, apart from its name and its promises.
pub(crate) const BROADCAST: ProtocolInfo = ProtocolInfo {
    id: "",
    title: "",
    about: "",
    problem: Problem::Broadcast,
    timing: TimingModel::Asynchronous,
    values: &[],
    liveness_condition: LivenessCondition::SenderAndReceiver,
    epoch_word: None,
    position_word: "delivery",
    leader_word: None,
    fifo_channels: false,
    promises: &[],
    variants: &[],
    settings: &[RETRANSMIT, RETRANSMIT_MS],
    restarts: false,
    liveness_bound: (6000, 10),
};

/// Decides when a node delivers the messages that have arrived. This is the only difference between the protocols.
pub trait DeliveryRule: Clone + Eq + Hash + Debug + Send + Sync + 'static {
    /// The ordering metadata of a message, besides its origin and its sequence number.
    type Stamp: Stamp;
    /// The rules that a broken variant leaves out.
    type Broken: Copy + Eq + Debug + Send + Sync + 'static;

    /// The description of the protocol.
    const INFO: &'static ProtocolInfo;
    /// The broken variants.
    const VARIANTS: &'static [Variant<Self::Broken>];
    /// See [`Protocol::PSEUDOCODE`].
    const PSEUDOCODE: Option<&'static Pseudocode> = None;

    /// Creates the initial state for a cluster of `nodes` nodes.
    fn new(nodes: usize) -> Self;
    /// Returns the stamp of the next message that node `me` broadcasts.
    fn stamp(&self, me: NodeId) -> Self::Stamp;
    /// Handles a message that node `me` has broadcast, or received for the first time. Calls `deliver` for each command
    /// that can be delivered now. The default implementation delivers the message immediately.
    fn arrives(
        &mut self,
        _broken: Option<Self::Broken>,
        _me: NodeId,
        envelope: &Envelope<Self::Stamp>,
        mut deliver: impl FnMut(Command),
    ) {
        deliver(envelope.command);
    }
    /// Handles a message like [`DeliveryRule::arrives`], and also reports the pseudocode rules that it applies.
    fn arrives_reporting(
        &mut self,
        broken: Option<Self::Broken>,
        me: NodeId,
        envelope: &Envelope<Self::Stamp>,
        out: &mut impl Outlet,
    ) {
        self.arrives(broken, me, envelope, |command| out.deliver(command));
    }
    /// Returns whether nodes relay messages. Only called if the `RELAYS` parameter of [`Broadcast`] is true.
    fn relays(_broken: Option<Self::Broken>) -> bool {
        true
    }
    /// See [`Inspect::variables`].
    fn variables(&self, _value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        Vec::new()
    }
    /// See [`Inspect::waits`].
    fn waits(&self) -> Vec<Wait> {
        Vec::new()
    }
}

/// The cluster size, the link settings, and the broken variant, if any.
#[derive(Clone, Debug)]
pub struct Config<B> {
    nodes: usize,
    links: LinkConfig,
    broken: Option<B>,
}

/// The state of one node. `RELAYS` says whether nodes relay the messages of other nodes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Broadcast<R: DeliveryRule, const RELAYS: bool> {
    me: NodeId,
    others: NodeSet,
    links: Links<Message<R::Stamp, RELAYS>>,
    /// For each origin, the numbers of the messages that have arrived.
    seen: Vec<Seen>,
    clients: Clients,
    delivered: u64,
    rule: R,
}

impl<R: DeliveryRule, const RELAYS: bool> Broadcast<R, RELAYS> {
    fn send_to_others(
        &mut self,
        config: &Config<R::Broken>,
        envelope: &Envelope<R::Stamp>,
        ctx: &mut Context<'_, Self>,
    ) {
        let me = self.me;
        self.links.send(&config.links, self.others, |link| Message::carrying(me, link, envelope.clone()), ctx);
    }

    fn apply_delivery_rule(
        &mut self,
        config: &Config<R::Broken>,
        envelope: &Envelope<R::Stamp>,
        ctx: &mut Context<'_, Self>,
    ) {
        let mut outlet = ContextOutlet { delivered: &mut self.delivered, ctx };
        self.rule.arrives_reporting(config.broken, self.me, envelope, &mut outlet);
    }
}

impl<R: DeliveryRule, const RELAYS: bool> Protocol for Broadcast<R, RELAYS> {
    type Config = Config<R::Broken>;
    type Message = Message<R::Stamp, RELAYS>;
    type Timer = Retransmit;
    type Stable = Disk<R::Stamp>;

    const INFO: &'static ProtocolInfo = R::INFO;
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashStop, LeaderModel::None)
        .with_phases(&[("broadcast", &["Data"]), ("relay", &["Relay"])]);
    const PSEUDOCODE: Option<&'static Pseudocode> = R::PSEUDOCODE;

    fn configure(setup: &Setup<'_>) -> Result<Self::Config, String> {
        Ok(Config { nodes: setup.nodes, links: LinkConfig::read(setup), broken: setup.broken(R::VARIANTS)? })
    }

    fn start(config: &Self::Config, me: NodeId, disk: &Self::Stable, ctx: &mut Context<'_, Self>) -> Self {
        let mut node = Broadcast {
            me,
            others: NodeSet::all(config.nodes).without(me),
            links: Links::new(config.nodes),
            seen: vec![Seen::default(); config.nodes],
            clients: Clients::default(),
            delivered: 0,
            rule: R::new(config.nodes),
        };
        ctx.report(rule::START, disk.envelopes.len());
        let relays = RELAYS && R::relays(config.broken);
        for envelope in disk.envelopes.iter() {
            node.seen[envelope.origin.index()].insert(envelope.number);
            if envelope.origin == me {
                node.clients.insert(&envelope.command);
            }
            if relays || envelope.origin == me {
                let message = |link| Message::carrying(me, link, envelope.clone());
                node.links.restore(&config.links, disk.settled, node.others, message);
            }
        }
        node.links.resume(&config.links, ctx);
        for envelope in disk.envelopes.iter() {
            node.apply_delivery_rule(config, envelope, ctx);
        }
        node
    }

    fn on_request(&mut self, config: &Self::Config, command: Command, ctx: &mut Context<'_, Self>) {
        if !self.clients.insert(&command) {
            return ctx.report(rule::REPEATED_REQUEST, command);
        }
        let own_numbers = &mut self.seen[self.me.index()];
        let number = own_numbers.upto() + 1;
        own_numbers.insert(number);
        ctx.report(rule::BROADCAST, (command, number));
        let envelope = Envelope { origin: self.me, number, stamp: self.rule.stamp(self.me), command };
        // Write before sending: otherwise a restarted node could use the number for another message.
        ctx.persist(Append { envelope: envelope.clone(), settled: self.links.settled() });
        self.send_to_others(config, &envelope, ctx);
        self.apply_delivery_rule(config, &envelope, ctx);
    }

    fn on_message(&mut self, config: &Self::Config, from: NodeId, message: Self::Message, ctx: &mut Context<'_, Self>) {
        let (link, envelope) = match message {
            Message::Data { link, envelope } | Message::Relay { link, envelope } => (link, envelope),
            Message::Ack { link } => return self.links.acknowledged(&config.links, from, link, ctx),
        };
        self.links.heard(&config.links, from, ctx);
        let is_new = self.seen[envelope.origin.index()].insert(envelope.number);
        let outcome = if is_new { rule::RECEIVE } else { rule::DUPLICATE };
        ctx.report(outcome, (envelope.command, envelope.number, envelope.origin));
        if is_new {
            ctx.persist(Append { envelope: envelope.clone(), settled: self.links.settled() });
        }
        if config.links.retransmit {
            // Acknowledge only after the write, because the sender then stops retransmitting the message.
            ctx.report(super::links::pseudocode::SEND_ACK, (from, link));
            ctx.send(from, Message::Ack { link });
        }
        if is_new {
            if RELAYS && R::relays(config.broken) {
                ctx.report(relay::RELAY, envelope.command);
                self.send_to_others(config, &envelope, ctx);
            } else if RELAYS {
                ctx.report(relay::NO_RELAY, envelope.command);
            }
            self.apply_delivery_rule(config, &envelope, ctx);
        }
    }

    fn on_timer(&mut self, config: &Self::Config, _: Retransmit, ctx: &mut Context<'_, Self>) {
        self.links.on_timer(&config.links, ctx);
    }
}

impl<R: DeliveryRule, const RELAYS: bool> Inspect for Broadcast<R, RELAYS> {
    fn summary(&self, _: &Self::Config) -> NodeSummary {
        NodeSummary { role: "process", first: 1, ..NodeSummary::default() }
    }

    fn timer_purpose(&self, _: &Self::Config, _: Retransmit) -> TimerPurpose {
        TimerPurpose::Retransmit
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        vec![("lsn", Datum::Number(self.seen[self.me.index()].upto())), ("delivered", Datum::Number(self.delivered))]
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let mut variables = vec![
            Variable::durable("lsn", self.seen[self.me.index()].upto()),
            Variable::durable("delivered", self.delivered),
            Variable::durable("seen", format!("[{}]", joined(self.seen.iter().map(Seen::upto)))),
            Variable::volatile("unacked", self.links.unacked()),
        ];
        variables.extend(self.rule.variables(value));
        variables
    }

    fn waits(&self, _: &Self::Config) -> Vec<Wait> {
        self.rule.waits()
    }
}

impl<R: DeliveryRule<Stamp = ()> + Permute, const RELAYS: bool> Reductions for Broadcast<R, RELAYS> {
    fn symmetry(_: &Self::Config) -> Option<Symmetry<Self>> {
        Some(Symmetry::new(Interchangeable::Unasked))
    }
}

impl<R: DeliveryRule<Stamp = ()> + Permute, const RELAYS: bool> Permute for Broadcast<R, RELAYS> {
    fn permute(&mut self, permutation: &NodePermutation) {
        self.me = permutation.node(self.me);
        self.others = permutation.set(self.others);
        self.links.permute(permutation);
        permutation.list(&mut self.seen);
        self.rule.permute(permutation);
    }
}
