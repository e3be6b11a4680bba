//! Tests the options that extend §5 of the Raft paper: PreVote, CheckQuorum and a new leader's no-op entry.

use super::rig::{
    RaftCluster, append, defaults, elect, entry, heartbeat_round, start_from, take_response, terms, terms_on_disk,
};
use consensus_protocols::protocol::{Fact, Inspect, NodeSet, Protocol, SettingValue, Setup, Wait};
use consensus_protocols::protocols::raft::{Entries, Raft, RaftMessage, RaftTimer};
use test_support::harness::{command, n};

const OFF: SettingValue = SettingValue::Flag(false);

fn pre_vote(candidate: u8, term: u32, last: (u32, u32)) -> RaftMessage {
    RaftMessage::PreVote { term, candidate_id: n(candidate), last_log_index: last.0, last_log_term: last.1 }
}

// ---- PreVote (thesis §9.6)

/// An election begins only when a majority would vote for it; until then nothing changes anywhere.
/// Reference: thesis §9.6
#[test]
fn pre_votes_come_before_an_election() {
    let mut cluster = defaults(5);
    cluster.fire(n(0), RaftTimer::Election);
    assert_eq!(cluster.count_all("PreVote"), 4);
    cluster.deliver_where(|m| m.goes(0, 1));
    cluster.deliver_where(|m| m.goes(1, 0));
    assert_eq!((cluster.epoch(0), cluster.role(0)), (0, "pre-candidate"));
    cluster.deliver_where(|m| m.goes(0, 2));
    cluster.deliver_where(|m| m.goes(2, 0));
    assert_eq!((cluster.epoch(0), cluster.role(0)), (1, "candidate"));
    cluster.settle();
    assert!(cluster.leads(0));
}

/// A pre-vote is not binding: the receiver keeps its term, its vote and its timer, and may grant many.
/// Reference: thesis §9.6
#[test]
fn a_pre_vote_changes_nothing() {
    let mut cluster = defaults(3);
    let before = (cluster.node(n(0)).clone(), cluster.slots[0].disk.clone(), cluster.slots[0].set.clone());
    for candidate in [1, 2, 1] {
        cluster.receive(n(0), n(candidate), pre_vote(candidate, 1, (0, 0)));
        assert_eq!(take_response(&mut cluster, 0), (1, true));
    }
    assert!(before == (cluster.node(n(0)).clone(), cluster.slots[0].disk.clone(), cluster.slots[0].set.clone()));
}

/// A node rejects a pre-vote if the candidate's log or term is out of date, or if it has a live leader.
/// Reference: thesis §9.6
#[test]
fn pre_votes_are_refused_where_votes_would_be() {
    let mut cluster = defaults(3);
    start_from(&mut cluster, &[&[1, 2], &[], &[]]);
    cluster.receive(n(0), n(1), pre_vote(1, 3, (1, 1)));
    assert_eq!(take_response(&mut cluster, 0), (2, false), "an older log");
    cluster.receive(n(0), n(1), pre_vote(1, 1, (2, 2)));
    assert_eq!(take_response(&mut cluster, 0), (2, false), "an older term");
    cluster.receive(n(0), n(1), pre_vote(1, 3, (2, 2)));
    assert_eq!(take_response(&mut cluster, 0), (3, true));
    cluster.receive(n(0), n(2), append(2, 2, (2, 2), Entries::None, 0));
    cluster.receive(n(0), n(1), pre_vote(1, 3, (2, 2)));
    assert_eq!(take_response(&mut cluster, 0), (2, false), "a leader is heard");
    cluster.fire(n(0), RaftTimer::Election);
    cluster.lose_all();
    cluster.receive(n(0), n(1), pre_vote(1, 3, (2, 2)));
    assert_eq!(take_response(&mut cluster, 0), (3, true), "until the node's own timer fires");
}

/// A node that was cut off keeps its term and does not disturb the leader when it is back.
/// Reference: thesis §9.6
#[test]
fn a_node_that_was_cut_off_returns_quietly() {
    let mut cluster = defaults(3);
    elect(&mut cluster, 0);
    for _ in 0..10 {
        cluster.fire(n(2), RaftTimer::Election);
        cluster.lose_all();
    }
    cluster.fire_and_settle(2, RaftTimer::Election);
    heartbeat_round(&mut cluster, 0);
    assert_eq!((cluster.epoch(0), cluster.leads(0)), (1, true));
    assert_eq!((cluster.epoch(2), cluster.role(2)), (1, "follower"));
}

