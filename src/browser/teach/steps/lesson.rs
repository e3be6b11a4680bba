//! The editor in which a lecturer changes a draft lesson: its texts, duration, steps and takeaways.

use super::list::PartList;
use crate::browser::library::drafts::{Key, edit_draft};
use crate::browser::teach::draft_field::{Choice, field, fields};
use consensus_teaching::authoring::steps::{lesson, texts, words};
use consensus_teaching::authoring::{Fields, Kind, LessonFile, StepFile};
use serde_json::{Value, json};
use yew::prelude::*;

/// The longest duration that a lesson can be given.
const MAX_MINUTES: usize = 60;

/// Renders the editor for the draft stored under `key`, whose JSON is `file`.
pub(crate) fn editor(key: Key, file: &Value) -> Html {
    let form = Callback::from(move |(file, index)| html! { <StepForm draft={key} {file} {index} /> });
    html! {
        <>
            { fields(key, file, &texts::of_lesson()) }
            { duration_menu(key, file) }
            <div class="step-editor">
                <PartList {key} draft={key} kind={Kind::Lesson} file={file.clone()} {form}>
                    { takeaways(key, file) }
                </PartList>
            </div>
        </>
    }
}

fn edit_lesson(key: Key, change: impl FnOnce(&mut LessonFile)) {
    edit_draft(key, None, |draft| LessonFile::edit(&mut draft.file, change));
}

fn duration_menu(key: Key, file: &Value) -> Html {
    let choose = move |index: usize| edit_lesson(key, |lesson| lesson.minutes = index + 1);
    let options: Vec<_> = (1..=MAX_MINUTES).map(|minutes| minutes.to_string()).collect();
    let chosen = LessonFile::read(file).minutes.saturating_sub(1);
    html! { <Choice label={words::MINUTES} {options} {chosen} {choose} /> }
}

/// Renders the fields for the takeaways that end the lesson.
fn takeaways(key: Key, file: &Value) -> Html {
    let current = LessonFile::read(file).remember;
    let replace_with =
        |updated: Vec<Value>| move |_: MouseEvent| edit_lesson(key, |lesson| lesson.remember = updated.clone());
    let takeaway_fields = |index: usize| {
        let remove = replace_with([&current[..index], &current[index + 1..]].concat());
        html! {
            <fieldset>
                <legend>{ words::numbered(words::TAKEAWAY, index) }</legend>
                { fields(key, file, &texts::of_takeaway(index)) }
                <button type="button" class="tool" aria-label={words::button(words::REMOVE, words::TAKEAWAY, index)}
                    onclick={remove}>
                    { words::REMOVE }
                </button>
            </fieldset>
        }
    };
    let add = replace_with([&current[..], &[json!({ "term": "", "statement": "", "source": "" })]].concat());
    html! {
        <details class="step-details">
            <summary>{ words::REMEMBER }</summary>
            <div>{ for (0..current.len()).map(takeaway_fields) }</div>
            <button type="button" class="tool" onclick={add}>{ words::ADD_TAKEAWAY }</button>
        </details>
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct StepFormProps {
    pub draft: Key,
    pub file: Value,
    pub index: usize,
}

/// Renders the text fields of the step at `index`, and the correct answer if the step is a question.
#[component]
pub(super) fn StepForm(StepFormProps { draft, file, index }: &StepFormProps) -> Html {
    let step = lesson::steps(file).get(*index).unwrap_or(&Value::Null);
    // The skeleton omits the texts, so typing does not recompute the answer.
    let answer = use_memo((lesson::skeleton(file), *index), |(skeleton, index)| lesson::right_answer(skeleton, *index));
    let is_correct = |choice: usize| (*answer).as_ref().is_some_and(|answer| answer.has_choice(choice));
    let choices = StepFile::read(step).choices;
    let has_choices = !choices.is_empty();
    let (details, main): (Vec<_>, Vec<_>) = texts::of_step(file, *index).into_iter().partition(|field| field.detail);
    let detail_field = |mut detail: texts::Field| {
        if detail.choice.is_some_and(is_correct) {
            detail.label = words::right_choice(&detail.label);
        }
        field(*draft, file, &detail)
    };
    let correct_choice = (0..choices.len()).find(|choice| is_correct(*choice));
    let correct_text = correct_choice.map(|choice| words::right_answer(&choices[choice].text));
    html! {
        <div class="step-form">
            if lesson::continues(step) && *index > 0 {
                <p class="soft">{ words::CONTINUES }</p>
            }
            { fields(*draft, file, &main) }
            if let Some(answer) = &*answer {
                <p class="step-answer">{ correct_text.unwrap_or_else(|| answer.sentence.clone()) }</p>
            }
            if !details.is_empty() {
                <details class="step-details">
                    <summary>{ if has_choices { words::CHOICES_AND_REPLIES } else { words::REPLIES_ALONE } }</summary>
                    { for details.into_iter().map(detail_field) }
                    if !has_choices {
                        <p class="soft">{ words::PLACEHOLDERS }</p>
                    }
                </details>
            }
        </div>
    }
}
