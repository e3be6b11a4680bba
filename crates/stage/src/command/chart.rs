//! The cost of one command in each protocol, measured in runs without faults, with equal delays and without other clients.

use super::cost::{Cost, Meter};
use super::input;
use crate::setup::Family;
use consensus_engine::erased::AnyProtocol;
use consensus_engine::internal::trace::Tracer;
use consensus_engine::protocol::{Problem, TimingModel};
use consensus_engine::scenario::{Model, Verb, default_scenario};
use consensus_engine::session::Session;

/// The fewest and the most nodes of the chart.
pub const NODES: (u8, u8) = (3, 9);
/// The delay of every message, the time by which a protocol has its leader, and the time that a command may take, µs.
const DELAY_US: u64 = 20_000;
const START_US: u64 = 1_500_000;
const LONGEST_US: u64 = 3_000_000;

/// Returns the protocols that deliver commands, in the order of the chooser.
pub fn protocols() -> impl Iterator<Item = &'static AnyProtocol> {
    Family::all().flat_map(Family::protocols).filter(|protocol| protocol.problem != Problem::Consensus)
}

/// Returns the cost of a command that goes straight to the leader, if there is one. `None` if the command gets no reply.
pub fn measure(protocol: &'static AnyProtocol, nodes: u8) -> Option<Cost> {
    let model =
        if protocol.timing == TimingModel::Synchronous { Model::Synchronous } else { Model::PartiallySynchronous };
    let mut scenario = default_scenario(protocol, model, nodes, 1);
    (scenario.network.min_us, scenario.network.delta_us, scenario.clients) = (DELAY_US, DELAY_US, None);
    let mut session = Session::new(scenario).ok()?;
    session.advance(START_US);
    let (invoked, node) = (session.world().events(), input::target(session.world()));
    session.perform(Verb::Propose { node, value: input::example(session.world()) });
    let mut meter = Meter::new(session.world().clients().history().last()?.command, protocol);
    let mut events = Tracer::new(session.at(invoked));
    while !meter.is_settled() {
        let event = events.next().filter(|event| event.event.at < START_US + LONGEST_US)?;
        meter.add(&event);
    }
    Some(meter.cost)
}
