//! Tests the quorum progress that protocols expose: the nodes that a leader knows to store an entry (its holders), and
//! the votes that a candidate still needs.

use crate::simulation::{partially_synchronous, scenario};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Problem, Wait};
use consensus_protocols::protocols::registry;
use consensus_simulation::simulation::World;
use serde_json::{Value, json};

/// The protocols with a leader that needs a quorum.
const LEADER_BASED: [&str; 5] = ["paxos", "multi-paxos", "raft", "zab", "vr"];

/// Sets up five nodes with clients. For single-value consensus, one proposal at n0 replaces the clients and `script`.
fn session(protocol: &str, mut script: Value) -> Session {
    let mut overrides = json!({ "nodes": 5, "stop": { "at_ms": 3000 } });
    if registry::find(protocol).unwrap().problem == Problem::Consensus {
        script = json!([{ "at_ms": 10, "do": "propose", "node": 0, "value": "a" }]);
    } else {
        overrides["clients"] = json!({ "count": 3, "operations": 1000, "think_ms": 20 });
    }
    Session::try_new(scenario(protocol, partially_synchronous(), script, overrides)).expect(protocol)
}

fn leader(world: &World) -> Option<NodeId> {
    let leads = |node: &NodeId| world.cluster().summary(*node).is_some_and(|summary| summary.leads);
    world.up().iter().find(leads)
}

/// Returns the uncommitted log indexes of the leader `node`, each with its number of holders.
fn uncommitted(world: &World, node: NodeId) -> Vec<(u64, usize)> {
    let cluster = world.cluster();
    let summary = cluster.summary(node).unwrap();
    // A proposer of Paxos sends its value before it accepts the value itself.
    let last = summary.last.max(u64::from(world.scenario().protocol.id == "paxos"));
    assert!(cluster.holders(node, last + 1).is_none() && cluster.holders(node, summary.committed).is_none());
    let mut uncommitted = Vec::new();
    for position in summary.committed + 1..=last {
        let quorum = cluster.holders(node, position).expect("a leader");
        assert_eq!(quorum.need, 3);
        let command = |node| cluster.log_entry(node, position).map(|entry| entry.command);
        assert!(quorum.have.iter().all(|holder| command(holder) == command(node)), "{position}: {quorum:?}");
        uncommitted.push((position, quorum.have.len()));
    }
    uncommitted
}

#[test]
fn holders_are_counted_until_the_command_is_confirmed() {
    for protocol in LEADER_BASED {
        let mut session = session(protocol, json!([]));
        let (mut before, mut confirmed) = (Vec::new(), 0);
        while session.step() {
            let world = session.world();
            let Some(leader) = leader(world) else { continue };
            let others = world.up().iter().filter(|node| *node != leader);
            assert!(others.clone().all(|node| (1..9).all(|p| world.cluster().holders(node, p).is_none())));
            let now = uncommitted(world, leader);
            for (position, count) in before {
                match now.iter().find(|(other, _)| *other == position) {
                    Some((_, later)) => assert!(*later >= count, "{protocol} {position}"),
                    None => {
                        assert!(count >= 2, "{protocol} confirms {position} after {count}");
                        confirmed += 1;
                    }
                }
            }
            assert!(now.first().is_none_or(|(_, count)| *count < 3), "{protocol}: {now:?}");
            before = now;
        }
        assert!(confirmed > 50 || protocol == "paxos", "{protocol}: {confirmed}");
    }
}

#[test]
fn a_leader_with_one_follower_counts_two_holders() {
    for protocol in LEADER_BASED.into_iter().filter(|protocol| *protocol != "paxos") {
        let mut unpartitioned = session(protocol, json!([]));
        unpartitioned.play(1_000_000, u32::MAX);
        let old = leader(unpartitioned.world()).expect(protocol);
        let follower = (old.0 + 2) % 5;
        let cut = json!([{ "at_ms": 1000, "do": "partition", "groups": [[old.0, follower]] }]);
        let mut session = session(protocol, cut);
        session.play(1_100_000, u32::MAX);
        let counts: Vec<usize> = uncommitted(session.world(), old).into_iter().map(|(_, count)| count).collect();
        assert!(counts.contains(&2) && counts.iter().all(|count| *count <= 2), "{protocol}: {counts:?}");
    }
}

/// Returns the largest number of replies that `node` still needs for any quorum.
fn missing(world: &World, node: NodeId) -> Option<usize> {
    let missing = |wait: &Wait| match wait {
        Wait::Quorum { have, need, .. } => Some(need.saturating_sub(have.len())),
        _ => None,
    };
    world.cluster().waits(node).iter().filter_map(missing).max()
}

#[test]
fn a_node_leads_when_its_last_supporter_answers() {
    for protocol in LEADER_BASED {
        let crash = json!([{ "at_ms": 1000, "do": "crash", "node": 0 }, { "at_ms": 1000, "do": "crash", "node": 1 }]);
        let mut session = session(protocol, crash);
        let (mut before, mut elected) = ([(false, None); 5], 0);
        while session.step() {
            let world = session.world();
            for node in world.up().iter() {
                let leads = world.cluster().summary(node).is_some_and(|summary| summary.leads);
                let (led, missed) = std::mem::replace(&mut before[node.index()], (leads, missing(world, node)));
                // VR's first primary needs no election.
                if leads && !led && !(protocol == "vr" && world.now() == 0) {
                    assert_eq!(missed, Some(1), "{protocol} {node}");
                    elected += 1;
                }
            }
        }
        assert!(elected > 0, "{protocol}");
    }
}
