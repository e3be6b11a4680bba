//! Typed access to part of a JSON object. A [`Draft`](crate::authoring::Draft) stores its file as raw JSON, and editing
//! it through [`Fields`] preserves unknown fields and the order of all fields.

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

/// A struct with `#[serde(default)]` that represents a subset of a JSON object's fields.
pub trait Fields: Default + DeserializeOwned {
    /// Deserialises the fields. A field with the wrong type is treated as missing.
    fn read(json: &Value) -> Self {
        let Some(object) = json.as_object() else { return Self::default() };
        Self::deserialize(json).unwrap_or_else(|_| {
            let mut valid_fields = object.clone();
            valid_fields.retain(|name, value| Self::deserialize(&json!({name: value})).is_ok());
            Self::deserialize(&Value::Object(valid_fields)).unwrap_or_default()
        })
    }

    /// Applies `change`, and writes back only the fields that changed. Removes a field that becomes `null` or that
    /// serde skips.
    fn edit<R>(json: &mut Value, change: impl FnOnce(&mut Self) -> R) -> R
    where
        Self: Serialize,
    {
        let mut fields = Self::read(json);
        let before = json!(fields);
        let result = change(&mut fields);
        write_changes(json, &before, &json!(fields));
        result
    }
}

impl<T: Default + DeserializeOwned> Fields for T {}

/// Updates each field of `json` that differs between `before` and `after`.
fn write_changes(json: &mut Value, before: &Value, after: &Value) {
    let names = [after, before].into_iter().filter_map(Value::as_object).flat_map(|object| object.keys());
    for name in names.filter(|name| before[name] != after[name]) {
        match (&mut *json, &after[name]) {
            (Value::Object(object), Value::Null) => _ = object.shift_remove(name),
            (json @ (Value::Object(_) | Value::Null), value) => json[name] = value.clone(),
            _ => {}
        }
    }
}
