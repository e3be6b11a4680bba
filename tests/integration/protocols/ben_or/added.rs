//! Tests the additions to Ben-Or's algorithm: nodes without an input, retransmission, persistence and halting.

use super::rig::{BenOrCluster, ONE, ZERO, ben_or, proposal, report};
use consensus_protocols::protocol::{ClientId, Command, SettingValue, Value};
use consensus_protocols::protocols::ben_or::message::BenOrMessage::Decided;
use consensus_protocols::protocols::ben_or::{BenOr, Retry};
use test_support::harness::{n, nodes};

/// Deviation 1: a node without an input adopts the value of the first report that it receives.
#[test]
fn a_node_without_an_input_takes_that_of_the_first_report() {
    let mut cluster = ben_or(3, "correct");
    cluster.receive(n(2), n(0), proposal(1, Some(ZERO)));
    assert!(cluster.network.is_empty(), "a Proposal alone begins nothing");
    cluster.receive(n(2), n(0), report(1, ONE));
    assert_eq!(cluster.between(2, 1)[0], report(1, ONE));
    cluster.lose_all();
    cluster.propose(2, ZERO);
    assert!(cluster.network.is_empty(), "its client came too late");
}

/// Deviation 2. A node repeats its messages until it enters the next round. In the source: Connections lose no
/// messages. Reason: Messages may be lost.
#[test]
fn the_messages_of_a_round_are_repeated() {
    let mut cluster = ben_or(3, "correct");
    cluster.begin(&[ONE]);
    cluster.fire(n(0), Retry);
    assert_eq!(cluster.between(0, 2), [report(1, ONE)]);
    cluster.receive(n(0), n(1), report(1, ZERO));
    cluster.lose_all();
    cluster.fire(n(0), Retry);
    assert_eq!(cluster.between(0, 2), [report(1, ONE), proposal(1, None)]);
    assert_eq!(cluster.slots[0].timers[&Retry], (200_000, 400_000));
}

/// Deviation 3: a lagging node skips to a later round and adopts the estimate reported in it.
#[test]
fn a_later_round_is_joined_with_its_estimate() {
    let mut cluster = ben_or(3, "correct");
    cluster.begin(&[ZERO]);
    cluster.receive(n(0), n(1), proposal(4, Some(ONE)));
    assert_eq!(cluster.epoch(0), 1);
    cluster.receive(n(0), n(1), report(4, ONE));
    assert_eq!(cluster.between(0, 2), [report(4, ONE), proposal(4, Some(ONE))], "two of three report 1 in round 4");
    cluster.lose_all();
    cluster.receive(n(0), n(2), report(3, ZERO));
    cluster.receive(n(0), n(2), proposal(3, Some(ZERO)));
    assert!(cluster.network.is_empty() && cluster.epoch(0) == 4, "what is over is over");
}

/// Deviation 4. A node that has decided tells the others until all know the decision. It takes part in no further
/// rounds. In the source: It continues forever, or for one more round. Reason: The run can end, and no node waits for a
/// node that has decided.
#[test]
fn a_node_that_has_decided_says_so() {
    let mut cluster = ben_or(3, "correct");
    cluster.begin(&[ONE]);
    cluster.receive(n(0), n(1), report(1, ONE));
    cluster.lose_all();
    cluster.receive(n(0), n(1), proposal(1, Some(ONE)));
    let decided = Decided { value: ONE, known: nodes(&[0]) };
    assert_eq!(
        (cluster.decided(0), cluster.between(0, 1), cluster.between(0, 2)),
        (Some(ONE), vec![decided], vec![decided])
    );
    cluster.lose_all();
    cluster.receive(n(0), n(2), report(7, ZERO));
    assert_eq!(cluster.between(0, 2), [decided]);
    cluster.receive(n(2), n(0), decided);
    assert_eq!(cluster.decided(2), Some(ONE));
    assert_eq!(
        cluster.between(2, 0),
        [Decided { value: ONE, known: nodes(&[0, 2]) }],
        "it answers, not being in known"
    );
}

