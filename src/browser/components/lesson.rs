//! The head of a lesson: what the learner reads, is asked and does. The run is on the stage below.

use super::glossary::Explained;
use super::headline::{deliveries, tools};
use super::link::Link;
use super::{help, remember};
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

/// Returns the head of a lesson. `by_hand`: whether a person delivers the messages, and there are some.
pub fn lesson(actions: &Actions, progress: &LessonProgress, state: &State, by_hand: bool, notes: &help::Notes) -> Html {
    let dead_end = notes.dead_end.as_deref();
    let LessonProgress { lesson, step, .. } = progress;
    let lang = || actions.language(&lesson.id);
    let go = |step| actions.on_with((lesson.clone(), step), |actions, (own, step)| actions.open_step(own, step));
    let last = progress.is_last();
    let finished = progress.finished(&state.view.held);
    let (activity, watching) = (Activity::Lesson(progress.clone()), progress.helped.watching);
    let works = matches!(progress.exercise(), Exercise::Tasks { .. }) && !finished && !watching;
    let next = actions.on_with((lesson.clone(), *step), |actions, (own, step)| actions.next_step(own, step));
    // A frame may show one step of a lesson alone.
    let offers = last && finished && !address::embedded();
    let mut open = if offers { open_steps(&learner::record(), lesson) } else { Vec::new() };
    // The present page has its own way back to its question or its tasks.
    open.retain(|own| own != step);
    let class = if finished && !watching && open.is_empty() { "button" } else { "link" };
    let label = match (finished, last) {
        (_, true) => words::FINISH,
        (true, false) => words::NEXT,
        (false, false) => words::SKIP,
    };
    let next = html! { <button type="button" {class} id="next-step" onclick={next} key={label}>{ label }</button> };
    let has_work = works || watching || !open.is_empty();
    html! {
        <section class="headline lesson" aria-label={words::LESSON}>
            <p class="where">
                <b lang={lang()}>{ &lesson.title }</b>
                <span>{ words::step(*step, pages(lesson)) }</span>
                if *step > 0 {
                    <button type="button" class="link" onclick={go(step - 1)}>{ words::PREVIOUS }</button>
                }
                <Link class="link" to={Page::Lessons}>{ words::ALL }</Link>
            </p>
            if !open.is_empty() {
                <p class="not-done">{ path_words::not_done(&open) }</p>
            }
            { exercise(actions, progress, state, dead_end) }
            if works {
                { help::refused(notes) }
                { help::hints(&activity, lang()) }
            }
            <div class="controls">
                <div class="try">
                    if watching || dead_end.is_some() {
                        { help::again(actions, &activity, true) }
                    } else if works {
                        { deliveries(actions, by_hand) }
                        { tools(actions, state.tool, None) }
                    }
                    if let Some(step) = open.first() {
                        <button type="button" class="button" id="retry" onclick={go(*step)}>{ path_words::retry_step(*step) }</button>
                    }
                    if !has_work {
                        { next.clone() }
                    }
                </div>
                <div class="aids">
                    if works {
                        { help::offer(actions, &activity) }
                        if state.view.held_after > 0 && dead_end.is_none() {
                            { help::again(actions, &activity, false) }
                        }
                    } else if watching && !finished {
                        { help::skip(actions) }
                    }
                    if has_work {
                        { next }
                    }
                    // A run that the learner has changed may never answer the question.
                    if progress.feedback.is_some() || progress.answered() && state.view.held_after > 0 {
                        <button type="button" class="link" onclick={go(*step)}>{ words::ASK_AGAIN }</button>
                    }
                    if progress.sums_up() {
                        <Link class="link" id="remember" to={Page::Remember}>{ words::REMEMBER_ALL }</Link>
                    }
                </div>
            </div>
        </section>
    }
}

