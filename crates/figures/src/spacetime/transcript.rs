//! Replays a run with detailed tracing, and records what a space–time diagram needs: messages, marks (notable events
//! such as timeouts), the nodes' other actions, and partitions. Reading is incremental, so that a transcript can be
//! reused between animation frames.

use super::barrier::{Barrier, Partition};
use super::content::{Mark, MarkKind, Message, Weight};
use super::words;
use consensus_engine::session::Session;
use consensus_narration::beats::twins::Twin;
use consensus_narration::beats::{self, Support};
use consensus_protocols::protocol::pseudocode::Operand;
use consensus_protocols::protocol::{Command, MessageKind, NodeId, NodeSet, Problem, Purpose, Wait};
use consensus_simulation::report::describe;
use consensus_simulation::simulation::{Delivery, EventKind, MessageStatus, MilestoneKind, Trace, World};
use consensus_simulation::trace::{TraceEvent, TraceMessage, Tracer};
use consensus_views::colour::{self, Label};
use consensus_views::protocols::narration::{MessageRole, Narration};
use consensus_views::protocols::{self, payload};
use consensus_views::state::deliveries::is_first;
use consensus_views::state::origin::is_broken_variant;
use consensus_views::state::run;
use consensus_views::state::safety::rests_on_bounds;
use indexmap::{IndexMap, IndexSet};
use std::ops::Range;
use std::rc::Rc;

/// What a node does besides sending and receiving messages.
#[derive(Clone, Debug)]
pub(crate) struct NodeAction {
    pub event: u32,
    pub node: NodeId,
    pub kind: NodeActionKind,
}

#[derive(Clone, Debug)]
pub(crate) enum NodeActionKind {
    /// A client sends the node a command.
    Request(Command),
    /// The node replies to the client of a command.
    Reply(Command),
    /// The node has heard from these nodes, which are a quorum.
    Quorum(NodeSet),
    /// The nodes that the node has heard from, itself included, and the number that it needs.
    Tally(NodeSet, usize),
    /// The node applies a rule, which has this label.
    Rule(String),
    /// The node delivers commands. In a log, `is_new` holds only for the first delivery of an entry.
    Delivery { commands: Vec<Command>, is_new: bool },
}

/// Identifies a request, to detect retransmissions.
#[derive(PartialEq, Eq, Hash)]
struct RequestKey {
    from: NodeId,
    to: NodeId,
    kind: u8,
    payload: Rc<str>,
    last_command: Option<Command>,
    round: u64,
}

/// The record of a run from the event `first` up to the last event that has been replayed.
pub(crate) struct Transcript {
    first: u32,
    tracer: Tracer,
    /// Describes the protocol's messages and rules. It has `coin_rounds` only for a randomised protocol like Ben-Or's.
    narration: &'static Narration,
    /// The messages by id. Each record is a snapshot from the moment at which it was read.
    messages: IndexMap<u32, Message>,
    /// Deliveries, timeouts, and the values that nodes take into a new round.
    marks: Vec<Mark>,
    actions: Vec<NodeAction>,
    /// The requests since the last election was won.
    requests: IndexSet<RequestKey>,
    /// The sides of the network at the beginning, and after each change.
    partitions: Vec<Partition>,
}

impl Transcript {
    /// Creates a transcript that starts just before the event `first`, with the messages that are in flight then.
    pub(crate) fn new(session: &Session, first: u32) -> Transcript {
        let tracer = Tracer::new(session.at(first));
        let in_flight: Vec<_> = tracer.in_flight().cloned().collect();
        let narration = &protocols::view(session.scenario().protocol).narration;
        let partitions = vec![Partition::of(tracer.world())];
        let mut transcript = Transcript {
            first,
            tracer,
            narration,
            messages: IndexMap::new(),
            marks: Vec::new(),
            actions: Vec::new(),
            requests: IndexSet::new(),
            partitions,
        };
        in_flight.iter().for_each(|message| transcript.read_message(message));
        transcript
    }

