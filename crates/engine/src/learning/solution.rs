//! Plays steps as a person would: each one is an intervention.

use crate::session::Session;
use consensus_simulation::scenario::Step;

/// Executes `steps` in a run, from its present moment on. The error names the first step that has no effect.
pub fn play(session: &mut Session, steps: &[Step]) -> Result<(), String> {
    session.start_nodes();
    for (number, step) in steps.iter().enumerate() {
        match step.at_us {
            // A step at a whole millisecond comes before the other events of its instant.
            Some(at) => {
                let before = at - u64::from(at % 1000 == 0).min(at);
                session.advance(before);
            }
            None => session.rest(),
        }
        if !session.perform(step.verb.clone()) && !step.optional {
            return Err(format!("solution[{number}]: the step has no effect"));
        }
    }
    session.rest();
    Ok(())
}
