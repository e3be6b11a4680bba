//! Tests pipelined AppendEntries (Ongaro's thesis, §10.2.1), including lost and reordered messages.

use super::rig::{RaftCluster, append, defaults, elect, heartbeat_round, start_from, terms, with_leader};
use consensus_protocols::protocol::{Message, SettingValue};
use consensus_protocols::protocols::raft::{Entries, RaftMessage, RaftTimer};
use test_support::harness::{command, n};

/// Returns the ids of the messages in flight from node 0 to node 1, oldest first.
fn in_flight_to_n1(cluster: &RaftCluster) -> Vec<u64> {
    cluster.in_flight(|m| m.goes(0, 1))
}

/// The leader sends up to `max_in_flight` messages to a matching follower without waiting. Further entries are sent as
/// one batch when a response arrives.
/// Reference: thesis §10.2.1
#[test]
fn entries_run_ahead_of_answers_within_the_window() {
    let mut cluster = RaftCluster::with(3, &[("max_in_flight", SettingValue::Integer(4))]);
    elect(&mut cluster, 0);
    for serial in 1..=10 {
        cluster.request(n(0), command(1, serial));
    }
    assert_eq!(cluster.in_flight(|m| m.goes(0, 1)).len(), 4);
    let first = cluster.in_flight(|m| m.goes(0, 1))[0];
    cluster.deliver(first);
    cluster.deliver_where(|m| m.goes(1, 0));
    let sizes: Vec<usize> = cluster.network.iter().filter(|m| m.goes(0, 1)).map(|m| size(&m.message)).collect();
    assert_eq!(sizes, [1, 1, 1, 6]);
    cluster.settle();
    assert_eq!(cluster.committed(0), 11);
}

fn size(message: &RaftMessage) -> usize {
    match message {
        RaftMessage::AppendEntries { entries, .. } => entries.len(),
        other => panic!("{other:?}"),
    }
}

/// No message carries more entries than the setting allows.
#[test]
fn batches_are_bounded() {
    let mut cluster =
        RaftCluster::with(3, &[("max_batch", SettingValue::Integer(3)), ("no_op", SettingValue::Flag(false))]);
    start_from(&mut cluster, &[&[1; 10], &[], &[]]);
    cluster.fire(n(0), RaftTimer::Election);
    let mut largest = 0;
    while let Some(id) = cluster.in_flight(|_| true).first().copied() {
        let message = &cluster.network.iter().find(|m| m.id == id).expect("under way").message;
        if matches!(message, RaftMessage::AppendEntries { .. }) {
            largest = largest.max(size(message));
        }
        cluster.deliver(id);
    }
    assert_eq!(largest, 3);
    assert_eq!(terms(&cluster, 1), [1; 10]);
}

/// Entries that arrive in the wrong order are rejected and sent again; the logs end equal.
#[test]
fn reordered_entries_are_repaired() {
    let mut cluster = defaults(3);
    elect(&mut cluster, 0);
    for serial in 1..=6 {
        cluster.request(n(0), command(1, serial));
    }
    let mut ids = cluster.in_flight(|m| m.goes(0, 1));
    ids.reverse();
    for id in ids {
        cluster.deliver(id);
    }
    cluster.settle();
    assert_eq!(cluster.log(1), cluster.log(0));
}

/// If no later message reveals that entries were lost, the heartbeat timer triggers their retransmission.
///
/// Deviation 3. When the heartbeat timer fires, the leader also repeats lost messages. In the source: The leader
/// "retries … indefinitely" (§5.3). The paper mentions no timer for it. Reason: One timer is enough.
#[test]
fn lost_entries_are_sent_again() {
    let mut cluster = defaults(3);
    elect(&mut cluster, 0);
    cluster.request(n(0), command(1, 1));
    cluster.lose_all();
    heartbeat_round(&mut cluster, 0);
    assert_eq!(cluster.committed(0), 1, "one heartbeat of patience");
    heartbeat_round(&mut cluster, 0);
    assert_eq!(cluster.committed(0), 2);
    assert_eq!(cluster.log(1), cluster.log(0));
}

/// A follower whose disk is lost rejects what it had acknowledged; the leader notices and starts over with it.
#[test]
fn a_follower_with_a_lost_disk_is_filled_again() {
    let mut cluster = defaults(3);
    elect(&mut cluster, 0);
    for serial in 1..=3 {
        cluster.request(n(0), command(1, serial));
    }
    cluster.settle();
    cluster.start_from(2, Default::default());
    for _ in 0..4 {
        heartbeat_round(&mut cluster, 0);
    }
    assert_eq!(cluster.log(2), cluster.log(0));
    assert_eq!(cluster.delivered(n(2)), cluster.delivered(n(0)));
}

