//! Tells scripts around the page where the visitor is and what is finished: the launcher of a SCORM package listens.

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
pub fn announce(detail: &Value) {
    let options = JSON::parse(&format!(r#"{{"detail":{detail}}}"#)).unwrap_or_default();
    let _ = window().dispatch_event(&CustomEvent::new("playground-result", &options));
}

/// Dispatches the event `playground-address` on the window. Browsers have none for a page's own change of its address.
pub fn announce_address() {
    let _ = window().dispatch_event(&CustomEvent::new("playground-address", &JsValue::UNDEFINED));
}
