//! Total order broadcast in the synchronous model: FloodSet, once for each epoch.
//!
//! An epoch has f + 1 rounds, in which the nodes flood their pending commands (Lynch, *Distributed Algorithms*, 1996,
//! §6.2.1). One of these rounds has no crash, so all nodes that finish the epoch know the same set. They append it to
//! their logs, in the same deterministic order. This is the reduction of total order broadcast to consensus (Chandra
//! and Toueg 1996, §7).
//!
//! No majority is needed: by default f = n − 1, and the last surviving node continues alone. Agreement is uniform. A
//! node delivers only at the end of an epoch, so the log of a node that then crashes is a prefix of all other logs.
//!
//! **Safety rests on the synchronous model**, as in [FloodSet's rounds](super::flooding). A message that comes after its round
//! is ignored, and the logs can then diverge.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | `Flood` | epoch, round, W | a round begins and W is not empty; sent to all other nodes | W is added to the receiver's set |
//!
//! An epoch in which every node has a command costs (f + 1) n (n − 1) messages.

mod message;
pub mod pseudocode;
mod variant;

pub use message::Flood;

use super::epoch_log::{EpochLog, set};
use super::flooding::{self, Disk, ROUND_MS, Round, Rounds, Set};

use crate::protocol::{
    Command, Context, Datum, Fact, FaultModel, Inspect, LeaderModel, LivenessCondition, LogEntry, MAX_NODES, NodeId,
    NodeRole, NodeSet, NodeSummary, Problem, Protocol, ProtocolInfo, ProtocolModel, Pseudocode, Reductions, Setting,
    SettingsError, Setup, TimerPurpose, TimingModel, Value, Variable, descriptions,
};
use pseudocode as rule;
use std::collections::BTreeSet;
use variant::{Broken, VARIANTS};

/// The cluster size, the number and length of rounds, and the broken variant, if any.
#[derive(Clone, Debug)]
pub struct Config {
    n: u8,
    /// The number of rounds in an epoch.
    rounds: u32,
    round_us: u64,
    broken: Option<Broken>,
}

/// The state of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FloodSetLog {
    rounds: Rounds,
    /// The number of rounds in an epoch.
    last_round: u32,
    /// The commands that wait for the next epoch.
    pending: BTreeSet<Command>,
    /// The set W: the known commands of this epoch, in delivery order.
    w: Vec<Command>,
    log: EpochLog,
}

const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "floodset-log",
    title: "FloodSet log",
    about: "Runs FloodSet again and again. With a known Δ, the log grows even if all nodes but one crash. Without it, \
            the logs diverge.",
    problem: Problem::Replication,
    timing: TimingModel::Synchronous,
    values: &[],
    liveness_condition: LivenessCondition::SenderAndReceiver,
    epoch_word: Some("epoch"),
    position_word: "position",
    leader_word: None,
    fifo_channels: false,
    promises: super::log_promises![],
    variants: &descriptions(&VARIANTS),
    settings: &[
        Setting::integer("f", 0, 0..=MAX_NODES as u64 - 1).about(
            "Number of crashes that the protocol tolerates. An epoch takes f + 1 rounds. 0 means all nodes but one.",
        ),
        ROUND_MS,
    ],
    restarts: false,
    // A client may try 24 crashed nodes. Then its command waits for one epoch of 25 rounds, and takes another one.
    liveness_bound: (10_000, 200),
};

impl FloodSetLog {
    /// Returns the commands that the node will deliver at the end of this epoch, as far as it knows them.
    pub fn flooded(&self) -> &[Command] {
        &self.w
    }

    /// Returns the commands that wait for the next epoch.
    pub fn pending(&self) -> &BTreeSet<Command> {
        &self.pending
    }

    /// Returns the round within the epoch: 0 before the first one.
    pub fn round(&self) -> u32 {
        self.rounds.round
    }

    /// Returns the number of rounds in an epoch.
    pub fn rounds(&self) -> u32 {
        self.last_round
    }

    fn epoch(&self) -> u32 {
        self.rounds.instance + 1
    }

    /// Adds `commands` to W, except those that are already in W or in the log.
    fn add(&mut self, config: &Config, commands: impl IntoIterator<Item = Command>) {
        let mut known = BTreeSet::new();
        known.extend(self.w.iter().copied());
        self.w.extend(commands.into_iter().filter(|command| !known.contains(command) && !self.log.has(command)));
        if config.broken != Some(Broken::OrderOfArrival) {
            self.w.sort_unstable();
        }
    }

    /// Begins the next round, and sends W to all other nodes. Round 1 first moves the pending commands into W.
    fn begin_round(&mut self, config: &Config, ctx: &mut Context<Self>) {
        self.rounds.begin(config.round_us, ctx);
        if self.rounds.round == 1 {
            let pending = std::mem::take(&mut self.pending);
            self.add(config, pending);
        }
        let epoch = self.epoch();
        let round = self.rounds.round;
        if self.w.is_empty() {
            return ctx.report(rule::NOTHING_TO_SEND, (round, epoch));
        }
        ctx.report(rule::FLOOD, (round, epoch, Set(&self.w)));
        self.rounds.flood(&Flood { epoch, round, w: self.w.clone() }, ctx);
    }

