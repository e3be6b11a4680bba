//! The sentences below the headline's title.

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
    pub shows_whole_text: bool,
    /// Whether the style sheet gives the text its height. The whole text then opens on top of what is below it.
    pub has_fixed_height: bool,
}

/// Renders the first sentences, and a button that opens the rest. Screen readers always get all of them.
#[component]
pub(super) fn Lead(LeadProps { headline, lang, shows_whole_text, has_fixed_height }: &LeadProps) -> Html {
    let is_open = use_state(|| false);
    let element = use_node_ref();
    let (width, height) = dom::use_size(&element);
    let text_box = use_memo((width, height, *has_fixed_height), |_| {
        let element = element.cast::<Element>().filter(|_| *has_fixed_height && width > 0.0)?;
        let lines = ((height + 1.0) / dom::pixels(&element, "line-height")) as usize;
        Some(TextBox { width, lines, font: dom::font_size(&element) })
    });

    let wanted = if *shows_whole_text { Brief::whole(headline) } else { Brief::of(headline) };
    let closed = text_box.map_or(wanted, |text_box| wanted.within(headline, text_box, READ_MORE));
    let has_more = closed != Brief::whole(headline);
    let expanded = *is_open && has_more;
    let shown = if expanded { Brief::whole(headline) } else { closed };
    let Brief { bold, plain, rest } = shown;
    let hidden = format!("{} {rest}", &headline.lead.0[bold.len()..]);
    html! {
        <p class={classes!("lead", has_fixed_height.then_some("fitted-text"))} lang={lang.clone()} ref={element}>
            <span class={classes!(expanded.then_some("open"))}>
                if !bold.is_empty() {
                    <b><Explained text={bold.to_owned()} before={headline.title.clone()} /></b>{ " " }
                }
                <Explained text={plain.to_owned()} before={format!("{} {bold}", headline.title)} />
                if has_more && !expanded {
                    <span class="hidden">{ " " }{ hidden.trim() }</span>
                }
                if has_more {
                    { " " }
                    <button type="button" class={classes!("link", shown.ends_mid_sentence().then_some("continues"))}
                        id="whole-text" aria-expanded={expanded.to_string()} onclick={move |_| is_open.set(!expanded)}>
                        { if expanded { READ_LESS } else { READ_MORE } }
                    </button>
                }
            </span>
        </p>
    }
}
