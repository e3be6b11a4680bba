//! The header of the lesson screen, above the running cluster. It shows the current step of the lesson (a text, a
//! question, tasks or a list of challenges) and the buttons for navigation and help.
//!
//! A step is `finished` once the learner has nothing left to do in it. The last step summarises the lesson if the
//! author has listed takeaways. A *dead end* is a state of the run from which the step's tasks can no longer be
//! completed.

mod question;

use super::actions::lessons::{end_lesson, next_step, open_step};
use super::actions::practice::open_practice;
use super::help::{self, Emphasis};
use super::state::LearnState;
use super::takeaways;
use crate::browser::library::learner;
use crate::browser::library::state::CourseState;
use crate::browser::navigation::router::navigate;
use crate::browser::navigation::state::{Activity, LessonProgress, ScreenState};
use crate::browser::platform::address;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::storage::use_storage;
use crate::browser::play::controls::network;
use crate::browser::play::headline::{deliver_all_button, tools};
use crate::browser::play::run::{Run, use_run};
use crate::browser::widgets::glossary::Explained;
use crate::browser::widgets::link::Link;
use crate::route::{Destination, Page};
use consensus_engine::learning::lesson::{Exercise, Practice, Task};
use consensus_engine::learning::{Challenge, challenge};
use consensus_narration::moment::first_sentence;
use consensus_simulation::scenario::{Action, Step, Verb};
use consensus_teaching::learning::course::pages;
use consensus_teaching::learning::words;
use consensus_teaching::practice::Kind;
use consensus_teaching::record::progress::open_steps;
use question::{moment_button, question_view, result_button};
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_store_value;

#[derive(PartialEq, Properties)]
pub(crate) struct LessonProps {
    pub by_hand: bool,
    pub notes: help::Notes,
}

/// Renders the header. `by_hand` says whether delivery is manual and messages are waiting.
#[component]
pub(crate) fn Lesson(LessonProps { by_hand, notes }: &LessonProps) -> Html {
    let cx = &use_app_context();
    let run = &use_run();
    let state = &*use_store_value::<ScreenState>();
    let library = &*use_store_value::<CourseState>();
    let learn = &*use_store_value::<LearnState>();
    use_storage();
    let Some(progress) = state.lesson() else { return html! {} };
    let by_hand = *by_hand;
    let LessonProgress { lesson, step, .. } = progress;
    let lang = || library.language_of(&lesson.id);
    let activity = Activity::Lesson(progress.clone());
    let unfinished_steps = steps_to_retry(run, progress);
    html! {
        <section class="headline lesson" aria-label={words::LESSON}>
            <p class="where">
                <b lang={lang()}>{ &lesson.title }</b>
                <span>{ words::step(*step, pages(lesson)) }</span>
                if *step > 0 {
                    <button type="button" class="link" onclick={go_to_step(cx, progress, step - 1)}>
                        { words::PREVIOUS }
                    </button>
                }
                <Link class="link" to={Page::Lessons}>{ words::ALL }</Link>
            </p>
            if !unfinished_steps.is_empty() {
                <p class="not-done">{ words::not_done(&unfinished_steps) }</p>
            }
            { exercise(cx, run, library, learn, progress, notes.dead_end.as_deref()) }
            if has_open_tasks(run, progress) {
                { help::rejection(notes) }
                { help::hints(&activity, lang()) }
            }
            { controls(cx, run, progress, state, by_hand, notes, &unfinished_steps) }
        </section>
    }
}

/// Returns whether the learner is still working on the tasks of the current step.
fn has_open_tasks(run: &Run, progress: &LessonProgress) -> bool {
    let tasks_done = &run.view.held;
    matches!(progress.exercise(), Exercise::Tasks { .. }) && !progress.finished(tasks_done) && !progress.helped.watching
}

/// Returns the unfinished steps to offer at the end of the lesson. An embed offers none, as it may show a single step.
fn steps_to_retry(run: &Run, progress: &LessonProgress) -> Vec<usize> {
    let is_at_end = progress.is_last() && progress.finished(&run.view.held);
    if !is_at_end || address::embedded() {
        return Vec::new();
    }
    let mut steps = open_steps(&learner::record(), &progress.lesson);
    // The current step has its own retry button.
    steps.retain(|step| *step != progress.step);
    steps
}

fn go_to_step(cx: &AppContext, progress: &LessonProgress, step: usize) -> Callback<MouseEvent> {
    cx.on_with((progress.lesson.clone(), step), |cx, (lesson, step)| open_step(cx, lesson, step))
}

