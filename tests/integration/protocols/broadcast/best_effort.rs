//! Best-effort broadcast. References: Cachin et al., 2nd ed., §3.2, Module 3.1 and Algorithm 3.1.

use super::referee::Referee;
use consensus_protocols::protocol::Protocol;
use consensus_protocols::protocols::best_effort::BestEffort;
use test_support::harness::{Cluster, n, value};

fn new_cluster() -> Cluster<BestEffort> {
    Cluster::new(4, "correct", &[])
}

/// Validity: if a correct process broadcasts a message m, then every correct process eventually delivers m.
/// Reference: BEB1
#[test]
fn all_nodes_deliver_the_broadcast_of_a_correct_node() {
    let (mut cluster, mut referee) = (new_cluster(), Referee::default());
    referee.request(&mut cluster, n(0), value(1));
    assert_eq!(cluster.values(0), [1], "the sender at once");
    cluster.settle();
    for node in 0..4 {
        assert_eq!(cluster.values(node), [1]);
    }
    referee.judge(&cluster, BestEffort::INFO.promises).unwrap();
}

/// No duplication: no message is delivered more than once. Reference: BEB2
#[test]
fn a_client_that_asks_twice_is_broadcast_once() {
    let mut cluster = new_cluster();
    cluster.request(n(0), value(1));
    cluster.request(n(0), value(1));
    cluster.settle();
    assert_eq!(cluster.values(3), [1]);
}

/// No creation: what is delivered was broadcast. The sender sends one message to each other node.
/// Reference: BEB3
#[test]
fn the_sender_sends_to_each_other_node_once() {
    let mut cluster = new_cluster();
    cluster.request(n(2), value(1));
    assert_eq!(cluster.network.len(), 3);
    for to in [0, 1, 3] {
        assert_eq!(cluster.count("Data", 2, to), 1);
    }
}

/// "If the sender crashes, there is no guarantee": some deliver, the others never.
/// Reference: §3.2, and §3.3 for the motivation of reliable broadcast
#[test]
fn a_sender_that_dies_half_way_breaks_agreement() {
    let (mut cluster, mut referee) = (new_cluster(), Referee::default());
    referee.request(&mut cluster, n(0), value(1));
    cluster.deliver_where(|m| m.goes(0, 1));
    cluster.lose_where(|m| m.goes(0, 2) || m.goes(0, 3));
    cluster.crash(n(0));
    cluster.settle();
    assert_eq!((cluster.values(1), cluster.values(2)), (vec![1], vec![]));
    assert!(referee.judge(&cluster, &["Agreement"]).is_err());
    referee.judge(&cluster, BestEffort::INFO.promises).unwrap();
}
