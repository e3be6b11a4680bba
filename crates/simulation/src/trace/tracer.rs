//! Plays a run and annotates its events.

use super::{NodeState, TraceEvent, TraceMessage};
use crate::simulation::{Delivery, EventKind, MessageRecord, MessageStatus, World};
use consensus_protocols::protocol::{Contents, Fields, NodeId};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of entries in [`NodeState::tail`].
const TAIL: u64 = 24;

/// Yields the events of a run. Besides the world, it keeps only the messages in flight and the events that wait for a disk.
pub struct Tracer {
    world: World,
    timers: u8,
    nodes: Vec<Option<Rc<NodeState>>>,
    in_flight: BTreeMap<u32, Rc<TraceMessage>>,
    /// By node: the events since the first one whose effects wait for its disk.
    waiting: Vec<Vec<Rc<TraceEvent>>>,
}

impl Tracer {
    /// Prepares to yield the events that follow in `world`, which must keep its trace.
    pub fn new(world: World) -> Tracer {
        let (nodes, timers) = (world.scenario().nodes.into(), world.scenario().protocol.timers().len() as u8);
        let (in_flight, waiting) = (BTreeMap::new(), vec![Vec::new(); nodes]);
        let mut tracer = Tracer { world, timers, nodes: Vec::new(), in_flight, waiting };
        tracer.nodes = NodeId::all(nodes).map(|node| tracer.state(node)).collect();
        let world = &tracer.world;
        let adopted = world.in_flight().filter_map(|(slot, flight)| {
            let record = *world.trace().messages.get(flight.id as usize)?;
            let parts =
                (world.trace().trigger(record.sent), world.message_data(slot), world.cluster().message_face(slot));
            let message = tracer.message(flight.id, world.message_contents(slot), parts, None);
            Some((flight.id, Rc::new(TraceMessage { original: tracer.original(flight.id), ..message })))
        });
        tracer.in_flight = adopted.collect();
        tracer
    }

    /// Returns the world after the last event.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns the messages in flight, the oldest first.
    pub fn in_flight(&self) -> impl Iterator<Item = &Rc<TraceMessage>> {
        self.in_flight.values()
    }

    /// Returns whether another event follows by itself.
    pub fn goes_on(&mut self) -> bool {
        self.world.next_at().is_some()
    }

    /// Returns an earlier event of `node` whose effects have waited for the disk until the last event, or still do.
    pub fn handler(&self, node: NodeId, number: u32) -> Option<&Rc<TraceEvent>> {
        let waiting = &self.waiting[node.index()];
        waiting.binary_search_by_key(&number, |event| event.number).ok().map(|index| &waiting[index])
    }

    fn state(&self, node: NodeId) -> Option<Rc<NodeState>> {
        let cluster = self.world.cluster();
        let summary = cluster.summary(node)?;
        let positions = summary.first.max(summary.last.saturating_sub(TAIL) + 1)..=summary.last;
        Some(Rc::new(NodeState {
            role: cluster.role(node)?,
            waits: cluster.waits(node),
            tail: positions.filter_map(|position| Some((position, cluster.log_entry(node, position)?))).collect(),
            timers: (0..self.timers).map(|timer| cluster.timer_purpose(node, timer)).collect(),
            summary,
        }))
    }

    /// Returns the message `id`. `request` is the message that its handler has received.
    fn message(
        &self,
        id: u32,
        contents: Contents,
        (handler, fields, face): (u32, Fields, u8),
        request: Option<&TraceMessage>,
    ) -> TraceMessage {
        let (trace, liars, protocol) = (self.world.trace(), self.world.liars(), self.world.scenario().protocol);
        let (record, event) = (trace.messages[id as usize], trace.events[handler as usize]);
        let kind = protocol.message_kinds().get(usize::from(record.kind));
        let phase = kind.and_then(|kind| match protocol.model().phase_of(kind.name) {
            None if kind.reply => request?.phase,
            listed => listed,
        });
        // A liar that starts has one face so far.
        let is_split = liars.nodes.contains(record.from) && event.at >= liars.from_us && event.kind != EventKind::Start;
        let cause = (event.kind == EventKind::Arrive).then_some((event.data, event.cause));
        TraceMessage {
            id,
            record,
            handler,
            cause,
            contents,
            fields,
            phase,
            face: is_split.then_some(face),
            original: id,
        }
    }

