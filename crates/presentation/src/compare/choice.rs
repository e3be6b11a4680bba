//! The faults that the user can choose for a comparison, which runs several protocols, networks or variants under the
//! same fault.

use super::{Kind, byzantine, faults};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, SettingsError};
use consensus_simulation::scenario::{LEADER, Model, Recording, Scenario, Verb};
use consensus_views::setup::byzantine::NoLeaderError;
use consensus_views::setup::{self, OPENING_US};
use thiserror::Error;

/// The time at which the chosen fault begins. By then the cluster normally has a leader.
const FAULT_START_US: u64 = OPENING_US + 50_000;
const PARTITION_DURATION_US: u64 = 2_000_000;

/// The fault that is injected into every run of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultChoice {
    /// The faults of the user's own run.
    Own,
    /// The leader crashes.
    Crash,
    /// The largest minority, with the leader in it, is cut off for a while.
    Partition,
    /// A partially synchronous network is unstable for a while.
    Unstable,
    /// An adversary chooses the delays of an asynchronous network, or of each network that is compared.
    Adversary,
    /// The leader is Byzantine.
    Byzantine,
    None,
}

/// Why a [`FaultChoice`] cannot be applied to a run.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum FaultChoiceError {
    /// The protocol rejects the run's settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The run has no leader that could become Byzantine.
    #[error(transparent)]
    NoLeader(#[from] NoLeaderError),
}

impl FaultChoice {
    const ALL: [FaultChoice; 7] =
        [Self::Own, Self::Crash, Self::Partition, Self::Unstable, Self::Adversary, Self::Byzantine, Self::None];

    /// Returns the identifier of this choice in a URL.
    pub fn id(self) -> &'static str {
        match self {
            Self::Own => "own",
            Self::Crash => "crash",
            Self::Partition => "partition",
            Self::Unstable => "unstable",
            Self::Adversary => "adversary",
            Self::Byzantine => "liar",
            Self::None => "none",
        }
    }

    /// Returns the choice with this URL identifier.
    pub fn find(id: &str) -> Option<FaultChoice> {
        Self::ALL.into_iter().find(|choice| choice.id() == id)
    }

    /// Returns the choices that apply to a run, with the default first.
    pub fn offered(recording: &Recording, kind: Kind) -> Vec<FaultChoice> {
        let scenario = &recording.scenario;
        let is_offered = |choice: &FaultChoice| match choice {
            Self::Own => has_faults(recording) || kind == Kind::Rule,
            Self::Partition => scenario.nodes >= 3,
            // This choice sets the network model, which a comparison of networks varies itself.
            Self::Unstable => kind != Kind::Networks && scenario.nodes > 1,
            Self::Adversary => scenario.nodes > 1,
            Self::Byzantine => setup::byzantine::are_possible(scenario),
            Self::Crash | Self::None => true,
        };
        let mut offered: Vec<_> = Self::ALL.into_iter().filter(is_offered).collect();
        // Networks already differ by their late messages, so make `None` the default by moving it to the front.
        if kind == Kind::Networks && offered[0] != Self::Own {
            offered.rotate_right(1);
        }
        offered
    }

    /// Replaces the faults of `recording` with this fault.
    pub fn applied_to(self, recording: Recording) -> Result<Recording, FaultChoiceError> {
        let original = &recording.scenario;
        let model = match self {
            Self::Own => return Ok(recording),
            Self::Unstable => Model::PartiallySynchronous,
            Self::Adversary => Model::Asynchronous,
            _ => original.network.model,
        };
        let mut scenario = Scenario {
            variant: original.variant,
            settings: original.settings.clone(),
            disk: original.disk,
            opens_at_us: Some(OPENING_US),
            ..setup::scenario_in_model(original.protocol, model, original.nodes, original.seed)
        };
        setup::byzantine::remove(&mut scenario);
        // The default script holds the network model's late messages, which only `Unstable` needs.
        if self != Self::Unstable {
            scenario.script.clear();
        }
        match self {
            Self::Crash => setup::insert_step(&mut scenario, FAULT_START_US, Verb::Crash { node: LEADER }),
            Self::Partition => {
                let minority = (1..(original.nodes - 1) / 2).map(NodeId).chain([LEADER]).collect();
                setup::insert_step(&mut scenario, FAULT_START_US, Verb::Partition { groups: vec![minority] });
                setup::insert_step(&mut scenario, FAULT_START_US + PARTITION_DURATION_US, Verb::Heal);
            }
            Self::Adversary => setup::insert_step(&mut scenario, FAULT_START_US, Verb::StartAdversary),
            Self::Byzantine => {
                // Simulate the start of the run, to find out which node leads.
                let mut session = Session::try_new(scenario)?;
                session.advance(OPENING_US);
                return Ok(setup::byzantine::with_byzantine_leader(&session)?);
            }
            Self::Own | Self::Unstable | Self::None => {}
        }
        // Make the steps optional, because a protocol may have no leader when a step refers to one.
        scenario.script.iter_mut().for_each(|step| step.optional = true);
        Ok(Recording::new(scenario))
    }
}

/// Returns whether a comparison of a run would show a fault.
fn has_faults(recording: &Recording) -> bool {
    let scenario = &recording.scenario;
    !recording.interventions.is_empty()
        || scenario.network.loss_ppm > 0
        || scenario.network.duplication_ppm > 0
        || faults::changed_delays(scenario).next().is_some()
        || !faults::of_script(scenario).is_empty()
        || !faults::of_network(scenario, super::NEVER).is_empty()
        || byzantine::of(scenario).is_some()
}
