//! What the page keeps in the browser. What the browser refuses, as in a sandboxed frame, lasts until a reload.

use gloo::utils::window;
use std::cell::RefCell;
use std::collections::BTreeMap;
use wasm_bindgen::prelude::*;

thread_local! {
    static REFUSED: RefCell<BTreeMap<String, String>> = RefCell::default();
}

#[wasm_bindgen]
extern "C" {
    // It throws on a page without HTTPS, which has no `navigator.storage`.
    #[wasm_bindgen(catch, js_namespace = ["navigator", "storage"])]
    fn persist() -> Result<js_sys::Promise, JsValue>;
}

/// Asks the browser not to delete the storage by itself. It may refuse, or ask the visitor.
pub fn ask_to_persist() {
    if let Ok(answer) = persist() {
        yew::platform::spawn_local(async { _ = wasm_bindgen_futures::JsFuture::from(answer).await });
    }
}

/// Returns what is kept under a name.
pub fn read(name: &str) -> Option<String> {
    let refused = REFUSED.with_borrow(|refused| refused.get(name).cloned());
    refused.or_else(|| window().local_storage().ok()??.get_item(name).ok()?)
}

/// Keeps a text under a name.
pub fn write(name: &str, text: &str) {
    let stored = window().local_storage().ok().flatten().is_some_and(|storage| storage.set_item(name, text).is_ok());
    REFUSED.with_borrow_mut(|refused| {
        if stored { refused.remove(name) } else { refused.insert(name.to_owned(), text.to_owned()) }
    });
}

/// Forgets what is kept under a name.
pub fn remove(name: &str) {
    REFUSED.with_borrow_mut(|refused| refused.remove(name));
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.remove_item(name);
    }
}

/// Returns whether what was last written under a name will survive a reload.
pub fn lasts(name: &str) -> bool {
    REFUSED.with_borrow(|refused| !refused.contains_key(name))
}

/// Returns what is kept under a name for as long as this tab is open.
pub fn read_in_tab(name: &str) -> Option<String> {
    window().session_storage().ok()??.get_item(name).ok()?
}

/// Keeps a text for as long as this tab is open, if the browser allows that.
pub fn write_in_tab(name: &str, text: &str) {
    if let Ok(Some(storage)) = window().session_storage() {
        let _ = storage.set_item(name, text);
    }
}
