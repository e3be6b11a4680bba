//! Causal broadcast: no node delivers an effect before its cause.
//!
//! A message carries a vector: for each node, the number of its messages that the sender had delivered. A receiver
//! delays the message until it has delivered the same messages. Birman, Schiper and Stephenson 1991 (CBCAST,
//! for one group); Cachin, Guerraoui, Rodrigues, 2nd ed., §3.9, Algorithm 3.15 ("Waiting Causal Broadcast"), over
//! eager reliable broadcast. Asynchronous, crash-stop, any number of crashes.
//!
//! Promised: what reliable broadcast promises, *Causal order*, and *FIFO order*, which it implies. Not promised: any
//! order between concurrent messages, which two nodes may deliver in different orders.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | `Data` | origin, number, m, VT, link | a client's command arrives; sent to all other nodes | as `Relay` |
//! | `Relay` | origin, number, m, VT, link | another node's message arrives for the first time; sent to all other nodes | relayed, if it is new; delivered once all its causes are |
//! | `Ack` | link | a `Data` or `Relay` is on the disk | its sender stops retransmitting it |
//!
//! On the disk: every message that the node broadcast or received, in that order, with its timestamp; the clock and the
//! deliveries are derived from this list. It includes the messages that wait for their causes, because they have been
//! acknowledged.
//!
//! Timestamps follow the paper: the sender's entry counts the message itself. In the book, that entry is smaller by
//! one, and all entries are compared with ≤. The deviations are those of [`super::reliable`]. As the paper's rule 2
//! allows, a node delivers its own message immediately.

mod clock;
pub mod pseudocode;
mod variant;

pub use clock::Vector;

use super::dissemination::{BROADCAST, Broadcast, DeliveryRule, Envelope, Outlet};
use crate::persistent_map::PersistentMap;
use crate::protocol::{
    Command, NodeId, ProtocolInfo, Pseudocode, Reductions, Value, Variable, Variant, Wait, braced, descriptions,
};
use pseudocode as rule;
use variant::{Broken, VARIANTS};

/// The state of one node.
pub type Causal = Broadcast<CausalOrder, true>;

/// Delivers a message after everything that its sender had delivered before.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct CausalOrder {
    /// VT(p): for each node, the number of its messages that this node has delivered.
    clock: Vector,
    /// Messages that wait for their causes. Only the lowest number of each origin can be next.
    pending: PersistentMap<(NodeId, u64), (Vector, Command)>,
}

impl CausalOrder {
    /// Returns whether this node has delivered all messages that `origin` had delivered when it sent the message.
    /// Always true for the node's own messages.
    fn is_deliverable(&self, broken: Option<Broken>, origin: NodeId, stamp: &Vector) -> bool {
        let mut missing = stamp.waits_for(origin, &self.clock);
        match broken {
            Some(Broken::SenderEntryOnly) => !missing.any(|node| node == origin),
            None | Some(Broken::TickOnDelivery) => missing.next().is_none(),
        }
    }

    /// Returns the origin and number of a pending message that can be delivered now. Checks only the first pending
    /// message of each origin.
    fn next_deliverable(&self, broken: Option<Broken>) -> Option<(NodeId, u64)> {
        let mut start = (NodeId(0), 0);
        while let Some((&(origin, number), (stamp, _))) = self.pending.from(start).next() {
            if self.is_deliverable(broken, origin, stamp) {
                return Some((origin, number));
            }
            start = (NodeId(origin.0 + 1), 0);
        }
        None
    }

    /// Delivers a message of `origin` at node `me`, and advances the vector clock.
    fn deliver(&mut self, broken: Option<Broken>, me: NodeId, origin: NodeId, command: Command, out: &mut impl Outlet) {
        out.deliver(command);
        self.clock.tick(origin);
        if broken == Some(Broken::TickOnDelivery) && origin != me {
            self.clock.tick(me);
            out.report(rule::COUNT_OWN_ENTRY, &self.clock);
        } else {
            out.report(rule::COUNT, &self.clock);
        }
    }
}

impl DeliveryRule for CausalOrder {
    type Stamp = Vector;
    type Broken = Broken;

    const INFO: &'static ProtocolInfo = &ProtocolInfo {
        id: "causal",
        title: "Causal broadcast",
        about: "Reliable broadcast that delivers a message only after all messages that may have caused it.",
        promises: &["Validity", "No duplication", "No creation", "Agreement", "FIFO order", "Causal order"],
        variants: &descriptions(&VARIANTS),
        ..BROADCAST
    };
    const VARIANTS: &'static [Variant<Broken>] = &VARIANTS;
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn new(nodes: usize) -> Self {
        CausalOrder { clock: Vector::zero(nodes), pending: PersistentMap::default() }
    }

    /// Applies rule 1: p_i increments VT(p_i)\[i\] and timestamps m. The stored clock is incremented when the node
    /// delivers m, which happens in the same step.
    fn stamp(&self, me: NodeId) -> Vector {
        let mut stamp = self.clock.clone();
        stamp.tick(me);
        stamp
    }

    fn arrives(
        &mut self,
        broken: Option<Broken>,
        me: NodeId,
        envelope: &Envelope<Vector>,
        mut deliver: impl FnMut(Command),
    ) {
        self.arrives_reporting(broken, me, envelope, &mut deliver);
    }

    fn arrives_reporting(
        &mut self,
        broken: Option<Broken>,
        me: NodeId,
        envelope: &Envelope<Vector>,
        out: &mut impl Outlet,
    ) {
        let Envelope { origin, number, ref stamp, command } = *envelope;
        if origin == me {
            out.report(rule::STAMP, (command, stamp));
        }
        let is_deliverable = self.is_deliverable(broken, origin, stamp);
        if out.is_reporting() {
            for node in stamp.waits_for(origin, &self.clock) {
                let wait_rule = match broken {
                    _ if node == origin => rule::WAIT_FOR_SENDER,
                    Some(Broken::SenderEntryOnly) => rule::CAUSE_IGNORED,
                    _ => rule::WAIT_FOR_CAUSE,
                };
                out.report(wait_rule, (command, stamp, &self.clock, node));
            }
        }
        if !is_deliverable {
            self.pending.insert((origin, number), (stamp.clone(), command));
            return;
        }
        out.report(rule::DELIVER, (command, stamp, &self.clock));
        self.deliver(broken, me, origin, command, out);
        while let Some((origin, number)) = self.next_deliverable(broken) {
            if let Some((stamp, command)) = self.pending.remove(&(origin, number)) {
                out.report(rule::DELIVER_PENDING, (command, &stamp, &self.clock));
                self.deliver(broken, me, origin, command, out);
            }
        }
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let describe = |((origin, number), (time, command)): (&(NodeId, u64), &(Vector, Command))| {
            format!("{origin}.{number} {} {time}", value(command.value))
        };
        vec![
            Variable::durable("VT", &self.clock),
            Variable::durable("pending", braced(self.pending.iter().map(describe))),
        ]
    }

    fn waits(&self) -> Vec<Wait> {
        let mut waits = Vec::new();
        for (&(origin, _), (stamp, _)) in self.pending.iter() {
            for from in stamp.waits_for(origin, &self.clock) {
                let number = self.clock.of(from) + 1;
                let gap = Wait::Gap { from, number };
                let has_arrived = self.pending.get(&(from, number)).is_some_and(|(stamp, _)| stamp.of(from) == number);
                if !has_arrived && !waits.contains(&gap) {
                    waits.push(gap);
                }
            }
        }
        waits
    }
}

impl Reductions for Causal {}
