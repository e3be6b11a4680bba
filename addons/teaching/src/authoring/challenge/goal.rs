//! The goals that a lecturer can set in a challenge (a puzzle in which students steer a run), and their conversion to
//! and from the JSON conditions in a challenge file.

use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::Name;
use consensus_simulation::scenario::{Scenario, Scheduler};
use serde_json::{Value, json};

/// An outcome that students must bring about. Durations are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Goal {
    /// The named property is violated.
    Violated(Name),
    /// The named liveness property is not met, and no pending event could meet it.
    Stuck(Name),
    /// Two nodes have delivered different commands at the same log index.
    Differ,
    /// At least this many nodes consider themselves leader at once.
    Leaders(u64),
    /// There is no leader for this long.
    NoLeader(u64),
    /// Nothing is delivered or decided until this long after students take control.
    NoDelivery(u64),
    /// The run makes no progress for this long.
    Stalled(u64),
    /// The running nodes' lists of delivered messages differ for this long.
    Apart(u64),
    /// A node decides this value.
    Decided(String),
    /// A node reaches this epoch (term, view or ballot).
    Epoch(u64),
    /// At least this many commands are delivered.
    Delivered(u64),
    /// This node becomes leader.
    Leads(NodeId),
}

impl Goal {
    /// Returns the goal as a JSON condition for a challenge with this scenario.
    pub(crate) fn condition(&self, scenario: &Scenario) -> Value {
        self.within(scenario.opens_at_us.unwrap_or(0) / 1000, self.deadline_ms(scenario))
    }

    /// Returns the goal's deadline, if it needs one: counters grow and leaders change anyway if a student waits long
    /// enough.
    pub(crate) fn deadline_ms(&self, scenario: &Scenario) -> Option<u64> {
        let comes_by_waiting = matches!(self, Goal::Leaders(_) | Goal::Epoch(_) | Goal::Delivered(_) | Goal::Leads(_));
        let is_timed = scenario.network.scheduler != Scheduler::Manual;
        if comes_by_waiting && is_timed { scenario.stop.at_us.map(|us| us / 1000) } else { None }
    }

    /// Returns the goal's condition on a single state. A goal with a duration requires or forbids it throughout.
    pub(super) fn state(&self) -> Value {
        match self {
            Goal::Violated(name) => json!({"property": name.text(), "is": "violated"}),
            Goal::Stuck(name) => json!({"property": name.text(), "is": "stalled"}),
            Goal::Differ => json!({"lists": "differ"}),
            Goal::Leaders(min) => json!({"leaders": {"at_least": min}}),
            Goal::NoLeader(_) => json!({"leader": "any"}),
            Goal::NoDelivery(_) => json!({"commands_delivered": {"at_least": 1}}),
            Goal::Stalled(_) => json!({"stalled": "any"}),
            Goal::Apart(_) => json!({"lists": "equal"}),
            Goal::Decided(value) => json!({"node": "any", "decided": value}),
            Goal::Epoch(min) => json!({"epoch": {"at_least": min}}),
            Goal::Delivered(min) => json!({"commands_delivered": {"at_least": min}}),
            Goal::Leads(node) => json!({"leader": node.0}),
        }
    }

    /// Returns the JSON condition for a time window. `from_ms` is when students take control, so that they cannot win
    /// by rewinding and changing the setup.
    fn within(&self, from_ms: u64, to_ms: Option<u64>) -> Value {
        let state = self.state();
        let mut condition = match *self {
            Goal::NoLeader(ms) | Goal::Apart(ms) => json!({"never": state, "for_ms": ms}),
            Goal::Stalled(ms) => json!({"always": state, "for_ms": ms}),
            Goal::NoDelivery(_) => json!({"never": state}),
            _ => json!({"once": state}),
        };
        if from_ms > 0 {
            condition["from_ms"] = from_ms.into();
        }

        let end_ms = match *self {
            Goal::NoLeader(_) | Goal::Apart(_) | Goal::Stalled(_) => None,
            Goal::NoDelivery(ms) => Some(from_ms.saturating_add(ms)),
            _ => to_ms,
        };
        if let Some(end_ms) = end_ms {
            condition["to_ms"] = end_ms.into();
        }
        condition
    }

