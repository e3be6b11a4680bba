//! The world before the first event of its run.

use super::World;
use super::lying::Lying;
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
use consensus_protocols::protocol::*;
use std::sync::Arc;

impl World {
    /// The world of `scenario` before its first event. Each intervention takes place when its event is reached. An
    /// error is one sentence: the protocol refuses its settings.
    pub fn new(
        scenario: Arc<Scenario>,
        interventions: Arc<Vec<Intervention>>,
        options: Options,
    ) -> Result<Self, String> {
        let info = scenario.protocol;
        let n = usize::from(scenario.nodes);
        let cluster = info.cluster(&scenario.setup())?;
        let liars = liars::Liars::read(&scenario.setup())?;
        let seed = scenario.seed;
        let clients = Clients::new(scenario.clients, seed, info.problem, n);
        let monitor =
            if liars.nodes.is_empty() { Monitor::new(info, n) } else { Monitor::among_liars(info, n, liars.nodes) };
        let mut world = World {
            options,
            now: 0,
            events: 0,
            queue: Default::default(),
            ended: None,
            cluster,
            nodes: Nodes::new(&scenario),
            disks: Disks::new(&scenario),
            applications: Applications::new(clients.machine(), n),
            configuration: Configuration {
                members: NodeSet::all(info.initial_members(n, &scenario.settings)),
                position: 0,
            },
            timer_random: Stream::Timers.of(seed),
            choose_random: World::choices(seed),
            can_fail: info.source().is_some(),
            scratch: Vec::new(),
            network: Network::new(scenario.network, seed, info.fifo_channels),
            traffic: Traffic::new(info.message_kinds().len()),
            clients,
            values: Default::default(),
            script: Default::default(),
            interventions: Interventions::pending(interventions),
            lying: Lying::new(liars),
            scheduler: Default::default(),
            withholding: Default::default(),
            trace: Default::default(),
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
            scenario,
        };

        world.assume_losses();
        world.start_clients();
        Ok(world)
    }

    /// The random choices of protocols in a run with this seed.
    pub fn choices(seed: u64) -> Random {
        Stream::Choices.of(seed)
    }

    fn assume_losses(&mut self) {
        let config = *self.network.config();
        if self.scenario.protocol.timing == TimingModel::Synchronous && config.model != Model::Synchronous {
            let by = if config.model == Model::Asynchronous { "the asynchronous model" } else { "partial synchrony" };
            self.break_assumption(Assumption::DeltaIsTold, by);
        }
        if config.model == Model::Asynchronous && config.loss_ppm > 0 && !self.network.in_order() {
            self.break_assumption(Assumption::ReliableLinks, "network.loss");
        }
        if config.model == Model::Asynchronous && config.duplication_ppm > 0 {
            self.break_assumption(Assumption::NoDuplicates, "network.duplication");
        }
        if let Some(bound) = self.lease_drift() {
            if config.model == Model::Asynchronous {
                let by = "the asynchronous model, where no node can rely on its clock";
                self.break_assumption(Assumption::LeaseClocks, by);
            } else if config.drift_ppm > bound {
                self.break_assumption(Assumption::LeaseClocks, "network.drift_ppm");
            }
        }
    }
}
