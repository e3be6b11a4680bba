//! The names under which renamed methods were released.

use crate::beats::Beat;
use crate::player::Player;
use crate::protocols::paxos::attempts::Attempt;
use crate::protocols::work::{OpenWork, Work};
use crate::stage::scene::Scene;
use crate::stage::traffic::FrameState;
use consensus_engine::learning::Challenge;
use consensus_engine::learning::internal::Slide;
use consensus_engine::protocol::NodeId;
use std::rc::Rc;

impl Player {
    /// The former name of [`Self::set_challenge`].
    pub fn obey(&mut self, challenge: Rc<Challenge>) {
        self.set_challenge(challenge);
    }

    /// The former name of [`Self::set_temporary_speed`].
    pub fn borrow_speed(&mut self, index: usize) {
        self.set_temporary_speed(index);
    }

    /// The former name of [`Self::skip_until_conditions_hold`].
    pub fn hurry(&mut self) {
        self.skip_until_conditions_hold();
    }

    /// The former name of [`Self::narrated_beats`].
    pub fn told(&self) -> &[Beat] {
        self.narrated_beats()
    }

    /// The former name of [`Self::end_of_run_notice`].
    pub fn closing_sentence(&mut self) -> Option<&'static str> {
        self.end_of_run_notice()
    }

    /// The former name of [`Self::load_slide_narration`].
    #[doc(hidden)]
    pub fn narrate_slide(&mut self, slide: &Slide) {
        self.load_slide_narration(slide);
    }

    /// The former name of [`Self::narrated_scene`].
    pub fn told_scene(&mut self) -> (Scene<'_>, FrameState<'_>) {
        self.narrated_scene()
    }
}

impl OpenWork {
    /// The former name of [`Self::of_twin`].
    pub fn of_face(&self, node: NodeId, face: usize) -> Option<&Work> {
        self.of_twin(node, face)
    }
}

impl Attempt {
    /// The former name of [`Self::adopted_other_value`].
    pub fn gave_up(&self) -> bool {
        self.adopted_other_value()
    }
}
