//! Ben-Or: binary consensus without any clock, by tossing coins.
//!
//! # What it solves
//! Consensus on one of two values, `0` and `1`, with unbounded delays (M. Ben-Or, *Another advantage of free choice*,
//! PODC 1983; in the form for crashes and f < n/2 that M. Aguilera and S. Toueg proved in *The correctness proof of
//! Ben-Or's randomized consensus algorithm*, Distributed Computing 25, 2012). No deterministic algorithm solves this if
//! even one node may crash (Fischer, Lynch and Paterson 1985); this one decides with probability 1.
//! A node announces its decision to the application with `deliver(1, command)`.
//!
//! # Model
//! Asynchronous, f < n/2, with any scheduler that eventually delivers every message between live nodes. Lost messages
//! are repeated. Nodes may crash and restart with their disks. While more than f nodes are down, the protocol makes no
//! progress, but stays safe. **Losing a disk breaks it**: a node could report twice in one round.
//!
//! # A round
//! Every node has an estimate x, at first its input. In round k:
//! 1. It sends the report (R, k, x) to all and waits for reports of n − f nodes. If more than half of *all n nodes*
//!    have reported the same v, it proposes (P, k, v), and otherwise (P, k, ?).
//! 2. It waits for proposals of n − f nodes. If at least f + 1 are for v, it decides v. Otherwise, if at least one is
//!    for v, it sets x to v. If all are `?`, it sets x by tossing its own coin. Then it begins round k + 1.
//!
//! # Messages
//! | name | fields | sent when | effect |
//! |---|---|---|---|
//! | `Report` (R) | `k, x` | a round begins; again on `Retry` | n − f reports end the first phase; a receiver in an earlier round joins round k |
//! | `Proposal` (P) | `k, v` or ? | n − f reports have arrived; again on `Retry` | n − f proposals end the round |
//! | `Decided` | `v, known` | a node decides; a decided node is sent a Report; on `Retry` to those that may not know | the receiver decides, and answers unless it is in `known` |
//!
//! # On the disk
//! The round, the estimate, the proposal and the decision. A node writes before it sends a Report or a Proposal, so
//! that it never sends two different values in one phase of a round.
//!
//! # Deviations from the paper
//! 1. Not every node has an input. One that has none takes the x of the first Report that it receives, which is as
//!    valid as any other proposed value.
//! 2. Links may lose messages: a node repeats its messages of a round until it leaves the round.
//! 3. A node that receives a Report of a later round begins that round at once, with the x of that Report. In the
//!    paper, nodes keep all messages of all rounds, so that no node falls behind. If a node decided v in an earlier
//!    round, every Report of that round contains v, so copying the value is safe.
//! 4. A node that decides tells the others and takes no further part. In the paper, it continues for ever. `Decided` is
//!    repeated until it is acknowledged. Its field `known` is the set of the nodes that know the decision. Nodes merge
//!    these sets, and a node that sees all nodes in the set stops sending, so that a run ends. (Cachin et al., ch. 5,
//!    also send the decision in their randomized consensus.)
//! 5. Nodes have a disk and restart. The paper's processes stop permanently.
//!
//! Modules: [`message`] defines the messages, [`stable`] the disk, [`config`] the settings and metadata, and
//! [`variant`] the broken variants. `rounds` implements the two phases, and `decision` announces the decision.

pub mod config;
mod decision;
pub mod message;
pub mod pseudocode;
mod reduce;
mod rounds;
pub mod stable;
pub mod variant;

use crate::protocol::{
    ClientId, Command, Context, Datum, FaultModel, FieldValue, Inspect, LeaderModel, LogEntry, NodeId, NodeSet,
    NodeSummary, Protocol, ProtocolInfo, ProtocolModel, Pseudocode, Setup, Stable, Timer, TimerPurpose, Value,
    Variable, Wait,
};
use config::Config;
use message::BenOrMessage;
use pseudocode as rule;
use stable::{Disk, Write};

/// The only timer. When it fires, the node retransmits its messages of the current round, or its decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Retry;

impl Timer for Retry {
    const ALL: &'static [(Self, &'static str)] = &[(Retry, "Retry")];
}

/// The two possible values. The simulation maps the names `0` and `1` to the first two value IDs.
const BINARY: [Value; 2] = [Value(0), Value(1)];

/// Returns the command for a value. It belongs to no real client, because the value may come from a coin.
pub fn command(value: Value) -> Command {
    Command { client: ClientId(value.0), serial: 1, value }
}

/// The state of one node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct BenOr {
    me: NodeId,
    /// The number of nodes in the cluster.
    n: u8,
    /// The contents of the disk after all pending writes. This copy changes immediately, whereas effects wait until the
    /// write completes.
    disk: Disk,
    /// The nodes that reported 0 in this round, and those that reported 1. Volatile.
    reports: [NodeSet; 2],
    /// The nodes that proposed 0 in this round, those that proposed 1, and those that proposed neither. Volatile.
    proposals: [NodeSet; 3],
    /// The nodes that know the decision. Volatile; empty until the node knows it itself.
    known: NodeSet,
}

impl BenOr {
    fn write(&mut self, write: Write, ctx: &mut Context<Self>) {
        self.disk.apply(&write);
        ctx.persist(write);
    }

    fn all_nodes(&self) -> NodeSet {
        NodeSet::all(self.n.into())
    }

    fn clear_votes(&mut self) {
        self.reports = Default::default();
        self.proposals = Default::default();
    }

