//! The sentence about a goal that a run has missed.

use consensus_engine::evaluation::actual;
use consensus_engine::scenario::Verb;
use consensus_engine::simulation::{EndReason, World};

/// Says what an `expect` step required and what happened instead, if such a step has ended the run. The sentence has no full stop.
pub fn unmet_goal(world: &World) -> Option<String> {
    let EndReason::Unmet(why) = world.ended()? else { return None };
    // The engine's sentence begins with the number of the step, which means nothing to a student.
    let (step, reason) = why.split_once(": ")?;
    let mut script = world.scenario().script.iter().enumerate();
    let verb = script.find(|(number, _)| step == format!("script[{number}]")).map(|(_, step)| &step.verb);
    let expected = reason.strip_prefix("expected ").and_then(|rest| rest.split_once(": "));
    Some(match (verb, expected) {
        (Some(Verb::Expect { condition }), Some((time, required))) => {
            format!("A goal is not met {time}. It requires that {required}, but {}", actual(condition, world))
        }
        _ => format!("A goal is not met: {reason}"),
    })
}
