//! Gives a protocol access to the fields of a message, so that it can build the short label that diagrams show for it.

use consensus_protocols::protocol::{Command, Contents, FieldValue, Fields, NodeId};

/// A message to be labelled: the argument of `ProtocolView::label`.
pub struct Labelled<'a> {
    /// The message type, such as "AppendEntries".
    pub kind: &'static str,
    pub from: NodeId,
    pub contents: &'a Contents,
    pub fields: &'a Fields,
    /// Formats a list of commands.
    pub names: &'a dyn Fn(&[Command]) -> String,
}

impl Labelled<'_> {
    /// Returns the names of the commands that it carries, if there are any.
    pub fn commands(&self) -> Option<String> {
        let commands = Vec::from_iter(self.contents.commands.iter().map(|(_, command)| *command));
        (!commands.is_empty()).then(|| (self.names)(&commands))
    }

    /// Returns the field `name`.
    pub fn field(&self, name: &str) -> Option<&FieldValue> {
        self.fields.iter().find(|(field_name, _)| *field_name == name).map(|(_, value)| value)
    }

    /// Formats the field `name`. The field must not contain commands, whose values would be left blank.
    pub fn text(&self, name: &str) -> Option<String> {
        listed(self.field(name))
    }

    /// Returns the value of a numeric field, or `None` if the field is missing or has another type.
    pub fn number(&self, field: &str) -> Option<u64> {
        if let FieldValue::Number(number) = self.field(field)? { Some(*number) } else { None }
    }

    /// Searches `field` recursively, and returns the values of all nested fields named `inner`.
    pub fn within(&self, field: &str, inner: &str) -> Vec<&FieldValue> {
        self.field(field).map(|value| within(value, inner)).unwrap_or_default()
    }
}

/// Searches `value` recursively, and returns the values of all nested fields named `inner`.
pub fn within<'a>(value: &'a FieldValue, inner: &str) -> Vec<&'a FieldValue> {
    match value {
        FieldValue::List(items) | FieldValue::Set(items) => items.iter().flat_map(|item| within(item, inner)).collect(),
        FieldValue::Record(fields) => fields
            .iter()
            .flat_map(|(name, child)| if *name == inner { vec![child] } else { within(child, inner) })
            .collect(),
        _ => Vec::new(),
    }
}

/// Joins values with commas, as in "n0, n2", or returns `None` if there are none. The values must not contain commands.
pub(crate) fn listed<'a>(values: impl IntoIterator<Item = &'a FieldValue>) -> Option<String> {
    let texts = Vec::from_iter(values.into_iter().map(|value| value.show(&|_| String::new())));
    (!texts.is_empty()).then(|| texts.join(", "))
}
