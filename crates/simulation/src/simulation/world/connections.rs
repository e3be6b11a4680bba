//! Delays, retransmits or drops the messages in flight when a TCP-like [connection](crate::simulation::connections)
//! stalls, resumes or breaks. Only scenarios with in-order links have connections.

use super::World;
use crate::scenario::Links;
use crate::simulation::network::{StalledConnection, Transmission};
use crate::simulation::script::FollowUp;
use crate::simulation::trace::EventKind;
use crate::simulation::traffic::MessageHandle;
use consensus_protocols::protocol::NodeId;

impl World {
    /// Stalls, resumes or breaks connections after links were blocked or restored.
    pub(super) fn update_connections(&mut self) {
        if !self.network.in_order() {
            return;
        }
        for StalledConnection { nodes: (a, b), breaks_at } in self.network.update_stalled(self.now, self.nodes.len()) {
            if breaks_at <= self.now {
                self.break_connection(a, b);
            } else {
                self.retransmit(a, b);
                self.retransmit(b, a);
            }
        }
    }

    /// Executes a `disable-tcp` step.
    pub(super) fn disable_tcp(&mut self) {
        if self.network.in_order() {
            self.record_event(EventKind::Rule, NodeId(0), NodeId(0), 0, 0, self.events);
            self.close_connections();
        }
    }

    /// Leaves the links without connections. The messages that wait in a stalled one are lost.
    pub(super) fn close_connections(&mut self) {
        for StalledConnection { nodes: (a, b), .. } in std::mem::take(&mut self.network.stalled) {
            self.break_connection(a, b);
            self.note_unreliable_links("partition or cut");
        }
        self.network.config.links = Links::AnyOrder;
        self.check_network_assumptions();
    }

    /// Returns when the connection of the message in `slot` will time out, in µs, if it is currently stalled.
    pub(super) fn stalled_until(&self, slot: u32) -> Option<u64> {
        let flight = &self.traffic[slot];
        self.network.breaks_at(flight.from, flight.to).filter(|breaks_at| self.now < *breaks_at)
    }

    /// Schedules the loss of all messages in flight between two nodes, if links are in-order.
    pub(super) fn break_connection(&mut self, a: NodeId, b: NodeId) {
        if self.network.in_order() {
            let mut lost = self.traffic.on_link(a, b);
            lost.extend(self.traffic.on_link(b, a));
            lost.sort_unstable();
            self.script
                .follow_ups
                .extend(lost.into_iter().map(|MessageHandle { id, slot }| FollowUp::Lose { id, slot }));
        }
    }

    /// Delays a message until `at`. On an in-order link, later messages are delayed too, so that they cannot overtake
    /// it.
    pub(super) fn postpone(&mut self, slot: u32, at: u64) {
        let flight = self.traffic[slot];
        self.schedule_arrival(slot, at);
        if !self.network.delays_in_order || self.network.manual() {
            return;
        }
        self.network.enforce_fifo(flight.from, flight.to, at);
        for MessageHandle { id, slot: other_slot } in self.traffic.on_link(flight.from, flight.to) {
            let other = self.traffic[other_slot];
            if id > flight.id && !other.held {
                self.schedule_arrival(other_slot, at.max(other.arrives_at));
            }
        }
    }

    /// Retransmits all messages in flight on a link, except those held for manual delivery.
    fn retransmit(&mut self, from: NodeId, to: NodeId) {
        self.network.reset_fifo(from, to);
        for MessageHandle { slot, .. } in self.traffic.on_link(from, to) {
            match self.network.transmit(self.now, from, to) {
                _ if self.traffic[slot].held => {}
                Transmission::Arrives(at) => {
                    self.note_own_arrival(slot, at);
                    self.schedule_arrival(slot, at);
                }
                _ => return self.break_connection(from, to),
            }
        }
    }
}
