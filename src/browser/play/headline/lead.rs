//! The text below the headline's top line: the explanation of the latest beat, and the status.

use crate::browser::platform::dom;
use crate::browser::widgets::glossary::Explained;
use consensus_narration::headline::Headline;
use consensus_narration::headline::brief::{Brief, TextBox};
use consensus_presentation::controls::words::{READ_LESS, READ_MORE};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct LeadProps {
    pub headline: Rc<Headline>,
    pub lang: Option<String>,
    /// Whether the style sheet gives the text its height. The whole text then opens on top of what is below it.
    pub has_fixed_height: bool,
}

/// Renders as much of the text as fits, and a button that opens the rest. Screen readers always get all of it.
#[component]
pub(super) fn Lead(LeadProps { headline, lang, has_fixed_height }: &LeadProps) -> Html {
    let is_open = use_state(|| false);
    let element = use_node_ref();
    let (width, height) = dom::use_size(&element);
    let text_box = use_memo((width, height, *has_fixed_height), |_| {
        let element = element.cast::<Element>().filter(|_| *has_fixed_height && width > 0.0)?;
        let lines = ((height + 1.0) / dom::pixels(&element, "line-height")) as usize;
        Some(TextBox { width, lines, font: dom::font_size(&element) })
    });

    let whole = Brief::whole(headline);
    let closed = text_box.map_or_else(|| whole.clone(), |text_box| whole.within(text_box, READ_MORE));
    let has_more = closed != whole;
    let expanded = *is_open && has_more;
    let is_first_empty = closed.bold.is_empty() && closed.detail.is_empty() && !whole.status.is_empty();
    let cuts_first = !is_first_empty && (&closed.bold, &closed.detail) != (&whole.bold, &whole.detail);
    let Brief { bold, detail, status } = if expanded { whole.clone() } else { closed };
    let rest =
        |shown: &str, all: &str| html! { if shown != all { <span class="hidden">{ &all[shown.len()..] }</span> } };
    let button = html! {
        <>
            { " " }
            <button type="button" class={classes!("link", (!expanded).then_some("continues"))} id="whole-text"
                aria-expanded={expanded.to_string()} onclick={move |_| is_open.set(!expanded)}>
                { if expanded { READ_LESS } else { READ_MORE } }
            </button>
        </>
    };
    let before = format!("{} {bold}", headline.top_line());
    html! {
        <p class={classes!("lead", has_fixed_height.then_some("fitted-text"))} ref={element}>
            <span class={classes!(expanded.then_some("open"))}>
                <span lang={lang.clone()}>
                    if !bold.is_empty() {
                        <b><Explained text={bold.clone()} before={headline.heading.clone()} /></b>
                    }
                    { rest(&bold, &whole.bold) }{ " " }
                    <Explained text={detail.clone()} before={before.clone()} />{ rest(&detail, &whole.detail) }
                </span>
                if cuts_first {
                    { button.clone() }
                }
                { " " }
                if !whole.status.is_empty() {
                    <span id="status" class={classes!((cuts_first && status != whole.status).then_some("continues"))}>
                        <Explained text={status.clone()} before={format!("{before} {detail}")} />
                        { rest(&status, &whole.status) }
                        if has_more && !cuts_first {
                            { button }
                        }
                    </span>
                }
            </span>
        </p>
    }
}
