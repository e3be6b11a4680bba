//! Writes the interventions of a recording as steps of its script, so that a scenario file can hold the run.

use super::Session;
use consensus_simulation::scenario::{Intervention, Recording, Scenario, Scheduler, Step};
use consensus_simulation::simulation::{Event, World};

impl Session {
    /// Returns a scenario with the same events in the same order as the whole run of `recording`. The error is one sentence
    /// that names the intervention without such a step.
    pub fn as_scenario(recording: Recording) -> Result<Scenario, String> {
        let Recording { mut scenario, interventions, .. } = recording;
        let mut original = Session::with(scenario.clone(), interventions.clone(), Default::default())?;
        let mut script = Vec::new();
        // The time of the last step in `script`, µs, and the number of the scenario's own steps there.
        let (mut last_at, mut copied) = (None, 0);
        // The number of events up to the last intervention.
        let mut before = 0;
        for (number, intervention) in interventions.iter().enumerate() {
            while u64::from(original.world().events()) < intervention.event && original.step() {}
            let world = original.world();
            if world.ended().is_some() {
                break;
            }
            for step in with_effect(&scenario.script[copied..world.next_step()], &interventions[..number]) {
                last_at = step.at_us.or(last_at);
                script.push(step);
            }
            copied = world.next_step();
            let verb = intervention
                .action
                .as_verb(world)
                .ok_or_else(|| format!("{}: a script has no such step", name(intervention)))?;
            // Under the manual scheduler only steps and the retries of clients move the run. Without a retry, each step
            // follows the one before it.
            let manual = scenario.network.scheduler == Scheduler::Manual;
            let mut events = (before..world.events()).map(|event| world.trace().events[event as usize]);
            let retried = events.any(|event| event.is_repeated_request());
            let follows = last_at == Some(world.now()) || manual && !retried;
            before = world.events();
            // An intervention comes after the events of its instant, as does a step between two whole milliseconds.
            let whole = world.now() > 0 && world.now().is_multiple_of(1000);
            let at = world.now() + u64::from(whole);
            script.push(Step { at_us: (!follows).then_some(at), verb, optional: false });
            last_at = Some(world.now());
        }
        original.run();
        script.extend(with_effect(&scenario.script[copied..], &interventions));
        scenario.script = script;
        let scenario = scenario.checked()?;
        let mut written = Session::new(scenario.clone())?;
        written.run();
        let Some(event) = first_difference(original.world(), written.world()) else { return Ok(scenario) };
        let before = interventions.iter().rev().find(|intervention| intervention.event <= event as u64);
        let name = before.or(interventions.first()).map_or("the script".to_owned(), name);
        Err(format!("{name}: as a step of the script it would change the run"))
    }
}

/// Returns those steps that still have an effect after these interventions: see [`Intervention::overrides`].
fn with_effect(steps: &[Step], done: &[Intervention]) -> Vec<Step> {
    let (mut kept, mut left_out_at) = (Vec::new(), None);
    for step in steps {
        if done.iter().any(|intervention| intervention.overrides(&step.verb)) {
            left_out_at = step.at_us.or(left_out_at);
        } else {
            // A step without a time follows the one before it.
            kept.push(Step { at_us: step.at_us.or(left_out_at.take()), ..step.clone() });
        }
    }
    kept
}

fn name(intervention: &Intervention) -> String {
    format!("the intervention after event {}", intervention.event)
}

/// Returns the number of the first event that differs in more than its time, or of the end if only that differs.
fn first_difference(one: &World, other: &World) -> Option<usize> {
    let end = |world: &World| world.ended().map(|ended| ended.word());
    let same_end = end(one) == end(other);
    let (one, other) = (&one.trace().events, &other.trace().events);
    let untimed = |event: &Event| Event { at: 0, ..*event };
    let differs = |at: &usize| one.get(*at).map(untimed) != other.get(*at).map(untimed);
    (0..one.len().max(other.len())).find(differs).or((!same_end).then_some(one.len()))
}
