//! Reports the visitor's results and navigation as DOM events.
//!
//! The launcher of a SCORM package listens to these events, and passes them on to the learning platform.

use gloo::utils::window;
use js_sys::JSON;
use serde_json::Value;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(extends = web_sys::Event)]
    type CustomEvent;

    #[wasm_bindgen(constructor)]
    fn new(name: &str, options: &JsValue) -> CustomEvent;
}

/// Dispatches the event `playground-result` on the window. `www/scripts/scorm/launcher.js` describes its `detail`.
pub(crate) fn announce(detail: &Value) {
    let options = JSON::parse(&format!(r#"{{"detail":{detail}}}"#)).unwrap_or_default();
    let _ = window().dispatch_event(&CustomEvent::new("playground-result", &options));
}

/// Dispatches the event `playground-address` on the window. Browsers fire no event when a page changes its own URL
/// through the History API.
pub(crate) fn announce_address() {
    let _ = window().dispatch_event(&CustomEvent::new("playground-address", &JsValue::UNDEFINED));
}
