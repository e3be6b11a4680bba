//! Tests how `consensus lesson`, `handout` and `grade` resolve the names in a collection, the file that lists a
//! course's lessons and homework.

use super::*;
use consensus_teaching::homework::Source;

/// Returns a shipped file with another id and title.
fn renamed_file(path: &str, id: &str, title: &str) -> Value {
    let mut json: Value = serde_json::from_slice(&std::fs::read(repository(&format!("www/{path}"))).unwrap()).unwrap();
    (json["id"], json["title"]) = (id.into(), title.into());
    json
}

fn renamed_challenge(id: &str, title: &str) -> Value {
    renamed_file("challenges/unseat-a-leader.json", id, title)
}

/// Writes a collection with `lists` and the `files` around it into a new folder, and returns its path.
fn course(folder: &str, mut lists: Value, files: &[(&str, Value)]) -> String {
    let root = test_folder().join(folder);
    let _ = std::fs::remove_dir_all(&root);
    ["week", "challenges"].iter().for_each(|name| std::fs::create_dir_all(root.join(name)).unwrap());
    for (name, content) in files {
        file(&format!("{folder}/week/{name}"), content.as_str().map_or_else(|| content.to_string(), str::to_owned));
    }
    (lists["version"], lists["title"]) = (1.into(), "Week 5".into());
    file(&format!("{folder}/week/week5.json"), lists.to_string())
}

fn handout(path: &str) -> Value {
    serde_json::from_str(&outcome(&["handout", path]).1).expect("a handout")
}

fn titles(items: &Value) -> Vec<&str> {
    items.as_array().unwrap().iter().map(|item| item["title"].as_str().unwrap()).collect()
}

#[test]
fn a_course_is_one_folder_and_names_shipped_files() {
    let set = json!({"version": 1, "id": "quiz", "title": "Quiz", "questions": ["raft-vote"]});
    let lists = json!({
        "groups": [{"title": "Quorums", "lessons": ["my-quorum", "slow-or-dead"]}],
        "challenges": [{"title": "Homework", "challenges": ["mine", "one-slow-node"]}],
        "practice": ["quiz"],
        "exercises": ["lab", "election"],
        "decks": ["tuesday", "consensus"],
    });
    let with_solution = json!([{"title": "More", "challenges": [renamed_challenge("more", "More")]}]);
    let files = [
        ("my-quorum.json", renamed_file("lessons/rounds.json", "my-quorum", "My quorum")),
        ("mine.json", renamed_challenge("mine", "Mine")),
        ("quiz.json", set),
        ("lab.json", renamed_file("exercises/broadcast.json", "lab", "Lab")),
        (
            "tuesday.json",
            json!({"version": 1, "title": "Tuesday", "scenarios": ["run.json"], "challenges": with_solution}),
        ),
        ("run.json", renamed_challenge("", "")["scenario"].clone()),
    ];
    let path = course("one-folder", lists, &files);
    assert_eq!(run_ok(&["lesson", &path]), format!("{path}: a collection without mistakes\n"));

    let json = handout(&path);
    assert_eq!(json["groups"][0]["lessons"][1]["id"], "slow-or-dead");
    assert_eq!(json["challenges"][0]["challenges"][0]["handout"], true);
    assert_eq!(json["challenges"][0]["challenges"][1]["id"], "one-slow-node");
    assert_eq!((&json["exercises"][0]["title"], &json["exercises"][1]), (&json!("Lab"), &json!("election")));
    assert_eq!(titles(&json["decks"]), ["Tuesday", "From broadcast to Raft"]);
    assert_eq!(json["decks"][0]["scenarios"][0]["protocol"], "raft");
    assert_eq!(json["decks"][0].get("challenges"), None);
    run_ok(&["lesson", &file("one-folder-handout.json", json.to_string())]);

    for id in ["mine", "one-slow-node", "quiz"] {
        let link = run_ok(&["grade", &path, "--challenge", id, "--solution", "--student", "ada"]);
        assert!(run_ok(&["grade", &path, link.trim(), "--challenge", id]).contains("\"met\": true"), "{id}");
    }
}

#[test]
fn the_collections_folder_takes_precedence_and_files_of_other_kinds_are_skipped() {
    let lists = json!({
        "groups": [{"title": "Lessons", "lessons": ["paxos", "twin"]}],
        "challenges": [{"title": "Homework", "challenges": ["both", "twin", "one-slow-node"]}],
        "exercises": ["paxos"],
    });
    let files = [
        ("paxos.json", renamed_file("lessons/rounds.json", "paxos", "Own Paxos")),
        ("twin.json", renamed_file("lessons/rounds.json", "twin", "Twin lesson")),
        ("both.json", renamed_challenge("both", "Beside")),
        ("../challenges/both.json", renamed_challenge("both", "Above")),
        ("../challenges/twin.json", renamed_challenge("twin", "Twin challenge")),
        ("../challenges/one-slow-node.json", renamed_challenge("one-slow-node", "Own slow node")),
    ];
    let json = handout(&course("own-first", lists, &files));
    assert_eq!(titles(&json["groups"][0]["lessons"]), ["Own Paxos", "Twin lesson"]);
    assert_eq!(titles(&json["challenges"][0]["challenges"]), ["Beside", "Twin challenge", "Own slow node"]);
    assert_eq!(json["exercises"], json!(["paxos"]));
}

#[test]
fn a_damaged_or_missing_file_is_reported_without_falling_back_to_a_shipped_one() {
    let lessons = |name: &str| json!({"groups": [{"title": "Lessons", "lessons": [name]}]});
    let mut exercise = renamed_file("exercises/broadcast.json", "lab", "Lab");
    exercise["solution"] = "protocol({})".into();
    for (lists, message) in [
        (lessons("paxos"), "paxos.json: "),
        (lessons("absent"), "absent.json is not in the folder of the collection, and no such lesson is shipped"),
        (json!({"exercises": ["lab"]}), "lab.json: solution: unknown field"),
        (json!({"practice": [{"version": 1, "questions": ["x"]}]}), "practice[0]: questions[0]: expected one of"),
        (json!({"decks": [{"version": 1, "title": "x", "groups": []}]}), "decks[0]: groups: unknown field"),
    ] {
        let path = course("damaged", lists, &[("paxos.json", json!("{\"steps\": [")), ("lab.json", exercise.clone())]);
        for command in ["lesson", "handout"] {
            let error = run_err(&[command, &path]);
            assert!(error.contains(message), "{command}: {error}");
        }
    }
}

#[test]
fn the_loader_is_called_only_for_the_named_files() {
    let text = json!({"version": 1, "title": "x", "challenges": [{"title": "x", "challenges": ["mine"]}]}).to_string();
    assert_eq!(Source::named_files(&text), ["../challenges/mine.json"]);
    let load = |path: &str| {
        assert_eq!(path, "../challenges/mine.json");
        Ok(renamed_challenge("mine", "Mine").to_string())
    };
    assert_eq!(Source::read(&text, &load).unwrap().assignments[0].title(), "Mine");
}
