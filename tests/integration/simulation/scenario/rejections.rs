//! Tests the errors for invalid scenario files. Each error names the field's path and the expected value. Errors in the
//! script are tested in `script_rejections.rs`.

use consensus_protocols::protocol::SettingKind;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Links, Scenario, Scheduler, bounds};
use serde_json::{Value, json};
use std::error::Error;
use test_support::scenario_files::{
    DOCUMENTED, assert_rejected, assert_rejected_with, assert_step_rejected, assert_text_rejected, documented, network,
    read, smallest, with, without,
};

// ---------------------------------------------------------------- JSON syntax and size

#[test]
fn invalid_json_is_rejected_with_its_location() {
    assert_text_rejected("", "not JSON: the text is empty");
    assert_text_rejected("{\n \"version\": 1,,", "not JSON: key must be a string at line 2 column 15");
    assert_text_rejected("{} {}", "not JSON: trailing characters at line 1 column 4");
    assert_text_rejected(
        b"{\"a\": \"\0\xff\"}",
        "the file is not text, or is UTF-16 without a byte order mark; save it as plain text in UTF-8",
    );
    assert_text_rejected("[".repeat(100_000), "not JSON: recursion limit exceeded at line 1 column 128");
    assert_text_rejected("[1]", "the scenario: expected an object, found an array of 1");
    assert_text_rejected("null", "the scenario: expected an object, found null");
}

#[test]
fn a_byte_order_mark_is_ignored() {
    Scenario::try_from_json(format!("\u{feff}{DOCUMENTED}")).unwrap();
}

#[test]
fn a_file_past_one_mebibyte_is_rejected() {
    let padded = |len: usize| format!("{DOCUMENTED}{}", " ".repeat(len - DOCUMENTED.len()));
    Scenario::try_from_json(padded(bounds::FILE_BYTES)).unwrap();
    assert_text_rejected(padded(bounds::FILE_BYTES + 1), "the file has 1048577 bytes; at most 1048576 are read");
}

#[test]
fn a_field_that_is_given_twice_is_rejected() {
    let twice = |name: &str, message: &str| {
        let field = format!("\"{name}\":");
        let text = DOCUMENTED.replacen(&field, &format!("\"{name}\": 0, {field}"), 1);
        let found = Scenario::try_from_json(text).expect_err(message).to_string();
        assert!(found.starts_with(&format!("{message} at line ")), "{found}");
    };
    twice("seed", "seed: given twice");
    twice("pre_vote", "settings.pre_vote: given twice");
    twice("gst_ms", "network.gst_ms: given twice");
    twice("think_ms", "clients.think_ms: given twice");
    twice("value", "script[0].value: given twice");
    twice("quiescent", "stop.quiescent: given twice");
    let escaped = DOCUMENTED.replacen("\"seed\":", "\"\\u0073eed\": 0, \"seed\":", 1);
    assert_text_rejected(escaped, "seed: given twice at line 7 column 24");
}

#[test]
fn an_error_is_always_one_short_line() {
    let long = "x\n\u{1b}[31m".repeat(10_000);
    for file in [
        with(documented(), &format!("/{long}"), json!(1)),
        with(documented(), &format!("/settings/{long}"), json!(1)),
        with(documented(), "/protocol", json!(long)),
        with(documented(), "/network/model", json!("x\ny")),
        with(documented(), "/nodes", json!(1e300)),
        with(documented(), "/nodes", json!(vec![1; 10_000])),
    ] {
        let message = read(&file).unwrap_err();
        assert!(!message.contains(char::is_control) && message.len() < 500, "{message}");
    }
}

// ---------------------------------------------------------------- top-level fields

