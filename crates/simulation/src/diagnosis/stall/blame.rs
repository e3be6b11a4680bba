//! Chooses the faults that an explanation names as the cause.

use super::faults::Fault;
use super::repair::{Repair, split_off_timeouts};
use super::search::Search;
use super::trial::{Budget, Rerun};
use super::{FAILOVER_STEPS, timely_step_us};
use crate::replay::{FaultReplay, FaultRoles, FaultSchedule};
use crate::simulation::World;

/// Returns the faults whose removal has helped. Timeouts count only if the first repair changes them.
pub(super) fn repaired_faults(world: &World, repairs: &[Repair]) -> Vec<Fault> {
    let (main_repairs, _) = split_off_timeouts(repairs);
    let mut faults: Vec<Fault> = main_repairs.iter().flat_map(|repair| repair.faults.clone()).collect();
    // GST also binds the adversary and ends the loss. If the delays are harmless, that is why it has helped.
    if faults.contains(&Fault::Lateness)
        && are_delays_harmless(world, repairs)
        && let Some(ended) =
            Fault::active(world).into_iter().find(|fault| matches!(fault, Fault::Adversary | Fault::Loss))
    {
        faults.retain(|fault| *fault != Fault::Lateness);
        put_first(&mut faults, ended);
    }
    faults
}

/// Returns whether no message is late by itself, or stopping the adversary is enough although some are.
fn are_delays_harmless(world: &World, repairs: &[Repair]) -> bool {
    let network = world.network();
    let are_timely = network.lateness().is_some_and(|late| late.max_us <= network.max_timely_delay_us());
    (world.is_unstable() && are_timely) || repairs.iter().any(|repair| repair.faults == [Fault::Adversary])
}

/// Adds the loss of messages to the `blamed` faults of a stalled run, if an adversary only continues a stall that the
/// loss has begun. The search for repairs looks only ahead, and so cannot see that.
pub(super) async fn add_earlier_loss(world: &World, blamed: &mut Vec<Fault>) {
    let is_possible = blamed.first() == Some(&Fault::Adversary) && Fault::active(world).contains(&Fault::Loss);
    if is_possible && commits_without_loss(world).await == Some(true) {
        put_first(blamed, Fault::Loss);
    }
}

/// Repeats the run, but loses no message after its last commit. Returns whether it then commits later than the commands
/// under way could, or `None` if no client waits or the run is too long to repeat.
async fn commits_without_loss(world: &World) -> Option<bool> {
    let last_commit_at = world.last_new_delivery_at();
    let waiting_since = world.clients().waiting_since()?.max(last_commit_at);
    let settled_at = waiting_since + FAILOVER_STEPS * timely_step_us(world);

    let mut budget = Budget::default();
    let replay = FaultReplay::until(&FaultSchedule::of(world), world.now(), 0);
    let mut rerun = Rerun::new(replay.scenario.into(), &FaultRoles::default())?;
    rerun.advance(&mut budget, last_commit_at, |_| false).await?;
    rerun.world.suppress_loss();
    let has_committed = |copy: &World| copy.last_new_delivery_at() > settled_at;
    rerun.advance(&mut budget, world.now(), has_committed).await?;
    Some(has_committed(&rerun.world))
}

/// Adds the faults with which the trouble began, if the log ran at its usual pace under the `blamed` ones before. Removing
/// such a fault does not help once it has, for example, made a node leave the view.
pub(super) async fn add_triggers(world: &World, search: Search<'_>, blamed: &mut Vec<Fault>) {
    let usual_us = FAILOVER_STEPS * timely_step_us(world);
    let last_usual_command = world.clients().history().iter().rev().find_map(|operation| {
        let ((invoked_at, _), (answered_at, ..)) = (operation.invoked, operation.answered?);
        (answered_at - invoked_at <= usual_us).then_some((invoked_at, answered_at))
    });
    let Some((invoked_at, answered_at)) = last_usual_command else { return };
    let was_harmless = |fault: &Fault| fault.began_at(world).is_some_and(|at| at + usual_us < invoked_at);
    if blamed.is_empty() || !blamed.iter().all(was_harmless) {
        return;
    }
    let think_us = world.scenario().clients.map_or(0, |clients| clients.think_us);
    let onset = invoked_at - usual_us..=answered_at + think_us + usual_us;
    let mut suspects = Fault::active(world);
    suspects.retain(|fault| fault.began_at(world).is_some_and(|at| onset.contains(&at)));
    blamed.extend(search.triggers(suspects, *onset.start()).await);
}

fn put_first(faults: &mut Vec<Fault>, first: Fault) {
    faults.retain(|fault| *fault != first);
    faults.insert(0, first);
}
