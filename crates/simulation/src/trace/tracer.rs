//! Steps through a run and builds a [`TraceEvent`] for each event, with its messages, its effects, and the node's state
//! before and after.
//!
//! A message can leave later than the handler that sent it. For example, a follower handles AppendEntries in event 10,
//! and its reply waits for a disk write that completes in event 12. The reply is *sent* in event 12, and its `handler`
//! is event 10.

use super::{NodeState, TraceEvent, TraceMessage};
use crate::simulation::{Delivery, Event, EventKind, InFlight, MessageRecord, MessageStatus, SendDetails, World};
use consensus_protocols::protocol::{Contents, NodeId, TimerPurpose};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of entries in [`NodeState::tail`].
const LOG_TAIL_LENGTH: u64 = 24;

/// An iterator over the annotated events of a run. Besides the world, it retains only the messages in flight and the
/// events whose effects wait for a disk write.
#[derive(Clone)]
pub struct Tracer {
    world: World,
    timer_count: u8,
    /// The latest snapshot of each node; `None` while it is down.
    nodes: Vec<Option<Rc<NodeState>>>,
    in_flight: BTreeMap<u32, Rc<TraceMessage>>,
    /// For each node, the events whose effects wait for its disk, oldest first.
    awaiting_disk: Vec<Vec<Rc<TraceEvent>>>,
}

impl Tracer {
    /// Creates a tracer that continues from the current state of `world`, which must have tracing enabled.
    pub fn new(world: World) -> Tracer {
        let node_count = usize::from(world.scenario().nodes);
        let timer_count = world.scenario().protocol.timers().len() as u8;
        let mut tracer = Tracer {
            world,
            timer_count,
            nodes: Vec::new(),
            in_flight: BTreeMap::new(),
            awaiting_disk: vec![Vec::new(); node_count],
        };
        tracer.nodes = NodeId::all(node_count).map(|node| tracer.snapshot(node)).collect();
        let messages = tracer.world.in_flight().filter_map(|(slot, flight)| tracer.annotate_existing(slot, flight));
        tracer.in_flight = messages.map(|message| (message.id, Rc::new(message))).collect();
        tracer
    }

    /// Annotates a message that was already in flight when tracing began.
    fn annotate_existing(&self, slot: u32, flight: &InFlight) -> Option<TraceMessage> {
        let world = &self.world;
        let record = world.trace().messages.get(flight.id as usize)?;
        let details = SendDetails {
            handler: world.trace().trigger(record.sent),
            fields: world.message_data(slot),
            twin: world.cluster().message_twin(slot),
        };
        let message = self.annotate_message(flight.id, world.message_contents(slot), details, None);
        Some(TraceMessage { original: self.original(flight.id), ..message })
    }

    /// Returns the world after the last event.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns the messages in flight, oldest first.
    pub fn in_flight(&self) -> impl Iterator<Item = &Rc<TraceMessage>> {
        self.in_flight.values()
    }

    /// Returns whether another event will happen without a manual step.
    pub fn goes_on(&mut self) -> bool {
        self.world.next_at().is_some()
    }

    /// Returns the event `number` of `node`, if its effects still wait for the disk or were released by the last event.
    pub fn handler(&self, node: NodeId, number: u32) -> Option<&Rc<TraceEvent>> {
        let events = &self.awaiting_disk[node.index()];
        let index = events.binary_search_by_key(&number, |event| event.number).ok()?;
        Some(&events[index])
    }

    fn snapshot(&self, node: NodeId) -> Option<Rc<NodeState>> {
        let cluster = self.world.cluster();
        let summary = cluster.summary(node)?;
        let positions = summary.first.max(summary.last.saturating_sub(LOG_TAIL_LENGTH) + 1)..=summary.last;
        Some(Rc::new(NodeState {
            role: cluster.role(node)?,
            waits: cluster.waits(node),
            tail: positions.filter_map(|position| Some((position, cluster.log_entry(node, position)?))).collect(),
            timers: (0..self.timer_count).map(|timer| cluster.timer_purpose(node, timer)).collect(),
            summary,
        }))
    }

    /// Annotates the message `id`. `request` is the message that triggered the sending handler; a reply without a phase
    /// of its own inherits the request's.
    fn annotate_message(
        &self,
        id: u32,
        contents: Contents,
        details: SendDetails,
        request: Option<&TraceMessage>,
    ) -> TraceMessage {
        let SendDetails { handler, fields, twin } = details;
        let trace = self.world.trace();
        let byzantine = self.world.byzantine_config();
        let protocol = self.world.scenario().protocol;
        let record = trace.messages[id as usize];
        let event = trace.events[handler as usize];
        let kind = protocol.message_kinds().get(usize::from(record.kind));
        let phase = kind.and_then(|kind| match protocol.model().phase_of(kind.name) {
            None if kind.reply => request?.phase,
            listed => listed,
        });
        // A Byzantine node splits into two copies of the protocol (twins) only after its start handler has run.
        let has_twins =
            byzantine.nodes.contains(record.from) && event.at >= byzantine.from_us && event.kind != EventKind::Start;
        // For an arrival, these are the id of the received message and the event in which it was sent.
        let cause = (event.kind == EventKind::Arrive).then_some((event.data, event.cause));
        TraceMessage {
            id,
            record,
            handler,
            cause,
            contents,
            fields,
            phase,
            twin: has_twins.then_some(twin),
            original: id,
        }
    }

