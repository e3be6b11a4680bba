//! Finds faults and results: elections, deliveries, changed logs and violations.

use super::{Reader, Topic};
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

/// The number of positions by which a node can be behind without lagging.
const USUAL_LAG: u64 = 2;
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
    /// The broadcasts that were cut short before the story. The first decision recalls them.
    pub untold: Vec<Note>,
    /// The nodes that a fault may have left behind.
    pub lagging: NodeSet,
    /// The lagging nodes whose logs are long enough by now, but have gaps or entries that are not the committed ones.
    pub incomplete: NodeSet,
    /// The event of the last violation that was found, and whether nodes disagree because of it.
    pub violation: Option<(u32, bool)>,
}

/// Returns the nodes that are behind the others.
pub fn lagging(world: &World) -> NodeSet {
    run::nodes(world).filter(|node| world.application(*node).position + USUAL_LAG < world.frontier()).collect()
}

impl Reader {
    pub(super) fn read_fault(&mut self, seen: &TraceEvent) {
        let TraceEvent { number, event, .. } = seen;
        let mut fault = Fault { number: *number, event: *event, led: seen.has_led(), sides: Vec::new() };
        let mut messages = Vec::new();
        let topic = match event.kind {
            EventKind::Drop | EventKind::Duplicate | EventKind::Delay => {
                // A lost heartbeat is not worth a beat.
                let Some(message) =
                    BeatMessage::about(seen).filter(|message| self.index.by_message.contains_key(&message.id))
                else {
                    return;
                };
                messages.push(message);
                Topic::Disturbances
            }
            EventKind::Rule | EventKind::TakeOver => return,
            _ if seen.milestones.contains(&MilestoneKind::Fault) => Topic::Faults(event.at),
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
        let group = Some(self.groups.of(topic));
        let notes = Vec::from_iter(match event.kind {
            EventKind::Crash => self.cut_short(event.node),
            EventKind::Partition | EventKind::Cut => self.stopped(),
            _ => None,
        });
        self.items.push(Item {
            group,
            messages,
            notes,
            ..Item::new(*number, event.node, BeatClaim::Faults(vec![fault]))
        });
    }

    /// Finds what has changed in the node of an event: its role and its log.
    pub(super) fn read_changes(&mut self, handler: &TraceEvent) {
        let (number, node, before) = (handler.number, handler.event.node, handler.before.as_deref());
        let world = self.world();
        let Some(summary) = world.cluster().summary(node) else { return };
        let mut claims = Vec::new();
        if handler.has_led() && !summary.leads && self.is_log() {
            claims.push((None, BeatClaim::StepsDown { node, reason: reasons::first(world, handler, Use::StepDown) }));
        }
        let nodes = NodeSet::of(node);
        let is_gone =
            |old: &Entry| old.position >= summary.first && Entry::in_log(world, node, old.position) != Some(*old);
        let tail = before.iter().flat_map(|node| &node.tail).map(|(position, old)| Entry::new(world, *position, *old));
        let gone: Vec<Entry> = tail.filter(is_gone).collect();
        let commands: Vec<Command> = gone.iter().map(|entry| entry.command).collect();
        let recovered =
            before.is_some_and(|node| node.role == NodeRole::Recovering) && !world.cluster().recovering(node);
        let was_behind =
            before.map_or(0, |node| node.summary.last) < world.frontier() || self.results.incomplete.contains(node);
        let is_long_enough = handler.received().is_some()
            && !summary.leads
            && self.results.lagging.contains(node)
            && was_behind
            && summary.last >= world.frontier();
        let catches_up = is_long_enough && (!self.is_log() || has_committed_log(world, node));
        // The call for an election tells that the votes of the old epoch are void.
        let leaves = self.has_echoes() && world.cluster().role(node).is_some_and(NodeRole::in_election);
        let lies = world.lying().contains(node);
        if self.is_log() && !commands.is_empty() && !leaves && !lies {
            claims.push((Some(Topic::Removed), BeatClaim::Removed { nodes, commands }));
        } else if recovered {
            claims.push((None, BeatClaim::Recovered { node }));
        } else if self.is_log() && catches_up && !lies {
            claims.push((Some(Topic::CaughtUp), BeatClaim::CaughtUp { nodes }));
        }
        let is_later =
            |epoch: &u64| handler.received().is_some() && before.is_some_and(|old| old.summary.epoch < *epoch);
        let later_epoch = Some(summary.epoch).filter(is_later);
        let rules = reasons::beats(world, handler);
        // A message that is held back belongs to its broadcast.
        let thread = if self.is_log() { None } else { self.cause(handler).map(|round| self.rounds[round].thread) };
        // A rule is told only once for the same node and operands.
        let applied = &mut self.results.applied;
        for reason in rules.into_iter().filter(|reason| applied.insert((node, reason.rule, reason.operands.clone()))) {
            claims.push((Some(Topic::applied(&reason, thread)), BeatClaim::Applied { nodes, reason }));
        }
        if catches_up {
            self.results.lagging.remove(node);
            self.results.incomplete.remove(node);
        } else if is_long_enough {
            self.results.incomplete.insert(node);
        } else if summary.leads {
            // A leader fills its own gaps, which is not told as catching up.
            self.results.incomplete.remove(node);
        }
        for (topic, claim) in claims {
            if let (BeatClaim::Recovered { .. }, Some(round)) = (&claim, self.cause(handler)) {
                self.rounds[round].settled = true;
            }
            let messages = BeatMessage::about(handler).into_iter().collect();
            let group = topic.map(|topic| self.groups.of(topic));
            let (notes, position) = match claim {
                BeatClaim::StepsDown { .. } if lies => (vec![Note::FirstFace], None),
                BeatClaim::StepsDown { .. } => (Vec::from_iter(later_epoch.map(Note::LaterEpoch)), None),
                BeatClaim::Removed { .. } => {
                    (vec![self.removal(node, &gone)], gone.first().map(|entry| entry.position))
                }
                _ => (Vec::new(), None),
            };
            self.items.push(Item { thread, group, position, messages, notes, ..Item::new(number, node, claim) });
        }
    }

    /// Adds entries to those that have been removed, and notes what has become of all of them.
    fn removal(&mut self, node: NodeId, gone: &[Entry]) -> Note {
        self.results.removed.extend(gone);
        Note::Removed { node, entries: gone.to_vec(), fates: fates(self.world(), self.results.removed.iter()) }
    }

    /// Finds a node that has become the leader of a log.
    pub(super) fn read_election(&mut self, seen: &Rc<TraceEvent>) {
        let elected =
            |kind: &MilestoneKind| if let MilestoneKind::Elected { epoch } = kind { Some(*epoch) } else { None };
        let Some(epoch) = seen.milestones.iter().find_map(elected) else { return };
        let (handler, world) = (&*self.acting(seen), self.world());
        let node = handler.event.node;
        let has_left = self.has_phrases() && world.cluster().summary(node).is_some_and(|own| !own.leads);
        let is_remark = |used| used == Use::Remark;
        let reports = reasons::applied(world, handler, is_remark).find_map(|reason| match reason.values[..] {
            [_, Operand::Nodes(from)] if self.has_echoes() => Some(Support { node, from, need: world.quorum() }),
            _ => None,
        });
        let quorum = if self.has_echoes() {
            reports.filter(|_| self.is_trusted()).map(Note::Support)
        } else {
            self.completed_quorum(handler)
        };
        let claim = BeatClaim::Leads {
            node,
            epoch,
            elected: handler.event.kind == EventKind::Arrive && self.is_trusted(),
            ended: seen.event.kind == EventKind::Write && (has_left || world.leadership(node).is_none()),
            reason: reasons::first(world, handler, Use::Remark),
        };
        let notes = Vec::from_iter(quorum);
        self.results.removed.clear();
        let round = self.cause(handler).or(self.last_round(node));
        let thread = round.map(|round| self.rounds[round].thread).filter(|thread| thread.kind == ThreadKind::Attempt);
        self.rounds
            .iter_mut()
            .rev()
            .take(RECENT_ROUNDS)
            .filter(|round| Some(round.thread) == thread)
            .for_each(|round| round.settled = true);
        let group = self.groups.create();
        self.results.election = Some((handler.number, group));
        self.items.push(Item { notes, ..Item::new(seen.number, node, claim).within(thread, Some(group)) });
    }

    pub(super) fn read_deliveries(&mut self, seen: &Rc<TraceEvent>) {
        let (number, node) = (seen.number, seen.event.node);
        // A node that restarts delivers again what is on its disk.
        let restarts = seen.event.kind == EventKind::Start
            && self.world().frontier() > 0
            && seen.milestones.iter().all(|kind| !matches!(kind, MilestoneKind::Delivered { .. }));
        let deliveries = &seen.delivered;
        if deliveries.is_empty() || restarts {
            return;
        }
        if self.is_log() {
            let first = deliveries.iter().filter(|delivery| is_first(seen, delivery) && delivery.applied);
            return self.read_commit(seen, &first.collect::<Vec<_>>());
        }
        let handler = &*self.acting(seen);
        let all: Vec<Reason> = reasons::applied(self.world(), handler, |used| used == Use::Delivery).collect();
        let (reason, has_reason_each) = (all.first().cloned(), all.len() == deliveries.len());
        let decides = self.protocol().problem == Problem::Consensus;
        for (index, delivery) in deliveries.iter().enumerate() {
            let command = delivery.command;
            let before = if decides {
                !is_first(seen, delivery) && self.is_decided(node, command)
            } else {
                self.groups.by_topic.contains_key(&Topic::Delivered(command))
            };
            let thread = if decides {
                self.cause(handler).or(self.last_round(node)).map(|round| self.rounds[round].thread)
            } else {
                self.index.by_command.get(&command).copied()
            };
            let brings = |message: &BeatMessage| message.commands().any(|carried| carried == command);
            let by_quorum = decides && self.cause(handler).is_some();
            let told = match decides {
                false if has_reason_each => Some(all[index].clone()),
                _ => reason.clone().filter(|_| decides || index > 0),
            };
            // A message that meets the condition for a delivery need not carry what is delivered.
            let releases = !decides && has_reason_each;
            let causes = |message: &BeatMessage| releases || !by_quorum && brings(message);
            let messages = Vec::from_iter(BeatMessage::about(handler).filter(causes));
            let claim = BeatClaim::Delivered { nodes: NodeSet::of(node), command, before, reason: told };
            let group = Some(self.groups.of(Topic::Delivered(command)));
            let mut notes = Vec::from_iter(reason.as_ref().and_then(|reason| self.counted(handler, reason)));
            if decides && notes.is_empty() {
                notes.append(&mut self.results.untold);
            }
            notes.extend(
                (!decides && index > 0 && reason.is_some()).then(|| Note::Waited(deliveries[index - 1].command)),
            );
            let origin = thread.map(|thread| thread.node).filter(|_| !decides && self.world().needed_node().is_none());
            if let Some((origin, message)) = origin.zip(messages.first())
                && brings(message)
                && message.from != origin
                && self.world().network().blocked(origin, node)
            {
                notes.push(Note::Relayed { node, by: message.from });
            }
            self.items.push(Item { thread, group, messages, notes, ..Item::new(number, node, claim) });
        }
    }

    /// Returns whether the protocol is built in and unbroken. Only then is a result known to rest on a quorum.
    pub(super) fn is_trusted(&self) -> bool {
        self.has_phrases() && !is_broken_variant(self.world().scenario())
    }

    /// Returns whether another node has decided the same value.
    fn is_decided(&self, node: NodeId, command: Command) -> bool {
        let others = run::nodes(self.world()).filter(|other| *other != node);
        let mut decisions = others.flat_map(|other| self.world().application(other).delivered.iter());
        decisions.any(|decision| decision.command.value == command.value)
    }

    pub(super) fn read_violation(&mut self, seen: &TraceEvent) {
        let (number, node, world) = (seen.number, seen.event.node, self.world());
        let violates = seen.milestones.iter().any(|kind| matches!(kind, MilestoneKind::Violated { .. }));
        let delivers = !seen.delivered.is_empty();
        let follows = match self.results.violation {
            Some((event, disagree)) => delivers && !disagree && number < event + CONSEQUENCE_EVENTS,
            None => world.monitor().violated().is_some(),
        };
        let Some(broken) = (violates || follows).then(|| BrokenGuarantee::of(world)).flatten() else { return };
        self.results.violation = Some((broken.event, broken.disagreement.is_some()));
        if broken.event == number {
            let item = Item::new(number, node, BeatClaim::Violated { property: broken.name, why: broken.why });
            self.items.push(Item { position: broken.disagreement.map(|fork| fork.place), ..item });
        }
    }
}
