//! Multi-Paxos: total order broadcast by an instance of Paxos for each position of one log, under a leader that does the
//! first phase of all of them at once.
//!
//! Written from L. Lamport, *Paxos Made Simple*, 2001, cited by section (§3 is the state machine, §2 the consensus
//! algorithm), with the practice of R. van Renesse and D. Altinbuken, *Paxos Made Moderately Complex*, ACM Computing
//! Surveys 47(3), 2015, cited as PMMC. Every node is proposer, acceptor, learner and replica at once. A *slot* (PMMC)
//! is an instance (§3).
//!
//! # Model
//! Asynchronous for safety: messages may be lost, duplicated, reordered or late, nodes may crash and restart with their
//! disks, and timers may fire at any time. Partially synchronous for liveness, with a majority of the *n* nodes up and
//! connected: f crashes of 2f+1.
//!
//! **A node that has lost its disk never votes again**, because an acceptor must keep its promises across a restart
//! (§2.2). The node learns that its disk is a new one
//! ([`Stable::lost`](crate::protocol::Stable::lost); *Paxos Made Live* §5.1 leaves a marker elsewhere for that). It
//! follows leaders, catches up and serves its application, but it neither promises nor accepts nor leads. So there is
//! still one order. Progress is not promised, because the other nodes must provide a majority.
//!
//! # Messages
//! | name | fields | sent when | effect |
//! |---|---|---|---|
//! | `Prepare` (1a) | `bal, first` | no leader is heard; again to those that did not answer | promise for all slots, or refusal |
//! | `Promise` (1b) | `bal, chosen, accepted` (`snapshot`) | a Prepare is not below `maxBal`, and the promise is on the disk | up to `chosen` the values are chosen; after it the highest ballots count; a majority makes a leader |
//! | `Accept` (2a) | `bal, slot, val, chosen` | the leader takes up a command, or finishes what promises reported, or fills a gap; again to those that did not answer | acceptance or refusal |
//! | `Accepted` (2b) | `bal, slot` | the acceptance is on the disk; to the leader | a majority in one ballot: chosen |
//! | `Nack` | `bal, maxBal` | a Prepare, Accept or Heartbeat is below `maxBal` | the proposer or leader is preempted and backs off |
//! | `Heartbeat` | `bal, chosen` | a leader's timer | the follower waits on; what it accepted in this ballot up to `chosen` is chosen |
//! | `Alive` | `bal, chosen, lacks` | on Heartbeat | the leader knows that it is heard; to one that `lacks` something it sends a Decision |
//! | `Decision` | `bal, chosen, decided` (`snapshot`) | on Alive | the replica learns and executes |
//!
//! # On the disk
//! `promised` (maxBal, one for all slots), the log of accepted proposals, the snapshot that stands for its beginning.
//! An answer waits for its write: a handler asks for the write first, effects of one node happen in order, and so
//! nothing that a node says rests on what it could still forget. The watermark `chosen` goes along with every write and
//! causes none.
//!
//! # Deviations from the papers
//! 1. `Nack` is a message of its own (§2.2 only suggests that the acceptor informs the proposer; in PMMC the answer
//!    carries the higher ballot).
//! 2. How leaders are found is left open (§3 assumes an election, which by §2.4 needs chance or real time): here by
//!    heartbeats and randomised timeouts. A node that was preempted waits for the other node to lead, twice as long
//!    each time, up to a bound (as in PMMC §3). A leader that hears from no majority for the longest timeout steps
//!    down.
//! 3. No variable stores the highest ballot tried (§2.5). The node's own acceptor promises the ballot before Prepare is
//!    sent, and a new ballot is higher than every ballot that the node has promised or seen.
//! 4. Unanswered Prepare and Accept are sent again under the same ballot. An acceptor answers a Prepare *equal* to its
//!    promise again, and an Accept that it has accepted already without a write.
//! 5. A node remembers the chosen slots as one number: all slots up to it are chosen. In §3, the leader also "knows"
//!    commands 138 and 139 after its gap. Here they are accepted proposals: promises report them, and the leader
//!    proposes the same values again.
//! 6. A Promise carries its acceptor's watermark, and the acceptor's snapshot if that replaces slots that were asked
//!    for.
//! 7. Learners learn from the leader alone: acceptors answer to it (§2.3, distinguished learner), and its watermark
//!    travels with Accept and Heartbeat instead of a decision for each slot (PMMC). Up to the watermark, a follower
//!    regards the proposals as chosen that it accepted *in the leader's ballot*. A proposal that it accepted in another
//!    ballot may differ from the chosen one. The leader sends the missing slots as `Decision`. A follower that takes a
//!    Decision also promises the leader's ballot, so that no late Accept of an earlier ballot overwrites these slots.
//! 8. A leader queues the commands that exceed its window of α slots (§3), up to a bound.
//! 9. A command that a client repeats may get two slots; the application ignores the second one, as PMMC's replica
//!    does. Clients send commands to the leader, and other nodes redirect them there. PMMC's clients send to all
//!    replicas.
//! 10. A node that has lost its disk never votes again; see above.
//! 11. Snapshots (setting `snapshot_every`): a node's own, a leader's for a replica, an acceptor's for a candidate.
//! 12. No membership changes (§3, PMMC's reconfiguration), no leases.
//!
//! The files: [`super::ballot`] numbers · `message` · `log` and `stable` the disk · `election` phase 1, and giving way
//! · `leader` phase 2, heartbeats · `acceptor` · `replica` learning and executing · `config` settings and description ·
//! `variant` the rules that can be left out · `inspect` for the page · `reduce` for the checker.

