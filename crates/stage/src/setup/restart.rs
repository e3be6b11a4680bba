//! Separates a scenario from its faults, so that a run can start without them, or meet them again after another choice.

use super::networks::{LateMessages, insert, opens_at, set_late_messages, timed};
use super::{OPENING_US, choices::BEFORE_FAULT_US, liars};
use crate::state::origin;
use consensus_engine::comparison;
use consensus_engine::protocol::liars::{Liars, is_about_liars};
use consensus_engine::protocol::{Problem, SettingValue};
use consensus_engine::scenario::{Recording, Scenario, Scheduler, Step, Verb};
use consensus_engine::session::Session;

/// Returns whether an author has written the scenario's script, so that its faults are what the scenario is about.
pub(crate) fn is_authored(scenario: &Scenario) -> bool {
    !scenario.title.is_empty() || origin::is_script(scenario.protocol)
}

/// Returns whether the scenario has Byzantine nodes, or steps that [`without_faults`] removes.
pub(crate) fn has_faults(scenario: &Scenario) -> bool {
    scenario.setup().has_liars() || scenario.script.iter().any(|step| !is_setup(scenario, &step.verb))
}

/// Returns whether a step belongs to the scenario's network, or gives a node its input. In a log, clients supply the commands.
fn is_setup(scenario: &Scenario, verb: &Verb) -> bool {
    verb.changes_stability() || is_proposal(verb) && scenario.clients.is_none()
}

fn is_proposal(verb: &Verb) -> bool {
    matches!(verb, Verb::Propose { .. } | Verb::ProposeOnce { .. })
}

/// Returns the scenario with its protocol, nodes, network and inputs, but without faults.
pub(crate) fn without_faults(scenario: &Scenario) -> Scenario {
    let mut clean = scenario.clone();
    if !has_faults(scenario) {
        return clean;
    }
    liars::remove(&mut clean);
    let kept = timed(&scenario.script).filter(|(_, step)| is_setup(scenario, &step.verb));
    clean.script = kept.map(|(at_us, step)| Step { at_us: Some(at_us), ..step.clone() }).collect();
    clean.opens_at_us = match LateMessages::of(&clean) {
        Some(_) => opens_at(&clean),
        None => clean.clients.map(|_| OPENING_US),
    };
    clean
}

/// Returns the scenario with this value of a timeout. Any other timeout that its delays exceed is raised too, because the run
/// would otherwise stall again.
pub fn with_longer_timeouts(scenario: &Scenario, (name, value): (&'static str, SettingValue)) -> Scenario {
    let mut next = scenario.clone();
    super::set(&mut next, name, value);
    // A run reports one short timeout at a time.
    for _ in scenario.protocol.settings {
        let breaches = Session::new(next.clone()).map(|session| session.world().timing_breaches()).unwrap_or_default();
        let Some((name, value)) = breaches.iter().find_map(|breach| breach.enough) else { break };
        super::set(&mut next, name, value);
    }
    // The text was written about the run with the shorter timeouts.
    next.watch.clear();
    next
}

/// The faults of a run, from its script and from the visitor, with the times at which they happened.
#[derive(Clone, Debug)]
pub(crate) struct FaultSchedule {
    /// The run with all its faults in the script.
    source: Scenario,
    steps: Vec<(u64, Verb)>,
}

impl FaultSchedule {
    /// Returns the faults of a recording, or `None` if it has none or a script cannot repeat them.
    pub fn of(recording: Recording) -> Option<FaultSchedule> {
        let mut setup = without_faults(&recording.scenario).script;
        // A visitor who changes the stability overrides the script, so all unstable periods of the run are theirs.
        setup.retain(|step| !recording.interventions.iter().any(|intervention| intervention.overrides(&step.verb)));
        let source = if recording.interventions.is_empty() {
            recording.scenario
        } else {
            comparison::with_faults(recording).ok()?
        };
        let is_fault = |(at_us, step): &(u64, &Step)| {
            let is_in_setup = timed(&setup).any(|(own_us, own)| own_us == *at_us && own.verb == step.verb);
            !is_in_setup && !matches!(step.verb, Verb::Expect { .. })
        };
        let faults = timed(&source.script).filter(is_fault);
        let steps: Vec<(u64, Verb)> = faults.map(|(at_us, step)| (at_us, step.verb.clone())).collect();
        let has_fault = steps.iter().any(|(_, verb)| !is_proposal(verb)) || source.setup().has_liars();
        has_fault.then_some(FaultSchedule { source, steps })
    }

    /// Returns `clean` with these faults, opening shortly before the first, or `None` if they are impossible there. Unstable
    /// periods and the adversary belong to their network model, and are left out in another one.
    pub fn applied_to(&self, clean: &Scenario) -> Option<Scenario> {
        if !self.suits(clean) {
            return None;
        }
        let mut steps = self.steps.clone();
        if clean.network.model != self.source.network.model {
            steps.retain(|(_, verb)| !verb.changes_stability() && !verb.changes_adversary());
        }
        let liars = Liars::read(&self.source.setup()).ok().filter(|liars| !liars.nodes.is_empty());
        let fault_times = steps.iter().filter(|(_, verb)| !is_proposal(verb)).map(|(at_us, _)| *at_us);
        let first_us = fault_times.chain(liars.map(|liars| liars.from_us)).min()?;

        let mut faulty = clean.clone();
        faulty.opens_at_us = Some(first_us.saturating_sub(BEFORE_FAULT_US) / 1000 * 1000);
        if steps.iter().any(|(_, verb)| verb.changes_stability()) {
            set_late_messages(&mut faulty, None);
        }
        for (at_us, verb) in steps {
            insert(&mut faulty, at_us, verb);
        }
        // With another protocol or other delays, there may be no leader to crash.
        faulty.script.iter_mut().for_each(|step| step.optional = true);
        for (name, value) in self.source.settings.iter().filter(|(name, _)| is_about_liars(name)) {
            super::set(&mut faulty, name, *value);
        }
        faulty.checked().ok()
    }

    fn suits(&self, clean: &Scenario) -> bool {
        let source = &self.source;
        // The faults of a single decision come within milliseconds, and those of a long run after seconds.
        let is_one_decision = |scenario: &Scenario| scenario.protocol.problem == Problem::Consensus;
        // Byzantine nodes are named by their numbers, which mean other roles in another cluster.
        let is_same_cluster = source.protocol == clean.protocol && source.nodes == clean.nodes;
        is_one_decision(source) == is_one_decision(clean)
            && source.network.scheduler == Scheduler::Random
            && comparison::on_protocol(source, clean.protocol).is_ok()
            && (is_same_cluster || !source.setup().has_liars())
    }
}
