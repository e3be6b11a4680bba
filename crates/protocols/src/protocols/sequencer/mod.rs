//! Total order broadcast by a fixed sequencer: one node numbers all messages, and all nodes deliver in that order.
//!
//! Défago, Schiper and Urbán 2004, fixed sequencer, the variant UB (unicast, then broadcast): a node sends its message
//! to the sequencer, the sequencer gives it the next number and sends it to all, and all deliver in the order of the
//! numbers. For the asynchronous model without crashes: there is no fail-over. While the sequencer is down, no message
//! is ordered. Protocols with a replicated log, such as Raft, remove this weakness.
//!
//! Promised even if nodes crash: *No duplication*, *No creation*, *Total order* (the deliveries of every node are a
//! prefix of one sequence). Promised as long as the sequencer is correct: *Validity* and *Agreement*, because only the
//! sequencer can retransmit a message that some nodes have missed. Not promised: *FIFO order*. The numbers follow the
//! order in which requests reach the sequencer, and the network may reorder two requests of one sender.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | `Request` | origin, number, m | a client's command arrives; sent to the sequencer | gets a number, if it has none |
//! | `Order` | seqnum, origin, number, m | the sequencer has assigned a number; sent to all other nodes | delivered after all earlier messages |
//! | `Ack` | link | a `Request` has its number on the disk, or an `Order` is on the disk | its sender stops retransmitting it |
//!
//! On the disk: the node's own requests, and the known part of the sequence. The sequencer knows all of it, so it
//! continues after a restart. Positions are sequence numbers.
//!
//! The survey does not specify links or crashes. This implementation adds retransmission (see [`super::links`]) and the
//! disk. An `Order` for a node's own message also acknowledges the node's `Request`.

mod disk;
mod message;
pub mod pseudocode;
mod variant;

pub use disk::{Disk, Write};
pub use message::Message;

use super::dissemination::{Clients, Envelope, Seen};
use super::links::{LinkConfig, Links, RETRANSMIT, RETRANSMIT_MS, Retransmit};
use crate::persistent_map::PersistentMap;
use crate::protocol::{
    Command, Context, Datum, FaultModel, Inspect, LeaderModel, LivenessCondition, MAX_NODES, NodeId, NodeSet,
    NodeSummary, Problem, Protocol, ProtocolInfo, ProtocolModel, Pseudocode, Reductions, Setting, SettingsError, Setup,
    TimerPurpose, TimingModel, Value, Variable, Wait, braced, descriptions,
};
use pseudocode as rule;
use variant::{Broken, VARIANTS};

/// The cluster size, the sequencer, the link settings, and the broken variant, if any.
#[derive(Clone, Debug)]
pub struct Config {
    nodes: usize,
    sequencer: NodeId,
    links: LinkConfig,
    broken: Option<Broken>,
}

/// The state of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sequencer {
    me: NodeId,
    sequencer: NodeId,
    /// Sends requests to the sequencer, or orders from the sequencer to all other nodes.
    links: Links<Message>,
    clients: Clients,
    /// The local sequence number: how many messages this node has broadcast.
    lsn: u64,
    /// The local numbers of the node's own messages for which no `Order` has arrived yet.
    unnumbered: PersistentMap<u64>,
    /// At the sequencer: for each origin, the messages that have a number. The next number is `delivered + 1`, because
    /// the sequencer delivers a message as soon as it has numbered it.
    numbered: Vec<Seen>,
    /// All messages up to this number are delivered.
    delivered: u64,
    /// Messages that arrived early, by sequence number.
    pending: PersistentMap<u64, Envelope<()>>,
}

const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "sequencer",
    title: "Fixed sequencer",
    about: "One node numbers all messages, so that every node delivers them in the same order. If it crashes, \
            delivery stops.",
    problem: Problem::Broadcast,
    timing: TimingModel::Asynchronous,
    values: &[],
    liveness_condition: LivenessCondition::Setting("sequencer"),
    epoch_word: None,
    position_word: "sequence number",
    leader_word: Some("sequencer"),
    fifo_channels: false,
    promises: &["Validity", "No duplication", "No creation", "Agreement", "Total order"],
    variants: &descriptions(&VARIANTS),
    settings: &[
        Setting::integer("sequencer", 0, 0..=MAX_NODES as u64 - 1).about("Node that numbers the messages."),
        RETRANSMIT,
        RETRANSMIT_MS,
    ],
    restarts: false,
    liveness_bound: (12_000, 20),
};

