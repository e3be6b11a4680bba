//! Checks the side-by-side comparison of protocols or networks by replaying each of its runs.

use crate::claims::known_cases::open;
use consensus_engine::session::Session;
use consensus_presentation::compare::{self, Comparing, FaultChoice, Kind, Reason, words};
use consensus_protocols::protocol::{LivenessCondition, NodeId};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Model, Recording, Scenario, Step, Verb, library};
use consensus_simulation::simulation::EventKind;
use consensus_views::setup;
use test_support::witness::{self, Witness};

/// Computes the runs that are drawn, and none of the other seeds.
fn compared(recording: Recording, kind: Kind) -> Comparing {
    let mut comparing = Comparing::new(recording, kind).unwrap();
    while comparing.comparison.bars.iter().any(|bar| bar.still.is_empty()) && comparing.advance(10_000) {}
    comparing
}

/// Returns the opening run with faults of every kind, several of them at one instant.
fn disturbed() -> Recording {
    let mut scenario = setup::opening();
    let [n0, n1, n2, n3, n4] = [0, 1, 2, 3, 4].map(NodeId);
    let steps = [
        vec![Verb::Crash { node: n0 }, Verb::Pause { node: n2 }, Verb::Crash { node: n1 }],
        vec![Verb::Restart { node: n1, disk_lost: false }, Verb::Resume { node: n2 }],
        vec![Verb::Cut { from: n3, to: n4 }, Verb::Skew { node: n4, by_us: 200_000, ppm: 0 }],
        vec![Verb::Heal, Verb::SlowLink { from: n2, to: n3, by_us: 200_000 }, Verb::Slow { node: n4, by_us: 200_000 }],
    ];
    for (second, verbs) in (2..).zip(steps) {
        let mut at_us = Some(second * 1_000_000);
        scenario.script.extend(verbs.into_iter().map(|verb| Step { at_us: at_us.take(), verb, optional: false }));
    }
    Recording::new(scenario)
}

fn comparisons() -> [Comparing; 4] {
    let storm = Recording::new(library::find("storm-raft").unwrap().try_scenario().unwrap());
    [
        compared(open("C1").recording(), Kind::Protocols),
        compared(disturbed(), Kind::Protocols),
        compared(storm, Kind::Protocols),
        compared(Recording::new(setup::opening()), Kind::Networks),
    ]
}

fn replay(scenario: &Scenario, events: u32) -> (Session, Witness) {
    let (mut session, mut witness) = (Session::try_new(scenario.clone()).unwrap(), Witness::new(scenario.nodes));
    while session.world().events() < events && session.step() {
        witness.observe(session.world());
    }
    (session, witness)
}

#[test]
fn every_fault_of_a_run_is_drawn_for_as_long_as_it_lasts() {
    use EventKind::*;
    for Comparing { comparison, .. } in comparisons() {
        let (session, _) = replay(&comparison.bars[0].scenario, u32::MAX);
        let events = &session.world().trace().events;
        let faults = events.iter().filter(|event| {
            matches!((event.kind, event.aux), (Crash | Pause | Partition | Cut | Skew, _) | (Start, 1))
                || event.kind == Slow && event.data > 0
        });
        let faults: Vec<_> = faults.collect();
        let unstable = session.world().unstable_periods().map(|period| period.from);
        let shaded = comparison.bars[0].network_faults(comparison.span).into_iter().map(|fault| fault.from);
        assert_eq!(shaded.collect::<Vec<_>>(), unstable.collect::<Vec<_>>());
        let drawn = comparison.faults.iter().map(|fault| fault.from);
        assert_eq!(drawn.collect::<Vec<_>>(), faults.iter().map(|event| event.at).collect::<Vec<_>>());
        for (drawn, crash) in comparison.faults.iter().zip(faults).filter(|(_, event)| event.kind == Crash) {
            let restart =
                events.iter().find(|event| (event.kind, event.node) == (Start, crash.node) && event.at >= crash.at);
            assert_eq!(drawn.to, restart.map_or(comparison.span, |event| event.at), "{drawn:?}");
        }
    }
}

#[test]
fn no_label_of_a_fault_covers_another_one_or_leaves_the_picture() {
    for Comparing { comparison, .. } in comparisons() {
        for width in [310.0, 620.0] {
            let marks = comparison.marks(width);
            assert_eq!(marks.len(), comparison.faults.len());
            for (index, mark) in marks.iter().enumerate() {
                assert!(!mark.label.is_empty() && mark.text.0 >= 0.0 && mark.text.1 <= width + 0.01, "{mark:?}");
                let mut before = marks[..index].iter().filter(|other| other.row == mark.row);
                assert!(before.all(|other| other.text.1.max(other.line.1) < mark.text.0), "{marks:?}");
            }
        }
    }
}

