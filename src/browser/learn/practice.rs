//! The practice screens: the list of question kinds, and a multiple-choice question that is generated from a seed.

mod facts;

pub(crate) use facts::table;

use super::actions::lessons::open_step;
use super::actions::practice::{open_practice, set_answer, watch_question};
use super::state::{AnswerStatus, LearnState, PracticeAnswer};
use crate::browser::library::learner;
use crate::browser::navigation::sections::words::{ALL_PRACTICE, EDIT_STATE};
use crate::browser::navigation::state::Drill;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::storage::use_storage;
use crate::browser::platform::{address, dom};
use crate::browser::widgets::glossary::Explained;
use crate::browser::widgets::link::Link;
use crate::route::{Destination, Page};
use consensus_engine::session::Explanation;
use consensus_teaching::learning::words::{MISSED, RIGHT_ANSWER, YOUR_ANSWER};
use consensus_teaching::practice::{Kind, Posed, Question, pose, words};
use consensus_teaching::record;
use consensus_teaching::topics::{TOPICS, Topic};
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_store_value;

/// Renders the kinds of question with the learner's results, topic by topic.
pub(crate) fn kinds(cx: &AppContext) -> Html {
    let results = learner::record();
    let kind = |kind: &'static Kind| {
        let cx = cx.clone();
        let score = results.score(kind);
        html! {
            <li>
                <button type="button" data-practice={kind.id} onclick={move |_| open_practice(&cx, kind, None)}>
                    <span>
                        <b>{ kind.title }</b><span class="soft">{ kind.about }</span>
                        if score.answered > 0 {
                            <small>{ record::words::score(score) }</small>
                        }
                    </span>
                </button>
            </li>
        }
    };
    let topic = |topic: &'static Topic| {
        let score = results.topic_score(topic);
        html! {
            <div data-topic={topic.id}>
                <h2>{ topic.title }</h2>
                if score.answered > 0 {
                    <p class="score">
                        <meter aria-hidden="true" value={score.right.to_string()} max={score.answered.to_string()} />
                        { record::words::score(score) }
                        if score.is_weak() {
                            <b class="alarm">{ record::words::WEAK }</b>
                        }
                    </p>
                }
                <ul>{ for Kind::of(topic).map(kind) }</ul>
            </div>
        }
    };
    html! {
        <section class="lessons">
            <h1 id="practice">{ words::TITLE }</h1>
            <p class="lead">{ words::ABOUT }</p>
            <div class="map">{ for TOPICS.iter().filter(|topic| Kind::of(topic).next().is_some()).map(topic) }</div>
            <p class="foot soft">
                { record::words::RESULTS_NOTE }{ " " }{ record::words::mistakes(results.mistakes().len()) }
            </p>
        </section>
    }
}

/// Renders the screen with the question of a seed.
pub(crate) fn screen(cx: &AppContext, Drill { kind, seed, lesson }: &Drill) -> Html {
    let back = match lesson.clone() {
        Some((lesson, step)) => {
            let onclick = cx.on_with((lesson, step), |cx, (lesson, step)| open_step(cx, lesson, step));
            html! { <button type="button" class="link" {onclick}>{ words::BACK_TO_LESSON }</button> }
        }
        None if address::embedded() => html! {},
        None => html! { <Link class="link" to={Page::Practice}>{ ALL_PRACTICE }</Link> },
    };
    html! { <Practice key={kind.id} kind={*kind} seed={*seed}>{ back }</Practice> }
}

#[derive(Clone, PartialEq, Properties)]
struct PracticeProps {
    kind: &'static Kind,
    seed: u64,
    /// The link back to the lesson or the list.
    children: Html,
}

