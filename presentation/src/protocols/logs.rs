//! The logs of a replicated log: a column for each command, and the line behind the last committed one.

use crate::colour::Names;
use crate::perspective::Perspective;
use crate::protocols;
use crate::state::cluster::{Cluster, Side};
use crate::state::deliveries::delivery;
use crate::state::origin::is_correct_built_in;
use crate::state::run;
use crate::state::waiting::is_committed;
use consensus_engine::protocol::{Command, LivenessCondition, LogEntry, NodeId, NodeSet, NodeSummary, Quorum};
use consensus_engine::scenario::Scheduler;
use consensus_engine::simulation::{EventKind, World};
use indexmap::IndexSet;
use std::collections::BTreeSet;
use std::rc::Rc;

pub use super::look::Look;

/// A command in the log of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    pub position: u64,
    /// The term, ballot, epoch or view in which it was written.
    pub epoch: u64,
    /// Whether this is shown, too: where a person delivers the messages, it decides who can lead.
    pub numbered: bool,
    /// The command; empty for the command without effect with which a leader begins.
    pub text: Rc<str>,
    /// The colour of its client.
    pub colour: Option<u8>,
    pub look: Look,
    /// Whether another node has committed another command in this position.
    pub differs: bool,
    /// Whether it is committed at an earlier position, too, because its client sent it twice. It is executed once.
    pub again: bool,
}

impl Cell {
    pub(super) fn new(position: u64, epoch: u64, command: Command, look: Look, names: &Names<'_>) -> Cell {
        let (name, colour) = names.of(command);
        let text = if command.is_noop() { "".into() } else { name };
        Cell { position, epoch, numbered: false, text, colour, look, differs: false, again: false }
    }
}

/// The log of a node.
#[derive(Clone, Debug, PartialEq)]
pub struct List {
    pub node: NodeId,
    /// A cell for each column.
    pub cells: Vec<Option<Cell>>,
    /// If its log ends before the most recent columns begin: how many commands it has.
    pub before: Option<u64>,
    /// Whether it has anything before the first column.
    pub earlier: bool,
    /// Its last committed entry, if the columns show none of its committed entries.
    pub last_committed: Option<Cell>,
}

/// The line behind the last command that is committed on one side of the network.
#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// The number of columns before the line.
    pub after: usize,
    /// Whether only other sides know that the last one is committed.
    pub known_elsewhere: bool,
    /// How many commands of this side wait behind the line for an answer.
    pub waiting: usize,
    /// How many others are committed on another side, because their clients have sent them there, too.
    pub confirmed_elsewhere: usize,
    /// Whether this side can commit nothing.
    pub stands_still: bool,
}

/// How many nodes have a command, as far as the leader knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Holders {
    pub leader: NodeId,
    pub position: u64,
    pub have: usize,
    pub need: usize,
    /// See [`Quorum::suffices`].
    pub suffices: bool,
}

/// The logs of all nodes.
#[derive(Clone, Debug, PartialEq, Default)]
pub struct Logs {
    /// The position of each column, in ascending order. The last committed command of a side keeps its column when later
    /// entries fill the space, so positions may be skipped.
    pub columns: Vec<u64>,
    /// The logs in the order of the nodes' numbers.
    pub lists: Vec<Rc<List>>,
    /// A line for each side of the network.
    pub lines: Vec<Line>,
    /// For each leader its first command that is not committed.
    pub holders: Vec<Holders>,
    /// Whether there are earlier commands than those in the first column.
    pub earlier: bool,
    /// How many commands are committed.
    pub confirmed: u64,
}

/// The fewest columns that are worth showing.
const FEWEST: u64 = 4;

/// The most earlier positions that stay in sight.
const PINNED: u64 = 2;

/// How far back a node's last committed command is looked for.
const RECENT: u64 = 100;