#[test]
fn every_stall_has_a_reason_that_was_true_during_it() {
    for comparing in comparisons() {
        for (index, bar) in comparing.comparison.bars.iter().enumerate() {
            let stalls = comparing.stalls(index);
            assert_eq!(stalls.iter().map(|stall| (stall.from, stall.to)).collect::<Vec<_>>(), bar.gaps);
            assert!(stalls.iter().all(|stall| stall.spells.iter().any(|spell| spell.reason == stall.reason)));
            for stall in stalls.iter().flat_map(|stall| &stall.spells) {
                let (session, witness) = replay(&bar.scenario, stall.event);
                let world = session.world();
                let leading = |node| world.cluster().summary(node).filter(|summary| summary.leads);
                let has_quorum = |node| witness.reached(world, node).len() >= witness::quorum(world);
                let last = |kind| witness::times(world, &[kind]).pop();
                let before_gst = world.now() < bar.scenario.network.gst_us;
                let needs_all = bar.scenario.protocol.liveness_condition == LivenessCondition::AllNodes;
                let is_true = match stall.reason {
                    // Where all nodes talk to all, each member of a quorum must reach a quorum.
                    Reason::Stuck(_) if needs_all || bar.scenario.protocol.tolerates_byzantine_faults() => {
                        let need = if needs_all { bar.scenario.nodes.into() } else { witness::quorum(world) };
                        witness.running().iter().filter(|node| witness.reached(world, *node).len() >= need).count()
                            < need
                    }
                    Reason::Stuck(_) => !witness.running().iter().any(has_quorum),
                    Reason::Adversary => last(EventKind::StartAdversary) > last(EventKind::StopAdversary),
                    Reason::Unstable => before_gst || last(EventKind::Destabilize) > last(EventKind::Stabilize),
                    Reason::NoLeader => witness.running().iter().all(|node| leading(node).is_none()),
                    Reason::NoQuorum(node) => leading(node).is_some() && !has_quorum(node),
                    Reason::Uncommitted(node) => leading(node).is_some_and(|summary| summary.committed < summary.last),
                    Reason::NoRequest(node) => leading(node).is_some_and(|summary| summary.committed >= summary.last),
                    Reason::Found(ref text) => {
                        let is_slowed = |from| witness.all.iter().any(|to| world.network().slowness(from, to) > 0);
                        (!text.contains("slow") || witness.all.iter().any(is_slowed))
                            && (!text.contains(" cut.") || !world.network().is_fully_connected())
                    }
                    Reason::AwaitsAll => needs_all,
                    _ => false,
                };
                assert!(
                    is_true && (stall.from..=stall.to).contains(&world.now()),
                    "{}: {stall:?}",
                    bar.scenario.protocol.id
                );
            }
        }
    }
}

#[test]
fn a_reason_begins_after_its_cause_and_a_run_that_ends_in_a_stall_has_not_stalled_for_good() {
    let crash = FaultChoice::Crash.applied_to(Recording::new(setup::opening())).unwrap();
    let comparing = compared(crash, Kind::Networks);
    let span = comparing.comparison.span;
    let (when, reason) = words::stalls(comparing.stalls(0), span).remove(0);
    assert_eq!((when.as_str(), reason.as_str()), ("From 2.2 to 2.5 s:", "No running node leads."));
    let last = comparing.stalls(2).last().unwrap();
    assert!(last.to == span && !last.is_lasting, "{last:?}");
    let title = compare::headline(&comparing, Kind::Networks).0;
    assert!(title.ends_with("stalls repeatedly in the asynchronous network."), "{title}");
}

#[test]
fn a_run_says_so_if_its_crash_finds_no_leader() {
    let crash = FaultChoice::Crash.applied_to(Recording::new(setup::opening())).unwrap();
    let networks = compared(crash.clone(), Kind::Networks);
    let [missed] = &compare::missed_faults(&networks, 2)[..] else { panic!("the asynchronous run has no leader") };
    let (when, why) = compare::missed_fault(missed);
    assert_eq!(format!("{when} {why}"), "At 2.2 s: No running node leads at this moment, so none crashes.");
    for comparing in [networks, compared(crash, Kind::Protocols)] {
        for (index, bar) in comparing.comparison.bars.iter().enumerate() {
            let mut session = Session::try_new((*bar.scenario).clone()).unwrap();
            session.advance(2_500_000);
            let crashes = session.world().trace().events.iter().any(|event| event.kind == EventKind::Crash);
            assert_eq!(compare::missed_faults(&comparing, index).is_empty(), crashes, "{}", bar.scenario.protocol.id);
        }
    }
}

#[test]
fn a_lasting_stall_outlasts_its_comparison() {
    let mut lasting = 0;
    for comparing in comparisons() {
        for (index, bar) in comparing.comparison.bars.iter().enumerate() {
            if comparing.stalls(index).last().is_some_and(|stall| stall.is_lasting) {
                let mut scenario = (*bar.scenario).clone();
                scenario.stop.at_us = Some(2 * comparing.comparison.span);
                let mut session = Session::try_new(scenario).unwrap();
                session.run();
                assert_eq!(session.world().max_delivered_index(), bar.confirmed, "{}", bar.scenario.protocol.id);
                lasting += 1;
            }
        }
    }
    assert!(lasting > 1);
}

