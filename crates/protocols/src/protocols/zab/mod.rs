//! Zab, ZooKeeper's atomic broadcast: the primary of each epoch broadcasts state changes in the order that it made
//! them.
//!
//! Written from F. Junqueira, B. Reed and M. Serafini, *Zab: High-performance broadcast for primary-backup systems*,
//! DSN 2011, cited by section and by the steps of its phases (f.1.1, ℓ.1.1, …). Rules that the paper leaves open follow
//! ZooKeeper, and say so.
//!
//! # Model
//! The network is partially synchronous, and nodes may crash and restart with their disks. A `channel` delivers its
//! messages in order until it breaks. The protocol is always safe. It is live after the global stabilisation time (GST)
//! while a majority is up and connected, and message delays stay well below the timeouts. A cluster of 2f + 1 nodes
//! tolerates f crashes.
//!
//! # Notation
//! | paper | meaning |
//! |---|---|
//! | f.p | `accepted_epoch`: the last epoch that the follower f has promised |
//! | f.a | `current_epoch`: the last epoch whose initial history f has accepted |
//! | h_f | `history`: the log of the transactions that f has accepted |
//! | ⟨v, z⟩ | a transaction, with its command v and its id z, the *zxid* |
//! | e' | the new epoch that the leader ℓ proposes |
//! | Q | the leader's quorum of followers |
//!
//! # States and phases
//! A LOOKING node (the paper's ELECTION, §V) runs the leader election, which the paper leaves to an oracle. A FOLLOWING
//! or LEADING node goes through Discovery, Synchronization and Broadcast; one such pass is an *iteration*. A leader in
//! Broadcast is the *primary* of its epoch. A node that loses its leader or its quorum returns to LOOKING.
//!
//! # Messages
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | Notification | state, round, vote (leader, its currentEpoch and last zxid) | LOOKING, from time to time; LEADING, to every node that is LOOKING | the best vote of a quorum wins; a node that hears a leader follows it |
//! | CEPOCH | f.p | a follower has found its leader (f.1.1); again until there is an answer | opens the channel; a quorum lets the leader choose epoch e' |
//! | NEWEPOCH | e' | a quorum has sent CEPOCH (ℓ.1.1); to one that comes later, at once (ℓ.3.3) | f.p becomes e' |
//! | ACK-E | f.a, history, promise | on NEWEPOCH (f.1.2) | a quorum of promises lets the leader choose the initial history |
//! | NEWLEADER | e', the history as DIFF, TRUNC or SNAP | the initial history is chosen (ℓ.2.1); on a later ACK-E (ℓ.3.3) | f.a becomes e', the history the leader's |
//! | ACK-LD | last zxid | on NEWLEADER (f.2.1) | a quorum lets the leader commit and broadcast |
//! | COMMIT-LD | zxid | a quorum has sent ACK-LD (ℓ.2.2); on a later ACK-LD (ℓ.3.4) | everything up to the zxid is delivered (f.2.2) |
//! | PROPOSE | ⟨v, z⟩ | a client asks the primary (ℓ.3.1) | appended to the history (f.3.2) |
//! | ACK | z | on PROPOSE | a quorum commits it |
//! | COMMIT | z | a quorum has sent ACK (ℓ.3.2) | delivered (f.3.3) |
//! | PING, PONG | – | every tick by the leader; on PING | each end learns that the other is alive |
//!
//! # On the disk
//! The disk holds f.p and the leader to which it was promised, f.a, the history, and how often the node has started. An
//! answer is sent only after the preceding write is durable, because the effects of one node happen in order.
//!
//! # Points that the paper leaves open
//! - A joining follower is sent every PROPOSE from its NEWLEADER on. The paper sends proposals to Q (ℓ.3.1), and adds
//!   the follower to Q only on its ACK-LD (ℓ.3.4). The follower would then miss the transactions that are proposed
//!   between NEWLEADER and ACK-LD; see [`Broken::ProposeToSynced`] (Z1).
//! - The COMMIT-LD for a joining follower (ℓ.3.4) covers everything that the leader has committed by then, because the
//!   follower was not sent the COMMITs between NEWLEADER and ACK-LD; see [`Broken::CommitLdEchoes`] (Z2).
//!
//! # Deviations from the paper
//! - The paper elects leaders by an oracle (§IV), ideally one that prefers the latest epoch and the highest zxid (§V).
//!   Here it is ZooKeeper's fast leader election, simplified: nodes exchange votes (currentEpoch, zxid, node) in rounds
//!   until a quorum agrees, and a node that hears from a leader follows it at once. Nodes that have lost fewer
//!   elections are preferred, because even the node with the best history cannot lead if it does not reach a quorum.
//!   An election is lost only if a quorum took part in it.
//! - Channels are not TCP connections: a channel numbers its messages, and a missing one breaks it. A follower that
//!   detects the gap returns to LOOKING, and a leader drops the follower. Both detect a silent break by their timeouts.
//! - CEPOCH is sent again until the leader answers. Nothing else is sent twice.
//! - A follower also acknowledges NEWEPOCH if f.p = e', whereas f.1.2 requires f.p < e'. The answer counts as a promise
//!   only if e' was promised to this leader, but the follower is synchronised either way. Without this rule, a follower
//!   that lost its channel could not return to the leader of its epoch.
//! - A leader that receives CEPOCH(e) with e > e' starts a new iteration with an epoch above e, because that follower
//!   could never join e'.
//! - NEWLEADER carries only the difference from the history in ACK-E, an optimisation that §V suggests: DIFF, or TRUNC
//!   if the follower must drop a suffix. It carries the whole history (SNAP) only if the follower lacks more than
//!   `max_diff` transactions.
//! - A leader appends and writes a transaction before it proposes it, and counts itself towards the quorum.
//! - An index counts through the whole history. The counter of the zxid starts again in every epoch.
//! - There are no observers, and requests are not forwarded: a node that does not lead sends the client to the leader.

