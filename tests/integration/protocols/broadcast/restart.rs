//! Tests the state that the broadcast protocols recover from disk after a restart.

use super::referee::Referee;
use consensus_protocols::protocol::{Inspect, Protocol, Wait};
use consensus_protocols::protocols::causal::Causal;
use consensus_protocols::protocols::dissemination::Message;
use consensus_protocols::protocols::fifo::Fifo;
use consensus_protocols::protocols::links::Retransmit;
use consensus_protocols::protocols::reliable::Reliable;
use consensus_protocols::protocols::sequencer::Sequencer;
use test_support::harness::{Cluster, n, value};

#[test]
fn a_restarted_node_delivers_again_what_it_had_delivered_in_the_same_order() {
    let mut cluster: Cluster<Causal> = Cluster::new(3, "correct", &[]);
    for (node, number) in [(0, 1), (1, 2), (2, 3), (1, 4)] {
        cluster.request(n(node), value(number));
    }
    let early = cluster.in_flight(|m| m.goes(1, 0))[1];
    cluster.deliver(early);
    cluster.settle();
    let before = cluster.values(0);
    assert_eq!(before.len(), 4);
    cluster.bounce(0);
    assert_eq!(cluster.values(0), before);
    assert_eq!(cluster.slots[0].delivered_from, 1);
}

#[test]
fn a_restarted_node_uses_no_number_twice() {
    let (mut cluster, mut referee): (Cluster<Fifo>, _) = (Cluster::new(3, "correct", &[]), Referee::default());
    referee.request(&mut cluster, n(0), value(1));
    cluster.settle();
    cluster.bounce(0);
    referee.request(&mut cluster, n(0), value(2));
    let numbers = cluster.network.iter().map(|m| match &m.message {
        Message::Data { envelope, .. } => envelope.number,
        other => panic!("{other:?}"),
    });
    assert_eq!(numbers.collect::<Vec<_>>(), [2, 2]);
    cluster.settle();
    assert_eq!(cluster.values(2), [1, 2]);
    referee.judge(&cluster, Fifo::INFO.promises).unwrap();
}

/// A message is neither sent nor delivered before it is written, so a crash before the write frees its number.
#[test]
fn a_message_that_was_not_on_the_disk_was_never_sent() {
    let mut cluster: Cluster<Fifo> = Cluster::new(3, "correct", &[]);
    cluster.hold_disk(n(0));
    cluster.request(n(0), value(1));
    assert!(cluster.network.is_empty() && cluster.values(0).is_empty());
    cluster.bounce(0);
    cluster.release_disk(n(0));
    cluster.request(n(0), value(2));
    cluster.settle();
    assert_eq!((cluster.values(0), cluster.values(1)), (vec![2], vec![2]));
}

/// The receiver acknowledges only after the write, because the sender may then discard the message.
#[test]
fn a_message_that_was_not_on_the_disk_was_never_acknowledged() {
    let mut cluster: Cluster<Reliable> = Cluster::new(2, "correct", &[]);
    cluster.hold_disk(n(1));
    cluster.request(n(0), value(1));
    cluster.settle();
    cluster.bounce(1);
    cluster.release_disk(n(1));
    cluster.fire_and_settle(0, Retransmit);
    assert_eq!(cluster.values(1), [1]);
}

#[test]
fn a_message_that_waited_for_a_gap_still_waits_for_it() {
    let mut cluster: Cluster<Fifo> = Cluster::new(2, "correct", &[]);
    cluster.request(n(0), value(1));
    cluster.request(n(0), value(2));
    let second = cluster.in_flight(|m| m.goes(0, 1))[1];
    cluster.deliver(second);
    cluster.bounce(1);
    assert!(cluster.values(1).is_empty());
    assert_eq!(cluster.node(n(1)).waits(&cluster.config), [Wait::Gap { from: n(0), number: 1 }]);
    cluster.settle();
    assert_eq!(cluster.values(1), [1, 2]);
}

#[test]
fn a_request_that_the_node_has_broadcast_is_known_after_a_restart() {
    let mut cluster: Cluster<Reliable> = Cluster::new(2, "correct", &[]);
    cluster.request(n(0), value(1));
    cluster.bounce(0);
    cluster.request(n(0), value(1));
    cluster.settle();
    assert_eq!(cluster.values(1), [1]);
    let mut cluster: Cluster<Sequencer> = Cluster::new(2, "correct", &[]);
    for node in [0, 1] {
        let command = value(u32::from(node) + 1);
        cluster.request(n(node), command);
        cluster.bounce(node);
        cluster.request(n(node), command);
        cluster.settle();
    }
    assert!(cluster.slots.iter().all(|slot| slot.timers.is_empty()));
    assert_eq!((cluster.values(0), cluster.values(1)), (vec![1, 2], vec![1, 2]));
}

/// A node resumes relaying after a restart. Otherwise a crash of the original sender could still lose the message.
#[test]
fn a_restarted_node_resumes_relaying() {
    let mut cluster: Cluster<Reliable> = Cluster::new(3, "correct", &[]);
    cluster.request(n(0), value(1));
    cluster.deliver_where(|m| m.goes(0, 1));
    cluster.lose_all();
    cluster.crash(n(0));
    cluster.bounce(1);
    cluster.fire(n(1), Retransmit);
    assert_eq!(cluster.count("Relay", 1, 2), 1);
    cluster.settle();
    assert_eq!(cluster.values(2), [1]);
}

/// A message that every node had acknowledged by the last write is not sent again after a restart.
#[test]
fn a_message_that_is_settled_on_the_disk_is_not_repeated() {
    let mut cluster: Cluster<Reliable> = Cluster::new(3, "correct", &[]);
    for number in 1..=3 {
        cluster.request(n(0), value(number));
        cluster.settle();
    }
    cluster.bounce(0);
    cluster.fire(n(0), Retransmit);
    assert_eq!(cluster.network.len(), 2, "the third message was written before it was acknowledged");
    cluster.settle();
    assert!(cluster.slots.iter().all(|slot| slot.timers.is_empty()));
    assert_eq!(cluster.values(1), [1, 2, 3]);
}

/// An acknowledgement that was in flight during the crash refers to the same message afterwards.
#[test]
fn a_message_keeps_its_number_on_the_link() {
    let mut cluster: Cluster<Reliable> = Cluster::new(2, "correct", &[]);
    cluster.request(n(0), value(1));
    cluster.request(n(0), value(2));
    let first = cluster.in_flight(|m| m.goes(0, 1))[0];
    cluster.deliver(first);
    cluster.lose_where(|m| m.goes(0, 1)); // The second is lost; the first is acknowledged.
    cluster.lose(&["Relay"]);
    cluster.bounce(0);
    cluster.deliver_where(|m| m.is("Ack"));
    cluster.fire(n(0), Retransmit);
    let again: Vec<_> = cluster.network.iter().filter(|m| m.goes(0, 1)).collect();
    assert!(matches!(&again[..], [m] if matches!(&m.message, Message::Data { link: 2, .. })), "{again:?}");
}
