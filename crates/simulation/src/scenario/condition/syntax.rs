//! Reads and writes the JSON form of a [`Condition`], a predicate on a simulated run, such as `{"leader": 1}`.

use super::{Condition, List, Lists, NodeState, Quantity, STATUSES, Time, Which};
use crate::properties::{Assumption, Name};
use crate::scenario::fields::{FieldError, FieldProblem, Object, array, keyword_for, list, pick};
use crate::scenario::json::Path;
use crate::scenario::{bounds, node_name};
use serde_json::{Map, Value, json};

const TIMES: &[(&str, Time)] =
    &[("never", Time::Never), ("always", Time::Always), ("once", Time::Once), ("finally", Time::Finally)];

const STATES: &[(&str, NodeState)] =
    &[("up", NodeState::Up), ("crashed", NodeState::Crashed), ("paused", NodeState::Paused)];

const COMMAND_LISTS: &[(&str, List)] =
    &[("delivered", List::Delivered), ("decided", List::Decided), ("logged", List::Logged)];

const NETWORK_STATES: &[(&str, bool)] = &[("whole", true), ("divided", false)];

const LIST_RELATIONS: &[(&str, Lists)] = &[("equal", Lists::Equal), ("differ", Lists::Differ)];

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

/// Reads a condition on a run with `nodes` nodes.
pub(super) fn read(json: &Value, path: &Path<'_>, nodes: u8) -> Result<Condition, FieldError> {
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
        let object = Object::raw(json, path)?;
        if let Some(condition) = read_quantity(&object, path)? {
            return Ok(condition);
        }

        let form = identify_form(&object, path)?;
        let json = object.get(form).expect("a field that was found");
        let path = &Path::Field(path, form);
        Ok(match form {
            "all" => Condition::All(self.conditions(json, path)?),
            "any" => Condition::Any(self.conditions(json, path)?),
            "not" => Condition::Not(Box::new(self.condition(json, path)?)),
            "leader" => Condition::Leader {
                node: object.required("leader", self.expected_node(), |json| self.node(json))?,
                epoch: object.integer("epoch", "a number", 0, u64::MAX)?,
            },
            "node" => self.node_condition(&object)?,
            "lists" => Condition::Lists(object.required_word("lists", LIST_RELATIONS)?),
            "property" => read_property(&object)?,
            "network" => Condition::Network { whole: object.required_word("network", NETWORK_STATES)? },
            "stalled" => {
                let cause = object.required("stalled", "a cause as in the report, or \"any\"", Value::as_str)?;
                Condition::Stalled(if cause == "any" { None } else { Some(cause.to_owned()) })
            }
            "broken" => {
                let mut names: Vec<_> =
                    Assumption::names().map(|(assumption, name)| (name, Some(assumption))).collect();
                names.push(("any", None));
                Condition::Broken(object.required_word("broken", &names)?)
            }
            "possible" => {
                Condition::Possible(object.required("possible", "a value", |json| json.as_str().map(str::to_owned))?)
            }
            "at_ms" => {
                let at_ms = object.integer("at_ms", "a number of milliseconds", 0, bounds::AT_MS)?.unwrap_or(0);
                Condition::at(at_ms * 1000)
            }
            operator => self.temporal_condition(operator, &object, json, path)?,
        })
    }

    /// Reads a `never`, `always`, `once` or `finally` condition. `inner` is its operand, which is located at `path`.
    ///
    /// With `for_ms`, the operand need only stay true (`always`) or false (`never`) for that long, somewhere within the
    /// window.
    fn temporal_condition(
        &mut self,
        operator: &str,
        object: &Object<'_>,
        inner: &Value,
        path: &Path<'_>,
    ) -> Result<Condition, FieldError> {
        let from_ms = object.integer("from_ms", "a number of milliseconds", 0, bounds::AT_MS)?.unwrap_or(0);
        let to_ms = object.integer("to_ms", "a number of milliseconds", from_ms, bounds::AT_MS)?;
        let for_ms = object.integer("for_ms", "a number of milliseconds", 1, bounds::AT_MS)?;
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
        let items = array(json, path, "an array of conditions")?;
        (0..).zip(items).map(|(i, item)| self.condition(item, &Path::Index(path, i))).collect()
    }

    /// Reads a condition on either a node's state or one of its lists of commands.
    fn node_condition(&self, object: &Object<'_>) -> Result<Condition, FieldError> {
        let node = object.required("node", self.expected_node(), |json| self.node(json))?;
        let named_lists: Vec<_> = COMMAND_LISTS.iter().filter(|(name, _)| object.get(name).is_some()).collect();
        match (object.word("is", STATES)?, &named_lists[..]) {
            (Some(state), []) if object.get("position").is_none() => Ok(Condition::Node { node, state }),
            (None, [(name, list)]) => Ok(Condition::Has {
                node,
                list: *list,
                value: object.required(name, "a value", |json| json.as_str().map(str::to_owned))?,
                position: object.integer("position", "a position", 1, u64::MAX)?,
            }),
            _ => Err(object.expected("node", "one more field: is, delivered, decided or logged")),
        }
    }

    /// Describes the valid ways to select nodes, for an error message.
    fn expected_node(&self) -> String {
        format!("a node from 0 to {}, \"leader\", \"follower\", \"any\" or \"every\"", self.nodes - 1)
    }

    fn node(&self, json: &Value) -> Option<Which> {
        let quantifier = pick(json, &[("any", Which::Any), ("every", Which::Every)]);
        quantifier.or_else(|| node_name::read(json, self.nodes).map(Which::One))
    }
}

