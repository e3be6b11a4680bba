//! Tests server states and terms (§5.1 of the Raft paper).

use super::rig::{append, basic_cluster, broken, elect, heartbeat_round, request_vote, take_response, with_leader};
use consensus_protocols::protocol::{Fact, SnapshotRef};
use consensus_protocols::protocols::raft::{Entries, RaftMessage, RaftTimer};
use test_support::harness::{command, n};

/// In normal operation there is one leader and all others follow.
/// Reference: §5.1
#[test]
fn one_leads_and_the_others_follow() {
    let cluster = with_leader(5);
    let roles: Vec<_> = (0..5).map(|node| cluster.role(node)).collect();
    assert_eq!(roles, ["leader", "follower", "follower", "follower", "follower"]);
}

/// Followers send no requests. They only respond to leaders and candidates.
/// Reference: §5.1
#[test]
fn followers_are_passive() {
    let mut cluster = with_leader(3);
    cluster.request(n(1), command(1, 1));
    assert!(cluster.network.is_empty(), "nothing is sent for a client");
    cluster.fire(n(0), RaftTimer::Heartbeat);
    cluster.deliver_where(|m| m.goes(0, 1));
    let sent = cluster.in_flight(|m| m.from == n(1));
    assert_eq!(sent.len(), 1);
    assert_eq!(cluster.in_flight(|m| m.is("AppendEntriesResponse") && m.goes(1, 0)), sent);
}

/// A client that asks a follower is sent to the leader.
/// Reference: §5.1
#[test]
fn a_follower_sends_clients_to_the_leader() {
    let mut cluster = with_leader(3);
    cluster.request(n(2), command(1, 1));
    assert_eq!(cluster.slots[2].redirects, [(command(1, 1), Some(n(0)))]);
    assert!(cluster.log(2).is_empty(), "the follower's log takes nothing from clients");
}

/// A node that knows no leader redirects the client without a hint.
/// Reference: §5.1, §8
#[test]
fn without_a_leader_clients_are_sent_away() {
    let mut cluster = basic_cluster(3);
    cluster.request(n(1), command(1, 1));
    cluster.fire(n(1), RaftTimer::Election);
    cluster.request(n(1), command(1, 2));
    assert_eq!(cluster.slots[1].redirects, [(command(1, 1), None), (command(1, 2), None)]);
}

/// Terms are numbered consecutively: each election begins the next.
/// Reference: §5.1
#[test]
fn terms_are_consecutive() {
    let mut cluster = basic_cluster(3);
    for expected in 1..=4 {
        cluster.fire(n(0), RaftTimer::Election);
        assert_eq!(cluster.epoch(0), expected);
    }
}

/// The winner of an election leads for the rest of the term.
/// Reference: §5.1
#[test]
fn a_leader_leads_until_its_term_ends() {
    let mut cluster = with_leader(3);
    for _ in 0..5 {
        heartbeat_round(&mut cluster, 0);
    }
    assert!(cluster.leads(0));
    assert!(!cluster.armed(0, RaftTimer::Election), "by §5 nothing ends it but a higher term");
    cluster.fire_and_settle(1, RaftTimer::Election);
    assert_eq!(cluster.role(0), "follower");
}

/// When votes split, the term ends without a leader and a new one begins.
/// Reference: §5.1
#[test]
fn a_split_vote_ends_a_term_without_a_leader() {
    let mut cluster = basic_cluster(4);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.fire(n(3), RaftTimer::Election);
    cluster.deliver_where(|m| m.goes(0, 1) || m.goes(3, 2));
    cluster.settle();
    assert!((0..4).all(|node| !cluster.leads(node)), "two votes each");
    elect(&mut cluster, 0);
    assert_eq!(cluster.epoch(0), 2);
}

/// There is at most one leader in a term: the second majority would share a voter with the first.
/// Reference: §5.1, §5.2
#[test]
fn a_term_has_at_most_one_leader() {
    let mut cluster = basic_cluster(3);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.fire_and_settle(1, RaftTimer::Election);
    let leaders = cluster.history.iter().filter(|(_, fact)| matches!(fact, Fact::Leads { epoch: 1 })).count();
    assert_eq!(leaders, 1);
}

/// A node's term never decreases, whatever arrives.
/// Reference: §5.1
#[test]
fn terms_increase_monotonically() {
    let mut cluster = basic_cluster(3);
    for (sent, expected) in [(3, 3), (1, 3), (2, 3), (5, 5), (4, 5)] {
        cluster.receive(n(0), n(1), request_vote(1, sent, (0, 0)));
        assert_eq!(cluster.epoch(0), expected);
        cluster.receive(n(0), n(2), append(2, sent, (0, 0), Entries::None, 0));
        assert_eq!(cluster.epoch(0), expected);
    }
}

