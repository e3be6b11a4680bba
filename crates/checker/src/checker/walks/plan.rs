//! Configures a series of random walks: their number and length, the cluster sizes, and what they check.
//!
//! Walks check the protocol's safety properties, and optionally *local rules*, which are checks on a single step.

use super::built_in_rule::BuiltInRule;
use super::observed::LocalRule;
use crate::checker::cluster::{ModelError, Origin, start};
use crate::checker::observer::Observer;
use consensus_protocols::erased::handlers::ErasedProtocol;
use consensus_protocols::protocol::liars::ByzantineConfig;
use consensus_protocols::protocol::{LivenessCondition, MAX_NODES, Problem, SettingsError, Setup};
use consensus_simulation::properties::Name;
use consensus_simulation::properties::local_rules::Rule;
use consensus_simulation::scenario::{Scenario, StateMachine};
use consensus_simulation::simulation::{Options, Values, World};
use std::ops::RangeInclusive;
use std::rc::Rc;
use std::sync::Arc;
use thiserror::Error;

/// The options for a series of random walks.
#[derive(Clone)]
pub struct Plan {
    /// The number of walks.
    pub walks: u64,
    /// The maximum number of steps per walk.
    pub steps: u32,
    /// The random seed. Each walk is determined by this seed and its number in the series.
    pub seed: u64,
    /// The range from which each walk draws its cluster size. Sizes that the protocol's settings rule out are skipped.
    pub nodes: RangeInclusive<u8>,
    /// The properties to check. If empty, all properties that a search supports are checked.
    pub only: Vec<Name>,
    /// Whether to restart nodes even if the protocol does not claim to tolerate restarts.
    pub restarts: bool,
    /// How many restarts of one walk may lose the disk.
    pub lost_disks: u8,
    /// Factories that create each local rule in its initial state.
    rules: Vec<Rc<dyn Fn() -> Box<dyn LocalRule>>>,
}

impl Default for Plan {
    fn default() -> Self {
        Plan {
            walks: 4000,
            steps: 400,
            seed: 1,
            nodes: 3..=5,
            only: Vec::new(),
            restarts: false,
            lost_disks: 0,
            rules: Vec::new(),
        }
    }
}

impl Plan {
    /// The maximum walk length that users can request. The time for shrinking is quadratic in the length.
    pub const MAX_STEPS: u32 = 5000;

    /// Adds a local rule. Each walk gets its own clone of it.
    pub fn add_rule(&mut self, rule: impl LocalRule + Clone + 'static) {
        self.rules.push(Rc::new(move || Box::new(rule.clone())));
    }

    /// Adds the [local rules](super::rules) that apply to the protocol of `scenario`. The choice depends on `nodes` and
    /// `lost_disks`, so set those first.
    pub fn add_local_rules(&mut self, scenario: &Scenario) {
        let rules = self.local_rules(scenario);
        let mut observer = Observer::default();
        // This rule applies only with fixed membership and durable logs, which also lets the observer count the nodes
        // that store an entry.
        observer.knows_holders = rules.contains(&Rule::CommitsAreDurable);
        let uses_raft_commit_rule = observer.knows_holders && scenario.protocol.model().commits_own_epoch;
        let raft_rules: &[Rule] = if uses_raft_commit_rule { &Rule::RAFT_COMMITS } else { &[] };
        for rule in rules.iter().chain(raft_rules) {
            self.add_rule(BuiltInRule(*rule, observer.clone()));
        }
    }

    /// Returns the local rules that apply to the protocol of `scenario` in these walks.
    fn local_rules(&self, scenario: &Scenario) -> &'static [Rule] {
        // The rules assume that every node is honest.
        if scenario.setup().has_byzantine_nodes() {
            return &[];
        }
        let protocol = scenario.protocol;
        let uses_majorities = protocol.liveness_condition == LivenessCondition::Majority;
        let keeps_disks = uses_majorities && protocol.restarts && self.lost_disks == 0;
        match protocol.problem {
            Problem::Replication if keeps_disks && self.has_fixed_members(scenario) => {
                &[Rule::CommittedEntriesStay, Rule::CommitsAreDurable, Rule::CommitsStayDurable]
            }
            Problem::Replication => &[Rule::CommittedEntriesStay],
            Problem::Consensus if uses_majorities => &[Rule::DecisionsAreChosen],
            Problem::Consensus | Problem::Broadcast => &[],
        }
    }

    /// Returns whether all nodes are members of the cluster throughout every walk.
    fn has_fixed_members(&self, scenario: &Scenario) -> bool {
        let nodes = (*self.nodes.end()).clamp(1, MAX_NODES as u8);
        let largest = Scenario { nodes, script: Vec::new(), ..scenario.clone() };
        let world = World::new(Arc::new(largest), Arc::default(), Options::default());
        membership_requests(scenario, nodes).is_empty()
            && world.is_ok_and(|world| world.members().len() == usize::from(nodes))
    }

    /// Creates a fresh instance of each local rule.
    pub(super) fn rules(&self) -> Vec<Box<dyn LocalRule>> {
        self.rules.iter().map(|create| create()).collect()
    }
}

