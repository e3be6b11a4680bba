//! The panel that replaces the page when the program stops in the middle of its work. It links to the run.

use consensus_engine::scenario::{Recording, link};
use consensus_presentation::labels::panic_panel;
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
pub fn remember_run(recording: Recording) {
    RECORDING.with(|last| *last.borrow_mut() = Some(recording));
}

/// Remembers the number of events that the page shows.
pub fn remember_cursor(event: u32) {
    CURSOR.set(event);
}

/// Shows the panel when an error leaves the program: a panic, an exhausted stack or exhausted memory. After that, no
/// part of the program can be trusted any more.
pub fn watch() {
    for (event, property) in [("error", "error"), ("unhandledrejection", "reason")] {
        EventListener::new(&window(), event, move |event| {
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
    let link = link().map(|link| element("a", "button", panic_panel::LINK, &[("href", &link), ("target", "_blank")]));
    let parts = [
        Some(element("h1", "", panic_panel::TITLE, &[])),
        Some(element("p", "", panic_panel::NOTE, &[])),
        link,
        Some(element("a", "button", panic_panel::RELOAD, &[("href", "?")])),
        Some(element("pre", "", details, &[])),
    ];
    let main = element("main", "crash", "", &[])?;
    let panel = element("section", "", "", &[("role", "alert")])?;
    for part in parts.into_iter().flatten().flatten() {
        panel.append_child(&part).ok()?;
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
fn link() -> Option<String> {
    let recording = RECORDING.with(|last| last.try_borrow().ok()?.clone())?;
    link::encode(&Recording { cursor: Some(CURSOR.get().into()), ..recording }).ok()
}
