//! The controls of the editors: a text with its limits, and a choice.

use crate::actions::Actions;
use crate::dom;
use crate::drafts::{self, Key};
use consensus_presentation::authoring::steps::texts::Field;
use consensus_presentation::authoring::{steps, words};
use serde_json::Value;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Returns a field for the text at a JSON pointer into the draft's file.
pub fn text_field(actions: &Actions, key: Key, label: &str, pointer: &str, most: usize) -> Html {
    let text = drafts::read(key).and_then(|draft| Some(draft.file.pointer(pointer)?.as_str()?.to_owned()));
    let (actions, pointer) = (actions.clone(), pointer.to_owned());
    let typed = move |text: String| actions.edit_draft(key, Some(&pointer), |draft| draft.set(&pointer, text.into()));
    typed_field(label, text.unwrap_or_default(), most, Callback::from(typed))
}

/// Returns a field for a text of one paragraph. It takes more than `most` characters, so that nothing is lost, and says so.
pub fn typed_field(label: &str, text: String, most: usize, typed: Callback<String>) -> Html {
    let used = text.chars().count();
    let oninput = typed.reform(|event: InputEvent| dom::value(&event).replace('\n', " "));
    html! {
        <div class="draft-field">
            <label>
                <span>{ label }</span>
                <textarea rows={most.div_ceil(130).min(3).to_string()} value={text} aria-invalid={(used > most).to_string()} {oninput} />
            </label>
            <small class={if used > most { "alarm" } else { "soft" }} role="status">
                if used * 5 > most * 4 {
                    { words::characters(used, most) }
                }
            </small>
        </div>
    }
}

/// Returns the field that edits a text of the draft's `file`.
pub fn field(actions: &Actions, key: Key, file: &Value, field: &Field) -> Html {
    let typed = Callback::from({
        let (actions, field) = (actions.clone(), field.clone());
        move |text| actions.edit_draft(key, Some(&field.pointer), |draft| draft.set(&field.pointer, field.value(text)))
    });
    let text = field.text(file);
    let used = text.split_whitespace().count();
    html! {
        <div class="step-field">
            { typed_field(&field.label, text.to_owned(), field.most_characters, typed) }
            if let Some(most) = field.most_words {
                <small class={if used > most { "alarm" } else { "soft" }}>{ steps::words::word_count(used, most) }</small>
            }
        </div>
    }
}

pub fn fields(actions: &Actions, key: Key, file: &Value, all: &[Field]) -> Html {
    all.iter().map(|one| field(actions, key, file, one)).collect()
}

#[derive(PartialEq, Properties)]
pub struct ChoiceProps {
    pub label: &'static str,
    pub options: Vec<String>,
    pub chosen: usize,
    pub choose: Callback<usize>,
}

/// A choice of one option, by its place.
#[component]
pub fn Choice(ChoiceProps { label, options, chosen, choose }: &ChoiceProps) -> Html {
    let node = use_node_ref();
    // After a person has chosen, the attribute `selected` no longer moves the selection, as undo must.
    use_effect({
        let (node, chosen) = (node.clone(), *chosen as i32);
        move || node.cast::<HtmlSelectElement>().iter().for_each(|select| select.set_selected_index(chosen))
    });
    let onchange = choose.reform(|event: Event| dom::chosen(&event));
    html! {
        <label class="step-choice">
            <span>{ *label }</span>
            <select ref={node} {onchange}>{ for options.iter().map(|option| html! { <option>{ option }</option> }) }</select>
        </label>
    }
}