#[test]
fn unknown_fields_are_rejected_by_name() {
    let top = "$schema, version, title, watch, protocol, variant, nodes, seed, settings, network, disk, clients, script, \
               opens_at_ms, stop";
    assert_rejected_with("/sed", json!(1), &format!("sed: unknown field; a scenario has {top}"));
    assert_rejected_with(
        "/network/los",
        json!(0.1),
        "network.los: unknown field; network has model, min_ms, delta_ms, gst_ms, drift_ppm, loss, duplication, \
         scheduler, links",
    );
    assert_rejected_with("/disk", json!({ "min_ms": 1 }), "disk.min_ms: unknown field; disk has min_us, max_us");
    assert_rejected_with(
        "/clients/ops",
        json!(1),
        "clients.ops: unknown field; clients has count, operations, state_machine, think_ms, timeout_ms, \
         partitioned, asks_all",
    );
    assert_rejected_with("/stop/after", json!(1), "stop.after: unknown field; stop has at_ms, events, quiescent");
    assert_rejected_with("/script/2/node", json!(1), "script[2].node: unknown field; heal has at_ms, do, optional");
    assert_rejected_with(
        "/script/0/vlaue",
        json!(1),
        "script[0].vlaue: unknown field; propose has at_ms, do, node, value, retry, optional",
    );
    assert_step_rejected(
        json!({ "do": "drop", "match": { "form": 1 } }),
        "script[0].match.form: unknown field; match has from, to, kind, skip",
    );
}

#[test]
fn missing_fields_are_named_with_what_is_expected() {
    let missing = |pointer: &str, message: &str| assert_rejected(&without(documented(), pointer), message);
    missing("/version", "version: missing; expected 1, the version of the format");
    missing("/nodes", "nodes: missing; expected a number from 1 to 25");
    missing("/network", "network: missing; expected an object with a model");
    missing(
        "/network/model",
        "network.model: missing; expected one of synchronous, partially-synchronous, asynchronous",
    );
    missing("/clients/count", "clients.count: missing; expected a number from 1 to 100");
    missing("/clients/operations", "clients.operations: missing; expected a number from 1 to 1000000");
    missing("/stop", "stop: missing; expected an object with at least one of at_ms, events and quiescent");
    missing("/script/0/node", "script[0].node: missing; expected a node from 0 to 4");
    missing("/script/0/value", "script[0].value: missing; expected a string of at most 256 bytes");
    missing("/script/1/groups", "script[1].groups: missing; expected an array of groups of nodes");
    let message = read(&without(documented(), "/protocol")).unwrap_err();
    assert!(message.starts_with("protocol: missing; expected one of ") && message.contains("raft"), "{message}");
    let message = read(&without(documented(), "/script/0/do")).unwrap_err();
    assert!(message.starts_with("script[0].do: missing; expected one of propose, crash, "), "{message}");
}

#[test]
fn another_version_is_rejected_before_anything_else() {
    let later = with(with(documented(), "/version", json!(2)), "/new_field", json!(true));
    assert_rejected(&later, "version: expected 1, the version of the format, found 2");
    assert_rejected_with("/version", json!("1"), "version: expected 1, the version of the format, found \"1\"");
}

#[test]
fn invalid_top_level_values_are_rejected() {
    assert_rejected_with("/title", json!(3), "title: expected a string of at most 200 characters, found 3");
    assert_rejected_with(
        "/title",
        json!("ö".repeat(201)),
        "title: expected a string of at most 200 characters, found a string of 402 bytes",
    );
    for (value, found) in [
        (json!(0), "0"),
        (json!(26), "26"),
        (json!(-1), "-1"),
        (json!(2.5), "2.5"),
        (json!(3.5), "3.5"),
        (json!("3"), "\"3\""),
        (json!(null), "null"),
        (json!(true), "true"),
        (json!([3]), "an array of 1"),
        (json!({}), "an object"),
    ] {
        assert_rejected_with("/nodes", value, &format!("nodes: expected a number from 1 to 25, found {found}"));
    }
    assert_rejected_with("/seed", json!(-1), "seed: expected an integer from 0 to 18446744073709551615, found -1");
    assert_rejected_with(
        "/seed",
        json!(18_446_744_073_709_551_616.0_f64),
        "seed: expected an integer from 0 to 18446744073709551615, found 1.8446744073709552e+19",
    );
    assert_rejected_with("/settings", json!([]), "settings: expected an object, found an array of 0");
    assert_rejected_with("/network", json!("fast"), "network: expected an object, found \"fast\"");
    assert_rejected_with("/disk", json!(1), "disk: expected an object, found 1");
    assert_rejected_with("/clients", json!(2), "clients: expected an object, found 2");
    assert_rejected_with("/script", json!({}), "script: expected an array of steps, found an object");
    assert_rejected_with("/script/0", json!("heal"), "script[0]: expected an object, found \"heal\"");
    assert_rejected_with("/stop", json!(null), "stop: expected an object, found null");
}

