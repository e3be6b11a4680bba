//! Helpers that build scenarios from JSON and run them in the simulation.

use consensus_engine::session::Session;
use consensus_simulation::scenario::Scenario;
use serde_json::Value;

/// Returns `file` with the top-level fields of `overrides` added or replaced. `null` removes a field.
pub(super) fn with_fields(mut file: Value, overrides: Value) -> Value {
    let (Some(fields), Value::Object(overrides)) = (file.as_object_mut(), overrides) else {
        panic!("expected two objects")
    };
    fields.extend(overrides);
    fields.retain(|_, field| !field.is_null());
    file
}

pub(super) fn scenario(file: &Value) -> Scenario {
    Scenario::try_from_json(file.to_string()).unwrap_or_else(|why| panic!("{why} in {file}"))
}

/// Returns a session for the scenario in `file`, without running it.
pub(super) fn session(file: &Value) -> Session {
    Session::try_new(scenario(file)).expect("a run")
}

/// Runs the scenario in `file` to its end.
pub(super) fn run(file: &Value) -> Session {
    let mut session = session(file);
    session.run();
    session
}
