//! Builds the initial [`World`], the state of a simulation, from a scenario.

use super::World;
use super::byzantine::ByzantineNodes;
use super::membership::Configuration;
use crate::properties::{Assumption, Monitor};
use crate::scenario::{Intervention, Model, Scenario};
use crate::simulation::application::Applications;
use crate::simulation::clients::Clients;
use crate::simulation::disks::Disks;
use crate::simulation::network::Network;
use crate::simulation::nodes::Nodes;
use crate::simulation::random::Random;
use crate::simulation::script::Interventions;
use crate::simulation::traffic::Traffic;
use crate::simulation::types::{Options, Stream};
use crate::simulation::values::Values;
use consensus_protocols::protocol::*;
use std::sync::Arc;

impl World {
    /// Creates the world of `scenario` before its first event. `interventions` are recorded user actions, each of which
    /// is replayed at its event. Fails if the protocol rejects its settings.
    pub fn new(
        scenario: Arc<Scenario>,
        interventions: Arc<Vec<Intervention>>,
        options: Options,
    ) -> Result<Self, SettingsError> {
        let protocol = scenario.protocol;
        let node_count = usize::from(scenario.nodes);
        let cluster = protocol.cluster(&scenario.setup())?;
        let byzantine = liars::ByzantineConfig::read(&scenario.setup())?;
        let seed = scenario.seed;
        let clients = Clients::new(scenario.clients, seed, protocol.problem, node_count);
        let monitor = if byzantine.nodes.is_empty() {
            Monitor::new(protocol, node_count)
        } else {
            Monitor::with_byzantine_nodes(protocol, node_count, byzantine.nodes)
        };
        let mut world = World {
            options,
            now: 0,
            events: 0,
            queue: Default::default(),
            ended: None,
            is_out_of_memory: false,
            cluster,
            nodes: Nodes::new(&scenario),
            disks: Disks::new(&scenario),
            applications: Applications::new(clients.machine(), node_count),
            configuration: Configuration {
                members: NodeSet::all(protocol.initial_members(node_count, &scenario.settings)),
                position: 0,
            },
            timer_random: Stream::Timers.of(seed),
            choose_random: World::choices(seed),
            is_program: protocol.source().is_some(),
            effect_buffer: Vec::new(),
            network: Network::new(scenario.network, seed, protocol.fifo_channels),
            traffic: Traffic::new(protocol.message_kinds().len()),
            clients,
            values: Values::of(protocol.values),
            script: Default::default(),
            interventions: Interventions::pending(interventions),
            byzantine: ByzantineNodes::new(byzantine),
            scheduler: Default::default(),
            withholding: Default::default(),
            suspension: None,
            trace: Default::default(),
            account: Default::default(),
            notes: Default::default(),
            chosen: Default::default(),
            monitor,
            violated: false,
            ledger: Default::default(),
            lapses: Default::default(),
            progress: Default::default(),
            disturbances: Default::default(),
            quiescence_check: Default::default(),
            judge: None,
            measurements: None,
            scenario,
        };

        world.check_network_assumptions();
        world.start_clients();
        Ok(world)
    }

    /// Returns the generator for the protocol's own random choices, such as coin tosses, in a run with `seed`.
    pub fn choices(seed: u64) -> Random {
        Stream::Choices.of(seed)
    }

    /// Records the assumptions that the network configuration breaks from the start.
    pub(super) fn check_network_assumptions(&mut self) {
        let config = *self.network.config();
        if self.scenario.protocol.timing == TimingModel::Synchronous && config.model != Model::Synchronous {
            let cause =
                if config.model == Model::Asynchronous { "the asynchronous model" } else { "partial synchrony" };
            self.break_assumption(Assumption::DeltaIsKnown, cause);
        }
        if config.model == Model::Asynchronous && config.loss_ppm > 0 && !self.network.in_order() {
            self.break_assumption(Assumption::ReliableLinks, "network.loss");
        }
        if config.model == Model::Asynchronous && config.duplication_ppm > 0 {
            self.break_assumption(Assumption::NoDuplicates, "network.duplication");
        }
        if let Some(bound) = self.lease_drift() {
            if config.model == Model::Asynchronous {
                let cause = "the asynchronous model, where no node can rely on its clock";
                self.break_assumption(Assumption::LeaseClocks, cause);
            } else if config.drift_ppm > bound {
                self.break_assumption(Assumption::LeaseClocks, "network.drift_ppm");
            }
        }
    }
}
