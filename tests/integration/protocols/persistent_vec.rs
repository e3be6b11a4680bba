//! Compares the persistent list with `Vec`.

use consensus_protocols::persistent_vec::PersistentVec;
use proptest::prelude::*;
use std::hash::{DefaultHasher, Hash, Hasher};

fn hash(list: &PersistentVec<u32>) -> u64 {
    let mut hasher = DefaultHasher::new();
    list.hash(&mut hasher);
    hasher.finish()
}

proptest! {
    #[test]
    fn clones_are_lists_of_their_own(
        initial_len in 0u32..2000,
        steps in prop::collection::vec((0usize..4, any::<usize>(), any::<u32>()), 0..400),
    ) {
        let mut all = vec![((0..initial_len).collect::<PersistentVec<u32>>(), (0..initial_len).collect::<Vec<u32>>())];
        for (operation, selector, item) in steps {
            let choice = selector % all.len();
            let (growing, list) = &mut all[choice];
            match operation {
                0 => {
                    growing.push(item);
                    list.push(item);
                }
                1 if !list.is_empty() => {
                    let index = selector % list.len();
                    growing[index] = item;
                    list[index] = item;
                }
                2 if item % 4 == 0 => {
                    let len = selector % (list.len() + 2);
                    growing.truncate(len);
                    list.truncate(len);
                }
                3 if all.len() < 4 => {
                    let copy = all[choice].clone();
                    all.push(copy);
                }
                _ => {}
            }
        }
        for (growing, list) in &all {
            prop_assert_eq!((growing.len(), growing.is_empty()), (list.len(), list.is_empty()));
            prop_assert!(growing.iter().eq(list) && growing.iter().rev().eq(list.iter().rev()));
            prop_assert_eq!(growing.last(), list.last());
            prop_assert_eq!(growing.get(list.len()), None);
            let first = list.len() / 3;
            prop_assert!(growing.from(first).eq(&list[first..]) && growing.from(list.len() + 1).len() == 0);
            // Equality and the hash depend only on the items, not on the operations that built the list.
            let fresh = list.iter().copied().collect::<PersistentVec<u32>>();
            prop_assert_eq!((growing, hash(growing)), (&fresh, hash(&fresh)));
        }
    }
}