mod acceptor;
mod config;
mod election;
mod inspect;
mod leader;
mod log;
mod message;
pub mod pseudocode;
mod reduce;
mod replica;
mod stable;
mod variant;

pub use super::ballot::Ballot;
pub use config::Config;
pub use leader::QUEUE;
pub use log::Log;
pub use message::{Entry, MultiPaxosMessage};
pub use stable::{Change, Disk, Write};
pub use variant::{Broken, VARIANTS};

use crate::protocol::known_settings::BACKOFF_MAX_MS;
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet, Protocol, ProtocolInfo, Pseudocode, Setup, Timer};
use crate::protocol::{Deadline, FaultModel, LeaderModel, ProtocolModel};
use leader::Leadership;
use pseudocode as rule;

/// A slot of the log, from 1. 0 is before the first slot.
pub type Slot = u64;

/// A proposal: a number and a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    /// Its number.
    pub ballot: Ballot,
    /// Its value.
    pub command: Command,
}

/// The timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MultiPaxosTimer {
    /// A node has heard no leader, or too few promises, for this time. A leader checks whether a majority still
    /// answers.
    Election,
    /// The leader sends its next heartbeat.
    Heartbeat,
}

impl Timer for MultiPaxosTimer {
    const ALL: &'static [(Self, &'static str)] =
        &[(MultiPaxosTimer::Election, "Election"), (MultiPaxosTimer::Heartbeat, "Heartbeat")];
}

/// The state of the proposer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Phase {
    /// The node has no ballot of its own.
    Following,
    /// Phase 1 of `ballot`, for all slots that are not known to be chosen. `promises` are the nodes that have promised,
    /// `reports` the highest-numbered proposal of each slot that they reported.
    Preparing { ballot: Ballot, promises: NodeSet, reports: Vec<Entry> },
    /// Phase 1 is complete for all slots. Phase 2 follows for each slot.
    Leading(Leadership),
}

/// One node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MultiPaxos {
    me: NodeId,
    /// Nodes in the cluster.
    n: u8,
    /// Acceptor: the promise. It refuses lower ballots in every slot. Its write to the disk may be pending.
    promised: Ballot,
    /// Acceptor and replica: the accepted and learned proposals. Their write to the disk may be pending.
    log: Log,
    /// Replica: all slots up to this one are chosen and executed. It lies between the end of the snapshot and the end of
    /// the log.
    chosen: Slot,
    /// Whether the node has lost its disk. It then never votes again.
    lost: bool,
    /// Proposer: the highest ballot that the node has seen, at least its promise.
    seen: Ballot,
    /// Its ballot is the one that the node's own acceptor has promised.
    phase: Phase,
    /// The leader from which the node has heard last. Only a leader names itself.
    leader: Option<NodeId>,
    /// The number of times that another ballot has preempted its own since it last heard a leader.
    preempted: u8,
}

impl MultiPaxos {
    /// Returns the other nodes.
    fn peers(&self) -> NodeSet {
        NodeSet::all(self.n.into()).without(self.me)
    }

