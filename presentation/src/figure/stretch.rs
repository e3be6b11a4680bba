//! What happened in a stretch of a run, for the space–time diagram and the sequence diagram. The trace does not say what
//! messages carry, so the stretch is played again.

use super::{Moment, words};
use crate::colour;
use crate::perspective::Perspective;
use crate::stage::cluster::{Cluster, Status};
use crate::stage::violation::BrokenGuarantee;
use crate::stage::words as stage;
use consensus_engine::protocol::{Command, MessageKind, NodeId, NodeSet, Problem, Purpose};
use consensus_engine::session::{Session, describe, describe_milestone};
use consensus_engine::simulation::{EventKind, MessageRecord, MessageStatus, MilestoneKind, World};

/// The number of messages in a stretch whose beginning is not given.
const DEFAULT_MESSAGES: usize = 40;
/// The most messages that are drawn.
const DRAWN: usize = 300;
/// The most messages among which heartbeats are told from the others.
const READ: usize = 20_000;

/// A message between two nodes.
pub struct Message {
    pub record: MessageRecord,
    pub kind: &'static MessageKind,
    /// What it carries, in parentheses: with its epoch, and without. Both are empty for one that was lost when it was sent.
    pub contents: [String; 2],
    pub colour: Option<u8>,
    /// Whether a long stretch goes without it.
    routine: bool,
}

/// What a mark stands for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum MarkKind {
    Crash,
    Restart,
    Elected,
    Delivery,
    /// Another fault of one node.
    NodeFault,
    /// A change of the network.
    Network,
    Violation,
}

/// An event that is worth a word.
pub struct Mark {
    pub event: u32,
    pub node: NodeId,
    pub kind: MarkKind,
    /// A sentence without a full stop. Unless it is about the network or a violation, it begins with the node.
    pub text: String,
}

/// A part of a run that ends at or before its cursor.
pub struct Stretch {
    /// The first event, and the one after the last.
    pub events: (u32, u32),
    /// The beginning and the end, µs.
    pub times: (u64, u64),
    /// The nodes that are down at the beginning.
    pub down: NodeSet,
    /// The messages that are drawn, in the order in which they were sent.
    pub messages: Vec<Message>,
    /// In the order of their events.
    pub marks: Vec<Mark>,
    /// The faults that last at the beginning, and what is left out, as sentences.
    pub notes: Vec<String>,
    /// Whether it has too many messages to draw any.
    pub crowded: bool,
}

impl Stretch {
    /// Reads the stretch from `from` to the cursor, at the time `shown`. Unless the end is `chosen`, a stretch without a
    /// beginning leaves out the silence at its end.
    pub fn of(session: &Session, from: Option<Moment>, chosen: bool, shown: u64) -> Stretch {
        let world = session.world();
        let trace = world.trace();
        let time = |event: u32| trace.events.get(event as usize).map_or(shown, |event| event.at);
        let between_nodes = || trace.messages.iter().filter(|message| message.from != message.to);
        let (first, begins) = match from {
            Some(Moment::Time(at)) => (trace.events.partition_point(|event| event.at < at) as u32, at),
            Some(Moment::Event(event)) => (event, time(event)),
            None => {
                let first = between_nodes().rev().nth(DEFAULT_MESSAGES).map_or(0, |message| message.sent);
                (first, time(first))
            }
        };
        let (end, ends) = match last_activity(world) {
            Some(last) if from.is_none() && !chosen && last < world.events() => (last + 1, time(last)),
            _ => (world.events(), shown),
        };
        let count = between_nodes().filter(|message| message.sent < end && message.ended >= first).count();
        let mut replay = session.at(first);
        let mut stretch = Stretch {
            events: (first, end),
            times: (begins, ends),
            down: NodeSet::default(),
            messages: Vec::new(),
            marks: Vec::new(),
            notes: Vec::new(),
            crowded: count > READ,
        };
        stretch.read_beginning(&replay);
        stretch.read_messages(world, &replay, 0);
        while replay.events() < end {
            let (messages, marks) = (replay.trace().messages.len(), replay.trace().milestones.len());
            if !replay.step() {
                break;
            }
            if replay.trace().messages.len() > messages {
                stretch.read_messages(world, &replay, messages);
            }
            stretch.read_marks(&replay, marks);
        }
        stretch.mark_broken_guarantee(world);
        if count > DRAWN {
            stretch.messages.retain(|message| !message.routine);
            stretch.crowded |= stretch.messages.len() > DRAWN;
            if stretch.crowded {
                stretch.messages.clear();
            }
            let note = if stretch.crowded { words::without_messages } else { words::without_heartbeats };
            stretch.notes.push(note(count));
        }
        stretch
    }

    /// Marks the violation that the stage shows. Only the first violation of a run is a milestone.
    fn mark_broken_guarantee(&mut self, world: &World) {
        let Some(BrokenGuarantee { name, event, .. }) = BrokenGuarantee::of(world) else { return };
        let text = describe_milestone(world, NodeId(0), MilestoneKind::Violated { property: name });
        if (self.events.0..self.events.1).contains(&event) && self.marks.iter().all(|mark| mark.text != text) {
            let place = self.marks.partition_point(|mark| mark.event <= event);
            self.marks.insert(place, Mark { event, node: NodeId(0), kind: MarkKind::Violation, text });
        }
    }

