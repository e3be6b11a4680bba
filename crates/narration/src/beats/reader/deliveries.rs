//! Creates the narration items for *deliveries*: a node hands a committed command, a decided value or a broadcast
//! message to its application.
//!
//! `traced` is the event in which the delivery happens. `handler_call` is the event that requested it, which is earlier
//! if the delivery waited for a disk write. A *round* is one request sent to several nodes, and a *thread* is a chain
//! of causally related rounds.
//!
//! In a replicated log, only the first node to commit a command is narrated. In consensus and broadcast, every node's
//! delivery is, and those of one value are grouped: "n1 and n2 deliver A1".

use super::{GroupKey, Reader};
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{BeatClaim, Reason};
use crate::beats::item::{Item, Note};
use crate::beats::reasons;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_simulation::simulation::{EventKind, MilestoneKind};
use consensus_simulation::trace::TraceEvent;
use consensus_views::protocols::narration::RuleUsage;
use consensus_views::state::deliveries::is_first;
use consensus_views::state::run;
use std::rc::Rc;

impl Reader {
    /// Adds items for the commands that the node commits, decides or delivers in this event.
    pub(super) fn read_deliveries(&mut self, traced: &Rc<TraceEvent>) {
        // Ignore a restarting node that only replays what is on its disk.
        let replays_disk = traced.event.kind == EventKind::Start
            && self.world().max_delivered_index() > 0
            && traced.milestones.iter().all(|kind| !matches!(kind, MilestoneKind::Delivered { .. }));
        let deliveries = &traced.delivered;
        if deliveries.is_empty() || replays_disk {
            return;
        }
        if self.replicates_log() {
            let first = deliveries.iter().filter(|delivery| is_first(traced, delivery) && delivery.applied);
            return self.read_commit(traced, &first.collect::<Vec<_>>());
        }
        let handler_call = &*self.acting_call(traced);
        let causes: Vec<Reason> =
            reasons::applied(self.world(), handler_call, |used| used == RuleUsage::Delivery).collect();
        if self.protocol().problem == Problem::Consensus {
            self.read_decisions(traced, handler_call, causes.first());
        } else {
            self.read_broadcast_deliveries(traced, handler_call, &causes);
        }
    }

    /// Adds an item for each value that the node decides in single-value consensus.
    fn read_decisions(&mut self, traced: &TraceEvent, handler_call: &TraceEvent, reason: Option<&Reason>) {
        let node = traced.event.node;
        let round = self.causing_round(handler_call);
        let thread = round.or(self.last_round(node)).map(|round| self.rounds[round].thread);
        for delivery in &traced.delivered {
            let command = delivery.command;
            let others_were_first = !is_first(traced, delivery) && self.other_node_has_decided(node, command);
            // A node that decides outside any round has learned the value from a single message, which is shown.
            let trigger = if round.is_none() { BeatMessage::about(handler_call) } else { None };
            let messages =
                Vec::from_iter(trigger.filter(|message| message.commands().any(|carried| carried == command)));

            // Explain the decision by the counted messages, or else recall (once) the crashes that shaped it.
            let notes = match reason.and_then(|reason| self.counted_messages(handler_call, reason)) {
                Some(counted) => vec![counted],
                None => std::mem::take(&mut self.results.earlier_partial_broadcasts),
            };

            let claim = BeatClaim::Delivered {
                nodes: NodeSet::of(node),
                command,
                before: others_were_first,
                reason: reason.cloned(),
            };
            let group = Some(self.groups.of(GroupKey::Delivered(command)));
            self.items.push(Item { thread, group, messages, notes, ..Item::new(traced.number, node, claim) });
        }
    }

    /// Adds an item for each broadcast message that the node delivers. `causes` are the delivery rules that it
    /// executed.
    fn read_broadcast_deliveries(&mut self, traced: &TraceEvent, handler_call: &TraceEvent, causes: &[Reason]) {
        let node = traced.event.node;
        let has_cause_per_delivery = causes.len() == traced.delivered.len();
        for (index, delivery) in traced.delivered.iter().enumerate() {
            let command = delivery.command;
            let others_were_first = self.groups.by_key.contains_key(&GroupKey::Delivered(command));
            let thread = self.index.by_command.get(&command).copied();

            // Match rules to deliveries. If there are fewer rules, the first message was delivered on arrival, which
            // needs no explanation, and has released the others, which FIFO or causal order had held back.
            let reason = if has_cause_per_delivery {
                causes.get(index)
            } else if index > 0 {
                causes.first()
            } else {
                None
            };
            let carries_command = |message: &BeatMessage| message.commands().any(|carried| carried == command);
            // The message that satisfies a delivery rule need not carry the delivered command.
            let trigger =
                BeatMessage::about(handler_call).filter(|message| has_cause_per_delivery || carries_command(message));

            let mut notes = Vec::from_iter(causes.first().and_then(|cause| self.counted_messages(handler_call, cause)));
            if index > 0 && !causes.is_empty() {
                notes.push(Note::DeliveredAfter(traced.delivered[index - 1].command));
            }
            // Point out a relay around a cut link. With a sequencer (the needed node), relaying is normal.
            if let Some(origin) = thread.map(|thread| thread.node)
                && self.world().needed_node().is_none()
                && let Some(message) = &trigger
                && carries_command(message)
                && message.from != origin
                && self.world().network().blocked(origin, node)
            {
                notes.push(Note::Relayed { node, by: message.from });
            }

            let claim = BeatClaim::Delivered {
                nodes: NodeSet::of(node),
                command,
                before: others_were_first,
                reason: reason.cloned(),
            };
            let group = Some(self.groups.of(GroupKey::Delivered(command)));
            let messages = Vec::from_iter(trigger);
            self.items.push(Item { thread, group, messages, notes, ..Item::new(traced.number, node, claim) });
        }
    }

    /// Returns whether another node has decided the same value.
    fn other_node_has_decided(&self, node: NodeId, command: Command) -> bool {
        let others = run::nodes(self.world()).filter(|other| *other != node);
        let mut decisions = others.flat_map(|other| self.world().application(other).delivered.iter());
        decisions.any(|decision| decision.command.value == command.value)
    }
}
