//! `headless audit`.

use super::*;

const MANUAL: &str = include_str!("../../../docs/histories.md");

fn example() -> String {
    repository("presentation/logs/raft-two-votes.log")
}

/// Returns the manual's block of code in this language.
fn block(language: &str) -> &'static str {
    let (_, rest) = MANUAL.split_once(&format!("```{language}\n")).expect("a block");
    rest.split_once("```").expect("its end").0
}

#[test]
fn the_manual_shows_the_report_of_the_example() {
    let output =
        program(&["audit", "raft-two-votes.log"]).current_dir(repository("presentation/logs")).output().unwrap();
    assert_eq!((output.status.code(), text(&output.stdout)), (Some(3), block("text")));
}

#[test]
fn the_json_report_has_the_line_the_evidence_and_the_scenario() {
    let report: Value = serde_json::from_str(&outcome(&["audit", "--json", &example()]).1).unwrap();
    let finding = &report["finding"];
    assert_eq!((&finding["rule"], &finding["at"]["line"]), (&json!("One vote per term"), &json!(27)));
    assert_eq!(Vec::from_iter(finding["evidence"].as_array().unwrap().iter().map(|event| &event["line"])), [12, 24]);
    good(&["scenario", finding["scenario"].as_str().unwrap()]);
}

#[test]
fn a_log_that_allows_too_few_checks_is_inconclusive() {
    let codes = |name: &str, log: &str| {
        let log = file(name, log);
        (outcome(&["audit", &log]).0, outcome(&["audit", "--require-complete", &log]).0)
    };
    let trace = good(&["trace", "raft-replication"]);
    assert_eq!(codes("whole.log", &trace), (0, 0));
    assert_eq!(codes("partial.log", &trace.replace("lastLogTerm", "other")), (0, 5));
    assert_eq!(codes("ping.log", r#"{"kind":"send","from":"a","to":"b","type":"Ping"}"#), (2, 5));
}

#[test]
fn a_file_that_is_no_log_or_too_large_is_refused() {
    assert!(bad(&["audit", &file("prose.log", "hello")]).contains("prose.log has no message"));
    assert!(bad(&["audit", &example(), "/nowhere"]).contains(&missing("/nowhere")));
    let huge = file("huge.log", "");
    std::fs::File::options().write(true).open(&huge).unwrap().set_len((1 << 30) + 1).unwrap();
    assert!(bad(&["audit", &huge]).contains("at most 1073741824 are read"));
    std::fs::remove_file(huge).unwrap();
}
