//! The fields of a challenge that give each student an instance of it.

use super::{optional_elements, student_id};
use consensus_simulation::scenario::fields::{Object, unexpected};
use consensus_simulation::scenario::json::unsigned;
use serde_json::Value;

/// The number of instances for which `"personal": true` stands. It never changes: marks depend on it.
pub const INSTANCES: u64 = 500;

/// The greatest number of instances.
pub const MOST_INSTANCES: u64 = 10_000;

/// The instances of a personal challenge. They differ in the seed of their scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Personal {
    /// The number of instances, at least two.
    pub instances: u64,
    /// In a handout, the seed of each instance. It is empty in a full file, and if all students get the same run.
    pub seeds: Vec<u64>,
    /// In a handout for a class list, the students who would share an instance with a classmate: a code that is computed from
    /// the ID, and the student's own seed.
    pub class_seeds: Vec<(String, u64)>,
    /// The ID that students are asked for, such as "student number".
    pub student_id: Option<String>,
}

impl Personal {
    /// Reads the fields `personal`, `student_id`, `seeds` and `class_seeds`.
    pub(super) fn read(challenge: &Object<'_>, handout: bool) -> Result<Option<Personal>, String> {
        let instances = |json: &Value| match json {
            Value::Bool(personal) => Some(personal.then_some(INSTANCES)),
            _ => unsigned(json, 2, MOST_INSTANCES).map(Some),
        };
        let expected = format_args!("true, false, or a number of instances from 2 to {MOST_INSTANCES}");
        let instances = challenge.given("personal", expected, instances)?.flatten();
        let seeds = optional_elements(challenge, "seeds", "an array of seeds", |json, path| {
            json.as_u64().ok_or_else(|| unexpected(path, "a seed", json))
        })?;
        if !seeds.is_empty() && (!handout || instances != Some(seeds.len() as u64)) {
            return Err(challenge.says("seeds", "expected only in a personal handout, with one seed for each instance"));
        }
        let by_code = |json: &Value| -> Option<Vec<_>> {
            json.as_object()?.iter().map(|(code, seed)| Some((code.clone(), seed.as_u64()?))).collect()
        };
        let class_seeds = challenge.given("class_seeds", "an object of seeds", by_code)?;
        if class_seeds.is_some() && seeds.is_empty() {
            return Err(challenge.says("class_seeds", "expected only in a personal handout, beside seeds"));
        }
        let (class_seeds, student_id) = (class_seeds.unwrap_or_default(), student_id(challenge)?);
        Ok(instances.map(|instances| Personal { instances, seeds, class_seeds, student_id }))
    }
}
