//! A modal dialog. The browser keeps the focus inside and closes it with Escape.

use crate::actions::{Actions, use_actions};
use consensus_presentation::labels;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct DialogProps {
    pub title: AttrValue,
    pub children: Html,
}

/// The dialog. It is open for as long as it is rendered. Functions that return one give it a key, so that it opens again when
/// it follows another one.
#[component]
pub fn Dialog(DialogProps { title, children }: &DialogProps) -> Html {
    let actions = use_actions();
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| _ = node.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal()));
    let onclose = actions.handler(|actions, _: Event| actions.close());
    html! {
        <dialog ref={node} aria-labelledby="dialog-title" {onclose}>
            <div class="head">
                <h2 id="dialog-title">{ title }</h2>
                <button type="button" class="icon" aria-label={labels::dialog::CLOSE}
                    onclick={actions.on(Actions::close)}>{ "×" }</button>
            </div>
            { children.clone() }
        </dialog>
    }
}
