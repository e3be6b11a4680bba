//! Random draws.

use consensus_engine::simulation::Random;

/// A probability in sixteenths.
#[derive(Clone, Copy, Default)]
pub struct Odds(pub u64);

impl Odds {
    /// Draws whether it happens.
    pub fn hit(self, random: &mut Random) -> bool {
        random.below(16) < self.0
    }

    /// Draws one of `odds`, or returns odds of 0 unless the event `is_allowed`.
    pub fn among(random: &mut Random, is_allowed: bool, odds: &[u64]) -> Odds {
        Odds(if is_allowed { random.one_of(odds) } else { 0 })
    }
}

/// Draws one of `items`, if there is one.
pub fn any_of<T>(random: &mut Random, mut items: impl Iterator<Item = T> + Clone) -> Option<T> {
    let count = items.clone().count() as u64;
    items.nth(random.below(count.max(1)) as usize)
}

/// Some kinds of messages.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Kinds(u32);

impl Kinds {
    pub const NONE: Kinds = Kinds(0);
    pub const ALL: Kinds = Kinds(u32::MAX);

    /// Draws all kinds, or one of the first `count`.
    pub fn draw(random: &mut Random, count: usize) -> Kinds {
        if random.below(2) == 0 { Kinds::ALL } else { Kinds(1 << random.below(count.max(1) as u64)) }
    }

    /// Returns whether `kind` is among them.
    pub fn has(self, kind: u8) -> bool {
        self.0 >> kind & 1 == 1
    }

    /// Returns those that are not among `others`.
    pub fn without(self, others: Kinds) -> Kinds {
        Kinds(self.0 & !others.0)
    }

    /// Returns each kind.
    pub fn iter(self) -> impl Iterator<Item = u8> + Clone {
        (0..u32::BITS as u8).filter(move |kind| self.has(*kind))
    }
}

impl FromIterator<u8> for Kinds {
    fn from_iter<I: IntoIterator<Item = u8>>(kinds: I) -> Kinds {
        Kinds(kinds.into_iter().fold(0, |all, kind| all | 1 << kind))
    }
}
