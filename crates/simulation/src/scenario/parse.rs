//! Parses and validates the JSON of a scenario (the definition of a run) and of a recording (a scenario plus the user's
//! interventions). Every error message starts with the path of the offending field.

mod side_by_side;

pub use super::script::moment;

use super::error::ScenarioError;
use super::fields::{Object, keyword_for, probability};
use super::format::{Clients, Disk, Links, Model, Network, Scenario, Scheduler, StateMachine, Step, Stop, bounds};
use super::json::{self, Path, unsigned};
use super::loader::Lookup;
use super::names::Names;
use super::narration::SharedStory;
use super::preset::Preset;
use super::recording::{Action, Recording};
use super::side_by_side::SideBySide;
use super::{hidden_variant, loader, script};
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{MAX_NODES, Setting, SettingKind, SettingValue};
use consensus_protocols::protocols::registry;
use serde::Deserialize;
use serde_json::Value;

const DEFAULT_SEED: u64 = 1;
const DEFAULT_DELTA_MS: u64 = 50;
const DEFAULT_MIN_DELAY_MS: u64 = 5;
const DEFAULT_SYNCHRONOUS_MIN_DELAY_MS: u64 = 1;
const DEFAULT_THINK_MS: u64 = 100;
const DEFAULT_CLIENT_TIMEOUT_MS: u64 = 1000;

/// The top-level fields of a scenario file.
const FIELDS: &[&str] = &[
    "$schema",
    "version",
    "title",
    "watch",
    "protocol",
    "variant",
    "nodes",
    "seed",
    "settings",
    "network",
    "disk",
    "clients",
    "script",
    "opens_at_ms",
    "stop",
];

pub(super) const MODELS: &[(&str, Model)] = &[
    ("synchronous", Model::Synchronous),
    ("partially-synchronous", Model::PartiallySynchronous),
    ("asynchronous", Model::Asynchronous),
];

impl Model {
    /// Returns the model's name in a file or an address.
    pub fn keyword(self) -> &'static str {
        keyword_for(MODELS, self)
    }
}

pub(super) const SCHEDULERS: &[(&str, Scheduler)] =
    &[("random", Scheduler::Random), ("manual", Scheduler::Manual), ("adversary", Scheduler::Adversary)];

pub(super) const LINKS: &[(&str, Links)] = &[("any-order", Links::AnyOrder), ("in-order", Links::InOrder)];

pub(super) const STATE_MACHINES: &[(&str, StateMachine)] =
    &[("log", StateMachine::Log), ("register", StateMachine::Register), ("kv", StateMachine::Kv)];

impl Scenario {
    /// Reads a scenario file. The error is one sentence that begins with the field's path.
    pub fn try_from_json(text: impl AsRef<[u8]>) -> Result<Scenario, ScenarioError> {
        let text = text.as_ref();
        crate::input::check_size(text.len() as u64, bounds::FILE_BYTES)?;
        scenario(&json::parse(text)?)
    }
}

impl Action {
    /// Reads an intervention in a run of `scenario`, such as `{"do": "crash", "node": 0}`. `manual` says whether
    /// messages wait for a manual delivery at this point of the run. The error is one sentence.
    pub fn from_json(text: &str, scenario: &Scenario, manual: bool) -> Result<Action, ScenarioError> {
        let names = Names::of(scenario.protocol);
        let context =
            script::Context { nodes: scenario.nodes, names: &names, values: scenario.protocol.values, manual };
        script::action(&json::parse(text.as_bytes())?, &Path::Root("the intervention"), &context)
    }
}