/// Renders the question for `seed` and records the answer. The next question uses the next seed.
#[component]
fn Practice(PracticeProps { kind, seed, children }: &PracticeProps) -> Html {
    let cx = use_app_context();
    use_storage();
    let kind = *kind;
    let seed = *seed;
    let posed = use_memo(seed, |seed| pose(kind, *seed).map(Rc::new));
    let score = learner::record().score(kind);
    let on_answer = Callback::from(move |is_correct| learner::update(|record| record.answer(kind, seed, is_correct)));
    let on_next = Callback::from(move |()| open_practice(&cx, kind, Some(seed.wrapping_add(1))));
    let href = address::shareable_url(&Destination::Practice(kind.id.to_owned(), Some(seed.to_string())).into());
    html! {
        <section class="practice" aria-label={words::PRACTICE}>
            <p class="where">
                <b>{ words::PRACTICE }</b>
                if score.answered > 0 {
                    <span>{ record::words::score(score) }</span>
                }
                <a class="link" {href} target={address::embedded().then_some("_blank")}>{ words::LINK }</a>
                { children.clone() }
            </p>
            if let Some(posed) = (*posed).clone() {
                <Exercise key={seed} {kind} {seed} {posed} next={words::NEXT} {on_answer} {on_next} />
            } else {
                <h1>{ words::NO_QUESTION }</h1>
                <p><button type="button" class="button" onclick={on_next.reform(|_| ())}>{ words::NEXT }</button></p>
            }
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ExerciseProps {
    pub kind: &'static Kind,
    pub seed: u64,
    pub posed: Rc<Posed>,
    /// The label of the button that continues after the answer.
    pub next: &'static str,
    /// Called with whether the answer is correct. Returns whether it counts.
    pub on_answer: Callback<bool, bool>,
    pub on_next: Callback<()>,
}

/// Renders a question with its choices and, once it is answered, the verdict and explanation.
#[component]
pub(crate) fn Exercise(ExerciseProps { kind, seed, posed, next, on_answer, on_next }: &ExerciseProps) -> Html {
    let cx = use_app_context();
    let question = &posed.question;
    let (kind, seed) = (*kind, *seed);
    let learn = use_store_value::<LearnState>();
    let answer = learn.practice_answer.as_ref().filter(|answer| answer.is_for(kind, seed));
    let chosen = answer.map_or(&[][..], |answer| &answer.chosen);
    let answered = answer.is_some_and(PracticeAnswer::is_submitted);
    let heading = use_node_ref();
    let outcome = use_node_ref();

    let announcement = answered.then(|| format!("{} {}", words::verdict(question, chosen), question.why));
    use_effect_with(announcement, {
        let cx = cx.clone();
        move |announcement| cx.update(|learn: &mut LearnState| learn.practice_verdict.clone_from(announcement))
    });
    // Move the focus to the new content, which also scrolls it into view on a phone.
    use_effect_with(if answered { outcome.clone() } else { heading.clone() }, |target| {
        if dom::may_take_focus() {
            dom::focus(target.cast());
        }
    });

    let select = {
        let cx = cx.clone();
        Callback::from(move |chosen| set_answer(&cx, Some(PracticeAnswer::new(kind, seed, chosen, AnswerStatus::Open))))
    };
    let submit = {
        let (cx, posed, on_answer) = (cx.clone(), posed.clone(), on_answer.clone());
        Callback::from(move |chosen: Vec<usize>| {
            let counts = on_answer.emit(chosen == posed.question.answer);
            let status = if counts { AnswerStatus::Counted } else { AnswerStatus::Repeated };
            set_answer(&cx, Some(PracticeAnswer::new(kind, seed, chosen, status)));
        })
    };

    let choice = |(index, text): (usize, &String)| {
        let selected = chosen.contains(&index);
        let show_as_correct = answered && question.answer.contains(&index);
        let toggled = toggle_choice(chosen, index);
        let is_multi_select = question.several;
        let onclick = if is_multi_select { &select } else { &submit }.reform(move |_| toggled.clone());
        let (mark, label) = match (answered && selected, show_as_correct) {
            (true, true) => (Some("right"), None),
            (true, false) => (Some("mistaken"), Some(YOUR_ANSWER)),
            (false, true) => (Some("missed"), Some(if is_multi_select { MISSED } else { RIGHT_ANSWER })),
            (false, false) => (None, None),
        };
        html! {
            <li>
                <button type="button" class={classes!("card", mark)} aria-pressed={selected.to_string()}
                    disabled={answered} {onclick}>
                    { text }
                    if let Some(label) = label {
                        <small>{ label }</small>
                    }
                </button>
            </li>
        }
    };

    let watch = cx.on_with(posed.clone(), |cx, posed| watch_question(cx, &posed.question));
    let check = cx.on_with((submit.clone(), chosen.to_vec()), |_, (submit, chosen)| submit.emit(chosen));
    html! {
        <>
            <h1 ref={heading} tabindex="-1">{ &question.ask }</h1>
            <p class="lead"><Explained text={question.given.clone()} /></p>
            <div class="exercise">
                { table(&question.table) }
                <div>
                    if question.several {
                        <p class="soft">{ words::SELECT }</p>
                    }
                    <ul class={classes!("answers", question.several.then_some("several"))}>
                        { for question.choices.iter().enumerate().map(choice) }
                    </ul>
                    if answered {
                        // The label keeps screen readers from reading the verdict again on focus.
                        <div class="outcome" role="group" aria-label={words::OUTCOME} ref={outcome} tabindex="-1">
                            { verdict(question, chosen) }
                            <p class="onward">
                                <button type="button" class="button" onclick={on_next.reform(|_| ())}>{ *next }</button>
                                if question.run.is_some() {
                                    <button type="button" class="link" onclick={watch}>{ words::WATCH }</button>
                                }
                                if let Some(position) = &posed.position {
                                    <Link class="link" to={Page::position(position.to_string())}>{ EDIT_STATE }</Link>
                                }
                            </p>
                            { for question.explanation.iter().map(applied_rules) }
                        </div>
                    } else if question.several {
                        <p class="onward">
                            <button type="button" class="button" onclick={check}>{ words::CHECK }</button>
                        </p>
                    }
                </div>
            </div>
            if answer.is_some_and(|answer| answer.status == AnswerStatus::Repeated) {
                <p class="soft">{ record::words::ANSWERED_BEFORE }</p>
            }
        </>
    }
}

/// Returns the sorted list `chosen` with `index` added, or removed if it was present.
fn toggle_choice(chosen: &[usize], index: usize) -> Vec<usize> {
    let mut toggled = chosen.to_vec();
    match toggled.binary_search(&index) {
        Ok(offset) => _ = toggled.remove(offset),
        Err(offset) => toggled.insert(offset, index),
    }
    toggled
}

fn verdict(question: &Question, chosen: &[usize]) -> Html {
    html! {
        <>
            <h2>{ words::verdict(question, chosen) }</h2>
            <p><Explained text={question.why.clone()} before={question.given.clone()} /></p>
            if let Some(mistake) = &question.mistake {
                <p class="soft">{ words::mistake(question, mistake, chosen) }</p>
            }
        </>
    }
}

/// Renders the lines of pseudocode that the handler executed, each with the values that determined its outcome.
fn applied_rules(explanation: &Explanation) -> Html {
    html! {
        if !explanation.reasons.is_empty() {
            <section class="applied">
                <h3>{ words::rule(explanation.event.node) }</h3>
                <ol>
                    for reason in &explanation.reasons {
                        <li><code>{ reason.line.text.trim_start() }</code><span>{ &reason.sentence }</span></li>
                    }
                </ol>
            </section>
        }
    }
}
