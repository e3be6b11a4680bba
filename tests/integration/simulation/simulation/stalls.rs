//! Tests that adverse conditions are never reported as a violation by a correct protocol, and that every long stall
//! gets a diagnosis. The `swarm` module generates and checks random scenarios.

use super::{manual_network, partially_synchronous, run};
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Problem, TimingModel, Wait};
use consensus_protocols::protocols::registry;
use consensus_simulation::diagnosis::{Cause, diagnose};
use consensus_simulation::properties::Status;
use consensus_simulation::report::Report;
use consensus_simulation::scenario::{Disk, Model, Recording, Scenario};
use consensus_simulation::simulation::{Options, Random, TimingAssumption, World};
use serde_json::{Value, json};
use std::sync::Arc;

const LOG_PROTOCOLS: [&str; 4] = ["raft", "multi-paxos", "zab", "vr"];

fn run_file(file: &str) -> Session {
    Session::open(Recording::new(Scenario::try_from_json(file).unwrap())).unwrap()
}

/// Returns the cause and the reason of the stall of a run without a violation.
#[track_caller]
fn stall(session: &Session) -> (Cause, String) {
    let report = Report::of(session.world());
    assert!(!report.violated(), "{:?}", report.properties);
    let diagnosis = session.diagnosis().expect("a reason");
    (diagnosis.cause, diagnosis.why(session.world()))
}

fn broken(session: &Session) -> Vec<TimingAssumption> {
    session.world().timing_breaches().iter().map(|breach| breach.assumption).collect()
}

fn propose(at_ms: u64, node: u8) -> Value {
    json!({ "at_ms": at_ms, "do": "propose", "node": node, "value": "a" })
}

#[test]
fn a_slow_disk_is_a_broken_assumption() {
    let session = run_file(include_str!("../testdata/verdicts/slow-disk.json"));
    let (cause, why) = stall(&session);
    assert!(cause == Cause::SlowDisks && why.contains("A write to a disk takes up to 150 ms."), "{why}");
    assert_eq!(Report::of(session.world()).assumptions[0].broken, TimingAssumption::FastDisks.sentence());

    // The setting that the breach suggests ends the stall.
    let mut scenario = Scenario::clone(session.scenario());
    scenario.settings.extend(session.world().timing_breaches()[0].enough);
    let repaired = Session::open(Recording::new(scenario)).unwrap();
    assert!(repaired.world().clients().all_answered() && broken(&repaired).is_empty());
}

#[test]
fn timeouts_are_blamed_while_leaders_keep_changing() {
    let session = run_file(include_str!("../testdata/verdicts/far-multi-paxos.json"));
    assert_eq!(stall(&session).0, Cause::ShortTimeouts);
    assert_eq!(broken(&session), [TimingAssumption::LongTimeouts]);
}

#[test]
fn every_protocol_delivers_or_blames_its_disks_or_timeouts() {
    for protocol in registry::ALL.iter().filter(|protocol| protocol.timing != TimingModel::Synchronous) {
        for (delay_ms, write_us) in [(10, 150_000), (10, 1_000_000), (200, 0), (1500, 0)] {
            let network = json!({ "model": "partially-synchronous", "min_ms": delay_ms, "delta_ms": delay_ms });
            let overrides = json!({ "disk": { "min_us": write_us, "max_us": write_us }, "stop": { "at_ms": 45_000 } });
            let session = run(protocol.id, network, json!([propose(1500, 0)]), overrides);
            let report = Report::of(session.world());
            let cause = session.diagnosis().map(|diagnosis| diagnosis.cause);
            let is_blamed =
                matches!(cause, Some(Cause::SlowDisks | Cause::ShortTimeouts)) && !broken(&session).is_empty();
            let is_delivered = report.nodes.iter().any(|node| node.applied > 0);
            assert!(
                !report.violated() && (is_delivered || is_blamed),
                "{} {delay_ms} {write_us}: {cause:?}",
                protocol.id
            );
        }
    }
}

#[test]
fn the_default_timeouts_suit_the_default_network() {
    for protocol in registry::ALL {
        let session = run(protocol.id, json!({ "model": "synchronous" }), json!([]), json!({ "stop": { "at_ms": 1 } }));
        assert_eq!(broken(&session), [], "{}", protocol.id);
    }
}

