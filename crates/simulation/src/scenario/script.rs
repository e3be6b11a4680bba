//! Parses the steps of a scenario's script, and the user's recorded actions (*interventions*), from JSON.
//!
//! Both are objects such as `{"do": "crash", "node": 0}`. The `do` field holds the *verb*, which determines the other
//! fields.

use super::error::ScenarioError;
use super::fields::{FieldError, Object, array, list, pick, probability};
use super::format::{Count, FixedDelay, Lateness, Pattern, Step, Verb, bounds};
use super::json::{Path, is_word, unsigned};
use super::names::Names;
use super::recording::{Action, Intervention};
use super::{condition, node_name};
use consensus_protocols::protocol::{NodeId, NodeSet};
use serde_json::Value;

/// The parts of the scenario that a step refers to.
pub(super) struct Context<'a> {
    /// Nodes in the cluster.
    pub nodes: u8,
    /// The message kinds and timers of the protocol.
    pub names: &'a Names,
    /// The values that may be proposed. If this is empty, any value is allowed.
    pub values: &'static [&'static str],
    /// Whether `deliver` and `settle` are allowed.
    pub manual: bool,
}

/// The name of a verb and the fields that it allows.
struct Syntax {
    name: &'static str,
    fields: &'static [&'static str],
    /// Whether it is for the manual scheduler only.
    manual: bool,
}

