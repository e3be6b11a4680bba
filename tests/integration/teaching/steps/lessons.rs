//! Tests the lesson editor: moving and removing steps, editing their texts, and error messages.

use crate::steps::lecturer::events;
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::Exercise;
use consensus_simulation::simulation::Event;
use consensus_teaching::authoring::steps::{lesson, texts};
use serde_json::{Value, json};

fn shipped(id: &str) -> Value {
    let path = format!("{}/../../www/lessons/{id}.json", env!("CARGO_MANIFEST_DIR"));
    serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap()
}

fn all_shipped() -> Vec<Value> {
    let groups = shipped("collection")["groups"].as_array().unwrap().clone();
    groups
        .iter()
        .flat_map(|group| group["lessons"].as_array().unwrap())
        .map(|id| shipped(id.as_str().unwrap()))
        .collect()
}

fn read(file: &Value) -> Lesson {
    Lesson::from_json(&file.to_string()).unwrap()
}

/// Returns the events that have already happened when a student opens a step by its URL.
fn opening(lesson: &Lesson, index: usize) -> Option<Vec<Event>> {
    let solved = || (0..index).rev().find_map(|before| lesson.solved(before).ok());
    let has_run = !matches!(lesson.steps[index].exercise, Exercise::Challenges(_));
    has_run.then(|| events(lesson.open(index).unwrap().or_else(solved).unwrap().world()))
}

/// Returns a lesson whose steps continue one run: after a text, after questions, and after tasks.
fn chain() -> Value {
    let mut file = shipped("electing-a-leader");
    let [first, tasks] = [0, 2].map(|index| file["steps"][index].clone());
    let question = |until: Value| {
        let replies = json!({ "right": "Right.", "wrong": "Wrong." });
        json!({ "text": "Go on.", "ask": "Who leads?", "answer": "node", "until": until, "right": { "leader": "answer" }, "reveal": replies })
    };
    let intro = json!({ "text": "Look.", "scenario": first["scenario"], "opens_at_ms": 1040 });
    let text = json!({ "text": "Look again." });
    let (election, later) = (question(first["until"].clone()), question(json!({ "at_ms": 2500 })));
    file["steps"] = json!([intro, election, later, text, tasks, text]);
    file
}

#[test]
fn each_step_keeps_its_run_when_the_step_before_it_is_moved_or_removed() {
    let mut separated = 0;
    for file in all_shipped().into_iter().chain([chain()]) {
        let (before, steps) = (read(&file), lesson::steps(&file));
        for index in (1..steps.len()).filter(|index| lesson::continues(&steps[*index])) {
            let mut swapped: Vec<_> = (0..steps.len()).collect();
            swapped.swap(index - 1, index);
            for order in [swapped, (0..steps.len()).filter(|other| *other != index - 1).collect()] {
                let after = read(&lesson::arranged(&file, &order).unwrap());
                assert_eq!(after.check(), Ok(()), "{} {order:?}", before.id);
                for (new, old) in order.iter().copied().enumerate() {
                    assert_eq!(opening(&after, new), opening(&before, old), "{} {order:?}", before.id);
                    assert_eq!(after.steps[new].exercise, before.steps[old].exercise);
                }
                separated += 1;
            }
        }
    }
    assert!(separated >= 12, "{separated}");
}

#[test]
fn keeping_the_order_of_the_steps_changes_nothing() {
    for file in all_shipped() {
        let count = lesson::steps(&file).len();
        assert_eq!(lesson::arranged(&file, &(0..count).collect::<Vec<_>>()).as_ref(), Ok(&file));
    }
}

/// Returns the JSON pointers of all texts that students read.
fn text_pointers(value: &Value, pointer: String) -> Vec<String> {
    const TEXTS: [&str; 6] = ["text", "ask", "reveal", "hints", "after", "dead_ends"];
    match value {
        Value::Object(fields) => {
            let is_prose = |name: &str| !["scenario", "solution", "until", "done", "when"].contains(&name);
            fields
                .iter()
                .filter(|(name, _)| is_prose(name))
                .flat_map(|(name, child)| text_pointers(child, format!("{pointer}/{name}")))
                .collect()
        }
        Value::Array(items) => {
            (0..).zip(items).flat_map(|(index, child)| text_pointers(child, format!("{pointer}/{index}"))).collect()
        }
        Value::String(_) if pointer.split('/').any(|name| TEXTS.contains(&name)) => vec![pointer],
        _ => Vec::new(),
    }
}

#[test]
fn every_text_of_a_shipped_lesson_can_be_edited_up_to_the_limit_of_the_format() {
    let mut forms = std::collections::BTreeSet::new();
    for file in all_shipped() {
        let fields: Vec<_> = (0..lesson::steps(&file).len()).flat_map(|index| texts::of_step(&file, index)).collect();
        for pointer in text_pointers(&file["steps"], "/steps".to_owned()) {
            assert!(fields.iter().any(|field| field.pointer == pointer), "{} {pointer}", file["id"]);
        }
        for field in fields.into_iter().chain(texts::of_lesson()).chain(texts::of_takeaway(0)) {
            if file.pointer(&field.pointer).is_none() || !forms.insert(field.pointer.replace(char::is_numeric, "")) {
                continue;
            }
            for (length, fits) in [(field.max_chars, true), (field.max_chars + 1, false)] {
                let mut file = file.clone();
                *file.pointer_mut(&field.pointer).unwrap() = json!("é".repeat(length));
                assert_eq!(Lesson::from_json(&file.to_string()).is_ok(), fits, "{}", field.pointer);
                assert_eq!(texts::lesson_mistake(&file).is_some_and(|message| message.contains(&field.label)), !fits);
            }
        }
    }
    assert!(forms.len() >= 15, "{forms:?}");
}

#[test]
fn a_mistake_names_its_step_in_plain_words() {
    for (pointer, value, expected) in [
        ("/steps/1/text", json!("word ".repeat(41)), "Step 2: “Text” has 41 words; shorten it to 40."),
        ("/steps/1/answer/2/reveal", json!(""), "Step 2: “Reply to choice 3” is empty."),
        (
            "/steps/1/answer/0/text",
            json!("Yes"),
            "Step 2: “Choice 1” is a yes or a no, which students can guess; say what happens instead.",
        ),
        ("/steps/0/until", json!(7), "Step 1: expected an object, found 7."),
        ("/title", json!(""), "“Title” is empty."),
        ("/steps", json!([]), "The lesson has no step yet. Add one from a run."),
    ] {
        let mut file = shipped("electing-a-leader");
        *file.pointer_mut(pointer).unwrap() = value;
        assert_eq!(texts::lesson_mistake(&file).as_deref(), Some(expected));
    }
}

#[test]
fn a_copy_has_its_own_id_and_takes_new_steps_before_its_challenges() {
    let mut copy = lesson::copy(shipped("electing-a-leader"), 0xabc);
    let step = copy["steps"][0].clone();
    assert_eq!(lesson::add(&mut copy, step), 3);
    assert_eq!(read(&copy).id, "electing-a-leader-00abc");
    copy["steps"][1]["ask"] = json!("");
    assert!(lesson::right_answer(&copy, 1).unwrap().has_choice(2));
}
