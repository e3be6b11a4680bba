//! Describes the faults of a run, and repeats them in another run. This module is internal, and can change in any
//! release.

mod roles;

pub use roles::substitute_leader;

use crate::scenario::control::Control;
use crate::scenario::{Action, Pattern, Scenario, Step, Verb, bounds};
use crate::simulation::{Attempt, StepOrigin, World};
use crate::sorting::CompactSort;
use consensus_protocols::protocol::liars::is_byzantine_setting;

/// The faults of a run with their times: those of its script, of its user and of its network.
#[derive(Clone, Debug)]
pub struct FaultSchedule {
    /// The run's scenario. Its script has the user's steps too, and each step is optional and has a time.
    source: Scenario,
    /// The user's actions that no script can express.
    unscriptable: Vec<Omission>,
}

/// A fault that a replay does not repeat.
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
}

/// A scenario that repeats the faults of another run.
#[derive(Clone, Debug)]
pub struct FaultReplay {
    pub scenario: Scenario,
    /// The faults that are impossible in this scenario. Its run can [skip](skipped) further ones.
    pub omissions: Vec<Omission>,
}

impl FaultSchedule {
    /// Returns the faults that `world` has had, and those that its script still has in store.
    pub fn of(world: &World) -> FaultSchedule {
        let attempts: Vec<&Attempt> = world.attempts().collect();
        let mut script: Vec<Step> = Vec::new();
        let mut unscriptable = Vec::new();
        for (attempt, action) in attempts.iter().zip(roles::portable_actions(&attempts)) {
            // An intervention follows the other events of its instant, but a step at a whole millisecond precedes them.
            let must_follow =
                attempt.origin == StepOrigin::User && attempt.at_us > 0 && attempt.at_us.is_multiple_of(1000);
            let at_us = attempt.at_us + u64::from(must_follow);
            match action {
                Action::Step(verb) if Control::of(&verb).is_none_or(Control::is_scriptable) => {
                    script.push(Step { at_us: Some(at_us), verb, optional: true })
                }
                action => unscriptable.push(Omission::Action { at_us, action }),
            }
        }
        script.extend(world.remaining_steps());
        script.compact_sort_by_key(|step| step.at_us);
        FaultSchedule { source: Scenario { script, ..Scenario::clone(world.scenario()) }, unscriptable }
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
        let mut replay = FaultReplay {
            scenario: Scenario { script: Vec::new(), ..target.clone() },
            omissions: self.unscriptable.clone(),
        };
        replay.copy_network_faults(source);
        replay.copy_byzantine_nodes(source);

        let mut script = Vec::new();
        let mut at_us = 0;
        for step in &target.script {
            at_us = step.at_us.unwrap_or(at_us);
            if belongs_to_target(&step.verb) {
                script.push(Step { at_us: Some(at_us), ..step.clone() });
            }
        }
        for step in &source.script {
            let is_possible = is_same_cluster || replay.accepts(step, source);
            if is_possible && !belongs_to_target(&step.verb) {
                script.push(step.clone());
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
    /// Repeats `world` up to the time `at_us`, and lets the run go on for at least `min_remaining_us`.
    pub fn until(world: &World, at_us: u64, min_remaining_us: u64) -> FaultReplay {
        let mut replay = FaultSchedule::of(world).replay_on(world.scenario());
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

    /// Returns whether a step of `source` names only nodes, messages and values that exist in this scenario.
    fn accepts(&self, step: &Step, source: &Scenario) -> bool {
        if self.scenario.protocol != source.protocol && is_protocol_specific(&step.verb) {
            return false;
        }
        Scenario { script: vec![step.clone()], ..self.scenario.clone() }.try_checked().is_ok()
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

/// Returns the steps of the script that have found no node to apply to, such as a crash of the leader while none led.
pub fn skipped(world: &World) -> impl Iterator<Item = Omission> {
    let skipped = world.attempts().filter(|attempt| attempt.origin == StepOrigin::Script && attempt.resolved.is_none());
    skipped.map(|attempt| Omission::Action { at_us: attempt.at_us, action: attempt.action.clone() })
}
