//! Perfect point-to-point links, seen through best-effort broadcast, which adds nothing to them.

use consensus_protocols::protocol::SettingValue;
use consensus_protocols::protocols::best_effort::BestEffort;
use consensus_protocols::protocols::links::{LONGEST_SILENCE_US, Retransmit, WINDOW};
use test_support::harness::{Cluster, n, value};

fn new_cluster(nodes: u8) -> Cluster<BestEffort> {
    Cluster::new(nodes, "correct", &[])
}

/// Reliable delivery: if a correct process p sends a message m to a correct process q, then q eventually delivers m.
/// Reference: Cachin et al., §2.4.4, PL1
#[test]
fn a_lost_message_is_sent_again_until_it_is_acknowledged() {
    let mut cluster = new_cluster(2);
    cluster.request(n(0), value(1));
    for _ in 0..5 {
        cluster.lose_all();
        cluster.fire(n(0), Retransmit);
        assert_eq!(cluster.count("Data", 0, 1), 1);
    }
    cluster.settle();
    assert_eq!(cluster.values(1), [1]);
}

/// No duplication: no message is delivered by a process more than once. Reference: Cachin et al., §2.4.4, PL2
#[test]
fn a_repeat_is_acknowledged_again_and_not_delivered_again() {
    let mut cluster = new_cluster(2);
    cluster.request(n(0), value(1));
    cluster.deliver_where(|m| m.is("Data"));
    assert_eq!(cluster.count_all("Ack"), 1);
    cluster.lose_all();
    cluster.fire(n(0), Retransmit);
    cluster.deliver_where(|m| m.is("Data"));
    assert_eq!(cluster.count_all("Ack"), 1, "the first acknowledgement may be lost");
    assert_eq!(cluster.values(1), [1]);
}

/// Deviation 1. A node repeats a message until the receiver acknowledges it, at least every two seconds. In the source:
/// Stubborn links repeat every message forever (§2.4). Reason: A run without new messages can end.
#[test]
fn when_everything_is_acknowledged_no_timer_is_armed() {
    let mut cluster = new_cluster(3);
    cluster.request(n(0), value(1));
    assert!(cluster.timer(0, Retransmit).is_some());
    cluster.settle_among(&[0, 1]);
    assert!(cluster.timer(0, Retransmit).is_some(), "n2 has not acknowledged");
    cluster.settle();
    assert!(cluster.nodes().all(|node| cluster.timer(node.0, Retransmit).is_none()));
}

#[test]
fn repeats_to_a_dead_node_back_off_to_two_seconds_and_never_end() {
    let mut cluster = new_cluster(2);
    cluster.crash(n(1));
    cluster.request(n(0), value(1));
    let mut longest = 0;
    let mut repeats = 0;
    for _ in 0..100 {
        cluster.lose_all();
        let (_, max) = cluster.timer(0, Retransmit).expect("the timer goes on for ever");
        assert!(max >= longest && max <= LONGEST_SILENCE_US, "{max} µs after {longest} µs");
        longest = max;
        cluster.fire(n(0), Retransmit);
        repeats += cluster.network.len();
    }
    assert_eq!((longest, repeats), (LONGEST_SILENCE_US, 100));
    cluster.lose_all();
    cluster.restart(n(1));
    cluster.fire_and_settle(0, Retransmit);
    assert_eq!(cluster.values(1), [1]);
}

#[test]
fn a_message_from_a_peer_resets_its_back_off() {
    let mut cluster = new_cluster(2);
    cluster.request(n(0), value(1));
    let first = cluster.timer(0, Retransmit);
    for _ in 0..6 {
        cluster.lose_all();
        cluster.fire(n(0), Retransmit);
    }
    assert!(cluster.timer(0, Retransmit) > first);
    cluster.lose_all();
    cluster.request(n(1), value(2));
    cluster.deliver_where(|m| m.goes(1, 0));
    assert_eq!(cluster.timer(0, Retransmit), first);
}

