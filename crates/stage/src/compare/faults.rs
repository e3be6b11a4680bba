//! The faults of a comparison: when they begin and end, and where they stand in its picture.

use super::{Fault, words};
use crate::setup::timed;
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{LEADER, Lateness, Model, Network, Scenario, Step, Verb};
use consensus_engine::simulation::{EventKind, World};

/// The end of a fault that is never mended.
pub(super) const NEVER: u64 = u64::MAX;

/// Returns the times in which the network is unstable or the adversary is at work. They end at `end` µs at the latest.
pub(super) fn of_network(scenario: &Scenario, end: u64) -> Vec<Fault> {
    // Before the scenario's own GST, any message can be late.
    let Network { gst_us, delta_us, .. } = scenario.network;
    let verb = Verb::Destabilize(Lateness { share_ppm: 1_000_000, min_us: delta_us, max_us: gst_us });
    let mut faults = Vec::from_iter((gst_us > 0).then_some(Fault { from: 0, to: gst_us.min(end), verb }));
    let mut open = false;
    let unstable = scenario.network.model != Model::Asynchronous;
    for (at, Step { verb, .. }) in timed(&scenario.script) {
        let (begins, ends) = match verb {
            Verb::Destabilize(_) => (unstable, false),
            Verb::Stabilize => (false, unstable),
            _ => (*verb == Verb::StartAdversary, *verb == Verb::StopAdversary),
        };
        match faults.last_mut() {
            Some(fault) if open && ends => fault.to = at.min(end),
            _ if begins && !open => faults.push(Fault { from: at.min(end), to: end, verb: verb.clone() }),
            _ => continue,
        }
        open = begins;
    }
    faults
}

/// Returns what the script does to nodes, links and messages, with the time until it is mended.
pub(super) fn of_script(scenario: &Scenario) -> Vec<Fault> {
    let steps: Vec<_> = timed(&scenario.script).map(|(at, step)| (at, &step.verb)).collect();
    let fault = |(place, &(from, verb)): (usize, &(u64, &Verb))| {
        let to = match verb {
            Verb::Slow { by_us: 0, .. } | Verb::SlowLink { by_us: 0, .. } => return None,
            Verb::Crash { .. }
            | Verb::Pause { .. }
            | Verb::Partition { .. }
            | Verb::Cut { .. }
            | Verb::Slow { .. }
            | Verb::SlowLink { .. } => {
                let mut later = steps[place + 1..].iter();
                later.find(|(_, later)| ends(later, verb, scenario.nodes)).map_or(NEVER, |(at, _)| *at)
            }
            // A restart is no mere repair: the node has lost its memory.
            Verb::Restart { .. }
            | Verb::Skew { .. }
            | Verb::Drop { .. }
            | Verb::Duplicate { .. }
            | Verb::Delay { .. } => from,
            _ => return None,
        };
        Some(Fault { from, to, verb: verb.clone() })
    };
    steps.iter().enumerate().filter_map(fault).collect()
}

/// Returns whether a traced run has passed over a crash or a pause of its leader.
pub(super) fn is_missed(fault: &Fault, world: &World) -> bool {
    let kind = match fault.verb {
        Verb::Crash { node: LEADER } => EventKind::Crash,
        Verb::Pause { node: LEADER } => EventKind::Pause,
        _ => return false,
    };
    // A protocol without a leader has another node in this step.
    world.scenario().script.iter().any(|step| step.verb == fault.verb)
        && world.now() > fault.from
        && !world.trace().events.iter().any(|event| event.kind == kind && event.at == fault.from)
}

/// Returns whether a later step ends a fault, or takes its place.
fn ends(later: &Verb, fault: &Verb, nodes: u8) -> bool {
    // A role, such as "leader", can stand for any node.
    let same = |one: &NodeId, other: &NodeId| one == other || one.0 >= nodes || other.0 >= nodes;
    match (fault, later) {
        (Verb::Crash { node }, Verb::Restart { node: other, .. })
        | (Verb::Pause { node }, Verb::Resume { node: other })
        | (Verb::Slow { node, .. }, Verb::Slow { node: other, .. }) => same(node, other),
        (Verb::Pause { node }, Verb::Crash { node: other }) => node == other,
        (Verb::Partition { .. }, Verb::Heal | Verb::Partition { .. }) | (Verb::Cut { .. }, Verb::Heal) => true,
        (Verb::Cut { from, to }, Verb::Join { from: sender, to: receiver })
        | (Verb::SlowLink { from, to, .. }, Verb::SlowLink { from: sender, to: receiver, .. }) => {
            same(from, sender) && same(to, receiver)
        }
        _ => false,
    }
}

/// A fault in the picture. Lengths are in pixels from the start of the time axis.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Mark {
    /// The row, from 0 at the top.
    pub row: usize,
    /// The left and right ends of the line that shows how long it lasts.
    pub line: (f64, f64),
    pub label: String,
    /// The left and right ends of the label above that line.
    pub text: (f64, f64),
}

/// The width of a letter, the shortest line, and the least space between two marks of a row.
const LETTER: f64 = 8.4;
const SHORTEST: f64 = 4.0;
const SPACE: f64 = 10.0;

/// Places the faults that begin within `span` µs on an axis of `width` pixels. Each takes the first row that has room for it.
pub(super) fn marks(faults: &[Fault], span: u64, width: f64) -> Vec<Mark> {
    let x = |at: u64| at as f64 / span as f64 * width;
    let mut row_ends: Vec<f64> = Vec::new();
    let mark = |fault: &Fault| {
        let label = words::fault(&fault.verb);
        let line = (x(fault.from), x(fault.to).max(x(fault.from) + SHORTEST));
        let length = label.chars().count() as f64 * LETTER;
        let left = line.0.min(width - length).max(0.0);
        let row = row_ends.iter().position(|end| end + SPACE <= left).unwrap_or(row_ends.len());
        row_ends.resize(row_ends.len().max(row + 1), 0.0);
        row_ends[row] = line.1.max(left + length);
        Mark { row, line, label, text: (left, left + length) }
    };
    faults.iter().filter(|fault| fault.from < span).map(mark).collect()
}