/// Returns the field that identifies the form of a condition, and rejects fields that this form does not allow.
fn identify_form(object: &Object<'_>, path: &Path<'_>) -> Result<&'static str, FieldError> {
    for &(form, other_fields) in FORMS {
        if object.get(form).is_some() {
            let mut known = vec![form];
            known.extend_from_slice(other_fields);
            object.check(form, &known)?;
            return Ok(form);
        }
    }

    let mut names: Vec<&str> = FORMS.iter().map(|(name, _)| *name).collect();
    names.extend(QUANTITIES.iter().map(|(name, _)| *name));
    Err(FieldError::expected(path, format_args!("a condition, which has one of {}", list(&names))))
}

/// Reads a condition on a number, such as `{"leaders": 2}`. Returns `None` if `object` has another form.
fn read_quantity(object: &Object<'_>, path: &Path<'_>) -> Result<Option<Condition>, FieldError> {
    // `epoch` on its own is a quantity. Next to `leader`, it is that leader's epoch.
    if object.get("leader").is_some() {
        return Ok(None);
    }
    for &(name, quantity) in QUANTITIES {
        let Some(json) = object.get(name) else { continue };
        if let Some(unknown) = object.unknown_field(&[name]) {
            return Err(object.field_error(unknown, FieldProblem::NotAlone { other: name }));
        }
        let (min, max) = read_range(json, &Path::Field(path, name))?;
        return Ok(Some(Condition::Number { of: quantity, min, max }));
    }
    Ok(None)
}

fn read_property(object: &Object<'_>) -> Result<Condition, FieldError> {
    let names: Vec<_> = Name::ALL.iter().map(|name| (name.text(), *name)).collect();
    let statuses: Vec<_> = STATUSES.iter().map(|status| (*status, *status)).collect();
    Ok(Condition::Property {
        name: object.required_word("property", &names)?,
        status: object.required_word("is", &statuses)?,
    })
}

/// Reads an inclusive range from an exact number, or from an object with `at_least`, `at_most` or both.
fn read_range(json: &Value, path: &Path<'_>) -> Result<(u64, u64), FieldError> {
    if let Some(number) = json.as_u64() {
        return Ok((number, number));
    }
    if !json.is_object() {
        return Err(FieldError::unexpected(path, "a number, or an object with at_least, at_most or both", json));
    }
    let object = Object::open(json, path, "a number", &["at_least", "at_most"])?;
    let min = object.integer("at_least", "a number", 0, u64::MAX)?.unwrap_or(0);
    let max = object.integer("at_most", "a number", min, u64::MAX)?.unwrap_or(u64::MAX);
    Ok((min, max))
}

/// Converts a condition to JSON, omitting fields that would be `null`.
pub(super) fn write(condition: &Condition) -> Value {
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
        Condition::Over { from_us, .. } if condition.is_at_ms() => put("at_ms", json!(from_us / 1000)),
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
        Condition::Number { of: quantity, min, max } => {
            put(keyword_for(QUANTITIES, *quantity), write_range(*min, *max))
        }
    }
    fields.into()
}

/// Writes an exact number, or an object with the bounds that restrict it. An unrestricted range is "at least 0".
fn write_range(min: u64, max: u64) -> Value {
    if min == max {
        json!(min)
    } else if max == u64::MAX {
        json!({ "at_least": min })
    } else if min == 0 {
        json!({ "at_most": max })
    } else {
        json!({ "at_least": min, "at_most": max })
    }
}

fn write_nodes(node: Which) -> Value {
    match node {
        Which::One(node) => node_name::write(&node),
        Which::Any => "any".into(),
        Which::Every => "every".into(),
    }
}
