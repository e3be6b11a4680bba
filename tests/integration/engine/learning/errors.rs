//! Tests that errors in course files carry their cause and location as data.

use consensus_engine::learning::{Collection, DocumentError, DocumentProblem};
use serde_json::json;

#[test]
fn an_error_in_an_inline_challenge_has_both_paths() {
    let group = json!({"title": "Week 1", "challenges": [{"version": 1, "scenario": "typo"}]});
    let file = json!({"version": 1, "title": "Course", "challenges": [group]});
    let error = Collection::from_json(&file.to_string()).unwrap_err();

    let DocumentError::Nested { path, cause } = error else { panic!("{error:?}") };
    assert_eq!(path, "challenges[0].challenges[0]");
    let DocumentError::Rule(field) = *cause else { panic!("{cause:?}") };
    assert_eq!(field.path, "scenario");
    assert_eq!(field.cause, DocumentProblem::UnknownScenario { name: "typo".to_owned() });
}