/// Reads a recording from the decoded JSON of a link.
pub(super) fn recording(json: &Value, lookup: Lookup<'_>) -> Result<Recording, ScenarioError> {
    let root = Path::Root("the recording");
    let fields = ["engine", "scenario", "interventions", "cursor", "left_at_us", "side_by_side", "unrepeated", "story"];
    let object = Object::open(json, &root, "a recording", &fields)?;
    let engine = object.required("engine", "the version of the engine", |json| unsigned(json, 0, u32::MAX.into()))?;
    let scenario = scenario_of(object.required("scenario", "a scenario", Some)?, lookup)?;
    let names = Names::of(scenario.protocol);
    let manual = scenario.network.scheduler != Scheduler::Random;
    let context = script::Context { nodes: scenario.nodes, names: &names, values: scenario.protocol.values, manual };
    let interventions = match object.get("interventions") {
        Some(json) => script::interventions(json, &Path::Field(&root, "interventions"), &context)?,
        None => Vec::new(),
    };
    let cursor = object.integer("cursor", "an event", 0, bounds::EVENTS)?;
    let left_at_us = object.integer("left_at_us", "a number of microseconds", 0, bounds::AT_MS * 1000)?;
    let read_side_by_side = |json| SideBySide::read(json, &Path::Field(&root, "side_by_side"), &scenario);
    let side_by_side = object.get("side_by_side").map(read_side_by_side).transpose()?;
    let unrepeated = object.optional("unrepeated", "a string", Value::as_str)?.map(str::to_owned);
    let story = object.optional("story", "a beginning and a narration", |json| SharedStory::deserialize(json).ok())?;
    Ok(Recording {
        scenario,
        interventions,
        cursor,
        left_at_us,
        side_by_side,
        unrepeated,
        story,
        engine: engine as u32,
    })
}

/// Reads script steps, and validates them against the nodes and the protocol of `scenario`.
pub fn steps(json: &Value, path: &Path<'_>, scenario: &Scenario) -> Result<Vec<Step>, ScenarioError> {
    let names = Names::of(scenario.protocol);
    let manual = scenario.network.scheduler != Scheduler::Random;
    let values = scenario.protocol.values;
    script::steps(json, path, &script::Context { nodes: scenario.nodes, names: &names, values, manual })
}

/// Reads a scenario. If it embeds a protocol in JavaScript, this thread's loader loads that protocol.
pub fn scenario(json: &Value) -> Result<Scenario, ScenarioError> {
    scenario_of(json, Lookup::Named(&loader::installed))
}

/// Reads a scenario, and resolves its protocol through `lookup`.
pub(super) fn scenario_of(json: &Value, lookup: Lookup<'_>) -> Result<Scenario, ScenarioError> {
    let root = Path::Root("the scenario");
    let object = Object::raw(json, &root)?;
    // The version comes first: a file of a later version may have fields that this version does not know.
    object.required("version", "1, the version of the format", |json| unsigned(json, 1, 1))?;
    let is_program = loader::has_program(&object);
    let fields = [FIELDS, if is_program { loader::FIELDS } else { &[] }].concat();
    object.check("a scenario", &fields)?;
    object.optional("$schema", "a string", Value::as_str)?;

    let title = read_text(&object, "title", bounds::TITLE_CHARS)?;
    let watch = read_text(&object, "watch", bounds::WATCH_CHARS)?;
    let protocol = read_protocol(&object, lookup)?;
    let variant = read_variant(&object, protocol)?;
    let max = MAX_NODES as u64;
    let nodes =
        object.required("nodes", format_args!("a number from 1 to {max}"), |json| unsigned(json, 1, max))? as u8;
    let seed = object.integer("seed", "an integer", 0, u64::MAX)?.unwrap_or(DEFAULT_SEED);
    let settings = read_settings(&object, protocol)?;
    let network = read_network(&object)?;
    let disk = read_disk(&object)?;
    let clients = read_clients(&object)?;
    let names = Names::of(protocol);
    let manual = network.scheduler != Scheduler::Random;
    let context = script::Context { nodes, names: &names, values: protocol.values, manual };
    let script = match object.get("script") {
        Some(json) => script::steps(json, &Path::Field(&root, "script"), &context)?,
        None => Vec::new(),
    };
    let opens_at_us = object.integer("opens_at_ms", "a number of milliseconds", 0, bounds::AT_MS)?.map(|ms| ms * 1000);
    let stop = read_stop(&object)?;
    let scenario = Scenario {
        title,
        watch,
        protocol,
        variant,
        nodes,
        seed,
        settings,
        network,
        disk,
        clients,
        script,
        opens_at_us,
        stop,
    };
    protocol.configure(&scenario.setup()).map_err(ScenarioError::Settings)?;
    Ok(scenario)
}

