//! Tests the message cost of Lamport's total order broadcast, and its behaviour after a crash. The numbered deviations
//! from the paper are listed in `docs/deviations.md`.

use consensus_engine::session::Session;
use serde_json::json;
use test_support::harness::n;

fn run(nodes: u8, script: serde_json::Value) -> Session {
    let scenario = json!({
        "version": 1, "protocol": "lamport", "nodes": nodes, "network": {"model": "synchronous"},
        "clients": {"count": 2, "operations": 10, "think_ms": 100}, "script": script, "stop": {"at_ms": 20_000}
    });
    super::runs::run(&scenario)
}

/// Deviation 2. A node always acknowledges. In the source: It may omit the acknowledgement if it has already sent a
/// later timestamp (footnote to rule 2). Reason: The acknowledgement also tells the sender that its message need not be
/// repeated.
#[test]
fn a_broadcast_costs_n_times_n_minus_one_messages() {
    for nodes in [2, 3, 5, 9] {
        let messages = run(nodes, json!([])).world().trace().messages.len();
        assert_eq!(messages, 20 * usize::from(nodes) * usize::from(nodes - 1), "{nodes} nodes");
    }
}

/// Deviation 4. A node writes each `Data` and `Ack` to its disk before it sends it. After a restart, the others repeat
/// their messages. In the source: Failures are outside its scope. Reason: A restarted node uses no timestamp twice, and
/// delivers the same order again.
#[test]
fn one_crash_stops_all_and_a_restart_repeats_the_same_order() {
    let crash = json!({"at_ms": 500, "do": "crash", "node": 2});
    let stopped = run(3, json!([crash]));
    assert!(stopped.world().application(n(0)).position < 10);
    assert_eq!(stopped.diagnosis().unwrap().cause.name(), "a node is missing");
    let resumed = run(3, json!([crash, {"at_ms": 3000, "do": "restart", "node": 2}]));
    let order = |node| {
        resumed.world().application(n(node)).delivered.iter().map(|delivery| delivery.command).collect::<Vec<_>>()
    };
    assert_eq!((order(2).len(), order(2)), (20, order(0)));
}
