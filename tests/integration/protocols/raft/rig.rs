//! Helpers for the Raft tests: constructors for clusters, messages and logs, and checks of the safety properties in the
//! paper's Figure 3. A log is written as the list of its entries' terms.

use consensus_protocols::protocol::{Inspect, SettingValue};
use consensus_protocols::protocols::raft::{Entries, Entry, Raft, RaftMessage, RaftStable, RaftTimer, Term};
use test_support::harness::{Cluster, Envelope, LogOracle, command, n};

pub(super) type RaftCluster = Cluster<Raft>;
pub(super) type RaftEnvelope = Envelope<RaftMessage>;

/// Settings for the basic algorithm of the paper's §5: no PreVote, no quorum check, no no-op.
pub(super) const PAPER: &[(&str, SettingValue)] = &[
    ("pre_vote", SettingValue::Flag(false)),
    ("check_quorum", SettingValue::Flag(false)),
    ("no_op", SettingValue::Flag(false)),
];

/// Starts a cluster with the [`PAPER`] settings.
pub(super) fn basic_cluster(nodes: u8) -> RaftCluster {
    Cluster::new(nodes, "correct", PAPER)
}

/// Starts a cluster of `variant` with the [`PAPER`] settings.
pub(super) fn broken(nodes: u8, variant: &str) -> RaftCluster {
    Cluster::new(nodes, variant, PAPER)
}

/// Starts a cluster with the default settings.
pub(super) fn defaults(nodes: u8) -> RaftCluster {
    RaftCluster::with(nodes, &[])
}

/// Starts a cluster with the [`PAPER`] settings, in which all nodes follow node 0 in term 1.
pub(super) fn with_leader(nodes: u8) -> RaftCluster {
    let mut cluster = basic_cluster(nodes);
    elect(&mut cluster, 0);
    cluster
}

/// Fires the node's election timer and delivers everything that follows. The node must have won.
pub(super) fn elect(cluster: &mut RaftCluster, node: u8) {
    cluster.fire_and_settle(node, RaftTimer::Election);
    assert!(cluster.leads(node), "{} has won", n(node));
}

/// Fires the node's heartbeat timer, and delivers all resulting messages.
pub(super) fn heartbeat_round(cluster: &mut RaftCluster, node: u8) {
    cluster.fire_and_settle(node, RaftTimer::Heartbeat);
}

/// Returns the terms of the node's log, as the paper's figures draw them.
pub(super) fn terms(cluster: &RaftCluster, node: u8) -> Vec<u64> {
    cluster.log(node).iter().map(|row| row.epoch).collect()
}

/// Returns the terms of the log on the node's disk.
pub(super) fn terms_on_disk(cluster: &RaftCluster, node: u8) -> Vec<Term> {
    let log = &cluster.slots[usize::from(node)].disk.log;
    (log.base() + 1..=log.last_index()).map(|i| log.get(i).expect("an entry inside the log").term).collect()
}

/// Returns an entry whose command depends only on `index` and `term`, so that test logs satisfy Log Matching.
pub(super) fn entry(index: u32, term: Term) -> Entry {
    Entry { term, command: command(term, index) }
}

/// Returns entries with these terms, starting at index `first`.
pub(super) fn entries(first: u32, terms: &[Term]) -> Entries {
    Entries::collect(terms.iter().zip(first..).map(|(term, index)| entry(index, *term)).collect::<Vec<_>>().into_iter())
}

/// Returns a disk whose log has these terms.
pub(super) fn disk(current_term: Term, terms: &[Term]) -> RaftStable {
    let mut stable = RaftStable { current_term, ..RaftStable::default() };
    for (index, term) in (1..).zip(terms) {
        stable.log.push(entry(index, *term));
    }
    stable
}

/// Starts a cluster with the [`PAPER`] settings and these logs. Each node's term is that of its last entry.
pub(super) fn with_logs(logs: &[&[Term]]) -> RaftCluster {
    let mut cluster = basic_cluster(logs.len() as u8);
    start_from(&mut cluster, logs);
    cluster
}

/// Starts every node of a cluster from a disk with its log.
pub(super) fn start_from(cluster: &mut RaftCluster, logs: &[&[Term]]) {
    cluster.start_all_from(logs.iter().map(|log| disk(log.last().copied().unwrap_or(0), log)));
}

/// Builds an AppendEntries from `leader`. `prev` is (prevLogIndex, prevLogTerm).
pub(super) fn append(leader: u8, term: Term, prev: (u32, Term), entries: Entries, leader_commit: u32) -> RaftMessage {
    RaftMessage::AppendEntries {
        term,
        leader_id: n(leader),
        prev_log_index: prev.0,
        prev_log_term: prev.1,
        entries,
        leader_commit,
    }
}

/// Builds a RequestVote from `candidate`. `last` is (lastLogIndex, lastLogTerm).
pub(super) fn request_vote(candidate: u8, term: Term, last: (u32, Term)) -> RaftMessage {
    RaftMessage::RequestVote { term, candidate_id: n(candidate), last_log_index: last.0, last_log_term: last.1 }
}

/// Removes the latest response of `from` from the network. Returns its term, and whether the request succeeded.
pub(super) fn take_response(cluster: &mut RaftCluster, from: u8) -> (Term, bool) {
    let at = cluster.network.iter().rposition(|envelope| envelope.from == n(from)).expect("an answer");
    match cluster.network.remove(at).message {
        RaftMessage::RequestVoteResponse { term, vote_granted } => (term, vote_granted),
        RaftMessage::PreVoteResponse { term, vote_granted } => (term, vote_granted),
        RaftMessage::AppendEntriesResponse { term, success, .. } => (term, success),
        other => panic!("{other:?} is no answer"),
    }
}

/// Returns the name and a description of each property of Figure 3 that the run has violated.
pub(super) fn violations(cluster: &RaftCluster) -> Vec<(&'static str, String)> {
    let mut violations = LogOracle::default().check(cluster);
    violations.extend(log_matching(cluster).map(|why| ("Log Matching", why)));
    violations
}

/// Describes a violation of Log Matching, if any: "If two logs contain an entry with the same index and term, then the
/// logs are identical in all entries up through the given index."
pub(super) fn log_matching(cluster: &RaftCluster) -> Option<String> {
    let up: Vec<u8> = cluster.nodes().filter(|node| cluster.up(*node)).map(|node| node.0).collect();
    for (i, a) in up.iter().enumerate() {
        for b in &up[i + 1..] {
            let (a_state, b_state) = (cluster.node(n(*a)), cluster.node(n(*b)));
            let mut same_above = false;
            let (a_summary, b_summary) = (cluster.summary(n(*a)), cluster.summary(n(*b)));
            let last = a_summary.last.min(b_summary.last);
            let first = a_summary.first.max(b_summary.first);
            for position in (first..=last).rev() {
                let (x, y) = (a_state.log_entry(position)?, b_state.log_entry(position)?);
                if x.epoch == y.epoch && x.command != y.command || same_above && x != y {
                    return Some(format!("logs of n{a} and n{b} differ at {position}: {x:?}, {y:?}"));
                }
                same_above |= x.epoch == y.epoch;
            }
        }
    }
    None
}
