//! The editor of a lesson.

use super::list::List;
use crate::actions::{Actions, use_actions};
use crate::components::draft_field::{Choice, field, fields};
use crate::drafts::Key;
use consensus_presentation::authoring::Kind;
use consensus_presentation::authoring::internal::{Fields, LessonFile, StepFile};
use consensus_presentation::authoring::steps::{lesson, texts, words};
use serde_json::{Value, json};
use yew::prelude::*;

/// Returns the editor.
pub fn editor(actions: &Actions, key: Key, file: &Value) -> Html {
    let form = Callback::from(move |(file, place)| html! { <StepForm draft={key} {file} {place} /> });
    html! {
        <>
            { fields(actions, key, file, &texts::of_lesson()) }
            { minutes(actions, key, file) }
            <div class="step-editor">
                <List {key} draft={key} kind={Kind::Lesson} file={file.clone()} {form}>{ takeaways(actions, key, file) }</List>
            </div>
        </>
    }
}

fn edit(actions: &Actions, key: Key, change: impl FnOnce(&mut LessonFile)) {
    actions.edit_draft(key, None, |draft| LessonFile::edit(&mut draft.file, change));
}

fn minutes(actions: &Actions, key: Key, file: &Value) -> Html {
    let actions = actions.clone();
    let choose = move |place: usize| edit(&actions, key, |lesson| lesson.minutes = place + 1);
    let options: Vec<_> = (1..=60).map(|minutes| minutes.to_string()).collect();
    let chosen = LessonFile::read(file).minutes.saturating_sub(1);
    html! { <Choice label={words::MINUTES} {options} {chosen} {choose} /> }
}

/// Returns the things to remember, which end the lesson.
fn takeaways(actions: &Actions, key: Key, file: &Value) -> Html {
    let all = LessonFile::read(file).remember;
    let keep = |kept: Vec<Value>| {
        actions.on_with((key, kept), |actions, (key, kept)| edit(actions, key, |lesson| lesson.remember = kept))
    };
    let one = |place: usize| {
        let without = keep([&all[..place], &all[place + 1..]].concat());
        html! {
            <fieldset>
                <legend>{ words::numbered(words::TAKEAWAY, place) }</legend>
                { fields(actions, key, file, &texts::of_takeaway(place)) }
                <button type="button" class="tool" aria-label={words::button(words::REMOVE, words::TAKEAWAY, place)} onclick={without}>{ words::REMOVE }</button>
            </fieldset>
        }
    };
    let add = keep([&all[..], &[json!({ "term": "", "statement": "", "source": "" })]].concat());
    html! {
        <details class="step-details">
            <summary>{ words::REMEMBER }</summary>
            <div>{ for (0..all.len()).map(one) }</div>
            <button type="button" class="tool" onclick={add}>{ words::ADD_TAKEAWAY }</button>
        </details>
    }
}

#[derive(PartialEq, Properties)]
pub struct StepFormProps {
    pub draft: Key,
    pub file: Value,
    pub place: usize,
}

/// The texts of a step.
#[component]
pub fn StepForm(StepFormProps { draft, file, place }: &StepFormProps) -> Html {
    let (actions, step) = (use_actions(), lesson::steps(file).get(*place).unwrap_or(&Value::Null));
    let right = use_memo((lesson::skeleton(file), *place), |(bare, place)| lesson::right_answer(bare, *place));
    let choices = StepFile::read(step).choices;
    let has_choices = !choices.is_empty();
    let (details, main): (Vec<_>, Vec<_>) = texts::of_step(file, *place).into_iter().partition(|field| field.detail);
    let detail = |mut one: texts::Field| {
        if one.choice.zip(right.as_ref().as_ref()).is_some_and(|(choice, right)| right.has_choice(choice)) {
            one.label = words::right_choice(&one.label);
        }
        field(&actions, *draft, file, &one)
    };
    let right_place =
        right.as_ref().as_ref().and_then(|right| (0..choices.len()).find(|place| right.has_choice(*place)));
    let right_choice = right_place.map(|place| words::right_answer(&choices[place].text));
    html! {
        <div class="step-form">
            if lesson::continues(step) && *place > 0 {
                <p class="soft">{ words::CONTINUES }</p>
            }
            { fields(&actions, *draft, file, &main) }
            if let Some(right) = &*right {
                <p class="step-answer">{ right_choice.unwrap_or_else(|| right.sentence.clone()) }</p>
            }
            if !details.is_empty() {
                <details class="step-details">
                    <summary>{ if has_choices { words::CHOICES_AND_REPLIES } else { words::REPLIES_ALONE } }</summary>
                    { for details.into_iter().map(detail) }
                    if !has_choices {
                        <p class="soft">{ words::PLACEHOLDERS }</p>
                    }
                </details>
            }
        </div>
    }
}
