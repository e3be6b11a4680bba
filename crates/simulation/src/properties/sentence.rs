//! Sentences kept as data: they name nodes, commands and epochs by number, and become text when they are read.

use crate::english;
use consensus_protocols::protocol::{ClientId, Command, NodeId, NodeSet, Value};
use std::sync::Arc;

/// How values, epochs and clients are written. The world knows the strings and its clients, the protocol its ballots.
pub struct Words<'a> {
    /// A value's string.
    pub value: &'a dyn Fn(Value) -> String,
    /// An epoch as the protocol writes it ("7", or "3.1" for a ballot of node 1).
    pub epoch: &'a dyn Fn(u64) -> String,
    /// A client with its article, as a sentence begins ("client b").
    pub client: &'a dyn Fn(ClientId) -> String,
}

impl<'a> Words<'a> {
    /// Writes values by `value`, epochs and clients as plain numbers.
    pub fn plain(value: &'a dyn Fn(Value) -> String) -> Self {
        Words { value, epoch: &|epoch| epoch.to_string(), client: &|client| format!("client {}", client.0) }
    }
}

/// A piece of a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// Plain text, with the spaces around it.
    Text(&'static str),
    /// A node.
    Node(NodeId),
    /// Several nodes.
    Nodes(NodeSet),
    /// A client.
    Client(ClientId),
    /// The command of a client.
    Command(Command),
    /// A value alone; `None` is "nothing".
    Value(Option<Value>),
    /// An epoch after the protocol's word for it ("term 3"). The word may be empty.
    Epoch(&'static str, u64),
    /// A position, a count or an event after its word ("index 3"). The word may be empty.
    Number(&'static str, u64),
    /// A time or a duration in microseconds, written in milliseconds.
    Time(u64),
}

/// A sentence as data. Cloning it costs nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence(Arc<[Part]>);

impl Sentence {
    /// Creates a sentence from a template, in which each `{}` stands for the next of `values`.
    pub fn new(template: &'static str, values: &[Part]) -> Self {
        let mut texts = template.split("{}");
        let first = texts.next().map(Part::Text);
        Sentence(
            first
                .into_iter()
                .chain(values.iter().zip(texts).flat_map(|(value, text)| [*value, Part::Text(text)]))
                .collect(),
        )
    }

    /// Returns the sentence continued by another.
    pub fn then(&self, more: &Sentence) -> Sentence {
        Sentence(self.0.iter().chain(&*more.0).copied().collect())
    }

    /// Returns the text.
    pub fn render(&self, words: &Words<'_>) -> String {
        let mut out = String::new();
        for part in &*self.0 {
            match part {
                Part::Text(text) => out.push_str(text),
                Part::Node(node) => out.push_str(&node.to_string()),
                Part::Nodes(nodes) => out.push_str(&names(*nodes)),
                Part::Client(client) => out.push_str(&(words.client)(*client)),
                Part::Command(command) if command.is_noop() => out.push_str("a no-op"),
                Part::Command(command) => quoted(&mut out, &(words.value)(command.value)),
                Part::Value(None) => out.push_str("nothing"),
                Part::Value(Some(value)) => out.push_str(&(words.value)(*value)),
                Part::Epoch(word, epoch) => numbered(&mut out, word, &(words.epoch)(*epoch)),
                Part::Number(word, number) => numbered(&mut out, word, &number.to_string()),
                Part::Time(us) => time(&mut out, *us),
            }
        }
        out
    }
}

/// Appends a command. One of several words, such as “write red”, stands in quotation marks, so that it reads as one.
fn quoted(out: &mut String, command: &str) {
    out.extend(if command.contains(' ') { ["“", command, "”"] } else { ["", command, ""] });
}

/// Appends a number after its word.
fn numbered(out: &mut String, word: &str, number: &str) {
    out.push_str(word);
    if !word.is_empty() {
        out.push(' ');
    }
    out.push_str(number);
}

/// Appends a time in milliseconds with as many digits as it needs.
fn time(out: &mut String, us: u64) {
    out.push_str(&(us / 1000).to_string());
    if !us.is_multiple_of(1000) {
        let digits = format!("{:03}", us % 1000);
        out.push('.');
        out.push_str(digits.trim_end_matches('0'));
    }
    out.push_str(" ms");
}

/// Names nodes: "n0, n1 and n3".
#[doc(hidden)]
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

/// `say!("{} delivered {}", node, command)`: a [`Sentence`] from a template and its values.
macro_rules! say {
    ($template:literal $(, $value:expr)* $(,)?) => {
        $crate::properties::sentence::Sentence::new($template, &[$($crate::properties::sentence::Part::from($value)),*])
    };
}
pub(super) use say;