#[test]
fn a_replica_that_cannot_recover_is_the_reason_of_its_stall() {
    let comparing = compared(open("C1").recording(), Kind::Protocols);
    let labels: Vec<_> = comparing.comparison.marks(620.0).into_iter().map(|mark| mark.label).collect();
    assert_eq!(labels, ["the leader crashes", "the leader restarts", "the leader and one follower are cut off"]);
    let (when, reason) = words::stalls(comparing.stalls(3), comparing.comparison.span).pop().unwrap();
    assert!(when.ends_with("s on:") && reason.contains("n0 is recovering"), "{when} {reason}");
}

#[test]
fn against_the_adversary_only_the_protocols_without_a_leader_are_not_stalled() {
    let raft = setup::run_of(registry::find("raft").unwrap(), Model::Asynchronous, 5, 113);
    let mut session = Session::try_new(raft).unwrap();
    session.advance(2_200_000);
    assert!(session.perform(Verb::StartAdversary));
    let mut comparing = Comparing::new(session.recording(), Kind::Protocols).unwrap();
    while comparing.comparison.bars.iter().any(|bar| bar.still.is_empty()) && comparing.advance(10_000) {}
    let span = comparing.comparison.span;
    let growing = comparing.comparison.bars.iter().filter(|bar| bar.gaps.last().is_none_or(|(_, to)| *to < span));
    assert_eq!(growing.map(|bar| bar.scenario.protocol.id).collect::<Vec<_>>(), ["lamport", "ben-or-log"]);
}

#[test]
fn the_crash_of_a_leader_stops_only_lamport_for_ever() {
    let mut session = Session::try_new(setup::opening()).unwrap();
    session.advance(setup::OPENING_US);
    let node = session.world().leaderships().last().unwrap().node;
    assert!(session.perform(Verb::Crash { node }));
    let comparing = compared(session.recording(), Kind::Protocols);
    assert_eq!(
        compare::headline(&comparing, Kind::Protocols).0,
        "Raft stalls for a while. One other protocol stays stalled."
    );
    let comparison = comparing.comparison;
    assert_eq!(
        words::headline(&comparison, &[], Kind::Protocols, false).0,
        "Still stalled at the end: Lamport’s total order."
    );
    let calm = compared(Recording::new(setup::opening()), Kind::Protocols).comparison;
    let total = consensus_views::english::number(calm.bars.len());
    assert_eq!(words::headline(&calm, &[], Kind::Protocols, false).0, format!("All {total} run without stalling."));
}

#[test]
fn a_lying_leader_forks_the_four_logs_and_not_pbft() {
    let mut session = Session::try_new(setup::opening()).unwrap();
    session.advance(setup::OPENING_US);
    let shipped = |stem| Recording::new(library::find(stem).unwrap().try_scenario().unwrap());
    let visitor = setup::byzantine::with_byzantine_leader(&session).unwrap();
    for recording in [visitor, shipped("raft-lying-leader"), shipped("pbft-lying-primary")] {
        let comparing = compared(recording, Kind::Protocols);
        let title = words::headline(&comparing.comparison, &[], Kind::Protocols, false).0;
        let protocols = comparing.comparison.bars.iter().map(|bar| bar.scenario.protocol);
        let crash_tolerant = protocols.filter(|protocol| !protocol.tolerates_byzantine_faults());
        let forked = consensus_simulation::english::and(crash_tolerant.map(|protocol| protocol.title));
        assert!(forked.starts_with("Multi-Paxos, Raft, Zab") && forked.contains("Viewstamped Replication"), "{forked}");
        assert_eq!(title, format!("The logs diverge in {forked}, but not in PBFT."));
        for (index, bar) in comparing.comparison.bars.iter().enumerate() {
            let mut session = Session::try_new((*bar.scenario).clone()).unwrap();
            session.start_nodes();
            while session.world().byzantine_nodes().is_empty() && session.step() {}
            let byzantine_node = session.world().byzantine_nodes().iter().next().unwrap();
            assert!(session.world().leadership(byzantine_node).is_some(), "{}", bar.scenario.protocol.id);
            assert_eq!(comparing.violated_at(index).is_some(), bar.violated.is_some());
            assert!(words::bar(bar, Kind::Protocols).1.contains(&format!("{byzantine_node} is Byzantine from")));
        }
        let left_out = comparing.left_out();
        assert!(left_out.iter().any(|protocol| protocol.id == "lamport"));
        assert!(left_out.iter().all(|protocol| !protocol.allows_byzantine_nodes()));
    }
}
