//! Checks the suggestions by following them.

use crate::claims::future::Future;
use crate::claims::visitor::Moment;
use crate::claims::{Checked, witness};
use consensus_engine::diagnosis::Cause;
use consensus_engine::internal::stall::RootCause;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::{Action, Verb};
use consensus_presentation::claims::{BroadcastClaim, Claim, DecisionClaim, LogClaim, NodeClaim};
use consensus_presentation::headline::Try;

/// Returns whether a title says that the run stands still.
fn is_stall(claim: &Claim) -> bool {
    use BroadcastClaim::*;
    matches!(
        claim,
        Claim::Nodes(NodeClaim::NoQuorum)
            | Claim::Log(LogClaim::CannotCommit(_))
            | Claim::Decision(DecisionClaim::ProposersDown(_))
            | Claim::Broadcast(SequencerStopped { .. } | WithoutSequencer(_) | SendersDown(_) | ClientsWait)
    )
}

pub fn check(moment: &Moment<'_>) -> Checked {
    let account = &moment.view.headline.account;
    let is_delay = |action: &Action| matches!(action, Action::Step(Verb::Stabilize | Verb::StopAdversary));
    let cause = moment.summary().stall.map(|stall| stall.cause);
    let about_delays = matches!(cause, Some(RootCause::Adversary | RootCause::Unstable));
    let lacks_a_node = matches!(&cause, Some(RootCause::Blocked(found)) if found.kind == Cause::NodeMissing);
    let has_remedy = about_delays || lacks_a_node || account.title.iter().any(is_stall);
    // The headline then promises only a quorum, or says that its remedy may not be enough.
    let is_slowed = moment.witness.all.iter().any(|node| moment.world.network().slowness(node, node) > 0);
    let has_other_faults =
        is_slowed || !moment.world.lying().is_empty() || about_delays && !moment.world.can_progress();
    let mut remedied = !has_remedy || has_other_faults || moment.world.network().manual();
    for suggestion in account.suggestions.iter().take(2) {
        let Try::Act(actions) = &suggestion.what else { continue };
        let mut future = Future::of(moment);
        ensure!(actions.iter().all(|action| future.act(action.clone())), "“{}” has no effect", suggestion.label);
        if actions.iter().any(|action| matches!(action, Action::Step(Verb::Partition { .. }))) {
            let (world, witness) = (future.session.world(), &future.witness);
            let has_quorum = |node| witness.reached(world, node).len() >= witness::quorum(world);
            ensure!(witness.taking_part(world).iter().any(has_quorum), "“{}” leaves no quorum", suggestion.label);
        }
        if !remedied && actions.iter().any(is_delay) == about_delays {
            remedied = true;
            let mut future = if about_delays { future } else { future.calm() };
            ensure!(goes_on(moment, &mut future), "“{}” does not end the stall", suggestion.label);
        }
    }
    Ok(())
}

pub fn goes_on(moment: &Moment<'_>, future: &mut Future) -> bool {
    let world = future.session.world();
    if world.scenario().protocol.problem != Problem::Replication {
        // The remedy removes the obstacle. A node may still have to be given something to do.
        let node = world.largest_group(future.witness.taking_part(world)).iter().next();
        let has_work = matches!(moment.view.headline.account.title[0], Claim::Decision(_));
        if !has_work && let Some(node) = world.needed_node().or(node) {
            future.perform(Verb::Propose { node, value: "1".to_owned() });
        }
    }
    let idle = |future: &Future| future.session.world().clients().all_answered();
    future.eventually(|future| {
        idle(future)
            || future
                .news()
                .last()
                .is_some_and(|delivery| !delivery.command.is_noop() && !moment.witness.has_delivered(delivery.command))
    })
}
