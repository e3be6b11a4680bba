//! Conditions: predicates on a simulated run, with their JSON parser and writer. They are used by a script's `expect`
//! steps and by `consensus run --until`.
//!
//! A condition is a JSON object. `{"node": 2, "delivered": "x", "position": 3}` means that node 2 has delivered
//! (applied) the command x at index 3. `docs/file-formats.md` lists all of them.

use super::bounds;
use super::error::ScenarioError;
use super::fields::{FieldError, FieldProblem, Object, keyword_for, list, try_array};
use super::json::Path;
use super::node_name;
use crate::properties::{Assumption, Name};
use consensus_protocols::protocol::NodeId;
use serde_json::{Map, Value, json};

/// A predicate on the current state of a run, or on its history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// All of these hold.
    All(Vec<Condition>),
    /// At least one of these holds.
    Any(Vec<Condition>),
    /// This does not hold.
    Not(Box<Condition>),
    /// `condition` holds at the moments that `time` selects between `from_us` and `to_us` (by default, now).
    Over { time: Time, condition: Box<Condition>, from_us: u64, to_us: Option<u64> },
    /// The node believes that it is the leader, in this epoch (term, ballot or view) if one is given.
    Leader { node: Which, epoch: Option<u64> },
    /// The node is in this state.
    Node { node: Which, state: NodeState },
    /// The node has the value in this list, at this position if one is given.
    Has { node: Which, list: List, value: String, position: Option<u64> },
    /// The nodes' sequences of delivered commands are equal, or conflict.
    Lists(Lists),
    /// The property has this status, which is one of [`STATUSES`].
    Property { name: Name, status: &'static str },
    /// The network is fully connected if `whole` is true, and has a partition or a cut link otherwise.
    Network { whole: bool },
    /// The run makes no progress, for this cause if one is given.
    Stalled(Option<String>),
    /// This assumption is broken; `None`: any assumption.
    Broken(Option<Assumption>),
    /// The value is decided, or some order of the next steps decides it.
    Possible(String),
    /// The number is within `least..=most`.
    Number { of: Quantity, least: u64, most: u64 },
    /// `condition` evaluates to `held` for an uninterrupted interval of `for_us` between `from_us` and `to_us`.
    #[non_exhaustive]
    Lasting { condition: Box<Condition>, held: bool, for_us: u64, from_us: u64, to_us: Option<u64> },
}

/// A temporal operator: when, within a time window, the inner condition must hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Time {
    /// At no moment.
    Never,
    /// At every moment.
    Always,
    /// At one moment or more.
    Once,
    /// At the last moment.
    Finally,
}

/// The nodes to which a condition applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Which {
    /// The node with this number or role.
    One(NodeId),
    /// At least one node.
    Any,
    /// Every node that is up.
    Every,
}

/// The state of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeState {
    /// The node has not crashed, or has restarted since.
    Up,
    /// The node is down.
    Crashed,
    /// The node is up, but handles no events until it is resumed.
    Paused,
}

/// A list of commands at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum List {
    /// The commands that were delivered to its state machine.
    Delivered,
    /// The decided value. It is delivered as well.
    Decided,
    /// The entries in its log, whether committed or not.
    Logged,
}

/// How the lists of delivered commands relate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lists {
    /// All nodes that are up have the same list.
    Equal,
    /// Two nodes have different commands at one position.
    Differ,
}

/// A number that describes a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    /// Nodes that believe that they lead.
    Leaders,
    /// The highest epoch of a node: term, ballot, view.
    Epoch,
    /// Nodes that are up.
    NodesUp,
    /// Commands in the longest list of delivered commands.
    Delivered,
    /// Messages between nodes in flight.
    MessagesInFlight,
    /// Messages between nodes that were lost.
    MessagesLost,
    /// Crashes so far.
    Crashes,
    /// Operations that clients have begun.
    Operations,
    /// Operations without a reply.
    Unanswered,
    /// Events so far.
    Events,
    /// Interventions by the user so far.
    Interventions,
}

const TIMES: &[(&str, Time)] =
    &[("never", Time::Never), ("always", Time::Always), ("once", Time::Once), ("finally", Time::Finally)];

