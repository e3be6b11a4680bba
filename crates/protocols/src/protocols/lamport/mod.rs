//! Total order broadcast by timestamps, without a leader.
//!
//! Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System*, 1978, uses this order for mutual
//! exclusion, and outlines its use for a state machine, as here. Each node has a logical clock, stamps its messages
//! with it, and acknowledges every broadcast message to all. It sorts the messages by timestamp, and those with equal
//! timestamps by sender. The first one is delivered once every other node has sent a message with a timestamp at least
//! as high: on FIFO links, nothing that sorts before it can still arrive.
//!
//! Neither safety nor liveness depends on a bound on delays. But every delivery needs every node, so one crash stops
//! all nodes.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | `Data` | number, t, m | a client's command arrives; sent to all other nodes | joins the queue, and is acknowledged |
//! | `Ack` | number, t, origin, of | a `Data` is processed; sent to all other nodes | announces the sender's clock |
//! | `Status` | taken, asks | a node times out, or replies to a `Status` | the receiver retransmits what the sender lacks |
//!
//! A broadcast costs n(n − 1) messages. The disk holds the messages that the node has sent. A restarted node asks the
//! others to retransmit theirs, and derives the same order again.
//!
//! The paper assumes reliable FIFO links. Here a node numbers its messages, and `Status` repairs losses.

mod message;
pub mod pseudocode;
mod repair;
mod variant;

pub use message::Message;

use super::dissemination::Clients;
use super::links::{RETRANSMIT_MS, Retransmit};
use crate::persistent_map::PersistentMap;
use crate::persistent_vec::PersistentVec;
use crate::protocol::{
    Command, Context, Datum, FaultModel, Inspect, LeaderModel, LivenessCondition, NodeId, NodeSet, Problem, Protocol,
    ProtocolInfo, ProtocolModel, Pseudocode, Reductions, Setup, Stable, TimerPurpose, TimingModel, Value, Variable,
    Wait, braced, descriptions, joined,
};
use pseudocode as rule;
use variant::{Broken, VARIANTS};

/// The cluster size, the retransmission timeout, and the broken variant, if any.
#[derive(Clone, Debug)]
pub struct Config {
    nodes: usize,
    retransmit: (u64, u64),
    broken: Option<Broken>,
}

/// The node's own `Data` and `Ack` messages, in the order of their numbers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    sent: PersistentVec<Message>,
}

impl Stable for Disk {
    type Write = Message;

    fn apply(&mut self, message: &Message) {
        self.sent.push(*message);
    }
}

/// A message that waits for its delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Queued {
    /// The origin's logical clock when it broadcast the message.
    pub time: u64,
    /// The node that has broadcast it.
    pub origin: NodeId,
    /// The command to deliver.
    pub command: Command,
}

/// What a node knows about another one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Peer {
    /// The number up to which all of the peer's messages have been processed (`taken` in the pseudocode).
    processed: u64,
    /// The highest timestamp among the peer's processed messages (`heard` in the pseudocode).
    latest_time: u64,
    /// The number of the peer's last `Data` that this node has acknowledged.
    acknowledged: u64,
    /// The number up to which the peer has confirmed this node's messages (`has` in the pseudocode).
    confirmed: u64,
}

/// The state of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Lamport {
    me: NodeId,
    clock: u64,
    sent: PersistentVec<Message>,
    /// The number of the last `Data` that this node has sent.
    last_data: u64,
    peers: Vec<Peer>,
    /// Messages that arrived out of order, by sender and number. The value is `None` if the variant `no-fifo` has
    /// already processed the message.
    early: PersistentMap<(NodeId, u64), Option<Message>>,
    queue: Vec<Queued>,
    delivered: u64,
    clients: Clients,
    is_timer_armed: bool,
}

const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "lamport",
    title: "Lamport’s total order",
    about: "All nodes deliver in the order of logical timestamps. It needs no leader and no bound on delays, but one \
            crash stops it.",
    problem: Problem::Broadcast,
    timing: TimingModel::Asynchronous,
    values: &[],
    liveness_condition: LivenessCondition::AllNodes,
    epoch_word: None,
    position_word: "position",
    leader_word: None,
    fifo_channels: false,
    promises: &["Validity", "No duplication", "No creation", "Agreement", "FIFO order", "Causal order", "Total order"],
    variants: &descriptions(&VARIANTS),
    settings: &[RETRANSMIT_MS
        .about("Time without a delivery after which a node asks for the messages that it may have missed.")],
    restarts: true,
    liveness_bound: (12_000, 20),
};

impl Lamport {
    /// Returns the messages that wait, in the order in which they will be delivered.
    pub fn queue(&self) -> &[Queued] {
        &self.queue
    }

