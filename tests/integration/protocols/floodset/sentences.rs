//! Tests each rule of FloodSet in N. Lynch, *Distributed Algorithms*, §6.2.1, and the cases that the book leaves open.
//! W is the set of values that a node knows.

use consensus_protocols::protocol::{Command, Fact, Inspect, Protocol, SettingValue, Setup, Wait};
use consensus_protocols::protocols::floodset::message::Flood;
use consensus_protocols::protocols::floodset::{FloodSet, Round};
use test_support::harness::{A, B, C, Cluster, n};

/// Starts `nodes` nodes, `f` of which may crash.
pub(super) fn floodset(nodes: u8, f: u64, variant: &str) -> Cluster<FloodSet> {
    Cluster::new(nodes, variant, &[("f", SettingValue::Integer(f))])
}

/// Starts a round at every node, and delivers all its messages.
pub(super) fn round(cluster: &mut Cluster<FloodSet>) {
    cluster.fire_all(Round);
    cluster.settle();
}

/// Starts a round at `node`, and crashes it after the first message of its broadcast.
fn crash_in_broadcast(cluster: &mut Cluster<FloodSet>, node: u8) {
    cluster.hold_disk(n(node));
    cluster.fire(n(node), Round);
    cluster.crash(n(node));
}

fn sets(cluster: &Cluster<FloodSet>, from: u8, to: u8) -> Vec<Vec<Command>> {
    cluster.between(from, to).into_iter().map(|flood| flood.w).collect()
}

/// Initially, W holds a process's own value alone; in each round it is sent to all others. Reference: §6.2.1.
#[test]
fn each_round_begins_with_w_to_all_others() {
    let mut cluster = floodset(3, 1, "correct");
    cluster.request(n(0), A);
    cluster.request(n(1), B);
    cluster.fire_all(Round);
    assert_eq!(sets(&cluster, 0, 1), [[A]]);
    assert_eq!(sets(&cluster, 0, 2), [[A]]);
    assert_eq!(sets(&cluster, 1, 2), [[B]]);
    cluster.settle();
    cluster.fire_all(Round);
    assert_eq!(sets(&cluster, 0, 1), [[A, B]], "the second of f + 1 rounds");
}

/// All elements of the sets received are added to W. Reference: §6.2.1.
#[test]
fn received_sets_are_added() {
    let mut cluster = floodset(4, 2, "correct");
    cluster.request(n(2), B);
    cluster.fire_all(Round);
    cluster.receive(n(2), n(0), Flood { instance: 0, round: 1, w: vec![A, C] });
    cluster.receive(n(2), n(1), Flood { instance: 0, round: 1, w: vec![B] });
    cluster.lose_all();
    cluster.fire_all(Round);
    assert_eq!(sets(&cluster, 2, 3), [[A, B, C]], "once each, in one order everywhere");
}

/// The decision comes after f + 1 rounds, not before. Reference: §6.2.1.
#[test]
fn a_decision_takes_f_plus_1_rounds() {
    for f in 1..4 {
        let mut cluster = floodset(4, f, "correct");
        cluster.request(n(0), A);
        for done in 0..=f {
            round(&mut cluster);
            assert!(cluster.nodes().all(|node| cluster.delivered(node).is_empty()), "f = {f}: {done} rounds are over");
        }
        cluster.fire_all(Round);
        assert!(cluster.nodes().all(|node| cluster.delivered(node) == [A]), "f = {f}");
        assert!(
            cluster.network.is_empty() && cluster.slots.iter().all(|slot| slot.timers.is_empty()),
            "and then silence"
        );
    }
}

/// If W is a singleton, its element is decided. Reference: §6.2.1.
#[test]
fn a_single_value_is_decided() {
    let mut cluster = floodset(3, 1, "correct");
    for node in 0..3 {
        cluster.request(n(node), B);
    }
    (0..3).for_each(|_| round(&mut cluster));
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [B]));
}

/// If W has several elements, a fixed rule selects the decision: here, the minimum.
/// Reference: §6.2.1, deviation 1.
#[test]
fn the_least_of_several_is_decided() {
    let mut cluster = floodset(3, 1, "correct");
    for (node, command) in [(0, C), (1, A), (2, B)] {
        cluster.request(n(node), command);
    }
    (0..3).for_each(|_| round(&mut cluster));
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [A]), "proposed by n1");
}

/// A process may stop in the middle of its broadcast: some get the message, others do not. f such crashes, each
/// at the one node that knows of A, still leave one round in which nobody fails. Reference: §6.2.1, Lemma on rounds
/// without failures.
#[test]
fn f_crashes_in_the_middle_of_a_broadcast_do_no_harm() {
    let mut cluster = floodset(4, 2, "correct");
    for (node, command) in [(0, A), (1, B), (2, C), (3, C)] {
        cluster.request(n(node), command);
    }
    crash_in_broadcast(&mut cluster, 0);
    round(&mut cluster);
    crash_in_broadcast(&mut cluster, 1);
    round(&mut cluster);
    assert_eq!(cluster.node(n(2)).log_entry(1).map(|row| row.command), Some(A), "only n2 has heard of A");
    assert_eq!(cluster.node(n(3)).log_entry(1).map(|row| row.command), Some(B));
    round(&mut cluster);
    assert_eq!(
        cluster.node(n(3)).log_entry(1).map(|row| row.command),
        Some(A),
        "after a round without a failure all sets are equal"
    );
    cluster.fire_all(Round);
    assert_eq!((cluster.delivered(n(2)), cluster.delivered(n(3))), (&[A][..], &[A][..]));
}