/// Renders the main buttons (CSS class `try`) and the secondary buttons (`aids`).
fn controls(
    cx: &AppContext,
    run: &Run,
    progress: &LessonProgress,
    state: &ScreenState,
    by_hand: bool,
    notes: &help::Notes,
    unfinished_steps: &[usize],
) -> Html {
    let activity = Activity::Lesson(progress.clone());
    let finished = progress.finished(&run.view.held);
    let shows_solution = progress.helped.watching;
    let has_open_tasks = has_open_tasks(run, progress);
    let has_intervened = run.view.held_after > 0;
    // Offer the question again once it is graded, or if the learner has changed the run, which may then never grade it.
    let can_ask_again = progress.feedback.is_some() || (progress.answered() && has_intervened);

    // Moving on is secondary while the learner has something else to do.
    let moment = moment_button(cx, progress);
    let result = result_button(cx, progress);
    let is_in_question = moment.is_some() || result.is_some();
    let is_next_secondary = has_open_tasks || shows_solution || is_in_question || !unfinished_steps.is_empty();
    let next_class = if finished && !is_next_secondary { "button" } else { "link" };
    let next = next_button(cx, progress, finished, next_class);
    let verbs = &run.options.task_verbs;

    html! {
        <div class="controls">
            <div class="try">
                if shows_solution || notes.dead_end.is_some() {
                    { help::restart_button(cx, &activity, Emphasis::Primary) }
                } else if has_open_tasks && needs_delay_dial(progress) {
                    { network::panel_button(cx, state.layout.network, "button") }
                } else if has_open_tasks {
                    { deliver_all_button(cx, run, by_hand && verbs.contains(&"settle")) }
                    { tools(cx, run, state.tool, Some(verbs)) }
                    if verbs.contains(&"stabilize") && run.world().is_unstable() {
                        { network::step_button(cx, &Verb::Stabilize, None, "button") }
                    }
                }
                { moment }
                if let Some(step) = unfinished_steps.first() {
                    <button type="button" class="button" id="retry" onclick={go_to_step(cx, progress, *step)}>
                        { words::retry_step(*step) }
                    </button>
                }
                if !is_next_secondary {
                    { next.clone() }
                }
            </div>
            <div class="aids">
                if has_open_tasks {
                    { help::next_help_button(cx, &activity) }
                    if has_intervened && notes.dead_end.is_none() {
                        { help::restart_button(cx, &activity, Emphasis::Secondary) }
                    }
                } else if shows_solution && !finished {
                    { help::skip_button(cx) }
                }
                { result }
                if is_next_secondary {
                    { next }
                }
                if can_ask_again {
                    <button type="button" class="link" onclick={go_to_step(cx, progress, progress.step)}>
                        { words::ASK_AGAIN }
                    </button>
                }
                { practice_link(cx, progress) }
                if progress.shows_summary() {
                    <Link class="link" id="remember" to={Page::Remember}>{ words::REMEMBER_ALL }</Link>
                }
            </div>
        </div>
    }
}

/// Suggests the lesson's practice questions after a wrong prediction. An embed keeps to its lesson.
fn practice_link(cx: &AppContext, progress: &LessonProgress) -> Option<Html> {
    let is_wrong = progress.feedback.as_ref().is_some_and(|feedback| !feedback.right);
    if !is_wrong || address::embedded() {
        return None;
    }
    let &Practice { kind, seed } = progress.lesson.steps.iter().flat_map(|step| &step.practice).next()?;
    let kind = Kind::find(kind)?;
    let cx = cx.clone();
    let onclick = move |_| open_practice(&cx, kind, seed);
    Some(html! { <button type="button" class="link" id="practise" {onclick}>{ words::PRACTISE }</button> })
}

fn next_button(cx: &AppContext, progress: &LessonProgress, finished: bool, class: &'static str) -> Html {
    let label = if progress.is_last() {
        words::FINISH
    } else if finished {
        words::NEXT
    } else {
        words::SKIP
    };
    let onclick =
        cx.on_with((progress.lesson.clone(), progress.step), |cx, (lesson, step)| next_step(cx, lesson, step));
    html! { <button type="button" {class} id="next-step" {onclick} key={label}>{ label }</button> }
}

/// Renders the content of the current step. `dead_end` is the reason why its tasks can no longer be completed.
fn exercise(
    cx: &AppContext,
    run: &Run,
    library: &CourseState,
    learn: &LearnState,
    progress: &LessonProgress,
    dead_end: Option<&str>,
) -> Html {
    let text = &progress.current().text;
    let lang = || library.language_of(&progress.lesson.id);
    match progress.exercise() {
        Exercise::Question(question) => question_view(cx, library, progress, question, learn.right_answer.as_ref()),
        Exercise::Tasks { tasks, after, .. } => tasks_view(cx, run, library, progress, tasks, after, dead_end),
        Exercise::Read if progress.shows_summary() => takeaways::recap(&progress.lesson, lang()),
        Exercise::Read => {
            let (first, rest) = first_sentence(text);
            html! {
                <>
                    <h1 lang={lang()}>{ first }</h1>
                    <p class="lead" lang={lang()}><Explained text={rest.to_owned()} /></p>
                </>
            }
        }
        Exercise::Challenges(ids) => challenges_view(cx, library, progress, ids),
    }
}

