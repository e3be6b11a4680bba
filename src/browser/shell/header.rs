//! The page header: the site's name, links to its five main sections (`Section`) and to the chapter, *Search* and
//! *Share*, and the tabs of the current section.

use crate::browser::library::courses;
use crate::browser::library::state::CourseState;
use crate::browser::navigation::sections::{Feature, Section, feature_of, features, is_offered, words};
use crate::browser::navigation::state::{Screen, ScreenState};
use crate::browser::platform::address;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::play::actions::layout::open_share;
use crate::browser::teach::pages::open_button;
use crate::browser::widgets::link::{self, Link};
use crate::route::{Page, Route};
use consensus_views::labels::{self, top};
use yew::prelude::*;
use yewdux::use_store_value;

const MENU: &str = "Menu";
const READ: &str = "Read";
const READ_HINT: &str = "Consensus and total order broadcast, in one chapter with live figures";
const MENU_ICON: &str = "M1 3.5h16M1 9h16M1 14.5h16";
const SEARCH_ICON: &str = "M12 12l5 5M13.5 7.5a6 6 0 1 1-12 0 6 6 0 0 1 12 0z";
const SHARE_ICON: &str = "M9 12V1.5M5 5l4-4 4 4M2 10v7h14v-7";

/// Renders the header.
#[component]
pub(crate) fn Header() -> Html {
    let cx = &use_app_context();
    let library = use_store_value::<CourseState>();
    let state = &*use_store_value::<ScreenState>();
    let current = Section::of(state);
    let is_menu_open = use_state_eq(|| false);
    let set_menu_open = is_menu_open.setter();
    let close_menu = Callback::from(move |()| set_menu_open.set(false));
    let toggle_menu = {
        let is_menu_open = is_menu_open.clone();
        move |_| is_menu_open.set(!*is_menu_open)
    };
    let onkeydown = {
        let close_menu = close_menu.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                close_menu.emit(());
            }
        }
    };
    let section_link = |section: Section| {
        let id = format!("place-{}", section.title().to_lowercase());
        html! {
            <Link key={section.title()} class="tab" {id} to={section.route()} current={current == Some(section)}>
                { section.title() }
            </Link>
        }
    };
    let is_search_page = matches!(state.screen, Screen::Page(Page::Search(_)));
    let is_teach_page = current == Some(Section::Teach) && !matches!(state.screen, Screen::Slide(_));
    // A course that consists of a single task needs no navigation.
    let has_menus = is_teach_page || library.only_item_route().is_none();
    // A lecturer's course determines which links exist, and its title shifts them. Wait until it has loaded, so that no
    // link moves under the pointer.
    let shows_sections = has_menus && (library.course.is_some() || !courses::is_custom());
    let is_listed = |section: &Section| current == Some(*section) || is_offered(&library, &section.route());
    let sections: Vec<Section> =
        if shows_sections { Section::ALL.into_iter().filter(is_listed).collect() } else { Vec::new() };
    html! {
        <header>
            <div class="top" {onkeydown}>
                // Only a phone folds the sections into a menu.
                if has_menus {
                    <button type="button" class="signed" id="site-menu" aria-expanded={is_menu_open.to_string()}
                        onclick={toggle_menu}>{ icon(MENU_ICON, MENU) }</button>
                }
                if let Some(title) = library.course_title() {
                    <Link class="name of-course" to={Page::Lessons}>{ title }</Link>
                } else {
                    <a class="name" href={address::href(&Route::default())}>{ labels::NAME }</a>
                }
                <nav aria-label={top::LABEL} class={classes!(is_menu_open.then_some("open"))}
                    onclick={close_menu.reform(|_| ())}>
                    <>{ for sections.into_iter().map(section_link) }</>
                    if address::is_hosted() && !courses::is_custom() {
                        <a class="tab" id="read" href="notes/" title={READ_HINT}>{ READ }</a>
                    }
                </nav>
                if has_menus {
                    <Link class="tab signed" id="search" title={words::SEARCH_KEY} to={Page::Search(String::new())}
                        current={is_search_page}>
                        { icon(SEARCH_ICON, words::SEARCH) }
                    </Link>
                }
                <button type="button" class="signed" id="share" onclick={cx.on(open_share)}>
                    { icon(SHARE_ICON, top::SHARE) }
                </button>
            </div>
            if let Some(feature) = feature_of(state) && feature.is_tab && has_menus {
                { tabs(cx, &library, &feature) }
            }
        </header>
    }
}

/// Renders an icon with its label. Phones show only the icon.
fn icon(path_data: &'static str, label: &'static str) -> Html {
    html! {
        <>
            <svg width="18" height="18" viewBox="0 0 18 18" role="img" aria-label={label}><path d={path_data} /></svg>
            <span aria-hidden="true">{ label }</span>
        </>
    }
}

fn tabs(cx: &AppContext, library: &CourseState, current: &Feature) -> Html {
    let is_teach_section = current.section == Section::Teach;
    let section_tabs = features().into_iter().filter(|feature| feature.is_tab && feature.section == current.section);
    let section_tabs = section_tabs
        .filter(|feature| is_teach_section || feature.title == current.title || is_offered(library, &feature.route));
    let tab = |Feature { title, description, route, .. }: Feature| {
        html! {
            <Link key={title} class="tab" title={description} to={route}
                current={title == current.title}>{ title }</Link>
        }
    };
    html! {
        <nav class="tabs" aria-label={current.section.title()}>
            <>{ for section_tabs.map(tab) }</>
            if is_teach_section && address::manual("").is_some() {
                { link::manual("plans.html", "", "tab", html! { words::MANUAL }) }
            }
            // The *Marking* page already has this button as its main action.
            if is_teach_section && current.route != Page::Marking.into() {
                { open_button(cx, "tool open-file") }
            }
        </nav>
    }
}
