//! The figure that tells a run best, and the part of a run that a storyboard tells.

use super::storyboard::{self, Storyboard};
use super::{Figure, Moment, Options, Request, words};
use consensus_engine::scenario::{Recording, library};
use consensus_engine::session::Session;

/// How long a scenario plays on after its script, µs, and the most events in all.
const AFTER_SCRIPT_US: u64 = 2_000_000;
const MOST_EVENTS: u32 = 50_000;

/// Returns whether the [best](Options::best) figure of a run is a storyboard.
pub fn has_storyboard(session: &Session) -> bool {
    storyboard::suits(whole_scenario(session).as_ref().unwrap_or(session).world())
}

/// Returns the run at the end of its scenario's story, if it is unchanged and has not moved beyond its opening.
fn whole_scenario(session: &Session) -> Option<Session> {
    if !session.interventions().is_empty() || session.world().now() > session.scenario().opens_at_us? {
        return None;
    }
    let mut whole = Session::open(Recording { cursor: Some(0), ..session.recording() }).ok()?;
    whole.step_until(MOST_EVENTS, |world| !world.scripted());
    if whole.world().network().manual() {
        whole.rest();
    } else {
        whole.play(whole.world().now() + AFTER_SCRIPT_US, MOST_EVENTS);
    }
    (whole.world().events() > session.world().events()).then_some(whole)
}

impl Figure<'_> {
    /// Returns the title of the storyboard, unless the run or the request has one.
    pub(super) fn title_of_storyboard(&self) -> Option<String> {
        self.storyboard
            .as_ref()
            .filter(|_| self.request.title.is_none() && self.title().is_empty())
            .map(Storyboard::title)
    }

    /// Adds the storyboard, if the options ask for one. An error is one sentence.
    pub(super) fn with_storyboard(mut self) -> Result<Self, String> {
        let Options { storyboard, best, otherwise, messages, heartbeats, episode, bare, rounds, whole_point, .. } =
            &self.options;
        let Request { steps, columns, to, .. } = &self.request;
        if !storyboard && !best {
            return if otherwise.is_some() { Err(words::ONLY_STORYBOARDS_PART.to_owned()) } else { Ok(self) };
        }
        let has_value = messages.is_some() || episode.is_some() || steps.is_some() || columns.is_some();
        if has_value || *heartbeats == Some(true) || *bare || *rounds {
            return if *storyboard { Err(words::STORYBOARD_HAS_NO_MESSAGES.to_owned()) } else { Ok(self) };
        }
        let whole = (*whole_point && to.is_none()).then(|| whole_scenario(self.session())).flatten();
        let session = whole.as_ref().unwrap_or(self.session());
        if !storyboard && otherwise.is_none() && !storyboard::suits(session.world()) {
            return Ok(self);
        }
        let mut other = otherwise.clone().map(Session::open).transpose()?;
        let from = match self.request.from {
            Some(Moment::Event(event)) => event,
            Some(Moment::Time(at)) => session.world().trace().events.partition_point(|event| event.at < at) as u32,
            None => 0,
        };
        if other.is_none() && from == 0 && session.interventions().is_empty() && !session.world().scripted() {
            other = library::second_ending(session.scenario()).map(Recording::new).map(Session::open).transpose()?;
        }
        self.storyboard = Some(Storyboard::of(session, from, other.as_ref())?);
        Ok(self)
    }
}
