//! Causal broadcast: no node delivers an effect before its cause.
//!
//! A message carries a vector: for each node, the number of its messages that the sender had delivered. A receiver
//! delays the message until it has delivered the same messages. Birman, Schiper and Stephenson 1991 (CBCAST,
//! for one group); Cachin, Guerraoui, Rodrigues, 2nd ed., §3.9, Algorithm 3.15 ("Waiting Causal Broadcast"), over
//! eager reliable broadcast. Asynchronous, crash-stop, any number of crashes.
//!
//! Promised: what reliable broadcast promises, *Causal order*, and *FIFO order*, which it implies. Not promised: any
//! order between messages of which neither is a cause of the other; two nodes may deliver such a pair either way.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | `Data` | origin, number, m, VT, link | a client asks: to all others | as `Relay` |
//! | `Relay` | origin, number, m, VT, link | a message of another's has come for the first time: to all others | relayed, if it is new; delivered once all its causes are |
//! | `Ack` | link | a `Data` or `Relay` is on the disk | its sender stops repeating it |
//!
//! On the disk: every message that the node broadcast or received, in that order, with its timestamp; the clock and
//! the deliveries follow from it. What waits for its causes is there too, for it has been acknowledged.
//!
//! The timestamp is the paper's, whose sender counts its own message in; the book's is smaller by one in that entry
//! and asks for ≤ throughout. Deviations: those of [`super::reliable`]. As rule 2 allows, a node delivers its own message
//! at once.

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

/// One node.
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
    fn has_its_turn(&self, broken: Option<Broken>, origin: NodeId, time: &Vector) -> bool {
        let mut missing = time.waits_for(origin, &self.clock);
        match broken {
            Some(Broken::SenderEntryOnly) => !missing.any(|node| node == origin),
            None | Some(Broken::TickOnDelivery) => missing.next().is_none(),
        }
    }

    /// Returns a pending message that can be delivered now.
    fn next_in_turn(&self, broken: Option<Broken>) -> Option<(NodeId, u64)> {
        let mut from = (NodeId(0), 0);
        while let Some((&(origin, number), (time, _))) = self.pending.from(from).next() {
            if self.has_its_turn(broken, origin, time) {
                return Some((origin, number));
            }
            from = (NodeId(origin.0 + 1), 0);
        }
        None
    }

    /// Delivers and counts a message of `origin` at node `me`.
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

    /// Rule 1: p_i increments VT(p_i)\[i\] and timestamps m. The clock itself follows when m is delivered, at once.
    fn stamp(&self, me: NodeId) -> Vector {
        let mut time = self.clock.clone();
        time.tick(me);
        time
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
        let in_turn = self.has_its_turn(broken, origin, stamp);
        if out.is_reporting() {
            for node in stamp.waits_for(origin, &self.clock) {
                let wait = match broken {
                    _ if node == origin => rule::WAIT_FOR_SENDER,
                    Some(Broken::SenderEntryOnly) => rule::CAUSE_IGNORED,
                    _ => rule::WAIT_FOR_CAUSE,
                };
                out.report(wait, (command, stamp, &self.clock, node));
            }
        }
        if !in_turn {
            self.pending.insert((origin, number), (stamp.clone(), command));
            return;
        }
        out.report(rule::DELIVER, (command, stamp, &self.clock));
        self.deliver(broken, me, origin, command, out);
        while let Some(name) = self.next_in_turn(broken) {
            if let Some((stamp, command)) = self.pending.remove(&name) {
                out.report(rule::DELIVER_PENDING, (command, &stamp, &self.clock));
                self.deliver(broken, me, name.0, command, out);
            }
        }
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let early = |((origin, number), (time, command)): (&(NodeId, u64), &(Vector, Command))| {
            format!("{origin}.{number} {} {time}", value(command.value))
        };
        vec![Variable::durable("VT", &self.clock), Variable::durable("pending", braced(self.pending.iter().map(early)))]
    }

    fn waits(&self) -> Vec<Wait> {
        let mut waits = Vec::new();
        for (&(origin, _), (time, _)) in self.pending.iter() {
            for from in time.waits_for(origin, &self.clock) {
                let number = self.clock.of(from) + 1;
                let gap = Wait::Gap { from, number };
                let here = self.pending.get(&(from, number)).is_some_and(|(time, _)| time.of(from) == number);
                if !here && !waits.contains(&gap) {
                    waits.push(gap);
                }
            }
        }
        waits
    }
}

impl Reductions for Causal {}
