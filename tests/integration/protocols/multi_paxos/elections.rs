//! Tests how a Multi-Paxos leader is elected and steps down. *Paxos Made Simple* §3 leaves this open, so the rules come
//! from *Paxos Made Moderately Complex* and from common practice.

use super::rig::*;
use consensus_protocols::protocol::{Fact, Inspect, NodeId, SettingValue, Wait};
use consensus_protocols::protocols::multi_paxos::MultiPaxosTimer::{Election, Heartbeat};
use consensus_protocols::protocols::multi_paxos::QUEUE;
use test_support::harness::{A, B, Cluster, n};

/// A message from the leader resets a node's election timer. Deviation 2
#[test]
fn a_leader_that_is_heard_is_not_disturbed() {
    let mut cluster = paxos(3);
    let armed = |cluster: &MultiPaxosCluster, node: u8| cluster.slots[usize::from(node)].timers.get(&Election).copied();
    assert!((0..3).all(|node| armed(&cluster, node) == Some((150_000, 300_000))));
    elect(&mut cluster, 0);
    let set = |cluster: &MultiPaxosCluster| cluster.slots[1].set[&Election];
    let before = set(&cluster);
    cluster.receive(n(1), n(0), heartbeat(3, 0));
    cluster.receive(n(1), n(0), accept(3, 1, A, 0));
    assert_eq!(set(&cluster), before + 2, "each starts the wait again");
    cluster.receive(n(1), n(2), prepare(2, 1));
    assert_eq!(set(&cluster), before + 2, "a refused one does not");
}

/// A duplicate Prepare does not reset the election timer. Otherwise a candidate that can send but not receive would
/// stop all others from campaigning.
#[test]
fn a_copy_of_a_prepare_does_not_reset_the_election_timer() {
    let mut cluster = paxos(3);
    cluster.receive(n(1), n(2), prepare(5, 1));
    let before = cluster.slots[1].set[&Election];
    cluster.receive(n(1), n(2), prepare(5, 1));
    assert_eq!(cluster.slots[1].set[&Election], before);
}

/// An unanswered Prepare is sent again under the same ballot, to those that did not answer. Deviation 4
///
/// Deviation 4. If a `Prepare` or `Accept` remains unanswered, the node sends it again with the same ballot. An
/// acceptor answers again, without a second write. In the source: The leader "will retransmit those messages" (§3).
/// This refers only to `Accept`. Reason: Messages may be lost.
#[test]
fn an_unanswered_prepare_is_sent_again_under_the_same_ballot() {
    let mut cluster = paxos(5);
    cluster.fire(n(0), Election);
    cluster.pass("Prepare", 0, 1);
    cluster.pass("Promise", 1, 0);
    cluster.lose_all();
    cluster.fire(n(0), Election);
    assert_eq!(
        [1, 2, 3, 4].map(|node| cluster.between(0, node)),
        [vec![], vec![prepare(5, 1)], vec![prepare(5, 1)], vec![prepare(5, 1)]]
    );
    let have = [n(0), n(1)].into_iter().collect();
    assert_eq!(cluster.node(n(0)).waits(&cluster.config), [Wait::Quorum { what: "promises", epoch: 5, have, need: 3 }]);
}

/// A new ballot is above all that the node has seen, in whatever message. Deviation 3
#[test]
fn a_new_ballot_is_above_all_that_was_seen() {
    let mut cluster = paxos(3);
    cluster.receive(n(0), n(1), heartbeat(40, 0));
    cluster.fire(n(0), Election);
    assert_eq!(cluster.between(0, 2), [prepare(42, 1)]);
}

/// "It is probably a good idea to abandon a proposal if some proposer has begun trying to issue a higher-numbered one":
/// a leader steps down on a Nack, Prepare, Accept, Heartbeat or Decision with a higher ballot.
/// Reference: §2.2
#[test]
fn a_leader_gives_way_to_a_higher_ballot() {
    let preemptions: [fn(&mut MultiPaxosCluster); 5] = [
        |cluster| cluster.receive(n(0), n(1), nack(3, 4)),
        |cluster| cluster.receive(n(0), n(1), prepare(4, 1)),
        |cluster| cluster.receive(n(0), n(1), accept(4, 1, B, 0)),
        |cluster| cluster.receive(n(0), n(1), heartbeat(4, 0)),
        |cluster| cluster.receive(n(0), n(1), decision(4, 1, &[entry(1, 4, B)])),
    ];
    for (case, preempt) in preemptions.into_iter().enumerate() {
        let mut cluster = with_leader(3);
        preempt(&mut cluster);
        assert!(!cluster.leads(0), "case {case}");
        assert!(cluster.history.contains(&(n(0), Fact::StepsDown)));
        assert!(!cluster.armed(0, Heartbeat) && cluster.armed(0, Election));
    }
}

