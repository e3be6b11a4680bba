//! Counts the message delays, messages and disk writes that one command costs, by reading a run's trace.
//!
//! A message is attributed to the command if it carries the command, or if it carries no command and is sent in
//! response to the request or to an attributed message. In a leaderless log, all messages of the command's epoch are
//! attributed to it. Heartbeats and the client's own messages never count.
//!
//! Message delays are counted in *rounds*: a message sent in response to one of round `n` belongs to round `n + 1`.
//!
//! For example, with three Raft nodes, two AppendEntries (round 1) and their two replies (round 2) cost two delays and
//! four messages.

use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{Command, Effect, MAX_NODES, NodeId, Purpose, TimerPurpose};
use consensus_simulation::simulation::{EventKind, MessageStatus, MilestoneKind};
use consensus_simulation::trace::{TraceEvent, TraceMessage};
use std::collections::BTreeMap;

/// The cost of a command.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    /// The number of consecutive message rounds from the request to the reply, or until now.
    pub delays: u32,
    /// The messages between different nodes, those after the reply included.
    pub messages: u32,
    /// The writes to the disks of all nodes.
    pub writes: u32,
    /// Whether an election took place or was attempted before the reply. Its cost is not counted.
    pub(crate) has_election: bool,
}

/// The messages of one kind from one node to another.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct KindOnLink {
    kind: u8,
    from: NodeId,
    to: NodeId,
}

/// The `n`-th message of a kind on any link.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct NthOfKind {
    kind: u8,
    n: u32,
}

/// Adds up the cost of a command, event by event.
pub(super) struct Meter {
    command: Command,
    /// Whether the protocol is a leaderless log, where the commands of an epoch share all its messages.
    is_leaderless: bool,
    /// The epoch of the latest message that carried the command. Once set, it does not change after the reply.
    epoch: Option<u64>,
    /// The round of each attributed message in flight, by message id.
    in_flight: BTreeMap<u32, u32>,
    /// The highest round that each node has received.
    received_round: [u32; MAX_NODES],
    /// The number of attributed messages so far, for each kind and link.
    sent: BTreeMap<KindOnLink, u32>,
    /// The round that the n-th messages of a kind share on all links.
    rounds: BTreeMap<NthOfKind, u32>,
    /// The sorted numbers of the events that handled the request or an attributed message.
    attributed_handlers: Vec<u32>,
    /// The sorted numbers of the events that handled a message with only other commands.
    other_handlers: Vec<u32>,
    /// The sorted numbers of the events in which a node timed out.
    timeout_handlers: Vec<u32>,
    /// The node and event number of each attributed handler whose write is not durable yet.
    pending_writes: Vec<(NodeId, u32)>,
    is_answered: bool,
    pub cost: Cost,
}

impl Meter {
    pub(super) fn new(command: Command, protocol: &AnyProtocol) -> Meter {
        Meter {
            command,
            is_leaderless: protocol.is_leaderless_log(),
            epoch: None,
            in_flight: BTreeMap::new(),
            received_round: [0; MAX_NODES],
            sent: BTreeMap::new(),
            rounds: BTreeMap::new(),
            attributed_handlers: Vec::new(),
            other_handlers: Vec::new(),
            timeout_handlers: Vec::new(),
            pending_writes: Vec::new(),
            is_answered: false,
            cost: Cost::default(),
        }
    }

    /// Returns whether the client has its reply, and no message or write for the command is under way.
    pub(crate) fn is_settled(&self) -> bool {
        self.is_answered && self.in_flight.is_empty() && self.pending_writes.is_empty()
    }

    /// Accounts for the next event of the trace.
    pub(crate) fn add(&mut self, event: &TraceEvent) {
        let node = event.event.node.index();
        let arrived_round = self.remove_in_flight(event);
        self.received_round[node] = self.received_round[node].max(arrived_round.unwrap_or(0));
        // An unattributed message can also complete the command: in Lamport's total order, any later timestamp does.
        if self.is_delivered_on_message(event) {
            self.received_round[node] = self.received_round[node].max(1);
        }

        if arrived_round.is_some() || event.request == Some(self.command) {
            self.attribute_handler(event);
        } else if event.message.as_ref().is_some_and(|message| !message.contents.commands.is_empty()) {
            self.other_handlers.push(event.number);
        }
        if event.times_out() {
            self.timeout_handlers.push(event.number);
        }

        if !self.is_answered && is_election_event(event) {
            self.cost.has_election = true;
        }

        let sending_handlers = self.count_sent_messages(event);
        self.count_write(event, &sending_handlers);
        if event.answered.contains(&self.command) {
            self.is_answered = true;
            self.cost.delays = self.received_round[node];
        } else if !self.is_answered {
            self.cost.delays = self.cost.delays.max(arrived_round.unwrap_or(0));
        }
    }