const STATES: &[(&str, NodeState)] =
    &[("up", NodeState::Up), ("crashed", NodeState::Crashed), ("paused", NodeState::Paused)];

const COMMAND_LISTS: &[(&str, List)] =
    &[("delivered", List::Delivered), ("decided", List::Decided), ("logged", List::Logged)];

const NETWORK_STATES: &[(&str, bool)] = &[("whole", true), ("divided", false)];

const LIST_RELATIONS: &[(&str, Lists)] = &[("equal", Lists::Equal), ("differ", Lists::Differ)];

/// The statuses of a property, as in the report.
pub const STATUSES: &[&str] = &["holds", "violated", "pending", "stalled", "not promised", "inconclusive"];

const QUANTITIES: &[(&str, Quantity)] = &[
    ("leaders", Quantity::Leaders),
    ("epoch", Quantity::Epoch),
    ("nodes_up", Quantity::NodesUp),
    ("commands_delivered", Quantity::Delivered),
    ("messages_in_flight", Quantity::MessagesInFlight),
    ("messages_lost", Quantity::MessagesLost),
    ("crashes", Quantity::Crashes),
    ("operations", Quantity::Operations),
    ("unanswered", Quantity::Unanswered),
    ("events", Quantity::Events),
    ("interventions", Quantity::Interventions),
];

/// For each form of condition, the JSON field that identifies it and the other fields that it allows.
const FORMS: &[(&str, &[&str])] = &[
    ("all", &[]),
    ("any", &[]),
    ("not", &[]),
    ("never", &["for_ms", "from_ms", "to_ms"]),
    ("always", &["for_ms", "from_ms", "to_ms"]),
    ("once", &["from_ms", "to_ms"]),
    ("finally", &["from_ms", "to_ms"]),
    ("at_ms", &[]),
    ("leader", &["epoch"]),
    ("node", &["is", "delivered", "decided", "logged", "position"]),
    ("lists", &[]),
    ("property", &["is"]),
    ("network", &[]),
    ("stalled", &[]),
    ("broken", &[]),
    ("possible", &[]),
];

impl Condition {
    /// Reads a condition on a run with `nodes` nodes. The error is one sentence.
    pub fn try_from_json(text: &str, nodes: u8) -> Result<Condition, ScenarioError> {
        let json = super::json::try_parse(text.as_bytes())?;
        Ok(read(&json, &Path::Root("the condition"), nodes)?)
    }

    /// Wraps the condition in a [`Condition::Lasting`] of 1 µs, unless it already is a `Lasting`.
    #[doc(hidden)]
    pub fn to_lasting(&self) -> Condition {
        match self {
            Condition::Lasting { .. } => self.clone(),
            _ => Condition::Lasting { condition: self.clone().into(), held: true, for_us: 1, from_us: 0, to_us: None },
        }
    }

    /// Returns the condition as JSON.
    pub fn to_value(&self) -> Value {
        write(self)
    }

    /// Returns whether evaluating the condition needs the run's history, and not only its current state.
    pub fn looks_back(&self) -> bool {
        match self {
            Condition::All(conditions) | Condition::Any(conditions) => conditions.iter().any(Condition::looks_back),
            Condition::Not(condition) => condition.looks_back(),
            Condition::Over { .. } => self.moment().is_none(),
            Condition::Lasting { .. } => true,
            _ => false,
        }
    }

    /// Creates the `at_ms` condition, which holds once the run has reached the time `at`, in µs. It is represented as
    /// "once, from `at` on" around an empty conjunction, which is always true.
    pub fn at(at: u64) -> Condition {
        Condition::Over { time: Time::Once, condition: Box::new(Condition::All(Vec::new())), from_us: at, to_us: None }
    }

    /// Returns the time in µs if this condition has the form that [`Condition::at`] creates.
    pub fn moment(&self) -> Option<u64> {
        match self {
            Condition::Over { time: Time::Once, condition, from_us, to_us: None } => {
                matches!(&**condition, Condition::All(parts) if parts.is_empty()).then_some(*from_us)
            }
            _ => None,
        }
    }

