//! Asks a function in JavaScript for the files that a collection names.

use super::text_or_object;
use crate::files::sentence;
use consensus_presentation::collection::Place;
use js_sys::Function;
use wasm_bindgen::prelude::*;

/// Returns what `find(path, shipped)` returns for a place. An error is one sentence.
pub(super) fn ask(find: &Function, place: &Place) -> Result<Option<String>, String> {
    let content = find.call2(&JsValue::NULL, &place.path.as_str().into(), &place.shipped.into());
    let content = content.map_err(|error| match error.is_instance_of::<js_sys::Error>() {
        true => sentence(error),
        false => format!("the option files failed for {}", place.path),
    })?;
    let text = (!content.is_undefined()).then(|| text_or_object(&content, "expected the content of a file"));
    text.transpose().map_err(|error| format!("{}: {}", place.path, sentence(error.into())))
}