/// Deviation 4: a node repeats `Decided` until it knows that every node has the decision.
#[test]
fn the_decision_is_repeated_until_all_know() {
    let mut cluster = ben_or(3, "correct");
    cluster.receive(n(0), n(1), Decided { value: ONE, known: nodes(&[1]) });
    cluster.lose_all();
    for _ in 0..3 {
        cluster.fire(n(0), Retry);
        assert_eq!(cluster.between(0, 2), [Decided { value: ONE, known: nodes(&[0, 1]) }]);
        assert_eq!(cluster.between(0, 1), [], "n1 knows");
        cluster.lose_all();
    }
    cluster.receive(n(0), n(2), Decided { value: ONE, known: nodes(&[0, 2]) });
    let all = Decided { value: ONE, known: nodes(&[0, 1, 2]) };
    assert_eq!((cluster.between(0, 1), cluster.between(0, 2)), (vec![all], vec![all]), "the first to see it says so");
    assert!(!cluster.armed(0, Retry));
    cluster.settle();
    assert!((0..3).all(|node| !cluster.armed(node, Retry)) && cluster.network.is_empty());
}

/// Deviation 5: a node sends only one value in each phase of a round, even across restarts.
#[test]
fn a_restarted_node_says_the_same_again() {
    let mut cluster = ben_or(3, "correct");
    cluster.begin(&[ONE]);
    cluster.receive(n(0), n(1), report(1, ZERO));
    cluster.lose_all();
    cluster.bounce(0);
    assert_eq!(cluster.between(0, 1), [report(1, ONE), proposal(1, None)]);
    cluster.lose_all();
    cluster.receive(n(0), n(1), report(1, ONE));
    assert!(cluster.network.is_empty(), "two of three report 1 now, and it has said ?");
    cluster.receive(n(0), n(2), Decided { value: ZERO, known: nodes(&[2]) });
    cluster.bounce(0);
    assert_eq!(cluster.decided(0), Some(ZERO), "the application is empty: delivered again");
}

/// A node persists each report, proposal and decision before it sends or delivers it.
#[test]
fn nothing_is_said_before_it_is_on_the_disk() {
    let mut cluster = ben_or(3, "correct");
    cluster.hold_disk(n(0));
    cluster.propose(0, ONE);
    assert!(cluster.network.is_empty());
    cluster.write_one(n(0));
    assert_eq!(cluster.between(0, 1), [report(1, ONE)]);
    cluster.receive(n(0), n(1), report(1, ONE));
    assert_eq!(cluster.between(0, 1).len(), 1, "its Proposal waits");
    cluster.write_one(n(0));
    assert_eq!(cluster.between(0, 1)[1], proposal(1, Some(ONE)));
    cluster.receive(n(0), n(1), proposal(1, Some(ONE)));
    assert_eq!(cluster.decided(0), None, "and so does its decision");
    cluster.write_one(n(0));
    assert_eq!(cluster.decided(0), Some(ONE));
}

/// A global coin gives every node the same result in a round, and both results occur.
#[test]
fn a_global_coin_falls_alike() {
    let mut tossed = Vec::new();
    for me in 0..2 {
        let mut cluster =
            test_support::harness::Cluster::<BenOr>::new(3, "correct", &[("global_coin", SettingValue::Flag(true))]);
        cluster.propose(me, ZERO);
        tossed.push(Vec::new());
        for round in 1..=40 {
            let other = if cluster.slots[usize::from(me)].disk.estimate == ONE { ZERO } else { ONE };
            cluster.receive(n(me), n(2), report(round, other));
            cluster.receive(n(me), n(2), proposal(round, None));
            tossed[usize::from(me)].push(cluster.slots[usize::from(me)].disk.estimate);
        }
    }
    assert_eq!(tossed[0], tossed[1]);
    assert!(tossed[0].contains(&ZERO) && tossed[0].contains(&ONE));
}

/// A node accepts only binary values.
#[test]
fn other_values_are_rejected() {
    let mut cluster = ben_or(3, "correct");
    let other = Command { client: ClientId(1), serial: 1, value: Value(2) };
    cluster.request(n(0), other);
    assert!(cluster.network.is_empty() && cluster.slots[0].redirects == [(other, None)]);
}
