//! Reliable broadcast. References: Cachin et al., 2nd ed., §3.3, Module 3.2 and Algorithm 3.3; Hadzilacos and Toueg
//! 1994.

use super::referee::Referee;
use consensus_protocols::protocol::Protocol;
use consensus_protocols::protocols::reliable::Reliable;
use test_support::harness::{Cluster, n, value};

fn new_cluster(variant: &str) -> Cluster<Reliable> {
    Cluster::new(4, variant, &[])
}

/// A node relays a message when it delivers it for the first time, and never again. Reference: Algorithm 3.3
///
/// Deviation 3. A forwarded message is called `Relay`. In the source: It is called DATA like every other message.
/// Reason: It is easier to recognise on the page.
#[test]
fn a_message_is_relayed_to_all_on_its_first_delivery() {
    let mut cluster = new_cluster("correct");
    cluster.request(n(0), value(1));
    cluster.deliver_where(|m| m.goes(0, 1));
    assert_eq!(cluster.count_all("Relay"), 3);
    for to in [0, 2, 3] {
        assert_eq!(cluster.count("Relay", 1, to), 1);
    }
    cluster.deliver_where(|m| m.goes(0, 2));
    cluster.deliver_where(|m| m.goes(1, 2));
    assert_eq!(cluster.in_flight(|m| m.is("Relay") && m.from == n(2)).len(), 3, "the second copy changes nothing");
    cluster.settle();
    assert_eq!(cluster.values(2), [1]);
}

/// Message complexity: every node sends every message to every other one.
/// Reference: §3.3, performance of Algorithm 3.3
#[test]
fn a_broadcast_costs_every_node_a_message_to_every_other() {
    let mut cluster = new_cluster("correct");
    cluster.request(n(0), value(1));
    let mut sent = 0;
    while let Some(id) = cluster.in_flight(|_| true).first().copied() {
        sent += cluster.in_flight(|m| m.id == id && !m.is("Ack")).len();
        cluster.deliver(id);
    }
    assert_eq!(sent, 4 * 3);
}

/// The sender reaches one node and dies; that node's relays are all that the others get.
fn sender_dies_half_way(variant: &str) -> (Cluster<Reliable>, Referee) {
    let (mut cluster, mut referee) = (new_cluster(variant), Referee::default());
    referee.request(&mut cluster, n(0), value(1));
    cluster.deliver_where(|m| m.goes(0, 1));
    cluster.lose_where(|m| m.from == n(0));
    cluster.crash(n(0));
    cluster.settle();
    (cluster, referee)
}

/// Agreement: if a message m is delivered by some correct process, then m is eventually delivered by every correct
/// process. Reference: RB4
#[test]
fn a_sender_that_dies_half_way_leaves_nobody_out() {
    let (cluster, referee) = sender_dies_half_way("correct");
    assert_eq!((cluster.values(1), cluster.values(2), cluster.values(3)), (vec![1], vec![1], vec![1]));
    referee.judge(&cluster, Reliable::INFO.promises).unwrap();
}

/// Variant E1, `no-relay`. Breaks Agreement on the schedule above.
#[test]
fn without_the_relay_only_some_deliver() {
    let (cluster, referee) = sender_dies_half_way("no-relay");
    assert_eq!((cluster.values(1), cluster.values(2)), (vec![1], vec![]));
    let why = referee.judge(&cluster, Reliable::INFO.promises).unwrap_err();
    assert!(why.starts_with("Agreement"), "{why}");
}

/// Agreement applies only to correct nodes: a message may be lost if every node that delivered it crashes. Uniform
/// reliable broadcast is another protocol.
/// Reference: §3.4
#[test]
fn agreement_is_not_uniform() {
    let (mut cluster, mut referee) = (new_cluster("correct"), Referee::default());
    referee.request(&mut cluster, n(0), value(1));
    cluster.deliver_where(|m| m.goes(0, 1));
    assert_eq!((cluster.values(0), cluster.values(1)), (vec![1], vec![1]));
    cluster.lose_all();
    cluster.crash(n(0));
    cluster.crash(n(1));
    cluster.settle();
    assert!(cluster.values(2).is_empty() && cluster.values(3).is_empty());
    referee.judge(&cluster, Reliable::INFO.promises).unwrap();
}

/// No order is promised: two nodes may deliver one sender's messages in different orders.
/// Reference: §3.9, the motivation of FIFO order
#[test]
fn one_senders_messages_may_be_reordered() {
    let (mut cluster, mut referee) = (new_cluster("correct"), Referee::default());
    referee.request(&mut cluster, n(0), value(1));
    referee.request(&mut cluster, n(0), value(2));
    let second = cluster.in_flight(|m| m.goes(0, 1))[1];
    cluster.deliver(second);
    cluster.settle();
    assert_eq!((cluster.values(0), cluster.values(1)), (vec![1, 2], vec![2, 1]));
    assert!(referee.judge(&cluster, &["FIFO order"]).is_err());
    referee.judge(&cluster, Reliable::INFO.promises).unwrap();
}
