//! Describes the faults of a run, and repeats them in another run.

mod roles;
mod shared;

pub use crate::simulation::fault_roles::{
    ByzantineRole, FaultRoles, StepRole, hit_nodes, is_repair, named_nodes, sides, with_nodes,
};
pub use crate::simulation::role_binder::Deviation;
pub use roles::substitute_leader;

use crate::scenario::{Action, Pattern, Scenario, Step, Verb, bounds};
use crate::simulation::budget::{self, Work};
use crate::simulation::values::parse_membership;
use crate::simulation::{Options, StepOrigin, World};
use crate::sorting::CompactSort;
use consensus_protocols::protocol::liars::is_byzantine_setting;
use consensus_protocols::protocol::{MAX_NODES, NodeId, Problem};
use roles::Resizing;
use std::sync::Arc;

/// The number of events that are simulated at once to find out which nodes lead at the faults of a script.
const MAX_BINDING_EVENTS: u32 = 200_000;
/// The number of events in one step of a [`Binding`].
const BINDING_STEP_EVENTS: u32 = 256;

/// The faults of a run with their times: those of its script, of its user and of its network.
#[derive(Clone, Debug)]
pub struct FaultSchedule {
    /// The run's scenario. Its script has the user's steps too, and each step is optional and has a time.
    source: Scenario,
    roles: FaultRoles,
    /// The user's actions that no script can express.
    unscriptable: Vec<Omission>,
}

/// A fault that a replay does not repeat, or not exactly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Omission {
    Action {
        at_us: u64,
        action: Action,
    },
    Loss,
    Duplication,
    /// The unstable period before the GST of the network's settings.
    Gst,
    ByzantineNodes,
    /// All that the user has done since taking over at this time.
    AfterTakeOver {
        at_us: u64,
    },
    Inexact {
        at_us: u64,
        deviation: Deviation,
    },
}

/// A scenario that repeats the faults of another run.
#[derive(Clone, Debug)]
pub struct FaultReplay {
    /// Its steps name the nodes of the other run, until a [`Binding`] has replaced them.
    pub scenario: Scenario,
    pub roles: FaultRoles,
    /// The faults that are impossible in this scenario. Its run can [skip](skipped) further ones.
    pub omissions: Vec<Omission>,
}

impl FaultSchedule {
    /// Returns the faults that `world` has had, and those that its script still has in store.
    pub fn of(world: &World) -> FaultSchedule {
        let scenario = world.scenario();
        let mut roles = Vec::new();
        let mut unscriptable = Vec::new();
        let mut is_taken_over = false;
        for attempt in world.attempts() {
            let is_by_user = attempt.origin == StepOrigin::User;
            // An intervention follows the other events of its instant, but a step at a whole millisecond precedes them.
            let must_follow = is_by_user && attempt.at_us > 0 && attempt.at_us.is_multiple_of(1000);
            let at_us = attempt.at_us + u64::from(must_follow);
            match attempt.resolved.clone().map_or_else(|| attempt.action.clone(), Action::Step) {
                _ if is_by_user && is_taken_over => {}
                action if action.takes_over() => {
                    is_taken_over = true;
                    unscriptable.push(Omission::AfterTakeOver { at_us });
                }
                Action::Step(verb) if verb != Verb::HandBack => {
                    roles.push(StepRole { at_us, verb, leader: attempt.leader })
                }
                action => unscriptable.push(Omission::Action { at_us, action }),
            }
        }
        // The proposers of a single value are the same in every run.
        let has_roles = scenario.protocol.problem != Problem::Consensus;
        if has_roles {
            roles::label_skipped_faults(&mut roles, scenario.nodes);
        }
        let step = |role: &StepRole| Step { at_us: Some(role.at_us), verb: role.verb.clone(), optional: true };
        let mut script: Vec<Step> = roles.iter().map(step).chain(world.remaining_steps()).collect();
        script.compact_sort_by_key(|step| step.at_us);
        roles.retain(|role| has_roles && !role.verb.changes_simulation());
        let roles = FaultRoles { steps: roles, byzantine: world.byzantine_role() };
        FaultSchedule { source: Scenario { script, ..Scenario::clone(scenario) }, roles, unscriptable }
    }

    /// Works like [`FaultSchedule::of`], but simulates a copy of the run to learn the roles at its future faults too.
    pub fn with_future_roles(world: &World) -> FaultSchedule {
        FaultSchedule::of(&world.after_faults(MAX_BINDING_EVENTS))
    }

    pub(crate) fn roles(&self) -> &FaultRoles {
        &self.roles
    }

