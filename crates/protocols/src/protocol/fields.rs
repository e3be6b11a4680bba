//! The fields of a message as data. The inspector's text and the JSON of a trace are both made from them.

use super::{Command, NodeId, NodeSet, Value};
use std::sync::Arc;

/// Fields under their names in the paper. The macro [`fields!`](crate::fields) lists them.
pub type Fields = Vec<(&'static str, FieldValue)>;

/// The value of a field. Clones share the items of a list, which can be a whole log.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FieldValue {
    /// An absent value.
    None,
    /// `true` or `false`.
    Flag(bool),
    /// An epoch, an index or a count.
    Number(u64),
    Node(NodeId),
    /// A value without its client.
    Value(Value),
    /// A command, or the no-op.
    Command(Command),
    /// A short text.
    Text(String),
    /// Items whose order matters.
    List(Arc<[FieldValue]>),
    /// Items whose order does not matter.
    Set(Arc<[FieldValue]>),
    /// A number with several parts, such as a zxid.
    Tuple(Vec<u64>),
    /// Several fields, the most important one first.
    Record(Fields),
}

/// The number of list items to print before the rest is abbreviated.
const MAX_SHOWN_ITEMS: usize = 8;

impl FieldValue {
    /// Returns a list of these items.
    pub fn list(items: impl IntoIterator<Item = impl Into<FieldValue>>) -> FieldValue {
        FieldValue::List(items.into_iter().map(Into::into).collect())
    }

    /// Returns a set of these items.
    pub fn set(items: impl IntoIterator<Item = impl Into<FieldValue>>) -> FieldValue {
        FieldValue::Set(items.into_iter().map(Into::into).collect())
    }

    /// Formats the value briefly, as in "[red (term 1), no-op (term 2)]". `value` returns the text of a value.
    pub fn show(&self, value: &dyn Fn(Value) -> String) -> String {
        let show_items = |items: &[FieldValue]| joined(items.iter().map(|item| item.show(value)));
        match self {
            FieldValue::None => "none".to_owned(),
            FieldValue::Flag(flag) => flag.to_string(),
            FieldValue::Number(number) => number.to_string(),
            FieldValue::Node(node) => node.to_string(),
            FieldValue::Value(proposed) => value(*proposed),
            FieldValue::Command(command) if command.is_noop() => "no-op".to_owned(),
            FieldValue::Command(command) => value(command.value),
            FieldValue::Text(text) => text.clone(),
            // A list of numbers, such as a vector clock, is never abbreviated.
            FieldValue::List(items) if items.len() > MAX_SHOWN_ITEMS && !matches!(items[0], FieldValue::Number(_)) => {
                format!("[{}, and {} more]", show_items(&items[..MAX_SHOWN_ITEMS]), items.len() - MAX_SHOWN_ITEMS)
            }
            FieldValue::List(items) => format!("[{}]", show_items(items)),
            FieldValue::Set(items) => format!("{{{}}}", show_items(items)),
            FieldValue::Tuple(parts) => format!("⟨{}⟩", parts.iter().map(u64::to_string).collect::<Vec<_>>().join(",")),
            FieldValue::Record(fields) => {
                let show_field = |(name, field): &(&str, FieldValue)| match field {
                    FieldValue::List(items) => format!("{} {name}", items.len()),
                    _ => format!("{name} {}", field.show(value)),
                };
                let Some(((_, first), others)) = fields.split_first() else { return String::new() };
                format!("{} ({})", first.show(value), joined(others.iter().map(show_field)))
            }
        }
    }
}

/// Returns the items as text: "a, b".
pub fn joined(items: impl IntoIterator<Item = impl ToString>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(", ")
}

/// Returns the items as a set: "{a, b}".
pub(crate) fn braced(items: impl IntoIterator<Item = impl ToString>) -> String {
    format!("{{{}}}", joined(items))
}

/// Implements `From` for `$to`, once for each line.
macro_rules! conversions {
    ($to:ty: $($name:ident: $from:ty => $value:expr;)+) => {$(
        impl From<$from> for $to {
            fn from($name: $from) -> $to {
                $value
            }
        }
    )+};
}
pub(super) use conversions;

conversions! { FieldValue:
    flag: bool => FieldValue::Flag(flag);
    number: u32 => FieldValue::Number(number.into());
    number: u64 => FieldValue::Number(number);
    node: NodeId => FieldValue::Node(node);
    nodes: NodeSet => FieldValue::set(nodes.iter());
    value: Value => FieldValue::Value(value);
    command: Command => FieldValue::Command(command);
    text: &str => FieldValue::Text(text.to_owned());
    fields: Fields => FieldValue::Record(fields);
}

impl<T: Into<FieldValue>> From<Option<T>> for FieldValue {
    fn from(option: Option<T>) -> FieldValue {
        option.map_or(FieldValue::None, Into::into)
    }
}

impl<T: Copy + Into<FieldValue>> From<&T> for FieldValue {
    fn from(value: &T) -> FieldValue {
        (*value).into()
    }
}

/// Lists [`Fields`]: `fields!["term": term, "voteGranted": granted]`.
#[macro_export]
macro_rules! fields {
    ($($name:literal: $value:expr),* $(,)?) => {
        vec![$(($name, $crate::protocol::FieldValue::from($value))),*]
    };
}