/// Sends five entries to node 1. Entries 1 and 2 arrive, 3 and 4 are lost, and the leader receives the rejection of 5.
/// Returns the cluster and the ids of the responses to 1 and 2, which are still in flight.
fn overtaken() -> (RaftCluster, Vec<u64>) {
    let mut cluster = with_leader(3);
    for serial in 1..=5 {
        cluster.request(n(0), command(1, serial));
    }
    let sent = in_flight_to_n1(&cluster);
    cluster.deliver(sent[0]);
    cluster.deliver(sent[1]);
    let answers = cluster.in_flight(|m| m.goes(1, 0));
    cluster.deliver(sent[4]);
    cluster.deliver_where(|m| m.goes(1, 0) && !m.message.positive());
    cluster.lose_where(|m| sent.contains(&m.id));
    (cluster, answers)
}

/// After a rejection, the leader probes with one AppendEntries at a time until it finds where the logs match. An older
/// response with a lower index does not end the probing.
#[test]
fn one_message_at_a_time_until_the_logs_meet() {
    let (mut cluster, answers) = overtaken();
    let probe = in_flight_to_n1(&cluster);
    assert_eq!(probe.len(), 1, "entries 3 to 5, again");
    cluster.deliver(answers[0]);
    cluster.request(n(0), command(1, 6));
    assert_eq!(in_flight_to_n1(&cluster), probe, "that index 1 matches says nothing about index 2");
}

/// When probing ends, the leader does not resend the entries that are already in flight.
#[test]
fn a_message_that_is_in_flight_is_not_sent_twice() {
    let (mut cluster, answers) = overtaken();
    let probe = in_flight_to_n1(&cluster);
    cluster.deliver(answers[1]);
    assert_eq!(in_flight_to_n1(&cluster), probe);
    cluster.request(n(0), command(1, 6));
    assert_eq!(in_flight_to_n1(&cluster).len(), 2, "and what is new goes out at once");
    cluster.settle();
    assert_eq!(cluster.log(1), cluster.log(0));
}

/// A rejection that was overtaken by a successful response from the same follower changes nothing.
#[test]
fn an_overtaken_refusal_changes_nothing() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), command(1, 1));
    cluster.request(n(0), command(1, 2));
    let sent = in_flight_to_n1(&cluster);
    cluster.deliver(sent[1]);
    let rejection = cluster.in_flight(|m| m.goes(1, 0))[0];
    for _ in 0..4 {
        cluster.fire(n(0), RaftTimer::Heartbeat);
        cluster.settle_where(|m| m.id != rejection);
    }
    assert_eq!(cluster.log(1), cluster.log(0));
    let before = cluster.node(n(0)).clone();
    cluster.deliver(rejection);
    assert!(*cluster.node(n(0)) == before && cluster.network.is_empty());
}

/// A re-elected leader ignores responses from earlier terms, because the acknowledged entries may have been
/// overwritten.
/// Reference: Figure 2, §5.1
#[test]
fn answers_of_an_earlier_term_count_for_nothing() {
    let mut cluster = with_leader(3);
    cluster.receive(n(0), n(2), append(2, 2, (0, 0), Entries::None, 0));
    elect(&mut cluster, 0);
    cluster.request(n(0), command(1, 1));
    cluster.lose_all();
    let granted = |term| RaftMessage::AppendEntriesResponse {
        term,
        success: true,
        prev_log_index: 0,
        match_index: 1,
        conflict_term: 0,
        conflict_index: 0,
    };
    for earlier in [1, 2] {
        cluster.receive(n(0), n(1), granted(earlier));
        assert_eq!(cluster.committed(0), 0);
    }
    cluster.receive(n(0), n(1), granted(3));
    assert_eq!(cluster.committed(0), 1);
}

/// A match index beyond the leader's log is clamped to its last index.
#[test]
fn an_answer_beyond_the_log_is_cut() {
    let mut cluster = with_leader(3);
    let absurd = RaftMessage::AppendEntriesResponse {
        term: 1,
        success: true,
        prev_log_index: 90,
        match_index: 99,
        conflict_term: 0,
        conflict_index: 0,
    };
    cluster.receive(n(0), n(1), absurd);
    cluster.request(n(0), command(1, 1));
    assert_eq!(cluster.committed(0), 0);
    assert_eq!(in_flight_to_n1(&cluster).len(), 1, "node 1 is sent the entry as before");
}

/// A follower accepts a heartbeat even if the leader has compacted its log past that follower's match index.
#[test]
fn a_heartbeat_behind_a_snapshot_is_granted() {
    let mut cluster =
        RaftCluster::with(3, &[("snapshot_every", SettingValue::Integer(2)), ("no_op", SettingValue::Flag(false))]);
    elect(&mut cluster, 0);
    cluster.request(n(0), command(1, 1));
    cluster.settle();
    for serial in 2..=5 {
        cluster.request(n(0), command(1, serial));
    }
    cluster.deliver_where(|m| m.from == n(0));
    cluster.deliver_where(|m| m.goes(2, 0));
    cluster.lose_where(|m| m.goes(1, 0));
    cluster.fire(n(0), RaftTimer::Heartbeat);
    cluster.deliver_where(|m| m.goes(0, 1));
    assert!(cluster.network.iter().filter(|m| m.goes(1, 0)).all(|m| m.message.positive()));
}
