//! The header of the lesson screen, above the running cluster. It shows the current step of the lesson (a text, a
//! question, tasks or a list of challenges) and the buttons for navigation and help.

use super::glossary::Explained;
use super::headline::{delivery_buttons, tools};
use super::link::Link;
use super::{help, takeaways};
use crate::actions::Actions;
use crate::route::{Destination, Page};
use crate::state::{Activity, LessonProgress, State};
use crate::{address, learner};
use consensus_engine::learning::Challenge;
use consensus_engine::learning::lesson::{Answer, Answers, Exercise, Practice, Question, Task};
use consensus_presentation::learning::course::pages;
use consensus_presentation::learning::right_answer::RightAnswer;
use consensus_presentation::learning::words::{self, internal as path_words};
use consensus_presentation::player::Player;
use consensus_presentation::practice::Kind;
use consensus_presentation::record::internal::open_steps;
use consensus_presentation::scenarios::moment::first_sentence;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the header. `by_hand` says whether delivery is manual and messages are waiting.
pub fn lesson(actions: &Actions, progress: &LessonProgress, state: &State, by_hand: bool, notes: &help::Notes) -> Html {
    let dead_end = notes.dead_end.as_deref();
    let LessonProgress { lesson, step, .. } = progress;
    let lang = || actions.language(&lesson.id);
    let go_to_step =
        |step| actions.on_with((lesson.clone(), step), |actions, (lesson, step)| actions.open_step(lesson, step));
    let is_last = progress.is_last();
    let finished = progress.finished(&state.view.held);
    let activity = Activity::Lesson(progress.clone());
    let shows_solution = progress.helped.watching;
    let has_open_tasks = matches!(progress.exercise(), Exercise::Tasks { .. }) && !finished && !shows_solution;
    let next = actions.on_with((lesson.clone(), *step), |actions, (lesson, step)| actions.next_step(lesson, step));
    // At the end, offer to retry unfinished steps, except in an embed, which may show only a single step.
    let offers_retry = is_last && finished && !address::embedded();
    let mut unfinished_steps = if offers_retry { open_steps(&learner::record(), lesson) } else { Vec::new() };
    // The current step has its own retry button.
    unfinished_steps.retain(|other| other != step);
    let class = if finished && !shows_solution && unfinished_steps.is_empty() { "button" } else { "link" };
    let label = match (finished, is_last) {
        (_, true) => words::FINISH,
        (true, false) => words::NEXT,
        (false, false) => words::SKIP,
    };
    let next = html! { <button type="button" {class} id="next-step" onclick={next} key={label}>{ label }</button> };
    let is_next_secondary = has_open_tasks || shows_solution || !unfinished_steps.is_empty();
    html! {
        <section class="headline lesson" aria-label={words::LESSON}>
            <p class="where">
                <b lang={lang()}>{ &lesson.title }</b>
                <span>{ words::step(*step, pages(lesson)) }</span>
                if *step > 0 {
                    <button type="button" class="link" onclick={go_to_step(step - 1)}>{ words::PREVIOUS }</button>
                }
                <Link class="link" to={Page::Lessons}>{ words::ALL }</Link>
            </p>
            if !unfinished_steps.is_empty() {
                <p class="not-done">{ path_words::not_done(&unfinished_steps) }</p>
            }
            { exercise(actions, progress, state, dead_end) }
            if has_open_tasks {
                { help::rejection(notes) }
                { help::hints(&activity, lang()) }
            }
            <div class="controls">
                <div class="try">
                    if shows_solution || dead_end.is_some() {
                        { help::restart_button(actions, &activity, true) }
                    } else if has_open_tasks {
                        { delivery_buttons(actions, by_hand) }
                        { tools(actions, state.tool, None) }
                    }
                    if let Some(step) = unfinished_steps.first() {
                        <button type="button" class="button" id="retry" onclick={go_to_step(*step)}>
                            { path_words::retry_step(*step) }
                        </button>
                    }
                    if !is_next_secondary {
                        { next.clone() }
                    }
                </div>
                <div class="aids">
                    if has_open_tasks {
                        { help::next_help_button(actions, &activity) }
                        if state.view.held_after > 0 && dead_end.is_none() {
                            { help::restart_button(actions, &activity, false) }
                        }
                    } else if shows_solution && !finished {
                        { help::skip_button(actions) }
                    }
                    if is_next_secondary {
                        { next }
                    }
                    // A run that the learner has changed may never answer the question.
                    if progress.feedback.is_some() || progress.answered() && state.view.held_after > 0 {
                        <button type="button" class="link" onclick={go_to_step(*step)}>{ words::ASK_AGAIN }</button>
                    }
                    if progress.sums_up() {
                        <Link class="link" id="remember" to={Page::Remember}>{ words::REMEMBER_ALL }</Link>
                    }
                </div>
            </div>
        </section>
    }
}

