//! The two parts of the workbench that are written in JavaScript: the editor and the interpreter. Both are loaded on demand.

use crate::files;
use crate::js::workbench::HostInterpreter;
use js_sys::{Array, Promise};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::Node;

#[wasm_bindgen]
extern "C" {
    /// A module of `www/scripts/`.
    type Module;

    #[wasm_bindgen(method, js_name = createInterpreter)]
    fn create_interpreter(this: &Module, program: &JsValue) -> Promise;

    #[wasm_bindgen(method, js_name = createEditor)]
    fn create_editor(this: &Module, on_edit: &JsValue, on_run: &JsValue) -> Editor;

    /// The class in `www/scripts/editor/editor.js`, which describes its methods.
    #[derive(Clone, PartialEq)]
    pub type Editor;

    #[wasm_bindgen(method, getter)]
    pub fn element(this: &Editor) -> Node;

    #[wasm_bindgen(method, getter)]
    pub fn text(this: &Editor) -> String;

    #[wasm_bindgen(method)]
    pub fn open(this: &Editor, text: &str, read_only: bool);

    #[wasm_bindgen(method)]
    pub fn replace(this: &Editor, text: &str);

    #[wasm_bindgen(method)]
    pub fn light(this: &Editor, handler: Option<&str>, label: &str, line: Option<u32>, scroll: bool);

    #[wasm_bindgen(method, js_name = goTo)]
    pub fn go_to(this: &Editor, line: u32);
}

/// Installs the interpreter, and returns the editor. An error is one sentence.
pub async fn load(on_edit: impl Fn(String) + 'static, on_run: impl Fn() + 'static) -> Result<Editor, String> {
    let parts = Array::of3(&files::load("editor.js"), &files::load("interpreter.js"), &files::file("interpreter.wasm"));
    let parts: Array = JsFuture::from(Promise::all(&parts)).await.map_err(files::sentence)?.unchecked_into();
    let interpreter = parts.get(1).unchecked_into::<Module>().create_interpreter(&parts.get(2));
    let interpreter: HostInterpreter = JsFuture::from(interpreter).await.map_err(files::sentence)?.unchecked_into();
    consensus_workbench::install(Box::new(interpreter));
    let on_edit = Closure::<dyn Fn(String)>::new(on_edit).into_js_value();
    let on_run = Closure::<dyn Fn()>::new(on_run).into_js_value();
    Ok(parts.get(0).unchecked_into::<Module>().create_editor(&on_edit, &on_run))
}
