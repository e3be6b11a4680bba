//! Single-server membership changes: the thesis, §4.1–§4.2, and Ongaro's correction (raft-dev, 10 July 2015).

use super::rig::{RaftCluster, elect, heartbeat_round, violations};
use consensus_protocols::protocol::{ClientId, Command, Fact, Inspect, Membership, NodeSet, SettingValue};
use consensus_protocols::protocols::raft::RaftTimer;
use test_support::effort::TestEffort;
use test_support::harness::{Random, command, n};

fn change(serial: u32, change: Membership) -> Command {
    Command { client: ClientId(9), serial, value: change.into() }
}

fn add(serial: u32, node: u8) -> Command {
    change(serial, Membership::Add(n(node)))
}

fn remove(serial: u32, node: u8) -> Command {
    change(serial, Membership::Remove(n(node)))
}

/// Starts `nodes` nodes, of which the first `members` are members. PreVote and CheckQuorum are off, so that the test
/// controls elections.
fn new_cluster(nodes: u8, members: u64) -> RaftCluster {
    let settings = [
        ("pre_vote", SettingValue::Flag(false)),
        ("check_quorum", SettingValue::Flag(false)),
        ("initial_members", SettingValue::Integer(members)),
    ];
    RaftCluster::with(nodes, &settings)
}

/// Returns the node's current configuration, as the inspector shows it.
fn members(cluster: &RaftCluster, node: u8) -> String {
    let fields = cluster.node(n(node)).variables(&|value| format!("{value:?}"));
    fields.into_iter().find(|field| field.name == "members").expect("a field").value
}

/// Returns the configuration that was most recently reported as committed.
fn committed_members(cluster: &RaftCluster) -> Option<NodeSet> {
    cluster.history.iter().rev().find_map(|(_, fact)| match fact {
        Fact::Members { members, .. } => Some(*members),
        _ => None,
    })
}

/// "The new configuration takes effect on each server as soon as it is added to that server's log."
/// Reference: thesis §4.1
#[test]
fn a_configuration_is_in_force_as_soon_as_it_is_in_the_log() {
    let mut cluster = new_cluster(4, 3);
    elect(&mut cluster, 0);
    assert_eq!(members(&cluster, 0), "{n0, n1, n2}");
    cluster.request(n(0), add(1, 3));
    cluster.settle_among(&[0, 3]);
    assert_eq!(members(&cluster, 0), "{n0, n1, n2, n3}", "not committed, and in force");
    assert_eq!(members(&cluster, 1), "{n0, n1, n2}", "not in the log, and not in force");
    assert_eq!(committed_members(&cluster), None);
    cluster.settle();
    heartbeat_round(&mut cluster, 0);
    assert_eq!(members(&cluster, 1), "{n0, n1, n2, n3}");
    assert_eq!(committed_members(&cluster).map(|members| members.len()), Some(4));
}

/// "If a configuration entry is removed from the log, the server must fall back to the previous configuration."
/// Reference: thesis §4.1
#[test]
fn a_configuration_that_is_removed_from_the_log_is_no_longer_in_force() {
    let mut cluster = new_cluster(3, 3);
    elect(&mut cluster, 0);
    cluster.request(n(0), remove(1, 2));
    cluster.lose_all();
    assert_eq!(members(&cluster, 0), "{n0, n1}");
    cluster.crash(n(0));
    elect(&mut cluster, 1);
    cluster.restart(n(0));
    assert_eq!(members(&cluster, 0), "{n0, n1}", "it is on the disk");
    heartbeat_round(&mut cluster, 1);
    heartbeat_round(&mut cluster, 1);
    assert_eq!(members(&cluster, 0), "{n0, n1, n2}");
    assert_eq!(violations(&cluster), []);
}

/// "Servers … only add or remove a single server at a time … once one change has been completed, another may begin."
/// Reference: thesis §4.1
///
/// Deviation 7. Clients change the membership with the commands `add n3` and `remove n3`. The leader delays one such
/// command until it is allowed, and rejects a second one. In the source: There is a separate remote procedure call
/// (thesis §4.1). Reason: Clients can request and repeat it like any other command.
#[test]
fn a_change_waits_until_the_one_before_is_committed() {
    let mut cluster = new_cluster(5, 3);
    elect(&mut cluster, 0);
    cluster.request(n(0), add(1, 3));
    cluster.settle_among(&[0, 3]);
    assert_eq!(members(&cluster, 0), "{n0, n1, n2, n3}");
    cluster.request(n(0), add(2, 4));
    assert_eq!(members(&cluster, 0), "{n0, n1, n2, n3}", "the second waits");
    cluster.request(n(0), remove(3, 1));
    assert_eq!(cluster.slots[0].redirects, [(remove(3, 1), None)], "a third is sent away");
    cluster.settle();
    assert_eq!(members(&cluster, 0), "{n0, n1, n2, n3, n4}");
}

