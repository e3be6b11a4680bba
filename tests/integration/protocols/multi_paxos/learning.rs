//! How replicas learn what is chosen and execute it. A learner "must find out that a proposal has been accepted by a
//! majority of acceptors" (§2.3): here it finds out from the leader, the distinguished learner. The *watermark* is the
//! slot up to which all commands are chosen. PMMC is *Paxos Made Moderately Complex*.

use super::rig::*;
use consensus_protocols::protocol::{Command, SettingValue};
use consensus_protocols::protocols::multi_paxos::Ballot;
use test_support::harness::{A, B, C, n};

/// Acceptors answer the leader alone, and its watermark travels with the next Accept or Heartbeat. Deviation 7
#[test]
fn the_watermark_travels_with_accept_and_heartbeat() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), A);
    cluster.deliver_where(|m| m.is("Accept"));
    assert_eq!((cluster.count("Accepted", 1, 0), cluster.count("Accepted", 1, 2)), (1, 0));
    cluster.settle();
    assert_eq!([0, 1, 2].map(|node| cluster.committed(node)), [1, 0, 0]);
    cluster.request(n(0), B);
    cluster.settle();
    assert_eq!([0, 1, 2].map(|node| cluster.committed(node)), [2, 1, 1]);
    heartbeat_round(&mut cluster, 0);
    assert_eq!([0, 1, 2].map(|node| cluster.committed(node)), [2, 2, 2]);
}

/// A value accepted in a ballot other than the leader's may not be the chosen one, so the follower requests the
/// decision. Deviation 7
#[test]
fn a_value_accepted_in_another_ballot_is_not_taken_for_chosen() {
    let mut cluster = paxos(5);
    cluster.start_from(4, with_log(5, 0, &[entry(1, 5, A)]));
    // B was chosen in slot 1 under ballot 6 by n1, n2 and n3; n1 knows, and leads on.
    for node in 1..4 {
        cluster.start_from(node, with_log(6, u64::from(node == 1), &[entry(1, 6, B)]));
    }
    cluster.receive(n(4), n(1), heartbeat(6, 1));
    assert_eq!((cluster.committed(4), cluster.between(4, 1)), (0, vec![alive(6, 0, true)]));
    cluster.receive(n(4), n(1), decision(6, 1, &[entry(1, 6, B)]));
    assert_eq!((cluster.delivered(n(4)), cluster.disk(4).log.get(1).map(|p| p.command)), (&[B][..], Some(B)));
}

/// A leader sends what a replica lacks, a limited number of slots with each heartbeat. PMMC §4.2, state for replicas
/// that lag
#[test]
fn a_lagging_replica_is_brought_up_to_date_in_batches() {
    let mut cluster = MultiPaxosCluster::with(3, &[("max_batch", SettingValue::Integer(4))]);
    elect(&mut cluster, 0);
    cluster.crash(n(2));
    for number in 1..=10 {
        cluster.request(n(0), numbered(number));
        cluster.settle();
    }
    cluster.restart(n(2));
    for reached in [4, 8, 10, 10] {
        heartbeat_round(&mut cluster, 0);
        assert_eq!(cluster.committed(2), reached);
    }
    assert_eq!(cluster.delivered(n(2)), cluster.delivered(n(0)));
}

/// Once a gap is filled, the watermark is enough to execute the later slots that the replica has already accepted.
#[test]
fn a_value_accepted_after_a_gap_is_executed_when_that_is_filled() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), A);
    cluster.lose_where(|m| m.goes(0, 2));
    cluster.request(n(0), B);
    cluster.settle();
    assert_eq!(
        (proposal_at(&cluster, 2, 1), proposal_at(&cluster, 2, 2), cluster.committed(0)),
        (None, Some((3, B)), 2)
    );
    cluster.receive(n(2), n(0), decision(3, 2, &[entry(1, 3, A)]));
    assert_eq!(cluster.delivered(n(2)), [A, B]);
}

