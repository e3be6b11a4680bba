//! Tests the individual causes that the diagnosis gives for a stalled run, and that the suggested remedies work.

use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::diagnosis::stall::Stall;
use consensus_simulation::diagnosis::{Diagnosis, diagnose};
use consensus_simulation::english;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::{Scenario, Verb, default_model, default_scenario, library};

fn run(scenario: Scenario) -> Session {
    let mut session = Session::try_new(scenario).expect("a run");
    session.run();
    session
}

fn shipped(stem: &str) -> Session {
    run(library::shipped(stem).expect("a scenario of the library").try_scenario().expect("a scenario"))
}

/// Runs a shipped scenario until a stall is first diagnosed.
fn run_until_stalled(stem: &str) -> Session {
    let scenario = library::shipped(stem).expect("a scenario of the library").try_scenario().expect("a scenario");
    let mut session = Session::try_new(scenario).expect("a run");
    while session.diagnosis().is_none() {
        assert!(session.step(), "{stem}: nothing ever stands in the way");
    }
    session
}

fn cause(session: &Session) -> Option<&'static str> {
    session.diagnosis().map(|diagnosis| diagnosis.cause.name())
}

/// Asserts the cause of the present diagnosis, and that its explanation has `phrase`.
#[track_caller]
fn assert_diagnosis(session: &Session, cause: &str, phrase: &str) {
    let diagnosis = session.diagnosis().expect("a diagnosis");
    let why = diagnosis.why(session.world());
    assert!(diagnosis.cause.name() == cause && why.contains(phrase), "{:?}: {why}", diagnosis.cause);
}

fn status(session: &Session, name: &str) -> Status {
    session.properties().into_iter().find(|property| property.name == name).expect("a property").status
}

/// Applies the suggested remedy, asserts that the cause is gone, and returns the original diagnosis.
fn apply_remedy(session: &mut Session) -> Diagnosis {
    let diagnosis = session.diagnosis().expect("something to mend");
    assert!(!diagnosis.change.is_empty(), "{diagnosis:?}");
    for verb in &diagnosis.change {
        session.perform(verb.clone());
    }
    session.step();
    // Under the manual scheduler some message or timer is always waiting, so a different cause may remain.
    assert!(
        cause(session).is_none()
            || session.world().network().manual() && cause(session) != Some(diagnosis.cause.name())
    );
    diagnosis
}

#[test]
fn a_run_that_makes_progress_has_no_diagnosis() {
    for stem in ["raft-first-run", "raft-quorum-back", "paxos-one-value", "paxos-duel-resolved", "sequencer-one-order"]
    {
        assert_eq!(cause(&shipped(stem)), None, "{stem}");
    }
}

#[test]
fn no_quorum_and_the_nodes_that_are_missing() {
    assert_eq!(cause(&shipped("raft-no-quorum")), Some("no quorum reachable"));
    let mut session = run_until_stalled("raft-no-quorum");
    let diagnosis = session.diagnosis().expect("three of five are down");
    assert_eq!(diagnosis.cause.name(), "no quorum reachable");
    assert_eq!(diagnosis.nodes.len(), 3);
    assert!(diagnosis.stuck);
    assert!(matches!(apply_remedy(&mut session).change[..], [Verb::Restart { disk_lost: false, .. }]));
}

#[test]
fn duelling_proposers_are_diagnosed_and_remedied() {
    let session = shipped("paxos-duel");
    let diagnosis = session.diagnosis().expect("a duel");
    assert_diagnosis(
        &session,
        "duelling ballots",
        "n0 and n1 have taken turns for 20 ballots. The script has ended, and clients have retried 68 times",
    );
    assert!(!diagnosis.stuck, "chance may end it");
    assert!(matches!(status(&session, "Termination"), Status::Pending { .. }));
    let mut begun = shipped("paxos-duel");
    assert!(begun.world().leaderships().len() >= 6);
    while begun.world().leaderships().len() >= 6 {
        begun.back();
    }
    assert_eq!(cause(&begun), None, "five ballots are no duel yet");
    let mut repaired = shipped("paxos-duel");
    apply_remedy(&mut repaired);
}

