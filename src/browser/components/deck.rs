//! A deck: the line with its title and the number of the slide, and the button that opens it.

use crate::actions::Actions;
use crate::state::{Bench, Screen, State};
use consensus_presentation::deck::internal::{Deck, Place, shows_own_words, under_title};
use consensus_presentation::deck::{Entry, words};
use consensus_presentation::headline::Headline;
use consensus_presentation::player::Player;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the languages of the headline's title and text, where these are the words of a slide that declares one.
pub fn languages(actions: &Actions) -> [Option<String>; 2] {
    let Screen::Slide(place) = &actions.state().screen else { return [None, None] };
    let are_own = [place.shown().caption().is_some(), actions.playback.query(shows_own_words)];
    are_own.map(|is_own| place.deck.language.clone().filter(|_| is_own))
}

fn title(state: &State) -> Option<&str> {
    if let Screen::Slide(place) = &state.screen { place.shown().title() } else { None }
}

/// Returns the headline of the run. A slide keeps its title.
pub fn headline(actions: &Actions, state: &State) -> Rc<Headline> {
    let own = &state.view.headline;
    title(state)
        .map_or_else(|| own.clone(), |title| Rc::new(actions.playback.query(|player| under_title(title, own, player))))
}

/// Returns the name and the text of a beat, for a screen that has no headline. A slide keeps its title.
pub fn titled(actions: &Actions, player: &Player, name: String, text: String) -> (String, String) {
    match title(&actions.state()) {
        None => (name, text),
        Some(title) if shows_own_words(player) => (title.to_owned(), text),
        Some(title) => (title.to_owned(), format!("{name} {text}")),
    }
}

/// Returns the line above the headline.
pub fn line(actions: &Actions, place: &Place) -> Html {
    let turn = |label: &'static str, symbol: &'static str, to: Option<Place>| {
        let disabled = to.is_none();
        let onclick = actions.on_with(to, |actions, to| to.into_iter().for_each(|to| actions.show_slide(to)));
        html! { <button type="button" class="icon" aria-label={label} title={label} {disabled} {onclick}>{ symbol }</button> }
    };
    // A comparison and the workbench keep their own headlines.
    let state = actions.state();
    let is_displaced = state.layout.pane.compares() || state.bench != Bench::Closed;
    let caption = place.shown().caption().filter(|_| is_displaced);
    html! {
        <nav class="deck" aria-label={words::LABEL}>
            if let Some(caption) = caption {
                <b class="slide-caption" lang={place.deck.language.clone()}>{ caption }</b>
            } else {
                <b lang={place.deck.language.clone()}>{ &place.deck.title }</b>
            }
            { turn(words::PREVIOUS, "‹", actions.turned(place, -1, Entry::Beginning)) }
            <span aria-live="polite">
                { words::place(place.slide, place.deck.slides.len()) }
                // A run announces its slide itself.
                if let Some(slide) = place.plain() {
                    <span class="hidden" lang={place.deck.language.clone()}>{ ": " }{ &slide.caption }{ " " }{ &slide.text }</span>
                }
            </span>
            { turn(words::NEXT, "›", actions.turned(place, 1, Entry::Beginning)) }
            <button type="button" class="icon" aria-label={words::LEAVE} title={words::LEAVE}
                onclick={actions.on(Actions::leave_deck)}>{ "×" }</button>
        </nav>
    }
}

/// Returns what stands in place of a deck that is loading, or that could not be loaded for this reason.
pub fn missing(actions: &Actions, reason: Option<&String>) -> Html {
    match reason {
        None => html! { <h1>{ words::LOADING }</h1> },
        Some(sentence) => html! {
            <section class="headline">
                <h1>{ words::LABEL }</h1>
                <p class="lead" role="alert">{ sentence }</p>
                <button type="button" class="link" onclick={actions.on(Actions::leave_deck)}>{ words::LEAVE }</button>
            </section>
        },
    }
}

/// Returns the button that opens a deck.
pub fn opener(actions: &Actions, deck: &Rc<Deck>) -> Html {
    html! {
        <p><button type="button" class="link opens-deck" onclick={actions.on_with(deck.clone(), Actions::open_deck)}>
            { words::open(&deck.title) }
        </button></p>
    }
}
