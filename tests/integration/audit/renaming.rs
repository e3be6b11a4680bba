//! Tests that the names of nodes and the contents of ordinary commands never change a verdict.

use super::*;
use consensus_simulation::simulation::Random;
use test_support::effort::TestEffort;

/// Words that contain or resemble the markers of pre-votes and membership changes.
const WORDS: [&str; 13] = [
    "pre",
    "preprod",
    "prevote",
    "dry",
    "trial",
    "probe",
    "remember",
    "member",
    "config",
    "voters",
    "add",
    "notes",
    "AddNodeToGraph",
];

fn phrase(random: &mut Random, separator: &str) -> String {
    let words: Vec<&str> = (0..random.within(1, 3)).map(|_| WORDS[random.below(WORDS.len() as u64) as usize]).collect();
    words.join(separator)
}

fn double_vote() -> Script {
    Script::with_leader(3).elect(1, 2, (0, 0), &[2]).elect(0, 2, (0, 0), &[2])
}

/// Returns a log of five nodes in which the leader commits an entry that it and the `followers` have.
fn commit_with(followers: &[u8]) -> Script {
    let sent = (1..5).fold(Script::with_leader(5), |script, node| script.send(0, node, append(1, (0, 0), &[1], 0)));
    let store = |script: Script, &node| {
        script.receive(0, node, append(1, (0, 0), &[1], 0)).pass(node, 0, append_reply(1, true))
    };
    followers.iter().fold(sent, store).commit(0, 1)
}

/// Audits `script` with `prefix` before each node's number, and with `command` in each entry.
fn audit(script: &Script, prefix: &str, command: &Value) -> Audit {
    let mut text = String::new();
    for (_, line) in &script.lines {
        let mut line: Value = serde_json::from_str(line).unwrap();
        for field in ["node", "from", "to"] {
            if let Some(node) = line.get_mut(field) {
                *node = json!(format!("{prefix}-{node}"));
            }
        }
        if line["type"] == "RequestVoteArgs" {
            line["fields"]["CandidateId"] = line["from"].clone();
        }
        if let Some(entry) = line.pointer_mut("/fields/Entries/0") {
            entry["Command"] = command.clone();
            entry["op"] = command.clone();
        }
        text += &format!("{line}\n");
    }
    read(&[&text]).unwrap().audit()
}

#[test]
fn renaming_nodes_and_commands_keeps_the_verdict() {
    let scripts = [
        (double_vote(), Some("One vote per term")),
        (commit_with(&[1]), Some("Commits have a majority")),
        (commit_with(&[1, 2]), None),
    ];
    for (script, rule) in scripts {
        let checked_rules = audit(&script, "node", &json!("x")).checked;
        for seed in TestEffort::new(100, 2000).seeds() {
            let mut random = Random::stream(seed, 0);
            let prefix = phrase(&mut random, "-");
            let text = phrase(&mut random, " ");
            for command in [
                json!(text),
                json!({"Op": "Put", "Key": text, "Value": text}),
                json!({ &text: 1 }),
                json!({ &text: ["bob"] }),
                json!({"Key": text, "Value": "add node"}),
            ] {
                let renamed = audit(&script, &prefix, &command);
                assert_eq!(renamed.finding.map(|finding| finding.rule), rule, "{prefix}, {command}");
                assert_eq!(renamed.checked, checked_rules, "{prefix}, {command}");
            }
        }
    }
}

#[test]
fn a_command_that_changes_the_members_ends_the_checks_of_majorities() {
    for command in [
        json!("remove n3"),
        json!({"value": "remove n3"}),
        json!("RemoveServer(3)"),
        json!("remove server 3"),
        json!({"op": "remove_node", "id": 3}),
        json!({"RemoveVoter": 3}),
        json!({"Membership": {"configs": [[0, 1, 2]]}}),
    ] {
        let audit = audit(&commit_with(&[1]), "node", &command);
        assert_eq!(audit.finding, None, "{command}");
        assert!(audit.unchecked.iter().any(|reason| reason.contains("members")), "{command}");
    }
}