#[test]
fn the_sequencer_is_down_paused_or_cut_off() {
    assert_eq!(cause(&shipped("sequencer-dies")), Some("sequencer down"));
    let mut dead = run_until_stalled("sequencer-dies");
    assert_eq!(apply_remedy(&mut dead).cause.name(), "sequencer down");
    for (verb, expected) in [
        (Verb::Pause { node: NodeId(0) }, "sequencer paused"),
        (Verb::Cut { from: NodeId(2), to: NodeId(0) }, "sequencer cut off"),
    ] {
        let mut session = shipped("sequencer-one-order");
        session.seek(3);
        session.perform(verb);
        session.perform(Verb::Propose { node: NodeId(1), value: "late".to_owned() });
        session.step_until(50, |world| world.clients().outstanding() > 0);
        assert_eq!(apply_remedy(&mut session).cause.name(), expected);
    }
}

/// Runs Zab under the manual scheduler: n2 becomes leader, n0 restarts and begins to rejoin, and then `steps` follow.
fn joining(variant: &str, steps: &str) -> Session {
    let deliver = |kind: &str, from: u8, to: u8| {
        format!(r#"{{"do": "deliver", "match": {{"kind": "{kind}", "from": {from}, "to": {to}}}}},"#)
    };
    let joins: String = [("Notification", 0, 2), ("Notification", 2, 0), ("CEPOCH", 0, 2), ("NEWEPOCH", 2, 0)]
        .map(|(kind, from, to)| deliver(kind, from, to))
        .concat();
    let scenario = format!(
        r#"{{"version": 1, "title": "t", "protocol": "zab", "variant": "{variant}", "nodes": 3, "seed": 1,
            "network": {{"model": "asynchronous", "scheduler": "manual"}},
            "script": [{{"do": "settle"}}, {{"do": "crash", "node": 0}}, {{"do": "restart", "node": 0, "disk": "kept"}},
                       {joins} {{"do": "deliver", "match": {{"kind": "ACK-E"}}}}, {steps}],
            "stop": {{"at_ms": 500, "quiescent": true}}}}"#
    );
    run(Scenario::try_from_json(scenario).expect("a scenario"))
}

