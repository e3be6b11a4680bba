//! The JSON report of a run, which `consensus run` prints. `docs/file-formats.md` describes its fields.
//!
//! An *epoch* is the protocol-independent name for a term, ballot or view. A property is *promised* if the protocol
//! claims to guarantee it.

mod brief;
mod cost;
mod describe;
mod final_state;
mod history;
mod latency;
mod lists;
mod streamed;

pub use cost::Cost;
pub use describe::{describe, describe_milestone};
pub use final_state::{FaultReport, MessageReport, TimerReport};
pub use history::history;
pub use streamed::StreamedReport;

use crate::diagnosis::{self, stall::Stall};
use crate::properties::{Property, Status};
use crate::scenario::{ENGINE, Scenario, json};
use crate::simulation::{MessageCounts, World};
use crate::sorting::CompactSort;
use consensus_protocols::protocol::NodeId;
use serde::{Serialize, Serializer};
use serde_json::{Map, Value};

/// The outcome of a run: its final state, its faults and the status of each property. Fields are printed in this order.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// The title of the scenario.
    pub scenario: String,
    /// The id of the protocol.
    pub protocol: &'static str,
    /// The id of the variant, or "correct".
    pub variant: &'static str,
    /// The settings that differ from their defaults, as in the scenario file.
    pub settings: Map<String, Value>,
    /// The version of the engine.
    pub engine: u32,
    /// When and why the run ended.
    pub ended: EndReport,
    /// The number of events.
    pub events: u32,
    /// The user's actions during the run, in the format of a recording.
    pub interventions: Value,
    /// The injected faults and their repairs, such as crashes and restarts.
    pub faults: Vec<FaultReport>,
    /// The final state of each node.
    pub nodes: Vec<NodeReport>,
    /// All intervals in which a node considered itself the leader.
    pub leaders: Vec<LeaderReport>,
    /// The message counts, by kind.
    #[serde(serialize_with = "as_object")]
    pub messages: Vec<(&'static str, MessageCounts)>,
    /// The messages in flight, oldest first.
    pub in_flight: Vec<MessageReport>,
    /// The full lengths of the lists that a shortened report may truncate.
    pub totals: Totals,
    /// The status of each safety and liveness property.
    pub properties: Vec<PropertyReport>,
    /// The assumptions of the protocol or the network model that the run broke.
    pub assumptions: Vec<AssumptionReport>,
    /// The reason why the run makes no progress, if there is one.
    pub stalled: Option<StallReport>,
    /// The hash of the trace, 16 hexadecimal digits.
    pub trace_hash: String,
}

/// The lengths of the report's lists of the same names, before truncation.
#[derive(Clone, Debug, Serialize)]
pub struct Totals {
    pub interventions: usize,
    pub faults: usize,
    pub leaders: usize,
    pub in_flight: usize,
}

/// When and why a run ended.
#[derive(Clone, Debug, Serialize)]
pub struct EndReport {
    /// The virtual time, in ms.
    pub at_ms: u64,
    /// "time", "events", "messages", "memory", "quiescent", "idle", "error", "expectation" or "running".
    pub because: &'static str,
}

/// The state of a node at the end of a run.
#[derive(Clone, Debug, Serialize)]
pub struct NodeReport {
    /// The number of the node.
    pub id: u8,
    /// Whether it is up.
    pub up: bool,
    /// The role by its name in the paper, or "down".
    pub role: &'static str,
    /// The ballot, term, epoch or view.
    pub epoch: u64,
    /// The highest log index that the node knows to be committed.
    pub committed: u64,
    /// The armed timers.
    pub timers: Vec<TimerReport>,
    /// The protocol's state variables, including votes, named as in its paper.
    pub variables: Map<String, Value>,
    /// The number of values that its state machine has applied.
    pub applied: u64,
    /// The applied values, in order.
    pub delivered: Vec<String>,
    /// The log entries; empty if the node is down.
    pub log: Vec<EntryReport>,
    /// The state of its state machine.
    pub state: String,
}

/// An entry of a log.
#[derive(Clone, Debug, Serialize)]
pub struct EntryReport {
    /// The log index, starting at 1.
    pub position: u64,
    /// The epoch in which it was proposed.
    pub epoch: u64,
    /// The command, as text.
    pub value: String,
    /// Whether the node knows it to be committed.
    pub committed: bool,
}

