//! Perfect point-to-point links over a network that loses and duplicates messages. The broadcasts use them.
//!
//! Cachin, Guerraoui, Rodrigues, 2nd ed., §2.4: *reliable delivery* by retransmission (Algorithm 2.1, "Retransmit
//! Forever") and *no duplication* by a filter (Algorithm 2.2, "Eliminate Duplicates"). Named deviations:
//!
//! - A message is repeated until its receiver acknowledges it, so that a run can end. The book's stubborn links never
//!   stop repeating.
//! - The pauses between repeats to a silent node grow up to [`LONGEST_SILENCE_US`]. The repeats never end, so that a
//!   restarted node receives everything. At most [`WINDOW`] messages, the oldest first, are repeated to one node at a
//!   time.
//! - The receiver recognises duplicates by the identity of the broadcast message (origin and number, or position). It
//!   acknowledges them again, because the first acknowledgement may be lost.
//!
//! A node numbers its messages from 1, with one number for all receivers of a message. Protocols only send what is on
//! their disk, in the disk's order. So a restarted node gives every message its old number, and an acknowledgement that
//! was in flight during the crash still means the same message.
//!
//! If the setting `retransmit` is off, a message is sent once and never acknowledged. The links are then only as
//! reliable as the network, which the textbook's algorithms assume to be reliable.

pub mod pseudocode;

use crate::protocol::known_settings;
use crate::protocol::{
    Context, MAX_NODES, NodeId, NodePermutation, NodeSet, Permute, Protocol, Setting, Setup, Timer, joined,
};
use pseudocode as rule;
use std::collections::VecDeque;
use std::hash::Hash;

/// The longest pause between two repeats to a silent node, in microseconds.
pub const LONGEST_SILENCE_US: u64 = 2_000_000;

/// The greatest number of messages that are repeated to one node at the same time.
pub const WINDOW: u32 = 64;

/// The setting `retransmit`.
pub const RETRANSMIT: Setting = Setting::flag(known_settings::RETRANSMIT, true)
    .about("Repeat every message until it is acknowledged. Without this, links must be reliable, as in the textbook.");

/// The setting `retransmit_ms`.
pub const RETRANSMIT_MS: Setting = Setting::timeout("retransmit_ms", (150, 250), 10..=2000).about(
    "Time without an acknowledgement after which a node repeats a message. It doubles, up to 2 s, while the receiver \
     does not answer.",
);

/// The only timer of the links: the oldest unacknowledged message is due to be repeated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Retransmit;

impl Timer for Retransmit {
    const ALL: &'static [(Self, &'static str)] = &[(Retransmit, "Retransmit")];
}

/// The links' settings.
#[derive(Clone, Debug)]
pub struct LinkConfig {
    /// Whether messages are acknowledged, and repeated until then.
    pub retransmit: bool,
    /// One round: the wait for an acknowledgement, in microseconds.
    after: (u64, u64),
    /// The longest pause between repeats, in rounds; at least 1.
    longest: u16,
}

impl LinkConfig {
    /// Reads [`RETRANSMIT`] and [`RETRANSMIT_MS`].
    pub fn read(setup: &Setup<'_>) -> LinkConfig {
        let after = setup.timeout_us(RETRANSMIT_MS.name);
        let longest = (LONGEST_SILENCE_US / after.1.max(1)).clamp(1, 1 << 10) as u16;
        LinkConfig { retransmit: setup.flag(RETRANSMIT.name), after, longest }
    }
}

/// A message that some nodes have not acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Parcel<M> {
    message: M,
    missing: NodeSet,
}

/// The link to another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Peer {
    /// The number of messages that the other node has not acknowledged.
    unacked: u32,
    /// Rounds between two repeats; doubles while the peer is silent.
    back_off: u16,
    /// Rounds until the next repeat.
    wait: u16,
}

const HEARD: Peer = Peer { unacked: 0, back_off: 1, wait: 1 };

/// The links of one node to all others. A message `M` carries its number on the link.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Links<M> {
    /// The number of `outbox[0]`. All receivers have acknowledged all earlier messages.
    first: u64,
    outbox: VecDeque<Parcel<M>>,
    peers: Vec<Peer>,
    /// The last message that will have waited for a whole round when the timer fires.
    ripe: u64,
    /// The number of rounds for which the timer is armed, or 0.
    armed: u16,
}

impl<M: Clone> Links<M> {
    /// Creates the unused links of a cluster of `nodes` nodes.
    pub fn new(nodes: usize) -> Self {
        Links { first: 1, outbox: VecDeque::new(), peers: vec![HEARD; nodes], ripe: 0, armed: 0 }
    }

    /// Returns the number of the next message.
    pub fn next(&self) -> u64 {
        self.first + self.outbox.len() as u64
    }

    /// Returns the last number up to which all receivers have acknowledged all messages.
    pub fn settled(&self) -> u64 {
        self.first - 1
    }

