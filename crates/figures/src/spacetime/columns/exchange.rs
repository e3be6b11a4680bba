//! Collects what a space–time diagram with one column per round of messages shows, before it is laid out.
//!
//! An [`Exchange`] has an *arrow* for each message, client request and client reply, and *notes*: annotations on a
//! node's horizontal line (its *lane*), such as a quorum count, a commit or a crash. Events are identified by number.

use super::closure::causal_closure;
use super::grouping::Grouping;
use super::source::Source;
use crate::drawing::Ink;
use crate::spacetime::barrier::{Barrier, Partition};
use crate::spacetime::content::{MarkKind, Message};
use crate::spacetime::transcript::{NodeAction, NodeActionKind};
use crate::spacetime::words;
use consensus_engine::protocol::{Command, NodeId, NodeSet, Problem, Purpose};
use consensus_engine::simulation::MessageStatus;
use consensus_stage::protocols::payload;
use consensus_stage::state::{origin, run};
use consensus_stage::{colour, stage};
use std::collections::BTreeSet;
use std::ops::Range;

/// The index of a horizontal line. A node's lane is its index, and the clients share one lane after the last node's.
pub type Lane = usize;

/// What becomes of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum End {
    /// The message arrives in this event.
    Arrives(u32),
    Lost,
    /// A partition or a cut link drops the message or holds it back.
    Blocked,
    InFlight,
}

/// A message between nodes, a client's request, or a reply to a client.
#[derive(Clone, Debug)]
pub struct Arrow {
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

/// The kind of a note. The order matters: the kinds up to `Violation` describe what the protocol achieves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NoteKind {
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

/// An annotation on a lane.
#[derive(Clone, Debug)]
pub struct Note {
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
    pub(super) clients: Lane,
    /// The partition of the network at the start of the excerpt, and after each change.
    pub partitions: Vec<Partition>,
    /// Whether the diagram shows who leads. It does not for a single decision, whose proposers are not leaders.
    pub(super) has_leaders: bool,
}

impl Exchange {
    /// Builds the exchange of `events` from the `chosen` message ids and their causes, filtered by `wanted`.
    pub fn of(source: &Source<'_>, chosen: &[u32], events: Range<u32>, wanted: impl Fn(&Message) -> bool) -> Exchange {
        let grouping = Grouping::of(source);
        let indices =
            causal_closure(source, &grouping, chosen).into_iter().filter(|index| wanted(&source.messages[*index]));
        Exchange::from_indices(source, &grouping, indices, events)
    }

    /// Builds the exchange of `events` from exactly the `wanted` messages, without adding their causes.
    pub fn exactly(source: &Source<'_>, events: Range<u32>, wanted: impl Fn(&Message) -> bool) -> Exchange {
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
        let first = source.partitions.iter().rposition(|partition| partition.since < exchange.events.start);
        let partitions = source.partitions[first.unwrap_or(0)..].iter();
        exchange.partitions = partitions.filter(|partition| partition.since < exchange.events.end).cloned().collect();
        exchange
    }

    /// Removes everything that reveals the outcome.
    pub fn conceal_outcome(&mut self) {
        self.has_leaders = false;
        self.notes.retain(|note| note.kind > NoteKind::Violation && note.kind != NoteKind::Stall);
        self.notes.iter_mut().filter(|note| note.kind == NoteKind::Folded).for_each(|note| note.words.clear());
        self.arrows.retain(|arrow| arrow.to != self.clients);
        self.arrows.iter_mut().for_each(|arrow| arrow.is_faded = false);
    }

    /// Fades exactly those messages for which `matters` returns `false`.
    pub fn fade_all_except(&mut self, matters: impl Fn(u32) -> bool) {
        self.arrows.iter_mut().for_each(|arrow| arrow.is_faded = arrow.id.is_some_and(|id| !matters(id)));
    }

    pub fn has_result(&self, event: u32) -> bool {
        self.notes.iter().any(|note| (note.event, note.kind) == (event, NoteKind::Result))
    }

    pub fn has_result_at(&self, node: NodeId) -> bool {
        self.notes.iter().any(|note| (note.lane, note.kind) == (node.index(), NoteKind::Result))
    }

    pub fn has_clients(&self) -> bool {
        self.arrows.iter().any(|arrow| arrow.id.is_none())
    }

    pub fn has_replies_to_clients(&self) -> bool {
        self.arrows.iter().any(|arrow| arrow.to == self.clients)
    }

    pub fn note(&mut self, event: u32, node: NodeId, kind: NoteKind, words: impl Into<String>) {
        self.notes.push(Note { event, lane: node.index(), kind, words: words.into() });
    }

