//! Creates the narration items for faults and outcomes: won elections, deliveries, log changes and violations.
//!
//! A *round* is one request sent to several nodes, and a *thread* is a chain of causally related rounds. Items in the
//! same *group* merge into one narrated step. `World::frontier` is the highest log index that any node has applied.

use super::{GroupKey, Reader};
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{BeatClaim, Fault, Reason, Support};
use crate::beats::entry::{Entry, fates, has_committed_log};
use crate::beats::item::{Item, Note, ThreadKind};
use crate::beats::reasons;
use crate::perspective::Perspective;
use crate::protocols::narration::Use;
use crate::state::cluster::Cluster;
use crate::state::deliveries::is_first;
use crate::state::origin::is_broken_variant;
use crate::state::run;
use crate::state::violation::BrokenGuarantee;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::pseudocode::Operand;
use consensus_engine::protocol::{Command, NodeId, NodeRole, NodeSet, Problem};
use consensus_engine::simulation::{EventKind, MilestoneKind, World};
use indexmap::IndexSet;
use std::rc::Rc;

/// The number of events after a violation within which two nodes are expected to disagree because of it.
const CONSEQUENCE_EVENTS: u32 = 1000;

/// The number of log entries by which a node can trail the others without counting as lagging.
const MAX_NORMAL_LAG: u64 = 2;
/// The number of recent rounds that are searched for those of a won election.
const RECENT_ROUNDS: usize = 64;

/// The state that is needed to recognise later results.
#[derive(Default)]
pub struct Results {
    /// The rules that nodes have applied, with their operands.
    pub applied: IndexSet<(NodeId, &'static str, Vec<String>)>,
    /// The items that wait for the disk of their node, each with the number of writes that it waits for.
    pub unwritten: Vec<(usize, Item)>,
    /// The handler in which the last leader of a log was elected, and the group of that item. Its messages announce it.
    pub election: Option<(u32, u32)>,
    /// The entries that have left a log since the last election.
    pub removed: IndexSet<Entry>,
    /// The broadcasts that a crash interrupted before the narration began. The first decision mentions them.
    pub earlier_partial_broadcasts: Vec<Note>,
    /// The nodes that a fault may have left behind.
    pub lagging: NodeSet,
    /// The lagging nodes whose logs are long enough by now, but have gaps or entries that are not the committed ones.
    pub incomplete: NodeSet,
    /// The event of the last violation that was found, and whether nodes disagree because of it.
    pub violation: Option<(u32, bool)>,
}

/// Returns the nodes that are behind the others.
pub fn lagging(world: &World) -> NodeSet {
    run::nodes(world).filter(|node| world.application(*node).position + MAX_NORMAL_LAG < world.frontier()).collect()
}

impl Reader {
    /// Adds an item if the event injects or repairs a fault.
    pub(super) fn read_fault(&mut self, traced: &TraceEvent) {
        let TraceEvent { number, event, .. } = traced;
        let mut fault = Fault { number: *number, event: *event, led: traced.has_led(), sides: Vec::new() };
        let mut messages = Vec::new();
        let group_key = match event.kind {
            EventKind::Drop | EventKind::Duplicate | EventKind::Delay => {
                // Ignore messages that belong to no round, such as heartbeats.
                let Some(message) =
                    BeatMessage::about(traced).filter(|message| self.index.by_message.contains_key(&message.id))
                else {
                    return;
                };
                messages.push(message);
                GroupKey::MessageFaults
            }
            EventKind::Rule | EventKind::TakeOver => return,
            _ if traced.milestones.contains(&MilestoneKind::Fault) => GroupKey::Faults(event.at),
            _ => return,
        };
        let world = self.world();
        if event.kind == EventKind::Partition {
            fault.sides =
                Cluster::of(&Perspective::everything(world), world.now()).sides.iter().map(|side| side.nodes).collect();
        }
        if messages.is_empty() {
            self.results.lagging = lagging(world);
            self.results.incomplete = self.results.incomplete.intersection(self.results.lagging);
        }
        if matches!(event.kind, EventKind::Start | EventKind::Heal | EventKind::Join | EventKind::Partition) {
            self.forget_requests();
        }
        let group = Some(self.groups.of(group_key));
        let notes = Vec::from_iter(match event.kind {
            EventKind::Crash => self.partial_broadcast(event.node),
            EventKind::Partition | EventKind::Cut => self.blocked_replies(),
            _ => None,
        });
        self.items.push(Item {
            group,
            messages,
            notes,
            ..Item::new(*number, event.node, BeatClaim::Faults(vec![fault]))
        });
    }

