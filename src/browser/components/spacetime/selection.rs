//! The event that the visitor has selected in the space–time diagram, and its explanation.

use crate::actions::use_actions;
use crate::canvas::{STEP, Viewport};
use crate::playback::Playback;
use consensus_engine::session::Session;
use consensus_presentation::events::detail::EventDetail;
use consensus_presentation::internal::Culprit;
use consensus_presentation::internal::axis::Axis;
use consensus_presentation::spacetime::Confirmation;
use std::rc::Rc;
use yew::prelude::*;

/// The most events that are in sight when the space–time diagram opens to explain one.
const OPENING_EVENTS: u64 = 400;

/// The event that is explained, and how a command was committed in it.
#[derive(Clone, PartialEq)]
pub struct Explained {
    pub detail: EventDetail,
    pub confirmation: Option<Confirmation>,
    /// The missing rule, if it is a cause of the violation in this event.
    pub missing: Option<&'static str>,
}

/// Selects events. The painter reads the selection from the viewport.
#[derive(Clone)]
pub struct Selection {
    playback: Playback,
    viewport: Rc<Viewport>,
    explained: UseStateSetter<Option<Explained>>,
}

impl Selection {
    /// Selects an event, or clears the selection.
    pub fn select(&self, event: Option<u32>) {
        let Selection { playback, viewport, .. } = self;
        // The clocks replace the explanation.
        let explained = if viewport.clocks.get().is_none() { event } else { None };
        let found = explained.and_then(|event| playback.read(|session, _| explain(session, event)));
        viewport.selected.set(event);
        let quorum = found.as_ref().and_then(|found| found.detail.quorum.clone());
        viewport.quorum_events.replace(quorum.map(|(_, events)| events).unwrap_or_default());
        let confirmation = found.as_ref().and_then(|found| found.confirmation.as_ref());
        let confirmation = confirmation.filter(|_| !viewport.rounds());
        viewport.round.set(confirmation.map(|found| found.round));
        if let Some(found) = confirmation {
            // The round takes half of the width.
            let length = (found.to - found.from).max(10_000);
            viewport.axis.set(Axis::Time);
            viewport.width.set(length * 2);
            viewport.fixed.set(Some(found.from.saturating_sub(length / 2)));
        }
        self.explained.set(found);
        playback.repaint();
    }

    /// Selects an event, and moves it into sight.
    pub fn reveal(&self, event: u32) {
        let at =
            self.playback.read(|session, _| session.head().trace().events.get(event as usize).map(|event| event.at));
        if let Some(at) = at {
            self.viewport.reveal(event, at);
        }
        self.select(Some(event));
    }

    /// Selects the last event before the present.
    pub fn select_last(&self) {
        self.select(self.playback.read(|session, _| session.world().events().checked_sub(1)));
    }

    /// Clears the selection if it explains a round, because the explanation needs that round in sight.
    pub fn leave_round(&self) {
        if self.viewport.round.get().is_some() {
            self.select(None);
        }
    }

    /// Returns a callback that calls one of these methods.
    pub fn callback<E: 'static>(&self, act: fn(&Selection, E)) -> Callback<E> {
        let selection = self.clone();
        Callback::from(move |value| act(&selection, value))
    }

    /// Selects an event that another screen wants explained, and chooses an axis that shows its causes.
    fn open_at(&self, event: u32) {
        let viewport = &self.viewport;
        // The event may lie before the last rounds.
        viewport.axis.set(Axis::Time);
        self.select(Some(event));
        if viewport.round.get().is_none() {
            // Its causes may lie far back, so each event is one step.
            let events = self.playback.read(|session, _| u64::from(session.head().events()));
            viewport.axis.set(Axis::Events);
            viewport.width.set((events + 2).min(OPENING_EVENTS) * STEP);
            viewport.fixed.set(Some((events + 2).saturating_sub(OPENING_EVENTS) * STEP));
        }
    }
}

/// Returns the selection, and the explanation of the selected event. It selects `requested` whenever that changes.
#[hook]
pub fn use_selection(
    viewport: &Rc<Viewport>,
    requested: Option<u32>,
) -> (Selection, UseStateHandle<Option<Explained>>) {
    let (playback, explained) = (use_actions().playback, use_state(|| None));
    let selection = Selection { playback, viewport: viewport.clone(), explained: explained.setter() };
    use_effect_with(requested, {
        let selection = selection.clone();
        move |requested| requested.iter().for_each(|event| selection.open_at(*event))
    });
    (selection, explained)
}

fn explain(session: &Session, event: u32) -> Option<Explained> {
    let detail = EventDetail::of(session, event)?;
    let confirmation = Confirmation::of(session, &detail);
    let missing = Culprit::rule_behind(session.world(), event);
    Some(Explained { detail, confirmation, missing })
}