#[test]
fn a_commit_that_nobody_will_send_again() {
    const MEANWHILE: &str = r#"{"do": "propose", "node": 2, "value": "red"},
        {"do": "deliver", "match": {"kind": "PROPOSE", "to": 1}}, {"do": "deliver", "match": {"kind": "ACK", "from": 1}}"#;
    // There is no stall while the messages are still in flight.
    assert_eq!(cause(&joining("correct", MEANWHILE)), None);
    let to_the_end = format!(r#"{MEANWHILE}, {{"do": "settle"}}"#);
    assert_eq!(cause(&joining("correct", &to_the_end)), None);
    let session = joining("commit-ld-echoes", &to_the_end);
    let diagnosis = session.diagnosis().expect("n0 waits");
    assert_diagnosis(
        &session,
        "waiting for a commit",
        "n0 lacks the commit of position 1, which n2 does not send again.",
    );
    assert!(
        matches!(status(&session, "Agreement"), Status::Stalled { why } if diagnosis.why(session.world()).contains(&why))
    );
    assert!(matches!(diagnosis.change[..], [Verb::Crash { .. }, Verb::Restart { disk_lost: false, .. }]));
    let mut session = session;
    apply_remedy(&mut session);
}

#[test]
fn a_synchronisation_that_is_not_acknowledged() {
    // The first synchronisation stops before any ACK-LD.
    let scenario = |steps: &str, network: &str| {
        let scenario = format!(
            r#"{{"version": 1, "title": "t", "protocol": "zab", "nodes": 3, "seed": 1, "network": {network},
                "script": [{steps}], "stop": {{"at_ms": 1450}}}}"#
        );
        run(Scenario::try_from_json(scenario).expect("a scenario"))
    };
    let kind = |kind: &str| format!(r#"{{"do": "deliver", "match": {{"kind": "{kind}"}}, "count": "all"}}"#);
    let votes = [kind("Notification"), kind("Notification")].join(", ");
    let steps = format!("{votes}, {}, {}, {}", kind("CEPOCH"), kind("NEWEPOCH"), kind("ACK-E"));
    let manual = r#"{"model": "asynchronous", "scheduler": "manual"}"#;
    let session = scenario(&steps, manual);
    let diagnosis = session.diagnosis().expect("nobody has acknowledged");
    assert_diagnosis(&session, "synchronisation not acknowledged", "n2 has 1 of 2 ACK-LD in epoch 1.");
    assert!(!diagnosis.stuck, "what is under way may end it");
    let session = scenario(&format!(r#"{steps}, {}, {}"#, kind("NEWLEADER"), kind("ACK-LD")), manual);
    assert_eq!(cause(&session), None);
    // With the random scheduler, this is reported only after a second, since every leader change has a short wait.
    let lost = r#"{"at_ms": 0, "do": "drop", "match": {"kind": "ACK-LD"}, "count": 100}"#;
    let timed = r#"{"model": "partially-synchronous", "min_ms": 1, "delta_ms": 5}"#;
    assert_eq!(cause(&scenario(lost, timed)), Some("synchronisation not acknowledged"));
}

#[test]
fn a_stopped_broadcast_says_what_it_waits_for() {
    let lost = |protocol: &str| {
        let scenario = format!(
            r#"{{"version": 1, "title": "t", "protocol": "{protocol}", "nodes": 2, "seed": 1,
                "settings": {{"retransmit": false}},
                "network": {{"model": "asynchronous", "scheduler": "manual"}},
                "script": [
                  {{"do": "propose", "node": 0, "value": "one"}},
                  {{"do": "drop", "match": {{"kind": "Data"}}}},
                  {{"do": "propose", "node": 0, "value": "two"}},
                  {{"do": "settle"}}
                ],
                "stop": {{"quiescent": true}}}}"#
        );
        run(Scenario::try_from_json(scenario).expect("a scenario"))
    };
    let session = lost("fifo");
    let diagnosis = session.diagnosis().expect("a gap");
    assert_diagnosis(
        &session,
        "waiting for a message",
        "n1 waits for message 1 of n0. Nothing is in flight, and no timer is armed.",
    );
    assert!(
        matches!(status(&session, "Agreement"), Status::Stalled { why } if diagnosis.why(session.world()).contains(&why))
    );
    // Reliable broadcast has no ordering, so n1 is not waiting for the lost message, but it will never deliver it.
    let session = lost("reliable");
    assert_eq!(cause(&session), Some("nothing under way"));
    // Best-effort broadcast does not promise Agreement, so the lost message is not a stall.
    assert_eq!(cause(&lost("best-effort")), None);
}

fn scenario(json: &str) -> Session {
    Session::try_new(Scenario::try_from_json(json).unwrap_or_else(|message| panic!("{message}"))).expect("a run")
}

/// Steps until the diagnosed cause is `expected`, and returns that diagnosis.
fn step_until_cause(session: &mut Session, expected: &str) -> Diagnosis {
    while cause(session) != Some(expected) {
        assert!(session.next_at().is_some() && session.step(), "{expected} never comes; {:?}", cause(session));
    }
    session.diagnosis().expect("a diagnosis")
}

