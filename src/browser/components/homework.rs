//! Personal homework as a student sees it: the question for the ID, and the questions of a practice set.

use super::glossary::Explained;
use super::{practice, share};
use crate::actions::{Actions, use_actions};
use crate::dom;
use crate::route::{Destination, Route};
use crate::{results, storage};
use consensus_engine::learning::Challenge;
use consensus_presentation::homework::{Sheet, Student, student_of, words};
use consensus_presentation::{learning, practice::words as practice_words};
use serde_json::json;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The name under which the browser keeps the ID that was entered last.
const STORED_ID: &str = "student";

/// Returns the screen on which a personal challenge asks for the ID.
pub fn identify(actions: &Actions, challenge: &Rc<Challenge>) -> Html {
    let (lang, actions, own) = (actions.language(&challenge.id), actions.clone(), challenge.clone());
    let asked = challenge.personal.as_ref().and_then(|personal| personal.student_id.as_deref());
    frame(
        &challenge.title,
        lang,
        ask_for_id(asked, Callback::from(move |student| actions.begin_as(own.clone(), student))),
    )
}

/// Returns the screen of a practice set.
pub fn sheet(actions: &Actions, sheet: &Sheet) -> Html {
    let (lang, actions, set) = (actions.language(&sheet.set.id), actions.clone(), sheet.set.clone());
    let content = match sheet.student {
        None => ask_for_id(
            sheet.set.student_id.as_deref(),
            Callback::from(move |student| actions.fill_in(Sheet::new(set.clone(), Some(student)))),
        ),
        Some(_) => html! { <Questions key={Sheet::new(set, sheet.student.clone()).link()} sheet={sheet.clone()} /> },
    };
    frame(&sheet.set.title, lang, content)
}

fn frame(title: &str, lang: Option<String>, content: Html) -> Html {
    html! {
        <section class="practice homework" aria-label={words::HOMEWORK}>
            <p class="where"><b>{ words::HOMEWORK }</b><span {lang}>{ title }</span></p>
            { content }
        </section>
    }
}

/// Returns the ID of a challenge's instance, if it is one.
pub fn owner(actions: &Actions, challenge: &Challenge) -> Html {
    id_line(actions, student_of(&challenge.scenario).as_ref())
}

fn id_line(actions: &Actions, student: Option<&Student>) -> Html {
    let Some(student) = student else { return html! {} };
    html! {
        <>
            <span id="student" translate="no">{ words::student(student.id()) }</span>
            if crate::address::student().is_none() {
                <button type="button" class="link" id="change-id" onclick={actions.on(Actions::change_student)}>{ words::CHANGE_ID }</button>
            }
        </>
    }
}

/// Returns the form for the ID that the lecturer has `asked` for.
fn ask_for_id(asked: Option<&str>, begin: Callback<Student>) -> Html {
    let field = NodeRef::default();
    let onsubmit = {
        let field = field.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            let Some(field) = field.cast::<HtmlInputElement>() else { return };
            match Student::new(&field.value()) {
                Ok(student) => {
                    storage::write(STORED_ID, student.id());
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
            <p class="lead">{ asked.is_none().then_some(words::internal::ADDRESS_NOTE) }{ " " }{ words::ID_NOTE }</p>
            <form class="reason" {onsubmit}>
                <label>
                    { words::internal::your_id(asked) }
                    <input type="text" id="student-id" ref={field} required=true autocapitalize="none" spellcheck="false"
                        ~defaultValue={storage::read(STORED_ID).unwrap_or_default()} {oninput} />
                </label>
                <button type="submit" class="button">{ words::BEGIN }</button>
            </form>
        </>
    }
}

/// What a click on a choice does to the answer, which has one bit for each choice.
#[derive(Clone, Copy)]
enum Click {
    Sets(u64),
    Toggles(u64),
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
        let (place, heading, actions) = (place.setter(), heading.clone(), actions.clone());
        Callback::from(move |_: MouseEvent| {
            place.set(to);
            dom::focus(heading.cast());
            if let Some(sheet) = actions.sheet().filter(|_| to == all) {
                let (right, set) = (all - sheet.wrong().len(), &sheet.set);
                let score = json!({"right": right, "of": all, "pass": set.pass});
                results::announce(&json!({"kind": "practice-set", "id": set.id, "link": sheet.link(), "score": score}));
            }
        })
    };
    let choice = |text: &str, selected: bool, click: Click| {
        let actions = actions.clone();
        let onclick = move |_| {
            let Some(mut sheet) = actions.sheet() else { return };
            let Some(answer) = sheet.answers.get_mut(number) else { return };
            *answer = match click {
                Click::Sets(bits) => Some(bits),
                Click::Toggles(bit) => Some(answer.unwrap_or(0) ^ bit).filter(|bits| *bits != 0),
            };
            actions.fill_in(sheet);
        };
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
                let click = if question.several { Click::Toggles(bit) } else { Click::Sets(bit) };
                choices.push(choice(text, bits & bit != 0, click));
            }
            choices.extend(question.several.then(|| choice(words::NONE_OF_THEM, given == Some(0), Click::Sets(0))));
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
            let route = Route { run: Some(sheet.link()), ..Destination::Set(sheet.set.id.clone()).into() };
            html! { <><p class="lead">{ words::answered(answered, all) }</p>{ share::answer_field(words::HAND_IN_NOTE, &route) }</> }
        }
    };
    let onward = if number + 1 < all { practice_words::NEXT } else { learning::words::HAND_IN };
    html! {
        <>
            <p class="where">
                <span>{ words::place(number, all) }</span>
                { id_line(&actions, sheet.student.as_ref()) }
            </p>
            <h1 ref={heading.clone()} tabindex="-1">{ question.as_ref().as_ref().map_or(words::HAND_IN, |question| &question.ask) }</h1>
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