/// Renders the content of the current step. `dead_end` is the reason why its tasks can no longer be completed.
fn exercise(actions: &Actions, progress: &LessonProgress, state: &State, dead_end: Option<&str>) -> Html {
    let text = &progress.current().text;
    let lang = || actions.language(&progress.lesson.id);
    match progress.exercise() {
        Exercise::Question(question) => question_view(actions, progress, question, state.right_answer.as_ref()),
        Exercise::Tasks { tasks, after, .. } => {
            let tasks_done = &state.view.held;
            let shows_solution = progress.helped.watching;
            let done = progress.finished(tasks_done);
            let (title, lead) = match dead_end {
                _ if shows_solution => (words::SOLUTION, words::SOLUTION_NOTE),
                Some(cause) => (words::DEAD_END, cause),
                None if done => (words::ALL_DONE, text.as_str()),
                None => (words::YOUR_TURN, text.as_str()),
            };
            let lead = if done && !after.is_empty() { after.clone() } else { lead.to_owned() };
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
                        { help::solution(actions) }
                    }
                </>
            }
        }
        Exercise::Read if progress.sums_up() => {
            html! { <><h1>{ words::REMEMBER }</h1>{ takeaways::takeaways(&progress.lesson, lang(), true) }</> }
        }
        Exercise::Read => {
            let (first, rest) = first_sentence(text);
            html! {
                <>
                    <h1 lang={lang()}>{ first }</h1>
                    <p class="lead" lang={lang()}><Explained text={rest.to_owned()} /></p>
                </>
            }
        }
        Exercise::Challenges(ids) => {
            let all_challenges = state.course.iter().flatten().flat_map(|course| course.all_challenges());
            let challenges: Vec<_> = all_challenges.filter(|challenge| ids.contains(&challenge.id)).collect();
            let practice = &progress.current().practice;
            let title = if challenges.len() + practice.len() == 1 { words::TRY_ONE } else { words::TRY_IT };
            html! {
                <>
                    if progress.sums_up() {
                        <h1>{ words::REMEMBER }</h1>
                        { takeaways::takeaways(&progress.lesson, lang(), true) }
                        <h2>{ title }</h2>
                    } else {
                        <h1>{ title }</h1>
                    }
                    if !text.is_empty() {
                        <p class="lead" lang={lang()}><Explained text={text.clone()} /></p>
                    }
                    <ul class="choices offered">
                        { for practice.iter().filter_map(|practice| practice_card(actions, practice)) }
                        { for challenges.into_iter().map(|challenge| challenge_card(actions, progress, challenge)) }
                    </ul>
                </>
            }
        }
    }
}

/// Renders a card that opens practice questions, or returns `None` if their kind is unknown.
fn practice_card(actions: &Actions, &Practice { kind, seed }: &Practice) -> Option<Html> {
    let kind = Kind::find(kind)?;
    let Kind { title, about, .. } = kind;
    let actions = actions.clone();
    Some(html! {
        <li>
            <button type="button" class="card" onclick={move |_| actions.open_practice(kind, seed)}>
                <b>{ words::practice(title) }</b><span>{ *about }</span>
            </button>
        </li>
    })
}

/// Renders a card that opens a challenge. On the last step, clicking it also ends the lesson.
fn challenge_card(actions: &Actions, progress: &LessonProgress, challenge: &Rc<Challenge>) -> Html {
    let lang = actions.language(&challenge.id);
    let (actions, id, progress) = (actions.clone(), challenge.id.clone(), progress.clone());
    let onclick = move |_: MouseEvent| {
        if progress.is_last() {
            actions.end_lesson(&progress.lesson);
        }
        actions.navigate(Destination::Challenge(id.clone()));
    };
    html! {
        <li>
            <button type="button" class="card" {lang} {onclick}>
                <b>{ &challenge.title }</b><span>{ &challenge.mission }</span>
            </button>
        </li>
    }
}

