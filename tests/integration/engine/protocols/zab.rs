//! Tests Zab's leader election under partial connectivity, and a follower's recovery after it loses its disk.

use consensus_engine::session::Session;
use consensus_simulation::scenario::Scenario;
use serde_json::{Value, json};
use test_support::harness::n;

/// n0, n1 and n3 reach each other. n2 and n4 reach n3 only, and n4 has the best vote.
#[test]
fn a_quorum_elects_a_leader_although_the_best_vote_is_that_of_a_node_outside() {
    let disconnected_pairs = [(0, 2), (0, 4), (1, 2), (1, 4), (2, 4)];
    let cuts = disconnected_pairs.iter().flat_map(|(a, b)| [(a, b), (b, a)]);
    let mut script: Vec<_> = cuts.map(|(a, b)| json!({ "at_ms": 0, "do": "cut", "from": a, "to": b })).collect();
    script.push(json!({ "at_ms": 100, "do": "propose", "node": 0, "value": "x" }));
    let scenario = json!({
        "version": 1, "protocol": "zab", "nodes": 5, "network": { "model": "partially-synchronous" },
        "script": script, "stop": { "at_ms": 3_000 }
    });
    let session = super::runs::run(&scenario);
    let report = session.report();
    assert!(report.nodes.iter().all(|node| node.delivered == ["x"]), "{}", report.json());
}

/// Runs `script` until `stop_ms`, and returns the nodes that lead then. Fails if a vote ever reports a lost election.
fn leaders_without_lost_elections(nodes: u8, seed: u64, script: Vec<Value>, stop_ms: u64) -> Vec<u8> {
    let scenario = json!({
        "version": 1, "protocol": "zab", "nodes": nodes, "seed": seed, "script": script, "stop": {"at_ms": stop_ms},
        "network": {"model": "partially-synchronous", "links": "in-order"}
    });
    let mut session = Session::try_new(Scenario::try_from_json(scenario.to_string()).unwrap()).unwrap();
    let mut next_message = 0;
    while session.step() {
        let world = session.world();
        let first_unread = next_message;
        for (slot, flight) in world.in_flight().filter(|(_, flight)| flight.id >= first_unread) {
            next_message = next_message.max(flight.id + 1);
            let fields = world.cluster().message_fields(slot, &|_| String::new());
            assert!(fields.iter().all(|(name, _)| *name != "lost elections"), "{scenario}");
        }
    }
    let report = session.report();
    (0..nodes).filter(|node| report.nodes[usize::from(*node)].role == "LEADING").collect()
}

/// Returns a script that starts the nodes in `order`, the first at once and the others `gap_ms` apart.
fn start_one_by_one(order: &[u8], gap_ms: u64) -> Vec<Value> {
    let crashes = order[1..].iter().map(|node| json!({"at_ms": 0, "do": "crash", "node": node}));
    let start = |(turn, node): (u64, &u8)| json!({"at_ms": turn * gap_ms, "do": "restart", "node": node});
    crashes.chain((1..).zip(&order[1..]).map(start)).collect()
}

/// Reference: ZooKeeper, totalOrderPredicate
#[test]
fn nodes_that_start_one_by_one_elect_the_highest_id_of_the_first_quorum() {
    let orders: [&[u8]; 8] = [
        &[4, 3, 2, 1, 0],
        &[0, 1, 2, 3, 4],
        &[3, 0, 1, 4, 2],
        &[1, 4, 0, 2, 3],
        &[2, 1, 0],
        &[1, 0, 2],
        &[3, 1, 0, 2],
        &[5, 6, 0, 2, 1, 3, 4],
    ];
    for order in orders {
        let expected = *order[..=order.len() / 2].iter().max().unwrap();
        for (seed, gap_ms) in [(1, 3000), (2, 700), (3, 1300), (4, 8000)] {
            let stop_ms = gap_ms * order.len() as u64 + 1000;
            let leaders =
                leaders_without_lost_elections(order.len() as u8, seed, start_one_by_one(order, gap_ms), stop_ms);
            assert_eq!(leaders, [expected], "{order:?}, {gap_ms} ms apart");
        }
    }
}

/// Every node has the same history, so the highest id leads again, however long it has been without a quorum.
#[test]
fn waiting_for_a_restart_or_for_a_partition_to_heal_loses_no_election() {
    let at = |at_ms: u64, verb: &str, node: u8| json!({"at_ms": at_ms, "do": verb, "node": node});
    let split = json!({"at_ms": 1000, "do": "partition", "groups": [[4, 3], [2, 1], [0]]});
    let heal = json!({"at_ms": 9000, "do": "heal"});
    let scripts = [
        vec![at(1000, "crash", 0), at(1000, "crash", 1), at(1000, "crash", 2), at(9000, "restart", 1)],
        vec![split.clone(), heal.clone()],
        // The restarted node is in an earlier round than the others.
        vec![split, at(2000, "crash", 3), at(2000, "crash", 4), at(3000, "restart", 4), heal],
    ];
    for script in scripts {
        for seed in 1..=5 {
            assert_eq!(leaders_without_lost_elections(5, seed, script.clone(), 11_000), [4], "{script:?}, seed {seed}");
        }
    }
}

/// Only n5 hears n6, which has the best vote, and neither of them hears a quorum.
#[test]
fn a_candidate_learns_of_a_failed_round_through_other_nodes() {
    let is_linked = |a: u8, b: u8| a.max(b) <= 3 || a.abs_diff(b) == 1;
    let pairs = (0..7).flat_map(|a| (0..7).map(move |b| (a, b)));
    let cuts = pairs.filter(|(a, b)| a != b && !is_linked(*a, *b));
    let mut script: Vec<_> = cuts.map(|(a, b)| json!({"at_ms": 0, "do": "cut", "from": a, "to": b})).collect();
    script.push(json!({"at_ms": 100, "do": "propose", "node": 0, "value": "x"}));
    let scenario = json!({
        "version": 1, "protocol": "zab", "nodes": 7, "network": {"model": "partially-synchronous"},
        "script": script, "stop": {"at_ms": 8_000}
    });
    let report = super::runs::run(&scenario).report();
    assert!(report.nodes[..4].iter().all(|node| node.delivered == ["x"]), "{}", report.json());
}

/// A node that has lost its disk rejoins, although its leader remembers the names of its earlier channels.
#[test]
fn a_follower_rejoins_after_any_sequence_of_restarts_and_lost_disks() {
    for disks in [&["lost"][..], &["kept", "lost"], &["kept", "lost", "kept"], &["kept", "kept", "lost", "lost"]] {
        let restart = |(round, disk): (u64, &&str)| {
            let at_ms = 5000 * round;
            [
                json!({"at_ms": at_ms, "do": "crash", "node": 0}),
                json!({"at_ms": at_ms + 500, "do": "restart", "node": 0, "disk": disk}),
            ]
        };
        let script: Vec<_> = (1..).zip(disks).flat_map(restart).collect();
        let scenario = json!({
            "version": 1, "protocol": "zab", "nodes": 3, "seed": 1, "network": {"model": "partially-synchronous"},
            "clients": {"count": 1, "operations": 5}, "script": script, "stop": {"at_ms": 25_000}
        });
        let mut session = Session::try_new(Scenario::try_from_json(scenario.to_string()).unwrap()).unwrap();
        while session.step() {}
        let applied = |node| session.world().application(n(node)).applied;
        assert!(applied(1) >= 5);
        assert_eq!(applied(0), applied(1), "{disks:?}");
    }
}
