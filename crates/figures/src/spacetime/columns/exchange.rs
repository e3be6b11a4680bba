//! Collects what a space–time diagram with one column per round of messages shows, before it is laid out.
//!
//! An [`Exchange`] has an *arrow* for each message, client request and client reply, and *notes*: annotations on a
//! node's horizontal line (its *lane*), such as a quorum count, a commit or a crash. Events are identified by number.
//!
//! It is selected from a [`Source`], which holds all messages and node actions in a range of events.

mod clients;
mod notes;

use super::closure::causal_closure;
use super::grouping::Grouping;
use super::source::Source;
use crate::drawing::Ink;
use crate::spacetime::barrier::{Barrier, Partition};
use crate::spacetime::content::{MarkKind, Message};
use crate::spacetime::words;
use consensus_protocols::protocol::{Command, NodeId, Problem};
use consensus_simulation::simulation::MessageStatus;
use consensus_views::protocols::payload;
use consensus_views::state::run;
use std::collections::BTreeSet;
use std::ops::Range;

/// The index of a horizontal line. A node's lane is its index, and the clients share one lane after the last node's.
pub(super) type Lane = usize;

/// What becomes of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum End {
    /// The message arrives in this event.
    Arrives(u32),
    Lost,
    /// A partition or a cut link drops the message or holds it back.
    Blocked,
    InFlight,
}

/// A message between nodes, a client's request, or a reply to a client.
#[derive(Clone, Debug)]
pub(super) struct Arrow {
    /// The message id, or `None` for an arrow from or to a client.
    pub id: Option<u32>,
    pub round: usize,
    pub name: &'static str,
    /// The key fields of the message as labels, such as "term 2".
    pub parts: Vec<String>,
    pub from: Lane,
    pub to: Lane,
    pub sent: u32,
    pub end: End,
    /// The partition or cut link that stops or delays the message.
    pub barrier: Option<Barrier>,
    /// The event of the fault that stopped the message in flight.
    pub stopped_by: Option<u32>,
    pub ink: Ink,
    pub is_reply: bool,
    /// Whether the arrow is de-emphasised, usually because its receiver already had a quorum or is down.
    pub is_faded: bool,
    /// Whether the message was sent because of a timeout.
    pub after_timeout: bool,
}

/// The kind of a note. Most notes of one event are drawn in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NoteKind {
    Quorum,
    /// The vote count of a round that did not reach a quorum.
    TooFew,
    /// The rule by which a node acts.
    Rule,
    /// An outcome, such as a won election, a commit or a decision.
    Result,
    Violation,
    /// A client's request, in a diagram without a lane for clients.
    Request,
    /// Messages that begin here are left out.
    Omitted,
    /// A fault of one node.
    Fault,
    Crash,
    Restart,
    /// A change of the network, drawn across all lanes.
    Network,
    /// A break across all lanes, where repetitions are omitted.
    Folded,
    /// A node waits, because the run cannot make progress.
    Stall,
}

impl NoteKind {
    /// Returns whether the note describes what the protocol does, as opposed to its inputs, faults or omissions.
    pub(super) fn is_protocol_outcome(self) -> bool {
        matches!(self, Self::Quorum | Self::TooFew | Self::Rule | Self::Result | Self::Violation)
    }
}

/// An annotation on a lane.
#[derive(Clone, Debug)]
pub(super) struct Note {
    pub event: u32,
    pub lane: Lane,
    pub kind: NoteKind,
    pub words: String,
}

/// The arrows and notes of an excerpt of a run.
#[derive(Debug, Default)]
pub(crate) struct Exchange {
    /// The events from the first cause to the last effect.
    pub events: Range<u32>,
    /// The ids of its messages.
    pub messages: BTreeSet<u32>,
    pub(super) arrows: Vec<Arrow>,
    pub(super) notes: Vec<Note>,
    /// The clients' lane, whose index equals the number of nodes.
    pub(super) clients: Lane,
    /// The partition of the network at the start of the excerpt, and after each change.
    pub partitions: Vec<Partition>,
    /// Whether the diagram shows who leads. It does not for a single decision, whose proposers are not leaders.
    pub(super) has_leaders: bool,
}