/// Without PreVote and the quorum check a rejoining node forces the leader to step down (R11).
/// Reference: thesis §9.6
#[test]
fn without_pre_vote_a_rejoining_node_deposes_the_leader() {
    let mut cluster = RaftCluster::with(3, &[("pre_vote", OFF), ("check_quorum", OFF)]);
    elect(&mut cluster, 0);
    for _ in 0..10 {
        cluster.fire(n(2), RaftTimer::Election);
        cluster.lose_all();
    }
    heartbeat_round(&mut cluster, 0);
    assert_eq!((cluster.epoch(0), cluster.leads(0)), (11, false));
}

/// A pre-vote counts for the term that was asked about, and once per node.
/// Reference: thesis §9.6
#[test]
fn pre_votes_of_another_term_do_not_count() {
    let mut cluster = defaults(5);
    start_from(&mut cluster, &[&[1, 2], &[], &[], &[], &[]]);
    cluster.fire(n(0), RaftTimer::Election);
    let grant = |term| RaftMessage::PreVoteResponse { term, vote_granted: true };
    for (voter, term) in [(1, 2), (2, 2), (3, 4), (4, 1), (1, 3), (1, 3)] {
        cluster.receive(n(0), n(voter), grant(term));
        assert_eq!(cluster.role(0), "pre-candidate");
    }
    cluster.receive(n(0), n(2), grant(3));
    assert_eq!(cluster.role(0), "candidate");
}

/// A pre-candidate learns of a newer term from a rejection, and follows a leader that it hears.
/// Reference: thesis §9.6
#[test]
fn a_pre_candidate_gives_way() {
    let mut cluster = defaults(3);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.receive(n(0), n(1), RaftMessage::PreVoteResponse { term: 4, vote_granted: false });
    assert_eq!((cluster.epoch(0), cluster.slots[0].disk.current_term), (4, 4));
    cluster.fire(n(0), RaftTimer::Election);
    cluster.receive(n(0), n(1), append(1, 4, (0, 0), Entries::None, 0));
    assert_eq!(cluster.role(0), "follower");
}

// ---- the quorum check (thesis §6.2, §4.2.3)

/// A leader that hears from no majority between two checks steps down.
/// Reference: thesis §6.2
#[test]
fn a_leader_without_a_quorum_steps_down() {
    let mut cluster = defaults(5);
    elect(&mut cluster, 0);
    cluster.fire(n(0), RaftTimer::Election);
    assert!(cluster.leads(0), "it heard from all in the election's wake");
    cluster.fire(n(0), RaftTimer::Heartbeat);
    cluster.settle_among(&[0, 1]);
    cluster.lose_all();
    cluster.fire(n(0), RaftTimer::Election);
    assert!(!cluster.leads(0), "two of five are no majority");
    assert!(cluster.slots[0].facts.contains(&Fact::StepsDown));
    assert_eq!(cluster.epoch(0), 1, "the term stays");
    cluster.request(n(0), command(1, 1));
    assert_eq!(cluster.slots[0].redirects, [(command(1, 1), None)]);
}

/// A leader that hears from a majority passes every quorum check.
/// Reference: thesis §6.2
#[test]
fn a_leader_with_a_quorum_stays() {
    let mut cluster = defaults(5);
    elect(&mut cluster, 0);
    for _ in 0..5 {
        cluster.fire(n(0), RaftTimer::Heartbeat);
        cluster.settle_among(&[0, 1, 2]);
        cluster.lose_all();
        cluster.fire(n(0), RaftTimer::Election);
        assert!(cluster.leads(0));
    }
}

/// A node that hears a leader neither votes for a candidate of a later term nor adopts that term.
/// Reference: thesis §4.2.3
#[test]
fn a_node_that_hears_a_leader_ignores_candidates() {
    for node in [0, 1] {
        let mut cluster = defaults(3);
        elect(&mut cluster, 0);
        cluster.receive(n(node), n(2), super::rig::request_vote(2, 9, (9, 8)));
        assert_eq!(take_response(&mut cluster, node), (1, false));
        assert_eq!(cluster.epoch(node), 1);
        let mut cluster = RaftCluster::with(3, &[("check_quorum", OFF)]);
        elect(&mut cluster, 0);
        cluster.receive(n(node), n(2), super::rig::request_vote(2, 9, (9, 8)));
        assert_eq!(take_response(&mut cluster, node), (9, true), "without the check it does");
    }
}

