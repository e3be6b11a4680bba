//! Tests Raft's chunked `Log` against a reference model that uses a `Vec`.

use super::rig::entry;
use consensus_protocols::protocol::SnapshotRef;
use consensus_protocols::protocols::raft::{Entry, Log};
use test_support::harness::{Random, n};

/// The reference model: the snapshot's last index and term, and the entries after it.
#[derive(Default)]
struct ModelLog {
    base: u32,
    base_term: u32,
    entries: Vec<Entry>,
}

impl ModelLog {
    fn last(&self) -> u32 {
        self.base + self.entries.len() as u32
    }

    fn get(&self, index: u32) -> Option<Entry> {
        let offset = index.checked_sub(self.base + 1)?;
        self.entries.get(offset as usize).copied()
    }

    fn term_at(&self, index: u32) -> Option<u32> {
        if index == self.base { Some(self.base_term) } else { self.get(index).map(|entry| entry.term) }
    }
}

fn snapshot(position: u32) -> SnapshotRef {
    SnapshotRef { taken_by: n(0), position: position.into() }
}

/// Asserts that the log and the model give the same results for random queries.
fn compare(log: &Log, model: &ModelLog, random: &mut Random) {
    assert_eq!((log.base(), log.base_term(), log.last_index()), (model.base, model.base_term, model.last()));
    assert_eq!(Some(log.last_term()), model.term_at(model.last()));
    for _ in 0..8 {
        let index = random.below(model.last() as usize + 3) as u32;
        assert_eq!(log.get(index).copied(), model.get(index), "at {index}");
        assert_eq!(log.term_at(index), model.term_at(index), "at {index}");
        let max = 1 + random.below(200) as u32;
        let expected: Vec<_> = if model.get(index).is_none() {
            Vec::new()
        } else {
            (index..index + max).map_while(|i| model.get(i)).collect()
        };
        assert_eq!(log.slice(index, max).to_vec(), expected, "{max} from {index}");
        if let Some(term) = model.get(index).map(|entry| entry.term) {
            let first = (model.base + 1..=index).find(|i| model.term_at(*i) == Some(term));
            assert_eq!(Some(log.first_of_term_at(index)), first);
        }
        let term = random.below(30) as u32;
        let last = (model.base.max(1)..=model.last().min(index)).rev().find(|i| model.term_at(*i) == Some(term));
        assert_eq!(log.last_of_term(term, index), last, "term {term} up to {index}");
    }
}

/// Builds a new log with the model's entries and the snapshot of `log`.
fn rebuilt(log: &Log, model: &ModelLog) -> Log {
    let mut fresh = Log::default();
    if let Some(snapshot) = log.snapshot() {
        fresh.install(snapshot, model.base_term, None);
    }
    for entry in &model.entries {
        fresh.push(*entry);
    }
    fresh
}

/// Applies random appends, truncations, compactions and snapshots across many chunks. Clones must be unaffected by
/// later changes, and logs with the same content must compare equal.
#[test]
fn the_log_matches_its_model() {
    let mut random = Random(3);
    let mut longest = 0;
    for _ in 0..200 {
        let (mut log, mut model) = (Log::default(), ModelLog::default());
        let mut term = 1;
        let mut kept: Option<(Log, Log)> = None;
        for _ in 0..120 {
            term += u32::from(random.per_mille(200));
            match random.below(20) {
                0..14 => {
                    for _ in 0..random.below(40) {
                        let entry = entry(model.last() + 1, term);
                        log.push(entry);
                        model.entries.push(entry);
                    }
                }
                14..16 => {
                    let from = model.base + 1 + random.below(model.entries.len() + 2) as u32;
                    log.truncate(from);
                    model.entries.truncate((from - model.base - 1) as usize);
                }
                16 => {
                    let at = model.base + random.below(model.entries.len() + 1) as u32;
                    let at_term = model.term_at(at).expect("inside");
                    log.compact(snapshot(at), at_term, None);
                    model.entries.drain(..(at - model.base) as usize);
                    (model.base, model.base_term) = (at, at_term);
                }
                17 => {
                    let at = model.base + random.below(model.entries.len() + 300) as u32;
                    log.install(snapshot(at), term, None);
                    if model.term_at(at) == Some(term) {
                        model.entries.drain(..(at - model.base) as usize);
                    } else {
                        model.entries.clear();
                    }
                    (model.base, model.base_term) = (at, term);
                }
                18 => {
                    let first = model.base + 1 + random.below(model.entries.len() + 1) as u32;
                    let new: Vec<_> = (first..first + 5).map(|index| entry(index, term)).collect();
                    log.replace_from(first, &new);
                    model.entries.truncate((first - model.base - 1) as usize);
                    model.entries.extend(new);
                }
                _ => kept = Some((log.clone(), rebuilt(&log, &model))),
            }
            compare(&log, &model, &mut random);
            assert!(log == rebuilt(&log, &model), "one content, one form");
            longest = longest.max(model.entries.len());
        }
        if let Some((clone, as_it_was)) = kept {
            assert!(clone == as_it_was, "a clone does not see what comes later");
        }
    }
    assert!(longest > 500, "over several chunks: {longest}");
}
