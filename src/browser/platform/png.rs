//! Downloads an image as a PNG file, or a series of slides as a zip archive of PNG files.

use super::download;
use super::files::{self, JavaScriptError};
use consensus_figures::figure::png_scale;
use gloo::utils::document;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, HtmlCanvasElement};
use yew::NodeRef;

#[wasm_bindgen]
extern "C" {
    type Image;
    #[wasm_bindgen(method)]
    fn decode(this: &Image) -> Promise;
    #[wasm_bindgen(method, getter, js_name = naturalWidth)]
    fn width(this: &Image) -> f64;
    #[wasm_bindgen(method, getter, js_name = naturalHeight)]
    fn height(this: &Image) -> f64;

    type Context;
    #[wasm_bindgen(method, catch, js_name = drawImage)]
    fn draw(this: &Context, image: &Image, x: u32, y: u32, width: u32, height: u32) -> Result<(), JsValue>;

    /// The module `www/scripts/download/index.js`.
    type Archives;
    #[wasm_bindgen(method, js_name = zipSlides)]
    fn zip_slides(this: &Archives, name: &str, slides: Vec<String>) -> Promise;
}

/// Converts 16:9 SVG documents to numbered PNG files, and downloads them as `<name>.zip`. An error is a message for the
/// user.
pub(crate) async fn save_slides(name: &str, slides: Vec<String>) -> Result<(), JavaScriptError> {
    let module: Archives =
        JsFuture::from(files::load("download.js")).await.map_err(JavaScriptError::new)?.unchecked_into();
    let zip = JsFuture::from(module.zip_slides(name, slides)).await.map_err(JavaScriptError::new)?;
    download::save_blob(&format!("{name}.zip"), zip.unchecked_ref());
    Ok(())
}

/// Offers the `img` element `image` for download. Returns `None` if the browser cannot draw it.
pub(crate) async fn save(name: &str, image: &NodeRef) -> Option<()> {
    let image: Image = image.get()?.unchecked_into();
    JsFuture::from(image.decode()).await.ok()?;
    let scale = png_scale(image.width(), image.height());
    let (width, height) = ((image.width() * scale) as u32, (image.height() * scale) as u32);
    let canvas: HtmlCanvasElement = document().create_element("canvas").ok()?.unchecked_into();
    canvas.set_width(width);
    canvas.set_height(height);
    let context: Context = canvas.get_context("2d").ok()??.unchecked_into();
    context.draw(&image, 0, 0, width, height).ok()?;
    let name = name.to_owned();
    let on_encoded = Closure::once_into_js(move |blob: JsValue| {
        if let Some(blob) = blob.dyn_ref::<Blob>() {
            download::save_blob(&name, blob);
        }
    });
    canvas.to_blob(on_encoded.unchecked_ref()).ok()
}
