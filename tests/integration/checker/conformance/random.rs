//! Random runs within the scope of the specifications, with crashes aimed at handlers that wait for the disk.

use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocol::Effect;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Disk, Recording, Scenario, Step, Verb};
use consensus_simulation::simulation::{Random, World};
use consensus_simulation::trace::Tracer;

/// The maximum number of events in a run.
const MAX_EVENTS: u64 = 4_000;
/// The number of crashes that are added to each scenario from `swarm`, the random scenario generator.
const CRASHES: usize = 4;

/// Returns whether `scenario` avoids what the specifications lack: snapshots, leases, membership changes and Byzantine
/// nodes.
pub(super) fn is_within_scope(scenario: &Scenario) -> bool {
    let is_outside = |name: &str| matches!(name, "snapshot_every" | "lease_reads" | "initial_members" | "liars");
    let changes_members = |step: &Step| match &step.verb {
        Verb::Propose { value, .. } => value.starts_with("add ") || value.starts_with("remove "),
        _ => false,
    };
    !scenario.settings.iter().any(|(name, _)| is_outside(name)) && !scenario.script.iter().any(changes_members)
}

/// Returns the world before the first event of `scenario`.
pub(super) fn start(scenario: &Scenario) -> World {
    Session::initial_world(Recording::new(scenario.clone())).expect("a valid scenario")
}

/// Returns the swarm's scenarios for `protocol` that are within scope, by ascending seed.
pub(super) fn scenarios(protocol: &str) -> impl Iterator<Item = Scenario> {
    let protocol = registry::find(protocol).expect("a protocol");
    (0..).map(move |seed| swarm::generate(protocol, "correct", seed)).filter(is_within_scope).map(with_crashes)
}

/// Adds crashes shortly after handlers that write to disk. Each crash changes the rest of the run, so the run is
/// replayed before the next target is chosen.
fn with_crashes(mut scenario: Scenario) -> Scenario {
    let mut random = Random::stream(scenario.seed, 0);
    scenario.stop.events = Some(MAX_EVENTS);
    if scenario.disk.max_us == 0 {
        scenario.disk = Disk::default();
    }
    let mut after_us = 0;
    for _ in 0..CRASHES {
        let writes = Tracer::new(start(&scenario)).filter(|event| event.event.at > after_us);
        let writes = writes.filter(|event| event.effects.iter().any(|effect| matches!(effect, Effect::Persist)));
        let Some(target) = writes.take(random.within(1, 25) as usize).last() else { break };
        let node = target.event.node;
        after_us = target.event.at + random.within(1, scenario.disk.max_us);
        let restart = (after_us + random.within(1, 300_000), Verb::Restart { node, disk_lost: false });
        for (at_us, verb) in [(after_us, Verb::Crash { node }), restart] {
            scenario.script.push(Step { at_us: Some(at_us), verb, optional: true });
        }
        scenario.script.sort_by_key(|step| step.at_us);
    }
    scenario
}
