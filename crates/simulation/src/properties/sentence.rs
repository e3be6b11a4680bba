//! Messages about properties, stored as data and formatted on demand.
//!
//! The monitor knows values, clients and epochs (terms or ballots) only by number. It builds a [`Sentence`] from those
//! numbers, and the caller later supplies the [`Words`] that turn them into text.

use crate::english;
use consensus_protocols::protocol::{ClientId, Command, NodeId, NodeSet, Value};
use std::sync::Arc;

/// The formatters for a [`Sentence`]. The simulation supplies those for values and clients, and the protocol the one
/// for epochs.
pub struct Words<'a> {
    /// Formats a value.
    pub(crate) value: &'a dyn Fn(Value) -> String,
    /// Formats an epoch in the protocol's notation ("7", or "3.1" for a ballot of node 1).
    pub(crate) epoch: &'a dyn Fn(u64) -> String,
    /// Formats a client as the subject of a sentence ("client b").
    pub(crate) client: &'a dyn Fn(ClientId) -> String,
}

impl<'a> Words<'a> {
    /// Creates formatters that use `value` for values, and plain numbers for epochs and clients.
    pub fn plain(value: &'a dyn Fn(Value) -> String) -> Self {
        Words { value, epoch: &|epoch| epoch.to_string(), client: &|client| format!("client {}", client.0) }
    }
}

/// A piece of a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Plain text, with the spaces around it.
    Text(&'static str),
    /// A node, shown as "n0".
    Node(NodeId),
    /// A list of nodes, shown as "n0, n1 and n3".
    Nodes(NodeSet),
    /// A client, formatted by `Words::client`.
    Client(ClientId),
    /// The command of a client.
    Command(Command),
    /// A value alone; `None` is "nothing".
    Value(Option<Value>),
    /// An epoch with a label, which may be empty ("term 3").
    Epoch(&'static str, u64),
    /// A number with a label, which may be empty ("index 3").
    Number(&'static str, u64),
    /// A time or a duration in microseconds, written in milliseconds.
    Time(u64),
}

/// A message that has not been formatted yet. It is cheap to clone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence(Arc<[Part]>);

impl Sentence {
    /// Creates a sentence from a template, in which each `{}` stands for the next of `values`.
    pub fn new(template: &'static str, values: &[Part]) -> Self {
        let mut texts = template.split("{}");
        let first = texts.next().map(Part::Text);
        let rest = values.iter().zip(texts).flat_map(|(value, text)| [*value, Part::Text(text)]);
        Sentence(first.into_iter().chain(rest).collect())
    }

    /// Returns this sentence with `more` appended.
    pub fn then(&self, more: &Sentence) -> Sentence {
        Sentence(self.0.iter().chain(&*more.0).copied().collect())
    }

    /// Formats the sentence as text.
    pub fn render(&self, words: &Words<'_>) -> String {
        let mut out = String::new();
        for part in &*self.0 {
            match part {
                Part::Text(text) => out.push_str(text),
                Part::Node(node) => out.push_str(&node.to_string()),
                Part::Nodes(nodes) => out.push_str(&names(*nodes)),
                Part::Client(client) => out.push_str(&(words.client)(*client)),
                Part::Command(command) if command.is_noop() => out.push_str("a no-op"),
                Part::Command(command) => push_command(&mut out, &(words.value)(command.value)),
                Part::Value(None) => out.push_str("nothing"),
                Part::Value(Some(value)) => out.push_str(&(words.value)(*value)),
                Part::Epoch(label, epoch) => push_labelled(&mut out, label, &(words.epoch)(*epoch)),
                Part::Number(label, number) => push_labelled(&mut out, label, &number.to_string()),
                Part::Time(us) => push_time(&mut out, *us),
            }
        }
        out
    }
}

/// Appends a command, in quotation marks if it has several words, such as “write red”.
fn push_command(out: &mut String, command: &str) {
    out.extend(if command.contains(' ') { ["“", command, "”"] } else { ["", command, ""] });
}

/// Appends a label and a number.
fn push_labelled(out: &mut String, label: &str, number: &str) {
    out.push_str(label);
    if !label.is_empty() {
        out.push(' ');
    }
    out.push_str(number);
}

/// Appends a time in milliseconds with as many digits as it needs.
fn push_time(out: &mut String, us: u64) {
    out.push_str(&(us / 1000).to_string());
    if !us.is_multiple_of(1000) {
        let digits = format!("{:03}", us % 1000);
        out.push('.');
        out.push_str(digits.trim_end_matches('0'));
    }
    out.push_str(" ms");
}

/// Formats nodes as a list: "n0, n1 and n3".
pub fn names(nodes: NodeSet) -> String {
    english::and(nodes.iter())
}

impl From<&'static str> for Part {
    fn from(text: &'static str) -> Self {
        Part::Text(text)
    }
}

impl From<NodeId> for Part {
    fn from(node: NodeId) -> Self {
        Part::Node(node)
    }
}

impl From<NodeSet> for Part {
    fn from(nodes: NodeSet) -> Self {
        Part::Nodes(nodes)
    }
}

impl From<Command> for Part {
    fn from(command: Command) -> Self {
        Part::Command(command)
    }
}

impl From<u64> for Part {
    fn from(number: u64) -> Self {
        Part::Number("", number)
    }
}

/// Builds a [`Sentence`] from a template and its values: `say!("{} delivered {}", node, command)`.
macro_rules! say {
    ($template:literal $(, $value:expr)* $(,)?) => {
        $crate::properties::sentence::Sentence::new($template, &[$($crate::properties::sentence::Part::from($value)),*])
    };
}
pub(super) use say;
