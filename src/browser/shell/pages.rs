//! Selects the component for each screen that shows no simulation, such as the lesson list or the glossary.

use super::search;
use crate::browser::explore::{clients, map, message_log, scenarios};
use crate::browser::learn::{
    deck, front_page, glossary_page, homework, lessons, plain_slide, position, practice, quiz, takeaways,
};
use crate::browser::library::courses::{self, Course};
use crate::browser::navigation::sections::{Section, words};
use crate::browser::navigation::state::{Screen, State};
use crate::browser::platform::address;
use crate::browser::play::actions::run::Actions;
use crate::browser::play::headline;
use crate::browser::teach::{editor, handout, marks, pages};
use crate::browser::widgets::file;
use crate::browser::widgets::link::Link;
use crate::browser::workbench::screen;
use crate::route::{Destination, Page, Route};
use consensus_engine::learning::lesson::Exercise;
use consensus_presentation::learning;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the current screen, or returns `None` if that screen shows a simulation.
pub fn screen(actions: &Actions, state: &State) -> Option<Html> {
    let content = match &state.screen {
        Screen::Run | Screen::Activity(_) | Screen::Workbench(_) => return None,
        Screen::Slide(slide) => plain_slide::screen(actions, slide.plain()?, slide.deck.language.clone()),
        Screen::History(history, file) => {
            return Some(html! {
                <clients::Clients event=0 now=0 opened={history.clone()} file={file.clone()}
                    notice={state.notice.clone()} />
            });
        }
        Screen::Loading(Route { destination: Destination::Deck(..), .. }, reason) => {
            deck::placeholder(actions, reason.as_ref())
        }
        Screen::Loading(_, None) => html! { <h1>{ learning::words::LOADING }</h1> },
        Screen::Loading(_, Some(error)) => html! {
            <section class="lessons">
                <h1>{ words::NOT_OPENED }</h1>
                <p class="lead" role="alert">{ error.to_string() }</p>
                <p class="aids"><Link class="link" to={Route::default()}>{ words::TO_PLAYGROUND }</Link></p>
            </section>
        },
        Screen::Practice(drill) => practice::screen(actions, drill),
        Screen::Identify(challenge) => homework::id_screen(actions, challenge),
        Screen::Sheet(sheet) => homework::sheet(actions, sheet),
        Screen::Handout(material) => handout::screen(material),
        Screen::Marks(class) => html! {
            <section class="lessons">
                <div>{ for [html! { <marks::Marks key={Rc::as_ptr(class) as usize} class={class.clone()} /> }] }</div>
                <p class="foot">{ file::open_button(actions, "button second") }</p>
            </section>
        },
        Screen::Page(page) => self::page(actions, state, page),
    };
    let notice = state.notice.as_ref().map(|notice| headline::notice_line(actions, notice));
    Some(html! { <><div>{ notice }</div>{ content }</> })
}

fn page(actions: &Actions, state: &State, page: &Page) -> Html {
    let loaded_course = state.course.clone().and_then(Result::ok);
    match page {
        Page::Lessons if courses::is_custom() => html! {
            <>
                { front_page::exit_banner(actions) }
                { course_page(state, |course| front_page::page(actions, course), lessons::files(actions)) }
            </>
        },
        Page::Lessons => course_page(state, |course| lessons::lessons(actions, course), lessons::files(actions)),
        Page::Challenges(filter) => course_page(state, |course| lessons::challenges(actions, course, filter), html! {}),
        Page::Remember => course_page(state, takeaways::page, html! {}),
        Page::Practice => practice::kinds(actions),
        Page::Test => html! { <quiz::TestMe course={loaded_course} /> },
        Page::Glossary(term) => html! { <glossary_page::AllTerms term={term.clone()} course={loaded_course} /> },
        Page::Scenarios(filter) => html! { <scenarios::Scenarios filter={filter.clone()} /> },
        Page::Map { crash } => map::page(actions, *crash),
        Page::Exercises => screen::exercises::page(actions),
        Page::Teach | Page::Plan(_) | Page::Print(_) => html! { <pages::Plans page={page.clone()} /> },
        Page::Material => pages::material(actions, loaded_course.as_deref()),
        Page::Draft(key) => editor::editor(actions, key),
        Page::Marking => pages::marking(actions),
        Page::Search(query) => html! { <search::Search query={query.clone()} course={loaded_course} /> },
        Page::Logs => html! { <message_log::MessageLog /> },
        Page::Position { text, asks } => position::screen(state, text.as_deref(), *asks),
        // This route opens an example history as `Screen::History`, so it has no content of its own.
        Page::Histories => html! {},
    }
}

/// Renders a page that needs the course. Until the course is available, shows a loading message or the error.
fn course_page(state: &State, render: impl FnOnce(&Course) -> Html, footer: Html) -> Html {
    let content = match &state.course {
        None => html! { <h1>{ learning::words::LOADING }</h1> },
        Some(Err(error)) => html! { <h1 role="alert">{ error.to_string() }</h1> },
        Some(Ok(course)) => render(course),
    };
    html! { <section class="lessons">{ content }{ footer }</section> }
}

/// Loads the course (its lessons and challenges) when the screen needs it. Closes the preview of a draft course when
/// the user returns to a *Teach* page.
#[hook]
pub fn use_course(actions: &Actions, state: &State) {
    use Page::{Challenges, Glossary, Lessons, Material, Remember, Search, Test};
    let page_uses_course = matches!(
        &state.screen,
        Screen::Page(Lessons | Challenges(_) | Remember | Test | Material | Glossary(_) | Search(_))
    );
    let offers_challenges =
        state.lesson().is_some_and(|progress| matches!(progress.current().exercise, Exercise::Challenges(_)));
    // If a lecturer's course is open, every page shows its title in the header.
    let shows_course_title = courses::is_custom() && !address::embedded();
    let needed = page_uses_course || offers_challenges || shows_course_title;

    let is_previewing_draft = courses::stored_course().is_some_and(|course| course.draft.is_some());
    let is_teach_page = matches!(&state.screen, Screen::Page(_)) && Section::of(state) == Some(Section::Teach);
    let actions = actions.clone();
    use_effect_with((needed, courses::stored_course().is_some(), is_teach_page), move |(needed, ..)| {
        if is_previewing_draft && is_teach_page {
            actions.close_course();
        } else if *needed {
            yew::platform::spawn_local(async move { actions.enter_course().await });
        }
    });
}