    /// Returns the original of a message that was sent before the first event. The network's own copy follows its original.
    fn original(&self, id: u32) -> u32 {
        let trace = self.world.trace();
        let link = |id: u32| {
            let MessageRecord { sent, to, kind, .. } = trace.messages[id as usize];
            (sent, to, kind)
        };
        match trace.events[link(id).0 as usize] {
            event if event.kind == EventKind::Duplicate => self.original(event.data),
            _ => id.checked_sub(1).filter(|earlier| link(*earlier) == link(id)).unwrap_or(id),
        }
    }

    /// Adds the messages of the last step to its `event`. They have the ids from `first` on.
    fn add_sent(&mut self, event: &mut TraceEvent, first: u32) {
        let notes = std::mem::take(&mut self.world.notes.sent);
        let mut originals = self.world.sent_contents().iter().zip(notes).peekable();
        for id in first..self.world.trace().messages.len() as u32 {
            let message = if let Some(((_, contents), parts)) = originals.next_if(|((own, _), _)| *own == id) {
                let handler = self.handler(event.event.node, parts.0).map_or(&*event, Rc::as_ref);
                self.message(id, contents.clone(), parts, handler.received())
            } else if let Some(copied) = event.sent.last().or(event.message.as_ref()) {
                TraceMessage { id, record: self.world.trace().messages[id as usize], ..TraceMessage::clone(copied) }
            } else {
                continue;
            };
            event.sent.push(Rc::new(message));
        }
        let travelling = event.sent.iter().filter(|message| message.record.status == MessageStatus::InFlight);
        self.in_flight.extend(travelling.map(|message| (message.id, message.clone())));
    }
}

impl Iterator for Tracer {
    type Item = Rc<TraceEvent>;

    fn next(&mut self) -> Option<Rc<TraceEvent>> {
        let trace = self.world.trace();
        let (number, messages, milestones) = (self.world.events(), trace.messages.len(), trace.milestones.len());
        if let Some(node) = trace.events.last().map(|event| event.node) {
            let oldest = self.world.oldest_waiting(node).unwrap_or(number);
            self.waiting[node.index()].retain(|event| event.number >= oldest);
        }
        let rules = self.world.step_reporting()?;
        let event = *self.world.trace().events.get(number as usize)?;
        let (node, after) = (event.node, self.state(event.node));
        let before = std::mem::replace(&mut self.nodes[node.index()], after.clone());
        let purpose = || before.as_ref().and_then(|node| node.timers.get(usize::from(event.aux))).copied();
        let all_delivered = self.world.application(node).delivered.iter().rev();
        let mut delivered: Vec<Delivery> =
            all_delivered.take_while(|delivery| delivery.event == number).copied().collect();
        delivered.reverse();
        let mut annotated = TraceEvent {
            number,
            event,
            message: match event.kind {
                EventKind::Arrive | EventKind::Lose | EventKind::Drop => self.in_flight.remove(&event.data),
                EventKind::Delay | EventKind::Duplicate => self.in_flight.get(&event.data).cloned(),
                _ => None,
            },
            request: self.world.notes.request,
            timer: (event.kind == EventKind::Fire).then(|| purpose().unwrap_or_default()),
            rules,
            effects: std::mem::take(&mut self.world.notes.effects),
            durable: std::mem::take(&mut self.world.notes.durable),
            sent: Vec::new(),
            delivered,
            answered: std::mem::take(&mut self.world.notes.answered),
            milestones: self.world.trace().milestones.from(milestones).map(|milestone| milestone.kind).collect(),
            before,
            after,
        };
        self.add_sent(&mut annotated, messages as u32);
        let annotated = Rc::new(annotated);
        if event.runs_handler() && self.world.writing(node) {
            self.waiting[node.index()].push(annotated.clone());
        }
        Some(annotated)
    }
}
