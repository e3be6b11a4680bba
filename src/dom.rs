//! Access to the browser that `gloo` does not cover.

use gloo::timers::callback::Timeout;
use gloo::utils::{document_element, window};
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Returns the milliseconds since the page was opened.
pub fn now() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Returns whether a media query matches.
pub fn media_matches(query: &str) -> bool {
    window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// Returns whether the visitor prefers reduced motion.
pub fn reduced_motion() -> bool {
    media_matches("(prefers-reduced-motion: reduce)")
}

/// Sets an attribute of the `html` element, or removes it.
pub fn set_root_attribute(name: &str, value: Option<&str>) {
    let root = document_element();
    let _ = match value {
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

/// Returns a random seed of at most five digits, which a person can dictate.
pub fn random_seed() -> u64 {
    getrandom::u64().unwrap_or(1) % 100_000
}

/// Returns the part of the address from its `#` on.
pub fn hash() -> String {
    window().location().hash().unwrap_or_default()
}

/// Returns what the present entry of the browser's history says about the screen. It is empty for the run.
pub fn screen_in_history() -> String {
    history_state().as_string().unwrap_or_default()
}

fn history_state() -> JsValue {
    window().history().and_then(|history| history.state()).unwrap_or_default()
}

/// Shows the page from its beginning.
pub fn scroll_to_top() {
    window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// Replaces the part of the address from its `#` or its `?` on, without loading it. An embedded page stays
/// embedded.
pub fn replace_address(part: &str) {
    let part = match part.strip_prefix('?') {
        Some(query) if embedded() && !query.contains(EMBEDDED) => format!("?{EMBEDDED}&{query}"),
        _ => part.to_owned(),
    };
    if let Ok(history) = window().history() {
        keep_if_refused(&part, history.replace_state_with_url(&history_state(), "", Some(&part)));
    }
}

thread_local! {
    /// The parameters that the page has asked for in a frame that refuses to change its address.
    static REFUSED_SEARCH: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Keeps the parameters of an address that the browser has refused, so that the page still knows what it shows.
fn keep_if_refused(part: &str, outcome: Result<(), JsValue>) {
    if part.starts_with('?') {
        REFUSED_SEARCH.set(outcome.err().and(part.split('#').next()).map(str::to_owned));
    }
}

/// Adds an entry for the run to the browser's history, with another address from its `#` or its `?` on. An embedded page
/// replaces its address instead: the back button belongs to its host.
pub fn push_address(part: &str) {
    if embedded() {
        replace_address(part);
    } else if let Ok(history) = window().history() {
        keep_if_refused(part, history.push_state_with_url(&JsValue::NULL, "", Some(part)));
    }
}

/// Adds an entry for a screen to the browser's history, unless the page is embedded.
pub fn push_screen(name: &str) {
    if let (false, Ok(history)) = (embedded(), window().history()) {
        let _ = history.push_state(&name.into(), "");
    }
}

/// Returns what the page has stored in the browser under a name. Sandboxed frames have no storage.
pub fn stored(name: &str) -> Option<String> {
    window().local_storage().ok()??.get_item(name).ok()?
}

/// Stores a text in the browser, if it allows that.
pub fn store(name: &str, text: &str) {
    if let Ok(Some(storage)) = window().local_storage() {
        let _ = storage.set_item(name, text);
    }
}

/// Returns the last part of the page's path, which is empty where the address names a folder.
pub fn file_name() -> String {
    window().location().pathname().unwrap_or_default().rsplit('/').next().unwrap_or_default().to_owned()
}

/// Returns the part of the address from its `?` up to its `#`.
pub fn search() -> String {
    REFUSED_SEARCH.with_borrow(Clone::clone).unwrap_or_else(|| window().location().search().unwrap_or_default())
}

/// Returns the value of a parameter in the address, for instance of `view` in `?view=embed`.
pub fn parameter(name: &str) -> Option<String> {
    let value = escaped_parameter(name)?;
    Some(js_sys::decode_uri_component(&value).map_or(value, String::from))
}

/// Returns the value of a parameter as the address spells it.
pub fn escaped_parameter(name: &str) -> Option<String> {
    let search = search();
    let value = search.trim_start_matches('?').split('&').find_map(|part| part.strip_prefix(name)?.strip_prefix('='));
    value.map(str::to_owned)
}

/// The parameter of an embedded page.
pub const EMBEDDED: &str = "view=embed";

/// Returns whether the page may move the focus by itself. A frame must not take it from its host, which would scroll there.
pub fn may_take_focus() -> bool {
    !embedded() || gloo::utils::document().has_focus().unwrap_or(false)
}

/// Returns whether the address asks for the embedded view.
pub fn embedded() -> bool {
    parameter("view").as_deref() == Some("embed")
}

/// Sets a style property of an element. The content-security policy refuses `style` attributes in markup.
pub fn set_style(element: &Element, property: &str, value: &str) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.style().set_property(property, value);
    }
}

/// Returns a length that the style sheet gives to an element, px, and 0 if it is none.
pub fn pixels(element: &Element, property: &str) -> f64 {
    let style = window().get_computed_style(element).ok().flatten();
    let length =
        js_sys::parse_float(&style.and_then(|style| style.get_property_value(property).ok()).unwrap_or_default());
    if length.is_nan() { 0.0 } else { length }
}

/// Returns the size of an element's font, px.
pub fn font_size(element: &Element) -> f64 {
    pixels(element, "font-size")
}

/// Calls `advance` between frames until it returns false, each time for `slice_ms`. `publish` follows after each time.
#[hook]
pub fn use_slices(slice_ms: f64, advance: impl Fn() -> bool + 'static, publish: impl FnOnce() + 'static) {
    let turn = use_state(|| 0);
    use_effect_with(*turn, move |now| {
        let next = now + 1;
        let timer = Timeout::new(0, move || {
            let (started, mut more) = (self::now(), true);
            while more && self::now() - started < slice_ms {
                more = advance();
            }
            publish();
            if more {
                turn.set(next);
            }
        });
        move || drop(timer)
    });
}

/// Returns the size of an element in CSS pixels, and renders the component again when it changes.
#[hook]
pub fn use_size(node: &NodeRef) -> (f64, f64) {
    let size = use_state_eq(|| (0.0, 0.0));
    let (set, node) = (size.setter(), node.clone());
    use_effect_with((), move |()| {
        let element = node.cast::<Element>();
        let measured = element.clone();
        let measure = Closure::<dyn FnMut()>::new(move || {
            if let Some(element) = &measured {
                set.set((f64::from(element.client_width()), f64::from(element.client_height())));
            }
        });
        let observer = web_sys::ResizeObserver::new(measure.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, &element) {
            observer.observe(element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(measure);
        }
    });
    *size
}
