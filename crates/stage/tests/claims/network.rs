//! Checks the claims about delays.

mod name;

use crate::claims::Checked;
use crate::claims::visitor::Moment;
use crate::claims::witness::{self, Journey, journeys, times};
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::Model;
use consensus_engine::simulation::{EventKind, MessageStatus, World};
use consensus_presentation::claims::NetworkClaim;

pub fn check(claim: &NetworkClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let (config, limit) = (world.scenario().network, world.network().late_after());
    let lost = |journey: &Journey| matches!(journey.status, MessageStatus::Lost | MessageStatus::LostAtOnce);
    let late = |journey: &Journey| !lost(journey) && journey.delay > limit;
    let last = |kind| last_event(world, kind);
    let stalls = || {
        let recent = |at: u64| at + 3 * limit >= world.now();
        let first = |index: usize| {
            witness.deliveries[..index].iter().all(|delivery| delivery.position != witness.deliveries[index].position)
        };
        let progress = (0..witness.deliveries.len()).any(|index| recent(witness.deliveries[index].at) && first(index));
        !progress
            && world
                .clients()
                .history()
                .iter()
                .any(|operation| operation.answered.is_none() && !recent(operation.invoked.0))
    };
    match *claim {
        NetworkClaim::Bounded { delta } => {
            ensure!(config.model == Model::Synchronous && delta == config.delta_us && !is_slowed(world, 0));
            keeps_bounds_since(moment, None)?;
            ensure!(journeys(world).all(|journey| !late(&journey)
                && (!lost(&journey)
                    || witness.crashed.contains(journey.to)
                    || witness.crashed.contains(journey.from))));
        }
        NetworkClaim::Unbounded => ensure!(config.model == Model::Asynchronous && !world.network().manual()),
        NetworkClaim::Unstable { stalled } => ensure!(is_unstable(world) && (!stalled || stalls())),
        NetworkClaim::Adversary { stalled } => {
            ensure!(last(EventKind::StartAdversary) > last(EventKind::StopAdversary) && (!stalled || stalls()));
        }
        NetworkClaim::Strategy => ensure!(last(EventKind::StartAdversary) > last(EventKind::StopAdversary)),
        NetworkClaim::Late(count) => {
            ensure!(
                count
                    == journeys(world)
                        .filter(|journey| journey.status == MessageStatus::InFlight && late(journey))
                        .count()
            );
        }
        NetworkClaim::Faultless => {
            ensure!(witness.crashed.is_empty() && !journeys(world).any(|journey| lost(&journey)))
        }
        NetworkClaim::Stabilized { at, delta } => {
            ensure!(delta == config.delta_us && !is_slowed(world, 0));
            is_gst(moment, at)?;
        }
        NetworkClaim::Since { at, commands } => {
            let until = |at: u64| {
                witness::distinct(
                    witness.deliveries.iter().filter(|delivery| delivery.at <= at).map(|delivery| delivery.command),
                )
            };
            let since = until(u64::MAX).len() - until(at).len();
            ensure!(commands == since, "{since}");
        }
        NetworkClaim::TakenForDead { leader, slowest } => {
            let quiet_since = witness::faults(world).into_iter().max().unwrap_or(0);
            let mut own = world
                .leaderships()
                .iter()
                .filter(|leadership| leadership.node == leader && leadership.from >= quiet_since);
            let fits = own.any(|led| {
                let during = |journey: &Journey| {
                    journey.from == leader
                        && journey.sent_at >= led.from
                        && led.to.is_none_or(|to| journey.sent_at < to)
                };
                let longest = journeys(world).filter(during).filter(late).map(|journey| journey.delay).max();
                let others = witness.up.iter().filter(|node| *node != leader);
                let overtaken =
                    others.filter_map(|node| world.cluster().summary(node)).any(|summary| summary.epoch > led.epoch);
                longest == slowest && (overtaken || led.to.is_some())
            });
            ensure!(fits && witness.running().contains(leader));
            ensure!(slowest.is_some() || config.model == Model::Asynchronous);
        }
        NetworkClaim::GaveUp { leader } => {
            let fired = |at| {
                world
                    .trace()
                    .events
                    .iter()
                    .any(|event| (event.kind, event.node, event.at) == (EventKind::Fire, leader, at))
            };
            ensure!(
                world
                    .leaderships()
                    .iter()
                    .any(|leadership| leadership.node == leader && leadership.to.is_some_and(fired))
            );
        }
        NetworkClaim::LateElections { epoch } => {
            ensure!(witness::faults(world).is_empty() && journeys(world).any(|journey| late(&journey)));
            let epochs =
                witness.up.iter().filter_map(|node| world.cluster().summary(node)).map(|summary| summary.epoch);
            ensure!(epochs.max() == Some(epoch) && epoch > 0);
        }
    }
    Ok(())
}

