//! The figure that tells a run best, and the part of a run that a storyboard tells.

use super::storyboard::{self, Storyboard};
use super::{Figure, Kind, Moment, Options, Request, words};
use crate::scenarios::endings;
use consensus_engine::scenario::Recording;
use consensus_engine::session::Session;

/// How long a scenario plays on after its script, µs, and the most events in all.
const AFTER_SCRIPT_US: u64 = 2_000_000;
const MOST_EVENTS: u32 = 50_000;

impl Options {
    /// Chooses the figure that tells the run best: a storyboard if it has faults, and otherwise the space–time diagram of one
    /// episode. At the opening of a scenario, the figure tells the scenario whole.
    pub fn choose_best(&mut self, session: &Session) {
        let whole = whole_scenario(session);
        (self.storyboard, self.whole_point) = (storyboard::suits(whole.as_ref().unwrap_or(session).world()), true);
    }

    /// Returns the request and the options of [that figure](Options::choose_best).
    pub fn best(session: &Session) -> (Request, Options) {
        let mut options = Options::default();
        options.choose_best(session);
        (Request { kind: Some(Kind::Spacetime), ..Request::default() }, options)
    }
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
        let Options { storyboard, otherwise, messages, episode, bare, rounds, whole_point, .. } = &self.options;
        if !storyboard {
            return if otherwise.is_some() { Err(words::ONLY_STORYBOARDS_PART.to_owned()) } else { Ok(self) };
        }
        if messages.is_some() || episode.is_some() || *bare || *rounds || self.request.steps.is_some() {
            return Err(words::STORYBOARD_HAS_NO_MESSAGES.to_owned());
        }
        let mut other = otherwise.clone().map(Session::open).transpose()?;
        if *whole_point && self.request.to.is_none() {
            self.replayed = whole_scenario(self.session()).or(self.replayed.take());
        }
        let from = match self.request.from {
            Some(Moment::Event(event)) => event,
            Some(Moment::Time(at)) => {
                self.session().world().trace().events.partition_point(|event| event.at < at) as u32
            }
            None => 0,
        };
        let session = self.session();
        if other.is_none() && from == 0 && session.interventions().is_empty() && !session.world().scripted() {
            other = endings::other(session.scenario()).map(Session::open).transpose()?;
        }
        self.storyboard = Some(Storyboard::of(self.session(), from, other.as_ref())?);
        Ok(self)
    }
}
