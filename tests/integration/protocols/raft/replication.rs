//! Tests log replication (§5.3 of the Raft paper).

use super::rig::{
    RaftEnvelope, append, basic_cluster, disk, elect, entries, entry, heartbeat_round, start_from, take_response,
    terms, terms_on_disk, with_leader, with_logs,
};
use consensus_protocols::protocols::raft::{Entries, RaftMessage, RaftTimer};
use test_support::harness::{command, n};

/// Returns the prevLogIndex and the entries' terms of an AppendEntries.
fn prev_index_and_terms(message: &RaftMessage) -> (u32, Vec<u32>) {
    match message {
        RaftMessage::AppendEntries { prev_log_index, entries, .. } => {
            (*prev_log_index, entries.iter().map(|entry| entry.term).collect())
        }
        other => panic!("{other:?}"),
    }
}

/// The leader appends a client's command to its log as a new entry and asks all others in parallel to append it too,
/// as soon as it is on its own disk.
/// Reference: §5.3
#[test]
fn a_command_becomes_an_entry_that_everybody_is_asked_to_append() {
    let mut cluster = with_leader(3);
    cluster.hold_disk(n(0));
    cluster.request(n(0), command(1, 1));
    assert_eq!(cluster.commands(0), [command(1, 1)]);
    assert!(cluster.network.is_empty(), "the entry is not on the disk yet");
    cluster.write_one(n(0));
    assert_eq!(terms_on_disk(&cluster, 0), [1]);
    for peer in [1, 2] {
        let sent: Vec<_> =
            cluster.network.iter().filter(|m| m.goes(0, peer)).map(|m| prev_index_and_terms(&m.message)).collect();
        assert_eq!(sent, [(0, vec![1])]);
    }
}

/// The leader applies an entry when it is safely replicated, and no earlier.
/// Reference: §5.3
#[test]
fn an_entry_is_applied_when_a_majority_holds_it() {
    let mut cluster = with_leader(5);
    cluster.request(n(0), command(1, 1));
    cluster.settle_among(&[0, 1]);
    assert!(cluster.delivered(n(0)).is_empty(), "two of five hold it");
    cluster.settle_among(&[0, 2]);
    assert_eq!(cluster.delivered(n(0)), [command(1, 1)]);
}

/// For each size of cluster the entry commits with the acknowledgement that makes the majority; a duplicate does not
/// count.
/// Reference: §5.3
#[test]
fn each_acknowledgement_counts_once() {
    for nodes in 2..=9u8 {
        let mut cluster = with_leader(nodes);
        cluster.request(n(0), command(1, 1));
        for peer in 1..nodes {
            assert_eq!(cluster.committed(0), u64::from(peer > nodes / 2), "{peer} of {nodes} hold it");
            cluster.deliver_where(|m| m.goes(0, peer));
            let acknowledgement = cluster.in_flight(|m| m.goes(peer, 0))[0];
            cluster.deliver_copy(acknowledgement);
            cluster.deliver(acknowledgement);
        }
        assert_eq!(cluster.committed(0), 1);
    }
}

/// A leader retries until a slow, crashed or partitioned follower has every entry, even after answering the client.
/// Reference: §5.3
#[test]
fn the_leader_retries_until_every_follower_holds_every_entry() {
    let mut cluster = with_leader(3);
    cluster.crash(n(2));
    for serial in 1..=3 {
        cluster.request(n(0), command(1, serial));
    }
    cluster.settle();
    assert_eq!(cluster.committed(0), 3);
    for _ in 0..4 {
        heartbeat_round(&mut cluster, 0);
    }
    cluster.restart(n(2));
    heartbeat_round(&mut cluster, 0);
    heartbeat_round(&mut cluster, 0);
    assert_eq!(terms(&cluster, 2), [1, 1, 1]);
    assert_eq!(cluster.delivered(n(2)), [command(1, 1), command(1, 2), command(1, 3)]);
}

/// An entry holds the command and the term in which the leader received it.
/// Reference: §5.3
#[test]
fn an_entry_holds_its_term_and_command() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), command(1, 1));
    cluster.settle();
    elect(&mut cluster, 1);
    cluster.request(n(1), command(1, 2));
    cluster.settle();
    let log: Vec<_> = cluster.log(1).iter().map(|row| (row.epoch, row.command)).collect();
    assert_eq!(log, [(1, command(1, 1)), (2, command(1, 2))]);
}