/// Reads a string of limited length. A missing field is an empty string.
fn read_text(scenario: &Object<'_>, name: &str, max_chars: usize) -> Result<String, ScenarioError> {
    let expected = format_args!("a string of at most {max_chars} characters");
    let text =
        scenario.optional(name, expected, |json| json.as_str().filter(|text| text.chars().count() <= max_chars))?;
    Ok(text.unwrap_or_default().to_string())
}

fn read_protocol(scenario: &Object<'_>, lookup: Lookup<'_>) -> Result<&'static AnyProtocol, ScenarioError> {
    match lookup {
        Lookup::Given(protocol) => Ok(protocol),
        Lookup::Named(load) if loader::has_program(scenario) => {
            load(&loader::source(scenario)?).map_err(|message| ScenarioError::Loader { message })
        }
        Lookup::Named(_) => {
            let built_in: Vec<_> = registry::ALL.iter().map(|protocol| (protocol.id, *protocol)).collect();
            Ok(scenario.required_word("protocol", &built_in)?)
        }
    }
}

/// Reads which variant of the protocol to run: the correct one, or a deliberately broken one.
fn read_variant(scenario: &Object<'_>, protocol: &'static AnyProtocol) -> Result<&'static str, ScenarioError> {
    if let Some(name) = scenario.get("variant").and_then(Value::as_str).filter(|name| hidden_variant::is_alias(name)) {
        let mut aliases = protocol.variants.iter().filter_map(|variant| hidden_variant::alias(variant.id));
        if let Some(alias) = aliases.find(|alias| *alias == name) {
            return Ok(alias);
        }
    }
    let mut variants = vec![("correct", "correct")];
    variants.extend(protocol.variants.iter().map(|variant| (variant.id, variant.id)));
    Ok(scenario.word("variant", &variants)?.unwrap_or("correct"))
}

/// Reads the protocol's settings. An explicit value overrides that of the preset, a named group of settings.
fn read_settings(
    scenario: &Object<'_>,
    protocol: &'static AnyProtocol,
) -> Result<Vec<(&'static str, SettingValue)>, ScenarioError> {
    let Some(json) = scenario.get("settings") else { return Ok(Vec::new()) };
    let path = Path::Field(&Path::Root("the scenario"), "settings");
    let object = Object::raw(json, &path)?;
    let presets: Vec<_> = Preset::of(protocol.id).map(|preset| (preset.id, preset)).collect();
    let mut names: Vec<_> =
        protocol.settings.iter().chain(protocol.model().lists).map(|setting| setting.name).collect();
    if !presets.is_empty() {
        names.push("preset");
    }
    if let Some(name) = object.unknown_field(&names) {
        let path = object.path_of(name).to_string();
        return Err(ScenarioError::UnknownSetting { path, protocol: protocol.id, known: names });
    }

    let preset = if presets.is_empty() { None } else { object.word("preset", &presets)? };
    let mut settings = Vec::new();
    for setting in protocol.settings {
        let explicit = read_setting(&object, setting)?;
        if let Some(value) = explicit.or_else(|| preset?.value(protocol, setting.name)) {
            settings.push((setting.name, value));
        }
    }

    // A list-valued setting is stored as one entry for each item.
    for setting in protocol.model().lists {
        let SettingKind::Integer { min, max, .. } = setting.kind else { continue };
        let expected = format_args!("a list of up to {} integers from {min} to {max}", bounds::LIST_ITEMS);
        let items = object.optional(setting.name, expected, |json| read_integers(json, min, max))?;
        settings.extend(items.into_iter().flatten().map(|item| (setting.name, SettingValue::Integer(item))));
    }
    Ok(settings)
}

fn read_setting(object: &Object<'_>, setting: &Setting) -> Result<Option<SettingValue>, ScenarioError> {
    let value = match setting.kind {
        SettingKind::Flag { .. } => {
            object.optional(setting.name, "true or false", Value::as_bool)?.map(SettingValue::Flag)
        }
        SettingKind::Integer { min, max, .. } => {
            object.integer(setting.name, "an integer", min, max)?.map(SettingValue::Integer)
        }
        SettingKind::Timeout { min, max, .. } => {
            let expected = format_args!("[low, high] with {min} <= low <= high <= {max}");
            object.optional(setting.name, expected, |json| read_range(json, min, max))?
        }
    };
    Ok(value)
}

