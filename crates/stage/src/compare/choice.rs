//! The faults that a visitor can choose for a comparison.

use super::{Kind, faults, liars};
use crate::setup::{self, OPENING_US};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{LEADER, Model, Recording, Scenario, Verb};
use consensus_engine::session::Session;

/// The time at which a chosen fault begins, and the time for which a partition lasts, µs.
const FAULT_US: u64 = OPENING_US + 50_000;
const PARTITION_US: u64 = 2_000_000;

/// What happens to all runs of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FaultChoice {
    /// All that happens in the visitor's run.
    Own,
    /// The leader crashes.
    Crash,
    /// The largest minority is cut off for a while.
    Partition,
    /// A partially synchronous network is unstable for a while.
    Unstable,
    /// An adversary chooses the delays of an asynchronous network.
    Adversary,
    /// The leader lies.
    Liar,
    None,
}

impl FaultChoice {
    const ALL: [FaultChoice; 7] =
        [Self::Own, Self::Crash, Self::Partition, Self::Unstable, Self::Adversary, Self::Liar, Self::None];

    /// Returns its name in an address.
    pub fn id(self) -> &'static str {
        match self {
            Self::Own => "own",
            Self::Crash => "crash",
            Self::Partition => "partition",
            Self::Unstable => "unstable",
            Self::Adversary => "adversary",
            Self::Liar => "liar",
            Self::None => "none",
        }
    }

    /// Returns the choice with this name in an address.
    pub fn find(id: &str) -> Option<FaultChoice> {
        Self::ALL.into_iter().find(|choice| choice.id() == id)
    }

    /// Returns the choices for a comparison of a run. The comparison opens on the first one.
    pub fn offered(recording: &Recording, kind: Kind) -> Vec<FaultChoice> {
        let scenario = &recording.scenario;
        let is_offered = |choice: &FaultChoice| match choice {
            Self::Own => has_faults(recording) || kind == Kind::Rule,
            Self::Partition => scenario.nodes >= 3,
            // Each of the three networks has its own delays.
            Self::Unstable | Self::Adversary => kind != Kind::Networks && scenario.nodes > 1,
            Self::Liar => setup::liars::are_possible(scenario),
            Self::Crash | Self::None => true,
        };
        let mut offered: Vec<_> = Self::ALL.into_iter().filter(is_offered).collect();
        // The late messages are the fault that tells the networks apart.
        if kind == Kind::Networks && offered[0] != Self::Own {
            offered.rotate_right(1);
        }
        offered
    }

    /// Returns a run with this fault in place of its own ones. An error is one sentence.
    pub fn applied_to(self, recording: Recording) -> Result<Recording, String> {
        let own = &recording.scenario;
        let model = match self {
            Self::Own => return Ok(recording),
            Self::Unstable => Model::PartiallySynchronous,
            Self::Adversary => Model::Asynchronous,
            _ => own.network.model,
        };
        let mut scenario = Scenario {
            variant: own.variant,
            settings: own.settings.clone(),
            disk: own.disk,
            opens_at_us: Some(OPENING_US),
            ..setup::in_network(own.protocol, model, own.nodes, own.seed)
        };
        setup::liars::remove(&mut scenario);
        if self != Self::Unstable {
            scenario.script.clear();
        }
        match self {
            Self::Crash => setup::insert(&mut scenario, FAULT_US, Verb::Crash { node: LEADER }),
            Self::Partition => {
                let minority = (0..(own.nodes - 1) / 2).map(NodeId).collect();
                setup::insert(&mut scenario, FAULT_US, Verb::Partition { groups: vec![minority] });
                setup::insert(&mut scenario, FAULT_US + PARTITION_US, Verb::Heal);
            }
            Self::Adversary => setup::insert(&mut scenario, FAULT_US, Verb::StartAdversary),
            Self::Liar => {
                let mut session = Session::new(scenario)?;
                session.advance(OPENING_US);
                return setup::liars::with_lying_leader(&session);
            }
            Self::Own | Self::Unstable | Self::None => {}
        }
        // A protocol may be without a leader at that moment.
        scenario.script.iter_mut().for_each(|step| step.optional = true);
        Ok(Recording::new(scenario))
    }
}

/// Returns whether a comparison of a run would show a fault.
fn has_faults(recording: &Recording) -> bool {
    let scenario = &recording.scenario;
    !recording.interventions.is_empty()
        || !faults::of_script(scenario).is_empty()
        || !faults::of_network(scenario, faults::NEVER).is_empty()
        || liars::of(scenario).is_some()
}
