//! Checks the headline's suggested actions and its remedies for stalls by performing them in a copy of the run.

use crate::claims::future::Future;
use crate::claims::visitor::Moment;
use crate::claims::{Checked, witness};
use consensus_engine::internal::stall::Stall;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::{Action, Scenario, Verb};
use consensus_engine::session::Session;
use consensus_presentation::claims::{BroadcastClaim, Claim, DecisionClaim, LogClaim, NodeClaim};
use consensus_presentation::headline::Try;
use serde_json::json;

/// Returns whether a claim says that the run is stalled.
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
    // The remedy for a root cause has its own check, `ending`.
    let mut needs_remedy =
        account.title.iter().any(is_stall) && moment.summary().stall.is_none() && !moment.world.network().manual();
    for suggestion in account.suggestions.iter().take(2) {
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

/// Checks that a remedy ends the stall. If the headline says that it may not be enough, the fault that it names must
/// remain.
pub fn ending(moment: &Moment<'_>) -> Checked {
    let Some(stall) = moment.summary().stall else { return Ok(()) };
    let (sentence, change) = (&stall.explanation.ending, &stall.diagnosis.change);
    // Under a manual scheduler, no message arrives without a further step.
    if sentence.is_empty() || change.is_empty() || moment.world.network().manual() {
        return Ok(());
    }
    let mut future = Future::of(moment);
    ensure!(change.iter().all(|verb| future.perform(verb.clone())), "{change:?} has no effect");
    let Some((_, fault)) = sentence.split_once("may not be enough") else {
        let has_progress = match moment.world.scenario().protocol.problem {
            Problem::Consensus => progresses_unaided(moment, &mut future),
            _ => makes_progress(moment, &mut future),
        };
        ensure!(has_progress, "“{sentence}” is false");
        return Ok(());
    };
    ensure!(remains(fault, &future), "“{sentence}” names no fault that remains");
    Ok(())
}

/// Returns whether the run has the fault that `clause` names.
fn remains(clause: &str, future: &Future) -> bool {
    let (world, witness) = (future.session.world(), &future.witness);
    let is_slowed = |from| witness.all.iter().any(|to| world.network().slowness(from, to) > 0);
    let is_message_rule = |verb: &Verb| matches!(verb, Verb::Drop { .. } | Verb::Delay { .. } | Verb::Duplicate { .. });
    let faults = [
        ("honest", lacks_honest_nodes(future)),
        ("adversary", world.has_active_adversary()),
        ("unstable", world.is_unstable()),
        ("slowed", witness.all.iter().any(is_slowed)),
        ("cut", !world.network().whole()),
        ("vote", witness.taking_part(world) != witness.all),
        ("timeouts", !world.timing_breaches().is_empty()),
        ("held", world.in_flight().any(|(_, flight)| flight.held)),
        ("script", world.scenario().script.iter().any(|step| is_message_rule(&step.verb))),
        (
            "membership",
            world.clients().history().iter().any(|operation| operation.command.value.membership().is_some()),
        ),
        ("propose", witness.running() != witness.all || world.clients().outstanding() == 0),
        ("variant", world.scenario().variant != "correct"),
    ];
    faults.iter().any(|(keyword, is_present)| *is_present && clause.contains(keyword))
}

/// Returns whether the scenario has more Byzantine nodes than the protocol tolerates, or a quorum depends on one.
fn lacks_honest_nodes(future: &Future) -> bool {
    let (world, witness) = (future.session.world(), &future.witness);
    let byzantine = world.byzantine_config().nodes;
    let tolerated = if world.scenario().protocol.id == "pbft" { (witness.all.len() - 1) / 3 } else { 0 };
    let honest = witness.taking_part(world).difference(byzantine);
    !byzantine.is_empty() && (byzantine.len() > tolerated || honest.len() < witness::quorum(world))
}

/// Returns whether the run makes progress, after proposing a value where one may be needed.
fn makes_progress(moment: &Moment<'_>, future: &mut Future) -> bool {
    let world = future.session.world();
    if world.scenario().protocol.problem != Problem::Replication {
        // The remedy removes the obstacle. A node may still have to be given something to do.
        let node = world.largest_group(future.witness.taking_part(world)).iter().next();
        let has_work = matches!(moment.view.headline.account.title[0], Claim::Decision(_));
        if !has_work && let Some(node) = world.needed_node().or(node) {
            future.perform(Verb::Propose { node, value: "1".to_owned() });
        }
    }
    progresses_unaided(moment, future)
}

/// Returns whether the run delivers something new without a further proposal.
fn progresses_unaided(moment: &Moment<'_>, future: &mut Future) -> bool {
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
    let propose = |value: &str| json!({"at_ms": 1, "do": "propose", "node": 0, "value": value});
    let cases = [
        ("raft", json!([]), "This ends when the network stabilises"),
        ("raft", json!([propose("remove n2")]), "a change of membership"),
        ("raft", json!([{"at_ms": 1, "do": "drop", "match": {}, "count": 1000}]), "the script interferes"),
        ("paxos", json!([propose("red"), {"at_ms": 2, "do": "crash", "node": 0}]), "no running node is asked"),
    ];
    for (protocol, script, expected) in cases {
        let scenario = json!({
            "version": 1, "protocol": protocol, "nodes": 3, "seed": 1, "script": script, "stop": {"at_ms": 9000},
            "network": {"model": "partially-synchronous", "gst_ms": 5000}
        });
        let mut session = Session::new(Scenario::from_json(scenario.to_string()).unwrap()).unwrap();
        session.play(3000, 1000);
        let ending = Stall::of(session.world(), None).unwrap().explanation.ending;
        assert!(ending.contains(expected), "{script}: {ending}");
    }
}
