//! Runs the logging snippets in `docs/logging.md` and audits their output. The programs that call the snippets are in
//! the `snippets` folder.

use super::*;
use std::collections::BTreeSet;
use std::path::Path;

const MANUAL: &str = include_str!("../../../../docs/logging.md");
const GO_FILE: &str = include_str!("../../../../examples/mit-lab/audit.go");

/// Returns the manual's first code block in `language`.
fn block(language: &str) -> &'static str {
    let (_, rest) = MANUAL.split_once(&format!("```{language}\n")).expect("a block");
    rest.split_once("```").expect("its end").0
}

/// Writes `files` into a folder of this name, and returns the folder.
fn project(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("snippet-{name}"));
    for (name, text) in files {
        let path = folder.join(name);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
    folder
}

/// Runs `command` in `folder`, and returns its output.
fn output_of(folder: &Path, command: &[&str]) -> String {
    let run = Command::new(command[0]).args(&command[1..]).current_dir(folder).output();
    let run = run.unwrap_or_else(|error| panic!("this test needs `{}` on the PATH: {error}", command[0]));
    assert!(run.status.success(), "{command:?}: {}{}", text(&run.stdout), text(&run.stderr));
    text(&run.stdout).to_owned()
}

/// Audits `log` under this name, and returns the finding, or null.
fn finding(name: &str, log: &str) -> Value {
    let (_, report, error) = outcome(&["audit", "--json", &file(&format!("snippet-{name}.log"), log)]);
    serde_json::from_str::<Value>(&report).unwrap_or_else(|_| panic!("{error}{log}"))["finding"].take()
}

/// Runs `command` with each style of messages as its last argument. The program must log that node 1 receives three entries,
/// and then commits one although the leader has not.
fn assert_bug_found_in_each_style(folder: &Path, command: &[&str], styles: &[&str]) {
    for style in styles {
        let log = output_of(folder, &[command, &[style]].concat());
        let finding = finding(&format!("{}-{style}", command[0]), &log);
        assert!(finding["rule"] == "Commits are confirmed" && finding["at"]["line"] == 5, "{style}: {finding}\n{log}");
        let lines: Vec<Value> = log.lines().map(|line| serde_json::from_str(line).expect(line)).collect();
        assert!(lines[1]["type"].as_str().unwrap().to_lowercase().ends_with("vote"), "{style}: {log}");
        let entries = lines[3]["fields"]["entries"].as_array().expect(style);
        assert_eq!(Vec::from_iter(entries.iter().map(|entry| &entry["term"])), [1, 1, 1], "{style}");
        assert_eq!(lines[2]["fields"], lines[3]["fields"], "{style}");
    }
}

#[test]
#[ignore = "needs Java 17"]
fn the_snippet_for_java() {
    let main = include_str!("snippets/Main.java").replace("// The snippet goes here.", block("java"));
    let folder = project("java", &[("Main.java", &main)]);
    assert_bug_found_in_each_style(&folder, &["java", "Main.java"], &["record", "class", "type_field"]);
}