    /// Adds items for what `handler` changed at its node: stepping down, removing entries, recovering, catching up, or
    /// executing a noteworthy pseudocode rule.
    pub(super) fn read_changes(&mut self, handler: &TraceEvent) {
        let number = handler.number;
        let node = handler.event.node;
        let before = handler.before.as_deref();
        let catches_up = self.update_lagging(handler);
        let world = self.world();
        let Some(summary) = world.cluster().summary(node) else { return };
        let mut claims = Vec::new();
        if handler.has_led() && !summary.leads && self.is_log() {
            claims.push((None, BeatClaim::StepsDown { node, reason: reasons::first(world, handler, Use::StepDown) }));
        }
        let nodes = NodeSet::of(node);
        let is_removed =
            |old: &Entry| old.position >= summary.first && Entry::in_log(world, node, old.position) != Some(*old);
        let tail = before.iter().flat_map(|node| &node.tail).map(|(position, old)| Entry::new(world, *position, *old));
        let removed: Vec<Entry> = tail.filter(is_removed).collect();
        let commands: Vec<Command> = removed.iter().map(|entry| entry.command).collect();
        let recovered =
            before.is_some_and(|node| node.role == NodeRole::Recovering) && !world.cluster().recovering(node);
        // In PBFT, the narration of a view change already says that the old view's votes are discarded.
        let is_changing_view = self.has_echoes() && world.cluster().role(node).is_some_and(NodeRole::in_election);
        let is_byzantine = world.lying().contains(node);
        if self.is_log() && !commands.is_empty() && !is_changing_view && !is_byzantine {
            claims.push((Some(GroupKey::Removed), BeatClaim::Removed { nodes, commands }));
        } else if recovered {
            claims.push((None, BeatClaim::Recovered { node }));
        } else if self.is_log() && catches_up && !is_byzantine {
            claims.push((Some(GroupKey::CaughtUp), BeatClaim::CaughtUp { nodes }));
        }
        let is_later =
            |epoch: &u64| handler.received().is_some() && before.is_some_and(|old| old.summary.epoch < *epoch);
        let later_epoch = Some(summary.epoch).filter(is_later);
        let rules = reasons::beats(world, handler);
        // Without a log, the item belongs to the thread of the received message, such as a broadcast that is held back.
        let thread =
            if self.is_log() { None } else { self.causing_round(handler).map(|round| self.rounds[round].thread) };
        // A rule is narrated only once for the same node and operands.
        let applied = &mut self.results.applied;
        for reason in rules.into_iter().filter(|reason| applied.insert((node, reason.rule, reason.operands.clone()))) {
            claims.push((Some(GroupKey::applied(&reason, thread)), BeatClaim::Applied { nodes, reason }));
        }
        for (group_key, claim) in claims {
            if let (BeatClaim::Recovered { .. }, Some(round)) = (&claim, self.causing_round(handler)) {
                self.rounds[round].settled = true;
            }
            let messages = BeatMessage::about(handler).into_iter().collect();
            let group = group_key.map(|group_key| self.groups.of(group_key));
            let (notes, position) = match claim {
                BeatClaim::StepsDown { .. } if is_byzantine => (vec![Note::FirstTwin], None),
                BeatClaim::StepsDown { .. } => (Vec::from_iter(later_epoch.map(Note::LaterEpoch)), None),
                BeatClaim::Removed { .. } => {
                    (vec![self.removal(node, &removed)], removed.first().map(|entry| entry.position))
                }
                _ => (Vec::new(), None),
            };
            self.items.push(Item { thread, group, position, messages, notes, ..Item::new(number, node, claim) });
        }
    }

    /// Updates whether the handler's node is lagging. Returns `true` if it has just caught up.
    fn update_lagging(&mut self, handler: &TraceEvent) -> bool {
        let node = handler.event.node;
        let Some(summary) = self.world().cluster().summary(node) else { return false };
        if summary.leads {
            // A leader fills its own gaps, which is not narrated as catching up.
            self.results.incomplete.remove(node);
            return false;
        }
        if handler.received().is_none() || !self.results.lagging.contains(node) {
            return false;
        }
        let frontier = self.world().frontier();
        let old_last_index = handler.before.as_deref().map_or(0, |before| before.summary.last);
        let was_behind = old_last_index < frontier || self.results.incomplete.contains(node);
        if !was_behind || summary.last < frontier {
            return false;
        }
        if self.is_log() && !has_committed_log(self.world(), node) {
            self.results.incomplete.insert(node);
            return false;
        }
        self.results.lagging.remove(node);
        self.results.incomplete.remove(node);
        true
    }

