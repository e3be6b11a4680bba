//! Actions that keep an embedded playground on its *item*: the run, lesson or other content that the author of the host
//! page chose for the iframe.

use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{PinnedContent, Screen};
use crate::browser::play::actions::run::Actions;
use crate::route::{Destination, Layout, Page};
use consensus_engine::scenario::Recording;
use consensus_presentation::player::Player;
use std::rc::Rc;

impl Actions {
    /// Records the current screen as the iframe's item. List pages are not items, because they only link to other
    /// screens.
    pub fn pin_embedded_item(&self) {
        let state = self.state();
        let item = match (&state.screen, state.screen.destination()) {
            (Screen::Run, _) => {
                let recording = self
                    .playback
                    .read(|session, shown_us| Recording { left_at_us: Some(shown_us), ..session.recording() });
                Some(PinnedContent::Run(Rc::new(recording), state.layout))
            }
            (_, Destination::Page(Page::Position { .. })) => Some(PinnedContent::Other),
            (_, Destination::Page(_)) => None,
            (Screen::Activity(activity), _) => {
                Some(activity.challenged().cloned().map_or(PinnedContent::Other, PinnedContent::Challenge))
            }
            _ => Some(PinnedContent::Other),
        };
        self.update(|state| state.item = item);
    }

    /// Returns whether the page is an iframe with an item, in which case other screens open in a new tab.
    pub fn has_embedded_item(&self) -> bool {
        self.state().item.is_some()
    }

    /// Returns whether the user has changed the item's run, or has replaced the item with another run.
    pub fn has_left_item(&self) -> bool {
        let state = self.state();
        match (&state.screen, &state.item) {
            (Screen::Run, Some(PinnedContent::Run(recording, _))) => {
                !self.playback.query(|player| player.has_run_of(recording))
            }
            (Screen::Run, Some(PinnedContent::Challenge(_))) => true,
            _ => false,
        }
    }

    /// Resets the iframe to the initial state of its item.
    pub fn return_to_item(&self) {
        match self.state().item.clone() {
            Some(PinnedContent::Run(recording, layout)) => self.report_error(self.reopen_run(&recording, layout)),
            Some(PinnedContent::Challenge(challenge)) => self.open_challenge(challenge),
            Some(PinnedContent::Other) | None => {}
        }
    }

    pub fn reopen_run(&self, recording: &Recording, layout: Layout) -> Result<(), ActionError> {
        self.playback.change(|player| player.try_open(recording.clone()))?;
        self.playback.change(Player::begin_here);
        self.show_run_on(Screen::Run);
        self.update(|state| state.layout = layout);
        Ok(())
    }
}