fn read_integers(json: &Value, min: u64, max: u64) -> Option<Vec<u64>> {
    let items = json.as_array().filter(|items| items.len() <= bounds::LIST_ITEMS)?;
    items.iter().map(|item| unsigned(item, min, max)).collect()
}

fn read_range(json: &Value, min: u64, max: u64) -> Option<SettingValue> {
    let [low, high] = json.as_array()?.as_slice() else { return None };
    let low = unsigned(low, min, max)?;
    Some(SettingValue::Range(low, unsigned(high, low, max)?))
}

/// The fields of `network` that only some models use.
const MODEL_FIELDS: &[(&str, &[Model])] = &[
    ("delta_ms", &[Model::Synchronous, Model::PartiallySynchronous]),
    ("gst_ms", &[Model::PartiallySynchronous]),
    ("drift_ppm", &[Model::PartiallySynchronous]),
    ("loss", &[Model::PartiallySynchronous, Model::Asynchronous]),
    ("duplication", &[Model::PartiallySynchronous, Model::Asynchronous]),
];

const NETWORK_FIELDS: &[&str] =
    &["model", "min_ms", "delta_ms", "gst_ms", "drift_ppm", "loss", "duplication", "scheduler", "links"];

fn read_network(scenario: &Object<'_>) -> Result<Network, ScenarioError> {
    let path = Path::Field(&Path::Root("the scenario"), "network");
    let json = scenario.required("network", "an object with a model", Some)?;
    let object = Object::open(json, &path, "network", NETWORK_FIELDS)?;
    let model = object.required_word("model", MODELS)?;
    reject_unused_fields(&object, model)?;

    let delta_ms = match model {
        Model::Asynchronous => 0,
        _ => object.integer("delta_ms", "a number of milliseconds", 1, bounds::DELAY_MS)?.unwrap_or(DEFAULT_DELTA_MS),
    };
    let min_ms = read_min_delay_ms(&object, model, delta_ms)?;
    let gst_ms = object.integer("gst_ms", "a number of milliseconds", 0, bounds::AT_MS)?.unwrap_or(0);
    let drift = object.integer("drift_ppm", "parts per million", 0, u64::from(bounds::DRIFT_PPM))?.unwrap_or(0);
    Ok(Network {
        model,
        min_us: min_ms * 1000,
        delta_us: delta_ms * 1000,
        gst_us: gst_ms * 1000,
        drift_ppm: drift as u32,
        loss_ppm: probability(&object, "loss")?,
        duplication_ppm: probability(&object, "duplication")?,
        scheduler: read_scheduler(&object, model)?,
        links: read_links(&object)?,
    })
}

fn reject_unused_fields(network: &Object<'_>, model: Model) -> Result<(), ScenarioError> {
    for (name, models) in MODEL_FIELDS {
        if network.get(name).is_some() && !models.contains(&model) {
            let supported = models.iter().map(|&model| keyword_for(MODELS, model)).collect();
            let model = keyword_for(MODELS, model);
            return Err(ScenarioError::UnusedByModel { field: name, model, supported });
        }
    }
    Ok(())
}

/// Reads the minimum message delay, which cannot exceed the delay bound `delta_ms` if the model has one.
fn read_min_delay_ms(network: &Object<'_>, model: Model, delta_ms: u64) -> Result<u64, ScenarioError> {
    let (upper_limit, default) = match model {
        Model::Synchronous => (delta_ms, DEFAULT_SYNCHRONOUS_MIN_DELAY_MS),
        Model::PartiallySynchronous => (delta_ms, DEFAULT_MIN_DELAY_MS.min(delta_ms)),
        Model::Asynchronous => (bounds::DELAY_MS, DEFAULT_MIN_DELAY_MS),
    };
    let expected = match model {
        Model::Asynchronous => "a number of milliseconds",
        _ => "a number of milliseconds (no more than delta_ms)",
    };
    Ok(network.integer("min_ms", expected, 0, upper_limit)?.unwrap_or(default))
}

fn read_links(network: &Object<'_>) -> Result<Links, ScenarioError> {
    let links = network.word("links", LINKS)?.unwrap_or_default();
    if links == Links::InOrder {
        if network.word("scheduler", SCHEDULERS)?.unwrap_or(Scheduler::Random) != Scheduler::Random {
            return Err(ScenarioError::OrderedLinksNeedRandomScheduler);
        }
        if probability(network, "duplication")? > 0 {
            return Err(ScenarioError::DuplicationOnOrderedLinks);
        }
    }
    Ok(links)
}

