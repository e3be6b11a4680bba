//! Adds the *notes* of a space–time diagram: annotations on a node's line, such as a commit, a quorum count or a crash.
//!
//! The diagram draws only some of the run's messages, and shows no result without its cause. An event's *trigger* is
//! what the node reacts to, which lies earlier if the node has waited for its disk.
//!
//! `source.trigger(event)` returns the id of the triggering message, whereas `trace.trigger(event)` returns the
//! triggering event. A message's `handler` is the event in which its node decided to send it.

use super::{Arrow, Exchange, Note, NoteKind, carries};
use crate::drawing::Ink;
use crate::spacetime::columns::source::Source;
use crate::spacetime::content::{MarkKind, Message};
use crate::spacetime::transcript::{NodeAction, NodeActionKind};
use crate::spacetime::words;
use consensus_protocols::protocol::{Command, NodeSet, Problem, Purpose};
use consensus_views::protocols::payload;
use consensus_views::state::{origin, run};
use std::collections::BTreeSet;
use std::ops::Range;

impl Exchange {
    /// Adds a note for each result whose cause is drawn. A result that no message caused must lie within `events`.
    pub(super) fn add_results(&mut self, source: &Source<'_>, messages: &[&Message], events: &Range<u32>) {
        let world = source.world;
        let drawn = self.messages.clone();
        let is_cause_drawn = |event| source.trigger(event).map_or(events.contains(&event), |id| drawn.contains(&id));
        for mark in source.marks.iter().filter(|mark| mark.kind.is_result() && is_cause_drawn(mark.event)) {
            let text = match mark.kind {
                MarkKind::Elected if !self.has_leaders => continue,
                MarkKind::Elected => world.scenario().protocol.leader_word().to_owned(),
                _ => mark.text.as_str().to_owned(),
            };
            self.note(mark.event, mark.node, NoteKind::Result, text);
        }
        for action in source.actions.iter().filter(|action| is_cause_drawn(action.event)) {
            let NodeActionKind::Delivery { commands, is_new } = &action.kind else { continue };
            let is_notable = *is_new || is_repeated_delivery_notable(source, action.event);
            if is_notable && is_delivery_explained(source, messages, action.event, commands) {
                let (verb, _) = payload::delivers(run::problem(world));
                let text = format!("{verb} {}", payload::commands(world, commands));
                self.note(action.event, action.node, NoteKind::Result, text);
            }
        }
    }

    /// Adds a note for each quorum on which a node acts, and for the final count of each round that misses its quorum,
    /// provided that all counted messages are drawn. Fades the messages that arrive after their round's quorum.
    ///
    /// For example, a candidate among five nodes gets "3 of 5" at the second vote that it receives, and later votes are
    /// faded. A `Tally` is a count below the quorum, and is shown only if no further message of its round arrives.
    pub(super) fn add_quorums(&mut self, source: &Source<'_>, messages: &[&Message]) {
        let trace = source.world.trace();
        // A node acts on a quorum if the same event leads to a result or to a new request.
        let results = self.notes.iter().map(|note| trace.trigger(note.event));
        let requests = source.messages.iter().filter(|message| !message.kind.reply && !message.heartbeat);
        let acting_events: BTreeSet<u32> = results.chain(requests.map(|message| message.handler)).collect();

        for &NodeAction { event, node, ref kind } in &source.actions {
            let (NodeActionKind::Quorum(voters) | NodeActionKind::Tally(voters, _)) = *kind else { continue };
            let received = messages.iter().filter(|message| message.record.to == node && message.has_arrived(event));
            let drawn_voters: NodeSet = received.map(|message| message.record.from).chain([node]).collect();
            let round = self.arrows.iter().find(|arrow| arrow.arrival() == Some(event)).map(|arrow| arrow.round);
            let is_drawn =
                round.is_some() || messages.iter().any(|message| message.handler == event) || self.has_result(event);
            if !is_drawn || !voters.difference(drawn_voters).is_empty() {
                continue;
            }

            let count = words::count_of_total(voters.len(), source.world.members().len().max(voters.len()));
            let is_later = |arrow: &&mut Arrow| {
                Some(arrow.round) == round && arrow.to == node.index() && arrow.arrival() > Some(event)
            };
            let mut later = self.arrows.iter_mut().filter(is_later);
            match kind {
                NodeActionKind::Quorum(_) if acting_events.contains(&event) => {
                    // Late rejections stay prominent.
                    for arrow in later.filter(|arrow| arrow.ink != Ink::Alarm) {
                        arrow.is_faded = true;
                    }
                    self.note(event, node, NoteKind::Quorum, count);
                }
                NodeActionKind::Tally(_, need) if later.next().is_none() => {
                    self.note(event, node, NoteKind::TooFew, words::too_few(&count, *need));
                }
                _ => {}
            }
        }
    }

