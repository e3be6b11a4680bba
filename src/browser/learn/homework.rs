//! The student's screens for personal homework, whose tasks are derived from the student's ID: the form that asks for
//! the ID, and the questions of a practice set. A [`Sheet`] holds one student's answers to a set.

use super::actions::attempts::begin_as;
use super::actions::homework::{
    adopt_sheet, begin_sheet, change_student, current_sheet, fill_in, follow_stored_answers,
};
use super::practice;
use super::state::LearnState;
use crate::browser::library::state::CourseState;
use crate::browser::platform::context::{AppContext, use_app_context};
use crate::browser::platform::storage::use_storage;
use crate::browser::platform::{address, dom, results, storage};
use crate::browser::widgets::copy_field::answer_field;
use crate::browser::widgets::field::{Content, Prompt, Validator};
use crate::browser::widgets::glossary::Explained;
use crate::route::{Destination, Route};
use consensus_engine::learning::Challenge;
use consensus_teaching::homework::{Sheet, Student, student_of, words};
use consensus_teaching::learning;
use consensus_teaching::practice::{Question, words as practice_words};
use serde_json::json;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_store_value;

/// The storage key of the most recently entered ID.
const ID_STORAGE_KEY: &str = "student";

/// Renders the screen on which a personal challenge asks for the ID.
pub(crate) fn id_screen(cx: &AppContext, library: &CourseState, challenge: &Rc<Challenge>) -> Html {
    let begin = {
        let (cx, challenge) = (cx.clone(), challenge.clone());
        Callback::from(move |student| begin_as(&cx, challenge.clone(), student))
    };
    let id_prompt = challenge.personal.as_ref().and_then(|personal| personal.student_id.as_deref());
    page(&challenge.title, library.language_of(&challenge.id), ask_for_id(id_prompt, begin))
}

/// Renders a practice set: first the ID form, and then the questions.
pub(crate) fn sheet(cx: &AppContext, library: &CourseState, sheet: &Sheet) -> Html {
    let lang = library.language_of(&sheet.set.id);
    let (cx, set) = (cx.clone(), sheet.set.clone());
    let content = match sheet.student {
        None => ask_for_id(
            sheet.set.student_id.as_deref(),
            Callback::from(move |student| begin_sheet(&cx, set.clone(), student)),
        ),
        Some(_) => html! { <Questions key={Sheet::new(set, sheet.student.clone()).link()} sheet={sheet.clone()} /> },
    };
    page(&sheet.set.title, lang, content)
}

fn page(title: &str, lang: Option<String>, content: Html) -> Html {
    html! {
        <section class="practice homework" aria-label={words::HOMEWORK}>
            <p class="where"><b>{ words::HOMEWORK }</b><span {lang}>{ title }</span></p>
            { content }
        </section>
    }
}

/// Renders the ID of the student for whom `challenge` was generated, if it is personal.
pub(crate) fn owner(cx: &AppContext, challenge: &Challenge) -> Html {
    id_line(cx, student_of(&challenge.scenario).as_ref())
}

/// Renders the student's ID, with a button to change it unless the URL fixes it.
fn id_line(cx: &AppContext, student: Option<&Student>) -> Html {
    let Some(student) = student else { return html! {} };
    html! {
        <>
            <span id="student" translate="no">{ words::student(student.id()) }</span>
            if address::student().is_none() {
                <button type="button" class="link" id="change-id" onclick={cx.on(change_student)}>
                    { words::CHANGE_ID }
                </button>
            }
        </>
    }
}

/// Renders the ID form. `id_prompt` is the lecturer's description of which ID to enter.
fn ask_for_id(id_prompt: Option<&str>, begin: Callback<Student>) -> Html {
    let validate = Validator::from(|text: String| match Student::new(&text) {
        Ok(_) => Ok(text),
        Err(error) => Err(error.to_string().into()),
    });
    let on_submit = move |text: String| {
        if let Ok(student) = Student::new(&text) {
            storage::write(ID_STORAGE_KEY, student.id());
            begin.emit(student);
        }
    };
    html! {
        <>
            <h1>{ words::PERSONAL }</h1>
            <p class="lead">
                { id_prompt.is_none().then_some(words::ADDRESS_NOTE) }{ " " }{ words::ID_NOTE }
            </p>
            <Prompt id="student-id" label={words::your_id(id_prompt)} content={Content::Code}
                initial={storage::read(ID_STORAGE_KEY).unwrap_or_default()} button={words::BEGIN} {validate}
                {on_submit} />
        </>
    }
}

/// What a click on a choice does to the answer, which has one bit for each choice.
#[derive(Clone, Copy)]
enum Click {
    Sets(u64),
    Toggles(u64),
}

