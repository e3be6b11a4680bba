//! Chooses the example run for a cell of the map, the table of protocols against network models. Each cell has a
//! typical behaviour, its [`Point`], and the example uses the first seed that demonstrates it.

use super::{Cell, SEEDS, Trial, advance, measure_progress, start};
use consensus_protocols::protocol::Problem;
use consensus_simulation::scenario::{Model, Scenario};
use consensus_views::setup::{self, Liveness, Needs, Safety};

/// How long before the leader becomes Byzantine the playback of an example starts, µs.
const BYZANTINE_LEAD_IN_US: u64 = 10_000;

/// The behaviour that a cell's example run demonstrates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Point {
    /// Every message is on time, and the run makes progress.
    OnTime,
    /// A node crashes, and the others make progress.
    SurvivesCrash,
    /// The sequencer crashes, or another node that the protocol cannot do without. No further message is ordered.
    StallsWithoutSequencer,
    /// Progress stops while the network is unstable, and resumes after the global stabilisation time (GST).
    ResumesAfterGst,
    /// Messages are late, and the run makes progress nevertheless.
    GoesOnDespiteDelays,
    /// A follower wrongly suspects a live leader, and the log grows nevertheless.
    LiveLeaderSuspected,
    /// An adversary prevents a decision or stops a log, and loses no message.
    HeldUp,
    /// Two nodes decide differently.
    Disagreement,
}

impl Trial {
    /// Returns the behaviour that theory predicts for this trial.
    pub fn point(self) -> Point {
        let Cell { protocol, model, crash } = self.cell;
        let promise = self.cell.promise();
        if (self.byzantine && !protocol.tolerates_byzantine_faults()) || promise.safety == Safety::NoAgreement {
            return Point::Disagreement;
        }
        if crash && matches!(promise.needs, Needs::Sequencer | Needs::AllNodes) {
            return Point::StallsWithoutSequencer;
        }
        let guarantees_progress = promise.progress != Liveness::NotPromised;
        if self.adversary {
            return if guarantees_progress { Point::GoesOnDespiteDelays } else { Point::HeldUp };
        }
        match model {
            Model::PartiallySynchronous => Point::ResumesAfterGst,
            _ if crash => Point::SurvivesCrash,
            Model::Synchronous => Point::OnTime,
            Model::Asynchronous if guarantees_progress || protocol.problem == Problem::Consensus => {
                Point::GoesOnDespiteDelays
            }
            Model::Asynchronous => Point::LiveLeaderSuspected,
        }
    }

    /// Returns the scenario with the first seed that demonstrates [`Trial::point`], or with seed 1 if none does.
    pub fn example(self) -> Scenario {
        let mut examples = (1..=SEEDS).map(|seed| self.example_with_seed(seed));
        examples.find(|scenario| self.shows_point(scenario)).unwrap_or_else(|| self.example_with_seed(1))
    }

    /// Returns the scenario for `seed`, with playback set to start shortly before the interesting part.
    fn example_with_seed(self, seed: u64) -> Scenario {
        let mut scenario = self.scenario(seed);
        let has_fault = self.cell.crash || self.adversary || self.byzantine;
        scenario.opens_at_us = if !has_fault || self.cell.protocol.problem == Problem::Consensus {
            setup::opens_at(&scenario)
        } else if self.byzantine {
            Some(super::byzantine_from(&scenario) - BYZANTINE_LEAD_IN_US)
        } else if self.point() == Point::Disagreement {
            setup::opens_at(&scenario)
        } else {
            Some(setup::OPENING_US)
        };
        scenario
    }

    /// Runs `scenario`, and returns whether it demonstrates the behaviour. Only what depends on the seed is checked.
    fn shows_point(self, scenario: &Scenario) -> bool {
        let Some(mut world) = start(scenario.clone()) else { return false };
        advance(&mut world, scenario.opens_at_us.unwrap_or(0));
        let initial_progress = measure_progress(&world);
        advance(&mut world, self.span());
        match self.point() {
            Point::Disagreement => world.monitor().violated().is_some(),
            _ if self.byzantine => true,
            // The adversary should be seen to depose a leader.
            Point::HeldUp => measure_progress(&world) == initial_progress && world.leaderships().len() > 1,
            Point::LiveLeaderSuspected => {
                measure_progress(&world) > initial_progress && setup::first_suspicion(scenario).is_some()
            }
            Point::StallsWithoutSequencer => true,
            Point::OnTime | Point::SurvivesCrash | Point::ResumesAfterGst | Point::GoesOnDespiteDelays => {
                measure_progress(&world) > initial_progress
            }
        }
    }
}
