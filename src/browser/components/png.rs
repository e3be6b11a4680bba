//! Saves an image of the page as a PNG file.

use crate::download;
use consensus_presentation::figure::png_scale;
use gloo::utils::document;
use wasm_bindgen::prelude::*;
use web_sys::{Blob, HtmlCanvasElement};
use yew::NodeRef;

#[wasm_bindgen]
extern "C" {
    type Image;
    #[wasm_bindgen(method, getter, js_name = naturalWidth)]
    fn width(this: &Image) -> f64;
    #[wasm_bindgen(method, getter, js_name = naturalHeight)]
    fn height(this: &Image) -> f64;

    type Context;
    #[wasm_bindgen(method, catch, js_name = drawImage)]
    fn draw(this: &Context, image: &Image, x: u32, y: u32, width: u32, height: u32) -> Result<(), JsValue>;
}

/// Offers the `img` element `image` for download. Returns `None` if the browser cannot draw it.
pub fn save(name: &str, image: &NodeRef) -> Option<()> {
    let image = Some(image.get()?.unchecked_into::<Image>()).filter(|image| image.width() > 0.0)?;
    let scale = png_scale(image.width(), image.height());
    let (width, height) = ((image.width() * scale) as u32, (image.height() * scale) as u32);
    let canvas: HtmlCanvasElement = document().create_element("canvas").ok()?.unchecked_into();
    canvas.set_width(width);
    canvas.set_height(height);
    canvas.get_context("2d").ok()??.unchecked_into::<Context>().draw(&image, 0, 0, width, height).ok()?;
    let name = name.to_owned();
    let done = Closure::once_into_js(move |blob: JsValue| {
        if let Some(blob) = blob.dyn_ref::<Blob>() {
            download::save_blob(&name, blob);
        }
    });
    canvas.to_blob(done.unchecked_ref()).ok()
}