#[test]
#[ignore = "needs Python 3.10"]
fn the_snippet_for_python() {
    let main = block("python").to_owned() + include_str!("snippets/messages.py");
    let styles = ["dataclass", "class", "dict", "dict_with_enum", "namedtuple", "slotted_dataclass"];
    let folder = project("python", &[("main.py", &main)]);
    assert_bug_found_in_each_style(&folder, &["python3", "main.py"], &styles);
    assert_eq!(output_of(&folder, &["python3", "main.py", "dict"]).matches(r#""life": 2"#).count(), 3);
}

#[test]
#[ignore = "builds a crate"]
fn the_snippet_for_rust() {
    let manifest = r#"
        package = { name = "snippet", edition = "2021" }
        workspace = {}
        bin = [{ name = "snippet", path = "main.rs" }]
        dependencies = { serde = { version = "1", features = ["derive"] }, serde_json = "1" }"#;
    let main = block("rust,ignore").to_owned() + include_str!("snippets/messages.rs");
    let folder = project("rust", &[("Cargo.toml", manifest), ("main.rs", &main)]);
    let command = ["cargo", "run", "--quiet", "--offline", "--target-dir", "target", "--"];
    assert_bug_found_in_each_style(&folder, &command, &["struct", "enum", "tag"]);
}

/// Returns each edit that the manual makes to a lab solution, as the old and the new text.
fn edits() -> Vec<(String, String)> {
    let without = |part: &str, mark| -> String {
        part.lines().filter(|line| !line.starts_with(mark)).map(|line| format!("{}\n", &line[1..])).collect()
    };
    block("diff").split("\n\n").map(|part| (without(part, '+'), without(part, '-'))).collect()
}

#[test]
fn the_go_file_names_the_edits_of_the_manual() {
    let (header, _) = GO_FILE.split_once("\npackage ").unwrap();
    let added = Vec::from_iter(block("diff").lines().filter_map(|line| line.strip_prefix('+')));
    assert_eq!(added.len(), 4);
    for line in added {
        assert!(header.contains(line.trim()), "{line}");
    }
}

/// The network and the tests of the stand-in for the labs before 2026.
const SINGLE_PROCESS: &[(&str, &str)] = &[
    ("labrpc/network.go", include_str!("snippets/lab/labrpc/network.go")),
    ("raft/raft_test.go", include_str!("snippets/lab/raft/raft_test.go")),
];

/// The network, the peer program and the tests of the stand-in for the 2026 lab.
const PROCESS_PER_PEER: &[(&str, &str)] = &[
    ("labrpc/network.go", include_str!("snippets/lab-2026/labrpc/network.go")),
    ("main/raft1d.go", include_str!("snippets/lab-2026/main/raft1d.go")),
    ("raft/server.go", include_str!("snippets/lab-2026/raft/server.go")),
    ("raft/raft_test.go", include_str!("snippets/lab-2026/raft/raft_test.go")),
];

/// Writes a stand-in for MIT's lab, with or without the manual's edits, and returns the folder of its Raft.
fn lab(name: &str, harness: &[(&str, &str)], is_edited: bool) -> PathBuf {
    let mut raft = include_str!("snippets/lab/raft/raft.go").to_owned();
    let mut files = vec![("go.mod", include_str!("snippets/lab/go.mod"))];
    files.extend_from_slice(harness);
    if is_edited {
        for (before, after) in edits() {
            assert!(raft.contains(&before), "{before}");
            raft = raft.replace(&before, &after);
        }
        files.push(("raft/audit.go", GO_FILE));
    }
    files.push(("raft/raft.go", &raft));
    project(name, &files).join("raft")
}

/// Returns the events among the output of the stand-in.
fn events_in(log: &str) -> Vec<Value> {
    let events = log.lines().filter_map(|line| Some(&line[line.find("{\"")?..]));
    events.map(|event| serde_json::from_str(event).expect(event)).collect()
}

#[test]
#[ignore = "needs Go"]
fn the_go_file_numbers_calls_lives_and_clusters() {
    let log = output_of(&lab("go-numbers", SINGLE_PROCESS, true), &["go", "test"]);
    let row = |event: &Value| {
        let members = ["cluster", "life", "kind", "node", "index", "call", "from", "to", "type"];
        let parts = members.iter().filter_map(|name| event.get(name));
        Vec::from_iter(parts.map(|part| part.to_string().replace('"', ""))).join(" ") + "\n"
    };
    let events = events_in(&log);
    // Another goroutine logs the commit, so it may follow the crash.
    let (commits, others): (Vec<_>, Vec<_>) = events.iter().partition(|event| event["kind"] == "commit");
    assert_eq!(String::from_iter(commits.into_iter().map(row)), "1 1 commit 0 1\n");
    assert_eq!(String::from_iter(others.into_iter().map(row)), include_str!("snippets/lab/events.txt"));

    for pair in events.windows(2).filter(|pair| pair[1]["kind"] == "receive") {
        assert_eq!(pair[0]["fields"], pair[1]["fields"]);
    }
    let append = &events.iter().find(|event| event["type"] == "AppendArgs").unwrap()["fields"];
    assert_eq!((&append["Term"], &append["Entries"][0]), (&json!(1), &json!({"Term": 1, "Command": "100%\n"})));
    assert_ne!(append["Entries"][1], append["Entries"][2]);
    assert!(log.lines().all(|line| line.len() < 400), "{log}");
}

#[test]
#[ignore = "needs Go"]
fn the_go_file_shows_the_mistake_and_no_other() {
    let folder = lab("go-audit", SINGLE_PROCESS, true);
    let correct = output_of(&folder, &["go", "test", "-run", "Replication|Faults"]);
    assert_eq!(finding("go-correct", &correct), Value::Null);
    let wrong = output_of(&folder, &["go", "test", "-run", "Restart"]);
    assert_eq!(finding("go-wrong", &wrong)["rule"], "One vote per term");
}

#[test]
#[ignore = "needs Go"]
fn the_go_file_adds_no_call_and_few_bytes() {
    let traffic = |name, is_edited| -> Vec<usize> {
        let log = output_of(&lab(name, SINGLE_PROCESS, is_edited), &["go", "test"]);
        let numbers = log.lines().find_map(|line| line.split_once("traffic: ")).expect("a count").1;
        numbers.split(' ').map(|number| number.parse().unwrap()).collect()
    };
    let (plain, edited) = (traffic("go-plain", false), traffic("go-edited", true));
    assert_eq!(edited[0], plain[0]);
    assert!(edited[1] <= plain[1] + 150 * plain[0], "{plain:?} {edited:?}");
}

#[test]
#[ignore = "needs Go and Unix"]
fn the_go_file_logs_peers_in_separate_processes() {
    let folder = lab("go-processes", PROCESS_PER_PEER, true);
    // A program left by an earlier run would hide a missing command in the manual.
    output_of(&folder, &["rm", "-f", "../main/raft1d", "raft.test"]);
    let (build_commands, _) = block("sh").split_once("while ").expect("the manual's loop");
    output_of(&folder, &["sh", "-ec", build_commands]);
    let run = |tests: &str| output_of(&folder, &["sh", "-c", &format!("./raft.test -test.run {tests}")]);

    let events = events_in(&run("Test"));
    let lifecycle = events.iter().filter(|event| event.get("node").is_some());
    let rows =
        lifecycle.map(|event| format!("{} {} {}", event["life"], event["kind"].as_str().unwrap(), event["node"]));
    let replication = ["1 start 0", "2 start 1", "3 start 2", "1 commit 0"];
    let restart = ["1 start 0", "2 start 1", "3 start 2", "4 restart 1", "5 restart 0"];
    assert_eq!(Vec::from_iter(rows), [&replication[..], &restart[..]].concat());

    let distinct = |member: &str| BTreeSet::from_iter(events.iter().filter_map(|event| event[member].as_u64()));
    assert_eq!(distinct("cluster").len(), 2);
    assert_eq!(distinct("call").len(), 5);
    for call in distinct("call") {
        let lines = Vec::from_iter(events.iter().filter(|event| event["call"] == call));
        assert_eq!(lines.len(), 4, "{lines:?}");
        for member in ["cluster", "from", "to", "type", "fields"] {
            assert_eq!(lines[0][member], lines[1][member]);
            assert_eq!(lines[2][member], lines[3][member]);
        }
    }

    assert_eq!(finding("go-processes-correct", &run("Replication")), Value::Null);
    assert_eq!(finding("go-processes-wrong", &run("Restart"))["rule"], "One vote per term");
}