#[test]
fn unknown_protocols_and_variants_are_rejected_with_the_valid_choices() {
    let ids: Vec<_> = registry::ALL.iter().map(|info| info.id).collect();
    assert_rejected_with(
        "/protocol",
        json!("rafft"),
        &format!("protocol: expected one of {}, found \"rafft\"", ids.join(", ")),
    );
    let mut variants = vec!["correct"];
    variants.extend(registry::find("raft").unwrap().variants.iter().map(|variant| variant.id));
    assert_rejected_with(
        "/variant",
        json!("right"),
        &format!("variant: expected one of {}, found \"right\"", variants.join(", ")),
    );
    assert_rejected_with("/variant", json!(1), &format!("variant: expected one of {}, found 1", variants.join(", ")));
}

// ---------------------------------------------------------------- settings

#[test]
fn an_unknown_setting_is_rejected_with_the_valid_choices() {
    let names: Vec<_> = registry::find("raft").unwrap().settings.iter().map(|setting| setting.name).collect();
    assert_rejected_with(
        "/settings/pre_vot",
        json!(true),
        &format!("settings.pre_vot: raft has no such setting; it has {}, preset", names.join(", ")),
    );
}

#[test]
fn a_setting_of_the_wrong_type_or_out_of_its_bounds_is_rejected() {
    let mut kinds = [0; 3];
    for info in registry::ALL {
        for setting in info.settings {
            let name = setting.name;
            let assert_rejected = |value: Value, expected: &str| {
                let found = match &value {
                    Value::Array(items) => format!("an array of {}", items.len()),
                    other => other.to_string(),
                };
                let file = with(smallest(), "/protocol", json!(info.id));
                let file = with(with(file, "/settings", json!({})), &format!("/settings/{name}"), value);
                assert_rejected(&file, &format!("settings.{name}: expected {expected}, found {found}"));
            };
            match setting.kind {
                SettingKind::Flag { .. } => {
                    kinds[0] += 1;
                    assert_rejected(json!(1), "true or false");
                    assert_rejected(json!("true"), "true or false");
                }
                SettingKind::Integer { min, max, default } => {
                    kinds[1] += 1;
                    assert!(min <= default && default <= max, "{name}'s default");
                    let expected = format!("an integer from {min} to {max}");
                    assert_rejected(json!(max + 1), &expected);
                    assert_rejected(json!(min as i64 - 1), &expected);
                    assert_rejected(json!(min as f64 + 0.5), &expected);
                    assert_rejected(json!(true), &expected);
                }
                SettingKind::Timeout { min, max, default: (low, high) } => {
                    kinds[2] += 1;
                    assert!(min <= low && low <= high && high <= max, "{name}'s default");
                    let expected = format!("[low, high] with {min} <= low <= high <= {max}");
                    assert_rejected(json!([max, min]), &expected);
                    assert_rejected(json!([min, max + 1]), &expected);
                    assert_rejected(json!([min as i64 - 1, max]), &expected);
                    assert_rejected(json!([min]), &expected);
                    assert_rejected(json!([min, min, max]), &expected);
                    assert_rejected(json!(min), &expected);
                }
            }
        }
    }
    assert!(kinds.iter().all(|&count| count > 0), "every kind of setting has been tried: {kinds:?}");
}

#[test]
fn a_cause_in_the_message_is_not_repeated_as_the_source() {
    let file = with(smallest(), "/settings", json!({ "heartbeat_ms": 150, "election_timeout_ms": [150, 300] }));
    let error = Scenario::try_from_json(file.to_string()).unwrap_err();
    assert!(error.to_string().starts_with("settings: heartbeat_ms must be less than "), "{error}");
    assert!(error.source().is_none());
}

#[test]
fn incompatible_settings_are_rejected_by_the_protocol() {
    let sequencer = with(with(smallest(), "/protocol", json!("sequencer")), "/settings", json!({ "sequencer": 3 }));
    assert_rejected(&sequencer, "settings: sequencer must be one of the 3 nodes, not node 3");
    read(&with(sequencer, "/nodes", json!(4))).unwrap();
    let raft = with(documented(), "/settings", json!({ "heartbeat_ms": 150, "election_timeout_ms": [150, 300] }));
    let message = read(&raft).unwrap_err();
    assert!(message.starts_with("settings: heartbeat_ms must be less than "), "{message}");
}