    /// Returns the events that have been read.
    pub(crate) fn events(&self) -> Range<u32> {
        self.first..self.world().events()
    }

    /// Returns the world after these events.
    pub(crate) fn world(&self) -> &World {
        self.tracer.world()
    }

    /// Continues the replay up to the event `end`, exclusive.
    pub(crate) fn read(&mut self, end: u32) {
        while self.world().events() < end
            && let Some(event) = self.tracer.next()
        {
            self.read_coins(&event);
            if event.milestones.iter().any(|milestone| matches!(milestone, MilestoneKind::Elected { .. })) {
                self.requests.clear();
            }
            for message in &event.sent {
                self.read_timeout(&event, message);
                self.read_message(message);
            }
            // A receiver that has no state after the event is down.
            if event.event.kind == EventKind::Lose
                && event.after.is_none()
                && let Some(lost) = self.messages.get_mut(&event.event.data)
            {
                lost.is_receiver_down = true;
            }
            self.read_barriers(&event);
            self.read_actions(&event);
        }
    }

    /// Returns the messages that are in flight at some time during `events`, with their final status from `trace`.
    pub(crate) fn messages<'a>(&'a self, trace: &'a Trace, events: Range<u32>) -> impl Iterator<Item = Message> + 'a {
        let sent = self.messages.values().take_while(move |message| message.record.sent < events.end);
        sent.filter_map(move |message| {
            let record = *trace.messages.get(message.id as usize)?;
            (record.ended >= events.start).then(|| Message { record, ..message.clone() })
        })
    }

    /// Returns the marks of `events`.
    pub(crate) fn marks(&self, events: Range<u32>) -> impl Iterator<Item = Mark> {
        self.marks.iter().filter(move |mark| events.contains(&mark.event)).cloned()
    }

    /// Returns the actions of the nodes in `events`.
    pub(crate) fn actions(&self, events: Range<u32>) -> impl Iterator<Item = NodeAction> {
        self.actions.iter().filter(move |action| events.contains(&action.event)).cloned()
    }

    /// Returns the successive partitions of the network before the event `end`.
    pub(crate) fn partitions(&self, end: u32) -> impl Iterator<Item = Partition> {
        self.partitions.iter().filter(move |partition| partition.since < end).cloned()
    }

    /// Updates the barriers (partitions and cut links) of messages when the network changes or a message is lost.
    fn read_barriers(&mut self, event: &TraceEvent) {
        let world = self.tracer.world();
        match event.event.kind {
            EventKind::Lose | EventKind::Drop => {
                if let Some(lost) = self.messages.get_mut(&event.event.data) {
                    lost.barrier = lost.barrier.or(Barrier::of(world, lost.record));
                }
            }
            EventKind::Partition | EventKind::Heal | EventKind::Cut | EventKind::Join => {
                self.partitions.push(Partition::of(world));
                for (_, flight) in world.in_flight() {
                    let Some(message) = self.messages.get_mut(&flight.id) else { continue };
                    let active = message.barrier.filter(|barrier| barrier.until.is_none());
                    message.barrier = match (active, Barrier::of(world, message.record)) {
                        (Some(old), None) => Some(old.removed_in(event.number)),
                        (None, Some(new)) => Some(new),
                        _ => message.barrier,
                    };
                }
            }
            _ => {}
        }
    }