    /// Returns this condition and all that are inside it, in the order in which they are written.
    pub fn parts(&self) -> Vec<&Condition> {
        let children = match self {
            Condition::All(parts) | Condition::Any(parts) => parts,
            Condition::Not(condition) | Condition::Over { condition, .. } | Condition::Lasting { condition, .. } => {
                std::slice::from_ref(&**condition)
            }
            _ => &[],
        };
        std::iter::once(self).chain(children.iter().flat_map(Condition::parts)).collect()
    }

    /// Returns the longest duration that this condition or a nested one requires.
    pub fn duration_us(&self) -> Option<u64> {
        let duration =
            |part: &Condition| if let Condition::Lasting { for_us, .. } = part { Some(*for_us) } else { None };
        self.parts().into_iter().filter_map(duration).max()
    }

    /// Moves the start of every [`Condition::Lasting`] window forward to at least `at`, in µs. Returns false if a
    /// required duration no longer fits into its window.
    pub fn count_durations_from(&mut self, at: u64) -> bool {
        match self {
            Condition::All(parts) | Condition::Any(parts) => parts.iter_mut().all(|part| part.count_durations_from(at)),
            Condition::Not(condition) | Condition::Over { condition, .. } => condition.count_durations_from(at),
            Condition::Lasting { condition, for_us, from_us, to_us, .. } => {
                *from_us = at.max(*from_us);
                to_us.is_none_or(|to| *from_us + *for_us <= to) && condition.count_durations_from(at)
            }
            _ => true,
        }
    }
}

/// Reads a condition on a run with `nodes` nodes.
#[doc(hidden)]
pub fn read(json: &Value, path: &Path<'_>, nodes: u8) -> Result<Condition, FieldError> {
    Reader { nodes, remaining: bounds::CONDITIONS }.condition(json, path)
}

/// A recursive parser that limits the total size of a condition.
struct Reader {
    nodes: u8,
    /// How many more conditions are allowed.
    remaining: usize,
}

impl Reader {
    fn condition(&mut self, json: &Value, path: &Path<'_>) -> Result<Condition, FieldError> {
        self.remaining = self.remaining.checked_sub(1).ok_or_else(|| {
            let expected = format!("at most {} conditions inside each other and side by side", bounds::CONDITIONS);
            FieldError::expected(path, expected)
        })?;
        let object = Object::try_raw(json, path)?;
        let quantity = QUANTITIES.iter().find(|(name, _)| object.get(name).is_some());
        // `epoch` on its own is a quantity. Next to `leader`, it is that leader's epoch.
        if let (Some((name, of)), None) = (quantity, object.get("leader")) {
            if let Some(unknown) = object.unknown_field(&[name]) {
                return Err(object.field_error(unknown, FieldProblem::NotAlone { other: name }));
            }
            let (least, most) =
                read_range(object.get(name).expect("a field that was found"), &Path::Field(path, name))?;
            return Ok(Condition::Number { of: *of, least, most });
        }
        let Some((form, other_fields)) = FORMS.iter().find(|(name, _)| object.get(name).is_some()) else {
            let names = FORMS.iter().map(|(name, _)| *name).chain(QUANTITIES.iter().map(|(name, _)| *name));
            let names = list(&names.collect::<Vec<_>>());
            return Err(FieldError::expected(path, format_args!("a condition, which has one of {names}")));
        };
        let known: Vec<&str> = std::iter::once(*form).chain(other_fields.iter().copied()).collect();
        object.try_check(form, &known)?;
        let json = object.get(form).expect("a field that was found");
        let path = &Path::Field(path, form);
        Ok(match *form {
            "all" => Condition::All(self.conditions(json, path)?),
            "any" => Condition::Any(self.conditions(json, path)?),
            "not" => Condition::Not(Box::new(self.condition(json, path)?)),
            "leader" => Condition::Leader {
                node: object.try_required("leader", self.expected_node(), |json| self.node(json))?,
                epoch: object.try_integer("epoch", "a number", 0, u64::MAX)?,
            },
            "node" => self.node_condition(&object)?,
            "lists" => Condition::Lists(object.try_required_word("lists", LIST_RELATIONS)?),
            "property" => {
                let names: Vec<_> = Name::ALL.iter().map(|name| (name.text(), *name)).collect();
                let statuses: Vec<_> = STATUSES.iter().map(|status| (*status, *status)).collect();
                Condition::Property {
                    name: object.try_required_word("property", &names)?,
                    status: object.try_required_word("is", &statuses)?,
                }
            }
            "network" => Condition::Network { whole: object.try_required_word("network", NETWORK_STATES)? },
            "stalled" => {
                let cause = object.try_required("stalled", "a cause as in the report, or \"any\"", Value::as_str)?;
                Condition::Stalled(if cause == "any" { None } else { Some(cause.to_owned()) })
            }
            "broken" => {
                let names = Assumption::names().map(|(assumption, name)| (name, Some(assumption)));
                Condition::Broken(
                    object.try_required_word("broken", &names.chain([("any", None)]).collect::<Vec<_>>())?,
                )
            }
            "possible" => Condition::Possible(
                object.try_required("possible", "a value", |json| json.as_str().map(str::to_owned))?,
            ),
            "at_ms" => {
                let at_ms = object.try_integer("at_ms", "a number of milliseconds", 0, bounds::AT_MS)?.unwrap_or(0);
                Condition::at(at_ms * 1000)
            }
            operator => self.temporal_condition(operator, &object, json, path)?,
        })
    }

