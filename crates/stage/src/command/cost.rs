//! What one command costs, read from the annotated trace.
//!
//! A message serves the command if it carries it, or if it carries no command and answers a message that serves it. In a log
//! without a leader, all messages of the command's epoch serve it. Heartbeats and the client's own messages never count.

use consensus_engine::erased::AnyProtocol;
use consensus_engine::internal::trace::{TraceEvent, TraceMessage};
use consensus_engine::protocol::{Command, Effect, MAX_NODES, NodeId, Purpose, TimerPurpose};
use consensus_engine::simulation::{EventKind, MessageStatus, MilestoneKind};
use std::collections::BTreeMap;

/// The cost of a command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cost {
    /// The rounds of messages that follow each other from the request to the reply, or until now.
    pub delays: u32,
    /// The messages between different nodes, those after the reply included.
    pub messages: u32,
    /// The writes to the disks of all nodes.
    pub writes: u32,
    /// Whether nodes have tried to replace their leader before the reply. The figures leave that out.
    pub has_election: bool,
}

/// Adds up the cost of a command, event by event.
pub(super) struct Meter {
    command: Command,
    /// Whether the commands of an epoch share all its messages, and the epoch that has carried the command last.
    shares_epochs: bool,
    epoch: Option<u64>,
    /// The round of each message in flight that serves the command.
    in_flight: BTreeMap<u32, u32>,
    /// By node: the latest round that it has received.
    heard: [u32; MAX_NODES],
    /// The number of messages so far, by kind and link.
    sent: BTreeMap<u32, u32>,
    /// By kind: the round of the first message of that kind on a link, of the second one, and so on.
    rounds: BTreeMap<u32, u32>,
    /// The handlers that serve the command, and those in which a node has timed out.
    handlers: Vec<u32>,
    timeouts: Vec<u32>,
    /// The handlers among the former whose writes are not durable yet.
    writing: Vec<(NodeId, u32)>,
    is_answered: bool,
    pub cost: Cost,
}

impl Meter {
    pub fn new(command: Command, protocol: &AnyProtocol) -> Meter {
        Meter {
            command,
            shares_epochs: protocol.is_leaderless_log(),
            epoch: None,
            in_flight: BTreeMap::new(),
            heard: [0; MAX_NODES],
            sent: BTreeMap::new(),
            rounds: BTreeMap::new(),
            handlers: Vec::new(),
            timeouts: Vec::new(),
            writing: Vec::new(),
            is_answered: false,
            cost: Cost::default(),
        }
    }

    /// Returns whether the client has its reply, and no message or write for the command is under way.
    pub fn is_settled(&self) -> bool {
        self.is_answered && self.in_flight.is_empty() && self.writing.is_empty()
    }

    pub fn add(&mut self, event: &TraceEvent) {
        let (node, kind) = (event.event.node, event.event.kind);
        let ends = matches!(kind, EventKind::Arrive | EventKind::Lose | EventKind::Drop);
        let round = event.message.as_ref().filter(|_| ends).and_then(|message| self.in_flight.remove(&message.id));
        let round = round.filter(|_| kind == EventKind::Arrive);
        self.heard[node.index()] = self.heard[node.index()].max(round.unwrap_or(0));
        // A message that does not serve the command can complete it: in Lamport's total order, any later timestamp does.
        if self.is_delivered_on_message(event) {
            self.heard[node.index()] = self.heard[node.index()].max(1);
        }
        if round.is_some() || event.request == Some(self.command) {
            self.handlers.push(event.number);
            let writes = event.effects.iter().any(|effect| matches!(effect, Effect::Persist));
            self.writing.extend(writes.then_some((node, event.number)));
        }
        self.timeouts.extend(event.times_out().then_some(event.number));
        let elects = event.timer == Some(TimerPurpose::Election)
            || event.milestones.iter().any(|kind| matches!(kind, MilestoneKind::Elected { .. }));
        self.cost.has_election |= elects && !self.is_answered;
        let mut senders = Vec::new();
        // The network's own copies cost the protocol nothing.
        for message in event.sent.iter().filter(|message| message.original == message.id) {
            if self.serves(message) {
                self.send(message);
                senders.push(message.handler);
            }
        }
        let delivers = event.delivered.iter().any(|delivery| delivery.command == self.command);
        let is_own =
            |handler: &u32| delivers || senders.contains(handler) || self.handlers.binary_search(handler).is_ok();
        self.cost.writes += u32::from(event.durable.iter().any(is_own));
        let is_over = |(own, handler): &(NodeId, u32)| {
            event.durable.contains(handler) || kind == EventKind::Crash && *own == node
        };
        self.writing.retain(|write| !is_over(write));
        if event.answered.contains(&self.command) {
            (self.is_answered, self.cost.delays) = (true, self.heard[node.index()]);
        } else if !self.is_answered {
            self.cost.delays = self.cost.delays.max(round.unwrap_or(0));
        }
    }

    /// Returns whether the node of an event delivers the command when a message from another node arrives.
    fn is_delivered_on_message(&self, event: &TraceEvent) -> bool {
        let delivers = |effect: &Effect| matches!(effect, Effect::Deliver { command, .. } if *command == self.command);
        event.event.kind == EventKind::Arrive
            && event.event.node != event.event.peer
            && event.effects.iter().any(delivers)
    }

    fn serves(&mut self, message: &TraceMessage) -> bool {
        let contents = &message.contents;
        let carries = contents.commands.iter().any(|(_, command)| *command == self.command);
        if carries && (!self.is_answered || self.epoch.is_none()) {
            self.epoch = Some(contents.epoch);
        }
        match contents.purpose {
            Purpose::Alive => false,
            _ if self.shares_epochs => self.epoch == Some(contents.epoch),
            _ => carries || contents.commands.is_empty() && self.handlers.binary_search(&message.handler).is_ok(),
        }
    }

    /// Counts a message. Messages that play the same part are one round, although a slow node may hear of the next round before
    /// it sends its own. A timeout begins a new round.
    fn send(&mut self, message: &TraceMessage) {
        let record = message.record;
        let mut round = self.heard[record.from.index()];
        if record.from != record.to {
            self.cost.messages += 1;
            let earlier =
                self.sent.entry(u32::from_be_bytes([0, record.kind, record.from.0, record.to.0])).or_default();
            *earlier += 1;
            let part = (*earlier << 8) | u32::from(record.kind);
            let is_timed = self.timeouts.binary_search(&message.handler).is_ok();
            round = if is_timed { round + 1 } else { *self.rounds.entry(part).or_insert(round + 1) };
        }
        if record.status == MessageStatus::InFlight {
            self.in_flight.insert(message.id, round);
        }
    }
}