#[test]
fn votes_that_are_split_and_who_voted_for_whom() {
    let mut session = scenario(
        r#"{"version": 1, "title": "t", "protocol": "raft", "nodes": 4, "seed": 1,
            "settings": {"pre_vote": false},
            "network": {"model": "asynchronous", "scheduler": "manual"},
            "script": [
              {"do": "fire", "node": 0, "timer": "Election"},
              {"do": "fire", "node": 1, "timer": "Election"},
              {"do": "deliver", "match": {"from": 0, "to": 2, "kind": "RequestVote"}},
              {"do": "deliver", "match": {"from": 1, "to": 3, "kind": "RequestVote"}},
              {"do": "deliver", "match": {"kind": "RequestVoteResponse"}, "count": "all"}
            ],
            "stop": {"events": 100000}}"#,
    );
    let diagnosis = step_until_cause(&mut session, "votes split");
    assert_diagnosis(&session, "votes split", "n0 has 2 of 3 votes in term 1. n1 has 2 of 3 votes in term 1");
    assert!(!diagnosis.stuck, "the next term may end it");
}

#[test]
fn the_manual_scheduler_waits_for_a_timer_and_then_a_message() {
    let mut session = scenario(
        r#"{"version": 1, "title": "t", "protocol": "raft", "nodes": 3, "seed": 1,
            "network": {"model": "asynchronous", "scheduler": "manual"}, "stop": {"events": 100000}}"#,
    );
    let timer = step_until_cause(&mut session, "waiting for a timer");
    assert_diagnosis(&session, "waiting for a timer", "Nothing is in flight, but a timer can fire at n0, n1 or n2.");
    session.perform(timer.change[0].clone());
    step_until_cause(&mut session, "waiting for a message");
    assert_diagnosis(&session, "waiting for a message", "Two messages wait to be delivered.");
    // Following the suggestions repeatedly elects a leader.
    for _ in 0..200 {
        while session.diagnosis().is_none() && session.next_at().is_some() && session.step() {}
        let Some(diagnosis) = session.diagnosis() else { break };
        assert!(session.perform(diagnosis.change[0].clone()), "{diagnosis:?}");
    }
    assert!(!session.world().leaderships().is_empty(), "somebody leads");
}

#[test]
fn a_message_that_is_held_is_what_others_wait_for() {
    let mut session = scenario(
        r#"{"version": 1, "title": "t", "protocol": "paxos", "nodes": 3, "seed": 1,
            "network": {"model": "partially-synchronous", "delta_ms": 20},
            "script": [{"at_ms": 100, "do": "propose", "node": 0, "value": "x"},
                       {"at_ms": 100, "do": "slow", "node": 1, "by_ms": 60000},
                       {"at_ms": 100, "do": "slow", "node": 2, "by_ms": 60000}],
            "stop": {"at_ms": 50000}}"#,
    );
    session.step_until(1000, |world| world.in_flight().count() >= 2);
    let ids: Vec<u32> = session.world().in_flight().map(|(_, flight)| flight.id).collect();
    for id in ids {
        session.act(consensus_simulation::scenario::Action::HoldMessage { id });
    }
    step_until_cause(&mut session, "waiting for a message");
    assert_diagnosis(&session, "waiting for a message", " held.");
}

fn with_short_timeouts(delta: u64, script: &str) -> Session {
    scenario(&format!(
        r#"{{"version": 1, "title": "t", "protocol": "raft", "nodes": 5, "seed": 3,
            "settings": {{"election_timeout_ms": [40, 80], "heartbeat_ms": 20}},
            "network": {{"model": "partially-synchronous", "min_ms": 2, "delta_ms": {delta}}},
            "script": [{script}],
            "stop": {{"at_ms": 20000}}}}"#
    ))
}

