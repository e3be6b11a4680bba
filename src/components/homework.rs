//! Personal homework as a student sees it: the question for the ID, and the questions of a practice set.

use super::glossary::Explained;
use super::{handout, lessons, practice, share};
use crate::actions::{Actions, named_student, use_actions};
use crate::state::{Homework, Screen, State};
use crate::{dom, results};
use consensus_engine::learning::Challenge;
use consensus_presentation::homework::{Sheet, Student, student_of, words};
use consensus_presentation::{learning, practice::words as practice_words};
use serde_json::json;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The name under which the browser keeps the ID that was entered last.
const STORED_ID: &str = "student";

/// Returns the screen.
pub fn screen(actions: &Actions, state: &State) -> Html {
    let (title, content) = match &state.homework {
        Some(Homework::Challenge(challenge)) => {
            let (actions, own) = (actions.clone(), challenge.clone());
            let begin = move |student| {
                actions.instance_for(own.clone(), Some(student)).into_iter().for_each(|it| actions.open_challenge(it));
            };
            (challenge.title.as_str(), ask_for_id(Callback::from(begin)))
        }
        Some(Homework::Sheet(sheet)) if sheet.student.is_none() => {
            let (actions, set) = (actions.clone(), sheet.set.clone());
            let begin = move |student| actions.show_sheet(Sheet::new(set.clone(), Some(student)));
            (sheet.set.title.as_str(), ask_for_id(Callback::from(begin)))
        }
        Some(Homework::Sheet(sheet)) => {
            let key = Sheet::new(sheet.set.clone(), sheet.student.clone()).link();
            (sheet.set.title.as_str(), html! { <Questions {key} sheet={sheet.clone()} /> })
        }
        Some(Homework::Choice) => ("", handout::choice(actions)),
        Some(Homework::Source(source)) => {
            let mark = lessons::opener(actions, words::MARK, state.courses.clone().and_then(Result::ok), None);
            (source.title(), handout::screen(source, mark))
        }
        None => return html! {},
    };
    let all = actions.on(|actions| actions.show(Screen::Lessons));
    html! {
        <section class="practice homework" aria-label={words::HOMEWORK}>
            <p class="where">
                <b>{ words::HOMEWORK }</b>
                <span>{ title }</span>
                if !dom::embedded() {
                    <button type="button" class="link" onclick={all}>{ learning::words::ALL }</button>
                }
            </p>
            { content }
        </section>
    }
}

/// Returns the ID of a challenge's instance, if it is one.
pub fn owner(actions: &Actions, challenge: &Challenge) -> Html {
    id_line(student_of(&challenge.scenario).as_ref(), actions.on(|actions| actions.show(Screen::Homework)))
}

fn id_line(student: Option<&Student>, change: Callback<MouseEvent>) -> Html {
    let Some(student) = student else { return html! {} };
    html! {
        <>
            <span id="student" translate="no">{ words::student(student.id()) }</span>
            if named_student().is_none() {
                <button type="button" class="link" id="change-id" onclick={change}>{ words::CHANGE_ID }</button>
            }
        </>
    }
}

