//! Multi-Paxos: total order broadcast with one instance of Paxos for each slot of a log. A leader runs phase 1 once for
//! all slots.
//!
//! Written from L. Lamport, *Paxos Made Simple*, 2001, cited by section (§3 is the state machine, §2 the consensus
//! algorithm). Practical details follow R. van Renesse and D. Altinbuken, *Paxos Made Moderately Complex*, ACM
//! Computing Surveys 47(3), 2015, cited as PMMC. Every node is proposer, acceptor, learner and replica at once. A
//! *slot* (PMMC) is an instance (§3). A node's *watermark*, `chosen`, is the slot up to which it knows that all slots
//! are chosen, like Raft's commit index.
//!
//! # Model
//! Asynchronous for safety: messages may be lost, duplicated, reordered or late, nodes may crash and restart with their
//! disks, and timers may fire at any time. Partially synchronous for liveness, with a majority of the *n* nodes up and
//! connected. A cluster of 2f + 1 nodes tolerates f crashes.
//!
//! **A node that has lost its disk never votes again**, because an acceptor must keep its promises across a restart
//! (§2.2). The node learns of the loss through [`Stable::lost`](crate::protocol::Stable::lost); *Paxos Made Live* §5.1
//! stores a marker outside the disk for that purpose. The node follows leaders, catches up and serves its application,
//! but it never promises, accepts or leads, so the total order is preserved. Progress is not guaranteed, because the
//! other nodes alone must form a majority.
//!
//! # Messages
//! | name | fields | sent when | effect |
//! |---|---|---|---|
//! | `Prepare` (1a) | `bal, first` | no leader is heard; again to those that did not answer | promise for all slots, or rejection |
//! | `Promise` (1b) | `bal, chosen, accepted` (`snapshot`) | a Prepare is not below `maxBal`, and the promise is on the disk | the proposer learns the slots up to `chosen`, keeps the highest ballot of each later slot, and leads once it has a majority |
//! | `Accept` (2a) | `bal, slot, val, chosen` | the leader proposes a client's command, a reported command, or a no-op for a gap; again to those that did not answer | acceptance or rejection |
//! | `Accepted` (2b) | `bal, slot` | the acceptance is on the disk; to the leader | a majority in one ballot: chosen |
//! | `Nack` | `bal, maxBal` | a Prepare, Accept or Heartbeat is below `maxBal` | the proposer or leader is preempted and backs off |
//! | `Heartbeat` | `bal, chosen` | the leader's timer fires | the follower resets its election timer, and executes what it accepted in this ballot up to `chosen` |
//! | `Alive` | `bal, chosen, lacks` | on Heartbeat | the leader counts the follower as active, and sends a Decision if `lacks` is set |
//! | `Decision` | `bal, chosen, decided` (`snapshot`) | on Alive | the replica learns and executes |
//!
//! # On the disk
//! The disk holds `promised` (maxBal, one for all slots), the log of accepted proposals, and the snapshot that replaces
//! a prefix of the log. A handler requests the write before it sends its answer, and the effects of one node happen in
//! order, so no message depends on state that a crash could erase. The watermark is included in every write, but never
//! causes a write of its own.
//!
//! # Deviations from the papers
//! 1. `Nack` is a message of its own (§2.2 only suggests that the acceptor informs the proposer; in PMMC the answer
//!    carries the higher ballot).
//! 2. Leaders are elected with heartbeats and randomised timeouts. The paper leaves this open: §3 assumes an election,
//!    which needs randomness or real time (§2.4). A preempted node waits for the other node to lead, twice as long
//!    each time, up to a bound (as in PMMC §3). A leader steps down if it does not hear from a majority within the
//!    upper end of the election timeout.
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
//! 11. A node compacts its log into a snapshot (setting `snapshot_every`). A leader sends its snapshot to a lagging
//!     replica, and an acceptor sends its snapshot to a lagging candidate.
//! 12. There are no membership changes (§3, PMMC's reconfiguration) and no leases.
//!
//! # Modules
//! - `election` implements phase 1 and preemption, and `leader` implements phase 2 and heartbeats.
//! - `acceptor` answers both phases, and `replica` learns and executes the chosen commands.
//! - [`super::ballot`] defines the ballot numbers, `message` the messages, `log` and `stable` the durable state, and
//!   `config` the settings and metadata.
//! - `variant` lists the deliberately broken variants.
//! - `inspect` exposes the state to the user interface, and `reduce` has the reductions for the model checker.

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
use crate::protocol::{
    Command, Context, Deadline, Fact, FaultModel, LeaderModel, NodeId, NodeSet, Protocol, ProtocolInfo, ProtocolModel,
    Pseudocode, Setup, Timer,
};
use leader::Leadership;
use pseudocode as rule;
use replica::RemoteLog;

