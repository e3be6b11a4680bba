//! Presents a run as a lecture slide, which the presenter steps through with a clicker (a presentation remote).
//!
//! A *beat* is one automatically narrated step of the run, such as "n1 asks for votes". A *stop* is a beat at which a
//! click pauses. By default every beat is a stop, until the beats only repeat what has been shown. A slide's author can
//! instead write a [`Narration`], which has a caption and picks the beats that are stops.

use super::Player;
use consensus_engine::learning::Slide;
use consensus_engine::learning::deck::{Narration, Run};
use consensus_narration::headline::Headline;
use consensus_narration::moment;
use consensus_simulation::scenario::{Intervention, link};
use consensus_views::labels;

/// The maximum number of stops that [`Player::last_stop`] advances by.
const MAX_STOPS: usize = 400;

/// The state of a run that is presented as a slide.
#[derive(Clone, Default)]
pub(super) struct SlideState {
    /// The number of events at which the slide begins. Stepping back ends there.
    beginning: u32,
    /// Whether the run is a slide or has been moved by stops. The scenario's hint then appears only at the beginning.
    pub presented: bool,
    /// The narration of the slide, and the interventions of the run for which it was written.
    pub narrated: Option<(Narration, Vec<Intervention>)>,
    /// Whether that narration is a [shared story](super::story).
    pub is_shared: bool,
}

impl Player {
    /// Pauses, and goes to the next stop. Returns false, and stays at the current event, if none is near.
    pub fn next_stop(&mut self) -> bool {
        let moved = self.play_to_next_stop();
        self.pause();
        moved
    }

    /// Begins to play up to the next stop. Returns false, and pauses, if none is near.
    pub fn play_to_next_stop(&mut self) -> bool {
        if !self.captions().is_empty() {
            return self.play_to_next_caption();
        }
        if self.lanes.is_some() { self.play_to_outcome_of_lanes() } else { self.begin_next(|beat| !beat.repeats) }
    }

    /// Pauses, and goes to the previous stop or to the [beginning](Player::beginning). Returns false if the cursor is
    /// there already, or before it.
    pub fn previous_stop(&mut self) -> bool {
        self.previous_beat()
    }

    /// Goes to the last stop that a clicker reaches from here.
    pub fn last_stop(&mut self) {
        for _ in 0..MAX_STOPS {
            if !self.next_stop() {
                break;
            }
        }
    }

    /// Returns the number of events at which the slide begins, which is never before all nodes have started.
    pub fn beginning(&self) -> u32 {
        self.slide.beginning.max(self.session.scenario().nodes.into())
    }

    /// Sets the beginning of the slide to the moment after `event` events.
    pub(super) fn begin_at(&mut self, event: u32) {
        self.slide.beginning = event;
    }

    /// Sets the beginning of the slide to the current event. A shared story keeps its own beginning.
    pub fn begin_here(&mut self) {
        if self.slide.is_shared {
            return;
        }
        self.begin_at(self.session.world().events());
        self.begin_lanes_at(self.shown());
    }

    /// Loads the caption and the stops of `slide`, if it has any. Call this just after opening the slide's run.
    pub fn load_slide_narration(&mut self, slide: &Slide) {
        let (Run::Link(text), Some(narration)) = (&slide.run, &slide.narration) else { return };
        self.slide.narrated =
            link::decode(text).ok().map(|(recording, _)| (narration.clone(), recording.interventions));
        self.slide.is_shared = false;
    }

    /// Returns the narration of the slide, unless its run has been changed.
    pub fn narration(&self) -> Option<&Narration> {
        let (narration, interventions) = self.slide.narrated.as_ref()?;
        (self.session.interventions() == interventions).then_some(narration)
    }

    /// Returns whether the headline shows the slide's caption, which it does until the first stop.
    pub fn shows_caption(&self) -> bool {
        // While the run moves by beats, the caption also stays during the animation that leads to the first stop.
        let may_be_at_beginning =
            self.narrator.is_some() || self.lanes.is_some() || self.session.world().events() == self.beginning();
        may_be_at_beginning
            && self.narrated_beats().is_empty()
            && self.options.perspective.is_none()
            && self.narration().is_some()
    }

    /// Replaces the headline's text with the slide's caption.
    pub(super) fn show_caption(&self, headline: &mut Headline) {
        let Some(Narration { caption, text, .. }) = self.narration() else { return };
        headline.heading.clear();
        headline.set_first_line(caption, text);
        headline.status.clear();
    }

