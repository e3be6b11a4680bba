//! The page. A worker loads the same program to run the checker.

#[cfg(target_arch = "wasm32")]
fn main() {
    use wasm_bindgen::JsCast;
    if let Ok(worker) = js_sys::global().dyn_into::<web_sys::DedicatedWorkerGlobalScope>() {
        return consensus_playground::checker::serve(worker);
    }
    // Node, or another page that imports `playground.js`, uses the JavaScript interface only. That page may have an `#app` too.
    let document = web_sys::window().and_then(|window| window.document());
    if document.is_some_and(|document| matches!(document.query_selector("#app[data-playground]"), Ok(Some(_)))) {
        consensus_playground::start();
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    println!("The page runs in a browser: `trunk serve` builds and serves it.");
}