/// A candidate learns from promises what is chosen, and proposes nothing there. Deviation 6
///
/// Deviation 6. A `Promise` also says up to which slot all commands are chosen. If the acceptor has replaced old slots
/// by a snapshot, it sends the snapshot. Reason: The new leader "should know most of the commands that have already
/// been chosen" (§3).
#[test]
fn a_promise_reports_what_is_chosen() {
    let mut cluster = with_leader(3);
    cluster.crash(n(2));
    for command in [A, B] {
        cluster.request(n(0), command);
    }
    cluster.settle();
    heartbeat_round(&mut cluster, 0);
    cluster.request(n(0), C);
    cluster.pass("Accept", 0, 1);
    cluster.crash(n(0));
    cluster.lose_all();
    cluster.restart(n(2));
    elect_by(&mut cluster, 2, &[1]);
    assert_eq!(cluster.delivered(n(2)), [A, B]);
    assert_eq!(cluster.between(2, 1), [heartbeat(5, 2), accept(5, 3, C, 2)]);
    assert_eq!(cluster.disk(2).log.get(1).map(|p| p.ballot), Some(Ballot(3)), "learned, not accepted again");
}

/// A stale Decision changes nothing, and a newer leader ignores it.
#[test]
fn late_decisions_change_nothing() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), A);
    cluster.settle();
    elect(&mut cluster, 1);
    assert_eq!(cluster.committed(1), 1);
    cluster.request(n(1), B);
    cluster.receive(n(1), n(0), decision(3, 2, &[entry(1, 3, A), entry(2, 3, C)]));
    assert_eq!((cluster.leads(1), proposal_at(&cluster, 1, 2)), (true, Some((4, B))));
    cluster.receive(n(2), n(0), decision(3, 1, &[entry(1, 3, A)]));
    assert_eq!(cluster.committed(2), 1);
}

/// Learning from a leader also promises its ballot, so a late Accept of an earlier ballot overwrites nothing. Deviation
/// 7
#[test]
fn a_late_accept_does_not_overwrite_what_was_learned() {
    let mut cluster = paxos(5);
    // n2 leads ballot 7 with promises from n0 and n4, and its Accept for slot 1 is slow.
    elect_by(&mut cluster, 2, &[0, 4]);
    cluster.request(n(2), A);
    let late = cluster.in_flight(|m| m.is("Accept") && m.goes(2, 0))[0];
    // n1 leads ballot 11 with empty promises from n3 and n4, and B is chosen in slot 1.
    cluster.receive(n(1), n(2), heartbeat(7, 0));
    elect_by(&mut cluster, 1, &[3, 4]);
    cluster.request(n(1), B);
    for acceptor in [3, 4] {
        cluster.pass("Accept", 1, acceptor);
        cluster.pass("Accepted", acceptor, 1);
    }
    assert_eq!(cluster.delivered(n(1)), [B]);
    // n0 has promised no ballot but 7, and learns B.
    cluster.receive(n(0), n(1), decision(11, 1, &[entry(1, 11, B)]));
    assert_eq!((cluster.delivered(n(0)), cluster.disk(0).promised), (&[B][..], Ballot(11)));
    cluster.deliver(late);
    assert_eq!(cluster.disk(0).log.get(1).map(|p| p.command), Some(B));
    cluster.bounce(0);
    assert_eq!(cluster.disorder, None);
}

/// A restarted node executes at once the commands that its disk records as chosen.
#[test]
fn a_restarted_replica_executes_again_what_its_disk_knows() {
    let mut cluster = paxos(3);
    cluster.start_from(1, with_log(3, 2, &[entry(1, 3, A), entry(2, 3, B), entry(3, 3, C)]));
    assert_eq!(cluster.delivered(n(1)), [A, B]);
}

/// A command that its client repeats may be chosen in two slots; the application skips the duplicate. Deviation 9; PMMC
/// §2, perform()
#[test]
fn a_repeated_command_may_stand_in_two_slots() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), A);
    cluster.request(n(0), A);
    cluster.settle();
    assert_eq!(cluster.delivered(n(0)), [A, A]);
}

/// All replicas execute the same commands in the same order, no-ops among them. Reference: §3, "all servers execute the
/// same sequence of commands"
#[test]
fn all_replicas_execute_one_sequence() {
    let mut cluster = with_leader(5);
    for number in 1..=20 {
        cluster.request(n(0), numbered(number));
        if number % 5 == 0 {
            cluster.lose_where(|m| m.id % 3 == 0);
        }
        cluster.settle();
    }
    cluster.crash(n(0));
    elect(&mut cluster, 1);
    for _ in 0..3 {
        heartbeat_round(&mut cluster, 1);
    }
    let sequence = cluster.delivered(n(1)).to_vec();
    assert!(sequence.len() >= 20 && !sequence.contains(&Command::NOOP), "nothing was lost everywhere");
    assert!((2..5).all(|node| cluster.delivered(n(node)) == sequence));
    assert_eq!(cluster.disorder, None);
}
