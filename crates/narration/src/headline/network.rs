//! Selects the headline's claims and suggestions about the network: late messages, the leaders that they depose, and
//! the adversary that chooses delays. Δ is the bound on delays, and GST (global stabilisation time) is the time from
//! which that bound holds.

use super::faults::{Faults, has_slowdown};
use super::suggestion::Suggestion;
use super::summary::{Situation, Summary};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Model, Scheduler};
use consensus_simulation::simulation::{EventKind, LeadershipInterval, MessageStatus, MilestoneKind, World};
use consensus_views::claims::{Claim, DecisionClaim, LogClaim, NetworkClaim, StallClaim};
use consensus_views::setup;
use consensus_views::state::cluster::{Node, Status};
use consensus_views::state::run;
use consensus_views::state::safety::rests_on_bounds;

/// How many recent messages are searched for a late one.
const RECENT_MESSAGES: usize = 4000;

/// Returns what currently makes messages late: an adversary, or an unstable network before GST. If that stalls the
/// run, the summary of the stall reports it instead.
pub(super) fn disruption(world: &World) -> Option<NetworkClaim> {
    if world.network().manual() {
        return None;
    }
    if world.has_unbounded_adversary() {
        return Some(NetworkClaim::Adversary { stalled: false });
    }
    world.is_unstable().then_some(NetworkClaim::Unstable { stalled: false })
}

