//! Tests the parser for exercise files, and checks that it agrees with the JSON schema and the documentation.

use crate::fake::{self, answering, verdict};
use consensus_engine::learning::{Challenge, Document};
use consensus_workbench::{Exercise, ExerciseError, PlanError, TrialOptions};
use serde_json::{Value, json};

const DOCUMENT: &str = include_str!("../../../docs/file-formats.md");

/// Returns the example exercise from `docs/file-formats.md`.
pub(crate) fn exercise() -> Value {
    let (_, section) = DOCUMENT.split_once("\n## Exercise\n").expect("a section");
    let (_, rest) = section.split_once("```json\n").expect("an example");
    serde_json::from_str(rest.split_once("```").expect("its end").0).expect("JSON")
}

fn error_after(change: impl FnOnce(&mut Value)) -> String {
    let mut file = exercise();
    change(&mut file);
    Exercise::from_json(file.to_string()).err().expect("a refusal").to_string()
}

#[test]
fn an_error_names_the_path_of_the_invalid_field() {
    for (pointer, value, start) in [
        ("/version", json!(2), "version: expected 1"),
        ("/id", json!("A B"), "id: expected a name"),
        ("/contract/promises", json!(["Speed"]), "contract.promises: expected some of"),
        ("/scenario/nodes", json!(0), "scenario.nodes: expected a number"),
        ("/runs/0", json!({ "script": [{ "do": "crash", "node": 3 }] }), "runs[0].script[0].node"),
        ("/runs/0", json!(5), "runs[0]: expected an object"),
        ("/walks/count", json!(0), "walks.count: expected a number from 1"),
        ("/walks", json!({ "count": 1, "nodes": [5, 3] }), "walks.nodes: expected the least and the most nodes"),
        (
            "/contract",
            json!({ "problem": "consensus", "rules": ["Commits are durable"] }),
            "contract.rules: expected an array with some of Decisions are chosen",
        ),
        ("/random/faults", json!(["flood"]), "random.faults: expected an array with some of crash"),
        (
            "/searches/0/bounds",
            json!({ "timeouts": { "Retry": 1 } }),
            "searches[0].bounds: timeouts: the timers are Ask",
        ),
    ] {
        let sentence = error_after(|file| *file.pointer_mut(pointer).expect(pointer) = value);
        assert!(sentence.starts_with(start), "{sentence}");
    }
}

#[test]
fn an_exercise_must_demand_progress() {
    let safety_only = |file: &mut Value| file["contract"]["promises"] = json!(["Agreement"]);
    assert!(error_after(safety_only).starts_with("a program that does nothing would pass"));

    let mut file = exercise();
    safety_only(&mut file);
    file["random"]["goal"] = json!({ "leaders": 1 });
    let exercise = Exercise::from_json(file.to_string()).expect("a goal is enough");
    fake::set_up();
    let options = TrialOptions { exercise: Some(&exercise), ..TrialOptions::default() };
    let mut program = answering(json!({}));
    assert_eq!(verdict(&program, options).sentence, "The exercise needs \"Ask\" among the timers of the protocol.");
    program["timers"] = json!(["Ask"]);
    let sentence = verdict(&program, options).sentence;
    assert!(sentence.starts_with("A goal is not met at 6000 ms. It requires that "), "{sentence}");
    assert!(sentence.contains(", but "), "{sentence}");
}

#[test]
fn the_readers_of_the_engine_say_where_an_exercise_belongs() {
    let text = exercise().to_string();
    for sentence in [Document::from_json(&text).unwrap_err(), Challenge::from_json(&text).unwrap_err()] {
        assert!(sentence.to_string().contains("npm package consensus-playground"), "{sentence}");
    }
}

#[test]
fn every_field_is_documented_and_in_the_schema() {
    let schema = |text| serde_json::from_str::<Value>(text).unwrap();
    let file = schema(include_str!("../../../www/schemas/exercise.json"));
    let scenario = schema(include_str!("../../../www/schemas/scenario.json"));
    for (pointer, part) in [
        ("", &file),
        ("/contract", &scenario["properties"]["contract"]),
        ("/random", &file["properties"]["random"]),
        ("/walks", &file["properties"]["walks"]),
        ("/searches/0", &file["properties"]["searches"]["items"]),
    ] {
        let sentence = error_after(|file| file.pointer_mut(pointer).unwrap()["unknown"] = json!(1));
        let known: Vec<&str> = sentence.split_once(" has ").expect("the known fields").1.split(", ").collect();
        assert_eq!(part["properties"].as_object().unwrap().keys().collect::<Vec<_>>(), known);
        for field in known {
            let path = pointer.replace("/0", "[]").replace("/contract", "") + ".";
            let row = format!("| `{}{field}` |", path.trim_start_matches(['/', '.']));
            assert!(DOCUMENT.contains(&row), "{field} is not documented");
        }
    }
}

#[test]
fn an_invalid_run_is_reported_with_its_path_as_data() {
    let mut file = exercise();
    file["runs"][0] = json!({ "nodes": 0 });
    let error = Exercise::from_json(file.to_string()).err().expect("a cluster needs a node");
    let ExerciseError::Plan(PlanError::Scenario { path, .. }) = error else { panic!("{error:?}") };
    assert_eq!(path, "runs[0]");
}