/// With all defaults a dead leader is replaced once a majority's timers have fired.
/// Reference: thesis §9.6, §4.2.3
#[test]
fn a_dead_leader_is_replaced() {
    let mut cluster = defaults(5);
    elect(&mut cluster, 0);
    cluster.crash(n(0));
    for node in [1, 2] {
        cluster.fire_and_settle(node, RaftTimer::Election);
        assert!(!cluster.leads(node));
    }
    elect(&mut cluster, 3);
    assert_eq!(cluster.epoch(3), 2);
}

// ---- the no-op (§8)

/// A new leader commits the entries of earlier terms by appending a no-op in its own term.
/// Reference: §8
#[test]
fn a_no_op_commits_what_is_left() {
    let mut cluster = defaults(3);
    start_from(&mut cluster, &[&[1, 2], &[1], &[]]);
    elect(&mut cluster, 0);
    heartbeat_round(&mut cluster, 0);
    assert_eq!(terms(&cluster, 2), [1, 2, 3]);
    let delivered = cluster.delivered(n(2));
    assert_eq!(delivered[..2], [entry(1, 1).command, entry(2, 2).command]);
    assert!(delivered[2].is_noop());
}

// ---- single nodes, settings and inspection

/// A cluster of one commits what it has written, and nothing before it is written.
#[test]
fn a_single_node_commits_alone() {
    let mut cluster = defaults(1);
    elect(&mut cluster, 0);
    cluster.hold_disk(n(0));
    cluster.request(n(0), command(1, 1));
    assert_eq!(cluster.delivered(n(0)).len(), 1, "the no-op only");
    cluster.write_one(n(0));
    assert_eq!(cluster.delivered(n(0))[1], command(1, 1));
    assert_eq!(terms_on_disk(&cluster, 0), [1, 1]);
}

/// A candidate reports that it waits for votes, and a leader for acknowledgements. An idle node reports nothing.
#[test]
fn a_node_says_what_it_waits_for() {
    let mut cluster = RaftCluster::with(3, &[("pre_vote", OFF)]);
    assert_eq!(cluster.node(n(0)).waits(&cluster.config), []);
    cluster.fire(n(0), RaftTimer::Election);
    let me = NodeSet::of(n(0));
    let votes = Wait::Quorum { what: "votes", epoch: 1, have: me, need: 2 };
    assert_eq!(cluster.node(n(0)).waits(&cluster.config), [votes]);
    cluster.settle();
    assert_eq!(cluster.node(n(0)).waits(&cluster.config), []);
    cluster.request(n(0), command(1, 1));
    let acknowledgements = Wait::Quorum { what: "acknowledgements", epoch: 1, have: me, need: 2 };
    assert_eq!(cluster.node(n(0)).waits(&cluster.config), [acknowledgements]);
}

/// The heartbeat interval must be shorter than the minimum election timeout.
#[test]
fn inconsistent_settings_are_rejected() {
    let declared = Raft::INFO.settings;
    let read = |heartbeat, election| {
        let given = [
            ("heartbeat_ms", SettingValue::Integer(heartbeat)),
            ("election_timeout_ms", SettingValue::Range(election, 2 * election)),
        ];
        Raft::configure(&Setup { nodes: 3, variant: "correct", given: &given, declared, delta: None }).map(|_| ())
    };
    assert_eq!(read(149, 150), Ok(()));
    assert!(read(150, 150).expect_err("refused").contains("heartbeat_ms"));
}

/// The inspector uses the paper's variable names, and marks the persistent ones.
#[test]
fn variables_have_their_names() {
    let mut cluster = defaults(3);
    elect(&mut cluster, 0);
    let fields = cluster.node(n(0)).variables(&|value| format!("v{}", value.0));
    let durable: Vec<_> = fields.iter().filter(|field| field.durable).map(|field| field.name).collect();
    assert_eq!(durable, ["currentTerm", "votedFor", "log[]"]);
    for name in ["commitIndex", "lastApplied", "nextIndex[]", "matchIndex[]"] {
        assert!(fields.iter().any(|field| field.name == name && !field.durable), "{name}");
    }
    let log = fields.iter().find(|field| field.name == "log[]").expect("the log");
    assert_eq!(log.value, "1: no-op (term 1)");
}
