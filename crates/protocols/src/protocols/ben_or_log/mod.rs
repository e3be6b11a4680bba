//! Total order broadcast in the asynchronous model, with coins: in each epoch, the nodes agree on a set of batches.
//!
//! This is agreement on a core set (Ben-Or, Kelmer and Rabin 1994), for nodes that only crash. Every step of an epoch is one
//! message to all, after which a node waits for the same step of n − f nodes.
//!
//! 1. **Gather.** Each node sends a batch with its waiting commands, and then twice all batches that it knows. After that, some
//!    n − f batches are known to every node that gets so far (Attiya and Welch, *Distributed Computing*, 2004, §14.3).
//! 2. **Vote.** One instance of Ben-Or's consensus for each node decides whether its batch is in. A node starts with 1 if it
//!    knows the batch. The instances share their messages. Those n − f batches get only 1s, so they are in.
//! 3. **Deliver** the batches that are in, in the order of their nodes and without repeats.
//!
//! It is safe under any delays, and makes progress with probability 1 while fewer than half of the nodes are down. Every
//! message carries the batches that its sender knows, so a node that votes 1 can also deliver. The coin is loaded: it shows 0
//! with probability 1 / n. Any coin that can show both values keeps the guarantees, and fair ones would stall a large cluster.
//!
//! | message | sent when | effect |
//! |---|---|---|
//! | `Batch`, `Echo`, `Union` | the three steps of gathering | its batches become known |
//! | `Votes`, `Proposals` | the two steps of each round of Ben-Or | counted for each instance |
//! | `Decided` | an epoch is decided, or a node is behind | the receiver delivers, and moves on |
//! | `Status` | a node has waited for too long, or answers that | the receiver repeats what the sender lacks |
//!
//! An epoch that is decided in its first round costs at most 6 n (n − 1) messages. On the disk are the log and the node's
//! messages of the open epoch.

mod disk;
mod epoch;
mod inspect;
mod message;
pub mod pseudocode;
mod repair;
mod variant;

pub use inspect::Standing;
pub use message::{Message, Step};

use super::epoch_log::EpochLog;
use super::links::Retransmit;
use crate::protocol::{
    Command, Context, LivenessCondition, MAX_NODES, NodeId, NodeSet, Problem, Protocol, ProtocolInfo, Pseudocode,
    Reductions, Setting, Setup, TimingModel, descriptions,
};
use crate::protocol::{FaultModel, LeaderModel, ProtocolModel};
use disk::Disk;
use message::Batches;
use pseudocode as rule;
use std::collections::{BTreeMap, BTreeSet};
use variant::{Broken, VARIANTS};

/// Cluster size, thresholds, and the rule that is left out.
#[derive(Clone, Debug)]
pub struct Config {
    nodes: usize,
    f: usize,
    retry: (u64, u64),
    broken: Option<Broken>,
}

/// One node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BenOrLog {
    me: NodeId,
    /// The first epoch that it does not know to be decided.
    epoch: u64,
    log: EpochLog,
    /// The commands that wait for its next batch.
    pending: BTreeSet<Command>,
    /// Its own steps of this epoch.
    sent: Vec<Step>,
    /// The batches of this epoch that it knows.
    batches: Batches,
    /// The steps that it has received and not yet counted, its own included, by epoch, number and sender.
    inbox: BTreeMap<(u64, u32, NodeId), Step>,
    /// The instances that it has decided, and those whose value a coin has chosen for this round.
    decided: NodeSet,
    tossed: NodeSet,
    /// For each node, the last epoch that it is known to have decided.
    known: Vec<u64>,
    is_armed: bool,
}