    /// Reads a `never`, `always`, `once` or `finally` condition. `inner` is its operand, which is located at `path`.
    fn temporal_condition(
        &mut self,
        operator: &str,
        object: &Object<'_>,
        inner: &Value,
        path: &Path<'_>,
    ) -> Result<Condition, FieldError> {
        let from_ms = object.try_integer("from_ms", "a number of milliseconds", 0, bounds::AT_MS)?.unwrap_or(0);
        let to_ms = object.try_integer("to_ms", "a number of milliseconds", from_ms, bounds::AT_MS)?;
        let for_ms = object.try_integer("for_ms", "a number of milliseconds", 1, bounds::AT_MS)?;
        if let (Some(to_ms), Some(for_ms)) = (to_ms, for_ms) {
            let window_ms = to_ms - from_ms;
            if for_ms > window_ms {
                return Err(object.field_error("for_ms", FieldProblem::ExceedsWindow { window_ms }));
            }
        }
        let &(_, time) = TIMES.iter().find(|(name, _)| *name == operator).expect("a form with a reader");
        let condition = Box::new(self.condition(inner, path)?);
        let from_us = from_ms * 1000;
        let to_us = to_ms.map(|ms| ms * 1000);
        Ok(match for_ms.map(|ms| ms * 1000) {
            Some(for_us) => Condition::Lasting { condition, held: time == Time::Always, for_us, from_us, to_us },
            None => Condition::Over { time, condition, from_us, to_us },
        })
    }

    fn conditions(&mut self, json: &Value, path: &Path<'_>) -> Result<Vec<Condition>, FieldError> {
        let items = try_array(json, path, "an array of conditions")?;
        (0..).zip(items).map(|(i, item)| self.condition(item, &Path::Index(path, i))).collect()
    }

    /// Reads a condition on either a node's state or one of its lists of commands.
    fn node_condition(&self, object: &Object<'_>) -> Result<Condition, FieldError> {
        let node = object.try_required("node", self.expected_node(), |json| self.node(json))?;
        let given: Vec<_> = COMMAND_LISTS.iter().filter(|(name, _)| object.get(name).is_some()).collect();
        match (object.try_word("is", STATES)?, &given[..]) {
            (Some(state), []) if object.get("position").is_none() => Ok(Condition::Node { node, state }),
            (None, [(name, list)]) => Ok(Condition::Has {
                node,
                list: *list,
                value: object.try_required(name, "a value", |json| json.as_str().map(str::to_owned))?,
                position: object.try_integer("position", "a position", 1, u64::MAX)?,
            }),
            _ => Err(object.expected("node", "one more field: is, delivered, decided or logged")),
        }
    }

    /// Describes the valid ways to select nodes, for an error message.
    fn expected_node(&self) -> String {
        format!("a node from 0 to {}, \"leader\", \"follower\", \"any\" or \"every\"", self.nodes - 1)
    }

