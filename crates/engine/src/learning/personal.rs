//! Reads the settings of a personalised challenge, in which each student gets an *instance*: the same challenge with a
//! different random seed. The seeds are listed in the *handout*, the students' copy of the file without the solution.

use super::error::DocumentError;
use super::{read_optional_array, read_student_id};
use consensus_simulation::scenario::fields::{FieldError, Object};
use consensus_simulation::scenario::json::unsigned;
use serde_json::Value;

/// The number of instances that `"personal": true` selects. It must never change, because marks depend on it.
const INSTANCES: u64 = 500;

/// The maximum number of instances.
const MAX_INSTANCES: u64 = 10_000;

/// The instances of a personal challenge. They differ in the seed of their scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Personal {
    /// The number of instances, at least two.
    pub instances: u64,
    /// In a handout, the seed of each instance. It is empty in the lecturer's file, and if all students get the same
    /// run.
    pub seeds: Vec<u64>,
    /// Individual seeds for the students who would otherwise share an instance with a classmate, each keyed by a code
    /// derived from the student's ID. Only a handout made for a class list has them.
    pub class_seeds: Vec<(String, u64)>,
    /// The ID that students are asked for, such as "student number".
    pub student_id: Option<String>,
}

impl Personal {
    /// Reads the fields `personal`, `student_id`, `seeds` and `class_seeds`.
    pub(super) fn read(challenge: &Object<'_>, handout: bool) -> Result<Option<Personal>, DocumentError> {
        // Returns `None` for an invalid value, and `Some(None)` for `false`.
        let parse_instances = |json: &Value| match json {
            Value::Bool(personal) => Some(personal.then_some(INSTANCES)),
            _ => unsigned(json, 2, MAX_INSTANCES).map(Some),
        };
        let expected = format_args!("true, false, or a number of instances from 2 to {MAX_INSTANCES}");
        let instances = challenge.optional("personal", expected, parse_instances)?.flatten();
        let seeds = read_optional_array(challenge, "seeds", "an array of seeds", |json, path| {
            json.as_u64().ok_or_else(|| FieldError::unexpected(path, "a seed", json).into())
        })?;
        if !seeds.is_empty() && (!handout || instances != Some(seeds.len() as u64)) {
            return Err(challenge
                .expected("seeds", "only in a personal handout, with one seed for each instance")
                .into());
        }
        let parse_class_seeds = |json: &Value| -> Option<Vec<_>> {
            json.as_object()?.iter().map(|(code, seed)| Some((code.clone(), seed.as_u64()?))).collect()
        };
        let class_seeds = challenge.optional("class_seeds", "an object of seeds", parse_class_seeds)?;
        if class_seeds.is_some() && seeds.is_empty() {
            return Err(challenge.expected("class_seeds", "only in a personal handout, beside seeds").into());
        }
        let class_seeds = class_seeds.unwrap_or_default();
        let student_id = read_student_id(challenge)?;
        Ok(instances.map(|instances| Personal { instances, seeds, class_seeds, student_id }))
    }
}
