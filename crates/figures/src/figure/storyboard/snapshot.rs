//! Captures what each node holds at one moment of a run, in the same form for every protocol.
//!
//! Each panel of a storyboard (a figure of a run's turning points) draws one such snapshot. *Epoch* is the general name
//! for a term, ballot or view.

use super::MAX_ENTRIES;
use crate::figure::{FigureError, shown_stall};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::account::open_outage;
use consensus_simulation::diagnosis::diagnose;
use consensus_simulation::diagnosis::stall::{Stall, StallWatch};
use consensus_simulation::simulation::budget::{self, Work};
use consensus_simulation::simulation::{FIRST_ONE_SHOT, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::colour::{self, Label, Names};
use consensus_views::perspective::Perspective;
use consensus_views::protocols;
use consensus_views::protocols::ben_or::votes::Votes;
use consensus_views::protocols::broadcast::orders::Orders;
use consensus_views::protocols::floodset::known_values::Knowledge;
use consensus_views::protocols::past::Past;
use consensus_views::protocols::paxos::attempts::{ACCEPTED, ACCEPTED_IN, Attempts, DECIDED};
use consensus_views::protocols::picture::Picture;
use consensus_views::state::cluster::{Cluster, Node, Status};
use consensus_views::state::entry_status::{ClusterLogs, EntryStatus, Identity};
use consensus_views::state::run;
use indexmap::IndexSet;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The pseudo-index of a node's decision, which sorts last in its row.
pub(crate) const DECISION: u64 = u64::MAX;

/// The maximum number of user commands that keep a column of their own.
const MAX_USER_COMMANDS: usize = 3;

/// A command or a value that a node holds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// Empty for a no-op.
    pub name: Rc<str>,
    pub(crate) colour: Option<u8>,
    /// The epoch in which it was written or accepted; 0 if it has none.
    pub epoch: u64,
    /// A delivered message and a decided value count as committed.
    pub status: EntryStatus,
    /// Whether another node has committed another command at this index.
    pub(crate) differs: bool,
}

impl Entry {
    fn of_value(label: &Label, status: EntryStatus) -> Entry {
        Entry { name: label.text.clone(), colour: Some(label.colour), epoch: 0, status, differs: false }
    }

    pub fn is_committed(&self) -> bool {
        self.status >= EntryStatus::Committed
    }
}

/// A node's entries by index: the log index, the order of delivery, or the number assigned to a value.
pub type Row = BTreeMap<u64, Entry>;

/// A run at one moment.
#[derive(Clone)]
pub struct Snapshot {
    pub world: World,
    pub(crate) cluster: Cluster,
    /// The protocol-specific view: logs (`Lists`), Paxos (`Attempts`), FloodSet (`Knowledge`), Ben-Or (`Votes`) or a
    /// broadcast (`Orders`).
    pub(crate) picture: Picture,
    /// Indexed by node.
    pub rows: Vec<Row>,
    /// The stall that a report of this moment has.
    pub stall: Option<Stall>,
}

impl Snapshot {
    pub(super) fn nodes(&self, wanted: impl Fn(&Node) -> bool) -> NodeSet {
        self.cluster.nodes.iter().filter(|node| wanted(node)).map(|node| node.id).collect()
    }

