//! Single-decree Paxos: several proposers, one value.
//!
//! # What it solves
//! Consensus: at most one value is chosen, it is one that was proposed, and a node learns only a value that has been
//! chosen (L. Lamport, *Paxos Made Simple*, 2001, §2.1).
//! Every node is proposer, acceptor and learner at once (§2.5). A node gets its proposal from a client's request, and
//! decides by calling `deliver(1, command)`.
//!
//! # Model
//! Asynchronous for safety: messages may be lost, duplicated, reordered or late, nodes may crash and restart with their
//! disks, and timers may fire at any time. Partially synchronous for liveness, with a majority of the *n* nodes up and
//! connected.
//!
//! **Losing a disk breaks the model's assumption.** An acceptor must keep its promise and its accepted value across a
//! restart (§2.2). A node that comes back with an empty disk takes part as if it were new. It may then break a promise
//! or undo an acceptance, so two values can be chosen. One such node is enough if the majority depended on its vote.
//!
//! # Messages
//! | name | fields | sent when | effect |
//! |---|---|---|---|
//! | `Prepare` (1a) | `bal` | a proposer begins a ballot; again on `Retry` to those that did not answer | promise or rejection |
//! | `Promise` (1b) | `bal, maxVBal, maxVal` | a Prepare is not below `maxBal`, and the promise is on the disk | a majority lets the proposer choose its value |
//! | `Accept` (2a) | `bal, val` | a majority promised; again on `Retry` to those that did not answer | acceptance or rejection |
//! | `Accepted` (2b) | `bal, val` | the acceptance is on the disk; to all learners | a majority in one ballot: chosen |
//! | `Nack` | `bal, maxBal` | a Prepare or Accept is below `maxBal` | the proposer abandons the ballot and backs off |
//! | `Decided` | `bal, val, known` | a Prepare or Accept reaches a node that knows the decision; on `Retry` to those that may not know it | the receiver decides, and answers unless it is in `known` |
//!
//! # On the disk
//! - The proposer persists the highest ballot that it has tried and the client's proposal before it sends Prepare.
//! - The acceptor persists `promised` (maxBal) and `accepted` (maxVBal, maxVal) before it sends Promise or Accepted.
//! - The learner persists the decision before it delivers it. A restarted node delivers it again, because the
//!   application's state does not survive a crash.
//!
//! # What Termination promises
//! Take a time after which no node crashes, a majority is up, and the network keeps its bounds. If a node that is up
//! then has a proposal on its disk, has accepted one, or knows the decision, then every node that is up decides. This
//! covers a proposer that crashed and stays down after a live acceptor had accepted: that acceptor finishes the ballot.
//! It also covers a value that was chosen without any node knowing it, because every majority contains a node that has
//! accepted it. Nothing is promised if all proposers crash and stay down before any live node has accepted.
//!
//! # Deviations from the paper
//! 1. `Nack` is a message of its own. §2.2 only suggests that the acceptor informs the proposer.
//! 2. An unanswered Prepare or Accept is retransmitted in the same ballot, which the paper does not discuss. So an
//!    acceptor also answers a Prepare *equal* to its promise (Paxos.tla answers only greater ones). If it has already
//!    accepted in that ballot, no answer is needed (§2.2). A duplicate Accept is answered again without a write.
//! 3. No distinguished proposer is elected (§2.4). Every node may propose. A randomised back-off, which doubles with
//!    every round of ballots, eventually lets one proposer finish; progress needs either randomness or real time.
//!    A node that promises to another proposer, or accepts from one, abandons a lower ballot of its own and postpones
//!    its next ballot.
//! 4. A new ballot is above every ballot that the node has *seen*, not only above those it has tried.
//! 5. The client's proposal is on the disk too (as in logged consensus, Cachin et al. §5.6), so that a restarted
//!    proposer continues.
//! 6. A node that has accepted a value and sees no decision starts a ballot, even if it has no proposal of its own. If
//!    the promises report nothing, it proposes the value that it accepted, which is valid because it was proposed
//!    before.
//! 7. Accept goes to all acceptors, not only to those that promised, which §2.2 allows.
//! 8. A node that knows the decision answers Prepare and Accept with `Decided`, and no longer as an acceptor.
//! 9. `Decided` is repeated until it is acknowledged. Its field `known` is the set of the nodes that know the decision.
//!    Nodes merge these sets, and a node that sees all nodes in the set stops sending, so that a run ends. (The message
//!    is *Success* in The Part-Time Parliament; the set is new.)
//! 10. A learner counts acceptances only for the [`MAX_TALLIES`] highest ballots. This is safe, because discarding an
//!     Accepted is equivalent to the network losing it.
//!
//! # Modules
//! - `proposer`, `acceptor` and `learner` implement the three roles.
//! - [`message`] defines the messages, [`stable`] the durable state, and [`config`] the settings and metadata.
//! - `owners` maps each ballot to its proposer.
//! - [`variant`] lists the deliberately broken variants, and `reduce` has the reductions for the model checker.

