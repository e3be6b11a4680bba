//! Builds the scenario that repeats a run with one dial turned.

use super::{Turn, loss, timeout};
use crate::setup::{self, steps_with_times};
use consensus_engine::comparison::leader_crashes;
use consensus_engine::protocol::growing_timeouts;
use consensus_engine::scenario::{Action, Intervention, LEADER, Scenario, Step, Verb, bounds};
use consensus_engine::session::Session;
use consensus_engine::simulation::World;

/// The time for which a replay can at least go on, µs.
const MIN_REMAINING_US: u64 = 60_000_000;

/// Returns the replay of `session`, which opens at `shown_us`. `original` is the scenario before any replay.
pub(crate) fn after_turn(session: &Session, shown_us: u64, original: &Scenario, turn: Turn) -> Scenario {
    // Scenario files hold this time in whole milliseconds.
    let opens_at_us = shown_us.next_multiple_of(1000);
    let mut scenario = Scenario {
        // The author's texts describe the original run.
        title: String::new(),
        watch: String::new(),
        script: script_with_interventions(session.head()),
        opens_at_us: Some(opens_at_us),
        ..session.scenario().clone()
    };
    let min_end_us = (opens_at_us + MIN_REMAINING_US).min(bounds::AT_MS * 1000);
    scenario.stop.at_us = scenario.stop.at_us.map(|at_us| at_us.next_multiple_of(1000).max(min_end_us));
    let (growth, enabled) = growing_timeouts::ENABLED;
    match turn {
        Turn::Timeout(min_ms) => timeout::set(&mut scenario, original, min_ms),
        Turn::Growth(true) => setup::set(&mut scenario, growth, enabled),
        Turn::Growth(false) => scenario.settings.retain(|(name, _)| *name != growth),
        Turn::Loss(percent) => loss::set(&mut scenario, original, percent),
        Turn::Delay(_) => {}
    }
    scenario
}

/// Merges the interventions into the script. All steps become optional, since the replay takes another course.
/// Interventions on single messages are left out, because the replay has other messages.
fn script_with_interventions(world: &World) -> Vec<Step> {
    let time_of = |intervention: &Intervention| {
        world.trace().events.get(intervention.event as usize).map_or(world.now(), |event| event.at)
    };
    let mut steps = Vec::new();
    for (at_us, step) in steps_with_times(&world.scenario().script) {
        let overrides =
            |intervention: &Intervention| intervention.overrides(&step.verb) && time_of(intervention) < at_us;
        if !matches!(step.verb, Verb::Expect { .. }) && !world.interventions().iter().any(overrides) {
            steps.push(Step { at_us: Some(at_us), verb: step.verb.clone(), optional: true });
        }
    }

    let leader_crashes = leader_crashes(world);
    for (index, intervention) in world.interventions().iter().enumerate() {
        let Action::Step(verb) = &intervention.action else { continue };
        let at_us = time_of(intervention);
        let is_restarted = |crashed| {
            world.interventions()[index..]
                .iter()
                .any(|later| matches!(later.action, Action::Step(Verb::Restart { node, .. }) if node == crashed))
        };
        let verb = match *verb {
            // The replay may elect another node.
            Verb::Crash { node } if leader_crashes.contains(&(node, at_us)) && !is_restarted(node) => {
                Verb::Crash { node: LEADER }
            }
            _ => verb.clone(),
        };
        steps.push(Step { at_us: Some(at_us), verb, optional: true });
    }
    steps.sort_by_key(|step| step.at_us);
    steps
}
