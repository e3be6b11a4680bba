//! Tests the errors for an invalid script in a scenario file.

use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::Names;
use serde_json::{Value, json};
use test_support::scenario_files::{
    assert_rejected, assert_rejected_with, assert_step_rejected, assert_text_rejected, documented, manual, smallest,
    step, with,
};

#[test]
fn a_script_that_is_too_long_is_rejected() {
    // Use the shortest possible steps, so that the file stays below the size limit.
    let script = vec!["0"; 100_001].join(",");
    let file = smallest().to_string().replacen('{', &format!("{{\"script\":[{script}],"), 1);
    assert_text_rejected(file, "script: expected at most 100000 steps, found 100001");
}

#[test]
fn unknown_verbs_are_rejected_with_the_valid_choices() {
    let verbs = "propose, crash, restart, pause, resume, partition, heal, cut, join, drop, duplicate, delay, slow, \
                 skew, destabilize, stabilize, start-adversary, stop-adversary, deliver, fire, settle, disable-tcp, \
                 fix-delay, expect";
    assert_rejected_with(
        "/script/2/do",
        json!("mend"),
        &format!("script[2].do: expected one of {verbs}, found \"mend\""),
    );
    assert_rejected_with("/script/2/do", json!(3), &format!("script[2].do: expected one of {verbs}, found 3"));
    // `hold-message` is valid only as a user's intervention, not in a script.
    assert_rejected_with(
        "/script/2/do",
        json!("hold-message"),
        &format!("script[2].do: expected one of {verbs}, found \"hold-message\""),
    );
}

#[test]
fn times_out_of_bounds_or_order_are_rejected() {
    assert_rejected_with(
        "/script/0/at_ms",
        json!(-1),
        "script[0].at_ms: expected a number of milliseconds from 0 to 86400000, found -1",
    );
    assert_rejected_with(
        "/script/2/at_ms",
        json!(86_400_001),
        "script[2].at_ms: expected a number of milliseconds from 3000 to 86400000 (times do not decrease along a \
         script), found 86400001",
    );
    assert_rejected_with(
        "/script/2/at_ms",
        json!(2_999),
        "script[2].at_ms: expected a number of milliseconds from 3000 to 86400000 (times do not decrease along a \
         script), found 2999",
    );
    let with_untimed_step = json!([{ "at_ms": 9, "do": "heal" }, { "do": "heal" }, { "at_ms": 8, "do": "heal" }]);
    assert_rejected(
        &manual(with_untimed_step),
        "script[2].at_ms: expected a number of milliseconds from 9 to 86400000 (times do not decrease along a \
         script), found 8",
    );
}

#[test]
fn nodes_that_the_cluster_does_not_have_are_rejected() {
    assert_rejected_with("/script/0/node", json!(7), "script[0].node: expected a node from 0 to 4, found 7");
    for verb in ["crash", "restart", "pause", "resume"] {
        assert_step_rejected(json!({ "do": verb, "node": 3 }), "script[0].node: expected a node from 0 to 2, found 3");
    }
    assert_step_rejected(
        json!({ "do": "crash", "node": "0" }),
        "script[0].node: expected a node from 0 to 2, found \"0\"",
    );
    for verb in ["cut", "join"] {
        let from = json!({ "do": verb, "from": 3, "to": 1 });
        assert_step_rejected(from, "script[0].from: expected a node from 0 to 2, found 3");
        let to = json!({ "do": verb, "from": 1, "to": -1 });
        assert_step_rejected(to, "script[0].to: expected a node from 0 to 2, found -1");
        let same = json!({ "do": verb, "from": 1, "to": 1 });
        assert_step_rejected(same, "script[0].to: expected a node other than from, found 1");
    }
    for end in ["from", "to"] {
        let message = format!("script[0].match.{end}: expected a node from 0 to 2, found 9");
        assert_step_rejected(json!({ "do": "drop", "match": { end: 9 } }), &message);
    }
    let alone = with(step(json!({ "do": "crash", "node": 1 })), "/nodes", json!(1));
    assert_rejected(&alone, "script[0].node: expected node 0, the only one, found 1");
}