    /// Attributes the handler of `event`, and any disk write that it requests, to the command.
    fn attribute_handler(&mut self, event: &TraceEvent) {
        self.attributed_handlers.push(event.number);
        if event.effects.iter().any(|effect| matches!(effect, Effect::Persist)) {
            self.pending_writes.push((event.event.node, event.number));
        }
    }

    /// Stops tracking a message that arrives or is lost in `event`. Returns its round if it is attributed and arrives.
    fn remove_in_flight(&mut self, event: &TraceEvent) -> Option<u32> {
        let message = event.message.as_ref()?;
        match event.event.kind {
            EventKind::Arrive => self.in_flight.remove(&message.id),
            EventKind::Lose | EventKind::Drop => {
                self.in_flight.remove(&message.id);
                None
            }
            _ => None,
        }
    }

    /// Counts the attributed messages sent in `event`, and returns the event numbers of the handlers that sent them.
    fn count_sent_messages(&mut self, event: &TraceEvent) -> Vec<u32> {
        let mut sending_handlers = Vec::new();
        // Duplicates that the network creates cost the protocol nothing.
        for message in event.sent.iter().filter(|message| message.original == message.id) {
            if self.try_attribute(message) {
                self.count_message(message);
                sending_handlers.push(message.handler);
            }
        }
        sending_handlers
    }

    /// Counts a write for the command that `event` makes durable, and stops tracking finished and lost writes.
    fn count_write(&mut self, event: &TraceEvent, sending_handlers: &[u32]) {
        let delivers_command = event.delivered.iter().any(|delivery| delivery.command == self.command);
        // A follower often learns of the commit from the message that brings it the next entry.
        let stores_other_command = !self.is_leaderless
            && event.durable.iter().any(|handler| self.other_handlers.binary_search(handler).is_ok());
        let is_attributed = |handler: &u32| {
            (delivers_command && !stores_other_command)
                || sending_handlers.contains(handler)
                || self.attributed_handlers.binary_search(handler).is_ok()
        };
        if event.durable.iter().any(is_attributed) {
            self.cost.writes += 1;
        }
        self.pending_writes.retain(|(node, handler)| {
            let is_lost = event.event.kind == EventKind::Crash && *node == event.event.node;
            !is_lost && !event.durable.contains(handler)
        });
    }

    /// Returns whether the node of an event delivers the command when a message from another node arrives.
    fn is_delivered_on_message(&self, event: &TraceEvent) -> bool {
        let delivers = |effect: &Effect| matches!(effect, Effect::Deliver { command, .. } if *command == self.command);
        event.event.kind == EventKind::Arrive
            && event.event.node != event.event.peer
            && event.effects.iter().any(delivers)
    }

    /// Returns whether a message is attributed to the command, and updates the command's epoch.
    fn try_attribute(&mut self, message: &TraceMessage) -> bool {
        let contents = &message.contents;
        let carries_command = contents.commands.iter().any(|(_, command)| *command == self.command);
        if carries_command && (!self.is_answered || self.epoch.is_none()) {
            self.epoch = Some(contents.epoch);
        }
        match contents.purpose {
            Purpose::Alive => false,
            _ if self.is_leaderless => self.epoch == Some(contents.epoch),
            _ if contents.commands.is_empty() => self.attributed_handlers.binary_search(&message.handler).is_ok(),
            _ => carries_command,
        }
    }

    /// Counts a message and assigns its round.
    ///
    /// The n-th messages of one kind share a round on all links, even if a slow node hears of the next round before it
    /// sends its own. A message sent after a timeout starts a new round.
    fn count_message(&mut self, message: &TraceMessage) {
        let record = message.record;
        let mut round = self.received_round[record.from.index()];
        if record.from != record.to {
            self.cost.messages += 1;
            let link_key = KindOnLink { kind: record.kind, from: record.from, to: record.to };
            let count_on_link = self.sent.entry(link_key).or_default();
            *count_on_link += 1;

            round += 1;
            let follows_timeout = self.timeout_handlers.binary_search(&message.handler).is_ok();
            if !follows_timeout {
                let round_key = NthOfKind { kind: record.kind, n: *count_on_link };
                round = *self.rounds.entry(round_key).or_insert(round);
            }
        }
        if record.status == MessageStatus::InFlight {
            self.in_flight.insert(message.id, round);
        }
    }
}

/// Returns whether an election timer fires or a node is elected in `event`.
fn is_election_event(event: &TraceEvent) -> bool {
    event.timer == Some(TimerPurpose::Election)
        || event.milestones.iter().any(|kind| matches!(kind, MilestoneKind::Elected { .. }))
}
