//! Tests state machine replication for every replication protocol and state machine. Despite faults and retries, each
//! command must be applied exactly once, all nodes must have the same state after the same log prefix, and an
//! independent checker must find the clients' history linearizable.

use consensus_engine::comparison;
use consensus_engine::session::Session;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocol::{Command, NodeId, Problem};
use consensus_simulation::properties::linearizable::{self, Witness};
use consensus_simulation::properties::{Property, Status};
use consensus_simulation::report;
use consensus_simulation::scenario::{Scenario, StateMachine, library};
use consensus_simulation::simulation::{EventKind, World};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const MACHINES: [(&str, StateMachine); 3] =
    [("log", StateMachine::Log), ("register", StateMachine::Register), ("kv", StateMachine::Kv)];

/// Returns a scenario with short client timeouts and many kinds of fault. Even seeds enable snapshots, if the protocol
/// has them.
fn scenario(info: &'static AnyProtocol, machine: &str, seed: u64) -> Scenario {
    let snapshots = info.settings.iter().find(|setting| seed.is_multiple_of(2) && setting.name == "snapshot_every");
    let settings = snapshots.map_or(String::new(), |setting| format!(r#""settings": {{"{}": 10}},"#, setting.name));
    let id = info.id;
    let json = format!(
        r#"{{"version": 1, "title": "{id} {machine} {seed}", "protocol": "{id}", "nodes": 5, "seed": {seed}, {settings}
            "network": {{"model": "partially-synchronous", "min_ms": 2, "delta_ms": 20, "gst_ms": 7000,
                         "drift_ppm": 200, "loss": 0.03, "duplication": 0.05}},
            "clients": {{"count": 5, "operations": 80, "state_machine": "{machine}",
                         "think_ms": 40, "timeout_ms": 200}},
            "script": [
              {{"at_ms": 1000, "do": "crash", "node": 0}},
              {{"at_ms": 1500, "do": "restart", "node": 0, "disk": "kept"}},
              {{"at_ms": 1600, "do": "propose", "node": 2, "value": "x"}},
              {{"at_ms": 2000, "do": "partition", "groups": [[0, 1], [2, 3, 4]]}},
              {{"at_ms": 2100, "do": "propose", "node": 1, "value": "y"}},
              {{"at_ms": 3000, "do": "heal"}},
              {{"at_ms": 3500, "do": "crash", "node": 4}},
              {{"at_ms": 3600, "do": "crash", "node": 2}},
              {{"at_ms": 4200, "do": "restart", "node": 4, "disk": "kept"}},
              {{"at_ms": 4200, "do": "restart", "node": 2, "disk": "kept"}},
              {{"at_ms": 4500, "do": "cut", "from": 3, "to": 1}},
              {{"at_ms": 5000, "do": "pause", "node": 1}},
              {{"at_ms": 5500, "do": "resume", "node": 1}},
              {{"at_ms": 6000, "do": "slow", "node": 0, "by_ms": 80}},
              {{"at_ms": 6500, "do": "slow", "node": 0, "by_ms": 0}},
              {{"at_ms": 6500, "do": "heal"}}
            ],
            "stop": {{"at_ms": 120000, "quiescent": true}}}}"#
    );
    Scenario::try_from_json(json).expect(id)
}

/// A state machine after a prefix: its state, the number of commands that it executed, and the last command.
type State = (String, u64, Option<Command>);

fn state(world: &World, node: NodeId) -> State {
    let application = world.application(node);
    let last = application.delivered.iter().next_back().map(|delivery| delivery.command);
    (application.state(world.values()), application.applied, last)
}

/// A finished run, with the result of comparing the nodes' states along the way.
struct ComparedRun {
    session: Session,
    /// How often a state was compared with another of the same prefix.
    compared: u32,
    /// A description of the first two states that differed.
    divergence: Option<String>,
}

