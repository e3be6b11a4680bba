//! Replaces the page with an error panel when the WebAssembly program crashes.
//!
//! The panel links to the simulation run that was on screen, so that the visitor can reopen it.

use super::address;
use consensus_simulation::scenario::{Recording, link};
use consensus_views::labels::panic_panel;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use js_sys::Reflect;
use std::cell::{Cell, RefCell};
use wasm_bindgen::prelude::*;
use web_sys::Element;

thread_local! {
    static RECORDING: RefCell<Option<Recording>> = const { RefCell::new(None) };
    static CURSOR: Cell<u32> = const { Cell::new(0) };
    static CRASHED: Cell<bool> = const { Cell::new(false) };
}

/// Remembers the run for the panel's link.
pub(crate) fn remember_run(recording: Recording) {
    RECORDING.with(|stored| *stored.borrow_mut() = Some(recording));
}

/// Remembers how many events of the run have been played, so that the link opens at the same moment.
pub(crate) fn remember_cursor(event: u32) {
    CURSOR.set(event);
}

/// Installs listeners that show the panel on the first uncaught WebAssembly error: a panic, a stack overflow or running
/// out of memory. After such an error, the program's state cannot be trusted.
pub(crate) fn watch() {
    for (event_name, property) in [("error", "error"), ("unhandledrejection", "reason")] {
        EventListener::new(&window(), event_name, move |event| {
            let error = Reflect::get(event, &property.into()).unwrap_or_default();
            let stack = Reflect::get(&error, &"stack".into()).ok().and_then(|stack| stack.as_string());
            let Some(stack) = stack.filter(|stack| stack.contains("wasm")) else { return };
            if !CRASHED.replace(true) {
                let error: js_sys::Error = error.unchecked_into();
                show(&format!("{}\n{stack}", error.to_string()));
            }
        })
        .forget();
    }
}

/// Builds the panel without Yew, which may be what has crashed.
fn show(details: &str) -> Option<()> {
    let root = document().get_element_by_id("app")?;
    let run_button =
        run_link().and_then(|url| element("a", "button", panic_panel::LINK, &[("href", &url), ("target", "_blank")]));
    let children = [
        element("h1", "", panic_panel::TITLE, &[]),
        element("p", "", panic_panel::NOTE, &[]),
        run_button,
        // A sandboxed frame may be unable to open a tab, so the link can also be copied.
        run_link().and_then(|link| {
            let url = address::public_page() + &link;
            element("input", "", "", &[("value", &url), ("readonly", ""), ("aria-label", "Link to the run")])
        }),
        element("a", "button", panic_panel::RELOAD, &[("href", "?")]),
        element("pre", "", details, &[]),
    ];
    let main = element("main", "crash", "", &[])?;
    let panel = element("section", "", "", &[("role", "alert")])?;
    for child in children.into_iter().flatten() {
        panel.append_child(&child).ok()?;
    }
    main.append_child(&panel).ok()?;
    root.set_text_content(None);
    root.append_child(&main).ok()?;
    Some(())
}

fn element(tag: &str, class: &str, text: &str, attributes: &[(&str, &str)]) -> Option<Element> {
    let element = document().create_element(tag).ok()?;
    element.set_class_name(class);
    element.set_text_content(Some(text));
    for (name, value) in attributes {
        element.set_attribute(name, value).ok()?;
    }
    Some(element)
}

/// Returns the link to the run at the last event that the page showed.
fn run_link() -> Option<String> {
    let recording = RECORDING.with(|stored| stored.try_borrow().ok()?.clone())?;
    link::encode_long(&Recording { cursor: Some(CURSOR.get().into()), ..recording }).ok()
}
