//! Whether a condition holds in a run.
//!
//! A part that rests on a search is unknown if that search gives up. A condition holds only if it does whatever the unknown
//! parts are: neither such a part nor its negation holds.

mod actual;
mod past;
mod searched;
mod stretch;

pub use actual::actual;
pub use stretch::{Stretch, Stretches};

use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::diagnosis::{diagnose, stall};
use consensus_simulation::scenario::condition::{Condition, List, Lists, NodeState, Quantity, Time, Which};
use consensus_simulation::simulation::{EventKind, World};
use std::collections::BTreeSet;

/// Returns whether `condition` holds in `world`. For a condition over time this replays the run from its start.
pub fn holds(condition: &Condition, world: &World) -> bool {
    Evaluation::before(condition.clone(), world).holds(world)
}

/// Returns whether `condition` may or may not hold in `world`, because a search has given up on one of its parts.
pub fn is_unknown(condition: &Condition, world: &World) -> bool {
    !holds(condition, world) && !holds(&Condition::Not(Box::new(condition.clone())), world)
}

/// Returns the number of events after which `condition` has held without a break up to `world`. `None` if it does not hold
/// there.
pub fn since(condition: &Condition, world: &World) -> Option<u32> {
    let mut past = world.at_start().ok()?;
    let mut evaluation = Evaluation::before(condition.clone(), &past);
    let mut since = None;
    loop {
        since = evaluation.holds(&past).then(|| since.unwrap_or(past.events()));
        if past.events() >= world.events() || !past.step() {
            return since;
        }
    }
}

/// Returns the longest unbroken stretch up to `world` that counts for a condition with `for_ms`, whatever its duration. For any
/// other condition, returns the longest stretch in which it holds. This replays the run once; an [`Evaluation`] follows a run
/// that goes on.
pub fn longest_stretch(condition: &Condition, world: &World) -> Option<Stretch> {
    let mut evaluation = Evaluation::before(condition.to_lasting(), world);
    evaluation.holds(world);
    evaluation.windows[0].stretches.longest
}

/// Executes events until `condition` holds, which can be at once. Returns false if it does not before the end of the run.
pub fn run_until(condition: Condition, world: &mut World) -> bool {
    let mut evaluation = Evaluation::before(condition, world);
    while !evaluation.holds(world) {
        if !world.step() {
            return evaluation.holds(world);
        }
    }
    true
}

/// Evaluates a condition while a run goes on.
pub struct Evaluation {
    condition: Condition,
    /// What was seen so far by each condition over time, in the order in which they are written.
    windows: Vec<Window>,
    crashes: Crashes,
    /// The times of each `at_ms` within a condition over time, in ascending order, µs.
    times: Vec<u64>,
}

/// The moments that a condition over time has seen.
#[derive(Clone, Copy, Default)]
struct Window {
    /// The time of the last moment, µs, and whether the inner condition held then.
    last: Option<(u64, bool)>,
    /// Whether it held at a moment of the window, and whether it did not.
    held: bool,
    failed: bool,
    /// Whether it held at the last moment of the window.
    finally: bool,
    /// The stretches of a condition with a duration.
    stretches: Stretches,
}

impl Window {
    fn take(&mut self, held: bool) {
        self.held |= held;
        self.failed |= !held;
        self.finally = held;
    }
}

/// The number of crashes among the events before `event`.
#[derive(Clone, Copy, Default)]
struct Crashes {
    event: usize,
    count: u64,
}

impl Evaluation {
    /// Creates an evaluation that has seen the run up to the moment before `world`.
    pub fn before(condition: Condition, world: &World) -> Evaluation {
        let looks_back = condition.looks_back();
        let times = inner_times(&condition);
        let mut evaluation = Evaluation { condition, windows: Vec::new(), crashes: Crashes::default(), times };
        if looks_back && let Ok(mut past) = world.at_start() {
            while past.events() < world.events() {
                evaluation.holds(&past);
                if !past.step() {
                    break;
                }
            }
            // A script can wait after the last event. What has lasted until now is the state after that event.
            if past.events() == world.events() && past.now() < world.now() {
                evaluation.holds(&past);
            }
        }
        evaluation
    }

