//! Released methods that remain for compatibility: those that return their error as text, and earlier names.

use crate::checker::answer::Answer;
use crate::checker::cluster::bounds::ClusterBounds;
use crate::checker::cluster::checked_properties::CheckedProperties;
use crate::checker::cluster::history_variables::HistoryVariables;
use crate::checker::cluster::trace_step::TraceStep;
use crate::checker::cluster::transition_cache::TransitionCache;
use crate::checker::cluster::{ClusterModel, Goal, Origin, Question};
use crate::checker::decision_rounds::DecisionRounds;
use crate::checker::lookahead::Lookahead;
use crate::checker::request::CheckRequest;
use crate::checker::walks::Plan;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Name;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::World;

impl ClusterModel {
    /// Like [`Self::try_of`], but returns the error as text.
    pub fn of(origin: Origin<'_>, question: &Question) -> Result<ClusterModel, String> {
        Self::try_of(origin, question).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_of_scenario`], but returns the error as text.
    pub fn of_scenario(scenario: &Scenario, question: &Question) -> Result<ClusterModel, String> {
        Self::try_of_scenario(scenario, question).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_of_world`], but returns the error as text.
    pub fn of_world(world: &World, question: &Question) -> Result<ClusterModel, String> {
        Self::try_of_world(world, question).map_err(|error| error.to_string())
    }
}

impl Goal {
    /// Like [`Self::try_parse`], but returns the error as text.
    pub fn parse(text: &str, nodes: u8) -> Result<Goal, String> {
        Self::try_parse(text, nodes).map_err(|error| error.to_string())
    }
}

impl Lookahead {
    /// Like [`Self::try_new`], but returns the error as text.
    pub fn new(world: &World, question: &Question) -> Result<Lookahead, String> {
        Self::try_new(world, question).map_err(|error| error.to_string())
    }
}

impl CheckRequest {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: &str, scenario: &Scenario) -> Result<CheckRequest, String> {
        Self::try_from_json(text, scenario).map_err(|error| error.to_string())
    }
}

impl DecisionRounds {
    /// Like [`Self::run_next_seed`], but returns the error as text.
    pub fn toss(&mut self) -> Result<bool, String> {
        self.run_next_seed().map_err(|error| error.to_string())
    }
}

impl Answer {
    /// The earlier name of [`Self::describe_step`].
    pub fn words(&self, step: &TraceStep) -> String {
        self.describe_step(step)
    }
}

impl HistoryVariables {
    /// The earlier name of [`Self::delivered_len`].
    pub fn places(&self) -> usize {
        self.delivered_len()
    }
}

impl Plan {
    /// The earlier name of [`Self::MAX_STEPS`].
    pub const MOST_STEPS: u32 = Self::MAX_STEPS;
}

impl CheckedProperties {
    /// The former name of [`Self::includes`].
    pub fn judges(&self, name: Name) -> bool {
        self.includes(name)
    }

    /// The former name of [`Self::includes_any`].
    pub fn judges_any(&self, names: &[Name]) -> bool {
        self.includes_any(names)
    }
}

impl TransitionCache {
    /// The former name of [`Self::must_be_delivered_first`].
    pub fn is_own(&self, envelope: u32) -> bool {
        self.must_be_delivered_first(envelope)
    }

    /// The former name of [`Self::envelope_fingerprint`].
    pub fn envelope_print(&self, id: u32, permutation: usize) -> u64 {
        self.envelope_fingerprint(id, permutation)
    }
}

impl ClusterBounds {
    /// The former name of [`Self::max_timeouts`].
    pub fn of_timer(&self, timer: u8, node: Option<NodeId>) -> u8 {
        self.max_timeouts(timer, node)
    }
}
