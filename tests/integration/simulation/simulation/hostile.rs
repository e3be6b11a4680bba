//! Stress tests with extreme but valid input, which must not make the simulation panic or hang.

use super::*;
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{
    Action, Clients, Intervention, Recording, StateMachine, Step, Stop, Verb, bounds,
};
use consensus_simulation::simulation::{EndReason, Options, World};
use std::sync::Arc;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;
use test_support::random_scenarios::Random;

/// Runs random recordings for up to 4,000 events each.
#[test]
fn random_recordings_run() {
    let (mut events, mut rejected) = (0, 0);
    let effort = TestEffort::new(128, 528);
    for Case { protocol, seed, .. } in cases(effort.seeds()) {
        let mut random = Random(seed);
        let mut recording = random.recording(protocol);
        recording.scenario.stop.events = Some(random.within(1, 4_000));
        for intervention in &mut recording.interventions {
            // Move most interventions to early events, which the run reaches.
            intervention.event %= random.pick(&[1, 5, 40, 1_000, 2_000_001]);
            if let Action::DropMessage { id } | Action::DuplicateMessage { id } | Action::HoldMessage { id } =
                &mut intervention.action
            {
                *id %= 500;
            }
        }
        recording.interventions.sort_by_key(|intervention| intervention.event);
        let title = format!("seed {seed}: {:?}", recording.scenario);
        // Skip recordings whose random settings are incompatible.
        let Ok(mut session) = Session::open(recording) else { continue };
        let report = session.report();
        assert!(report.json().len() > 100, "{title}");
        let end = session.world().events();
        session.seek(end / 2);
        session.report();
        events += u64::from(end);
        rejected += u32::from(matches!(session.head().ended(), Some(EndReason::Rejected(_))));
    }
    assert!(events > effort.scaled(200_000) && rejected > effort.scaled(5), "{events} events, {rejected} refused");
}

/// Disabling the trace or the property monitors does not change the run.
#[test]
fn recording_does_not_change_the_run() {
    for Case { protocol, seed, .. } in cases(TestEffort::new(32, 60).seeds()) {
        let mut random = Random(seed);
        let mut recording = random.recording(protocol);
        recording.scenario.stop.events = Some(1_000);
        if consensus_simulation::scenario::Scenario::try_from_json(recording.scenario.to_json()).is_err() {
            continue; // The random settings are incompatible.
        }
        let (scenario, interventions) = (Arc::new(recording.scenario), Arc::new(recording.interventions));
        let run = |trace: bool, properties: bool| {
            let options = Options { trace, properties };
            let mut world = World::new(scenario.clone(), interventions.clone(), options).unwrap();
            while world.step() {}
            (world.events(), world.now(), world.message_counts().to_vec(), world.ended().cloned())
        };
        let all = run(true, true);
        assert_eq!((run(false, true), run(true, false), run(false, false)), (all.clone(), all.clone(), all.clone()));
    }
}

/// Interventions before the nodes have started: a restart of a node that never was up, a crash, a message that never
/// existed.
#[test]
fn interventions_before_anything_has_happened() {
    for info in registry::ALL {
        for event in 0..4 {
            let node = NodeId(0);
            let actions = [
                Action::Step(Verb::Restart { node: NodeId(2), disk_lost: true }),
                Action::Step(Verb::Restart { node, disk_lost: false }),
                Action::Step(Verb::Pause { node }),
                Action::Step(Verb::Crash { node }),
                Action::Step(Verb::Restart { node, disk_lost: true }),
                Action::Step(Verb::Restart { node, disk_lost: false }),
                Action::Step(Verb::Propose { node, value: "x".to_owned() }),
                Action::DeliverMessage { id: 0 },
                Action::ReleaseMessage { id: u32::MAX },
                Action::DelayMessage { id: 7, by_us: bounds::DELAY_MS * 1000 },
            ];
            let mut recording = Recording::new(scenario(
                info.id,
                partially_synchronous(),
                json!([]),
                json!({ "stop": { "at_ms": 3000 } }),
            ));
            recording.interventions = actions.into_iter().map(|action| Intervention { event, action }).collect();
            let session = Session::open(recording).unwrap();
            assert_eq!(ended(&session), "time", "{}", info.id);
            assert!(session.report().nodes.iter().all(|node| node.up));
        }
    }
}

#[test]
fn a_message_to_oneself_cannot_be_dropped_or_held() {
    let mut recording = Recording::new(scenario(
        "paxos",
        partially_synchronous(),
        json!([{ "at_ms": 100, "do": "propose", "node": 0, "value": "x" }]),
        json!({}),
    ));
    let drop_and_hold = |event| {
        (0..20).flat_map(move |id| {
            [Action::DropMessage { id }, Action::HoldMessage { id }].map(|action| Intervention { event, action })
        })
    };
    recording.interventions = (3..12).flat_map(drop_and_hold).collect();
    let session = Session::open(recording).unwrap();
    let trace = session.world().trace();
    let mut own = trace
        .messages
        .iter()
        .filter(|message| message.from == message.to && message.sent + 20 < session.world().events());
    assert!(own.all(|message| message.status == consensus_simulation::simulation::MessageStatus::Arrived));
}

