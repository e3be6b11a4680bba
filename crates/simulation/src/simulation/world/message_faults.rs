//! Drops, duplicates and delays individual messages, as the scenario's script or the user demands.
//!
//! Messages are addressed by *slot*, the index at which the cluster stores their payload. A *rule* applies a fault to
//! messages that have not been sent yet. A *held* message waits for the user or the script to deliver it.

use super::World;
use crate::properties::Assumption;
use crate::scenario::{Count, Pattern};
use crate::simulation::network::{Arrival, InFlight};
use crate::simulation::script::{FollowUp, MessageFault, Rule};
use crate::simulation::step_failure::VerbError;
use crate::simulation::trace::EventKind;
use crate::simulation::traffic::MessageHandle;
use consensus_protocols::protocol::NodeId;

impl World {
    /// Applies a fault to matching messages in flight. If there are too few, it also applies to messages that are sent
    /// later, except under a manual scheduler.
    pub(super) fn inject_message_fault(
        &mut self,
        pattern: Pattern,
        count: Count,
        fault: MessageFault,
    ) -> Result<(), VerbError> {
        let messages = self.traffic.oldest_matching(pattern, count, self.network.config.scheduler);
        let manual = self.network.manual();
        let skipped = self.traffic.all_matching(pattern).take(pattern.skip as usize).count() as u32;
        if manual && messages.is_empty() {
            return Err(self.no_match_error(fault.verb(), pattern));
        }
        let matched = messages.len() as u32;
        self.script.follow_ups.extend(messages.into_iter().map(|MessageHandle { id, slot }| FollowUp::Fault {
            id,
            slot,
            fault,
        }));

        // Leave a rule for the messages that are still missing.
        if let Count::Number(number) = count
            && number > matched
            && !manual
        {
            self.record_event(EventKind::Rule, NodeId(0), NodeId(0), 0, number - matched, self.events);
            self.disturbances.note_fault(self.now);
            let pattern = Pattern { skip: pattern.skip - skipped, ..pattern };
            self.script.rules.push(Rule { pattern, fault, remaining: number - matched });
        }
        Ok(())
    }

    /// Applies the pending `drop`, `duplicate` and `delay` rules to a message that was just sent.
    #[inline(always)]
    pub(super) fn apply_message_rules(&mut self, slot: u32) {
        if !self.script.rules.is_empty() && !self.is_suspended() {
            self.script.apply_rules(slot, &self.traffic[slot]);
        }
    }

    pub(super) fn apply_fault_to(&mut self, id: u32, fault: MessageFault) {
        if let Some(slot) = self.traffic.find(id) {
            self.apply_fault(slot, fault);
        }
    }

    pub(super) fn apply_fault(&mut self, slot: u32, fault: MessageFault) {
        let fault = match fault {
            // A TCP-like connection retransmits a lost packet and discards a duplicate.
            MessageFault::Drop if self.network.in_order() => MessageFault::Delay(self.network.retransmit_timeout()),
            MessageFault::Duplicate if self.network.in_order() => return,
            fault => fault,
        };
        let flight @ InFlight { from, to, kind, .. } = self.traffic[slot];
        self.disturbances.note_fault(self.now);
        match fault {
            MessageFault::Drop => {
                // A node can crash while it is sending, so reliable links promise nothing about its last messages.
                if self.nodes[from].up {
                    self.note_unreliable_links("drop");
                }
                self.note_dropped(&flight);
                self.lose(slot, EventKind::Drop);
            }
            MessageFault::Duplicate => {
                if !self.is_before_gst() {
                    self.break_assumption(Assumption::NoDuplicates, "duplicate");
                }
                self.note_message_event(slot, EventKind::Duplicate);
                let copy = self.cluster.duplicate(slot);

                let drawn = self.network.draw_link_arrival(self.now, from, to);
                let at = self.network.enforce_fifo(from, to, drawn);
                self.put_in_flight(from, to, copy, kind, Arrival { drawn, at });
            }
            MessageFault::Delay(delay_us) => {
                self.note_message_event(slot, EventKind::Delay);
                if flight.held {
                    self.traffic[slot].arrives_at += delay_us;
                } else {
                    self.withholding.own_arrivals.postpone(flight.id, delay_us, self.now);
                    self.postpone(slot, flight.arrives_at + delay_us);
                }
            }
        }
    }

    pub(super) fn note_message_event(&mut self, slot: u32, event_kind: EventKind) {
        let InFlight { id, from, to, kind, sent, .. } = self.traffic[slot];
        self.record_event(event_kind, to, from, kind, id, sent);
        self.disturbances.note_fault(self.now);
    }
}