/// The fault model is crash-stop, so a restarted node no longer participates.
/// Reference: §6.1.
#[test]
fn a_restarted_node_takes_no_part() {
    let mut cluster = floodset(3, 1, "correct");
    cluster.request(n(0), A);
    cluster.bounce(1);
    assert!(cluster.slots[1].timers.is_empty());
    assert_eq!(cluster.role(1), "stopped");
    (0..3).for_each(|_| round(&mut cluster));
    cluster.request(n(1), B);
    assert_eq!(cluster.slots[1].redirects, [(B, None)]);
    assert!(cluster.delivered(n(1)).is_empty() && cluster.delivered(n(2)) == [A]);
}

/// A node sends nothing until it knows a value.
/// Reference: deviations 2 and 3.
#[test]
fn a_node_that_knows_no_value_is_silent() {
    let mut cluster = floodset(3, 1, "correct");
    cluster.request(n(0), A);
    cluster.fire_all(Round);
    assert_eq!(cluster.network.len(), 2, "n0's, and nobody else's");
    cluster.settle();
    cluster.fire_all(Round);
    assert_eq!(cluster.network.len(), 6);
}

/// What is proposed after round 1 has begun is an input of the next instance. Reference: deviation 2.
#[test]
fn a_late_proposal_waits_for_the_next_instance() {
    let mut cluster = floodset(3, 1, "correct");
    round(&mut cluster);
    cluster.request(n(2), B);
    round(&mut cluster);
    assert!(cluster.network.is_empty() && cluster.summary(n(2)).last == 0, "two rounds, in which nobody knew anything");
    cluster.fire_all(Round);
    let flood = Flood { instance: 1, round: 1, w: vec![B] };
    assert!(cluster.network.iter().all(|e| e.message == flood) && cluster.network.len() == 2);
    cluster.settle();
    cluster.request(n(0), A);
    round(&mut cluster);
    cluster.fire_all(Round);
    assert!(cluster.nodes().all(|node| cluster.delivered(node) == [B]), "A came too late");
}

/// Outside the synchronous model, a message is used only if its round has not ended.
/// Reference: deviation 4.
///
/// Deviation 4. Outside the synchronous model, a node uses messages of later rounds at once and ignores messages of
/// earlier rounds. In the source: Such messages do not exist. Reason: A finished round must not change.
#[test]
fn a_message_is_of_use_until_its_round_is_over() {
    let mut cluster = floodset(3, 1, "correct");
    cluster.request(n(2), C);
    cluster.fire_all(Round);
    cluster.receive(n(2), n(1), Flood { instance: 0, round: 2, w: vec![B] });
    cluster.lose_all();
    cluster.fire_all(Round);
    cluster.receive(n(2), n(0), Flood { instance: 0, round: 1, w: vec![A] });
    assert_eq!(cluster.slots[2].facts, [Fact::Late]);
    cluster.fire_all(Round);
    assert_eq!(cluster.delivered(n(2)), [B], "B of round 2 came early, A of round 1 came late");
    cluster.receive(n(2), n(0), Flood { instance: 0, round: 2, w: vec![A] });
    assert_eq!(cluster.slots[2].facts, [Fact::Late; 2]);
    cluster.receive(n(1), n(0), Flood { instance: 7, round: 1, w: vec![A] });
    assert_eq!(cluster.slots[1].facts, [], "of an instance to come: of no use either, but not too late");
}

/// The round timer is set before the write, so a slow disk delays messages but not the next round.
#[test]
fn the_next_round_begins_on_time_however_long_the_disk_takes() {
    let mut cluster = floodset(3, 1, "correct");
    cluster.request(n(0), A);
    cluster.hold_disk(n(0));
    cluster.fire(n(0), Round);
    assert!(cluster.armed(0, Round));
    assert_eq!(cluster.network.len(), 1, "one message left, the other waits for the disk");
    cluster.write_one(n(0));
    assert_eq!((cluster.network.len(), cluster.slots[0].disk.begun), (2, 2));
}

#[test]
fn a_round_is_two_deltas_where_delta_is_known() {
    let declared = FloodSet::INFO.settings;
    let length = |delta: Option<u64>, given: &[(&'static str, SettingValue)]| {
        let setup = Setup { nodes: 4, variant: "correct", given, declared, delta };
        FloodSet::configure(&setup).map(|config| (config.rounds, config.round_us))
    };
    assert_eq!(length(Some(50_000), &[]), Ok((2, 100_001)), "f is 1 of 4 by itself");
    assert_eq!(length(None, &[]), Ok((2, 100_000)));
    let given = [("f", SettingValue::Integer(3)), ("round_ms", SettingValue::Integer(7))];
    assert_eq!(length(None, &given), Ok((4, 7_000)));
    assert_eq!(length(Some(50_000), &given), Ok((4, 7_000)), "who asks for it may be wrong about Δ");
    let given = [("f", SettingValue::Integer(4))];
    assert_eq!(length(None, &given), Err("f must be below the number of nodes, which is 4".to_owned()));
}

/// From round 2 on, every running node sends its set, so a node can report which sets are missing.
#[test]
fn a_node_waits_for_the_sets_of_all_others() {
    let mut cluster = floodset(3, 1, "correct");
    cluster.request(n(0), A);
    round(&mut cluster);
    assert_eq!(cluster.node(n(1)).waits(&cluster.config), [], "in round 1 silence is no sign");
    crash_in_broadcast(&mut cluster, 2);
    cluster.lose_all();
    round(&mut cluster);
    let have = [n(0), n(1)].into_iter().collect();
    assert_eq!(cluster.node(n(1)).waits(&cluster.config), [Wait::Quorum { what: "sets", epoch: 2, have, need: 3 }]);
}
