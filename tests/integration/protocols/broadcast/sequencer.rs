//! The fixed sequencer. References: Défago, Schiper and Urbán 2004, fixed sequencer, variant UB; Hadzilacos and Toueg
//! 1994 for the properties.

use super::referee::Referee;
use consensus_protocols::protocol::{Inspect, NodeId, Protocol, SettingValue, Setup, Wait};
use consensus_protocols::protocols::links::Retransmit;
use consensus_protocols::protocols::sequencer::Sequencer;
use test_support::harness::{Cluster, n, value};

fn new_cluster(nodes: u8, variant: &str) -> (Cluster<Sequencer>, Referee) {
    (Cluster::new(nodes, variant, &[]), Referee::default())
}

/// Unicast to the sequencer, then broadcast with a number. Reference: UB
#[test]
fn a_message_goes_to_the_sequencer_and_from_there_to_all() {
    let (mut cluster, _) = new_cluster(4, "correct");
    cluster.request(n(2), value(1));
    assert_eq!((cluster.network.len(), cluster.count("Request", 2, 0)), (1, 1));
    assert!(cluster.values(2).is_empty(), "the sender waits for the number like everybody else");
    cluster.deliver_where(|m| m.is("Request"));
    assert_eq!(cluster.values(0), [1]);
    for to in 1..4 {
        assert_eq!(cluster.count("Order", 0, to), 1);
    }
    cluster.settle();
    assert_eq!((cluster.values(1), cluster.values(2), cluster.values(3)), (vec![1], vec![1], vec![1]));
    assert!(cluster.slots.iter().all(|slot| slot.timers.is_empty()));
}

/// Total order: if correct processes p and q both deliver m and m', then p delivers m before m' exactly if q does. FIFO
/// broadcast may deliver the same messages in different orders.
/// Reference: Hadzilacos and Toueg 1994, Atomic Broadcast
#[test]
fn two_nodes_deliver_two_messages_in_one_order() {
    let (mut cluster, mut referee) = new_cluster(3, "correct");
    referee.request(&mut cluster, n(1), value(1));
    referee.request(&mut cluster, n(2), value(2));
    cluster.settle();
    for node in 0..3 {
        assert_eq!(cluster.values(node), [1, 2]);
    }
    referee.judge(&cluster, Sequencer::INFO.promises).unwrap();
}

/// A process delivers messages in the order of their numbers and buffers early ones.
/// Reference: UB, destination
#[test]
fn an_order_that_comes_early_waits_and_the_gap_is_named() {
    let (mut cluster, _) = new_cluster(3, "correct");
    for number in 1..=3 {
        cluster.request(n(0), value(number));
    }
    let ids = cluster.in_flight(|m| m.goes(0, 1));
    cluster.deliver(ids[2]);
    cluster.deliver(ids[1]);
    assert!(cluster.values(1).is_empty());
    assert_eq!(cluster.node(n(1)).waits(&cluster.config), [Wait::Gap { from: n(0), number: 1 }]);
    cluster.deliver(ids[0]);
    assert_eq!(cluster.values(1), [1, 2, 3]);
}

#[test]
fn an_early_order_is_written_once_however_often_it_comes() {
    let (mut cluster, _) = new_cluster(2, "correct");
    cluster.request(n(0), value(1));
    cluster.request(n(0), value(2));
    let early = cluster.in_flight(|m| m.goes(0, 1))[1];
    cluster.deliver_copy(early);
    cluster.hold_disk(n(1));
    cluster.deliver_copy(early);
    assert!(cluster.slots[1].waiting.is_empty(), "no second write holds the acknowledgement back");
    assert_eq!(cluster.count("Ack", 1, 0), 2);
}

/// An `Order` also acknowledges its request, so the sender stops retransmitting it, even after a restart.
#[test]
fn a_request_whose_number_is_known_is_not_repeated() {
    let (mut cluster, _) = new_cluster(2, "correct");
    cluster.request(n(1), value(1));
    cluster.request(n(1), value(2));
    let second = cluster.in_flight(|m| m.is("Request"))[1];
    cluster.deliver(second);
    cluster.deliver_where(|m| m.is("Order"));
    cluster.lose_all(); // The acknowledgement and the first request.
    cluster.bounce(1);
    cluster.fire(n(1), Retransmit);
    assert_eq!(cluster.network.len(), 1, "the first is asked for again, the second has its number");
    cluster.deliver_where(|m| m.is("Request"));
    cluster.deliver_where(|m| m.is("Order"));
    assert!(cluster.slots[1].timers.is_empty(), "no acknowledgement is needed any more");
    assert_eq!(cluster.values(1), [2, 1]);
}