impl Logs {
    /// Returns the ends of the logs, as far as they fit into `capacity` columns. `only`: the one position that matters.
    pub fn of(perspective: &Perspective<'_>, cluster: &Cluster, capacity: u64, only: Option<u64>) -> Logs {
        Logs::with_focus(perspective, cluster, capacity, only, None)
    }

    /// Does the same as [`Logs::of`], and keeps the position `focus` in sight.
    pub(crate) fn with_focus(
        perspective: &Perspective<'_>,
        cluster: &Cluster,
        capacity: u64,
        only: Option<u64>,
        focus: Option<u64>,
    ) -> Logs {
        let world = perspective.world();
        let nodes: Vec<Known<'_>> =
            cluster.nodes.iter().filter_map(|node| Known::of(perspective.at(node.id)?, node.id)).collect();
        // The second faces of liars share the columns.
        let liars = if perspective.viewer().is_none() { world.lying() } else { NodeSet::default() };
        let second_ends =
            liars.iter().filter_map(|liar| world.cluster().second_summary(liar)).map(|(face, _)| face.last);
        let last = nodes.iter().map(Known::last).chain(second_ends).max().unwrap_or(0);
        let confirmed_on = |side: NodeSet| {
            let side = nodes.iter().filter(|node| side.contains(node.id));
            side.map(|node| node.confirmed()).max().unwrap_or(0)
        };
        // After a restart, a node may have forgotten what it knew to be committed.
        let frontier = if perspective.viewer().is_none() { world.frontier() } else { 0 };
        let everywhere = confirmed_on(NodeSet::all(cluster.nodes.len())).max(frontier);
        let remembered = |position: u64| {
            let mut commands = nodes.iter().filter_map(|node| node.command(position));
            let first = commands.next()?;
            (position <= frontier && commands.all(|other| other == first)).then_some(first)
        };
        let confirmed =
            |position: u64| nodes.iter().find_map(|node| node.delivered(position)).or_else(|| remembered(position));
        // What is committed anywhere is so on every side that has it. A command that a side has written once more, after the
        // network was divided, is not the same.
        let division =
            run::faults(world).rfind(|(_, fault)| matches!(fault.kind, EventKind::Partition | EventKind::Cut));
        let divided = division.map_or(0, |(event, _)| event);
        // Where each position is decided by itself, it is the same.
        let by_position = protocols::view(world.scenario().protocol).decides_by_position;
        let confirmed_for = |side: &Side| {
            let has = |position: u64| {
                let Some(command) = confirmed(position) else { return false };
                let deliveries = nodes.iter().filter_map(|node| delivery(node.world, node.id, position));
                let before = deliveries.map(|delivery| delivery.event).min().is_none_or(|since| since < divided);
                let confirmed_in = |epoch: u64| {
                    nodes.iter().any(|node| node.delivered(position).is_some() && node.epoch(position) == epoch)
                };
                nodes.iter().any(|node| {
                    side.nodes.contains(node.id)
                        && node.command(position) == Some(command)
                        && (before || by_position || confirmed_in(node.epoch(position)))
                })
            };
            let known = confirmed_on(side.nodes);
            (known + 1..=everywhere).take_while(|position| has(*position)).last().unwrap_or(known)
        };
        // For each side: the last position that is committed there.
        let confirmed_until: Vec<u64> = cluster.sides.iter().map(confirmed_for).collect();
        let last_command = |(side, until): (&Side, &u64)| {
            let side = nodes.iter().filter(|node| side.nodes.contains(node.id));
            side.filter_map(|node| node.last_committed(*until, &confirmed)).map(|(position, _)| position).max()
        };
        let mut wanted: Vec<u64> = cluster.sides.iter().zip(&confirmed_until).filter_map(last_command).collect();
        // The entry behind the line is the one on which progress hangs.
        if let [until] = confirmed_until[..] {
            wanted.extend((until < last).then_some(until + 1));
        }
        let (mut first, mut pinned) = window(last, capacity, &wanted);
        if let Some(focus) = focus.filter(|focus| *focus < first && !pinned.contains(focus)) {
            // Only a few positions can stay in sight.
            (first, pinned) =
                window(last, capacity, &[focus].into_iter().chain(wanted.first().copied()).collect::<Vec<_>>());
        }
        let from_client = |position: u64| {
            let second =
                liars.iter().filter_map(|liar| Some(world.cluster().second_log_entry(liar, position)?.command));
            nodes.iter().filter_map(|node| node.command(position)).chain(second).any(|command| !command.is_noop())
        };
        // The empty entries with which leaders begin have no column before the first client's command. In the
        // failing run of a program, they may be what has gone wrong.
        let shows_all = world.scenario().protocol.source().is_some() && world.network().manual();
        let recent = (first..=last).skip_while(|position| first == 1 && !shows_all && !from_client(*position));
        let columns: Vec<u64> = match only {
            Some(position) => vec![position],
            None => pinned.into_iter().chain(recent).collect(),
        };
        let chosen: Vec<Option<Command>> = columns.iter().map(|position| confirmed(*position)).collect();
        let until = |id: NodeId| {
            let side = cluster.sides.iter().position(|side| side.nodes.contains(id)).unwrap_or(0);
            confirmed_until[side]
        };
        let lines = cluster.sides.iter().zip(&confirmed_until).map(|(side, &until)| {
            let after = columns.partition_point(|position| *position <= until);
            // A command that was sent twice is one command.
            let own = nodes.iter().filter(|node| side.nodes.contains(node.id));
            let commands = own.flat_map(|node| (until + 1..=node.last()).filter_map(|at| node.command(at)));
            let waiting: IndexSet<Command> = commands.filter(|command| !command.is_noop()).collect();
            let applied = |command: &&Command| match perspective.viewer() {
                None => is_committed(world, **command),
                Some(_) => nodes.iter().any(|node| node.world.application(node.id).knows(**command)),
            };
            let confirmed_elsewhere = waiting.iter().filter(applied).count();
            Line {
                after,
                known_elsewhere: until > confirmed_on(side.nodes),
                waiting: waiting.len() - confirmed_elsewhere,
                confirmed_elsewhere,
                stands_still: !side.enough,
            }
        });
        let disagree = |position: &u64| {
            let mut delivered = nodes.iter().filter_map(|node| node.delivered(*position));
            delivered.next().is_some_and(|first| delivered.any(|other| other != first))
        };
        let disagree: Vec<bool> = columns.iter().map(disagree).collect();
        let names = Names::new(world.values());
        let numbered = world.scenario().network.scheduler == Scheduler::Manual && !cluster.epoch_word.is_empty();
        // Without one of its rules, or with too many liars, a protocol may commit two commands at one position.
        let is_safe = is_correct_built_in(world.scenario());
        let list = |id: NodeId| {
            let Some(node) = nodes.iter().find(|node| node.id == id) else {
                let cells = vec![None; columns.len()];
                return Rc::new(List { node: id, cells, before: None, earlier: false, last_committed: None });
            };
            let until = until(id);
            let commands: Vec<Option<Command>> = columns.iter().map(|position| node.command(*position)).collect();
            // The first command that has to go. A later one has to go as well, even if the same command was committed there.
            let goes = |(column, position): (usize, &u64)| {
                let other = commands[column].zip(chosen[column]).is_some_and(|(own, chosen)| own != chosen);
                other && *position > node.confirmed()
            };
            let first_to_go = columns.iter().enumerate().position(goes).unwrap_or(columns.len());
            let written_again = |position: u64| {
                let with_it = nodes.iter().find(|other| other.delivered(position).is_some());
                with_it.is_some_and(|other| other.epoch(position) != node.epoch(position))
            };
            let cell = |(column, position): (usize, &u64)| {
                let command = commands[column]?;
                let mut deliveries = nodes.iter().filter_map(|node| delivery(node.world, node.id, *position));
                let skipped =
                    *position <= until && deliveries.any(|delivery| delivery.command == command && !delivery.applied);
                let was_committed =
                    (0..column).any(|earlier| columns[earlier] <= until && chosen[earlier] == Some(command));
                let stays = || {
                    chosen[column].is_none_or(|own| own == command)
                        && (column < first_to_go || !written_again(*position))
                };
                let look = match *position {
                    position if position <= node.confirmed() => Look::Confirmed,
                    position if position > until => Look::Waiting,
                    _ if stays() => Look::Unheard,
                    _ if is_safe && !world.lying().contains(id) => Look::Replaced,
                    _ => Look::Waiting,
                };
                let again = !command.is_noop() && (skipped || *position > until && was_committed);
                let differs = disagree[column] && node.delivered(*position).is_some();
                Some(Cell {
                    numbered,
                    again,
                    differs,
                    ..Cell::new(*position, node.epoch(*position), command, look, &names)
                })
            };
            let cells: Vec<Option<Cell>> = columns.iter().enumerate().map(cell).collect();
            let hidden = only.is_none() && cells.iter().flatten().all(|cell| cell.look < Look::Unheard);
            let last_committed = hidden.then(|| node.last_committed(until.min(first - 1), &confirmed)).flatten();
            let mut recent =
                columns.iter().zip(&commands).filter(|(position, _)| only.is_some() || **position >= first);
            Rc::new(List {
                node: id,
                last_committed: last_committed.map(|(at, command)| node.committed_cell(at, command, &names)),
                cells,
                before: (node.last() > 0 && recent.all(|(_, command)| command.is_none())).then(|| node.commands()),
                earlier: first > 1 && node.last() > 0,
            })
        };
        let holders = nodes.iter().filter_map(|node| {
            // A new leader may not know yet that a command is committed.
            let until = until(node.id);
            let position = *columns.iter().find(|position| **position > until)?;
            let Quorum { have, need, suffices } = node.world.cluster().holders(node.id, position)?;
            Some(Holders { leader: node.id, position, have: have.len(), need, suffices })
        });
        Logs {
            holders: holders.collect(),
            lists: cluster.nodes.iter().map(|node| list(node.id)).collect(),
            lines: lines.collect(),
            earlier: first > 1,
            confirmed: nodes.iter().map(|node| node.world.application(node.id).applied).max().unwrap_or(0),
            columns,
        }
    }
}