impl Exchange {
    /// Builds the exchange of `events` from the `chosen` message ids and their causes, filtered by `wanted`.
    pub(crate) fn of(
        source: &Source<'_>,
        chosen: &[u32],
        events: Range<u32>,
        wanted: impl Fn(&Message) -> bool,
    ) -> Exchange {
        let grouping = Grouping::of(source);
        let indices =
            causal_closure(source, &grouping, chosen).into_iter().filter(|index| wanted(&source.messages[*index]));
        Exchange::from_indices(source, &grouping, indices, events)
    }

    /// Builds the exchange of `events` from exactly the `wanted` messages, without adding their causes.
    pub(crate) fn exactly(source: &Source<'_>, events: Range<u32>, wanted: impl Fn(&Message) -> bool) -> Exchange {
        let indices = (0..source.messages.len()).filter(|index| wanted(&source.messages[*index]));
        let mut exchange = Exchange::from_indices(source, &Grouping::of(source), indices, events);
        // Do not fade every message, as would happen if all go to crashed nodes.
        if exchange.arrows.iter().all(|arrow| arrow.is_faded || arrow.id.is_none()) {
            exchange.fade_all_except(|_| true);
        }
        exchange
    }

    fn from_indices(
        source: &Source<'_>,
        grouping: &Grouping,
        indices: impl Iterator<Item = usize>,
        events: Range<u32>,
    ) -> Exchange {
        let kept: Vec<(&Message, usize)> =
            indices.map(|index| (&source.messages[index], grouping.round_of[index])).collect();
        let mut exchange = Exchange {
            events: events.clone(),
            messages: kept.iter().map(|(message, _)| message.id).collect(),
            arrows: kept.iter().map(|(message, round)| Arrow::of(source, message, *round)).collect(),
            notes: Vec::new(),
            partitions: Vec::new(),
            clients: source.world.scenario().nodes.into(),
            has_leaders: run::is_log(source.world),
        };

        let messages: Vec<&Message> = kept.into_iter().map(|(message, _)| message).collect();
        // The order matters: the notes so far determine which quorums, rules and client replies are drawn.
        exchange.add_results(source, &messages, &events);
        exchange.add_quorums(source, &messages);
        exchange.add_rules(source);
        if run::problem(source.world) == Problem::Broadcast {
            exchange.fade_last_replies();
        }
        exchange.add_clients(source, &messages, grouping.rounds.len());

        // Widen the range of events to cover every arrow and note.
        let arrivals = exchange.arrows.iter().filter_map(Arrow::end_event);
        let sends = messages.iter().flat_map(|message| [message.handler, message.record.sent]);
        for event in arrivals.chain(sends).chain(exchange.notes.iter().map(|note| note.event)) {
            exchange.events = exchange.events.start.min(event)..exchange.events.end.max(event + 1);
        }
        exchange.add_faults(source);

        // Keep the partition that is in force at the start, and all changes until the end.
        let first = source.partitions.iter().rposition(|partition| partition.since < exchange.events.start);
        let partitions = source.partitions[first.unwrap_or(0)..].iter();
        exchange.partitions = partitions.filter(|partition| partition.since < exchange.events.end).cloned().collect();
        exchange
    }

    /// Removes everything that reveals the outcome.
    pub(crate) fn conceal_outcome(&mut self) {
        self.has_leaders = false;
        self.notes.retain(|note| !note.kind.is_protocol_outcome() && note.kind != NoteKind::Stall);
        self.notes.iter_mut().filter(|note| note.kind == NoteKind::Folded).for_each(|note| note.words.clear());
        self.arrows.retain(|arrow| arrow.to != self.clients);
        self.arrows.iter_mut().for_each(|arrow| arrow.is_faded = false);
    }

    /// Fades exactly those messages for which `matters` returns `false`.
    pub(crate) fn fade_all_except(&mut self, matters: impl Fn(u32) -> bool) {
        self.arrows.iter_mut().for_each(|arrow| arrow.is_faded = arrow.id.is_some_and(|id| !matters(id)));
    }

    pub(crate) fn has_result(&self, event: u32) -> bool {
        self.notes.iter().any(|note| (note.event, note.kind) == (event, NoteKind::Result))
    }