const fn verb(name: &'static str, fields: &'static [&'static str]) -> Syntax {
    Syntax { name, fields, manual: false }
}

const fn manual_verb(name: &'static str, fields: &'static [&'static str]) -> Syntax {
    Syntax { name, fields, manual: true }
}

const VERBS: &[Syntax] = &[
    verb("propose", &["node", "value", "retry"]),
    verb("crash", &["node"]),
    verb("restart", &["node", "disk"]),
    verb("pause", &["node"]),
    verb("resume", &["node"]),
    verb("partition", &["groups"]),
    verb("heal", &[]),
    verb("cut", &["from", "to"]),
    verb("join", &["from", "to"]),
    verb("drop", &["match", "count"]),
    verb("duplicate", &["match", "count"]),
    verb("delay", &["match", "count", "by_ms"]),
    verb("slow", &["node", "to", "by_ms"]),
    verb("skew", &["node", "by_ms", "ppm"]),
    verb("destabilize", &["min_ms", "max_ms", "share"]),
    verb("stabilize", &[]),
    verb("start-adversary", &[]),
    verb("stop-adversary", &[]),
    manual_verb("deliver", &["match", "count"]),
    verb("fire", &["node", "timer"]),
    manual_verb("settle", &[]),
    verb("disable-tcp", &[]),
    verb("fix-delay", &["from", "to", "ms"]),
];

/// The verb that only scripts have.
const EXPECT: &[Syntax] = &[verb("expect", &["that"])];

/// The verbs that only interventions have.
const ACTIONS: &[Syntax] = &[
    verb("deliver-message", &["id"]),
    verb("hold-message", &["id"]),
    verb("release-message", &["id"]),
    verb("delay-message", &["id", "by_ms"]),
    verb("duplicate-message", &["id"]),
    verb("drop-message", &["id"]),
    verb("take-over", &["seed"]),
    verb("suspend", &[]),
    verb("hand-back", &[]),
];

/// Reads a script.
pub(super) fn steps(json: &Value, path: &Path<'_>, context: &Context<'_>) -> Result<Vec<Step>, ScenarioError> {
    let items = array(json, path, "an array of steps")?;
    if items.len() > bounds::STEPS {
        let expected = format_args!("at most {} steps", bounds::STEPS);
        return Err(FieldError::invalid(path, expected, items.len()).into());
    }
    let mut steps = Vec::with_capacity(items.len());
    let mut earliest_us = 0;
    for (i, item) in items.iter().enumerate() {
        let path = Path::Index(path, i);
        let (object, syntax) = open_step(item, &path, &["at_ms", "optional"], &[VERBS, EXPECT])?;
        let at_us = object.optional("at_ms", ExpectedTime { earliest_us }, |json| read_time_us(json, earliest_us))?;
        earliest_us = at_us.unwrap_or(earliest_us);
        let optional = object.optional("optional", "true or false", Value::as_bool)?.unwrap_or(false);
        steps.push(Step { at_us, verb: Reader { object, path: &path, context }.verb(syntax)?, optional });
    }
    Ok(steps)
}

/// Reads the interventions of a recording.
pub(crate) fn interventions(
    json: &Value,
    path: &Path<'_>,
    context: &Context<'_>,
) -> Result<Vec<Intervention>, ScenarioError> {
    let items = array(json, path, "an array of interventions")?;
    if items.len() > bounds::STEPS {
        let expected = format_args!("at most {} interventions", bounds::STEPS);
        return Err(FieldError::invalid(path, expected, items.len()).into());
    }
    let mut interventions = Vec::with_capacity(items.len());
    let mut earliest = 0;
    // After `take-over` or `suspend` the run goes on under the manual scheduler.
    let mut context = Context { ..*context };
    for (i, item) in items.iter().enumerate() {
        let path = Path::Index(path, i);
        let (object, syntax) = open_step(item, &path, &["event"], &[VERBS, ACTIONS])?;
        let expected = format_args!("an event from {earliest} to {} (they do not decrease)", bounds::EVENTS);
        earliest = object.required("event", expected, |json| unsigned(json, earliest, bounds::EVENTS))?;
        let action = Reader { object, path: &path, context: &context }.action(syntax)?;
        context.manual |= action.takes_over();
        interventions.push(Intervention { event: earliest, action });
    }
    Ok(interventions)
}

/// Reads one intervention without its event.
pub(super) fn action(json: &Value, path: &Path<'_>, context: &Context<'_>) -> Result<Action, ScenarioError> {
    let (object, syntax) = open_step(json, path, &[], &[VERBS, ACTIONS])?;
    Reader { object, path, context }.action(syntax)
}

/// Converts milliseconds with at most three decimal places to µs. Returns `None` if the time is malformed, before
/// `earliest_us` or too large.
fn read_time_us(json: &Value, earliest_us: u64) -> Option<u64> {
    let us = match json.as_u64() {
        Some(ms) => ms.checked_mul(1000)?,
        None => {
            let ms = json.as_f64().filter(|ms| (0.0..=bounds::AT_MS as f64).contains(ms))?;
            let us = (ms * 1000.0).round() as u64;
            if us as f64 / 1000.0 != ms {
                return None;
            }
            us
        }
    };
    (earliest_us..=bounds::AT_MS * 1000).contains(&us).then_some(us)
}

/// Reads a time in milliseconds with at most three decimal places, as µs.
pub fn moment(object: &Object<'_>, name: &str) -> Result<Option<u64>, FieldError> {
    object.optional(name, ExpectedTime { earliest_us: 0 }, |json| read_time_us(json, 0))
}

/// Describes the valid times of a step in an error message.
struct ExpectedTime {
    earliest_us: u64,
}

impl std::fmt::Display for ExpectedTime {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "a number of milliseconds from {} to {}", self.earliest_us as f64 / 1000.0, bounds::AT_MS)?;
        if self.earliest_us > 0 { f.write_str(" (times do not decrease along a script)") } else { Ok(()) }
    }
}