    /// Returns the highest timestamp among the processed messages of `node`.
    pub fn heard(&self, node: NodeId) -> u64 {
        self.peers[node.index()].latest_time
    }

    /// Returns the nodes that block the first message of the queue, because their latest known timestamp is lower.
    pub fn awaited(&self) -> NodeSet {
        let time = self.queue.first().map_or(0, |first| first.time);
        self.others().iter().filter(|node| self.heard(*node) < time).collect()
    }

    fn others(&self) -> NodeSet {
        NodeSet::all(self.peers.len()).without(self.me)
    }

    fn next_number(&self) -> u64 {
        self.sent.len() as u64 + 1
    }

    /// Writes a message to the disk, and then sends it to all other nodes.
    fn send(&mut self, config: &Config, message: Message, ctx: &mut Context<Self>) {
        self.record_sent(config, message);
        ctx.persist(message);
        ctx.send_each(self.others(), &message);
    }

    /// Updates the state for a message that this node sends. A restart calls this for each message on the disk.
    fn record_sent(&mut self, config: &Config, message: Message) {
        self.sent.push(message);
        match message {
            Message::Data { number, time, command } => {
                self.clock = time;
                self.last_data = number;
                self.clients.insert(&command);
                self.enqueue(config, Queued { time, origin: self.me, command });
            }
            Message::Ack { time, origin, of, .. } => {
                self.clock = time;
                self.peers[origin.index()].acknowledged = of;
            }
            Message::Status { .. } => {}
        }
    }

    /// Inserts a message into the queue, which is sorted by timestamp and then by origin.
    fn enqueue(&mut self, config: &Config, new: Queued) {
        let breaks_ties = config.broken != Some(Broken::NoTieBreak);
        let is_before = |queued: &Queued| {
            if breaks_ties { (queued.time, queued.origin) < (new.time, new.origin) } else { queued.time <= new.time }
        };
        self.queue.insert(self.queue.partition_point(is_before), new);
    }

    /// Processes the messages of `from` in FIFO order: drops duplicates, and buffers messages that arrive early.
    fn receive(&mut self, config: &Config, from: NodeId, number: u64, message: Message, ctx: &mut Context<Self>) {
        let next = self.peers[from.index()].processed + 1;
        if number < next || self.early.contains(&(from, number)) {
            return ctx.report(rule::DUPLICATE, (number, from));
        }
        if number > next {
            if config.broken == Some(Broken::NoFifo) {
                ctx.report(rule::OVERTAKE, (number, from, next));
                self.early.insert((from, number), None);
                self.process(config, from, message, ctx);
            } else {
                ctx.report(rule::HOLD_BACK, (number, from, next));
                self.early.insert((from, number), Some(message));
            }
            return;
        }
        let mut unprocessed = Some(message);
        loop {
            self.peers[from.index()].processed += 1;
            let number = self.peers[from.index()].processed;
            ctx.report(rule::IN_TURN, (number, from));
            if let Some(message) = unprocessed {
                self.process(config, from, message, ctx);
            }
            let Some(buffered) = self.early.remove(&(from, number + 1)) else { break };
            unprocessed = buffered;
        }
    }

    /// Advances the logical clock, and handles a `Data` or an `Ack`.
    fn process(&mut self, config: &Config, from: NodeId, message: Message, ctx: &mut Context<Self>) {
        let (Message::Data { time, .. } | Message::Ack { time, .. }) = message else { return };
        self.clock = self.clock.max(time) + 1;
        let peer = &mut self.peers[from.index()];
        peer.latest_time = peer.latest_time.max(time);
        ctx.report(rule::ADVANCE_CLOCK, (from, time, self.clock));
        match message {
            Message::Data { number, command, .. } => {
                self.on_data(config, number, Queued { time, origin: from, command }, ctx)
            }
            Message::Ack { origin, of, .. } if origin == self.me => {
                peer.confirmed = peer.confirmed.max(of);
                ctx.report(rule::ACKNOWLEDGED, (from, of));
            }
            _ => {}
        }
    }

    /// Queues a broadcast message, and acknowledges it to all other nodes.
    fn on_data(&mut self, config: &Config, number: u64, queued: Queued, ctx: &mut Context<Self>) {
        let Queued { time, origin, command } = queued;
        ctx.report(rule::ENQUEUE, (command, time, origin));
        if let Some(tied) = self.queue.iter().find(|other| other.time == time) {
            if config.broken == Some(Broken::NoTieBreak) {
                ctx.report(rule::TIE_BY_ARRIVAL, (tied.command, command, time));
            } else if tied.origin < origin {
                ctx.report(rule::TIE, (tied.command, command, time, tied.origin));
            } else {
                ctx.report(rule::TIE, (command, tied.command, time, origin));
            }
        }
        self.enqueue(config, queued);
        if config.broken == Some(Broken::Silent) {
            return ctx.report(rule::STAY_SILENT, command);
        }
        if number <= self.peers[origin.index()].acknowledged {
            return ctx.report(rule::ACKNOWLEDGED_BEFORE, command);
        }
        ctx.report(rule::ACKNOWLEDGE, (command, self.clock));
        self.send(config, Message::Ack { number: self.next_number(), time: self.clock, origin, of: number }, ctx);
    }

