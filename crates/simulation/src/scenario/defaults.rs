//! Builds a default scenario for any protocol: a typical network and workload, without faults.

use super::{Clients, Disk, Links, Model, Network, Scenario, Scheduler, StateMachine, Step, Stop, Verb};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, Problem, ProtocolInfo, TimingModel};

/// The time limit of a default scenario: one hour.
const TIME_LIMIT_US: u64 = 3_600_000_000;
const FIRST_PROPOSAL_AT_US: u64 = 50_000;
const SECOND_PROPOSAL_AT_US: u64 = 60_000;

/// Returns a scenario for `protocol`, with competing proposals if it decides a single value, and with clients
/// otherwise.
pub fn default_scenario(protocol: &'static AnyProtocol, model: Model, nodes: u8, seed: u64) -> Scenario {
    let is_single_value = protocol.problem == Problem::Consensus;
    Scenario {
        title: String::new(),
        watch: String::new(),
        protocol,
        variant: "correct",
        nodes,
        seed,
        settings: Vec::new(),
        network: default_network(model),
        disk: Disk::default(),
        clients: if is_single_value { None } else { Some(default_clients()) },
        script: if is_single_value { proposals(protocol, nodes) } else { Vec::new() },
        opens_at_us: None,
        stop: Stop { at_us: Some(TIME_LIMIT_US), events: None, quiescent: is_single_value },
    }
}

/// Returns the network model that a protocol is designed for.
pub fn default_model(info: &ProtocolInfo) -> Model {
    match info.timing {
        TimingModel::Synchronous => Model::Synchronous,
        TimingModel::PartiallySynchronous => Model::PartiallySynchronous,
        TimingModel::Asynchronous => Model::Asynchronous,
    }
}

/// Returns a lossless network with typical delays for `model`.
pub fn default_network(model: Model) -> Network {
    let asynchronous = model == Model::Asynchronous;
    Network {
        model,
        min_us: if model == Model::Synchronous { 1000 } else { 5000 },
        delta_us: if asynchronous { 0 } else { 50_000 },
        gst_us: 0,
        drift_ppm: if model == Model::PartiallySynchronous { 200 } else { 0 },
        loss_ppm: 0,
        duplication_ppm: 0,
        scheduler: Scheduler::Random,
        links: Links::AnyOrder,
    }
}

/// Returns a workload of three clients that keep appending to a log.
pub fn default_clients() -> Clients {
    Clients {
        count: 3,
        operations: 1_000_000,
        state_machine: StateMachine::Log,
        think_us: 100_000,
        timeout_us: 1_000_000,
        partitioned: false,
        asks_all: false,
    }
}

/// Returns a script in which the first node proposes a value, and the last node proposes another shortly afterwards.
fn proposals(info: &ProtocolInfo, nodes: u8) -> Vec<Step> {
    let (first_value, second_value) = match info.values {
        [first, second, ..] => (*first, *second),
        _ => ("x", "y"),
    };
    let step = |at_us, node, value: &str| Step {
        at_us: Some(at_us),
        verb: Verb::Propose { node: NodeId(node), value: value.to_owned() },
        optional: false,
    };
    let mut steps = vec![step(FIRST_PROPOSAL_AT_US, 0, first_value)];
    if nodes > 1 {
        steps.push(step(SECOND_PROPOSAL_AT_US, nodes - 1, second_value));
    }
    steps
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_protocols::protocols::registry;

    #[test]
    fn every_default_scenario_is_valid() {
        for info in registry::ALL {
            for model in [Model::Synchronous, Model::PartiallySynchronous, Model::Asynchronous] {
                for nodes in [1, 2, 5, 25] {
                    let scenario = default_scenario(info, model, nodes, 7);
                    assert_eq!(scenario.checked().as_ref(), Ok(&scenario), "{} {model:?} {nodes}", info.id);
                }
            }
        }
    }
}
