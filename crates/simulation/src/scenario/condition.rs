//! Conditions: predicates on a simulated run, with their JSON parser and writer. They are used by a script's `expect`
//! steps and by `consensus run --until`.
//!
//! A condition is a JSON object. `{"node": 2, "delivered": "x", "position": 3}` means that node 2 has delivered
//! (applied) the command x at index 3. `docs/file-formats.md` lists all of them.

mod syntax;

use super::error::ScenarioError;
use super::fields::FieldError;
use super::json::Path;
use crate::properties::{Assumption, Name};
use consensus_protocols::protocol::NodeId;
use serde_json::Value;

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
    Number { of: Quantity, min: u64, max: u64 },
    /// `condition` evaluates to `held` for an uninterrupted interval of `for_us` between `from_us` and `to_us`.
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

/// The statuses of a property, as in the report.
pub const STATUSES: &[&str] = &["holds", "violated", "pending", "stalled", "not promised", "inconclusive"];

impl Condition {
    /// Reads a condition on a run with `nodes` nodes. The error is one sentence.
    pub fn from_json(text: &str, nodes: u8) -> Result<Condition, ScenarioError> {
        let json = super::json::parse(text.as_bytes())?;
        Ok(read(&json, &Path::Root("the condition"), nodes)?)
    }

    /// Wraps the condition in a [`Condition::Lasting`] of 1 µs, unless it already is a `Lasting`.
    pub fn to_lasting(&self) -> Condition {
        match self {
            Condition::Lasting { .. } => self.clone(),
            _ => Condition::Lasting { condition: self.clone().into(), held: true, for_us: 1, from_us: 0, to_us: None },
        }
    }

    /// Returns the condition as JSON.
    pub fn to_value(&self) -> Value {
        syntax::write(self)
    }

    /// Returns whether evaluating the condition needs the run's history, and not only its current state.
    pub fn depends_on_history(&self) -> bool {
        match self {
            Condition::All(conditions) | Condition::Any(conditions) => {
                conditions.iter().any(Condition::depends_on_history)
            }
            Condition::Not(condition) => condition.depends_on_history(),
            Condition::Over { .. } => !self.is_at_ms(),
            Condition::Lasting { .. } => true,
            _ => false,
        }
    }

    /// Creates the `at_ms` condition, which holds once the run has reached the time `at`, in µs. It is represented as
    /// "once, from `at` on" around an empty conjunction, which is always true.
    pub fn at(at: u64) -> Condition {
        Condition::Over { time: Time::Once, condition: Box::new(Condition::All(Vec::new())), from_us: at, to_us: None }
    }

    /// Returns whether this is an `at_ms` condition, which depends only on the current time.
    pub fn is_at_ms(&self) -> bool {
        self.moment().is_some()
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
pub fn read(json: &Value, path: &Path<'_>, nodes: u8) -> Result<Condition, FieldError> {
    syntax::read(json, path, nodes)
}
