//! Causal broadcast. References: Birman, Schiper and Stephenson 1991, CBCAST; Cachin et al., 2nd ed., §3.9, Module 3.9
//! and Algorithm 3.15.

use super::referee::Referee;
use consensus_protocols::protocol::{Inspect, Message, Protocol, Wait};
use consensus_protocols::protocols::causal::Causal;
use test_support::harness::{Cluster, n, value};

fn new_cluster(variant: &str) -> (Cluster<Causal>, Referee) {
    (Cluster::new(3, variant, &[]), Referee::default())
}

/// Returns the vector timestamp of the message `id`, as the inspector shows it.
fn time(cluster: &Cluster<Causal>, id: u64) -> String {
    let envelope = cluster.network.iter().find(|envelope| envelope.id == id).unwrap();
    let fields = envelope.message.fields(&|value| value.0.to_string());
    fields.into_iter().find(|(name, _)| *name == "VT").unwrap().1
}

/// Before sending m, process p_i increments VT(p_i)[i] and timestamps m. Reference: CBCAST, rule 1
#[test]
fn a_message_carries_what_its_sender_had_delivered_and_counts_itself() {
    let (mut cluster, _) = new_cluster("correct");
    cluster.request(n(0), value(1));
    let first = cluster.in_flight(|m| m.goes(0, 1))[0];
    assert_eq!(time(&cluster, first), "[1, 0, 0]");
    cluster.deliver(first);
    cluster.request(n(1), value(2));
    let reply = cluster.in_flight(|m| m.is("Data") && m.goes(1, 2))[0];
    assert_eq!(time(&cluster, reply), "[1, 1, 0]");
    cluster.request(n(1), value(3));
    let next = cluster.in_flight(|m| m.is("Data") && m.goes(1, 2))[1];
    assert_eq!(time(&cluster, next), "[1, 2, 0]");
}

/// n1 answers what n0 asked; the answer reaches n2 before the question.
fn overtaking_reply(variant: &str) -> (Cluster<Causal>, Referee) {
    let (mut cluster, mut referee) = new_cluster(variant);
    referee.request(&mut cluster, n(0), value(1));
    cluster.pass("Data", 0, 1);
    referee.request(&mut cluster, n(1), value(2));
    cluster.pass("Data", 1, 2);
    (cluster, referee)
}

/// Causal delivery: for any message m1 that potentially caused a message m2, no process delivers m2 unless it has
/// already delivered m1. p_j delays m until VT(m)[k] ≤ VT(p_j)[k] for each k that is not its sender.
/// Reference: CRB5; CBCAST, rule 2
#[test]
fn a_reply_waits_for_its_question() {
    let (mut cluster, referee) = overtaking_reply("correct");
    assert!(cluster.values(2).is_empty());
    assert_eq!(cluster.node(n(2)).waits(&cluster.config), [Wait::Gap { from: n(0), number: 1 }]);
    cluster.pass("Data", 0, 2);
    assert_eq!(cluster.values(2), [1, 2]);
    cluster.settle();
    referee.judge(&cluster, Causal::INFO.promises).unwrap();
}

/// Variant C1, `sender-entry-only`. Breaks Causal order on the schedule above.
#[test]
fn reading_the_senders_entry_only_lets_the_reply_overtake() {
    let (mut cluster, referee) = overtaking_reply("sender-entry-only");
    assert_eq!(cluster.values(2), [2]);
    cluster.settle();
    assert_eq!(cluster.values(2), [2, 1]);
    let why = referee.judge(&cluster, Causal::INFO.promises).unwrap_err();
    assert!(why.starts_with("Causal order"), "{why}");
}

/// p_j delays m until VT(m)[k] = VT(p_j)[k] + 1 for its sender k. Reference: CBCAST, rule 2
#[test]
fn a_senders_messages_keep_their_order() {
    let (mut cluster, mut referee) = new_cluster("correct");
    for number in 1..=3 {
        referee.request(&mut cluster, n(0), value(number));
    }
    let ids = cluster.in_flight(|m| m.goes(0, 1));
    for id in ids.into_iter().rev() {
        assert!(cluster.values(1).is_empty());
        cluster.deliver(id);
    }
    assert_eq!(cluster.values(1), [1, 2, 3]);
    cluster.settle();
    referee.judge(&cluster, Causal::INFO.promises).unwrap();
}

/// A causal chain across several nodes is delivered at once when its first message arrives.
/// Reference: CBCAST, rule 3
#[test]
fn a_chain_that_waits_for_one_message_is_delivered_when_it_comes() {
    let (mut cluster, mut referee): (Cluster<Causal>, _) = (Cluster::new(5, "correct", &[]), Referee::default());
    for node in 0..4 {
        referee.request(&mut cluster, n(node), value(u32::from(node) + 1));
        cluster.settle_among(&[0, 1, 2, 3]);
    }
    cluster.pass("Data", 3, 4);
    // n4 has only n3's message, which depends on the three before it.
    assert!(cluster.values(4).is_empty());
    assert_eq!(cluster.node(n(4)).waits(&cluster.config).len(), 3);
    for node in [2, 1, 0] {
        assert!(cluster.values(4).is_empty());
        cluster.pass("Data", node, 4);
    }
    assert_eq!(cluster.values(4), [1, 2, 3, 4]);
    cluster.settle();
    referee.judge(&cluster, Causal::INFO.promises).unwrap();
}

/// Concurrent messages may be delivered in any order: causal order is partial.
/// Reference: Hadzilacos and Toueg 1994, Causal Broadcast
#[test]
fn concurrent_messages_do_not_wait_for_each_other() {
    let (mut cluster, mut referee) = new_cluster("correct");
    referee.request(&mut cluster, n(0), value(1));
    referee.request(&mut cluster, n(1), value(2));
    cluster.settle();
    assert_eq!((cluster.values(0), cluster.values(1)), (vec![1, 2], vec![2, 1]));
    assert!(referee.judge(&cluster, &["Total order"]).is_err());
    referee.judge(&cluster, Causal::INFO.promises).unwrap();
}

/// n1 delivers n0's message, then sends its own. Everything arrives.
fn send_after_delivery(variant: &str) -> (Cluster<Causal>, Referee) {
    let (mut cluster, mut referee) = new_cluster(variant);
    referee.request(&mut cluster, n(0), value(1));
    cluster.settle();
    referee.judge(&cluster, Causal::INFO.promises).unwrap();
    referee.request(&mut cluster, n(1), value(2));
    cluster.settle();
    (cluster, referee)
}

/// Variant C2, `tick-on-delivery`. The first message of n1 is numbered 2, so the other nodes wait forever for number 1.
/// Breaks Validity, and nothing else.
#[test]
fn a_clock_that_ticks_on_delivery_blocks_for_ever() {
    let (cluster, referee) = send_after_delivery("correct");
    referee.judge(&cluster, Causal::INFO.promises).unwrap();
    let (cluster, referee) = send_after_delivery("tick-on-delivery");
    assert!(
        cluster.network.is_empty() && cluster.slots.iter().all(|slot| slot.timers.is_empty()),
        "nothing will ever come"
    );
    assert_eq!((cluster.values(0), cluster.values(1), cluster.values(2)), (vec![1], vec![1, 2], vec![1]));
    assert_eq!(cluster.node(n(2)).waits(&cluster.config), [Wait::Gap { from: n(1), number: 1 }]);
    let why = referee.judge(&cluster, Causal::INFO.promises).unwrap_err();
    assert!(why.starts_with("Validity"), "{why}");
    referee.judge(&cluster, &["No duplication", "No creation", "FIFO order", "Causal order"]).unwrap();
}