/// A gap is filled by retransmission, from the only node that knows the number.
#[test]
fn a_lost_order_is_sent_again() {
    let (mut cluster, mut referee) = new_cluster(3, "correct");
    referee.request(&mut cluster, n(0), value(1));
    referee.request(&mut cluster, n(0), value(2));
    let lost = cluster.in_flight(|m| m.goes(0, 1))[0];
    cluster.lose_where(|m| m.id == lost);
    cluster.settle();
    assert!(cluster.values(1).is_empty());
    cluster.fire_and_settle(0, Retransmit);
    assert_eq!(cluster.values(1), [1, 2]);
    referee.judge(&cluster, Sequencer::INFO.promises).unwrap();
}

/// No node replaces a crashed sequencer. Senders report that they wait for it, and delivery resumes when it restarts.
#[test]
fn while_the_sequencer_is_down_nothing_is_delivered() {
    let (mut cluster, mut referee) = new_cluster(3, "correct");
    referee.request(&mut cluster, n(1), value(1));
    cluster.settle();
    cluster.crash(n(0));
    referee.request(&mut cluster, n(1), value(2));
    referee.request(&mut cluster, n(2), value(3));
    for _ in 0..20 {
        cluster.settle();
        for node in 1..3 {
            cluster.fire(n(node), Retransmit);
        }
    }
    cluster.settle();
    for node in 1..3 {
        assert_eq!(cluster.values(node), [1]);
        let waits = cluster.node(n(node)).waits(&cluster.config);
        assert_eq!(waits, [Wait::Node { what: "order", node: n(0) }]);
    }
    referee.judge(&cluster, &["No duplication", "No creation", "Total order"]).unwrap();
    cluster.restart(n(0));
    cluster.fire(n(1), Retransmit);
    cluster.fire_and_settle(2, Retransmit);
    referee.judge(&cluster, Sequencer::INFO.promises).unwrap();
    assert_eq!(cluster.values(1).len(), 3);
}

/// Agreement depends on the sequencer: while it is down, an `Order` that reached only one node reaches no other.
#[test]
fn a_sequencer_that_dies_half_way_breaks_agreement() {
    let (mut cluster, mut referee) = new_cluster(3, "correct");
    referee.request(&mut cluster, n(0), value(1));
    cluster.deliver_where(|m| m.goes(0, 1));
    cluster.lose_all();
    cluster.crash(n(0));
    assert_eq!((cluster.values(1), cluster.values(2)), (vec![1], vec![]));
    assert!(referee.judge(&cluster, &["Agreement"]).is_err());
    cluster.restart(n(0));
    cluster.fire_and_settle(0, Retransmit);
    referee.judge(&cluster, Sequencer::INFO.promises).unwrap();
}

/// Not promised: FIFO order. The numbers follow the order of arrival at the sequencer.
#[test]
fn two_requests_of_one_sender_may_be_reordered() {
    let (mut cluster, mut referee) = new_cluster(3, "correct");
    referee.request(&mut cluster, n(1), value(1));
    referee.request(&mut cluster, n(1), value(2));
    let second = cluster.in_flight(|m| m.goes(1, 0))[1];
    cluster.deliver(second);
    cluster.settle();
    assert_eq!((cluster.values(0), cluster.values(1)), (vec![2, 1], vec![2, 1]));
    assert!(referee.judge(&cluster, &["FIFO order"]).is_err());
    referee.judge(&cluster, Sequencer::INFO.promises).unwrap();
}