    pub(crate) fn has_result_at(&self, node: NodeId) -> bool {
        self.notes.iter().any(|note| (note.lane, note.kind) == (node.index(), NoteKind::Result))
    }

    pub(crate) fn has_clients(&self) -> bool {
        self.arrows.iter().any(|arrow| arrow.id.is_none())
    }

    pub(crate) fn has_replies_to_clients(&self) -> bool {
        self.arrows.iter().any(|arrow| arrow.to == self.clients)
    }

    pub(crate) fn note(&mut self, event: u32, node: NodeId, kind: NoteKind, text: impl Into<String>) {
        self.notes.push(Note { event, lane: node.index(), kind, words: text.into() });
    }

    /// Fades the replies that reach a node after its last delivery, if all nodes have delivered.
    fn fade_last_replies(&mut self) {
        let lanes_with_notes: BTreeSet<usize> = self.notes.iter().map(|note| note.lane).collect();
        let node_count = self.clients;
        if lanes_with_notes.len() != node_count {
            return;
        }
        for arrow in self.arrows.iter_mut().filter(|arrow| arrow.is_reply) {
            let last = self.notes.iter().filter(|note| note.lane == arrow.to).map(|note| note.event).max();
            arrow.is_faded |= arrow.arrival() > last;
        }
    }
}

/// Returns whether any of `messages` carries `command`.
fn carries(messages: &[&Message], command: Command) -> bool {
    messages.iter().any(|message| message.traced.contents.commands.iter().any(|(_, carried)| *carried == command))
}

impl Arrow {
    fn of(source: &Source<'_>, message: &Message, round: usize) -> Arrow {
        let record = message.record;
        let trace = source.world.trace();
        let traced = &message.traced;
        let mut parts = payload::key_fields(source.world, message.kind, record.from, &traced.contents, &traced.fields);
        parts.extend(message.twin.map(|twin| consensus_stage::words::twin(twin as usize)));
        let is_copy = message.is_duplicate();
        if is_copy {
            parts.push(words::DUPLICATE.to_owned());
        } else if message.repeats && !message.kind.reply {
            parts.push(words::AGAIN.to_owned());
        }

        let end = match record.status {
            MessageStatus::Arrived => End::Arrives(record.ended),
            _ if message.is_blocked() => End::Blocked,
            MessageStatus::InFlight => End::InFlight,
            MessageStatus::Lost | MessageStatus::LostAtOnce => End::Lost,
        };
        let crashes = source.marks.iter().filter(|mark| (mark.kind, mark.node) == (MarkKind::Crash, record.to));
        let stopped_by = match end {
            End::Blocked => message.barrier.map(|barrier| barrier.since),
            End::Lost if message.is_receiver_down => {
                crashes.map(|mark| mark.event).rfind(|crash| *crash < record.ended)
            }
            _ => None,
        };

        // A set of values takes the colour of the first, which would be decided. A batch of log entries has no such
        // representative, so it gets a neutral colour.
        let is_batch =
            run::is_log(source.world) && message.traced.contents.commands.len() > 1 && message.ink() != Ink::Alarm;
        Arrow {
            id: Some(message.id),
            round,
            name: message.kind.name,
            parts,
            from: record.from.index(),
            to: record.to.index(),
            // A duplicate's arrow starts where the original was sent.
            sent: trace.messages[message.traced.original as usize].sent,
            end,
            barrier: message.barrier,
            stopped_by: stopped_by.filter(|fault| *fault > record.sent),
            ink: if is_batch { Ink::Text } else { message.ink() },
            is_reply: message.kind.reply,
            is_faded: end == End::Lost && message.is_receiver_down,
            after_timeout: source
                .marks
                .iter()
                .any(|mark| mark.kind == MarkKind::Timeout && mark.event == message.handler),
        }
    }

    /// Returns the event in which the message arrives or is stopped in flight, if any.
    pub(crate) fn end_event(&self) -> Option<u32> {
        self.arrival().or(self.stopped_by)
    }

    pub(super) fn arrival(&self) -> Option<u32> {
        if let End::Arrives(event) = self.end { Some(event) } else { None }
    }
}