fn read_scheduler(network: &Object<'_>, model: Model) -> Result<Scheduler, ScenarioError> {
    let scheduler = network.word("scheduler", SCHEDULERS)?.unwrap_or(Scheduler::Random);
    match (scheduler, model) {
        (Scheduler::Manual, Model::Synchronous) => Err(ScenarioError::ManualSchedulerInSynchronousModel),
        (Scheduler::Adversary, Model::Synchronous | Model::PartiallySynchronous) => {
            Err(ScenarioError::AdversaryNeedsAsynchronousModel)
        }
        _ => Ok(scheduler),
    }
}

/// Reads the range of disk write times. If only one end is given, the other's default is clamped to keep `min <= max`.
fn read_disk(scenario: &Object<'_>) -> Result<Disk, ScenarioError> {
    let path = Path::Field(&Path::Root("the scenario"), "disk");
    let default = Disk::default();
    let Some(json) = scenario.get("disk") else { return Ok(default) };
    let object = Object::open(json, &path, "disk", &["min_us", "max_us"])?;
    let min_us = object.integer("min_us", "a number of microseconds", 0, bounds::DISK_US)?;
    let lower_limit = min_us.unwrap_or(0);
    let max_us = object.integer("max_us", "a number of microseconds", lower_limit, bounds::DISK_US)?;
    let max_us = max_us.unwrap_or(default.max_us.max(lower_limit));
    Ok(Disk { min_us: min_us.unwrap_or(default.min_us.min(max_us)), max_us })
}

fn read_clients(scenario: &Object<'_>) -> Result<Option<Clients>, ScenarioError> {
    let path = Path::Field(&Path::Root("the scenario"), "clients");
    let Some(json) = scenario.get("clients") else { return Ok(None) };
    let fields = &["count", "operations", "state_machine", "think_ms", "timeout_ms", "partitioned", "asks_all"];
    let object = Object::open(json, &path, "clients", fields)?;
    let number =
        |name, max: u64| object.required(name, format_args!("a number from 1 to {max}"), |json| unsigned(json, 1, max));
    let milliseconds = |name, min| object.integer(name, "a number of milliseconds", min, bounds::CLIENT_MS);
    // If neither field is given, there is no workload, and only `propose` steps use the state machine.
    let (count, operations) = match object.get("count").or(object.get("operations")) {
        Some(_) => (number("count", bounds::CLIENTS.into())?, number("operations", bounds::OPERATIONS.into())?),
        None => (0, 0),
    };
    Ok(Some(Clients {
        count: count as u16,
        operations: operations as u32,
        state_machine: object.word("state_machine", STATE_MACHINES)?.unwrap_or(StateMachine::Log),
        think_us: milliseconds("think_ms", 0)?.unwrap_or(DEFAULT_THINK_MS) * 1000,
        timeout_us: milliseconds("timeout_ms", 1)?.unwrap_or(DEFAULT_CLIENT_TIMEOUT_MS) * 1000,
        partitioned: object.optional("partitioned", "true or false", Value::as_bool)?.unwrap_or(false),
        asks_all: object.optional("asks_all", "true or false", Value::as_bool)?.unwrap_or(false),
    }))
}

fn read_stop(scenario: &Object<'_>) -> Result<Stop, ScenarioError> {
    let path = Path::Field(&Path::Root("the scenario"), "stop");
    let expected = "at least one of at_ms, events and quiescent";
    let json = scenario.required("stop", format_args!("an object with {expected}"), Some)?;
    let object = Object::open(json, &path, "stop", &["at_ms", "events", "quiescent"])?;
    let at_ms = object.integer("at_ms", "a number of milliseconds", 1, bounds::AT_MS)?;
    let events = object.integer("events", "a number", 1, bounds::EVENTS)?;
    let quiescent = object.optional("quiescent", "true or false", Value::as_bool)?.unwrap_or(false);
    if at_ms.is_none() && events.is_none() && !quiescent {
        return Err(scenario.invalid("stop", expected, "none of them").into());
    }
    Ok(Stop { at_us: at_ms.map(|ms| ms * 1000), events, quiescent })
}
