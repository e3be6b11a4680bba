//! The text area in which the user types a *position* (a cluster state), with help for any parse error.

use super::editing::{Editing, Focus};
use crate::browser::platform::dom;
use crate::browser::widgets::link;
use consensus_position::{Reading, words};
use yew::prelude::*;

/// Renders the text area. An invisible copy of the text underneath sets its height and highlights the error.
pub(super) fn field(editing: &Editing) -> Html {
    let draft = editing.snapshot.draft();
    let editor = &editing.snapshot;
    let [before, invalid_text, after] = draft.around_mistake();
    let oninput = editing.on(|editor, event: InputEvent| editor.type_text(dom::value(&event)));
    let onfocus = editing.on(|editor, _: FocusEvent| editor.select(None));
    let has_error = draft.mistake.is_some();
    html! {
        <div class="position-text">
            <p class="head">
                <label class="soft" for="position-text">{ words::text_label(editor.kind()) }</label>
                { link::manual("positions.html", "positions", "link", words::NOTATION.into()) }
            </p>
            <div translate="no">
                <pre aria-hidden="true">{ before }if has_error { <mark>{ invalid_text }</mark> }{ after }{ " " }</pre>
                <textarea id="position-text" value={draft.text.clone()} aria-invalid={has_error.then_some("true")}
                    aria-describedby={has_error.then_some("position-mistake position-advice")}
                    autocapitalize="none" autocomplete="off" autocorrect="off" spellcheck="false" {oninput} {onfocus} />
            </div>
            if let Some(mistake) = &draft.mistake {
                <p class="alarm" id="position-mistake">{ words::mistake(mistake) }</p>
                if !mistake.readings.is_empty() {
                    <section class="position-readings" aria-label={words::READINGS}>
                        { for mistake.readings.iter().map(|reading| reading_button(editing, reading)) }
                    </section>
                }
                <p id="position-advice">{ &mistake.hint }</p>
                for example in mistake.examples {
                    <p class="position-example">{ example.rule }<samp translate="no">{ example.text }</samp></p>
                }
                if draft.position.is_some() {
                    <p class="soft">{ words::OUTDATED }</p>
                }
            }
        </div>
    }
}

/// Renders a button that replaces ambiguous text with one of its possible interpretations.
fn reading_button(editing: &Editing, reading: &Reading) -> Html {
    let chosen = reading.clone();
    let onclick = editing.on_focusing(move |editor, _: MouseEvent| {
        editor.choose_reading(&chosen);
        Some(Focus::Text)
    });
    html! {
        <button type="button" {onclick}>
            <strong>{ words::USE_READING }</strong>
            <span>{ reading.assumptions.join(" ") }</span>
            <samp translate="no">{ reading.position.to_string() }</samp>
        </button>
    }
}
