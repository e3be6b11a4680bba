//! Perfect point-to-point links over a network that loses and duplicates messages. The broadcasts use them.
//!
//! Cachin, Guerraoui, Rodrigues, 2nd ed., §2.4: *reliable delivery* by retransmission (Algorithm 2.1, "Retransmit
//! Forever") and *no duplication* by a filter (Algorithm 2.2, "Eliminate Duplicates"). Named deviations:
//!
//! - A message is retransmitted until its receiver acknowledges it, so that a run can end. The book's stubborn links
//!   never stop retransmitting.
//! - The interval between retransmissions to an unresponsive node grows up to [`LONGEST_SILENCE_US`]. The sender never
//!   gives up, so that a restarted node receives everything. At most [`WINDOW`] messages, the oldest first, are
//!   retransmitted to one node at a time.
//! - The receiver recognises duplicates by the identity of the broadcast message (origin and number, or index). It
//!   acknowledges them again, because the first acknowledgement may be lost.
//!
//! A node numbers its messages from 1, with one number for all receivers of a message. Protocols only send what is on
//! their disk, in the disk's order. So a restarted node gives every message its old number, and an acknowledgement that
//! was in flight during the crash still means the same message.
//!
//! If the setting `retransmit` is off, a message is sent once and never acknowledged. The links are then only as
//! reliable as the network, which the textbook's algorithms assume to be reliable.

pub mod pseudocode;

use crate::protocol::{
    Context, MAX_NODES, NodeId, NodePermutation, NodeSet, Permute, Protocol, Setting, Setup, Timer, joined,
    known_settings,
};
use pseudocode as rule;
use std::collections::VecDeque;
use std::hash::Hash;

/// The maximum interval between retransmissions to an unresponsive node, in microseconds.
pub const LONGEST_SILENCE_US: u64 = 2_000_000;

/// The maximum number of messages that are retransmitted to one node at the same time.
pub const WINDOW: u32 = 64;

/// The limit on the back-off, which keeps its doubling from overflowing.
const MAX_BACK_OFF_ROUNDS: u64 = 1 << 10;

/// Whether unacknowledged messages are retransmitted.
pub(crate) const RETRANSMIT: Setting = Setting::flag(known_settings::RETRANSMIT, true)
    .about("Repeat every message until it is acknowledged. Without this, links must be reliable, as in the textbook.");

/// The initial retransmission timeout.
pub(crate) const RETRANSMIT_MS: Setting = Setting::timeout("retransmit_ms", (150, 250), 10..=2000).about(
    "Time without an acknowledgement after which a node repeats a message. It doubles, up to 2 s, while the receiver \
     does not answer.",
);

/// The only timer of the links: the oldest unacknowledged message is due to be retransmitted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Retransmit;

impl Timer for Retransmit {
    const ALL: &'static [(Self, &'static str)] = &[(Retransmit, "Retransmit")];
}

/// The links' settings.
#[derive(Clone, Debug)]
pub struct LinkConfig {
    /// Whether messages are acknowledged, and retransmitted until then.
    pub(crate) retransmit: bool,
    /// The range of the retransmission timeout, in microseconds. Back-off is measured in *rounds* of this length.
    timeout: (u64, u64),
    /// The maximum interval between retransmissions, in rounds; at least 1.
    max_back_off: u16,
}

impl LinkConfig {
    /// Reads `RETRANSMIT` and `RETRANSMIT_MS`.
    pub fn read(setup: &Setup<'_>) -> LinkConfig {
        let timeout = setup.timeout_us(RETRANSMIT_MS.name);
        let (_, longest_round_us) = timeout;
        let max_back_off = (LONGEST_SILENCE_US / longest_round_us.max(1)).clamp(1, MAX_BACK_OFF_ROUNDS) as u16;
        LinkConfig { retransmit: setup.flag(RETRANSMIT.name), timeout, max_back_off }
    }
}

/// A message that some nodes have not acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Parcel<M> {
    message: M,
    /// The receivers that have not acknowledged the message.
    missing: NodeSet,
}

