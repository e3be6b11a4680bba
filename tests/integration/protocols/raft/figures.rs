//! Replays Figure 7 (log repair) and Figure 8 (committing entries of earlier terms) of the Raft paper.

use super::rig::{PAPER, RaftCluster, elect, entry, heartbeat_round, start_from, terms, violations, with_logs};
use consensus_protocols::protocols::raft::RaftTimer;
use test_support::harness::{Cluster, command, n};

/// Figure 7's logs: the leader of term 8, then followers (a) to (f).
const FIGURE_7: [&[u32]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

/// Elects the leader for term 8 with the votes of (a), (b), (e) and (f), and repairs all six: missing entries, extra
/// entries, and both.
fn figure_7() -> RaftCluster {
    let mut cluster = with_logs(&FIGURE_7);
    // Node 4, follower (d), led term 7: the leader has heard of it.
    cluster.start_from(0, super::rig::disk(7, FIGURE_7[0]));
    elect(&mut cluster, 0);
    cluster
}

/// A new leader makes every follower's log match its own, however they differ.
/// Reference: §5.3, Figure 7
#[test]
fn figure_7_every_follower_is_repaired() {
    let mut cluster = figure_7();
    assert_eq!(cluster.epoch(0), 8);
    // Without an entry of term 8 there is nothing that contradicts what (c) and (d) have beyond the leader's log.
    for (follower, extra) in [(1, 0), (2, 0), (3, 1), (4, 2), (5, 0), (6, 0)] {
        let log = cluster.log(follower);
        assert_eq!(log.len(), 10 + extra, "follower {follower}");
        assert_eq!(log[..10], cluster.log(0)[..], "follower {follower}");
    }
    cluster.request(n(0), command(8, 11));
    cluster.settle();
    heartbeat_round(&mut cluster, 0);
    let expected = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8];
    for node in 0..7 {
        assert_eq!(terms(&cluster, node), expected, "{}", n(node));
        assert_eq!(cluster.log(node), cluster.log(0));
        assert_eq!(cluster.delivered(n(node)).len(), 11);
    }
    assert_eq!(violations(&cluster), []);
}

/// With the conflict hint, repair takes at most one rejection per conflicting term.
/// Reference: §5.3, Figure 7
#[test]
fn figure_7_repair_takes_a_message_per_conflicting_term() {
    let mut cluster = with_logs(&FIGURE_7);
    cluster.start_from(0, super::rig::disk(7, FIGURE_7[0]));
    cluster.fire(n(0), RaftTimer::Election);
    cluster.settle_where(|m| m.is("RequestVote") || m.is("RequestVoteResponse"));
    let mut rejections = [0; 7];
    while let Some(id) = cluster.in_flight(|_| true).first().copied() {
        let envelope = cluster.network.iter().find(|m| m.id == id).expect("under way");
        let rejected = !consensus_protocols::protocol::Message::positive(&envelope.message);
        if rejected {
            rejections[envelope.from.index()] += 1;
        }
        cluster.deliver(id);
    }
    // (a) and (b) lack entries; (c) and (d) agree as far as the leader's log goes; (e) lacks entries and its term 4
    // ends elsewhere; (f) has two terms, 2 and 3, that the leader has not.
    assert_eq!(rejections, [0, 1, 1, 0, 0, 2, 2]);
}

/// Plays Figure 8 up to (c), with S1 to S5 as nodes 0 to 4. S1 leads term 4, has replicated its entry of term 2 to a
/// majority, and is the only node with an entry of term 4.
pub(super) fn figure_8_to_c(variant: &str) -> RaftCluster {
    let mut cluster = Cluster::new(5, variant, PAPER);
    start_from(&mut cluster, &[&[1], &[1], &[1], &[1], &[1]]);
    // (a) S1 is leader of term 2 and replicates index 2 to S2.
    elect(&mut cluster, 0);
    cluster.request(n(0), entry(2, 2).command);
    cluster.deliver_where(|m| m.goes(0, 1));
    cluster.lose_all();
    // (b) S1 crashes; S5 wins term 3 with the votes of S3 and S4 and takes another entry at index 2.
    cluster.crash(n(0));
    cluster.fire(n(4), RaftTimer::Election);
    cluster.settle_among(&[2, 3, 4]);
    cluster.lose_all();
    cluster.request(n(4), entry(2, 3).command);
    cluster.lose_all();
    assert_eq!((cluster.epoch(4), terms(&cluster, 4)), (3, vec![1, 3]));
    // (c) S5 crashes; S1 restarts, wins term 4 with S2 and S3, and continues with index 2.
    cluster.crash(n(4));
    cluster.restart(n(0));
    cluster.fire(n(0), RaftTimer::Election);
    cluster.settle_among(&[0, 1, 2]);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.settle_among(&[0, 1, 2]);
    cluster.lose_all();
    assert!(cluster.leads(0));
    assert_eq!(cluster.epoch(0), 4);
    for node in 0..3 {
        assert_eq!(terms(&cluster, node), [1, 2], "{}", n(node));
    }
    cluster.request(n(0), entry(3, 4).command);
    cluster
}

