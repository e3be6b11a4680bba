//! Writes scenarios and interventions as JSON. What is written reads back equal. A field without which a file says the
//! same is left out where that makes files and links notably shorter.

use super::fields::{as_probability, word};
use super::format::{Count, Disk, Links, Model, Network, Pattern, Scenario, Scheduler, Verb, bounds};
use super::json;
use super::loader;
use super::names::Names;
use super::node_name;
use super::parse::{self, LINKS, MODELS, SCHEDULERS, STATE_MACHINES};
use super::recording::{Action, Intervention, Recording};
use consensus_protocols::protocol::{NodeId, NodeSet, SettingValue};
use serde_json::{Map, Value, json};

impl Scenario {
    /// The scenario as a file, which [`Scenario::from_json`] reads back. Times in files are whole milliseconds.
    pub fn to_json(&self) -> String {
        json::file(&scenario(self))
    }

    /// The same as [`Scenario::to_json`], as a value.
    pub fn to_value(&self) -> Value {
        scenario(self).into()
    }

    /// Returns the given settings as a file has them.
    pub(crate) fn settings_to_json(&self) -> Map<String, Value> {
        let field = |(name, value): &(&str, SettingValue)| match self.protocol.model().is_list(name) {
            true => (name.to_string(), json!(self.setup().list(name))),
            false => (name.to_string(), value.to_json()),
        };
        self.settings.iter().map(field).collect()
    }

    /// Checks the scenario by the rules of a file. The error is one sentence that begins with the field's path.
    pub fn checked(&self) -> Result<Scenario, String> {
        parse::scenario_of(&self.to_value(), loader::Lookup::Named(&|_| Ok(self.protocol)))
    }
}

/// The recording in a link.
pub(super) fn recording(recording: &Recording) -> Value {
    let names = Names::of(recording.scenario.protocol);
    let mut json = json!({ "engine": recording.engine, "scenario": scenario(&recording.scenario) });
    if !recording.interventions.is_empty() {
        json["interventions"] = interventions_to_json(&recording.interventions, &names);
    }
    if let Some(cursor) = recording.cursor {
        json["cursor"] = cursor.into();
    }
    if let Some(left_at) = recording.left_at_us {
        json["left_at_us"] = left_at.into();
    }
    json
}

/// The fields of a scenario file, in the order of the documentation.
fn scenario(scenario: &Scenario) -> Map<String, Value> {
    let names = Names::of(scenario.protocol);
    let mut fields = Map::new();
    let mut put = |name: &str, value: Value| fields.insert(name.to_owned(), value);
    put("version", json!(1));
    put("title", json!(scenario.title));
    if !scenario.watch.is_empty() {
        put("watch", json!(scenario.watch));
    }
    put("protocol", json!(scenario.protocol.id));
    if let Some(source) = scenario.protocol.source() {
        put("interface", json!(loader::INTERFACE));
        put("code", json!(source.code));
        if let Some(contract) = &source.contract {
            put("contract", contract.clone());
        }
    }
    if scenario.variant != "correct" {
        put("variant", json!(scenario.variant));
    }
    put("nodes", json!(scenario.nodes));
    put("seed", json!(scenario.seed));
    if !scenario.settings.is_empty() {
        put("settings", scenario.settings_to_json().into());
    }
    put("network", network(&scenario.network));
    if scenario.disk != Disk::default() {
        put("disk", json!({ "min_us": scenario.disk.min_us, "max_us": scenario.disk.max_us }));
    }
    if let Some(clients) = &scenario.clients {
        let mut fields = Map::new();
        if (clients.count, clients.operations) != (0, 0) {
            fields.insert("count".to_owned(), json!(clients.count));
            fields.insert("operations".to_owned(), json!(clients.operations));
        }
        fields.insert("state_machine".to_owned(), json!(word(STATE_MACHINES, clients.state_machine)));
        fields.insert("think_ms".to_owned(), json!(clients.think_us / 1000));
        fields.insert("timeout_ms".to_owned(), json!(clients.timeout_us / 1000));
        fields.extend(clients.partitioned.then(|| ("partitioned".to_owned(), json!(true))));
        fields.extend(clients.asks_all.then(|| ("asks_all".to_owned(), json!(true))));
        put("clients", fields.into());
    }
    if !scenario.script.is_empty() {
        let steps = scenario.script.iter().map(|step| {
            let mut fields = Map::new();
            fields.extend(step.at_us.map(|us| ("at_ms".to_owned(), milliseconds(us))));
            put_verb(&mut fields, &step.verb, &names);
            fields.extend(step.optional.then(|| ("optional".to_owned(), json!(true))));
            Value::Object(fields)
        });
        put("script", steps.collect());
    }
    if let Some(us) = scenario.opens_at_us {
        put("opens_at_ms", json!(us / 1000));
    }
    let stop = &scenario.stop;
    let mut ends = Map::new();
    ends.extend(stop.at_us.map(|us| ("at_ms".to_owned(), json!(us / 1000))));
    ends.extend(stop.events.map(|events| ("events".to_owned(), json!(events))));
    ends.extend(stop.quiescent.then(|| ("quiescent".to_owned(), json!(true))));
    put("stop", ends.into());
    fields
}

