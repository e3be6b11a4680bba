//! Elections while some links are cut. A node that cannot lead gives way to one that can.

use super::rig::*;
use crate::support::n;
use consensus_protocols::protocols::zab::ZabTimer;

/// A node that has repeated the vote for itself eight times has lost an election.
#[test]
fn a_node_that_has_lost_an_election_comes_after_the_others() {
    let leader = |repeats: usize| {
        let mut zabs = started(3);
        elect(&mut zabs, 1, &[0, 1]);
        for _ in 0..repeats {
            zabs.fire(n(2), ZabTimer::Election);
            zabs.lose_all();
        }
        give_up(&mut zabs, 0);
        give_up(&mut zabs, 1);
        zabs.settle();
        (0..3).find(|node| zabs.leads(*node))
    };
    assert_eq!((leader(7), leader(8)), (Some(2), Some(1)));
}

/// A node that votes for another one without a result begins a new round: it may not hear that node.
#[test]
fn an_election_without_a_result_begins_again() {
    let mut zabs = started(5);
    zabs.settle_where(|m| m.is("Notification") && m.goes(4, 3));
    zabs.settle_where(|m| m.is("Notification") && m.from != n(4) && m.to != n(4));
    let voted = (0..10).map(|_| {
        zabs.lose_all();
        zabs.fire(n(0), ZabTimer::Election);
        votes(&zabs, 0, 1).last().expect("a vote").leader
    });
    assert_eq!(voted.collect::<Vec<_>>(), [[n(4); 8].as_slice(), &[n(0); 2]].concat());
}
