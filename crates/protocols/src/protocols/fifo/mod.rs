//! FIFO broadcast: reliable broadcast that keeps each sender's order.
//!
//! Every sender numbers its messages. A receiver delivers them in the order of their numbers, and keeps messages that
//! arrive early. Cachin, Guerraoui, Rodrigues, 2nd ed., §3.9, Algorithm 3.12 ("Broadcast with Sequence
//! Number"), over eager reliable broadcast; Hadzilacos and Toueg 1994. Asynchronous, crash-stop, any number of
//! crashes.
//!
//! Promised: what reliable broadcast promises, and *FIFO order*. Not promised: any order between messages of different
//! senders. Two nodes may deliver such messages in different orders, and a reply may overtake the question that another
//! node asked.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | `Data` | origin, number, m, link | a client's command arrives; sent to all other nodes | as `Relay` |
//! | `Relay` | origin, number, m, link | another node's message arrives for the first time; sent to all other nodes | relayed, if it is new; delivered once all earlier messages of its origin are |
//! | `Ack` | link | a `Data` or `Relay` is on the disk | its sender stops retransmitting it |
//!
//! On the disk: every message that the node broadcast or received, in that order; the deliveries are derived from this
//! list. It includes the messages that wait for a gap to close, because they have been acknowledged.
//!
//! Deviations from the book: those of [`super::reliable`]. In addition, one sequence number both identifies a message
//! and orders it, whereas the book's two layers each have their own.

pub mod pseudocode;
mod variant;

use super::dissemination::{BROADCAST, Broadcast, DeliveryRule, Envelope, Outlet};
use crate::persistent_map::PersistentMap;
use crate::protocol::{
    Command, NodeId, NodePermutation, NodeSet, Permute, ProtocolInfo, Pseudocode, Value, Variable, Variant, Wait,
    braced, descriptions, joined,
};
use pseudocode as rule;
use variant::{Broken, VARIANTS};

/// The state of one node.
pub type Fifo = Broadcast<FifoOrder, true>;

/// Delivers the messages of each node in the order of their numbers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct FifoOrder {
    /// For each origin, the number of the next message to deliver.
    next: Vec<u64>,
    /// Messages that arrived out of order, by origin and sequence number.
    pending: PersistentMap<(NodeId, u64), Command>,
}

impl DeliveryRule for FifoOrder {
    type Stamp = ();
    type Broken = Broken;

    const INFO: &'static ProtocolInfo = &ProtocolInfo {
        id: "fifo",
        title: "FIFO broadcast",
        about: "Reliable broadcast that delivers the messages of each sender in the order in which it sent them.",
        promises: &["Validity", "No duplication", "No creation", "Agreement", "FIFO order"],
        variants: &descriptions(&VARIANTS),
        ..BROADCAST
    };
    const VARIANTS: &'static [Variant<Broken>] = &VARIANTS;
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn new(nodes: usize) -> Self {
        FifoOrder { next: vec![1; nodes], pending: PersistentMap::default() }
    }

    fn stamp(&self, _: NodeId) {}

    fn arrives(
        &mut self,
        broken: Option<Broken>,
        me: NodeId,
        envelope: &Envelope<()>,
        mut deliver: impl FnMut(Command),
    ) {
        self.arrives_reporting(broken, me, envelope, &mut deliver);
    }

    fn arrives_reporting(&mut self, broken: Option<Broken>, _: NodeId, envelope: &Envelope<()>, out: &mut impl Outlet) {
        let Envelope { origin, number, command, .. } = *envelope;
        if broken == Some(Broken::NoGapCheck) {
            out.report(rule::NO_GAP_CHECK, (command, number, origin));
            return out.deliver(command);
        }
        let next = &mut self.next[origin.index()];
        if number != *next {
            out.report(rule::HOLD_BACK, (command, number, origin, *next));
            self.pending.insert((origin, number), command);
            return;
        }
        out.report(rule::DELIVER, (command, number, origin));
        out.deliver(command);
        *next += 1;
        while !self.pending.is_empty() {
            let Some(command) = self.pending.remove(&(origin, *next)) else { break };
            out.report(rule::DELIVER_PENDING, (command, *next, origin));
            out.deliver(command);
            *next += 1;
        }
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let describe = |((origin, number), command): (&(NodeId, u64), &Command)| {
            format!("{origin}.{number} {}", value(command.value))
        };
        vec![
            Variable::durable("next", format!("[{}]", joined(&self.next))),
            Variable::durable("pending", braced(self.pending.iter().map(describe))),
        ]
    }

    fn waits(&self) -> Vec<Wait> {
        let origins: NodeSet = self.pending.iter().map(|((origin, _), _)| *origin).collect();
        origins.iter().map(|from| Wait::Gap { from, number: self.next[from.index()] }).collect()
    }
}

impl Permute for FifoOrder {
    fn permute(&mut self, permutation: &NodePermutation) {
        permutation.list(&mut self.next);
        let mut pending = PersistentMap::default();
        for (&(origin, number), command) in self.pending.iter() {
            pending.insert((permutation.node(origin), number), *command);
        }
        self.pending = pending;
    }
}