    /// Adds a note for each result whose cause is drawn. A result that no message caused must lie within `events`.
    fn add_results(&mut self, source: &Source<'_>, messages: &[&Message], events: &Range<u32>) {
        let world = source.world;
        let drawn = self.messages.clone();
        let has_cause = |event| source.trigger(event).map_or(events.contains(&event), |id| drawn.contains(&id));
        for mark in source.marks.iter().filter(|mark| mark.kind.is_result() && has_cause(mark.event)) {
            let words = match mark.kind {
                MarkKind::Elected if !self.has_leaders => continue,
                MarkKind::Elected => world.scenario().protocol.leader_word().to_owned(),
                _ => mark.text.as_str().to_owned(),
            };
            self.note(mark.event, mark.node, NoteKind::Result, words);
        }
        for action in source.actions.iter().filter(|action| has_cause(action.event)) {
            let NodeActionKind::Delivery { commands, is_new } = &action.kind else { continue };
            let trigger = source.trigger(action.event).and_then(|id| source.index_of(id));
            let is_notified = trigger.is_some_and(|index| source.messages[index].purpose == Purpose::Confirm);
            let violates =
                source.marks.iter().any(|mark| (mark.event, mark.kind) == (action.event, MarkKind::Violation));
            let is_notable =
                *is_new || is_notified || violates || origin::commits_all_to_all(world.scenario().protocol);
            let is_carried = || {
                let earlier = &messages[..messages.partition_point(|message| message.record.sent < action.event)];
                // The sender of a broadcast may deliver it before it sends it.
                let sends = || messages.iter().any(|message| message.handler == world.trace().trigger(action.event));
                commands.iter().any(|command| carries(earlier, *command)) || !run::is_log(world) && sends()
            };
            if is_notable && (trigger.is_some() || run::problem(world) == Problem::Consensus || is_carried()) {
                let verb = payload::delivers(run::problem(world)).0;
                let words = format!("{verb} {}", payload::commands(world, commands));
                self.note(action.event, action.node, NoteKind::Result, words);
            }
        }
    }

