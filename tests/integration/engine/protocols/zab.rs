//! Tests Zab's leader election under partial connectivity, and a follower's recovery after it loses its disk.

use consensus_engine::{Scenario, Session};
use serde_json::json;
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
        let mut session = Session::new(Scenario::from_json(scenario.to_string()).unwrap()).unwrap();
        while session.step() {}
        let applied = |node| session.world().application(n(node)).applied;
        assert!(applied(1) >= 5);
        assert_eq!(applied(0), applied(1), "{disks:?}");
    }
}
