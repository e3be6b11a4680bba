//! Replays a run and turns its events into *items*, the facts from which the narration is built.
//!
//! Items in the same *group*, such as the replies to one request, are later merged into one narrated step. A *round* is
//! one request sent to several nodes, and a *thread* is a chain of causally related rounds, such as an election.
//!
//! | module | task |
//! |---|---|
//! | [`requests`], [`answers`], [`votes`] | find the items about messages |
//! | [`deliveries`], [`commits`] | find the items about delivered commands |
//! | [`changes`], [`estimates`], [`byzantine`], [`losses`], [`results`] | find all other items |
//! | [`rounds`], [`threads`], [`retransmissions`] | relate messages to each other |
//! | [`echoes`] | counts the votes that go to all nodes |
//! | [`support`] | counts what a node has received towards a quorum |
//! | [`notes`] | finds what has led to an item |

mod answers;
mod byzantine;
mod changes;
mod commits;
mod deliveries;
mod echoes;
mod estimates;
mod losses;
mod notes;
mod requests;
mod results;
mod retransmissions;
mod rounds;
mod support;
mod threads;
mod votes;

use super::claim::Reason;
use super::epochs::EpochHistory;
use super::item::{Item, Note, Thread, VoteRecord};
use super::phrases;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{Command, Effect, NodeId};
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::{EventKind, World};
use consensus_simulation::trace::{TraceEvent, Tracer};
use consensus_views::protocols::narration::{MessageRole, Narration};
use consensus_views::state::run;
use indexmap::IndexMap;
use std::rc::Rc;

/// Identifies a group of items that does not belong to a round of messages.
#[derive(Clone, PartialEq, Eq, Hash)]
enum GroupKey {
    /// The faults injected at this time, in µs.
    Faults(u64),
    /// Dropped, duplicated and delayed messages.
    MessageFaults,
    Delivered(Command),
    /// A rule with its operands, and the number of its thread.
    Applied(&'static str, Vec<String>, Option<u32>),
    Removed,
    CaughtUp,
}

impl GroupKey {
    fn applied(reason: &Reason, thread: Option<Thread>) -> GroupKey {
        GroupKey::Applied(reason.rule, reason.operands.clone(), thread.map(|thread| thread.number))
    }
}

/// Allocates group ids.
#[derive(Clone, Default)]
struct Groups {
    by_key: IndexMap<GroupKey, u32>,
    count: u32,
}

impl Groups {
    fn create(&mut self) -> u32 {
        self.count += 1;
        self.count
    }

    /// Returns the id of the group with this key, and creates the group on first use.
    fn of(&mut self, group_key: GroupKey) -> u32 {
        let new = self.create();
        *self.by_key.entry(group_key).or_insert(new)
    }
}

/// Steps through a run, and collects the items of each event.
#[derive(Clone)]
pub(super) struct Reader {
    tracer: Tracer,
    /// The items that have not been taken yet.
    pub items: Vec<Item>,
    pub epochs: EpochHistory,
    /// The last node that has turned a command away, and the leader that it has named.
    pub last_redirect: Option<(NodeId, Option<NodeId>)>,
    /// Each node's current vote, in an election in which votes can change.
    votes: IndexMap<NodeId, VoteRecord>,
    groups: Groups,
    rounds: Vec<rounds::Round>,
    index: rounds::Index,
    arrivals: notes::Arrivals,
    /// PBFT's Prepare and Commit votes on each proposal.
    polls: echoes::Polls,
    equivocations: byzantine::Equivocations,
    results: results::Results,
}

impl Reader {
    /// Prepares to read the events that follow in `world`.
    pub(super) fn new(world: World) -> Reader {
        let equivocations =
            byzantine::Equivocations { has_begun: !world.byzantine_nodes().is_empty(), ..Default::default() };
        let results = results::Results { lagging: results::lagging(&world), ..Default::default() };
        Reader {
            tracer: Tracer::new(world),
            items: Vec::new(),
            epochs: EpochHistory::default(),
            last_redirect: None,
            votes: IndexMap::new(),
            groups: Groups::default(),
            rounds: Vec::new(),
            index: rounds::Index::default(),
            arrivals: notes::Arrivals::default(),
            polls: echoes::Polls::default(),
            equivocations,
            results,
        }
    }

