//! The question whether a run keeps its properties.

use super::future::{Future, until_event};
use super::{Answers, Candidate};
use consensus_engine::properties::Status;
use consensus_stage::state::names::name_commands;
use serde_json::json;

/// The most choices that name a property.
const MOST_PROPERTIES: usize = 3;

/// Which safety property is violated first, if any?
pub(super) fn violated(future: &Future<'_>) -> Option<Candidate> {
    let first = future.end().monitor().violated();
    let event = first.map_or(future.end().events() - 1, |violation| violation.moment.event);
    let world = future.now().monitor().violated().is_none().then(|| future.after(event))?;
    let mut safety = world.properties(None);
    safety.retain(|property| !property.liveness && !matches!(property.status, Status::NotPromised { .. }));
    let is_violated = |name: &str| json!({ "property": name, "is": "violated" });
    let choice = |name: &str| (name.to_owned(), is_violated(name));
    let any = json!({ "any": safety.iter().map(|property| is_violated(property.name)).collect::<Vec<_>>() });
    let none = ("No safety property".to_owned(), json!({ "not": any }));
    // A property that is violated at the same instant is no wrong answer.
    let afterwards = future.after(future.last_of_instant(event)).properties(None);
    let holds =
        |name: &&str| afterwards.iter().any(|property| property.name == *name && property.status == Status::Holds);
    let kept = safety.iter().map(|property| property.name).filter(holds).map(choice);
    let (choices, reply) = match first {
        Some(first) => {
            let Status::Violated { why, .. } = &safety.iter().find(|property| property.name == first.name)?.status
            else {
                return None;
            };
            let choices = [choice(first.name), none].into_iter().chain(kept.take(MOST_PROPERTIES - 1)).collect();
            (choices, format!("{} is violated{}: {}.", first.name, future.delay(event), name_commands(why, &world)))
        }
        None => {
            let choices = [none].into_iter().chain(kept.take(MOST_PROPERTIES)).collect();
            (choices, "This run keeps all safety properties to its end.".to_owned())
        }
    };
    Some(Candidate {
        ask: "Which of these safety properties is violated first in the rest of this run, if any?".to_owned(),
        until: until_event(event),
        answers: Answers::shuffled(choices, future),
        reply,
    })
}