    /// Adds a note for each quorum on which a node acts, and for the final count of each round that misses its quorum,
    /// provided that all counted messages are drawn. Fades the messages that arrive after their round's quorum.
    fn add_quorums(&mut self, source: &Source<'_>, messages: &[&Message]) {
        let trace = source.world.trace();
        let results = self.notes.iter().map(|note| trace.trigger(note.event));
        let requests = source.messages.iter().filter(|message| !message.kind.reply && !message.heartbeat);
        let acting_events: BTreeSet<u32> = results.chain(requests.map(|message| message.handler)).collect();
        for &NodeAction { event, node, ref kind } in &source.actions {
            let (NodeActionKind::Quorum(voters) | NodeActionKind::Tally(voters, _)) = *kind else { continue };
            let received = messages.iter().filter(|message| message.record.to == node && message.has_arrived(event));
            let heard: NodeSet = received.map(|message| message.record.from).chain([node]).collect();
            let round = self.arrows.iter().find(|arrow| arrow.arrival() == Some(event)).map(|arrow| arrow.round);
            let is_drawn =
                round.is_some() || messages.iter().any(|message| message.handler == event) || self.has_result(event);
            if !is_drawn || !voters.difference(heard).is_empty() {
                continue;
            }
            let count = words::count_of_total(voters.len(), source.world.members().len().max(voters.len()));
            let is_later = |arrow: &&mut Arrow| {
                Some(arrow.round) == round && arrow.to == node.index() && arrow.arrival() > Some(event)
            };
            let mut later = self.arrows.iter_mut().filter(is_later);
            match kind {
                NodeActionKind::Quorum(_) if acting_events.contains(&event) => {
                    later.for_each(|arrow| arrow.is_faded |= arrow.ink != Ink::Alarm);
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
    fn add_rules(&mut self, source: &Source<'_>) {
        for action in &source.actions {
            let NodeActionKind::Rule(words) = &action.kind else { continue };
            let has_led_to = |note: &Note| source.world.trace().trigger(note.event) == action.event;
            if source.trigger(action.event).is_some_and(|id| self.messages.contains(&id))
                || self.notes.iter().any(has_led_to)
            {
                self.note(action.event, action.node, NoteKind::Rule, words.as_str());
            }
        }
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

    /// Adds the client requests that lead to `messages`, and the replies. Their rounds are numbered from `first_round`.
    fn add_clients(&mut self, source: &Source<'_>, messages: &[&Message], first_round: usize) {
        let world = source.world;
        let mut requested = Vec::new();
        let mut round = first_round;
        let handlers: BTreeSet<u32> = messages.iter().map(|message| message.handler).collect();
        let results: BTreeSet<u32> = self.notes.iter().map(|note| note.event).collect();
        // With Byzantine nodes, a client cannot trust a single reply, so every node replies when it executes a command.
        let all_reply = world.scenario().protocol.tolerates_liars();
        let commands = |action: &NodeAction| match &action.kind {
            NodeActionKind::Request(command) => vec![*command],
            NodeActionKind::Reply(command) if !all_reply => vec![*command],
            NodeActionKind::Delivery { commands, .. } if all_reply => commands.clone(),
            _ => Vec::new(),
        };
        let client_actions =
            source.actions.iter().flat_map(|action| commands(action).into_iter().map(move |command| (action, command)));
        for (action, command) in client_actions {
            let event = action.event;
            let node = action.node.index();
            let name = payload::commands(world, &[command]);
            let is_received = world.trace().events[event as usize].runs_handler();
            let is_request = matches!(action.kind, NodeActionKind::Request(_));
            if is_request && !handlers.contains(&event) && !is_sent_later(source, messages, action, command) {
                continue;
            }
            let (from, to, end) = match run::problem(world) {
                Problem::Consensus if is_request && handlers.contains(&event) => {
                    self.note(event, action.node, NoteKind::Request, words::wants(&name));
                    continue;
                }
                // Without its request, the sender's own delivery would have no cause.
                Problem::Broadcast
                    if is_request && results.iter().any(|result| world.trace().trigger(*result) == event) =>
                {
                    self.note(event, action.node, NoteKind::Request, words::broadcasts(&name));
                    continue;
                }
                Problem::Replication if is_request => {
                    requested.push(command);
                    (self.clients, node, if is_received { End::Arrives(event) } else { End::Lost })
                }
                Problem::Replication if requested.contains(&command) && results.contains(&event) => {
                    (node, self.clients, End::Arrives(event))
                }
                _ => continue,
            };
            // Consecutive requests share a round unless a message arrives between them. Consecutive replies always
            // share one.
            let starts_new_round = |last: &Arrow| {
                let mut ends = messages.iter().map(|message| message.record.ended);
                last.is_reply == is_request || is_request && ends.any(|end| (last.sent..event).contains(&end))
            };
            round += usize::from(self.arrows.last().is_some_and(starts_new_round));
            self.arrows.push(Arrow {
                id: None,
                round,
                name: if is_request { words::REQUEST } else { words::REPLY },
                parts: vec![name],
                from,
                to,
                sent: event,
                end,
                barrier: None,
                stopped_by: None,
                ink: colour::colour(command, world.values()).map_or(Ink::Text, Ink::Command),
                is_reply: !is_request,
                is_faded: false,
                after_timeout: false,
            });
        }
    }

    fn add_faults(&mut self, source: &Source<'_>) {
        let events = self.events.clone();
        let is_undecided = run::problem(source.world) == Problem::Consensus && source.world.frontier() == 0;
        for mark in source.marks.iter().filter(|mark| events.contains(&mark.event)) {
            let name = || words::fault(&source.world.trace().events[mark.event as usize]);
            let (kind, words) = match mark.kind {
                MarkKind::Violation => (NoteKind::Violation, words::VIOLATION.to_owned()),
                MarkKind::Crash => (NoteKind::Crash, String::new()),
                MarkKind::Restart => (NoteKind::Restart, String::new()),
                MarkKind::NodeFault => (NoteKind::Fault, name()),
                MarkKind::Network => (NoteKind::Network, name()),
                MarkKind::Folded if is_undecided => (NoteKind::Folded, words::NO_DECISION.to_owned()),
                MarkKind::Folded => (NoteKind::Folded, String::new()),
                _ => continue,
            };
            self.note(mark.event, mark.node, kind, words);
        }
    }
}

/// Returns whether a client's request is worth drawing because one of `messages` carries its command later. Either the
/// node never received the request, or it kept the command and was the first to send it, with no retry by the client in
/// between.
fn is_sent_later(source: &Source<'_>, messages: &[&Message], request: &NodeAction, command: Command) -> bool {
    let Some(carrier) = messages.iter().find(|message| carries(&[**message], command)) else { return false };
    if carrier.handler <= request.event {
        return false;
    }
    let is_retry = |action: &NodeAction| {
        matches!(action.kind, NodeActionKind::Request(requested) if requested == command)
            && (request.event + 1..=carrier.handler).contains(&action.event)
    };
    let is_received = source.world.trace().events[request.event as usize].runs_handler();
    !is_received || (carrier.record.from == request.node && !source.actions.iter().any(is_retry))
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
        parts.extend(message.twin.map(|twin| stage::words::face(twin as usize)));
        let is_copy = message.traced.original != message.id;
        if message.repeats && !message.kind.reply && !is_copy {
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
    pub fn end_event(&self) -> Option<u32> {
        self.arrival().or(self.stopped_by)
    }

    pub fn arrival(&self) -> Option<u32> {
        if let End::Arrives(event) = self.end { Some(event) } else { None }
    }
}
