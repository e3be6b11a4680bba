//! Access to the browser that `gloo` does not cover.

use gloo::timers::callback::Timeout;
use gloo::utils::{document, document_element, window};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::*;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlSelectElement, ResizeObserver, ScrollLogicalPosition};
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

/// Shows the page from its beginning.
pub fn scroll_to_top() {
    window().scroll_to_with_x_and_y(0.0, 0.0);
}

/// Returns whether the page may move the focus by itself. A frame must not take it from its host, which would scroll there.
pub fn may_take_focus() -> bool {
    !crate::address::embedded() || document().has_focus().unwrap_or(false)
}

/// Returns the first element of the page that matches a selector.
pub fn find<T: JsCast>(selector: &str) -> Option<T> {
    document().query_selector(selector).ok()??.dyn_into().ok()
}

/// Moves the focus to an element, if there is one.
pub fn focus(element: Option<HtmlElement>) {
    let _ = element.map(|element| element.focus());
}

/// Ignores the second click of a double click: it was meant for the button that was in this place before.
pub fn unless_repeated(act: impl Fn()) -> impl Fn(MouseEvent) {
    move |event| {
        if event.detail() < 2 {
            act();
        }
    }
}

/// Returns the value of the field, the text area or the menu that has sent an event.
pub fn value(event: &Event) -> String {
    js_sys::Reflect::get(&event.target().into(), &"value".into())
        .ok()
        .and_then(|text| text.as_string())
        .unwrap_or_default()
}

/// Returns whether the box that has sent an event is ticked.
pub fn checked(event: &Event) -> bool {
    event.target_unchecked_into::<HtmlInputElement>().checked()
}

/// Returns the place of the chosen option in the menu that has sent an event.
pub fn chosen(event: &Event) -> usize {
    event.target_unchecked_into::<HtmlSelectElement>().selected_index() as usize
}

/// Returns the listener that sets a state to what `read` finds in each event.
pub fn bind<T: 'static, E: AsRef<Event>>(state: &UseStateHandle<T>, read: fn(&Event) -> T) -> Callback<E> {
    let state = state.setter();
    Callback::from(move |event: E| state.set(read(event.as_ref())))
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

/// Lets the page work before a long task goes on. A timer would be slowed down in a tab that is out of sight.
pub async fn next_turn() {
    let channel = web_sys::MessageChannel::new().expect("a channel");
    let message = js_sys::Promise::new(&mut |arrived, _| channel.port1().set_onmessage(Some(&arrived)));
    let _ = channel.port2().post_message(&JsValue::NULL);
    let _ = wasm_bindgen_futures::JsFuture::from(message).await;
    channel.port1().close();
}

/// Scrolls an element into view once it is rendered. `at_top`: it goes to the top even if it is in view already.
pub fn reveal(selector: String, at_top: bool) {
    let scroll = Closure::once_into_js(move || {
        if let Some(element) = find::<Element>(&selector) {
            let options = web_sys::ScrollIntoViewOptions::new();
            options.set_block(if at_top { ScrollLogicalPosition::Start } else { ScrollLogicalPosition::Nearest });
            element.scroll_into_view_with_scroll_into_view_options(&options);
        }
    });
    let _ = window().request_animation_frame(scroll.unchecked_ref());
}

/// The greatest number of frames for which [`point_at`] waits for its element.
const POINTING_FRAMES: u32 = 120;

/// Gives the focus to an element of a screen that is about to open, which also brings it into view.
pub fn point_at(selector: String) {
    yew::platform::spawn_local(async move {
        for waited in 1..=POINTING_FRAMES {
            let frame = js_sys::Promise::new(&mut |drawn, _| _ = window().request_animation_frame(&drawn));
            let _ = wasm_bindgen_futures::JsFuture::from(frame).await;
            // The screen is rendered in the first frame, and what it shows of the run in the second. A busy machine needs more.
            if waited >= 3 {
                focus(find(&selector));
                if find::<HtmlElement>(&format!("{selector}:focus")).is_some() {
                    break;
                }
            }
        }
    });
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
        on_resize(&node, move |element| set.set((element.client_width().into(), element.client_height().into())))
    });
    *size
}

/// Calls `report` whenever the size of an element changes. Returns the function that ends this.
pub fn on_resize<R: Fn(&Element) + 'static>(node: &NodeRef, report: R) -> impl FnOnce() + use<R> {
    let (element, own) = (node.cast::<Element>(), node.clone());
    let report = Closure::<dyn FnMut()>::new(move || own.cast().iter().for_each(&report));
    let observer = ResizeObserver::new(report.as_ref().unchecked_ref()).ok();
    observer.iter().zip(&element).for_each(|(observer, element)| observer.observe(element));
    move || {
        observer.iter().for_each(ResizeObserver::disconnect);
        drop(report);
    }
}