    /// Records a sent message, unless a node has sent it to itself.
    fn read_message(&mut self, sent: &Rc<TraceMessage>) {
        let world = self.tracer.world();
        let record = sent.record;
        let purpose = sent.contents.purpose;
        let Some(kind) = world.scenario().protocol.message_kinds().get(usize::from(record.kind)) else { return };
        if record.from == record.to {
            return;
        }
        let cause = sent.cause.and_then(|(id, _)| self.messages.get(&id));
        let heartbeat = is_heartbeat(kind, purpose, cause);
        let mut parts = payload::of(world, kind, sent);
        if sent.original != sent.id {
            parts.push(super::words::DUPLICATE.to_owned());
        }
        let payload: Rc<str> = parts.join(", ").into();

        // Only requests are checked for retransmission. Other messages, such as commit notices, can differ even though
        // their labels are equal.
        let is_request = matches!(purpose, Purpose::AskToLead | Purpose::Support | Purpose::Store) && !kind.reply;
        let answers_repetition = kind.reply && cause.is_some_and(|request| request.repeats);

        let mut message = Message {
            id: sent.id,
            record,
            handler: sent.handler,
            kind,
            purpose,
            colour: sent.contents.commands.iter().find_map(|(_, command)| colour::colour(*command, world.values())),
            payload,
            answers: if kind.reply { sent.cause } else { None },
            continues: self.continued_broadcast(sent),
            heartbeat,
            // `read_coins` clears this flag when the receiver counts the message.
            uncounted: self.narration.coin_rounds.is_some(),
            repeats: answers_repetition,
            twin: Twin::of(sent),
            traced: sent.clone(),
            part: beats::part(world.scenario().protocol, record.kind, purpose),
            senders_epoch: world.cluster().summary(record.from).map_or(0, |summary| summary.epoch),
            is_receiver_down: record.status == MessageStatus::LostAtOnce
                && world.cluster().summary(record.to).is_none(),
            barrier: Barrier::of(world, record),
            weight: Weight::Plain,
        };
        if is_request && !heartbeat {
            let last_command = sent.contents.commands.last().map(|(_, command)| *command);
            let key = RequestKey {
                from: record.from,
                to: record.to,
                kind: record.kind,
                payload: message.payload.clone(),
                last_command,
                round: message.round(),
            };
            message.repeats = !self.requests.insert(key);
        }
        self.messages.insert(sent.id, message);
    }

    /// Returns the id of the first message of the broadcast that `sent` belongs to, if it left in an earlier event.
    /// One handler's broadcast may leave in several events, but gets only one label.
    fn continued_broadcast(&self, sent: &TraceMessage) -> Option<u32> {
        let is_copy = sent.original != sent.id;
        if is_copy {
            return None;
        }
        let record = sent.record;
        let from_sender = self.messages.values().rev().filter(|earlier| earlier.record.from == record.from);
        let broadcast =
            from_sender.take_while(|earlier| earlier.handler == sent.handler && earlier.record.kind == record.kind);
        let first = broadcast.last()?;
        (first.record.sent < record.sent).then_some(first.id)
    }

    /// Adds a mark if `sent` is a request for votes that a timeout caused.
    fn read_timeout(&mut self, event: &TraceEvent, sent: &TraceMessage) {
        let node = sent.record.from;
        let world = self.tracer.world();
        let handler = self.tracer.handler(node, sent.handler).map_or(event, Rc::as_ref);
        let is_unmarked = self.marks.last().is_none_or(|last| last.event != handler.number);
        if is_unmarked && handler.times_out() && sent.contents.purpose == Purpose::AskToLead && sent.record.to != node {
            self.marks.push(Mark::new(handler.number, node, MarkKind::Timeout, describe(world, &handler.event)));
        }
    }

    /// Records which messages a node counts in a randomised protocol such as Ben-Or's, and whether it tosses a coin or
    /// adopts a value.
    fn read_coins(&mut self, event: &TraceEvent) {
        let Some(rounds) = &self.narration.coin_rounds else { return };
        let node = event.event.node;
        for applied in &event.rules {
            if rounds.counts.contains(&applied.rule)
                && let Some(message) = event.received().and_then(|received| self.messages.get_mut(&received.id))
            {
                message.uncounted = false;
            }
            let sources =
                [(rounds.tosses, MarkKind::Toss, words::TOSSES), (rounds.adoptions, MarkKind::Adoption, words::ADOPTS)];
            if let Some((_, kind, verb)) = sources.into_iter().find(|(rules, ..)| rules.contains(&applied.rule))
                && let Some(Operand::Value(value)) = applied.operands.first()
            {
                let value = Label::value(*value, self.world().values()).text;
                self.marks.push(Mark::new(event.number, node, kind, format!("{verb} {value}")));
            }
        }
    }