mod acceptor;
pub mod config;
mod learner;
pub mod message;
pub mod owners;
mod proposer;
pub mod pseudocode;
mod reduce;
pub mod stable;
pub mod variant;

use crate::protocol::known_settings::BACKOFF_MAX_MS;
use crate::protocol::pseudocode::Operand;
use crate::protocol::{
    Command, Context, Datum, Deadline, Fact, FaultModel, FieldValue, Inspect, LeaderModel, LogEntry, NodeId, NodeRole,
    NodeSet, NodeSummary, Protocol, ProtocolInfo, ProtocolModel, Pseudocode, Quorum, Setup, Stable, Timer,
    TimerPurpose, Value, Variable, Wait,
};
use ballot::Ballot;
use config::Config;
use learner::Tally;
use message::PaxosMessage;
use pseudocode as rule;
use stable::{Disk, Proposal, Write};
use variant::Broken;

pub use super::ballot;
pub use learner::MAX_TALLIES;

/// The only timer: the node sends a message again, tries a higher ballot, or repeats the decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PaxosTimer {
    /// The node has waited long enough for an answer.
    Retry,
}

impl Timer for PaxosTimer {
    const ALL: &'static [(Self, &'static str)] = &[(PaxosTimer::Retry, "Retry")];
}

/// The state of the proposer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    /// The proposer has no ballot.
    Idle,
    /// Phase 1 of `ballot`. `promises` holds the nodes that have promised, which are still fewer than a quorum.
    /// `highest` is the highest-numbered proposal that they reported; its ballot is lower than `ballot`.
    Preparing { ballot: Ballot, promises: NodeSet, highest: Option<Proposal> },
    /// Phase 2: the proposer has asked the acceptors to accept `proposal`.
    Accepting { proposal: Proposal },
}

/// The state of a Paxos node, which is proposer, acceptor and learner.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Paxos {
    me: NodeId,
    /// The number of nodes in the cluster.
    cluster_size: u8,
    /// The contents of the disk after all pending writes. This copy changes at once; only effects wait for a write.
    disk: Disk,
    /// Proposer: the highest ballot that the node has seen, including those that it has tried or promised. Volatile.
    highest_seen: Ballot,
    /// Proposer: the phase of the last ballot that it tried. Volatile; idle once the decision is known.
    phase: Phase,
    /// Learner: the nodes that have accepted each proposal. Volatile; empty once the decision is known.
    tallies: Vec<Tally>,
    /// Learner: the nodes that know the decision. Volatile; empty until the node knows it itself.
    known: NodeSet,
}

impl Paxos {
    fn write(&mut self, write: Write, ctx: &mut Context<Self>) {
        self.disk.apply(&write);
        ctx.persist(write);
    }

    fn retry_after(&self, (min, max): (u64, u64), ctx: &mut Context<Self>) {
        ctx.set_timer(PaxosTimer::Retry, min, max);
    }

    fn all_nodes(&self) -> NodeSet {
        NodeSet::all(self.cluster_size.into())
    }

    /// Returns the value that this node proposes if no promise reports another one.
    fn own_value(&self) -> Option<Command> {
        self.disk.proposal.or(self.disk.accepted.map(|accepted| accepted.command))
    }

    /// Returns the node's own ballot, if it has one.
    fn ballot(&self) -> Option<Ballot> {
        match self.phase {
            Phase::Idle => None,
            Phase::Preparing { ballot, .. } => Some(ballot),
            Phase::Accepting { proposal } => Some(proposal.ballot),
        }
    }
}

