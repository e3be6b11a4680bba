//! A breadth-first search on several threads, with the counts and findings of one.
//!
//! Each round has three phases that all threads share. First the states are expanded, batch by batch. Then the
//! fingerprints after them are looked up, table by table and in the order of the batches, so that the earliest step to a
//! new state discovers it. Then the new states are built and judged. At last one thread admits the batches in order.

use super::batch::Batch;
use super::breadth::Breadth;
use super::model::Model;
use super::results::SearchResults;
use super::visited::{SHARDS, Visited, VisitedTable, shard};
use rayon::prelude::*;
use std::sync::atomic::{AtomicBool, Ordering};

/// The highest number of threads.
pub const MOST: usize = 256;
/// Batches per thread and round, since some take longer than others.
const BATCHES: usize = 8;
/// The approximate size of a batch in bytes. After each phase the threads wait for each other, so rounds should be long.
const BATCH_BYTES: u64 = 1 << 20;

/// The number of fingerprints whose homes are touched before they are looked up.
const TOUCHED: usize = 64;

/// The batches of the threads, which are kept from round to round.
pub struct WorkerPool<S, A> {
    batches: Vec<Batch<S, A>>,
    prints: Vec<SortedPrints>,
}

/// The fingerprints of a batch's candidates, sorted by table, each with the number of its candidate; and which are new.
struct SortedPrints {
    sorted: Vec<(u64, u32)>,
    ends: [u32; SHARDS],
    fresh: Vec<AtomicBool>,
}

impl SortedPrints {
    fn sort<S, A>(&mut self, batch: &Batch<S, A>) {
        let prints = || batch.candidates.iter().map(|candidate| candidate.print);
        self.ends = [0; SHARDS];
        prints().for_each(|print| self.ends[shard(print)] += 1);
        let mut start = 0;
        for end in &mut self.ends {
            start += std::mem::replace(end, start);
        }
        // Now `ends` has the starts. Each moves to its end while the fingerprints of its table are filled in.
        self.sorted.resize(batch.candidates.len(), (0, 0));
        for (at, print) in prints().enumerate() {
            let index = &mut self.ends[shard(print)];
            self.sorted[*index as usize] = (print, at as u32);
            *index += 1;
        }
        self.fresh.clear();
        self.fresh.resize_with(batch.candidates.len(), AtomicBool::default);
    }

    fn look_up(&self, number: usize, table: &mut VisitedTable) {
        let start = number.checked_sub(1).map_or(0, |before| self.ends[before]);
        for some in self.sorted[start as usize..self.ends[number] as usize].chunks(TOUCHED) {
            std::hint::black_box(some.iter().fold(0, |all, (print, _)| all ^ table.touch(*print)));
            for (print, at) in some {
                if table.insert(*print) {
                    self.fresh[*at as usize].store(true, Ordering::Relaxed);
                }
            }
        }
    }
}

impl<S: Clone + Send, A: Send> WorkerPool<S, A> {
    /// Creates a pool of this number of threads.
    pub fn new(threads: usize) -> Self {
        let count = threads * BATCHES;
        let prints = || SortedPrints { sorted: Vec::new(), ends: [0; SHARDS], fresh: Vec::new() };
        let batches = std::iter::repeat_with(Batch::default).take(count).collect();
        WorkerPool { batches, prints: std::iter::repeat_with(prints).take(count).collect() }
    }

    /// Expands up to `budget` states in one round. Returns their number, or `None` if the level is too small for
    /// several threads.
    pub fn round<M: Model<State = S, Action = A> + Sync>(
        &mut self,
        model: &M,
        results: &mut SearchResults,
        visited: &mut Visited,
        breadth: &mut Breadth<S>,
        budget: u64,
    ) -> Option<u64> {
        let WorkerPool { batches, prints } = self;
        let most = budget.min(breadth.level());
        let count = batches.len() as u64;
        if rayon::current_num_threads() < 2 || most < 2 * count {
            return None;
        }
        let size = breadth.states_for(results.generated, BATCH_BYTES).min(most / count);
        let (wanted, states_left) = (results.wanted(), results.states_left());
        // One thread at a time fills the next batch, while the others expand theirs.
        let filled = batches.iter_mut().zip(&mut *prints).map(|(batch, prints)| {
            breadth.fill(model, batch, size);
            (batch, prints)
        });
        filled.par_bridge().for_each(|(batch, prints)| {
            batch.expand(model, wanted);
            prints.sort(batch);
        });
        // One table at a time, or one thread would often be done long before the others.
        visited.tables().par_iter_mut().with_max_len(1).enumerate().for_each(|(number, table)| {
            prints.iter().for_each(|prints| prints.look_up(number, table));
        });
        batches.par_iter_mut().zip(&*prints).with_max_len(1).for_each(|(batch, prints)| {
            let fresh = (0..).zip(&prints.fresh).filter(|(_, fresh)| fresh.load(Ordering::Relaxed));
            batch.fresh.extend(fresh.map(|(at, _)| at));
            batch.judge(model, states_left);
        });
        for batch in batches {
            if results.ended.is_none() {
                breadth.admit(results, batch);
            }
        }
        breadth.enter(results);
        Some(size * count)
    }
}