/// Backing off from a crashed node does not delay retransmissions to the others.
#[test]
fn each_node_has_a_back_off_of_its_own() {
    let mut cluster = new_cluster(3);
    cluster.crash(n(2));
    cluster.request(n(0), value(1));
    cluster.deliver_where(|m| m.goes(0, 1));
    cluster.deliver_where(|m| m.goes(1, 0));
    let first = cluster.timer(0, Retransmit);
    for _ in 0..6 {
        cluster.lose_all();
        cluster.fire(n(0), Retransmit);
    }
    cluster.lose_all();
    cluster.request(n(0), value(2));
    assert_eq!(cluster.timer(0, Retransmit), first, "n1 is owed something now");
    cluster.lose_all();
    cluster.fire(n(0), Retransmit);
    assert_eq!(cluster.in_flight(|m| m.goes(0, 1)).len(), 1);
    assert_eq!(cluster.in_flight(|m| m.goes(0, 2)).len(), 0, "n2's turn comes later");
    // n0 eventually retransmits to n2, however often it broadcasts.
    for number in 3..40 {
        cluster.request(n(0), value(number));
        cluster.settle_among(&[0, 1]);
        cluster.lose_all();
        cluster.fire(n(0), Retransmit);
        if cluster.network.iter().any(|m| m.goes(0, 2)) {
            return;
        }
    }
    panic!("n2 is starved");
}

#[test]
fn a_message_that_was_sent_less_than_a_round_ago_is_not_repeated() {
    let mut cluster = new_cluster(2);
    cluster.request(n(0), value(1));
    cluster.request(n(0), value(2)); // The timer runs already.
    cluster.lose_all();
    cluster.fire(n(0), Retransmit);
    assert_eq!(cluster.network.len(), 1, "the second has not waited for a round");
    cluster.lose_all();
    cluster.fire(n(0), Retransmit);
    cluster.lose_all();
    cluster.fire(n(0), Retransmit);
    assert_eq!(cluster.network.len(), 2, "now both have");
}

#[test]
fn a_backlog_is_repeated_in_pieces_the_oldest_first() {
    let mut cluster = new_cluster(2);
    let backlog = WINDOW * 2 + 5;
    for number in 1..=backlog {
        cluster.request(n(0), value(number));
    }
    cluster.lose_all();
    for _ in 0..4 {
        cluster.fire(n(0), Retransmit);
        assert!(cluster.network.len() <= WINDOW as usize);
        cluster.settle();
    }
    assert_eq!(cluster.values(1), (1..=backlog).collect::<Vec<_>>());
    assert_eq!(cluster.timer(0, Retransmit), None);
}

#[test]
fn an_acknowledgement_of_something_else_settles_nothing() {
    use consensus_protocols::protocols::dissemination::Message;
    let mut cluster = new_cluster(3);
    cluster.request(n(0), value(1));
    cluster.lose_all();
    for link in [0, 2, u64::MAX] {
        cluster.receive(n(0), n(1), Message::Ack { link });
    }
    cluster.receive(n(0), n(2), Message::Ack { link: 1 });
    cluster.receive(n(0), n(2), Message::Ack { link: 1 });
    cluster.fire(n(0), Retransmit);
    assert_eq!(cluster.in_flight(|m| m.goes(0, 1)).len(), 1, "n1 still lacks it");
    assert_eq!(cluster.in_flight(|m| m.goes(0, 2)).len(), 0, "n2 has it");
}

/// With `retransmit` off the links are only as reliable as the network, as the textbook's algorithms assume.
#[test]
fn without_retransmission_nothing_is_acknowledged_and_nothing_repeated() {
    let mut cluster: Cluster<BestEffort> = Cluster::new(3, "correct", &[("retransmit", SettingValue::Flag(false))]);
    for number in 1..=3 {
        cluster.request(n(0), value(number));
    }
    cluster.lose_where(|m| m.goes(0, 2));
    let first = cluster.in_flight(|m| m.goes(0, 1))[0];
    cluster.deliver_copy(first);
    cluster.settle();
    assert_eq!(cluster.values(1), [1, 2, 3], "repeats by the network are still filtered");
    assert!(cluster.values(2).is_empty());
    assert!(cluster.nodes().all(|node| cluster.timer(node.0, Retransmit).is_none()));
}