/// The time of a step: whole milliseconds, or up to three decimal places.
fn milliseconds(us: u64) -> Value {
    if us.is_multiple_of(1000) { json!(us / 1000) } else { json!(us as f64 / 1000.0) }
}

/// A field that the model does not use is written if it has a value nevertheless, so that the reader refuses it.
fn network(network: &Network) -> Value {
    let mut fields = Map::new();
    fields.insert("model".to_owned(), json!(word(MODELS, network.model)));
    fields.insert("min_ms".to_owned(), json!(network.min_us / 1000));
    if network.model != Model::Asynchronous || network.delta_us > 0 {
        fields.insert("delta_ms".to_owned(), json!(network.delta_us / 1000));
    }
    for (name, value) in [
        ("gst_ms", json!(network.gst_us / 1000)),
        ("drift_ppm", json!(network.drift_ppm)),
        ("loss", json!(as_probability(network.loss_ppm))),
        ("duplication", json!(as_probability(network.duplication_ppm))),
    ] {
        if value.as_f64() != Some(0.0) {
            fields.insert(name.to_owned(), value);
        }
    }
    if network.scheduler != Scheduler::Random {
        fields.insert("scheduler".to_owned(), json!(word(SCHEDULERS, network.scheduler)));
    }
    if network.links != Links::AnyOrder {
        fields.insert("links".to_owned(), json!(word(LINKS, network.links)));
    }
    fields.into()
}

/// Returns the interventions as a recording in a link has them.
pub fn interventions_to_json(interventions: &[Intervention], names: &Names) -> Value {
    let interventions = interventions.iter().map(|intervention| {
        let mut fields = Map::new();
        fields.insert("event".to_owned(), json!(intervention.event));
        put_action(&mut fields, &intervention.action, names);
        Value::Object(fields)
    });
    interventions.collect()
}

/// The name of an action or a verb, and its fields.
type Named = (&'static str, Vec<(&'static str, Value)>);

fn put_action(fields: &mut Map<String, Value>, action: &Action, names: &Names) {
    let action = match action {
        Action::Step(verb) => return put_verb(fields, verb, names),
        Action::DeliverMessage { id } => ("deliver-message", vec![("id", json!(id))]),
        Action::HoldMessage { id } => ("hold-message", vec![("id", json!(id))]),
        Action::ReleaseMessage { id } => ("release-message", vec![("id", json!(id))]),
        Action::DelayMessage { id, by_us } => {
            ("delay-message", vec![("id", json!(id)), ("by_ms", json!(by_us / 1000))])
        }
        Action::DuplicateMessage { id } => ("duplicate-message", vec![("id", json!(id))]),
        Action::DropMessage { id } => ("drop-message", vec![("id", json!(id))]),
        Action::TakeOver { seed } => ("take-over", vec![("seed", json!(seed))]),
    };
    put_named(fields, action);
}