#[test]
fn equal_election_timeouts_are_a_broken_assumption() {
    let network = json!({ "model": "synchronous", "min_ms": 10, "delta_ms": 10 });
    let overrides = json!({ "settings": { "election_timeout_ms": [150, 150] }, "disk": { "max_us": 0, "min_us": 0 }, "stop": { "at_ms": 20_000 } });
    let session = run("raft", network, json!([propose(0, 0)]), overrides);
    assert_eq!((stall(&session).0, broken(&session)), (Cause::SplitVotes, vec![TimingAssumption::RandomTimeouts]));
}

#[test]
fn an_idle_primary_that_only_sends_is_named() {
    let mut session = run_file(include_str!("../testdata/verdicts/deaf-primary.json"));
    let (cause, why) = stall(&session);
    assert!(cause == Cause::DeafLeader && why.contains("cannot reach the primary n0"), "{why}");
    session.seek(session.world().events() / 2);
    for verb in session.diagnosis().unwrap().change {
        session.perform(verb);
    }
    session.run();
    assert!(session.world().clients().all_answered());
}

#[test]
fn no_reply_is_required_for_a_client_that_cannot_reach_the_leader() {
    for protocol in LOG_PROTOCOLS {
        let fault_free = run(protocol, partially_synchronous(), json!([]), json!({ "stop": { "at_ms": 2000 } }));
        let leader = fault_free.world().leaderships().last().unwrap().node.0;
        for home in (0..3).filter(|home| *home != leader) {
            let script = json!([{ "at_ms": 2000, "do": "cut", "from": home, "to": leader }, propose(3000, home)]);
            let overrides =
                json!({ "clients": { "partitioned": true, "asks_all": true }, "stop": { "at_ms": 30_000 } });
            let session = run(protocol, partially_synchronous(), script, overrides);
            if !session.world().clients().all_answered() {
                assert_eq!(stall(&session).0, Cause::ClientCutOff, "{protocol}");
            }
            assert!(!Report::of(session.world()).violated(), "{protocol}");
        }
    }
}

#[test]
fn a_stall_names_the_lost_disk() {
    let session = run_file(include_str!("../testdata/verdicts/wiped-of-two.json"));
    let why = "Nothing has been committed for 26.0 s. n1 has lost a disk. A quorum is two, but no two nodes can vote together.";
    assert_eq!(stall(&session), (Cause::LostDisk, why.to_owned()));
    let agreement = session.world().properties(None).into_iter().find(|property| property.name == "Agreement");
    let why = "since its restart, n1 has not delivered position 1, where it had delivered a before".to_owned();
    assert_eq!(agreement.unwrap().status, Status::Pending { why });
}

#[test]
fn faults_that_keep_coming_are_a_reason() {
    let mut script = vec![propose(0, 0)];
    for at_ms in (100..15_000).step_by(100) {
        script.extend((0..3).map(|node| json!({ "at_ms": at_ms, "do": "crash", "node": node })));
        script.extend((0..3).map(|node| json!({ "at_ms": at_ms, "do": "restart", "node": node })));
    }
    let session = run("raft", partially_synchronous(), json!(script), json!({ "stop": { "at_ms": 15_000 } }));
    assert_eq!(stall(&session).0, Cause::RepeatedFaults);
}

#[test]
fn a_long_timeout_is_a_reason() {
    let overrides = json!({ "settings": { "election_timeout_ms": [60_000, 90_000] }, "stop": { "at_ms": 20_000 } });
    let (cause, why) = stall(&run("raft", partially_synchronous(), json!([propose(0, 0)]), overrides));
    assert!(cause == Cause::LongDelays && why == "Nothing has been committed for 20.0 s.", "{why}");
}

#[test]
fn a_protocol_that_works_through_a_backlog_violates_nothing() {
    let settings = [("raft", json!({ "max_batch": 1, "max_in_flight": 1 })), ("multi-paxos", json!({ "window": 1 }))];
    for (protocol, settings) in settings {
        let network = json!({ "model": "partially-synchronous", "min_ms": 40 });
        let script: Vec<Value> = (0..300).map(|_| propose(2000, 0)).collect();
        let session =
            run(protocol, network, json!(script), json!({ "settings": settings, "stop": { "at_ms": 18_000 } }));
        let report = Report::of(session.world());
        assert!(session.world().clients().outstanding() > 0, "{protocol}");
        assert!(!report.violated() && report.stalled.is_none(), "{protocol}: {:?}", report.properties);
    }
}

#[test]
fn floodset_gets_the_time_of_all_its_rounds() {
    let script: Vec<Value> = (0..25).map(|node| propose(0, node)).collect();
    let overrides = json!({ "nodes": 25, "settings": { "f": 24, "round_ms": 100 }, "stop": { "at_ms": 2400 } });
    let session = run("floodset", super::synchronous(), json!(script), overrides);
    assert!(session.world().max_delivered_index() == 0 && !Report::of(session.world()).violated());
}

