//! Explains why a run has missed a *goal*, the condition of an `expect` step in its script. For a `never` or `always`
//! goal, it replays the run to find the first moment that violates it.

use crate::evaluation::{Evaluation, actual};
use crate::steps::count_steps;
use consensus_simulation::scenario::condition::Time;
use consensus_simulation::scenario::{Condition, Verb};
use consensus_simulation::simulation::step_failure::{StepError, StepFailure};
use consensus_simulation::simulation::{EndReason, World};

/// Describes what an `expect` step required and what happened instead, if such a step has ended the run. The sentence
/// has no full stop.
pub fn unmet_goal(world: &World) -> Option<String> {
    let (condition, reason) = failed_expectation(world)?;
    if let Some((Condition::Over { time, condition, from_us, to_us }, replay)) = first_violation(world) {
        let step = count_steps(&replay);
        let ms = replay.now().max(from_us) / 1000;
        let period = match (from_us / 1000, to_us.map(|to| to / 1000)) {
            (0, None) => String::new(),
            (from, None) => format!(" from {from} ms on"),
            (from, Some(to)) => format!(" from {from} to {to} ms"),
        };
        let requirement = match time {
            Time::Never => format!("That must never happen{period}"),
            _ => format!("At every moment{period}, the goal requires that {}", condition.in_words()),
        };
        return Some(format!(
            "A goal is not met: at {ms} ms, after step {step}, {}. {requirement}",
            actual(&condition, &replay)
        ));
    }
    Some(match reason {
        StepError::Unmet { at_ms, required } => {
            format!("A goal is not met at {at_ms} ms. It requires that {required}, but {}", actual(condition, world))
        }
        _ => format!("A goal is not met: {reason}"),
    })
}

/// Returns the index of the event that first violated a `never` or `always` goal, if such a goal has ended the run.
pub fn event_that_lost_goal(world: &World) -> Option<u32> {
    let (_, replay) = first_violation(world)?;
    replay.events().checked_sub(1)
}

/// Returns the condition of the `expect` step that has ended the run, and the engine's reason.
fn failed_expectation(world: &World) -> Option<(&Condition, &StepError)> {
    let EndReason::Unmet(_) = world.ended()? else { return None };
    let StepFailure { step, reason } = world.failed_step()?;
    let Verb::Expect { condition } = &world.scenario().script.get(*step)?.verb else { return None };
    Some((condition, reason))
}

/// Returns the violated `never` or `always` condition of a run, and the run's state at the first violation.
pub fn first_violation(world: &World) -> Option<(Condition, World)> {
    let (goal, _) = failed_expectation(world)?;
    let parts = match goal {
        Condition::All(parts) => &parts[..],
        condition => std::slice::from_ref(condition),
    };
    parts.iter().find_map(|part| Some((part.clone(), replay_to_violation(part, world)?)))
}

/// Replays `world` until `goal` is violated. Returns `None` if it never is, or is not a `never` or `always` condition.
fn replay_to_violation(goal: &Condition, world: &World) -> Option<World> {
    let Condition::Over { time: time @ (Time::Never | Time::Always), condition, from_us, to_us } = goal else {
        return None;
    };
    let mut replay = world.at_start().ok()?;
    let mut evaluation = Evaluation::before(Condition::clone(condition), &replay);
    while to_us.is_none_or(|to| replay.now() <= to) {
        let next = world.trace().events.get(replay.events() as usize);
        // A state lasts until the next event, so it can reach into the goal's interval from before.
        let is_in_interval = replay.now() >= *from_us || next.map_or(world.now(), |event| event.at) > *from_us;
        let holds = evaluation.holds(&replay);
        let is_violated = if *time == Time::Never { holds } else { !holds };
        if is_violated && is_in_interval {
            return Some(replay);
        }
        if next.is_none() || !replay.step() {
            break;
        }
    }
    None
}
