//! A parallel breadth-first search whose counts and findings equal those of the sequential search.
//!
//! Each round has three parallel phases and a sequential one:
//!
//! 1. Expand the states, one batch per task.
//! 2. Look up the successors' fingerprints, one shard of the visited set per task. Each task goes through the batches
//!    in order, so a new state is always discovered by the earliest step that leads to it.
//! 3. Build the new states and check their properties.
//! 4. Merge the batches into the results, in order.

use super::batch::Batch;
use super::breadth::BreadthFirstFrontier;
use super::model::Model;
use super::results::SearchResults;
use super::visited::{SHARDS, Visited, VisitedTable, shard};
use rayon::prelude::*;
use std::sync::atomic::{AtomicBool, Ordering};

pub(crate) const MAX_THREADS: usize = 256;
/// Each thread gets several batches per round to balance the load, since some batches take longer than others.
const BATCHES_PER_THREAD: usize = 8;
/// The approximate size of a batch. It is large, because the threads wait for each other after every phase.
const BATCH_BYTES: u64 = 1 << 20;

/// The number of fingerprints whose buckets are prefetched together before their lookup.
const PREFETCH_COUNT: usize = 64;

/// The buffers of the worker threads, which are reused in every round.
pub(crate) struct WorkerPool<S, A> {
    batches: Vec<Batch<S, A>>,
    fingerprints: Vec<ShardedFingerprints>,
}

/// The fingerprints of one batch's candidates (the steps that may lead to new states), grouped by shard.
struct ShardedFingerprints {
    /// `(fingerprint, candidate index)`, sorted by shard.
    sorted: Vec<(u64, u32)>,
    /// The end of each shard's range in `sorted`.
    ends: [u32; SHARDS],
    /// For each candidate, whether it leads to an unvisited state.
    is_new: Vec<AtomicBool>,
}

impl ShardedFingerprints {
    /// Groups the fingerprints of `batch` by shard, with a stable counting sort.
    fn sort<S, A>(&mut self, batch: &Batch<S, A>) {
        let fingerprints = || batch.candidates.iter().map(|candidate| candidate.fingerprint);
        self.ends = [0; SHARDS];
        for fingerprint in fingerprints() {
            self.ends[shard(fingerprint)] += 1;
        }

        let mut start = 0;
        for end in &mut self.ends {
            let shard_len = *end;
            *end = start;
            start += shard_len;
        }
        // `ends` now holds the start of each range. Filling a range advances its entry to the end.
        self.sorted.resize(batch.candidates.len(), (0, 0));
        for (candidate_index, fingerprint) in fingerprints().enumerate() {
            let index = &mut self.ends[shard(fingerprint)];
            self.sorted[*index as usize] = (fingerprint, candidate_index as u32);
            *index += 1;
        }
        self.is_new.clear();
        self.is_new.resize_with(batch.candidates.len(), AtomicBool::default);
    }

    /// Inserts one shard's fingerprints into its `table`, and flags the candidates that are new.
    fn look_up(&self, shard_index: usize, table: &mut VisitedTable) {
        let start = shard_index.checked_sub(1).map_or(0, |before| self.ends[before]);
        for chunk in self.sorted[start as usize..self.ends[shard_index] as usize].chunks(PREFETCH_COUNT) {
            // Prefetch the buckets. `black_box` keeps the compiler from removing the reads.
            std::hint::black_box(
                chunk.iter().fold(0, |checksum, (fingerprint, _)| checksum ^ table.prefetch(*fingerprint)),
            );
            for (fingerprint, candidate_index) in chunk {
                if table.insert(*fingerprint) {
                    self.is_new[*candidate_index as usize].store(true, Ordering::Relaxed);
                }
            }
        }
    }
}

impl<S: Clone + Send, A: Send> WorkerPool<S, A> {
    /// Allocates the buffers for `threads` threads.
    pub(super) fn new(threads: usize) -> Self {
        let batch_count = threads * BATCHES_PER_THREAD;
        let fingerprints = || ShardedFingerprints { sorted: Vec::new(), ends: [0; SHARDS], is_new: Vec::new() };
        let batches = std::iter::repeat_with(Batch::default).take(batch_count).collect();
        WorkerPool { batches, fingerprints: std::iter::repeat_with(fingerprints).take(batch_count).collect() }
    }

    /// Expands up to `budget` states in one round. Returns their number, or `None` if the level is too small for
    /// several threads.
    pub(crate) fn run_round<M: Model<State = S, Action = A> + Sync>(
        &mut self,
        model: &M,
        results: &mut SearchResults,
        visited: &mut Visited,
        breadth: &mut BreadthFirstFrontier<S>,
        budget: u64,
    ) -> Option<u64> {
        let WorkerPool { batches, fingerprints } = self;
        let max_states = budget.min(breadth.remaining_in_level());
        let batch_count = batches.len() as u64;
        if rayon::current_num_threads() < 2 || max_states < 2 * batch_count {
            return None;
        }
        let batch_size = breadth.batch_size_for(results.generated, BATCH_BYTES).min(max_states / batch_count);
        let not_yet_found = results.not_yet_found();
        let states_left = results.states_left();

        // 1. Expand. One thread at a time fills the next batch, while the others expand theirs.
        let filled = batches.iter_mut().zip(&mut *fingerprints).map(|(batch, fingerprints)| {
            breadth.fill(model, batch, batch_size);
            (batch, fingerprints)
        });
        filled.par_bridge().for_each(|(batch, fingerprints)| {
            batch.expand(model, not_yet_found);
            fingerprints.sort(batch);
        });

        // 2. Look up, in one task per table. With larger tasks, some threads would finish long before the others.
        visited.tables().par_iter_mut().with_max_len(1).enumerate().for_each(|(shard_index, table)| {
            for batch_fingerprints in fingerprints.iter() {
                batch_fingerprints.look_up(shard_index, table);
            }
        });

        // 3. Build and check.
        batches.par_iter_mut().zip(&*fingerprints).with_max_len(1).for_each(|(batch, fingerprints)| {
            let new_candidates = (0..).zip(&fingerprints.is_new).filter(|(_, is_new)| is_new.load(Ordering::Relaxed));
            batch.new_candidates.extend(new_candidates.map(|(index, _)| index));
            batch.build_and_check(model, states_left);
        });

        // 4. Merge.
        for batch in batches {
            if results.ended.is_none() {
                breadth.merge_batch(results, batch);
            }
        }
        breadth.advance_level(results);
        Some(batch_size * batch_count)
    }
}
