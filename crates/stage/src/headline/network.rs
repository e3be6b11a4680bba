//! What the network does to a run: delays, GST and the adversary.

use super::faults::{Faults, has_slowdown};
use super::suggestion::Suggestion;
use super::summary::{Situation, Summary};
use crate::claims::{DecisionClaim, NetworkClaim, Statement};
use crate::setup;
use crate::state::cluster::Status;
use crate::state::run;
use crate::state::safety::rests_on_bounds;
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::{Model, Scheduler};
use consensus_engine::simulation::{EventKind, LeadershipInterval, MessageStatus, MilestoneKind, World};

/// The number of last messages among which late ones are searched.
const RECENT_MESSAGES: usize = 4000;

/// Returns who or what makes messages late at present: an adversary, or the time before GST. If that stalls the run,
/// the summary of the stall says so instead.
pub(super) fn trouble(world: &World) -> Option<NetworkClaim> {
    if world.network().manual() {
        return None;
    }
    if world.is_held_up() {
        return Some(NetworkClaim::Adversary { stalled: false });
    }
    world.is_unstable().then_some(NetworkClaim::Unstable { stalled: false })
}

/// Returns what the model promises about delays, while that is the whole truth.
pub(super) fn model(world: &World) -> Option<NetworkClaim> {
    let config = world.network().config();
    match config.model {
        _ if config.scheduler != Scheduler::Random || trouble(world).is_some() => None,
        Model::Synchronous | Model::PartiallySynchronous if has_slowdown(world) => None,
        Model::Synchronous => {
            world.lapses(world.now()).is_empty().then_some(NetworkClaim::Bounded { delta: config.delta_us })
        }
        Model::PartiallySynchronous => {
            world.gst(world.now()).map(|at| NetworkClaim::Stabilized { at, delta: config.delta_us })
        }
        Model::Asynchronous => Some(NetworkClaim::Unbounded),
    }
}

/// Removes the news of GST from a summary of the past, if the run has shown by its newest event, `head`, that GST came later.
pub(super) fn with_hindsight(head: &World, mut summary: Summary) -> Summary {
    let is_withdrawn = |claim: &Statement| match claim {
        Statement::Network(NetworkClaim::Stabilized { at, .. } | NetworkClaim::Since { at, .. }) => {
            head.gst(head.now()) != Some(*at)
        }
        _ => false,
    };
    summary.title.retain(|claim| !is_withdrawn(claim));
    summary.stress.take_if(|claim| is_withdrawn(claim));
    summary.body.retain(|claim| !is_withdrawn(claim));
    if summary.title.is_empty() {
        summary.title.extend(summary.stress.take());
    }
    summary
}

/// Returns how many messages are late, if any is and the protocol's safety rests on timely ones.
pub(super) fn late(world: &World) -> Option<NetworkClaim> {
    if !rests_on_bounds(world.scenario().protocol) {
        return None;
    }
    let late = world.in_flight().filter(|(_, flight)| world.was_late(flight.id)).count();
    (late > 0).then_some(NetworkClaim::Late(late))
}

/// Returns how many commands of clients were committed after `at`, if any was.
pub(super) fn since(world: &World, at: u64) -> Option<NetworkClaim> {
    let applications = run::nodes(world).map(|node| world.application(node));
    let furthest = applications.max_by_key(|own| own.position).filter(|own| own.position == world.frontier())?;
    let trace = world.trace();
    let later = trace.milestones.iter().rev().take_while(|mark| trace.events[mark.event as usize].at > at);
    let positions = later.filter_map(|mark| match mark.kind {
        MilestoneKind::Delivered { position } => Some(position),
        _ => None,
    });
    let first = positions.min()?;
    let deliveries = furthest.delivered.iter().rev().take_while(|delivery| delivery.position >= first);
    let commands = deliveries.filter(|delivery| delivery.applied).count();
    (commands > 0).then_some(NetworkClaim::Since { at, commands })
}

