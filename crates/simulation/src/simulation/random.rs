//! The seeded random number generator. Its output must never change, because shared URLs replay a run from its seed.

use consensus_protocols::protocol::Chooser;

/// SplitMix64 (Steele, Lea, Flood 2014): 64 bits of state, passes BigCrush, the same on every platform.
#[derive(Clone, Debug)]
pub struct Random(u64);

impl Random {
    /// Creates an independent generator for one `purpose`, so that extra draws for one purpose do not affect the
    /// others.
    pub fn stream(seed: u64, purpose: u64) -> Self {
        let mut random = Random(seed ^ purpose.wrapping_mul(0xd1b5_4a32_d192_ed03));
        random.word();
        random
    }

    /// Returns the next 64 bits.
    #[inline]
    pub fn word(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// Returns a number in `0..bound` (`bound` ≥ 1), by a widening multiplication. The bias is below 2⁻³² for the
    /// bounds in use.
    #[inline(always)]
    pub fn below(&mut self, bound: u64) -> u64 {
        debug_assert!(bound > 0);
        let word = self.word();
        if bound >> 32 == 0 {
            // The same product in two halves: WebAssembly has no multiplication of 128 bits.
            return ((word >> 32) * bound + (((word & 0xffff_ffff) * bound) >> 32)) >> 32;
        }
        ((u128::from(word) * u128::from(bound)) >> 64) as u64
    }

    /// Returns a number in `low..=high`.
    #[inline(always)]
    pub fn within(&mut self, low: u64, high: u64) -> u64 {
        debug_assert!(low <= high);
        low + self.below(high - low + 1)
    }

    /// Draws one of `items`, which must not be empty.
    pub fn one_of<T: Copy>(&mut self, items: &[T]) -> T {
        items[self.below(items.len() as u64) as usize]
    }

    /// Returns true with a probability of `ppm` parts per million.
    pub fn chance(&mut self, ppm: u32) -> bool {
        ppm > 0 && self.below(1_000_000) < u64::from(ppm)
    }

    /// Draws from a heavy-tailed distribution without floats: `2^k` with probability `2^-(k+1)`, where `k` is capped at
    /// `max_exponent`.
    pub fn doubling(&mut self, max_exponent: u32) -> u64 {
        1 << self.word().trailing_zeros().min(max_exponent)
    }
}

impl Chooser for Random {
    fn choose(&mut self, bound: u32) -> u32 {
        self.below(u64::from(bound)) as u32
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_below_a_bound_is_the_upper_half_of_the_product() {
        let mut random = Random::stream(1, 1);
        for bound in [1, 2, 25_001, 1 << 31, (1 << 32) - 1, 1 << 32, 3 << 32, u64::MAX].repeat(100) {
            let product = u128::from(random.clone().word()) * u128::from(bound);
            assert_eq!(u128::from(random.below(bound)), product >> 64, "below {bound}");
        }
    }
}