    /// Records the client requests, quorums, applied rules, deliveries and client replies of an event.
    fn read_actions(&mut self, event: &TraceEvent) {
        let node = event.event.node;
        let world = self.tracer.world();
        let problem = run::problem(world);
        let mut kinds = Vec::from_iter(event.request.map(NodeActionKind::Request));

        // A node has passed a quorum if it now waits for something else. In a round-based protocol, two consecutive
        // waits can look equal, so they are not compared.
        let has_moved_on = self.narration.has(MessageRole::Round)
            || event.before.as_ref().map(|node| &node.waits) != event.after.as_ref().map(|node| &node.waits);
        // A Byzantine node or a deliberately broken protocol may act without a real quorum, so its counts are not
        // shown.
        let is_trusted = !is_broken_variant(world.scenario()) && !world.byzantine_nodes().contains(node);
        if is_trusted
            && has_moved_on
            && let Some(support) = Support::completed(event)
        {
            kinds.push(NodeActionKind::Quorum(support.from));
        }
        if is_trusted
            && let Some((have, need)) = tally(event)
            && !rests_on_bounds(world.scenario().protocol)
        {
            kinds.push(NodeActionKind::Tally(have, need));
        }
        kinds.extend(beats::reasons::note(world, event).map(NodeActionKind::Rule));

        let is_new = |delivery: &&Delivery| problem != Problem::Replication || is_first(event, delivery);
        let new_commands: Vec<Command> =
            event.delivered.iter().filter(is_new).map(|delivery| delivery.command).collect();
        if !new_commands.is_empty() {
            let text = format!("{} {}", payload::delivers(problem).0, payload::commands(world, &new_commands));
            self.marks.push(Mark::new(event.number, node, MarkKind::Delivery, text));
            kinds.push(NodeActionKind::Delivery { commands: new_commands, is_new: true });
        } else if !event.delivered.is_empty() {
            let commands = event.delivered.iter().map(|delivery| delivery.command).collect();
            kinds.push(NodeActionKind::Delivery { commands, is_new: false });
        }
        kinds.extend(event.answered.iter().copied().map(NodeActionKind::Reply));
        self.actions.extend(kinds.into_iter().map(|kind| NodeAction { event: event.number, node, kind }));
    }
}

/// Returns the votes that a node has and the number that it needs, if this event adds a vote without completing the
/// quorum.
fn tally(event: &TraceEvent) -> Option<(NodeSet, usize)> {
    let sender = event.received()?.record.from;
    let waits_before = &event.before.as_ref()?.waits;
    event.after.as_ref()?.waits.iter().find_map(|wait| {
        let Wait::Quorum { what, epoch, have, need } = *wait else { return None };
        let has_grown =
            waits_before.contains(&Wait::Quorum { what, epoch, have: have.difference(NodeSet::of(sender)), need });
        (has_grown && have.contains(sender) && have.contains(event.event.node) && have.len() < need)
            .then_some((have, need))
    })
}

/// Returns whether a message is a heartbeat or the reply to one. `cause` is the message that its sender reacted to.
fn is_heartbeat(kind: &MessageKind, purpose: Purpose, cause: Option<&Message>) -> bool {
    match (purpose, cause) {
        (Purpose::Refuse, _) => false,
        // Link-level acknowledgements in broadcast protocols count as heartbeats.
        _ if kind.reply && kind.heartbeat => true,
        (Purpose::Alive | Purpose::Stored, Some(cause)) if kind.reply => cause.heartbeat,
        // A new leader's announcement, which a vote causes, can be empty without being a heartbeat.
        (Purpose::Alive, Some(cause)) => kind.heartbeat || cause.purpose != Purpose::Support,
        _ => purpose == Purpose::Alive,
    }
}
