//! Extracts from a scenario when each fault begins and ends, and lays the faults out along the time axis of the
//! comparison chart. Times are in µs.

use super::{Comparison, Fault, NEVER, words};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::replay::{FaultSchedule, with_nodes};
use consensus_simulation::scenario::{FOLLOWER, LEADER, Lateness, Model, Network, Scenario, Step, Verb};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::setup::steps_with_times;

/// Returns the periods in which the network is unstable or an adversary is active, cut off at `end`.
pub(super) fn of_network(scenario: &Scenario, end: u64) -> Vec<Fault> {
    let mut faults = Vec::new();
    let Network { gst_us, delta_us, .. } = scenario.network;
    if gst_us > 0 {
        // Before the global stabilisation time (GST), every message can be late.
        let verb = Verb::Destabilize(Lateness { share_ppm: 1_000_000, min_us: delta_us, max_us: gst_us });
        faults.push(Fault { from: 0, to: gst_us.min(end), verb });
    }

    // Only a network with a delay bound can be unstable.
    let has_delay_bound = scenario.network.model != Model::Asynchronous;
    let mut ongoing: Option<Fault> = None;
    for (at, Step { verb, .. }) in steps_with_times(&scenario.script) {
        match verb {
            Verb::Destabilize(_) | Verb::Stabilize if !has_delay_bound => {}
            // The configured GST also ends the adversary's freedom.
            Verb::StartAdversary if at < gst_us && ongoing.is_none() => {}
            Verb::Destabilize(_) | Verb::StartAdversary if ongoing.is_none() => {
                ongoing = Some(Fault { from: at.min(end), to: end, verb: verb.clone() });
            }
            // Late messages outlast an adversary that began during them.
            Verb::StopAdversary if ongoing.as_ref().is_some_and(|fault| fault.verb != Verb::StartAdversary) => {}
            Verb::Stabilize | Verb::StopAdversary => {
                if let Some(fault) = ongoing.take() {
                    faults.push(Fault { to: at.min(end), ..fault });
                }
            }
            _ => {}
        }
    }
    faults.extend(ongoing);
    faults
}

/// Returns the delays that replace the usual ones of an asynchronous network, with their times.
pub(super) fn changed_delays(scenario: &Scenario) -> impl Iterator<Item = (u64, Lateness)> {
    let is_asynchronous = scenario.network.model == Model::Asynchronous;
    let usual = scenario.usual_delays();
    steps_with_times(&scenario.script).filter_map(move |(at_us, step)| match step.verb {
        Verb::Destabilize(late) if is_asynchronous && step.verb != usual => Some((at_us, late)),
        _ => None,
    })
}

/// Returns the script's node, link and message faults. Each lasts until the step that repairs it, or is instantaneous.
pub(super) fn of_script(scenario: &Scenario) -> Vec<Fault> {
    let steps: Vec<_> = steps_with_times(&scenario.script).map(|(at, step)| (at, &step.verb)).collect();
    let mut faults = Vec::new();
    for (index, &(from, verb)) in steps.iter().enumerate() {
        let to = match verb {
            Verb::Slow { by_us: 0, .. } | Verb::SlowLink { by_us: 0, .. } => continue,
            Verb::Crash { .. }
            | Verb::Pause { .. }
            | Verb::Partition { .. }
            | Verb::Cut { .. }
            | Verb::Slow { .. }
            | Verb::SlowLink { .. } => {
                let repair = steps[index + 1..].iter().find(|(_, later)| ends_fault(later, verb, scenario.nodes));
                repair.map_or(NEVER, |(at, _)| *at)
            }
            // These faults are instantaneous. A restart counts as one, because the node has lost its memory.
            Verb::Restart { .. }
            | Verb::Skew { .. }
            | Verb::Drop { .. }
            | Verb::Duplicate { .. }
            | Verb::Delay { .. } => from,
            _ => continue,
        };
        faults.push(Fault { from, to, verb: verb.clone() });
    }
    faults
}

