//! Measures the cost of one command in each protocol, for the chart that compares them. Each measurement is a run with
//! no faults, no other clients and the same delay for every message.

use super::cost::{Cost, Meter};
use super::input;
use consensus_engine::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{Problem, TimingModel};
use consensus_simulation::scenario::{Model, Verb, default_scenario};
use consensus_simulation::trace::Tracer;
use consensus_views::setup::Family;

/// The minimum and maximum cluster size that the chart offers.
pub const NODES: (u8, u8) = (3, 9);
/// The delay of every message.
const DELAY_US: u64 = 20_000;
/// The time allowed for electing a leader before the command is sent.
const WARM_UP_US: u64 = 1_500_000;
/// The time allowed for the command to complete.
const TIMEOUT_US: u64 = 3_000_000;

/// Returns the log and broadcast protocols, in the order of the protocol menu.
pub fn protocols() -> impl Iterator<Item = &'static AnyProtocol> {
    Family::all().flat_map(Family::protocols).filter(|protocol| protocol.problem != Problem::Consensus)
}

/// Measures a command that is sent directly to the leader, if there is one. Returns `None` if the run cannot start or
/// the command does not complete in time.
pub fn measure(protocol: &'static AnyProtocol, nodes: u8) -> Option<Cost> {
    let model =
        if protocol.timing == TimingModel::Synchronous { Model::Synchronous } else { Model::PartiallySynchronous };
    let mut scenario = default_scenario(protocol, model, nodes, 1);
    scenario.network.min_us = DELAY_US;
    scenario.network.delta_us = DELAY_US;
    scenario.clients = None;
    let mut session = Session::try_new(scenario).ok()?;
    session.advance(WARM_UP_US);

    let request_event = session.world().events();
    let node = input::target(session.world());
    session.perform(Verb::Propose { node, value: input::example(session.world()) });
    let command = session.world().clients().history().last()?.command;

    let mut meter = Meter::new(command, protocol);
    let mut tracer = Tracer::new(session.at(request_event));
    while !meter.is_settled() {
        let traced = tracer.next()?;
        if traced.event.at >= WARM_UP_US + TIMEOUT_US {
            return None;
        }
        meter.add(&traced);
    }
    Some(meter.cost)
}
