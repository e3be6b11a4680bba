//! Decides whether a figure is a storyboard, and which part of the run the storyboard covers.
//!
//! A *storyboard* is a series of panels that show the nodes' logs at the turning points of a run. The user can ask for
//! one, or leave the choice between it and a space–time diagram to [`Options::best`].

use super::storyboard::{self, Storyboard};
use super::{Figure, FigureError, Moment, Options, Request};
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Recording, library};

/// How long a scenario keeps running after its script has ended, µs.
const AFTER_SCRIPT_US: u64 = 2_000_000;
/// The event limit when a scenario is played to its end.
const MAX_EVENTS: u32 = 50_000;

/// Returns whether the [best](Options::best) figure of a run is a storyboard.
pub fn has_storyboard(session: &Session) -> bool {
    storyboard::suits(play_to_end(session).as_ref().unwrap_or(session))
}

/// Plays a copy of the run to the end of its scenario. Returns `None` if the user has changed the run or moved past the
/// moment at which the scenario opens, or if there is nothing left to play.
fn play_to_end(session: &Session) -> Option<Session> {
    if !session.interventions().is_empty() || session.world().now() > session.scenario().opens_at_us? {
        return None;
    }
    let mut finished = session.reopened_at(0).ok()?;
    finished.step_until(MAX_EVENTS, |world| !world.scripted());
    if finished.world().network().manual() {
        finished.run_pending_events();
    } else {
        finished.play(finished.world().now() + AFTER_SCRIPT_US, MAX_EVENTS);
    }
    (finished.world().events() > session.world().events()).then_some(finished)
}

/// Returns the alternative ending of a shipped scenario, provided that its whole script has run unchanged and that the
/// storyboard's first event, `from`, is the start of the run.
fn shipped_ending(session: &Session, from: u32) -> Option<Recording> {
    if from > 0 || !session.interventions().is_empty() || session.world().scripted() {
        return None;
    }
    library::second_ending(session.scenario()).map(Recording::new)
}

impl Figure<'_> {
    /// Returns the title of the storyboard, unless the run or the request has one.
    pub(super) fn title_of_storyboard(&self) -> Option<String> {
        if self.request.title.is_some() || !self.title().is_empty() {
            return None;
        }
        self.storyboard.as_ref().map(Storyboard::title)
    }

    /// Returns whether an option is set that a storyboard does not support.
    fn conflicts_with_storyboard(&self) -> bool {
        let Options { messages, heartbeats, episode, bare, rounds, .. } = &self.options;
        let Request { steps, columns, .. } = &self.request;
        let selects_content = messages.is_some() || episode.is_some() || steps.is_some() || columns.is_some();
        selects_content || *heartbeats == Some(true) || *bare || *rounds
    }

    /// Adds the storyboard if the options ask for one. Fails if the options conflict or the run cannot be shown.
    pub(super) fn with_storyboard(mut self) -> Result<Self, FigureError> {
        let Options { storyboard, best, otherwise, whole_point, .. } = &self.options;
        if !storyboard && !best {
            return if otherwise.is_some() { Err(FigureError::EndingWithoutStoryboard) } else { Ok(self) };
        }
        if self.conflicts_with_storyboard() {
            return if *storyboard { Err(FigureError::UnsupportedStoryboardOption) } else { Ok(self) };
        }

        let finished = if *whole_point && self.request.to.is_none() { play_to_end(self.session()) } else { None };
        let session = finished.as_ref().unwrap_or(self.session());
        if !storyboard && otherwise.is_none() && !storyboard::suits(session) {
            return Ok(self);
        }

        let from = match self.request.from {
            Some(Moment::Event(event)) => event,
            Some(Moment::Time(at)) => session.world().trace().events.partition_point(|event| event.at < at) as u32,
            None => 0,
        };
        let recording = otherwise.clone().or_else(|| shipped_ending(session, from));
        let other_ending = recording.map(Session::open).transpose()?;
        self.storyboard = Some(Storyboard::of(session, from, other_ending.as_ref())?);
        Ok(self)
    }
}
