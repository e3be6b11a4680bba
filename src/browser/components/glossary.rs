//! The glossary on the page: sentences with their terms marked, and the entry that a term opens.

use crate::dom;
use consensus_presentation::glossary::{self, Entry, words};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{document, document_element, window};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The id of the element that shows the open entry.
const OPEN_ENTRY: &str = "open-entry";
/// The distance of the open entry from its term and from the edges of the window, px.
const MARGIN: f64 = 8.0;

#[derive(Clone, PartialEq, Properties)]
pub struct ExplainedProps {
    pub text: AttrValue,
    /// The text that stands before this one. Its terms are not marked again.
    #[prop_or_default]
    pub before: AttrValue,
}

/// A text with its terms marked. It must not stand inside a button: see [`Terms`].
#[component]
pub fn Explained(ExplainedProps { text, before }: &ExplainedProps) -> Html {
    // With these keys, a term keeps its element and the focus while the text around it changes.
    let mut previous = "";
    let pieces = glossary::mark(text, before).into_iter().map(|piece| match piece.entry {
        Some(entry) => {
            previous = entry.id;
            term(entry, piece.text)
        }
        None => html! { <key={format!("after {previous}")}>{ piece.text }</> },
    });
    html! { <span class="explained">{ for pieces }</span> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct TermsProps {
    pub text: AttrValue,
}

/// The terms of a text in a line of their own. This is for the text of cards, since a button cannot contain a button.
#[component]
pub fn Terms(TermsProps { text }: &TermsProps) -> Html {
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

/// Returns a marked term. A `button` element would neither wrap nor be translated as a part of its sentence.
fn term(entry: &'static Entry, text: &str) -> Html {
    html! {
        <span key={entry.id} class="term" role="button" tabindex="0" data-term={entry.id} aria-expanded="false"
            aria-controls={OPEN_ENTRY}>{ text }</span>
    }
}

/// Returns the element that takes the focus when a change of its text has removed or moved the term `lost`: the same term,
/// or else the text, from which the tab key goes on.
pub fn successor(lost: &Element, text: &Element) -> Element {
    let id = lost.get_attribute("data-term").unwrap_or_default();
    text.query_selector(&format!("[data-term='{id}']")).ok().flatten().unwrap_or_else(|| {
        let _ = text.set_attribute("tabindex", "-1");
        text.clone()
    })
}

/// The entry of the term that was tapped or has the focus. It stays open when its term leaves the page, so that the reader
/// can finish. The page has one, and it serves all terms.
#[component]
pub fn OpenEntry() -> Html {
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
            let listeners = term.clone().zip(node.cast::<Element>()).map(|(term, entry)| {
                let _ = term.set_attribute("aria-expanded", "true");
                place(&entry, &term);
                ["scroll", "resize"].map(|name| {
                    let (entry, term) = (entry.clone(), term.clone());
                    let options = EventListenerOptions::run_in_capture_phase();
                    EventListener::new_with_options(&window(), name, options, move |_| place(&entry, &term))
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
        <div id={OPEN_ENTRY} class="open-entry" aria-live="polite" ref={node}>
            if let Some(entry) = entry {
                <p key={entry.id}><b>{ entry.term }</b>{ " " }{ entry.meaning }</p>
            }
        </div>
    }
}

/// Calls `show` with the term whose entry is to be open. The listeners are on the document, because a translator may replace
/// a term by a copy.
fn listen(show: impl Fn(Option<Element>) + 'static) -> [EventListener; 4] {
    let open = Rc::new(RefCell::new(None::<Element>));
    let show = Rc::new(show);
    let on = |name: &'static str, next: fn(&Event, Option<Element>) -> Option<Element>| {
        let (open, show) = (open.clone(), show.clone());
        let options = EventListenerOptions { passive: false, ..EventListenerOptions::run_in_capture_phase() };
        EventListener::new_with_options(&document(), name, options, move |event| {
            let term = next(event, open.take());
            open.replace(term.clone());
            show(term);
        })
    };
    [
        // A term that is pressed takes no focus, so that the click alone decides whether its entry opens or closes.
        on("mousedown", |event, open| {
            if closest(event, ".term").is_some() {
                event.prevent_default();
            }
            open
        }),
        on("click", |event, open| match closest(event, ".term") {
            Some(term) => toggled(term, open),
            None => closest(event, ".open-entry").and(open),
        }),
        on("focusin", |event, open| closest(event, ".term").or_else(|| closest(event, ".explained").and(open))),
        on("keydown", |event, open| {
            let key = event.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key).unwrap_or_default();
            match (key.as_str(), closest(event, ".term")) {
                ("Escape", _) if open.is_some() => {
                    // It closes the entry, and not the panel around its term.
                    event.stop_propagation();
                    None
                }
                ("Enter" | " ", Some(term)) => {
                    event.prevent_default();
                    toggled(term, open)
                }
                _ => open,
            }
        }),
    ]
}

fn toggled(term: Element, open: Option<Element>) -> Option<Element> {
    (open.as_ref() != Some(&term)).then_some(term)
}

fn closest(event: &Event, selector: &str) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?
}

/// Puts the open entry below its term, or above it if the window has no room below.
fn place(entry: &Element, term: &Element) {
    if !term.is_connected() {
        return;
    }
    let (own, anchor, root) = (entry.get_bounding_client_rect(), term.get_bounding_client_rect(), document_element());
    let left = anchor.left().min(f64::from(root.client_width()) - own.width() - MARGIN).max(MARGIN);
    let fits = anchor.bottom() + own.height() + 2.0 * MARGIN <= f64::from(root.client_height());
    let top = if fits { anchor.bottom() + MARGIN } else { (anchor.top() - own.height() - MARGIN).max(MARGIN) };
    dom::set_style(entry, "left", &format!("{left:.0}px"));
    dom::set_style(entry, "top", &format!("{top:.0}px"));
}
