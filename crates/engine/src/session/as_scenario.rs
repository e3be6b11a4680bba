//! Converts a recording into a standalone scenario, by turning the user's interventions (crashes, dropped messages and
//! so on) into script steps. Both versions are then run, to verify that they produce the same events.

use super::Session;
use consensus_protocols::protocol::SettingsError;
use consensus_simulation::scenario::{Intervention, Recording, Scenario, ScenarioError, Scheduler, Step};
use consensus_simulation::simulation::{Event, World};

/// Why the interventions of a recording cannot be converted into a script.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ScriptError {
    /// The protocol rejects the scenario's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The resulting scenario is invalid.
    #[error(transparent)]
    Scenario(#[from] ScenarioError),
    /// No script step is equivalent to the intervention after `event`.
    #[error("the intervention after event {event}: a script has no such step")]
    NoSuchStep { event: u64 },
    /// The intervention after `event` has a different effect as a script step.
    #[error(
        "a scenario file cannot repeat this run: its script would make the change after event {event} at a slightly \
         different moment, and the run would take another course"
    )]
    InterventionChangesRun { event: u64 },
    /// The scripted run differs although the recording has no interventions.
    #[error("the script: as a step of the script it would change the run")]
    ScriptChangesRun,
}

impl Session {
    /// Returns a scenario that produces the same events in the same order as the whole run of `recording`. The error
    /// names the intervention that a script cannot reproduce.
    pub fn as_scenario(recording: Recording) -> Result<Scenario, ScriptError> {
        let Recording { mut scenario, interventions, .. } = recording;
        let mut original = Session::with(scenario.clone(), interventions.clone(), Default::default())?;
        scenario.script = merge_into_script(&scenario, &interventions, &mut original)?;
        original.run();

        let scenario = scenario.checked()?;
        let mut scripted = Session::try_new(scenario.clone())?;
        scripted.run();
        let Some(event) = first_difference(original.world(), scripted.world()) else { return Ok(scenario) };

        // Blame the last intervention before the runs diverge.
        let preceding = interventions.iter().rev().find(|intervention| intervention.event <= event as u64);
        match preceding.or(interventions.first()) {
            Some(intervention) => Err(ScriptError::InterventionChangesRun { event: intervention.event }),
            None => Err(ScriptError::ScriptChangesRun),
        }
    }
}

/// Returns the script of `scenario` with a step for each intervention. Plays `original`, the recorded run, to find
/// where each step belongs.
fn merge_into_script(
    scenario: &Scenario,
    interventions: &[Intervention],
    original: &mut Session,
) -> Result<Vec<Step>, ScriptError> {
    let mut script = Vec::new();
    // The time of the last step in `script`, in µs.
    let mut last_step_at = None;
    // The number of steps of the original script that have been merged into `script`.
    let mut copied_steps = 0;
    let mut previous_intervention_event = 0;
    for (index, intervention) in interventions.iter().enumerate() {
        while u64::from(original.world().events()) < intervention.event && original.step() {}
        let world = original.world();
        if world.ended().is_some() {
            break;
        }

        // Copy the script steps that ran before this intervention.
        for step in steps_not_overridden(&scenario.script[copied_steps..world.next_step()], &interventions[..index]) {
            last_step_at = step.at_us.or(last_step_at);
            script.push(step);
        }
        copied_steps = world.next_step();

        let verb = intervention.action.as_verb(world).ok_or(ScriptError::NoSuchStep { event: intervention.event })?;

        // A step needs no time if it directly follows the previous one. Under the manual scheduler that is always
        // so unless a client retried in between, because only steps and retries advance the run.
        let manual = scenario.network.scheduler == Scheduler::Manual;
        let mut events =
            (previous_intervention_event..world.events()).map(|event| world.trace().events[event as usize]);
        let retried = events.any(|event| event.is_repeated_request());
        let follows_previous = last_step_at == Some(world.now()) || (manual && !retried);
        previous_intervention_event = world.events();

        // An intervention runs after the other events at its time, but a step at a whole millisecond runs before
        // them. Delay such a step by 1 µs to keep the order.
        let is_whole_ms = world.now() > 0 && world.now().is_multiple_of(1000);
        let at = if is_whole_ms { world.now() + 1 } else { world.now() };
        script.push(Step { at_us: (!follows_previous).then_some(at), verb, optional: false });
        last_step_at = Some(world.now());
    }
    script.extend(steps_not_overridden(&scenario.script[copied_steps..], interventions));
    Ok(script)
}

/// Returns those steps that still have an effect after these interventions: see [`Intervention::overrides`].
fn steps_not_overridden(steps: &[Step], interventions: &[Intervention]) -> Vec<Step> {
    let mut kept = Vec::new();
    let mut dropped_step_at = None;
    for step in steps {
        if interventions.iter().any(|intervention| intervention.overrides(&step.verb)) {
            dropped_step_at = step.at_us.or(dropped_step_at);
        } else {
            // A step without a time follows its predecessor, so it inherits the time of a dropped predecessor.
            kept.push(Step { at_us: step.at_us.or(dropped_step_at.take()), ..step.clone() });
        }
    }
    kept
}

/// Returns the index of the first event that differs between two runs, ignoring timestamps. If the runs differ only in
/// why they ended, returns the number of events.
fn first_difference(left: &World, right: &World) -> Option<usize> {
    let end = |world: &World| world.ended().map(|ended| ended.word());
    let same_end = end(left) == end(right);
    let (left, right) = (&left.trace().events, &right.trace().events);
    let untimed = |event: &Event| Event { at: 0, ..*event };
    let differs = |index: &usize| left.get(*index).map(untimed) != right.get(*index).map(untimed);
    match (0..left.len().max(right.len())).find(differs) {
        None if !same_end => Some(left.len()),
        difference => difference,
    }
}
