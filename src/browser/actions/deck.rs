//! What a lecturer does with a clicker: go through a run, and through the runs of a deck.

use super::Actions;
use super::navigation::Opening;
use crate::route::{Pane, Route};
use crate::state::Screen;
use crate::{courses, dom, storage};
use consensus_engine::learning::deck::Run;
use consensus_engine::scenario::link;
use consensus_presentation::deck::internal::{AnySlide, Deck, Place};
use consensus_presentation::deck::{Entry, words};
use consensus_presentation::labels;
use consensus_presentation::player::Player;
use std::rc::Rc;

/// The name under which the browser stores the file of a deck that the visitor has opened.
const STORED: &str = "deck";

impl Actions {
    /// Plays up to the next beat, or else goes to the next slide, or else says that there is none. A slide ends where its beats
    /// repeat themselves.
    pub fn next_beat(&self) {
        let slide = self.slide();
        let play = if slide.is_some() { Player::play_to_next_stop } else { Player::next_beat };
        if !self.shows_plain_slide() && self.playback.change(play) {
            if dom::reduced_motion() {
                self.playback.pause();
            }
            return self.notice(None);
        }
        match slide {
            Some(place) => self.turn(self.turned(&place, 1, Entry::Beginning).ok_or(words::LAST)),
            None => self.notify(self.explain_last_beat()),
        }
    }

    /// Returns why the run has no further beat. If it is stalled, the headline explains that from now on.
    fn explain_last_beat(&self) -> String {
        if let Some(sentence) = self.playback.change(Player::closing_sentence) {
            return sentence.to_owned();
        }
        let Some(stall) = self.playback.change(Player::show_stall) else { return labels::NO_STOP_NEAR.to_owned() };
        let (state, outlook) = (self.state(), if stall.stuck { labels::STALLED } else { labels::NO_STOP_NEAR });
        let has_headline = state.activity().is_none() && state.layout.pane == Pane::Stage;
        if has_headline { outlook.to_owned() } else { format!("{} {outlook}", stall.why) }
    }

    /// Goes to the previous beat, or else to the end of the previous slide, or else says that there is none.
    pub fn previous_beat(&self) {
        match self.slide() {
            _ if !self.shows_plain_slide() && self.playback.change(Player::previous_beat) => self.notice(None),
            Some(place) => self.turn(self.turned(&place, -1, Entry::End).ok_or(words::FIRST)),
            None => self.notify(labels::AT_START.to_owned()),
        }
    }

    fn shows_plain_slide(&self) -> bool {
        self.slide().is_some_and(|place| place.plain().is_some())
    }

    fn slide(&self) -> Option<Place> {
        match &self.state().screen {
            Screen::Slide(place) => Some(place.clone()),
            _ => None,
        }
    }

    /// Returns the next slide, or with -1 the previous one. The decks of a course follow each other.
    pub fn turned(&self, place: &Place, by: isize, entry: Entry) -> Option<Place> {
        place.turned(by, entry.clone()).or_else(|| {
            let course = self.state().course.clone()?.ok()?;
            let own = course.decks.iter().position(|deck| deck.source == place.deck.source)?;
            let deck = course.decks.get(own.checked_add_signed(by)?)?.clone();
            Some(Place { slide: if by < 0 { deck.slides.len() - 1 } else { 0 }, deck, entry })
        })
    }

    fn turn(&self, to: Result<Place, &str>) {
        to.map_or_else(|sentence| self.notify(sentence.to_owned()), |place| self.show_slide(place));
    }

    /// Shows a slide on the projector.
    pub fn show_slide(&self, place: Place) {
        self.report(self.visit(|| self.open_slide(place)));
    }

    /// Shows the first slide of a deck.
    pub fn open_deck(&self, deck: Rc<Deck>) {
        self.show_slide(Place { deck, slide: 0, entry: Entry::Beginning });
    }

    /// Stores the text of a collection from the visitor's disk, so that its deck survives a reload.
    pub(super) fn keep_deck(&self, text: &str) {
        storage::write(STORED, text);
    }

    /// Leaves the deck. Its run stays.
    pub fn leave_deck(&self) {
        self.go(Route { run: self.shown_route().ok().and_then(|route| route.run), ..Route::default() });
    }

    /// Loads a slide. `link` is the moment at which a reload has left it.
    pub(super) async fn find_slide(&self, source: &str, slide: usize, link: Option<String>) -> Result<Opening, String> {
        let deck = if source.is_empty() {
            let text = storage::read(STORED).ok_or(words::NOT_STORED)?;
            courses::read_deck(&text, "").await?.ok_or(words::NOT_STORED)?
        } else {
            courses::load_deck(source).await?
        };
        let (slide, entry) = (slide.min(deck.slides.len() - 1), link.map_or(Entry::Beginning, Entry::Link));
        let actions = self.clone();
        Ok(Box::new(move || actions.open_slide(Place { deck, slide, entry })))
    }

    fn open_slide(&self, place: Place) -> Result<(), String> {
        let screen = Screen::Slide(place.clone());
        self.set_screen(screen.clone());
        let AnySlide::Run(slide) = place.shown() else { return Ok(()) };
        // A slide that cannot be opened says so, and the clicker goes on to the next one.
        self.report(match &slide.run {
            Run::Link(link) => self.open_link(link, screen.clone()),
            Run::Scenario(scenario) => self.playback.change(|player| player.start(scenario)).map(|()| self.show_run()),
        });
        self.playback.change(|player| player.narrate_slide(slide));
        self.playback.change(Player::begin_slide);
        match &place.entry {
            Entry::End => self.playback.change(Player::last_stop),
            Entry::Link(link) if self.is_of_present_scenario(link) => {
                let beginning = self.playback.query(Player::beginning);
                self.open_link(link, screen)?;
                self.playback.change(|player| player.narrate_slide(slide));
                self.playback.change(|player| player.resume_slide(beginning));
            }
            Entry::Beginning | Entry::Link(_) => {}
        }
        Ok(())
    }

    /// Returns whether a link is a run of the present scenario. The deck may have been edited since the link was made.
    pub(super) fn is_of_present_scenario(&self, link: &str) -> bool {
        // A link may leave out parts of a scenario, so links are compared with links.
        let scenario = |link: &str| link::decode(link).ok().map(|(recording, _)| recording.scenario);
        let present = self.link().ok().and_then(|link| scenario(&link));
        present.is_some() && present == scenario(link)
    }
}
