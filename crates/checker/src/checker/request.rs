//! Parses the JSON request with which the page asks its web worker to run the model checker.
//!
//! ```json
//! { "order": "breadth", "crashes": 1, "crashes_at": [0, 2], "timeouts": { "Election": 2, "Heartbeat@0": 1 },
//!   "lost_disks": 0, "restarts": false, "epochs": 2, "commands": 2, "clients_stay": true, "retries": 1,
//!   "without": ["learners"], "properties": ["Agreement"], "states": 1000000, "depth": 40, "megabytes": 500 }
//! ```
//!
//! Every field is optional. `timeouts` limits how often timers fire, and may be one number for all timers;
//! `"Heartbeat@0"` is the timer of node 0. `without` disables state-space reductions. An unknown field or a value out
//! of range is an error.
//!
//! A request with the field `walks` asks for random walks instead: `{ "walks": 4000, "seed": 1, "steps": 400 }`.

mod error;

pub use error::{RequestError, RequestFieldError, TimerError};

use super::cluster::{self, EnabledReductions, Question};
use super::walks::Plan;
use super::{Bounds, Order};
use consensus_protocols::protocol::{NodeId, NodeSet, TimingModel};
use consensus_simulation::input::InputError;
use consensus_simulation::properties::Name;
use consensus_simulation::scenario::json::{self, unsigned};
use consensus_simulation::scenario::{Names, Scenario};
use serde_json::Value;

/// The default memory bound, chosen to fit into a browser tab.
const MEGABYTES: u64 = 500;
const BYTES_PER_MEGABYTE: u64 = 1 << 20;
const MAX_MEGABYTES: u64 = 1 << 20;
/// The largest accepted value of `lost_disks` and of `retries`.
const MAX_SMALL_COUNT: u64 = 15;

/// A request for an exhaustive search.
#[derive(Clone, Debug)]
pub struct CheckRequest {
    /// What to check: the properties, the bounds on faults and the reductions.
    pub question: Question,
    /// Whether to search breadth first or depth first.
    pub order: Order,
    /// The limits on depth, states and memory.
    pub bounds: Bounds,
}

impl CheckRequest {
    /// Parses a request. Timer names and node numbers are validated against `scenario`.
    pub fn from_json(text: &str, scenario: &Scenario) -> Result<CheckRequest, RequestError> {
        let Value::Object(fields) = json::parse(text.as_bytes())? else {
            return Err(RequestError::NotAnObject);
        };
        let bounds = Bounds { bytes: MEGABYTES * BYTES_PER_MEGABYTE, ..Bounds::NONE };
        let mut request = CheckRequest { question: Question::default(), order: Order::Breadth, bounds };
        request.question.bounds.timeouts = CheckRequest::usual_timeouts(scenario);
        for (name, value) in &fields {
            request.set_field(name, value, scenario).map_err(|cause| RequestError::field(name, value, cause))?;
        }
        Ok(request)
    }

    /// Returns the default limit on how often each timer may fire. A synchronous protocol gets f + 2, which starts and
    /// ends f + 1 rounds, because it could decide nothing with fewer.
    pub fn usual_timeouts(scenario: &Scenario) -> u8 {
        let protocol = scenario.protocol;
        match protocol.faults(scenario.nodes.into(), &scenario.settings) {
            Some(f) if protocol.timing == TimingModel::Synchronous => f as u8 + 2,
            _ => Question::default().bounds.timeouts,
        }
    }

    /// Applies one JSON field to the request.
    fn set_field(&mut self, name: &str, value: &Value, scenario: &Scenario) -> Result<(), RequestFieldError> {
        let number = |min, max| parse_number(value, min, max);
        let expected = |expected| RequestFieldError::Invalid { expected };
        let bounds = &mut self.question.bounds;
        match name {
            "order" => {
                self.order = if json::is_word(value, "breadth") {
                    Order::Breadth
                } else if json::is_word(value, "depth") {
                    Order::Depth
                } else {
                    return Err(expected("\"breadth\" or \"depth\""));
                };
            }
            "crashes" => bounds.crashes = number(0, 255)? as u8,
            "crashes_at" => {
                bounds.crashes_at = Some(parse_nodes(value, scenario).ok_or(expected("an array of nodes"))?)
            }
            "lost_disks" => bounds.lost_disks = number(0, MAX_SMALL_COUNT)? as u8,
            "restarts" => bounds.restarts = value.as_bool().ok_or(expected("true or false"))?,
            "retries" => bounds.retries = number(0, MAX_SMALL_COUNT)? as u8,
            "clients_stay" => bounds.clients_stay = value.as_bool().ok_or(expected("true or false"))?,
            "commands" => bounds.commands = number(0, 255)? as u8,
            "epochs" => bounds.epochs = Some(number(0, u64::MAX)?),
            "states" => self.bounds.states = number(1, u64::MAX)?,
            "depth" => self.bounds.depth = number(1, u32::MAX.into())? as u32,
            "megabytes" => self.bounds.bytes = number(1, MAX_MEGABYTES)? * BYTES_PER_MEGABYTE,
            "timeouts" => match value {
                Value::Object(timers) => {
                    for (timer, max_timeouts) in timers {
                        let max_timeouts = unsigned(max_timeouts, 0, 255).ok_or(expected("numbers from 0 to 255"))?;
                        bound_timer(bounds, timer, max_timeouts as u8, scenario)?;
                    }
                }
                _ => bounds.timeouts = number(0, 255)? as u8,
            },
            "without" => {
                for reduction in parse_strings(value)? {
                    let enabled = reduction_flag(&mut self.question.reductions, reduction)
                        .ok_or(expected("names of reductions"))?;
                    *enabled = false;
                }
            }
            "properties" => {
                for name in parse_strings(value)? {
                    self.question.only.push(Name::of(name).ok_or(expected("names of properties"))?);
                }
            }
            _ => return Err(RequestFieldError::Unknown),
        }
        Ok(())
    }
}

