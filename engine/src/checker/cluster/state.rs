//! One configuration of a cluster: numbers of a [`TransitionCache`], small enough for a frontier of millions.

use super::bounds::Channels;
use super::transition_cache::TransitionCache;
use super::used_budget::UsedBudget;
use crate::fingerprint::Fingerprinter;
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
    pub fn prints(&self, cache: &TransitionCache) -> SmallVec<[PermutedPrint; 6]> {
        let of = |permutation: usize| {
            let members = self.members.iter().map(|member| cache.member_print(*member, permutation));
            let in_flight = in_flight_print(cache, &self.in_flight, permutation);
            let rest =
                [cache.history_print(self.history, permutation), cache.used_print(self.used, permutation), in_flight];
            PermutedPrint { all: members.chain(rest).fold(0, u64::wrapping_add), in_flight }
        };
        (0..cache.permutations()).map(of).collect()
    }
}

/// The fingerprint of a state under a permutation of the nodes: a sum over the parts, so that a step only replaces the
/// parts that it changes.
#[derive(Clone, Copy)]
pub struct PermutedPrint {
    /// The whole sum.
    pub all: u64,
    /// The part of the messages in flight.
    pub in_flight: u64,
}

/// Returns the fingerprint of the messages in flight.
pub fn in_flight_print(cache: &TransitionCache, in_flight: &[u32], permutation: usize) -> u64 {
    if cache.channels != Channels::Queues {
        return in_flight
            .iter()
            .fold(0, |sum: u64, envelope| sum.wrapping_add(cache.envelope_print(*envelope, permutation)));
    }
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

/// Adds a message to those in flight. In a set nothing changes if it is there already.
pub fn send(cache: &TransitionCache, in_flight: &mut InFlight, envelope: u32) {
    if cache.channels == Channels::Queues {
        let link = |envelope: u32| (cache.envelope(envelope).from, cache.envelope(envelope).to);
        in_flight.retain(|earlier| !cache.supersedes(envelope, *earlier));
        let place = in_flight.partition_point(|earlier| link(*earlier) <= link(envelope));
        return in_flight.insert(place, envelope);
    }
    let print = cache.envelope_print(envelope, 0);
    let place = in_flight.partition_point(|earlier| cache.envelope_print(*earlier, 0) <= print);
    let is_there = place > 0 && in_flight[place - 1] == envelope;
    if cache.channels == Channels::Bag || !is_there {
        in_flight.insert(place, envelope);
    }
}