/// Old rejections and answers change nothing.
#[test]
fn a_message_that_answers_an_older_ballot_is_ignored() {
    let mut cluster = with_leader(3);
    elect(&mut cluster, 1);
    elect(&mut cluster, 0);
    cluster.request(n(0), A);
    cluster.lose_all();
    for message in
        [nack(3, 4), nack(6, 5), accepted(3, 1), alive(3, 0, true), promise(6, 9, &[]), prepare(4, 1), heartbeat(4, 5)]
    {
        cluster.receive(n(0), n(1), message);
    }
    assert!(cluster.leads(0) && cluster.committed(0) == 0);
    assert_eq!(cluster.between(0, 1), [nack(4, 6), nack(4, 6)]);
}

/// Each preemption doubles the randomised election timeout, up to a limit. Hearing from a leader resets the back-off.
/// Deviation 2
#[test]
fn waits_are_random_double_and_are_bounded() {
    let mut cluster = paxos(3);
    let wait = |cluster: &MultiPaxosCluster| cluster.slots[0].timers[&Election];
    let mut waits = Vec::new();
    for _ in 0..5 {
        cluster.fire(n(0), Election);
        let ballot = cluster.epoch(0);
        cluster.receive(n(0), n(1), nack(ballot, ballot + 1));
        waits.push(wait(&cluster));
    }
    let doubled = [(300_000, 600_000), (600_000, 1_200_000), (1_000_000, 2_000_000), (1_000_000, 2_000_000)];
    assert_eq!(waits[..4], doubled);
    assert_eq!(waits[4], doubled[3]);
    cluster.receive(n(0), n(1), heartbeat(100, 0));
    assert_eq!(wait(&cluster), (150_000, 300_000));
}

/// A leader that hears from no majority for the longest timeout steps down, and redirects its queued requests.
/// Deviation 2
#[test]
fn a_leader_that_hears_no_majority_steps_down() {
    let mut cluster = Cluster::new(5, "correct", &[("window", SettingValue::Integer(1))]);
    elect(&mut cluster, 0);
    assert_eq!(cluster.slots[0].timers[&Election], (300_000, 300_000));
    cluster.fire(n(0), Election);
    assert!(cluster.leads(0), "all have answered");
    cluster.request(n(0), A);
    cluster.request(n(0), B);
    cluster.receive(n(0), n(1), accepted(5, 1));
    cluster.fire(n(0), Election);
    assert!(!cluster.leads(0), "one of four is no majority");
    assert_eq!(cluster.slots[0].redirects, [(B, None)]);
}

/// Heartbeat responses keep an idle leader from stepping down.
#[test]
fn answers_to_heartbeats_keep_an_idle_leader() {
    let mut cluster = with_leader(3);
    for _ in 0..3 {
        cluster.fire(n(0), Election);
        assert!(cluster.leads(0));
        heartbeat_round(&mut cluster, 0);
    }
}

/// The number of commands that wait at a leader is limited; later clients are redirected. Deviation 8
#[test]
fn the_queue_is_bounded() {
    let mut cluster = MultiPaxosCluster::with(3, &[("window", SettingValue::Integer(1))]);
    elect(&mut cluster, 0);
    for number in 0..QUEUE as u32 + 3 {
        cluster.request(n(0), numbered(number));
    }
    assert_eq!(cluster.slots[0].redirects, [(numbered(QUEUE as u32 + 1), None), (numbered(QUEUE as u32 + 2), None)]);
    cluster.settle();
    assert_eq!(cluster.delivered(n(0)).len(), QUEUE + 1);
}

/// A single node is a majority.
#[test]
fn a_cluster_of_one_leads_and_chooses_at_once() {
    let mut cluster = paxos(1);
    cluster.fire(n(0), Election);
    cluster.request(n(0), A);
    assert_eq!((cluster.leads(0), cluster.delivered(n(0))), (true, &[A][..]));
    cluster.bounce(0);
    cluster.fire(n(0), Election);
    assert_eq!(cluster.delivered(n(0)), [A], "found again in its own log");
    assert!(cluster.network.is_empty());
}

/// After a partitioned node rejoins with a higher ballot, the cluster settles on one leader, which serves requests.
#[test]
fn a_node_that_was_cut_off_does_no_lasting_harm() {
    let mut cluster = with_leader(3);
    cluster.fire(n(2), Election);
    cluster.lose_all();
    heartbeat_round(&mut cluster, 0);
    assert!(!cluster.leads(0), "n2 refused, having promised its own ballot");
    cluster.fire_and_settle(2, Election);
    assert!(cluster.leads(2));
    let leader: Vec<NodeId> = cluster.nodes().filter(|node| cluster.summary(*node).leads).collect();
    assert_eq!(leader, [n(2)]);
    cluster.request(n(2), A);
    cluster.settle();
    assert_eq!(cluster.delivered(n(2)), [A]);
}
