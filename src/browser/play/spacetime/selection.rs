//! Tracks the selected event of the space–time diagram, computes its explanation and scrolls it into view.
//!
//! The viewport's `fixed` is its left edge, which stops following playback once it is set. Its `round` is set while the
//! diagram is zoomed to the messages that committed a command.

use crate::browser::play::canvas::{STEP, Viewport};
use crate::browser::play::playback::{Playback, use_playback};
use consensus_engine::session::Session;
use consensus_figures::spacetime::Confirmation;
use consensus_figures::spacetime::axis::Axis;
use consensus_narration::events::detail::EventDetail;
use consensus_views::blame::Culprit;
use std::rc::Rc;
use yew::prelude::*;

/// A shorter commit round is padded to this duration when the diagram zooms to it.
const MIN_ROUND_US: u64 = 10_000;
/// The empty steps after the last event.
const MARGIN_STEPS: u64 = 2;
/// The maximum number of visible events when the diagram opens to explain one.
const MAX_INITIAL_EVENTS: u64 = 400;

/// The explanation of the selected event.
#[derive(Clone, PartialEq)]
pub(super) struct Explanation {
    pub detail: EventDetail,
    /// The round of messages that led to the commit, if the event committed a command.
    pub confirmation: Option<Confirmation>,
    /// The rule that a broken protocol variant omits, if that caused a violation in this event.
    pub missing_rule: Option<&'static str>,
}

/// A handle for changing the selection. It writes to the viewport, which the canvas painter reads.
#[derive(Clone)]
pub(super) struct Selection {
    playback: Playback,
    viewport: Rc<Viewport>,
    explanation: UseStateSetter<Option<Explanation>>,
}

impl Selection {
    /// Selects an event, or clears the selection.
    pub(super) fn select(&self, event: Option<u32>) {
        let Selection { playback, viewport, .. } = self;
        // Logical clocks are shown instead of the explanation.
        let event_to_explain = if viewport.clocks.get().is_none() { event } else { None };
        let explanation = event_to_explain.and_then(|event| playback.read(|session, _| explain(session, event)));
        viewport.selected.set(event);
        let quorum = explanation.as_ref().and_then(|explanation| explanation.detail.quorum.clone());
        viewport.quorum_events.replace(quorum.map(|(_, events)| events).unwrap_or_default());
        match &explanation {
            Some(Explanation { confirmation: Some(confirmation), .. }) if !viewport.has_round_axis() => {
                self.zoom_to_round(confirmation)
            }
            _ => viewport.round.set(None),
        }
        self.explanation.set(explanation);
        playback.repaint();
    }

    /// Centres a commit's round of messages, so that it fills half of the width.
    fn zoom_to_round(&self, confirmation: &Confirmation) {
        let duration_us = (confirmation.to - confirmation.from).max(MIN_ROUND_US);
        self.viewport.round.set(Some(confirmation.round));
        self.viewport.axis.set(Axis::Time);
        self.viewport.width.set(duration_us * 2);
        self.viewport.fixed.set(Some(confirmation.from.saturating_sub(duration_us / 2)));
    }

    /// Selects an event and scrolls it into view.
    pub(super) fn reveal(&self, event: u32) {
        let time_us =
            self.playback.read(|session, _| session.head().trace().events.get(event as usize).map(|event| event.at));
        if let Some(time_us) = time_us {
            self.viewport.reveal(event, time_us);
        }
        self.select(Some(event));
    }

    /// Selects the most recent event at the current playback time.
    pub(super) fn select_last(&self) {
        self.select(self.playback.read(|session, _| session.world().events().checked_sub(1)));
    }

    /// Clears the selection if it explains a round. Call this before moving the viewport away from that round.
    pub(super) fn clear_round_selection(&self) {
        if self.viewport.round.get().is_some() {
            self.select(None);
        }
    }

    /// Returns a callback that calls one of these methods.
    pub(super) fn callback<E: 'static>(&self, method: fn(&Selection, E)) -> Callback<E> {
        let selection = self.clone();
        Callback::from(move |value| method(&selection, value))
    }

    /// Selects an event that another screen wants explained, and chooses an axis that shows its causes.
    fn open_at(&self, event: u32) {
        let viewport = &self.viewport;
        // The rounds axis shows only the latest rounds, which may not include the event.
        viewport.axis.set(Axis::Time);
        self.select(Some(event));
        let has_zoomed_to_commit = viewport.round.get().is_some();
        if !has_zoomed_to_commit {
            // The causes may be much earlier, so space the events evenly instead of by time.
            let steps = self.playback.read(|session, _| u64::from(session.head().events())) + MARGIN_STEPS;
            viewport.axis.set(Axis::Events);
            viewport.width.set(steps.min(MAX_INITIAL_EVENTS) * STEP);
            viewport.fixed.set(Some(steps.saturating_sub(MAX_INITIAL_EVENTS) * STEP));
        }
    }
}

/// Returns the selection, and the explanation of the selected event. It selects `requested` whenever that changes.
#[hook]
pub fn use_selection(
    viewport: &Rc<Viewport>,
    requested: Option<u32>,
) -> (Selection, UseStateHandle<Option<Explanation>>) {
    let playback = use_playback();
    let explanation = use_state(|| None);
    let selection = Selection { playback, viewport: viewport.clone(), explanation: explanation.setter() };
    use_effect_with(requested, {
        let selection = selection.clone();
        move |requested| {
            if let Some(event) = *requested {
                selection.open_at(event);
            }
        }
    });
    (selection, explanation)
}

fn explain(session: &Session, event: u32) -> Option<Explanation> {
    let detail = EventDetail::of(session, event)?;
    let confirmation = Confirmation::of(session, &detail);
    let missing_rule = Culprit::rule_that_causes(session.world(), event);
    Some(Explanation { detail, confirmation, missing_rule })
}