mod broadcast;
pub(crate) mod channel;
mod config;
mod discovery;
mod election;
mod history;
mod inspect;
mod message;
pub mod pseudocode;
mod reduce;
mod stable;
mod state;
mod synchronization;
mod variant;

pub use config::Config;
pub use history::{Epoch, History, Txn, Txns, Zxid};
pub use message::{Body, Sync, Vote, ZabMessage};
pub use stable::{Write, ZabStable};
pub use state::{Election, Following, Leadership, Mode, Phase, State};
pub use variant::{Broken, VARIANTS};

use crate::protocol::{
    Command, Context, Deadline, Fact, FaultModel, LeaderModel, NodeId, NodeSet, Protocol, ProtocolInfo, ProtocolModel,
    Pseudocode, Setup, Timer,
};
use channel::{Fit, Link};
use pseudocode as rule;

/// An index in a history, from 1. 0 is before the first transaction.
pub type Index = u32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ZabTimer {
    /// A LOOKING node repeats its vote, or ends the election.
    Election,
    /// A leader sends PING. A follower without an answer sends CEPOCH again.
    Tick,
    /// A follower has not heard from its leader, or a leader has not heard from its quorum.
    Timeout,
}

impl Timer for ZabTimer {
    const ALL: &'static [(Self, &'static str)] =
        &[(ZabTimer::Election, "Election"), (ZabTimer::Tick, "Tick"), (ZabTimer::Timeout, "Timeout")];
}

/// A Zab node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Zab {
    me: NodeId,
    /// The last epoch that the node has promised (f.p).
    accepted_epoch: Epoch,
    /// The leader to which `accepted_epoch` was promised.
    promised_to: Option<NodeId>,
    /// The last epoch whose initial history the node has accepted (f.a). It is at most `accepted_epoch`.
    current_epoch: Epoch,
    /// The accepted transactions (h_f). None has a later epoch than `current_epoch`.
    history: History,
    /// The last delivered index. It lies within the history.
    committed: Index,
    /// The id of the node's last session, which is one attempt to follow or to lead. The upper 32 bits hold the count
    /// of starts, so that ids keep increasing across restarts.
    last_session: u64,
    /// The round of the election, ZooKeeper's logical clock.
    round: u32,
    /// How many times the node has repeated the vote for itself in rounds that failed, since it last took part in an
    /// established epoch.
    lost_repeats: u32,
    /// The highest accepted epoch that a follower has reported to this node in CEPOCH.
    seen_epoch: Epoch,
    /// For [`Broken::HoleInDiff`]: the first and the last index that NEWLEADER omits. The range is initially empty.
    omitted_range: (Index, Index),
    state: State,
}

impl Zab {
    fn observe_epoch(&self, ctx: &mut Context<Self>) {
        ctx.observe(Fact::Epoch { epoch: self.accepted_epoch.into() });
    }

    /// Reports the transactions after the index `after` to the property checks.
    fn observe_appends_after(&self, after: Index, ctx: &mut Context<Self>) {
        for index in after + 1..=self.history.last() {
            let Txn { zxid, command } = *self.history.get(index).expect("a place in the history");
            ctx.observe(Fact::Appends { position: index.into(), epoch: zxid.epoch.into(), command });
        }
    }

    fn send_to_leader(&mut self, body: Body, ctx: &mut Context<Self>) {
        let State::Following(following) = &mut self.state else { return };
        let link = Link {
            follower: following.session,
            leader: following.leader_session.unwrap_or(0),
            number: following.channel.give(),
        };
        ctx.send(following.leader, ZabMessage::Channel { link, body });
    }