    /// Starts the narration here. Discards the items so far, but remembers the broadcasts that a crash interrupted.
    pub(crate) fn begin_story(&mut self) {
        self.last_redirect = None;
        let notes = self.items.drain(..).flat_map(|item| item.notes);
        self.results.earlier_partial_broadcasts =
            notes.filter(|note| matches!(note, Note::PartialBroadcast { .. })).collect();
    }

    /// Returns the world after the last event that was read.
    pub(super) fn world(&self) -> &World {
        self.tracer.world()
    }

    /// Reads one event. Returns `false` if the run has no further event.
    ///
    /// Items are narrated in the order in which they are added, so causes are read before their effects: first what
    /// reaches the node, then how the node changes, then what it sends and delivers, and last any violation.
    pub(super) fn read(&mut self) -> bool {
        if !self.tracer.goes_on() {
            return false;
        }
        let Some(traced) = self.tracer.next() else { return false };
        let first_new_item = self.items.len();
        self.epochs.record(&traced, self.protocol().problem);
        for effect in &traced.effects {
            if let Effect::Redirect { to, .. } = *effect {
                self.last_redirect = Some((traced.event.node, to));
            }
        }
        self.read_arrival(&traced);
        self.read_grant(&traced);
        self.read_loss(&traced);
        self.read_fault(&traced);
        if traced.event.runs_handler() {
            self.read_changes(&traced);
        }
        self.read_estimates(&traced);
        if self.replicates_log() {
            self.read_election(&traced);
        }
        // Without a leader, a node commits one epoch before it sends the messages of the next one.
        if self.protocol().is_leaderless_log() {
            self.read_deliveries(&traced);
            self.read_messages(&traced);
        } else {
            self.read_messages(&traced);
            self.read_deliveries(&traced);
        }
        self.read_unsent(&traced);
        self.read_violation(&traced);
        self.read_first_equivocation(traced.number, first_new_item);
        true
    }

    /// Returns whether messages are scheduled deliberately, as by a script or the user, so that their order matters.
    pub(crate) fn is_manually_scheduled(&self) -> bool {
        self.world().network().manual() || self.world().scenario().network.scheduler != Scheduler::Random
    }

    /// Returns the handler call in event `number`, if its effects were delayed until `traced`, and otherwise `traced`
    /// itself. For example, a node grants a vote in event 7, but the reply leaves in event 9, when the vote is on disk.
    fn originating_call(&self, traced: &Rc<TraceEvent>, number: u32) -> Rc<TraceEvent> {
        self.tracer.handler(traced.event.node, number).unwrap_or(traced).clone()
    }

    /// Returns the event whose effects are carried out in `traced`. That is an earlier event if `traced` ends a disk
    /// write.
    fn acting_call(&self, traced: &Rc<TraceEvent>) -> Rc<TraceEvent> {
        self.originating_call(
            traced,
            if traced.event.kind == EventKind::Write { traced.event.cause } else { traced.number },
        )
    }

    fn protocol(&self) -> &'static AnyProtocol {
        self.world().scenario().protocol
    }

    pub(crate) fn narration(&self) -> &'static Narration {
        phrases::narration(self.protocol())
    }

    /// Returns whether the protocol is built in rather than user-written, so that the reader can rely on how it
    /// behaves. Only built-in protocols define text templates.
    fn is_built_in(&self) -> bool {
        phrases::are_defined(self.protocol())
    }

    /// Returns whether the nodes vote all-to-all on each command ([`MessageRole::Echo`]), as in PBFT. A command that a
    /// new leader proposes again then gets a new round.
    fn votes_all_to_all(&self) -> bool {
        self.narration().has(MessageRole::Echo)
    }

    /// Returns whether the protocol replicates a log.
    fn replicates_log(&self) -> bool {
        run::is_log(self.world())
    }
}