const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "ben-or-log",
    title: "Randomised log",
    about: "Runs Ben-Or on each node’s batch of commands. Its coins break every tie, so under any delays it grows with \
            probability 1 while a majority is up.",
    problem: Problem::Replication,
    timing: TimingModel::Asynchronous,
    values: &[],
    liveness_condition: LivenessCondition::AllButF,
    epoch_word: Some("epoch"),
    position_word: "position",
    leader_word: None,
    fifo_channels: false,
    promises: super::log_promises![],
    variants: &descriptions(&VARIANTS),
    settings: &[
        Setting::integer("f", 0, 0..=(MAX_NODES as u64 - 1) / 2).about(
            "Number of crashes that the protocol tolerates, less than half of the nodes. In each step, a node waits for \
             n − f nodes. 0 means the largest possible number.",
        ),
        Setting::timeout("retry_ms", (400, 800), 1..=60_000)
            .about("Time without a step after which a node asks for the messages that it may have missed."),
    ],
    restarts: true,
    liveness_bound: (30_000, 80),
};

impl BenOrLog {
    fn others(&self) -> NodeSet {
        NodeSet::all(self.known.len()).without(self.me)
    }

    /// Returns the number of its last step in this epoch: 0 before the first one.
    fn step(&self) -> u32 {
        self.sent.len() as u32
    }

    /// Returns the steps that it has received for its present one, with their senders.
    fn received(&self) -> impl Iterator<Item = (NodeId, &Step)> + Clone {
        let (epoch, step) = (self.epoch, self.step());
        self.inbox.range((epoch, step, NodeId(0))..(epoch, step + 1, NodeId(0))).map(|((.., from), step)| (*from, step))
    }

    /// Keeps commands for its next batch, unless they are delivered.
    fn keep(&mut self, commands: impl IntoIterator<Item = Command>) {
        self.pending.extend(commands.into_iter().filter(|command| !self.log.has(command)));
    }

    fn note_decided(&mut self, node: NodeId, epoch: u64) {
        self.known[node.index()] = self.known[node.index()].max(epoch);
    }
}

impl Protocol for BenOrLog {
    type Config = Config;
    type Message = Message;
    type Timer = Retransmit;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = INFO;
    const MODEL: ProtocolModel =
        ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::None).with_coins().with_all_to_all().with_phases(&[
            ("gather", &["Batch", "Echo", "Union"]),
            ("agreement", &["Votes", "Proposals"]),
            ("retransmission", &["Decided", "Status"]),
        ]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        let (broken, f) = (setup.broken(&VARIANTS)?, INFO.faults(setup.nodes, setup.given).unwrap_or(0));
        if 2 * f >= setup.nodes {
            return Err(format!("f must be below half the number of nodes, which is {}", setup.nodes));
        }
        Ok(Config { nodes: setup.nodes, f, retry: setup.timeout_us("retry_ms"), broken })
    }

    fn start(config: &Config, me: NodeId, disk: &Disk, ctx: &mut Context<Self>) -> Self {
        let mut node = BenOrLog {
            me,
            epoch: disk.decided + 1,
            log: EpochLog::default(),
            pending: BTreeSet::new(),
            sent: disk.sent.clone(),
            batches: disk.sent.last().map(|last| last.batches.clone()).unwrap_or_default(),
            inbox: disk.sent.last().map(|last| ((last.epoch, last.number, me), last.clone())).into_iter().collect(),
            decided: NodeSet::default(),
            tossed: NodeSet::default(),
            known: vec![0; config.nodes],
            is_armed: false,
        };
        ctx.report(rule::START, (node.epoch, node.step()));
        disk.log.iter().for_each(|entry| node.log.deliver(*entry, ctx));
        node.advance(config, ctx);
        node
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        if self.log.has(&command) {
            ctx.report(rule::ANSWER_AGAIN, command);
            return ctx.reply(command);
        }
        ctx.report(rule::KEEP, command);
        self.keep([command]);
        self.advance(config, ctx);
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: Message, ctx: &mut Context<Self>) {
        match message {
            Message::Step(step) => self.on_step(from, step, ctx),
            Message::Decided { epoch, after, entries } => self.on_decided(from, epoch, after, entries, ctx),
            Message::Status { epoch, step, length, asks } => self.on_status(from, (epoch, step, length), asks, ctx),
        }
        self.advance(config, ctx);
    }

    fn on_timer(&mut self, config: &Config, _: Retransmit, ctx: &mut Context<Self>) {
        self.ask_for_repairs(config, ctx);
    }
}

impl Reductions for BenOrLog {}
