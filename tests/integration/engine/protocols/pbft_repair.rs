//! Tests how a PBFT replica catches up on missed messages while the clients are idle. The numbered deviations from the
//! paper are listed in `docs/deviations.md`.

use crate::protocols::byzantine::run;
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use serde_json::{Value, json};

fn delivered(session: &Session, node: u8) -> u64 {
    session.world().application(NodeId(node)).applied
}

fn sent(session: &Session) -> u64 {
    session.world().message_counts().iter().map(|counts| counts.sent).sum()
}

/// Runs `script` on four replicas, with a workload of a single command.
fn scripted(script: &Value, until_ms: u64) -> Session {
    let overrides = json!({"script": script, "clients": {"count": 1, "operations": 1}, "stop": {"at_ms": until_ms}});
    run("pbft", 4, "synchronous", overrides)
}

/// Deviation 7. A replica that has lost its disk sends `STATUS` until it has heard from every other replica, and so
/// gets the log back. In the source: Recovery is left out (§4). Reason: An idle cluster sends nothing by itself. The
/// replica may still vote twice, so safety is not guaranteed.
#[test]
fn a_replica_that_has_lost_its_disk_catches_up_in_an_idle_cluster() {
    for node in [0, 3] {
        let script = json!([
            {"at_ms": 2000, "do": "crash", "node": node},
            {"at_ms": 2100, "do": "restart", "node": node, "disk": "lost"}
        ]);
        let (soon, later) = (scripted(&script, 4000), scripted(&script, 9000));
        assert_eq!(delivered(&soon, node), 1, "n{node}");
        assert_eq!(sent(&soon), sent(&later), "the cluster falls silent again");
    }
}

/// n4 votes on sequence number 1 in view 0 and enters view 1. It is then partitioned away while the others execute that
/// sequence number.
#[test]
fn a_vote_of_an_old_view_does_not_hide_that_a_replica_is_behind() {
    let deliver = |pattern: Value| json!({"do": "deliver", "match": pattern, "count": "all"});
    let deliver_all = |kind: &str| deliver(json!({"kind": kind}));
    let fire = |node: u8, timer: &str| json!({"do": "fire", "node": node, "timer": timer});
    let mut script = vec![json!({"do": "propose", "node": 0, "value": "x"})];
    script.extend([2, 3, 4].map(|to| deliver(json!({"kind": "PRE-PREPARE", "to": to}))));
    script.push(deliver(json!({"kind": "PREPARE", "from": 4})));
    script.extend([json!({"do": "drop", "match": {}, "count": "all"}), fire(2, "View"), fire(3, "View")]);
    script.extend(["VIEW-CHANGE", "VIEW-CHANGE", "NEW-VIEW"].map(deliver_all));
    script.push(json!({"do": "partition", "groups": [[4]]}));
    script.extend(["REQUEST", "PRE-PREPARE", "PREPARE", "COMMIT"].map(deliver_all));
    script.extend([json!({"do": "crash", "node": 0}), json!({"do": "heal"}), fire(1, "Retry")]);
    script.extend(["STATUS", "STATUS", "EXECUTED"].map(deliver_all));
    let overrides = json!({"network": {"model": "asynchronous", "scheduler": "manual"}, "disk": {"min_us": 0, "max_us": 0},
        "clients": null, "script": script});
    assert_eq!(delivered(&run("pbft", 5, "asynchronous", overrides), 4), 1);
}

/// Deviation 8. A replica that waits for a new view sends `STATUS` to all after each `retry_ms`, without end if no
/// other replica follows it. In the source: It accepts only `CHECKPOINT`, `VIEW-CHANGE` and `NEW-VIEW` messages (§4.4),
/// and starts its timer only once it has 2f + 1 `VIEW-CHANGE` messages (§4.5.2). Retransmission is left out (§4).
/// Reason: It cannot tell whether the others have stayed or their messages were lost. The answers keep its log up to
/// date.
#[test]
fn a_backup_that_has_left_its_view_alone_keeps_asking_and_keeps_up() {
    let script = json!([
        {"at_ms": 0, "do": "partition", "groups": [[3]]},
        {"at_ms": 0, "do": "propose", "node": 3, "value": "x"},
        {"at_ms": 1000, "do": "heal"},
        {"at_ms": 5000, "do": "propose", "node": 0, "value": "y"}
    ]);
    let (soon, later) = (scripted(&script, 7000), scripted(&script, 9000));
    let summary = later.world().cluster().summary(NodeId(3)).unwrap();
    assert_eq!((summary.role, summary.epoch, delivered(&soon, 3)), ("view change", 1, 3));
    assert!(sent(&later) > sent(&soon));
}

/// The Byzantine node's second twin sends its request to only two backups. They wait for it to be executed, so the
/// primary must learn of it before they time out.
#[test]
fn a_request_that_only_backups_get_does_not_depose_an_honest_primary() {
    let script = ["red", "blue"].map(|value| json!({"at_ms": 10, "do": "propose", "node": 0, "value": value}));
    let overrides = json!({
        "settings": {"view_timeout_ms": [70, 80], "liars": 1}, "clients": null, "script": script, "stop": {"at_ms": 2000},
        "network": {"model": "synchronous", "min_ms": 5, "delta_ms": 10}
    });
    let session = run("pbft", 5, "synchronous", overrides);
    let summaries = (1..5).map(|node| session.world().cluster().summary(NodeId(node)).unwrap());
    assert_eq!(summaries.map(|summary| summary.epoch).collect::<Vec<_>>(), [1; 4]);
    assert_eq!(delivered(&session, 1), 2);
}