impl Protocol for Paxos {
    type Config = Config;
    type Message = PaxosMessage;
    type Timer = PaxosTimer;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = config::INFO;
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::Elected)
        .with_deadlines(&[
            Deadline::round_trip("retry_ms"),
            Deadline::new(BACKOFF_MAX_MS, "the ballots of two rivals", 8, 8),
        ])
        .with_phases(&[
            ("phase 1", &["Prepare", "Promise"]),
            ("phase 2", &["Accept", "Accepted"]),
            ("learning", &["Decided"]),
        ])
        .with_lists(owners::LISTS);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        Config::read(setup)
    }

    fn start(config: &Config, me: NodeId, stable: &Disk, ctx: &mut Context<Self>) -> Self {
        let mut disk = stable.clone();
        let mut highest_seen = disk.tried.max(disk.promised);
        if config.broken == Some(Broken::VolatileRound) {
            disk.tried = Ballot::NONE;
            disk.proposal = None;
            highest_seen = Ballot::NONE;
        }
        let value = |proposal: Option<Proposal>| proposal.map(|proposal| proposal.command);
        ctx.report(rule::START, (disk.promised, value(disk.accepted), disk.tried, value(disk.decided)));
        let node = Paxos {
            me,
            cluster_size: config.n,
            disk,
            highest_seen,
            phase: Phase::Idle,
            tallies: Vec::new(),
            known: NodeSet::default(),
        };
        if node.disk.promised > Ballot::NONE {
            ctx.observe(Fact::Epoch { epoch: node.disk.promised.0 });
        }
        node.resume(config, ctx)
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: PaxosMessage, ctx: &mut Context<Self>) {
        let previously_seen = self.highest_seen;
        match message {
            PaxosMessage::Prepare { ballot } => self.on_prepare(config, from, ballot, ctx),
            PaxosMessage::Promise { ballot, accepted } => self.on_promise(config, from, ballot, accepted, ctx),
            PaxosMessage::Accept { ballot, command } => self.on_accept(config, from, Proposal { ballot, command }, ctx),
            PaxosMessage::Accepted { ballot, command } => {
                self.on_accepted(config, from, Proposal { ballot, command }, ctx)
            }
            PaxosMessage::Nack { ballot, promised } => self.on_nack(config, ballot, promised, ctx),
            PaxosMessage::Decided { chosen, known } => self.on_decided(config, from, chosen, known, ctx),
        }
        if self.highest_seen > previously_seen {
            ctx.report(rule::SEE_BALLOT, self.highest_seen);
        }
    }

    fn on_timer(&mut self, config: &Config, _: PaxosTimer, ctx: &mut Context<Self>) {
        if self.disk.decided.is_some() { self.announce_decision(config, ctx) } else { self.retry_proposal(config, ctx) }
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        // A node proposes only the first value that a client gives it.
        if self.disk.decided.is_none() && self.disk.proposal.is_none() {
            self.propose(config, command, ctx);
        } else {
            ctx.report(rule::SECOND_VALUE, ());
        }
    }
}

impl Inspect for Paxos {
    fn summary(&self, config: &Config) -> NodeSummary {
        let role = match (self.disk.decided, self.phase) {
            (Some(_), _) => "learner",
            (None, Phase::Idle) => "acceptor",
            (None, Phase::Preparing { .. } | Phase::Accepting { .. }) => "proposer",
        };
        let Disk { promised, accepted, decided, .. } = self.disk;
        // The proposer of the last accepted ballot, unless a higher ballot has been promised since.
        let leader =
            accepted.is_some_and(|accepted| accepted.ballot == promised).then(|| config.owners.owner(promised));
        NodeSummary {
            role,
            leads: matches!(self.phase, Phase::Accepting { .. }),
            epoch: promised.0,
            first: 1,
            last: u64::from(accepted.is_some() || decided.is_some()),
            committed: u64::from(decided.is_some()),
            leader,
        }
    }

    fn role(&self, _: &Config) -> NodeRole {
        match (self.disk.decided, self.phase) {
            (Some(_), _) => NodeRole::Learner,
            (None, Phase::Idle) => NodeRole::Follower,
            (None, Phase::Preparing { .. }) => NodeRole::Candidate,
            (None, Phase::Accepting { .. }) => NodeRole::Leader,
        }
    }

    fn timer_purpose(&self, _: &Config, _: PaxosTimer) -> TimerPurpose {
        match (self.disk.decided, self.phase) {
            (None, Phase::Idle) if self.own_value().is_some() => TimerPurpose::Election,
            (None, Phase::Idle) => TimerPurpose::Other,
            _ => TimerPurpose::Retransmit,
        }
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        let Disk { tried, proposal, promised, accepted, decided } = self.disk;
        let (phase, promises) = match self.phase {
            Phase::Idle => (Datum::Unset, NodeSet::default()),
            Phase::Preparing { promises, .. } => (Datum::Number(1), promises),
            Phase::Accepting { .. } => (Datum::Number(2), NodeSet::default()),
        };
        vec![
            ("maxBal", promised.into()),
            ("maxVBal", accepted.map_or(Ballot::NONE, |accepted| accepted.ballot).into()),
            ("maxVal", accepted.map(|accepted| accepted.command.value).into()),
            ("lastTried", tried.into()),
            ("proposal", proposal.map(|command| command.value).into()),
            ("decided", decided.map(|decided| decided.command.value).into()),
            ("phase", phase),
            ("ballot", self.ballot().unwrap_or(Ballot::NONE).into()),
            ("promises", Datum::Nodes(promises)),
        ]
    }