/// Returns the first position of the logs' ends, and the earlier positions that stay in sight: those of `wanted` that would be
/// out of sight, as far as `capacity` allows. `last` is the end of the longest log.
fn window(last: u64, capacity: u64, wanted: &[u64]) -> (u64, Vec<u64>) {
    let with = |pins: u64| {
        // One column stays free for the next command, or for the first of the earlier positions.
        let capacity = capacity.max(FEWEST) - pins.saturating_sub(1) - u64::from(pins > 0 && capacity < FEWEST);
        // Full logs move by a third of their length at once. Smaller steps would be restless.
        let first = (last + 1).saturating_sub(capacity).next_multiple_of((capacity / 3).max(1)) + 1;
        let pinned: BTreeSet<u64> = wanted.iter().copied().filter(|position| *position < first).collect();
        (first, Vec::from_iter(pinned))
    };
    let fitting = (0..PINNED).map(|pins| (pins, with(pins))).find(|(pins, (_, pinned))| pinned.len() as u64 <= *pins);
    let (first, mut pinned) = fitting.map_or_else(|| with(PINNED), |(_, found)| found);
    pinned.drain(..pinned.len().saturating_sub(PINNED as usize));
    (first, pinned)
}

/// A node as it is known.
struct Known<'a> {
    id: NodeId,
    world: &'a World,
    /// `None` while it is down.
    summary: Option<NodeSummary>,
    /// The commands up to this position are taken from its deliveries. A program that shows a log is drawn from that alone.
    executed: u64,
    /// While it is down: what is on its disk behind those commands.
    on_disk: Vec<LogEntry>,
    /// While it is down: a position, and the entries on its disk after it. They tell the epochs of those commands.
    recent_on_disk: (u64, Vec<LogEntry>),
}