/// Generates a random scenario, and may slow down its disks or its network further.
fn slow_scenario(protocol: &'static consensus_protocols::erased::AnyProtocol, seed: u64) -> Scenario {
    let mut scenario = swarm::generate_varied(protocol, "correct", seed);
    let mut random = Random::stream(seed, 40);
    if protocol.timing != TimingModel::Synchronous && scenario.network.model != Model::Asynchronous {
        match random.below(3) {
            0 => scenario.disk = Disk { min_us: 100_000, max_us: random.within(100_000, 600_000) },
            1 => (scenario.network.min_us, scenario.network.delta_us) = (150_000, random.within(150, 600) * 1000),
            _ => {}
        }
    }
    scenario.stop.events = Some(40_000);
    scenario
}

/// Returns a number that grows with each command that is delivered anywhere.
fn applied(world: &World) -> u64 {
    NodeId::all(world.scenario().nodes.into()).map(|node| world.application(node).applied).sum()
}

#[test]
fn a_random_run_violates_nothing_and_says_why_it_makes_no_progress() {
    const LONG_US: u64 = 12_000_000;
    let mut causes: Vec<Cause> = Vec::new();
    for protocol in registry::ALL {
        let seeds = if protocol.problem == Problem::Broadcast { 20 } else { 60 };
        for seed in 0..seeds {
            let scenario = Arc::new(slow_scenario(protocol, seed));
            let options = Options { trace: true, properties: true };
            let mut world = World::new(scenario.clone(), Arc::default(), options).unwrap();
            // Track how long the same properties have been pending without a delivery or a script step.
            let (mut since, mut before, mut next_poll) = (0, (0, 0, Vec::new()), 0);
            while world.step() {
                if world.now() < next_poll {
                    continue;
                }
                next_poll = world.now() + 700_000;
                let mut pending = Vec::new();
                for property in world.properties(None) {
                    match property.status {
                        Status::Violated { why, .. } => panic!("{why}: {}", scenario.to_json()),
                        Status::Pending { why } if !why.contains("lack of a proposal") => pending.push(property.name),
                        _ => {}
                    }
                }
                let state = (applied(&world), world.next_step(), pending);
                if state != before || state.2.is_empty() {
                    (since, before) = (world.now(), state);
                } else if world.now() - since > LONG_US {
                    let diagnosis = diagnose(&world);
                    let cause =
                        diagnosis.unwrap_or_else(|| panic!("at {} µs: {}", world.now(), scenario.to_json())).cause;
                    assert_ne!(cause, Cause::NoProgress, "at {} µs: {}", world.now(), scenario.to_json());
                    causes.push(cause);
                }
            }
        }
    }
    for cause in [Cause::SlowDisks, Cause::ShortTimeouts, Cause::LeftOut, Cause::NoQuorum] {
        assert!(causes.contains(&cause), "no run has the cause {cause:?}");
    }
}

#[test]
fn the_swarm_varies_disks_timeouts_and_idle_clusters() {
    for protocol in registry::ALL {
        let mut varied = [0; 3];
        for seed in 0..40 {
            let (plain, scenario) =
                (swarm::generate(protocol, "correct", seed), swarm::generate_varied(protocol, "correct", seed));
            assert_eq!(Scenario::try_from_json(scenario.to_json()).err(), None, "a failure is printed as a file");
            varied[0] += u32::from(scenario.disk != plain.disk);
            varied[1] += u32::from(scenario.settings != plain.settings || protocol.timing == TimingModel::Synchronous);
            varied[2] += u32::from(scenario.script != plain.script);
            assert_eq!(swarm::examine(&scenario).unwrap().result.failure, None, "{}", scenario.to_json());
        }
        assert!(varied.iter().all(|count| *count >= 10), "{}: {varied:?}", protocol.id);
    }
}

#[test]
fn a_run_of_the_swarm_that_is_cut_short_is_inconclusive() {
    let mut scenario = super::scenario("raft", partially_synchronous(), json!([propose(0, 0)]), json!({}));
    assert_eq!(swarm::examine(&scenario).unwrap().inconclusive, None);
    scenario.stop.events = Some(8);
    let examined = swarm::examine(&scenario).unwrap();
    assert_eq!((examined.result.failure, examined.inconclusive), (None, Some("Validity")));
}