    /// Sends a message to each node of `to`, again and again until the node has acknowledged it. `make` creates the
    /// message from its number.
    pub fn send<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        to: NodeSet,
        make: impl FnOnce(u64) -> M,
        ctx: &mut Context<'_, P>,
    ) {
        let message = make(self.next());
        ctx.send_each(to, &message);
        let owed = if config.retransmit { to } else { NodeSet::default() };
        if !owed.is_empty() {
            ctx.report(rule::AWAIT_ACK, (self.next(), owed));
        }
        if self.hold(owed, message) && self.armed != 1 {
            self.arm(config, 1, ctx);
        }
    }

    /// Keeps `message` until all of `to` have acknowledged it. Returns whether one of them had no pending message
    /// before.
    fn hold(&mut self, to: NodeSet, message: M) -> bool {
        let mut woken = false;
        for node in to.iter() {
            let peer = &mut self.peers[node.index()];
            if peer.unacked == 0 {
                *peer = HEARD;
                woken = true;
            }
            peer.unacked += 1;
        }
        if to.is_empty() && self.outbox.is_empty() {
            self.first += 1;
        } else {
            self.outbox.push_back(Parcel { message, missing: to });
        }
        woken
    }

    fn arm<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        rounds: u16,
        ctx: &mut Context<'_, P>,
    ) {
        self.armed = rounds;
        self.ripe = self.next() - 1;
        let (low, high) = config.after;
        ctx.set_timer(Retransmit, low * u64::from(rounds), high * u64::from(rounds));
    }

    /// Ends the longer pauses between repeats to `from`, which has just sent a message.
    pub fn heard<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        from: NodeId,
        ctx: &mut Context<'_, P>,
    ) {
        let peer = &mut self.peers[from.index()];
        if peer.back_off == 1 {
            return;
        }
        peer.back_off = 1;
        peer.wait = 1;
        if peer.unacked > 0 && self.armed > 1 {
            self.arm(config, 1, ctx);
        }
    }

    /// Handles the acknowledgement of message `number` by `from`. Ignores unknown numbers.
    pub fn acknowledged<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        from: NodeId,
        number: u64,
        ctx: &mut Context<'_, P>,
    ) {
        self.heard(config, from, ctx);
        let index = number.checked_sub(self.first).and_then(|index| usize::try_from(index).ok());
        let parcel = index.and_then(|index| self.outbox.get_mut(index));
        let Some(parcel) = parcel.filter(|parcel| parcel.missing.contains(from)) else {
            if config.retransmit {
                ctx.report(rule::ACKNOWLEDGED_BEFORE, (from, number));
            }
            return;
        };
        ctx.report(rule::ACKNOWLEDGED, (from, number));
        parcel.missing.remove(from);
        self.peers[from.index()].unacked -= 1;
        while self.outbox.front().is_some_and(|parcel| parcel.missing.is_empty()) {
            self.outbox.pop_front();
            self.first += 1;
        }
        if self.outbox.is_empty() && self.armed > 0 {
            self.armed = 0;
            ctx.cancel_timer(Retransmit);
        }
    }

    /// Handles the timer: repeats the messages that have waited for a round to the nodes that are due.
    pub fn on_timer<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        ctx: &mut Context<'_, P>,
    ) {
        let passed = std::mem::take(&mut self.armed);
        let mut due = NodeSet::default();
        for (node, peer) in NodeId::all(self.peers.len()).zip(&mut self.peers) {
            if peer.unacked > 0 {
                peer.wait = peer.wait.saturating_sub(passed);
                if peer.wait == 0 {
                    due.insert(node);
                }
            }
        }
        let repeated = self.repeat(due, ctx);
        if repeated.is_empty() {
            ctx.report(rule::NOT_DUE, ());
        } else {
            ctx.report(rule::REPEAT, repeated);
        }
        for node in due.iter() {
            let peer = &mut self.peers[node.index()];
            if repeated.contains(node) {
                peer.back_off = (peer.back_off * 2).min(config.longest);
                peer.wait = peer.back_off;
            } else {
                peer.wait = 1;
            }
        }
        self.resume(config, ctx);
    }

    /// Repeats the oldest pending messages to each node of `due`, at most [`WINDOW`] to each. Returns the nodes with
    /// such messages.
    fn repeat<P: Protocol<Message = M, Timer = Retransmit>>(&self, due: NodeSet, ctx: &mut Context<'_, P>) -> NodeSet {
        let mut sent = [0; MAX_NODES];
        let mut open = due;
        for (parcel, _) in self.outbox.iter().zip(self.first..=self.ripe) {
            for node in parcel.missing.intersection(open).iter() {
                ctx.send(node, parcel.message.clone());
                sent[node.index()] += 1;
                if sent[node.index()] == WINDOW {
                    open.remove(node);
                }
            }
            if open.is_empty() {
                break;
            }
        }
        due.iter().filter(|node| sent[node.index()] > 0).collect()
    }

    /// Arms the timer for the next repeat, if any message is unacknowledged.
    pub fn resume<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        ctx: &mut Context<'_, P>,
    ) {
        if let Some(rounds) = self.peers.iter().filter(|peer| peer.unacked > 0).map(|peer| peer.wait).min() {
            self.arm(config, rounds, ctx);
        }
    }

    /// Restores a sent message after a restart. The disk names the messages in their old order, so that each one gets
    /// its old number. It is pending for `to` unless its number is in `settled`. [`Links::resume`] then arms the timer.
    pub fn restore(&mut self, config: &LinkConfig, settled: u64, to: NodeSet, make: impl FnOnce(u64) -> M) {
        let number = self.next();
        let owed = if config.retransmit && number > settled { to } else { NodeSet::default() };
        self.hold(owed, make(number));
    }

    /// Returns the number of messages that each node has yet to acknowledge, as text.
    pub fn unacked(&self) -> String {
        let owed = NodeId::all(self.peers.len()).zip(&self.peers).filter(|(_, peer)| peer.unacked > 0);
        let list = joined(owed.map(|(node, peer)| format!("{node}: {}", peer.unacked)));
        if list.is_empty() { "–".to_string() } else { list }
    }
}

impl<M: Permute> Permute for Links<M> {
    fn permute(&mut self, names: &NodePermutation) {
        names.list(&mut self.peers);
        for parcel in &mut self.outbox {
            parcel.message.permute(names);
            parcel.missing = names.set(parcel.missing);
        }
    }
}