    pub(super) fn entry(&self, node: NodeId, index: u64) -> Option<&Entry> {
        self.rows[node.index()].get(&index)
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = (NodeId, u64, &Entry)> {
        let rows = run::nodes(&self.world).zip(&self.rows);
        rows.flat_map(|(node, row)| row.iter().map(move |(index, entry)| (node, *index, entry)))
    }

    /// Returns the leaders of a log, or the sequencers of a broadcast. A single-decree proposer does not count.
    pub(super) fn leaders(&self) -> NodeSet {
        self.nodes(|node| node.status == Status::Leads && !matches!(self.picture, Picture::Attempts(_)))
    }

    /// Returns whether the epoch of an entry is shown beside its name. In a log, it matters only until the entry is
    /// committed.
    pub(super) fn shows_epoch_of(&self, entry: &Entry) -> bool {
        match self.picture {
            Picture::Lists => !entry.is_committed() && !self.world.scenario().protocol.is_leaderless_log(),
            _ => entry.epoch > 0,
        }
    }

    /// Returns whether an entry keeps its epoch for ever, so that the same command in another epoch is another entry.
    pub(super) fn epoch_identifies_entry(&self) -> bool {
        self.picture == Picture::Lists
            && protocols::identity(self.world.scenario().protocol) == Identity::EpochAndCommand
    }

    /// Returns whether `node` has `entry` at `index`.
    pub(super) fn has_entry(&self, node: NodeId, index: u64, entry: &Entry) -> bool {
        let Some(stored) = self.entry(node, index) else { return false };
        if stored.name != entry.name {
            return false;
        }
        if !self.epoch_identifies_entry() || stored.epoch == entry.epoch {
            return true;
        }
        // The epoch of a committed entry may be unknown (0), after log compaction or in a user-written protocol.
        let has_unknown_epoch = stored.epoch == 0 || entry.epoch == 0;
        has_unknown_epoch && stored.is_committed() && entry.is_committed()
    }

    /// Returns the epoch of a node. That of a crashed node is the one on its disk, if it keeps one there.
    pub(super) fn epoch(&self, node: &Node) -> Option<u64> {
        if node.up() { Some(node.epoch) } else { run::epoch_on_disk(&self.world, node.id).map(|(epoch, _)| epoch) }
    }

    /// Returns the highest committed log index.
    pub(super) fn committed(&self) -> u64 {
        let honest = self
            .entries()
            .filter(|(node, _, entry)| entry.is_committed() && !self.world.byzantine_nodes().contains(*node));
        honest.map(|(_, index, _)| index).fold(self.world.max_delivered_index(), u64::max)
    }

    /// Returns the first index at which a Byzantine node has given two honest nodes different commands in one epoch.
    /// Returns `None` once honest nodes have committed conflicting commands.
    pub(super) fn equivocation(&self) -> Option<u64> {
        let byzantine = self.world.byzantine_nodes();
        if byzantine.is_empty() || self.picture != Picture::Lists {
            return None;
        }
        let honest = || self.entries().filter(|(node, ..)| !byzantine.contains(*node));
        if honest().any(|(.., entry)| entry.differs) {
            return None;
        }
        let has_conflict = |(_, index, entry): &(NodeId, u64, &Entry)| {
            let mut others = run::nodes(&self.world)
                .filter(|node| !byzantine.contains(*node))
                .filter_map(|node| self.entry(node, *index));
            others.any(|other| other.epoch == entry.epoch && other.name != entry.name)
        };
        honest().filter(has_conflict).map(|(_, index, _)| index).min()
    }

    /// Returns the names of the last commands that the user or a script has submitted in addition to those of the
    /// background clients. Returns none if there are no background clients.
    pub(super) fn user_commands(&self) -> Vec<Rc<str>> {
        if self.world.scenario().clients.is_none() {
            return Vec::new();
        }
        let history = self.world.clients().history().iter().rev();
        // Each such command has a one-shot client, whose id lies above those of the background clients.
        let submitted =
            history.filter(|operation| operation.command.client.0 >= FIRST_ONE_SHOT).take(MAX_USER_COMMANDS);
        submitted.map(|operation| colour::name(operation.command, self.world.values()).into()).collect()
    }

    pub(super) fn newest_epoch(&self) -> u64 {
        self.cluster.nodes.iter().map(|node| node.epoch).max().unwrap_or(0)
    }

    /// Returns the sides of the network, the largest one first.
    pub(super) fn sides(&self) -> Vec<NodeSet> {
        let mut sides: Vec<NodeSet> = self.cluster.sides.iter().map(|side| side.nodes).collect();
        sides.compact_sort_by_key(|side| std::cmp::Reverse(side.len()));
        sides
    }

    /// Returns whether a partition has no single largest side.
    pub(super) fn has_equal_sides(&self) -> bool {
        matches!(self.sides()[..], [first, second, ..] if first.len() == second.len())
    }
}

/// Takes the snapshots of a run in small steps, and gives each FloodSet value the same index in all of them.
#[derive(Clone)]
pub(super) struct Reader {
    session: Session,
    past: Rc<Past>,
    /// The moments to take, as event counts.
    moments: Vec<u32>,
    pub snapshots: Vec<Snapshot>,
    /// The world of the next snapshot, while the experiments on its stall are under way.
    examined: Option<World>,
    pub values: IndexSet<Rc<str>>,
    previous_rows: Vec<Row>,
    stall_watch: StallWatch,
}

impl Work for Reader {
    fn step(&mut self) -> bool {
        if let Some(world) = self.examined.take() {
            self.stall_watch.advance(&world, &|| false);
            if self.stall_watch.is_busy() {
                self.examined = Some(world);
            } else {
                let stall = shown_stall(&world, &mut self.stall_watch);
                self.take_snapshot(world, stall);
            }
            return true;
        }
        let Some(events) = self.moments.get(self.snapshots.len()) else { return false };
        let world = self.session.at(*events);
        // The experiments are too slow for every candidate, and most candidates clearly make progress.
        let may_stall = Some(events) == self.moments.last()
            || open_outage(&world, world.now()).is_some()
            || diagnose(&world).is_some_and(|found| found.stuck);
        if may_stall {
            self.examined = Some(world)
        } else {
            self.take_snapshot(world, None)
        }
        true
    }

    fn events(&self) -> u32 {
        self.snapshots.last().map_or(0, |snapshot| snapshot.world.events())
    }

