//! The brief form of a run's report, for human readers: one line for each node, and counts in place of long lists.

use super::{NodeReport, Report};
use crate::scenario::json;
use serde_json::{Map, Value, json};

/// The text of a node's state is truncated to this many characters.
const MAX_STATE_CHARS: usize = 40;

impl Report {
    /// Returns the report in about 25 lines.
    pub fn brief_json(&self) -> String {
        self.brief_json_with(None)
    }

    /// Works like [`Report::brief_json`], and appends the field `extra`.
    pub(super) fn brief_json_with(&self, extra: Option<(String, Value)>) -> String {
        let mut fields = Map::new();
        let mut put = |name: &str, value: Value| fields.insert(name.to_owned(), value);
        put("scenario", json!(self.scenario));
        put("protocol", json!(self.protocol));
        put("variant", json!(self.variant));
        put("settings", json!(self.settings));
        put("ended", json!(self.ended));
        put("events", json!(self.events));
        put("interventions", json!(self.totals.interventions));
        put("faults", json!(self.totals.faults));
        put("nodes", self.nodes.iter().map(node_summary).collect());
        put("leaders", json!({ "count": self.totals.leaders, "last": self.leaders.last() }));
        put("messages", json!(self.messages.iter().copied().collect::<std::collections::BTreeMap<_, _>>()));
        put("in_flight", json!(self.totals.in_flight));
        let statuses = self.properties.iter().map(|property| (property.name.to_owned(), json!(property.status)));
        put("properties", Value::Object(statuses.collect()));
        let violated = self.properties.iter().find(|property| property.status == super::VIOLATED);
        put("violated", json!(violated.and_then(|property| property.why.as_deref())));
        let unpromised = self.properties.iter().filter(|property| property.status == super::NOT_PROMISED);
        let counterexamples =
            unpromised.filter_map(|property| Some((property.name.to_owned(), json!(property.why.as_ref()?))));
        put("violated_but_not_promised", Value::Object(counterexamples.collect()));
        put("broken", json!(self.assumptions.first().map(|assumption| assumption.broken)));
        put("stalled", json!(self.stalled.as_ref().map(|stalled| &stalled.why)));
        put("trace_hash", json!(self.trace_hash));
        fields.extend(extra);
        json::file(&fields).trim_end().to_owned()
    }
}

fn node_summary(node: &NodeReport) -> Value {
    json!({
        "id": node.id,
        "role": node.role,
        "epoch": node.epoch,
        "applied": node.applied,
        "committed": node.committed,
        "log": node.log.last().map_or(0, |entry| entry.position),
        "state": node.state.chars().take(MAX_STATE_CHARS).collect::<String>(),
    })
}
