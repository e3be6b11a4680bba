//! The JavaScript function `audit`, which checks another Raft implementation's message log; see `docs/histories.md`.

use super::options::Options;
use super::{is_binary, js_error, to_js};
use consensus_audit::{Names, Reader};
use js_sys::{Array, Object, Reflect, Uint8Array};
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** The text or the bytes of a file, which may be compressed with gzip. */
export type LogFile = string | Uint8Array | ArrayBuffer;

export interface AuditOptions {
  /** What the program's own names of fields and types mean, such as `{ CandidateTerm: "term" }`. */
  names?: Record<string, string>;
}
"#;

/// Checks the message log of a program against the rules of Raft. Takes one file, or an array with one file for each
/// node, and returns the object that `consensus audit --json` prints.
#[wasm_bindgen(unchecked_return_type = "AuditReport")]
pub fn audit(
    #[wasm_bindgen(unchecked_param_type = "LogFile | LogFile[]")] log: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "AuditOptions")] options: Option<JsValue>,
) -> Result<JsValue, JsError> {
    // `logs.map(audit)` passes an index here.
    let options = options.filter(|value| value.as_f64().is_none());
    let options = Options::new("audit", options, &["names"])?;
    let mut reader = Reader::with_names(parse_names(&options.get("names"))?);
    let files = log.dyn_ref::<Array>().map_or_else(|| vec![log.clone()], Array::to_vec);
    for (number, file) in (1..).zip(&files) {
        let bytes = match file.as_string() {
            Some(text) => text.into_bytes(),
            None if is_binary(file) => Uint8Array::new(file).to_vec(),
            None => return Err(JsError::new("audit expects the text of a log, or an array of such texts")),
        };
        let name = if files.len() == 1 { "log".to_owned() } else { format!("log {number}") };
        reader.read(&name, &bytes).map_err(js_error)?;
    }
    let log = reader.finish().map_err(js_error)?;
    to_js(&log.report().to_json(&log))
}

/// Parses the option `names`, which maps the log's field and type names to those of the Raft paper.
fn parse_names(option: &JsValue) -> Result<Names, JsError> {
    let mut names = Names::default();
    if option.is_undefined() {
        return Ok(names);
    }
    let type_error = || JsError::new(r#"the option names must be an object such as { CandidateTerm: "term" }"#);
    for key in Object::keys(Object::try_from(option).ok_or_else(type_error)?) {
        let meaning = Reflect::get(option, &key).ok().and_then(|meaning| meaning.as_string());
        let (name, meaning) = key.as_string().zip(meaning).ok_or_else(type_error)?;
        names.add(&name, &meaning).map_err(js_error)?;
    }
    Ok(names)
}
