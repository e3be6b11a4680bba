//! The second endings of shipped scenarios, which their storyboards show as the last panel.

use consensus_engine::scenario::{Recording, Scenario, library};
use serde_json::Value;

/// The name of a scenario, the number of its steps that both endings share, and the steps of the second one.
const ENDINGS: &[(&str, usize, &str)] = &[(
    // Figure 8 (e): the leader copies an entry of its own term to a majority.
    "raft-figure-8",
    25,
    r#"[{"do": "partition", "groups": [[0, 1, 2]]},
        {"do": "fire", "node": 0, "timer": "Heartbeat"}, {"do": "settle"},
        {"do": "fire", "node": 0, "timer": "Heartbeat"}, {"do": "settle"}]"#,
)];

/// Returns the run with the second ending of `scenario`, if it has the script of a shipped one with two.
pub fn other(scenario: &Scenario) -> Option<Recording> {
    let is_meant = |name: &str| {
        library::find(name).and_then(|own| own.scenario().ok()).is_some_and(|own| own.script == scenario.script)
    };
    let (_, shared, steps) = ENDINGS.iter().find(|(name, ..)| is_meant(name))?;
    let mut file: Value = serde_json::from_str(&scenario.to_json()).ok()?;
    let script = file["script"].as_array_mut()?;
    script.splice(shared.., serde_json::from_str::<Vec<Value>>(steps).ok()?);
    Some(Recording::new(Scenario::from_json(file.to_string()).ok()?))
}
