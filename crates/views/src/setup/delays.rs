//! Samples message delays from a short simulation of each network model, for the plots in the network menu.

use crate::setup::{self, LateMessages};
use consensus_engine::session::Session;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::MessageStatus;

/// The duration of the simulation, µs.
pub const RUN_US: u64 = 2_000_000;
/// The time at which the partially synchronous network stabilises (GST), µs.
pub const ON_TIME_FROM_US: u64 = RUN_US / 2;
/// The cluster size and the seed of the simulation.
const NODES: u8 = 3;
const SEED: u64 = 1;

/// The message delays that were measured in one network model.
#[derive(Clone, Debug, PartialEq)]
pub struct Delays {
    /// For each message that arrived: when it was sent, and how long it took, µs.
    pub messages: Vec<(u64, u64)>,
    /// The longest delay that the model allows, µs; `None` if there is no limit.
    pub limit: Option<u64>,
}

impl Delays {
    /// Simulates a cluster in `model` and measures its delays.
    pub fn of(model: Model) -> Delays {
        // Raft sends messages at all times, whatever the network does.
        let info = registry::find("raft").unwrap_or(registry::ALL[0]);
        let mut scenario = setup::scenario_in_model(info, model, NODES, SEED);
        if model == Model::PartiallySynchronous {
            let late = LateMessages::of(&scenario).map(|late| LateMessages {
                from_us: 0,
                for_us: Some(ON_TIME_FROM_US),
                ..late
            });
            setup::set_late_messages(&mut scenario, late);
        }
        let limit = (model != Model::Asynchronous).then_some(scenario.network.delta_us);
        let Ok(mut session) = Session::try_new(scenario) else { return Delays { messages: Vec::new(), limit } };
        let max_events = 20_000;
        session.play(RUN_US, max_events);
        let trace = session.world().trace();
        let time_of = |event: u32| trace.events.get(event as usize).map_or(0, |event| event.at);
        let between_nodes = trace.messages.iter().filter(|message| message.from != message.to);
        let arrived = between_nodes.filter(|message| message.status == MessageStatus::Arrived);
        let messages = arrived.map(|message| (time_of(message.sent), time_of(message.ended) - time_of(message.sent)));
        Delays { messages: messages.collect(), limit }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_model_keeps_what_it_promises() {
        let late = |model| {
            let Delays { messages, limit } = Delays::of(model);
            assert!(messages.len() > 100, "{model:?}");
            let limit = limit.unwrap_or(36_000);
            let late = messages.iter().filter(|(_, delay)| *delay > limit);
            (late.clone().count(), late.filter(|(sent, _)| *sent >= ON_TIME_FROM_US).count())
        };
        assert_eq!(late(Model::Synchronous), (0, 0));
        let (all, after) = late(Model::PartiallySynchronous);
        assert!(all > 0 && after == 0);
        assert!(late(Model::Asynchronous).1 > 0);
    }
}
