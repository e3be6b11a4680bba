//! Builds and recognises the runs in which the visitor tells a story by hand.

use super::restart::is_authored;
use consensus_simulation::scenario::preset::Preset;
use consensus_simulation::scenario::{Clients, Links, Network, Scenario, Scheduler, StateMachine, Stop, bounds};
use consensus_simulation::simulation::World;

/// Returns whether the visitor has taken over: has suspended a run, or has started one [from empty logs](blank).
pub fn is_played_by_hand(world: &World) -> bool {
    let scenario = world.scenario();
    let is_blank = scenario.network.scheduler == Scheduler::Manual && scenario.script.is_empty();
    world.is_suspended() || (is_blank && world.network().manual() && !is_authored(scenario))
}

/// Returns the cluster of `scenario` under the manual scheduler, without a script or a workload. A protocol with a
/// preset for the plain rules of its paper follows those.
pub fn blank(scenario: &Scenario) -> Scenario {
    let network = Network {
        scheduler: Scheduler::Manual,
        links: Links::AnyOrder,
        gst_us: 0,
        loss_ppm: 0,
        duplication_ppm: 0,
        ..scenario.network
    };
    // Only the choice of the state machine is kept.
    let clients = scenario.clients.filter(|clients| clients.state_machine != StateMachine::Log);
    let mut blank = Scenario {
        title: String::new(),
        watch: String::new(),
        network,
        clients: clients.map(|clients| Clients { count: 0, operations: 0, ..clients }),
        script: Vec::new(),
        opens_at_us: None,
        stop: Stop { at_us: None, events: Some(bounds::EVENTS), quiescent: false },
        ..scenario.clone()
    };
    if let Some(preset) = Preset::of(scenario.protocol.id).next() {
        super::set_preset(&mut blank, Some(preset));
    }
    blank
}
