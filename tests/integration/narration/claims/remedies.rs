//! Checks the headline's suggested actions and its remedies for stalls by performing them in a copy of the run.

use crate::claims::Checked;
use crate::claims::future::Future;
use consensus_engine::session::Session;
use consensus_narration::headline::Try;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::account::Sentence;
use consensus_simulation::diagnosis::stall::Stall;
use consensus_simulation::scenario::{Action, Scenario, Verb};
use serde_json::json;
use test_support::visitor::Moment;
use test_support::{ensure, witness};

pub(super) fn check(moment: &Moment<'_>) -> Checked {
    let headline = &moment.view.headline;
    // A tested repair has its own check, `ending`.
    let is_proven = headline.stall.as_ref().is_some_and(|stall| stall.diagnosis.stuck && stall.repairs.is_empty());
    let mut needs_remedy =
        is_proven && !moment.world.network().manual() && moment.world.scenario().protocol.problem == Problem::Broadcast;
    for suggestion in headline.suggestions.iter().take(2) {
        let Try::Act(actions) = &suggestion.what else { continue };
        let mut future = Future::of(moment);
        ensure!(actions.iter().all(|action| future.act(action.clone())), "“{}” has no effect", suggestion.label);
        if actions.iter().any(|action| matches!(action, Action::Step(Verb::Partition { .. }))) {
            let (world, witness) = (future.session.world(), &future.witness);
            let has_quorum = |node| witness.reached(world, node).len() >= witness::quorum(world);
            ensure!(witness.taking_part(world).iter().any(has_quorum), "“{}” leaves no quorum", suggestion.label);
        }
        if needs_remedy && !suggestion.calms_network() {
            needs_remedy = false;
            // No repair makes a Byzantine node honest, and these titles promise nothing.
            if lacks_honest_nodes(&future) {
                continue;
            }
            ensure!(
                makes_progress(moment, &mut future.stabilized().at_full_speed()),
                "“{}” does not end the stall",
                suggestion.label
            );
        }
    }
    Ok(())
}

/// Checks that each repair of a stall works.
pub(super) fn ending(moment: &Moment<'_>) -> Checked {
    let Some(stall) = &moment.view.headline.stall else { return Ok(()) };
    // No repair allows for a node that is about to turn Byzantine.
    if moment.world.byzantine_config().nodes != moment.world.byzantine_nodes() {
        return Ok(());
    }
    for repair in stall.repairs.iter().filter(|repair| !repair.actions.is_empty()) {
        let mut future = Future::of(moment);
        ensure!(repair.actions.iter().all(|action| future.act(action.clone())), "{repair:?} has no effect");
        ensure!(progresses_unaided(moment, &mut future), "{:?} is false", repair.experiment);
    }
    Ok(())
}

/// Returns whether the scenario has more Byzantine nodes than the protocol tolerates, or a quorum depends on one.
fn lacks_honest_nodes(future: &Future) -> bool {
    let (world, witness) = (future.session.world(), &future.witness);
    let byzantine = world.byzantine_config().nodes;
    let tolerates_byzantine = world.scenario().protocol.tolerates_byzantine_faults();
    let tolerated = if tolerates_byzantine { (witness.all.len() - 1) / 3 } else { 0 };
    let honest = witness.taking_part(world).difference(byzantine);
    !byzantine.is_empty() && (byzantine.len() > tolerated || honest.len() < witness::quorum(world))
}

/// Returns whether the run makes progress, after proposing a value where one may be needed.
fn makes_progress(moment: &Moment<'_>, future: &mut Future) -> bool {
    let world = future.session.world();
    if world.scenario().protocol.problem != Problem::Replication {
        // The remedy removes the obstacle. A node may still have to be given something to do.
        let node = world.largest_group(future.witness.taking_part(world)).iter().next();
        if let Some(node) = world.needed_node().or(node) {
            future.perform(Verb::Propose { node, value: "1".to_owned() });
        }
    }
    progresses_unaided(moment, future)
}

/// Returns whether the run delivers something new without a further proposal.
fn progresses_unaided(moment: &Moment<'_>, future: &mut Future) -> bool {
    let world = future.session.world();
    let has_only_one_shot_clients = world.scenario().clients.is_none_or(|clients| clients.count == 0);
    let is_sent_once = |action: &Action| matches!(action, Action::Step(Verb::ProposeOnce { .. }));
    if has_only_one_shot_clients && world.interventions().iter().any(|intervention| is_sent_once(&intervention.action))
    {
        // A command of a story that was told by hand may be lost for good, so another one must show the progress.
        let node = world.largest_group(future.witness.taking_part(world)).iter().next().unwrap_or(NodeId(0));
        future.perform(Verb::Propose { node, value: "1".to_owned() });
    }
    let idle = |future: &Future| future.session.world().clients().all_answered();
    future.eventually(|future| {
        idle(future)
            || future
                .new_deliveries()
                .last()
                .is_some_and(|delivery| !delivery.command.is_noop() && !moment.witness.has_delivered(delivery.command))
    })
}

#[test]
fn a_stable_network_promises_nothing_while_another_obstacle_remains() {
    let late = json!({"do": "destabilize", "min_ms": 1000, "max_ms": 1600});
    let crash = |node: u8| json!({"do": "crash", "node": node});
    let cases = [
        ("raft", json!([late]), "with timely messages, progress resumed"),
        ("raft", json!([late, crash(0), crash(1)]), "with timely messages and n0 running,"),
        ("raft", json!([late, {"do": "drop", "match": {}, "count": 1_000_000}]), "and those messages let through"),
    ];
    for (protocol, script, expected) in cases {
        let scenario = json!({
            "version": 1, "protocol": protocol, "nodes": 3, "seed": 1, "script": script, "stop": {"at_ms": 9000},
            "network": {"model": "partially-synchronous", "gst_ms": 5000}
        });
        let mut session = Session::try_new(Scenario::try_from_json(scenario.to_string()).unwrap()).unwrap();
        session.play(3000, 1000);
        let repair = Stall::of(session.world()).unwrap().repairs.remove(0);
        let ending = Sentence::Experiment(repair.experiment).text(session.scenario().protocol);
        assert!(ending.contains(expected), "{script}: {ending}");
    }
}