    /// Adds faults that this run has lost already, because it is a replay itself.
    pub fn with_omissions(mut self, omissions: impl IntoIterator<Item = Omission>) -> FaultSchedule {
        self.unscriptable.extend(omissions);
        self
    }

    /// Returns the run's scenario with all its faults.
    pub fn source(&self) -> &Scenario {
        &self.source
    }

    /// Gives these faults to `target`, in place of its own.
    ///
    /// `target` keeps the steps that define it: its delays if it has another network model, and its proposals if it is
    /// another cluster without clients.
    pub fn replay_on(&self, target: &Scenario) -> FaultReplay {
        let source = &self.source;
        let is_same_cluster = source.protocol == target.protocol && source.nodes == target.nodes;
        let belongs_to_target = |verb: &Verb| match verb {
            Verb::Propose { .. } | Verb::ProposeOnce { .. } => !is_same_cluster && target.clients.is_none(),
            verb => verb.changes_stability() && source.network.model != target.network.model,
        };
        let resizing = Resizing::new(source, target.nodes);
        let mut replay = FaultReplay {
            scenario: Scenario { script: Vec::new(), ..target.clone() },
            roles: resizing.roles(&self.roles),
            omissions: self.unscriptable.clone(),
        };
        replay.copy_network_faults(source);
        replay.copy_byzantine_nodes(source);

        let mut script = Vec::new();
        let mut at_us = 0;
        for step in &target.script {
            at_us = step.at_us.unwrap_or(at_us);
            // Another network model can have a further proposer.
            let is_further_proposer = matches!(step.verb, Verb::Propose { node, .. } if !source.script.iter().any(|step| proposes_at(step, node)))
                && target.protocol.problem == Problem::Consensus;
            if belongs_to_target(&step.verb) || is_further_proposer {
                script.push(Step { at_us: Some(at_us), ..step.clone() });
            }
        }
        for step in &source.script {
            let resized = resizing.verb(&step.verb).map(|verb| Step { verb, ..step.clone() });
            if let Some(resized) = resized
                && (is_same_cluster || replay.accepts(&resized, source))
                && !belongs_to_target(&step.verb)
            {
                script.push(resized);
            } else {
                let action = Action::Step(step.verb.clone());
                replay.omissions.push(Omission::Action { at_us: step.at_us.unwrap_or(0), action });
            }
        }
        script.compact_sort_by_key(|step| step.at_us);
        replay.scenario.script = script;
        // A user's program may report leaders without declaring so.
        if target.protocol.source().is_none() {
            substitute_leader(&mut replay.scenario);
        }
        replay
    }
}

impl FaultReplay {
    /// Repeats a run with its `faults` up to the time `at_us`, and lets it go on for at least `min_remaining_us`.
    pub fn until(faults: &FaultSchedule, at_us: u64, min_remaining_us: u64) -> FaultReplay {
        let mut replay = faults.replay_on(faults.source());
        let scenario = &mut replay.scenario;
        // The author's texts describe the original run.
        scenario.title.clear();
        scenario.watch.clear();
        // Scenario files hold these times in whole milliseconds.
        scenario.opens_at_us = Some(at_us.next_multiple_of(1000));
        let min_end_us = (at_us + min_remaining_us).min(bounds::AT_MS * 1000);
        scenario.stop.at_us = Some(scenario.stop.at_us.unwrap_or(0).max(min_end_us).next_multiple_of(1000));
        scenario.stop.events = None;
        replay
    }

    /// Returns these faults for a further replay, with the nodes and roles of the original run.
    pub fn schedule(&self) -> FaultSchedule {
        FaultSchedule { source: self.scenario.clone(), roles: self.roles.clone(), unscriptable: Vec::new() }
    }

    /// Begins to find the nodes that have the roles of the faults. Returns `None` if there is nothing to find.
    pub fn binding(&self) -> Option<Binding> {
        let options = Options { trace: false, properties: false };
        let mut world = World::new(Arc::new(self.scenario.clone()), Arc::default(), options).ok()?;
        world.follow_roles(&self.roles);
        let unbound = world.scenario().clone();
        world.has_unbound_steps().then(|| Binding { world, unbound, roles: self.roles.clone() })
    }

    /// Returns the finished [`binding`](FaultReplay::binding).
    pub fn bound(&self) -> Option<Binding> {
        let is_same = |one: &Binding, other: &Binding| one.unbound == other.unbound && one.roles == other.roles;
        Some(budget::finish(self.binding()?, is_same).unwrap_or_else(|interrupted| *interrupted))
    }