/// What is committed survives the leader and is executed by every node in the end.
/// Reference: §5.3
#[test]
fn committed_entries_are_durable() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), command(1, 1));
    cluster.settle_among(&[0, 1]);
    cluster.lose_all();
    for node in 0..3 {
        cluster.crash(n(node));
    }
    for node in 0..3 {
        cluster.restart(n(node));
    }
    elect(&mut cluster, 1);
    cluster.request(n(1), command(1, 2));
    cluster.settle();
    heartbeat_round(&mut cluster, 1);
    for node in 0..3 {
        assert_eq!(cluster.delivered(n(node)), [command(1, 1), command(1, 2)], "{}", n(node));
    }
}

/// When an entry of the leader's term commits, all before it commit too, those of earlier leaders included.
/// Reference: §5.3
#[test]
fn preceding_entries_commit_along() {
    let mut cluster = with_logs(&[&[1, 1, 2], &[1], &[1]]);
    elect(&mut cluster, 0);
    assert_eq!(cluster.committed(0), 0, "none of them is of the new term");
    cluster.request(n(0), command(9, 1));
    cluster.settle();
    let expected = [entry(1, 1).command, entry(2, 1).command, entry(3, 2).command, command(9, 1)];
    assert_eq!(cluster.delivered(n(0)), expected);
}

/// The leader's messages, heartbeats included, carry its commit index, and a follower applies the committed entries in
/// log order.
/// Reference: §5.3
#[test]
fn followers_learn_the_commit_index_and_apply_in_order() {
    let mut cluster = with_leader(3);
    for serial in 1..=3 {
        cluster.request(n(0), command(1, serial));
    }
    cluster.deliver_where(|m| m.goes(0, 1));
    cluster.settle_among(&[0, 1]);
    assert!(cluster.delivered(n(1)).is_empty(), "it holds them, and does not know that they are committed");
    cluster.fire(n(0), RaftTimer::Heartbeat);
    let carries_commit_index = cluster.network.iter().any(|m| {
        m.goes(0, 1)
            && matches!(&m.message, RaftMessage::AppendEntries { leader_commit: 3, entries, .. } if entries.is_empty())
    });
    assert!(carries_commit_index);
    cluster.settle_among(&[0, 1]);
    assert_eq!(cluster.delivered(n(1)), [command(1, 1), command(1, 2), command(1, 3)]);
}

/// A follower's commitIndex is the smaller of the leader's and the index of the last entry of the message.
/// Reference: Figure 2, AppendEntries rule 5
#[test]
fn a_follower_commits_no_further_than_the_message_reaches() {
    for (leader_commit, expected) in [(1, 1), (2, 2), (3, 3), (9, 3)] {
        let mut cluster = basic_cluster(3);
        cluster.receive(n(0), n(1), append(1, 1, (0, 0), entries(1, &[1, 1, 1]), leader_commit));
        assert_eq!(cluster.committed(0), expected);
    }
    let mut cluster = with_logs(&[&[1, 1, 1], &[], &[]]);
    cluster.receive(n(0), n(1), append(1, 2, (1, 1), Entries::None, 3));
    assert_eq!(cluster.committed(0), 1, "what stands behind may not be the leader's");
}

/// Two logs that hold an entry with the same index and term hold the same command there: a leader makes one entry per
/// index, and entries never change their index.
/// Reference: §5.3, Log Matching
#[test]
fn an_index_and_a_term_name_one_command() {
    let mut cluster = with_leader(3);
    for serial in 1..=5 {
        cluster.request(n(0), command(1, serial));
    }
    cluster.deliver_where(|m| m.goes(0, 2));
    cluster.lose_all();
    for _ in 0..4 {
        heartbeat_round(&mut cluster, 0);
    }
    assert_eq!(cluster.log(1), cluster.log(0));
    assert_eq!(cluster.log(2), cluster.log(0));
}

/// AppendEntries names index and term of the entry before the new ones; a follower without it rejects and changes
/// nothing.
/// Reference: §5.3, Figure 2, AppendEntries rule 2
#[test]
fn the_consistency_check_rejects_a_mismatched_previous_entry() {
    for (prev, why) in [((3, 2), "there is no index 3"), ((2, 1), "index 2 is of term 2"), ((1, 2), "and 1 of term 1")]
    {
        let mut cluster = with_logs(&[&[1, 2], &[], &[]]);
        cluster.receive(n(0), n(1), append(1, 3, prev, entries(prev.0 + 1, &[3]), 9));
        assert_eq!(take_response(&mut cluster, 0), (3, false), "{why}");
        assert_eq!((terms(&cluster, 0), cluster.committed(0)), (vec![1, 2], 0));
    }
    for prev in [(0, 0), (1, 1), (2, 2)] {
        let mut cluster = with_logs(&[&[1, 2], &[], &[]]);
        cluster.receive(n(0), n(1), append(1, 3, prev, Entries::None, 0));
        assert_eq!(take_response(&mut cluster, 0), (3, true));
    }
}

