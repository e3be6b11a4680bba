//! Form controls for editing a draft (a lecturer's lesson, challenge, slides or course, stored as JSON): text areas
//! with length limits, and a drop-down menu.

use crate::browser::library::drafts::{self, Key, edit_draft};
use crate::browser::platform::dom;
use crate::browser::widgets::field::{Content, TextField};
use consensus_teaching::authoring::steps;
use consensus_teaching::authoring::steps::texts::Field;
use serde_json::Value;
use yew::prelude::*;

/// The approximate number of characters in one row of a text area.
const CHARS_PER_ROW: usize = 130;
const MAX_ROWS: usize = 3;

/// Renders a text area that edits the string at a JSON `pointer` in the draft.
pub(super) fn text_field(key: Key, label: &str, pointer: &str, max_chars: usize) -> Html {
    let text = drafts::read(key).and_then(|draft| Some(draft.file.pointer(pointer)?.as_str()?.to_owned()));
    let pointer = pointer.to_owned();
    let on_input = move |text: String| edit_draft(key, Some(&pointer), |draft| draft.set(&pointer, text.into()));
    typed_field(label, text.unwrap_or_default(), max_chars, Callback::from(on_input))
}

/// Renders a text area for one paragraph. Text beyond `max_chars` is flagged rather than cut off, so nothing is lost.
pub(super) fn typed_field(label: &str, text: String, max_chars: usize, on_input: Callback<String>) -> Html {
    let content = Content::Paragraph(max_chars.div_ceil(CHARS_PER_ROW).min(MAX_ROWS));
    html! {
        <TextField class="draft-field" label={label.to_owned()} value={text} {content} {max_chars}
            on_change={on_input} />
    }
}

/// Renders a text area for one `field` of the draft's JSON `file`, with a word count if it has a word limit.
pub(super) fn field(key: Key, file: &Value, field: &Field) -> Html {
    let on_input = Callback::from({
        let field = field.clone();
        move |text| edit_draft(key, Some(&field.pointer), |draft| draft.set(&field.pointer, field.value(text)))
    });
    let text = field.text(file);
    let word_count = text.split_whitespace().count();
    html! {
        <div key={field.pointer.clone()} class="step-field">
            { typed_field(&field.label, text.to_owned(), field.max_chars, on_input) }
            if let Some(max_words) = field.max_words {
                <small class={if word_count > max_words { "alarm" } else { "soft" }}>
                    { steps::words::word_count(word_count, max_words) }
                </small>
            }
        </div>
    }
}

/// Renders a text area for each of `specs`.
pub(super) fn fields(key: Key, file: &Value, specs: &[Field]) -> Html {
    specs.iter().map(|spec| field(key, file, spec)).collect()
}

#[derive(PartialEq, Properties)]
pub(super) struct ChoiceProps {
    pub label: &'static str,
    pub options: Vec<String>,
    pub chosen: usize,
    pub choose: Callback<usize>,
}

/// Renders a drop-down menu. `chosen` is the selected index, and `choose` receives the new one.
#[component]
pub(super) fn Choice(ChoiceProps { label, options, chosen, choose }: &ChoiceProps) -> Html {
    let node = dom::use_selected_index(*chosen);
    let onchange = choose.reform(|event: Event| dom::selected_index(&event));
    html! {
        <label class="step-choice">
            <span>{ *label }</span>
            <select ref={node} {onchange}>
                { for options.iter().map(|option| html! { <option>{ option }</option> }) }
            </select>
        </label>
    }
}
