//! The table that shows a replicated log: one row per node ([`List`]), one column per log index, and a commit line
//! ([`Line`]) after the last committed entry. In a partitioned network, each side has its own commit line.
//!
//! A long log has columns only for its newest entries and a few older ones. The module `overview` describes the rest.

mod builder;
mod columns;
pub mod overview;

use crate::colour::Names;
use crate::perspective::Perspective;
use crate::state::cluster::Cluster;
use crate::state::entry_status::EntryStatus;
use consensus_protocols::protocol::{LogEntry, NodeId};
use overview::Overview;
use std::rc::Rc;

pub use super::style::EntryStyle;
pub use builder::LogsBuilder;
pub use columns::STRIPES_PER_COLUMN;

/// The minimum capacity of [`Logs::of`].
const MIN_COLUMNS: u64 = 4;

/// One entry in the log of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// The log index.
    pub position: u64,
    /// The term, ballot, epoch or view in which it was written.
    pub epoch: u64,
    /// Whether the epoch is displayed. With manual delivery, the user needs it to see which node can become leader.
    pub numbered: bool,
    /// The name of the command; empty for a no-op.
    pub text: Rc<str>,
    /// The colour of its client.
    pub colour: Option<u8>,
    pub style: EntryStyle,
    /// Whether another node has committed a different command at this index.
    pub differs: bool,
    /// Whether the command is also at an earlier index, because its client retried it. It is executed once.
    pub again: bool,
}

impl Cell {
    pub(super) fn new(position: u64, entry: LogEntry, status: EntryStatus, names: &Names<'_>) -> Cell {
        let (name, colour) = names.of(entry.command);
        let text = if entry.command.is_noop() { "".into() } else { name };
        let style = match status {
            EntryStatus::Superseded | EntryStatus::Stored => EntryStyle::Waiting,
            EntryStatus::Chosen | EntryStatus::Committed => EntryStyle::Unheard,
            EntryStatus::Known => EntryStyle::Confirmed,
        };
        Cell { position, epoch: entry.epoch, numbered: false, text, colour, style, differs: false, again: false }
    }
}

/// The log of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct List {
    pub node: NodeId,
    /// A cell for each column.
    pub cells: Vec<Option<Cell>>,
    /// The number of commands in the log, if it lags so far that it ends before the most recent columns.
    pub before: Option<u64>,
    /// Whether it has anything before the first column.
    pub earlier: bool,
    /// Its last committed entry, if the columns show none of its committed entries.
    pub(crate) last_committed: Option<Cell>,
}

/// The commit line of one side of the network, drawn after its last committed entry.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The number of columns before the line.
    pub after: usize,
    /// Always false, because a side's line shows what that side knows.
    pub(crate) known_elsewhere: bool,
    /// The number of commands after the line that are not committed anywhere.
    pub waiting: usize,
    /// The number of commands after the line that another side has committed, because their clients retried there.
    pub confirmed_elsewhere: usize,
    /// Whether this side can commit nothing.
    pub stands_still: bool,
}

/// A leader's count of the replicas that store the entry at `position`, and the quorum size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Holders {
    pub leader: NodeId,
    pub position: u64,
    pub have: usize,
    pub need: usize,
    /// See [`Quorum::suffices`](consensus_protocols::protocol::Quorum::suffices).
    pub suffices: bool,
}

/// What a leader believes about the log of a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    pub follower: NodeId,
    /// The last index that is known to match the leader's log.
    pub match_index: u64,
    /// The index of the next entry to send.
    pub next_index: u64,
}

/// The logs of all nodes.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Logs {
    /// The log index of each column, in ascending order. There can be gaps, because the first conflict and the entry
    /// at each side's commit line keep their columns as the log grows.
    pub columns: Vec<u64>,
    /// The row of each node, indexed by id.
    pub lists: Vec<Rc<List>>,
    /// A line for each side of the network.
    pub lines: Vec<Line>,
    /// For each leader, the replica count on which its next commit depends.
    pub holders: Vec<Holders>,
    pub progress: Vec<Progress>,
    /// The number of indexes at which two logs have different entries.
    pub differences: usize,
    /// Whether an entry keeps its epoch for ever, as in Raft, so that equal logs have equal epochs.
    pub has_terms: bool,
    /// Whether there are earlier commands than those in the first column.
    pub earlier: bool,
    /// How many commands are committed.
    pub confirmed: u64,
}