/// Plays Figure 8 up to (d). S1 crashes; S5 wins term 5 with the votes of S2, S3 and S4, and its entry of term 3
/// overwrites index 2.
pub(super) fn figure_8_to_d(variant: &str) -> RaftCluster {
    let mut cluster = figure_8_to_c(variant);
    cluster.lose_all();
    cluster.crash(n(0));
    cluster.restart(n(4));
    for _ in 0..2 {
        cluster.fire_and_settle(4, RaftTimer::Election);
    }
    assert!(cluster.leads(4));
    assert_eq!(cluster.epoch(4), 5);
    cluster.request(n(4), command(8, 1));
    cluster.settle();
    heartbeat_round(&mut cluster, 4);
    cluster.restart(n(0));
    for _ in 0..3 {
        heartbeat_round(&mut cluster, 4);
    }
    cluster
}

/// In (c) the entry of term 2 is stored on a majority but is not committed, so that (d) may overwrite it.
/// Reference: §5.4.2, Figure 8 (a)–(d)
#[test]
fn figure_8_an_uncommitted_entry_is_overwritten() {
    let cluster = figure_8_to_c("correct");
    assert_eq!(cluster.committed(0), 0, "a majority holds index 2, and that is not enough");
    let cluster = figure_8_to_d("correct");
    for node in 0..5 {
        assert_eq!(terms(&cluster, node), [1, 3, 5], "{}", n(node));
        assert_eq!(cluster.delivered(n(node)), [entry(1, 1).command, entry(2, 3).command, command(8, 1)]);
    }
    assert_eq!(violations(&cluster), []);
}

/// In variant R1, S1 commits the entry of term 2 in (c) and answers its client, and (d) then overwrites the entry.
/// Reference: §5.4.2, Figure 8 (a)–(d)
#[test]
fn figure_8_counting_replicas_of_an_older_term_loses_a_committed_entry() {
    let cluster = figure_8_to_c("commit-older-term");
    assert_eq!(cluster.delivered(n(0)), [entry(1, 1).command, entry(2, 2).command]);
    let cluster = figure_8_to_d("commit-older-term");
    assert_eq!(terms(&cluster, 4), [1, 3, 5]);
    assert_eq!(cluster.order[&2], entry(2, 2).command, "what S1 applied at index 2");
    assert_eq!(cluster.delivered(n(4))[1], entry(2, 3).command, "what S5 applied there");
    let broken: Vec<_> = violations(&cluster).into_iter().map(|(name, _)| name).collect();
    assert_eq!(broken, ["Leader Completeness", "State Machine Safety"]);
}

/// If S1 brings its entry of term 4 to a majority before it crashes, index 2 is committed with it and S5 cannot win.
/// Reference: §5.4.2, Figure 8 (e)
#[test]
fn figure_8_an_entry_of_the_current_term_commits_what_is_before_it() {
    let mut cluster = figure_8_to_c("correct");
    cluster.settle_among(&[0, 1, 2]);
    assert_eq!(cluster.committed(0), 3);
    let applied = [entry(1, 1).command, entry(2, 2).command, entry(3, 4).command];
    assert_eq!(cluster.delivered(n(0)), applied);
    cluster.lose_all();
    cluster.crash(n(0));
    cluster.restart(n(4));
    for _ in 0..5 {
        cluster.fire_and_settle(4, RaftTimer::Election);
        assert!(!cluster.leads(4), "S2 and S3 refuse");
    }
    elect(&mut cluster, 1);
    cluster.request(n(1), command(8, 1));
    cluster.settle();
    heartbeat_round(&mut cluster, 1);
    assert_eq!(cluster.delivered(n(4))[..3], applied);
    assert_eq!(violations(&cluster), []);
}
