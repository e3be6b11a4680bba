//! Tests that an invalid challenge, lesson or collection is rejected with an error that starts with the field's path.

use super::files;
use consensus_engine::learning::{Challenge, Collection, Lesson};
use serde_json::{Value, json};

fn file(id: &str) -> Value {
    let path = files("challenges").into_iter().find(|path| path.ends_with(format!("{id}.json"))).expect("a challenge");
    serde_json::from_str(&super::text(&path)).expect("JSON")
}

/// Asserts that challenge `id` is rejected with `message` once `field` is set to `value`. `null` removes the field.
#[track_caller]
fn assert_rejected(id: &str, field: &str, value: Value, message: &str) {
    let mut file = file(id);
    let fields = file.as_object_mut().expect("an object");
    match value {
        Value::Null => drop(fields.remove(field)),
        value => drop(fields.insert(field.to_owned(), value)),
    }
    assert_eq!(
        Challenge::from_json(&file.to_string()).map(|_| ()).map_err(|error| error.to_string()),
        Err(message.to_owned())
    );
}

#[test]
fn a_challenge_with_a_mistake_names_its_field() {
    let id = "unseat-a-leader";
    assert_rejected(id, "title", Value::Null, "title: missing; expected a string of 1 to 60 characters");
    assert_rejected(
        id,
        "id",
        json!("A b"),
        "id: expected a name of lowercase letters, digits and hyphens, found \"A b\"",
    );
    assert_rejected(id, "scenario", json!("x"), "scenario: no scenario of the playground is called \"x\"");
    assert_rejected(
        id,
        "limits",
        json!({ "time": 1 }),
        "limits.time: unknown field; limits has interventions, crashes, late_ms",
    );
    assert_rejected(
        id,
        "goal",
        json!({ "leader": 3 }),
        "goal.leader: expected a node from 0 to 2, \"leader\", \"follower\", \"any\" or \"every\", found 3",
    );
    assert_rejected(id, "solution", Value::Null, "solution: expected either solution or impossible");
    assert_rejected(id, "twin", json!({ "node": 3, "script": [] }), "twin.node: expected a node from 0 to 2, found 3");
    assert_rejected(id, "rules", json!(["a"]), "rules: the protocol is correct, so no rule is missing");
    assert_rejected(
        id,
        "solution",
        json!([{ "do": "crash", "node": 9 }]),
        "solution[0].node: expected a node from 0 to 2, found 9",
    );
    let result = Challenge::from_json(&{
        let mut file = file(id);
        file["allow"] = json!(["slow", "late"]);
        file.to_string()
    });
    assert!(result.is_err_and(|message| message.to_string().starts_with("allow[1]: expected one of propose, crash, ")));
    assert_rejected("paxos-second-value", "rules", json!(["a", "b"]), "rules: expected 4, found 2");
    assert_rejected(id, "hints", json!(["a", 1]), "hints[1]: expected a string of 1 to 300 characters, found 1");
    assert_rejected(id, "withhold_solution", json!("yes"), "withhold_solution: expected true or false, found \"yes\"");
    assert_rejected(id, "dead_ends", json!([{ "text": "a" }]), "dead_ends[0].when: missing; expected a condition");
    let why = json!([{ "text": "a", "reveal": "b" }]);
    assert_rejected(id, "why", why.clone(), "why: only an impossible challenge asks for a reason");
    assert_rejected("two-decisions-in-paxos", "why", why, "why: expected two to five reasons, found 1");
    let goal = json!({ "leaders": 2 });
    let message = "goal: expected a violated property, because the checker of an impossible challenge judges these";
    assert_rejected("two-decisions-in-paxos", "goal", goal, message);
}

/// Parses a lesson whose only step is `step`.
fn lesson(step: Value) -> Result<Lesson, String> {
    let lesson = json!({ "version": 1, "id": "x", "title": "x", "summary": "x", "minutes": 1, "steps": [step] });
    Lesson::from_json(&lesson.to_string()).map_err(|error| error.to_string())
}

