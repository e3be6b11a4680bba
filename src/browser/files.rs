//! The site's own files, through `www/scripts/files.js`: on a host, offline and in the single file, on the page and in its worker.

use js_sys::Promise;
use wasm_bindgen::prelude::*;
use web_sys::Worker;

// They throw where the program was started without `files.js`.
#[wasm_bindgen(js_namespace = playgroundFiles)]
extern "C" {
    #[wasm_bindgen(catch, js_name = file)]
    fn try_file(name: &str) -> Result<Promise, JsValue>;

    #[wasm_bindgen(catch, js_name = copy)]
    fn try_copy(name: &str) -> Result<Promise, JsValue>;

    #[wasm_bindgen(catch, js_name = load)]
    fn try_load(name: &str) -> Result<Promise, JsValue>;

    #[wasm_bindgen(catch, js_name = worker)]
    fn try_worker() -> Result<Worker, JsValue>;
}

/// Starts to fetch a file such as `lessons/paxos.json`. The promise gives a `Response`.
pub fn file(name: &str) -> Promise {
    try_file(name).unwrap_or_else(|error| Promise::reject(&error))
}

/// Starts to get a shipped lesson or challenge as it was built. One request serves all of them.
pub(crate) fn copy(name: &str) -> Promise {
    try_copy(name).unwrap_or_else(|_| file(name))
}

/// Starts to import a bundle such as `editor.js`. The promise gives the module.
pub fn load(name: &str) -> Promise {
    try_load(name).unwrap_or_else(|error| Promise::reject(&error))
}

/// Starts the checker's worker. Returns `None` if the browser refuses: a sandboxed frame has no workers.
pub(crate) fn worker() -> Option<Worker> {
    try_worker().ok()
}

/// Returns the sentence with which [`file()`] or [`load`] was rejected.
pub fn sentence(error: JsValue) -> String {
    error.unchecked_into::<js_sys::Error>().message().into()
}
