//! Configures and summarises the random walks of an exercise. A *walk* is a random path through the
//! model checker's state space. It reaches deeper than an exhaustive search, and is checked for safety
//! and against the exercise's rules.

use crate::description::Description;
use crate::error::PlanError;
use crate::rules::AnyRule;
use consensus_checker::checker::BuiltInRule;
use consensus_checker::checker::walks::{Outcome, Plan, Walks};
use consensus_simulation::input::InputError;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::scenario::fields::{FieldError, Object};
use consensus_simulation::scenario::json::{Path, unsigned};
use serde_json::Value;
use std::ops::RangeInclusive;

const MAX_STEPS: u64 = 2_000;
const DEFAULT_STEPS: u64 = 100;

/// Reads the optional field `nodes`, a range of cluster sizes, from an exercise's `walks` or `random` object.
pub(crate) fn cluster_sizes(object: &Object<'_>) -> Result<Option<RangeInclusive<u8>>, FieldError> {
    object.optional("nodes", "the least and the most nodes, from 1 to 25, as in [3, 5]", |json| {
        let [min, max] = &json.as_array()?[..] else { return None };
        let min = unsigned(min, 1, 25)?;
        Some(min as u8..=unsigned(max, min, 25)? as u8)
    })
}

/// The validated configuration of an exercise's walks.
pub(crate) struct PlannedWalks {
    scenario: Scenario,
    plan: Plan,
}

impl PlannedWalks {
    /// Reads the field `walks` of an exercise. `description` holds the declarations of the program in `scenario`.
    pub(crate) fn read(
        json: &Value,
        path: &Path<'_>,
        scenario: &Scenario,
        description: &Description,
    ) -> Result<PlannedWalks, PlanError> {
        let object = Object::open(json, path, "walks", &["count", "steps", "nodes", "seed"])?;
        let sizes = cluster_sizes(&object)?;
        let mut plan = Plan::default();
        plan.walks = object.required("count", "a number from 1 to 1000000", |json| unsigned(json, 1, 1_000_000))?;
        plan.steps = object.integer("steps", "a number", 1, MAX_STEPS)?.unwrap_or(DEFAULT_STEPS) as u32;
        plan.seed = object.integer("seed", "a number", 0, u32::MAX.into())?.unwrap_or(1);
        plan.nodes = sizes.unwrap_or(scenario.nodes..=scenario.nodes);
        for rule in &description.rules {
            if let AnyRule::Engine(rule) = rule {
                plan.add_rule(BuiltInRule(*rule, description.observer()));
            }
        }
        let planned = PlannedWalks { scenario: Scenario { title: String::new(), ..scenario.clone() }, plan };
        // Let the engine validate the configuration now, while the error can still name the field.
        planned.begin().map_err(|cause| PlanError::Walks(FieldError::new(path, cause)))?;
        Ok(planned)
    }

    /// Returns the range of cluster sizes.
    pub(crate) fn sizes(&self) -> RangeInclusive<u8> {
        self.plan.nodes.clone()
    }

    /// Starts the walks, or fails if the engine rejects the configuration.
    pub(crate) fn begin(&self) -> Result<Walks, InputError> {
        Walks::new(&self.scenario, self.plan.clone())
    }

    /// Returns whether all walks were taken, and none has failed.
    pub(crate) fn are_complete(&self, outcome: &Outcome) -> bool {
        outcome.finding.is_none() && outcome.progress.walks == self.plan.walks
    }

    /// Describes the coverage of walks that found no reproducible failure.
    pub(crate) fn sentence(&self, outcome: &Outcome) -> String {
        let extent = outcome.extent();
        let seed = outcome.seed;
        let planned = self.plan.walks;
        match &outcome.finding {
            Some(finding) => format!(
                "The walks gave up after {extent}, of {planned} that were planned: the last one broke the rule “{}”, but \
                 a run of the same steps did not.",
                finding.counterexample.property
            ),
            None if self.are_complete(outcome) => {
                format!("Walks: no violation of safety in {extent}, from seed {seed}.")
            }
            None => format!(
                "The walks gave up at the limit of work: no violation of safety in {extent}, of {planned} that were planned."
            ),
        }
    }
}