    /// Delivers the commands in W, and advances to the next epoch.
    fn end_epoch(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let epoch = self.epoch();
        if self.w.is_empty() {
            ctx.report(rule::EMPTY_EPOCH, epoch);
        } else if config.broken == Some(Broken::OrderOfArrival) {
            ctx.report(rule::DELIVER_AS_ARRIVED, (epoch, Set(&self.w)));
        } else {
            ctx.report(rule::DELIVER, (epoch, Set(&self.w)));
        }
        for command in std::mem::take(&mut self.w) {
            self.log.deliver(LogEntry { epoch: epoch.into(), command }, ctx);
        }
        self.rounds.end_instance();
    }
}

impl Protocol for FloodSetLog {
    type Config = Config;
    type Message = Flood;
    type Timer = Round;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = INFO;
    const MODEL: ProtocolModel =
        ProtocolModel::new(FaultModel::CrashStop, LeaderModel::None).with_phases(&[("flooding", &["Flood"])]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        let broken = setup.broken(&VARIANTS)?;
        let f = INFO.faults(setup.nodes, setup.given).unwrap_or(0);
        if f >= setup.nodes {
            return Err(SettingsError::NoCorrectNode { setting: "f", nodes: setup.nodes }.to_string());
        }
        let rounds = if broken == Some(Broken::OneRoundLess) { f.max(1) } else { f + 1 };
        Ok(Config { n: setup.nodes as u8, rounds: rounds as u32, round_us: flooding::round_us(setup), broken })
    }

    fn start(config: &Config, me: NodeId, disk: &Disk, ctx: &mut Context<Self>) -> Self {
        let rounds = Rounds::start(me, config.n, config.round_us, disk, ctx);
        if rounds.stopped {
            ctx.report(rule::STOPPED, ());
        } else {
            ctx.report(rule::START, config.round_us / 1000);
        }
        FloodSetLog {
            rounds,
            last_round: config.rounds,
            pending: BTreeSet::new(),
            w: Vec::new(),
            log: EpochLog::default(),
        }
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: Flood, ctx: &mut Context<Self>) {
        let Flood { epoch, round, w } = message;
        if self.rounds.stopped {
            ctx.report(rule::STOPPED, ());
        } else if self.rounds.is_over(epoch.saturating_sub(1), round) {
            ctx.report(rule::LATE, (round, from, epoch));
            ctx.observe(Fact::Late);
        } else if epoch > self.epoch() {
            ctx.report(rule::LATER_EPOCH, (from, epoch));
            self.pending.extend(w);
        } else {
            self.rounds.heard.insert(from);
            self.add(config, w);
            ctx.report(rule::MERGE, (from, Set(&self.w)));
        }
    }

    fn on_timer(&mut self, config: &Config, _: Round, ctx: &mut Context<Self>) {
        let round = self.rounds.round;
        if round == config.rounds && config.broken == Some(Broken::OneRoundLess) {
            ctx.report(rule::ROUND_TOO_FEW, round);
        } else if round > 0 {
            ctx.report(rule::ROUND_OVER, (round, config.rounds));
        }
        if round == config.rounds {
            self.end_epoch(config, ctx);
        }
        self.begin_round(config, ctx);
    }

    fn on_request(&mut self, _: &Config, command: Command, ctx: &mut Context<Self>) {
        if self.rounds.stopped {
            ctx.report(rule::STOPPED, ());
            ctx.redirect(command, None);
        } else if self.log.has(&command) {
            ctx.report(rule::ANSWER_AGAIN, command);
            ctx.reply(command);
        } else {
            ctx.report(rule::KEEP, command);
            self.pending.insert(command);
        }
    }
}

impl Inspect for FloodSetLog {
    fn summary(&self, _: &Config) -> NodeSummary {
        self.log.summary(if self.rounds.stopped { "stopped" } else { "node" }, self.epoch().into())
    }

    fn role(&self, _: &Config) -> NodeRole {
        if self.rounds.stopped { NodeRole::Stopped } else { NodeRole::Peer }
    }

    fn timer_purpose(&self, _: &Config, _: Round) -> TimerPurpose {
        TimerPurpose::RoundEnd
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        self.log.entry(index)
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        vec![
            ("epoch", Datum::Number(self.epoch().into())),
            ("round", Datum::Number(self.round().into())),
            ("log", Datum::Log),
        ]
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        vec![
            Variable::durable("begun", self.rounds.begun),
            Variable::volatile("epoch", self.epoch()),
            Variable::volatile("round", self.round()),
            Variable::volatile("pending", set(&self.pending, value)),
            Variable::volatile("W", set(&self.w, value)),
            Variable::volatile("log", self.log.text()),
        ]
    }
}

impl Reductions for FloodSetLog {
    /// Clears `heard`, which no handler reads.
    fn canonicalize(&mut self, _: &Config) {
        self.rounds.heard = NodeSet::default();
    }
}

/// Returns the nodes whose sets have arrived during the node's current round.
pub fn heard(node: &FloodSetLog) -> NodeSet {
    node.rounds.heard
}