    /// Sends a message on the channel to each of `followers`, except this node itself.
    fn send_to_followers(&mut self, followers: NodeSet, body: Body, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        for to in followers.without(self.me).iter() {
            let peer = &mut leadership.peers[to.index()];
            let link = Link { follower: peer.session, leader: leadership.session, number: peer.channel.give() };
            ctx.send(to, ZabMessage::Channel { link, body: body.clone() });
        }
    }

    /// Handles a channel message at a follower, if it is the next one on the channel from its leader.
    fn on_leader_message(&mut self, config: &Config, from: NodeId, link: Link, body: Body, ctx: &mut Context<Self>) {
        let State::Following(following) = &mut self.state else { return };
        if from != following.leader || link.follower != following.session {
            return ctx.report(rule::OTHER_CHANNEL, ());
        }
        if following.leader_session.is_none() && link.number == 0 {
            following.leader_session = Some(link.leader);
            ctx.cancel_timer(ZabTimer::Tick);
        }
        if following.leader_session.is_some_and(|session| session != link.leader) {
            return ctx.report(rule::OTHER_CHANNEL, ());
        }
        match following.channel.take(link.number) {
            Fit::Next => {}
            Fit::Old => return ctx.report(rule::COPY, ()),
            // A message is missing: the channel is broken, and its later messages must be ignored.
            Fit::Gap => {
                ctx.report(rule::BROKEN_CHANNEL, (from, link.number));
                return self.start_election(config, ctx);
            }
        }
        ctx.set_timeout(ZabTimer::Timeout, config.sync_timeout.0, config.sync_timeout.1);
        match body {
            Body::NewEpoch { epoch } => self.on_new_epoch(config, epoch, ctx),
            Body::NewLeader { epoch, sync, after, txns } => {
                self.on_new_leader(config, epoch, sync, after, &txns, ctx);
            }
            Body::CommitLeader { zxid } => self.on_commit_leader(config, zxid, ctx),
            Body::Propose { txn } => self.on_propose(txn, ctx),
            Body::Commit { zxid } => self.on_commit(zxid, ctx),
            Body::Ping => {
                ctx.report(rule::ANSWER_PING, from);
                self.send_to_leader(Body::Pong, ctx);
            }
            _ => ctx.report(rule::OTHER_CHANNEL, ()),
        }
    }

    /// Handles a channel message at a leader, from a follower or from a node that wants to follow.
    fn on_follower_message(&mut self, config: &Config, from: NodeId, link: Link, body: Body, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        let peer = &mut leadership.peers[from.index()];
        if let Body::Cepoch { epoch } = body {
            // A later session of the follower replaces an earlier one. A duplicate has no effect.
            if link.follower > peer.session {
                leadership.open(from, link);
                self.on_cepoch(config, from, epoch, ctx);
            } else {
                ctx.report(if link.follower == peer.session { rule::COPY } else { rule::OTHER_CHANNEL }, ());
            }
            return;
        }
        let is_current_channel = link.follower == peer.session && link.leader == leadership.session;
        if !is_current_channel || !leadership.connected.contains(from) {
            return ctx.report(rule::OTHER_CHANNEL, ());
        }
        match peer.channel.take(link.number) {
            Fit::Next => {}
            Fit::Old => return ctx.report(rule::COPY, ()),
            Fit::Gap => {
                ctx.report(rule::BROKEN_CHANNEL, (from, link.number));
                return leadership.close(from);
            }
        }
        leadership.heard.insert(from);
        match body {
            Body::AckEpoch { current_epoch, history, promise } => {
                self.on_ack_epoch(config, from, current_epoch, history, promise, ctx);
            }
            Body::AckLeader { zxid } => self.on_ack_leader(config, from, zxid, ctx),
            Body::Ack { zxid } => self.on_ack(from, zxid, ctx),
            _ => ctx.report(rule::PONG, from),
        }
    }

    /// Repeats CEPOCH at a follower that has no answer yet, and sends PING at a leader.
    fn on_tick(&mut self, config: &Config, ctx: &mut Context<Self>) {
        match &self.state {
            State::Looking(_) => return ctx.report(rule::OLD_TIMER, ()),
            State::Following(following) => {
                // The other node may not lead yet, or the message was lost: try again.
                let link = Link { follower: following.session, leader: 0, number: 0 };
                let body = Body::Cepoch { epoch: self.accepted_epoch };
                ctx.report(rule::SEND_CEPOCH, (following.leader, self.accepted_epoch));
                ctx.send(following.leader, ZabMessage::Channel { link, body });
            }
            State::Leading(leadership) => {
                let followers = leadership.connected.without(self.me);
                ctx.report(rule::PING, followers);
                self.send_to_followers(followers, Body::Ping, ctx);
            }
        }
        ctx.set_timer(ZabTimer::Tick, config.tick, config.tick);
    }