    fn total_events(&self) -> Option<u32> {
        self.moments.last().copied()
    }
}

impl Reader {
    /// Takes a snapshot at each of `moments`. `values` are the FloodSet values that already have an index.
    pub(super) fn read(session: &Session, moments: Vec<u32>, values: IndexSet<Rc<str>>) -> Result<Reader, FigureError> {
        let mut past = Past::default();
        past.follow(session);
        let reader = Reader {
            session: session.clone(),
            past: Rc::new(past),
            moments,
            snapshots: Vec::new(),
            examined: None,
            values,
            previous_rows: Vec::new(),
            stall_watch: StallWatch::default(),
        };
        let is_same = |one: &Reader, other: &Reader| {
            one.moments == other.moments && one.session.world().trace().hash() == other.session.world().trace().hash()
        };
        budget::finish(reader, is_same).map_err(|_| FigureError::Interrupted)
    }

    fn take_snapshot(&mut self, world: World, stall: Option<Stall>) {
        let past = &self.past.clone();
        let perspective = Perspective::everything(&world);
        let cluster = Cluster::of(&perspective, world.now());
        let picture = Picture::of(&perspective, &cluster, past, 2 * MAX_ENTRIES);
        let mut rows = vec![Row::new(); cluster.nodes.len()];
        match &picture {
            Picture::Lists => read_logs(&mut rows, &perspective),
            Picture::Orders(orders) => read_deliveries(&mut rows, orders),
            Picture::Attempts(attempts) => read_acceptors(&mut rows, attempts, &perspective, past),
            Picture::Knowledge(knowledge) => self.read_floodset(&mut rows, knowledge, &cluster),
            Picture::Votes(votes) => read_estimates(&mut rows, votes),
        }
        self.snapshots.push(Snapshot { cluster, picture, rows, stall, world });
    }

    fn read_floodset(&mut self, rows: &mut [Row], knowledge: &Knowledge, cluster: &Cluster) {
        for (node, row) in rows.iter_mut().enumerate() {
            let known = knowledge.rounds.iter().rev().find_map(|round| round.known[node].as_ref());
            let values = knowledge.values.iter().zip(known.into_iter().flatten());
            for (label, _) in values.filter(|(_, is_known)| **is_known) {
                let (index, _) = self.values.insert_full(label.text.clone());
                row.insert(index as u64 + 1, Entry::of_value(label, EntryStatus::Stored));
            }
            // The picture has a crashed node's set only as of its last whole round.
            if cluster.nodes[node].status == Status::Crashed {
                row.extend(self.previous_rows.get(node).cloned().unwrap_or_default());
            }
            add_decision(row, knowledge.decisions[node].as_ref());
        }
        self.previous_rows = rows.to_vec();
    }
}

fn read_logs(rows: &mut [Row], perspective: &Perspective<'_>) {
    let world = perspective.world();
    let all = ClusterLogs::of(perspective, protocols::identity(world.scenario().protocol));
    let names = Names::new(world.values());
    for log in &all.logs {
        for index in 1..=log.last {
            let Some((entry, status)) = all.entry(log, index) else { continue };
            let (name, colour) = names.of(entry.command);
            let name = if entry.command.is_noop() { "".into() } else { name };
            let differs = log.delivered(index).is_some() && all.is_disputed(index);
            // A panel does not show which nodes know of a commit.
            let status = status.min(EntryStatus::Committed);
            rows[log.id.index()].insert(index, Entry { name, colour, epoch: entry.epoch, status, differs });
        }
    }
}

fn read_deliveries(rows: &mut [Row], orders: &Orders) {
    for (row, sequence) in rows.iter_mut().zip(&orders.sequences) {
        let delivered = sequence.messages.iter().flatten();
        row.extend((1..).zip(delivered.map(|label| Entry::of_value(label, EntryStatus::Committed))));
    }
}

/// Gives each Paxos node its accepted value at index 1, followed by its decision.
fn read_acceptors(rows: &mut [Row], attempts: &Attempts, perspective: &Perspective<'_>, past: &Past) {
    let world = perspective.world();
    // Later states overwrite earlier ones, so each row ends up with the node's last durable state.
    for state in past.settled(perspective) {
        let label = |field| state.datum(field).value().map(|value| Label::value(value, world.values()));
        let row = &mut rows[state.node.index()];
        row.clear();
        if let Some(accepted) = label(ACCEPTED) {
            let is_chosen = attempts.shown().any(|ballot| ballot.chosen && ballot.proposes.as_ref() == Some(&accepted));
            let status = if is_chosen { EntryStatus::Chosen } else { EntryStatus::Stored };
            row.insert(1, Entry { epoch: state.number(ACCEPTED_IN), ..Entry::of_value(&accepted, status) });
        }
        add_decision(row, label(DECIDED).as_ref());
    }
}

/// Gives each Ben-Or node its latest estimate at index 1, followed by its decision.
fn read_estimates(rows: &mut [Row], votes: &Votes) {
    for (node, row) in rows.iter_mut().enumerate() {
        let estimate = votes.votes[node].iter().flatten().next_back();
        row.extend(estimate.map(|vote| (1, Entry::of_value(&vote.value, EntryStatus::Stored))));
        add_decision(row, votes.decisions[node].as_ref());
    }
}

fn add_decision(row: &mut Row, decision: Option<&Label>) {
    if let Some(label) = decision {
        row.insert(DECISION, Entry::of_value(label, EntryStatus::Committed));
    }
}