fn exercise(actions: &Actions, progress: &LessonProgress, state: &State, dead_end: Option<&str>) -> Html {
    let (text, lang) = (&progress.current().text, || actions.language(&progress.lesson.id));
    match progress.exercise() {
        Exercise::Question(question) => ask(actions, progress, question, state.right_answer.as_ref()),
        Exercise::Tasks { tasks, after, .. } => {
            let (held, watching) = (&state.view.held, progress.helped.watching);
            let done = progress.finished(held);
            let (title, lead) = match dead_end {
                _ if watching => (words::SOLUTION, words::SOLUTION_NOTE),
                Some(cause) => (words::DEAD_END, cause),
                None if done => (words::ALL_DONE, text.as_str()),
                None => (words::YOUR_TURN, text.as_str()),
            };
            let task = |(number, task): (usize, &Task)| {
                let done = held.get(number) == Some(&true);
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
                    <p class="lead" lang={lang().filter(|_| !watching)}><Explained text={if done && !after.is_empty() { after.clone() } else { lead.to_owned() }} /></p>
                    <ul class="tasks" lang={lang()}>{ for tasks.iter().enumerate().map(task) }</ul>
                    if watching {
                        { help::solution(actions) }
                    }
                </>
            }
        }
        Exercise::Read if progress.sums_up() => {
            html! { <><h1>{ words::REMEMBER }</h1>{ remember::takeaways(&progress.lesson, lang(), true) }</> }
        }
        Exercise::Read => {
            let (first, rest) = first_sentence(text);
            html! { <><h1 lang={lang()}>{ first }</h1><p class="lead" lang={lang()}><Explained text={rest.to_owned()} /></p></> }
        }
        Exercise::Challenges(ids) => {
            let all = state.course.iter().flatten().flat_map(|course| course.all_challenges());
            let challenges: Vec<_> = all.filter(|challenge| ids.contains(&challenge.id)).collect();
            let practice = &progress.current().practice;
            let title = if challenges.len() + practice.len() == 1 { words::TRY_ONE } else { words::TRY_IT };
            html! {
                <>
                    if progress.sums_up() {
                        <h1>{ words::REMEMBER }</h1>
                        { remember::takeaways(&progress.lesson, lang(), true) }
                        <h2>{ title }</h2>
                    } else {
                        <h1>{ title }</h1>
                    }
                    if !text.is_empty() {
                        <p class="lead" lang={lang()}><Explained text={text.clone()} /></p>
                    }
                    <ul class="choices offered">
                        { for practice.iter().filter_map(|practice| practice_card(actions, practice)) }
                        { for challenges.into_iter().map(|challenge| card(actions, progress, challenge)) }
                    </ul>
                </>
            }
        }
    }
}

/// Practice questions that a lesson offers.
fn practice_card(actions: &Actions, &Practice { kind, seed }: &Practice) -> Option<Html> {
    let (kind @ Kind { title, about, .. }, actions) = (Kind::find(kind)?, actions.clone());
    Some(html! {
        <li>
            <button type="button" class="card" onclick={move |_| actions.open_practice(kind, seed)}>
                <b>{ words::practice(title) }</b><span>{ *about }</span>
            </button>
        </li>
    })
}

/// A challenge that a lesson offers.
fn card(actions: &Actions, progress: &LessonProgress, challenge: &Rc<Challenge>) -> Html {
    let lang = actions.language(&challenge.id);
    let (actions, id, progress) = (actions.clone(), challenge.id.clone(), progress.clone());
    let onclick = move |_: MouseEvent| {
        if progress.is_last() {
            actions.end_lesson(&progress.lesson);
        }
        actions.go(Destination::Challenge(id.clone()));
    };
    html! {
        <li>
            <button type="button" class="card" {lang} {onclick}>
                <b>{ &challenge.title }</b><span>{ &challenge.mission }</span>
            </button>
        </li>
    }
}

