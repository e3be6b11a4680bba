//! What the [connections](crate::simulation::connections) between nodes do with the messages in flight.

use super::World;
use crate::simulation::network::{Stopped, Transmission};
use crate::simulation::script::FollowUp;
use consensus_protocols::protocol::NodeId;

impl World {
    /// Stops and resumes connections after a change of the partitions and cuts.
    pub(super) fn update_connections(&mut self) {
        if !self.network.in_order() {
            return;
        }
        for Stopped { nodes: (a, b), breaks_at } in self.network.resume_connections(self.now, self.nodes.len()) {
            if breaks_at <= self.now {
                self.break_connection(a, b);
            } else {
                self.send_again(a, b);
                self.send_again(b, a);
            }
        }
    }

    /// Returns until when a message that is due waits for the end of a cut, µs.
    pub(super) fn waits_for_connection(&self, slot: u32) -> Option<u64> {
        let flight = &self.traffic[slot];
        self.network.breaks_at(flight.from, flight.to).filter(|breaks_at| self.now < *breaks_at)
    }

    /// Loses all messages in flight between two nodes.
    pub(super) fn break_connection(&mut self, a: NodeId, b: NodeId) {
        if self.network.in_order() {
            let mut lost = self.traffic.on_link(a, b);
            lost.extend(self.traffic.on_link(b, a));
            lost.sort_unstable();
            self.script.follow_ups.extend(lost.into_iter().map(|(id, slot)| FollowUp::Lose { id, slot }));
        }
    }

    /// Delays a message to `at`. On a link in order, the messages after it wait for it.
    pub(super) fn postpone(&mut self, slot: u32, at: u64) {
        let flight = self.traffic[slot];
        self.schedule(slot, at);
        if self.network.in_order() {
            self.network.in_turn(flight.from, flight.to, at);
            for (_, slot) in self.traffic.on_link(flight.from, flight.to).into_iter().filter(|(id, _)| *id > flight.id)
            {
                let later = self.traffic[slot];
                if !later.held {
                    self.schedule(slot, at.max(later.arrives_at));
                }
            }
        }
    }

    /// Sends all messages in flight from one node to another again.
    fn send_again(&mut self, from: NodeId, to: NodeId) {
        self.network.forget_arrivals(from, to);
        for (_, slot) in self.traffic.on_link(from, to) {
            match self.network.transmit(self.now, from, to) {
                _ if self.traffic[slot].held => {}
                Transmission::Arrives(at) => self.schedule(slot, at),
                _ => return self.break_connection(from, to),
            }
        }
    }
}
