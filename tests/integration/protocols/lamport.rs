//! Lamport, *Time, Clocks, and the Ordering of Events in a Distributed System*, 1978, one test for each rule. The
//! numbered rules are those of mutual exclusion, in the section "Ordering the Events Totally".

use consensus_protocols::protocol::Command;
use consensus_protocols::protocols::lamport::{Lamport, Message};
use consensus_protocols::protocols::links::Retransmit;
use test_support::harness::{A, B, C, Cluster, n};

fn new_cluster(nodes: u8) -> Cluster<Lamport> {
    Cluster::with(nodes, &[])
}

fn data(number: u64, time: u64, command: Command) -> Message {
    Message::Data { number, time, command }
}

/// Returns the first message of a node: it acknowledges the first message of `origin`.
fn first_ack(time: u64, origin: u8) -> Message {
    Message::Ack { number: 1, time, origin: n(origin), of: 1 }
}

fn queue(cluster: &Cluster<Lamport>, node: u8) -> Vec<Command> {
    cluster.node(n(node)).queue().iter().map(|queued| queued.command).collect()
}

/// Reference: "Logical Clocks", IR1 and IR2 (a)
#[test]
fn each_message_carries_a_later_time_than_the_one_before() {
    let mut cluster = new_cluster(2);
    cluster.request(n(0), A);
    cluster.request(n(0), B);
    assert_eq!(cluster.between(0, 1), [data(1, 1, A), data(2, 2, B)]);
}

/// Reference: "Logical Clocks", IR2 (b)
#[test]
fn a_clock_moves_past_a_received_timestamp() {
    let mut cluster = new_cluster(2);
    cluster.receive(n(0), n(1), data(1, 7, A));
    assert_eq!(cluster.between(0, 1), [first_ack(8, 1)]);
}

/// Reference: "Logical Clocks", IR2 (b)
#[test]
fn an_old_timestamp_does_not_set_a_clock_back() {
    let mut cluster = new_cluster(3);
    cluster.receive(n(0), n(1), data(1, 7, A));
    cluster.lose_all();
    cluster.receive(n(0), n(2), data(1, 2, B));
    assert_eq!(cluster.between(0, 1), [Message::Ack { number: 2, time: 9, origin: n(2), of: 1 }]);
}

/// Reference: the definition of the order ⇒, case (i)
#[test]
fn messages_are_sorted_by_timestamp() {
    let mut cluster = new_cluster(4);
    for (from, time, command) in [(1, 5, A), (2, 9, B), (3, 2, C)] {
        cluster.receive(n(0), n(from), data(1, time, command));
    }
    assert_eq!((cluster.delivered(n(0)), queue(&cluster, 0)), (&[C][..], vec![A, B]));
}

/// Reference: the definition of the order ⇒, case (ii)
#[test]
fn equal_timestamps_are_sorted_by_sender() {
    let mut cluster = new_cluster(3);
    cluster.request(n(2), A);
    cluster.request(n(1), B);
    cluster.settle();
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [B, A]));
}

/// Reference: rule 1
#[test]
fn a_broadcast_goes_to_all_others_and_into_the_own_queue() {
    let mut cluster = new_cluster(3);
    cluster.request(n(1), A);
    assert_eq!(cluster.take_from(1), [0, 2].map(|to| (to, data(1, 1, A))));
    assert_eq!(queue(&cluster, 1), [A]);
}

/// Reference: rule 2, and deviation 1
#[test]
fn a_receiver_queues_a_message_and_acknowledges_it_to_all() {
    let mut cluster = new_cluster(3);
    cluster.receive(n(0), n(1), data(1, 1, A));
    assert_eq!(cluster.take_from(0), [1, 2].map(|to| (to, first_ack(2, 1))));
    assert_eq!(queue(&cluster, 0), [A]);
}

/// Reference: rule 5 (ii)
#[test]
fn a_message_waits_until_every_node_is_heard() {
    let mut cluster = new_cluster(3);
    cluster.request(n(0), A);
    cluster.settle_among(&[0, 1]);
    assert!(cluster.delivered(n(0)).is_empty() && cluster.delivered(n(1)).is_empty());
    cluster.settle();
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [A]));
}

/// Reference: rule 5 (ii), in the form for state machines
#[test]
fn a_node_counts_as_heard_only_up_to_its_last_timestamp() {
    let mut cluster = new_cluster(3);
    cluster.receive(n(0), n(1), data(1, 3, A));
    cluster.receive(n(0), n(1), data(2, 4, B));
    cluster.receive(n(0), n(2), data(1, 3, C));
    assert_eq!((cluster.delivered(n(0)), queue(&cluster, 0)), (&[A, C][..], vec![B]));
}

/// Reference: the assumption that links keep the order of messages
#[test]
fn an_acknowledgement_that_overtakes_a_message_waits_for_it() {
    let mut cluster = new_cluster(2);
    cluster.request(n(0), A);
    cluster.request(n(1), B);
    cluster.settle_where(|m| !(m.is("Data") && m.goes(0, 1)));
    assert!(cluster.delivered(n(1)).is_empty());
    cluster.settle();
    assert_eq!(cluster.delivered(n(1)), [A, B]);
}

/// Reference: the assumption that every message arrives
#[test]
fn a_lost_message_is_repeated_and_a_copy_is_ignored() {
    let mut cluster = new_cluster(2);
    cluster.request(n(0), A);
    cluster.lose_all();
    cluster.fire_and_settle(0, Retransmit);
    cluster.receive(n(1), n(0), data(1, 1, A));
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [A]));
}

/// Reference: deviation 4
#[test]
fn a_restarted_node_uses_no_timestamp_twice() {
    let mut cluster = new_cluster(2);
    cluster.request(n(0), A);
    cluster.bounce(0);
    cluster.request(n(0), B);
    assert_eq!(cluster.between(0, 1), [data(1, 1, A), data(2, 2, B)]);
}