/// The question again after a wrong answer, with the right answer marked.
fn corrected(
    progress: &LessonProgress,
    question: &Question,
    right: &RightAnswer,
    said: Option<String>,
    lang: Option<String>,
) -> Html {
    let choice = |(place, text): (usize, &str)| {
        let mark = if right.has_choice(place) {
            Some(("right", words::RIGHT_ANSWER))
        } else {
            (progress.answer == Some(Answer::Choice(place))).then_some(("mistaken", words::YOUR_ANSWER))
        };
        html! { <li class="card">if let Some((class, label)) = mark { <b {class} lang="en">{ label }</b> }{ text }</li> }
    };
    html! {
        <div class="corrected">
            <p>
                <b lang={lang.clone()}>{ &question.ask }</b>
                if !matches!(question.answers, Answers::Choices(_)) {
                    { " " }<span class="right">{ &right.sentence }</span>
                    if let Some(said) = said {
                        { " " }<span class="mistaken">{ words::your_answer(&said) }</span>
                    }
                }
            </p>
            if let Answers::Choices(choices) = &question.answers {
                <ul class="choices" {lang}>{ for choices.iter().map(|choice| &*choice.text).enumerate().map(choice) }</ul>
            }
        </div>
    }
}

/// A question, the answer while time runs, or the verdict on it.
fn ask(actions: &Actions, progress: &LessonProgress, question: &Question, right: Option<&RightAnswer>) -> Html {
    let lang = || actions.language(&progress.lesson.id);
    let said = progress.answer.as_ref().map(|answer| match (&question.answers, answer) {
        (Answers::Choices(choices), Answer::Choice(number)) => {
            choices.get(*number).map(|choice| choice.text.clone()).unwrap_or_default()
        }
        (_, answer) => answer.to_string(),
    });
    if let Some(feedback) = &progress.feedback {
        let said = if matches!(question.answers, Answers::Moment { .. }) { None } else { said };
        let verdict = if feedback.right { words::RIGHT } else { words::WRONG };
        return html! {
            <>
                <h1 class={if feedback.right { "right" } else { "wrong" }}>{ verdict }</h1>
                <p class="lead" lang={lang()}><Explained text={feedback.text.clone()} /></p>
                if let Some(right) = right {
                    { corrected(progress, question, right, said, lang()) }
                } else if let Some(said) = said {
                    <p class="soft">{ words::your_answer(&said) }</p>
                }
            </>
        };
    }
    let hurry = actions.on(|actions| actions.playback.change(Player::hurry));
    let point = actions.on_with(progress.clone(), |actions, progress| actions.point_at_moment(&progress));
    let choice = |(place, text): (usize, &str)| {
        html! {
            <li>
                <button type="button" class="card" onclick={actions.on_with(Answer::Choice(place), Actions::answer)}>{ text }</button>
            </li>
        }
    };
    html! {
        <>
            <h1 lang={lang()}>{ &question.ask }</h1>
            <p class="lead" lang={lang()}><Explained text={progress.current().text.clone()} /></p>
            if let (true, Some(said)) = (progress.answered(), said) {
                <p class="say">
                    <b>{ words::your_answer(&said) }</b>
                    <button type="button" class="link" onclick={hurry}>{ words::HURRY }</button>
                </p>
            } else {
                { match &question.answers {
                    Answers::Node { .. } => html! { <p class="say"><b>{ words::CLICK_A_NODE }</b></p> },
                    Answers::Order { .. } => html! { <p class="say"><b>{ words::CLICK_IN_ORDER }</b></p> },
                    Answers::Command { .. } => html! { <p class="say"><b>{ words::CLICK_A_COMMAND }</b></p> },
                    Answers::Choices(choices) => html! {
                        <ul class="choices" lang={lang()}>{ for choices.iter().map(|choice| &*choice.text).enumerate().map(choice) }</ul>
                    },
                    Answers::Moment { .. } => html! {
                        <p class="say">
                            <button type="button" class="button" id="moment" onclick={point}>{ words::THIS_MOMENT }</button>
                        </p>
                    },
                } }
            }
        </>
    }
}
