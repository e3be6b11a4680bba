//! Writes settings, commands and the fields of messages as JSON, for scenario files and traces.

use crate::protocol::{Command, FieldValue, Fields, SettingValue, Value};
use serde_json::{Value as Json, json};

impl SettingValue {
    /// Returns the value in the format of a scenario file.
    pub fn to_json(self) -> Json {
        match self {
            SettingValue::Flag(flag) => json!(flag),
            SettingValue::Integer(integer) => json!(integer),
            SettingValue::Range(low, high) => json!([low, high]),
        }
    }
}

/// Returns the fields of a message as an object. `show` gives the text of a value.
pub fn fields_to_json(fields: &Fields, show: &dyn Fn(Value) -> String) -> Json {
    Json::Object(fields.iter().map(|(name, value)| ((*name).to_owned(), field_to_json(value, show))).collect())
}

fn field_to_json(field: &FieldValue, show: &dyn Fn(Value) -> String) -> Json {
    match field {
        FieldValue::None => Json::Null,
        FieldValue::Flag(flag) => json!(flag),
        FieldValue::Number(number) => json!(number),
        FieldValue::Node(node) => json!(node),
        FieldValue::Value(value) => json!(show(*value)),
        FieldValue::Command(command) => command_to_json(*command, show),
        FieldValue::Text(text) => json!(text),
        FieldValue::List(items) | FieldValue::Set(items) => {
            items.iter().map(|item| field_to_json(item, show)).collect()
        }
        FieldValue::Tuple(parts) => json!(parts),
        FieldValue::Record(fields) => fields_to_json(fields, show),
    }
}

/// Returns a command as an object. `show` gives the text of its value.
pub fn command_to_json(command: Command, show: &dyn Fn(Value) -> String) -> Json {
    if command.is_noop() {
        return json!({"noop": true});
    }
    json!({"value": show(command.value), "client": command.client, "serial": command.serial})
}