#[test]
fn every_protocol_takes_its_defaults_and_every_variant() {
    for info in registry::ALL {
        for model in ["synchronous", "partially-synchronous", "asynchronous"] {
            let file = with(network(json!({ "model": model })), "/protocol", json!(info.id));
            let scenario = read(&file).unwrap_or_else(|error| panic!("{} {model}: {error}", info.id));
            assert_eq!(scenario.setup().delta, (model == "synchronous").then_some(50_000));
            for variant in info.variants {
                let scenario = read(&with(file.clone(), "/variant", json!(variant.id))).unwrap();
                assert_eq!(scenario.setup().variant, variant.id);
            }
        }
    }
}

// ---------------------------------------------------------------- network and disk

#[test]
fn values_of_the_network_out_of_their_bounds_are_rejected() {
    assert_rejected_with(
        "/network/model",
        json!("async"),
        "network.model: expected one of synchronous, partially-synchronous, asynchronous, found \"async\"",
    );
    assert_rejected_with(
        "/network/min_ms",
        json!(51),
        "network.min_ms: expected a number of milliseconds (no more than delta_ms) from 0 to 50, found 51",
    );
    assert_rejected(
        &network(json!({ "model": "asynchronous", "min_ms": 600_001 })),
        "network.min_ms: expected a number of milliseconds from 0 to 600000, found 600001",
    );
    assert_rejected_with(
        "/network/delta_ms",
        json!(0),
        "network.delta_ms: expected a number of milliseconds from 1 to 600000, found 0",
    );
    assert_rejected_with(
        "/network/delta_ms",
        json!(600_001),
        "network.delta_ms: expected a number of milliseconds from 1 to 600000, found 600001",
    );
    assert_rejected_with(
        "/network/gst_ms",
        json!(86_400_001),
        "network.gst_ms: expected a number of milliseconds from 0 to 86400000, found 86400001",
    );
    assert_rejected_with(
        "/network/drift_ppm",
        json!(100_001),
        "network.drift_ppm: expected parts per million from 0 to 100000, found 100001",
    );
    for name in ["loss", "duplication"] {
        for (value, found) in
            [(json!(1.5), "1.5"), (json!(-0.1), "-0.1"), (json!(2), "2"), (json!(-1), "-1"), (json!("1"), "\"1\"")]
        {
            let message = format!("network.{name}: expected a number from 0 to 1, found {found}");
            assert_rejected_with(&format!("/network/{name}"), value, &message);
        }
        let message = format!("network.{name}: expected at most six decimal places, found 1e-7");
        assert_rejected_with(&format!("/network/{name}"), json!(1e-7), &message);
    }
}

#[test]
fn a_field_that_the_model_has_no_use_for_is_rejected() {
    let assert_unused = |model: &str, name: &str, value: Value, users: &str| {
        let file = with(network(json!({ "model": model })), &format!("/network/{name}"), value);
        assert_rejected(&file, &format!("network.{name}: the {model} model does not use it; it is for {users}"));
    };
    assert_unused("synchronous", "gst_ms", json!(0), "partially-synchronous");
    assert_unused("synchronous", "drift_ppm", json!(0), "partially-synchronous");
    assert_unused("synchronous", "loss", json!(0), "partially-synchronous and asynchronous");
    assert_unused("synchronous", "duplication", json!(0), "partially-synchronous and asynchronous");
    assert_unused("asynchronous", "delta_ms", json!(50), "synchronous and partially-synchronous");
    assert_unused("asynchronous", "gst_ms", json!(0), "partially-synchronous");
    assert_unused("asynchronous", "drift_ppm", json!(0), "partially-synchronous");
}

#[test]
fn links_in_order_reject_what_would_change_the_order() {
    let links = |more: Value| {
        let mut fields = json!({ "model": "asynchronous", "links": "in-order" });
        fields.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        network(fields)
    };
    assert_eq!(read(&links(json!({ "duplication": 0 }))).unwrap().network.links, Links::InOrder);
    assert_rejected(
        &links(json!({ "links": "sorted" })),
        "network.links: expected one of any-order, in-order, found \"sorted\"",
    );
    assert_rejected(
        &links(json!({ "scheduler": "manual" })),
        "network.links: only the random scheduler keeps messages in order",
    );
    assert_rejected(
        &links(json!({ "duplication": 0.1 })),
        "network.duplication: links in order deliver each message once",
    );
}