/// Returns a valid lesson step that asks which node is elected.
fn question() -> Value {
    json!({
        "text": "Three nodes have just started.", "scenario": "raft-split-brain", "ask": "Who leads?", "answer": "node",
        "until": { "leader": "any" }, "right": { "leader": "answer" }, "reveal": { "right": "Yes, {answer}.", "wrong": "No, {leader}." }
    })
}

fn question_with(field: &str, value: Value) -> Value {
    let mut question = question();
    question[field] = value;
    question
}

#[test]
fn a_lesson_with_a_mistake_names_its_field() {
    let assert_rejected = |step: Value, message: &str| assert_eq!(lesson(step).map(|_| ()), Err(message.to_owned()));
    assert_eq!(lesson(question()).and_then(|lesson| lesson.check().map_err(|error| error.to_string())), Ok(()));
    assert_rejected(
        question_with("text", json!("word ".repeat(41))),
        "steps[0].text: expected at most 40 words, found 41",
    );
    assert_rejected(
        question_with("tasks", json!([])),
        "steps[0].tasks: unknown field; this step has text, scenario, opens_at_ms, topics, ask, answer, until, right, reveal, lanes",
    );
    assert_rejected(
        question_with("right", json!({ "leader": "answers" })),
        "steps[0].right.leader: expected a node from 0 to 4, \"leader\", \"follower\", \"any\" or \"every\", found \"answers\"",
    );
    let practice = |items: Value| lesson(json!({ "practice": items })).map(|lesson| lesson.steps[0].practice[0].seed);
    assert_eq!(practice(json!([{ "kind": "raft-vote", "seed": 7 }])), Ok(Some(7)));
    assert!(practice(json!(["vote"])).is_err_and(|why| why.starts_with("steps[0].practice[0]: expected one of fifo-")));
    let message = "steps[0].scenario: missing; the first step and a step after tasks need a scenario of their own";
    assert_rejected(json!({ "text": "x", "ask": "x", "answer": "node", "until": { "leaders": 1 } }), message);
}

#[test]
fn a_question_without_a_right_answer_is_rejected_when_it_is_played() {
    let check_step = |step: Value| lesson(step).expect("a lesson").check();
    assert_eq!(
        check_step(question_with("until", json!({ "leaders": 5 }))).map_err(|error| error.to_string()),
        Err("steps[0].until: the run ends before this holds".to_owned())
    );
    let everyone = question_with("right", json!({ "node": "answer", "is": "up" }));
    assert_eq!(
        check_step(everyone).map_err(|error| error.to_string()),
        Err("steps[0].right: every node is right in this run".to_owned())
    );
    let mut all = question_with("answer", json!({ "nodes": 5 }));
    let message = "steps[0].right: expected 5 nodes in this run, found 1".to_owned();
    assert_eq!(check_step(all.clone()).map_err(|error| error.to_string()), Err(message));
    all["answer"] = json!("moment");
    all["right"] = json!({ "leaders": 5 });
    all["reveal"] = json!({ "right": "x", "early": "x", "late": "x" });
    let message = "steps[0].right: expected a moment in this run from which on it holds".to_owned();
    assert_eq!(check_step(all).map_err(|error| error.to_string()), Err(message));
}

#[test]
fn a_collection_with_a_mistake_names_its_field() {
    let parse_error = |file: Value| Collection::from_json(&file.to_string()).map(|_| ()).unwrap_err();
    assert_eq!(
        parse_error(json!({ "version": 1, "title": "x" })).to_string(),
        "groups: missing; expected one of groups, challenges, scenarios, practice, exercises, decks"
    );
    let file =
        json!({ "version": 1, "title": "x", "challenges": [{ "title": "x", "challenges": ["a", { "version": 1 }] }] });
    assert_eq!(parse_error(file).to_string(), "challenges[0].challenges[1]: scenario: missing; expected a scenario");
}