    /// Pauses, and makes the current event the beginning of a slide. Without a narration, a run at its end goes back to
    /// the moment at which its scenario opens, because a clicker would find nothing to show.
    pub fn begin_slide(&mut self) {
        if self.narration().is_none() && self.has_no_next_event() {
            self.navigate(|session| {
                session.seek(0);
                moment::open(session);
            });
            self.show_at(self.session.scenario().opens_at_us.unwrap_or(0));
        }
        self.pause();
        self.end_narration();
        self.begin_here();
        self.slide.presented = true;
    }

    /// Makes the current run a slide that began after `event` events.
    pub fn resume_slide(&mut self, event: u32) {
        self.begin_at(event);
        self.slide.presented = true;
        self.resume_narration();
    }

    /// Returns the notice that the run cannot continue by itself, or `None` if another event follows.
    pub fn end_of_run_notice(&mut self) -> Option<&'static str> {
        let manual = self.session.world().network().manual();
        self.has_no_next_event().then_some(if manual { labels::AT_REST } else { labels::AT_END })
    }

    /// Returns whether no event follows by itself. Under a manual scheduler, a timer can be due and never fire.
    fn has_no_next_event(&mut self) -> bool {
        if self.lanes.is_some() {
            return self.ended();
        }
        self.session.next_at().is_none() || !self.session.world().clone().step()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::view::ViewOptions;
    use consensus_engine::session::Session;
    use consensus_simulation::scenario::{Scenario, library};

    fn slide(scenario: &Scenario) -> Player {
        let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
        let mut player = Player::new(Session::try_new(scenario.clone()).unwrap(), options, || 0.0);
        player.start(scenario).unwrap();
        player.begin_slide();
        player
    }

    fn shipped(stem: &str) -> Player {
        slide(&library::find(stem).unwrap().try_scenario().unwrap())
    }

    /// Returns the current event, and those at which `click` stops.
    fn walk(player: &mut Player, click: fn(&mut Player) -> bool) -> Vec<u32> {
        let first = player.session().world().events();
        let others = std::iter::from_fn(|| click(player).then(|| player.session().world().events()));
        std::iter::once(first).chain(others).collect()
    }

    #[test]
    fn what_to_watch_is_said_at_the_beginning_of_a_slide_only() {
        for stem in ["raft-first-run", "raft-figure-8"] {
            let scenario = library::find(stem).unwrap().try_scenario().unwrap();
            let watch = moment::first_sentence(&scenario.watch).0;
            let mut player = slide(&scenario);
            assert_eq!(player.view().headline.title, watch, "{stem}");
            assert!(player.next_stop());
            let headline = player.view().headline;
            assert_eq!(headline.title, player.beat().unwrap().title());
            assert_ne!(headline.title, watch, "{stem}");
            assert!(player.previous_stop());
            assert_eq!(player.view().headline.title, watch, "{stem}");
        }
    }

    #[test]
    fn a_clicker_meets_the_same_stops_on_its_way_back() {
        for shipped in library::all().chain(library::BUGS) {
            let mut player = slide(&shipped.try_scenario().unwrap());
            let (stem, stops) = (shipped.stem, walk(&mut player, Player::next_stop));
            assert!(stops.len() > 1, "{stem}");
            let mut back = walk(&mut player, Player::previous_stop);
            back.reverse();
            assert_eq!(back, stops, "{stem}");
        }
    }

    #[test]
    fn routine_commits_are_skipped_and_the_phases_of_paxos_are_not() {
        let mut raft = shipped("raft-split-brain");
        let stops = walk(&mut raft, Player::next_stop).len();
        assert!(stops < 16 && raft.session().world().max_delivered_index() > 40, "{stops}");
        let mut scripted = shipped("raft-figure-8");
        scripted.last_stop();
        assert_eq!(scripted.end_of_run_notice(), Some(labels::AT_REST));
        assert!(walk(&mut shipped("paxos-one-value"), Player::next_stop).len() > 4);
    }

    #[test]
    fn a_click_computes_nothing_after_its_stop() {
        let mut player = shipped("raft-split-brain");
        assert!(player.next_stop() && player.session().at_head());
        assert_eq!(player.end_of_run_notice(), None);
    }

    #[test]
    fn a_run_with_nothing_but_commits_stays_at_its_last_stop() {
        let mut player = shipped("raft-first-run");
        let stops = walk(&mut player, Player::next_stop);
        assert_eq!((stops.last(), player.end_of_run_notice()), (Some(&player.session().head().events()), None));
    }

    #[test]
    fn a_run_at_its_end_begins_again_as_a_slide() {
        let mut player = shipped("raft-split-brain");
        let opening = (player.beginning(), player.shown());
        player.last_stop();
        assert_eq!(player.end_of_run_notice(), Some(labels::AT_END));
        player.begin_slide();
        assert_eq!((player.session().world().events(), player.shown()), opening);
    }
}
