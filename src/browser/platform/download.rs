//! Saves generated content as a file, by clicking a temporary download link.

use gloo::utils::document;
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, HtmlElement, Url};

/// Downloads the text `content` as a file called `name`.
pub(crate) fn save(name: &str, content: &str) {
    let content = Array::of1(&JsValue::from_str(content));
    if let Ok(blob) = Blob::new_with_str_sequence(&content) {
        save_blob(name, &blob);
    }
}

/// Downloads the bytes of `blob` as a file called `name`.
pub(crate) fn save_blob(name: &str, blob: &Blob) {
    let Ok(url) = Url::create_object_url_with_blob(blob) else { return };
    let link = document().create_element("a").ok().and_then(|link| link.dyn_into::<HtmlElement>().ok());
    if let Some(link) = link {
        let _ = link.set_attribute("href", &url);
        let _ = link.set_attribute("download", name);
        link.click();
    }
    let _ = Url::revoke_object_url(&url);
}