#[test]
fn schedulers_that_the_model_does_not_have_are_rejected() {
    let scheduler = |model: &str, scheduler: &str| network(json!({ "model": model, "scheduler": scheduler }));
    assert_rejected(
        &scheduler("asynchronous", "fair"),
        "network.scheduler: expected one of random, manual, adversary, found \"fair\"",
    );
    assert_eq!(read(&scheduler("asynchronous", "adversary")).unwrap().network.scheduler, Scheduler::Adversary);
    for model in ["synchronous", "partially-synchronous"] {
        assert_rejected(
            &scheduler(model, "adversary"),
            "network.scheduler: only the asynchronous model allows an adversary; use random",
        );
    }
    assert_rejected(
        &scheduler("synchronous", "manual"),
        "network.scheduler: the synchronous model enforces its own delays; manual is for partially-synchronous \
         and asynchronous",
    );
    assert_eq!(read(&scheduler("asynchronous", "manual")).unwrap().network.scheduler, Scheduler::Manual);
    assert_eq!(read(&scheduler("partially-synchronous", "manual")).unwrap().network.scheduler, Scheduler::Manual);
}

#[test]
fn disk_times_out_of_their_bounds_are_rejected() {
    assert_rejected_with(
        "/disk",
        json!({ "min_us": 1_000_001 }),
        "disk.min_us: expected a number of microseconds from 0 to 1000000, found 1000001",
    );
    assert_rejected_with(
        "/disk",
        json!({ "min_us": 7, "max_us": 6 }),
        "disk.max_us: expected a number of microseconds from 7 to 1000000, found 6",
    );
    assert_rejected_with(
        "/disk",
        json!({ "max_us": 1_000_001 }),
        "disk.max_us: expected a number of microseconds from 0 to 1000000, found 1000001",
    );
}

// ---------------------------------------------------------------- clients and stop

#[test]
fn values_of_the_clients_out_of_their_bounds_are_rejected() {
    assert_rejected_with("/clients/count", json!(0), "clients.count: expected a number from 1 to 100, found 0");
    assert_rejected_with("/clients/count", json!(101), "clients.count: expected a number from 1 to 100, found 101");
    assert_rejected_with(
        "/clients/operations",
        json!(0),
        "clients.operations: expected a number from 1 to 1000000, found 0",
    );
    assert_rejected_with(
        "/clients/operations",
        json!(1_000_001),
        "clients.operations: expected a number from 1 to 1000000, found 1000001",
    );
    assert_rejected_with(
        "/clients/state_machine",
        json!("queue"),
        "clients.state_machine: expected one of log, register, kv, found \"queue\"",
    );
    assert_rejected_with(
        "/clients/think_ms",
        json!(3_600_001),
        "clients.think_ms: expected a number of milliseconds from 0 to 3600000, found 3600001",
    );
    assert_rejected_with(
        "/clients/timeout_ms",
        json!(0),
        "clients.timeout_ms: expected a number of milliseconds from 1 to 3600000, found 0",
    );
}

#[test]
fn a_run_that_would_not_end_is_rejected() {
    for stop in [json!({}), json!({ "quiescent": false })] {
        assert_rejected_with(
            "/stop",
            stop,
            "stop: expected at least one of at_ms, events and quiescent, found none of them",
        );
    }
    assert_rejected_with(
        "/stop/at_ms",
        json!(0),
        "stop.at_ms: expected a number of milliseconds from 1 to 86400000, found 0",
    );
    assert_rejected_with(
        "/stop/at_ms",
        json!(86_400_001),
        "stop.at_ms: expected a number of milliseconds from 1 to 86400000, found 86400001",
    );
    assert_rejected_with("/stop/events", json!(0), "stop.events: expected a number from 1 to 2000000, found 0");
    assert_rejected_with(
        "/stop/events",
        json!(2_000_001),
        "stop.events: expected a number from 1 to 2000000, found 2000001",
    );
    assert_rejected_with("/stop/quiescent", json!(1), "stop.quiescent: expected true or false, found 1");
}