/// Reports the student's score and the link to their answers.
fn report_score(sheet: &Sheet, total: usize) {
    let set = &sheet.set;
    let correct = total - sheet.wrong().len();
    let score = json!({"right": correct, "of": total, "pass": set.pass});
    results::announce(&json!({"kind": "practice-set", "id": set.id, "link": sheet.link(), "score": score}));
}

#[derive(PartialEq, Properties)]
struct QuestionsProps {
    sheet: Sheet,
}

/// Renders one question at a time, and finally the link to hand in. It does not reveal which answers are correct.
#[component]
fn Questions(QuestionsProps { sheet }: &QuestionsProps) -> Html {
    let cx = use_app_context();
    let is_foreign = use_store_value::<LearnState>().is_sheet_foreign;
    let storage_revision = use_storage();
    use_effect_with(storage_revision, {
        let cx = cx.clone();
        move |_| follow_stored_answers(&cx)
    });
    let total = sheet.answers.len();
    let current_index = use_state(|| sheet.answers.iter().position(Option::is_none).unwrap_or(0));
    // The index `total`, after the last question, is the hand-in page.
    let index = *current_index;
    let question = use_memo(index, |index| sheet.question(*index));
    let heading = use_node_ref();
    // Focusing the heading makes screen readers read the new question, and scrolls it into view on a phone.
    let go_to = |target: usize| {
        let (current_index, heading, cx) = (current_index.setter(), heading.clone(), cx.clone());
        Callback::from(move |_: MouseEvent| {
            current_index.set(target);
            dom::focus(heading.cast());
            if target == total
                && let Some(sheet) = current_sheet(&cx)
            {
                report_score(&sheet, total);
            }
        })
    };
    let answered = sheet.answers.iter().flatten().count();
    let body = match &*question {
        Some(question) => question_body(&cx, question, index, sheet.answers[index]),
        None => {
            let route = Route { run: Some(sheet.link()), ..Destination::Set(sheet.set.id.clone()).into() };
            html! {
                <>
                    <p class="lead">{ words::answered(answered, total) }</p>
                    { answer_field(words::HAND_IN_NOTE, &route) }
                </>
            }
        }
    };
    let next_label = if index + 1 < total { practice_words::NEXT } else { learning::words::HAND_IN };
    html! {
        <>
            <p class="where">
                <span>{ words::counter(index, total) }</span>
                { id_line(&cx, sheet.student.as_ref()) }
            </p>
            <h1 ref={heading.clone()} tabindex="-1">
                { question.as_ref().as_ref().map_or(words::HAND_IN, |question| &question.ask) }
            </h1>
            { body }
            <p class="onward">
                if index < total {
                    <button type="button" class="button" id="next-question" onclick={go_to(index + 1)}>
                        { next_label }
                    </button>
                }
                if index > 0 {
                    <button type="button" class="link" id="previous-question" onclick={go_to(index - 1)}>
                        { words::PREVIOUS }
                    </button>
                }
            </p>
            if is_foreign && !address::embedded() {
                <p class="soft">
                    { words::FOREIGN_ANSWERS }{ " " }
                    <button type="button" class="link" onclick={cx.on(adopt_sheet)}>{ words::ADOPT_ANSWERS }</button>
                </p>
            }
        </>
    }
}

/// Renders the facts and the choices of the question at `index`. `answer` has one bit per choice: `0b101` selects the
/// first and the third.
fn question_body(cx: &AppContext, question: &Question, index: usize, answer: Option<u64>) -> Html {
    let bits = answer.unwrap_or(0);
    let mut choices = Vec::new();
    for (choice_index, text) in question.choices.iter().enumerate() {
        let bit = 1 << choice_index;
        let click = if question.several { Click::Toggles(bit) } else { Click::Sets(bit) };
        choices.push(choice_button(cx, index, text, bits & bit != 0, click));
    }
    if question.several {
        choices.push(choice_button(cx, index, words::NONE_OF_THEM, answer == Some(0), Click::Sets(0)));
    }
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

/// Renders one choice of the question at `index`.
fn choice_button(cx: &AppContext, index: usize, text: &str, selected: bool, click: Click) -> Html {
    let cx = cx.clone();
    let onclick = move |_| {
        let Some(mut sheet) = current_sheet(&cx) else { return };
        let Some(answer) = sheet.answers.get_mut(index) else { return };
        *answer = match click {
            Click::Sets(bits) => Some(bits),
            // Deselecting the last choice leaves the question unanswered, because 0 would mean "none of them".
            Click::Toggles(bit) => Some(answer.unwrap_or(0) ^ bit).filter(|bits| *bits != 0),
        };
        fill_in(&cx, sheet);
    };
    html! {
        <li><button type="button" class="card" aria-pressed={selected.to_string()} {onclick}>{ text }</button></li>
    }
}
