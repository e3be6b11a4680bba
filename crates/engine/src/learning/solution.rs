//! Plays the reference solution of a challenge or a lesson. Each step is recorded as if a learner had performed it.

use super::error::SolutionError;
use crate::session::Session;
use consensus_simulation::scenario::Step;

/// Executes `steps` in a run, from its present moment on. The error names the first step that has no effect.
pub fn play(session: &mut Session, steps: &[Step]) -> Result<(), SolutionError> {
    session.start_nodes();
    for (index, step) in steps.iter().enumerate() {
        match step.at_us {
            // A step at a whole millisecond runs before the other events at that time, so stop 1 µs earlier.
            Some(at_us) if at_us.is_multiple_of(1000) => session.advance(at_us.saturating_sub(1)),
            Some(at_us) => session.advance(at_us),
            // A step without a time runs once nothing else is pending at the current time.
            None => session.run_pending_events(),
        }
        if !session.perform(step.verb.clone()) && !step.optional {
            return Err(SolutionError::NoEffect { index });
        }
    }
    session.run_pending_events();
    Ok(())
}