    /// Returns whether a step of `source` names only nodes, messages and values that exist in this scenario.
    fn accepts(&self, step: &Step, source: &Scenario) -> bool {
        if self.scenario.protocol != source.protocol && is_protocol_specific(&step.verb) {
            return false;
        }
        if source.protocol.can_change_members()
            && changes_members(&step.verb)
            && !self.scenario.protocol.can_change_members()
        {
            return false;
        }
        Scenario { script: vec![step.clone()], ..self.scenario.clone() }.checked().is_ok()
    }

    fn copy_network_faults(&mut self, source: &Scenario) {
        let original = source.network;
        let network = &mut self.scenario.network;
        if network.model == original.model {
            *network = original;
            return;
        }
        if original.gst_us > 0 {
            self.omissions.push(Omission::Gst);
        }
        // When messages can be lost differs from model to model.
        if original.loss_ppm > 0 {
            self.omissions.push(Omission::Loss);
        }
        if original.duplication_ppm > 0 {
            self.omissions.push(Omission::Duplication);
        }
    }

    fn copy_byzantine_nodes(&mut self, source: &Scenario) {
        if !source.setup().has_byzantine_nodes() || self.scenario.setup().has_byzantine_nodes() {
            return;
        }
        let mut byzantine = self.scenario.clone();
        byzantine.settings.retain(|(name, _)| !is_byzantine_setting(name));
        byzantine.settings.splice(..0, source.settings.iter().filter(|(name, _)| is_byzantine_setting(name)).copied());
        // The settings name nodes by id, and the same id has another role in another cluster.
        if source.protocol == byzantine.protocol && source.nodes == byzantine.nodes {
            self.scenario = byzantine;
        } else {
            self.omissions.push(Omission::ByzantineNodes);
        }
    }
}

/// A simulation of a replay up to its last fault, which finds the nodes that its faults hit.
#[derive(Clone)]
pub struct Binding {
    world: World,
    /// The scenario before any step was bound. With `roles`, it determines the result.
    unbound: Arc<Scenario>,
    roles: FaultRoles,
}

impl Work for Binding {
    fn step(&mut self) -> bool {
        self.advance(BINDING_STEP_EVENTS)
    }

    fn events(&self) -> u32 {
        self.world.events()
    }
}

impl Binding {
    /// Simulates up to `events` events. Returns whether more remain.
    pub fn advance(&mut self, events: u32) -> bool {
        (0..events).all(|_| self.world.has_unbound_steps() && self.world.step())
    }

    /// Returns the replay's scenario, with the steps that have been bound so far.
    pub fn scenario(&self) -> &Scenario {
        self.world.scenario()
    }

    /// Returns the faults that have been bound so far, and are [`inexact`].
    pub fn inexact(&self) -> Vec<Omission> {
        inexact(&self.world).collect()
    }
}

fn proposes_at(step: &Step, proposer: NodeId) -> bool {
    matches!(step.verb, Verb::Propose { node, .. } | Verb::ProposeOnce { node, .. } if node == proposer)
}

/// Returns whether a step sends a command such as `remove n4`.
pub fn changes_members(verb: &Verb) -> bool {
    matches!(verb, Verb::Propose { value, .. } | Verb::ProposeOnce { value, .. } if parse_membership(value, MAX_NODES).is_some())
}

/// Returns whether a step names a kind of message or a timer, which only one protocol has.
pub fn is_protocol_specific(verb: &Verb) -> bool {
    match verb {
        Verb::Drop { pattern, .. }
        | Verb::Duplicate { pattern, .. }
        | Verb::Delay { pattern, .. }
        | Verb::Deliver { pattern, .. } => matches!(pattern, Pattern { kind: Some(_), .. }),
        verb => matches!(verb, Verb::Fire { .. }),
    }
}

/// Returns the steps of the script that have been executed, with their times in µs and their nodes.
pub fn applied(world: &World) -> impl Iterator<Item = (u64, &Verb)> {
    let scripted = world.attempts().filter(|attempt| attempt.origin == StepOrigin::Script);
    scripted.filter_map(|attempt| Some((attempt.at_us, attempt.resolved.as_ref()?)))
}

/// Returns the steps of the script that have found no node to apply to, such as a crash of the leader while none led.
pub fn skipped(world: &World) -> impl Iterator<Item = Omission> {
    let skipped = world.attempts().filter(|attempt| attempt.origin == StepOrigin::Script && attempt.resolved.is_none());
    skipped.map(|attempt| Omission::Action { at_us: attempt.at_us, action: attempt.action.clone() })
}

/// Returns the faults for which a run that follows roles has found no nodes that match in every respect.
pub fn inexact(world: &World) -> impl Iterator<Item = Omission> {
    world.deviations().iter().map(|&(at_us, deviation)| Omission::Inexact { at_us, deviation })
}
