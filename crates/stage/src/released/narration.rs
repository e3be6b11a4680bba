//! [`Player::narrate`], which is kept for compatibility with earlier releases. The page uses [`Player::narrate_slide`].

use crate::player::Player;
use consensus_engine::learning::deck::Run;
use consensus_engine::learning::internal::Slide;

impl Player {
    /// Loads the slide's caption and the points at which playback pauses, if it has any. Call this right after opening
    /// the slide's run.
    pub fn narrate(&mut self, slide: &Run) {
        self.narrate_slide(&Slide::of(slide.clone()));
    }
}