/// Runs `scenario` to its end. Whenever a node reaches another log index, compares its state with the first state that
/// any node had at that index.
fn run_comparing_states(scenario: Scenario) -> ComparedRun {
    let nodes = usize::from(scenario.nodes);
    let session = Session::try_new(scenario).expect("a session");
    let mut run = ComparedRun { session, compared: 0, divergence: None };
    let mut states: BTreeMap<u64, State> = BTreeMap::new();
    let mut last_positions = vec![0; nodes];
    while run.session.step() {
        for node in NodeId::all(nodes) {
            let world = run.session.world();
            let position = world.application(node).position;
            if position == std::mem::replace(&mut last_positions[node.index()], position) || position == 0 {
                continue;
            }
            let now = state(world, node);
            let Some(before) = states.get(&position) else {
                states.insert(position, now);
                continue;
            };
            run.compared += 1;
            // A node that has just loaded a snapshot has no last command to compare.
            let commands_differ = before.2.zip(now.2).is_some_and(|(before, now)| before != now);
            if (&before.0, before.1) != (&now.0, now.1) || commands_differ {
                let description = format!("{node} at {position} is {now:?}, and was {before:?} elsewhere");
                run.divergence.get_or_insert(description);
            }
        }
    }
    run
}

fn assert_properties_hold(session: &Session, title: &str) {
    for Property { name, status, .. } in session.properties() {
        assert!(matches!(status, Status::Holds | Status::NotPromised { .. }), "{title}: {name}: {status:?}");
    }
}

/// Describes the first node, if any, that has not applied each submitted command exactly once.
fn exactly_once_violation(world: &World) -> Option<String> {
    let submitted: BTreeSet<Command> = world.clients().history().iter().map(|operation| operation.command).collect();
    NodeId::all(usize::from(world.scenario().nodes)).find_map(|node| {
        let application = world.application(node);
        let executed = application.delivered.iter().filter(|delivery| delivery.applied);
        let distinct: BTreeSet<Command> = executed.clone().map(|delivery| delivery.command).collect();
        let wrong = match application.applied {
            _ if distinct.len() != executed.count() => "one of them twice",
            _ if !distinct.is_subset(&submitted) => "one that nobody asked for",
            applied if applied != submitted.len() as u64 => "the total differs",
            _ => return None,
        };
        Some(format!("{node} has taken {} of {} commands, {wrong}", application.applied, submitted.len()))
    })
}

fn check_history(world: &World) -> linearizable::Verdict {
    match linearizable::parse(&report::history(world)) {
        Err(linearizable::HistoryError::NoOperations) => linearizable::check(&linearizable::History::default()),
        history => linearizable::check(&history.expect("a history")),
    }
}

