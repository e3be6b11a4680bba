//! Compares the compact sort with the standard library's stable sort.

use consensus_simulation::sorting::CompactSort;
use proptest::prelude::*;

proptest! {
    #[test]
    fn the_compact_sort_is_stable(keys in prop::collection::vec(0..20u8, 0..200)) {
        let mut sorted: Vec<(usize, u8)> = keys.into_iter().enumerate().collect();
        let mut expected = sorted.clone();
        sorted.compact_sort_by_key(|(_, key)| *key);
        expected.sort_by_key(|(_, key)| *key);
        prop_assert_eq!(sorted, expected);
    }
}
