//! Wraps the browser's `localStorage` and `sessionStorage`.
//!
//! If `localStorage` rejects a write, as in a sandboxed iframe, the value is kept in memory until the page reloads.

use gloo::utils::window;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen::prelude::*;
use yew::{hook, use_effect_with, use_state};
use yewdux::{Dispatch, Store};

thread_local! {
    /// The entries that `localStorage` rejected.
    static MEMORY_FALLBACK: RefCell<BTreeMap<String, String>> = RefCell::default();
}

#[wasm_bindgen]
extern "C" {
    // Throws on a page without HTTPS, which has no `navigator.storage`.
    #[wasm_bindgen(catch, js_namespace = ["navigator", "storage"])]
    fn persist() -> Result<js_sys::Promise, JsValue>;
}

/// The number of writes to `localStorage`. All `App`s of a page share it, as they share the storage.
#[derive(Clone, Default, PartialEq, Store)]
struct Writes(u32);

/// Renders the component again after each write. A component that reads drafts or progress must call this.
#[hook]
pub fn use_storage() {
    let seen = use_state(|| 0);
    use_effect_with((), move |()| {
        let subscription = Dispatch::<Writes>::global().subscribe_silent(move |writes: Rc<Writes>| seen.set(writes.0));
        move || drop(subscription)
    });
}

/// Asks the browser not to evict the stored data. The browser may decline, or prompt the visitor.
pub fn ask_to_persist() {
    if let Ok(request) = persist() {
        yew::platform::spawn_local(async { _ = wasm_bindgen_futures::JsFuture::from(request).await });
    }
}

/// Returns the value last written under `key`.
pub fn read(key: &str) -> Option<String> {
    let fallback = MEMORY_FALLBACK.with_borrow(|fallback| fallback.get(key).cloned());
    fallback.or_else(|| window().local_storage().ok()??.get_item(key).ok()?)
}

/// Writes a value to `localStorage`, or to memory if that fails.
pub fn write(key: &str, value: &str) {
    let stored = window().local_storage().ok().flatten().is_some_and(|storage| storage.set_item(key, value).is_ok());
    MEMORY_FALLBACK.with_borrow_mut(|fallback| {
        if stored { fallback.remove(key) } else { fallback.insert(key.to_owned(), value.to_owned()) }
    });
    Dispatch::<Writes>::global().reduce_mut(|writes| writes.0 += 1);
}

/// Deletes the value under `key`.
pub fn remove(key: &str) {
    MEMORY_FALLBACK.with_borrow_mut(|fallback| fallback.remove(key));
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.remove_item(key);
    }
}

/// Returns whether the value last written under `key` will survive a reload.
pub fn is_persisted(key: &str) -> bool {
    MEMORY_FALLBACK.with_borrow(|fallback| !fallback.contains_key(key))
}

/// Reads a value from this tab's `sessionStorage`.
pub fn read_in_tab(key: &str) -> Option<String> {
    window().session_storage().ok()??.get_item(key).ok()?
}

/// Writes a value to this tab's `sessionStorage`, and ignores a failure.
pub fn write_in_tab(key: &str, value: &str) {
    if let Ok(Some(storage)) = window().session_storage() {
        let _ = storage.set_item(key, value);
    }
}