/// "A leader may not append a new configuration entry until it has committed an entry from its current term."
/// Reference: raft-dev, 10 July 2015
#[test]
fn a_change_waits_for_an_entry_of_the_leaders_own_term() {
    let mut cluster = new_cluster(3, 3);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.deliver_where(|m| m.is("RequestVote"));
    cluster.deliver_where(|m| m.is("RequestVoteResponse"));
    assert!(cluster.leads(0));
    cluster.request(n(0), remove(1, 2));
    assert_eq!(cluster.log(0).len(), 1, "only the no-op of the new leader");
    cluster.settle();
    assert_eq!(cluster.log(0).len(), 2);
    assert_eq!(members(&cluster, 0), "{n0, n1}");
}

/// A leader without the no-op of §8 makes one when a change waits for it.
/// Reference: raft-dev, 10 July 2015
#[test]
fn a_leader_without_no_op_makes_one_for_a_change() {
    let settings = [("no_op", SettingValue::Flag(false)), ("pre_vote", SettingValue::Flag(false))];
    let mut cluster = RaftCluster::with(3, &settings);
    elect(&mut cluster, 0);
    assert_eq!(cluster.log(0).len(), 0);
    cluster.request(n(0), remove(1, 2));
    cluster.settle();
    assert_eq!(cluster.log(0).len(), 2);
    assert!(cluster.log(0)[0].command.is_noop());
}

/// "Before the cluster starts the configuration change, … a new server joins as a non-voting member."
/// Reference: thesis §4.2.1
#[test]
fn a_newcomer_is_brought_up_to_date_before_it_counts() {
    let mut cluster = new_cluster(4, 3);
    elect(&mut cluster, 0);
    for serial in 1..=5 {
        cluster.request(n(0), command(1, serial));
    }
    cluster.settle();
    let before = cluster.committed(0);
    cluster.request(n(0), add(1, 3));
    assert_eq!(members(&cluster, 0), "{n0, n1, n2}", "it has nothing yet");
    cluster.request(n(0), command(1, 6));
    cluster.settle_among(&[0, 1, 2]);
    assert!(cluster.committed(0) > before, "and holds nobody up");
    cluster.settle();
    assert_eq!(members(&cluster, 0), "{n0, n1, n2, n3}");
    assert!(cluster.log(3).len() as u64 >= before);
}

/// A newcomer that never answers does not hold up other changes forever.
/// Reference: thesis §4.2.1
#[test]
fn a_newcomer_that_does_not_answer_is_given_up() {
    let mut cluster = new_cluster(5, 3);
    elect(&mut cluster, 0);
    cluster.crash(n(3));
    cluster.request(n(0), add(1, 3));
    for _ in 0..30 {
        heartbeat_round(&mut cluster, 0);
    }
    cluster.request(n(0), add(2, 4));
    cluster.settle();
    assert_eq!(members(&cluster, 0), "{n0, n1, n2, n4}");
}

/// "A leader that is removed from the configuration steps down once the Cnew entry is committed"; until then it "should
/// replicate log entries but not count itself in majorities".
/// Reference: thesis §4.2.2
#[test]
fn a_leader_that_removes_itself_steps_down_when_that_is_committed() {
    let mut cluster = new_cluster(3, 3);
    elect(&mut cluster, 0);
    cluster.request(n(0), remove(1, 0));
    cluster.settle_among(&[0, 1]);
    assert!(cluster.leads(0), "n1 alone is no majority of n1 and n2, and n0 does not count");
    assert_eq!(committed_members(&cluster), None);
    cluster.settle();
    assert!(!cluster.leads(0));
    assert_eq!(committed_members(&cluster).map(|members| members.contains(n(0))), Some(false));
    cluster.fire(n(0), RaftTimer::Election);
    assert!(cluster.network.is_empty(), "it is gone, and stands no more");
}

