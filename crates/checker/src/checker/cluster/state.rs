//! The state of a whole cluster during a search, and its fingerprint. A state holds only ids into a `TransitionCache`,
//! so that millions of states fit in memory.
//!
//! A fingerprint (`print`) is the wrapping sum of the hashes of a state's parts. There is one for each permutation of
//! the interchangeable nodes. The smallest identifies the state, so symmetric states count as one.

use super::bounds::Channels;
use super::transition_cache::TransitionCache;
use super::used_budget::UsedBudget;
use consensus_protocols::fingerprint::Fingerprinter;
use smallvec::SmallVec;
use std::hash::Hasher;

/// The nodes of a cluster, the messages in flight, and the past as far as properties and bounds depend on it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The fingerprint that identifies the state: the smallest of [`State::prints`].
    pub print: u64,
    /// For each node, the id of its state, disk and timers.
    pub(crate) members: SmallVec<u32, 5>,
    /// The id of the history variables, which the safety properties read.
    pub history: u32,
    /// The crashes and client requests so far, which count against the bounds.
    pub(crate) used: UsedBudget,
    /// The messages in flight, sorted by fingerprint. With FIFO channels, they are sorted by link, oldest first.
    pub(crate) in_flight: InFlight,
}

/// The ids of the messages in flight. Most lists fit inline, which avoids allocator contention between threads.
pub type InFlight = SmallVec<u32, 24>;

impl State {
    /// Creates a state with no messages in flight. The caller must still compute its fingerprint.
    pub fn new(members: SmallVec<u32, 5>, history: u32) -> State {
        State { print: 0, members, history, used: UsedBudget::default(), in_flight: InFlight::new() }
    }

    /// Computes the fingerprints, one per permutation of the nodes.
    pub fn prints(&self, cache: &TransitionCache) -> Vec<u64> {
        let mut sums = vec![0; cache.permutations()];
        self.summed_prints(cache, &mut sums);
        if cache.channels == Channels::Queues {
            add_queues(cache, &mut sums, &self.in_flight);
        }
        sums
    }

    /// Adds the fingerprints of the parts to `sums`, one per permutation of the nodes. In a sum, a step can replace
    /// just the parts that it changes. Messages in queues are left out, because their order matters.
    pub(crate) fn summed_prints(&self, cache: &TransitionCache, sums: &mut [u64]) {
        for &member in &self.members {
            add(sums, cache.member_prints(member));
        }
        add(sums, cache.history_prints(self.history));
        cache.combine_used_prints(sums, self.used, u64::wrapping_add);
        if cache.channels != Channels::Queues {
            for &envelope in &self.in_flight {
                add(sums, cache.envelope_prints(envelope));
            }
        }
    }
}

/// Adds the fingerprints of a part to those of a state.
#[inline]
pub(crate) fn add(sums: &mut [u64], prints: &[u64]) {
    for (sum, print) in sums.iter_mut().zip(prints) {
        *sum = sum.wrapping_add(*print);
    }
}

/// Subtracts the fingerprints of a part from those of a state.
#[inline]
pub(crate) fn subtract(sums: &mut [u64], prints: &[u64]) {
    for (sum, print) in sums.iter_mut().zip(prints) {
        *sum = sum.wrapping_sub(*print);
    }
}

/// Adds the fingerprints of messages in queues to those of a state.
pub(crate) fn add_queues(cache: &TransitionCache, sums: &mut [u64], in_flight: &[u32]) {
    for (permutation, sum) in sums.iter_mut().enumerate() {
        *sum = sum.wrapping_add(queues_fingerprint(cache, in_flight, permutation));
    }
}

/// Hashes each link's queue in order, and returns the sum of these hashes.
fn queues_fingerprint(cache: &TransitionCache, in_flight: &[u32], permutation: usize) -> u64 {
    let mut sum = 0u64;
    for queue in in_flight.chunk_by(|one, next| cache.link(*one) == cache.link(*next)) {
        let mut hasher = Fingerprinter::default();
        for &envelope in queue {
            hasher.write_u64(cache.envelope_fingerprint(envelope, permutation));
        }
        sum = sum.wrapping_add(hasher.finish());
    }
    sum
}

/// Inserts a message into the sorted list `in_flight`. With [`Channels::Set`], it must not be in the list yet.
pub fn send(cache: &TransitionCache, in_flight: &mut InFlight, envelope: u32) {
    if cache.channels == Channels::Queues {
        in_flight.retain(|earlier| !cache.supersedes(envelope, *earlier));
        let index = in_flight.partition_point(|earlier| cache.link(*earlier) <= cache.link(envelope));
        return in_flight.insert(index, envelope);
    }
    let fingerprint = cache.envelope_fingerprint(envelope, 0);
    // The list is short, so one step of insertion sort is faster than a binary search and a move.
    in_flight.push(envelope);
    let in_flight = in_flight.as_mut_slice();
    let mut index = in_flight.len() - 1;
    while index > 0 && cache.envelope_fingerprint(in_flight[index - 1], 0) > fingerprint {
        in_flight[index] = in_flight[index - 1];
        index -= 1;
    }
    in_flight[index] = envelope;
}