/// Uses the limits of times, delays, clock skews and sizes together in one scenario.
#[test]
fn numbers_at_their_bounds() {
    let day = bounds::AT_MS;
    let events = TestEffort::new(2_000, 12_000).size();
    for info in registry::ALL {
        for network in [
            json!({ "model": "synchronous", "min_ms": bounds::DELAY_MS, "delta_ms": bounds::DELAY_MS }),
            json!({ "model": "partially-synchronous", "min_ms": 0, "delta_ms": bounds::DELAY_MS, "gst_ms": day,
                    "drift_ppm": bounds::DRIFT_PPM, "loss": 1, "duplication": 1 }),
            json!({ "model": "asynchronous", "min_ms": bounds::DELAY_MS, "loss": 0.5, "duplication": 1 }),
        ] {
            let mut script = Vec::new();
            for step in 0..60u64 {
                let node = step % 25;
                let at = step * day / 60;
                let sign = if step % 3 == 0 { -1 } else { 1 };
                script.push(json!({ "at_ms": at, "do": "skew", "node": node, "by_ms": sign * day as i64, "ppm": -sign * 100_000 }));
                script.push(json!({ "do": "slow", "node": node, "by_ms": bounds::DELAY_MS }));
                script.push(json!({ "do": "propose", "node": node, "value": "x".repeat(bounds::VALUE_BYTES) }));
                script.push(json!({ "do": "delay", "count": "all", "by_ms": bounds::DELAY_MS }));
                script.push(json!({ "do": "duplicate", "count": bounds::COUNT }));
            }
            let clients = json!({ "count": 100, "operations": 1_000_000, "state_machine": "kv", "think_ms": 0, "timeout_ms": 3_600_000 });
            let overrides = json!({ "nodes": 25, "seed": u64::MAX, "clients": clients, "script": script,
                               "disk": { "min_us": 1_000_000, "max_us": 1_000_000 },
                               "stop": { "at_ms": day, "events": events } });
            let session = run(info.id, network, json!([]), overrides);
            assert!(session.world().events() > 300, "{}: {}", info.id, ended(&session));
            session.report().json();
        }
    }
}

/// Repeats the largest clock jump in either direction, or the longest delay, up to the limit on script steps.
#[test]
fn a_hundred_thousand_steps_of_the_longest_kind() {
    for verb in [
        json!({ "do": "skew", "node": 0, "by_ms": bounds::AT_MS, "ppm": 100_000 }),
        json!({ "do": "skew", "node": 0, "by_ms": -(bounds::AT_MS as i64), "ppm": -100_000 }),
        json!({ "at_ms": 101, "do": "delay", "match": { "to": 1 }, "count": "all", "by_ms": bounds::DELAY_MS }),
    ] {
        let propose = json!({ "at_ms": 100, "do": "propose", "node": 0, "value": "x" });
        let mut scenario = scenario("best-effort", partially_synchronous(), json!([propose, verb]), json!({}));
        let many = std::iter::repeat_n(scenario.script[1].clone(), bounds::STEPS - 1);
        scenario.script.truncate(1);
        scenario.script.extend(many);
        scenario.stop = Stop { at_us: None, events: Some(150_000), quiescent: true };
        let mut session = Session::with(scenario, Vec::new(), Options { trace: false, properties: true }).unwrap();
        session.run();
        assert!(session.world().events() > 99_999);
    }
}

/// Guards against a cost that is quadratic in the number of proposals, with which this test would take hours.
#[test]
fn a_script_full_of_proposals_at_one_instant() {
    let proposals = TestEffort::new(5_000, bounds::STEPS as u64).size();
    for info in registry::ALL {
        let mut scenario = scenario(info.id, partially_synchronous(), json!([]), json!({ "nodes": 3 }));
        let step = |number: usize| Step {
            at_us: Some(3_000_000),
            verb: Verb::Propose {
                node: NodeId((number % 3) as u8),
                value: info.values.first().map_or_else(|| format!("v{number}"), |value| (*value).to_owned()),
            },
            optional: false,
        };
        scenario.script = (0..proposals as usize).map(step).collect();
        scenario.stop = Stop { at_us: Some(8_000_000), events: Some(proposals * 13 / 10), quiescent: true };
        let mut session = Session::with(scenario, Vec::new(), Options { trace: false, properties: true }).unwrap();
        session.run();
        assert!(u64::from(session.world().events()) >= proposals, "{}", info.id);
    }
}

/// The largest cluster with the most clients, who never pause.
#[test]
fn the_largest_workload() {
    let events = TestEffort::new(6_000, 60_000).size();
    for info in registry::ALL {
        let mut scenario = scenario(info.id, partially_synchronous(), json!([]), json!({ "nodes": 25 }));
        scenario.clients = Some(Clients {
            count: bounds::CLIENTS,
            operations: bounds::OPERATIONS,
            state_machine: StateMachine::Kv,
            think_us: 0,
            timeout_us: 1_000,
            partitioned: false,
            asks_all: false,
        });
        scenario.stop = Stop { at_us: None, events: Some(events), quiescent: false };
        let mut session = Session::try_new(scenario).unwrap();
        session.run();
        let is_flooded = session.world().in_flight().count() >= bounds::MESSAGES_IN_FLIGHT;
        let reason = if is_flooded { "messages" } else { "events" };
        assert_eq!(ended(&session), reason, "{}", info.id);
        assert!(is_flooded || session.world().events() == events as u32, "{}", info.id);
        assert!(!session.report().violated());
    }
}

/// Delivers about 50,000 held messages. With a linear search for each message, this would take minutes.
#[test]
fn settling_many_messages_is_quick() {
    let propose = json!({ "do": "propose", "node": 0, "value": "x" });
    let mut scenario =
        scenario("best-effort", manual_network(), json!([propose, { "do": "settle" }]), json!({ "nodes": 25 }));
    let (first, settle) = (scenario.script[0].clone(), scenario.script[1].clone());
    scenario.script = std::iter::repeat_n(first, 2_000).chain([settle]).collect();
    scenario.stop = Stop { at_us: None, events: Some(200_000), quiescent: true };
    let mut session = Session::with(scenario, Vec::new(), Options { trace: false, properties: true }).unwrap();
    session.run();
    assert_eq!(session.world().application(NodeId(24)).applied, 2_000);
}
