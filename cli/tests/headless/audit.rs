//! `headless audit`, and the manual's snippets for it.

use super::*;
use std::path::Path;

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
fn a_suspicion_names_its_guess_and_does_not_exit_with_3() {
    let without_starts =
        std::fs::read_to_string(example()).unwrap().replace("start\"", "other\"").replace("crash", "other");
    // The second vote reaches no node, so a killed node may have printed it.
    let log = file("no-starts.log", String::from_iter(without_starts.split_inclusive('\n').take(27)));
    let (code, report, _) = outcome(&["audit", &log]);
    assert!(code == 0 && report.contains("line 27: the rule “One vote per term” may be broken."), "{report}");
    assert!(report.starts_with("No proof") && report.contains("This assumes") && report.contains("To settle it"));
    let report: Value = serde_json::from_str(&outcome(&["audit", "--json", &log]).1).unwrap();
    assert_eq!((&report["finding"], &report["suspicions"][0]["at"]["line"]), (&Value::Null, &json!(27)));
    assert_eq!(outcome(&["audit", "--require-complete", &log]).0, 5);
}

#[test]
fn a_log_whose_commits_stop_gets_the_facts() {
    let log = repository("engine/tests/audit/logs/damaged-late-reply.jsonl");
    let (code, report, _) = outcome(&["audit", &log]);
    assert!(code == 0 && report.contains("The commits stop.") && report.contains("have no winner"), "{report}");
    let report: Value = serde_json::from_str(&outcome(&["audit", "--json", &log]).1).unwrap();
    assert_eq!(report["stall"][1]["at"]["line"], 5);
}

#[test]
fn unknown_names_are_listed_and_can_be_mapped() {
    let log = repository("engine/tests/audit/logs/unrecognised.jsonl");
    let (code, report, _) = outcome(&["audit", &log]);
    assert!(code == 2 && report.contains("Unknown fields: CandidateTerm, ") && report.contains("--name"), "{report}");
    let (code, report, _) = outcome(&["audit", &log, "--name", "CandidateTerm=term", "--name", "voter_term=Term"]);
    assert!(code == 3 && report.contains("One vote per term"), "{report}");
    assert!(bad(&["audit", &log, "--name", "CandidateTerm"]).contains("write NAME=MEANING"));
    assert!(bad(&["audit", &log, "--name", "CandidateTerm=epoch"]).contains("a field can mean term, "));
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

/// Writes `files` into a folder and runs `command` there. The program must log that node 1 stores an entry, and then commits
/// it although the leader has not.
fn snippet_shows_the_mistake(command: &[&str], files: &[(&str, String)]) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("snippet-{}", command[0]));
    std::fs::create_dir_all(&folder).unwrap();
    files.iter().for_each(|(name, text)| std::fs::write(folder.join(name), text).unwrap());
    let run = Command::new(command[0]).args(&command[1..]).current_dir(&folder).output();
    let run = run.unwrap_or_else(|error| panic!("this test needs `{}` on the PATH: {error}", command[0]));
    assert!(run.status.success(), "{}", text(&run.stderr));
    let (code, report, _) = outcome(&["audit", &file(&format!("snippet-{}.log", command[0]), run.stdout)]);
    assert!(code == 3 && report.contains("line 5: the rule “Commits are confirmed”"), "{report}");
    assert!(report.contains("receives AppendEntries from node 0") && report.contains("1 entry"), "{report}");
    assert!(!report.contains("no matching send with") && !report.contains("Skipped"), "{report}");
}

#[test]
#[ignore = "needs Go"]
fn the_snippet_for_go() {
    let main = r#"
        type RequestVote struct{ Term, LastLogIndex, LastLogTerm int }
        type Entry struct { Term int; Command any }
        type AppendEntries struct { Term, PrevLogIndex, PrevLogTerm, LeaderCommit int; Entries []Entry }
        func main() {
            entries := &AppendEntries{1, 0, 0, 0, []Entry{{1, "say \"a\"\n"}}}
            logNode("start", 1, 0)
            logMessage("send", 0, 1, RequestVote{1, 0, 0})
            logMessage("send", 0, 1, *entries)
            logMessage("receive", 0, 1, entries)
            logNode("commit", 1, 1)
        }"#;
    snippet_shows_the_mistake(
        &["go", "run", "main.go"],
        &[("main.go", format!("package main\n{}{main}", block("go")))],
    );
}

#[test]
#[ignore = "needs Java 17"]
fn the_snippet_for_java() {
    let main = r#"
        record RequestVote(int term, int lastLogIndex, int lastLogTerm) {}
        record Entry(int term, String command) {}
        record AppendEntries(int term, int prevLogIndex, int prevLogTerm, int leaderCommit, java.util.List<Entry> entries) {}
        public static void main(String[] arguments) {
            var entries = new AppendEntries(1, 0, 0, 0, java.util.List.of(new Entry(1, "say \"a\"\n")));
            logNode("start", 1, 0);
            logMessage("send", 0, 1, new RequestVote(1, 0, 0));
            logMessage("send", 0, 1, entries);
            logMessage("receive", 0, 1, entries);
            logNode("commit", 1, 1);
        }"#;
    snippet_shows_the_mistake(
        &["java", "Main.java"],
        &[("Main.java", format!("class Main {{{}{main}}}", block("java")))],
    );
}

#[test]
#[ignore = "needs Python"]
fn the_snippet_for_python() {
    let main = r#"
from dataclasses import make_dataclass
RequestVote = make_dataclass("RequestVote", ["term", "last_log_index", "last_log_term"])
Entry = make_dataclass("Entry", ["term", "command"])
AppendEntries = make_dataclass("AppendEntries", ["term", "prev_log_index", "prev_log_term", "leader_commit", "entries"])
entries = AppendEntries(1, 0, 0, 0, [Entry(1, b'say "a"\n')])
log_node("start", 1)
log_message("send", 0, 1, RequestVote(1, 0, 0))
log_message("send", 0, 1, entries)
log_message("receive", 0, 1, entries)
log_node("commit", 1, 1)
"#;
    snippet_shows_the_mistake(&["python3", "main.py"], &[("main.py", block("python").to_owned() + main)]);
}

#[test]
#[ignore = "builds a crate"]
fn the_snippet_for_rust() {
    let manifest = r#"
        package = { name = "snippet", edition = "2024" }
        workspace = {}
        bin = [{ name = "snippet", path = "main.rs" }]
        dependencies = { serde = { version = "1", features = ["derive"] }, serde_json = "1" }"#;
    let main = r#"
        #[derive(serde::Serialize)]
        struct RequestVote { term: u64, last_log_index: u64, last_log_term: u64 }
        #[derive(serde::Serialize)]
        struct AppendEntries<E> { term: u64, prev_log_index: u64, prev_log_term: u64, leader_commit: u64, entries: Vec<E> }
        fn main() {
            let entries = vec![json!({"term": 1, "command": "say \"a\"\n"})];
            let entries = AppendEntries { term: 1, prev_log_index: 0, prev_log_term: 0, leader_commit: 0, entries };
            log_node("start", 1, 0);
            log_message("send", 0, 1, &RequestVote { term: 1, last_log_index: 0, last_log_term: 0 });
            log_message("send", 0, 1, &entries);
            log_message("receive", 0, 1, &entries);
            log_node("commit", 1, 1);
        }"#;
    let files = [("Cargo.toml", manifest.to_owned()), ("main.rs", block("rust,ignore").to_owned() + main)];
    snippet_shows_the_mistake(&["cargo", "run", "--quiet", "--offline", "--target-dir", "target"], &files);
}