    fn not_persisted(&self, config: &Config) -> &'static [&'static str] {
        match config.broken {
            Some(Broken::PromiseWithoutPersist) => &["maxBal"],
            Some(Broken::VolatileRound) => &["lastTried", "proposal"],
            _ => &[],
        }
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        let proposal = self.disk.decided.or(self.disk.accepted)?;
        (index == 1).then_some(LogEntry { epoch: proposal.ballot.0, command: proposal.command })
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let ballot = |ballot: Option<Ballot>| Operand::from(ballot).show(value);
        let command = |command: Option<Command>| FieldValue::from(command).show(value);
        let Disk { tried, proposal, promised, accepted, decided } = self.disk;
        let (phase, promises) = match self.phase {
            Phase::Idle => ("idle", NodeSet::default()),
            Phase::Preparing { promises, .. } => ("1", promises),
            Phase::Accepting { .. } => ("2", NodeSet::default()),
        };
        let tallies: Vec<String> = self.tallies.iter().map(|tally| tally.describe(value)).collect();
        vec![
            Variable::durable("maxBal", ballot(Some(promised))),
            Variable::durable("maxVBal", ballot(accepted.map(|accepted| accepted.ballot))),
            Variable::durable("maxVal", command(accepted.map(|accepted| accepted.command))),
            Variable::durable("lastTried", ballot(Some(tried))),
            Variable::durable("proposal", command(proposal)),
            Variable::durable("decided", command(decided.map(|decided| decided.command))),
            Variable::volatile("phase", phase),
            Variable::volatile("ballot", ballot(self.ballot())),
            Variable::volatile("promises", format!("{promises:?}")),
            Variable::volatile("acceptances", if tallies.is_empty() { "none".to_owned() } else { tallies.join(" ") }),
            Variable::volatile("seen", ballot(Some(self.highest_seen))),
            Variable::volatile("known", format!("{:?}", self.known)),
        ]
    }

    fn waits(&self, config: &Config) -> Vec<Wait> {
        let quorum = |what, ballot: Ballot, have| Wait::Quorum { what, epoch: ballot.0, have, need: config.quorum };
        if self.disk.decided.is_some() {
            return Vec::new();
        }
        if let Phase::Preparing { ballot, promises, .. } = self.phase {
            return vec![quorum("promises", ballot, promises)];
        }
        let awaited = match self.phase {
            Phase::Accepting { proposal } => Some(proposal),
            _ => self.disk.accepted,
        };
        let Some(proposal) = awaited else { return Vec::new() };
        if config.distinguished_learner {
            // Only the ballot's proposer receives the acceptances, so the other nodes wait for that node.
            let learner = config.owners.owner(proposal.ballot);
            if learner != self.me {
                return vec![Wait::Node { what: "the decision", node: learner }];
            }
        }
        vec![quorum("acceptances", proposal.ballot, self.acceptors_of(proposal))]
    }

    /// Checks the invariants that are documented on the fields of [`Paxos`].
    fn check_invariants(&self, config: &Config) {
        let Disk { tried, promised, accepted, decided, .. } = self.disk;
        debug_assert!(accepted.is_none_or(|accepted| accepted.ballot <= promised), "an acceptance is also a promise");
        debug_assert!(tried.max(promised) <= self.highest_seen, "a node has seen what it has tried and promised");
        debug_assert!(self.ballot().is_none_or(|ballot| ballot == tried), "a proposer is in its last ballot");
        debug_assert_eq!(decided.is_some(), self.known.contains(self.me), "a node counts itself once it has decided");
        let is_idle = self.phase == Phase::Idle && self.tallies.is_empty();
        debug_assert!(decided.is_none() || is_idle, "a decision ends all ballots");
        if let Phase::Preparing { ballot, promises, highest } = self.phase {
            debug_assert!(promises.len() < config.quorum, "a quorum of promises ends phase 1");
            debug_assert!(highest.is_none_or(|highest| highest.ballot < ballot), "a promise reports earlier ballots");
        }
    }

    fn holders(&self, config: &Config, index: u64) -> Option<Quorum> {
        let Phase::Accepting { proposal } = self.phase else { return None };
        (index == 1).then(|| Quorum { have: self.acceptors_of(proposal), need: config.quorum, suffices: true })
    }
}