    /// Returns whether the condition holds in `world`. A condition over time needs a call after each event.
    pub fn holds(&mut self, world: &World) -> bool {
        let events = &world.trace().events;
        let new = (self.crashes.event..events.len()).filter(|at| events[*at].kind == EventKind::Crash).count();
        self.crashes = Crashes { event: events.len(), count: self.crashes.count + new as u64 };
        let mut holds_at = |now: u64, lasts: bool| {
            Moment { now, lasts, ..Moment::of_world(world, &mut self.windows, self.crashes.count) }
                .holds(&self.condition)
        };
        // A state that spans one of the times is one moment before it, and another from then on.
        let mut now = world.now();
        for at in self.times.iter().filter(|at| **at > world.now()).take_while(|at| world.has_reached(**at)) {
            holds_at(now, false);
            now = *at;
        }
        holds_at(now, world.is_at_rest())
    }

    /// Returns each part with `for_ms`, and its stretches up to the last call of [`Evaluation::holds`].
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

/// Returns the times of each `at_ms` within a condition over time, in ascending order, µs.
fn inner_times(condition: &Condition) -> Vec<u64> {
    let is_over_time =
        |part: &&Condition| matches!(part, Condition::Over { .. } | Condition::Lasting { .. }) && part.looks_back();
    let inner = condition.parts().into_iter().filter(is_over_time).flat_map(Condition::parts);
    BTreeSet::from_iter(inner.filter_map(Condition::moment)).into_iter().collect()
}

/// One moment of a run.
struct Moment<'a> {
    world: &'a World,
    /// The time, µs: that of the last event, or a later one before the next event.
    now: u64,
    /// Whether nothing changes after this moment.
    lasts: bool,
    /// Whether the part that is being evaluated is within a condition over time.
    is_inner: bool,
    windows: &'a mut Vec<Window>,
    /// The number of the next condition over time.
    next: usize,
    crashes: u64,
    /// Whether the part that is being evaluated must fail for the whole condition to hold.
    negated: bool,
}

impl<'a> Moment<'a> {
    /// Returns the moment of the last event.
    fn of_world(world: &'a World, windows: &'a mut Vec<Window>, crashes: u64) -> Self {
        let (now, lasts) = (world.now(), world.is_at_rest());
        Moment { world, now, lasts, is_inner: false, windows, next: 0, crashes, negated: false }
    }