/// Parses a request for random walks. Returns `None` if the request has no field `walks`.
pub fn walks(text: &str) -> Result<Option<Plan>, InputError> {
    parse_plan(text).map_err(|error| InputError::Unreadable(error.to_string()))
}

fn parse_plan(text: &str) -> Result<Option<Plan>, RequestError> {
    let request = json::parse(text.as_bytes())?;
    let Some(fields) = request.as_object().filter(|fields| fields.contains_key("walks")) else { return Ok(None) };
    let mut plan = Plan::default();
    for (name, value) in fields {
        let number = |min, max| parse_number(value, min, max).map_err(|cause| RequestError::field(name, value, cause));
        match name.as_str() {
            "walks" => plan.walks = number(1, u64::MAX)?,
            "seed" => plan.seed = number(0, u64::MAX)?,
            "steps" => plan.steps = number(1, Plan::MAX_STEPS.into())? as u32,
            _ => return Err(RequestError::UnknownWalkField { name: name.clone() }),
        }
    }
    Ok(Some(plan))
}

fn parse_number(value: &Value, min: u64, max: u64) -> Result<u64, RequestFieldError> {
    unsigned(value, min, max).ok_or(RequestFieldError::OutOfRange { min, max })
}

fn parse_strings(value: &Value) -> Result<impl Iterator<Item = &str>, RequestFieldError> {
    match value {
        Value::Array(items) if items.iter().all(Value::is_string) => Ok(items.iter().filter_map(Value::as_str)),
        _ => Err(RequestFieldError::Invalid { expected: "an array of names" }),
    }
}

fn parse_nodes(value: &Value, scenario: &Scenario) -> Option<NodeSet> {
    let parse_node = |node: &Value| {
        let id = unsigned(node, 0, u64::from(scenario.nodes) - 1)?;
        Some(NodeId(id as u8))
    };
    value.as_array()?.iter().map(parse_node).collect()
}

/// Bounds how often a timer may fire: `"Election"` at each node, `"Election@2"` at node 2.
pub fn bound_timer(
    bounds: &mut cluster::ClusterBounds,
    name: &str,
    max_timeouts: u8,
    scenario: &Scenario,
) -> Result<(), TimerError> {
    let timers = Names::of(scenario.protocol).timers;
    let (kind, node) = name.split_once('@').map_or((name, None), |(kind, node)| (kind, Some(node)));
    let timer = timers.iter().position(|timer| *timer == kind);
    let timer = timer.ok_or(TimerError::UnknownTimer { known: timers })?;
    let Some(node) = node else {
        bounds.timeouts_of[timer] = Some(max_timeouts);
        return Ok(());
    };
    let node = node.parse().ok().filter(|node| *node < scenario.nodes);
    let node = node.ok_or_else(|| TimerError::UnknownNode { max_node: scenario.nodes - 1 })?;
    bounds.timeouts_at.push((timer as u8, NodeId(node), max_timeouts));
    Ok(())
}

