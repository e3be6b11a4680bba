//! Reads the events of a run, and finds the items of its story.
//!
//! | module | task |
//! |---|---|
//! | [`requests`], [`answers`], [`votes`] | find the items about messages |
//! | [`commits`], [`estimates`], [`lies`], [`losses`], [`results`] | find all other items |
//! | [`rounds`], [`threads`] | relate messages to each other |
//! | [`echoes`] | counts the votes that go to all nodes |
//! | [`support`] | counts what a node has received towards a quorum |
//! | [`notes`] | finds what has led to an item |

mod answers;
mod commits;
mod echoes;
mod estimates;
mod lies;
mod losses;
mod notes;
mod requests;
mod results;
mod rounds;
mod support;
mod threads;
mod votes;

use super::claim::Reason;
use super::epochs::EpochHistory;
use super::item::{Item, Note, Thread, VoteRecord};
use super::phrases;
use crate::protocols::narration::{Narration, Part};
use crate::state::run;
use consensus_engine::erased::AnyProtocol;
use consensus_engine::internal::trace::{TraceEvent, Tracer};
use consensus_engine::protocol::{Command, NodeId};
use consensus_engine::scenario::Scheduler;
use consensus_engine::simulation::{EventKind, World};
use indexmap::IndexMap;
use std::rc::Rc;

/// What identifies a group of items that is not a round of messages.
#[derive(Clone, PartialEq, Eq, Hash)]
enum Topic {
    /// The faults of one instant, µs.
    Faults(u64),
    Disturbances,
    Delivered(Command),
    /// A rule with its operands, and the number of its thread.
    Applied(&'static str, Vec<String>, Option<u32>),
    Removed,
    CaughtUp,
}

impl Topic {
    fn applied(reason: &Reason, thread: Option<Thread>) -> Topic {
        Topic::Applied(reason.rule, reason.operands.clone(), thread.map(|thread| thread.number))
    }
}

/// The numbers of the groups of items.
#[derive(Default)]
struct Groups {
    by_topic: IndexMap<Topic, u32>,
    count: u32,
}

impl Groups {
    fn create(&mut self) -> u32 {
        self.count += 1;
        self.count
    }

    /// Returns the group of a topic, which is created on its first use.
    fn of(&mut self, topic: Topic) -> u32 {
        let new = self.create();
        *self.by_topic.entry(topic).or_insert(new)
    }
}

/// Reads a run.
pub struct Reader {
    tracer: Tracer,
    /// The items that have not been taken yet.
    pub items: Vec<Item>,
    pub epochs: EpochHistory,
    votes: IndexMap<NodeId, VoteRecord>,
    groups: Groups,
    rounds: Vec<rounds::Round>,
    index: rounds::Index,
    arrivals: notes::Arrivals,
    polls: echoes::Polls,
    lies: lies::Lies,
    results: results::Results,
}

impl Reader {
    /// Prepares to read the events that follow in `world`.
    pub fn new(world: World) -> Reader {
        let (items, groups, rounds, index, arrivals, polls) = Default::default();
        let lies = lies::Lies { has_begun: !world.lying().is_empty(), ..Default::default() };
        let results = results::Results { lagging: results::lagging(&world), ..Default::default() };
        let (epochs, votes) = Default::default();
        Reader {
            tracer: Tracer::new(world),
            items,
            epochs,
            votes,
            groups,
            rounds,
            index,
            arrivals,
            polls,
            lies,
            results,
        }
    }

    /// Drops the items so far, because the story begins here.
    pub fn begin_story(&mut self) {
        let notes = self.items.drain(..).flat_map(|item| item.notes);
        self.results.untold = notes.filter(|note| matches!(note, Note::CutShort { .. })).collect();
    }

    /// Returns the world after the last event that was read.
    pub fn world(&self) -> &World {
        self.tracer.world()
    }

    /// Reads one event. Returns `false` if the run has no further event.
    pub fn read(&mut self) -> bool {
        let Some(seen) = self.tracer.goes_on().then(|| self.tracer.next()).flatten() else { return false };
        let known = self.items.len();
        self.epochs.record(&seen, self.protocol().problem);
        self.read_arrival(&seen);
        self.read_consent(&seen);
        self.read_loss(&seen);
        self.read_fault(&seen);
        if seen.event.runs_handler() {
            self.read_changes(&seen);
        }
        self.read_estimates(&seen);
        if self.is_log() {
            self.read_election(&seen);
        }
        // Without a leader, a node commits one epoch before it sends the messages of the next one.
        if self.protocol().is_leaderless_log() {
            self.read_deliveries(&seen);
            self.read_messages(&seen);
        } else {
            self.read_messages(&seen);
            self.read_deliveries(&seen);
        }
        self.read_unsent(&seen);
        self.read_violation(&seen);
        self.read_lie(seen.number, known);
        true
    }

    /// Returns whether a script or a person picks each message. Then the order of single messages matters.
    pub fn is_manual(&self) -> bool {
        self.world().network().manual() || self.world().scenario().network.scheduler != Scheduler::Random
    }

    /// Returns the event `number` if its effects waited for the disk until the event `seen`. Otherwise returns `seen`.
    fn handler(&self, seen: &Rc<TraceEvent>, number: u32) -> Rc<TraceEvent> {
        self.tracer.handler(seen.event.node, number).unwrap_or(seen).clone()
    }

    /// Returns the event whose effects are carried out in `seen`. That is an earlier event if `seen` ends a disk write.
    fn acting(&self, seen: &Rc<TraceEvent>) -> Rc<TraceEvent> {
        self.handler(seen, if seen.event.kind == EventKind::Write { seen.event.cause } else { seen.number })
    }

    fn protocol(&self) -> &'static AnyProtocol {
        self.world().scenario().protocol
    }

    pub fn narration(&self) -> &'static Narration {
        phrases::narration(self.protocol())
    }

    fn has_phrases(&self) -> bool {
        phrases::exist(self.protocol())
    }

    /// Returns whether the nodes [echo](Part::Echo) each command. A new leader then gives a command a new round.
    fn has_echoes(&self) -> bool {
        self.narration().has(Part::Echo)
    }

    fn is_log(&self) -> bool {
        run::is_log(self.world())
    }
}
