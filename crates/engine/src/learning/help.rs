//! What helps a learner who is stuck in a challenge or in the tasks of a lesson.

use super::{optional_elements, read_condition, sentence, text};
use crate::evaluation::Evaluation;
use consensus_simulation::scenario::Condition;
use consensus_simulation::scenario::fields::Object;
use consensus_simulation::simulation::World;
use serde_json::Value;

/// The greatest length of a hint, in characters.
const HINT: usize = 300;

/// The help that an author gives.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Help {
    /// The hints, from the vaguest to the most explicit one.
    pub hints: Vec<String>,
    /// Whether the page keeps the solution to itself after the last hint.
    pub withhold_solution: bool,
    /// The states from which the goal is out of reach, besides those that the page finds by itself.
    pub dead_ends: Vec<DeadEnd>,
}

/// A state from which the goal is out of reach.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeadEnd {
    /// Holds in this state.
    pub when: Condition,
    /// Says what has gone wrong.
    pub text: String,
}

impl Help {
    /// Reads the fields `hints`, `withhold_solution` and `dead_ends`.
    pub(super) fn read(object: &Object<'_>, nodes: u8) -> Result<Help, String> {
        Ok(Help {
            hints: optional_elements(object, "hints", "an array of hints", |json, path| sentence(json, path, HINT))?,
            withhold_solution: object.given("withhold_solution", "true or false", Value::as_bool)?.unwrap_or(false),
            dead_ends: optional_elements(object, "dead_ends", "an array of dead ends", |json, path| {
                let dead_end = Object::open(json, path, "a dead end", &["when", "text"])?;
                Ok(DeadEnd { when: read_condition(&dead_end, "when", nodes)?, text: text(&dead_end, "text", HINT)? })
            })?,
        })
    }

    /// Checks that no dead end lies on the way of the reference solution: from `begin` events up to `solved`, the moment at
    /// which it reaches the goal. The error names the field.
    pub fn check(&self, begin: u32, solved: &World) -> Result<(), String> {
        for (number, dead_end) in self.dead_ends.iter().enumerate() {
            let mut world = solved.at_start()?;
            let mut when = Evaluation::before(dead_end.when.clone(), &world);
            while world.events() < solved.events() {
                if when.holds(&world) && world.events() >= begin {
                    return Err(format!("dead_ends[{number}].when: the solution passes through this state"));
                }
                if !world.step() {
                    break;
                }
            }
        }
        Ok(())
    }
}
