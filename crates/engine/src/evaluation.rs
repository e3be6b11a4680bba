//! Evaluates a [`Condition`], such as the goal of a challenge, against a [`World`]: a simulated run after some events.
//!
//! Most conditions test only the current state, as in "n1 is the leader". Three kinds involve time:
//!
//! | Example | Variant | What the evaluation remembers |
//! |---|---|---|
//! | There is never a leader from 1 s to 2 s. | `Over` | Whether the operand was true or false in that *window*. |
//! | There is no leader for 500 ms (`for_ms`). | `Lasting` | The longest such [`Interval`]. |
//! | The clock has reached 3 s (`at_ms`). | `Over`, without an operand | Nothing. |
//!
//! The first two are *temporal* conditions, and must observe the state after every event. The simulated clock jumps
//! from one event to the next, so each state counts for the whole time in between.
//!
//! A condition such as "red can still be decided" needs a bounded search, and is *unknown* if that search gives up. An
//! unknown part never helps to meet a goal: it counts as false, or as true under a negation. Thus neither the part nor
//! its negation holds.

mod describe;
mod describe_temporal;
mod interval;
mod searched;

pub use describe::actual;
pub use interval::{Interval, Intervals};

use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::diagnosis::{diagnose, stall};
use consensus_simulation::scenario::condition::{Condition, List, Lists, NodeState, Quantity, Time, Which};
use consensus_simulation::simulation::{EventKind, World};
use std::collections::BTreeSet;

/// Returns whether `condition` holds in `world`. For a temporal condition this replays the run from its start.
pub fn holds(condition: &Condition, world: &World) -> bool {
    Evaluation::before(condition.clone(), world).holds(world)
}

/// Returns whether `condition` may or may not hold in `world`, because a search has given up on one of its parts.
pub fn is_unknown(condition: &Condition, world: &World) -> bool {
    !holds(condition, world) && !holds(&Condition::Not(Box::new(condition.clone())), world)
}

/// Returns the event count at which `condition` last became true, or `None` if it is false in `world`.
pub(crate) fn since(condition: &Condition, world: &World) -> Option<u32> {
    let mut past = world.at_start().ok()?;
    let mut evaluation = Evaluation::before(condition.clone(), &past);
    let mut since = None;
    loop {
        since = if evaluation.holds(&past) { since.or(Some(past.events())) } else { None };
        if past.events() >= world.events() || !past.step() {
            return since;
        }
    }
}

/// Returns the longest continuous interval up to `world` in which `condition` held. For a condition with `for_ms`,
/// returns the longest interval that counts towards it, even if it is too short. This replays the run; use an
/// [`Evaluation`] to follow a run in progress.
pub fn longest_interval(condition: &Condition, world: &World) -> Option<Interval> {
    let mut evaluation = Evaluation::before(condition.to_lasting(), world);
    evaluation.observe(world);
    // `to_lasting` made the root a temporal condition, so the root owns the first window.
    evaluation.windows[0].intervals.longest
}

/// Executes events until `condition` holds, or none if it already does. Returns false if the run ends first.
pub fn run_until(condition: Condition, world: &mut World) -> bool {
    let mut evaluation = Evaluation::before(condition, world);
    while !evaluation.holds(world) {
        if !world.step() {
            return evaluation.holds(world);
        }
    }
    true
}

/// Evaluates a condition incrementally as a run advances.
#[derive(Clone)]
pub struct Evaluation {
    condition: Condition,
    /// The history of each temporal subcondition. Every evaluation visits them in source order, so the nth one visited
    /// owns the nth element.
    windows: Vec<WindowHistory>,
    crashes: CrashCounter,
    /// The time of each `at_ms` nested in a temporal condition, in µs and in ascending order.
    nested_at_ms_times: Vec<u64>,
}

/// What a temporal condition has observed so far.
#[derive(Clone, Copy, Default)]
struct WindowHistory {
    /// The time of the previous evaluation, in µs, and whether the inner condition held then.
    last: Option<(u64, bool)>,
    /// Whether the inner condition was true at some time in the window.
    ever_held: bool,
    /// Whether the inner condition was false at some time in the window.
    ever_failed: bool,
    /// The latest value of the inner condition in the window.
    last_held: bool,
    /// The intervals that count towards a `for_ms` duration.
    intervals: Intervals,
}

impl WindowHistory {
    fn record(&mut self, held: bool) {
        self.ever_held |= held;
        self.ever_failed |= !held;
        self.last_held = held;
    }
}

/// A running count of crashes, so that each event of the trace is scanned only once.
#[derive(Clone, Copy, Default)]
struct CrashCounter {
    scanned_events: usize,
    count: u64,
}

