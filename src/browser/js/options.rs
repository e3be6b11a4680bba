//! The object of options that a function of the JavaScript interface takes.

use super::error;
use js_sys::{Array, Function, Object, Reflect};
use wasm_bindgen::prelude::*;

/// Options whose names are known. One that was ignored, such as a misspelt ID, would change a verdict without a word.
pub struct Options(JsValue);

impl Options {
    /// Checks that `function` has each of the options.
    pub fn of(function: &str, options: Option<JsValue>, known: &[&str]) -> Result<Options, JsError> {
        let options = Options(options.unwrap_or_default());
        if options.0.is_undefined() {
            return Ok(options);
        }
        let object = Object::try_from(&options.0).ok_or_else(|| JsError::new("the options must be an object"))?;
        let mut names = Object::keys(object).into_iter().filter_map(|name| name.as_string());
        match names.find(|name| !known.contains(&name.as_str()) && !options.get(name).is_undefined()) {
            Some(name) => Err(error(format!("{function} has no option \"{name}\"; it has {}", known.join(", ")))),
            None => Ok(options),
        }
    }

    /// Returns an option of any type, or `undefined`.
    pub fn get(&self, name: &str) -> JsValue {
        Reflect::get(&self.0, &name.into()).unwrap_or_default()
    }

    /// Returns an option that is a string.
    pub fn word(&self, name: &str) -> Result<Option<String>, JsError> {
        let value = self.get(name);
        let wrong = || error(format!("the option {name} must be a string"));
        (!value.is_undefined()).then(|| value.as_string().ok_or_else(wrong)).transpose()
    }

    /// Returns the option `progress`, a function that is told how much of all the work is done.
    pub fn progress(&self) -> Result<impl Fn(usize, usize) + use<>, JsError> {
        let value = Some(self.get("progress")).filter(|value| !value.is_undefined());
        let function = value.map(JsValue::dyn_into::<Function>).transpose();
        let function = function.map_err(|_| JsError::new("the option progress must be a function"))?;
        Ok(move |done: usize, all: usize| {
            function.iter().for_each(|function| drop(function.call2(&JsValue::NULL, &done.into(), &all.into())));
        })
    }

    /// Returns an option that names columns: a heading, a number, or an array of those.
    pub fn columns(&self, name: &str) -> Result<Vec<String>, JsError> {
        let values = match self.get(name).dyn_into::<Array>() {
            Ok(values) => values.to_vec(),
            Err(value) => Vec::from_iter((!value.is_undefined()).then_some(value)),
        };
        let text = |value: &JsValue| {
            value.as_string().or_else(|| Some((value.as_f64().filter(|it| it.fract() == 0.0)? as i64).to_string()))
        };
        let wrong = || error(format!("the option {name} must be the heading or the number of a column"));
        values.iter().map(|value| text(value).ok_or_else(wrong)).collect()
    }
}
