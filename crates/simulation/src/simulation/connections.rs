//! Links in order: what a TCP connection between two nodes does with their messages.
//!
//! - The messages of one direction arrive in the order in which they were sent, each of them once.
//! - A packet that is lost or late is sent again after twice the usual delay. The messages after it wait.
//! - A partition or a cut stops a connection in both directions, because acknowledgements do not arrive either. If it
//!   ends within [`TIMEOUT_US`], the messages arrive after it.
//! - Otherwise the connection breaks. It also breaks if the packets of one message are lost for so long, and if one of
//!   its nodes crashes. All its messages in flight are lost. The next message opens a new connection.

use super::network::{Network, Stopped};
use consensus_protocols::protocol::NodeId;

/// The time without acknowledgements after which a connection breaks, µs.
pub const TIMEOUT_US: u64 = 1_000_000;

impl Network {
    /// Returns when a packet of a message that is sent now arrives, or `None` if all packets are lost.
    pub(super) fn first_packet(&mut self, now: u64, from: NodeId, to: NodeId) -> Option<u64> {
        let mut sent = now;
        let mut first = u64::MAX;
        while sent < first && sent < now + TIMEOUT_US {
            let lossy = self.lossy(sent);
            if !lossy || !self.random.chance(self.config.loss_ppm) {
                first = first.min(self.draw_arrival(sent));
            }
            if !lossy {
                break;
            }
            // The delays of messages that are sent before GST have a bound at GST.
            let gst_us = if sent < self.config.gst_us { self.config.gst_us } else { u64::MAX };
            sent = (sent + self.resend_after()).min(gst_us);
        }
        (first < u64::MAX).then(|| self.draw_late(now).unwrap_or(first) + self.slowness(from, to))
    }

    /// The time after which a packet without an acknowledgement is sent again, µs.
    pub(super) fn resend_after(&self) -> u64 {
        2 * self.usual_delay()
    }

    /// Updates the connections after a change of the cuts. Returns those that are no longer stopped.
    pub(super) fn resume_connections(&mut self, now: u64, nodes: usize) -> Vec<Stopped> {
        for a in NodeId::all(nodes) {
            for b in NodeId::all(nodes).filter(|b| a < *b) {
                if self.blocked(a, b) && self.breaks_at(a, b).is_none() {
                    self.stopped.push(Stopped { nodes: (a, b), breaks_at: now + TIMEOUT_US });
                }
            }
        }
        let (still, resumed) = self.stopped.iter().partition(|stopped| self.blocked(stopped.nodes.0, stopped.nodes.1));
        self.stopped = still;
        resumed
    }
}
