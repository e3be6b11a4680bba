//! A modal dialog. The browser keeps the focus inside and closes it with Escape.

use crate::browser::navigation::actions::close_overlay;
use crate::browser::platform::context::use_app_context;
use consensus_views::labels;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct DialogProps {
    pub title: AttrValue,
    pub children: Html,
}

/// Renders a dialog that is open while it is mounted. A function that returns a `Dialog` must give it a key.
/// Otherwise Yew reuses the previous dialog's component, and the effect that opens it does not run again.
#[component]
pub(crate) fn Dialog(DialogProps { title, children }: &DialogProps) -> Html {
    let cx = use_app_context();
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        if let Some(dialog) = node.cast::<HtmlDialogElement>() {
            let _ = dialog.show_modal();
        }
    });
    let onclose = cx.handler(|cx, _: Event| close_overlay(cx));
    html! {
        <dialog ref={node} aria-labelledby="dialog-title" {onclose}>
            <div class="head">
                <h2 id="dialog-title">{ title }</h2>
                <button type="button" class="icon" aria-label={labels::dialog::CLOSE}
                    onclick={cx.on(close_overlay)}>{ "×" }</button>
            </div>
            { children.clone() }
        </dialog>
    }
}
