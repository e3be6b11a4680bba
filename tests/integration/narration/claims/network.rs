//! Checks the headline's claims about message delays, the bound Δ and the global stabilisation time (GST).

mod name;

use crate::claims::Checked;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::{EventKind, MessageStatus, World};
use consensus_views::claims::NetworkClaim;
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::{self, Transmission, times, transmissions};

pub(super) fn check(claim: &NetworkClaim, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let (config, limit) = (world.scenario().network, world.network().max_timely_delay_us());
    let lost =
        |transmission: &Transmission| matches!(transmission.status, MessageStatus::Lost | MessageStatus::LostAtOnce);
    let late = |transmission: &Transmission| !lost(transmission) && transmission.delay > limit;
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
            ensure!(transmissions(world).all(|transmission| !late(&transmission)
                && (!lost(&transmission)
                    || witness.crashed.contains(transmission.to)
                    || witness.crashed.contains(transmission.from))));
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
                    == transmissions(world)
                        .filter(|transmission| transmission.status == MessageStatus::InFlight && late(transmission))
                        .count()
            );
        }
        NetworkClaim::Faultless => {
            ensure!(witness.crashed.is_empty() && !transmissions(world).any(|transmission| lost(&transmission)))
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
            let mut tenures = world
                .leaderships()
                .iter()
                .filter(|leadership| leadership.node == leader && leadership.from >= quiet_since);
            let fits = tenures.any(|tenure| {
                let during = |transmission: &Transmission| {
                    transmission.from == leader
                        && transmission.sent_at >= tenure.from
                        && tenure.to.is_none_or(|to| transmission.sent_at < to)
                };
                let longest =
                    transmissions(world).filter(during).filter(late).map(|transmission| transmission.delay).max();
                let others = witness.up.iter().filter(|node| *node != leader);
                let overtaken =
                    others.filter_map(|node| world.cluster().summary(node)).any(|summary| summary.epoch > tenure.epoch);
                longest == slowest && (overtaken || tenure.to.is_some())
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
            ensure!(witness::faults(world).is_empty() && transmissions(world).any(|transmission| late(&transmission)));
            let epochs =
                witness.up.iter().filter_map(|node| world.cluster().summary(node)).map(|summary| summary.epoch);
            ensure!(epochs.max() == Some(epoch) && epoch > 0);
        }
    }
    Ok(())
}

pub(super) fn last_event(world: &World, kind: EventKind) -> Option<usize> {
    (0..world.events() as usize).rfind(|number| world.trace().events[*number].kind == kind)
}

pub(super) fn is_unstable(world: &World) -> bool {
    let config = world.scenario().network;
    match (last_event(world, EventKind::Destabilize), last_event(world, EventKind::Stabilize)) {
        (None, None) => world.now() < config.gst_us,
        (began, ended) => began > ended && config.model != Model::Asynchronous,
    }
}

/// Returns whether a link or a message in flight is slower than Δ. The ledger records that only when a message arrives.
pub(super) fn exceeds_delta(world: &World) -> bool {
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

/// Checks that the timing bounds of Dwork, Lynch and Stockmeyer have held since `since` (always, if `None`), and that
/// no fault suspends them now.
pub(super) fn keeps_bounds_since(moment: &Moment<'_>, since: Option<u64>) -> Checked {
    use EventKind::*;
    let Moment { world, witness, .. } = *moment;
    let config = world.scenario().network;
    ensure!(!is_unstable(world) && world.network().is_fully_connected() && witness.paused.is_empty());
    ensure!(!is_slowed(world, config.delta_us - config.min_us));
    let faults = times(world, &[Partition, Cut, Pause, Skew, Destabilize]);
    ensure!(faults.iter().all(|at| Some(*at) <= since), "a fault has come later");
    let deadline = |sent_at: u64| sent_at.max(since.unwrap_or(0)) + config.delta_us;
    let must_deliver = |from, to| !witness.crashed.contains(from) && !witness.crashed.contains(to);
    for transmission in transmissions(world).filter(|transmission| must_deliver(transmission.from, transmission.to)) {
        let (sent_at, ended_at) = (transmission.sent_at, transmission.sent_at + transmission.delay);
        let lost = matches!(transmission.status, MessageStatus::Lost | MessageStatus::LostAtOnce);
        ensure!(ended_at <= deadline(sent_at), "the message of {sent_at} µs is late");
        ensure!(!lost || Some(sent_at) <= since, "the message of {sent_at} µs is lost");
    }
    let mut due = world
        .in_flight()
        .map(|(_, flight)| flight)
        .filter(|flight| !flight.held && must_deliver(flight.from, flight.to));
    ensure!(due.all(|flight| flight.arrives_at <= deadline(flight.sent_at)), "a message is due too late");
    Ok(())
}

/// Checks that the bounds have held since `at`, and that a fault or a late delivery ended at exactly that time.
pub(super) fn is_gst(moment: &Moment<'_>, at: u64) -> Checked {
    use EventKind::*;
    let (world, config) = (moment.world, moment.world.scenario().network);
    keeps_bounds_since(moment, Some(at))?;
    let repaired = times(world, &[Stabilize, Heal, Join, Partition, Resume, Crash, Slow, Skew, Drop]).contains(&at);
    let arrived = transmissions(world)
        .any(|transmission| transmission.sent_at + transmission.delay == at && transmission.delay > config.delta_us);
    ensure!(at == config.gst_us || repaired || arrived, "no trouble has ended at {at} µs");
    Ok(())
}