impl Logs {
    /// Builds the table from the most recent entries that fit into `capacity` columns, or from just the index `only`.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, capacity: u64, only: Option<u64>) -> Logs {
        let builder = LogsBuilder::new(perspective, cluster);
        // One column stays free for the next entry.
        let columns = || builder.columns(capacity.max(MIN_COLUMNS) - 1, &builder.last_committed_indexes());
        builder.build(only.map_or_else(columns, |index| vec![index]))
    }

    /// Describes the entries outside `columns`. `capacity` is the number of columns that tiles and stripes share.
    pub fn overview(perspective: &Perspective<'_>, cluster: &Cluster, columns: &[u64], capacity: u64) -> Overview {
        LogsBuilder::new(perspective, cluster).overview(columns, capacity)
    }

    /// Returns whether indexes are left out between a column and the one before it.
    pub fn skips_before(&self, column: usize) -> bool {
        column > 0 && self.columns.get(column).is_some_and(|index| *index > self.columns[column - 1] + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use crate::state::deliveries::command_at;
    use consensus_engine::session::Session;
    use consensus_protocols::protocol::NodeSet;
    use consensus_simulation::scenario::{Model, Scenario, Step, Verb, library};

    fn logs(session: &Session, capacity: u64) -> Logs {
        let perspective = Perspective::everything(session.world());
        Logs::of(&perspective, &Cluster::of(&perspective, session.world().now()), capacity, None)
    }

    /// The old leader may have written the same command at the same index, in an earlier term.
    #[test]
    fn an_entry_after_a_replaced_command_is_replaced_too() {
        let cut = Verb::Partition { groups: vec![[2, 3].map(NodeId).into_iter().collect()] };
        for heal_at in (3_000_000..4_500_000).step_by(100_000) {
            let steps = [(2_216_000, cut.clone()), (heal_at, Verb::Heal)];
            let script = steps.map(|(at, verb)| Step { at_us: Some(at), verb, optional: false }).to_vec();
            let mut session = Session::try_new(Scenario { script, ..setup::opening() }).unwrap();
            while session.world().now() < heal_at + 100_000 {
                session.step();
                for list in logs(&session, 16).lists {
                    let styles = list.cells.iter().flatten().map(|cell| cell.style);
                    let mut after = styles.skip_while(|style| *style != EntryStyle::Replaced);
                    assert!(!after.any(|style| style == EntryStyle::Unheard), "{}, healed at {heal_at}", list.node);
                }
            }
        }
    }

    #[test]
    fn the_commit_line_follows_the_last_committed_command() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        let mut styles = [false; 4];
        while session.world().now() < 2 * setup::OPENING_US && session.step() {
            let logs = logs(&session, 12);
            let [line] = &logs.lines[..] else { panic!("one line while the network is whole") };
            for cell in logs.lists.iter().flat_map(|list| list.cells.iter().flatten()) {
                let before = logs.columns.iter().position(|position| *position == cell.position).unwrap() < line.after;
                assert!(if before { cell.style >= EntryStyle::Unheard } else { cell.style <= EntryStyle::Unheard });
                styles[cell.style as usize] = true;
                assert!(!cell.differs);
            }
            assert!(logs.columns.len() < 12, "one column is free");
        }
        assert_eq!(styles, [false, true, true, true], "nothing is replaced while one node leads");
    }

    #[test]
    fn a_crashed_node_shows_what_is_on_its_disk() {
        for (scenario, keeps) in [("raft-first-run", true), ("vr-first-run", false)] {
            let mut session = Session::try_new(library::shipped(scenario).unwrap().try_scenario().unwrap()).unwrap();
            session.play(3_000_000, 100_000);
            assert!(session.perform(Verb::Crash { node: NodeId(1) }));
            let lists = logs(&session, 12).lists;
            assert!(lists[0].cells.iter().any(Option::is_some));
            assert_eq!(lists[1].cells.iter().any(Option::is_some), keeps, "{scenario}");
            assert!(lists[1].cells.iter().flatten().all(|cell| cell.epoch > 0), "{:?}", lists[1]);
        }
    }

    #[test]
    fn a_log_that_ends_before_the_first_column_shows_its_command_count() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(2_000_000, 100_000);
        let behind = NodeId(0);
        let others = NodeId::all(5).filter(|node| *node != behind).collect();
        assert!(session.perform(Verb::Partition { groups: vec![NodeSet::of(behind), others] }));
        let has = session.world().cluster().summary(behind).unwrap().last;
        session.play(12_000_000, 100_000);
        let list = logs(&session, 6).lists[0].clone();
        // The only leader so far began with a no-op, which is not counted.
        assert_eq!(list.before, Some(has - 1), "also those that it does not know to be confirmed");
    }

    #[test]
    fn every_side_keeps_its_last_committed_entry_in_sight() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.advance(2_000_000);
        let leader = session.world().leaderships().last().unwrap().node;
        assert!(session.perform(Verb::Partition { groups: vec![NodeSet::of(leader)] }));
        let mut pinned = 0;
        while session.step() && session.world().now() < 6_000_000 {
            let logs = logs(&session, 5);
            assert!(logs.columns.len() <= 5 && logs.columns.is_sorted(), "{:?}", logs.columns);
            let is_committed = |cell: &&Cell| cell.style >= EntryStyle::Unheard;
            let shows = |list: &Rc<List>| list.cells.iter().flatten().any(|cell| is_committed(&cell));
            assert!(logs.lists.iter().filter(|list| list.node != leader).any(shows), "{logs:?}");
            let cell = logs.lists[leader.index()].cells.iter().flatten().rfind(is_committed).unwrap();
            assert!(cell.position >= session.world().application(leader).position);
            pinned += u32::from((1..logs.columns.len()).any(|column| logs.skips_before(column)));
        }
        assert!(pinned > 100, "{pinned}");
    }

    #[test]
    fn under_an_adversary_a_column_is_one_position_and_repeats_are_marked() {
        let mut session = Session::try_new(setup::with_model(&setup::opening(), Model::Asynchronous)).unwrap();
        session.advance(2_000_000);
        assert!(session.perform(setup::network_step(session.world()).unwrap()));
        let mut skips = 0;
        let mut twice = 0;
        while session.step() && session.world().now() < 9_000_000 {
            let logs = logs(&session, 6);
            for list in &logs.lists {
                for (cell, position) in list.cells.iter().zip(&logs.columns) {
                    let Some(cell) = cell else { continue };
                    assert_eq!(cell.position, *position);
                    let is_original = |other: &Cell| other.text == cell.text && other.position < cell.position;
                    let mut others = logs.lists.iter().flat_map(|list| list.cells.iter().flatten());
                    let is_committed = others.any(|other| is_original(other) && other.style >= EntryStyle::Unheard);
                    let is_copy = !cell.text.is_empty() && list.cells.iter().flatten().any(is_original);
                    let is_repeat = is_copy || (is_committed && !cell.text.is_empty());
                    assert!(cell.style >= EntryStyle::Unheard || cell.again || !is_repeat, "{cell:?}");
                    let Some(command) = command_at(session.world(), list.node, *position) else { continue };
                    let has_original =
                        |node| (1..*position).any(|at| command_at(session.world(), node, at) == Some(command));
                    assert!(!cell.again || NodeId::all(5).any(has_original), "{cell:?}");
                    twice += u32::from(is_copy);
                }
            }
            let after = logs.lines[0].after;
            assert!(after > 0, "a committed command is in sight");
            let next = session.world().max_delivered_index() + 1;
            assert!(
                logs.columns.get(after).is_none_or(|position| *position == next),
                "the next one is in sight: {:?}",
                logs.columns
            );
            skips += u32::from(logs.columns.windows(2).any(|pair| pair[1] > pair[0] + 1));
        }
        assert!(skips > 0 && twice > 0, "{skips} moments with a skip, {twice} copies");
    }

    #[test]
    fn each_side_of_a_divided_network_has_its_own_line() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        let perspective = Perspective::everything(session.world());
        let cluster = Cluster::of(&perspective, session.world().now());
        let leader = cluster.leaders()[0].id;
        let neighbour = NodeId((leader.0 + 4) % 5);
        let small = NodeSet::from_iter([leader, neighbour]);
        let large = NodeId::all(5).filter(|node| !small.contains(*node)).collect();
        session.perform(Verb::Partition { groups: vec![small, large] });
        session.play(setup::OPENING_US + 2_000_000, 100_000);
        let logs = logs(&session, 20);
        let (still, moving): (Vec<&Line>, Vec<&Line>) = logs.lines.iter().partition(|line| line.stands_still);
        assert_eq!((still.len(), moving.len()), (1, 1));
        assert!(still[0].waiting + still[0].confirmed_elsewhere > 0, "commands pile up at the old leader");
        assert!(still[0].after < moving[0].after, "the larger side goes on");
        session.perform(Verb::Heal);
        let healed = self::logs(&session, 20);
        let replaced = healed
            .lists
            .iter()
            .filter(|list| list.cells.iter().flatten().any(|cell| cell.style == EntryStyle::Replaced));
        assert_eq!(replaced.count(), 2, "the small side has commands that were never confirmed");
    }

    #[test]
    fn the_larger_side_shows_what_the_last_messages_across_the_cut_have_confirmed() {
        let mut session =
            Session::try_new(library::shipped("raft-two-leaders").unwrap().try_scenario().unwrap()).unwrap();
        let mut late = false;
        while session.step() {
            let perspective = Perspective::everything(session.world());
            let cluster = Cluster::of(&perspective, session.world().now());
            let Some(larger) = cluster.sides.iter().find(|side| cluster.divided() && side.enough) else { continue };
            let logs = logs(&session, 12);
            let (majority, minority): (Vec<_>, Vec<_>) =
                logs.lists.iter().partition(|list| larger.nodes.contains(list.node));
            let confirmed = minority.iter().flat_map(|list| list.cells.iter().flatten());
            for cell in confirmed.filter(|cell| cell.style == EntryStyle::Confirmed) {
                let majority_cells = majority.iter().flat_map(|list| list.cells.iter().flatten());
                let styles = majority_cells
                    .filter(|copy| (copy.position, copy.epoch) == (cell.position, cell.epoch))
                    .map(|copy| copy.style);
                assert!(
                    styles.clone().all(|style| style >= EntryStyle::Unheard),
                    "{} of {}",
                    cell.text,
                    session.world().now()
                );
                late |= styles.min() == Some(EntryStyle::Unheard);
            }
        }
        assert!(late, "the new leader does not know yet what the old one has confirmed");
    }

    #[test]
    fn a_command_that_was_sent_twice_is_marked_even_when_the_first_one_is_out_of_sight() {
        let scenario = library::find("partial/quorum-loss-raft").unwrap().try_scenario().unwrap();
        let mut session = Session::try_new(scenario).unwrap();
        let repeats = |session: &Session| {
            let delivered = session.world().application(NodeId(0)).delivered.iter();
            let repeats = delivered.filter(|delivery| !delivery.applied && !delivery.command.is_noop());
            repeats.map(|delivery| delivery.position).collect::<Vec<_>>()
        };
        while repeats(&session).len() < 2 {
            assert!(session.step());
        }
        let marked = |capacity| {
            let cells = &logs(&session, capacity).lists[0].cells;
            cells.iter().flatten().filter(|cell| cell.again).map(|cell| cell.position).collect::<Vec<_>>()
        };
        assert_eq!(marked(1000), repeats(&session));
        assert_eq!(marked(4), repeats(&session), "the first ones are out of sight");
    }

    #[test]
    fn confirmed_commands_that_differ_are_marked() {
        let scenario = library::bug("raft", "commit-older-term").unwrap().try_scenario().unwrap();
        let mut session = Session::try_new(scenario).unwrap();
        session.run();
        let logs = logs(&session, 12);
        let differing = logs.lists.iter().flat_map(|list| list.cells.iter().flatten()).filter(|cell| cell.differs);
        assert!(differing.count() >= 2);
    }
}