/// Returns the last leader that was deposed or is challenged for no other reason than time.
pub(super) fn suspicion(situation: Situation<'_>, faults: &Faults) -> Option<NetworkClaim> {
    let Situation { world, cluster } = situation;
    let config = world.network().config();
    let settled = world.network().whole() && run::running(situation.world) == world.up();
    if !settled || config.scheduler != Scheduler::Random || config.loss_ppm > 0 {
        return None;
    }
    let mut leaderships = world.leaderships().iter().rev();
    let last = leaderships.next()?;
    let challenged = cluster.nodes.iter().any(|node| node.status == Status::Asks && node.epoch > last.epoch);
    let leadership = if last.to.is_some() || challenged { last } else { leaderships.next()? };
    if faults.last().is_some_and(|(_, fault)| fault.at >= leadership.from) {
        return None;
    }
    let leader = leadership.node;
    let slowest = slowest_message(world, leadership).filter(|delay| *delay > world.network().late_after());
    let suspected =
        slowest.is_some() && cluster.nodes.iter().any(|node| node.id != leader && node.status == Status::Asks);
    if !suspected && leadership.to.is_some_and(|to| last_event_at(world, leader, to) == Some(EventKind::Fire)) {
        return Some(NetworkClaim::GaveUp { leader });
    }
    // Within Δ only a timeout that was running before can end a leadership, and then this leader was never known there.
    let possible = slowest.is_some() || config.model == Model::Asynchronous;
    possible.then_some(NetworkClaim::TakenForDead { leader, slowest })
}

/// Returns the kind of the last event of a node at a time.
pub(super) fn last_event_at(world: &World, node: NodeId, at: u64) -> Option<EventKind> {
    let events = world.trace().events.iter().rev().take_while(|event| event.at >= at);
    let mut own = events.filter(|event| event.node == node && event.at == at && event.kind.local());
    let last = own.next()?;
    // Of several events at one instant, the trace does not tell which one had the effect.
    own.all(|event| event.kind == last.kind).then_some(last.kind)
}

/// Returns the longest time for which a message of a leader was in flight, µs.
fn slowest_message(world: &World, leadership: &LeadershipInterval) -> Option<u64> {
    let trace = world.trace();
    let time = |event: u32| trace.events[event as usize].at;
    let messages = trace.messages.iter().rev().take_while(|message| time(message.sent) >= leadership.from);
    let own = messages.filter(|message| message.from == leadership.node && message.to != message.from);
    let as_leader = own.filter(|message| leadership.to.is_none_or(|to| time(message.sent) < to));
    let delays = as_leader.filter_map(|message| match message.status {
        MessageStatus::InFlight => Some(world.now() - time(message.sent)),
        MessageStatus::Arrived => Some(time(message.ended) - time(message.sent)),
        MessageStatus::Lost | MessageStatus::LostAtOnce => None,
    });
    delays.max()
}

/// Returns the elections of a run without faults, if late messages are their cause.
pub(super) fn late_elections(situation: Situation<'_>, faults: &Faults) -> Option<NetworkClaim> {
    let Situation { world, cluster } = situation;
    let epoch = cluster.nodes.iter().map(|node| node.epoch).max()?;
    // The first ballot of a node can be as high as twice the number of nodes.
    let again = world.leaderships().len() > 1 || epoch > 2 * cluster.nodes.len() as u64;
    // Only a message that was sent before the last election can be its cause.
    let trace = world.trace();
    let elected_at = world.leaderships().last().filter(|last| last.epoch == epoch).map_or(u64::MAX, |last| last.from);
    let messages = trace.messages.partition_point(|message| trace.events[message.sent as usize].at <= elected_at);
    let late = || (messages.saturating_sub(RECENT_MESSAGES)..messages).rev().any(|id| world.was_late(id as u32));
    (again && faults.last().is_none() && faults.harmless(world) && late())
        .then_some(NetworkClaim::LateElections { epoch })
}

/// Adds the way to end the network's trouble, or to start some.
pub(super) fn offer(world: &World, mut summary: Summary) -> Summary {
    let Some(step) = setup::network_step(world).map(Suggestion::verb) else { return summary };
    // A decision is final, whatever the network does afterwards.
    let decided = run::has_decided(world);
    let is_stuck =
        summary.stall.is_some() || matches!(summary.title[..], [Statement::Decision(DecisionClaim::ProposersDown(_))]);
    match trouble(world) {
        Some(_) if summary.suggestions.contains(&step) => {}
        Some(_) if !decided && !is_stuck => summary.suggestions.insert(0, step),
        Some(_) => summary.suggestions.push(step),
        None if !decided && !is_stuck && is_quiet(world, &summary) => summary.suggestions.push(step),
        None => {}
    }
    summary
}

/// Returns whether a run has nothing else to show: it has had no fault, and a log is not electing its leader.
fn is_quiet(world: &World, summary: &Summary) -> bool {
    let elects = run::is_log(world) && summary.suggestions.is_empty();
    !elects && Faults::of(world).last().is_none() && world.lapse_cause(world.now()).is_none()
}