/// Returns a fault's step with roles in place of ids. A partition keeps the ids of the followers, which count them.
pub(super) fn by_role(fault: &Fault, schedule: &FaultSchedule) -> Verb {
    let script = steps_with_times(&schedule.source().script);
    // A restarted node has the role that it had at its crash.
    let (at_us, verb) = match fault.verb {
        Verb::Restart { node, .. } => {
            let crashes = script.filter(|(at_us, step)| *at_us <= fault.from && step.verb == Verb::Crash { node });
            crashes.last().map_or((fault.from, &fault.verb), |(at_us, step)| (at_us, &step.verb))
        }
        _ => (fault.from, &fault.verb),
    };
    let Some(role) = schedule.role_of(at_us, verb) else { return fault.verb.clone() };
    with_nodes(&fault.verb, |node| match fault.verb {
        _ if node == LEADER || Some(node) == role.leader => LEADER,
        Verb::Partition { .. } => node,
        _ => FOLLOWER,
    })
}

/// Returns whether a run skipped a crash or pause of the leader because it had no leader then. The run must have a
/// trace.
pub(super) fn is_missed(fault: &Fault, world: &World) -> bool {
    let kind = match fault.verb {
        Verb::Crash { node: LEADER } => EventKind::Crash,
        Verb::Pause { node: LEADER } => EventKind::Pause,
        _ => return false,
    };
    // A leaderless protocol's script names a specific node instead, so it never matches.
    world.scenario().script.iter().any(|step| step.verb == fault.verb)
        && world.now() > fault.from
        && !world.trace().events.iter().any(|event| event.kind == kind && event.at == fault.from)
}

/// Returns whether the step `later` repairs or replaces `fault`.
fn ends_fault(later: &Verb, fault: &Verb, nodes: u8) -> bool {
    // An id beyond the cluster's size denotes a role, such as "leader", which may match any node.
    let may_match = |one: &NodeId, other: &NodeId| one == other || one.0 >= nodes || other.0 >= nodes;
    match (fault, later) {
        (Verb::Crash { node }, Verb::Restart { node: other, .. })
        | (Verb::Pause { node }, Verb::Resume { node: other })
        | (Verb::Slow { node, .. }, Verb::Slow { node: other, .. }) => may_match(node, other),
        (Verb::Pause { node }, Verb::Crash { node: other }) => node == other,
        (Verb::Partition { .. }, Verb::Heal | Verb::Partition { .. }) | (Verb::Cut { .. }, Verb::Heal) => true,
        (Verb::Cut { from, to }, Verb::Join { from: sender, to: receiver })
        | (Verb::SlowLink { from, to, .. }, Verb::SlowLink { from: sender, to: receiver, .. }) => {
            may_match(from, sender) && may_match(to, receiver)
        }
        _ => false,
    }
}

/// The layout of one fault in the chart. Coordinates are in pixels from the start of the time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    /// The row, from 0 at the top.
    pub row: usize,
    /// The left and right ends of the line that shows how long it lasts.
    pub line: (f64, f64),
    pub label: String,
    /// The left and right ends of the label above that line.
    pub text: (f64, f64),
}

/// The estimated width of a character in a label.
const CHAR_WIDTH: f64 = 8.4;
/// The minimum width of a line, which keeps an instantaneous fault visible.
const MIN_LINE_WIDTH: f64 = 4.0;
/// The minimum distance between two marks in a row.
const MIN_GAP: f64 = 10.0;

/// Lays out the faults that begin in time on an axis of `width` pixels, each in the first row with room for it.
pub(super) fn marks(comparison: &Comparison, width: f64) -> Vec<Mark> {
    let (faults, span) = (&comparison.faults, comparison.span);
    let to_x = |at: u64| at as f64 / span as f64 * width;
    let width_of = |label: &str| label.chars().count() as f64 * CHAR_WIDTH;
    let mut row_ends: Vec<f64> = Vec::new();
    let mut marks = Vec::new();
    for fault in faults.iter().filter(|fault| fault.from < span) {
        let line_left = to_x(fault.from);
        let line_right = to_x(fault.to).max(line_left + MIN_LINE_WIDTH);

        // The label starts where the line does, but moves left if it would extend beyond the axis.
        let mut label = words::fault_in(comparison, &fault.verb);
        if width_of(&label) > width {
            label = words::shortened(&label);
        }
        let label_width = width_of(&label);
        let label_left = line_left.min(width - label_width).max(0.0);
        let label_right = label_left + label_width;

        let row = row_ends.iter().position(|end| end + MIN_GAP <= label_left).unwrap_or(row_ends.len());
        if row == row_ends.len() {
            row_ends.push(0.0);
        }
        row_ends[row] = line_right.max(label_right);
        marks.push(Mark { row, line: (line_left, line_right), label, text: (label_left, label_right) });
    }
    marks
}
