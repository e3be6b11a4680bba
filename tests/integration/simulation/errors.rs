//! Errors carry their cause and location as data.

use consensus_simulation::properties::linearizable::{self, EntryError, HistoryError};
use consensus_simulation::scenario::{FieldProblem, JsonError, Scenario, ScenarioError, json};

#[test]
fn an_invalid_field_has_its_path_and_value() {
    let text = r#"{"version": 1, "protocol": "raft", "nodes": 3, "network": {"model": 7}}"#;
    let Err(ScenarioError::Field(error)) = Scenario::try_from_json(text) else { panic!("expected a field error") };
    assert_eq!(error.path, "network.model");
    assert!(matches!(error.cause, FieldProblem::Invalid { found, .. } if found == "7"));
}

#[test]
fn a_duplicate_field_has_its_path_and_line() {
    let error = json::parse(b"{\"stop\": {\"events\": 1,\n\"events\": 2}}").unwrap_err();
    assert!(matches!(error, JsonError::DuplicateField { path, line: 2, .. } if path == "stop.events"));
}

#[test]
fn an_invalid_history_entry_has_its_line_and_process() {
    let error = linearizable::parse("0 :invoke :read nil\n3 :ok :read 1").unwrap_err();
    assert_eq!(
        error,
        HistoryError::Entry { line: 2, cause: EntryError::NotInvoked { process: linearizable::Process::Number(3) } }
    );
}