/// Renders a checklist of tasks. Once all are done, the author's `conclusion` replaces the instructions.
fn tasks_view(
    cx: &AppContext,
    run: &Run,
    library: &CourseState,
    progress: &LessonProgress,
    tasks: &[Task],
    conclusion: &str,
    dead_end: Option<&str>,
) -> Html {
    let tasks_done = &run.view.held;
    let text = &progress.current().text;
    let lang = || library.language_of(&progress.lesson.id);
    let shows_solution = progress.helped.watching;
    let all_done = progress.finished(tasks_done);
    let (title, lead) = match dead_end {
        _ if shows_solution => (words::SOLUTION, words::SOLUTION_NOTE),
        Some(cause) => (words::DEAD_END, cause),
        None if all_done => (words::ALL_DONE, text.as_str()),
        None => (words::YOUR_TURN, text.as_str()),
    };
    let lead = if all_done && !conclusion.is_empty() { conclusion.to_owned() } else { lead.to_owned() };
    let lead_lang = if shows_solution { None } else { lang() };
    let task = |(index, task): (usize, &Task)| {
        let done = tasks_done.get(index) == Some(&true);
        html! {
            <li class={classes!(done.then_some("done"))}>
                { &task.text }
                if done {
                    <span class="hidden" lang="en">{ words::DONE }</span>
                }
            </li>
        }
    };
    html! {
        <>
            <h1>{ title }</h1>
            <p class="lead" lang={lead_lang}><Explained text={lead} /></p>
            <ul class="tasks" lang={lang()}>{ for tasks.iter().enumerate().map(task) }</ul>
            if shows_solution {
                { help::solution(cx, run) }
            }
        </>
    }
}

/// Renders cards for the step's practice questions and for the challenges with these `ids`.
fn challenges_view(cx: &AppContext, library: &CourseState, progress: &LessonProgress, ids: &[String]) -> Html {
    let text = &progress.current().text;
    let lang = || library.language_of(&progress.lesson.id);
    let all_challenges = library.course.iter().flatten().flat_map(|course| course.all_challenges());
    let challenges: Vec<_> = all_challenges.filter(|challenge| ids.contains(&challenge.id)).collect();
    let practice = &progress.current().practice;
    let title = if challenges.len() + practice.len() == 1 { words::TRY_ONE } else { words::TRY_IT };
    html! {
        <>
            if progress.shows_summary() {
                { takeaways::recap(&progress.lesson, lang()) }
                <h2>{ title }</h2>
            } else {
                <h1>{ title }</h1>
            }
            if !text.is_empty() {
                <p class="lead" lang={lang()}><Explained text={text.clone()} /></p>
            }
            <ul class="choices offered">
                { for practice.iter().filter_map(|practice| practice_card(cx, progress, practice)) }
                { for challenges.into_iter().map(|challenge| challenge_card(cx, library, progress, challenge)) }
            </ul>
        </>
    }
}

/// Renders a card that opens practice questions, or returns `None` if their kind is unknown. On the last step,
/// clicking it also ends the lesson.
fn practice_card(cx: &AppContext, progress: &LessonProgress, &Practice { kind, seed }: &Practice) -> Option<Html> {
    let kind = Kind::find(kind)?;
    let Kind { title, about, .. } = kind;
    let (cx, progress) = (cx.clone(), progress.clone());
    let onclick = move |_| {
        if progress.is_last() {
            end_lesson(&cx, &progress.lesson);
        }
        open_practice(&cx, kind, seed);
    };
    Some(html! {
        <li>
            <button type="button" class="card" {onclick}>
                <b>{ words::practice(title) }</b><span>{ *about }</span>
            </button>
        </li>
    })
}

/// Renders a card that opens a challenge. On the last step, clicking it also ends the lesson.
fn challenge_card(
    cx: &AppContext,
    library: &CourseState,
    progress: &LessonProgress,
    challenge: &Rc<Challenge>,
) -> Html {
    let lang = library.language_of(&challenge.id);
    let (cx, id, progress) = (cx.clone(), challenge.id.clone(), progress.clone());
    let onclick = move |_: MouseEvent| {
        if progress.is_last() {
            end_lesson(&cx, &progress.lesson);
        }
        navigate(&cx, Destination::Challenge(id.clone()));
    };
    html! {
        <li>
            <button type="button" class="card" {lang} {onclick}>
                <b>{ &challenge.title }</b><span>{ &challenge.mission }</span>
            </button>
        </li>
    }
}

/// Returns whether the solution of the step does nothing but change the network's delays.
fn needs_delay_dial(progress: &LessonProgress) -> bool {
    let solution = solution(progress);
    let delays_all = |verb: &Verb| matches!(verb, Verb::Destabilize(_));
    !solution.is_empty() && solution.iter().all(|step| delays_all(&step.verb))
}

/// Returns the author's solution to the current step's tasks, if it has any.
fn solution(progress: &LessonProgress) -> &[Step] {
    if let Exercise::Tasks { solution, .. } = progress.exercise() { solution } else { &[] }
}

/// Returns the kinds of action in the solution, which are those that get a button.
pub(crate) fn task_verbs(progress: &LessonProgress) -> Vec<&'static str> {
    solution(progress).iter().map(|step| challenge::verb(&Action::Step(step.verb.clone()))).collect()
}
