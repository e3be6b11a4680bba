//! Checks the status of each log entry on the stage (the picture of the nodes) and in the storyboard (a run's summary
//! in panels) against an independent oracle, on random runs of every log protocol.

mod known_cases;
mod oracle;
mod runs;

use consensus_figures::figure::storyboard::Storyboard;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::World;
use consensus_views::perspective::Perspective;
use consensus_views::protocols::logs::{EntryStyle, Logs};
use consensus_views::state::cluster::Cluster;
use consensus_views::state::entry_status::EntryStatus;
use oracle::{EntryId, Oracle};
use std::collections::BTreeMap;
use test_support::effort::TestEffort;

/// How a view shows an entry.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Shown {
    Doomed,
    Losable,
    /// Chosen or committed.
    Final,
    Committed,
}

fn on_stage(world: &World, columns: u64) -> Vec<(EntryId, Shown)> {
    let perspective = Perspective::everything(world);
    let cluster = Cluster::of(&perspective, world.now());
    let logs = Logs::of(&perspective, &cluster, columns, None);
    let mut entries = Vec::new();
    for list in &logs.lists {
        let side = cluster.sides.iter().position(|side| side.nodes.contains(list.node)).unwrap();
        for (column, cell) in list.cells.iter().enumerate() {
            let Some(cell) = cell else { continue };
            let shown = match cell.style {
                EntryStyle::Replaced => Shown::Doomed,
                EntryStyle::Waiting => Shown::Losable,
                EntryStyle::Unheard if column >= logs.lines[side].after => Shown::Final,
                EntryStyle::Unheard | EntryStyle::Confirmed => Shown::Committed,
            };
            entries.push((EntryId::new(world, cell.position, cell.epoch, &cell.text), shown));
        }
    }
    entries
}

/// The entries that the views have shown so far in one run.
#[derive(Default)]
struct Checker {
    final_entries: BTreeMap<u64, EntryId>,
    doomed: Vec<EntryId>,
    /// The number of entries that were shown as chosen before any node knew that.
    early: usize,
}

impl Checker {
    fn check(&mut self, world: &World, oracle: &Oracle, entries: Vec<(EntryId, Shown)>) -> Result<(), String> {
        for (entry, shown) in entries {
            let (is_chosen, is_committed) = (oracle.chosen.contains(&entry), oracle.committed.contains(&entry));
            // The oracle misses an acceptance that becomes durable while the next write is under way.
            let oracle_is_exact = world.scenario().disk.max_us == 0;
            let is_true = match shown {
                Shown::Doomed | Shown::Losable => !(is_chosen || is_committed && oracle_is_exact),
                Shown::Final => is_chosen || is_committed || !oracle_is_exact,
                Shown::Committed => is_committed,
            };
            if !is_true {
                return Err(format!("{entry:?} is shown as {shown:?}; chosen: {is_chosen}, committed: {is_committed}"));
            }
            self.early += usize::from(shown == Shown::Final && !is_committed);
            match shown {
                Shown::Doomed => self.doomed.push(entry),
                Shown::Losable => {}
                Shown::Final | Shown::Committed => self.note_final(entry)?,
            }
        }
        Ok(())
    }

    fn note_final(&mut self, entry: EntryId) -> Result<(), String> {
        let first = self.final_entries.entry(entry.index).or_insert_with(|| entry.clone());
        if *first == entry { Ok(()) } else { Err(format!("both {first:?} and {entry:?} are final")) }
    }

    /// Checks that no final entry was replaced by a later one, and that no doomed entry has survived.
    fn finish(&mut self, oracle: &Oracle) -> Result<(), String> {
        oracle.chosen.iter().try_for_each(|entry| self.note_final(entry.clone()))?;
        match self.doomed.iter().find(|entry| self.final_entries.get(&entry.index) == Some(entry)) {
            Some(entry) => Err(format!("{entry:?} was shown as doomed, and is final")),
            None => Ok(()),
        }
    }
}

/// Checks the stage at random moments of a run, and all panels of its storyboard.
fn check_run(scenario: Scenario) -> Result<Checker, String> {
    let (mut oracle, mut checker, mut result) = (Oracle::default(), Checker::default(), Ok(()));
    let session = runs::play(scenario, |session, is_examined| {
        let world = session.world();
        oracle.observe(world);
        if is_examined && result.is_ok() {
            let entries = on_stage(world, 4 + u64::from(world.events() % 16));
            result = checker.check(world, &oracle, entries).map_err(|why| format!("event {}: {why}", world.events()));
        }
    });
    result?;

    let (mut world, mut oracle_of_panels) = (session.at(0), Oracle::default());
    for panel in Storyboard::of(&session, 0, None).map_err(|error| error.to_string())?.panels {
        while world.events() < panel.snapshot.world.events() && world.step() {
            oracle_of_panels.observe(&world);
        }
        let entries = panel.snapshot.rows.iter().flatten().map(|(index, entry)| {
            let shown = match entry.status {
                EntryStatus::Superseded => Shown::Doomed,
                EntryStatus::Stored => Shown::Losable,
                EntryStatus::Chosen => Shown::Final,
                _ => Shown::Committed,
            };
            (EntryId::new(&world, *index, entry.epoch, &entry.name), shown)
        });
        checker
            .check(&world, &oracle_of_panels, entries.collect())
            .map_err(|why| format!("the panel at event {}: {why}", world.events()))?;
    }
    checker.finish(&oracle)?;
    Ok(checker)
}

/// Checks random runs of a protocol. Returns how often an entry was shown as chosen before it was committed.
fn check_protocol(protocol: &str) -> usize {
    let runs = TestEffort::new(12, 60).overridden_by("RUNS").count;
    let (mut failures, mut early) = (Vec::new(), 0);
    for seed in 0..runs {
        match check_run(runs::scenario(protocol, seed)) {
            Ok(checker) => early += checker.early,
            Err(why) => failures.push(format!("seed {seed}, {why}")),
        }
    }
    let first = &failures[..failures.len().min(5)];
    assert!(failures.is_empty(), "{} of {runs} runs of {protocol} fail: {first:#?}", failures.len());
    early
}

#[test]
fn raft_entries_are_shown_correctly() {
    assert!(check_protocol("raft") > 0);
}

#[test]
fn multi_paxos_entries_are_shown_correctly() {
    assert!(check_protocol("multi-paxos") > 0);
}

#[test]
fn zab_entries_are_shown_correctly() {
    assert!(check_protocol("zab") > 0);
}

#[test]
fn vr_entries_are_shown_correctly() {
    assert!(check_protocol("vr") > 0);
}

#[test]
fn pbft_entries_are_shown_correctly() {
    assert!(check_protocol("pbft") > 0);
}

#[test]
fn logs_without_a_leader_show_only_committed_entries() {
    for protocol in ["floodset-log", "ben-or-log"] {
        assert_eq!(check_protocol(protocol), 0, "{protocol}");
    }
}
