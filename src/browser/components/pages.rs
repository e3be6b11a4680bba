//! The screens without a run.

use super::link::Link;
use super::{clients, deck, editor, handout, headline, homework, lessons, map, marks, message_log, practice, remember};
use super::{file, front_page, scenarios, search, teach, terms, test, workbench};
use crate::actions::Actions;
use crate::courses::{self, Course};
use crate::places::{Place, words};
use crate::route::{Destination, Page, Route};
use crate::state::{Screen, State};
use consensus_engine::learning::lesson::Exercise;
use consensus_presentation::learning;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the screen, or `None` if it is one with a run.
pub fn screen(actions: &Actions, state: &State) -> Option<Html> {
    let content = match &state.screen {
        Screen::Run | Screen::Activity(_) | Screen::Workbench(_) => return None,
        Screen::Slide(place) => super::plain_slide::screen(actions, place.plain()?, place.deck.language.clone()),
        Screen::History(history, file) => {
            return Some(html! {
                <clients::Clients event=0 now=0 opened={history.clone()} file={file.clone()} notice={state.notice.clone()} />
            });
        }
        Screen::Loading(Route { destination: Destination::Deck(..), .. }, reason) => {
            deck::missing(actions, reason.as_ref())
        }
        Screen::Loading(_, None) => html! { <h1>{ learning::words::LOADING }</h1> },
        Screen::Loading(_, Some(sentence)) => html! {
            <section class="lessons">
                <h1>{ words::NOT_OPENED }</h1>
                <p class="lead" role="alert">{ sentence }</p>
                <p class="aids"><Link class="link" to={Route::default()}>{ words::TO_PLAYGROUND }</Link></p>
            </section>
        },
        Screen::Practice(drill) => practice::screen(actions, drill),
        Screen::Identify(challenge) => homework::identify(actions, challenge),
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
    let loaded = state.course.clone().and_then(Result::ok);
    let with_course = |content: &dyn Fn(&Course) -> Html, foot: Html| {
        let content = match &state.course {
            None => html! { <h1>{ learning::words::LOADING }</h1> },
            Some(Err(sentence)) => html! { <h1 role="alert">{ sentence }</h1> },
            Some(Ok(course)) => content(course),
        };
        html! { <section class="lessons">{ content }{ foot }</section> }
    };
    match page {
        Page::Lessons if courses::is_own() => html! {
            <>{ front_page::way_out(actions) }{ with_course(&|course| front_page::page(actions, course), lessons::files(actions)) }</>
        },
        Page::Lessons => with_course(&|course| lessons::lessons(actions, course), lessons::files(actions)),
        Page::Challenges(filter) => with_course(&|course| lessons::challenges(actions, course, filter), html! {}),
        Page::Remember => with_course(&remember::page, html! {}),
        Page::Practice => practice::kinds(actions),
        Page::Test => html! { <test::TestMe course={loaded} /> },
        Page::Glossary(term) => html! { <terms::AllTerms term={term.clone()} course={loaded} /> },
        Page::Scenarios(filter) => html! { <scenarios::Scenarios filter={filter.clone()} /> },
        Page::Map { crash } => map::page(actions, *crash),
        Page::Exercises => workbench::exercises::page(actions),
        Page::Teach | Page::Plan(_) | Page::Print(_) => html! { <teach::Plans page={page.clone()} /> },
        Page::Material => teach::material(actions, loaded.as_deref()),
        Page::Draft(key) => editor::editor(actions, key),
        Page::Marking => teach::marking(actions),
        Page::Search(query) => html! { <search::Search query={query.clone()} course={loaded} /> },
        Page::Logs => html! { <message_log::MessageLog /> },
        Page::Position { text, asks } => super::position::screen(state, text.as_deref(), *asks),
        // It opens with its example.
        Page::Histories => html! {},
    }
}

/// Loads the lessons and challenges when a page needs them. The preview of a course ends on the pages of *Teach*.
#[hook]
pub fn use_course(actions: &Actions, state: &State) {
    use Page::{Challenges, Glossary, Lessons, Material, Remember, Search, Test};
    let needed = matches!(
        &state.screen,
        Screen::Page(Lessons | Challenges(_) | Remember | Test | Material | Glossary(_) | Search(_))
    );
    let offers_challenges =
        state.lesson().is_some_and(|progress| matches!(progress.current().exercise, Exercise::Challenges(_)));
    // The top of each page has the title of a lecturer's course.
    let needed = needed || offers_challenges || courses::is_own() && !crate::address::embedded();
    let previews = courses::kept_course().is_some_and(|course| course.draft.is_some());
    let teaches = matches!(&state.screen, Screen::Page(_)) && Place::of(state) == Some(Place::Teach);
    let actions = actions.clone();
    use_effect_with((needed, courses::kept_course().is_some(), teaches), move |(needed, ..)| {
        if previews && teaches {
            actions.close_course();
        } else if *needed {
            yew::platform::spawn_local(async move { actions.enter_course().await });
        }
    });
}
