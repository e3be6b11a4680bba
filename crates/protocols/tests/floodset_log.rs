//! The FloodSet log, one test for each rule. Its rounds are those of Lynch, *Distributed Algorithms*, §6.2.1, and its epochs
//! follow Chandra and Toueg 1996, §7.

use crate::support::{A, B, C, Cluster, n};
use consensus_protocols::protocol::{Command, Fact, SettingValue};
use consensus_protocols::protocols::floodset::Round;
use consensus_protocols::protocols::floodset_log::FloodSetLog;

fn cluster(nodes: u8, f: u64) -> Cluster<FloodSetLog> {
    Cluster::with(nodes, &[("f", SettingValue::Integer(f))])
}

/// Begins `count` rounds at all nodes, and delivers the messages of each. An epoch ends when the next round begins.
fn rounds(c: &mut Cluster<FloodSetLog>, count: u64) {
    for _ in 0..count {
        c.fire_all(Round);
        c.settle();
    }
}

fn sets(c: &Cluster<FloodSetLog>, from: u8, to: u8) -> Vec<Vec<Command>> {
    c.between(from, to).into_iter().map(|flood| flood.w).collect()
}

/// Reference: Lynch §6.2.1, the initial value of W
#[test]
fn an_epoch_begins_with_the_waiting_commands_to_all_others() {
    let mut c = cluster(3, 1);
    c.request(n(0), A);
    c.request(n(0), B);
    assert!(c.network.is_empty());
    c.fire_all(Round);
    assert_eq!([sets(&c, 0, 1), sets(&c, 0, 2)], [[[A, B]]; 2]);
}

/// Reference: Lynch §6.2.1, messages and transitions
#[test]
fn a_received_set_is_added_and_passed_on_in_the_next_round() {
    let mut c = cluster(3, 1);
    c.request(n(0), A);
    c.request(n(1), B);
    rounds(&mut c, 1);
    c.fire_all(Round);
    assert_eq!([sets(&c, 1, 0), sets(&c, 2, 0)], [[[A, B]]; 2]);
}

/// Reference: Lynch §6.2.1, the decision
#[test]
fn an_epoch_takes_f_plus_1_rounds() {
    for f in 1..4 {
        let mut c = cluster(4, f);
        c.request(n(0), A);
        rounds(&mut c, f + 1);
        assert!(c.nodes().all(|node| c.delivered(node).is_empty()), "f = {f}");
        c.fire_all(Round);
        assert!(c.nodes().all(|node| c.delivered(node) == [A]), "f = {f}");
    }
}

/// Each of the first f rounds has a crash at the only node that knows A. Reference: Lynch §6.2.1, the round without a failure
#[test]
fn f_crashes_in_the_middle_of_a_broadcast_leave_equal_logs() {
    let mut c = cluster(4, 2);
    c.request(n(0), A);
    for node in [0, 1] {
        c.hold_disk(n(node));
        c.fire_all(Round);
        c.crash(n(node));
        c.settle();
    }
    assert_eq!([2, 3].map(|node| c.node(n(node)).flooded().len()), [1, 0]);
    rounds(&mut c, 2);
    assert_eq!([2, 3].map(|node| c.delivered(n(node))), [[A]; 2]);
}

/// Reference: Lynch §6.2, stopping failures
#[test]
fn a_restarted_node_takes_no_part_in_the_log() {
    let mut c = cluster(3, 1);
    c.bounce(1);
    c.request(n(0), A);
    c.request(n(1), B);
    rounds(&mut c, 3);
    assert_eq!((c.delivered(n(0)), c.delivered(n(1))), (&[A][..], &[][..]));
    assert_eq!(c.slots[1].redirects, [(B, None)]);
}

/// Reference: Chandra and Toueg §7, the delivery of a decided set
#[test]
fn all_nodes_deliver_the_set_of_an_epoch_in_one_order() {
    let mut c = cluster(3, 1);
    for (node, command) in [(0, C), (1, A), (2, B)] {
        c.request(n(node), command);
    }
    rounds(&mut c, 3);
    assert!(c.nodes().all(|node| c.delivered(node) == [A, B, C]));
}

/// Reference: Chandra and Toueg §7, one instance of consensus after the other; deviation 3
#[test]
fn a_command_that_misses_round_1_waits_for_the_next_epoch() {
    let mut c = cluster(3, 1);
    c.request(n(0), B);
    rounds(&mut c, 1);
    c.request(n(1), A);
    rounds(&mut c, 2);
    assert!(c.nodes().all(|node| c.delivered(node) == [B]));
    rounds(&mut c, 2);
    assert!(c.nodes().all(|node| c.delivered(node) == [B, A]));
}

/// Reference: Chandra and Toueg §7, the undelivered messages
#[test]
fn a_later_epoch_leaves_out_what_is_delivered() {
    let mut c = cluster(3, 1);
    c.request(n(0), A);
    rounds(&mut c, 1);
    c.request(n(1), A);
    rounds(&mut c, 1);
    c.fire_all(Round);
    assert!(c.nodes().all(|node| c.delivered(node) == [A]));
    assert!(c.network.is_empty(), "n1 does not flood A in epoch 2");
}

/// Reference: deviation 4
#[test]
fn a_set_that_comes_after_its_round_is_ignored() {
    let mut c = cluster(3, 1);
    c.request(n(0), A);
    c.fire_all(Round);
    c.fire(n(1), Round);
    c.pass_only("Flood", 0, 1);
    assert!(c.node(n(1)).flooded().is_empty());
    assert_eq!(c.slots[1].facts, [Fact::Late]);
}
