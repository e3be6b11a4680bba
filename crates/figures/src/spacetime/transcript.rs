//! Turns the annotated trace into the messages and marks of a diagram. What has been read is kept from frame to frame.

use super::barrier::{Barrier, Division};
use super::content::{Mark, MarkKind, Message, Weight};
use super::words;
use consensus_engine::internal::trace::{TraceEvent, TraceMessage, Tracer};
use consensus_engine::protocol::pseudocode::Operand;
use consensus_engine::protocol::{Command, NodeId, NodeSet, Problem, Purpose, Wait};
use consensus_engine::session::{Session, describe};
use consensus_engine::simulation::{Delivery, EventKind, MessageStatus, MilestoneKind, Trace, World};
use consensus_stage::beats::{self, Support, faces::Face};
use consensus_stage::colour::{self, Label};
use consensus_stage::protocols::payload;
use consensus_stage::protocols::{self, narration::Narration, narration::Part};
use consensus_stage::state::deliveries::is_first;
use consensus_stage::state::origin::is_broken_variant;
use consensus_stage::state::run;
use consensus_stage::state::safety::rests_on_bounds;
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
    /// A client sends the node a command, or gets its reply.
    Request(Command),
    Reply(Command),
    /// The node has heard from these nodes, which are a quorum.
    Quorum(NodeSet),
    /// The nodes that the node has heard from, itself included, and the number that it needs.
    Tally(NodeSet, usize),
    /// The node applies a rule, which has this label.
    Rule(String),
    /// The node delivers commands. In a log, `is_news` holds only for the first delivery of an entry.
    Delivery {
        commands: Vec<Command>,
        is_news: bool,
    },
}

/// The link, kind, label, last command and round of a request.
type Request = (NodeId, NodeId, u8, Rc<str>, Option<Command>, u64);

/// A run, read from one event on.
pub(crate) struct Transcript {
    first: u32,
    tracer: Tracer,
    narration: &'static Narration,
    /// The messages by id. Each record is a snapshot from the moment at which it was read.
    messages: IndexMap<u32, Message>,
    /// Deliveries, timeouts, and the values that nodes take into a new round.
    marks: Vec<Mark>,
    actions: Vec<NodeAction>,
    /// The requests since the last election was won.
    requests: IndexSet<Request>,
    /// The sides of the network at the beginning, and after each change.
    divisions: Vec<Division>,
}

impl Transcript {
    /// Begins before the event `first`, with the messages that are in flight there.
    pub fn new(session: &Session, first: u32) -> Transcript {
        let (tracer, (messages, marks, actions, requests)) = (Tracer::new(session.at(first)), Default::default());
        let in_flight: Vec<_> = tracer.in_flight().cloned().collect();
        let narration = &protocols::view(session.scenario().protocol).narration;
        let divisions = vec![Division::of(tracer.world())];
        let mut transcript = Transcript { first, tracer, narration, messages, marks, actions, requests, divisions };
        in_flight.iter().for_each(|message| transcript.read_message(message));
        transcript
    }

    /// Returns the events that have been read.
    pub fn events(&self) -> Range<u32> {
        self.first..self.world().events()
    }

    /// Returns the world after these events.
    pub fn world(&self) -> &World {
        self.tracer.world()
    }

