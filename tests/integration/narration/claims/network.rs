//! Checks claims about message delays, the bound Δ and the global stabilisation time (GST).

mod name;

use crate::claims::Checked;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::{EventKind, MessageStatus, World};
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::{times, transmissions};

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