    /// Delivers the queued messages that no future message can precede, and updates the retransmission timer.
    fn deliver(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let min_time = self.others().iter().map(|node| self.heard(node)).min().unwrap_or(u64::MAX);
        let deliverable = self.queue.partition_point(|queued| queued.time <= min_time);
        for Queued { time, command, .. } in self.queue.drain(..deliverable) {
            ctx.report(rule::DELIVER, (command, time));
            self.delivered += 1;
            ctx.deliver(self.delivered, command);
        }
        if ctx.is_reporting()
            && let Some(first) = self.queue.first()
        {
            ctx.report(rule::WAIT, (first.command, first.time, self.awaited()));
        }
        self.update_retransmit_timer(config, deliverable > 0, ctx);
    }
}

impl Protocol for Lamport {
    type Config = Config;
    type Message = Message;
    type Timer = Retransmit;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = INFO;
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::None)
        .with_all_to_all()
        .with_phases(&[("broadcast", &["Data"]), ("acknowledgement", &["Ack"]), ("retransmission", &["Status"])]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        let retransmit = setup.timeout_us(RETRANSMIT_MS.name);
        Ok(Config { nodes: setup.nodes, retransmit, broken: setup.broken(&VARIANTS)? })
    }

    fn start(config: &Config, me: NodeId, disk: &Disk, ctx: &mut Context<Self>) -> Self {
        let mut node = Lamport {
            me,
            clock: 0,
            sent: PersistentVec::default(),
            last_data: 0,
            peers: vec![Peer::default(); config.nodes],
            early: PersistentMap::default(),
            queue: Vec::new(),
            delivered: 0,
            clients: Clients::default(),
            is_timer_armed: false,
        };
        for message in disk.sent.iter() {
            node.record_sent(config, *message);
        }
        ctx.report(rule::START, node.clock);
        node.deliver(config, ctx);
        node
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        if !self.clients.insert(&command) {
            return ctx.report(rule::REPEATED_REQUEST, command);
        }
        let time = self.clock + 1;
        ctx.report(rule::BROADCAST, (command, time));
        self.send(config, Message::Data { number: self.next_number(), time, command }, ctx);
        self.deliver(config, ctx);
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: Message, ctx: &mut Context<Self>) {
        match message {
            Message::Data { number, .. } | Message::Ack { number, .. } => {
                self.receive(config, from, number, message, ctx);
                self.deliver(config, ctx);
            }
            Message::Status { taken, asks } => self.on_status(config, from, taken, asks, ctx),
        }
    }

    fn on_timer(&mut self, config: &Config, _: Retransmit, ctx: &mut Context<Self>) {
        self.request_retransmission(config, ctx);
    }
}

impl Inspect for Lamport {
    fn timer_purpose(&self, _: &Config, _: Retransmit) -> TimerPurpose {
        TimerPurpose::Retransmit
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        vec![("clock", Datum::Number(self.clock)), ("delivered", Datum::Number(self.delivered))]
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let by_node = |field: fn(&Peer) -> u64| format!("{:?}", self.peers.iter().map(field).collect::<Vec<_>>());
        let queue = self
            .queue
            .iter()
            .map(|Queued { time, origin, command }| format!("({time}, {origin}) {}", value(command.value)));
        let early = self.early.iter().map(|((from, number), _)| format!("{number} of {from}"));
        vec![
            Variable::volatile("clock", self.clock),
            Variable::volatile("queue", format!("[{}]", joined(queue))),
            Variable::volatile("heard[]", by_node(|peer| peer.latest_time)),
            Variable::volatile("delivered", self.delivered),
            Variable::durable("sent", self.sent.len()),
            Variable::volatile("taken[]", by_node(|peer| peer.processed)),
            Variable::volatile("early", braced(early)),
            Variable::volatile("has[]", by_node(|peer| peer.confirmed)),
        ]
    }

    fn waits(&self, _: &Config) -> Vec<Wait> {
        self.awaited().iter().map(|node| Wait::Node { what: "timestamp", node }).collect()
    }
}

impl Reductions for Lamport {}
