//! The FloodSet log, one test for each rule. Its rounds are those of Lynch, *Distributed Algorithms*, §6.2.1, and its
//! epochs follow Chandra and Toueg 1996, §7.

use consensus_protocols::protocol::{Command, Fact, SettingValue};
use consensus_protocols::protocols::floodset::Round;
use consensus_protocols::protocols::floodset_log::FloodSetLog;
use test_support::harness::{A, B, C, Cluster, n};

fn new_cluster(nodes: u8, f: u64) -> Cluster<FloodSetLog> {
    Cluster::with(nodes, &[("f", SettingValue::Integer(f))])
}

/// Begins `count` rounds at all nodes, and delivers the messages of each. An epoch ends when the next round begins.
fn rounds(cluster: &mut Cluster<FloodSetLog>, count: u64) {
    for _ in 0..count {
        cluster.fire_all(Round);
        cluster.settle();
    }
}

fn sets(cluster: &Cluster<FloodSetLog>, from: u8, to: u8) -> Vec<Vec<Command>> {
    cluster.between(from, to).into_iter().map(|flood| flood.w).collect()
}

/// Reference: Lynch §6.2.1, the initial value of W
#[test]
fn an_epoch_begins_with_the_waiting_commands_to_all_others() {
    let mut cluster = new_cluster(3, 1);
    cluster.request(n(0), A);
    cluster.request(n(0), B);
    assert!(cluster.network.is_empty());
    cluster.fire_all(Round);
    assert_eq!([sets(&cluster, 0, 1), sets(&cluster, 0, 2)], [[[A, B]]; 2]);
}

/// Reference: Lynch §6.2.1, messages and transitions
#[test]
fn a_received_set_is_added_and_passed_on_in_the_next_round() {
    let mut cluster = new_cluster(3, 1);
    cluster.request(n(0), A);
    cluster.request(n(1), B);
    rounds(&mut cluster, 1);
    cluster.fire_all(Round);
    assert_eq!([sets(&cluster, 1, 0), sets(&cluster, 2, 0)], [[[A, B]]; 2]);
}

/// Reference: Lynch §6.2.1, the decision
#[test]
fn an_epoch_takes_f_plus_1_rounds() {
    for f in 1..4 {
        let mut cluster = new_cluster(4, f);
        cluster.request(n(0), A);
        rounds(&mut cluster, f + 1);
        assert!(cluster.nodes().all(|node| cluster.delivered(node).is_empty()), "f = {f}");
        cluster.fire_all(Round);
        assert!(cluster.nodes().all(|node| cluster.delivered(node) == [A]), "f = {f}");
    }
}

/// Each of the first f rounds has a crash at the only node that knows A.
/// Reference: Lynch §6.2.1, the round without a failure
#[test]
fn f_crashes_in_the_middle_of_a_broadcast_leave_equal_logs() {
    let mut cluster = new_cluster(4, 2);
    cluster.request(n(0), A);
    for node in [0, 1] {
        cluster.hold_disk(n(node));
        cluster.fire_all(Round);
        cluster.crash(n(node));
        cluster.settle();
    }
    assert_eq!([2, 3].map(|node| cluster.node(n(node)).flooded().len()), [1, 0]);
    rounds(&mut cluster, 2);
    assert_eq!([2, 3].map(|node| cluster.delivered(n(node))), [[A]; 2]);
}

/// Reference: Lynch §6.2, stopping failures
#[test]
fn a_restarted_node_takes_no_part_in_the_log() {
    let mut cluster = new_cluster(3, 1);
    cluster.bounce(1);
    cluster.request(n(0), A);
    cluster.request(n(1), B);
    rounds(&mut cluster, 3);
    assert_eq!((cluster.delivered(n(0)), cluster.delivered(n(1))), (&[A][..], &[][..]));
    assert_eq!(cluster.slots[1].redirects, [(B, None)]);
}

/// Reference: Chandra and Toueg §7, the delivery of a decided set
#[test]
fn all_nodes_deliver_the_set_of_an_epoch_in_one_order() {
    let mut cluster = new_cluster(3, 1);
    for (node, command) in [(0, C), (1, A), (2, B)] {
        cluster.request(n(node), command);
    }
    rounds(&mut cluster, 3);
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [A, B, C]));
}

/// Reference: Chandra and Toueg §7, one instance of consensus after the other; deviation 3
#[test]
fn a_command_that_misses_round_1_waits_for_the_next_epoch() {
    let mut cluster = new_cluster(3, 1);
    cluster.request(n(0), B);
    rounds(&mut cluster, 1);
    cluster.request(n(1), A);
    rounds(&mut cluster, 2);
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [B]));
    rounds(&mut cluster, 2);
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [B, A]));
}

/// Reference: Chandra and Toueg §7, the undelivered messages
#[test]
fn a_later_epoch_leaves_out_what_is_delivered() {
    let mut cluster = new_cluster(3, 1);
    cluster.request(n(0), A);
    rounds(&mut cluster, 1);
    cluster.request(n(1), A);
    rounds(&mut cluster, 1);
    cluster.fire_all(Round);
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [A]));
    assert!(cluster.network.is_empty(), "n1 does not flood A in epoch 2");
}

/// Reference: deviation 4
#[test]
fn a_set_that_comes_after_its_round_is_ignored() {
    let mut cluster = new_cluster(3, 1);
    cluster.request(n(0), A);
    cluster.fire_all(Round);
    cluster.fire(n(1), Round);
    cluster.pass_only("Flood", 0, 1);
    assert!(cluster.node(n(1)).flooded().is_empty());
    assert_eq!(cluster.slots[1].facts, [Fact::Late]);
}
