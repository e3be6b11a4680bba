//! Checks the root cause that the headline gives for a stall against the trace, and by continuing the run.

use crate::claims::future::Future;
use crate::claims::{Checked, network};
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet, Problem};
use consensus_simulation::diagnosis::stall::{Progress, RootCause, UnavailablePrimaries};
use consensus_simulation::scenario::Model;
use consensus_simulation::simulation::EventKind;
use consensus_views::claims::stall::StallClaim;
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::{self, linked};

pub(super) fn check(claim: &StallClaim, moment: &Moment<'_>) -> Checked {
    match claim {
        StallClaim::Stalled { cause, .. } => root_cause(cause, moment).and_then(|()| progress(moment)),
        StallClaim::BoundedAdversary(delta) => {
            let world = moment.world;
            let mut withheld = world.in_flight().filter(|(_, flight)| world.is_withheld(flight.id));
            let is_disturbed = world.lapse_cause(world.now()).is_some();
            ensure!(world.adversary_periods().last().is_some_and(|period| period.to.is_none()));
            ensure!(is_disturbed || withheld.all(|(_, flight)| flight.arrives_at <= world.now() + delta));
            Ok(())
        }
        StallClaim::AwaitQuorum(waiting) => {
            ensure!(*waiting == moment.witness.taking_part(moment.world) && available(moment).is_empty());
            Ok(())
        }
    }
}

/// Returns the nodes that take part and reach a quorum.
fn available(moment: &Moment<'_>) -> NodeSet {
    let Moment { world, witness, .. } = *moment;
    let reaches_quorum = |node: &NodeId| witness.reached(world, *node).len() >= witness::quorum(world);
    witness.taking_part(world).iter().filter(reaches_quorum).collect()
}

fn root_cause(cause: &RootCause, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let last = |kind| network::last_event(world, kind);
    let available = available(moment);
    let is_leaderless = available.iter().all(|node| world.leadership(node).is_none());
    match *cause {
        RootCause::Adversary => ensure!(last(EventKind::StartAdversary) > last(EventKind::StopAdversary)),
        RootCause::Unstable => ensure!(network::is_unstable(world)),
        RootCause::UnavailablePrimaries(ref skipped) => {
            ensure!(is_leaderless && world.scenario().protocol.model().leadership == LeaderModel::Rotating);
            unavailable_primaries(skipped, moment)?;
        }
        RootCause::OldLeader { leader, followers, rejected } => {
            ensure!(is_leaderless && world.leadership(leader).is_some() && followers.is_disjoint(rejected));
            ensure!(followers.iter().all(|follower| !world.network().blocked(leader, follower)));
            // No node is elected while the old leader stays.
            let future = Future::of(moment).later();
            let leaderships = future.session.world().leaderships();
            let end = leaderships.iter().take(world.leaderships().len()).rfind(|tenure| tenure.node == leader);
            let next = leaderships.get(world.leaderships().len());
            let is_disturbed = world.scripted() || world.network().lateness().is_some();
            ensure!(
                is_disturbed
                    || next.is_none_or(|next| end.and_then(|tenure| tenure.to).is_some_and(|to| to <= next.from))
            );
        }
        RootCause::OutdatedCandidates { candidates, voters } => {
            ensure!(is_leaderless && candidates == available && !voters.is_empty());
            ensure!(Future::of(moment).later().session.world().leaderships().len() == world.leaderships().len());
        }
        RootCause::Byzantine(byzantine) => {
            ensure!(!byzantine.is_empty() && byzantine == world.byzantine_nodes());
        }
        RootCause::Slowed(slowed) => {
            let is_slowed = |node| witness.all.iter().any(|other| world.network().slowness(node, other) > 0);
            ensure!(!slowed.is_empty() && slowed.iter().all(is_slowed));
        }
        RootCause::PartialCuts => {
            // A repair can need both the link to a paused node and that node.
            let up = witness.all.difference(witness.crashed);
            ensure!(up.iter().any(|one| up.iter().any(|other| !linked(world, one, other))));
        }
        RootCause::UnboundedDelays => {
            ensure!(world.scenario().network.model == Model::Asynchronous);
        }
        RootCause::NoFault => {
            ensure!(witness.running().len() >= witness::quorum(world));
        }
        // `remedies::ending` checks these by removing them.
        RootCause::Diagnosed(_) => {}
        _ => panic!("{cause:?} has no check"),
    }
    Ok(())
}

/// Checks that the primaries of the skipped views cannot lead, and that none of those views begins.
fn unavailable_primaries(skipped: &UnavailablePrimaries, moment: &Moment<'_>) -> Checked {
    let Moment { world, witness, .. } = *moment;
    let primary = |view: u64| NodeId((view % witness.all.len() as u64) as u8);
    let views = skipped.first_view..skipped.first_view + skipped.primaries.len() as u64;
    ensure!(views.clone().map(primary).collect::<NodeSet>() == skipped.primaries);
    ensure!(primary(views.end) == skipped.successor && available(moment).contains(skipped.successor));
    ensure!(skipped.primaries.is_disjoint(available(moment)));
    let is_recovering = skipped.primaries.iter().any(|node| world.cluster().recovering(node));
    let future = Future::of(moment).later();
    let mut later = future.session.world().leaderships().iter().skip(world.leaderships().len());
    ensure!(is_recovering || !later.any(|tenure| views.contains(&tenure.epoch)), "one of the views begins");
    Ok(())
}

/// Checks that a stalled run commits nothing unless its scenario repairs it, and that any other run commits.
fn progress(moment: &Moment<'_>) -> Checked {
    let world = moment.world;
    if world.scripted() || world.stabilizes_at().is_some() || world.scenario().protocol.problem == Problem::Broadcast {
        return Ok(());
    }
    let has_committed = |future: &Future| future.session.world().last_new_delivery_at() > world.last_new_delivery_at();
    match moment.summary().stall.as_ref().map(|stall| stall.progress) {
        Some(Progress::Stalled) => ensure!(!has_committed(&Future::of(moment).later()), "it commits"),
        _ => ensure!(world.clients().all_answered() || Future::of(moment).eventually(has_committed), "it stalls"),
    }
    Ok(())
}
