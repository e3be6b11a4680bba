//! The navigation bar of a slide deck, and helpers that put a slide's title into the headline above its run.
//! A [`Place`] identifies one slide of a deck, and a *beat* is one narrated step of a run.

use super::actions::deck::Direction;
use crate::browser::navigation::state::{Screen, State, WorkbenchStatus};
use crate::browser::play::actions::run::Actions;
use consensus_presentation::deck::internal::{Deck, Place, shows_own_words, under_title};
use consensus_presentation::deck::{Entry, words};
use consensus_presentation::headline::Headline;
use consensus_presentation::player::Player;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the `lang` attributes of the headline's title and text. Each is the deck's language if the slide's author
/// wrote that part, and `None` if the page generated it.
pub fn languages(actions: &Actions) -> [Option<String>; 2] {
    let Screen::Slide(location) = &actions.state().screen else { return [None, None] };
    let title_is_authored = location.shown().caption().is_some();
    let text_is_authored = actions.playback.query(shows_own_words);
    [title_is_authored, text_is_authored]
        .map(|is_authored| if is_authored { location.deck.language.clone() } else { None })
}

fn slide_title(state: &State) -> Option<&str> {
    if let Screen::Slide(location) = &state.screen { location.shown().title() } else { None }
}

/// Returns the run's headline, under the slide's title if there is one.
pub fn headline(actions: &Actions, state: &State) -> Rc<Headline> {
    let run_headline = &state.view.headline;
    match slide_title(state) {
        Some(title) => Rc::new(actions.playback.query(|player| under_title(title, run_headline, player))),
        None => run_headline.clone(),
    }
}

/// Returns the title and text to show for a beat. If the slide has a title, it replaces the beat's `name`.
pub fn with_slide_title(actions: &Actions, player: &Player, name: String, text: String) -> (String, String) {
    match slide_title(&actions.state()) {
        None => (name, text),
        Some(title) if shows_own_words(player) => (title.to_owned(), text),
        Some(title) => (title.to_owned(), format!("{name} {text}")),
    }
}

/// Renders the navigation bar: the deck's title, the slide number, and the Previous, Next and Close buttons.
pub fn navigation_bar(actions: &Actions, location: &Place) -> Html {
    let slide_button = |label: &'static str, symbol: &'static str, target: Option<Place>| {
        let disabled = target.is_none();
        let onclick = actions.on_with(target, |actions, target| {
            if let Some(slide) = target {
                actions.show_slide(slide);
            }
        });
        html! {
            <button type="button" class="icon" aria-label={label} title={label} {disabled} {onclick}>{ symbol }</button>
        }
    };
    // The Compare screen and the code editor have their own headlines, so the slide's caption moves into this bar.
    let state = actions.state();
    let is_headline_taken = state.layout.pane.compares() || state.bench != WorkbenchStatus::Closed;
    let caption = if is_headline_taken { location.shown().caption() } else { None };
    html! {
        <nav class="deck" aria-label={words::LABEL}>
            if let Some(caption) = caption {
                <b class="slide-caption" lang={location.deck.language.clone()}>{ caption }</b>
            } else {
                <b lang={location.deck.language.clone()}>{ &location.deck.title }</b>
            }
            { slide_button(words::PREVIOUS, "‹", actions.adjacent_slide(location, Direction::Back, Entry::Beginning)) }
            <span aria-live="polite">
                { words::place(location.slide, location.deck.slides.len()) }
                // Announce a text-only slide here. The page's live region announces slides with a run.
                if let Some(slide) = location.plain() {
                    <span class="hidden" lang={location.deck.language.clone()}>
                        { ": " }{ &slide.caption }{ " " }{ &slide.text }
                    </span>
                }
            </span>
            { slide_button(words::NEXT, "›", actions.adjacent_slide(location, Direction::Forward, Entry::Beginning)) }
            <button type="button" class="icon" aria-label={words::LEAVE} title={words::LEAVE}
                onclick={actions.on(Actions::leave_deck)}>{ "×" }</button>
        </nav>
    }
}

/// Renders the placeholder for a deck that is still loading, or the `reason` why it failed to load.
pub fn placeholder(actions: &Actions, reason: Option<&String>) -> Html {
    match reason {
        None => html! { <h1>{ words::LOADING }</h1> },
        Some(message) => html! {
            <section class="headline">
                <h1>{ words::LABEL }</h1>
                <p class="lead" role="alert">{ message }</p>
                <button type="button" class="link" onclick={actions.on(Actions::leave_deck)}>{ words::LEAVE }</button>
            </section>
        },
    }
}

/// Renders the button that opens a deck.
pub fn open_button(actions: &Actions, deck: &Rc<Deck>) -> Html {
    html! {
        <p><button type="button" class="link opens-deck" onclick={actions.on_with(deck.clone(), Actions::open_deck)}>
            { words::open(&deck.title) }
        </button></p>
    }
}
