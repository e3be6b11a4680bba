//! Handles a miss in the transition cache: runs the handler for an event at a *member* (a node's state, disk and
//! timers), and interns each possible result as a [`Transition`].
//!
//! Results that cannot lead to new behaviour are dropped, such as a timeout whose handler only sets the timer again. A
//! result's `cut` is set if a crash interrupted the handler, and its `answers` are the handler's random choices.

use super::{Envelope, NodeEvent, Transition, TransitionCache};
use crate::checker::cluster::bounds::Channels;
use crate::checker::cluster::node_step::{self, Member, StepRequest};
use consensus_protocols::erased::handlers::{HandlerOptions, Input};
use consensus_protocols::protocol::NodeId;

impl TransitionCache {
    /// Returns the transitions for `event`. There are none if the event is impossible or has no effect.
    pub(super) fn compute_transitions(&mut self, member_id: u32, event: NodeEvent) -> Vec<Transition> {
        let mut member = self.members.get(member_id).clone();
        if !self.is_possible(&member, event) {
            return Vec::new();
        }

        let input = match event {
            NodeEvent::Restart => Input::Start,
            NodeEvent::Deliver(envelope) => {
                let Envelope { from, message, .. } = *self.envelope(envelope);
                Input::Message { from, message }
            }
            NodeEvent::Fire(timer) => {
                self.record_timeout(&mut member, timer);
                Input::Timer(timer)
            }
            NodeEvent::Ask(command) => Input::Request(self.checked.commands[usize::from(command)]),
            NodeEvent::Crash => {
                member.state = None;
                member.timers = Vec::new();
                if !self.restarts_at_once() {
                    let down = self.put_member(member);
                    return vec![Transition { crashes: true, ..Transition::without_effects(down) }];
                }
                Input::Start
            }
            // The node crashes, loses its disk and restarts.
            NodeEvent::Wipe => {
                member.timers.clear();
                member.disk = self.handlers.replacement_disk(member.disk);
                Input::Start
            }
        };

        let request = self.step_request(event, input);
        // If crashed nodes never restart and messages may be lost, interrupting a handler adds no new behaviour.
        let with_crashes = self.bounds.crashes_at(member.node)
            && self.can_crash()
            && !matches!(event, NodeEvent::Crash | NodeEvent::Wipe);
        let outcomes = node_step::outcomes(&mut *self.handlers, &member, request, with_crashes);
        self.handled_own_message |= outcomes.handled_own_message;
        outcomes.results.into_iter().filter_map(|result| self.intern_result(member_id, event, result)).collect()
    }

    fn is_possible(&self, member: &Member, event: NodeEvent) -> bool {
        let is_up = member.state.is_some();
        match event {
            NodeEvent::Restart => !is_up,
            NodeEvent::Fire(timer) => is_up && self.may_fire(member, timer),
            _ => is_up,
        }
    }

    fn step_request(&self, event: NodeEvent, input: Input) -> StepRequest {
        StepRequest {
            input,
            lost: event == NodeEvent::Wipe,
            cut: None,
            restart: self.restarts_at_once(),
            own_messages: self.reductions.own_messages,
            options: HandlerOptions {
                omit_learning: self.checked.chosen,
                canonicalize: self.reductions.normal,
                send_shortcuts: self.sends_shortcuts,
            },
            timer_order: self.reductions.timer_order,
            recorded: self.facts,
        }
    }

    /// Converts a step's result to a transition. Returns `None` if it changes nothing or exceeds the epoch bound.
    fn intern_result(&mut self, member_id: u32, event: NodeEvent, result: node_step::StepResult) -> Option<Transition> {
        let node_step::StepResult { mut member, sent, history_events, answers, cut } = result;
        if member.state.is_some_and(|state| self.handlers.summary(state).epoch > self.last_epoch) {
            self.bounded = true;
            return None;
        }

        let node = member.node;
        let unchanged_but_for_counts = self.equals_ignoring_counts(self.member(member_id), &member);
        self.disarm(&mut member);
        let envelopes = self.intern_sent(node, sent);
        let history_events =
            if history_events.is_empty() { 0 } else { self.history_events.put((node, history_events)) };
        let new_member_id = self.put_member(member);

        // A timeout or a crash that leaves the node as it was is idle: it only uses up part of a bound.
        let is_identical = new_member_id == member_id;
        let crashes = matches!(event, NodeEvent::Crash | NodeEvent::Wipe) || cut.is_some();
        let is_skippable_timeout = matches!(event, NodeEvent::Fire(_)) && self.reductions.idle_timeouts;
        let idle = unchanged_but_for_counts && (is_skippable_timeout || crashes || is_identical);

        let has_effects = !envelopes.is_empty() || history_events != 0;
        // Removing a message from its channel changes the cluster's state, even if the node ignores the message.
        let consumes_message = matches!(event, NodeEvent::Deliver(_)) && self.channels != Channels::Set;
        if !has_effects && !consumes_message && (is_identical || idle) {
            return None;
        }
        Some(Transition {
            member: new_member_id,
            envelopes: envelopes.into(),
            history_events,
            crashes,
            idle,
            answers: answers.into(),
            cut,
        })
    }

    /// Returns whether a step has changed nothing at a node except its timeout counts.
    fn equals_ignoring_counts(&self, before: &Member, after: &Member) -> bool {
        // Disarm using the old counts. With the new counts, a timer that has just fired for the last time would be
        // disarmed, and the node would appear to have changed.
        let mut with_old_counts = Member { fired: before.fired, ..after.clone() };
        self.disarm(&mut with_old_counts);
        with_old_counts == *before
    }

    /// Interns the messages that `from` has sent. With [`Channels::Set`], sorts them by fingerprint and drops repeats.
    fn intern_sent(&mut self, from: NodeId, sent: Vec<(NodeId, u32)>) -> Vec<u32> {
        let mut envelopes: Vec<u32> = Vec::with_capacity(sent.len());
        for (to, message) in sent {
            let envelope = self.put_envelope(Envelope { from, to, message });
            if self.channels != Channels::Set {
                envelopes.push(envelope);
                continue;
            }
            let print = self.envelope_fingerprint(envelope, 0);
            if let Err(index) = envelopes.binary_search_by_key(&print, |other| self.envelope_fingerprint(*other, 0)) {
                envelopes.insert(index, envelope);
            }
        }
        envelopes
    }
}
