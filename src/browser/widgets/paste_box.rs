//! A text box for the contents of a file that is to be checked. It also takes a paste anywhere else on the page.

use crate::browser::platform::dom;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

const CHECK: &str = "Check this text";

#[wasm_bindgen]
extern "C" {
    type ClipboardEvent;
    #[wasm_bindgen(method, getter, js_name = clipboardData)]
    fn clipboard_data(this: &ClipboardEvent) -> Option<ClipboardData>;

    type ClipboardData;
    #[wasm_bindgen(method, js_name = getData)]
    fn get_data(this: &ClipboardData, format: &str) -> String;
}

#[derive(PartialEq, Properties)]
pub(crate) struct PasteBoxProps {
    pub label: &'static str,
    pub text: UseStateHandle<String>,
    /// Is called when the user types, which outdates the verdict.
    pub edit: Callback<()>,
    /// Receives the text after a paste, and when the user asks for a check.
    pub check: Callback<String>,
}

/// Renders the text box and its button.
#[component]
pub(crate) fn PasteBox(PasteBoxProps { label, text, edit, check }: &PasteBoxProps) -> Html {
    use_effect_with((text.setter(), check.clone()), |(text, check)| {
        let text = text.clone();
        let check = check.clone();
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&document(), "paste", options, move |event| {
            let Some(pasted) = text_pasted_outside_fields(event) else { return };
            event.prevent_default();
            text.set(pasted.clone());
            check.emit(pasted);
        });
        move || drop(listener)
    });
    let oninput = {
        let text = text.setter();
        let edit = edit.clone();
        let check = check.clone();
        move |event: InputEvent| {
            let value = dom::value(&event);
            text.set(value.clone());
            if event.input_type() == "insertFromPaste" { check.emit(value) } else { edit.emit(()) }
        }
    };
    let onsubmit = check.reform({
        let text = text.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            (*text).clone()
        }
    });
    html! {
        <form class="paste-box" {onsubmit}>
            <label for="pasted-text">{ *label }</label>
            <textarea id="pasted-text" rows="2" wrap="off" value={(**text).clone()} translate="no" required=true
                autocapitalize="none" autocomplete="off" autocorrect="off" spellcheck="false" {oninput} />
            <button type="submit" class="link">{ CHECK }</button>
        </form>
    }
}

/// Returns the text of a paste that no field or dialog takes.
fn text_pasted_outside_fields(event: &Event) -> Option<String> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    if target.closest("input, textarea, dialog").ok()?.is_some() {
        return None;
    }
    let text = event.unchecked_ref::<ClipboardEvent>().clipboard_data()?.get_data("text/plain");
    (!text.trim().is_empty()).then_some(text)
}