    /// Reads on up to the event `end`, exclusive.
    pub fn read(&mut self, end: u32) {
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
            if let (EventKind::Lose, None) = (event.event.kind, &event.after)
                && let Some(lost) = self.messages.get_mut(&event.event.data)
            {
                lost.finds_nobody = true;
            }
            self.read_barriers(&event);
            self.read_actions(&event);
        }
    }

    /// Returns the messages that are on their way at some time during `events`. `trace` knows what became of them.
    pub fn messages<'a>(&'a self, trace: &'a Trace, events: Range<u32>) -> impl Iterator<Item = Message> + 'a {
        let sent = self.messages.values().take_while(move |message| message.record.sent < events.end);
        sent.filter_map(move |message| {
            let record = *trace.messages.get(message.id as usize)?;
            (record.ended >= events.start).then(|| Message { record, ..message.clone() })
        })
    }

    /// Returns the marks of `events`.
    pub fn marks(&self, events: Range<u32>) -> impl Iterator<Item = Mark> {
        self.marks.iter().filter(move |mark| events.contains(&mark.event)).cloned()
    }

    /// Returns the actions of the nodes in `events`.
    pub fn actions(&self, events: Range<u32>) -> impl Iterator<Item = NodeAction> {
        self.actions.iter().filter(move |action| events.contains(&action.event)).cloned()
    }

    /// Returns the sides of the network up to the event `end`.
    pub fn divisions(&self, end: u32) -> impl Iterator<Item = Division> {
        self.divisions.iter().filter(move |division| division.since < end).cloned()
    }

    /// Reads which messages a change of the network stops or releases, and whether a barrier is why one is lost.
    fn read_barriers(&mut self, event: &TraceEvent) {
        let world = self.tracer.world();
        match event.event.kind {
            EventKind::Lose | EventKind::Drop => {
                if let Some(lost) = self.messages.get_mut(&event.event.data) {
                    lost.barrier = lost.barrier.or(Barrier::of(world, lost.record));
                }
            }
            EventKind::Partition | EventKind::Heal | EventKind::Cut | EventKind::Join => {
                self.divisions.push(Division::of(world));
                for (_, flight) in world.in_flight() {
                    let Some(message) = self.messages.get_mut(&flight.id) else { continue };
                    let standing = message.barrier.filter(|barrier| barrier.until.is_none());
                    message.barrier = match (standing, Barrier::of(world, message.record)) {
                        (Some(old), None) => Some(old.removed_in(event.number)),
                        (old, new) => old.or(new).or(message.barrier),
                    };
                }
            }
            _ => {}
        }
    }

    fn read_message(&mut self, sent: &Rc<TraceMessage>) {
        let (world, record, purpose) = (self.tracer.world(), sent.record, sent.contents.purpose);
        let Some(kind) = world.scenario().protocol.message_kinds().get(usize::from(record.kind)) else { return };
        if record.from == record.to {
            return;
        }
        let is_copy = sent.original != sent.id;
        let after = sent.cause.and_then(|(id, _)| self.messages.get(&id));
        let heartbeat = match (purpose, after) {
            (Purpose::Refuse, _) => false,
            // The acknowledgements of a broadcast's links.
            _ if kind.reply && kind.heartbeat => true,
            (Purpose::Alive | Purpose::Stored, Some(after)) if kind.reply => after.heartbeat,
            // A new leader's first message can be empty.
            (Purpose::Alive, Some(after)) => kind.heartbeat || after.purpose != Purpose::Support,
            _ => purpose == Purpose::Alive,
        };
        let payload: Rc<str> = payload::of(world, kind, sent).join(", ").into();
        // Other messages, such as the news of a commit, can differ in what their labels do not say.
        let is_request = matches!(purpose, Purpose::AskToLead | Purpose::Support | Purpose::Store) && !kind.reply;
        let answers_repetition = kind.reply && after.is_some_and(|request| request.repeats);
        let own = self.messages.values().rev().filter(|earlier| earlier.record.from == record.from);
        let begun =
            own.take_while(|earlier| (earlier.handler, earlier.record.kind) == (sent.handler, record.kind)).last();
        let mut message = Message {
            id: sent.id,
            record,
            handler: sent.handler,
            kind,
            purpose,
            colour: sent.contents.commands.iter().find_map(|(_, command)| colour::colour(*command, world.values())),
            payload,
            answers: if kind.reply { sent.cause } else { None },
            continues: begun.filter(|first| first.record.sent < record.sent && !is_copy).map(|first| first.id),
            heartbeat,
            uncounted: self.narration.coin_rounds.is_some(),
            repeats: answers_repetition,
            face: Face::of(sent),
            traced: sent.clone(),
            part: beats::part(world.scenario().protocol, record.kind, purpose),
            senders_epoch: world.cluster().summary(record.from).map_or(0, |summary| summary.epoch),
            finds_nobody: record.status == MessageStatus::LostAtOnce && world.cluster().summary(record.to).is_none(),
            barrier: Barrier::of(world, record),
            weight: Weight::Plain,
        };
        if is_request && !heartbeat {
            let (label, last) = (message.payload.clone(), sent.contents.commands.last().map(|(_, command)| *command));
            message.repeats =
                !self.requests.insert((record.from, record.to, record.kind, label, last, message.round()));
        }
        self.messages.insert(sent.id, message);
    }

    /// Marks the timeout that has caused a call for an election.
    fn read_timeout(&mut self, event: &TraceEvent, sent: &TraceMessage) {
        let (node, world) = (sent.record.from, self.tracer.world());
        let handler = self.tracer.handler(node, sent.handler).map_or(event, Rc::as_ref);
        let is_unmarked = self.marks.last().is_none_or(|last| last.event != handler.number);
        if is_unmarked && handler.times_out() && sent.contents.purpose == Purpose::AskToLead && sent.record.to != node {
            self.marks.push(Mark::new(handler.number, node, MarkKind::Timeout, describe(world, &handler.event)));
        }
    }

    /// Reads which messages a node counts in a round with coins, and how it comes to its next value.
    fn read_coins(&mut self, event: &TraceEvent) {
        let (Some(rounds), node) = (&self.narration.coin_rounds, event.event.node) else { return };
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

    fn read_actions(&mut self, event: &TraceEvent) {
        let (node, world) = (event.event.node, self.tracer.world());
        let problem = run::problem(world);
        let mut kinds = Vec::from_iter(event.request.map(NodeActionKind::Request));
        // Where every step waits for a quorum, the next wait can look like the last one.
        let has_moved_on = self.narration.has(Part::Round)
            || event.before.as_ref().map(|node| &node.waits) != event.after.as_ref().map(|node| &node.waits);
        let is_trusted = !is_broken_variant(world.scenario()) && !world.lying().contains(node);
        kinds.extend(
            Support::completed(event)
                .filter(|_| has_moved_on && is_trusted)
                .map(|own| NodeActionKind::Quorum(own.from)),
        );
        kinds.extend(
            tally(event)
                .filter(|_| is_trusted && !rests_on_bounds(world.scenario().protocol))
                .map(|(have, need)| NodeActionKind::Tally(have, need)),
        );
        kinds.extend(beats::reasons::note(world, event).map(NodeActionKind::Rule));
        let is_news = |delivery: &&Delivery| problem != Problem::Replication || is_first(event, delivery);
        let news: Vec<Command> = event.delivered.iter().filter(is_news).map(|delivery| delivery.command).collect();
        if !news.is_empty() {
            let text = format!("{} {}", payload::delivers(problem).0, payload::commands(world, &news));
            self.marks.push(Mark::new(event.number, node, MarkKind::Delivery, text));
            kinds.push(NodeActionKind::Delivery { commands: news, is_news: true });
        } else if !event.delivered.is_empty() {
            let commands = event.delivered.iter().map(|delivery| delivery.command).collect();
            kinds.push(NodeActionKind::Delivery { commands, is_news: false });
        }
        kinds.extend(event.answered.iter().copied().map(NodeActionKind::Reply));
        self.actions.extend(kinds.into_iter().map(|kind| NodeAction { event: event.number, node, kind }));
    }
}

/// Returns the nodes that a node has counted and the number that it needs, if it has just counted one and still lacks its quorum.
fn tally(event: &TraceEvent) -> Option<(NodeSet, usize)> {
    let (sender, before) = (event.received()?.record.from, &event.before.as_ref()?.waits);
    event.after.as_ref()?.waits.iter().find_map(|wait| {
        let Wait::Quorum { what, epoch, have, need } = *wait else { return None };
        let has_grown =
            before.contains(&Wait::Quorum { what, epoch, have: have.difference(NodeSet::of(sender)), need });
        (has_grown && have.contains(sender) && have.contains(event.event.node) && have.len() < need)
            .then_some((have, need))
    })
}
