//! The lessons and the challenges, with what the visitor has done so far.

use super::file::OpenBytes;
use super::filter;
use super::link::Link;
use crate::actions::Actions;
use crate::courses::Course;
use crate::download::save;
use crate::route::{Destination, Filter, Page};
use crate::{learner, places};
use consensus_engine::learning::class;
use consensus_engine::learning::{Challenge, Lesson};
use consensus_presentation::homework::words::internal::CHANGED_SINCE;
use consensus_presentation::learning::words::{self, internal as path_words};
use consensus_presentation::record::internal::{next_lesson, to_retry};
use consensus_presentation::{record, topics};
use std::rc::Rc;
use yew::prelude::*;

/// Returns the buttons that save the learner's progress and open a file.
pub fn files(actions: &Actions) -> Html {
    let onclick = |_| save("consensus-progress.json", &learner::record().to_json());
    let open =
        actions.handler(|actions, bytes: Vec<u8>| actions.spawn(async move |own| own.open_course_file(&bytes).await));
    html! {
        <p class="foot">
            <button type="button" class="link" {onclick}>{ record::words::SAVE }</button>
            <OpenBytes label={words::OPEN_FILE} accept=".json,.txt,.csv,.tsv,application/json,text/plain,text/csv" most={class::bounds::BYTES} {open} />
            <span class="soft">{ record::words::STORED_HERE }</span>
        </p>
    }
}

/// Returns the lessons of the shipped course. Its first group is the core path.
pub fn lessons(actions: &Actions, course: &Course) -> Html {
    let done = learner::record();
    let (core, mut lists) = (core_path(course), lesson_lists(actions, course).into_iter());
    let group = |((title, _), list): (&(String, _), Html)| {
        html! { <section aria-label={title.clone()}><h2>{ title }</h2>{ list }</section> }
    };
    let all = course.all_lessons().count();
    let finished = course.all_lessons().filter(|lesson| done.has_lesson(&lesson.id)).count();
    let in_core = core.iter().filter(|lesson| done.has_lesson(&lesson.id)).count();
    let met = course.listed_challenges().filter(|own| done.has_challenge(&own.id) && !actions.has_changed(own)).count();
    let minutes = core.iter().map(|lesson| usize::from(lesson.minutes)).sum();
    let is_begun = |lesson: &Rc<Lesson>| done.stop(lesson).is_some() || !to_retry(&done, lesson).is_empty();
    let open = in_core == core.len() || finished > in_core || course.all_lessons().skip(core.len()).any(is_begun);
    html! {
        <>
            <h1>{ path_words::CORE_PATH }</h1>
            <p class="lead">{ path_words::length(core.len(), minutes) }{ " " }{ words::NOTE }</p>
            <div class="onward">
                { onward(actions, course) }
                <span class="soft">{ (in_core > 0).then(|| path_words::done(in_core, core.len())) }</span>
                if in_core == core.len() {
                    <Link class="link" to={Page::Remember}>{ path_words::REVISE }</Link>
                    <Link class="link" to={Page::Test}>{ path_words::TEST }</Link>
                }
            </div>
            <div class="map core-path">{ lists.next() }</div>
            <details class="deeper" {open}>
                <summary>{ path_words::DEEPER }{ " " }<span class="soft">{ path_words::more(all - core.len()) }</span></summary>
                <div class="map">{ for course.lessons.iter().skip(1).zip(lists).map(group) }</div>
                <p class="soft">{ words::progress([finished, all], [met, course.listed_challenges().count()]) }</p>
            </details>
        </>
    }
}

/// Returns the lessons of the shipped course's core path.
pub(super) fn core_path(course: &Course) -> &[Rc<Lesson>] {
    course.lessons.first().map_or(&[], |(_, lessons)| lessons)
}

fn open(actions: &Actions, lesson: &Rc<Lesson>, step: usize) -> Callback<MouseEvent> {
    actions.on_with(Destination::Lesson(lesson.id.clone(), step), Actions::go)
}

