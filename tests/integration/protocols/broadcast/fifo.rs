//! FIFO broadcast. References: Cachin et al., 2nd ed., §3.9, Module 3.8 and Algorithm 3.12; Hadzilacos and Toueg 1994.

use super::referee::Referee;
use consensus_protocols::protocol::{Inspect, Protocol, Wait};
use consensus_protocols::protocols::fifo::Fifo;
use test_support::harness::{Cluster, n, value};

/// n0 broadcasts 1, 2, 3; they reach n1 in the order 3, 1, 2.
fn out_of_order(variant: &str) -> (Cluster<Fifo>, Referee) {
    let (mut cluster, mut referee): (Cluster<Fifo>, _) = (Cluster::new(3, variant, &[]), Referee::default());
    for number in 1..=3 {
        referee.request(&mut cluster, n(0), value(number));
    }
    let ids = cluster.in_flight(|m| m.goes(0, 1));
    cluster.deliver(ids[2]);
    cluster.deliver(ids[0]);
    cluster.deliver(ids[1]);
    (cluster, referee)
}

/// FIFO delivery: if some process broadcasts message m1 before it broadcasts message m2, then no correct process
/// delivers m2 unless it has already delivered m1. Reference: FRB5
#[test]
fn a_senders_messages_are_delivered_in_the_order_of_their_numbers() {
    let (mut cluster, referee) = out_of_order("correct");
    assert_eq!(cluster.values(1), [1, 2, 3]);
    cluster.settle();
    referee.judge(&cluster, Fifo::INFO.promises).unwrap();
}

/// Variant F1, `no-gap-check`. Breaks FIFO order on the schedule above.
#[test]
fn without_the_gap_check_a_later_message_comes_first() {
    let (mut cluster, referee) = out_of_order("no-gap-check");
    assert_eq!(cluster.values(1), [3, 1, 2]);
    cluster.settle();
    let why = referee.judge(&cluster, Fifo::INFO.promises).unwrap_err();
    assert!(why.starts_with("FIFO order"), "{why}");
}

/// A message that comes early is relayed at once and delivered later: reliable broadcast does not wait.
/// Reference: Algorithm 3.12, on rb-Deliver
#[test]
fn an_early_message_is_kept_and_the_gap_is_named() {
    let mut cluster: Cluster<Fifo> = Cluster::new(3, "correct", &[]);
    for number in 1..=4 {
        cluster.request(n(0), value(number));
    }
    let ids = cluster.in_flight(|m| m.goes(0, 1));
    cluster.deliver(ids[3]);
    cluster.deliver(ids[1]);
    assert!(cluster.values(1).is_empty());
    assert_eq!(cluster.in_flight(|m| m.is("Relay") && m.from == n(1)).len(), 4);
    let waits = cluster.node(n(1)).waits(&cluster.config);
    assert_eq!(waits, [Wait::Gap { from: n(0), number: 1 }]);
    cluster.deliver(ids[0]);
    assert_eq!(cluster.values(1), [1, 2]);
    assert_eq!(cluster.node(n(1)).waits(&cluster.config), [Wait::Gap { from: n(0), number: 3 }]);
    cluster.deliver(ids[2]);
    assert_eq!(cluster.values(1), [1, 2, 3, 4]);
    assert!(cluster.node(n(1)).waits(&cluster.config).is_empty());
}

/// A gap in one sender's messages does not delay those of other senders.
/// Reference: Algorithm 3.12, `next` is kept per sender
#[test]
fn a_gap_holds_up_its_own_sender_only() {
    let mut cluster: Cluster<Fifo> = Cluster::new(3, "correct", &[]);
    cluster.request(n(0), value(1));
    cluster.request(n(0), value(2));
    cluster.request(n(2), value(3));
    let second = cluster.in_flight(|m| m.goes(0, 1))[1];
    cluster.deliver(second);
    cluster.pass("Data", 2, 1);
    assert_eq!(cluster.values(1), [3]);
}

/// FIFO order is not total: two nodes may deliver the messages of different senders in opposite orders.
/// Reference: Hadzilacos and Toueg 1994, FIFO Broadcast; Cachin et al., §6.1
#[test]
fn two_nodes_deliver_two_messages_in_two_orders() {
    let (mut cluster, mut referee): (Cluster<Fifo>, _) = (Cluster::new(2, "correct", &[]), Referee::default());
    referee.request(&mut cluster, n(0), value(1));
    referee.request(&mut cluster, n(1), value(2));
    cluster.settle();
    assert_eq!((cluster.values(0), cluster.values(1)), (vec![1, 2], vec![2, 1]));
    assert!(referee.judge(&cluster, &["Total order"]).is_err());
    referee.judge(&cluster, Fifo::INFO.promises).unwrap();
}

/// One node's reply may reach a third node before the question, because FIFO order applies per sender.
/// Reference: Hadzilacos and Toueg 1994, the motivation of Causal Broadcast
#[test]
fn a_reply_may_overtake_its_question() {
    let (mut cluster, mut referee): (Cluster<Fifo>, _) = (Cluster::new(3, "correct", &[]), Referee::default());
    let (question, reply) = (value(1), value(2));
    referee.request(&mut cluster, n(0), question);
    cluster.pass("Data", 0, 1);
    referee.request(&mut cluster, n(1), reply);
    cluster.pass("Data", 1, 2);
    assert_eq!(cluster.values(2), [2]);
    cluster.settle();
    assert_eq!(cluster.values(2), [2, 1]);
    assert!(referee.judge(&cluster, &["Causal order"]).is_err());
    referee.judge(&cluster, Fifo::INFO.promises).unwrap();
}