    /// Evaluates the part within a condition over time. `negated`: whether it must fail.
    fn holds_within(&mut self, part: &Condition, negated: bool) -> bool {
        let outer = std::mem::replace(&mut self.is_inner, true);
        let held = if negated { self.holds_negated(part) } else { self.holds(part) };
        self.is_inner = outer;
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
            // Every part is evaluated, because each condition over time has to see each moment.
            Condition::All(parts) => parts.iter().filter(|part| !self.holds(part)).count() == 0,
            Condition::Any(parts) => parts.iter().filter(|part| self.holds(part)).count() > 0,
            Condition::Not(part) => !self.holds_negated(part),
            Condition::Over { from_us, .. } if condition.moment().is_some() => match (self.is_inner, self.negated) {
                (true, _) => self.now >= *from_us,
                // A state that spans the time has reached it, and has also begun before it.
                (false, true) => world.now() >= *from_us,
                (false, false) => world.has_reached(*from_us),
            },
            Condition::Lasting { condition, held, for_us, from_us, to_us, .. } => {
                let number = self.next_window();
                let counts = self.holds_within(condition, !*held) == *held;
                let stretches = &mut self.windows[number].stretches;
                stretches.take(self.now, counts, *from_us, *to_us);
                stretches.longest.is_some_and(|longest| longest.length_us() >= *for_us)
                    || self.lasts && stretches.final_length_us(*from_us, *to_us) >= *for_us
            }
            Condition::Over { time, condition, from_us, to_us } => {
                let number = self.next_window();
                let held = self.holds_within(condition, *time == Time::Never);
                self.over(number, *time, held, *from_us, *to_us)
            }
            Condition::Leader { node, epoch } => self.of(*node, |node| {
                let leadership = world.leadership(node);
                leadership.is_some_and(|leadership| epoch.is_none_or(|epoch| leadership.epoch == epoch))
            }),
            Condition::Node { node, state } => {
                let is = |node| match state {
                    NodeState::Up => world.up().contains(node),
                    NodeState::Crashed => world.started(node) && !world.up().contains(node),
                    NodeState::Paused => world.paused(node),
                };
                match node {
                    // "Every node is crashed" speaks of nodes that are not up.
                    Which::Every => self.all().iter().all(is),
                    Which::Any => self.all().iter().any(is),
                    Which::One(name) => world.node_named(*name, *state).is_ok_and(is),
                }
            }
            Condition::Has { node, list, value, position } => {
                self.of(*node, |node| has(world, node, *list, value, *position))
            }
            Condition::Lists(Lists::Equal) => {
                let mut lists = world.up().iter().map(|node| commands(world, node));
                let Some(first) = lists.next() else { return true };
                let first: Vec<_> = first.collect();
                lists.all(|list| list.eq(first.iter().copied()))
            }
            Condition::Lists(Lists::Differ) => {
                let mut longest: Vec<(u64, Command)> = Vec::new();
                self.all().iter().any(|node| {
                    let list: Vec<_> = commands(world, node).collect();
                    let differ = longest.iter().zip(&list).any(|(one, other)| one != other);
                    if list.len() > longest.len() {
                        longest = list;
                    }
                    differ
                })
            }
            Condition::Property { name, status } => {
                searched::has_status(world, name.text(), status).unwrap_or(self.negated)
            }
            Condition::Network { whole } => world.network().whole() == *whole,
            Condition::Stalled(None) => diagnose(world).is_some(),
            // A file can name what the nodes wait for, or the root cause that a report gives.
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
            Condition::Number { of, least, most } => (*least..=*most).contains(&self.number(*of)),
        }
    }

    /// Returns the number of the next condition over time, which has a window from now on.
    fn next_window(&mut self) -> usize {
        self.next += 1;
        if self.windows.len() < self.next {
            self.windows.push(Window::default());
        }
        self.next - 1
    }

    /// Returns whether the condition over time with this number holds. `held`: whether the condition inside holds now.
    fn over(&mut self, number: usize, time: Time, held: bool, from: u64, to: Option<u64>) -> bool {
        let window = &mut self.windows[number];
        let (now, over) = (self.now, self.lasts);
        // A state lasts until the next event, so the window can begin in the middle of one.
        if let Some((then, before)) = window.last
            && then < from
            && now > from
        {
            window.take(before);
        }
        if (from..=to.unwrap_or(u64::MAX)).contains(&now) || over && now < from {
            window.take(held);
        }
        window.last = Some((now, held));
        let complete = over || now >= to.unwrap_or(from);
        match time {
            Time::Never => complete && !window.held,
            Time::Always => complete && !window.failed,
            Time::Once => window.held,
            Time::Finally => complete && window.finally,
        }
    }

    fn all(&self) -> NodeSet {
        NodeId::all(usize::from(self.world.scenario().nodes)).collect()
    }

    /// Returns whether `is` holds for the nodes.
    fn of(&self, nodes: Which, is: impl Fn(NodeId) -> bool) -> bool {
        match nodes {
            Which::One(name) => self.world.node_named(name, NodeState::Up).is_ok_and(is),
            Which::Any => self.all().iter().any(is),
            Which::Every => self.world.up().iter().all(is),
        }
    }

    fn number(&self, of: Quantity) -> u64 {
        let world = self.world;
        let nodes = || self.all().iter();
        match of {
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

/// Returns the commands that were applied at `node`, with their positions.
fn commands(world: &World, node: NodeId) -> impl Iterator<Item = (u64, Command)> {
    let delivered = world.application(node).delivered.iter().filter(|delivery| delivery.applied);
    delivered.map(|delivery| (delivery.position, delivery.command))
}

fn has(world: &World, node: NodeId, list: List, value: &str, position: Option<u64>) -> bool {
    let shows = |command: Command| world.values().show(command.value) == value;
    let here = |at: u64| position.is_none_or(|position| position == at);
    if list != List::Logged {
        return commands(world, node).any(|(at, command)| here(at) && shows(command));
    }
    let Some(summary) = world.cluster().summary(node) else { return false };
    let mut entries = (summary.first..=summary.last).filter(|at| here(*at));
    entries.any(|at| world.cluster().log_entry(node, at).is_some_and(|entry| shows(entry.command)))
}