    /// Parses a JSON condition. Returns `None` if no goal corresponds to it exactly.
    pub fn of(condition: &Value) -> Option<Goal> {
        let (from_ms, to_ms) = (condition["from_ms"].as_u64().unwrap_or(0), condition["to_ms"].as_u64());
        let for_ms = condition["for_ms"].as_u64();
        let goal = match (condition.get("never"), condition.get("always")) {
            (Some(state), _) => match first_key(state)? {
                "leader" => Goal::NoLeader(for_ms?),
                "lists" => Goal::Apart(for_ms?),
                "commands_delivered" => Goal::NoDelivery(to_ms?.checked_sub(from_ms)?),
                _ => return None,
            },
            (None, Some(_)) => Goal::Stalled(for_ms?),
            (None, None) => Goal::of_state(condition.get("once").unwrap_or(condition))?,
        };
        // A condition that was written by hand may ask for more than the goal does.
        let matches_with_window = goal.within(from_ms, to_ms) == *condition;
        let matches_bare_state = !goal.lasts() && goal.state() == *condition;
        if matches_with_window || matches_bare_state { Some(goal) } else { None }
    }

    /// Reads a goal without a duration from the JSON that [`Goal::state`] writes. Ignores any further fields.
    fn of_state(state: &Value) -> Option<Goal> {
        if let Some(property) = state["property"].as_str() {
            return match state["is"].as_str()? {
                "violated" => Name::of(property).map(Goal::Violated),
                "stalled" => Name::of(property).map(Goal::Stuck),
                _ => None,
            };
        }
        if let Some(value) = state["decided"].as_str() {
            return Some(Goal::Decided(value.to_owned()));
        }
        let field = first_key(state)?;
        let min = state[field]["at_least"].as_u64();
        match field {
            "lists" => Some(Goal::Differ),
            "leaders" => min.map(Goal::Leaders),
            "epoch" => min.map(Goal::Epoch),
            "commands_delivered" => min.map(Goal::Delivered),
            "leader" => Some(Goal::Leads(NodeId(state[field].as_u64()?.try_into().ok()?))),
            _ => None,
        }
    }

    /// Returns the goal's count or duration, which the lecturer can adjust.
    pub fn number(&self) -> Option<u64> {
        use Goal::{Apart, Delivered, Epoch, Leaders, NoDelivery, NoLeader, Stalled};
        match self {
            Leaders(n) | NoLeader(n) | NoDelivery(n) | Stalled(n) | Apart(n) | Epoch(n) | Delivered(n) => Some(*n),
            _ => None,
        }
    }

    /// Returns the same goal with another number.
    pub fn with_number(&self, number: u64) -> Goal {
        use Goal::{Apart, Delivered, Epoch, Leaders, NoDelivery, NoLeader, Stalled};
        let mut goal = self.clone();
        if let Leaders(n) | NoLeader(n) | NoDelivery(n) | Stalled(n) | Apart(n) | Epoch(n) | Delivered(n) = &mut goal {
            *n = number;
        }
        goal
    }

    /// Returns whether [`Goal::number`] is a duration.
    pub fn lasts(&self) -> bool {
        matches!(self, Goal::NoLeader(_) | Goal::NoDelivery(_) | Goal::Stalled(_) | Goal::Apart(_))
    }
}

/// Returns the first field of a condition, such as `leader`.
fn first_key(state: &Value) -> Option<&str> {
    state.as_object()?.keys().next().map(String::as_str)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_goal_is_read_back_from_its_condition() {
        use Goal::*;
        let counted = [Leaders, NoLeader, NoDelivery, Stalled, Apart, Epoch, Delivered].map(|goal| goal(300));
        let others = [Violated(Name::P2c), Stuck(Name::P2c), Differ, Decided("red".to_owned()), Leads(NodeId(2))];
        for goal in counted.into_iter().chain(others) {
            for (from_ms, to_ms) in [(0, None), (500, Some(2000))] {
                assert_eq!(Goal::of(&goal.within(from_ms, to_ms)).as_ref(), Some(&goal));
            }
            assert!(goal.lasts() || Goal::of(&goal.state()) == Some(goal));
        }
    }

    #[test]
    fn a_condition_that_asks_for_something_else_is_no_goal() {
        assert_eq!(Goal::of(&json!({"once": {"lists": "equal"}})), None);
        assert_eq!(Goal::of(&json!({"once": {"epoch": {"at_least": 2, "at_most": 3}}})), None);
        assert_eq!(Goal::of(&json!({"never": {"leader": 1}, "for_ms": 100})), None);
    }
}
