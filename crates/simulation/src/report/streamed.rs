//! Serializes the report of a run without building its long lists in memory.
//!
//! An *outline* of the report, with those lists truncated to one element, supplies the field order and all short
//! fields. The long lists are generated from the world as they are written.

use super::latency::CommitLatency;
use super::{NodeReport, Report, lists};
use crate::simulation::World;
use consensus_protocols::protocol::NodeId;
use serde::ser::{Error, SerializeMap};
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

/// A report that is computed while it is serialized. Unless it is shortened, it gives the JSON of [`Report`],
/// followed by the field `commit_latency`.
pub struct StreamedReport<'a> {
    world: &'a World,
    /// The maximum length of each list that grows with the run.
    max_len: usize,
    /// The report with one element of each such list, which is all that the brief report reads.
    outline: Report,
}

impl<'a> StreamedReport<'a> {
    /// Creates the report of `world`. If `max_len` is given, long lists are truncated to that length, and the JSON
    /// field `shortened` names them. The list of messages in flight keeps its oldest elements, and the others keep
    /// their newest.
    pub fn of(world: &'a World, max_len: Option<usize>) -> Self {
        StreamedReport { world, max_len: max_len.unwrap_or(usize::MAX), outline: Report::truncated(world, 1) }
    }

    /// Returns whether a promised property is violated.
    pub fn violated(&self) -> bool {
        self.outline.violated()
    }

    /// Returns whether the check of a promised property gave up without a verdict.
    pub fn inconclusive(&self) -> bool {
        self.outline.inconclusive()
    }

    /// Returns the text of [`Report::brief_json`], with the commit latency.
    pub fn brief_json(&self) -> String {
        self.brief_json_blaming(|_| true)
    }

    /// Returns the brief report, showing the first broken assumption whose text satisfies `is_blamed`.
    pub fn brief_json_blaming(&self, is_blamed: impl Fn(&str) -> bool) -> String {
        let mut outline = self.outline.clone();
        outline.assumptions.retain(|assumption| is_blamed(assumption.broken));
        outline.brief_json_with(Some(self.commit_latency()))
    }

    fn commit_latency(&self) -> (String, Value) {
        ("commit_latency".to_owned(), json!(CommitLatency::of(self.world)))
    }

    /// Returns the name and full length of each truncated list.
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
        let truncated = lengths.into_iter().filter(|(_, length)| *length > self.max_len);
        truncated.map(|(name, length)| (name, json!(length))).collect()
    }
}

impl Serialize for StreamedReport<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let StreamedReport { world, max_len, ref outline } = *self;
        let mut map = serializer.serialize_map(None)?;
        for (name, value) in fields::<S>(outline)?.into_iter().chain([self.commit_latency()]) {
            match name.as_str() {
                "interventions" => map.serialize_entry(&name, &lists::interventions(world, max_len)),
                "faults" => map.serialize_entry(&name, &LazyList(|| lists::faults(world, max_len))),
                "leaders" => map.serialize_entry(&name, &LazyList(|| lists::leaders(world, max_len))),
                "in_flight" => map.serialize_entry(&name, &LazyList(|| lists::in_flight(world, max_len))),
                "nodes" => {
                    let nodes = || outline.nodes.iter().map(|outline| StreamedNode { world, max_len, outline });
                    map.serialize_entry(&name, &LazyList(nodes))
                }
                _ => map.serialize_entry(&name, &value),
            }?;
        }
        if max_len != usize::MAX {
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
    max_len: usize,
    outline: &'a NodeReport,
}

impl Serialize for StreamedNode<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let StreamedNode { world, max_len, outline } = *self;
        let node = NodeId(outline.id);
        let mut map = serializer.serialize_map(None)?;
        for (name, value) in fields::<S>(outline)? {
            match name.as_str() {
                "delivered" => map.serialize_entry(&name, &LazyList(|| lists::delivered(world, node, max_len))),
                "log" => map.serialize_entry(&name, &LazyList(|| lists::log(world, node, max_len))),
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
struct LazyList<F>(F);

impl<F: Fn() -> I, I: Iterator<Item: Serialize>> Serialize for LazyList<F> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0())
    }
}
