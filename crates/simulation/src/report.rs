//! The report of a run, which `consensus run` prints. `docs/file-formats.md` describes its fields.

mod brief;
mod cost;
mod describe;
mod history;
mod lists;
mod present;
mod streamed;

pub use cost::Cost;
pub use describe::{describe, describe_milestone};
pub use history::history;
pub use present::{FaultReport, MessageReport, TimerReport};
pub use streamed::StreamedReport;

use crate::diagnosis::{diagnose, stall};
use crate::properties::{Property, Status};
use crate::scenario::{ENGINE, Scenario, json};
use crate::simulation::{MessageCounts, World};
use consensus_protocols::protocol::NodeId;
use serde::{Serialize, Serializer};
use serde_json::{Map, Value};

/// The report. Its fields are printed in this order.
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
    /// The end of the run.
    pub ended: EndReport,
    /// The number of events.
    pub events: u32,
    /// The interventions of a person, as in a recording.
    pub interventions: Value,
    /// The faults, and their ends.
    pub faults: Vec<FaultReport>,
    /// All nodes.
    pub nodes: Vec<NodeReport>,
    /// All intervals in which a node believed that it leads.
    pub leaders: Vec<LeaderReport>,
    /// The message counts, by kind.
    #[serde(serialize_with = "as_object")]
    pub messages: Vec<(&'static str, MessageCounts)>,
    /// The messages in flight, the oldest first.
    pub in_flight: Vec<MessageReport>,
    /// The full lengths of four lists, which a shortened report may cut.
    pub totals: Totals,
    /// All properties.
    pub properties: Vec<PropertyReport>,
    /// All broken assumptions.
    pub assumptions: Vec<AssumptionReport>,
    /// The reason why the run makes no progress, if there is one.
    pub stalled: Option<StallReport>,
    /// The hash of the trace, 16 hexadecimal digits.
    pub trace_hash: String,
}

/// The full lengths of the report's lists with these names.
#[derive(Clone, Debug, Serialize)]
pub struct Totals {
    pub interventions: usize,
    pub faults: usize,
    pub leaders: usize,
    pub in_flight: usize,
}

/// The end of a run.
#[derive(Clone, Debug, Serialize)]
pub struct EndReport {
    /// The virtual time, ms.
    pub at_ms: u64,
    /// "time", "events", "quiescent", "idle", "error", "expectation" or "running".
    pub because: &'static str,
}

/// A node.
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
    /// The last position that it knows to be committed.
    pub committed: u64,
    /// The armed timers.
    pub timers: Vec<TimerReport>,
    /// The variables by their names in the paper, votes among them.
    pub variables: Map<String, Value>,
    /// The number of values that its state machine has applied.
    pub applied: u64,
    /// These values.
    pub delivered: Vec<String>,
    /// The log.
    pub log: Vec<EntryReport>,
    /// The state of its state machine.
    pub state: String,
}

/// An entry of a log.
#[derive(Clone, Debug, Serialize)]
pub struct EntryReport {
    /// The position, from 1.
    pub position: u64,
    /// The epoch in which it was proposed.
    pub epoch: u64,
    /// The value.
    pub value: String,
    /// Whether the node knows it to be committed.
    pub committed: bool,
}

/// A leadership.
#[derive(Clone, Debug, Serialize)]
pub struct LeaderReport {
    /// The node.
    pub node: u8,
    /// The epoch.
    pub epoch: u64,
    /// The start, ms.
    pub from_ms: u64,
    /// The end, ms; `null` while it lasts.
    pub to_ms: Option<u64>,
}

/// A property.
#[derive(Clone, Debug, Serialize)]
pub struct PropertyReport {
    /// The name.
    pub name: &'static str,
    /// "holds", "violated", "pending", "stalled", "inconclusive" or "not promised".
    pub status: &'static str,
    /// The event that decided the status.
    pub event: Option<u32>,
    /// The reason, in a sentence or a few.
    pub why: Option<String>,
}

/// A broken assumption.
#[derive(Clone, Debug, Serialize)]
pub struct AssumptionReport {
    /// The assumption.
    pub broken: &'static str,
    /// The time at which it first failed, ms.
    pub at_ms: u64,
    /// The cause.
    pub by: String,
}

/// The reason why a run makes no progress.
#[derive(Clone, Debug, Serialize)]
pub struct StallReport {
    /// The cause in two or three words.
    pub cause: &'static str,
    /// The reason, in one sentence.
    pub why: String,
    /// The nodes that are part of the cause.
    pub nodes: Vec<u8>,
}

impl Report {
    /// Returns the report of `world`, with whole lists. [`StreamedReport`] writes a long one in less memory.
    pub fn of(world: &World) -> Report {
        Report::with_lists_of(world, usize::MAX)
    }

