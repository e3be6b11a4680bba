//! Tests the reported latency of a command, in tenths of a message delay. It is measured from request to reply, or, for
//! a broadcast, to delivery at the other nodes.

use super::*;

use consensus_protocols::erased::AnyProtocol;
use consensus_simulation::report::Cost;
use consensus_simulation::scenario::{Model, default_model, default_scenario};

/// Returns the average latency, in tenths of a message delay.
fn delays(session: &Session) -> Option<u64> {
    Cost::of(session.world(), usize::MAX).expect("something is delivered").delays
}

/// Returns the latency of one command sent to n3, with five nodes, no faults and the protocol's default network model.
fn single_latency(protocol: &str) -> Option<u64> {
    let network = match default_model(registry::find(protocol).expect("a protocol")) {
        Model::Synchronous => synchronous(),
        Model::PartiallySynchronous => partially_synchronous(),
        Model::Asynchronous => json!({ "model": "asynchronous" }),
    };
    let script = json!([{ "at_ms": 2000, "do": "propose", "node": 3, "value": "x" }]);
    delays(&run(protocol, network, script, json!({ "nodes": 5 })))
}

/// Returns the average latency in the default scenario, in which three clients send many commands.
fn average_latency(info: &'static AnyProtocol, nodes: u8) -> Option<u64> {
    let mut session = Session::try_new(default_scenario(info, default_model(info), nodes, 7)).unwrap();
    session.play(20_000_000, 20_000);
    delays(&session)
}

#[test]
fn a_broadcast_takes_one_delay_unless_a_relayed_copy_arrives_first() {
    assert_eq!(single_latency("best-effort"), Some(10));
    for (protocol, max_delays) in [("best-effort", 10), ("reliable", 15), ("fifo", 15), ("causal", 15)] {
        let info = registry::find(protocol).unwrap();
        assert_eq!(average_latency(info, 2), Some(10), "{protocol}: no third node relays");
        assert!(average_latency(info, 5).is_some_and(|delays| (10..=max_delays).contains(&delays)), "{protocol}");
        assert_eq!(average_latency(info, 1), None, "{protocol}: nobody else is there");
    }
}

#[test]
fn a_sequencer_delivers_after_one_delay_and_the_others_after_two() {
    // The sequencer n0 delivers after one delay. The other four nodes wait a second delay for the sequence number.
    assert_eq!(single_latency("sequencer"), Some((10 + 4 * 20) / 5));
}

#[test]
fn synchronous_consensus_takes_its_rounds() {
    for f in [1, 2, 4] {
        let propose = json!([{ "at_ms": 100, "do": "propose", "node": 3, "value": "x" }]);
        let session = run("floodset", synchronous(), propose, json!({ "nodes": 5, "settings": { "f": f } }));
        assert_eq!(
            delays(&session),
            Some(10 * (f + 1)),
            "f + 1 rounds (Lynch §6.2), however long they were waited for"
        );
    }
}

#[test]
fn consensus_latency_follows_from_its_phases() {
    assert_eq!(single_latency("paxos"), Some(40), "Prepare, Promise, Accept, Accepted");
    // A Ben-Or round has two phases of one delay each, and the number of rounds is random.
    assert!(single_latency("ben-or").is_some_and(|delays| delays >= 20));
}

#[test]
fn a_commit_takes_one_round_trip_from_the_leader() {
    for protocol in ["multi-paxos", "raft", "zab", "vr"] {
        let info = registry::find(protocol).unwrap();
        assert_eq!(single_latency(protocol), Some(20), "{protocol}");
        assert!(average_latency(info, 5).is_some_and(|delays| (18..=25).contains(&delays)), "{protocol}");
        assert_eq!(average_latency(info, 1), Some(0), "{protocol}: nobody is asked");
    }
}