/// Returns whether some client has a result. Before that, the history's verdict is inconclusive.
fn has_result(world: &World) -> bool {
    report::history(world).contains(r#""type":"ok""#)
}

fn assert_replicates(machine: &str) {
    for info in comparison::protocols() {
        let (mut retries, mut compared, mut slow_operations) = (0, 0, 0);
        for seed in 1..=6 {
            let scenario = scenario(info, machine, seed);
            let title = scenario.title.clone();
            let ComparedRun { session, compared: states, divergence } = run_comparing_states(scenario);
            let world = session.world();
            assert!(world.clients().all_answered(), "{title}: {} wait", world.clients().outstanding());
            assert_properties_hold(&session, &title);
            assert_eq!((divergence, exactly_once_violation(world)), (None, None), "{title}");
            let verdict = check_history(world);
            assert_eq!((verdict.linearizable, verdict.operations), (Some(true), 402), "{title}: {:?}", verdict.witness);
            compared += states;
            retries +=
                world.trace().events.iter().filter(|event| event.kind == EventKind::Ask && event.aux & 1 != 0).count();
            let slow = |(invoked, answered): (u64, u64)| answered - invoked > 200_000;
            let times = world
                .clients()
                .history()
                .iter()
                .filter_map(|operation| Some((operation.invoked.0, operation.answered?.0)));
            slow_operations += times.filter(|times| slow(*times)).count();
        }
        // The test is vacuous unless the runs have enough retries, slow operations and comparisons.
        assert!(
            retries > 100 && slow_operations > 50 && compared > 3_000,
            "{}: {retries} {slow_operations} {compared}",
            info.id
        );
    }
}

#[test]
fn a_log_is_replicated() {
    assert_replicates("log");
}

#[test]
fn a_register_is_replicated() {
    assert_replicates("register");
}

#[test]
fn keys_and_values_are_replicated() {
    assert_replicates("kv");
}

#[test]
fn each_state_machine_name_selects_its_state_machine() {
    for info in comparison::protocols() {
        for (machine, expected) in MACHINES {
            assert_eq!(scenario(info, machine, 1).clients.map(|clients| clients.state_machine), Some(expected));
        }
    }
}

/// In the history of an unfinished run, an unanswered operation may or may not have taken effect.
#[test]
fn a_history_cut_short_is_linearizable_too() {
    for info in comparison::protocols() {
        for (machine, _) in MACHINES {
            let mut session = Session::try_new(scenario(info, machine, 3)).expect("a session");
            let mut open = 0;
            for at in (1..=14).map(|half_seconds| half_seconds * 500_000) {
                session.play(at, u32::MAX);
                open += session.world().clients().outstanding();
                let verdict = check_history(session.world());
                let expected = has_result(session.world()).then_some(true);
                assert_eq!(verdict.linearizable, expected, "{} {machine} {at}: {:?}", info.id, verdict.witness);
            }
            assert!(open > 0, "{} {machine}", info.id);
        }
    }
}

/// The checks in this file detect broken variants, and the history checker agrees with the run's own monitor.
#[test]
fn broken_variants_are_caught() {
    let replicated = |scenario: &Scenario| scenario.protocol.problem == Problem::Replication;
    let bugs = library::BUGS.iter().map(|bug| (bug.stem, bug.try_scenario().expect(bug.stem)));
    let (mut differing, mut twice, mut refuted) = (Vec::new(), Vec::new(), 0);
    for (stem, scenario) in bugs.filter(|(_, scenario)| replicated(scenario)) {
        let ComparedRun { session, divergence, .. } = run_comparing_states(scenario);
        differing.extend(divergence.map(|_| stem));
        twice.extend(exactly_once_violation(session.world()).filter(|why| why.ends_with("twice")).map(|_| stem));
        let property =
            session.properties().into_iter().find(|property| property.name == "Linearizability").expect(stem);
        let violated = matches!(property.status, Status::Violated { .. });
        let verdict = check_history(session.world());
        assert_eq!(
            verdict.linearizable,
            has_result(session.world()).then_some(!violated),
            "{stem}: {:?}",
            verdict.witness
        );
        if let Witness::Conflict(conflict) = verdict.witness {
            // Two answers, and the write that they have seen.
            assert!((2..=3).contains(&conflict.operations.len()), "{stem}: {conflict:?}");
            refuted += 1;
        }
    }
    assert_eq!(twice, ["multi-paxos-executes-twice"]);
    assert!(differing.contains(&"raft-commit-older-term") && differing.contains(&"vr-as-published"), "{differing:?}");
    assert!(refuted > 5, "{refuted}");
}

/// The history includes the results of reads, so replacing one with a stale value makes it non-linearizable.
#[test]
fn a_stale_read_is_refuted_from_the_history_alone() {
    let mut session = Session::try_new(scenario(comparison::protocols().next().unwrap(), "register", 1)).unwrap();
    session.run();
    let history = report::history(session.world());
    let mut lines: Vec<Value> = history.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let has_read = |line: &Value| line["type"] == "ok" && line["f"] == "read" && line["value"].is_string();
    let early = lines.iter().find(|line| has_read(line)).unwrap()["value"].clone();
    let late = lines.iter_mut().rfind(|line| has_read(line)).unwrap();
    assert_ne!(late["value"], early);
    late["value"] = early;
    let forged: String = lines.iter().map(|line| format!("{line}\n")).collect();
    let verdict = linearizable::check(&linearizable::parse(&forged).unwrap());
    assert_eq!(verdict.linearizable, Some(false));
}