/// Returns what the network model guarantees about delays, unless a fault or the scheduler overrides it.
pub(super) fn model(world: &World) -> Option<NetworkClaim> {
    let config = world.network().config();
    if config.scheduler != Scheduler::Random || disruption(world).is_some() {
        return None;
    }
    match config.model {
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

/// Removes claims about GST from the summary of a past moment if `head`, the newest state of the run, refutes them.
///
/// This happens when the visitor disrupts a stable network and then rewinds: the earlier time was not GST after all.
pub(super) fn without_refuted_gst(head: &World, mut summary: Summary) -> Summary {
    let is_refuted = |claim: &Claim| match claim {
        Claim::Network(NetworkClaim::Stabilized { at, .. } | NetworkClaim::Since { at, .. }) => {
            head.gst(head.now()) != Some(*at)
        }
        _ => false,
    };
    summary.title.retain(|claim| !is_refuted(claim));
    summary.stress.take_if(|claim| is_refuted(claim));
    summary.body.retain(|claim| !is_refuted(claim));
    if summary.title.is_empty() {
        summary.title.extend(summary.stress.take());
    }
    summary
}

/// Counts the late messages in flight, if there are any and the protocol's safety depends on timely delivery.
pub(super) fn late_messages(world: &World) -> Option<NetworkClaim> {
    if !rests_on_bounds(world.scenario().protocol) {
        return None;
    }
    let late = world.in_flight().filter(|(_, flight)| world.was_late(flight.id)).count();
    (late > 0).then_some(NetworkClaim::Late(late))
}

/// Counts the client commands that were committed after the time `at` (µs), if there are any.
pub(super) fn commits_since(world: &World, at: u64) -> Option<NetworkClaim> {
    let applications = run::nodes(world).map(|node| world.application(node));
    let furthest = applications.max_by_key(|application| application.position)?;
    if furthest.position != world.max_delivered_index() {
        return None;
    }
    let trace = world.trace();
    let later = trace.milestones.iter().rev().take_while(|milestone| trace.events[milestone.event as usize].at > at);
    let positions = later.filter_map(|milestone| match milestone.kind {
        MilestoneKind::Delivered { position } => Some(position),
        _ => None,
    });
    let first = positions.min()?;
    let deliveries = furthest.delivered.iter().rev().take_while(|delivery| delivery.position >= first);
    let commands = deliveries.filter(|delivery| delivery.applied).count();
    (commands > 0).then_some(NetworkClaim::Since { at, commands })
}

/// Names the latest leader that was deposed or is challenged only because of a timeout, without any fault.
///
/// Cut links, pauses, losses and faults are ruled out first. Then either the leader's own timer made it step down
/// (`GaveUp`), or its messages were so slow that a follower presumed it crashed (`TakenForDead`).
pub(super) fn suspicion(situation: Situation<'_>, faults: &Faults) -> Option<NetworkClaim> {
    let Situation { world, cluster } = situation;
    let config = world.network().config();
    let no_cut_or_pause = world.network().is_fully_connected() && run::running(situation.world) == world.up();
    if !no_cut_or_pause || config.scheduler != Scheduler::Random || config.loss_ppm > 0 {
        return None;
    }

    let leadership = last_contested_leadership(situation)?;
    if faults.last().is_some_and(|fault| fault.at >= leadership.from) {
        return None;
    }

    let leader = leadership.node;
    let slowest = slowest_message(world, leadership).filter(|delay| *delay > world.network().max_timely_delay_us());
    let has_rival = cluster.nodes.iter().any(|node| node.id != leader && is_campaigning(node));
    let is_suspected = slowest.is_some() && has_rival;
    let own_timer_fired_at = |at: u64| last_event_at(world, leader, at) == Some(EventKind::Fire);
    if !is_suspected && leadership.to.is_some_and(own_timer_fired_at) {
        return Some(NetworkClaim::GaveUp { leader });
    }

    // If all its messages arrived within Δ, the timer that deposed this leader was already running on a node that had
    // never heard of it. That node did not suspect this leader.
    let delay_is_cause = slowest.is_some() || config.model == Model::Asynchronous;
    delay_is_cause.then_some(NetworkClaim::TakenForDead { leader, slowest })
}

/// Returns the latest leadership if it has ended or a candidate is challenging it, and otherwise its predecessor.
pub(super) fn last_contested_leadership(situation: Situation<'_>) -> Option<&LeadershipInterval> {
    let Situation { world, cluster } = situation;
    let mut leaderships = world.leaderships().iter().rev();
    let last = leaderships.next()?;
    let challenged = cluster.nodes.iter().any(|node| is_campaigning(node) && node.epoch > last.epoch);
    if last.to.is_some() || challenged { Some(last) } else { leaderships.next() }
}

/// Returns the kind of the last event of `node` at the time `at` (µs), or `None` if there is none or it is ambiguous.
pub(super) fn last_event_at(world: &World, node: NodeId, at: u64) -> Option<EventKind> {
    let events = world.trace().events.iter().rev().take_while(|event| event.at >= at);
    let mut node_events = events.filter(|event| event.node == node && event.at == at && event.kind.local());
    let last = node_events.next()?;
    // Of several events at one instant, the trace does not tell which one had the effect.
    node_events.all(|event| event.kind == last.kind).then_some(last.kind)
}

/// Returns the longest time for which a message of a leader was in flight, µs.
fn slowest_message(world: &World, leadership: &LeadershipInterval) -> Option<u64> {
    let trace = world.trace();
    let time = |event: u32| trace.events[event as usize].at;
    let messages = trace.messages.iter().rev().take_while(|message| time(message.sent) >= leadership.from);
    let from_leader = messages.filter(|message| message.from == leadership.node && message.to != message.from);
    let as_leader = from_leader.filter(|message| leadership.to.is_none_or(|to| time(message.sent) < to));
    let delays = as_leader.filter_map(|message| match message.status {
        MessageStatus::InFlight => Some(world.now() - time(message.sent)),
        MessageStatus::Arrived => Some(time(message.ended) - time(message.sent)),
        MessageStatus::Lost | MessageStatus::LostAtOnce => None,
    });
    delays.max()
}

/// Returns the claim that late messages have caused repeated elections, if the run has had no other fault.
pub(super) fn late_elections(situation: Situation<'_>, faults: &Faults) -> Option<NetworkClaim> {
    let Situation { world, cluster } = situation;
    let epoch = cluster.nodes.iter().map(|node| node.epoch).max()?;
    // The first ballot of a node can be as high as twice the number of nodes.
    let has_reelections = world.leaderships().len() > 1 || epoch > 2 * cluster.nodes.len() as u64;
    if !has_reelections || faults.last().is_some() || !faults.no_crash_or_loss(world) {
        return None;
    }
    // Only a message that was sent before the last election can be its cause.
    let trace = world.trace();
    let elected_at = world.leaderships().last().filter(|last| last.epoch == epoch).map_or(u64::MAX, |last| last.from);
    let sent_count = trace.messages.partition_point(|message| trace.events[message.sent as usize].at <= elected_at);
    let recent_ids = sent_count.saturating_sub(RECENT_MESSAGES)..sent_count;
    let any_was_late = recent_ids.rev().any(|id| world.was_late(id as u32));
    any_was_late.then_some(NetworkClaim::LateElections { epoch })
}

/// Says why an adversary does not stall the run, if Δ limits it.
pub(super) fn add_adversary_bound(world: &World, mut summary: Summary) -> Summary {
    if world.has_active_adversary() && !world.has_unbounded_adversary() {
        // The commit rule begins with "It", which would now refer to the adversary.
        summary.body.retain(|claim| !matches!(claim, Claim::Log(LogClaim::CommitRule(_))));
        summary.body.insert(0, StallClaim::BoundedAdversary(world.network().config().delta_us).into());
    }
    summary
}

/// Adds the suggestion to end the network's disruption, or to start one if the run is uneventful.
pub(super) fn add_suggestion(world: &World, mut summary: Summary) -> Summary {
    let Some(step) = setup::network_step(world).map(Suggestion::verb) else { return summary };
    // A decision is final, whatever the network does afterwards.
    let decided = run::has_decided(world);
    let is_stuck =
        summary.stall.is_some() || matches!(summary.title[..], [Claim::Decision(DecisionClaim::ProposersDown(_))]);
    let network_matters = !decided && !is_stuck;

    if disruption(world).is_none() {
        if network_matters && is_uneventful(world, &summary) {
            summary.suggestions.push(step);
        }
    } else if !summary.suggestions.contains(&step) {
        // Ending the disruption ranks first if nothing else keeps the run from making progress.
        let rank = if network_matters { 0 } else { summary.suggestions.len() };
        summary.suggestions.insert(rank, step);
    }
    summary
}

/// Returns whether a run has nothing else to show: it has had no fault, and a log is not electing its leader.
fn is_uneventful(world: &World, summary: &Summary) -> bool {
    // The summary of a fault-free log suggests something only once there is a leader.
    let is_electing = run::is_log(world) && summary.suggestions.is_empty();
    !is_electing && Faults::of(world).last().is_none() && world.lapse_cause(world.now()).is_none()
}

fn is_campaigning(node: &Node) -> bool {
    node.status == Status::Asks
}
