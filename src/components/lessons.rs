//! The lessons and the challenges, with what the visitor has done so far.

use super::file::{OpenBytes, save};
use super::marks::Marks;
use crate::actions::{Actions, markable};
use crate::courses;
use crate::courses::{Courses, Done};
use crate::state::{Action, Screen};
use consensus_engine::input;
use consensus_engine::learning::class::{self, Table};
use consensus_engine::learning::{Challenge, Document, Lesson};
use consensus_engine::scenario::json;
use consensus_presentation::learning::words;
use consensus_presentation::marks::{self, Class};
use consensus_presentation::workbench;
use std::rc::Rc;
use yew::prelude::*;

/// Returns the screen. `courses`: nothing while they are loading. `marks`: those of a class, in place of the lessons.
/// `challenge`: the one that was opened last.
pub fn lessons(
    actions: &Actions,
    courses: &Option<Result<Rc<Courses>, String>>,
    marks: &Option<Rc<Class>>,
    challenge: Option<&Rc<Challenge>>,
) -> Html {
    let back = actions.on(|actions| actions.show(Screen::Stage));
    let files = html! {
        <>
            <p class="foot">
                <button type="button" class="link" onclick={back}>{ words::BACK }</button>
                <button type="button" class="link" onclick={|_| save("consensus-progress.json", &Done::stored().to_json())}>{ words::SAVE }</button>
                { opener(actions, words::OPEN_FILE, courses.clone().and_then(Result::ok), challenge.cloned()) }
                { super::handout::link(actions) }
            </p>
            <p class="soft">{ words::CLASS_FILE }</p>
        </>
    };
    html! {
        <section class="lessons" aria-labelledby="lessons-title">
            { match (marks, courses) {
                (Some(marks), _) => html! { <><Marks key={Rc::as_ptr(marks) as usize} class={marks.clone()} />{ files }</> },
                (None, None) => html! { <h1 id="lessons-title">{ words::LOADING }</h1> },
                (None, Some(Err(sentence))) => html! { <><h1 id="lessons-title" role="alert">{ sentence }</h1>{ files }</> },
                (None, Some(Ok(courses))) => map(actions, courses, files),
            } }
        </section>
    }
}

/// Returns the button that opens a file of any kind, or the table of a class.
pub fn opener(
    actions: &Actions,
    label: &'static str,
    courses: Option<Rc<Courses>>,
    challenge: Option<Rc<Challenge>>,
) -> Html {
    let actions = actions.clone();
    let opened = Callback::from(move |bytes: Vec<u8>| {
        let (actions, courses, challenge) = (actions.clone(), courses.clone(), challenge.clone());
        yew::platform::spawn_local(async move {
            if let Err(sentence) = open(&actions, &bytes, challenge, courses).await {
                actions.refuse(sentence);
            }
        });
    });
    html! {
        <OpenBytes {label} accept=".json,.txt,.csv,.tsv,application/json,text/plain,text/csv" most={class::bounds::BYTES}
            open={opened} />
    }
}