    /// Adds a note for each protocol rule that a node applies when a drawn message arrives or that leads to a note.
    pub(super) fn add_rules(&mut self, source: &Source<'_>) {
        for action in &source.actions {
            let NodeActionKind::Rule(text) = &action.kind else { continue };
            let has_led_to = |note: &Note| source.world.trace().trigger(note.event) == action.event;
            if source.trigger(action.event).is_some_and(|id| self.messages.contains(&id))
                || self.notes.iter().any(has_led_to)
            {
                self.note(action.event, action.node, NoteKind::Rule, text.as_str());
            }
        }
    }

    pub(super) fn add_faults(&mut self, source: &Source<'_>) {
        let events = self.events.clone();
        let is_undecided = run::problem(source.world) == Problem::Consensus && source.world.max_delivered_index() == 0;
        for mark in source.marks.iter().filter(|mark| events.contains(&mark.event)) {
            let name = || words::fault(&source.world.trace().events[mark.event as usize]);
            let (kind, text) = match mark.kind {
                MarkKind::Violation => (NoteKind::Violation, words::VIOLATION.to_owned()),
                MarkKind::Crash => (NoteKind::Crash, String::new()),
                MarkKind::Restart => (NoteKind::Restart, String::new()),
                MarkKind::NodeFault => (NoteKind::Fault, name()),
                MarkKind::Network => (NoteKind::Network, name()),
                MarkKind::Folded if is_undecided => (NoteKind::Folded, words::NO_DECISION.to_owned()),
                MarkKind::Folded => (NoteKind::Folded, String::new()),
                _ => continue,
            };
            self.note(mark.event, mark.node, kind, text);
        }
    }
}

fn triggering_message<'a>(source: &'a Source<'_>, event: u32) -> Option<&'a Message> {
    source.message(source.trigger(event)?)
}

/// Returns whether a delivery deserves a note even though the entry has been delivered before.
fn is_repeated_delivery_notable(source: &Source<'_>, event: u32) -> bool {
    let follows_commit_notice =
        triggering_message(source, event).is_some_and(|message| message.purpose == Purpose::Confirm);
    let violates_safety = source.marks.iter().any(|mark| mark.event == event && mark.kind == MarkKind::Violation);
    follows_commit_notice || violates_safety || origin::commits_all_to_all(source.world.scenario().protocol)
}

/// Returns whether the drawn `messages` show where the `commands` that are delivered in `event` come from.
fn is_delivery_explained(source: &Source<'_>, messages: &[&Message], event: u32, commands: &[Command]) -> bool {
    let world = source.world;
    if triggering_message(source, event).is_some() || run::problem(world) == Problem::Consensus {
        return true;
    }
    let earlier = &messages[..messages.partition_point(|message| message.record.sent < event)];
    if commands.iter().any(|command| carries(earlier, *command)) {
        return true;
    }
    // The sender of a broadcast may deliver it before it sends it.
    !run::is_log(world) && messages.iter().any(|message| message.handler == world.trace().trigger(event))
}