    /// Returns the id of the message that `id` duplicates, or `id` itself, for a message sent before tracing began.
    fn original(&self, id: u32) -> u32 {
        let trace = self.world.trace();
        let send_key = |id: u32| {
            let MessageRecord { sent, to, kind, .. } = trace.messages[id as usize];
            (sent, to, kind)
        };
        let (sent, ..) = send_key(id);
        let event = trace.events[sent as usize];
        if event.kind == EventKind::Duplicate {
            return self.original(event.data);
        }
        // A random duplicate made by the network gets the id right after its original.
        if id > 0 && send_key(id - 1) == send_key(id) { id - 1 } else { id }
    }

    /// Adds the messages sent in the last step, whose ids start at `first_id`, to `event`.
    fn add_sent(&mut self, event: &mut TraceEvent, first_id: u32) {
        let notes = std::mem::take(&mut self.world.notes.sent);
        let mut originals = self.world.sent_contents().iter().zip(notes).peekable();
        for id in first_id..self.world.trace().messages.len() as u32 {
            let original = originals.next_if(|((sent_id, _), _)| *sent_id == id);
            let message = if let Some(((_, contents), details)) = original {
                // The sending handler ran in an earlier event if the message had to wait for a disk write.
                let handler_event = self.handler(event.event.node, details.handler).map_or(&*event, Rc::as_ref);
                self.annotate_message(id, contents.clone(), details, handler_event.received())
            } else if let Some(copied) = event.sent.last().or(event.message.as_ref()) {
                // No handler sent this id, so it is a duplicate: of the message just sent, or else of the message
                // that a `duplicate` fault targets.
                TraceMessage { id, record: self.world.trace().messages[id as usize], ..TraceMessage::clone(copied) }
            } else {
                continue;
            };
            event.sent.push(Rc::new(message));
        }
        let not_lost = event.sent.iter().filter(|message| message.record.status == MessageStatus::InFlight);
        self.in_flight.extend(not_lost.map(|message| (message.id, message.clone())));
    }

    /// Returns the commands that `node` delivered in the last event, which has the given `number`.
    fn deliveries(&self, node: NodeId, number: u32) -> Vec<Delivery> {
        let newest_first = self.world.application(node).delivered.iter().rev();
        let mut deliveries: Vec<Delivery> =
            newest_first.take_while(|delivery| delivery.event == number).copied().collect();
        deliveries.reverse();
        deliveries
    }

    /// Forgets the events whose effects the last event has released from waiting for the disk.
    fn forget_completed_handlers(&mut self) {
        let Some(node) = self.world.trace().events.last().map(|event| event.node) else { return };
        let oldest_waiting = self.world.oldest_waiting(node).unwrap_or(self.world.events());
        self.awaiting_disk[node.index()].retain(|event| event.number >= oldest_waiting);
    }
}

/// Returns the purpose of the timer that fires in `event`, according to the node's state `before` the event.
fn fired_timer(event: &Event, before: Option<&NodeState>) -> Option<TimerPurpose> {
    if event.kind != EventKind::Fire {
        return None;
    }
    let timer_index = usize::from(event.aux);
    let purpose = before.and_then(|node| node.timers.get(timer_index));
    Some(purpose.copied().unwrap_or_default())
}

impl Iterator for Tracer {
    type Item = Rc<TraceEvent>;

    fn next(&mut self) -> Option<Rc<TraceEvent>> {
        let trace = self.world.trace();
        let number = self.world.events();
        let first_message = trace.messages.len() as u32;
        let first_milestone = trace.milestones.len();
        self.forget_completed_handlers();

        let rules = self.world.step_reporting()?;
        let event = *self.world.trace().events.get(number as usize)?;
        let node = event.node;
        let after = self.snapshot(node);
        let before = std::mem::replace(&mut self.nodes[node.index()], after.clone());
        let timer = fired_timer(&event, before.as_deref());
        let delivered = self.deliveries(node, number);

        let mut annotated = TraceEvent {
            number,
            event,
            message: match event.kind {
                EventKind::Arrive | EventKind::Lose | EventKind::Drop => self.in_flight.remove(&event.data),
                EventKind::Delay | EventKind::Duplicate => self.in_flight.get(&event.data).cloned(),
                _ => None,
            },
            request: self.world.notes.request,
            timer,
            rules,
            effects: std::mem::take(&mut self.world.notes.effects),
            durable: std::mem::take(&mut self.world.notes.durable),
            sent: Vec::new(),
            delivered,
            answered: std::mem::take(&mut self.world.notes.answered),
            milestones: self.world.trace().milestones.from(first_milestone).map(|milestone| milestone.kind).collect(),
            before,
            after,
        };
        self.add_sent(&mut annotated, first_message);
        let annotated = Rc::new(annotated);
        if event.runs_handler() && self.world.writing(node) {
            self.awaiting_disk[node.index()].push(annotated.clone());
        }
        Some(annotated)
    }
}
