//! What a lecturer does with a clicker: go through a run, and through the runs of a deck.

use super::Actions;
use crate::state::{Action, Direction, State};
use crate::{address, courses, dom};
use consensus_engine::learning::deck::Run;
use consensus_presentation::deck::{Entry, Place, Slides, words};
use consensus_presentation::player::Player;
use consensus_presentation::site;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use std::rc::Rc;
use yew::prelude::*;

/// The name under which the browser stores the file of a deck that the visitor has opened.
const STORED: &str = "deck";

impl Actions {
    /// Plays up to the next beat, or else goes to the next slide, or else says that there is none. A slide ends where its beats
    /// repeat themselves.
    pub fn next_beat(&self) {
        if self.playback.change(if names_deck() { Player::play_to_next_stop } else { Player::next_beat }) {
            if dom::reduced_motion() {
                self.playback.pause();
            }
            return self.dispatch(Action::Notice(None));
        }
        let sentence = self.playback.change(Player::closing_sentence).unwrap_or(site::NO_STOP_NEAR);
        self.dispatch(Action::Turn(Direction::Forward, sentence));
    }

    /// Goes to the previous beat, or else to the end of the previous slide, or else says that there is none.
    pub fn previous_beat(&self) {
        let moved = self.playback.change(Player::previous_beat);
        self.dispatch(if moved { Action::Notice(None) } else { Action::Turn(Direction::Back, site::AT_START) });
    }

    /// Shows the first slide of a deck on the projector.
    pub fn open_deck(&self, slides: Rc<Slides>) {
        let place = Place { slides, slide: 0, entry: Entry::Beginning };
        dom::push_address(&address_of(&place));
        self.dispatch(Action::Deck(Some(Ok(place))));
    }

    /// Stores the text of a collection from the visitor's disk, so that its deck survives a reload.
    pub fn keep_deck(&self, text: &str) {
        dom::store(STORED, text);
    }

    /// Leaves the deck. Its run stays.
    pub fn leave_deck(&self) {
        dom::push_address(&format!("?{}{}", other_parameters().trim_end_matches('&'), dom::hash()));
        self.dispatch(Action::Deck(None));
    }

    fn open_slide(&self, place: &Place) {
        let run = &place.slides.runs[place.slide];
        match run {
            Run::Link(link) => self.open_link(link),
            Run::Scenario(scenario) => match self.playback.change(|player| player.start(scenario)) {
                Ok(()) => self.dispatch(Action::Run(Rc::new((**scenario).clone()), None)),
                Err(sentence) => self.refuse(sentence),
            },
        }
        self.playback.change(Player::begin_slide);
        match &place.entry {
            Entry::End => self.playback.change(Player::last_stop),
            Entry::Link(link) if self.is_of_present_scenario(link) => {
                let beginning = self.playback.query(Player::beginning);
                self.open_link(link);
                self.playback.change(|player| player.resume_slide(beginning));
            }
            Entry::Beginning | Entry::Link(_) => {}
        }
        dom::replace_address(&(address_of(place) + &address::link(&self.playback).unwrap_or_default()));
    }

    /// Returns whether a link is a run of the present scenario. The deck may have been edited since the link was made.
    fn is_of_present_scenario(&self, link: &str) -> bool {
        // A link may leave out parts of a scenario, so links are compared with links.
        let scenario = |link: &str| address::read(link).ok().map(|opened| opened.recording.scenario);
        let present = address::link(&self.playback).ok().and_then(|link| scenario(&link));
        present.is_some() && present == scenario(link)
    }
}

/// Returns whether the address names a deck.
pub fn names_deck() -> bool {
    dom::parameter("deck").is_some()
}

/// Returns the parameters of the address that stay while a deck is shown, each with an `&` behind it.
fn other_parameters() -> String {
    let kept = |name| Some(format!("{name}={}&", dom::escaped_parameter(name)?));
    ["view", "theme", "lessons"].into_iter().filter_map(kept).collect()
}

fn address_of(place: &Place) -> String {
    format!("?{}deck={}&slide={}", other_parameters(), place.slides.source, place.slide + 1)
}

/// Loads the deck that the address names, and returns the place in it. An error is one sentence.
async fn named_place() -> Result<Place, String> {
    let (link, source) = (dom::hash(), dom::parameter("deck").unwrap_or_default());
    let slide = dom::parameter("slide").and_then(|slide| slide.parse::<usize>().ok()).unwrap_or(1);
    let slides = if source.is_empty() {
        let text = dom::stored(STORED).ok_or(words::NOT_STORED)?;
        courses::slides(&text, "").await?.ok_or(words::NOT_STORED)?
    } else {
        courses::load_slides(&source).await?
    };
    Ok(Place { slide: slide.clamp(1, slides.runs.len()) - 1, slides, entry: Entry::Link(link) })
}

/// Loads the deck that the address names, opens the run of each slide, and ends the deck when the address leaves it.
#[hook]
pub fn use_deck(actions: &Actions, state: &State) {
    // The browser's back button can return to a deck and change nothing else.
    let render = use_force_update();
    use_effect_with((), move |()| {
        let listener = EventListener::new(&window(), "popstate", move |_| render.force_update());
        move || drop(listener)
    });
    use_effect_with(names_deck(), {
        let (actions, open) = (actions.clone(), state.deck.is_some());
        move |named| match (*named, open) {
            (true, false) => yew::platform::spawn_local(async move {
                actions.playback.pause();
                actions.dispatch(Action::Deck(Some(named_place().await)));
            }),
            (false, true) => actions.dispatch(Action::Deck(None)),
            _ => {}
        }
    });
    let (actions, place) = (actions.clone(), state.deck.clone().and_then(Result::ok));
    // This runs for each frame: decks are compared by their places in memory.
    use_effect_with(place.as_ref().map(|place| (Rc::as_ptr(&place.slides), place.slide)), move |_| {
        // The back button may have left the deck between the rendering and this effect.
        let before = place.filter(|_| names_deck()).map(|place| {
            actions.open_slide(&place);
            let before = document().title();
            document().set_title(&place.slides.title);
            before
        });
        move || before.iter().for_each(|title| document().set_title(title))
    });
}