/// Looks up a step's verb in `tables` and rejects unknown fields. The `common` fields are allowed with every verb.
fn open_step<'a>(
    json: &'a Value,
    path: &'a Path<'a>,
    common: &[&'static str],
    tables: &[&'static [Syntax]],
) -> Result<(Object<'a>, &'static Syntax), FieldError> {
    let object = Object::raw(json, path)?;
    let all_verbs = || tables.iter().flat_map(|table| table.iter());
    let syntax = object.get("do").and_then(|verb| all_verbs().find(|syntax| is_word(verb, syntax.name)));
    let Some(syntax) = syntax else {
        let names: Vec<_> = all_verbs().map(|syntax| syntax.name).collect();
        // This always fails, with the usual message for a missing or an invalid field.
        return object.required("do", format_args!("one of {}", list(&names)), |_| None);
    };
    // The error lists the fields in the order in which files have them: the time or event comes before `do`.
    let (leading, trailing) = common.split_at(common.len().min(1));
    let known = [leading, &["do"], syntax.fields, trailing].concat();
    object.check(syntax.name, &known)?;
    Ok((object, syntax))
}

/// Reads the fields of a single step or intervention.
struct Reader<'a> {
    object: Object<'a>,
    path: &'a Path<'a>,
    context: &'a Context<'a>,
}