/// An interval in which a node considered itself the leader.
#[derive(Clone, Debug, Serialize)]
pub struct LeaderReport {
    /// The leader's id.
    pub node: u8,
    /// The epoch that it led.
    pub epoch: u64,
    /// The start, in ms.
    pub from_ms: u64,
    /// The end, in ms; `null` while it lasts.
    pub to_ms: Option<u64>,
}

/// The verdict on one safety or liveness property.
#[derive(Clone, Debug, Serialize)]
pub struct PropertyReport {
    /// The property's display name.
    pub name: &'static str,
    /// "holds", "violated", "pending", "stalled", "inconclusive" or "not promised".
    pub status: &'static str,
    /// The event that decided the status.
    pub event: Option<u32>,
    /// An explanation of the status.
    pub why: Option<String>,
}

/// A broken assumption.
#[derive(Clone, Debug, Serialize)]
pub struct AssumptionReport {
    /// The assumption, stated as a sentence.
    pub broken: &'static str,
    /// The time at which it first failed, in ms.
    pub at_ms: u64,
    /// The fault or setting that broke it.
    pub by: String,
}

/// The reason why a run makes no progress.
#[derive(Clone, Debug, Serialize)]
pub struct StallReport {
    /// The cause in two or three words.
    pub cause: &'static str,
    /// The outage, the faults, and the proof or the experiments.
    pub why: String,
    /// The nodes that are part of the cause.
    pub nodes: Vec<u8>,
}

impl Report {
    /// Builds the full report of `world`. For a long run, [`StreamedReport`] needs less memory.
    pub fn of(world: &World) -> Report {
        Report::truncated(world, usize::MAX)
    }

    /// Returns the report with at most `max_len` elements in each list that grows with the run.
    fn truncated(world: &World, max_len: usize) -> Report {
        let properties = diagnosis::properties(world).into_iter().map(property_report);
        let kinds = world.scenario().protocol.message_kinds().iter();

        Report {
            scenario: world.scenario().title.clone(),
            protocol: world.scenario().protocol.id,
            variant: world.scenario().variant,
            settings: changed_settings(world.scenario()),
            engine: ENGINE,
            ended: EndReport {
                at_ms: world.now() / 1000,
                because: world.ended().map_or("running", |ended| ended.word()),
            },
            events: world.events(),
            interventions: lists::interventions(world, max_len),
            faults: lists::faults(world, max_len).collect(),
            nodes: NodeId::all(usize::from(world.scenario().nodes))
                .map(|node| NodeReport::of(world, node, max_len))
                .collect(),
            leaders: lists::leaders(world, max_len).collect(),
            messages: kinds.map(|kind| kind.name).zip(world.message_counts().iter().copied()).collect(),
            in_flight: lists::in_flight(world, max_len).collect(),
            totals: Totals {
                interventions: world.interventions().len(),
                faults: final_state::fault_events(world).len(),
                leaders: world.leaderships().len(),
                in_flight: world.in_flight().filter(|(_, message)| message.from != message.to).count(),
            },
            properties: properties.collect(),
            assumptions: assumptions(world),
            stalled: Stall::serious(world).map(|Stall { diagnosis, .. }| StallReport {
                cause: diagnosis.cause.name(),
                why: diagnosis.why(world),
                nodes: diagnosis.nodes.iter().map(|node| node.0).collect(),
            }),
            trace_hash: format!("{:016x}", world.trace().hash()),
        }
    }

    /// Returns whether a promised property is violated.
    pub fn violated(&self) -> bool {
        self.properties.iter().any(|property| property.status == VIOLATED)
    }

    /// Returns whether the check of a promised property gave up without a verdict.
    pub fn inconclusive(&self) -> bool {
        self.properties.iter().any(|property| property.status == INCONCLUSIVE)
    }

    /// Returns the counts of the messages of one kind; zeros if there is no such kind.
    pub fn messages(&self, kind: &str) -> MessageCounts {
        self.messages.iter().find(|(name, _)| *name == kind).map_or(MessageCounts::default(), |(_, counts)| *counts)
    }

    /// Returns the report as pretty-printed JSON.
    pub fn json(&self) -> String {
        json::report(self)
    }
}