    /// Writes a change of the log to the disk, together with the promise and the watermark.
    fn write(&self, config: &Config, change: Change, ctx: &mut Context<Self>) {
        let promised = if config.broken == Some(Broken::VolatilePromise) { Ballot::NONE } else { self.promised };
        ctx.persist(Write { promised, chosen: self.chosen, change });
    }

    /// Returns the node's own ballot, if it has one.
    fn ballot(&self) -> Option<Ballot> {
        match &self.phase {
            Phase::Following => None,
            Phase::Preparing { ballot, .. } => Some(*ballot),
            Phase::Leading(leadership) => Some(leadership.ballot),
        }
    }
}

impl Protocol for MultiPaxos {
    type Config = Config;
    type Message = MultiPaxosMessage;
    type Timer = MultiPaxosTimer;
    type Stable = Disk;

    const INFO: &'static ProtocolInfo = config::INFO;
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::Elected)
        .with_deadlines(&[
            Deadline::round_trip("election_timeout_ms"),
            Deadline::heartbeat("election_timeout_ms", "heartbeat_ms"),
            Deadline::new(BACKOFF_MAX_MS, "the ballots of two rivals", 8, 8),
        ])
        .with_phases(&[
            ("phase 1", &["Prepare", "Promise"]),
            ("phase 2", &["Accept", "Accepted"]),
            ("heartbeat", &["Heartbeat", "Alive"]),
            ("learning", &["Decision"]),
        ]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        Config::read(setup)
    }

    fn start(config: &Config, me: NodeId, stable: &Disk, ctx: &mut Context<Self>) -> Self {
        let mut node = MultiPaxos {
            me,
            n: config.n,
            promised: stable.promised,
            log: stable.log.clone(),
            chosen: stable.log.base(),
            lost: stable.lost,
            seen: stable.promised,
            phase: Phase::Following,
            leader: None,
            preempted: 0,
        };
        ctx.report(rule::START, (node.promised, node.log.last()));
        if node.promised > Ballot::NONE {
            ctx.observe(Fact::Epoch { epoch: node.promised.0 });
        }
        if let Some(snapshot) = node.log.snapshot() {
            ctx.install_snapshot(snapshot);
        }
        node.execute(config, stable.chosen, ctx);
        node.wait_for_leader(config, ctx);
        node
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: MultiPaxosMessage, ctx: &mut Context<Self>) {
        let seen = self.seen;
        self.seen = seen.max(message.ballot());
        match message {
            MultiPaxosMessage::Prepare { ballot, first } => self.on_prepare(config, from, ballot, first, ctx),
            MultiPaxosMessage::Promise { ballot, chosen, snapshot, accepted } => {
                self.on_promise(config, from, ballot, replica::News { chosen, snapshot, entries: accepted }, ctx);
            }
            MultiPaxosMessage::Accept { ballot, slot, command, chosen } => {
                let entry = Entry { slot, proposal: Proposal { ballot, command } };
                self.on_accept(config, from, entry, chosen, ctx);
            }
            MultiPaxosMessage::Accepted { ballot, slot } => self.on_accepted(config, from, ballot, slot, ctx),
            MultiPaxosMessage::Nack { ballot, promised } => self.on_nack(config, ballot, promised, ctx),
            MultiPaxosMessage::Heartbeat { ballot, chosen } => self.on_heartbeat(config, from, ballot, chosen, ctx),
            MultiPaxosMessage::Alive { ballot, chosen, lacks } => {
                self.on_alive(config, from, ballot, lacks.then_some(chosen), ctx);
            }
            MultiPaxosMessage::Decision { ballot, chosen, snapshot, decided } => {
                self.on_decision(config, from, ballot, replica::News { chosen, snapshot, entries: decided }, ctx);
            }
        }
        if self.seen > seen {
            ctx.report(rule::SEE_BALLOT, self.seen);
        }
    }

    fn on_timer(&mut self, config: &Config, timer: MultiPaxosTimer, ctx: &mut Context<Self>) {
        match timer {
            MultiPaxosTimer::Election => self.on_election_timeout(config, ctx),
            MultiPaxosTimer::Heartbeat => self.on_heartbeat_due(config, ctx),
        }
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        match self.phase {
            Phase::Leading(_) => self.take_up(config, command, ctx),
            _ => {
                ctx.report(rule::REDIRECT, self.leader);
                ctx.redirect(command, self.leader);
            }
        }
    }
}