impl Sequencer {
    /// Returns the messages that wait for one with a lower number, in their order.
    pub fn held_back(&self) -> impl Iterator<Item = Command> + '_ {
        self.pending.iter().map(|(_, envelope)| envelope.command)
    }

    /// Assigns the next sequence number to `envelope`, unless it has one, and sends it to all nodes. Only the sequencer
    /// calls this.
    fn assign_seqnum(&mut self, config: &Config, envelope: Envelope<()>, ctx: &mut Context<'_, Self>) {
        let is_new = self.numbered[envelope.origin.index()].insert(envelope.number);
        if !is_new {
            if config.broken != Some(Broken::SequencedTwice) {
                return ctx.report(rule::NUMBERED_BEFORE, (envelope.command, envelope.origin));
            }
            ctx.report(rule::NUMBER_AGAIN, (envelope.command, envelope.origin));
        }
        let seqnum = self.delivered + 1;
        ctx.report(rule::NUMBER, (envelope.command, seqnum));
        let durable = config.broken != Some(Broken::RestartNumbers);
        ctx.report(if durable { rule::WRITE_NUMBER } else { rule::VOLATILE_NUMBER }, seqnum);
        if durable {
            ctx.persist(Write::Order { seqnum, envelope: envelope.clone(), settled: self.links.settled() });
        }
        ctx.report(rule::SEND_ORDER, (envelope.command, seqnum));
        let others = NodeSet::all(config.nodes).without(self.me);
        self.links.send(&config.links, others, |_| Message::Order { seqnum, envelope: envelope.clone() }, ctx);
        self.deliver(envelope.command, ctx);
    }

    /// Stores an `Order` from the sequencer, and delivers all messages that no longer follow a gap.
    fn on_order(&mut self, config: &Config, seqnum: u64, envelope: Envelope<()>, ctx: &mut Context<'_, Self>) {
        if seqnum <= self.delivered || self.pending.contains(&seqnum) {
            return ctx.report(rule::DUPLICATE, seqnum);
        }
        ctx.report(rule::STORE_ORDER, seqnum);
        if envelope.origin == self.me {
            self.unnumbered.remove(&envelope.number);
            self.links.acknowledged(&config.links, config.sequencer, envelope.number, ctx);
        }
        ctx.persist(Write::Order { seqnum, envelope: envelope.clone(), settled: self.links.settled() });
        if seqnum != self.delivered + 1 {
            ctx.report(rule::HOLD_BACK, (envelope.command, seqnum, self.delivered + 1));
            self.pending.insert(seqnum, envelope);
            return;
        }
        ctx.report(rule::DELIVER, (envelope.command, seqnum));
        self.deliver(envelope.command, ctx);
        while !self.pending.is_empty() {
            let Some(envelope) = self.pending.remove(&(self.delivered + 1)) else { break };
            ctx.report(rule::DELIVER_PENDING, (envelope.command, self.delivered + 1));
            self.deliver(envelope.command, ctx);
        }
    }

    fn deliver(&mut self, command: Command, ctx: &mut Context<'_, Self>) {
        self.delivered += 1;
        ctx.deliver(self.delivered, command);
    }

    fn acknowledge(&self, config: &Config, to: NodeId, link: u64, ctx: &mut Context<'_, Self>) {
        if config.links.retransmit {
            ctx.report(super::links::pseudocode::SEND_ACK, (to, link));
            ctx.send(to, Message::Ack { link });
        }
    }

    /// Repeats the deliveries of the sequence on the disk, and restores which messages have a sequence number.
    fn replay(&mut self, config: &Config, disk: &Disk, ctx: &mut Context<'_, Self>) {
        let others = NodeSet::all(config.nodes).without(self.me);
        for number in 1..=disk.requests.len() as u64 {
            self.unnumbered.insert(number, ());
        }
        for (envelope, seqnum) in disk.orders.iter().zip(1..) {
            if envelope.origin == self.me {
                self.unnumbered.remove(&envelope.number);
            }
            if self.me == config.sequencer {
                self.numbered[envelope.origin.index()].insert(envelope.number);
                let order = |_| Message::Order { seqnum, envelope: envelope.clone() };
                self.links.restore(&config.links, disk.settled, others, order);
                if envelope.origin == self.me {
                    self.lsn = self.lsn.max(envelope.number);
                    self.clients.insert(&envelope.command);
                }
            }
            self.deliver(envelope.command, ctx);
        }
        for (&seqnum, envelope) in disk.early.iter() {
            if envelope.origin == self.me {
                self.unnumbered.remove(&envelope.number);
            }
            self.pending.insert(seqnum, envelope.clone());
        }
    }

    /// Restores the node's own requests from the disk, and queues those without a sequence number for retransmission.
    fn restore_requests(&mut self, config: &Config, disk: &Disk) {
        let sequencer = NodeSet::of(config.sequencer);
        for &command in disk.requests.iter() {
            self.lsn += 1;
            self.clients.insert(&command);
            let envelope = Envelope { origin: self.me, number: self.lsn, stamp: (), command };
            let to = if self.unnumbered.contains(&self.lsn) { sequencer } else { NodeSet::default() };
            self.links.restore(&config.links, disk.settled, to, |_| Message::Request { envelope });
        }
    }
}

