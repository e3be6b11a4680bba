//! The front page of a lecturer's course: all that it holds, with what the learner has done so far.

use super::link::Link;
use super::{deck, lessons};
use crate::actions::Actions;
use crate::courses::{self, Course, ListedExercise};
use crate::learner;
use crate::route::{Destination, Page, Route};
use crate::workbench::drafts::Work;
use consensus_engine::learning::deck::Run;
use consensus_engine::learning::internal::Slide;
use consensus_engine::learning::practice::PracticeSet;
use consensus_presentation::collection::Part;
use consensus_presentation::deck::internal::{AnySlide, Deck};
use consensus_presentation::learning::words::DONE;
use consensus_presentation::outline::words;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the page.
pub fn page(actions: &Actions, course: &Course) -> Html {
    let done = learner::record();
    let passed = |exercise: &ListedExercise| Work::of(&exercise.key).pass.is_some();
    let progress = words::progress([
        tally(course.all_lessons().map(|lesson| done.has_lesson(&lesson.id))),
        tally(
            course
                .listed_challenges()
                .map(|challenge| done.has_challenge(&challenge.id) && !actions.has_changed(challenge)),
        ),
        tally(course.exercises.iter().map(passed)),
    ]);
    let lessons = course.lessons.iter().zip(lessons::lesson_lists(actions, course));
    let challenges = course.challenges.iter().map(|(title, all)| (title, lessons::challenge_list(actions, all)));
    let section = |part, title: &str, list| section(part, title, course.language.clone(), list);
    let scenarios = |deck: &Rc<Deck>| {
        let runs = (0..deck.slides.len()).map(|slide| scenario(actions, deck, slide));
        section(Part::Scenario, "", html! { <><ul>{ for runs }</ul>{ deck::opener(actions, deck) }</> })
    };
    let exercise = |exercise: &ListedExercise| {
        let open = actions.on_with(Destination::Workbench(exercise.key.clone()), Actions::go);
        let lang = course.language_of_exercise(exercise);
        item("{}", (&exercise.title, lang), (&exercise.summary, None), passed(exercise), open)
    };
    let deck = |deck: &Rc<Deck>| {
        let open = actions.on_with(deck.clone(), Actions::open_deck);
        item("▭", (&deck.title, deck.language.clone()), (&words::slides(deck.slides.len()), None), false, open)
    };
    let list =
        |part, items: Vec<Html>| (!items.is_empty()).then(|| section(part, "", html! { <ul>{ for items }</ul> }));
    html! {
        <>
            <h1 class="course-title" lang={course.language.clone()}>{ &course.title }</h1>
            if let Some(cause) = &course.fault {
                <p class="dead-end" role="alert">{ words::internal::stored_copy(cause) }</p>
            }
            <div class="onward">{ lessons::onward(actions, course) }<span class="soft">{ progress }</span></div>
            <div class="map front-page">
                { list(Part::Deck, course.decks.iter().map(deck).collect()) }
                { for lessons.map(|((title, _), list)| section(Part::Lesson, title, list)) }
                { for course.scenarios.iter().map(scenarios) }
                { for challenges.map(|(title, list)| section(Part::Challenge, title, list)) }
                { list(Part::Practice, course.practice.iter().map(|set| practice(actions, set)).collect()) }
                { list(Part::Exercise, course.exercises.iter().map(exercise).collect()) }
            </div>
        </>
    }
}

/// Returns the line that leads out of a preview, or out of a course from a file.
pub fn way_out(actions: &Actions) -> Html {
    let Some(opened) = courses::kept_course() else { return html! {} };
    html! {
        <p class="opened-course">
            if let Some(key) = opened.draft {
                { words::PREVIEW_NOTE }
                <Link class="link" to={Page::Draft(key.to_string())}>{ words::TO_EDITOR }</Link>
            } else {
                { words::FILE_NOTE }
                <button type="button" class="link" onclick={actions.on(Actions::close_course)}>{ words::CLOSE }</button>
            }
        </p>
    }
}

/// Returns how many items are done, and the number of all.
fn tally(done: impl Iterator<Item = bool>) -> [usize; 2] {
    done.fold([0, 0], |[sum, all], done| [sum + usize::from(done), all + 1])
}

/// Returns the items of one kind, under the lecturer's `title` if they have one.
fn section(part: Part, title: &str, lang: Option<String>, list: Html) -> Html {
    let kind = words::heading(part);
    html! {
        <div>
            if title.is_empty() || title == kind {
                <h2>{ kind }</h2>
            } else {
                <h2 {lang}>{ title }{ " " }<span class="soft" lang="en">{ kind }</span></h2>
            }
            { list }
        </div>
    }
}

/// A text, and its language if the lecturer has declared one.
type Text<'a> = (&'a str, Option<String>);

fn item(symbol: &'static str, title: Text, about: Text, done: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <li>
            <button type="button" {onclick}>
                <i class={classes!("stop", done.then_some("done"))} aria-hidden="true">{ if done { "✓" } else { symbol } }</i>
                <span>
                    <b lang={title.1}>{ title.0 }</b>
                    <span class="soft" lang={about.1}>{ about.0 }</span>
                    if done {
                        <span class="hidden">{ DONE }</span>
                    }
                </span>
            </button>
        </li>
    }
}

fn scenario(actions: &Actions, deck: &Rc<Deck>, slide: usize) -> Html {
    let captioned = |caption: &str, text: &str| {
        let open = actions.on_with(Destination::Deck(deck.source.clone(), slide), Actions::go);
        let lang = || deck.language.clone();
        item("▷", (caption, lang()), (text, lang()), false, open)
    };
    let run = match &deck.slides[slide] {
        AnySlide::Plain(plain) => return captioned(&plain.caption, &plain.text),
        AnySlide::Run(Slide { narration: Some(own), .. }) => return captioned(&own.caption, &own.text),
        AnySlide::Run(Slide { run, .. }) => run,
    };
    let (title, about) = words::run(run);
    let open = match run.clone() {
        Run::Link(link) => actions.on_with(Route::of_link(&link), Actions::go),
        Run::Scenario(scenario) => actions.on_with(*scenario, Actions::try_start),
    };
    item("▷", (&title, None), (&about, None), false, open)
}

fn practice(actions: &Actions, set: &Rc<PracticeSet>) -> Html {
    let sheet = courses::kept_sheet(set);
    let [answered, all] = tally(sheet.answers.iter().map(Option::is_some));
    let route = courses::sheet_route(set);
    let title = (set.title.as_str(), actions.language(&set.id));
    item("?", title, (&words::questions(answered, all), None), answered == all, actions.on_with(route, Actions::go))
}
