//! Loads the files that a *collection* (a lecturer's list of lessons and homework) refers to, through a JavaScript
//! callback.

use super::read_text_or_json;
use crate::browser::platform::files;
use consensus_teaching::collection::FileLocation;
use js_sys::Function;
use wasm_bindgen::prelude::*;

/// Calls `find(path, shipped)` for one candidate location, and returns the file's text, or `None` if the callback
/// returns `undefined`. `shipped` says whether the path refers to one of the playground's built-in files.
pub(super) fn load_file(find: &Function, location: &FileLocation) -> Result<Option<String>, String> {
    let path = location.path.as_str();
    let content = match find.call2(&JsValue::NULL, &path.into(), &location.shipped.into()) {
        Ok(content) => content,
        Err(thrown) if thrown.is_instance_of::<js_sys::Error>() => return Err(files::error_message(thrown)),
        Err(_) => return Err(format!("the option files failed for {path}")),
    };
    if content.is_undefined() {
        return Ok(None);
    }
    let text = read_text_or_json(&content, "expected the content of a file")
        .map_err(|cause| format!("{path}: {}", files::error_message(cause.into())))?;
    Ok(Some(text))
}
