//! Models a TCP connection between each pair of nodes, for scenarios with in-order links.
//!
//! - The messages of one direction arrive in the order in which they were sent, each of them once.
//! - A lost or late packet is retransmitted after twice the usual delay. Later messages wait for it.
//! - A partition or a cut link stalls the connection in both directions, because acknowledgements are blocked too. If
//!   the link is repaired within [`TIMEOUT_US`], the messages then arrive.
//! - Otherwise the connection breaks. It also breaks if every transmission of a message is lost for that long, or if
//!   either node crashes. All its messages in flight are lost, and the next message opens a new connection.

use super::network::{Network, StalledConnection};
use consensus_protocols::protocol::NodeId;

/// The time without acknowledgements after which a connection breaks, in µs.
const TIMEOUT_US: u64 = 1_000_000;

impl Network {
    /// Simulates the transmission and retransmissions of a message sent at `now`. Returns the earliest arrival, or
    /// `None` if every packet is lost.
    #[inline(always)]
    pub(super) fn draw_tcp_arrival(&mut self, now: u64, from: NodeId, to: NodeId) -> Option<u64> {
        if self.lossy(now) {
            return self.draw_retransmissions(now, from, to);
        }
        let drawn = self.draw_arrival(now);
        Some(self.chosen_arrival(now, from, to).unwrap_or(drawn) + self.slowness(from, to))
    }

    /// Works like [`Network::draw_tcp_arrival`] at a time when packets can be lost.
    fn draw_retransmissions(&mut self, now: u64, from: NodeId, to: NodeId) -> Option<u64> {
        let mut sent_at = now;
        let mut earliest_arrival = u64::MAX;
        let mut first_success = None;
        while sent_at < earliest_arrival && sent_at < now + TIMEOUT_US {
            let lossy = self.lossy(sent_at);
            if !lossy || !self.draw_loss() {
                first_success.get_or_insert(sent_at);
                earliest_arrival = earliest_arrival.min(self.draw_arrival(sent_at));
            }
            if !lossy {
                break;
            }
            // Retransmit no later than the global stabilisation time (GST), so that the message meets the delay bound
            // that holds from then on.
            let gst_us = if sent_at < self.config.gst_us { self.config.gst_us } else { u64::MAX };
            sent_at = (sent_at + self.retransmit_timeout()).min(gst_us);
        }

        let sent_at = first_success?;
        let chosen = self.chosen_arrival(sent_at, from, to);
        let arrival = chosen.unwrap_or(earliest_arrival);
        Some(arrival + self.slowness(from, to))
    }

    /// Returns the time after which a packet without an acknowledgement is sent again, in µs.
    pub(super) fn retransmit_timeout(&self) -> u64 {
        2 * self.usual_delay()
    }

    /// Marks newly blocked connections as stalled. Removes and returns the stalled ones that are no longer blocked.
    pub(super) fn update_stalled(&mut self, now: u64, nodes: usize) -> Vec<StalledConnection> {
        for a in NodeId::all(nodes) {
            for b in NodeId::all(nodes).filter(|b| a < *b) {
                if self.blocked(a, b) && self.breaks_at(a, b).is_none() {
                    self.stalled.push(StalledConnection { nodes: (a, b), breaks_at: now + TIMEOUT_US });
                }
            }
        }
        let (still_blocked, resumed) = self.stalled.iter().partition(|stalled| {
            let (a, b) = stalled.nodes;
            self.blocked(a, b)
        });
        self.stalled = still_blocked;
        resumed
    }
}
