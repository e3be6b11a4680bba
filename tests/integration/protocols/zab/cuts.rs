//! Tests Zab elections while some links are down. A node that cannot win must let another one lead.

use super::rig::*;
use consensus_protocols::protocols::zab::ZabTimer;
use test_support::harness::n;

/// A node that has repeated the vote for itself eight times considers the election lost, and ranks below the others.
#[test]
fn a_node_that_has_lost_an_election_comes_after_the_others() {
    let leader = |repeats: usize| {
        let mut cluster = started(3);
        elect(&mut cluster, 1, &[0, 1]);
        for _ in 0..repeats {
            cluster.fire(n(2), ZabTimer::Election);
            cluster.lose_all();
        }
        time_out(&mut cluster, 0);
        time_out(&mut cluster, 1);
        cluster.settle();
        (0..3).find(|node| cluster.leads(*node))
    };
    assert_eq!((leader(7), leader(8)), (Some(2), Some(1)));
}

/// A node that votes for another one without a result begins a new round, because that node may be unreachable.
#[test]
fn an_election_without_a_result_begins_again() {
    let mut cluster = started(5);
    cluster.settle_where(|m| m.is("Notification") && m.goes(4, 3));
    cluster.settle_where(|m| m.is("Notification") && m.from != n(4) && m.to != n(4));
    let voted = (0..10).map(|_| {
        cluster.lose_all();
        cluster.fire(n(0), ZabTimer::Election);
        votes(&cluster, 0, 1).last().expect("a vote").leader
    });
    assert_eq!(voted.collect::<Vec<_>>(), [[n(4); 8].as_slice(), &[n(0); 2]].concat());
}
