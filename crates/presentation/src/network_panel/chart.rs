//! The chart of the Network panel: a sample of the run's round trips, against the timeout. All times are in µs.

use super::timeout;
use consensus_protocols::protocol::{NodeSet, TimingModel};
use consensus_simulation::simulation::{Event, EventKind, MessageRecord, MessageStatus, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::state::run;

/// The time axis has this many intervals, and each gets at most one sample.
const INTERVALS: u64 = 240;
/// The number of events that are searched for the sample of an interval.
const MAX_SEARCHED_EVENTS: usize = 40;

/// What the samples measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// A message, and the message that it has made its receiver send back.
    RoundTrip,
    /// A single message, for a protocol that does not time its answers, or under an adversary.
    Delay,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    /// The time of the arrival, or the present time for a late message that is still in flight.
    pub at: u64,
    pub duration: u64,
    /// Whether it took longer than the upper end of the timeout at that time.
    pub exceeds_timeout: bool,
}

/// The range of the median running node's timeout, from one moment on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timeout {
    pub from: u64,
    pub min: u64,
    pub max: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimingChart {
    pub(crate) measure: Measure,
    pub samples: Vec<Sample>,
    /// It is empty if the protocol has neither a failure detector nor rounds.
    pub timeouts: Vec<Timeout>,
}

impl TimingChart {
    /// Samples the past of `world`, for a time axis that ends at `span`.
    pub fn of(world: &World, span: u64) -> TimingChart {
        let waits_for_answers = world.scenario().protocol.timing == TimingModel::PartiallySynchronous;
        // The receiver of a withheld message often ignores it, so that no round trip ends.
        let has_adversary = !world.adversary_periods().is_empty();
        let measure = if waits_for_answers && !has_adversary { Measure::RoundTrip } else { Measure::Delay };
        let timeouts = timeouts(world);
        let events = &world.trace().events;
        let sample = |interval: u64| {
            let [from, to] = [interval, interval + 1].map(|interval| span * interval / INTERVALS);
            let first = events.partition_point(|event| event.at < from);
            let mut candidates = events.from(first).take(MAX_SEARCHED_EVENTS).take_while(|event| event.at < to);
            let (at, duration) = if has_adversary {
                longest_delay(world, first as u32, to)?
            } else {
                candidates.find_map(|event| Some((event.at, duration(world, event, measure)?)))?
            };
            let timeout = timeouts[..timeouts.partition_point(|timeout| timeout.from <= at)].last();
            Some(Sample { at, duration, exceeds_timeout: timeout.is_some_and(|timeout| duration > timeout.max) })
        };
        let mut samples: Vec<Sample> = (0..INTERVALS).filter_map(sample).collect();
        samples.compact_sort_by_key(|sample| (sample.at, sample.duration));
        TimingChart { measure, samples, timeouts }
    }
}

/// Returns the end and the length of the longest delay among the messages sent from `first_event` until the time `to`.
/// An adversary delays only the messages that matter, so a typical one would hide it.
fn longest_delay(world: &World, first_event: u32, to: u64) -> Option<(u64, u64)> {
    let trace = world.trace();
    let time = |event: u32| trace.events[event as usize].at;
    let first = trace.messages.partition_point(|message| message.sent < first_event);
    let delay = |(id, message): (u32, &MessageRecord)| {
        let end = match message.status {
            MessageStatus::Arrived if message.from != message.to => time(message.ended),
            MessageStatus::InFlight if world.was_late(id) => world.now(),
            _ => return None,
        };
        Some((end, end - time(message.sent)))
    };
    let sent = trace.messages.from(first).take(MAX_SEARCHED_EVENTS).take_while(|message| time(message.sent) < to);
    (first as u32..).zip(sent).filter_map(delay).max_by_key(|(_, delay_us)| *delay_us)
}

/// Returns how long the message or the round trip took that ends with `arrival`, if one does.
fn duration(world: &World, arrival: &Event, measure: Measure) -> Option<u64> {
    if arrival.kind != EventKind::Arrive || arrival.node == arrival.peer {
        return None;
    }
    let trace = world.trace();
    let mut sent = trace.messages.get(arrival.data as usize)?.sent;
    if measure == Measure::RoundTrip {
        let request = trace.events.get(trace.trigger(sent) as usize)?;
        if request.kind != EventKind::Arrive || request.peer != arrival.node {
            return None;
        }
        sent = trace.messages.get(request.data as usize)?.sent;
    }
    Some(arrival.at - trace.events.get(sent as usize)?.at)
}

fn timeouts(world: &World) -> Vec<Timeout> {
    let Some((min_ms, max_ms)) = timeout::range_ms(world.scenario()) else { return Vec::new() };
    let first = Timeout { from: 0, min: min_ms * 1000, max: max_ms * 1000 };
    let mut timeouts = vec![first];
    let mut by_node = vec![first; world.scenario().nodes.into()];
    let mut up: NodeSet = run::nodes(world).collect();
    let mut faults = world.account().faults().map(|(_, fault)| fault).peekable();
    for change in world.timeout_changes() {
        while let Some(fault) = faults.next_if(|fault| fault.at <= change.at) {
            if fault.kind == EventKind::Crash {
                up.remove(fault.node);
            } else if fault.kind == EventKind::Start {
                up.insert(fault.node);
            }
        }
        let (min, max) = change.range_us;
        // A leader checks its quorum at the upper end of its range. Widen that to the whole range.
        by_node[change.node.index()] = Timeout { from: change.at, min: min.min(max * min_ms / max_ms), max };
        let mut sorted: Vec<Timeout> = up.iter().map(|node| by_node[node.index()]).collect();
        sorted.compact_sort_by_key(|timeout| timeout.max);
        let Some(&median) = sorted.get(sorted.len() / 2) else { continue };
        if timeouts.last().is_some_and(|last| last.max != median.max) {
            timeouts.push(Timeout { from: change.at, ..median });
        }
    }
    timeouts
}
