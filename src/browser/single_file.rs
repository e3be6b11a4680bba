//! The playground as one HTML file, with or without a course.

use crate::files;
use consensus_presentation::authoring::Draft;
use consensus_presentation::collection::names;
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

async fn module() -> Result<Download, String> {
    Ok(JsFuture::from(files::load("download.js")).await.map_err(files::sentence)?.unchecked_into())
}

/// Offers the single file for download. An error is a sentence.
pub async fn save() -> Result<(), String> {
    JsFuture::from(module().await?.save()).await.map(drop).map_err(files::sentence)
}

/// Offers the students' copy of a course for download, as one file or as a folder. Returns the name of the file. An error is
/// a sentence.
pub async fn save_course(course: &Draft, folder: bool) -> Result<String, String> {
    let text = &course.file.to_string();
    let places = names(&course.file).into_iter().flat_map(|name| name.places());
    let shipped = places.filter(|place| place.shipped).map(|place| place.path).collect();
    let saved = module().await?.save_course(course.file_name().trim_end_matches(".json"), text, shipped, folder);
    Ok(JsFuture::from(saved).await.map_err(files::sentence)?.as_string().unwrap_or_default())
}

/// Returns the text of the collection in a file that [`save_course`] has saved. An error is a sentence.
pub async fn course_in(bytes: &[u8]) -> Result<Option<String>, String> {
    Ok(module().await?.course_in(bytes))
}
