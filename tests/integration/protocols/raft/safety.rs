//! Tests the election restriction and the commit rule (§5.4 of the Raft paper).

use super::rig::{append, basic_cluster, elect, entries, request_vote, take_response, terms, with_logs};
use consensus_protocols::protocols::raft::{RaftMessage, RaftTimer};
use test_support::harness::{command, n};

/// A node votes for a candidate whose log is at least as up-to-date as its own, and for no other: the later last
/// term wins, and with equal last terms the longer log.
/// Reference: §5.4.1
#[test]
fn votes_go_to_logs_at_least_as_up_to_date() {
    // The voter's log, the candidate's last index and term.
    let cases: [(&[u32], (u32, u32), bool); 9] = [
        (&[], (0, 0), true),
        (&[1], (0, 0), false),
        (&[1], (1, 1), true),
        (&[1], (2, 1), true),
        (&[1, 1], (1, 1), false),
        (&[1, 1], (1, 2), true),
        (&[1, 2], (1, 1), false),
        (&[1, 2], (5, 1), false),
        (&[2], (1, 2), true),
    ];
    for (log, last, expected) in cases {
        let mut cluster = with_logs(&[log, &[], &[]]);
        cluster.receive(n(0), n(1), request_vote(1, 3, last));
        assert_eq!(take_response(&mut cluster, 0), (3, expected), "{log:?} asked by a log that ends at {last:?}");
    }
}

/// A node that rejects a candidate because of its log can still vote for another one in that term.
/// Reference: §5.4.1
#[test]
fn a_rejection_leaves_the_vote() {
    let mut cluster = with_logs(&[&[1, 1], &[], &[]]);
    cluster.receive(n(0), n(1), request_vote(1, 2, (1, 1)));
    assert_eq!(take_response(&mut cluster, 0), (2, false));
    cluster.receive(n(0), n(2), request_vote(2, 2, (2, 1)));
    assert_eq!(take_response(&mut cluster, 0), (2, true));
}

/// RequestVote carries the index and term of the candidate's last entry.
/// Reference: §5.4.1, Figure 2
#[test]
fn a_candidate_sends_its_last_index_and_term() {
    let mut cluster = with_logs(&[&[1, 1, 2], &[], &[]]);
    cluster.fire(n(0), RaftTimer::Election);
    let asked = request_vote(0, 3, (3, 2));
    assert!(cluster.network.iter().all(|m| m.message == asked));
}

/// A leader holds every committed entry, because every majority includes a voter that has the entry.
/// Reference: §5.4.1
#[test]
fn a_leader_holds_all_committed_entries() {
    // Index 2 is on nodes 0, 1 and 2 of five.
    let logs: [&[u32]; 5] = [&[1, 2], &[1, 2], &[1, 2], &[1], &[]];
    for candidate in 0..5u8 {
        let mut cluster = with_logs(&logs);
        for _ in 0..3 {
            cluster.fire_and_settle(candidate, RaftTimer::Election);
            if cluster.leads(candidate) {
                break;
            }
        }
        assert_eq!(cluster.leads(candidate), candidate <= 2, "{}", n(candidate));
    }
}

/// A leader does not commit an entry of an earlier term just because a majority stores it; with an entry of its own
/// term committed, the earlier ones are too.
/// Reference: §5.4.2
#[test]
fn only_entries_of_the_current_term_commit_by_counting() {
    let mut cluster = with_logs(&[&[1, 2], &[], &[]]);
    elect(&mut cluster, 0);
    assert_eq!((terms(&cluster, 1), terms(&cluster, 2)), (vec![1, 2], vec![1, 2]), "everybody stores both");
    assert_eq!(cluster.committed(0), 0);
    cluster.request(n(0), command(9, 1));
    cluster.settle();
    assert_eq!(cluster.committed(0), 3);
}

/// The commit point moves to the highest index that a majority has, not to the highest that somebody has.
/// Reference: §5.3, §5.4.2
#[test]
fn the_commit_index_is_what_a_majority_has() {
    let mut cluster = super::rig::with_leader(5);
    for serial in 1..=4 {
        cluster.request(n(0), command(1, serial));
    }
    cluster.lose_all();
    let acknowledge = |match_index| RaftMessage::AppendEntriesResponse {
        term: 1,
        success: true,
        prev_log_index: 0,
        match_index,
        conflict_term: 0,
        conflict_index: 0,
    };
    let steps = [(1, 3, 0), (2, 1, 1), (3, 2, 2), (2, 4, 3), (4, 4, 4), (1, 2, 4)];
    for (from, match_index, expected) in steps {
        cluster.receive(n(0), n(from), acknowledge(match_index));
        assert_eq!(cluster.committed(0), expected);
    }
}

/// Entries keep the term in which they were made when a later leader replicates them.
/// Reference: §5.4.2
#[test]
fn replicated_entries_keep_their_terms() {
    let mut cluster = with_logs(&[&[1, 2, 2], &[1], &[]]);
    elect(&mut cluster, 0);
    for follower in [1, 2] {
        assert_eq!(terms(&cluster, follower), [1, 2, 2]);
        assert_eq!(cluster.log(follower), cluster.log(0));
    }
}

/// If a node has applied an entry at an index, no other applies a different one there: with logs that differ beyond
/// the commit point, a follower applies only what the leader's message reaches.
/// Reference: §5.4.3, State Machine Safety
#[test]
fn nobody_applies_another_entry_at_the_same_index() {
    let mut cluster = basic_cluster(3);
    cluster.receive(n(2), n(1), append(1, 1, (0, 0), entries(1, &[1, 1, 1]), 1));
    cluster.lose_all();
    cluster.receive(n(0), n(1), append(1, 1, (0, 0), entries(1, &[1]), 1));
    cluster.lose_all();
    // Node 0 leads term 2 with a log of one entry, node 1 votes; node 2 has two more of term 1.
    cluster.fire(n(0), RaftTimer::Election);
    cluster.settle_among(&[0, 1]);
    cluster.request(n(0), command(9, 1));
    cluster.settle_among(&[0, 1]);
    assert_eq!(cluster.committed(0), 2);
    cluster.lose_all();
    for _ in 0..3 {
        super::rig::heartbeat_round(&mut cluster, 0);
    }
    assert_eq!(cluster.delivered(n(2)), cluster.delivered(n(0)));
    assert_eq!(cluster.disorder, None);
}
