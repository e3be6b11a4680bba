//! Whole runs in the simulation, from scenarios in JSON.

use consensus_engine::scenario::Scenario;
use consensus_engine::session::Session;
use serde_json::Value;

/// Returns `file` with the fields of `more` in place of its own. `null` removes a field.
pub fn with_fields(mut file: Value, more: Value) -> Value {
    let (Some(fields), Value::Object(more)) = (file.as_object_mut(), more) else { panic!("expected two objects") };
    fields.extend(more);
    fields.retain(|_, field| !field.is_null());
    file
}

pub fn scenario(file: &Value) -> Scenario {
    Scenario::from_json(file.to_string()).unwrap_or_else(|why| panic!("{why} in {file}"))
}

/// Returns the run at its start.
pub fn session(file: &Value) -> Session {
    Session::new(scenario(file)).expect("a run")
}

/// Returns the run at its end.
pub fn run(file: &Value) -> Session {
    let mut session = session(file);
    session.run();
    session
}
