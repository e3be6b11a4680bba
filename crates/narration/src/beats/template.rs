//! Fills in the text templates of the narration. For example, `{from} vote{s} for {to}` becomes "n1 votes for n0".
//!
//! | placeholder | replaced by |
//! |---|---|
//! | `{from}`, `{to}` | the subject, and the nodes that it addresses |
//! | `{s}`, `{es}` | a verb ending that agrees with the subject; in the past tense, `{s}` becomes "ed" |
//! | `{is}`, `{has}`, `{it}`, `{its}`, `{them}`, `{each}`, `{plural}` | the form that agrees with the subject |
//! | `{epoch}`, `{number}`, `{what}` | "term 3", "3", and the commands |
//! | `{position}` | the log index of the last command |
//! | `{#t}` | the number in the field `t` of the message |
//! | `{0}`, `{0 or itself}` | an operand of a rule; the second form for a node that can be the subject |
//! | `{turn}` | "n2, because 7 mod 5 = 2": the leader of a view, when leadership rotates |
//! | `{quorum}` | " (n1, n2 and n0 itself)": the nodes that the subject has counted, if they are known |
//! | `{with what}` | ", with" and the commands, if there are any |
//! | `{kind}`, `{reply}` | the names of the message and of its answer |

use super::twins::Twin;
use consensus_protocols::protocol::{FieldValue, NodeId, NodeSet};
use consensus_views::english;

/// How a sentence refers to a no-op entry.
pub(crate) const NO_OP: &str = "a no-op";
/// The maximum number of nodes that a sentence names individually.
const MAX_NAMED: usize = 5;

/// The values for a template's placeholders. See the table at the top of this module.
#[derive(Clone, Default)]
pub(crate) struct Placeholders<'a> {
    pub from: NodeSet,
    /// Whether the verbs are in the past tense.
    pub past: bool,
    /// The Byzantine nodes of which only one of the two copies acts, each with that copy.
    pub twins: &'a [(NodeId, Twin)],
    pub to: String,
    pub epoch: String,
    pub number: u64,
    pub turn: String,
    pub position: u64,
    pub what: String,
    pub quorum: String,
    pub kind: &'a str,
    pub reply: &'a str,
    pub operands: &'a [String],
    /// The fields of the message.
    pub fields: &'a [(&'static str, FieldValue)],
}

impl Placeholders<'_> {
    /// Creates the values for a template that needs only a subject.
    pub(super) fn of(from: NodeSet) -> Self {
        Placeholders { from, ..Placeholders::default() }
    }

    /// Returns `template` with its placeholders replaced. Inserted values are not expanded again.
    pub(super) fn fill(&self, template: &str) -> String {
        let mut parts = template.split('{');
        let mut text = parts.next().unwrap_or_default().to_owned();
        for (name, rest) in parts.filter_map(|part| part.split_once('}')) {
            let value = match name {
                "s" if self.past && text.ends_with('e') => "d".to_owned(),
                "s" if self.past => "ed".to_owned(),
                _ => self.value(name),
            };
            text.extend([value.as_str(), rest]);
        }
        text
    }

    fn subject(&self) -> String {
        let name = |node: NodeId| match self.twins.iter().find(|(byzantine, _)| *byzantine == node) {
            Some((_, twin)) => format!("{node}’s {} copy", twin.ordinal()),
            None => node.to_string(),
        };
        if self.from.len() > MAX_NAMED || self.twins.is_empty() {
            return nodes(self.from);
        }
        english::joined(&self.from.iter().map(name).collect::<Vec<_>>())
    }

    fn value(&self, name: &str) -> String {
        let form = |singular: &str, plural: &str| if self.from.len() == 1 { singular } else { plural }.to_owned();
        match name {
            "from" => self.subject(),
            "to" => self.to.clone(),
            "epoch" => self.epoch.clone(),
            "position" => self.position.to_string(),
            "number" => self.number.to_string(),
            "quorum" => self.quorum.clone(),
            "turn" => self.turn.clone(),
            "what" => self.what.clone(),
            "with what" if self.what.is_empty() => String::new(),
            "with what" => format!(", with {}", self.what),
            "kind" => self.kind.to_owned(),
            "reply" => self.reply.to_owned(),
            "s" | "es" => form(name, ""),
            "plural" => form("", "s"),
            "is" => form("is", "are"),
            "has" => form("has", "have"),
            "it" => form("it", "they"),
            "its" => form("its", "their"),
            "each" => form("it", "each"),
            "them" => form("it", "them"),
            _ if name.starts_with('#') => match self.fields.iter().find(|(field, _)| *field == &name[1..]) {
                Some((_, FieldValue::Number(number))) => number.to_string(),
                _ => "0".to_owned(),
            },
            _ => {
                let reflexive = name.strip_suffix(" or itself");
                let operand = reflexive.unwrap_or(name).parse().ok().and_then(|index: usize| self.operands.get(index));
                match operand.unwrap_or_else(|| panic!("{{{name}}} is no placeholder")) {
                    node if reflexive.is_some() && *node == nodes(self.from) => "itself".to_owned(),
                    operand => operand.clone(),
                }
            }
        }
    }
}

/// Lists the nodes by name, or returns a count such as "six nodes" if there are more than [`MAX_NAMED`].
pub(super) fn nodes(nodes: NodeSet) -> String {
    if nodes.len() > MAX_NAMED { english::count(nodes.len(), "node", "nodes") } else { english::nodes(nodes) }
}

/// Lists the nodes that `node` has counted, with itself last. Returns `None` if there are more than [`MAX_NAMED`].
pub(crate) fn nodes_with(counted: NodeSet, node: NodeId) -> Option<String> {
    let others = counted.iter().filter(|other| *other != node).map(|other| other.to_string());
    let names: Vec<String> = others.chain(counted.contains(node).then(|| format!("{node} itself"))).collect();
    (names.len() <= MAX_NAMED).then(|| english::joined(&names))
}