/// Repeats the question after a wrong answer, marking the right answer and the learner's.
fn correction(
    progress: &LessonProgress,
    question: &Question,
    right_answer: &RightAnswer,
    given_answer: Option<String>,
    lang: Option<String>,
) -> Html {
    let choice = |(index, text): (usize, &str)| {
        let mark = if right_answer.has_choice(index) {
            Some(("right", words::RIGHT_ANSWER))
        } else {
            (progress.answer == Some(Answer::Choice(index))).then_some(("mistaken", words::YOUR_ANSWER))
        };
        html! {
            <li class="card">if let Some((class, label)) = mark { <b {class} lang="en">{ label }</b> }{ text }</li>
        }
    };
    html! {
        <div class="corrected">
            <p>
                <b lang={lang.clone()}>{ &question.ask }</b>
                if !matches!(question.answers, Answers::Choices(_)) {
                    { " " }<span class="right">{ &right_answer.sentence }</span>
                    if let Some(given_answer) = given_answer {
                        { " " }<span class="mistaken">{ words::your_answer(&given_answer) }</span>
                    }
                }
            </p>
            if let Answers::Choices(choices) = &question.answers {
                <ul class="choices" {lang}>
                    { for choices.iter().map(|choice| &*choice.text).enumerate().map(choice) }
                </ul>
            }
        </div>
    }
}

/// Renders a question in one of three states: unanswered, answered while the run plays to its result, or graded.
fn question_view(
    actions: &Actions,
    progress: &LessonProgress,
    question: &Question,
    right_answer: Option<&RightAnswer>,
) -> Html {
    let lang = || actions.language(&progress.lesson.id);
    let given_answer = progress.answer.as_ref().map(|answer| match (&question.answers, answer) {
        (Answers::Choices(choices), Answer::Choice(index)) => {
            choices.get(*index).map(|choice| choice.text.clone()).unwrap_or_default()
        }
        (_, answer) => answer.to_string(),
    });
    if let Some(feedback) = &progress.feedback {
        let given_answer = if matches!(question.answers, Answers::Moment { .. }) { None } else { given_answer };
        let verdict = if feedback.right { words::RIGHT } else { words::WRONG };
        return html! {
            <>
                <h1 class={if feedback.right { "right" } else { "wrong" }}>{ verdict }</h1>
                <p class="lead" lang={lang()}><Explained text={feedback.text.clone()} /></p>
                if let Some(right_answer) = right_answer {
                    { correction(progress, question, right_answer, given_answer, lang()) }
                } else if let Some(given_answer) = given_answer {
                    <p class="soft">{ words::your_answer(&given_answer) }</p>
                }
            </>
        };
    }
    let skip_to_result = actions.on(|actions| actions.playback.change(Player::skip_until_conditions_hold));
    let answer_with_moment =
        actions.on_with(progress.clone(), |actions, progress| actions.answer_with_current_event(&progress));
    let choice = |(index, text): (usize, &str)| {
        html! {
            <li>
                <button type="button" class="card" onclick={actions.on_with(Answer::Choice(index), Actions::answer)}>
                    { text }
                </button>
            </li>
        }
    };
    html! {
        <>
            <h1 lang={lang()}>{ &question.ask }</h1>
            <p class="lead" lang={lang()}><Explained text={progress.current().text.clone()} /></p>
            if let (true, Some(given_answer)) = (progress.answered(), given_answer) {
                <p class="say">
                    <b>{ words::your_answer(&given_answer) }</b>
                    <button type="button" class="link" onclick={skip_to_result}>{ words::HURRY }</button>
                </p>
            } else {
                { match &question.answers {
                    Answers::Node { .. } => html! { <p class="say"><b>{ words::CLICK_A_NODE }</b></p> },
                    Answers::Order { .. } => html! { <p class="say"><b>{ words::CLICK_IN_ORDER }</b></p> },
                    Answers::Command { .. } => html! { <p class="say"><b>{ words::CLICK_A_COMMAND }</b></p> },
                    Answers::Choices(choices) => html! {
                        <ul class="choices" lang={lang()}>
                            { for choices.iter().map(|choice| &*choice.text).enumerate().map(choice) }
                        </ul>
                    },
                    Answers::Moment { .. } => html! {
                        <p class="say">
                            <button type="button" class="button" id="moment" onclick={answer_with_moment}>
                                { words::THIS_MOMENT }
                            </button>
                        </p>
                    },
                } }
            }
        </>
    }
}