/// The link to another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Peer {
    /// The number of messages that the other node has not acknowledged.
    unacked: u32,
    /// Rounds between two retransmissions; doubles while the peer is silent.
    back_off: u16,
    /// Rounds until the next retransmission.
    wait: u16,
}

const IDLE_PEER: Peer = Peer { unacked: 0, back_off: 1, wait: 1 };

/// The links of one node to all others. A message `M` carries its own sequence number.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Links<M> {
    /// The sequence number of `outbox[0]`. All receivers have acknowledged all earlier messages.
    first: u64,
    outbox: VecDeque<Parcel<M>>,
    peers: Vec<Peer>,
    /// The highest sequence number that may be retransmitted when the timer fires. Later messages will not have waited
    /// for a whole round.
    ripe: u64,
    /// The number of rounds for which the timer is armed, or 0.
    armed: u16,
}

impl<M: Clone> Links<M> {
    /// Creates idle links for a cluster of `nodes` nodes.
    pub fn new(nodes: usize) -> Self {
        Links { first: 1, outbox: VecDeque::new(), peers: vec![IDLE_PEER; nodes], ripe: 0, armed: 0 }
    }

    /// Returns the sequence number of the next message.
    pub fn next(&self) -> u64 {
        self.first + self.outbox.len() as u64
    }

    /// Returns the last number up to which all receivers have acknowledged all messages.
    pub(crate) fn settled(&self) -> u64 {
        self.first - 1
    }