/// Returns the broken assumptions in chronological order. Those about timeouts and disk speed are broken at time 0.
fn assumptions(world: &World) -> Vec<AssumptionReport> {
    let timing = world.timing_breaches().into_iter().map(|breach| AssumptionReport {
        broken: breach.assumption.sentence(),
        at_ms: 0,
        by: breach.why,
    });
    let faults = world.ledger().broken().iter().map(|broken| AssumptionReport {
        broken: broken.assumption.sentence(),
        at_ms: broken.at_us / 1000,
        by: broken.by.clone(),
    });
    let late = overdue_message_assumption(world);
    let byzantine = world.too_many_byzantine().map(|excess| AssumptionReport {
        broken: excess.in_report,
        at_ms: excess.at_us / 1000,
        by: excess.by,
    });
    let quorum = world.no_honest_quorum().map(|shortfall| AssumptionReport {
        broken: shortfall.sentence,
        at_ms: shortfall.at_us / 1000,
        by: shortfall.by.clone(),
    });
    let mut all: Vec<_> = timing.chain(byzantine).chain(quorum).chain(faults).chain(late).collect();
    all.compact_sort_by_key(|assumption| assumption.at_ms);
    all
}

/// Returns the assumption that a message still in flight has broken by exceeding the delay bound Δ. The ledger of
/// broken assumptions records a late message only when it arrives.
fn overdue_message_assumption(world: &World) -> Option<AssumptionReport> {
    let (assumption, due_us) = world.in_flight().filter_map(|(_, flight)| world.overdue(flight)).min()?;
    if world.ledger().is_broken(assumption) {
        return None;
    }
    let by = "a message that is in flight for longer than Δ".to_owned();
    Some(AssumptionReport { broken: assumption.sentence(), at_ms: due_us / 1000, by })
}

fn property_report(property: Property) -> PropertyReport {
    let name = property.name;
    let (status, event, why) = verdict(property);
    PropertyReport { name, status, event, why }
}

/// Returns the settings that differ from their defaults.
fn changed_settings(scenario: &Scenario) -> Map<String, Value> {
    let declared = scenario.protocol.settings;
    let changed = |(name, value): &(String, Value)| {
        scenario.protocol.model().is_list(name)
            || declared.iter().any(|setting| setting.name == name && setting.default_value().to_json() != *value)
    };
    scenario.settings_to_json().into_iter().filter(changed).collect()
}

fn as_object<S: Serializer>(messages: &[(&str, MessageCounts)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(messages.iter().copied())
}

impl NodeReport {
    fn of(world: &World, node: NodeId, max_len: usize) -> NodeReport {
        let summary = world.cluster().summary(node);
        let values = world.values();
        let application = world.application(node);
        let show = |value| values.show(value);
        let variables = if summary.is_some() { world.cluster().variables(node, &show) } else { Vec::new() };
        NodeReport {
            id: node.0,
            up: summary.is_some(),
            log: lists::log(world, node, max_len).collect(),
            role: summary.as_ref().map_or("down", |summary| summary.role),
            epoch: summary.as_ref().map_or(0, |summary| summary.epoch),
            committed: summary.as_ref().map_or(0, |summary| summary.committed),
            timers: final_state::timers(world, node),
            variables: variables
                .into_iter()
                .map(|variable| (variable.name.to_owned(), variable.value.into()))
                .collect(),
            applied: application.applied,
            delivered: lists::delivered(world, node, max_len).collect(),
            state: application.state(values),
        }
    }
}

/// The status of a safety property whose check gave up without a verdict.
pub const INCONCLUSIVE: &str = "inconclusive";

const NOT_PROMISED: &str = "not promised";

/// The status of a property that is violated.
pub const VIOLATED: &str = "violated";

/// Returns a property's status label, the event that decided it, and the explanation.
pub fn verdict(property: Property) -> (&'static str, Option<u32>, Option<String>) {
    let is_inconclusive = property.is_inconclusive();
    let (status, event, why) = status_parts(property.status);
    (if is_inconclusive { INCONCLUSIVE } else { status }, event, why)
}

/// Returns the label, deciding event and explanation of `status`. Unlike [`verdict`], it reports an inconclusive check
/// as "pending".
pub fn status_parts(status: Status) -> (&'static str, Option<u32>, Option<String>) {
    match status {
        Status::Holds => ("holds", None, None),
        Status::Violated { event, why } => (VIOLATED, Some(event), Some(why)),
        Status::Pending { why } => ("pending", None, Some(why)),
        Status::Stalled { why } => ("stalled", None, Some(why)),
        Status::NotPromised { counterexample: None } => (NOT_PROMISED, None, None),
        Status::NotPromised { counterexample: Some((event, why)) } => (NOT_PROMISED, Some(event), Some(why)),
    }
}