#[test]
fn timeouts_shorter_than_the_delays_of_slow_nodes() {
    let slow: Vec<String> =
        (0..5).map(|node| format!(r#"{{"at_ms": 1, "do": "slow", "node": {node}, "by_ms": 200}}"#)).collect();
    let mut session = with_short_timeouts(5, &slow.join(","));
    let diagnosis = step_until_cause(&mut session, "timeouts shorter than the delays");
    assert_diagnosis(&session, "timeouts shorter than the delays", "n0, n1, n2, n3 and n4 are slow.");
    for node in diagnosis.nodes.iter() {
        session.perform(Verb::Slow { node, by_us: 0 });
    }
    assert!(session.step_until(20_000, |world| !world.leaderships().is_empty()), "somebody is elected then");
    assert_eq!(cause(&session), None);
}

#[test]
fn timeouts_shorter_than_the_network_delay_need_new_settings() {
    let mut session = scenario(
        r#"{"version": 1, "title": "t", "protocol": "raft", "nodes": 5, "seed": 3,
            "settings": {"election_timeout_ms": [40, 80], "heartbeat_ms": 20},
            "network": {"model": "partially-synchronous", "min_ms": 150, "delta_ms": 200},
            "stop": {"at_ms": 20000}}"#,
    );
    step_until_cause(&mut session, "timeouts shorter than the delays");
    let replay = Stall::of(session.world()).unwrap().repairs.remove(0).replay.unwrap();
    let repaired = run(Scenario::clone(&replay));
    assert_eq!(cause(&repaired), None);
    assert!(!repaired.world().leaderships().is_empty(), "somebody leads");
}

#[test]
fn a_missing_answer_is_blamed_on_the_right_node_and_direction() {
    let why = |faults: &str| {
        let mut session = scenario(&format!(
            r#"{{"version": 1, "protocol": "paxos", "nodes": 3, "network": {{"model": "asynchronous"}},
                "script": [{faults}, {{"at_ms": 200, "do": "propose", "node": 0, "value": "x"}}], "stop": {{"at_ms": 60000}}}}"#
        ));
        step_until_cause(&mut session, "waiting for a quorum").why(session.world())
    };
    let slow = why(r#"{"at_ms": 100, "do": "slow", "node": 0, "by_ms": 60000}"#);
    assert!(slow.contains("n0 is slow."), "{slow}");
    let one_way_cuts =
        why(r#"{"at_ms": 100, "do": "cut", "from": 1, "to": 0}, {"at_ms": 100, "do": "cut", "from": 0, "to": 2}"#);
    assert!(one_way_cuts.contains("The links n0 → n2 and n1 → n0 are cut."), "{one_way_cuts}");
}

#[test]
fn nodes_that_have_decided_are_not_stalled() {
    let mut session = scenario(
        r#"{"version": 1, "protocol": "paxos", "nodes": 3, "network": {"model": "partially-synchronous"},
            "script": [{"at_ms": 100, "do": "crash", "node": 2}, {"at_ms": 500, "do": "propose", "node": 0, "value": "a"},
                       {"at_ms": 500, "do": "propose", "node": 2, "value": "b"}],
            "stop": {"at_ms": 20000}}"#,
    );
    session.run();
    assert_eq!(session.diagnosis(), None);
}

#[test]
fn a_wait_for_a_quorum_names_the_slow_nodes() {
    let mut session = scenario(
        r#"{"version": 1, "title": "t", "protocol": "paxos", "nodes": 3, "seed": 1,
            "network": {"model": "asynchronous"},
            "script": [{"at_ms": 100, "do": "slow", "node": 1, "by_ms": 60000},
                       {"at_ms": 100, "do": "slow", "node": 2, "by_ms": 60000},
                       {"at_ms": 200, "do": "propose", "node": 0, "value": "x"}],
            "stop": {"at_ms": 60000}}"#,
    );
    step_until_cause(&mut session, "waiting for a quorum");
    assert_diagnosis(&session, "waiting for a quorum", "n1 and n2 are slow. n0 has 1 of 2 promises in ballot ");
    session.perform(Verb::Slow { node: NodeId(1), by_us: 0 });
    assert!(session.step_until(10_000, |world| world.application(NodeId(0)).position > 0), "n0 decides then");
    assert_eq!(cause(&session), None);
}

fn bug(protocol: &str, variant: &str) -> Session {
    run(library::bug(protocol, variant).expect("a bug").try_scenario().expect("a scenario"))
}

