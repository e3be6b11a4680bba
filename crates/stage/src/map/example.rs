//! The run that a click on a cell plays.

use super::{Cell, SEEDS, Trial, advance, height, start};
use crate::setup::{self, Liveness, Needs, Safety};
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::{Model, Scenario};

/// The time from the opening of a run until its leader lies, µs.
const BEFORE_LIE_US: u64 = 10_000;

/// What the run of a cell shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Point {
    /// Every message is on time, and the run makes progress.
    OnTime,
    /// A node crashes, and the others make progress.
    SurvivesCrash,
    /// The sequencer crashes, or another node that the protocol cannot do without. No further message is ordered.
    StallsWithoutSequencer,
    /// Progress waits while the network is unstable, and resumes after GST.
    ResumesAfterGst,
    /// Messages are late, and the run makes progress nevertheless.
    GoesOnDespiteDelays,
    /// A follower gives up a leader that is up, and the log grows nevertheless.
    LiveLeaderSuspected,
    /// An adversary prevents a decision or stops a log, and loses no message.
    HeldUp,
    /// Two nodes decide differently.
    Disagreement,
}

impl Cell {
    /// Returns what its run shows without the adversary.
    pub fn point(self) -> Point {
        self.trial(false).point()
    }

    /// Returns the run that shows this point.
    pub fn example(self) -> Scenario {
        self.trial(false).example()
    }
}

impl Trial {
    /// Returns what its run shows.
    pub fn point(self) -> Point {
        let (Cell { protocol, model, crash }, promise) = (self.cell, self.cell.promise());
        match (model, protocol.problem) {
            _ if self.liar && !protocol.tolerates_liars() => Point::Disagreement,
            _ if promise.safety == Safety::NoAgreement => Point::Disagreement,
            _ if crash && matches!(promise.needs, Needs::Sequencer | Needs::AllNodes) => Point::StallsWithoutSequencer,
            _ if self.adversary && promise.progress == Liveness::NotPromised => Point::HeldUp,
            _ if self.adversary => Point::GoesOnDespiteDelays,
            (Model::PartiallySynchronous, _) => Point::ResumesAfterGst,
            _ if crash => Point::SurvivesCrash,
            (Model::Synchronous, _) => Point::OnTime,
            _ if promise.progress != Liveness::NotPromised => Point::GoesOnDespiteDelays,
            (_, Problem::Consensus) => Point::GoesOnDespiteDelays,
            _ => Point::LiveLeaderSuspected,
        }
    }

    /// Returns the run of the first seed that shows its point. It opens shortly before that.
    pub fn example(self) -> Scenario {
        let mut examples = (1..=SEEDS).map(|seed| self.example_of(seed));
        examples.find(|scenario| self.shows_point(scenario)).unwrap_or_else(|| self.example_of(1))
    }

    fn example_of(self, seed: u64) -> Scenario {
        let mut scenario = self.scenario(seed);
        let has_fault = self.cell.crash || self.adversary || self.liar;
        scenario.opens_at_us = if has_fault && self.cell.protocol.problem != Problem::Consensus {
            Some(if self.liar { super::lie_at(&scenario) - BEFORE_LIE_US } else { setup::OPENING_US })
        } else {
            setup::opens_at(&scenario)
        };
        scenario
    }

    /// Returns whether a run shows the point, where that depends on the seed.
    fn shows_point(self, scenario: &Scenario) -> bool {
        let Some(mut world) = start(scenario.clone(), true) else { return false };
        advance(&mut world, scenario.opens_at_us.unwrap_or(0));
        let before = height(&world);
        advance(&mut world, self.span());
        match self.point() {
            Point::Disagreement => world.monitor().violated().is_some(),
            _ if self.liar => true,
            Point::HeldUp => height(&world) == before,
            Point::LiveLeaderSuspected => height(&world) > before && setup::first_suspicion(scenario).is_some(),
            Point::StallsWithoutSequencer => true,
            Point::OnTime | Point::SurvivesCrash | Point::ResumesAfterGst | Point::GoesOnDespiteDelays => {
                height(&world) > before
            }
        }
    }
}
