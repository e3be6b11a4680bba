//! Generates the lesson question of which safety property, if any, the rest of a simulated run violates first.

use super::continuation::{Continuation, until_event};
use super::{Answers, Candidate, Choice};
use consensus_simulation::properties::Status;
use consensus_views::state::names::name_commands;
use serde_json::{Value, json};

/// The maximum number of choices that name a property.
const MAX_PROPERTIES: usize = 3;

/// Builds the question. Returns `None` if a property is already violated when the lesson step opens.
pub(super) fn violated(run: &Continuation<'_>) -> Option<Candidate> {
    if run.start().monitor().violated().is_some() {
        return None;
    }
    let first_violation = run.end().monitor().violated();
    let event = first_violation.map_or(run.end().events() - 1, |violation| violation.moment.event);
    let world = run.world_after(event);
    let mut safety = world.properties(None);
    safety.retain(|property| !property.liveness && !matches!(property.status, Status::NotPromised { .. }));

    let violations: Vec<Value> = safety.iter().map(|property| violation_condition(property.name)).collect();
    let no_violation = Choice::new("No safety property", json!({ "not": { "any": violations } }));

    // The wrong choices must not include a property that is violated at the same timestamp.
    let afterwards = run.world_after(run.last_of_instant(event)).properties(None);
    let holds =
        |name: &&str| afterwards.iter().any(|property| property.name == *name && property.status == Status::Holds);
    let distractors = safety.iter().map(|property| property.name).filter(holds).map(property_choice);

    // List the right choice first, as `Answers::shuffled` expects.
    let mut choices = Vec::new();
    let reply = match first_violation {
        Some(violation) => {
            let property = safety.iter().find(|property| property.name == violation.name)?;
            let Status::Violated { why, .. } = &property.status else { return None };
            choices.extend([property_choice(violation.name), no_violation]);
            choices.extend(distractors.take(MAX_PROPERTIES - 1));
            format!("{} is violated{}: {}.", violation.name, run.delay_phrase(event), name_commands(why, &world))
        }
        None => {
            choices.push(no_violation);
            choices.extend(distractors.take(MAX_PROPERTIES));
            "This run keeps all safety properties to its end.".to_owned()
        }
    };
    Some(Candidate {
        ask: "Which of these safety properties is violated first in the rest of this run, if any?".to_owned(),
        until: until_event(event),
        answers: Answers::shuffled(choices, run),
        reply,
    })
}

fn violation_condition(property: &str) -> Value {
    json!({ "property": property, "is": "violated" })
}

fn property_choice(property: &str) -> Choice {
    Choice::new(property, violation_condition(property))
}
