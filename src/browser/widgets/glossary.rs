//! Highlights glossary terms in the page's text, and shows a term's definition in a pop-up on click or focus.

use crate::browser::platform::dom;
use consensus_presentation::glossary::{self, Entry, words};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, document_element, window};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The id of the pop-up element.
const POPUP_ID: &str = "open-entry";
/// The distance of the pop-up from its term and from the edges of the window, in pixels.
const MARGIN: f64 = 8.0;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ExplainedProps {
    pub text: AttrValue,
    /// The preceding text. Terms that occur in it are not highlighted again.
    #[prop_or_default]
    pub before: AttrValue,
}

/// Renders a text with its glossary terms as buttons. For text inside a button, use [`Terms`] instead.
#[component]
pub(crate) fn Explained(ExplainedProps { text, before }: &ExplainedProps) -> Html {
    // With these keys, a term keeps its element and the focus while the text around it changes.
    let mut previous_term_id = "";
    let pieces = glossary::mark(text, before).into_iter().map(|piece| match piece.entry {
        Some(entry) => {
            previous_term_id = entry.id;
            term(entry, piece.text)
        }
        None => html! { <key={format!("after {previous_term_id}")}>{ piece.text }</> },
    });
    html! { <span class="explained">{ for pieces }</span> }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TermsProps {
    pub text: AttrValue,
}

/// Lists a text's glossary terms on a separate line. Clickable cards need this, because buttons cannot be nested.
#[component]
pub(crate) fn Terms(TermsProps { text }: &TermsProps) -> Html {
    let entries = glossary::terms(text);
    html! {
        if !entries.is_empty() {
            <p class="terms explained">
                <span>{ words::TERMS }</span>
                { for entries.into_iter().map(|entry| term(entry, entry.term)) }
            </p>
        }
    }
}

/// Renders a marked term. A `button` element would neither wrap nor be translated as a part of its sentence.
fn term(entry: &'static Entry, text: &str) -> Html {
    html! {
        <span key={entry.id} class="term" role="button" tabindex="0" data-term={entry.id} aria-expanded="false"
            aria-controls={POPUP_ID}>{ text }</span>
    }
}

/// Returns the element to focus after a change of `text` has removed or moved the focused `old_term`. That is the same
/// term if it still occurs, or else `text` itself, so that Tab continues from there.
pub(crate) fn successor(old_term: &Element, text: &Element) -> Element {
    let id = old_term.get_attribute("data-term").unwrap_or_default();
    text.query_selector(&format!("[data-term='{id}']")).ok().flatten().unwrap_or_else(|| {
        let _ = text.set_attribute("tabindex", "-1");
        text.clone()
    })
}

/// Renders the page's single pop-up, which defines the clicked or focused term. It stays open if that term disappears,
/// so that the user can finish reading.
#[component]
pub(crate) fn OpenEntry() -> Html {
    let node = use_node_ref();
    let term = use_state_eq(|| None::<Element>);
    use_effect_with((), {
        let show = term.setter();
        move |()| {
            let listeners = listen(move |term| show.set(term));
            move || drop(listeners)
        }
    });
    use_effect_with((*term).clone(), {
        let node = node.clone();
        move |term| {
            let term = term.clone();
            let listeners = term.clone().zip(node.cast::<Element>()).map(|(term, popup)| {
                let _ = term.set_attribute("aria-expanded", "true");
                position_popup(&popup, &term);
                ["scroll", "resize"].map(|name| {
                    let (popup, term) = (popup.clone(), term.clone());
                    let options = EventListenerOptions::run_in_capture_phase();
                    EventListener::new_with_options(&window(), name, options, move |_| position_popup(&popup, &term))
                })
            });
            move || {
                drop(listeners);
                if let Some(term) = term {
                    let _ = term.set_attribute("aria-expanded", "false");
                }
            }
        }
    });
    let entry = term.as_ref().and_then(|term| glossary::find(&term.get_attribute("data-term")?));
    html! {
        <div id={POPUP_ID} class="open-entry" aria-live="polite" ref={node}>
            if let Some(entry) = entry {
                <p key={entry.id}><b>{ entry.term }</b>{ " " }{ entry.meaning }</p>
            }
        </div>
    }
}

/// Installs listeners that call `show` with the term to define, or with `None` to close the pop-up. They listen on the
/// document, because a browser's translation feature may replace a term's element with a copy.
fn listen(show: impl Fn(Option<Element>) + 'static) -> [EventListener; 4] {
    let open_term = Rc::new(RefCell::new(None::<Element>));
    let show = Rc::new(show);
    let on = |name: &'static str, next_open_term: fn(&Event, Option<Element>) -> Option<Element>| {
        let (open_term, show) = (open_term.clone(), show.clone());
        let options = EventListenerOptions { passive: false, ..EventListenerOptions::run_in_capture_phase() };
        EventListener::new_with_options(&document(), name, options, move |event| {
            let term = next_open_term(event, open_term.take());
            open_term.replace(term.clone());
            show(term);
        })
    };
    [
        // Do not focus a term on mouse down: the focus would open the pop-up, and the click would close it again.
        on("mousedown", |event, open_term| {
            if closest(event, ".term").is_some() {
                event.prevent_default();
            }
            open_term
        }),
        on("click", |event, open_term| match closest(event, ".term") {
            Some(term) => toggled(term, open_term),
            None => closest(event, ".open-entry").and(open_term),
        }),
        on("focusin", |event, open_term| {
            closest(event, ".term").or_else(|| closest(event, ".explained").and(open_term))
        }),
        on("keydown", |event, open_term| {
            let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).unwrap_or_default();
            match (key.as_str(), closest(event, ".term")) {
                ("Escape", _) if open_term.is_some() => {
                    // Close only the pop-up, not the panel that contains the term.
                    event.stop_propagation();
                    None
                }
                ("Enter" | " ", Some(term)) => {
                    event.prevent_default();
                    toggled(term, open_term)
                }
                _ => open_term,
            }
        }),
    ]
}

/// Returns the open term after `term` is activated: `None` if it was already open.
fn toggled(term: Element, open_term: Option<Element>) -> Option<Element> {
    (open_term.as_ref() != Some(&term)).then_some(term)
}

/// Returns the nearest element around the target of `event` that matches `selector`.
pub(crate) fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// Positions the pop-up below its term, or above it if there is no space below.
pub(crate) fn position_popup(popup: &Element, term: &Element) {
    if !term.is_connected() {
        return;
    }
    let size = popup.get_bounding_client_rect();
    let anchor = term.get_bounding_client_rect();
    let root = document_element();
    let left = anchor.left().min(f64::from(root.client_width()) - size.width() - MARGIN).max(MARGIN);
    let fits_below = anchor.bottom() + size.height() + 2.0 * MARGIN <= f64::from(root.client_height());
    let top = if fits_below { anchor.bottom() + MARGIN } else { (anchor.top() - size.height() - MARGIN).max(MARGIN) };
    dom::set_style(popup, "left", &format!("{left:.0}px"));
    dom::set_style(popup, "top", &format!("{top:.0}px"));
}
