//! How many walks to take, on which clusters, and what they judge.

use super::built_in_rule::BuiltInRule;
use super::observed::LocalRule;
use crate::checker::cluster::{Origin, start};
use crate::checker::observer::Observer;
use consensus_protocols::erased::handlers::ErasedProtocol;
use consensus_protocols::protocol::liars::Liars;
use consensus_protocols::protocol::{LivenessCondition, MAX_NODES, Problem, Setup};
use consensus_simulation::properties::Name;
use consensus_simulation::properties::local_rules::Rule;
use consensus_simulation::scenario::{Model, Scenario, StateMachine};
use consensus_simulation::simulation::{Options, Values, World};
use std::ops::RangeInclusive;
use std::rc::Rc;
use std::sync::Arc;

/// A series of walks.
#[derive(Clone)]
#[non_exhaustive]
pub struct Plan {
    /// The number of walks.
    pub walks: u64,
    /// The highest number of steps of one walk.
    pub steps: u32,
    /// The source of all randomness. A walk depends on the seed and on its own number.
    pub seed: u64,
    /// The sizes from which each walk draws its own. Sizes that the settings of the protocol rule out are skipped.
    pub nodes: RangeInclusive<u8>,
    /// The promises to judge. If there are none: all that a search can judge.
    pub only: Vec<Name>,
    /// Whether nodes restart although the protocol does not promise to survive that.
    pub restarts: bool,
    /// How many restarts of one walk may lose the disk.
    pub lost_disks: u8,
    /// Creates each local rule in its initial state.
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
    /// The highest number of steps of a walk that users can ask for. Shrinking takes time by its square.
    pub const MOST_STEPS: u32 = 5000;

    /// Adds a local rule. Each walk is judged by a clone of its own.
    pub fn add_rule(&mut self, rule: impl LocalRule + Clone + 'static) {
        self.rules.push(Rc::new(move || Box::new(rule.clone())));
    }

    /// Adds the [local rules](super::rules) that the protocol of `scenario` must keep. Set the other fields first.
    pub fn add_local_rules(&mut self, scenario: &Scenario) {
        let rules = self.local_rules(scenario);
        let mut observer = Observer::default();
        observer.knows_holders = rules.contains(&Rule::CommitsAreDurable);
        let commits_as_raft = observer.knows_holders && scenario.protocol.model().commits_own_epoch;
        for rule in rules.iter().chain(Rule::RAFT_COMMITS.iter().filter(|_| commits_as_raft)) {
            self.add_rule(BuiltInRule(*rule, observer.clone()));
        }
    }

    /// Returns the local rules that apply to the protocol of `scenario` in these walks.
    fn local_rules(&self, scenario: &Scenario) -> &'static [Rule] {
        let info = scenario.protocol;
        let by_majority = info.liveness_condition == LivenessCondition::Majority;
        let keeps_disks = by_majority && info.restarts && self.lost_disks == 0;
        match info.problem {
            // The rules speak of all nodes.
            _ if scenario.setup().has_liars() => &[],
            Problem::Replication if keeps_disks && self.has_fixed_members(scenario) => {
                &[Rule::CommittedEntriesStay, Rule::CommitsAreDurable, Rule::CommitsStayDurable]
            }
            Problem::Replication => &[Rule::CommittedEntriesStay],
            Problem::Consensus if by_majority => &[Rule::DecisionsAreChosen],
            Problem::Consensus | Problem::Broadcast => &[],
        }
    }

    /// Returns whether all nodes are members of the cluster throughout every walk.
    fn has_fixed_members(&self, scenario: &Scenario) -> bool {
        let nodes = (*self.nodes.end()).clamp(1, MAX_NODES as u8);
        let largest = Scenario { nodes, script: Vec::new(), ..scenario.clone() };
        let world = World::new(Arc::new(largest), Arc::default(), Options::default());
        changes_of_members(scenario, nodes).is_empty()
            && world.is_ok_and(|world| world.members().len() == usize::from(nodes))
    }

    pub(super) fn rules(&self) -> Vec<Box<dyn LocalRule>> {
        self.rules.iter().map(|new| new()).collect()
    }
}

/// Returns the requests of the script that add or remove one of `nodes` nodes.
fn changes_of_members(scenario: &Scenario, nodes: u8) -> Vec<String> {
    let changes = |text: &&str| Values::default().parse(text, StateMachine::Log, nodes.into()).membership().is_some();
    Origin::Start(scenario).proposals().filter(changes).map(str::to_owned).collect()
}

/// A plan for one scenario: what all of its walks share.
pub(super) struct Setting {
    pub scenario: Scenario,
    pub plan: Plan,
    /// The sizes that the protocol accepts, ascending.
    pub sizes: Vec<u8>,
    /// The promises that are judged.
    pub judged: Vec<Name>,
    /// Whether handlers can fail.
    pub can_fail: bool,
    /// The requests that mean something to the protocol: the only values that it takes, or changes of the members.
    pub special_values: Vec<String>,
}

impl Setting {
    pub fn new(scenario: &Scenario, plan: Plan) -> Result<Setting, String> {
        if scenario.network.model == Model::Synchronous {
            return Err(
                "random walks ignore time, so they cannot follow the rounds of the synchronous model".to_owned()
            );
        }
        let (least, most) = (*plan.nodes.start(), *plan.nodes.end());
        if least == 0 || least > most || usize::from(most) > MAX_NODES {
            return Err(format!("a walk takes 1 to {MAX_NODES} nodes, not {least} to {most}"));
        }
        let mut sizes: Vec<u8> = plan.nodes.clone().filter(|nodes| handlers(scenario, *nodes).is_ok()).collect();
        // With fewer nodes than the scenario has, its liars can be too many, and a violation would say nothing about it.
        let count = Liars::read(&scenario.setup())?.nodes.len();
        let tolerates = |nodes: u8| count <= scenario.protocol.tolerated_liars(nodes.into());
        if tolerates(scenario.nodes) && !sizes.is_empty() {
            sizes.retain(|nodes| tolerates(*nodes));
            if sizes.is_empty() {
                return Err(format!(
                    "{most} nodes are too few for the Byzantine nodes of this scenario: a walk needs {}",
                    3 * count + 1
                ));
            }
        }
        // If the protocol accepts no size, it says why.
        let handlers = handlers(scenario, sizes.last().copied().unwrap_or(most))?;
        let info = scenario.protocol;
        let special_values = match info.values {
            [] => changes_of_members(scenario, most),
            values => values.iter().map(|value| (*value).to_owned()).collect(),
        };
        Ok(Setting {
            judged: start::judged(scenario, &plan.only, &*handlers)?,
            can_fail: handlers.can_fail(),
            scenario: scenario.clone(),
            plan,
            sizes,
            special_values,
        })
    }

    /// Returns new handlers for a cluster of one of the [sizes](Setting::sizes).
    pub fn handlers(&self, nodes: u8) -> Box<dyn ErasedProtocol> {
        handlers(&self.scenario, nodes).expect("a size that the protocol has accepted")
    }

    /// Returns whether nodes restart.
    pub fn restarts(&self) -> bool {
        self.plan.restarts || self.scenario.protocol.restarts
    }
}

fn handlers(scenario: &Scenario, nodes: u8) -> Result<Box<dyn ErasedProtocol>, String> {
    scenario.protocol.handlers(&Setup { nodes: nodes.into(), ..scenario.setup() })
}