fn put_verb(fields: &mut Map<String, Value>, verb: &Verb, names: &Names) {
    let node = |node: &NodeId| ("node", node_name::write(node));
    let link = |from: &NodeId, to: &NodeId| vec![("from", node_name::write(from)), ("to", node_name::write(to))];
    let by = |us: u64| ("by_ms", json!(us / 1000));
    let matching = |pattern: &Pattern, count: Count| {
        let mut own = Vec::new();
        if *pattern != Pattern::default() {
            own.push(("match", matching(pattern, names)));
        }
        match count {
            Count::Number(1) => {}
            Count::Number(number) => own.push(("count", json!(number))),
            Count::All => own.push(("count", json!("all"))),
        }
        own
    };
    put_named(
        fields,
        match verb {
            Verb::Propose { node: at, value } => ("propose", vec![node(at), ("value", json!(value))]),
            Verb::ProposeOnce { node: at, value } => {
                ("propose", vec![node(at), ("value", json!(value)), ("retry", json!(false))])
            }
            Verb::Crash { node: at } => ("crash", vec![node(at)]),
            Verb::Restart { node: at, disk_lost: false } => ("restart", vec![node(at)]),
            Verb::Restart { node: at, disk_lost: true } => ("restart", vec![node(at), ("disk", json!("lost"))]),
            Verb::Pause { node: at } => ("pause", vec![node(at)]),
            Verb::Resume { node: at } => ("resume", vec![node(at)]),
            Verb::Partition { groups } => {
                let group = |group: &NodeSet| group.iter().map(|node| node_name::write(&node)).collect::<Value>();
                ("partition", vec![("groups", groups.iter().map(group).collect())])
            }
            Verb::Heal => ("heal", Vec::new()),
            Verb::Cut { from, to } => ("cut", link(from, to)),
            Verb::Join { from, to } => ("join", link(from, to)),
            Verb::Drop { pattern, count } => ("drop", matching(pattern, *count)),
            Verb::Duplicate { pattern, count } => ("duplicate", matching(pattern, *count)),
            Verb::Deliver { pattern, count } => ("deliver", matching(pattern, *count)),
            Verb::Delay { pattern, count, by_us } => {
                let mut own = matching(pattern, *count);
                own.push(by(*by_us));
                ("delay", own)
            }
            Verb::Slow { node: at, by_us } => ("slow", vec![node(at), by(*by_us)]),
            Verb::SlowLink { from, to, by_us } => ("slow", vec![node(from), ("to", node_name::write(to)), by(*by_us)]),
            Verb::Skew { node: at, by_us, ppm } => {
                ("skew", vec![node(at), ("by_ms", json!(by_us / 1000)), ("ppm", json!(ppm))])
            }
            Verb::Fire { node: at, timer } => ("fire", vec![node(at), ("timer", json!(name(&names.timers, *timer)))]),
            Verb::Destabilize(late) => {
                let mut own = vec![("min_ms", json!(late.min_us / 1000)), ("max_ms", json!(late.max_us / 1000))];
                own.extend(
                    (late.share_ppm != bounds::MILLION).then(|| ("share", json!(as_probability(late.share_ppm)))),
                );
                ("destabilize", own)
            }
            Verb::Stabilize => ("stabilize", Vec::new()),
            Verb::StartAdversary => ("start-adversary", Vec::new()),
            Verb::StopAdversary => ("stop-adversary", Vec::new()),
            Verb::Settle => ("settle", Vec::new()),
            Verb::Expect { condition } => ("expect", vec![("that", condition.to_value())]),
        },
    );
}

fn matching(pattern: &Pattern, names: &Names) -> Value {
    let mut fields = Map::new();
    fields.extend(pattern.from.map(|node| ("from".to_owned(), node_name::write(&node))));
    fields.extend(pattern.to.map(|node| ("to".to_owned(), node_name::write(&node))));
    fields.extend(pattern.kind.map(|kind| ("kind".to_owned(), json!(name(&names.kinds, kind)))));
    fields.extend((pattern.skip > 0).then(|| ("skip".to_owned(), json!(pattern.skip))));
    fields.into()
}

/// The name at `index`. `None` becomes `null`, which the reader refuses.
fn name(names: &[&'static str], index: u8) -> Option<&'static str> {
    names.get(usize::from(index)).copied()
}

fn put_named(fields: &mut Map<String, Value>, (name, own): Named) {
    fields.insert("do".to_owned(), name.into());
    fields.extend(own.into_iter().map(|(name, value)| (name.to_owned(), value)));
}
