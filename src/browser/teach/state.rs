//! The store of the authoring toolbar.

use crate::browser::library::drafts::Key;
use crate::browser::platform::context::store;
use crate::browser::platform::storage;
use consensus_engine::session::Session;

#[derive(Clone)]
pub(crate) struct TeachState {
    /// `None` while the authoring toolbar is closed.
    pub authoring: Option<Authoring>,
}

store!(TeachState, TeachState { authoring: stored_authoring_state() });

/// The state of the authoring toolbar, with which a lecturer turns a run into teaching material.
#[derive(Clone, Copy, Default)]
pub(crate) struct Authoring {
    pub takeover: Option<Takeover>,
    /// The draft of the challenge whose run is being recorded again.
    pub draft: Option<Key>,
}

/// The point in a run at which students take control.
#[derive(Clone, Copy)]
pub(crate) struct Takeover {
    /// The `ScreenState::visit` in which the lecturer marked the point.
    pub visit: u32,
    /// The number of events before the point.
    pub event: u32,
}

/// The per-tab storage key that records whether the authoring toolbar is open.
pub(crate) const TOOLBAR_KEY: &str = "making";

/// Returns the initial state of the authoring toolbar, or `None` unless it was left open in this tab.
pub(crate) fn stored_authoring_state() -> Option<Authoring> {
    (storage::read_in_tab(TOOLBAR_KEY).as_deref() == Some("on")).then(Authoring::default)
}

impl Authoring {
    /// Returns the marked event, unless the mark was set in another visit or lies beyond the end of `session`.
    pub(crate) fn takeover_in(self, visit: u32, session: &Session) -> Option<u32> {
        let takeover = self.takeover?;
        (takeover.visit == visit && takeover.event <= session.head().events()).then_some(takeover.event)
    }
}
