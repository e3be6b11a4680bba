//! The buttons below the headline that suggest what to try next, such as "Crash the leader".

use super::words;
use consensus_protocols::protocol::{NodeId, NodeSet, SettingValue};
use consensus_simulation::diagnosis::Diagnosis;
use consensus_simulation::diagnosis::stall::Repair;
use consensus_simulation::scenario::{Action, Scenario, Verb};
use consensus_simulation::simulation::World;
use consensus_views::protocols::view::Demonstration;
use consensus_views::state::run;
use consensus_views::{interventions, protocols};
use std::sync::Arc;

/// A button's label, and the action that a click performs.
#[derive(Clone, Debug, PartialEq)]
pub struct Suggestion {
    pub label: String,
    pub what: Try,
}

/// What a suggestion does.
#[derive(Clone, Debug, PartialEq)]
pub enum Try {
    /// Executes these interventions.
    Act(Vec<Action>),
    /// Goes to an event, and executes these interventions there.
    ActAt(u32, Vec<Action>),
    /// Starts the run again with this setting.
    RestartWith((&'static str, SettingValue)),
    /// Replays the run as this scenario, which has ended its stall in an experiment.
    Replay(Arc<Scenario>),
    /// Goes to an event.
    Seek(u32),
    /// Shows the scenarios.
    Scenarios,
    /// Opens a lesson, by its id.
    Lesson(&'static str),
    /// Shows everything again, and not only what one node knows.
    SeeAll,
    /// Plays the run.
    Play,
    /// Goes to an event, and continues from there with another variant of the protocol.
    BreakRule(&'static str, u32),
    /// Replays the same steps with the correct protocol.
    RestoreRule,
    /// Starts a scenario that comes with the playground.
    Open(&'static str),
    /// Starts the same scenario with another protocol.
    Protocol(&'static str),
    /// Starts the same scenario with other random choices.
    NextSeed,
    /// Shows in the space–time diagram what led to an event.
    Explain(u32),
}

impl Suggestion {
    pub fn new(label: impl Into<String>, what: Try) -> Suggestion {
        Suggestion { label: label.into(), what }
    }

    /// Returns the suggestion to execute several script steps.
    pub(crate) fn act(label: impl Into<String>, verbs: impl IntoIterator<Item = Verb>) -> Suggestion {
        Suggestion::new(label, Try::Act(verbs.into_iter().map(Action::Step).collect()))
    }

    /// Returns the suggestion to execute one script step, with its standard label.
    pub(crate) fn verb(verb: Verb) -> Suggestion {
        Suggestion::act(interventions::verb(&verb), [verb])
    }

    /// Returns the suggestion to heal the network, if a link is cut.
    pub(crate) fn heal(world: &World) -> Option<Suggestion> {
        (!world.network().is_fully_connected()).then(|| Suggestion::verb(Verb::Heal))
    }

    /// Returns the suggestion to resume a paused node, if there is one.
    pub(crate) fn resume(world: &World) -> Option<Suggestion> {
        world.up().iter().find(|node| world.paused(*node)).map(|node| Suggestion::verb(Verb::Resume { node }))
    }

    /// Returns the suggestion to restart the crashed nodes, if there are any.
    pub(crate) fn restart(world: &World) -> Option<Suggestion> {
        let crashed = run::crashed(world);
        (!crashed.is_empty()).then(|| Suggestion::act(interventions::restart(crashed), restarts(crashed)))
    }

    /// Returns the suggestion to let `node` propose or broadcast a value.
    pub(crate) fn propose(world: &World, node: NodeId) -> Suggestion {
        let protocol = world.scenario().protocol;
        let value = protocol.values.first().unwrap_or(&"green");
        let label = words::propose(protocol.problem, node, value);
        Suggestion::act(label, [Verb::Propose { node, value: (*value).to_owned() }])
    }

    /// Returns the suggestion to open the scenario that demonstrates the protocol, if it has one.
    pub(crate) fn demonstration(world: &World) -> Option<Suggestion> {
        let Demonstration { label, scenario } = protocols::view(world.scenario().protocol).demonstration?;
        Some(Suggestion::new(label, Try::Open(scenario)))
    }

    /// Returns the suggestion to fire the timer that is due first.
    pub(crate) fn next_timer(world: &World) -> Option<Suggestion> {
        let timers =
            world.running().iter().flat_map(|node| world.timers(node).map(move |(timer, _, at)| (at, node, timer)));
        let (_, node, timer) = timers.min()?;
        let name = *world.scenario().protocol.timers().get(usize::from(timer))?;
        Some(Suggestion::act(words::fire(node, name), [Verb::Fire { node, timer }]))
    }

    /// Returns the change that removes an obstacle, if the diagnosis knows one.
    pub(crate) fn remedy(diagnosis: &Diagnosis) -> Option<Suggestion> {
        let actions = Vec::from_iter(diagnosis.change.iter().cloned().map(Action::Step));
        (!actions.is_empty())
            .then(|| Suggestion::new(interventions::repair(&actions, interventions::verb), Try::Act(actions)))
    }

    /// Returns the button for a tested repair, unless the user would have to edit the scenario.
    pub(crate) fn repair(world: &World, repair: &Repair) -> Option<Suggestion> {
        if repair.actions.is_empty() {
            let label = interventions::replay(&repair.experiment.changes);
            return Some(Suggestion::new(label, Try::Replay(repair.replay.clone()?)));
        }
        let label = interventions::repair(&repair.actions, |verb| interventions::verb_in(world.scenario(), verb));
        Some(Suggestion::new(label, Try::Act(repair.actions.clone())))
    }

    /// Returns whether it makes the network unstable or adds an adversary.
    pub fn disturbs_network(&self) -> bool {
        let Try::Act(actions) = &self.what else { return false };
        matches!(actions[..], [Action::Step(Verb::Destabilize(_) | Verb::StartAdversary)]) && !self.calms_network()
    }

    /// Returns whether it lets the network stabilise, restores its usual delays or stops the adversary.
    pub fn calms_network(&self) -> bool {
        let Try::Act(actions) = &self.what else { return false };
        let [Action::Step(verb)] = &actions[..] else { return false };
        matches!(verb, Verb::Stabilize | Verb::StopAdversary) || verb.delays_only_some()
    }

    /// Returns whether it crashes a node.
    pub fn crashes(&self) -> bool {
        let crash = |action: &Action| matches!(action, Action::Step(Verb::Crash { .. }));
        matches!(&self.what, Try::Act(actions) if actions.iter().any(crash))
    }
}

/// Returns the steps that restart `nodes` with their disks intact.
pub(super) fn restarts(nodes: NodeSet) -> impl Iterator<Item = Verb> {
    nodes.iter().map(|node| Verb::Restart { node, disk_lost: false })
}