impl Reader<'_> {
    fn action(&self, syntax: &'static Syntax) -> Result<Action, ScenarioError> {
        let number = |field, what: &str| self.object.required(field, what, |json| u32::try_from(json.as_u64()?).ok());
        let id = || number("id", "the number of a message");
        Ok(match syntax.name {
            "deliver-message" => Action::DeliverMessage { id: id()? },
            "hold-message" => Action::HoldMessage { id: id()? },
            "release-message" => Action::ReleaseMessage { id: id()? },
            "delay-message" => Action::DelayMessage { id: id()?, by_us: self.delay_us(1)? },
            "duplicate-message" => Action::DuplicateMessage { id: id()? },
            "drop-message" => Action::DropMessage { id: id()? },
            "take-over" => Action::TakeOver { seed: number("seed", "a number")? },
            _ => Action::Step(self.verb(syntax)?),
        })
    }

    fn verb(&self, syntax: &'static Syntax) -> Result<Verb, ScenarioError> {
        if syntax.manual && !self.context.manual {
            let path = self.object.path_of("do").to_string();
            return Err(ScenarioError::NeedsManualScheduler { path, verb: syntax.name });
        }
        let node = || self.node("node");
        Ok(match syntax.name {
            "propose" => {
                let node = node()?;
                let value = self.value()?;
                match self.object.optional("retry", "true or false", Value::as_bool)? {
                    Some(false) => Verb::ProposeOnce { node, value },
                    _ => Verb::Propose { node, value },
                }
            }
            "crash" => Verb::Crash { node: node()? },
            "restart" => Verb::Restart { node: node()?, disk_lost: self.disk_lost()? },
            "pause" => Verb::Pause { node: node()? },
            "resume" => Verb::Resume { node: node()? },
            "partition" => Verb::Partition { groups: self.groups()? },
            "heal" => Verb::Heal,
            "cut" => self.link("from").map(|(from, to)| Verb::Cut { from, to })?,
            "join" => self.link("from").map(|(from, to)| Verb::Join { from, to })?,
            "drop" => Verb::Drop { pattern: self.pattern()?, count: self.count()? },
            "duplicate" => Verb::Duplicate { pattern: self.pattern()?, count: self.count()? },
            "delay" => Verb::Delay { pattern: self.pattern()?, count: self.count()?, by_us: self.delay_us(1)? },
            "slow" => self.slow()?,
            "fix-delay" => Verb::FixDelay(self.fixed_delay()?),
            "disable-tcp" => Verb::DisableTcp,
            "suspend" => Verb::Suspend,
            "hand-back" => Verb::HandBack,
            "skew" => self.skew()?,
            "destabilize" => Verb::Destabilize(self.lateness()?),
            "stabilize" => Verb::Stabilize,
            "start-adversary" => Verb::StartAdversary,
            "stop-adversary" => Verb::StopAdversary,
            "deliver" => Verb::Deliver { pattern: self.pattern()?, count: self.count()? },
            "fire" => Verb::Fire { node: node()?, timer: self.timer()? },
            "settle" => Verb::Settle,
            "expect" => {
                let json = self.object.required("that", "a condition", Some)?;
                Verb::Expect { condition: condition::read(json, &Path::Field(self.path, "that"), self.context.nodes)? }
            }
            other => unreachable!("the verb {other} has a syntax and no reader"),
        })
    }

    fn node(&self, name: &str) -> Result<NodeId, FieldError> {
        let nodes = self.context.nodes;
        self.object.required(name, ExpectedNode(nodes), |json| node_name::read(json, nodes))
    }

    fn value(&self) -> Result<String, FieldError> {
        let values = self.context.values;
        if !values.is_empty() {
            let expected = format_args!("one of {}", list(values));
            let is_valid = |text: &&str| values.contains(text);
            return self.object.required("value", expected, |json| json.as_str().filter(is_valid).map(str::to_string));
        }
        let expected = format_args!("a string of at most {} bytes", bounds::VALUE_BYTES);
        let is_valid = |text: &&str| text.len() <= bounds::VALUE_BYTES;
        self.object.required("value", expected, |json| json.as_str().filter(is_valid).map(str::to_string))
    }

    fn disk_lost(&self) -> Result<bool, FieldError> {
        Ok(self.object.word("disk", &[("kept", false), ("lost", true)])?.unwrap_or(false))
    }

    /// Reads the extra delay in `by_ms`, which must be at least `min` milliseconds, and converts it to µs.
    fn delay_us(&self, min: u64) -> Result<u64, FieldError> {
        let expected = format_args!("a number of milliseconds from {min} to {}", bounds::DELAY_MS);
        self.object.required("by_ms", expected, |json| unsigned(json, min, bounds::DELAY_MS)).map(|ms| ms * 1000)
    }

    fn lateness(&self) -> Result<Lateness, FieldError> {
        let milliseconds = |name, min: u64| {
            let expected = format_args!("a number of milliseconds from {min} to {}", bounds::DELAY_MS);
            self.object.required(name, expected, |json| unsigned(json, min, bounds::DELAY_MS))
        };
        let min_ms = milliseconds("min_ms", 1)?;
        let max_ms = milliseconds("max_ms", min_ms)?;
        let share_ppm = match self.object.get("share") {
            Some(_) => probability(&self.object, "share")?,
            None => bounds::MILLION,
        };
        Ok(Lateness { share_ppm, min_us: min_ms * 1000, max_us: max_ms * 1000 })
    }

    /// Reads the groups of a partition, which must be disjoint and not empty.
    fn groups(&self) -> Result<Vec<NodeSet>, FieldError> {
        let path = Path::Field(self.path, "groups");
        let json = self.object.required("groups", "an array of groups of nodes", Some)?;
        let items = array(json, &path, "an array of groups of nodes")?;
        if items.is_empty() {
            return Err(FieldError::expected(&path, "at least one group"));
        }
        let mut seen = NodeSet::default();
        let mut groups = Vec::new();
        for (i, item) in items.iter().enumerate() {
            let path = Path::Index(&path, i);
            let mut group = NodeSet::default();
            for (j, json) in array(item, &path, "an array of nodes")?.iter().enumerate() {
                let path = Path::Index(&path, j);
                let node = node_name::read(json, self.context.nodes)
                    .ok_or_else(|| FieldError::unexpected(&path, ExpectedNode(self.context.nodes), json))?;
                if !seen.insert(node) {
                    return Err(FieldError::invalid(&path, "each node once", format_args!("{json} again")));
                }
                group.insert(node);
            }
            if group.is_empty() {
                return Err(FieldError::expected(&path, "at least one node"));
            }
            groups.push(group);
        }
        Ok(groups)
    }

    /// Reads the two ends of a directed link from the fields `from_field` and `to`.
    fn link(&self, from_field: &'static str) -> Result<(NodeId, NodeId), FieldError> {
        let from = self.node(from_field)?;
        let to = self.node("to")?;
        if from == to {
            let expected = format_args!("a node other than {from_field}");
            return Err(self.object.invalid("to", expected, node_name::write(&to)));
        }
        Ok((from, to))
    }

    /// Reads a `slow` step, which applies to one directed link if `to` is given, and to the whole node otherwise.
    fn slow(&self) -> Result<Verb, FieldError> {
        let by_us = self.delay_us(0)?;
        if self.object.get("to").is_some() {
            let (from, to) = self.link("node")?;
            return Ok(Verb::SlowLink { from, to, by_us });
        }
        Ok(Verb::Slow { node: self.node("node")?, by_us })
    }

    fn fixed_delay(&self) -> Result<FixedDelay, FieldError> {
        let node = |name| self.object.get(name).map(|_| self.node(name)).transpose();
        let expected = format_args!("a number of milliseconds from 0 to {}", bounds::DELAY_MS);
        let ms = self.object.required("ms", expected, |json| unsigned(json, 0, bounds::DELAY_MS))?;
        Ok(FixedDelay { from: node("from")?, to: node("to")?, us: ms * 1000 })
    }

    fn pattern(&self) -> Result<Pattern, FieldError> {
        let path = Path::Field(self.path, "match");
        let Some(json) = self.object.get("match") else { return Ok(Pattern::default()) };
        let object = Object::open(json, &path, "match", &["from", "to", "kind", "skip"])?;
        let nodes = self.context.nodes;
        let kinds = &self.context.names.kinds;
        Ok(Pattern {
            from: object.optional("from", ExpectedNode(nodes), |json| node_name::read(json, nodes))?,
            to: object.optional("to", ExpectedNode(nodes), |json| node_name::read(json, nodes))?,
            kind: object.optional("kind", format_args!("one of {}", list(kinds)), |json| index_of_name(json, kinds))?,
            skip: object.integer("skip", "a number", 0, bounds::COUNT.into())?.unwrap_or(0) as u32,
        })
    }

    fn count(&self) -> Result<Count, FieldError> {
        let expected = format_args!("a number from 1 to {} or \"all\"", bounds::COUNT);
        let count = self.object.optional("count", expected, |json| {
            if is_word(json, "all") {
                Some(Count::All)
            } else {
                unsigned(json, 1, bounds::COUNT.into()).map(|count| Count::Number(count as u32))
            }
        })?;
        Ok(count.unwrap_or(Count::Number(1)))
    }

    fn skew(&self) -> Result<Verb, FieldError> {
        let signed = |name, what, max: i64| {
            self.object.optional(name, format_args!("{what} from {} to {max}", -max), |json| {
                json.as_i64().filter(|number| (-max..=max).contains(number))
            })
        };
        let by_ms = signed("by_ms", "a number of milliseconds", bounds::AT_MS as i64)?;
        let ppm = signed("ppm", "parts per million", i64::from(bounds::DRIFT_PPM))?;
        if by_ms.is_none() && ppm.is_none() {
            return Err(FieldError::expected(self.path, "by_ms, ppm or both"));
        }
        Ok(Verb::Skew { node: self.node("node")?, by_us: by_ms.unwrap_or(0) * 1000, ppm: ppm.unwrap_or(0) as i32 })
    }

    fn timer(&self) -> Result<u8, FieldError> {
        let timers = &self.context.names.timers;
        self.object.required("timer", format_args!("one of {}", list(timers)), |json| index_of_name(json, timers))
    }
}

/// Describes the valid node ids of a cluster of this size in an error message.
struct ExpectedNode(u8);

impl std::fmt::Display for ExpectedNode {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.0 {
            0 | 1 => f.write_str("node 0, the only one"),
            nodes => write!(f, "a node from 0 to {}", nodes - 1),
        }
    }
}

fn index_of_name(json: &Value, names: &[&str]) -> Option<u8> {
    pick(json, &names.iter().copied().zip(0..=u8::MAX).collect::<Vec<_>>())
}
