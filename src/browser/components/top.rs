//! The top of the page: its name, the five places, *Search* and *Share*, and below them the tabs of the present place.

use super::link::{self, Link};
use crate::actions::Actions;
use crate::places::{Feature, Place, feature_of, features, is_offered, words};
use crate::route::{Page, Route};
use crate::state::{Screen, State};
use consensus_presentation::labels::{self, top};
use yew::prelude::*;

/// Returns the top of the page.
pub fn top(actions: &Actions, state: &State) -> Html {
    let present = Place::of(state);
    let place = |place: Place| {
        let id = format!("place-{}", place.title().to_lowercase());
        html! { <Link key={place.title()} class="tab" {id} to={place.route()} current={present == Some(place)}>{ place.title() }</Link> }
    };
    let searches = matches!(state.screen, Screen::Page(Page::Search(_)));
    // The handout of one task has no menus.
    let has_menus =
        present == Some(Place::Teach) && !matches!(state.screen, Screen::Slide(_)) || state.only_task().is_none();
    // A lecturer's course decides which places there are, and its title where they stand. A link must not move under the pointer.
    let has_places = has_menus && (state.course.is_some() || !crate::courses::is_own());
    let places =
        Place::ALL.into_iter().filter(|own| has_places && (present == Some(*own) || is_offered(state, &own.route())));
    html! {
        <header>
            <div class="top">
                if let Some(title) = state.course_title() {
                    <Link class="name of-course" to={Page::Lessons}>{ title }</Link>
                } else {
                    <a class="name" href={crate::address::href(&Route::default())}>{ labels::NAME }</a>
                }
                <nav aria-label={top::LABEL}>{ for places.map(place) }</nav>
                if has_menus {
                    <Link class="tab signed" id="search" title={words::SEARCH_KEY} to={Page::Search(String::new())} current={searches}>
                        { icon("M12 12l5 5M13.5 7.5a6 6 0 1 1-12 0 6 6 0 0 1 12 0z", words::SEARCH) }
                    </Link>
                }
                <button type="button" class="signed" id="share" onclick={actions.on(Actions::share)}>
                    { icon("M9 12V1.5M5 5l4-4 4 4M2 10v7h14v-7", top::SHARE) }
                </button>
            </div>
            if let Some(feature) = feature_of(state).filter(|feature| feature.is_tab && has_menus) {
                { tabs(actions, state, &feature) }
            }
        </header>
    }
}

/// Returns an icon with its word. A phone shows the icon alone.
fn icon(d: &'static str, word: &'static str) -> Html {
    html! { <><svg width="18" height="18" viewBox="0 0 18 18" role="img" aria-label={word}><path {d} /></svg><span aria-hidden="true">{ word }</span></> }
}

fn tabs(actions: &Actions, state: &State, present: &Feature) -> Html {
    let teaches = present.place == Place::Teach;
    let own = features().into_iter().filter(|feature| feature.is_tab && feature.place == present.place);
    let own = own.filter(|feature| teaches || feature.title == present.title || is_offered(state, &feature.route));
    let tab = |Feature { title, about, route, .. }: Feature| {
        html! { <Link key={title} class="tab" title={about} to={route} current={title == present.title}>{ title }</Link> }
    };
    html! {
        <nav class="tabs" aria-label={present.place.title()}>
            <>{ for own.map(tab) }</>
            if teaches && crate::address::manual("").is_some() {
                { link::manual("plans.html", "", "tab", html! { words::MANUAL }) }
            }
            // Under *Marking*, it is the main button of the page.
            if teaches && present.route != Page::Marking.into() {
                { super::file::open_button(actions, "tool open-file") }
            }
        </nav>
    }
}