/// A slot of the log, from 1. 0 is before the first slot.
pub type Slot = u64;

/// A command that was proposed in a ballot. The paper calls these the proposal's value and number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Proposal {
    pub ballot: Ballot,
    pub command: Command,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MultiPaxosTimer {
    /// A follower begins a ballot, a candidate repeats its Prepare, and a leader checks that a majority still answers.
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

/// The state of a Multi-Paxos node, which is proposer, acceptor and replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MultiPaxos {
    me: NodeId,
    /// The number of nodes in the cluster.
    cluster_size: u8,
    /// Acceptor: the promised ballot. Lower ballots are rejected in every slot. The write to the disk may be pending.
    promised: Ballot,
    /// Acceptor and replica: the accepted and learned proposals. Their write to the disk may be pending.
    log: Log,
    /// Replica: all slots up to this one are chosen and executed. It lies between the end of the snapshot and the end
    /// of the log.
    chosen: Slot,
    /// Whether the node has lost its disk. It then never votes again.
    disk_lost: bool,
    /// Proposer: the highest ballot that the node has seen. It is at least `promised`.
    highest_seen: Ballot,
    /// Proposer: its phase. If the phase has a ballot, that ballot equals `promised`.
    phase: Phase,
    /// The leader from which the node has heard last. It is `me` only while this node leads.
    leader: Option<NodeId>,
    /// How often the node has been preempted since it last led or heard from a leader. It determines the back-off.
    preemptions: u8,
}

impl MultiPaxos {
    /// Returns the other nodes.
    fn peers(&self) -> NodeSet {
        NodeSet::all(self.cluster_size.into()).without(self.me)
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
            cluster_size: config.n,
            promised: stable.promised,
            log: stable.log.clone(),
            chosen: stable.log.base(),
            disk_lost: stable.lost,
            highest_seen: stable.promised,
            phase: Phase::Following,
            leader: None,
            preemptions: 0,
        };
        ctx.report(rule::START, (node.promised, node.log.last()));
        if node.promised > Ballot::NONE {
            ctx.observe(Fact::Epoch { epoch: node.promised.0 });
        }
        if let Some(snapshot) = node.log.snapshot() {
            ctx.install_snapshot(snapshot);
        }
        node.execute(config, stable.chosen, ctx);
        node.reset_election_timer(config, ctx);
        node
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: MultiPaxosMessage, ctx: &mut Context<Self>) {
        let previously_seen = self.highest_seen;
        self.highest_seen = previously_seen.max(message.ballot());
        match message {
            MultiPaxosMessage::Prepare { ballot, first } => self.on_prepare(config, from, ballot, first, ctx),
            MultiPaxosMessage::Promise { ballot, chosen, snapshot, accepted } => {
                self.on_promise(config, from, ballot, RemoteLog { chosen, snapshot, entries: accepted }, ctx);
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
                self.on_decision(config, from, ballot, RemoteLog { chosen, snapshot, entries: decided }, ctx);
            }
        }
        if self.highest_seen > previously_seen {
            ctx.report(rule::SEE_BALLOT, self.highest_seen);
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
            Phase::Leading(_) => self.propose_or_queue(config, command, ctx),
            _ => {
                ctx.report(rule::REDIRECT, self.leader);
                ctx.redirect(command, self.leader);
            }
        }
    }
}