fn map(actions: &Actions, courses: &Rc<Courses>, files: Html) -> Html {
    let done = Done::stored();
    let all = courses.all_lessons().count();
    let next = courses.all_lessons().find(|lesson| !done.lessons.contains(&lesson.id));
    let open = |lesson: &Rc<Lesson>| {
        let (actions, lesson) = (actions.clone(), lesson.clone());
        move |_: MouseEvent| actions.open_step(lesson.clone(), 0)
    };
    let mut number = 0;
    let mut lesson = |lesson: &Rc<Lesson>| {
        number += 1;
        let finished = done.lessons.contains(&lesson.id);
        html! {
            <li key={lesson.id.clone()}>
                <button type="button" data-lesson={lesson.id.clone()} onclick={open(lesson)}>
                    <i class={classes!("stop", finished.then_some("done"))} aria-hidden="true">
                        { if finished { "✓".to_owned() } else { number.to_string() } }
                    </i>
                    <span>
                        <b>{ &lesson.title }</b>
                        <span class="soft">{ &lesson.summary }</span>
                        if finished {
                            <span class="hidden">{ words::DONE }</span>
                        }
                    </span>
                </button>
            </li>
        }
    };
    let group = |(title, lessons): &(String, Vec<Rc<Lesson>>)| {
        html! { <section aria-label={title.clone()}><h2>{ title }</h2><ol>{ for lessons.iter().map(&mut lesson) }</ol></section> }
    };
    let challenge = |challenge: &Rc<Challenge>| {
        let (actions, own) = (actions.clone(), challenge.clone());
        let met = done.challenges.contains(&challenge.id);
        html! {
            <li key={challenge.id.clone()}>
                <button type="button" data-challenge={challenge.id.clone()} title={challenge.mission.clone()}
                    onclick={move |_| actions.open_challenge(own.clone())}>
                    <i class="flag" aria-hidden="true">{ if met { "⚑" } else { "⚐" } }</i>
                    { &challenge.title }
                    if met {
                        <span class="hidden">{ words::DONE }</span>
                    }
                </button>
            </li>
        }
    };
    let challenges = |(title, challenges): &(String, Vec<Rc<Challenge>>)| {
        html! {
            <section aria-label={title.clone()}><h3>{ title }</h3><ul>{ for challenges.iter().map(challenge) }</ul></section>
        }
    };
    let lessons = [courses.all_lessons().filter(|lesson| done.lessons.contains(&lesson.id)).count(), all];
    let met = courses.all_challenges().filter(|challenge| done.challenges.contains(&challenge.id)).count();
    html! {
        <>
            <h1 id="lessons-title">{ if all > 0 { words::title(all) } else { courses.title.clone() } }</h1>
            <p class="lead">{ words::NOTE }</p>
            if let Some(next) = next {
                <div class="try">
                    <button type="button" class="button" id="go-on" onclick={open(next)}>
                        { words::next_lesson(&next.title, lessons[0] == 0) }
                    </button>
                    <span class="soft">{ words::progress(lessons, [met, courses.all_challenges().count()]) }</span>
                </div>
            }
            <p>{ super::remember::link(actions, courses) }</p>
            { for courses.slides.iter().map(|slides| super::deck::opener(actions, slides)) }
            { files }
            <div class="map">{ for courses.lessons.iter().map(group) }</div>
            <h2>{ workbench::words::WRITE }</h2>
            <p>
                { workbench::words::ABOUT }{ " " }
                <button type="button" class="link" id="exercises" onclick={actions.on(|actions| actions.go_to_workbench(true))}>
                    { workbench::words::EXERCISES }
                </button>
            </p>
            { super::practice::kinds(actions) }
            if !courses.challenges.is_empty() {
                <h2>{ words::CHALLENGES }</h2>
                <div class="map challenges">{ for courses.challenges.iter().map(challenges) }</div>
            }
        </>
    }
}

/// Opens a file by what it holds. `challenge` is the one that was opened last. An error is one sentence.
pub async fn open(
    actions: &Actions,
    bytes: &[u8],
    challenge: Option<Rc<Challenge>>,
    courses: Option<Rc<Courses>>,
) -> Result<(), String> {
    let text = input::text(bytes)?;
    actions.dispatch(Action::Notice(None));
    if !json::resembles(&text) {
        let table = Table::read(bytes)?;
        let courses = match courses {
            Some(courses) => courses,
            // The lessons screen says so if they cannot be loaded, and an open challenge is enough for marking.
            None => Rc::new(courses::load().await.unwrap_or_default()),
        };
        let class = Class::of(table, &markable(&mut challenge.into_iter().chain(courses.all_challenges().cloned())));
        actions.dispatch(Action::Screen(Screen::Lessons));
        actions.dispatch(Action::Marks(Some(Rc::new(class))));
        return Ok(());
    }
    if actions.open_set(&text)? {
        return Ok(());
    }
    match Document::from_json(&text)? {
        Document::Lesson(lesson) => actions.open_step(Rc::new(*lesson), 0),
        Document::Challenge(challenge) => actions.open_challenge(Rc::new(*challenge)),
        Document::Collection(collection) => {
            let slides = courses::slides(&text, "").await?;
            if let Some(slides) = &slides {
                actions.keep_deck(&text);
                if collection.lessons.is_empty() && collection.challenges.is_empty() {
                    actions.open_deck(slides.clone());
                    return Ok(());
                }
            }
            let courses = Courses { slides, ..courses::complete(collection, "lessons").await? };
            actions.dispatch(Action::Courses(Ok(Rc::new(courses))));
            actions.dispatch(Action::Marks(None));
        }
        Document::Progress(progress) => {
            let added = Done::merge(progress).ok_or(marks::words::NOT_STORED)?;
            actions.dispatch(Action::Marks(None));
            actions.notify(marks::words::merged(added));
        }
    }
    Ok(())
}