    /// Returns the report with at most `most` elements in each list that grows with the run.
    fn with_lists_of(world: &World, most: usize) -> Report {
        let stalled = diagnose(world);
        let properties = world.properties(stalled.as_ref().and_then(|diagnosis| diagnosis.stuck_why()));
        let kinds = world.scenario().protocol.message_kinds().iter();
        let properties = properties.into_iter().map(|property| {
            let (name, (status, event, why)) = (property.name, verdict(property));
            PropertyReport { name, status, event, why }
        });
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
            interventions: lists::interventions(world, most),
            faults: lists::faults(world, most).collect(),
            nodes: NodeId::all(usize::from(world.scenario().nodes))
                .map(|node| NodeReport::of(world, node, most))
                .collect(),
            leaders: lists::leaders(world, most).collect(),
            messages: kinds.map(|kind| kind.name).zip(world.message_counts().iter().copied()).collect(),
            in_flight: lists::in_flight(world, most).collect(),
            totals: Totals {
                interventions: world.interventions().len(),
                faults: present::fault_events(world).len(),
                leaders: world.leaderships().len(),
                in_flight: world.in_flight().filter(|(_, message)| message.from != message.to).count(),
            },
            properties: properties.collect(),
            assumptions: assumptions(world),
            stalled: stall::reported(world, stalled).map(|diagnosis| StallReport {
                cause: diagnosis.cause,
                why: diagnosis.why,
                nodes: diagnosis.nodes.iter().map(|node| node.0).collect(),
            }),
            trace_hash: format!("{:016x}", world.trace().hash()),
        }
    }

    /// Whether a promised property is violated.
    pub fn violated(&self) -> bool {
        self.properties.iter().any(|property| property.status == VIOLATED)
    }

    /// Whether a search has given up on a promised property.
    pub fn inconclusive(&self) -> bool {
        self.properties.iter().any(|property| property.status == INCONCLUSIVE)
    }

    /// The counts of the messages of one kind; zeros if there is no such kind.
    pub fn messages(&self, kind: &str) -> MessageCounts {
        self.messages.iter().find(|(name, _)| *name == kind).map_or(MessageCounts::default(), |(_, tally)| *tally)
    }

    /// The report as JSON, with a line for each field.
    pub fn json(&self) -> String {
        json::report(self)
    }
}

/// Returns the broken assumptions in the order of time. Those about timeouts and disks are broken from the start.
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
    // The ledger learns of a late message when it arrives.
    let overdue = world.in_flight().filter_map(|(_, flight)| world.overdue(flight)).min();
    let late = overdue.filter(|(assumption, _)| !world.ledger().is_broken(*assumption)).map(|(assumption, due)| {
        let by = "a message that is in flight for longer than Δ".to_owned();
        AssumptionReport { broken: assumption.sentence(), at_ms: due / 1000, by }
    });
    let liars = world.too_many_liars().map(|excess| AssumptionReport {
        broken: excess.in_report,
        at_ms: excess.at_us / 1000,
        by: excess.by,
    });
    let quorum = world.no_honest_quorum().map(|shortfall| AssumptionReport {
        broken: shortfall.sentence,
        at_ms: shortfall.at_us / 1000,
        by: shortfall.by.clone(),
    });
    let mut all: Vec<_> = timing.chain(liars).chain(quorum).chain(faults).chain(late).collect();
    all.sort_by_key(|assumption| assumption.at_ms);
    all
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
    fn of(world: &World, node: NodeId, most: usize) -> NodeReport {
        let view = world.cluster().summary(node);
        let values = world.values();
        let application = world.application(node);
        let show = |value| values.show(value);
        let variables = if view.is_some() { world.cluster().variables(node, &show) } else { Vec::new() };
        NodeReport {
            id: node.0,
            up: view.is_some(),
            log: lists::log(world, node, most).collect(),
            role: view.as_ref().map_or("down", |view| view.role),
            epoch: view.as_ref().map_or(0, |view| view.epoch),
            committed: view.as_ref().map_or(0, |view| view.committed),
            timers: present::timers(world, node),
            variables: variables
                .into_iter()
                .map(|variable| (variable.name.to_owned(), variable.value.into()))
                .collect(),
            applied: application.applied,
            delivered: lists::delivered(world, node, most).collect(),
            state: application.state(values),
        }
    }
}

/// The status of a safety property on which a search has given up.
pub const INCONCLUSIVE: &str = "inconclusive";

/// The status of a property that is violated.
#[doc(hidden)]
pub const VIOLATED: &str = "violated";

/// Returns the status of a property by its name in the report, with its event and reason.
pub fn verdict(property: Property) -> (&'static str, Option<u32>, Option<String>) {
    let is_inconclusive = property.is_inconclusive();
    let (status, event, why) = words(property.status);
    (if is_inconclusive { INCONCLUSIVE } else { status }, event, why)
}

/// The status by its name in the report, with its event and reason. Only [`verdict`] tells "inconclusive" from "pending".
pub fn words(status: Status) -> (&'static str, Option<u32>, Option<String>) {
    match status {
        Status::Holds => ("holds", None, None),
        Status::Violated { event, why } => (VIOLATED, Some(event), Some(why)),
        Status::Pending { why } => ("pending", None, Some(why)),
        Status::Stalled { why } => ("stalled", None, Some(why)),
        Status::NotPromised { counterexample: None } => ("not promised", None, None),
        Status::NotPromised { counterexample: Some((event, why)) } => ("not promised", Some(event), Some(why)),
    }
}
