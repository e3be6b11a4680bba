//! What the playground adds to the algorithm: inputs for all, links that lose, disks, and an end.

use super::rig::{ONE, ZERO, ben_or, proposal, report};
use crate::support::{n, nodes};
use consensus_protocols::protocol::{ClientId, Command, SettingValue, Value};
use consensus_protocols::protocols::ben_or::message::BenOrMessage::Decided;
use consensus_protocols::protocols::ben_or::{BenOr, Retry};

/// Deviation 1: whoever has no input takes a proposed one.
#[test]
fn a_node_without_an_input_takes_that_of_the_first_report() {
    let mut c = ben_or(3, "correct");
    c.receive(n(2), n(0), proposal(1, Some(ZERO)));
    assert!(c.network.is_empty(), "a Proposal alone begins nothing");
    c.receive(n(2), n(0), report(1, ONE));
    assert_eq!(c.between(2, 1)[0], report(1, ONE));
    c.lose_all();
    c.propose(2, ZERO);
    assert!(c.network.is_empty(), "its client came too late");
}

/// Deviation 2. A node repeats its messages until it enters the next round. In the source: Connections lose no
/// messages. Reason: Messages may be lost.
#[test]
fn the_messages_of_a_round_are_repeated() {
    let mut c = ben_or(3, "correct");
    c.begin(&[ONE]);
    c.fire(n(0), Retry);
    assert_eq!(c.between(0, 2), [report(1, ONE)]);
    c.receive(n(0), n(1), report(1, ZERO));
    c.lose_all();
    c.fire(n(0), Retry);
    assert_eq!(c.between(0, 2), [report(1, ONE), proposal(1, None)]);
    assert_eq!(c.slots[0].timers[&Retry], (200_000, 400_000));
}

/// Deviation 3: a node that was left behind joins the others, with what they hold.
#[test]
fn a_later_round_is_joined_with_its_estimate() {
    let mut c = ben_or(3, "correct");
    c.begin(&[ZERO]);
    c.receive(n(0), n(1), proposal(4, Some(ONE)));
    assert_eq!(c.epoch(0), 1);
    c.receive(n(0), n(1), report(4, ONE));
    assert_eq!(c.between(0, 2), [report(4, ONE), proposal(4, Some(ONE))], "two of three report 1 in round 4");
    c.lose_all();
    c.receive(n(0), n(2), report(3, ZERO));
    c.receive(n(0), n(2), proposal(3, Some(ZERO)));
    assert!(c.network.is_empty() && c.epoch(0) == 4, "what is over is over");
}

/// Deviation 4. A node that has decided tells the others until all know the decision. It takes part in no further
/// rounds. In the source: It continues forever, or for one more round. Reason: The run can end, and no node waits for a
/// node that has decided.
#[test]
fn a_node_that_has_decided_says_so() {
    let mut c = ben_or(3, "correct");
    c.begin(&[ONE]);
    c.receive(n(0), n(1), report(1, ONE));
    c.lose_all();
    c.receive(n(0), n(1), proposal(1, Some(ONE)));
    let news = Decided { value: ONE, known: nodes(&[0]) };
    assert_eq!((c.decided(0), c.between(0, 1), c.between(0, 2)), (Some(ONE), vec![news], vec![news]));
    c.lose_all();
    c.receive(n(0), n(2), report(7, ZERO));
    assert_eq!(c.between(0, 2), [news]);
    c.receive(n(2), n(0), news);
    assert_eq!(c.decided(2), Some(ONE));
    assert_eq!(c.between(2, 0), [Decided { value: ONE, known: nodes(&[0, 2]) }], "it answers, not being in known");
}

/// Deviation 4: until everybody is known to know.
#[test]
fn the_news_is_repeated_until_all_know() {
    let mut c = ben_or(3, "correct");
    c.receive(n(0), n(1), Decided { value: ONE, known: nodes(&[1]) });
    c.lose_all();
    for _ in 0..3 {
        c.fire(n(0), Retry);
        assert_eq!(c.between(0, 2), [Decided { value: ONE, known: nodes(&[0, 1]) }]);
        assert_eq!(c.between(0, 1), [], "n1 knows");
        c.lose_all();
    }
    c.receive(n(0), n(2), Decided { value: ONE, known: nodes(&[0, 2]) });
    let all = Decided { value: ONE, known: nodes(&[0, 1, 2]) };
    assert_eq!((c.between(0, 1), c.between(0, 2)), (vec![all], vec![all]), "the first to see it says so");
    assert!(!c.armed(0, Retry));
    c.settle();
    assert!((0..3).all(|node| !c.armed(node, Retry)) && c.network.is_empty());
}

/// Deviation 5: in each phase of a round a node says one thing, whatever happens to it.
#[test]
fn a_restarted_node_says_the_same_again() {
    let mut c = ben_or(3, "correct");
    c.begin(&[ONE]);
    c.receive(n(0), n(1), report(1, ZERO));
    c.lose_all();
    c.bounce(0);
    assert_eq!(c.between(0, 1), [report(1, ONE), proposal(1, None)]);
    c.lose_all();
    c.receive(n(0), n(1), report(1, ONE));
    assert!(c.network.is_empty(), "two of three report 1 now, and it has said ?");
    c.receive(n(0), n(2), Decided { value: ZERO, known: nodes(&[2]) });
    c.bounce(0);
    assert_eq!(c.decided(0), Some(ZERO), "the application is empty: delivered again");
}

/// Nothing leaves before it is on the disk.
#[test]
fn nothing_is_said_before_it_is_on_the_disk() {
    let mut c = ben_or(3, "correct");
    c.hold_disk(n(0));
    c.propose(0, ONE);
    assert!(c.network.is_empty());
    c.write_one(n(0));
    assert_eq!(c.between(0, 1), [report(1, ONE)]);
    c.receive(n(0), n(1), report(1, ONE));
    assert_eq!(c.between(0, 1).len(), 1, "its Proposal waits");
    c.write_one(n(0));
    assert_eq!(c.between(0, 1)[1], proposal(1, Some(ONE)));
    c.receive(n(0), n(1), proposal(1, Some(ONE)));
    assert_eq!(c.decided(0), None, "and so does its decision");
    c.write_one(n(0));
    assert_eq!(c.decided(0), Some(ONE));
}

/// A coin for all falls the same for all, and not always the same.
#[test]
fn a_global_coin_falls_alike() {
    let mut tossed = Vec::new();
    for me in 0..2 {
        let mut c = crate::support::Cluster::<BenOr>::new(3, "correct", &[("global_coin", SettingValue::Flag(true))]);
        c.propose(me, ZERO);
        tossed.push(Vec::new());
        for round in 1..=40 {
            let other = if c.slots[usize::from(me)].disk.estimate == ONE { ZERO } else { ONE };
            c.receive(n(me), n(2), report(round, other));
            c.receive(n(me), n(2), proposal(round, None));
            tossed[usize::from(me)].push(c.slots[usize::from(me)].disk.estimate);
        }
    }
    assert_eq!(tossed[0], tossed[1]);
    assert!(tossed[0].contains(&ZERO) && tossed[0].contains(&ONE));
}

/// A node accepts only binary values.
#[test]
fn other_values_are_refused() {
    let mut c = ben_or(3, "correct");
    let other = Command { client: ClientId(1), serial: 1, value: Value(2) };
    c.request(n(0), other);
    assert!(c.network.is_empty() && c.slots[0].redirects == [(other, None)]);
}