/// Returns the button that goes on with the lessons, unless all are finished.
pub(super) fn onward(actions: &Actions, course: &Course) -> Option<Html> {
    let done = learner::record();
    let (lesson, step, label) = match done.resume(course.all_lessons()) {
        Some((lesson, step)) => (lesson, step, record::words::resume(lesson, step)),
        None => {
            let next = next_lesson(&done, &course.lessons)?;
            match to_retry(&done, next).first() {
                Some(step) => (next, *step, path_words::retry_lesson(&next.title)),
                None => (next, 0, words::next_lesson(&next.title, Rc::ptr_eq(next, course.all_lessons().next()?))),
            }
        }
    };
    let onclick = open(actions, lesson, step);
    Some(html! { <button type="button" class="button" id="go-on" {onclick}>{ label }</button> })
}

/// Returns the list of each group of lessons. The numbers run through all groups.
pub(super) fn lesson_lists(actions: &Actions, course: &Course) -> Vec<Html> {
    let done = learner::record();
    let mut number = 0;
    let mut lesson = |lesson: &Rc<Lesson>| {
        number += 1;
        let (finished, stop, retry) = (done.has_lesson(&lesson.id), done.stop(lesson), to_retry(&done, lesson));
        let page = stop.or(retry.first().copied());
        html! {
            <li key={lesson.id.clone()}>
                <button type="button" data-lesson={lesson.id.clone()} onclick={open(actions, lesson, page.unwrap_or(0))}>
                    <i class={classes!("stop", finished.then_some("done"), page.map(|_| "begun"))} aria-hidden="true">
                        { if finished { "✓".to_owned() } else { number.to_string() } }
                    </i>
                    <span>
                        <b lang={course.language_of(&lesson.id)}>{ &lesson.title }</b>
                        <span class="soft" lang={course.language_of(&lesson.id)}>{ &lesson.summary }</span>
                        if finished {
                            <span class="hidden">{ words::DONE }</span>
                        } else if let Some(step) = stop {
                            <small>{ record::words::stopped_at(lesson, step) }</small>
                        } else if !retry.is_empty() {
                            <small>{ path_words::not_done(&retry) }</small>
                        }
                    </span>
                </button>
            </li>
        }
    };
    course.lessons.iter().map(|(_, lessons)| html! { <ol>{ for lessons.iter().map(&mut lesson) }</ol> }).collect()
}

/// Returns the challenges that pass a filter.
pub fn challenges(actions: &Actions, course: &Course, filter: &Filter) -> Html {
    let mut groups = course.challenges.clone();
    for (_, challenges) in &mut groups {
        challenges.retain(|challenge| filter.passes(&challenge.scenario, || topics::of_challenge(challenge)));
    }
    groups.retain(|(_, challenges)| !challenges.is_empty());
    let shown = groups.iter().map(|(_, challenges)| challenges.len()).sum();
    let group = |(title, challenges): &(String, Vec<Rc<Challenge>>)| {
        html! { <section aria-label={title.clone()}><h2>{ title }</h2>{ challenge_list(actions, challenges) }</section> }
    };
    html! {
        <>
            <h1>{ words::CHALLENGES }</h1>
            <p class="lead">{ places::words::CHALLENGES_NOTE }</p>
            { filter::menus(actions, filter, Page::Challenges, [shown, course.listed_challenges().count()]) }
            if shown == 0 {
                <p>{ topics::words::NO_CHALLENGE }</p>
            }
            <div class="map challenges">{ for groups.iter().map(group) }</div>
        </>
    }
}

pub(super) fn challenge_list(actions: &Actions, challenges: &[Rc<Challenge>]) -> Html {
    let done = learner::record();
    let challenge = |challenge: &Rc<Challenge>| {
        let was_met = done.has_challenge(&challenge.id);
        let met = was_met && !actions.has_changed(challenge);
        html! {
            <li key={challenge.id.clone()}>
                <button type="button" data-challenge={challenge.id.clone()} title={challenge.mission.clone()}
                    onclick={actions.on_with(Destination::Challenge(challenge.id.clone()), Actions::go)}>
                    <i class="flag" aria-hidden="true">{ if met { "⚑" } else { "⚐" } }</i>
                    <span lang={actions.language(&challenge.id)}>{ &challenge.title }<span class="soft" lang="en" translate="no">{ challenge.scenario.protocol.title }</span></span>
                    if met {
                        <span class="hidden">{ words::DONE }</span>
                    } else if was_met {
                        <b>{ CHANGED_SINCE }</b>
                    }
                </button>
            </li>
        }
    };
    html! { <ul>{ for challenges.iter().map(challenge) }</ul> }
}
