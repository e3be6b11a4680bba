//! Tests how timeouts, delays and loss interact: growing timeouts, and the duration of an election.

use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{LEADER, Scenario, Verb};
use serde_json::{Value, json};

const LOGS: [&str; 5] = ["raft", "multi-paxos", "zab", "vr", "pbft"];
const SECOND: u64 = 1_000_000;

fn scenario(protocol: &str, min_ms: u64, delta_ms: u64, grows: bool) -> Value {
    json!({"version": 1, "protocol": protocol, "nodes": 5, "seed": delta_ms + min_ms,
        "settings": {"growing_timeouts": grows},
        "network": {"model": "partially-synchronous", "min_ms": min_ms, "delta_ms": delta_ms, "links": "in-order"},
        "clients": {"count": 3, "operations": 100_000, "think_ms": 500, "timeout_ms": 300, "asks_all": true},
        "stop": {"at_ms": 3_600_000}})
}

fn start(scenario: &Value) -> Session {
    Session::try_new(Scenario::try_from_json(scenario.to_string()).unwrap()).unwrap()
}

fn applied(session: &Session) -> u64 {
    NodeId::all(5).map(|node| session.world().application(node).applied).max().unwrap()
}

/// Returns whether ten more commands are applied within three minutes.
fn keeps_committing(session: &mut Session) -> bool {
    let goal = applied(session) + 10;
    let deadline = session.world().now() + 180 * SECOND;
    while applied(session) < goal && session.world().now() < deadline && session.step() {}
    applied(session) >= goal
}

#[test]
fn growing_timeouts_cope_with_every_delay_up_to_two_seconds_and_with_a_crash() {
    let mut stalled = Vec::new();
    for protocol in LOGS {
        for delta_ms in [36, 200, 400, 900, 2000] {
            for (min_ms, links) in [(1, "any-order"), (delta_ms / 3, "in-order"), (delta_ms, "in-order")] {
                let mut scenario = scenario(protocol, min_ms, delta_ms, true);
                scenario["network"]["links"] = links.into();
                let mut session = start(&scenario);
                assert_eq!(session.world().timing_breaches(), [], "progress is required of {protocol}");
                let before_crash = keeps_committing(&mut session);
                session.perform(Verb::Crash { node: LEADER });
                if !before_crash || !keeps_committing(&mut session) {
                    stalled.push((protocol, min_ms, delta_ms, before_crash));
                }
                assert!(session.world().monitor().violated().is_none());
            }
        }
    }
    assert_eq!(stalled, []);
}

#[test]
fn fixed_timeouts_stall_and_are_excused() {
    for protocol in ["raft", "multi-paxos", "zab", "vr"] {
        let mut session = start(&scenario(protocol, 2000, 2000, false));
        assert!(!session.world().timing_breaches().is_empty() && !keeps_committing(&mut session), "{protocol}");
    }
}

#[test]
fn the_timeout_of_an_isolated_node_doubles_up_to_its_limit_and_a_restart_resets_it() {
    let mut scenario = scenario("raft", 12, 36, true);
    scenario["script"] = json!([{"at_ms": 0, "do": "partition", "groups": [[0]]},
        {"at_ms": 60_000, "do": "crash", "node": 0}, {"do": "restart", "node": 0}]);
    let mut session = start(&scenario);
    session.advance(60 * SECOND + 100_000);
    let changes = session.world().timeout_changes().filter(|change| change.node == NodeId(0));
    let factors: Vec<u64> = changes.map(|change| change.range_us.0 / 150_000).collect();
    assert_eq!(factors, [1, 2, 4, 8, 16, 32, 64, 1]);
}

#[test]
fn leases_stay_safe_while_timeouts_grow() {
    for seed in 0..10 {
        let mut scenario = scenario("raft", 5, 20, true);
        scenario["seed"] = seed.into();
        scenario["settings"]["lease_reads"] = true.into();
        scenario["clients"] = json!({"count": 5, "operations": 1000, "think_ms": 100, "state_machine": "register"});
        scenario["script"] = json!([{"at_ms": 0, "do": "destabilize", "min_ms": 200, "max_ms": 400},
            {"at_ms": 3000, "do": "stabilize"}]);
        let mut session = start(&scenario);
        session.advance(8 * SECOND);
        // The isolated leader keeps its long timeouts, while the restarted followers return to short ones.
        let leader = session.world().leaderships().last().unwrap().node;
        let world = session.world();
        let (local_now, _) = world.clock(leader, world.now()).unwrap();
        let lease_us = world.cluster().lease_until(leader).unwrap() - local_now;
        assert!(world.cluster().max_timeout_factor() > 1 && lease_us < 150_000, "a lease of {lease_us} µs");
        session.perform(Verb::Partition { groups: vec![[leader].into_iter().collect()] });
        for node in NodeId::all(5).filter(|node| *node != leader) {
            session.perform(Verb::Crash { node });
            session.perform(Verb::Restart { node, disk_lost: false });
        }
        session.advance(12 * SECOND);
        assert_ne!(session.world().leaderships().last().unwrap().node, leader);
        assert!(session.world().monitor().violated().is_none(), "seed {seed}");
    }
}

#[test]
fn loss_on_ordered_links_costs_time_during_a_destabilize_step() {
    let commands = |loss: f64| {
        let mut scenario = scenario("raft", 12, 36, false);
        scenario["network"]["loss"] = loss.into();
        scenario["script"] = json!([{"at_ms": 0, "do": "destabilize", "min_ms": 12, "max_ms": 36}]);
        let mut session = start(&scenario);
        session.advance(20 * SECOND);
        applied(&session)
    };
    assert!(commands(0.7) < commands(0.0) / 2);
}

/// Ongaro's dissertation, chapter 9: 475 ms with one of five servers down, and 650 ms with two.
#[test]
fn elections_take_as_long_as_in_the_dissertation() {
    const SEEDS: u64 = 500;
    const FIRST_HEARTBEAT_MS: u64 = 35;
    for (down, published_ms) in [(1, 475), (2, 650)] {
        let election_us = |seed: u64| {
            let crashes: Vec<Value> = (0..down).map(|node| json!({"at_ms": 0, "do": "crash", "node": node})).collect();
            let mut session = start(&json!({"version": 1, "protocol": "raft", "nodes": 5, "seed": seed,
                "settings": {"preset": "figure-2", "election_timeout_ms": [300, 600]},
                "network": {"model": "synchronous", "min_ms": 30, "delta_ms": 40}, "disk": {"min_us": 0, "max_us": 0},
                "script": crashes, "stop": {"at_ms": 60_000}}));
            assert!(session.step_until(10_000, |world| !world.leaderships().is_empty()));
            session.world().now()
        };
        let mean_ms = (0..SEEDS).map(election_us).sum::<u64>() / SEEDS / 1000 + FIRST_HEARTBEAT_MS;
        assert!(mean_ms.abs_diff(published_ms) <= published_ms / 10, "{mean_ms} ms with {down} down");
    }
}
