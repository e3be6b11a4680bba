//! Creates the narration items for faults, won elections and violated properties.
//!
//! A *round* is one request sent to several nodes, and a *thread* is a chain of causally related rounds. Items in the
//! same *group* merge into one narrated step.

use super::{GroupKey, Reader};
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{BeatClaim, Fault, Support};
use crate::beats::entry::Entry;
use crate::beats::item::{Item, Note, ThreadKind};
use crate::beats::reasons;
use consensus_protocols::protocol::pseudocode::Operand;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::{EventKind, MilestoneKind, World};
use consensus_simulation::trace::TraceEvent;
use consensus_views::perspective::Perspective;
use consensus_views::protocols::narration::RuleUsage;
use consensus_views::state::cluster::Cluster;
use consensus_views::state::origin::is_broken_variant;
use consensus_views::state::run;
use consensus_views::state::violation::BrokenGuarantee;
use indexmap::IndexSet;
use std::rc::Rc;

/// The number of events after a violation within which two nodes are expected to disagree because of it.
const CONSEQUENCE_EVENTS: u32 = 1000;

/// The number of log entries by which a node can trail the others without counting as lagging.
const MAX_NORMAL_LAG: u64 = 2;
/// The number of recent rounds that are searched for those of a won election.
const RECENT_ROUNDS: usize = 64;

/// The state that is needed to recognise later results.
#[derive(Clone, Default)]
pub(crate) struct Results {
    /// The rules that nodes have applied, with their operands.
    pub applied: IndexSet<(NodeId, &'static str, Vec<String>)>,
    /// The items that wait for the disk of their node, each with the number of writes that it waits for.
    pub unwritten: Vec<(usize, Item)>,
    pub last_election: Option<Election>,
    /// The entries that have left a log since the last election.
    pub removed: IndexSet<Entry>,
    /// The broadcasts that a crash interrupted before the narration began. The first decision mentions them.
    pub earlier_partial_broadcasts: Vec<Note>,
    /// The nodes that a fault may have left behind.
    pub lagging: NodeSet,
    /// The lagging nodes whose logs are long enough by now, but have gaps or entries that are not the committed ones.
    pub lagging_with_gaps: NodeSet,
    pub last_violation: Option<Violation>,
}

#[derive(Clone, Copy)]
pub(super) struct Election {
    /// The event whose handler won the election. That handler's messages announce the new leader.
    pub winning_event: u32,
    /// The group of the election's item.
    pub group: u32,
}

#[derive(Clone, Copy)]
pub(crate) struct Violation {
    event: u32,
    nodes_disagree: bool,
}

/// Returns the nodes that are behind the others.
pub(crate) fn lagging(world: &World) -> NodeSet {
    run::nodes(world)
        .filter(|node| world.application(*node).position + MAX_NORMAL_LAG < world.max_delivered_index())
        .collect()
}

impl Reader {
    /// Adds an item if the event injects or repairs a fault.
    pub(super) fn read_fault(&mut self, traced: &TraceEvent) {
        let TraceEvent { number, event, .. } = traced;
        let mut fault = Fault { number: *number, event: *event, led: traced.was_leader(), sides: Vec::new() };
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

        // Any fault that affects more than one message can leave nodes behind.
        if messages.is_empty() {
            self.results.lagging = lagging(world);
            self.results.lagging_with_gaps = self.results.lagging_with_gaps.intersection(self.results.lagging);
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

    /// Adds an item if a node becomes the leader in this event.
    pub(super) fn read_election(&mut self, traced: &Rc<TraceEvent>) {
        let Some(epoch) = self.world().account().victory_in(traced.number).map(|victory| victory.epoch) else { return };
        let handler_call = &*self.acting_call(traced);
        let world = self.world();
        let node = handler_call.event.node;
        let has_stepped_down =
            self.is_built_in() && world.cluster().summary(node).is_some_and(|summary| !summary.leads);
        let claim = BeatClaim::Leads {
            node,
            epoch,
            // A node that wins when a message arrives has just completed a quorum.
            elected: handler_call.event.kind == EventKind::Arrive && self.is_correct_protocol(),
            // An election takes effect after its disk write, by which time the node may have been deposed.
            ended: traced.event.kind == EventKind::Write && (has_stepped_down || world.leadership(node).is_none()),
            reason: reasons::first(world, handler_call, RuleUsage::Remark),
        };
        let notes = Vec::from_iter(self.election_quorum(handler_call));
        self.results.removed.clear();

        // The election is over, so its remaining messages no longer matter.
        let round = self.causing_round(handler_call).or(self.last_round(node));
        let thread = round.map(|round| self.rounds[round].thread).filter(|thread| thread.kind == ThreadKind::Attempt);
        for round in self.rounds.iter_mut().rev().take(RECENT_ROUNDS) {
            if Some(round.thread) == thread {
                round.settled = true;
            }
        }

        let group = self.groups.create();
        self.results.last_election = Some(Election { winning_event: handler_call.number, group });
        self.items.push(Item { notes, ..Item::new(traced.number, node, claim).within(thread, Some(group)) });
    }

    /// Returns a note on the quorum that elected the handler's node, if it is known.
    fn election_quorum(&self, handler_call: &TraceEvent) -> Option<Note> {
        if !self.votes_all_to_all() {
            return self.completed_quorum(handler_call);
        }
        if !self.is_correct_protocol() {
            return None;
        }
        // In PBFT, the rule that starts a view has the quorum as its second operand.
        let world = self.world();
        reasons::applied(world, handler_call, |used| used == RuleUsage::Remark).find_map(|reason| {
            match reason.values[..] {
                [_, Operand::Nodes(from)] => {
                    Some(Note::Support(Support { node: handler_call.event.node, from, need: world.quorum() }))
                }
                _ => None,
            }
        })
    }

    /// Returns whether the protocol is built in and not a broken variant. Only then does a result imply a quorum.
    pub(super) fn is_correct_protocol(&self) -> bool {
        self.is_built_in() && !is_broken_variant(self.world().scenario())
    }

    /// Adds an item if the event violates a property, or makes nodes disagree as a result of an earlier violation.
    ///
    /// One bug can thus get two items: first a leader lacks a committed entry, and later two nodes apply different
    /// commands at that index.
    pub(super) fn read_violation(&mut self, traced: &TraceEvent) {
        let number = traced.number;
        let node = traced.event.node;
        let world = self.world();
        let violates = self.world().account().violation().is_some_and(|(event, _)| event == traced.number);
        let delivers = !traced.delivered.is_empty();
        let may_be_consequence = match self.results.last_violation {
            Some(Violation { event, nodes_disagree }) => {
                delivers && !nodes_disagree && number < event + CONSEQUENCE_EVENTS
            }
            None => world.monitor().violated().is_some(),
        };
        if !violates && !may_be_consequence {
            return;
        }
        let Some(broken) = BrokenGuarantee::of(world) else { return };
        self.results.last_violation =
            Some(Violation { event: broken.event, nodes_disagree: broken.disagreement.is_some() });
        if broken.event == number {
            let item = Item::new(number, node, BeatClaim::Violated { property: broken.name, why: broken.why });
            self.items.push(Item { position: broken.disagreement.map(|fork| fork.index), ..item });
        }
    }
}
