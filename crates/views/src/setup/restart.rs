//! Separates a scenario from its faults. This lets a run restart without faults, or replay the same faults after the
//! user picks another protocol, network or cluster size. *Liars* are Byzantine nodes, and count as faults.

use super::choices::BEFORE_FAULT_US;
use super::networks::{LateMessages, opens_at, round_down_to_ms, steps_with_times};
use super::{OPENING_US, byzantine, prelude};
use consensus_engine::session::Session;
use consensus_protocols::protocol::liars::ByzantineConfig;
use consensus_protocols::protocol::{Problem, SettingValue};
use consensus_simulation::replay::{FaultReplay, FaultSchedule, Omission, is_repair};
use consensus_simulation::scenario::{Action, Model, Scenario, Scheduler, Step, Verb};
use consensus_simulation::simulation::World;

pub use crate::state::origin::is_authored;

/// Returns whether the scenario has Byzantine nodes, or steps that [`without_faults`] removes.
pub fn has_faults(scenario: &Scenario) -> bool {
    scenario.setup().has_byzantine_nodes()
        || steps_with_times(&scenario.script).any(|(at_us, step)| !is_setup(scenario, at_us, &step.verb))
}

/// Returns whether the scenario has faults, or delays that were set for it, as in a link to a replay.
pub fn has_own_faults(scenario: &Scenario) -> bool {
    // The page's own late messages are not optional.
    let has_own_delays = |step: &Step| step.verb.changes_stability() && (step.optional || is_authored(scenario));
    has_faults(scenario) || scenario.script.iter().any(has_own_delays)
}

/// Returns whether a step is setup rather than a fault: it changes the network's stability, belongs to the prelude, or
/// gives a node its input. Proposals count as input only if there are no clients to supply commands.
fn is_setup(scenario: &Scenario, at_us: u64, verb: &Verb) -> bool {
    verb.changes_stability()
        || prelude::is_in_prelude(scenario, at_us, verb)
        || (verb.is_proposal() && scenario.clients.is_none())
}

/// Returns whether a step is a fault, and neither a repair nor an input.
pub fn is_fault(verb: &Verb) -> bool {
    !verb.is_proposal() && !is_repair(verb) && !verb.changes_simulation()
}

/// Returns the scenario with its protocol, nodes, network and inputs, but without faults.
pub fn without_faults(scenario: &Scenario) -> Scenario {
    let mut clean = scenario.clone();
    if !has_faults(scenario) {
        return clean;
    }
    byzantine::remove(&mut clean);
    let kept = steps_with_times(&scenario.script).filter(|(at_us, step)| is_setup(scenario, *at_us, &step.verb));
    clean.script = kept.map(|(at_us, step)| Step { at_us: Some(at_us), ..step.clone() }).collect();
    clean.opens_at_us = match LateMessages::of(&clean) {
        _ if prelude::has_prelude(&clean) => Some(0),
        Some(_) => opens_at(&clean),
        None => clean.clients.map(|_| OPENING_US),
    };
    clean
}

