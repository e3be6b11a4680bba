//! Tests whole simulated runs: script steps, network models, stop conditions, time travel, stall diagnosis, reports and
//! extreme input. This file has the shared helpers.

mod adversary;
mod clients;
mod conditions;
mod contents;
mod costs;
mod diagnosis;
mod diagnosis_causes;
mod disks;
mod durations;
mod holders;
mod hostile;
mod inconclusive;
mod ledger;
mod links;
mod liveness;
mod manual;
mod membership;
mod models;
mod presets;
mod report;
mod stability;
mod stall_cases;
mod stall_experiments;
mod stalls;
mod stop;
mod timeouts;
mod trace;
mod travel;
mod verbs;

use consensus_engine::session::Session;
use consensus_protocols::protocols::registry;
use consensus_simulation::report::{NodeReport, Report};
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::{Event, EventKind};
use serde_json::{Value, json};

/// Returns a synchronous network with delays of 5 to 10 ms.
fn synchronous() -> Value {
    json!({ "model": "synchronous", "min_ms": 5, "delta_ms": 10 })
}

/// Returns a partially synchronous network that is stable from the start (GST is 0) and has no clock drift.
fn partially_synchronous() -> Value {
    json!({ "model": "partially-synchronous", "min_ms": 5, "delta_ms": 10 })
}

/// Returns an asynchronous network with the manual scheduler.
fn manual_network() -> Value {
    json!({ "model": "asynchronous", "scheduler": "manual" })
}

/// Builds a scenario of three nodes and ten seconds, whose top-level fields `overrides` can replace. If the protocol
/// accepts only certain values, those replace the values proposed in the script.
fn scenario(protocol: &str, network: Value, script: Value, overrides: Value) -> Scenario {
    let mut file = json!({
        "version": 1, "protocol": protocol, "nodes": 3, "seed": 1, "network": network, "script": script,
        "stop": { "at_ms": 10_000 }
    });
    for (name, value) in overrides.as_object().expect("an object") {
        file[name] = value.clone();
    }
    let values = registry::find(protocol).expect("a protocol").values;
    for (i, step) in file["script"].as_array_mut().expect("a script").iter_mut().enumerate() {
        if step["do"] == "propose" && !values.is_empty() {
            step["value"] = json!(values[i % values.len()]);
        }
    }
    Scenario::try_from_json(file.to_string()).unwrap_or_else(|message| panic!("{message}: {file}"))
}

/// Builds a [`scenario`] and runs it to the end.
fn run(protocol: &str, network: Value, script: Value, overrides: Value) -> Session {
    let mut session = Session::try_new(scenario(protocol, network, script, overrides)).unwrap();
    session.run();
    session
}

fn events(session: &Session) -> Vec<Event> {
    session.world().trace().events.iter().copied().collect()
}

fn count(session: &Session, wanted: impl Fn(&Event) -> bool) -> usize {
    events(session).iter().filter(|event| wanted(event)).count()
}

fn events_of(session: &Session, what: EventKind) -> Vec<Event> {
    events(session).into_iter().filter(|event| event.kind == what).collect()
}

/// Returns the kind of the message that `event` concerns.
fn kind(session: &Session, event: &Event) -> &'static str {
    session.world().scenario().protocol.message_kinds()[usize::from(event.aux)].name
}

fn delivered(report: &Report, node: usize) -> Vec<&str> {
    report.nodes[node].delivered.iter().map(String::as_str).collect()
}

fn all_delivered(report: &Report, values: &[&str]) -> bool {
    let has = |node: &NodeReport| node.delivered.iter().map(String::as_str).eq(values.iter().copied());
    report.nodes.iter().all(has)
}

fn ended(session: &Session) -> &'static str {
    session.world().ended().map_or("running", |ended| ended.word())
}