    fn node(&self, json: &Value) -> Option<Which> {
        let quantifier = super::fields::pick(json, &[("any", Which::Any), ("every", Which::Every)]);
        quantifier.or_else(|| node_name::read(json, self.nodes).map(Which::One))
    }
}

/// Reads an inclusive range from an exact number, or from an object with `at_least`, `at_most` or both.
fn read_range(json: &Value, path: &Path<'_>) -> Result<(u64, u64), FieldError> {
    if let Some(number) = json.as_u64() {
        return Ok((number, number));
    }
    if !json.is_object() {
        return Err(FieldError::unexpected(path, "a number, or an object with at_least, at_most or both", json));
    }
    let object = Object::try_open(json, path, "a number", &["at_least", "at_most"])?;
    let min = object.try_integer("at_least", "a number", 0, u64::MAX)?.unwrap_or(0);
    let max = object.try_integer("at_most", "a number", min, u64::MAX)?.unwrap_or(u64::MAX);
    Ok((min, max))
}

/// Converts a condition to JSON, omitting fields that would be `null`.
fn write(condition: &Condition) -> Value {
    let mut fields = Map::new();
    let mut put = |name: &str, value: Value| {
        if !value.is_null() {
            fields.insert(name.to_owned(), value);
        }
    };
    match condition {
        Condition::All(conditions) => put("all", conditions.iter().map(write).collect()),
        Condition::Any(conditions) => put("any", conditions.iter().map(write).collect()),
        Condition::Not(condition) => put("not", write(condition)),
        Condition::Over { from_us, .. } if condition.moment().is_some() => put("at_ms", json!(from_us / 1000)),
        Condition::Lasting { condition, held, for_us, from_us, to_us } => {
            put(keyword_for(TIMES, if *held { Time::Always } else { Time::Never }), write(condition));
            put("for_ms", json!(for_us / 1000));
            put("from_ms", json!((*from_us > 0).then_some(from_us / 1000)));
            put("to_ms", json!(to_us.map(|us| us / 1000)));
        }
        Condition::Over { time, condition, from_us, to_us } => {
            put(keyword_for(TIMES, *time), write(condition));
            put("from_ms", json!((*from_us > 0).then_some(from_us / 1000)));
            put("to_ms", json!(to_us.map(|us| us / 1000)));
        }
        Condition::Leader { node, epoch } => {
            put("leader", write_nodes(*node));
            put("epoch", json!(epoch));
        }
        Condition::Node { node, state } => {
            put("node", write_nodes(*node));
            put("is", keyword_for(STATES, *state).into());
        }
        Condition::Has { node, list, value, position } => {
            put("node", write_nodes(*node));
            put(keyword_for(COMMAND_LISTS, *list), json!(value));
            put("position", json!(position));
        }
        Condition::Lists(lists) => put("lists", keyword_for(LIST_RELATIONS, *lists).into()),
        Condition::Property { name, status } => {
            put("property", name.text().into());
            put("is", (*status).into());
        }
        Condition::Network { whole } => put("network", keyword_for(NETWORK_STATES, *whole).into()),
        Condition::Stalled(cause) => put("stalled", cause.as_deref().unwrap_or("any").into()),
        Condition::Broken(assumption) => put("broken", assumption.map_or("any", Assumption::name).into()),
        Condition::Possible(value) => put("possible", json!(value)),
        Condition::Number { of, least, most } if least == most => put(keyword_for(QUANTITIES, *of), json!(least)),
        Condition::Number { of, least, most } => {
            let mut range = Map::new();
            if *least > 0 || *most == u64::MAX {
                range.insert("at_least".to_owned(), json!(least));
            }
            if *most < u64::MAX {
                range.insert("at_most".to_owned(), json!(most));
            }
            put(keyword_for(QUANTITIES, *of), range.into());
        }
    }
    fields.into()
}

fn write_nodes(node: Which) -> Value {
    match node {
        Which::One(node) => node_name::write(&node),
        Which::Any => "any".into(),
        Which::Every => "every".into(),
    }
}
