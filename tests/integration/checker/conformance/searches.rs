//! Checks that the models reach as many states as TLC finds in the specifications, and that their *widenings* (added
//! actions) violate no safety property.

use crate::conformance::paxos_widened::Widened;
use crate::conformance::raft_search::Raft;
use consensus_checker::checker::{Bounds, Model, Order, PropertyKind, Search, StopReason};

/// Searches all states of `model`, and returns their number and the depth. No property is violated, and every
/// "sometimes" property is seen.
fn exhaust<M: Model>(model: M) -> (u64, u32) {
    let mut search = Search::new(model, Order::Breadth, Bounds::NONE);
    let progress = search.run(u64::MAX);
    let properties = search.model().properties();
    if let Some(index) = search.broken() {
        let steps = search.path(index).expect("a path").steps;
        panic!("{}: {:?}", properties[index].name, Vec::from_iter(steps.into_iter().map(|(action, _)| action)));
    }
    for (index, property) in properties.iter().enumerate() {
        assert_eq!(search.found(index), property.kind == PropertyKind::Sometimes, "{}", property.name);
    }
    assert_eq!(progress.ended, Some(StopReason::Exhausted));
    (progress.unique, progress.depth)
}

fn raft(servers: u8, terms: u16, entries: u16, messages: usize) -> Raft {
    Raft { servers, terms, entries, messages, has_widenings: false }
}

fn widened(raft: Raft) -> Raft {
    Raft { has_widenings: true, ..raft }
}

/// `docs/conformance.md` says how TLC was run.
#[test]
fn the_models_have_the_states_that_tlc_counts() {
    assert_eq!(exhaust(Widened { ballots: 2, has_widenings: false }), (3_921, 17));
    assert_eq!(exhaust(raft(2, 2, 2, 1)), (46_207, 46));
    assert_eq!(exhaust(raft(2, 1, 2, 2)), (53_365, 43));
}

#[test]
fn widened_paxos_chooses_at_most_one_value() {
    assert_eq!(exhaust(Widened { ballots: 3, has_widenings: true }), (40_373, 22));
}

#[test]
fn widened_raft_is_safe_within_small_bounds() {
    assert_eq!(exhaust(widened(raft(3, 1, 1, 1))), (23_093, 31));
    assert_eq!(exhaust(widened(raft(2, 2, 2, 1))), (20_774, 39));
}

#[test]
#[ignore = "takes minutes"]
fn widened_raft_is_safe_within_larger_bounds() {
    assert_eq!(exhaust(widened(raft(3, 1, 2, 2))), (3_856_017, 48));
    assert_eq!(exhaust(widened(raft(3, 4, 1, 1))), (26_918_654, 64));
}