    /// Records removed entries, and returns a note with the status of all entries removed since the last election.
    fn removal(&mut self, node: NodeId, removed: &[Entry]) -> Note {
        self.results.removed.extend(removed);
        Note::Removed { node, entries: removed.to_vec(), fates: fates(self.world(), self.results.removed.iter()) }
    }

    /// Adds an item if a node becomes the leader in this event.
    pub(super) fn read_election(&mut self, traced: &Rc<TraceEvent>) {
        let elected =
            |kind: &MilestoneKind| if let MilestoneKind::Elected { epoch } = kind { Some(*epoch) } else { None };
        let Some(epoch) = traced.milestones.iter().find_map(elected) else { return };
        let handler = &*self.acting_handler(traced);
        let world = self.world();
        let node = handler.event.node;
        let has_stepped_down =
            self.has_phrases() && world.cluster().summary(node).is_some_and(|summary| !summary.leads);
        let claim = BeatClaim::Leads {
            node,
            epoch,
            elected: handler.event.kind == EventKind::Arrive && self.is_correct_protocol(),
            ended: traced.event.kind == EventKind::Write && (has_stepped_down || world.leadership(node).is_none()),
            reason: reasons::first(world, handler, Use::Remark),
        };
        let notes = Vec::from_iter(self.election_quorum(handler));
        self.results.removed.clear();
        let round = self.causing_round(handler).or(self.last_round(node));
        let thread = round.map(|round| self.rounds[round].thread).filter(|thread| thread.kind == ThreadKind::Attempt);
        for round in self.rounds.iter_mut().rev().take(RECENT_ROUNDS) {
            if Some(round.thread) == thread {
                round.settled = true;
            }
        }
        let group = self.groups.create();
        self.results.election = Some((handler.number, group));
        self.items.push(Item { notes, ..Item::new(traced.number, node, claim).within(thread, Some(group)) });
    }

    /// Returns a note on the quorum that elected the handler's node, if it is known.
    fn election_quorum(&self, handler: &TraceEvent) -> Option<Note> {
        if !self.has_echoes() {
            return self.completed_quorum(handler);
        }
        if !self.is_correct_protocol() {
            return None;
        }
        // In PBFT, the rule that starts a view has the quorum as its second operand.
        let world = self.world();
        reasons::applied(world, handler, |used| used == Use::Remark).find_map(|reason| match reason.values[..] {
            [_, Operand::Nodes(from)] => {
                Some(Note::Support(Support { node: handler.event.node, from, need: world.quorum() }))
            }
            _ => None,
        })
    }

    /// Adds items for the commands that the node commits, decides or delivers in this event.
    pub(super) fn read_deliveries(&mut self, traced: &Rc<TraceEvent>) {
        // Ignore a restarting node that only replays what is on its disk.
        let restarts = traced.event.kind == EventKind::Start
            && self.world().frontier() > 0
            && traced.milestones.iter().all(|kind| !matches!(kind, MilestoneKind::Delivered { .. }));
        let deliveries = &traced.delivered;
        if deliveries.is_empty() || restarts {
            return;
        }
        if self.is_log() {
            let first = deliveries.iter().filter(|delivery| is_first(traced, delivery) && delivery.applied);
            return self.read_commit(traced, &first.collect::<Vec<_>>());
        }
        let handler = &*self.acting_handler(traced);
        let causes: Vec<Reason> = reasons::applied(self.world(), handler, |used| used == Use::Delivery).collect();
        if self.protocol().problem == Problem::Consensus {
            self.read_decisions(traced, handler, causes.first());
        } else {
            self.read_broadcast_deliveries(traced, handler, &causes);
        }
    }

