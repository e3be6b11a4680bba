//! The front page of a lecturer's course. It lists the slides, lessons, scenarios, challenges, practice sets and
//! programming exercises, and marks those that the learner has completed.

use super::actions::attempts::has_changed;
use super::actions::course::close_course;
use super::actions::deck::open_deck;
use super::{deck, lessons};
use crate::browser::library::courses::{self, Course, ListedExercise};
use crate::browser::library::learner;
use crate::browser::library::saved_code::Work;
use crate::browser::library::state::CourseState;
use crate::browser::navigation::router::navigate;
use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::screens::start_or_report;
use crate::browser::widgets::link::Link;
use crate::route::{Destination, Page, Route};
use consensus_engine::learning::Slide;
use consensus_engine::learning::deck::Run;
use consensus_engine::learning::practice::PracticeSet;
use consensus_teaching::collection::Part;
use consensus_teaching::deck::{AnySlide, Deck};
use consensus_teaching::learning::words::DONE;
use consensus_teaching::outline::words;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the course's title, the learner's progress, and a section for each kind of item.
pub(crate) fn page(cx: &AppContext, library: &CourseState, course: &Course) -> Html {
    let record = learner::record_for(course.all_lessons());
    let lessons_done = course.all_lessons().map(|lesson| record.has_finished_lesson(&lesson.id));
    let challenges_done =
        course.listed_challenges().map(|challenge| record.has_challenge(&challenge.id) && !has_changed(challenge));
    let exercises_done = course.exercises.iter().map(is_passed);
    let progress = words::progress([tally(lessons_done), tally(challenges_done), tally(exercises_done)]);

    let lessons = course.lessons.iter().zip(lessons::lesson_lists(cx, course));
    let challenges =
        course.challenges.iter().map(|(title, group)| (title, lessons::challenge_list(cx, library, group)));
    let section = |part, title: &str, list| section(part, title, course.language.clone(), list);
    let scenarios = |deck: &Rc<Deck>| {
        let runs = (0..deck.slides.len()).map(|slide| scenario(cx, deck, slide));
        section(Part::Scenario, "", html! { <><ul>{ for runs }</ul>{ deck::open_button(cx, deck) }</> })
    };
    let exercises = course.exercises.iter().map(|listed| exercise(cx, course, listed));
    let list =
        |part, items: Vec<Html>| (!items.is_empty()).then(|| section(part, "", html! { <ul>{ for items }</ul> }));
    html! {
        <>
            <h1 class="course-title" lang={course.language.clone()}>{ &course.title }</h1>
            if let Some(cause) = &course.load_error {
                <p class="dead-end" role="alert">{ words::stored_copy(cause) }</p>
            }
            <div class="onward">
                { lessons::continue_button(cx, course) }<span class="soft">{ progress }</span>
            </div>
            <div class="map front-page">
                { list(Part::Deck, course.decks.iter().map(|deck| slides(cx, deck)).collect()) }
                { for lessons.map(|((title, _), list)| section(Part::Lesson, title, list)) }
                { for course.scenarios.iter().map(scenarios) }
                { for challenges.map(|(title, list)| section(Part::Challenge, title, list)) }
                { list(Part::Practice, course.practice.iter().map(|set| practice(cx, library, set)).collect()) }
                { list(Part::Exercise, exercises.collect()) }
            </div>
        </>
    }
}

/// Renders the banner for leaving the course: back to the editor from a preview, or Close for a course from a file.
pub(crate) fn exit_banner(cx: &AppContext) -> Html {
    let Some(opened) = courses::stored_course() else { return html! {} };
    html! {
        <p class="opened-course">
            if let Some(key) = opened.draft {
                { words::PREVIEW_NOTE }
                <Link class="link" to={Page::Draft(key.to_string())}>{ words::TO_EDITOR }</Link>
            } else {
                { words::FILE_NOTE }
                <button type="button" class="link" onclick={cx.on(close_course)}>{ words::CLOSE }</button>
            }
        </p>
    }
}