/// A follower deletes an entry that conflicts with a new one, and all after it, and appends the entries that it lacks.
/// Without a conflict, it keeps its entries, even those after the message's last entry.
/// Reference: §5.3, Figure 2, AppendEntries rules 3 and 4
#[test]
fn conflicting_entries_are_overwritten() {
    // The log, (prevLogIndex, prevLogTerm), the new entries' terms, the log afterwards.
    type Case = (&'static [u32], (u32, u32), &'static [u32], &'static [u64]);
    let cases: [Case; 6] = [
        (&[1, 1], (2, 1), &[3], &[1, 1, 3]),
        (&[1, 2, 2], (1, 1), &[3], &[1, 3]),
        (&[1, 2, 2], (0, 0), &[1, 3, 3, 3], &[1, 3, 3, 3]),
        (&[1, 1, 1], (0, 0), &[1, 1], &[1, 1, 1]),
        (&[1, 1, 1], (1, 1), &[], &[1, 1, 1]),
        (&[2], (0, 0), &[1], &[1]),
    ];
    for (log, prev, new, expected) in cases {
        let mut cluster = with_logs(&[log, &[], &[]]);
        cluster.receive(n(0), n(1), append(1, 3, prev, entries(prev.0 + 1, new), 0));
        assert_eq!(take_response(&mut cluster, 0), (3, true));
        assert_eq!(terms(&cluster, 0), expected, "{log:?} given {new:?} behind {prev:?}");
        let on_disk: Vec<u64> = terms_on_disk(&cluster, 0).into_iter().map(u64::from).collect();
        assert_eq!(on_disk, expected, "on the disk");
    }
}

/// A follower acknowledges entries only once they are on its disk, even if a duplicate arrives during the write.
/// Reference: Figure 2, "updated on stable storage before responding"
#[test]
fn entries_are_acknowledged_when_they_are_durable() {
    let mut cluster = basic_cluster(3);
    cluster.hold_disk(n(0));
    for _ in 0..2 {
        cluster.receive(n(0), n(1), append(1, 1, (0, 0), entries(1, &[1]), 0));
    }
    assert!(cluster.network.is_empty());
    cluster.write_one(n(0));
    assert_eq!(terms_on_disk(&cluster, 0), [1]);
    assert_eq!(cluster.count_all("AppendEntriesResponse"), 2);
}

/// If a leader crashes before an entry's write completes, the entry is lost and has never been sent.
/// Reference: Figure 2, §5.3
#[test]
fn a_crash_before_the_write_leaves_no_trace() {
    let mut cluster = with_leader(3);
    cluster.hold_disk(n(0));
    cluster.request(n(0), command(1, 1));
    cluster.crash(n(0));
    cluster.release_disk(n(0));
    cluster.restart(n(0));
    assert!(cluster.log(0).is_empty() && cluster.network.is_empty());
}

/// A successful AppendEntries shows that the follower's log matches the leader's up to the new entries, and no further.
/// Reference: §5.3
#[test]
fn an_acknowledgement_covers_what_the_message_brought() {
    let mut cluster = with_logs(&[&[1, 1, 1, 1], &[], &[]]);
    cluster.receive(n(0), n(1), append(1, 2, (0, 0), entries(1, &[1, 1]), 0));
    let acknowledged = cluster.network.iter().find_map(|m| match m.message {
        RaftMessage::AppendEntriesResponse { success: true, match_index, .. } => Some(match_index),
        _ => None,
    });
    assert_eq!(acknowledged, Some(2));
}

/// A new leader initialises nextIndex to the index after its last entry for every follower.
/// Reference: §5.3
#[test]
fn next_index_starts_after_the_leaders_log() {
    let mut cluster = with_logs(&[&[1, 1, 2], &[1], &[1, 1]]);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.deliver_where(|m| m.is("RequestVote"));
    cluster.deliver_where(|m| m.is("RequestVoteResponse"));
    let first: Vec<_> =
        cluster.network.iter().filter(|m| m.is("AppendEntries")).map(|m| prev_index_and_terms(&m.message)).collect();
    assert_eq!(first, [(3, vec![]), (3, vec![])]);
}

/// After a rejection the leader lowers nextIndex and retries until the logs match; then the follower's log becomes the
/// leader's.
/// Reference: §5.3
#[test]
fn next_index_goes_back_until_the_logs_meet() {
    let mut cluster = with_logs(&[&[1, 1, 4, 4, 5], &[1, 1], &[1, 1, 2, 2, 3, 3]]);
    // Node 2's log ends with an older term, so it votes too.
    elect(&mut cluster, 0);
    for follower in [1, 2] {
        assert_eq!(cluster.log(follower), cluster.log(0), "{}", n(follower));
    }
}

/// The rejection's hint names the conflicting term and where it starts in the follower's log, so that one message per
/// conflicting term is enough.
/// Reference: §5.3, last but two paragraphs
#[test]
fn the_hint_bypasses_a_whole_term() {
    let log: Vec<u32> = [vec![1], vec![2; 50], vec![3; 50]].concat();
    let mut cluster = with_logs(&[&[1, 4, 4, 4, 4, 4], &log, &[1]]);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.lose_where(|m| m.to == n(1));
    cluster.settle_among(&[0, 2]);
    let mut tries = Vec::new();
    while let Some(id) = cluster.in_flight(|m| m.goes(0, 1)).first().copied() {
        let message = cluster.network.iter().find(|m| m.id == id).expect("under way").message.clone();
        tries.push(prev_index_and_terms(&message).0);
        cluster.deliver(id);
        cluster.deliver_where(|m| m.goes(1, 0));
    }
    // Index 6 is of term 2 in the follower's log, which starts at 2: so the logs meet at 1.
    assert_eq!(tries, [6, 1]);
    assert_eq!(cluster.log(1), cluster.log(0));
}

/// Where the leader knows the conflicting term itself, it goes back to the end of that term in its own log.
/// Reference: §5.3; thesis §3.5
#[test]
fn the_hint_meets_inside_a_term_that_both_have() {
    let mut cluster = with_logs(&[&[1, 2, 2, 5, 5], &[1, 2, 2, 2, 2, 2], &[1]]);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.lose_where(|m| m.to == n(1));
    cluster.settle_among(&[0, 2]);
    cluster.fire(n(0), RaftTimer::Heartbeat);
    cluster.deliver_where(|m| m.goes(0, 1));
    cluster.deliver_where(|m| m.goes(1, 0));
    let retry: Vec<_> =
        cluster.network.iter().filter(|m| m.goes(0, 1)).map(|m| prev_index_and_terms(&m.message)).collect();
    assert_eq!(retry, [(3, vec![5, 5])]);
}

/// A leader overwrites and deletes nothing in its own log: it takes no entries in its own term from anybody.
/// Reference: §5.3, Leader Append-Only
#[test]
fn a_leader_only_appends() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), command(1, 1));
    let before = cluster.log(0);
    cluster.receive(n(0), n(1), append(1, 1, (0, 0), Entries::None, 0));
    cluster.receive(n(0), n(1), append(1, 1, (0, 0), entries(1, &[1, 1]), 2));
    assert_eq!((cluster.log(0), cluster.role(0)), (before, "leader"));
}