/// Returns the entries on the disk of a crashed node, from shortly before the position `executed`, and the position before them.
fn recent_on_disk(world: &World, id: NodeId, executed: u64) -> (u64, Vec<LogEntry>) {
    let after = |position: u64| (position, world.cluster().on_disk(id, position));
    let earliest = executed.saturating_sub(RECENT);
    Some(after(earliest)).filter(|(_, entries)| !entries.is_empty()).unwrap_or_else(|| {
        // A snapshot has replaced the first ones.
        let replaced = Vec::from_iter(earliest..executed).partition_point(|position| after(*position).1.is_empty());
        after(earliest + replaced as u64)
    })
}

impl<'a> Known<'a> {
    fn of(world: &'a World, id: NodeId) -> Option<Known<'a>> {
        let summary = world.cluster().summary(id);
        let down = summary.is_none() && world.started(id);
        // Where nodes keep their logs in memory only, nothing is left of that of a crashed one.
        if down && world.scenario().protocol.liveness_condition == LivenessCondition::RecoveredMajority {
            return None;
        }
        let executed = if consensus_workbench::shows_log(world, id) { 0 } else { world.application(id).position };
        let on_disk = if down { world.cluster().on_disk(id, executed) } else { Vec::new() };
        let has_epochs = down && executed > 0 && world.scenario().protocol.epoch_word.is_some();
        let recent_on_disk = if has_epochs { recent_on_disk(world, id, executed) } else { Default::default() };
        Some(Known { id, world, summary, executed, on_disk, recent_on_disk })
    }

    /// Returns the last position in the node's log.
    fn last(&self) -> u64 {
        let on_disk = self.executed + self.on_disk.len() as u64;
        self.summary.as_ref().map_or(on_disk, |summary| summary.last.max(self.executed))
    }

    /// Returns the last position that the node knows to be committed.
    fn confirmed(&self) -> u64 {
        let in_log = |position: &u64| self.delivered(*position) == self.command(*position);
        let beyond = (self.executed + 1..=self.world.application(self.id).position).take_while(in_log);
        let delivered = beyond.last().unwrap_or(self.executed);
        // What a liar takes for committed counts only as far as an honest node has come.
        let most = if self.world.lying().contains(self.id) { self.world.frontier() } else { u64::MAX };
        self.summary.as_ref().map_or(delivered, |summary| summary.committed.min(summary.last).min(most).max(delivered))
    }

    /// Returns how many commands of clients it has. One that was sent again counts once.
    fn commands(&self) -> u64 {
        let mut application = self.world.application(self.id).clone();
        if self.executed < application.position {
            let commands = (1..=self.last()).filter_map(|position| self.command(position));
            return commands.filter(|command| !command.is_noop()).collect::<IndexSet<_>>().len() as u64;
        }
        for position in application.position + 1..=self.last() {
            if let Some(command) = self.command(position) {
                let known = application.knows(command);
                application.deliver(0, position, command, known, self.world.values());
            }
        }
        application.applied
    }

    /// Returns the command that the node has delivered at a position.
    fn delivered(&self, position: u64) -> Option<Command> {
        delivery(self.world, self.id, position).map(|delivery| delivery.command)
    }

    /// Returns the command at a position of the node's log.
    fn command(&self, position: u64) -> Option<Command> {
        let executed = if position <= self.executed { self.delivered(position) } else { None };
        executed.or_else(|| self.entry(position).map(|entry| entry.command))
    }

    /// Returns the node's last command up to `until` that is the one `committed` at its position.
    fn last_committed(&self, until: u64, committed: &dyn Fn(u64) -> Option<Command>) -> Option<(u64, Command)> {
        let own = (1..=until.min(self.last())).rev().take(RECENT as usize);
        let mut own = own.filter_map(|position| Some((position, self.command(position)?)));
        own.find(|(at, command)| !command.is_noop() && committed(*at) == Some(*command))
    }

    fn committed_cell(&self, position: u64, command: Command, names: &Names<'_>) -> Cell {
        let look = if position <= self.confirmed() { Look::Confirmed } else { Look::Unheard };
        Cell::new(position, self.epoch(position), command, look, names)
    }

    /// Returns the epoch in which the command at a position was written; 0 if the node no longer knows.
    fn epoch(&self, position: u64) -> u64 {
        // Without one of its rules, a protocol may put another command in place of a committed one.
        let entry = self.entry(position).filter(|entry| Some(entry.command) == self.command(position));
        entry.map_or(0, |entry| entry.epoch)
    }

    /// Returns the entry at a position of its log, or of its disk while it is down.
    fn entry(&self, position: u64) -> Option<LogEntry> {
        let on_disk = || {
            let (before, recent) = &self.recent_on_disk;
            let (before, entries) =
                if position > self.executed { (self.executed, &self.on_disk) } else { (*before, recent) };
            entries.get(position.checked_sub(before + 1)? as usize).copied()
        };
        self.world.cluster().log_entry(self.id, position).or_else(on_disk)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::scenario::{Model, Scenario, Step, Verb, library};
    use consensus_engine::session::Session;

    fn logs(session: &Session, capacity: u64) -> Logs {
        let perspective = Perspective::everything(session.world());
        Logs::of(&perspective, &Cluster::of(&perspective, session.world().now()), capacity, None)
    }

    /// The old leader can have written the same command in the same place, in an earlier term.
    #[test]
    fn an_entry_after_a_replaced_command_is_replaced_too() {
        let cut = Verb::Partition { groups: vec![[2, 3].map(NodeId).into_iter().collect()] };
        for heal_at in (3_000_000..4_500_000).step_by(100_000) {
            let steps = [(2_216_000, cut.clone()), (heal_at, Verb::Heal)];
            let script = steps.map(|(at, verb)| Step { at_us: Some(at), verb, optional: false }).to_vec();
            let mut session = Session::new(Scenario { script, ..setup::opening() }).unwrap();
            while session.world().now() < heal_at + 100_000 {
                session.step();
                for list in logs(&session, 16).lists {
                    let looks = list.cells.iter().flatten().map(|cell| cell.look);
                    let mut after = looks.skip_while(|look| *look != Look::Replaced);
                    assert!(!after.any(|look| look == Look::Unheard), "{}, healed at {heal_at}", list.node);
                }
            }
        }
    }

    #[test]
    fn the_line_stands_behind_the_last_confirmed_command() {
        let mut session = Session::new(setup::opening()).unwrap();
        let mut looks = [false; 4];
        while session.world().now() < 2 * setup::OPENING_US && session.step() {
            let logs = logs(&session, 12);
            let [line] = &logs.lines[..] else { panic!("one line while the network is whole") };
            for cell in logs.lists.iter().flat_map(|list| list.cells.iter().flatten()) {
                let before = logs.columns.iter().position(|position| *position == cell.position).unwrap() < line.after;
                assert_eq!(before, cell.look != Look::Waiting);
                looks[cell.look as usize] = true;
                assert!(!cell.differs);
            }
            assert!(logs.columns.len() < 12, "one column is free");
        }
        assert_eq!(looks, [false, true, true, true], "nothing is replaced while one node leads");
    }

    #[test]
    fn a_crashed_node_shows_what_is_on_its_disk() {
        for (scenario, keeps) in [("raft-first-run", true), ("vr-first-run", false)] {
            let mut session = Session::new(library::shipped(scenario).unwrap().scenario().unwrap()).unwrap();
            session.play(3_000_000, 100_000);
            assert!(session.perform(Verb::Crash { node: NodeId(1) }));
            let lists = logs(&session, 12).lists;
            assert!(lists[0].cells.iter().any(Option::is_some));
            assert_eq!(lists[1].cells.iter().any(Option::is_some), keeps, "{scenario}");
            assert!(lists[1].cells.iter().flatten().all(|cell| cell.epoch > 0), "{:?}", lists[1]);
        }
    }

    #[test]
    fn a_list_that_ends_before_the_first_column_has_a_number() {
        let mut session = Session::new(setup::opening()).unwrap();
        session.play(2_000_000, 100_000);
        let behind = NodeId(0);
        let others = NodeId::all(5).filter(|node| *node != behind).collect();
        assert!(session.perform(Verb::Partition { groups: vec![NodeSet::of(behind), others] }));
        let has = session.world().cluster().summary(behind).unwrap().last;
        session.play(12_000_000, 100_000);
        let list = logs(&session, 6).lists[0].clone();
        // The first entry of the only leader so far is empty.
        assert_eq!(list.before, Some(has - 1), "also those that it does not know to be confirmed");
    }

    #[test]
    fn every_side_keeps_its_last_committed_command_in_sight() {
        let mut session = Session::new(setup::opening()).unwrap();
        session.advance(2_000_000);
        let leader = session.world().leaderships().last().unwrap().node;
        assert!(session.perform(Verb::Partition { groups: vec![NodeSet::of(leader)] }));
        let mut pinned = 0;
        while session.step() && session.world().now() < 6_000_000 {
            let logs = logs(&session, 5);
            assert!(logs.columns.len() <= 5 && logs.columns.is_sorted(), "{:?}", logs.columns);
            let is_committed = |cell: &&Cell| cell.look >= Look::Unheard && !cell.text.is_empty();
            let shows = |list: &Rc<List>| list.cells.iter().flatten().any(|cell| is_committed(&cell));
            assert!(logs.lists.iter().filter(|list| list.node != leader).any(shows), "{logs:?}");
            let cell = logs.lists[leader.index()].cells.iter().flatten().rfind(is_committed).unwrap();
            assert!(cell.position >= session.world().application(leader).position);
            pinned += u32::from(logs.columns[1] > logs.columns[0] + 1);
        }
        assert!(pinned > 100, "{pinned}");
    }

    #[test]
    fn under_an_adversary_a_column_is_one_position_and_only_committed_commands_are_repeated() {
        let mut session = Session::new(setup::with_model(&setup::opening(), Model::Asynchronous)).unwrap();
        session.advance(2_000_000);
        assert!(session.perform(setup::network_step(session.world()).unwrap()));
        let (mut skips, mut twice) = (0, 0);
        while session.step() && session.world().now() < 9_000_000 {
            let logs = logs(&session, 6);
            for list in &logs.lists {
                for (cell, position) in list.cells.iter().zip(&logs.columns) {
                    let Some(cell) = cell else { continue };
                    assert_eq!(cell.position, *position);
                    let is_original = |other: &Cell| other.text == cell.text && other.position < cell.position;
                    let mut others = logs.lists.iter().flat_map(|list| list.cells.iter().flatten());
                    let is_committed = others.any(|other| is_original(other) && other.look >= Look::Unheard);
                    assert!(
                        cell.look >= Look::Unheard || cell.text.is_empty() || cell.again == is_committed,
                        "{cell:?}"
                    );
                    let is_copy = |other: &&Cell| other.text == cell.text && other.position < cell.position;
                    twice +=
                        u32::from(!cell.text.is_empty() && list.cells.iter().flatten().any(|other| is_copy(&other)));
                }
            }
            let after = logs.lines[0].after;
            assert!(after > 0, "a committed command is in sight");
            let next = session.world().frontier() + 1;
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
        let mut session = Session::new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        let perspective = Perspective::everything(session.world());
        let cluster = Cluster::of(&perspective, session.world().now());
        let leader = cluster.leaders()[0].id;
        let beside = NodeId((leader.0 + 4) % 5);
        let small = NodeSet::from_iter([leader, beside]);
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
        let replaced =
            healed.lists.iter().filter(|list| list.cells.iter().flatten().any(|cell| cell.look == Look::Replaced));
        assert_eq!(replaced.count(), 2, "the small side has commands that were never confirmed");
    }

    #[test]
    fn a_line_says_if_only_the_other_side_knows_what_is_confirmed() {
        let mut seen = [false; 2];
        // The cut comes at some moment between two commands, or while one is on its way.
        for wait in (0..300_000).step_by(10_000) {
            let mut session = Session::new(setup::opening()).unwrap();
            session.advance(setup::OPENING_US + wait);
            let perspective = Perspective::everything(session.world());
            let leader = Cluster::of(&perspective, session.world().now()).leaders()[0].id;
            let large =
                [leader, NodeId((leader.0 + 1) % 5), NodeId((leader.0 + 2) % 5)].into_iter().collect::<NodeSet>();
            let small: NodeSet = NodeId::all(5).filter(|node| !large.contains(*node)).collect();
            session.perform(Verb::Partition { groups: vec![large, small] });
            session.advance(setup::OPENING_US + wait + 100_000);
            let logs = logs(&session, 20);
            let line = logs.lines.iter().find(|line| line.stands_still).unwrap();
            let cells =
                logs.lists.iter().filter(|list| small.contains(list.node)).map(|list| &list.cells[line.after - 1]);
            let knows = cells.flatten().any(|cell| cell.look == Look::Confirmed);
            assert_eq!(line.known_elsewhere, !knows, "{wait} µs");
            seen[usize::from(line.known_elsewhere)] = true;
        }
        assert_eq!(seen, [true; 2]);
    }

    #[test]
    fn the_larger_side_shows_what_the_last_messages_across_the_cut_have_confirmed() {
        let mut session = Session::new(library::shipped("raft-two-leaders").unwrap().scenario().unwrap()).unwrap();
        let mut late = false;
        while session.step() {
            let perspective = Perspective::everything(session.world());
            let cluster = Cluster::of(&perspective, session.world().now());
            let Some(larger) = cluster.sides.iter().find(|side| cluster.divided() && side.enough) else { continue };
            let logs = logs(&session, 12);
            let (here, there): (Vec<_>, Vec<_>) = logs.lists.iter().partition(|list| larger.nodes.contains(list.node));
            let confirmed = there.iter().flat_map(|list| list.cells.iter().flatten());
            for cell in confirmed.filter(|cell| cell.look == Look::Confirmed) {
                let same = here.iter().flat_map(|list| list.cells.iter().flatten());
                let looks =
                    same.filter(|own| (own.position, own.epoch) == (cell.position, cell.epoch)).map(|own| own.look);
                assert!(looks.clone().all(|look| look >= Look::Unheard), "{} of {}", cell.text, session.world().now());
                late |= looks.min() == Some(Look::Unheard);
            }
        }
        assert!(late, "the new leader does not know yet what the old one has confirmed");
    }

    #[test]
    fn a_command_that_was_sent_twice_is_marked_even_when_the_first_one_is_out_of_sight() {
        let scenario = library::find("partial/quorum-loss-raft").unwrap().scenario().unwrap();
        let mut session = Session::new(scenario).unwrap();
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
        let scenario = library::bug("raft", "commit-older-term").unwrap().scenario().unwrap();
        let mut session = Session::new(scenario).unwrap();
        session.run();
        let logs = logs(&session, 12);
        let differing = logs.lists.iter().flat_map(|list| list.cells.iter().flatten()).filter(|cell| cell.differs);
        assert!(differing.count() >= 2);
    }
}