    /// Adds an item for each value that the node decides in single-value consensus.
    fn read_decisions(&mut self, traced: &TraceEvent, handler: &TraceEvent, reason: Option<&Reason>) {
        let node = traced.event.node;
        let round = self.causing_round(handler);
        let thread = round.or(self.last_round(node)).map(|round| self.rounds[round].thread);
        for delivery in &traced.delivered {
            let command = delivery.command;
            let before = !is_first(traced, delivery) && self.is_decided(node, command);
            // A node that decides outside any round has learned the value from a single message, which is shown.
            let trigger = if round.is_none() { BeatMessage::about(handler) } else { None };
            let messages =
                Vec::from_iter(trigger.filter(|message| message.commands().any(|carried| carried == command)));
            let notes = match reason.and_then(|reason| self.counted(handler, reason)) {
                Some(counted) => vec![counted],
                None => std::mem::take(&mut self.results.earlier_partial_broadcasts),
            };
            let claim = BeatClaim::Delivered { nodes: NodeSet::of(node), command, before, reason: reason.cloned() };
            let group = Some(self.groups.of(GroupKey::Delivered(command)));
            self.items.push(Item { thread, group, messages, notes, ..Item::new(traced.number, node, claim) });
        }
    }

    /// Adds an item for each broadcast message that the node delivers. `causes` are the delivery rules that it
    /// executed.
    fn read_broadcast_deliveries(&mut self, traced: &TraceEvent, handler: &TraceEvent, causes: &[Reason]) {
        let node = traced.event.node;
        let has_cause_per_delivery = causes.len() == traced.delivered.len();
        for (index, delivery) in traced.delivered.iter().enumerate() {
            let command = delivery.command;
            let before = self.groups.by_key.contains_key(&GroupKey::Delivered(command));
            let thread = self.index.by_command.get(&command).copied();
            let reason = if has_cause_per_delivery {
                causes.get(index)
            } else if index > 0 {
                causes.first()
            } else {
                None
            };
            let carries_command = |message: &BeatMessage| message.commands().any(|carried| carried == command);
            // The message that satisfies a delivery rule need not carry the delivered command.
            let trigger =
                BeatMessage::about(handler).filter(|message| has_cause_per_delivery || carries_command(message));

            let mut notes = Vec::from_iter(causes.first().and_then(|cause| self.counted(handler, cause)));
            if index > 0 && !causes.is_empty() {
                notes.push(Note::DeliveredAfter(traced.delivered[index - 1].command));
            }
            if let Some(origin) = thread.map(|thread| thread.node)
                && self.world().needed_node().is_none()
                && let Some(message) = &trigger
                && carries_command(message)
                && message.from != origin
                && self.world().network().blocked(origin, node)
            {
                notes.push(Note::Relayed { node, by: message.from });
            }
            let claim = BeatClaim::Delivered { nodes: NodeSet::of(node), command, before, reason: reason.cloned() };
            let group = Some(self.groups.of(GroupKey::Delivered(command)));
            let messages = Vec::from_iter(trigger);
            self.items.push(Item { thread, group, messages, notes, ..Item::new(traced.number, node, claim) });
        }
    }

    /// Returns whether the protocol is built in and not a broken variant. Only then does a result imply a quorum.
    pub(super) fn is_correct_protocol(&self) -> bool {
        self.has_phrases() && !is_broken_variant(self.world().scenario())
    }

    /// Returns whether another node has decided the same value.
    fn is_decided(&self, node: NodeId, command: Command) -> bool {
        let others = run::nodes(self.world()).filter(|other| *other != node);
        let mut decisions = others.flat_map(|other| self.world().application(other).delivered.iter());
        decisions.any(|decision| decision.command.value == command.value)
    }

    /// Adds an item if the event violates a property, or makes nodes disagree as a result of an earlier violation.
    pub(super) fn read_violation(&mut self, traced: &TraceEvent) {
        let number = traced.number;
        let node = traced.event.node;
        let world = self.world();
        let violates = traced.milestones.iter().any(|kind| matches!(kind, MilestoneKind::Violated { .. }));
        let delivers = !traced.delivered.is_empty();
        let may_be_consequence = match self.results.violation {
            Some((event, disagree)) => delivers && !disagree && number < event + CONSEQUENCE_EVENTS,
            None => world.monitor().violated().is_some(),
        };
        if !violates && !may_be_consequence {
            return;
        }
        let Some(broken) = BrokenGuarantee::of(world) else { return };
        self.results.violation = Some((broken.event, broken.disagreement.is_some()));
        if broken.event == number {
            let item = Item::new(number, node, BeatClaim::Violated { property: broken.name, why: broken.why });
            self.items.push(Item { position: broken.disagreement.map(|fork| fork.place), ..item });
        }
    }
}