impl Evaluation {
    /// Creates an evaluation whose next call of [`Evaluation::holds`] should be for `world`. If the condition depends
    /// on history, replays the run to observe all earlier states.
    pub fn before(condition: Condition, world: &World) -> Evaluation {
        let needs_history = condition.depends_on_history();
        let nested_at_ms_times = find_nested_at_ms_times(&condition);
        let mut evaluation =
            Evaluation { condition, windows: Vec::new(), crashes: CrashCounter::default(), nested_at_ms_times };
        if needs_history && let Ok(mut past) = world.at_start() {
            while past.events() < world.events() {
                evaluation.observe(&past);
                if !past.step() {
                    break;
                }
            }
            // A script can advance the clock after the last event. Record the state from the time of that event.
            if past.events() == world.events() && past.now() < world.now() {
                evaluation.observe(&past);
            }
        }
        evaluation
    }

    /// Adds `world` to the history of the temporal conditions.
    fn observe(&mut self, world: &World) {
        self.holds(world);
    }

    /// Adds `world` to the observed history, and returns whether the condition now holds. A temporal condition needs a
    /// call after each event.
    pub fn holds(&mut self, world: &World) -> bool {
        let events = &world.trace().events;
        let unscanned = self.crashes.scanned_events..events.len();
        self.crashes.count += unscanned.filter(|index| events[*index].kind == EventKind::Crash).count() as u64;
        self.crashes.scanned_events = events.len();
        let mut holds_at = |now: u64, lasts_forever: bool| {
            let mut evaluator =
                Evaluator { now, lasts_forever, ..Evaluator::new(world, &mut self.windows, self.crashes.count) };
            evaluator.evaluate(&self.condition)
        };
        // A nested `at_ms` can change between events. With events at 90 ms and 120 ms, `at_ms: 100` splits the state
        // after the first event in two: evaluate it at 90 ms, and again at 100 ms.
        let mut now = world.now();
        for at in
            self.nested_at_ms_times.iter().filter(|at| **at > world.now()).take_while(|at| world.has_reached(**at))
        {
            holds_at(now, false);
            now = *at;
        }
        holds_at(now, world.is_at_rest())
    }

    /// Returns each part with `for_ms`, and its intervals up to the last call of [`Evaluation::holds`].
    pub fn intervals(&self) -> impl Iterator<Item = (&Condition, Intervals)> {
        let parts = self.condition.parts().into_iter().filter(|part| is_temporal(part)).zip(&self.windows);
        parts
            .filter(|(part, _)| matches!(part, Condition::Lasting { .. }))
            .map(|(part, window)| (part, window.intervals))
    }
}

/// Returns whether `condition` itself, regardless of its operands, needs a [`WindowHistory`].
fn is_temporal(condition: &Condition) -> bool {
    matches!(condition, Condition::Over { .. } | Condition::Lasting { .. }) && !condition.is_at_ms()
}

/// Returns the time of each `at_ms` nested in a temporal condition, in µs and in ascending order.
fn find_nested_at_ms_times(condition: &Condition) -> Vec<u64> {
    let inner = condition.parts().into_iter().filter(|part| is_temporal(part)).flat_map(Condition::parts);
    BTreeSet::from_iter(inner.filter_map(Condition::moment)).into_iter().collect()
}

/// Evaluates a condition tree at one instant of a run.
struct Evaluator<'a> {
    world: &'a World,
    /// The time, µs: that of the last event, or a later one before the next event.
    now: u64,
    /// Whether the run has no more events, so that this state also counts for all later times.
    lasts_forever: bool,
    /// Whether the part that is being evaluated is within a temporal condition.
    inside_temporal: bool,
    windows: &'a mut Vec<WindowHistory>,
    /// The number of temporal conditions visited so far, which is also the index of the next one's window.
    next_window_index: usize,
    crashes: u64,
    /// Whether the current part is under an odd number of negations, such as `not` and `never`. This is also the value
    /// of an unknown part, because it is the value that counts against the whole condition.
    negated: bool,
}

impl<'a> Evaluator<'a> {
    /// Creates an evaluator for the time of the last event.
    fn new(world: &'a World, windows: &'a mut Vec<WindowHistory>, crashes: u64) -> Self {
        Evaluator {
            world,
            now: world.now(),
            lasts_forever: world.is_at_rest(),
            inside_temporal: false,
            windows,
            next_window_index: 0,
            crashes,
            negated: false,
        }
    }

    /// Evaluates the operand of a temporal condition. `negated` says whether the operand is required to be false.
    fn evaluate_temporal_operand(&mut self, part: &Condition, negated: bool) -> bool {
        let outer = std::mem::replace(&mut self.inside_temporal, true);
        let held = if negated { self.evaluate_under_negation(part) } else { self.evaluate(part) };
        self.inside_temporal = outer;
        held
    }

    /// Evaluates `part` with `negated` toggled. The caller inverts the result.
    fn evaluate_under_negation(&mut self, part: &Condition) -> bool {
        self.negated = !self.negated;
        let held = self.evaluate(part);
        self.negated = !self.negated;
        held
    }