/// The current term survives a crash, so that it increases over restarts too.
/// Reference: §5.1, Figure 2
#[test]
fn terms_survive_restarts() {
    let mut cluster = basic_cluster(3);
    cluster.receive(n(0), n(1), request_vote(1, 7, (0, 0)));
    cluster.bounce(0);
    assert_eq!(cluster.epoch(0), 7);
}

/// A node in any role adopts a higher term from any request or response.
/// Reference: §5.1
#[test]
fn a_larger_term_is_adopted() {
    let snapshot = SnapshotRef { taken_by: n(1), position: 3 };
    let later: [(&str, RaftMessage); 8] = [
        ("RequestVote", request_vote(1, 9, (0, 0))),
        ("RequestVoteResponse", RaftMessage::RequestVoteResponse { term: 9, vote_granted: false }),
        ("AppendEntries", append(1, 9, (0, 0), Entries::None, 0)),
        (
            "AppendEntriesResponse",
            RaftMessage::AppendEntriesResponse {
                term: 9,
                success: false,
                prev_log_index: 0,
                match_index: 0,
                conflict_term: 0,
                conflict_index: 0,
            },
        ),
        ("AppendEntries with entries", append(1, 9, (0, 0), super::rig::entries(1, &[9]), 0)),
        (
            "InstallSnapshot",
            RaftMessage::InstallSnapshot {
                term: 9,
                leader_id: n(1),
                last_included_term: 8,
                last_config: None,
                snapshot,
            },
        ),
        ("InstallSnapshotResponse", RaftMessage::InstallSnapshotResponse { term: 9, last_included_index: 0 }),
        ("PreVoteResponse", RaftMessage::PreVoteResponse { term: 9, vote_granted: false }),
    ];
    for (name, message) in later {
        for from in ["follower", "candidate", "leader"] {
            let mut cluster = basic_cluster(3);
            cluster.slots[1].snapshots.push(snapshot);
            match from {
                "candidate" => cluster.fire(n(0), RaftTimer::Election),
                "leader" => elect(&mut cluster, 0),
                _ => {}
            }
            assert_eq!(cluster.role(0), from);
            cluster.receive(n(0), n(1), message.clone());
            assert_eq!((cluster.epoch(0), cluster.role(0)), (9, "follower"), "{name} at a {from}");
            assert_eq!(cluster.slots[0].disk.current_term, 9, "{name} at a {from}: on the disk");
        }
    }
}

/// A candidate or leader whose term is out of date becomes a follower at once: it has an election timer again and
/// sends no more heartbeats.
/// Reference: §5.1
#[test]
fn an_outdated_leader_becomes_a_follower() {
    let mut cluster = with_leader(3);
    cluster.receive(n(0), n(1), RaftMessage::RequestVoteResponse { term: 2, vote_granted: false });
    assert_eq!(cluster.role(0), "follower");
    let timers: Vec<_> = cluster.slots[0].timers.keys().copied().collect();
    assert_eq!(timers, [RaftTimer::Election]);
    assert!(cluster.slots[0].facts.contains(&Fact::StepsDown));
}

/// A request with a stale term is rejected, and the response carries the newer term. Stale responses are ignored.
/// Reference: §5.1
#[test]
fn a_stale_term_is_rejected() {
    let mut cluster = basic_cluster(3);
    cluster.receive(n(0), n(1), request_vote(1, 5, (0, 0)));
    cluster.lose_all();
    cluster.receive(n(0), n(2), request_vote(2, 4, (9, 4)));
    assert_eq!(take_response(&mut cluster, 0), (5, false));
    cluster.receive(n(0), n(2), append(2, 4, (0, 0), super::rig::entries(1, &[4]), 1));
    assert_eq!(take_response(&mut cluster, 0), (5, false));
    assert!(cluster.log(0).is_empty() && cluster.delivered(n(0)).is_empty());

    // A vote for an earlier candidature of the same node.
    let mut cluster = basic_cluster(3);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.receive(n(0), n(1), RaftMessage::RequestVoteResponse { term: 1, vote_granted: true });
    assert_eq!(cluster.role(0), "candidate");
}

/// Requests that are not answered are sent again: an election with its next timeout, entries with a heartbeat.
/// Reference: §5.1
#[test]
fn requests_are_retried() {
    let mut cluster = basic_cluster(3);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.lose_all();
    elect(&mut cluster, 0);
    cluster.request(n(0), command(1, 1));
    cluster.lose_all();
    for _ in 0..3 {
        heartbeat_round(&mut cluster, 0);
    }
    assert_eq!(cluster.delivered(n(1)), [command(1, 1)]);
}

/// Requests go out to everybody at once, not one after the other.
/// Reference: §5.1
#[test]
fn requests_are_sent_in_parallel() {
    let mut cluster = broken(5, "correct");
    cluster.fire(n(0), RaftTimer::Election);
    assert_eq!(cluster.count_all("RequestVote"), 4);
    cluster.settle();
    cluster.request(n(0), command(1, 1));
    assert_eq!(cluster.count_all("AppendEntries"), 4);
}