/// Returns the flag that enables the reduction `name`, spelled as in `consensus check --no-NAME`.
pub fn reduction_flag<'a>(reductions: &'a mut EnabledReductions, name: &str) -> Option<&'a mut bool> {
    Some(match name {
        "set" => &mut reductions.set,
        "own-messages" => &mut reductions.own_messages,
        "fused-restarts" => &mut reductions.fused_restarts,
        "idle-timeouts" => &mut reductions.idle_timeouts,
        "learners" => &mut reductions.learners,
        "silent-crashes" => &mut reductions.silent_crashes,
        "timer-order" => &mut reductions.timer_order,
        "symmetry" => &mut reductions.symmetry,
        "latest" => &mut reductions.latest,
        "normal" => &mut reductions.normal,
        _ => return None,
    })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use consensus_simulation::scenario::library;

    fn asked(text: &str) -> Result<CheckRequest, String> {
        let file = library::shipped("raft-split-brain").expect("a shipped scenario").json;
        CheckRequest::from_json(text, &Scenario::try_from_json(file).unwrap()).map_err(|error| error.to_string())
    }

    #[test]
    fn a_question_is_read() {
        let text = r#"{ "order": "depth", "crashes": 1, "timeouts": { "Election": 2, "Election@1": 4 }, "epochs": 3,
            "commands": 4, "crashes_at": [0, 2], "clients_stay": true, "restarts": true, "retries": 1, "lost_disks": 2, "without": ["learners", "set"], "properties": ["Agreement"], "states": 5, "depth": 6, "megabytes": 7 }"#;
        let CheckRequest { question, order, bounds } = asked(text).expect("a question");
        assert_eq!((order, bounds), (Order::Depth, Bounds { depth: 6, states: 5, bytes: 7 << 20 }));
        assert_eq!((question.bounds.crashes, question.bounds.epochs, question.bounds.commands), (1, Some(3), 4));
        assert_eq!((question.bounds.max_timeouts(0, None), question.bounds.max_timeouts(1, None)), (2, 1));
        assert_eq!(question.bounds.max_timeouts(0, Some(NodeId(1))), 4);
        assert!(question.bounds.clients_stay && question.bounds.restarts);
        assert_eq!((question.bounds.retries, question.bounds.lost_disks), (1, 2));
        let crash = |node| question.bounds.crashes_at(NodeId(node));
        assert!(crash(0) && !crash(1) && crash(2) && !crash(3));
        assert!(!question.reductions.learners && !question.reductions.set && question.reductions.own_messages);
        assert_eq!(question.only, [Name::of("Agreement").expect("a property")]);
        let plain = asked("{}").expect("nothing is asked for");
        assert_eq!((plain.order, plain.bounds.bytes), (Order::Breadth, MEGABYTES << 20));
        assert_eq!(asked(r#"{ "timeouts": 3 }"#).expect("a question").question.bounds.timeouts, 3);
    }

    #[test]
    fn a_question_asks_for_walks_by_their_number() {
        let read = |text| {
            walks(text)
                .map_err(|error| error.to_string())
                .map(|plan| plan.map(|plan| (plan.walks, plan.seed, plan.steps)))
        };
        assert_eq!(read(r#"{ "walks": 5, "seed": 6, "steps": 7 }"#), Ok(Some((5, 6, 7))));
        assert_eq!(read(r#"{ "crashes": 1 }"#), Ok(None));
        let message = "crashes: random walks take only walks, seed and steps";
        assert_eq!(read(r#"{ "walks": 5, "crashes": 1 }"#), Err(message.to_owned()));
        assert!(read(r#"{ "walks": 0 }"#).is_err_and(|error| error.starts_with("walks: expected a number from 1")));
    }

    #[test]
    fn an_error_names_its_field_and_range() {
        let scenario = library::shipped("raft-split-brain").unwrap().try_scenario().unwrap();
        let error = CheckRequest::from_json(r#"{ "crashes": 256 }"#, &scenario).unwrap_err();
        let cause = RequestFieldError::OutOfRange { min: 0, max: 255 };
        assert_eq!(error, RequestError::Field { name: "crashes".to_owned(), found: "256".to_owned(), cause });
    }

    #[test]
    fn an_error_is_one_sentence() {
        for (text, message) in [
            ("[]", "a question is a JSON object"),
            (r#"{ "crashes": 256 }"#, "crashes: expected a number from 0 to 255, not 256"),
            (r#"{ "order": 1 }"#, "order: expected \"breadth\" or \"depth\", not 1"),
            (r#"{ "timeouts": { "Retry": 1 } }"#, "timeouts: the timers are Election, Heartbeat"),
            (r#"{ "timeouts": { "Election@9": 1 } }"#, "timeouts: the nodes are 0 to "),
            (r#"{ "crashes_at": [9] }"#, "crashes_at: expected an array of nodes"),
            (r#"{ "clients_stay": 1 }"#, "clients_stay: expected true or false, not 1"),
            (r#"{ "without": ["sense"] }"#, "without: expected names of reductions"),
            (r#"{ "properties": "Agreement" }"#, "properties: expected an array of names"),
            (r#"{ "speed": 1 }"#, "speed: there is no such field"),
        ] {
            let error = asked(text).expect_err(text);
            assert!(error.starts_with(message), "{error}");
        }
    }
}
