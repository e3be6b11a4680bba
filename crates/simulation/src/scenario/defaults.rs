//! The default scenario of each protocol.

use super::{Clients, Disk, Links, Model, Network, Scenario, Scheduler, StateMachine, Step, Stop, Verb};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{NodeId, Problem, ProtocolInfo, TimingModel};

/// The time limit of such a run: one hour.
const LONGEST_US: u64 = 3_600_000_000;

/// A run of `protocol` with a suitable workload.
pub fn default_scenario(protocol: &'static AnyProtocol, model: Model, nodes: u8, seed: u64) -> Scenario {
    let one_value = protocol.problem == Problem::Consensus;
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
        clients: (!one_value).then(default_clients),
        script: if one_value { proposals(protocol, nodes) } else { Vec::new() },
        opens_at_us: None,
        stop: Stop { at_us: Some(LONGEST_US), events: None, quiescent: one_value },
    }
}

/// The model that a protocol is made for.
pub fn default_model(info: &ProtocolInfo) -> Model {
    match info.timing {
        TimingModel::Synchronous => Model::Synchronous,
        TimingModel::PartiallySynchronous => Model::PartiallySynchronous,
        TimingModel::Asynchronous => Model::Asynchronous,
    }
}

/// The network with the usual values of its model.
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

/// Three clients with a log.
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

/// Two nodes propose different values, one of them a little later.
fn proposals(info: &ProtocolInfo, nodes: u8) -> Vec<Step> {
    let last = nodes.saturating_sub(1);
    let [x, y, ..] = info.values else { return two(last, "x", "y") };
    two(last, x, y)
}

fn two(last: u8, x: &str, y: &str) -> Vec<Step> {
    let step = |at_us, node, value: &str| Step {
        at_us: Some(at_us),
        verb: Verb::Propose { node: NodeId(node), value: value.to_owned() },
        optional: false,
    };
    let mut steps = vec![step(50_000, 0, x)];
    if last > 0 {
        steps.push(step(60_000, last, y));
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