/// "A server that is not part of its own latest configuration should still start new elections, as it might still be
/// needed until the Cnew entry is committed"; "it does not count its own vote".
/// Reference: thesis §4.2.2, Figure 4.6
#[test]
fn a_removed_server_may_be_needed_until_its_removal_is_committed() {
    let mut cluster = new_cluster(2, 2);
    elect(&mut cluster, 0);
    cluster.request(n(0), remove(1, 0));
    cluster.lose_all();
    assert_eq!(members(&cluster, 0), "{n1}");
    cluster.bounce(0);
    cluster.fire_and_settle(1, RaftTimer::Election);
    assert!(!cluster.leads(1), "its log is behind n0's");
    cluster.fire(n(0), RaftTimer::Election);
    assert!(!cluster.leads(0), "its own vote does not count");
    cluster.settle();
    assert_eq!(committed_members(&cluster).map(|members| members.len()), Some(1));
    assert!(!cluster.leads(0));
    elect(&mut cluster, 1);
}

/// A node that never was a member does not campaign.
#[test]
fn a_node_that_is_not_a_member_does_not_campaign() {
    let mut cluster = new_cluster(4, 3);
    cluster.fire(n(3), RaftTimer::Election);
    assert!(cluster.network.is_empty());
    assert_eq!(cluster.epoch(3), 0);
}

/// "The latest configuration … must be included in the snapshot."
/// Reference: thesis §5.1 and §4.1
#[test]
fn a_snapshot_carries_the_configuration() {
    let settings = [
        ("pre_vote", SettingValue::Flag(false)),
        ("initial_members", SettingValue::Integer(3)),
        ("snapshot_every", SettingValue::Integer(4)),
    ];
    let mut cluster = RaftCluster::with(5, &settings);
    elect(&mut cluster, 0);
    cluster.request(n(0), remove(1, 2));
    cluster.settle();
    for serial in 1..=12 {
        cluster.request(n(0), command(1, serial));
        cluster.settle();
    }
    cluster.request(n(0), add(2, 3));
    cluster.settle();
    heartbeat_round(&mut cluster, 0);
    assert!(cluster.slots[3].delivered_from > 1, "it came by a snapshot");
    for node in [0, 1, 3] {
        assert_eq!(members(&cluster, node), "{n0, n1, n3}");
    }
    cluster.bounce(3);
    assert_eq!(members(&cluster, 3), "{n0, n1, n3}");
    assert_eq!(violations(&cluster), []);
}

/// The last member cannot be removed: an empty configuration could never change again.
#[test]
fn the_last_member_stays() {
    let mut cluster = new_cluster(1, 1);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.request(n(0), remove(1, 0));
    assert_eq!(members(&cluster, 0), "{n0}");
    assert!(cluster.leads(0));
}

/// Runs a random sequence of elections, membership changes, commands, message losses and crashes.
fn walk(variant: &str, seed: u64) -> RaftCluster {
    let mut random = Random(seed);
    let settings = [
        ("pre_vote", SettingValue::Flag(random.below(2) == 0)),
        ("check_quorum", SettingValue::Flag(random.below(2) == 0)),
        ("initial_members", SettingValue::Integer(2 + random.below(4) as u64)),
        ("no_op", SettingValue::Flag(random.below(2) == 0)),
        ("snapshot_every", SettingValue::Integer(if random.below(3) == 0 { 5 } else { 0 })),
    ];
    let mut cluster = RaftCluster::new(5, variant, &settings);
    for serial in 1..900 {
        let node = n(random.below(5) as u8);
        let up = cluster.up(node);
        match random.below(40) {
            0 if up && serial % 4 == 0 => cluster.crash(node),
            1..=3 if !up => cluster.restart(node),
            4 | 5 if up && cluster.armed(node.0, RaftTimer::Election) => {
                cluster.fire(node, RaftTimer::Election);
            }
            6..=9 if up && cluster.armed(node.0, RaftTimer::Heartbeat) => {
                cluster.fire(node, RaftTimer::Heartbeat);
            }
            10 | 11 => cluster.request(node, add(serial, random.below(5) as u8)),
            12 | 13 => cluster.request(node, remove(serial, random.below(5) as u8)),
            14 => cluster.request(node, command(1, serial)),
            15..=17 => drop(cluster.network.pop()),
            _ if !cluster.network.is_empty() => {
                let at = random.below(cluster.network.len());
                cluster.deliver(cluster.network[at].id);
            }
            _ => {}
        }
    }
    cluster
}

#[test]
fn random_changes_are_safe() {
    let mut changes = 0;
    let effort = TestEffort::new(300, 1200);
    for seed in 1..effort.count {
        let cluster = walk("correct", seed);
        assert_eq!(violations(&cluster), [], "seed {seed}");
        changes += cluster.history.iter().filter(|(_, fact)| matches!(fact, Fact::Members { .. })).count();
    }
    assert!(changes > effort.scaled(2000), "{changes} changes were committed: too few to prove anything");
}
