//! Tests leader election (§5.2 of the Raft paper).

use super::rig::{append, basic_cluster, elect, heartbeat_round, request_vote, take_response, with_leader};
use consensus_protocols::protocol::Fact;
use consensus_protocols::protocols::raft::{Entries, RaftMessage, RaftTimer};
use test_support::harness::{command, n};

/// A node starts as a follower, both initially and after a restart.
/// Reference: §5.2
#[test]
fn nodes_start_as_followers() {
    let mut cluster = basic_cluster(3);
    assert!((0..3).all(|node| cluster.role(node) == "follower"));
    elect(&mut cluster, 0);
    cluster.bounce(0);
    assert_eq!(cluster.role(0), "follower");
}

/// A node stays a follower while it hears a leader or grants votes: either restarts its election timer, and a candidate
/// that is rejected does not.
/// Reference: §5.2
#[test]
fn hearing_a_leader_or_granting_a_vote_restarts_the_timer() {
    let mut cluster = basic_cluster(3);
    let restarts = |cluster: &super::rig::RaftCluster| cluster.slots[0].set[&RaftTimer::Election];
    let before = restarts(&cluster);
    cluster.receive(n(0), n(1), append(1, 1, (0, 0), Entries::None, 0));
    assert_eq!(restarts(&cluster), before + 1, "a heartbeat");
    cluster.receive(n(0), n(2), request_vote(2, 2, (0, 0)));
    assert_eq!(restarts(&cluster), before + 2, "a vote");
    cluster.receive(n(0), n(1), request_vote(1, 2, (0, 0)));
    assert_eq!(restarts(&cluster), before + 2, "a vote refused");
    cluster.receive(n(0), n(1), append(1, 1, (0, 0), Entries::None, 0));
    assert_eq!(restarts(&cluster), before + 2, "a leader of an old term");
}

/// A leader sends heartbeats, AppendEntries without entries, to all followers periodically.
/// Reference: §5.2
#[test]
fn leaders_send_heartbeats() {
    let mut cluster = with_leader(4);
    for _ in 0..3 {
        cluster.fire(n(0), RaftTimer::Heartbeat);
        for peer in 1..4 {
            let empty = |m: &super::rig::RaftEnvelope| match &m.message {
                RaftMessage::AppendEntries { entries, .. } => entries.is_empty(),
                _ => false,
            };
            assert_eq!(cluster.in_flight(|m| m.goes(0, peer) && empty(m)).len(), 1);
        }
        cluster.settle();
        assert!(cluster.armed(0, RaftTimer::Heartbeat), "the next one is armed");
    }
}

/// A follower whose election timeout elapses without a leader begins an election: it increments its term, votes for
/// itself, persists both, and then sends RequestVote to all others.
/// Reference: §5.2
#[test]
fn a_follower_that_hears_nothing_campaigns() {
    let mut cluster = basic_cluster(3);
    cluster.hold_disk(n(0));
    cluster.fire(n(0), RaftTimer::Election);
    assert_eq!((cluster.role(0), cluster.epoch(0)), ("candidate", 1));
    assert!(cluster.network.is_empty(), "nothing is said before term and vote are on the disk");
    assert!(cluster.write_one(n(0)));
    let disk = &cluster.slots[0].disk;
    assert_eq!((disk.current_term, disk.voted_for), (1, Some(n(0))));
    assert!(cluster.slots[0].facts.contains(&Fact::Votes { epoch: 1, candidate: n(0) }));
    assert_eq!(cluster.count_all("RequestVote"), 2);
}

/// A candidate wins with the votes of a majority of the whole cluster for its term, not with fewer, and nobody's
/// vote counts twice.
/// Reference: §5.2
#[test]
fn a_majority_of_the_full_cluster_wins() {
    for nodes in 1..=9u8 {
        let mut cluster = basic_cluster(nodes);
        cluster.fire(n(0), RaftTimer::Election);
        let vote = RaftMessage::RequestVoteResponse { term: 1, vote_granted: true };
        for voter in 1..nodes {
            let have = usize::from(voter);
            assert_eq!(cluster.leads(0), have > usize::from(nodes) / 2, "{have} of {nodes}");
            cluster.receive(n(0), n(voter), vote.clone());
            cluster.receive(n(0), n(voter), vote.clone());
        }
        assert!(cluster.leads(0), "all of {nodes}");
    }
}

/// A rejection does not count as a vote.
/// Reference: §5.2
#[test]
fn rejections_do_not_elect() {
    let mut cluster = basic_cluster(3);
    cluster.fire(n(0), RaftTimer::Election);
    for voter in [1, 2] {
        cluster.receive(n(0), n(voter), RaftMessage::RequestVoteResponse { term: 1, vote_granted: false });
    }
    assert_eq!(cluster.role(0), "candidate");
}

