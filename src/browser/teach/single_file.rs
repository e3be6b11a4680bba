//! Downloads the playground as one self-contained HTML file, optionally with a lecturer's course inside.
//!
//! A JavaScript module, loaded on demand, builds the file. Errors are messages for the user.

use crate::browser::platform::files::{self, JavaScriptError};
use consensus_teaching::authoring::Draft;
use consensus_teaching::collection::names;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    /// The module `www/scripts/download/index.js`.
    type Download;

    #[wasm_bindgen(method)]
    fn save(this: &Download) -> Promise;

    #[wasm_bindgen(method, js_name = saveCourse)]
    fn save_course(this: &Download, name: &str, course: &str, shipped: Vec<String>, folder: bool) -> Promise;

    #[wasm_bindgen(method, js_name = courseIn)]
    fn course_in(this: &Download, bytes: &[u8]) -> Option<String>;
}

async fn load_module() -> Result<Download, JavaScriptError> {
    let module = JsFuture::from(files::load("download.js")).await.map_err(JavaScriptError::new)?;
    Ok(module.unchecked_into())
}

/// Downloads the playground without a lecturer's course.
pub(super) async fn save() -> Result<(), JavaScriptError> {
    let saving = load_module().await?.save();
    JsFuture::from(saving).await.map_err(JavaScriptError::new)?;
    Ok(())
}

/// Downloads the students' copy of a course, as one HTML file or, if `folder` is set, as a zipped folder. Returns the
/// file name.
pub(super) async fn save_course(course: &Draft, folder: bool) -> Result<String, JavaScriptError> {
    let json = course.file.to_string();
    // The download must include the built-in files that the course refers to.
    let locations = names(&course.file).into_iter().flat_map(|name| name.locations());
    let built_in_paths = locations.filter(|location| location.shipped).map(|location| location.path).collect();
    let module = load_module().await?;
    let saving = module.save_course(course.file_name().trim_end_matches(".json"), &json, built_in_paths, folder);
    let file_name = JsFuture::from(saving).await.map_err(JavaScriptError::new)?;
    Ok(file_name.as_string().unwrap_or_default())
}

/// Extracts the course's JSON from a file that [`save_course`] produced. Returns `None` if the file has no course.
pub(super) async fn course_in(bytes: &[u8]) -> Result<Option<String>, JavaScriptError> {
    Ok(load_module().await?.course_in(bytes))
}