    fn read_beginning(&mut self, world: &World) {
        let cluster = Cluster::of(&Perspective::everything(world), world.now());
        self.down = cluster.crashed();
        let mut states = Vec::new();
        if cluster.divided() {
            states.push(words::divided(&cluster.sides.iter().map(|it| format!("{:?}", it.nodes)).collect::<Vec<_>>()));
        }
        if !cluster.cuts.is_empty() {
            states
                .push(words::cut(&cluster.cuts.iter().map(|(from, to)| format!("{from} to {to}")).collect::<Vec<_>>()));
        }
        for node in cluster.nodes.iter().filter(|node| matches!(node.status, Status::Crashed | Status::Paused)) {
            states.push(words::is(node.id, &stage::status(node)));
        }
        self.notes.extend((!states.is_empty()).then(|| words::at_start(&states.join("; "))));
    }

    /// Reads the messages of `replay` from the id `first` on. `end` knows what became of them.
    fn read_messages(&mut self, end: &World, replay: &World, first: usize) {
        if self.crowded {
            return;
        }
        let kinds = end.scenario().protocol.message_kinds();
        let mut flights = replay.oldest_first(|flight| flight.id as usize >= first).peekable();
        for id in first..replay.trace().messages.len() {
            let (record, flight) = (end.trace().messages[id], flights.next_if(|(_, it)| it.id as usize == id));
            let Some(kind) = kinds.get(usize::from(record.kind)) else { continue };
            if record.from == record.to || record.ended < self.events.0 {
                continue;
            }
            let contents = flight.map(|(slot, _)| replay.message_contents(slot));
            let mut commands = contents.iter().flat_map(|contents| &contents.commands);
            let alive = contents.as_ref().is_some_and(|contents| contents.purpose == Purpose::Alive);
            self.messages.push(Message {
                record,
                kind,
                colour: commands.find_map(|(_, command)| colour::colour(*command, replay.values())),
                contents: [true, false].map(|epoch| {
                    contents.as_ref().map(|contents| words::contents(replay, kind, contents, epoch)).unwrap_or_default()
                }),
                routine: alive || record.status == MessageStatus::LostAtOnce,
            });
        }
    }

    /// Reads the last event of `world`, whose milestones begin at `first`.
    fn read_marks(&mut self, world: &World, first: usize) {
        let (trace, number) = (world.trace(), world.events() - 1);
        let mut add = |event, node, kind, text| self.marks.push(Mark { event, node, kind, text });
        let Some(node) = trace.events.last().map(|event| event.node) else { return };
        let problem = world.scenario().protocol.problem;
        // In a log, every node applies every entry. Only the first one is news.
        let first_to =
            |position| trace.milestones.from(first).any(|it| it.kind == MilestoneKind::Delivered { position });
        let delivered = world.application(node).delivered.iter().rev().take_while(|it| it.event == number);
        let delivered = delivered.filter(|it| problem != Problem::Replication || first_to(it.position));
        let mut commands: Vec<Command> = delivered.map(|delivery| delivery.command).collect();
        commands.reverse();
        if !commands.is_empty() {
            let text = format!("{node} {} {}", words::delivers(problem).0, words::commands(world, &commands));
            add(number, node, MarkKind::Delivery, text);
        }
        for mark in trace.milestones.from(first) {
            let Some(event) = trace.events.get(mark.event as usize) else { continue };
            let kind = match (mark.kind, event.kind) {
                (MilestoneKind::Delivered { .. }, _) => continue,
                (MilestoneKind::Elected { .. }, _) => MarkKind::Elected,
                (MilestoneKind::Violated { .. }, _) => MarkKind::Violation,
                (_, EventKind::Crash) => MarkKind::Crash,
                (_, EventKind::Start) => MarkKind::Restart,
                (_, kind) if kind.local() => MarkKind::NodeFault,
                _ => MarkKind::Network,
            };
            let text = match (mark.kind, trace.details.last()) {
                (MilestoneKind::Fault, Some((of, detail))) if *of == mark.event => {
                    format!("{} {detail}", describe(world, event))
                }
                (MilestoneKind::Fault, _) => describe(world, event),
                _ => describe_milestone(world, mark.node, mark.kind),
            };
            add(mark.event, mark.node, kind, text);
        }
    }
}

/// Returns the last event that a figure shows; [`MessageRecord::IN_FLIGHT`] while a message is in flight.
fn last_activity(world: &World) -> Option<u32> {
    let trace = world.trace();
    let deliveries = NodeId::all(world.scenario().nodes.into()).filter_map(|it| world.application(it).delivered.last());
    let ends = trace.messages.iter().map(|message| message.ended).chain(deliveries.map(|delivery| delivery.event));
    ends.chain(trace.milestones.last().map(|mark| mark.event)).max()
}