    /// Sends a message to each node of `to`, and retransmits it until the node has acknowledged it. `make` creates the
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
        let awaiting_ack = if config.retransmit { to } else { NodeSet::default() };
        if !awaiting_ack.is_empty() {
            ctx.report(rule::AWAIT_ACK, (self.next(), awaiting_ack));
        }
        let any_was_idle = self.enqueue(awaiting_ack, message);
        if any_was_idle && self.armed != 1 {
            self.arm_timer(config, 1, ctx);
        }
    }

    /// Keeps `message` until all of `to` have acknowledged it. Returns whether one of them had no pending message
    /// before.
    fn enqueue(&mut self, to: NodeSet, message: M) -> bool {
        let mut any_was_idle = false;
        for node in to.iter() {
            let peer = &mut self.peers[node.index()];
            if peer.unacked == 0 {
                *peer = IDLE_PEER;
                any_was_idle = true;
            }
            peer.unacked += 1;
        }
        if to.is_empty() && self.outbox.is_empty() {
            self.first += 1;
        } else {
            self.outbox.push_back(Parcel { message, missing: to });
        }
        any_was_idle
    }

    fn arm_timer<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        rounds: u16,
        ctx: &mut Context<'_, P>,
    ) {
        self.armed = rounds;
        self.ripe = self.next() - 1;
        let (low, high) = config.timeout;
        ctx.set_timer(Retransmit, low * u64::from(rounds), high * u64::from(rounds));
    }

    /// Resets the back-off for `from`, after a message from that node has arrived.
    pub(crate) fn heard<P: Protocol<Message = M, Timer = Retransmit>>(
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
            self.arm_timer(config, 1, ctx);
        }
    }

    /// Handles the acknowledgement of message `number` by `from`. Ignores unknown numbers.
    pub(crate) fn acknowledged<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        from: NodeId,
        number: u64,
        ctx: &mut Context<'_, P>,
    ) {
        self.heard(config, from, ctx);
        let index = number.checked_sub(self.first).and_then(|index| usize::try_from(index).ok());
        let pending = index.and_then(|index| self.outbox.get_mut(index));
        let Some(pending) = pending.filter(|pending| pending.missing.contains(from)) else {
            if config.retransmit {
                ctx.report(rule::ACKNOWLEDGED_BEFORE, (from, number));
            }
            return;
        };
        ctx.report(rule::ACKNOWLEDGED, (from, number));
        pending.missing.remove(from);
        self.peers[from.index()].unacked -= 1;
        while self.outbox.front().is_some_and(|pending| pending.missing.is_empty()) {
            self.outbox.pop_front();
            self.first += 1;
        }
        if self.outbox.is_empty() && self.armed > 0 {
            self.armed = 0;
            ctx.cancel_timer(Retransmit);
        }
    }

    /// Handles the timer: retransmits the messages that have waited for a round to the nodes that are due.
    pub fn on_timer<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        ctx: &mut Context<'_, P>,
    ) {
        let elapsed_rounds = std::mem::take(&mut self.armed);
        let due = self.count_down(elapsed_rounds);
        let retransmitted = self.retransmit(due, ctx);
        if retransmitted.is_empty() {
            ctx.report(rule::NOT_DUE, ());
        } else {
            ctx.report(rule::REPEAT, retransmitted);
        }
        for node in due.iter() {
            let peer = &mut self.peers[node.index()];
            if retransmitted.contains(node) {
                peer.back_off = (peer.back_off * 2).min(config.max_back_off);
                peer.wait = peer.back_off;
            } else {
                peer.wait = 1;
            }
        }
        self.resume(config, ctx);
    }

    /// Subtracts `elapsed_rounds` from the wait of each peer with pending messages. Returns the peers that are now due.
    fn count_down(&mut self, elapsed_rounds: u16) -> NodeSet {
        let mut due = NodeSet::default();
        for (node, peer) in NodeId::all(self.peers.len()).zip(&mut self.peers) {
            if peer.unacked > 0 {
                peer.wait = peer.wait.saturating_sub(elapsed_rounds);
                if peer.wait == 0 {
                    due.insert(node);
                }
            }
        }
        due
    }

    /// Retransmits the oldest pending messages to each node of `due`, at most [`WINDOW`] to each. Returns the nodes
    /// with such messages.
    fn retransmit<P: Protocol<Message = M, Timer = Retransmit>>(
        &self,
        due: NodeSet,
        ctx: &mut Context<'_, P>,
    ) -> NodeSet {
        let mut sent = [0; MAX_NODES];
        let mut below_window = due;
        for (pending, _) in self.outbox.iter().zip(self.first..=self.ripe) {
            for node in pending.missing.intersection(below_window).iter() {
                ctx.send(node, pending.message.clone());
                sent[node.index()] += 1;
                if sent[node.index()] == WINDOW {
                    below_window.remove(node);
                }
            }
            if below_window.is_empty() {
                break;
            }
        }
        due.iter().filter(|node| sent[node.index()] > 0).collect()
    }

    /// Arms the timer for the next retransmission, if any message is unacknowledged.
    pub(crate) fn resume<P: Protocol<Message = M, Timer = Retransmit>>(
        &mut self,
        config: &LinkConfig,
        ctx: &mut Context<'_, P>,
    ) {
        if let Some(rounds) = self.peers.iter().filter(|peer| peer.unacked > 0).map(|peer| peer.wait).min() {
            self.arm_timer(config, rounds, ctx);
        }
    }

    /// Restores a sent message after a restart. Messages must be restored in their original order, so that each gets
    /// its original sequence number. The message is pending for `to` if its number is above `settled`. Call
    /// [`Links::resume`] afterwards to arm the timer.
    pub(crate) fn restore(&mut self, config: &LinkConfig, settled: u64, to: NodeSet, make: impl FnOnce(u64) -> M) {
        let number = self.next();
        let awaiting_ack = if config.retransmit && number > settled { to } else { NodeSet::default() };
        self.enqueue(awaiting_ack, make(number));
    }

    /// Returns the number of messages that each node has yet to acknowledge, as text.
    pub(crate) fn unacked(&self) -> String {
        let awaiting_ack = NodeId::all(self.peers.len()).zip(&self.peers).filter(|(_, peer)| peer.unacked > 0);
        let list = joined(awaiting_ack.map(|(node, peer)| format!("{node}: {}", peer.unacked)));
        if list.is_empty() { "–".to_string() } else { list }
    }
}

impl<M: Permute> Permute for Links<M> {
    fn permute(&mut self, names: &NodePermutation) {
        names.list(&mut self.peers);
        for pending in &mut self.outbox {
            pending.message.permute(names);
            pending.missing = names.set(pending.missing);
        }
    }
}