/// One round to a majority commits an entry; a slow follower holds up nobody.
/// Reference: §5.3
#[test]
fn a_slow_minority_holds_up_nobody() {
    let mut cluster = with_leader(5);
    for serial in 1..=20 {
        cluster.request(n(0), command(1, serial));
        cluster.deliver_where(|m| m.goes(0, 1) || m.goes(0, 2));
        cluster.deliver_where(|m| m.to == n(0));
        assert_eq!(cluster.committed(0), u64::from(serial));
    }
}

/// Requests are idempotent: AppendEntries whose entries are there already succeeds and changes nothing, even if it
/// comes late.
/// Reference: §5.5
#[test]
fn a_late_copy_changes_nothing() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), command(1, 1));
    let early: Vec<RaftEnvelope> = cluster.network.clone();
    cluster.request(n(0), command(1, 2));
    cluster.settle();
    let before = cluster.log(1);
    for copy in early.into_iter().filter(|m| m.to == n(1)) {
        cluster.receive(n(1), n(0), copy.message);
    }
    assert_eq!(take_response(&mut cluster, 1), (1, true));
    assert_eq!(cluster.log(1), before);
}

/// A restarted follower is brought up to date from wherever its disk left it.
/// Reference: §5.3, §5.5
#[test]
fn a_restarted_follower_catches_up() {
    for kept in 0..=4 {
        let mut cluster = basic_cluster(3);
        let full = [1, 1, 1, 1];
        start_from(&mut cluster, &[&full, &full, &full]);
        cluster.start_from(2, disk(1, &full[..kept]));
        elect(&mut cluster, 0);
        cluster.request(n(0), command(9, 1));
        cluster.settle();
        heartbeat_round(&mut cluster, 0);
        assert_eq!(cluster.log(2), cluster.log(0), "{kept} entries kept");
        assert_eq!(cluster.delivered(n(2)).len(), 5);
    }
}