#[test]
fn a_round_lacks_the_messages_of_those_that_will_not_send_any() {
    assert_diagnosis(&bug("ben-or", "fall-silent"), "a round lacks messages", "n1 has 1 of 2 reports in round 2.");

    let mut flood = run_until_stalled("floodset-rounds");
    assert_diagnosis(&flood, "a round lacks messages", " sets in round 2");
    flood.run();
    assert_eq!(cause(&flood), None, "f + 1 rounds are over without it");
}

#[test]
fn a_round_lacks_the_messages_of_nodes_that_are_cut_off() {
    let info = registry::find("ben-or").expect("a protocol");
    let mut session = Session::try_new(default_scenario(info, default_model(info), 5, 1)).expect("a run");
    session.seek(5);
    let groups = [&[0, 1][..], &[2, 3, 4]].map(|group| group.iter().map(|node| NodeId(*node)).collect());
    session.perform(Verb::Partition { groups: groups.into() });
    let lacks_three = |diagnosis: Diagnosis| diagnosis.nodes == groups[1];
    assert!(session.step_until(5000, |world| diagnose(world).is_some_and(lacks_three)));
    assert_diagnosis(&session, "a round lacks messages", "of 3 reports in round 1");
    session.perform(Verb::Heal);
    let decided = session.step_until(5000, |world| world.application(NodeId(0)).position > 0);
    assert!(decided, "that was what it waited for");
}

#[test]
fn a_round_lacks_messages_that_the_manual_scheduler_holds() {
    let scenario = r#"{"version": 1, "protocol": "ben-or", "nodes": 3, "seed": 1,
        "network": {"model": "asynchronous", "scheduler": "manual"},
        "script": [{"do": "propose", "node": 1, "value": "0"}], "stop": {"at_ms": 500}}"#;
    let mut session = Session::try_new(Scenario::try_from_json(scenario).expect("a scenario")).expect("a run");
    session.step_until(20, |world| world.in_flight().count() == 2);
    assert_ne!(cause(&session), Some("a round lacks messages"), "n0 and n2 may still report");
    for (node, held) in [(0, 4), (2, 6)] {
        session.perform(Verb::Propose { node: NodeId(node), value: "1".to_owned() });
        session.step_until(20, |world| world.in_flight().count() == held);
    }
    assert_diagnosis(&session, "a round lacks messages", "n0 has 1 of 2 reports in round 1.");
}

#[test]
fn votes_that_are_split_round_after_round() {
    for variant in ["half-may-fail", "global-coin"] {
        let session = bug("ben-or", variant);
        let diagnosis = session.diagnosis().expect("nobody decides");
        assert_eq!(diagnosis.cause.name(), "votes split");
        assert!(!diagnosis.stuck, "chance may end it");
    }
}

#[test]
fn a_long_range_of_nodes_is_abbreviated() {
    let describe = |nodes: &[u8]| english::nodes(nodes.iter().map(|node| NodeId(*node)).collect());
    assert_eq!(describe(&[0, 1, 2, 3, 4]), "n0, n1, n2, n3 and n4");
    assert_eq!(describe(&[1, 3, 4, 5, 6, 7, 8, 12]), "n1, n3 to n8 and n12");
    assert_eq!(describe(&(0..25).collect::<Vec<_>>()), "n0 to n24");
    assert_eq!((describe(&[]).as_str(), describe(&[9]).as_str()), ("no node", "n9"));
}

#[test]
fn following_the_suggestions_ends_a_duel() {
    let mut session = shipped("paxos-duel");
    let mut causes = Vec::new();
    for _ in 0..90 {
        for _ in 0..3 {
            session.step();
        }
        let Some(diagnosis) = session.diagnosis() else { break };
        causes.push(diagnosis.cause.name());
        // Resuming the paused proposer may be suggested only after a value is decided.
        let back = matches!(diagnosis.change[..], [Verb::Resume { .. }]);
        assert!(!back || session.world().max_delivered_index() > 0, "{diagnosis:?}");
        assert!(session.perform(diagnosis.change[0].clone()), "{diagnosis:?}");
    }
    assert!((0..3).all(|node| session.world().application(NodeId(node)).position > 0), "{causes:?}");
}