    /// Returns whether `condition` holds now, and updates the history of each temporal condition in it.
    fn evaluate(&mut self, condition: &Condition) -> bool {
        let world = self.world;
        match condition {
            // Do not short-circuit: every temporal condition has to observe every state.
            Condition::All(parts) => parts.iter().filter(|part| !self.evaluate(part)).count() == 0,
            Condition::Any(parts) => parts.iter().filter(|part| self.evaluate(part)).count() > 0,
            Condition::Not(part) => !self.evaluate_under_negation(part),
            Condition::Over { from_us, .. } if condition.is_at_ms() => self.evaluate_at_ms(*from_us),
            Condition::Lasting { condition, held: required_value, for_us, from_us, to_us, .. } => {
                let window_index = self.advance_to_next_window();
                let has_required_value = self.evaluate_temporal_operand(condition, !*required_value) == *required_value;
                let intervals = &mut self.windows[window_index].intervals;
                intervals.record(self.now, has_required_value, *from_us, *to_us);
                let has_lasted = intervals.longest.is_some_and(|longest| longest.length_us() >= *for_us);
                let will_last = self.lasts_forever && intervals.final_length_us(*from_us, *to_us) >= *for_us;
                has_lasted || will_last
            }
            Condition::Over { time, condition, from_us, to_us } => {
                let window_index = self.advance_to_next_window();
                let held = self.evaluate_temporal_operand(condition, *time == Time::Never);
                self.update_window(window_index, *time, held, *from_us, *to_us)
            }
            Condition::Leader { node, epoch } => self.holds_for_nodes(*node, |node| {
                let leadership = world.leadership(node);
                leadership.is_some_and(|leadership| epoch.is_none_or(|epoch| leadership.epoch == epoch))
            }),
            Condition::Node { node, state } => {
                let predicate = |node| match state {
                    NodeState::Up => world.up().contains(node),
                    NodeState::Crashed => world.started(node) && !world.up().contains(node),
                    NodeState::Paused => world.paused(node),
                };
                match node {
                    // Unlike in `holds_for_nodes`, "every node" must include the crashed ones here.
                    Which::Every => self.all_nodes().iter().all(predicate),
                    Which::Any => self.all_nodes().iter().any(predicate),
                    Which::One(name) => world.node_named(*name, *state).is_ok_and(predicate),
                }
            }
            Condition::Has { node, list, value, position } => {
                self.holds_for_nodes(*node, |node| has_value(world, node, *list, value, *position))
            }
            Condition::Lists(Lists::Equal) => applied_logs_are_equal(world),
            Condition::Lists(Lists::Differ) => applied_logs_conflict(world, self.all_nodes()),
            // An unknown result takes the value that counts against the whole condition.
            Condition::Property { name, status } => {
                searched::has_status(world, name.text(), status).unwrap_or(self.negated)
            }
            Condition::Network { whole } => world.network().is_fully_connected() == *whole,
            Condition::Stalled(None) => diagnose(world).is_some(),
            Condition::Stalled(Some(cause)) => stall::has_cause(world, cause),
            // Is any assumption of the protocol broken? The ledger records faults such as a lost disk. Timing bounds
            // and the limits on Byzantine nodes are tracked separately.
            Condition::Broken(None) => {
                !world.ledger().is_clean()
                    || !world.timing_breaches().is_empty()
                    || world.too_many_byzantine().is_some()
                    || world.no_honest_quorum().is_some()
            }
            Condition::Broken(Some(assumption)) => world.ledger().is_broken(*assumption),
            Condition::Possible(value) => searched::possible(world, value).unwrap_or(self.negated),
            Condition::Number { of: quantity, min, max } => (*min..=*max).contains(&self.measure(*quantity)),
        }
    }

    /// Evaluates an `at_ms` condition, which holds from the time `at_us` on.
    fn evaluate_at_ms(&self, at_us: u64) -> bool {
        if self.inside_temporal {
            return self.now >= at_us;
        }
        // With events at 90 ms and 120 ms, the state after the first event exists both before and after 100 ms. It
        // therefore satisfies `at_ms: 100`, for which `has_reached` looks ahead to the next event, and also its
        // negation, which uses the time of the last event.
        if self.negated { self.world.now() >= at_us } else { self.world.has_reached(at_us) }
    }

    /// Returns the index of the next temporal condition's window, creating the window on the first visit.
    fn advance_to_next_window(&mut self) -> usize {
        self.next_window_index += 1;
        if self.windows.len() < self.next_window_index {
            self.windows.push(WindowHistory::default());
        }
        self.next_window_index - 1
    }