fn ask_for_id(begin: Callback<Student>) -> Html {
    let field = NodeRef::default();
    let onsubmit = {
        let field = field.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            let Some(field) = field.cast::<HtmlInputElement>() else { return };
            match Student::new(&field.value()) {
                Ok(student) => {
                    dom::store(STORED_ID, student.id());
                    begin.emit(student);
                }
                Err(sentence) => {
                    field.set_custom_validity(&sentence);
                    field.report_validity();
                }
            }
        }
    };
    let oninput = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().set_custom_validity("");
    html! {
        <>
            <h1>{ words::PERSONAL }</h1>
            <p class="lead">{ words::ID_NOTE }</p>
            <form class="reason" {onsubmit}>
                <label>
                    { words::ID }
                    <input type="text" id="student-id" ref={field} required=true autocapitalize="none" spellcheck="false"
                        ~defaultValue={dom::stored(STORED_ID).unwrap_or_default()} {oninput} />
                </label>
                <button type="submit" class="button">{ words::BEGIN }</button>
            </form>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct QuestionsProps {
    sheet: Sheet,
}

/// The questions of a set, one at a time, and after them the link. The page does not say which answers are right.
#[component]
fn Questions(QuestionsProps { sheet }: &QuestionsProps) -> Html {
    let actions = use_actions();
    let all = sheet.answers.len();
    let place = use_state(|| sheet.answers.iter().position(Option::is_none).unwrap_or(0));
    let number = *place;
    let question = use_memo(number, |number| sheet.question(*number));
    let heading = use_node_ref();
    // The focus leads a screen reader, and the window of a phone, to the new question.
    let go = |to: usize| {
        let (place, heading, sheet) = (place.setter(), heading.clone(), sheet.clone());
        Callback::from(move |_: MouseEvent| {
            place.set(to);
            heading.cast::<HtmlElement>().iter().for_each(|heading| drop(heading.focus()));
            if to == all {
                let (right, set) = (all - sheet.wrong().len(), &sheet.set);
                let score = json!({"right": right, "of": all, "pass": set.pass});
                results::announce(&json!({"kind": "practice-set", "id": set.id, "link": sheet.link(), "score": score}));
            }
        })
    };
    let change_id = {
        let (actions, set) = (actions.clone(), sheet.set.clone());
        Callback::from(move |_| {
            // Another ID has other questions. The back button returns to the present answers.
            dom::push_address(&dom::hash());
            actions.show_sheet(Sheet::new(set.clone(), None));
        })
    };
    let choice = |text: &str, selected: bool, answer: Option<u64>| {
        let (actions, mut sheet) = (actions.clone(), sheet.clone());
        sheet.answers[number] = answer;
        let onclick = move |_| actions.show_sheet(sheet.clone());
        html! { <li><button type="button" class="card" aria-pressed={selected.to_string()} {onclick}>{ text }</button></li> }
    };
    let answered = sheet.answers.iter().flatten().count();
    let body = match &*question {
        Some(question) => {
            let given = sheet.answers[number];
            let bits = given.unwrap_or(0);
            let mut choices = Vec::new();
            for (place, text) in question.choices.iter().enumerate() {
                let bit = 1 << place;
                let answer = if question.several { bits ^ bit } else { bit };
                choices.push(choice(text, bits & bit != 0, Some(answer).filter(|answer| *answer != 0)));
            }
            choices.extend(question.several.then(|| choice(words::NONE_OF_THEM, given == Some(0), Some(0))));
            html! {
                <>
                    <p class="lead"><Explained text={question.given.clone()} /></p>
                    <div class="exercise">
                        { practice::table(&question.table) }
                        <div>
                            <p class="soft">{ if question.several { words::SELECT_ALL } else { words::SELECT_ONE } }</p>
                            <ul class={classes!("answers", question.several.then_some("several"))}>{ for choices }</ul>
                        </div>
                    </div>
                </>
            }
        }
        None => {
            html! { <><p class="lead">{ words::answered(answered, all) }</p>{ share::link_field(words::HAND_IN_NOTE, &sheet.link()) }</> }
        }
    };
    let onward = if number + 1 < all { practice_words::NEXT } else { learning::words::HAND_IN };
    html! {
        <>
            <p class="where">
                <span>{ words::place(number, all) }</span>
                { id_line(sheet.student.as_ref(), change_id) }
            </p>
            <h1 ref={heading.clone()} tabindex="-1">{ question.as_ref().as_ref().map_or(words::HAND_IN, |it| &it.ask) }</h1>
            { body }
            <p class="onward">
                if number < all {
                    <button type="button" class="button" id="next-question" onclick={go(number + 1)}>{ onward }</button>
                }
                if number > 0 {
                    <button type="button" class="link" id="previous-question" onclick={go(number - 1)}>{ words::PREVIOUS }</button>
                }
            </p>
        </>
    }
}
