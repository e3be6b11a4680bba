//! Keeps the keyboard focus on the page.

use crate::dom;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use gloo::utils::document;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use web_sys::{Element, FocusOptions, HtmlElement, MutationObserver, MutationObserverInit};
use yew::prelude::*;

/// The element that had the focus last, and if it is in a list, its place among the list's buttons.
struct Focused {
    element: Element,
    list: Option<(Element, usize)>,
    /// For a term of the glossary: the text in which it stands.
    text: Option<Element>,
}

/// Moves the focus when the element that has it disappears, as some buttons do when they are pressed: to the button that
/// takes its place in its list, or else to *Run*, to *Play*, or to the heading.
#[hook]
pub fn use_focus_recovery(page: &NodeRef) {
    let page = page.clone();
    use_effect_with((), move |()| {
        let focused = Rc::new(RefCell::new(None::<Focused>));
        let set = focused.clone();
        let focus = EventListener::new(&document(), "focusin", move |event| {
            let element = event.target().and_then(|target| target.dyn_into::<Element>().ok());
            set.replace(element.map(Focused::new));
        });
        // Pressing something that takes no focus is not a loss.
        let forget = focused.clone();
        let press = EventListener::new(&document(), "pointerdown", move |_| {
            let forget = forget.clone();
            let check = move || {
                if has_no_focus() {
                    forget.replace(None);
                }
            };
            Timeout::new(0, check).forget();
        });
        let recover = Closure::<dyn FnMut()>::new(move || {
            let target = focused.borrow().as_ref().and_then(Focused::successor);
            if let Some(target) = target
                && dom::may_take_focus()
            {
                let options = FocusOptions::new();
                options.set_prevent_scroll(true);
                let _ = target.focus_with_options(&options);
            }
        });
        let observer = MutationObserver::new(recover.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(page)) = (&observer, page.get()) {
            let options = MutationObserverInit::new();
            options.set_child_list(true);
            options.set_subtree(true);
            let _ = observer.observe_with_options(&page, &options);
        }
        move || {
            observer.iter().for_each(MutationObserver::disconnect);
            drop((focus, press, recover));
        }
    });
}

fn has_no_focus() -> bool {
    document().active_element().is_none_or(|element| element.tag_name() == "BODY")
}

pub(super) fn buttons(list: &Element, selector: &str) -> Vec<HtmlElement> {
    let Ok(buttons) = list.query_selector_all(selector) else { return Vec::new() };
    (0..buttons.length()).filter_map(|i| buttons.item(i)?.dyn_into().ok()).collect()
}

impl Focused {
    fn new(element: Element) -> Focused {
        // Elsewhere, the button in the same place does something else.
        let list = element.closest("ul.messages, ul.tray").ok().flatten();
        let place = |list: &Element| buttons(list, "button").iter().position(|button| **button == element);
        let list = list.and_then(|list| place(&list).map(|place| (list, place)));
        let text = element.closest(".explained").ok().flatten().filter(|text| *text != element);
        Focused { element, list, text }
    }

    /// Returns the element that gets the focus, if this one has disappeared and no other one has the focus.
    fn successor(&self) -> Option<HtmlElement> {
        if !has_no_focus() {
            return None;
        }
        if let Some(text) = self.text.as_ref().filter(|text| text.is_connected()) {
            return super::glossary::successor(&self.element, text).dyn_into().ok();
        }
        if self.element.is_connected() {
            return None;
        }
        if let Some((list, place)) = self.list.as_ref().filter(|(list, _)| list.is_connected()) {
            let mut left = buttons(list, "button:enabled");
            if !left.is_empty() {
                return Some(left.swap_remove((*place).min(left.len() - 1)));
            }
        }
        let next = ["#run-code", "#play", "main h1"].into_iter().find_map(dom::find::<HtmlElement>)?;
        if next.tag_name() == "H1" {
            let _ = next.set_attribute("tabindex", "-1");
        }
        Some(next)
    }
}

/// Moves the focus into an element that has just opened, and back when it closes.
#[hook]
pub fn use_first_focus(node: &NodeRef) {
    let node = node.clone();
    use_effect_with((), move |()| {
        let before = document().active_element().and_then(|element| element.dyn_into::<HtmlElement>().ok());
        let first =
            node.cast::<Element>().and_then(|panel| panel.query_selector("[aria-pressed=true], button").ok()?);
        dom::focus(first.and_then(|first| first.dyn_into().ok()));
        move || {
            if has_no_focus() {
                dom::focus(before);
            }
        }
    });
}
