//! The JavaScript function `linearize`, which checks a recorded history of client operations for linearizability; see
//! `docs/histories.md`.

use super::options::Options;
use super::{is_binary, js_error, read_text, to_js};
use consensus_simulation::input;
use consensus_simulation::properties::linearizable::{self, MAX_BYTES, Order};
use js_sys::{JSON, Uint8Array};
use serde_json::json;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
export interface LinearizeOptions {
  /** The first value of every register. By default the registers start empty, as with `null`. */
  initial?: number | string | boolean | null;
  /** Where the order of the entries comes from. By default, both orders are judged if they contradict each other. */
  order?: "file" | "time";
}
"#;

/// Checks whether a history is linearizable. Takes the text or the bytes of a history file, which may be compressed
/// with gzip, and returns the object that `consensus linearize` prints. `linearizable` is null if the check is
/// inconclusive, and `witness.unsettled` then says why.
#[wasm_bindgen(js_name = linearize, unchecked_return_type = "Linearizability")]
pub fn linearize_with(
    #[wasm_bindgen(unchecked_param_type = "string | Uint8Array | ArrayBuffer")] history: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "LinearizeOptions")] options: Option<JsValue>,
) -> Result<JsValue, JsError> {
    // `histories.map(linearize)` passes an index here.
    let options = options.filter(|value| value.as_f64().is_none());
    let options = parse_options(&Options::new("linearize", options, &["initial", "order"])?)?;
    let text = if is_binary(history) {
        let bytes = input::unpacked(Uint8Array::new(history).to_vec(), MAX_BYTES).map_err(js_error)?;
        input::text(&bytes).map_err(js_error)?.into_owned()
    } else {
        read_text(history, "linearize expects the text of a history file")?
    };
    let history = linearizable::parse_with(&text, &options).map_err(js_error)?;
    let verdict = linearizable::check(&history);
    let notes = linearizable::notes(&history, &verdict.witness);
    let mut report = json!(verdict);
    if !notes.is_empty() {
        report["notes"] = json!(notes);
    }
    to_js(&report)
}

fn parse_options(options: &Options) -> Result<linearizable::Options, JsError> {
    let mut settings = linearizable::Options::default();
    let order = options.string("order")?.as_deref().map(Order::from_word).transpose();
    settings.order = order.map_err(|cause| js_error(format!("the option order: {cause}")))?;
    let initial = options.get("initial");
    if !initial.is_undefined() {
        let json = JSON::stringify(&initial).ok().and_then(|json| json.as_string());
        // `JSON.stringify` also turns `NaN` and the infinities into `null`. Reject those.
        let json = json.filter(|json| json != "null" || initial.is_null());
        settings
            .set_initial(&json.ok_or_else(|| JsError::new("the option initial must be a value that JSON can hold"))?);
    }
    Ok(settings)
}