    fn reset_retry_timer(&self, config: &Config, ctx: &mut Context<Self>) {
        ctx.set_timer(Retry, config.retry.0, config.retry.1);
    }
}

fn union(sets: &[NodeSet]) -> NodeSet {
    sets.iter().copied().fold(NodeSet::default(), NodeSet::union)
}

impl Protocol for BenOr {
    type Config = Config;
    type Message = BenOrMessage;
    type Timer = Retry;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = config::INFO;
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::None)
        .with_coins()
        .with_all_to_all()
        .with_phases(&[("report", &["Report"]), ("proposal", &["Proposal"]), ("learning", &["Decided"])]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        Config::read(setup)
    }

    fn start(config: &Config, me: NodeId, stable: &Disk, ctx: &mut Context<Self>) -> Self {
        let mut node = BenOr {
            me,
            n: config.n,
            disk: stable.clone(),
            reports: Default::default(),
            proposals: Default::default(),
            known: NodeSet::default(),
        };
        ctx.report(rule::START, (node.disk.round, node.disk.decided));
        if let Some(value) = node.disk.decided {
            // The application has lost its state, so deliver again. `known` is volatile, and must be rebuilt.
            node.known.insert(me);
            ctx.deliver(1, command(value));
            node.reset_retry_timer(config, ctx);
        } else if node.disk.round > 0 {
            node.send_round_messages(node.all_nodes(), ctx);
            node.reset_retry_timer(config, ctx);
        }
        node
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: BenOrMessage, ctx: &mut Context<Self>) {
        match message {
            BenOrMessage::Decided { value, known } => self.on_decided(config, from, value, known, ctx),
            BenOrMessage::Report { .. } if self.disk.decided.is_some() => self.answer_with_decision(config, from, ctx),
            BenOrMessage::Proposal { .. } if self.disk.decided.is_some() => {
                ctx.report(rule::ALREADY_DECIDED, self.disk.decided)
            }
            BenOrMessage::Report { round, value } => self.on_report(config, from, round, value, ctx),
            BenOrMessage::Proposal { round, value } => self.on_proposal(config, from, round, value, ctx),
        }
    }

    fn on_timer(&mut self, config: &Config, _: Retry, ctx: &mut Context<Self>) {
        if self.disk.decided.is_some() {
            return self.announce_decision(config, ctx);
        }
        ctx.report(rule::REPEAT, self.disk.round);
        self.send_round_messages(self.all_nodes().without(self.me), ctx);
        self.reset_retry_timer(config, ctx);
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        if !BINARY.contains(&command.value) {
            ctx.report(rule::NOT_BINARY, command);
            ctx.redirect(command, None);
        } else if self.disk.round == 0 && self.disk.decided.is_none() {
            self.begin_round(config, 1, command.value, ctx);
        } else {
            ctx.report(rule::LATE_INPUT, ());
        }
    }
}

impl Inspect for BenOr {
    fn summary(&self, _: &Config) -> NodeSummary {
        let Disk { round, proposal, decided, .. } = self.disk;
        let role = match (decided, round, proposal) {
            (Some(_), ..) => "decided",
            (None, 0, _) => "waiting",
            (None, _, None) => "reporting",
            (None, _, Some(_)) => "proposing",
        };
        NodeSummary {
            role,
            leads: false,
            epoch: round,
            first: 1,
            last: u64::from(round > 0 || decided.is_some()),
            committed: u64::from(decided.is_some()),
            leader: None,
        }
    }

    fn timer_purpose(&self, _: &Config, _: Retry) -> TimerPurpose {
        TimerPurpose::Retransmit
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        let Disk { round, estimate, proposal, decided } = self.disk;
        vec![
            ("k", Datum::Number(round)),
            ("x", (round > 0).then_some(estimate).into()),
            ("proposal", proposal.map_or(Datum::Unset, |value| Datum::Values(value.into_iter().collect()))),
            ("decided", decided.into()),
            ("proposed 0", Datum::Nodes(self.proposals[0])),
            ("proposed 1", Datum::Nodes(self.proposals[1])),
        ]
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        let Disk { round, estimate, decided, .. } = self.disk;
        let value = decided.or((round > 0).then_some(estimate))?;
        (index == 1).then_some(LogEntry { epoch: round, command: command(value) })
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let show = |known: Option<Value>| FieldValue::from(known).show(value);
        let Disk { round, estimate, proposal, decided } = self.disk;
        let proposal = if proposal == Some(None) { "?".to_owned() } else { show(proposal.flatten()) };
        let nodes = |name, nodes: NodeSet| Variable::volatile(name, format!("{nodes:?}"));
        vec![
            Variable::durable("k", round),
            Variable::durable("x", show((round > 0).then_some(estimate))),
            Variable::durable("proposal", proposal),
            Variable::durable("decided", show(decided)),
            nodes("reported 0", self.reports[0]),
            nodes("reported 1", self.reports[1]),
            nodes("proposed 0", self.proposals[0]),
            nodes("proposed 1", self.proposals[1]),
            nodes("proposed ?", self.proposals[2]),
            nodes("known", self.known),
        ]
    }

    fn waits(&self, config: &Config) -> Vec<Wait> {
        let Disk { round, proposal, decided, .. } = self.disk;
        if round == 0 || decided.is_some() {
            return Vec::new();
        }
        let (what, have) = match proposal {
            None => ("reports", union(&self.reports)),
            Some(_) => ("proposals", union(&self.proposals)),
        };
        vec![Wait::Quorum { what, epoch: round, have, need: config.need }]
    }
}
