//! Generates the lesson question of which safety property, if any, the rest of a simulated run violates first.

use super::continuation::{Continuation, until_event};
use super::{Answers, Candidate};
use consensus_engine::properties::Status;
use consensus_stage::state::names::name_commands;
use serde_json::json;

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
    let violation_condition = |name: &str| json!({ "property": name, "is": "violated" });
    let choice = |name: &str| (name.to_owned(), violation_condition(name));
    let any_violated =
        json!({ "any": safety.iter().map(|property| violation_condition(property.name)).collect::<Vec<_>>() });
    let no_violation = ("No safety property".to_owned(), json!({ "not": any_violated }));
    // The wrong choices must not include a property that is violated at the same timestamp.
    let afterwards = run.world_after(run.last_of_instant(event)).properties(None);
    let holds =
        |name: &&str| afterwards.iter().any(|property| property.name == *name && property.status == Status::Holds);
    let distractors = safety.iter().map(|property| property.name).filter(holds).map(choice);
    let (choices, reply) = match first_violation {
        Some(violation) => {
            let property = safety.iter().find(|property| property.name == violation.name)?;
            let Status::Violated { why, .. } = &property.status else { return None };
            let choices = [choice(violation.name), no_violation]
                .into_iter()
                .chain(distractors.take(MAX_PROPERTIES - 1))
                .collect();
            (
                choices,
                format!("{} is violated{}: {}.", violation.name, run.delay_phrase(event), name_commands(why, &world)),
            )
        }
        None => {
            let choices = [no_violation].into_iter().chain(distractors.take(MAX_PROPERTIES)).collect();
            (choices, "This run keeps all safety properties to its end.".to_owned())
        }
    };
    Some(Candidate {
        ask: "Which of these safety properties is violated first in the rest of this run, if any?".to_owned(),
        until: until_event(event),
        answers: Answers::shuffled(choices, run),
        reply,
    })
}