    /// Starts a new election, unless this node is a primary that has heard from a quorum since the last timeout (§V).
    fn on_timeout(&mut self, config: &Config, ctx: &mut Context<Self>) {
        match &mut self.state {
            State::Leading(leadership) if leadership.phase == Phase::Broadcast => {
                leadership.heard.insert(self.me);
                let heard = std::mem::take(&mut leadership.heard);
                if heard.len() >= config.quorum() {
                    ctx.report(rule::QUORUM_ANSWERS, (heard, config.quorum()));
                    ctx.set_timeout(ZabTimer::Timeout, config.sync_timeout.1, config.sync_timeout.1);
                    return;
                }
                ctx.report(rule::QUORUM_SILENT, (heard, config.quorum()));
            }
            State::Leading(_) => {
                // Count the failed attempt towards a lost election, as if the node had spent that time repeating its
                // vote.
                self.lost_repeats += (config.init_timeout / config.election.1.max(1)) as u32;
                ctx.report(rule::NEVER_ESTABLISHED, ());
            }
            State::Following(_) => ctx.report(rule::LEADER_SILENT, ()),
            State::Looking(_) => {}
        }
        ctx.grow_timeouts();
        self.start_election(config, ctx);
    }
}

impl Protocol for Zab {
    type Config = Config;
    type Message = ZabMessage;
    type Timer = ZabTimer;
    type Stable = ZabStable;

    const INFO: &'static ProtocolInfo = config::INFO;
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::Elected)
        .with_deadlines(&[
            Deadline::new("sync_timeout_ms", "a message and its answer", 2, 4),
            Deadline::heartbeat("sync_timeout_ms", "tick_ms"),
            Deadline::new("sync_timeout_ms", "the end of an election", 2, 2).after("finalize_ms"),
            Deadline::new("election_ms", "a vote", 1, 0),
            Deadline::new("init_timeout_ms", "the start of an epoch", 8, 8).after("finalize_ms"),
        ])
        .with_phases(&[
            ("leader election", &["Notification"]),
            ("discovery", &["CEPOCH", "NEWEPOCH", "ACK-E"]),
            ("synchronization", &["NEWLEADER", "ACK-LD", "COMMIT-LD"]),
            ("broadcast", &["PROPOSE", "ACK", "COMMIT"]),
            ("heartbeat", &["PING", "PONG"]),
        ]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        Config::read(setup)
    }

    fn start(config: &Config, me: NodeId, stable: &ZabStable, ctx: &mut Context<Self>) -> Self {
        let mut node = Zab {
            me,
            accepted_epoch: stable.accepted_epoch,
            promised_to: stable.promised_to,
            current_epoch: stable.current_epoch,
            history: stable.history.clone(),
            committed: 0,
            last_session: u64::from(stable.starts + 1) << 32,
            round: 0,
            lost_repeats: 0,
            seen_epoch: 0,
            omitted_range: (1, 0),
            // A placeholder, which `start_election` replaces below.
            state: State::Following(Following::new(me, 0)),
        };
        ctx.report(rule::START, (node.accepted_epoch, node.current_epoch, node.history.last_zxid()));
        ctx.persist(Write { start: true, ..Write::default() });
        node.observe_epoch(ctx);
        node.observe_appends_after(0, ctx);
        node.start_election(config, ctx);
        node
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: ZabMessage, ctx: &mut Context<Self>) {
        match message {
            ZabMessage::Notification { mode, round, vote, after_failure } => {
                if self.on_sender_mode(config, from, mode, ctx) {
                    self.on_vote(config, from, round, vote, after_failure, ctx);
                }
            }
            ZabMessage::Channel { link, body } => match self.state {
                State::Looking(_) => ctx.report(rule::OTHER_CHANNEL, ()),
                State::Following(_) => self.on_leader_message(config, from, link, body, ctx),
                State::Leading(_) => self.on_follower_message(config, from, link, body, ctx),
            },
        }
    }

    fn on_timer(&mut self, config: &Config, timer: ZabTimer, ctx: &mut Context<Self>) {
        match timer {
            ZabTimer::Election => self.on_election_timer(config, ctx),
            ZabTimer::Tick => self.on_tick(config, ctx),
            ZabTimer::Timeout => self.on_timeout(config, ctx),
        }
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        // Only the primary broadcasts. Other nodes send the client to it.
        match &self.state {
            State::Leading(leadership) if leadership.phase == Phase::Broadcast => self.propose(config, command, ctx),
            State::Following(following) => {
                ctx.report(rule::REDIRECT, following.leader);
                ctx.redirect(command, Some(following.leader));
            }
            _ => {
                ctx.report(rule::NO_PRIMARY, ());
                ctx.redirect(command, None);
            }
        }
    }
}
