//! The navigation bar of a slide deck, and helpers that put a slide's title into the headline above its run.
//! A [`SlideLocation`] identifies one slide of a deck, and a *beat* is one narrated step of a run.

use super::actions::deck::{Direction, adjacent_slide, leave_deck, open_deck, show_slide};
use crate::browser::library::state::CourseState;
use crate::browser::navigation::state::{Screen, ScreenState, WorkbenchStatus};
use crate::browser::platform::context::AppContext;
use crate::browser::play::run::Run;
use consensus_narration::headline::Headline;
use consensus_presentation::player::Player;
use consensus_teaching::deck::{Deck, Entry, SlideLocation, shows_own_words, under_title, words};
use std::rc::Rc;
use yew::prelude::*;

/// Returns the `lang` attributes of the headline's title and text. Each is the deck's language if the slide's author
/// wrote that part, and `None` if the page generated it.
pub(crate) fn languages(state: &ScreenState, player: &Player) -> [Option<String>; 2] {
    let Screen::Slide(location) = &state.screen else { return [None, None] };
    let title_is_authored = location.shown().caption().is_some();
    let text_is_authored = shows_own_words(player);
    [title_is_authored, text_is_authored]
        .map(|is_authored| if is_authored { location.deck.language.clone() } else { None })
}

pub(crate) fn slide_title(state: &ScreenState) -> Option<&str> {
    if let Screen::Slide(location) = &state.screen { location.shown().title() } else { None }
}

/// Returns the run's headline, under the slide's title if there is one.
pub(crate) fn headline(run: &Run, state: &ScreenState) -> Rc<Headline> {
    let run_headline = &run.view.headline;
    match slide_title(state) {
        Some(title) => Rc::new(under_title(title, run_headline, run)),
        None => run_headline.clone(),
    }
}

/// Renders the navigation bar: the deck's title, the slide number, and the Previous, Next and Close buttons.
pub(crate) fn navigation_bar(
    cx: &AppContext,
    state: &ScreenState,
    library: &CourseState,
    location: &SlideLocation,
) -> Html {
    let slide_button = |label: &'static str, symbol: &'static str, target: Option<SlideLocation>| {
        let disabled = target.is_none();
        let onclick = cx.on_with(target, |cx, target| {
            if let Some(slide) = target {
                show_slide(cx, slide);
            }
        });
        html! {
            <button type="button" class="icon" aria-label={label} title={label} {disabled} {onclick}>{ symbol }</button>
        }
    };
    // The Compare screen and the code editor have their own headlines, so the slide's caption moves into this bar.

    let is_headline_taken = state.layout.pane.compares() || state.bench != WorkbenchStatus::Closed;
    let caption = if is_headline_taken { location.shown().caption() } else { None };
    html! {
        <nav class="deck" aria-label={words::LABEL}>
            if let Some(caption) = caption {
                <b class="slide-caption" lang={location.deck.language.clone()}>{ caption }</b>
            } else {
                <b lang={location.deck.language.clone()}>{ &location.deck.title }</b>
            }
            { slide_button(words::PREVIOUS, "‹", adjacent_slide(library, location, Direction::Back, Entry::Beginning)) }
            <span aria-live="polite">
                { words::counter(location.slide, location.deck.slides.len()) }
                // Announce a text-only slide here. The page's live region announces slides with a run.
                if let Some(slide) = location.plain() {
                    <span class="hidden" lang={location.deck.language.clone()}>
                        { ": " }{ &slide.caption }{ " " }{ &slide.text }
                    </span>
                }
            </span>
            { slide_button(words::NEXT, "›", adjacent_slide(library, location, Direction::Forward, Entry::Beginning)) }
            <button type="button" class="icon" aria-label={words::LEAVE} title={words::LEAVE}
                onclick={cx.on(leave_deck)}>{ "×" }</button>
        </nav>
    }
}

/// Renders the placeholder for a deck that is still loading, or the `reason` why it failed to load.
pub(crate) fn placeholder(cx: &AppContext, reason: Option<&String>) -> Html {
    match reason {
        None => html! { <h1>{ words::LOADING }</h1> },
        Some(message) => html! {
            <section class="headline">
                <h1>{ words::LABEL }</h1>
                <p class="lead" role="alert">{ message }</p>
                <button type="button" class="link" onclick={cx.on(leave_deck)}>{ words::LEAVE }</button>
            </section>
        },
    }
}

/// Renders the button that opens a deck.
pub(crate) fn open_button(cx: &AppContext, deck: &Rc<Deck>) -> Html {
    html! {
        <p><button type="button" class="link opens-deck" onclick={cx.on_with(deck.clone(), open_deck)}>
            { words::open(&deck.title) }
        </button></p>
    }
}
