//! Tests that editing one field of a file preserves all its other fields.

use consensus_teaching::authoring::{ChallengeFile, Draft, Fields, Kind, StepFile, challenge};
use serde_json::json;

#[test]
fn a_file_keeps_unknown_fields_and_the_order_of_all_fields() {
    let text = r#"{"x":1,"limits":{"y":2,"interventions":3},"hint":"old","title":7,"goal":{"z":[]}}"#;
    let mut draft = Draft::new(Kind::Challenge, text.parse().unwrap());
    ChallengeFile::edit(&mut draft.file, |_| {});
    assert_eq!(draft.file.to_string(), text);
    challenge::limit_moves(&mut draft, Some(5));
    challenge::set_hint(&mut draft, 1, "new".to_owned());
    let changed = r#"{"x":1,"limits":{"y":2,"interventions":5},"title":7,"goal":{"z":[]},"hints":["old","new"]}"#;
    assert_eq!(draft.file.to_string(), changed);
    challenge::limit_moves(&mut draft, None);
    (0..2).for_each(|index| challenge::set_hint(&mut draft, index, String::new()));
    assert_eq!(draft.file.to_string(), r#"{"x":1,"limits":{"y":2},"title":7,"goal":{"z":[]}}"#);
}

#[test]
fn a_field_of_an_unexpected_type_does_not_hide_other_fields() {
    let step = StepFile::read(&json!({"answer": "node", "ask": "Who leads?"}));
    assert_eq!((step.ask.as_deref(), step.choices.len()), (Some("Who leads?"), 0));
}
