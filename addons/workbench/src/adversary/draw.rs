//! Helpers for the adversary's random choices: probabilities, a random element, and sets of message kinds.

use consensus_simulation::simulation::Random;

/// A probability in sixteenths.
#[derive(Clone, Copy, Default)]
pub(crate) struct Chance(u64);

impl Chance {
    pub(crate) const HALF: Chance = Chance(8);

    /// Returns the probability `sixteenths` / 16.
    pub(crate) const fn in_16(sixteenths: u64) -> Chance {
        Chance(sixteenths)
    }

    /// Returns `true` with this probability.
    pub(crate) fn occurs(self, random: &mut Random) -> bool {
        random.below(16) < self.0
    }

    /// Draws the probability of a fault from `sixteenths`. A fault that is not allowed gets probability 0.
    pub(crate) fn draw_if(random: &mut Random, is_allowed: bool, sixteenths: &[u64]) -> Chance {
        Chance(if is_allowed { random.one_of(sixteenths) } else { 0 })
    }
}

/// Returns a random element of `items`, or `None` if there is none. Consumes one random number in either case.
pub(crate) fn choose<T>(random: &mut Random, mut items: impl Iterator<Item = T> + Clone) -> Option<T> {
    let count = items.clone().count() as u64;
    items.nth(random.below(count.max(1)) as usize)
}

/// A set of message kinds, as a bit mask. A kind is an index into the message types that the program declares.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct KindSet(u32);

impl KindSet {
    pub(super) const NONE: KindSet = KindSet(0);
    pub(super) const ALL: KindSet = KindSet(u32::MAX);

    /// Returns, with equal probability, either all kinds or a single random kind below `count`.
    pub(crate) fn draw(random: &mut Random, count: usize) -> KindSet {
        if random.below(2) == 0 { KindSet::ALL } else { KindSet(1 << random.below(count.max(1) as u64)) }
    }

    pub(super) fn contains(self, kind: u8) -> bool {
        (self.0 >> kind) & 1 == 1
    }

    /// Returns the set difference.
    pub(super) fn without(self, others: KindSet) -> KindSet {
        KindSet(self.0 & !others.0)
    }

    /// Returns the kinds in ascending order.
    pub(super) fn iter(self) -> impl Iterator<Item = u8> + Clone {
        (0..u32::BITS as u8).filter(move |kind| self.contains(*kind))
    }
}

impl FromIterator<u8> for KindSet {
    fn from_iter<I: IntoIterator<Item = u8>>(kinds: I) -> KindSet {
        KindSet(kinds.into_iter().fold(0, |mask, kind| mask | (1 << kind)))
    }
}
