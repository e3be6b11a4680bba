//! A question in a lesson. The learner predicts what the cluster will do, and the run then plays on to show the result.

use crate::browser::learn::actions::lessons::{answer_with_current_event, give_answer};
use crate::browser::library::state::CourseState;
use crate::browser::navigation::state::LessonProgress;
use crate::browser::platform::context::AppContext;
use crate::browser::play::playback::Playback;
use crate::browser::widgets::glossary::Explained;
use consensus_engine::learning::lesson::{Answer, Answers, Exercise, Question};
use consensus_presentation::player::Player;
use consensus_teaching::learning::right_answer::RightAnswer;
use consensus_teaching::learning::words;
use yew::prelude::*;

/// Renders a question in one of three states: unanswered, answered while the run plays to its result, or graded.
pub(super) fn question_view(
    cx: &AppContext,
    library: &CourseState,
    progress: &LessonProgress,
    question: &Question,
    right_answer: Option<&RightAnswer>,
) -> Html {
    let lang = || library.language_of(&progress.lesson.id);
    let learner_answer = progress.answer.as_ref().map(|answer| match (&question.answers, answer) {
        (Answers::Choices(choices), Answer::Choice(index)) => {
            choices.get(*index).map(|choice| choice.text.clone()).unwrap_or_default()
        }
        (_, answer) => answer.to_string(),
    });
    if let Some(feedback) = &progress.feedback {
        let learner_answer = if matches!(question.answers, Answers::Moment { .. }) { None } else { learner_answer };
        let verdict = if feedback.right { words::RIGHT } else { words::WRONG };
        return html! {
            <>
                <h1 class={if feedback.right { "right" } else { "wrong" }}>{ verdict }</h1>
                <p class="lead" lang={lang()}><Explained text={feedback.text.clone()} /></p>
                if let Some(right_answer) = right_answer {
                    { correction(progress, question, right_answer, learner_answer, lang()) }
                } else if let Some(learner_answer) = learner_answer {
                    <p class="soft">{ words::your_answer(&learner_answer) }</p>
                }
            </>
        };
    }
    let choice = |(index, text): (usize, &str)| {
        html! {
            <li>
                <button type="button" class="card" onclick={cx.on_with(Answer::Choice(index), give_answer)}>
                    { text }
                </button>
            </li>
        }
    };
    html! {
        <>
            <h1 lang={lang()}>{ &question.ask }</h1>
            <p class="lead" lang={lang()}><Explained text={progress.current().text.clone()} /></p>
            if let Some(learner_answer) = learner_answer && progress.answered() {
                <p class="say"><b>{ words::your_answer(&learner_answer) }</b></p>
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
                    Answers::Moment { .. } => html! {},
                } }
            }
        </>
    }
}

/// Renders the button that answers with the present moment, if the question asks for one and has no answer yet.
pub(super) fn moment_button(cx: &AppContext, progress: &LessonProgress) -> Option<Html> {
    let Exercise::Question(Question { answers: Answers::Moment { .. }, .. }) = progress.exercise() else { return None };
    if progress.answered() || progress.feedback.is_some() {
        return None;
    }
    let onclick = cx.on_with(progress.clone(), |cx, progress| answer_with_current_event(cx, &progress));
    Some(html! { <button type="button" class="button" id="moment" {onclick}>{ words::THIS_MOMENT }</button> })
}

/// Renders the button that skips to the result, while the run plays on after an answer.
pub(super) fn result_button(cx: &AppContext, progress: &LessonProgress) -> Option<Html> {
    if !progress.answered() || progress.feedback.is_some() {
        return None;
    }
    let onclick = cx.on(|cx| Playback::of(cx).change(Player::skip_until_conditions_hold));
    Some(html! { <button type="button" class="link" id="result" {onclick}>{ words::HURRY }</button> })
}

/// Repeats the question after a wrong answer, marking the right answer and the learner's.
fn correction(
    progress: &LessonProgress,
    question: &Question,
    right_answer: &RightAnswer,
    learner_answer: Option<String>,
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
                    if let Some(learner_answer) = learner_answer {
                        { " " }<span class="mistaken">{ words::your_answer(&learner_answer) }</span>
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
