//! A message that gets a label, on the stage or in a diagram of rounds.

use consensus_engine::protocol::{Command, Contents, FieldValue, Fields, NodeId};

/// What a [view](super::ProtocolView::label) knows of that message.
pub struct Labelled<'a> {
    /// The name of its kind.
    pub kind: &'static str,
    pub from: NodeId,
    pub contents: &'a Contents,
    pub fields: &'a Fields,
    /// Returns the names of some commands.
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
        self.fields.iter().find(|(own, _)| *own == name).map(|(_, value)| value)
    }

    /// Returns a field without commands as text.
    pub fn text(&self, name: &str) -> Option<String> {
        listed(self.field(name))
    }

    /// Returns a field that is a number.
    pub fn number(&self, field: &str) -> Option<u64> {
        if let FieldValue::Number(number) = self.field(field)? { Some(*number) } else { None }
    }

    /// Returns the values with the name `inner` in a field, however deep they lie.
    pub fn within(&self, field: &str, inner: &str) -> Vec<&FieldValue> {
        self.field(field).map(|value| within(value, inner)).unwrap_or_default()
    }
}

/// Returns the values with the name `inner` in a value, however deep they lie.
pub fn within<'a>(value: &'a FieldValue, inner: &str) -> Vec<&'a FieldValue> {
    match value {
        FieldValue::List(items) | FieldValue::Set(items) => items.iter().flat_map(|item| within(item, inner)).collect(),
        FieldValue::Record(fields) => {
            fields.iter().flat_map(|(name, own)| if *name == inner { vec![own] } else { within(own, inner) }).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns values without commands as a list, as in "n0, n2"; `None` if there are none.
pub fn listed<'a>(values: impl IntoIterator<Item = &'a FieldValue>) -> Option<String> {
    let texts = Vec::from_iter(values.into_iter().map(|value| value.show(&|_| String::new())));
    (!texts.is_empty()).then(|| texts.join(", "))
}
