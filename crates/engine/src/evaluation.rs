//! Evaluates a [`Condition`], such as the goal of a challenge, against a simulated run.
//!
//! Most conditions look only at the current state. A *temporal* condition (`never`, `always`, `once`, `finally`, or one
//! with a `for_ms` duration) looks at every state within a time window, so it must be evaluated after each event.
//!
//! Some conditions need a bounded search, and are unknown if that search gives up. Neither an unknown condition nor its
//! negation holds, so a compound condition holds only if its unknown parts cannot change the result.

mod describe;
mod describe_temporal;
mod interval;
mod searched;

pub use describe::actual;
pub use interval::{Stretch, Stretches};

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

/// Returns the number of events after which `condition` has held without a break up to `world`. `None` if it does not
/// hold there.
pub fn since(condition: &Condition, world: &World) -> Option<u32> {
    let mut past = world.try_at_start().ok()?;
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
pub fn longest_stretch(condition: &Condition, world: &World) -> Option<Stretch> {
    let mut evaluation = Evaluation::before(condition.to_lasting(), world);
    evaluation.holds(world);
    evaluation.windows[0].stretches.longest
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
pub struct Evaluation {
    condition: Condition,
    /// The state of each temporal subcondition, in source order.
    windows: Vec<Window>,
    crashes: CrashCounter,
    /// The time of each `at_ms` nested in a temporal condition, in µs and in ascending order.
    split_times: Vec<u64>,
}

/// What a temporal condition has observed so far.
#[derive(Clone, Copy, Default)]
struct Window {
    /// The time of the previous evaluation, in µs, and whether the inner condition held then.
    last: Option<(u64, bool)>,
    /// Whether the inner condition was true at some time in the window.
    ever_held: bool,
    /// Whether the inner condition was false at some time in the window.
    ever_failed: bool,
    /// The latest value of the inner condition in the window.
    last_held: bool,
    /// The intervals that count towards a `for_ms` duration.
    stretches: Stretches,
}

impl Window {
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
    /// Creates an evaluation that has seen the run up to the moment before `world`.
    pub fn before(condition: Condition, world: &World) -> Evaluation {
        let looks_back = condition.looks_back();
        let split_times = nested_times(&condition);
        let mut evaluation =
            Evaluation { condition, windows: Vec::new(), crashes: CrashCounter::default(), split_times };
        if looks_back && let Ok(mut past) = world.try_at_start() {
            while past.events() < world.events() {
                evaluation.holds(&past);
                if !past.step() {
                    break;
                }
            }
            // A script can advance the clock after the last event. Record the state from the time of that event.
            if past.events() == world.events() && past.now() < world.now() {
                evaluation.holds(&past);
            }
        }
        evaluation
    }

    /// Returns whether the condition holds in `world`. A temporal condition needs a call after each event.
    pub fn holds(&mut self, world: &World) -> bool {
        let events = &world.trace().events;
        let unscanned = self.crashes.scanned_events..events.len();
        self.crashes.count += unscanned.filter(|index| events[*index].kind == EventKind::Crash).count() as u64;
        self.crashes.scanned_events = events.len();
        let mut holds_at = |now: u64, is_final: bool| {
            let mut evaluator =
                Evaluator { now, is_final, ..Evaluator::new(world, &mut self.windows, self.crashes.count) };
            evaluator.holds(&self.condition)
        };
        // A nested `at_ms` can become true between two events, so evaluate the same state again at each such time.
        let mut now = world.now();
        for at in self.split_times.iter().filter(|at| **at > world.now()).take_while(|at| world.has_reached(**at)) {
            holds_at(now, false);
            now = *at;
        }
        holds_at(now, world.is_at_rest())
    }

    /// Returns each part with `for_ms`, and its intervals up to the last call of [`Evaluation::holds`].
    pub fn stretches(&self) -> impl Iterator<Item = (&Condition, Stretches)> {
        let has_window = |part: &&Condition| {
            matches!(part, Condition::Over { .. } | Condition::Lasting { .. }) && part.moment().is_none()
        };
        let parts = self.condition.parts().into_iter().filter(has_window).zip(&self.windows);
        parts
            .filter(|(part, _)| matches!(part, Condition::Lasting { .. }))
            .map(|(part, window)| (part, window.stretches))
    }
}

/// Returns the time of each `at_ms` nested in a temporal condition, in µs and in ascending order.
fn nested_times(condition: &Condition) -> Vec<u64> {
    let is_temporal =
        |part: &&Condition| matches!(part, Condition::Over { .. } | Condition::Lasting { .. }) && part.looks_back();
    let inner = condition.parts().into_iter().filter(is_temporal).flat_map(Condition::parts);
    BTreeSet::from_iter(inner.filter_map(Condition::moment)).into_iter().collect()
}

/// Evaluates a condition tree at one instant of a run.
struct Evaluator<'a> {
    world: &'a World,
    /// The time, µs: that of the last event, or a later one before the next event.
    now: u64,
    /// Whether nothing changes after this moment.
    is_final: bool,
    /// Whether the part that is being evaluated is within a temporal condition.
    inside_temporal: bool,
    windows: &'a mut Vec<Window>,
    /// The number of temporal conditions visited so far, which is also the index of the next one's window.
    window_count: usize,
    crashes: u64,
    /// Whether the part that is being evaluated must fail for the whole condition to hold.
    negated: bool,
}

impl<'a> Evaluator<'a> {
    /// Creates an evaluator for the time of the last event.
    fn new(world: &'a World, windows: &'a mut Vec<Window>, crashes: u64) -> Self {
        Evaluator {
            world,
            now: world.now(),
            is_final: world.is_at_rest(),
            inside_temporal: false,
            windows,
            window_count: 0,
            crashes,
            negated: false,
        }
    }

    /// Evaluates the operand of a temporal condition. `negated` says whether the operand is required to be false.
    fn holds_within(&mut self, part: &Condition, negated: bool) -> bool {
        let outer = std::mem::replace(&mut self.inside_temporal, true);
        let held = if negated { self.holds_negated(part) } else { self.holds(part) };
        self.inside_temporal = outer;
        held
    }

    /// Evaluates a part that must fail for the condition around it to hold.
    fn holds_negated(&mut self, part: &Condition) -> bool {
        self.negated = !self.negated;
        let held = self.holds(part);
        self.negated = !self.negated;
        held
    }

    fn holds(&mut self, condition: &Condition) -> bool {
        let world = self.world;
        match condition {
            // Do not short-circuit: every temporal condition has to observe every state.
            Condition::All(parts) => parts.iter().filter(|part| !self.holds(part)).count() == 0,
            Condition::Any(parts) => parts.iter().filter(|part| self.holds(part)).count() > 0,
            Condition::Not(part) => !self.holds_negated(part),
            Condition::Over { from_us, .. } if condition.moment().is_some() => self.has_reached(*from_us),
            Condition::Lasting { condition, held: required_value, for_us, from_us, to_us, .. } => {
                let window_index = self.next_window();
                let counts = self.holds_within(condition, !*required_value) == *required_value;
                let stretches = &mut self.windows[window_index].stretches;
                stretches.record(self.now, counts, *from_us, *to_us);
                let has_lasted = stretches.longest.is_some_and(|longest| longest.length_us() >= *for_us);
                let will_last = self.is_final && stretches.final_length_us(*from_us, *to_us) >= *for_us;
                has_lasted || will_last
            }
            Condition::Over { time, condition, from_us, to_us } => {
                let window_index = self.next_window();
                let held = self.holds_within(condition, *time == Time::Never);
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
            // The cause may be either what the nodes are waiting for, or the root cause that the report gives.
            Condition::Stalled(Some(cause)) => {
                let diagnosis = diagnose(world);
                diagnosis.as_ref().is_some_and(|found| found.cause == cause)
                    || stall::reported(world, diagnosis).is_some_and(|found| found.cause == cause)
            }
            Condition::Broken(None) => {
                !world.ledger().is_clean()
                    || !world.timing_breaches().is_empty()
                    || world.too_many_liars().is_some()
                    || world.no_honest_quorum().is_some()
            }
            Condition::Broken(Some(assumption)) => world.ledger().is_broken(*assumption),
            Condition::Possible(value) => searched::possible(world, value).unwrap_or(self.negated),
            Condition::Number { of: quantity, least: min, most: max } => {
                (*min..=*max).contains(&self.measure(*quantity))
            }
        }
    }

    /// Evaluates an `at_ms` condition, which holds from the time `at_us` on.
    fn has_reached(&self, at_us: u64) -> bool {
        if self.inside_temporal {
            return self.now >= at_us;
        }
        // If the time falls between this event and the next, both `at_ms` and its negation hold.
        if self.negated { self.world.now() >= at_us } else { self.world.has_reached(at_us) }
    }

    /// Returns the index of the next temporal condition's window, creating the window on the first visit.
    fn next_window(&mut self) -> usize {
        self.window_count += 1;
        if self.windows.len() < self.window_count {
            self.windows.push(Window::default());
        }
        self.window_count - 1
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
        let lasts_into_window = self.is_final && now < from;
        if is_in_window || lasts_into_window {
            window.record(held);
        }
        window.last = Some((now, held));
        let complete = self.is_final || now >= to.unwrap_or(from);
        match time {
            Time::Never => complete && !window.ever_held,
            Time::Always => complete && !window.ever_failed,
            Time::Once => window.ever_held,
            Time::Finally => complete && window.last_held,
        }
    }

    fn all_nodes(&self) -> NodeSet {
        NodeId::all(usize::from(self.world.scenario().nodes)).collect()
    }

    /// Returns whether `predicate` holds for the selected nodes. `Which::Every` covers only the nodes that are up.
    fn holds_for_nodes(&self, nodes: Which, predicate: impl Fn(NodeId) -> bool) -> bool {
        match nodes {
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
