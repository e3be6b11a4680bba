//! Total order broadcast in the asynchronous model, with coins: in each epoch, the nodes agree on a set of batches.
//!
//! This is agreement on a core set (Ben-Or, Kelmer and Rabin 1994), for nodes that only crash. Every step of an epoch is one
//! message to all, after which a node waits for the same step of n − f nodes.
//!
//! 1. **Gather.** Each node sends a batch with its pending commands. In each of the next two steps, it sends all
//!    batches that it knows. After that, some n − f batches are known to every node that has completed these steps
//!    (Attiya and Welch, *Distributed Computing*, 2004, §14.3).
//! 2. **Vote.** One instance of Ben-Or's consensus for each node decides whether that node's batch is included. A node
//!    starts with 1 if it knows the batch. The instances share their messages. Those n − f batches get only 1s, so they
//!    are included.
//! 3. **Deliver** the included batches, ordered by node ID and without duplicate commands.
//!
//! It is safe under any delays, and makes progress with probability 1 while fewer than half of the nodes are down.
//! Every message carries the batches that its sender knows, so a node that votes 1 can also deliver. The coin is
//! biased: it shows 0 with probability 1 / n. Any coin that can show both values keeps the guarantees, and fair ones
//! would stall a large cluster.
//!
//! | message | sent when | effect |
//! |---|---|---|
//! | `Batch`, `Echo`, `Union` | the three steps of gathering | its batches become known |
//! | `Votes`, `Proposals` | the two steps of each round of Ben-Or | counted for each instance |
//! | `Decided` | an epoch is decided, or a node is behind | the receiver delivers, and moves on |
//! | `Status` | a node times out, or replies to a `Status` | the receiver retransmits what the sender lacks |
//!
//! An epoch that is decided in its first round costs at most 6 n (n − 1) messages. The disk holds the log and the
//! node's messages of the current epoch.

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
    Command, Context, FaultModel, LeaderModel, LivenessCondition, MAX_NODES, NodeId, NodeSet, Problem, Protocol,
    ProtocolInfo, ProtocolModel, Pseudocode, Reductions, Setting, SettingsError, Setup, TimingModel, descriptions,
};
use disk::Disk;
use message::Batches;
use pseudocode as rule;
use std::collections::{BTreeMap, BTreeSet};
use variant::{Broken, VARIANTS};

/// The cluster size, the number of tolerated crashes, the retry timeout, and the broken variant, if any.
#[derive(Clone, Debug)]
pub struct Config {
    nodes: usize,
    f: usize,
    retry: (u64, u64),
    broken: Option<Broken>,
}

/// The state of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BenOrLog {
    me: NodeId,
    /// The current epoch: the first one that this node does not know to be decided.
    epoch: u64,
    log: EpochLog,
    /// The commands for this node's next batch.
    pending: BTreeSet<Command>,
    /// The steps that this node has sent in the current epoch.
    sent: Vec<Step>,
    /// The known batches of the current epoch.
    batches: Batches,
    /// The received steps that are not yet counted, including this node's own, by epoch, step number and sender.
    inbox: BTreeMap<(u64, u32, NodeId), Step>,
    /// The consensus instances that this node has decided. Each is identified by the node whose batch it concerns.
    decided: NodeSet,
    /// The instances in which a coin toss chose this node's vote for the current round.
    tossed: NodeSet,
    /// For each node, the last epoch that it is known to have decided.
    decided_epochs: Vec<u64>,
    is_timer_armed: bool,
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
        NodeSet::all(self.decided_epochs.len()).without(self.me)
    }

    /// Returns the number of the last step sent in this epoch, or 0 before the first one.
    fn step(&self) -> u32 {
        self.sent.len() as u32
    }

    /// Returns the messages received for the current step, with their senders.
    fn received(&self) -> impl Iterator<Item = (NodeId, &Step)> + Clone {
        let start = (self.epoch, self.step(), NodeId(0));
        let end = (self.epoch, self.step() + 1, NodeId(0));
        self.inbox.range(start..end).map(|((.., from), step)| (*from, step))
    }

    /// Adds the commands that are not yet delivered to the next batch.
    fn add_pending(&mut self, commands: impl IntoIterator<Item = Command>) {
        self.pending.extend(commands.into_iter().filter(|command| !self.log.has(command)));
    }

    /// Records that `node` has decided all epochs up to `epoch`.
    fn record_decided(&mut self, node: NodeId, epoch: u64) {
        self.decided_epochs[node.index()] = self.decided_epochs[node.index()].max(epoch);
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
        let broken = setup.broken(&VARIANTS)?;
        let f = INFO.faults(setup.nodes, setup.given).unwrap_or(0);
        if 2 * f >= setup.nodes {
            return Err(SettingsError::NoCorrectMajority { nodes: setup.nodes }.to_string());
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
            batches: Batches::default(),
            inbox: BTreeMap::new(),
            decided: NodeSet::default(),
            tossed: NodeSet::default(),
            decided_epochs: vec![0; config.nodes],
            is_timer_armed: false,
        };
        if let Some(last) = disk.sent.last() {
            node.batches = last.batches.clone();
            node.inbox.insert((last.epoch, last.number, me), last.clone());
        }
        ctx.report(rule::START, (node.epoch, node.step()));
        for entry in disk.log.iter() {
            node.log.deliver(*entry, ctx);
        }
        node.advance(config, ctx);
        node
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        if self.log.has(&command) {
            ctx.report(rule::ANSWER_AGAIN, command);
            return ctx.reply(command);
        }
        ctx.report(rule::KEEP, command);
        self.add_pending([command]);
        self.advance(config, ctx);
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: Message, ctx: &mut Context<Self>) {
        match message {
            Message::Step(step) => self.on_step(from, step, ctx),
            Message::Decided { epoch, after, entries } => self.on_decided(from, epoch, after, entries, ctx),
            Message::Status { epoch, step, length, asks } => self.on_status(from, epoch, step, length, asks, ctx),
        }
        self.advance(config, ctx);
    }

    fn on_timer(&mut self, config: &Config, _: Retransmit, ctx: &mut Context<Self>) {
        self.request_retransmission(config, ctx);
    }
}

impl Reductions for BenOrLog {}