/// Returns the requests of the script that add or remove one of `nodes` nodes.
fn membership_requests(scenario: &Scenario, nodes: u8) -> Vec<String> {
    let is_membership_change =
        |text: &&str| Values::default().parse(text, StateMachine::Log, nodes.into()).membership().is_some();
    Origin::Start(scenario).proposals().filter(is_membership_change).map(str::to_owned).collect()
}

/// Why a [`Plan`] does not fit a scenario.
#[derive(Debug, Error)]
pub(super) enum PlanError {
    #[error("random walks ignore time, so they cannot follow the rounds of the synchronous model")]
    SynchronousModel,
    #[error("a walk takes 1 to {MAX_NODES} nodes, not {min_nodes} to {max_nodes}")]
    InvalidSizes { min_nodes: u8, max_nodes: u8 },
    #[error("{max_nodes} nodes are too few for the Byzantine nodes of this scenario: a walk needs {required}")]
    TooFewNodes { max_nodes: u8, required: usize },
    #[error(transparent)]
    Settings(#[from] SettingsError),
    #[error(transparent)]
    Model(#[from] ModelError),
}

/// A [`Plan`] that has been validated against a scenario, with the data that all its walks share.
pub(super) struct WalkConfig {
    pub scenario: Scenario,
    pub plan: Plan,
    /// The cluster sizes that the protocol accepts, in ascending order.
    pub sizes: Vec<u8>,
    /// The properties to check.
    pub judged: Vec<Name>,
    /// Whether handlers can fail.
    pub can_fail: bool,
    /// The request values that the protocol interprets: its fixed set of values if it has one, or else the script's
    /// membership changes.
    pub special_values: Vec<String>,
}

impl WalkConfig {
    pub(super) fn new(scenario: &Scenario, plan: Plan) -> Result<WalkConfig, PlanError> {
        if start::runs_in_rounds(scenario) {
            return Err(PlanError::SynchronousModel);
        }
        let sizes = valid_sizes(scenario, &plan)?;
        let max_nodes = *plan.nodes.end();

        // If no size is valid, this call fails with the protocol's own error message.
        let handlers = handlers(scenario, sizes.last().copied().unwrap_or(max_nodes))?;
        let protocol = scenario.protocol;
        let special_values = match protocol.values {
            [] => membership_requests(scenario, max_nodes),
            values => values.iter().map(|value| (*value).to_owned()).collect(),
        };
        Ok(WalkConfig {
            judged: start::properties_to_check(scenario, &plan.only, &*handlers)?,
            can_fail: handlers.can_fail(),
            scenario: scenario.clone(),
            plan,
            sizes,
            special_values,
        })
    }

    /// Creates the handlers for a cluster size from [`WalkConfig::sizes`].
    pub(crate) fn handlers(&self, nodes: u8) -> Box<dyn ErasedProtocol> {
        handlers(&self.scenario, nodes).expect("a size that the protocol has accepted")
    }

    /// Returns whether nodes restart.
    pub(super) fn restarts(&self) -> bool {
        self.plan.restarts || self.scenario.protocol.restarts
    }
}

/// Returns the cluster sizes of `plan` with which `scenario` can run.
fn valid_sizes(scenario: &Scenario, plan: &Plan) -> Result<Vec<u8>, PlanError> {
    let (min_nodes, max_nodes) = (*plan.nodes.start(), *plan.nodes.end());
    if min_nodes == 0 || min_nodes > max_nodes || usize::from(max_nodes) > MAX_NODES {
        return Err(PlanError::InvalidSizes { min_nodes, max_nodes });
    }
    let mut sizes: Vec<u8> = plan.nodes.clone().filter(|nodes| handlers(scenario, *nodes).is_ok()).collect();

    // Skip sizes that are too small to tolerate the scenario's Byzantine nodes, since a violation is expected there.
    let byzantine_count = ByzantineConfig::read(&scenario.setup())?.nodes.len();
    let tolerates = |nodes: u8| byzantine_count <= scenario.protocol.tolerated_byzantine_nodes(nodes.into());
    if tolerates(scenario.nodes) && !sizes.is_empty() {
        sizes.retain(|nodes| tolerates(*nodes));
        if sizes.is_empty() {
            return Err(PlanError::TooFewNodes { max_nodes, required: 3 * byzantine_count + 1 });
        }
    }
    Ok(sizes)
}

fn handlers(scenario: &Scenario, nodes: u8) -> Result<Box<dyn ErasedProtocol>, SettingsError> {
    scenario.protocol.handlers(&Setup { nodes: nodes.into(), ..scenario.setup() })
}