/// Delivers a request but drops the sequencer's responses, so that the sender retransmits it.
fn repeated_request(variant: &str) -> (Cluster<Sequencer>, Referee) {
    let (mut cluster, mut referee) = new_cluster(3, variant);
    referee.request(&mut cluster, n(1), value(1));
    cluster.deliver_where(|m| m.is("Request"));
    cluster.lose_where(|m| m.goes(0, 1));
    cluster.fire_and_settle(1, Retransmit);
    cluster.fire_and_settle(0, Retransmit);
    (cluster, referee)
}

/// Integrity: every process delivers m at most once. Reference: Hadzilacos and Toueg 1994, Integrity
#[test]
fn a_repeated_request_gets_no_second_number() {
    let (cluster, referee) = repeated_request("correct");
    for node in 0..3 {
        assert_eq!(cluster.values(node), [1]);
    }
    referee.judge(&cluster, Sequencer::INFO.promises).unwrap();
}

/// Variant S2, `sequenced-twice`. Breaks No duplication on the schedule above.
#[test]
fn without_deduplication_a_repeated_request_is_delivered_twice() {
    let (cluster, referee) = repeated_request("sequenced-twice");
    assert_eq!(cluster.values(2), [1, 1]);
    let why = referee.judge(&cluster, Sequencer::INFO.promises).unwrap_err();
    assert!(why.starts_with("No duplication"), "{why}");
}

/// n1 and n2 send requests, only n3 receives their numbers, and n0 restarts. Both retransmit, n2 first.
fn restarted_sequencer(variant: &str) -> (Cluster<Sequencer>, Referee) {
    let (mut cluster, mut referee) = new_cluster(4, variant);
    referee.request(&mut cluster, n(1), value(1));
    cluster.deliver_where(|m| m.is("Request"));
    referee.request(&mut cluster, n(2), value(2));
    cluster.deliver_where(|m| m.is("Request"));
    cluster.deliver_where(|m| m.goes(0, 3));
    assert_eq!(cluster.values(3), [1, 2]);
    cluster.lose_all();
    cluster.bounce(0);
    cluster.fire_and_settle(2, Retransmit);
    cluster.fire_and_settle(1, Retransmit);
    for node in [0, 0, 0] {
        if !cluster.slots[node].timers.is_empty() {
            cluster.fire_and_settle(0, Retransmit);
        }
    }
    (cluster, referee)
}

/// A restarted sequencer continues its numbering: its numbers were on its disk before anyone saw them.
#[test]
fn a_restarted_sequencer_gives_no_number_twice() {
    let (cluster, referee) = restarted_sequencer("correct");
    for node in 0..4 {
        assert_eq!(cluster.values(node), [1, 2]);
    }
    assert_eq!(cluster.disorder, None);
    referee.judge(&cluster, Sequencer::INFO.promises).unwrap();
}

/// Variant S1, `restart-numbers`. Two commands have one position, and two nodes deliver the same two messages in two
/// orders.
#[test]
fn with_a_volatile_counter_two_commands_have_one_position() {
    let (cluster, referee) = restarted_sequencer("restart-numbers");
    assert_eq!((cluster.values(1), cluster.values(3)), (vec![2, 1], vec![1, 2]));
    assert!(cluster.disorder.is_some());
    let why = referee.judge(&cluster, Sequencer::INFO.promises).unwrap_err();
    assert!(why.starts_with("Total order"), "{why}");
}

#[test]
fn any_node_can_be_the_sequencer_and_no_other_can() {
    let given = [("sequencer", SettingValue::Integer(2))];
    let mut cluster: Cluster<Sequencer> = Cluster::new(3, "correct", &given);
    cluster.request(n(0), value(1));
    assert_eq!(cluster.count("Request", 0, 2), 1);
    cluster.settle();
    assert_eq!(cluster.values(1), [1]);
    assert!(cluster.leads(2) && cluster.summary(n(0)).leader == Some(n(2)));
    assert_eq!(Sequencer::INFO.needed_node(&given), Some(n(2)));
    assert_eq!(Sequencer::INFO.needed_node(&[]), Some(NodeId(0)));

    let given = [("sequencer", SettingValue::Integer(3))];
    let declared = Sequencer::INFO.settings;
    let setup = Setup { nodes: 3, variant: "correct", given: &given, declared, delta: None };
    assert_eq!(Sequencer::configure(&setup).unwrap_err(), "sequencer must be one of the 3 nodes, not node 3");
}