#[test]
fn invalid_partition_groups_are_rejected() {
    let groups = |groups: Value, message: &str| {
        assert_step_rejected(json!({ "do": "partition", "groups": groups }), &format!("script[0].groups{message}"));
    };
    groups(json!(3), ": expected an array of groups of nodes, found 3");
    groups(json!([]), ": expected at least one group");
    groups(json!([1]), "[0]: expected an array of nodes, found 1");
    groups(json!([[0], []]), "[1]: expected at least one node");
    groups(json!([[0], [1, 3]]), "[1][1]: expected a node from 0 to 2, found 3");
    groups(json!([[0], [1, 0]]), "[1][1]: expected each node once, found 0 again");
    groups(json!([[2, 2]]), "[0][1]: expected each node once, found 2 again");
}

#[test]
fn invalid_step_fields_are_rejected() {
    assert_step_rejected(
        json!({ "do": "propose", "node": 0, "value": "é".repeat(129) }),
        "script[0].value: expected a string of at most 256 bytes, found a string of 258 bytes",
    );
    assert_step_rejected(
        json!({ "do": "propose", "node": 0, "value": 5 }),
        "script[0].value: expected a string of at most 256 bytes, found 5",
    );
    assert_step_rejected(
        json!({ "do": "restart", "node": 0, "disk": "wiped" }),
        "script[0].disk: expected one of kept, lost, found \"wiped\"",
    );
    for verb in ["drop", "duplicate", "deliver"] {
        for (count, found) in [(json!(0), "0"), (json!(1_000_001), "1000001"), (json!("every"), "\"every\"")] {
            let message = format!("script[0].count: expected a number from 1 to 1000000 or \"all\", found {found}");
            assert_step_rejected(json!({ "do": verb, "count": count }), &message);
        }
        let message = "script[0].match: expected an object, found \"all\"";
        assert_step_rejected(json!({ "do": verb, "match": "all" }), message);
    }
    assert_step_rejected(
        json!({ "do": "delay" }),
        "script[0].by_ms: missing; expected a number of milliseconds from 1 to 600000",
    );
    assert_step_rejected(
        json!({ "do": "delay", "by_ms": 0 }),
        "script[0].by_ms: expected a number of milliseconds from 1 to 600000, found 0",
    );
    assert_step_rejected(
        json!({ "do": "slow", "node": 0, "by_ms": 600_001 }),
        "script[0].by_ms: expected a number of milliseconds from 0 to 600000, found 600001",
    );
    assert_step_rejected(
        json!({ "do": "slow", "node": 0, "to": 0, "by_ms": 1 }),
        "script[0].to: expected a node other than node, found 0",
    );
    assert_step_rejected(json!({ "do": "skew", "node": 0 }), "script[0]: expected by_ms, ppm or both");
    assert_step_rejected(
        json!({ "do": "skew", "node": 0, "by_ms": -86_400_001 }),
        "script[0].by_ms: expected a number of milliseconds from -86400000 to 86400000, found -86400001",
    );
    assert_step_rejected(
        json!({ "do": "skew", "node": 0, "ppm": 100_001 }),
        "script[0].ppm: expected parts per million from -100000 to 100000, found 100001",
    );
}

#[test]
fn kinds_and_timers_that_the_protocol_does_not_have_are_rejected() {
    let names = Names::of(registry::find("raft").unwrap());
    assert_step_rejected(
        json!({ "do": "drop", "match": { "kind": "Prepare" } }),
        &format!("script[0].match.kind: expected one of {}, found \"Prepare\"", names.kinds.join(", ")),
    );
    assert_step_rejected(
        json!({ "do": "fire", "node": 0, "timer": "Retry" }),
        &format!("script[0].timer: expected one of {}, found \"Retry\"", names.timers.join(", ")),
    );
    // Only case, spaces and hyphens may differ.
    assert_step_rejected(
        json!({ "do": "fire", "node": 0, "timer": "elections" }),
        &format!("script[0].timer: expected one of {}, found \"elections\"", names.timers.join(", ")),
    );
}

#[test]
fn manual_steps_are_rejected_under_other_schedulers() {
    for step in [json!({ "do": "deliver" }), json!({ "do": "settle" })] {
        let name = step["do"].as_str().unwrap();
        let message = format!("script[0].do: {name} needs the scheduler \"manual\" or \"adversary\"");
        assert_rejected(&with(documented(), "/script", json!([step])), &message);
    }
}
