//! Tests the broadcast protocols under crashes and restarts. Their guarantees do not cover restarts, but a restart with
//! an intact disk must still not violate their delivery order.

use consensus_simulation::properties::{Property, Status};
use consensus_simulation::simulation::{Options, World};
use serde_json::{Value, json};
use std::sync::Arc;
use test_support::effort::TestEffort;
use test_support::harness::Random;

const PROTOCOLS: [&str; 5] = ["best-effort", "reliable", "fifo", "causal", "sequencer"];

fn run_to_end(scenario: &Value) -> World {
    let scenario = super::runs::scenario(scenario);
    let mut world = World::new(Arc::new(scenario), Arc::default(), Options { trace: false, properties: true }).unwrap();
    while world.step() {}
    world
}

fn violated(world: &World) -> Option<(&'static str, String)> {
    world.properties(None).into_iter().find_map(|Property { name, status, .. }| match status {
        Status::Violated { why, .. } => Some((name, why)),
        _ => None,
    })
}

/// Returns a one-minute scenario with a client workload, in which every node crashes and restarts at random for roughly
/// the first five seconds.
fn random_restarts(protocol: &str, seed: u64) -> Value {
    let mut random = Random(seed);
    let nodes = 2 + random.below(4);
    let mut script = Vec::new();
    for node in 0..nodes {
        let mut at = 0;
        while at < 5000 {
            at += 50 + random.below(1500);
            script.push(json!({ "at_ms": at, "do": "crash", "node": node }));
            at += 1 + random.below(600);
            script.push(json!({ "at_ms": at, "do": "restart", "node": node, "disk": "kept" }));
        }
    }
    let loss = [0.0, 0.1, 0.4][random.below(3)];
    let duplication = [0.0, 0.1][random.below(2)];
    let max_disk_us = [200, 20_000][random.below(2)];
    script.sort_by_key(|step| step["at_ms"].as_u64());
    json!({
        "version": 1, "title": "storm", "protocol": protocol, "nodes": nodes, "seed": seed,
        "network": {
            "model": "partially-synchronous", "min_ms": 1, "delta_ms": 50, "gst_ms": 4000,
            "loss": loss, "duplication": duplication,
        },
        "disk": { "min_us": 100, "max_us": max_disk_us },
        "clients": {
            "count": 3, "operations": 150, "state_machine": "log", "think_ms": 20, "timeout_ms": 1000,
        },
        "script": script,
        "stop": { "at_ms": 60_000 },
    })
}

/// In the end, all nodes have delivered equally many messages, in the order that the protocol guarantees.
#[test]
fn restarts_with_the_disk_break_no_order_and_lose_nothing() {
    for protocol in PROTOCOLS {
        let mut delivered = 0;
        let effort = TestEffort::new(10, 40);
        for seed in effort.seeds() {
            let world = run_to_end(&random_restarts(protocol, seed));
            assert_eq!(violated(&world), None, "{protocol}, seed {seed}");
            let lengths: Vec<u64> = world.up().iter().map(|node| world.application(node).position).collect();
            assert!(lengths.windows(2).all(|pair| pair[0] == pair[1]), "{protocol}, seed {seed}: {lengths:?}");
            assert_eq!(lengths.len(), usize::from(world.scenario().nodes));
            delivered += lengths[0];
        }
        assert!(delivered > effort.scaled(1000), "{protocol} delivered {delivered} messages in all runs");
    }
}

/// If a crash interrupts a request's disk write, the request was never broadcast. The node's next message reuses its
/// sequence number, so no receiver waits for the lost one.
#[test]
fn a_request_lost_in_a_crash_does_not_count_as_broadcast() {
    for protocol in PROTOCOLS {
        let world = run_to_end(&json!({
            "version": 1, "title": "cut off", "protocol": protocol, "nodes": 3, "seed": 1,
            "network": { "model": "partially-synchronous", "min_ms": 5, "delta_ms": 50, "gst_ms": 0 },
            "disk": { "min_us": 500, "max_us": 500 },
            "script": [
                { "at_ms": 0, "do": "propose", "node": 1, "value": "a" },
                { "at_ms": 0, "do": "crash", "node": 1 },
                { "at_ms": 1, "do": "restart", "node": 1, "disk": "kept" },
                { "at_ms": 1, "do": "propose", "node": 1, "value": "b" },
            ],
            "stop": { "at_ms": 5000 },
        }));
        assert_eq!(violated(&world), None, "{protocol}");
        for node in world.up().iter() {
            assert_eq!(world.application(node).position, 1, "{protocol}, {node}: only b was broadcast");
        }
    }
}

/// Runs the schedule that exposes variant S1, `restart-numbers`. n1 and n2 request sequence numbers, and only n3 learns
/// them. The sequencer restarts, and then n2 retransmits its request before n1 does.
fn restarted_sequencer(variant: &str) -> World {
    run_to_end(&json!({
        "version": 1, "title": "The numbers start again", "protocol": "sequencer", "variant": variant, "nodes": 4,
        "seed": 1,
        "network": { "model": "asynchronous", "scheduler": "manual" },
        "script": [
            { "do": "propose", "node": 1, "value": "a" },
            { "at_ms": 5, "do": "deliver", "match": { "kind": "Request", "from": 1 }, "count": 1 },
            { "do": "propose", "node": 2, "value": "b" },
            { "at_ms": 10, "do": "deliver", "match": { "kind": "Request", "from": 2 }, "count": 1 },
            { "at_ms": 15, "do": "deliver", "match": { "kind": "Order", "to": 3 }, "count": 2 },
            { "do": "drop", "match": { "from": 0 }, "count": "all" },
            { "do": "crash", "node": 0 },
            { "do": "restart", "node": 0, "disk": "kept" },
            { "do": "fire", "node": 2, "timer": "Retransmit" },
            { "do": "settle" },
            { "at_ms": 30, "do": "fire", "node": 1, "timer": "Retransmit" },
            { "do": "settle" },
        ],
        "stop": { "at_ms": 5000 },
    }))
}

#[test]
fn a_volatile_counter_breaks_total_order() {
    assert_eq!(violated(&restarted_sequencer("correct")), None);
    let (property, why) = violated(&restarted_sequencer("restart-numbers")).expect("a violation");
    assert_eq!(property, "Total order", "{why}");
}
