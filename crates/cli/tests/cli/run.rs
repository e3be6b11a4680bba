//! Tests `consensus run`, which simulates a scenario and prints a JSON report.

use super::*;
use consensus_simulation::report::StreamedReport;

#[test]
fn a_brief_report_has_about_forty_lines() {
    let whole: Value = serde_json::from_str(&run_ok(&["run", &split_brain()])).unwrap();
    let text = run_ok(&["run", "--brief", &split_brain()]);
    let brief: Value = serde_json::from_str(&text).unwrap();
    assert!(text.lines().count() <= 40, "{text}");
    assert_eq!(brief["trace_hash"], whole["trace_hash"]);
    for (brief, whole) in brief["nodes"].as_array().unwrap().iter().zip(whole["nodes"].as_array().unwrap()) {
        assert_eq!((&brief["role"], &brief["committed"]), (&whole["role"], &whole["committed"]));
        assert_eq!(brief["applied"], whole["delivered"].as_array().unwrap().len());
    }
    let mut large_cluster = json!({ "version": 1, "protocol": "zab", "nodes": 25, "network": partially_synchronous(), "stop": { "at_ms": 3000 } });
    large_cluster["clients"] = json!({ "count": 3, "operations": 50 });
    let text = run_ok(&["run", "--brief", &file("crowd.json", large_cluster.to_string().as_bytes())]);
    assert!(text.lines().count() <= 47, "{text}");
}

