//! Compares the persistent map with `BTreeMap`.

use consensus_protocols::persistent_map::{CHUNK_SIZE, PersistentMap};
use proptest::prelude::*;
use std::collections::BTreeMap;
use test_support::effort::TestEffort;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(TestEffort::new(32, 256).count as u32))]

    #[test]
    fn it_is_a_map_and_a_clone_keeps_what_it_had(
        steps in prop::collection::vec((0u16..400, any::<u8>(), 0usize..3, 0usize..5), 0..1500),
        ascending in 0u16..600,
    ) {
        let mut all = vec![(PersistentMap::default(), BTreeMap::new())];
        for key in 0..ascending {
            all[0].0.insert(key, 0);
            all[0].1.insert(key, 0);
        }
        for (index, (key, value, version, operation)) in steps.into_iter().enumerate() {
            let version = version % all.len();
            let (sorted, map) = &mut all[version];
            if operation < 2 {
                prop_assert_eq!(sorted.insert(key, value), map.insert(key, value));
            } else if operation < 4 {
                prop_assert_eq!(sorted.remove(&key), map.remove(&key));
            } else {
                let known = map.contains_key(&key);
                prop_assert_eq!(sorted.entry(key, value), (map.entry(key).or_insert(value), known));
            }
            prop_assert!(sorted.chunk_sizes().all(|size| (1..=CHUNK_SIZE).contains(&size)));
            if index % 400 == 100 {
                let copy = all[version].clone();
                all.push(copy);
            }
        }
        for (sorted, map) in &all {
            prop_assert!(sorted.iter().eq(map.iter()));
            prop_assert_eq!((sorted.is_empty(), sorted.len()), (map.is_empty(), map.len()));
            let rebuilt = map.iter().fold(PersistentMap::default(), |mut rebuilt, (key, value)| {
                rebuilt.insert(*key, *value);
                rebuilt
            });
            prop_assert_eq!(sorted, &rebuilt);
            for key in 0..700 {
                prop_assert_eq!(sorted.get(&key), map.get(&key));
                prop_assert_eq!(sorted.contains(&key), map.contains_key(&key));
                prop_assert!(sorted.from(key).eq(map.range(key..)));
                prop_assert_eq!(sorted.before(&key), map.range(..key).next_back());
            }
        }
    }
}

#[test]
fn chunks_that_grow_in_order_are_full() {
    let mut sorted = PersistentMap::default();
    for key in 0..10 * CHUNK_SIZE as u32 {
        sorted.insert(key, key);
    }
    assert_eq!(sorted.chunk_sizes().count(), 10);
}