/// One client does not reach the primary. Another one has its command delivered, and does not get the answer.
#[test]
fn the_swarm_demands_nothing_for_a_client_that_is_cut_off() {
    let scenario = swarm::generate_varied(registry::find("vr").unwrap(), "correct", 608);
    assert_eq!(swarm::examine(&scenario).unwrap().result.failure, None);
}

#[test]
fn messages_that_are_still_on_their_way_are_no_fault_of_the_protocol() {
    for protocol in registry::ALL.iter().filter(|protocol| protocol.timing != TimingModel::Synchronous) {
        let slow = (0..3).map(|node| json!({ "at_ms": 100, "do": "slow", "node": node, "by_ms": 100_000 }));
        let script = slow.chain([propose(1500, 1)]).collect();
        let (_, why) =
            stall(&run(protocol.id, partially_synchronous(), script, json!({ "stop": { "at_ms": 45_000 } })));
        assert!(why.contains("slow"), "{}: {why}", protocol.id);
    }
}

#[test]
fn clocks_that_are_set_back_are_no_fault_of_the_protocol() {
    let skew = (0..3).map(|node| json!({ "at_ms": 40_000, "do": "skew", "node": node, "by_ms": -30_000 }));
    let script =
        skew.chain([json!({ "at_ms": 40_100, "do": "crash", "node": "leader" }), propose(41_000, 0)]).collect();
    let session = run("raft", partially_synchronous(), script, json!({ "stop": { "at_ms": 60_000 } }));
    assert_eq!(stall(&session).0, Cause::LongDelays);
}

#[test]
fn a_missing_answer_comes_with_the_reason_why_it_is_missing() {
    let late = json!({ "at_ms": 0, "do": "destabilize", "share": 1, "min_ms": 50_000, "max_ms": 60_000 });
    let (cause, why) = stall(&run("raft", partially_synchronous(), json!([late, propose(1500, 1)]), json!({})));
    assert!(cause == Cause::SilentQuorum && why.contains("The network is unstable. n0 has 1 of 2 pre-votes"), "{why}");
}

#[test]
fn an_entry_of_an_older_term_waits_for_a_newer_one_and_not_for_acknowledgements() {
    let file = include_str!("../testdata/verdicts/old-term-entry.json");
    let session = run_file(file);
    let why = "n1 is down. The entry at index 1 is of an older term, so n0 commits it only together with a new one.";
    assert_eq!(stall(&session), (Cause::OlderEntry, why.to_owned()));
    assert_eq!(session.world().cluster().waits(NodeId(0)), []);

    let command = r#""at_ms": 1501}, {"do": "propose", "node": "leader", "value": "jam", "at_ms": 9000}"#;
    assert_eq!(run_file(&file.replace(r#""at_ms": 1501}"#, command)).world().max_delivered_index(), 2);
}

#[test]
fn an_acceptor_waits_for_a_distinguished_learner_and_not_for_acceptances() {
    let script = json!([
        { "do": "propose", "node": 0, "value": "a", "retry": false },
        { "do": "deliver", "match": { "kind": "Prepare", "to": 1 } },
        { "do": "deliver", "match": { "kind": "Promise", "from": 1 } },
        { "do": "deliver", "match": { "kind": "Accept", "to": 1 } }
    ]);
    let session = run("paxos", manual_network(), script, json!({ "settings": { "distinguished_learner": true } }));
    assert_eq!(session.world().cluster().waits(NodeId(1)), [Wait::Node { what: "the decision", node: NodeId(0) }]);
}

#[test]
fn retries_after_a_manual_script_are_named_and_change_no_run() {
    let file = include_str!("../testdata/verdicts/script-ends.json");
    let session = run_file(file);
    let (cause, why) = stall(&session);
    assert!(cause == Cause::ClientRetries && why.contains("654 times") && why.contains(r#""retry": false"#), "{why}");
    assert_eq!(session.report().trace_hash, "a8c51a6043e15528");
    assert_eq!(run_file(&file.replace(r#""fig""#, r#""fig", "retry": false"#)).diagnosis(), None);

    for protocol in LOG_PROTOCOLS.into_iter().chain(["paxos"]) {
        let crash = |node: u8| json!({ "do": "crash", "node": node });
        for script in [json!([propose(0, 0)]), json!([propose(0, 0), crash(1), crash(2)])] {
            let (_, why) = stall(&run(protocol, manual_network(), script, json!({})));
            assert!(why.contains(r#"with "retry": false"#), "{protocol}: {why}");
        }
    }
}