/// Counts completion flags, and returns `[completed, total]`.
fn tally(flags: impl Iterator<Item = bool>) -> [usize; 2] {
    flags.fold([0, 0], |[completed, total], is_done| [completed + usize::from(is_done), total + 1])
}

/// Renders the items of one kind, under the lecturer's `title` if they have one.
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
struct Text<'a> {
    text: &'a str,
    lang: Option<String>,
}

impl<'a> Text<'a> {
    fn new(text: &'a str, lang: Option<String>) -> Self {
        Text { text, lang }
    }

    fn untagged(text: &'a str) -> Self {
        Text { text, lang: None }
    }
}

/// The content of a button that opens a deck, a scenario, a practice set or an exercise.
struct Item<'a> {
    symbol: &'static str,
    title: Text<'a>,
    summary: Text<'a>,
    done: bool,
}

/// Renders a button that opens one item. A check mark replaces its `symbol` once it is `done`.
fn item(Item { symbol, title, summary, done }: Item<'_>, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <li>
            <button type="button" {onclick}>
                <i class={classes!("stop", done.then_some("done"))} aria-hidden="true">
                    { if done { "✓" } else { symbol } }
                </i>
                <span>
                    <b lang={title.lang}>{ title.text }</b>
                    <span class="soft" lang={summary.lang}>{ summary.text }</span>
                    if done {
                        <span class="hidden">{ DONE }</span>
                    }
                </span>
            </button>
        </li>
    }
}

/// Renders one of the course's scenarios, which are stored as slides. One with a caption opens as a slide, and any
/// other as a plain run.
fn scenario(cx: &AppContext, deck: &Rc<Deck>, slide: usize) -> Html {
    let captioned = |caption: &str, text: &str| {
        let open = cx.on_with(Destination::Deck(deck.source.clone(), slide), navigate);
        let lang = || deck.language.clone();
        item(
            Item { symbol: "▷", title: Text::new(caption, lang()), summary: Text::new(text, lang()), done: false },
            open,
        )
    };
    let run = match &deck.slides[slide] {
        AnySlide::Plain(plain) => return captioned(&plain.caption, &plain.text),
        AnySlide::Run(Slide { narration: Some(narration), .. }) => {
            return captioned(&narration.caption, &narration.text);
        }
        AnySlide::Run(Slide { run, .. }) => run,
    };
    let (title, summary) = words::run(run);
    let open = match run.clone() {
        Run::Link(link) => cx.on_with(Route::of_link(&link), navigate),
        Run::Scenario(scenario) => cx.on_with(*scenario, start_or_report),
    };
    item(Item { symbol: "▷", title: Text::untagged(&title), summary: Text::untagged(&summary), done: false }, open)
}

/// Renders a set of practice questions, with the number answered so far.
fn practice(cx: &AppContext, library: &CourseState, set: &Rc<PracticeSet>) -> Html {
    let sheet = courses::stored_sheet(set);
    let [answered, total] = tally(sheet.answers.iter().map(Option::is_some));
    let route = courses::sheet_route(set);
    let open = cx.on_with(route, navigate);
    let title = Text::new(&set.title, library.language_of(&set.id));
    let summary = words::questions(answered, total);
    item(Item { symbol: "?", title, summary: Text::untagged(&summary), done: answered == total }, open)
}

fn exercise(cx: &AppContext, course: &Course, exercise: &ListedExercise) -> Html {
    let open = cx.on_with(Destination::Workbench(exercise.key.clone()), navigate);
    let title = Text::new(&exercise.title, course.language_of_exercise(exercise));
    item(Item { symbol: "{}", title, summary: Text::untagged(&exercise.summary), done: is_passed(exercise) }, open)
}

fn is_passed(exercise: &ListedExercise) -> bool {
    Work::of(&exercise.key).pass.is_some()
}

fn slides(cx: &AppContext, deck: &Rc<Deck>) -> Html {
    let open = cx.on_with(deck.clone(), open_deck);
    let title = Text::new(&deck.title, deck.language.clone());
    let summary = words::slides(deck.slides.len());
    item(Item { symbol: "▭", title, summary: Text::untagged(&summary), done: false }, open)
}
