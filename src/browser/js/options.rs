//! Validates and reads the options object passed to a function of the JavaScript API.

use super::js_error;
use js_sys::{Array, Function, Object, Reflect};
use wasm_bindgen::prelude::*;

/// An options object with no unknown keys. Ignoring a misspelt option could silently change a grade or a verdict.
pub(super) struct Options(JsValue);

impl Options {
    /// Wraps `options`, and rejects any key that is not in `known`. `function` names the caller in the error message.
    pub(super) fn new(function: &str, options: Option<JsValue>, known: &[&str]) -> Result<Options, JsError> {
        let options = Options(options.unwrap_or_default());
        if options.0.is_undefined() {
            return Ok(options);
        }
        let object = Object::try_from(&options.0).ok_or_else(|| JsError::new("the options must be an object"))?;
        let mut names = Object::keys(object).into_iter().filter_map(|name| name.as_string());
        match names.find(|name| !known.contains(&name.as_str()) && !options.get(name).is_undefined()) {
            Some(name) => Err(js_error(format!("{function} has no option \"{name}\"; it has {}", known.join(", ")))),
            None => Ok(options),
        }
    }

    /// Returns an option of any type, or `undefined`.
    pub(super) fn get(&self, name: &str) -> JsValue {
        Reflect::get(&self.0, &name.into()).unwrap_or_default()
    }

    /// Returns a string option, or `None` if it is not set.
    pub(super) fn string(&self, name: &str) -> Result<Option<String>, JsError> {
        let value = self.get(name);
        if value.is_undefined() {
            return Ok(None);
        }
        value.as_string().map(Some).ok_or_else(|| js_error(format!("the option {name} must be a string")))
    }

    /// Returns a closure that calls the option `progress` with `(done, total)`, or does nothing if it is not set.
    pub(super) fn progress(&self) -> Result<impl Fn(usize, usize) + use<>, JsError> {
        let callback = match self.get("progress").dyn_into::<Function>() {
            Ok(callback) => Some(callback),
            Err(value) if value.is_undefined() => None,
            Err(_) => return Err(JsError::new("the option progress must be a function")),
        };
        Ok(move |done: usize, total: usize| {
            if let Some(callback) = &callback {
                let _ = callback.call2(&JsValue::NULL, &done.into(), &total.into());
            }
        })
    }

    /// Returns an option that names columns: a heading, a number, or an array of those.
    pub(super) fn columns(&self, name: &str) -> Result<Vec<String>, JsError> {
        let values = match self.get(name).dyn_into::<Array>() {
            Ok(values) => values.to_vec(),
            Err(value) if value.is_undefined() => Vec::new(),
            Err(value) => vec![value],
        };
        let type_error = || js_error(format!("the option {name} must be the heading or the number of a column"));
        values.iter().map(|value| string_or_integer(value).ok_or_else(type_error)).collect()
    }
}

/// Returns a string unchanged, an integer in decimal, and `None` for any other value.
fn string_or_integer(value: &JsValue) -> Option<String> {
    match value.as_f64() {
        Some(number) if number.fract() == 0.0 => Some((number as i64).to_string()),
        _ => value.as_string(),
    }
}