/// In each term, a node votes only for the first candidate that asks. A repeated request gets the same answer.
/// Reference: §5.2
#[test]
fn one_vote_a_term_first_come_first_served() {
    let mut cluster = basic_cluster(3);
    cluster.receive(n(0), n(1), request_vote(1, 1, (0, 0)));
    assert_eq!(take_response(&mut cluster, 0), (1, true));
    cluster.receive(n(0), n(2), request_vote(2, 1, (0, 0)));
    assert_eq!(take_response(&mut cluster, 0), (1, false));
    cluster.receive(n(0), n(1), request_vote(1, 1, (0, 0)));
    assert_eq!(take_response(&mut cluster, 0), (1, true));
    cluster.receive(n(0), n(2), request_vote(2, 2, (0, 0)));
    assert_eq!(take_response(&mut cluster, 0), (2, true));
}

/// The vote is on the disk before it is sent, and holds after a restart.
/// Reference: §5.2, Figure 2
#[test]
fn a_vote_survives_a_restart() {
    let mut cluster = basic_cluster(3);
    cluster.hold_disk(n(0));
    cluster.receive(n(0), n(1), request_vote(1, 1, (0, 0)));
    assert!(cluster.network.is_empty(), "not sent before it is written");
    cluster.release_disk(n(0));
    assert_eq!(take_response(&mut cluster, 0), (1, true));
    cluster.bounce(0);
    cluster.receive(n(0), n(2), request_vote(2, 1, (0, 0)));
    assert_eq!(take_response(&mut cluster, 0), (1, false));
}

/// A vote that is not yet on the disk is not sent by a later handler either: effects of a node keep their order.
/// Reference: Figure 2, "updated on stable storage before responding"
#[test]
fn a_repeated_request_does_not_overtake_the_write_of_the_vote() {
    let mut cluster = basic_cluster(3);
    cluster.hold_disk(n(0));
    cluster.receive(n(0), n(1), request_vote(1, 1, (0, 0)));
    cluster.receive(n(0), n(1), request_vote(1, 1, (0, 0)));
    assert!(cluster.network.is_empty());
    cluster.bounce(0);
    cluster.release_disk(n(0));
    cluster.receive(n(0), n(2), request_vote(2, 1, (0, 0)));
    assert_eq!(take_response(&mut cluster, 0), (1, true), "the first vote never got out");
}

/// A new leader sends heartbeats at once, which prevents new elections.
/// Reference: §5.2
#[test]
fn a_new_leader_sends_heartbeats_at_once() {
    let mut cluster = basic_cluster(5);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.deliver_where(|m| m.is("RequestVote"));
    cluster.deliver_where(|m| m.is("RequestVoteResponse"));
    assert_eq!(cluster.in_flight(|m| m.is("AppendEntries") && m.from == n(0)).len(), 4);
    cluster.settle();
    assert!((1..5).all(|node| cluster.summary(n(node)).leader == Some(n(0))));
}

/// A candidate that hears a leader of its own term or a later one recognises it and follows.
/// Reference: §5.2
#[test]
fn a_candidate_follows_a_legitimate_leader() {
    for leader_term in [1, 2] {
        let mut cluster = basic_cluster(3);
        cluster.fire(n(0), RaftTimer::Election);
        cluster.receive(n(0), n(1), append(1, leader_term, (0, 0), Entries::None, 0));
        assert_eq!((cluster.role(0), cluster.epoch(0)), ("follower", leader_term.into()));
        assert!(take_response(&mut cluster, 0).1);
    }
}

/// A candidate rejects a leader of an earlier term and stays a candidate.
/// Reference: §5.2
#[test]
fn a_candidate_rejects_an_outdated_leader() {
    let mut cluster = basic_cluster(3);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.lose_all();
    cluster.receive(n(0), n(1), append(1, 1, (0, 0), Entries::None, 0));
    assert_eq!(take_response(&mut cluster, 0), (2, false));
    assert_eq!(cluster.role(0), "candidate");
}

/// A candidate that neither wins nor loses starts over in the next term when its timer fires.
/// Reference: §5.2
#[test]
fn a_candidate_without_a_result_starts_over() {
    let mut cluster = basic_cluster(3);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.lose_all();
    cluster.fire(n(0), RaftTimer::Election);
    assert_eq!((cluster.role(0), cluster.epoch(0)), ("candidate", 2));
    assert_eq!(cluster.count_all("RequestVote"), 2);
}

/// Election timeouts are drawn again from a fixed interval, 150 to 300 ms unless set otherwise, at the start of each
/// election too.
/// Reference: §5.2
#[test]
fn election_timeouts_are_randomised() {
    let mut cluster = basic_cluster(3);
    assert_eq!(cluster.slots[0].timers[&RaftTimer::Election], (150_000, 300_000));
    cluster.fire(n(0), RaftTimer::Election);
    assert_eq!(cluster.slots[0].timers[&RaftTimer::Election], (150_000, 300_000));
}

/// A follower campaigns whenever its election timer fires, even if the leader is alive. The old leader steps down.
/// Reference: §5.2
#[test]
fn leadership_passes_on() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), command(1, 1));
    cluster.settle();
    elect(&mut cluster, 2);
    assert_eq!((cluster.role(0), cluster.epoch(0)), ("follower", 2));
    cluster.request(n(2), command(1, 2));
    cluster.settle();
    heartbeat_round(&mut cluster, 2);
    assert_eq!(cluster.delivered(n(0)), [command(1, 1), command(1, 2)]);
}