    /// Records `held`, the current value of the inner condition, and returns whether the temporal condition holds.
    fn update_window(&mut self, window_index: usize, time: Time, held: bool, from: u64, to: Option<u64>) -> bool {
        let window = &mut self.windows[window_index];
        let now = self.now;
        // A state lasts until the next event, so the window can begin in the middle of one.
        if let Some((previous_time, previously_held)) = window.last
            && previous_time < from
            && now > from
        {
            window.record(previously_held);
        }

        let is_in_window = (from..=to.unwrap_or(u64::MAX)).contains(&now);
        // A final state lasts forever, so it also covers a window that has yet to begin.
        let lasts_into_window = self.lasts_forever && now < from;
        if is_in_window || lasts_into_window {
            window.record(held);
        }
        window.last = Some((now, held));
        // Only `once` can succeed early. The others wait for the end of the window, or for its start if it has no end.
        let is_window_covered = self.lasts_forever || now >= to.unwrap_or(from);
        match time {
            Time::Never => is_window_covered && !window.ever_held,
            Time::Always => is_window_covered && !window.ever_failed,
            Time::Once => window.ever_held,
            Time::Finally => is_window_covered && window.last_held,
        }
    }

    fn all_nodes(&self) -> NodeSet {
        NodeId::all(usize::from(self.world.scenario().nodes)).collect()
    }

    /// Returns whether `predicate` holds for the selected nodes. `Which::Every` covers only the nodes that are up.
    fn holds_for_nodes(&self, nodes: Which, predicate: impl Fn(NodeId) -> bool) -> bool {
        match nodes {
            // `name` is a node ID, or a role such as "the leader".
            Which::One(name) => self.world.node_named(name, NodeState::Up).is_ok_and(predicate),
            Which::Any => self.all_nodes().iter().any(predicate),
            Which::Every => self.world.up().iter().all(predicate),
        }
    }

    fn measure(&self, quantity: Quantity) -> u64 {
        let world = self.world;
        let nodes = || self.all_nodes().iter();
        match quantity {
            Quantity::Leaders => nodes().filter(|node| world.leadership(*node).is_some()).count() as u64,
            Quantity::Epoch => {
                nodes().filter_map(|node| world.cluster().summary(node)).map(|node| node.epoch).max().unwrap_or(0)
            }
            Quantity::NodesUp => world.up().len() as u64,
            Quantity::Delivered => nodes().map(|node| world.application(node).applied).max().unwrap_or(0),
            Quantity::MessagesInFlight => {
                world.in_flight().filter(|(_, message)| message.from != message.to).count() as u64
            }
            Quantity::MessagesLost => world.message_counts().iter().map(|counts| counts.dropped).sum(),
            Quantity::Crashes => self.crashes,
            Quantity::Operations => world.clients().history().len() as u64,
            Quantity::Unanswered => world.clients().outstanding() as u64,
            Quantity::Events => world.events().into(),
            Quantity::Interventions => world.interventions().len() as u64,
        }
    }
}

/// Returns whether all nodes that are up have applied exactly the same commands.
fn applied_logs_are_equal(world: &World) -> bool {
    let mut logs = world.up().iter().map(|node| applied_commands(world, node));
    let Some(first) = logs.next() else { return true };
    let first: Vec<_> = first.collect();
    logs.all(|log| log.eq(first.iter().copied()))
}

/// Returns whether two of `nodes` have applied sequences of commands of which neither is a prefix of the other.
fn applied_logs_conflict(world: &World, nodes: NodeSet) -> bool {
    let mut longest: Vec<(u64, Command)> = Vec::new();
    for node in nodes.iter() {
        let log: Vec<_> = applied_commands(world, node).collect();
        if longest.iter().zip(&log).any(|(left, right)| left != right) {
            return true;
        }
        if log.len() > longest.len() {
            longest = log;
        }
    }
    false
}

/// Returns the commands that `node` has applied, with their log indices.
fn applied_commands(world: &World, node: NodeId) -> impl Iterator<Item = (u64, Command)> {
    let delivered = world.application(node).delivered.iter().filter(|delivery| delivery.applied);
    delivered.map(|delivery| (delivery.position, delivery.command))
}

/// Returns whether `node` has logged or applied `value`, as `list` selects, at the log index `position` if given.
fn has_value(world: &World, node: NodeId, list: List, value: &str, position: Option<u64>) -> bool {
    let matches_value = |command: Command| world.values().show(command.value) == value;
    let matches_index = |index: u64| position.is_none_or(|position| position == index);
    if list != List::Logged {
        return applied_commands(world, node).any(|(index, command)| matches_index(index) && matches_value(command));
    }
    let Some(summary) = world.cluster().summary(node) else { return false };
    let mut entries = (summary.first..=summary.last).filter(|index| matches_index(*index));
    entries.any(|index| world.cluster().log_entry(node, index).is_some_and(|entry| matches_value(entry.command)))
}
