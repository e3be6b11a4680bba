//! Help for a learner who is stuck in a challenge or a lesson: hints, and *dead ends*, which are states from which the
//! goal can no longer be reached.

use super::error::{DocumentError, SolutionError};
use super::{parse_text, read_condition, read_optional_array, read_text};
use crate::evaluation::Evaluation;
use consensus_simulation::scenario::Condition;
use consensus_simulation::scenario::fields::Object;
use consensus_simulation::simulation::World;
use serde_json::Value;

/// The maximum length of a hint or of the explanation of a dead end.
const MAX_HINT_CHARS: usize = 300;

/// The help that an author gives.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Help {
    /// The hints, from the vaguest to the most explicit one.
    pub hints: Vec<String>,
    /// Whether the solution stays hidden even after the last hint.
    pub withhold_solution: bool,
    /// The dead ends that the author lists, in addition to those that are detected automatically.
    pub dead_ends: Vec<DeadEnd>,
}

/// A state from which the goal is out of reach.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeadEnd {
    /// The condition that identifies the dead end.
    pub when: Condition,
    /// The message that explains to the learner what went wrong.
    pub text: String,
}

impl Help {
    /// Reads the fields `hints`, `withhold_solution` and `dead_ends`.
    pub(super) fn read(object: &Object<'_>, nodes: u8) -> Result<Help, DocumentError> {
        Ok(Help {
            hints: read_optional_array(object, "hints", "an array of hints", |json, path| {
                Ok(parse_text(json, path, MAX_HINT_CHARS)?)
            })?,
            withhold_solution: object.optional("withhold_solution", "true or false", Value::as_bool)?.unwrap_or(false),
            dead_ends: read_optional_array(object, "dead_ends", "an array of dead ends", |json, path| {
                let dead_end = Object::open(json, path, "a dead end", &["when", "text"])?;
                Ok(DeadEnd {
                    when: read_condition(&dead_end, "when", nodes)?,
                    text: read_text(&dead_end, "text", MAX_HINT_CHARS)?,
                })
            })?,
        })
    }

    /// Checks that the reference solution passes through no dead end between `first_event` and `solved`, the state in
    /// which it reaches the goal. The error names the offending dead end.
    pub fn check(&self, first_event: u32, solved: &World) -> Result<(), SolutionError> {
        for (index, dead_end) in self.dead_ends.iter().enumerate() {
            let mut world = solved.at_start()?;
            let mut evaluation = Evaluation::before(dead_end.when.clone(), &world);
            while world.events() < solved.events() {
                if evaluation.holds(&world) && world.events() >= first_event {
                    return Err(SolutionError::DeadEnd { index });
                }
                if !world.step() {
                    break;
                }
            }
        }
        Ok(())
    }
}