impl Protocol for Sequencer {
    type Config = Config;
    type Message = Message;
    type Timer = Retransmit;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = INFO;
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashStop, LeaderModel::Fixed)
        .with_phases(&[("request", &["Request"]), ("ordering", &["Order"])]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        let broken = setup.broken(&VARIANTS)?;
        let sequencer = setup.integer("sequencer");
        match NodeId::all(setup.nodes).find(|node| u64::from(node.0) == sequencer) {
            Some(sequencer) => Ok(Config { nodes: setup.nodes, sequencer, links: LinkConfig::read(setup), broken }),
            None => {
                let error = SettingsError::UnknownNode { setting: "sequencer", node: sequencer, nodes: setup.nodes };
                Err(error.to_string())
            }
        }
    }

    fn start(config: &Config, me: NodeId, disk: &Disk, ctx: &mut Context<'_, Self>) -> Self {
        let mut node = Sequencer {
            me,
            sequencer: config.sequencer,
            links: Links::new(config.nodes),
            clients: Clients::default(),
            lsn: 0,
            unnumbered: PersistentMap::default(),
            numbered: vec![Seen::default(); config.nodes],
            delivered: 0,
            pending: PersistentMap::default(),
        };
        node.replay(config, disk, ctx);
        ctx.report(rule::START, node.delivered);
        node.restore_requests(config, disk);
        node.links.resume(&config.links, ctx);
        node
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<'_, Self>) {
        if !self.clients.insert(&command) {
            return ctx.report(rule::REPEATED_REQUEST, command);
        }
        self.lsn += 1;
        ctx.report(rule::TAKE_REQUEST, (command, self.lsn));
        let envelope = Envelope { origin: self.me, number: self.lsn, stamp: (), command };
        if self.me == config.sequencer {
            return self.assign_seqnum(config, envelope, ctx);
        }
        ctx.report(rule::REQUEST, (config.sequencer, command));
        self.unnumbered.insert(self.lsn, ());
        ctx.persist(Write::Request { command, settled: self.links.settled() });
        let to = NodeSet::of(config.sequencer);
        self.links.send(&config.links, to, |_| Message::Request { envelope }, ctx);
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Ack { link } => self.links.acknowledged(&config.links, from, link, ctx),
            Message::Request { envelope } => {
                self.links.heard(&config.links, from, ctx);
                let number = envelope.number;
                self.assign_seqnum(config, envelope, ctx);
                self.acknowledge(config, from, number, ctx);
            }
            Message::Order { seqnum, envelope } => {
                self.links.heard(&config.links, from, ctx);
                self.on_order(config, seqnum, envelope, ctx);
                self.acknowledge(config, from, seqnum, ctx);
            }
        }
    }

    fn on_timer(&mut self, config: &Config, _: Retransmit, ctx: &mut Context<'_, Self>) {
        self.links.on_timer(&config.links, ctx);
    }
}

impl Inspect for Sequencer {
    fn summary(&self, _: &Config) -> NodeSummary {
        let is_sequencer = self.me == self.sequencer;
        NodeSummary {
            role: if is_sequencer { "sequencer" } else { "process" },
            leads: is_sequencer,
            leader: Some(self.sequencer),
            first: 1,
            ..NodeSummary::default()
        }
    }

    fn timer_purpose(&self, _: &Config, _: Retransmit) -> TimerPurpose {
        TimerPurpose::Retransmit
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        vec![("lsn", Datum::Number(self.lsn)), ("delivered", Datum::Number(self.delivered))]
    }

    fn not_persisted(&self, config: &Config) -> &'static [&'static str] {
        let is_volatile = self.me == self.sequencer && config.broken == Some(Broken::RestartNumbers);
        if is_volatile { &["seqnum", "lsn", "delivered"] } else { &[] }
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let describe =
            |(seqnum, envelope): (&u64, &Envelope<()>)| format!("{seqnum} {}", value(envelope.command.value));
        let mut variables = vec![
            Variable::durable("lsn", self.lsn),
            Variable::durable("delivered", self.delivered),
            Variable::durable("pending", braced(self.pending.iter().map(describe))),
            Variable::durable("unnumbered", braced(self.unnumbered.iter().map(|(number, ())| number))),
            Variable::volatile("unacked", self.links.unacked()),
        ];
        if self.me == self.sequencer {
            variables.insert(0, Variable::durable("seqnum", self.delivered + 1));
        }
        variables
    }

    fn waits(&self, config: &Config) -> Vec<Wait> {
        let mut waits = Vec::new();
        if !self.pending.is_empty() {
            waits.push(Wait::Gap { from: config.sequencer, number: self.delivered + 1 });
        }
        if !self.unnumbered.is_empty() {
            waits.push(Wait::Node { what: "order", node: config.sequencer });
        }
        waits
    }
}

impl Reductions for Sequencer {}
