//! The report of a run, written without building its long lists in memory.

use super::{NodeReport, Report, lists};
use crate::simulation::World;
use consensus_protocols::protocol::NodeId;
use serde::ser::{Error, SerializeMap};
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// A report that is computed while it is serialized. Unless it is shortened, it gives the same JSON as [`Report`].
pub struct StreamedReport<'a> {
    world: &'a World,
    /// The greatest length of a list that grows with the run.
    most: usize,
    /// The report with one element of each such list, which is all that the brief report reads.
    outline: Report,
}

impl<'a> StreamedReport<'a> {
    /// Returns the report of `world`. With `most`, each list that grows with the run has at most that many elements: the
    /// oldest messages in flight, and the end of every other list. The field `shortened` then names the lists that were cut.
    pub fn of(world: &'a World, most: Option<usize>) -> Self {
        StreamedReport { world, most: most.unwrap_or(usize::MAX), outline: Report::with_lists_of(world, 1) }
    }

    /// Returns whether a promised property is violated.
    pub fn violated(&self) -> bool {
        self.outline.violated()
    }

    /// Returns whether a search has given up on a promised property.
    pub fn inconclusive(&self) -> bool {
        self.outline.inconclusive()
    }

    /// Returns the same text as [`Report::brief_json`].
    pub fn brief_json(&self) -> String {
        self.outline.brief_json()
    }

    /// Returns the brief report with the first broken assumption that `is_blamed` accepts. It is given the sentence.
    #[doc(hidden)]
    pub fn brief_json_blaming(&self, is_blamed: impl Fn(&str) -> bool) -> String {
        let mut outline = self.outline.clone();
        outline.assumptions.retain(|assumption| is_blamed(assumption.broken));
        outline.brief_json()
    }

    /// Returns the lists that are cut, each with its full length.
    fn shortened(&self) -> serde_json::Map<String, Value> {
        let totals = &self.outline.totals;
        let mut lengths = vec![
            ("interventions".to_owned(), totals.interventions),
            ("faults".to_owned(), totals.faults),
            ("leaders".to_owned(), totals.leaders),
            ("in_flight".to_owned(), totals.in_flight),
        ];
        for node in NodeId::all(self.outline.nodes.len()) {
            lengths.push((format!("nodes[{}].delivered", node.0), self.world.application(node).values().count()));
            lengths.push((format!("nodes[{}].log", node.0), lists::log(self.world, node, usize::MAX).count()));
        }
        let cut = lengths.into_iter().filter(|(_, length)| *length > self.most);
        cut.map(|(name, length)| (name, json!(length))).collect()
    }
}

impl Serialize for StreamedReport<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let StreamedReport { world, most, ref outline } = *self;
        let mut map = serializer.serialize_map(None)?;
        for (name, value) in fields::<S>(outline)? {
            match name.as_str() {
                "interventions" => map.serialize_entry(&name, &lists::interventions(world, most)),
                "faults" => map.serialize_entry(&name, &Lazy(|| lists::faults(world, most))),
                "leaders" => map.serialize_entry(&name, &Lazy(|| lists::leaders(world, most))),
                "in_flight" => map.serialize_entry(&name, &Lazy(|| lists::in_flight(world, most))),
                "nodes" => {
                    let nodes = || outline.nodes.iter().map(|outline| StreamedNode { world, most, outline });
                    map.serialize_entry(&name, &Lazy(nodes))
                }
                _ => map.serialize_entry(&name, &value),
            }?;
        }
        if most != usize::MAX {
            let shortened = self.shortened();
            if !shortened.is_empty() {
                map.serialize_entry("shortened", &shortened)?;
            }
        }
        map.end()
    }
}

struct StreamedNode<'a> {
    world: &'a World,
    most: usize,
    outline: &'a NodeReport,
}

impl Serialize for StreamedNode<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let StreamedNode { world, most, outline } = *self;
        let node = NodeId(outline.id);
        let mut map = serializer.serialize_map(None)?;
        for (name, value) in fields::<S>(outline)? {
            match name.as_str() {
                "delivered" => map.serialize_entry(&name, &Lazy(|| lists::delivered(world, node, most))),
                "log" => map.serialize_entry(&name, &Lazy(|| lists::log(world, node, most))),
                _ => map.serialize_entry(&name, &value),
            }?;
        }
        map.end()
    }
}

/// Returns the fields of a struct in their order.
fn fields<S: Serializer>(outline: &impl Serialize) -> Result<serde_json::Map<String, Value>, S::Error> {
    match serde_json::to_value(outline).map_err(Error::custom)? {
        Value::Object(fields) => Ok(fields),
        _ => Err(Error::custom("expected a struct")),
    }
}

/// A list whose elements are computed one at a time.
struct Lazy<F>(F);

impl<F: Fn() -> I, I: Iterator<Item: Serialize>> Serialize for Lazy<F> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0())
    }
}
