//! One configuration of a cluster: numbers of a `TransitionCache`, small enough for a frontier of millions.

use super::bounds::Channels;
use super::transition_cache::TransitionCache;
use super::used_budget::UsedBudget;
use consensus_protocols::fingerprint::Fingerprinter;
use smallvec::SmallVec;
use std::hash::Hasher;

/// A configuration.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The fingerprint by which a search knows the state: the lowest of [`State::prints`].
    pub print: u64,
    /// By node: the number of the member.
    pub members: SmallVec<[u32; 5]>,
    /// The number of the history variables.
    pub history: u32,
    /// What the run has used of the bounds.
    pub used: UsedBudget,
    /// The messages in flight. In a set or a bag: in the order of their fingerprints. In queues: by link, the oldest
    /// first.
    pub in_flight: InFlight,
}

/// The messages in flight in a state. Most lists need no allocation, which threads would slow each other down by.
pub type InFlight = SmallVec<[u32; 24]>;

impl State {
    /// Returns a configuration in which nothing has happened yet. Its fingerprint is still to be computed.
    pub fn new(members: SmallVec<[u32; 5]>, history: u32) -> State {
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

    /// Adds the fingerprints of the parts to `sums`, one per permutation of the nodes. In a sum, a step can replace just
    /// the parts that it changes. Messages in queues are left out, because their order matters.
    pub fn summed_prints(&self, cache: &TransitionCache, sums: &mut [u64]) {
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
pub fn add(sums: &mut [u64], prints: &[u64]) {
    for (sum, print) in sums.iter_mut().zip(prints) {
        *sum = sum.wrapping_add(*print);
    }
}

/// Subtracts the fingerprints of a part from those of a state.
#[inline]
pub fn subtract(sums: &mut [u64], prints: &[u64]) {
    for (sum, print) in sums.iter_mut().zip(prints) {
        *sum = sum.wrapping_sub(*print);
    }
}

/// Adds the fingerprints of messages in queues to those of a state.
pub fn add_queues(cache: &TransitionCache, sums: &mut [u64], in_flight: &[u32]) {
    for (permutation, sum) in sums.iter_mut().enumerate() {
        *sum = sum.wrapping_add(queues_print(cache, in_flight, permutation));
    }
}

fn queues_print(cache: &TransitionCache, in_flight: &[u32], permutation: usize) -> u64 {
    let mut sum = 0u64;
    let mut link = Fingerprinter::default();
    for (at, envelope) in in_flight.iter().enumerate() {
        link.write_u64(cache.envelope_print(*envelope, permutation));
        let of = |id: u32| (cache.envelope(id).from, cache.envelope(id).to);
        if in_flight.get(at + 1).is_none_or(|next| of(*next) != of(*envelope)) {
            sum = sum.wrapping_add(link.finish());
            link = Fingerprinter::default();
        }
    }
    sum
}

/// Adds a message to those in flight. A set must not hold it yet.
pub fn send(cache: &TransitionCache, in_flight: &mut InFlight, envelope: u32) {
    if cache.channels == Channels::Queues {
        let link = |envelope: u32| (cache.envelope(envelope).from, cache.envelope(envelope).to);
        in_flight.retain(|earlier| !cache.supersedes(envelope, *earlier));
        let index = in_flight.partition_point(|earlier| link(*earlier) <= link(envelope));
        return in_flight.insert(index, envelope);
    }
    let print = cache.envelope_print(envelope, 0);
    // The list is short, so one step of insertion sort is faster than a binary search and a move.
    in_flight.push(envelope);
    let in_flight = in_flight.as_mut_slice();
    let mut index = in_flight.len() - 1;
    while index > 0 && cache.envelope_print(in_flight[index - 1], 0) > print {
        in_flight[index] = in_flight[index - 1];
        index -= 1;
    }
    in_flight[index] = envelope;
}