/// Returns the scenario with the timeout `name` set to `value`. Also raises any other timeout that is too short for the
/// network's delays, because the run would otherwise stall again.
pub fn with_longer_timeouts(scenario: &Scenario, (name, value): (&'static str, SettingValue)) -> Scenario {
    let mut next = scenario.clone();
    super::set(&mut next, name, value);
    // The simulation reports only one insufficient timeout at a time, so repeat up to once per setting.
    for _ in scenario.protocol.settings {
        let breaches =
            Session::try_new(next.clone()).map(|session| session.world().timing_breaches()).unwrap_or_default();
        // `enough` is the suggested fix: a setting, and a value that leaves enough time.
        let Some((name, value)) = breaches.iter().find_map(|breach| breach.enough) else { break };
        super::set(&mut next, name, value);
    }
    // The scenario's commentary describes the run with the shorter timeouts, and no longer applies.
    next.watch.clear();
    next
}

/// Repeats `faults` in `clean`, another run that the user has chosen, with playback starting shortly before the first
/// one. Returns `None` if that would add no fault.
pub fn with_earlier_faults(faults: &FaultSchedule, clean: &Scenario) -> Option<FaultReplay> {
    let source = faults.source();
    // The time scales must match: single-value consensus takes milliseconds, and the other problems take seconds.
    let is_one_decision = |scenario: &Scenario| scenario.protocol.problem == Problem::Consensus;
    if is_one_decision(source) != is_one_decision(clean) || source.network.scheduler != Scheduler::Random {
        return None;
    }
    let mut target = clean.clone();
    if target.network.model == Model::PartiallySynchronous {
        // The page's own unstable period would add a fault, and a GST that the user has not chosen.
        super::set_late_messages(&mut target, None);
    }
    let mut replay = replay_on(faults, &target);
    let scenario = &mut replay.scenario;
    let usual = usual_scenario(source);
    let is_added = |(at_us, step): &(u64, &Step)| {
        is_fault(&step.verb) && !has_step(clean, *at_us, &step.verb) && !has_step(&usual, *at_us, &step.verb)
    };
    let step_times = steps_with_times(&scenario.script).filter(is_added).map(|(at_us, _)| at_us);
    let byzantine = ByzantineConfig::read(&scenario.setup()).ok().filter(|byzantine| !byzantine.nodes.is_empty());
    let loss_time = (scenario.network.loss_ppm > clean.network.loss_ppm).then_some(0);
    let first_us = step_times.chain(byzantine.map(|byzantine| byzantine.from_us)).chain(loss_time).min()?;
    scenario.opens_at_us = Some(round_down_to_ms(first_us.saturating_sub(BEFORE_FAULT_US)));
    Some(replay)
}

/// Returns a time shortly before the first fault after the run's start, whether that has happened or is still to come.
pub fn before_first_fault(world: &World) -> Option<u64> {
    if world.network().manual() {
        return None;
    }
    let faults = FaultSchedule::of(world);
    let scenario = faults.source();
    let steps = steps_with_times(&scenario.script).filter(|(_, step)| is_fault(&step.verb));
    let byzantine = ByzantineConfig::read(&scenario.setup()).ok().map(|byzantine| byzantine.from_us);
    let first_us = steps.map(|(at_us, _)| at_us).chain(byzantine).filter(|at_us| *at_us > 0).min()?;
    Some(round_down_to_ms(first_us.saturating_sub(BEFORE_FAULT_US)))
}

/// Works like [`FaultSchedule::replay_on`], but does not list the page's own late messages and proposals as omitted.
/// Another cluster gets its own prelude.
pub fn replay_on(faults: &FaultSchedule, target: &Scenario) -> FaultReplay {
    let source = faults.source();
    let usual = usual_scenario(source);
    let mut replay = faults.replay_on(target);
    let is_same_cluster = (source.protocol, source.nodes) == (target.protocol, target.nodes);
    if !is_same_cluster && prelude::has_prelude(source) {
        replay.scenario.script = prelude::other_steps(&replay.scenario);
        if prelude::has_prelude(target) {
            prelude::add_steps(&mut replay.scenario);
        }
    }
    replay.omissions.retain(|omission| match omission {
        // This step only permits the loss, which is listed itself.
        Omission::Action { at_us: 0, action: Action::Step(Verb::Destabilize(late)) }
            if late.max_us <= source.network.delta_us =>
        {
            false
        }
        Omission::Action { at_us, action: Action::Step(verb) } => {
            !has_step(&usual, *at_us, verb) && !prelude::is_in_prelude(source, *at_us, verb)
        }
        _ => true,
    });
    replay
}

/// Returns the page's own scenario for the same protocol, network model and size.
fn usual_scenario(scenario: &Scenario) -> Scenario {
    let usual = super::scenario_in_model(scenario.protocol, scenario.network.model, scenario.nodes, scenario.seed);
    if prelude::has_prelude(scenario) { prelude::with_prelude(usual) } else { usual }
}

fn has_step(scenario: &Scenario, at_us: u64, verb: &Verb) -> bool {
    steps_with_times(&scenario.script).any(|(step_us, step)| step_us == at_us && step.verb == *verb)
}
