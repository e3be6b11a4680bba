//! The released way to narrate a slide. The page uses [`Player::narrate_slide`].

use crate::player::Player;
use consensus_engine::learning::deck::Run;
use consensus_engine::learning::internal::Slide;

impl Player {
    /// Takes the caption and the stops of the slide whose run has just been opened, if it has some.
    pub fn narrate(&mut self, slide: &Run) {
        self.narrate_slide(&Slide::of(slide.clone()));
    }
}