/// Covers both a failed expectation and a run that is stopped early.
#[test]
fn a_run_can_stop_at_a_condition_or_a_step() {
    let script = json!([{ "at_ms": 3000, "do": "crash", "node": "leader" }, { "at_ms": 4000, "do": "expect", "that": { "crashes": 2 } }]);
    let path = file("expect.json", scenario("raft", partially_synchronous(), script, json!({})).to_json().as_bytes());
    let stopped = |arguments: &[&str]| {
        let output = execute(&[&["run", &path], arguments].concat());
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        (output.status.code().unwrap(), report["ended"]["at_ms"].as_u64().unwrap(), text(&output.stderr).to_owned())
    };
    assert_eq!(stopped(&[]), (4, 4000, "script[1]: expected at 4000 ms: two crashes have happened\n".to_owned()));
    assert_eq!(stopped(&["--until", r#"{"crashes": 1}"#]), (0, 3000, String::new()));
    assert_eq!(stopped(&["--at", "0"]), (0, 3000, String::new()));
    assert_eq!(stopped(&["--until", r#"{"crashes": 3}"#]).0, 4);
    assert_eq!(stopped(&["--at", "2"]).0, 4);
    let error = run_err(&["run", &path, "--until", r#"{"leader": 3}"#]);
    assert_eq!(
        error,
        "--until: leader: expected a node from 0 to 2, \"leader\", \"follower\", \"any\" or \"every\", found 3"
    );
}

#[test]
fn the_report_names_what_ran() {
    let more =
        json!({ "variant": "commit-older-term", "settings": { "pre_vote": false, "election_timeout_ms": [150, 300] } });
    let scenario = scenario("raft", partially_synchronous(), json!([]), more);
    let path = file("named.json", scenario.to_json().as_bytes());
    let report: Value = serde_json::from_slice(&execute(&["run", &path]).stdout).unwrap();
    assert_eq!((&report["protocol"], &report["variant"]), (&json!("raft"), &json!("commit-older-term")));
    assert_eq!(report["settings"], json!({ "pre_vote": false }), "only what differs from its default");
}

#[test]
fn a_violated_property_exits_with_3() {
    let info = registry::find("paxos").unwrap();
    let (name, seed) = (1..)
        .find_map(|seed| {
            let variant = info.variants[0].id;
            let outcome =
                consensus_checker::swarm::examine(&consensus_checker::swarm::generate(info, variant, seed)).ok()?;
            let safety = outcome.result.failure.filter(|failure| failure.event.is_some())?;
            Some((safety.property, seed))
        })
        .unwrap();
    let scenario = consensus_checker::swarm::generate(info, info.variants[0].id, seed);
    let path = file("violated.json", scenario.to_json().as_bytes());
    let output = execute(&["run", &path]);
    assert_eq!(output.status.code(), Some(3));
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let violated =
        report["properties"].as_array().unwrap().iter().find(|property| property["status"] == "violated").unwrap();
    assert!(violated["event"].is_u64() && violated["why"].is_string(), "{name}: {violated}");
}

fn long_run() -> String {
    repository("tests/released/4c40431/long-run.json")
}

#[test]
fn a_report_has_whole_lists() {
    let printed = run_ok(&["run", &long_run()]);
    let report: Value = printed.parse().unwrap();
    assert_eq!(report["nodes"][0]["delivered"].as_array().unwrap().len(), 4385);
    assert_eq!(report["nodes"][0]["log"][0]["position"], 1);
    assert_eq!(report.get("shortened"), None);
    let mut session = Session::try_new(Scenario::try_from_json(std::fs::read(long_run()).unwrap()).unwrap()).unwrap();
    session.run();
    assert!(printed.trim_end() == library_report(&session), "the library gives the same report");
    assert_eq!(
        run_ok(&["run", &long_run(), "--brief"]).trim_end(),
        StreamedReport::of(session.world(), None).brief_json()
    );
}

#[test]
fn a_shortened_report_names_the_lists_that_were_cut() {
    let whole: Value = run_ok(&["run", &long_run()]).parse().unwrap();
    let short: Value = run_ok(&["run", &long_run(), "--max-list", "10"]).parse().unwrap();
    for list in ["delivered", "log"] {
        let all = whole["nodes"][1][list].as_array().unwrap();
        assert_eq!(short["nodes"][1][list], json!(all[all.len() - 10..]));
        assert_eq!(short["shortened"][format!("nodes[1].{list}")], all.len());
    }
    assert_eq!((&short["leaders"], short["shortened"].get("leaders")), (&whole["leaders"], None));
    let empty: Value = run_ok(&["run", &long_run(), "--max-list", "0"]).parse().unwrap();
    assert_eq!((&empty["leaders"], &empty["shortened"]["leaders"]), (&json!([]), &whole["totals"]["leaders"]));
    assert_eq!(run_ok(&["run", &split_brain(), "--max-list", "100000"]), run_ok(&["run", &split_brain()]));
}

#[test]
fn a_shipped_scenario_runs_by_its_name() {
    assert_eq!(run_ok(&["run", "raft-split-brain"]), run_ok(&["run", &split_brain()]));
    assert_eq!(execute(&["run", "paxos-own-value"]).status.code(), Some(3));
    assert_eq!(
        run_err(&["run", "raft-split"]),
        "raft-split: no such file or scenario; see `consensus list --scenarios`"
    );
    file("raft-first-run", "{");
    let output = program(&["run", "raft-first-run"]).current_dir(test_folder()).output().unwrap();
    assert_eq!(output.status.code(), Some(2), "a file of that name takes precedence");
}

#[test]
fn the_condition_of_until_counts_from_the_step_of_at() {
    let events = |more: &[&str]| {
        let report = run_ok(&[&["run", "raft-split-brain", "--brief"], more].concat());
        serde_json::from_str::<serde_json::Value>(&report).unwrap()["events"].as_u64().unwrap()
    };
    let until = ["--until", r#"{"leader": "any"}"#];
    assert!(events(&until) < events(&["--at", "1"]));
    assert_eq!(events(&[&until[..], &["--at", "1"]].concat()), events(&["--at", "1"]));

    let output = execute(&[&["run", "raft-split-brain", "--at", "99999"], &until[..]].concat());
    assert_eq!(output.status.code(), Some(4));
    assert!(text(&output.stderr).contains("--at: the run ended before step 99999"));
}

#[test]
fn a_violation_is_blamed_on_its_cause_and_not_on_the_first_fault() {
    let blame = |scenario: &str| {
        let (code, brief, notices) = outcome(&["run", scenario, "--brief"]);
        assert_eq!((code, notices.lines().count()), (3, 1), "{notices}");
        (serde_json::from_str::<Value>(&brief).unwrap()["broken"].clone(), notices)
    };
    let (broken, notice) = blame("pbft-no-commit-round");
    assert!(broken.is_null() && notice.contains("The correct rule is: A replica executes only when"), "{notice}");
    let (broken, notice) = blame(&repository("tests/integration/simulation/testdata/verdicts/wiped-pbft.json"));
    assert!(broken.as_str().unwrap().contains("disk") && notice.contains("“stable storage”"), "{notice}");
}

#[test]
fn a_variant_is_not_blamed_for_slow_disks() {
    let path = repository("tests/integration/simulation/testdata/verdicts/slow-disk-variant.json");
    let brief: Value = run_ok(&["run", &path, "--brief"]).parse().unwrap();
    assert!(brief["violated"].is_null() && brief["broken"].is_string(), "{brief}");

    // For a variant that breaks liveness, progress is required even with these timings.
    let other = std::fs::read_to_string(path).unwrap().replace("commit-older-term", "no-pre-vote");
    let (_, _, notice) = outcome(&["run", &file("slow-disk-no-pre-vote.json", other), "--brief"]);
    assert!(notice.contains("the correct protocol does no better") && !notice.contains("skips a rule"), "{notice}");
    assert!(outcome(&["run", "raft-no-pre-vote", "--brief"]).2.contains("skips a rule"));
}

#[test]
fn a_value_is_possible_if_the_protocols_own_quorum_can_decide_it() {
    for nodes in [4, 5, 7] {
        let scenario = json!({
            "version": 1, "protocol": "pbft", "nodes": nodes, "network": {"model": "partially-synchronous"},
            "script": [
                {"at_ms": 1000, "do": "propose", "node": 0, "value": "red"},
                {"at_ms": 1002, "do": "expect", "that": {"possible": "red"}},
            ],
            "stop": {"at_ms": 1100},
        });
        run_ok(&["run", &file("possible.json", scenario.to_string()), "--brief"]);
    }
}

#[test]
fn a_report_gives_the_commit_latency_and_a_loss_without_effect_is_mentioned() {
    let scenario = json!({
        "version": 1, "protocol": "raft", "nodes": 3, "disk": { "min_us": 0, "max_us": 0 },
        "network": { "model": "partially-synchronous", "min_ms": 10, "delta_ms": 10, "loss": 0.4 },
        "clients": { "count": 1, "operations": 9 }, "stop": { "at_ms": 10_000 }
    });
    let (_, report, notices) = outcome(&["run", &file("latency.json", scenario.to_string())]);
    assert!(notices.contains("network.loss: This has no effect"));
    let latency = &serde_json::from_str::<Value>(&report).unwrap()["commit_latency"];
    assert_eq!((&latency["commands"], &latency["median_ms"]), (&json!(9), &json!(20)));
    assert!(latency["max_ms"].as_u64() > Some(150), "the first command waits for an election");
}

#[test]
fn a_link_that_stops_before_the_end_of_its_script_says_so() {
    let link = run_ok(&["link", "paxos-own-value"]);
    for command in ["run", "trace", "history"] {
        let (code, _, errors) = outcome(&[command, link.trim()]);
        assert!(code == 0 && errors.contains("scripted steps remaining"), "{command}: {code} {errors}");
    }
    assert!(!outcome(&["run", "paxos-own-value"]).2.contains("remaining"));
}

#[test]
fn a_run_that_the_limit_on_events_cuts_short_is_inconclusive() {
    let overrides = json!({ "nodes": 25, "stop": { "at_ms": 86_400_000 } });
    let path = file("long.json", scenario("raft", partially_synchronous(), json!([]), overrides).to_json());
    let (code, _, errors) = outcome(&["run", &path, "--brief"]);
    assert!(code == 5 && errors.contains("the limit of 2,000,000 events"), "{code} {errors}");
}