pub fn last_event(world: &World, kind: EventKind) -> Option<usize> {
    (0..world.events() as usize).rfind(|number| world.trace().events[*number].kind == kind)
}

pub fn is_unstable(world: &World) -> bool {
    let config = world.scenario().network;
    match (last_event(world, EventKind::Destabilize), last_event(world, EventKind::Stabilize)) {
        (None, None) => world.now() < config.gst_us,
        (began, ended) => began > ended && config.model != Model::Asynchronous,
    }
}

/// Returns whether a link or a message in flight is slower than Δ. The ledger records that only when a message arrives.
pub fn exceeds_delta(world: &World) -> bool {
    let config = world.scenario().network;
    is_slowed(world, config.delta_us - config.min_us)
        || world.in_flight().any(|(_, flight)| {
            let earliest_arrival = if flight.held { world.now() } else { flight.arrives_at };
            earliest_arrival > flight.sent_at + config.delta_us
        })
}

/// Returns whether some link is slowed down by more than `us`.
fn is_slowed(world: &World, us: u64) -> bool {
    let all = NodeId::all(world.scenario().nodes.into());
    all.clone().any(|from| all.clone().any(|to| from != to && world.network().slowness(from, to) > us))
}

/// Checks that the bounds of Dwork, Lynch and Stockmeyer have held since a time, or always, and that no fault suspends them now.
pub fn keeps_bounds_since(moment: &Moment<'_>, since: Option<u64>) -> Checked {
    use EventKind::*;
    let Moment { world, witness, .. } = *moment;
    let config = world.scenario().network;
    ensure!(!is_unstable(world) && world.network().whole() && witness.paused.is_empty());
    ensure!(!is_slowed(world, config.delta_us - config.min_us));
    let faults = times(world, &[Partition, Cut, Pause, Skew, Destabilize]);
    ensure!(faults.iter().all(|at| Some(*at) <= since), "a fault has come later");
    let deadline = |sent_at: u64| sent_at.max(since.unwrap_or(0)) + config.delta_us;
    let owed = |from, to| !witness.crashed.contains(from) && !witness.crashed.contains(to);
    for journey in journeys(world).filter(|own| owed(own.from, own.to)) {
        let (sent_at, ended_at) = (journey.sent_at, journey.sent_at + journey.delay);
        let lost = matches!(journey.status, MessageStatus::Lost | MessageStatus::LostAtOnce);
        ensure!(ended_at <= deadline(sent_at), "the message of {sent_at} µs is late");
        ensure!(!lost || Some(sent_at) <= since, "the message of {sent_at} µs is lost");
    }
    let mut due =
        world.in_flight().map(|(_, flight)| flight).filter(|flight| !flight.held && owed(flight.from, flight.to));
    ensure!(due.all(|flight| flight.arrives_at <= deadline(flight.sent_at)), "a message is due too late");
    Ok(())
}

/// Checks that the bounds have held since `at`, and that some trouble has ended just then.
pub fn is_gst(moment: &Moment<'_>, at: u64) -> Checked {
    use EventKind::*;
    let (world, config) = (moment.world, moment.world.scenario().network);
    keeps_bounds_since(moment, Some(at))?;
    let repaired = times(world, &[Stabilize, Heal, Join, Partition, Resume, Crash, Slow, Skew, Drop]).contains(&at);
    let arrived =
        journeys(world).any(|journey| journey.sent_at + journey.delay == at && journey.delay > config.delta_us);
    ensure!(at == config.gst_us || repaired || arrived, "no trouble has ended at {at} µs");
    Ok(())
}
