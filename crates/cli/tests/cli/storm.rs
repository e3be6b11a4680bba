//! Tests `consensus storm`, which runs one script of faults on several protocols and compares them in a table.

use super::*;

#[test]
fn the_table_does_not_depend_on_the_protocol_of_the_file() {
    let file = |stem: &str| format!("{}/../../www/scenarios/{stem}.json", env!("CARGO_MANIFEST_DIR"));
    let table = std::fs::read_to_string(repository("tests/integration/engine/testdata/storm.txt")).unwrap();
    for stem in ["storm-raft", "storm-vr"] {
        assert_eq!(outcome(&["storm", &file(stem)]), (0, table.clone(), String::new()));
    }
    let two = outcome(&["storm", &file("storm-zab"), "--protocols", "raft,zab"]).1;
    assert_eq!(two.lines().count(), 4);
    assert!(two.contains("| Raft |") && two.contains("| Zab |"));
    for (arguments, message) in [
        (&["storm"][..], "expected a file"),
        (&["storm", &file("storm-zab"), "--protocols", "raft,fifo"], "replicates a log; choose from multi-paxos"),
        (&["storm", &file("vr-published-flaw")], "names a message or timer that only vr has"),
    ] {
        let (code, out, error) = outcome(arguments);
        assert_eq!((code, out.as_str()), (2, ""), "{arguments:?}");
        assert!(error.contains(message) && error.lines().count() == 1, "{error}");
    }
}

#[test]
fn one_byzantine_node_breaks_safety_in_every_protocol_except_pbft() {
    let compared = registry::ALL.iter().filter(|protocol| protocol.allows_byzantine_nodes()).count();
    for scenario in ["raft-lying-leader", "pbft-lying-primary"] {
        let (code, table, notices) = outcome(&["storm", scenario]);
        let safe: Vec<&str> = table.lines().filter(|row| row.ends_with("| none |")).collect();
        assert!(
            code == 3 && table.lines().count() == 2 + compared && matches!(safe[..], [row] if row.contains("PBFT")),
            "{table}"
        );
        assert!(
            notices.contains("Zab is outside its model: a node is Byzantine") && !notices.contains("PBFT"),
            "{notices}"
        );
    }
    let (code, _, error) = outcome(&["storm", "raft-lying-leader", "--protocols", "raft,ben-or-log"]);
    assert!(code == 2 && error.contains("whose nodes can be Byzantine"), "{error}");
    assert!(outcome(&["storm", "storm-raft", "--protocols", "raft,ben-or-log"]).1.contains("Randomised log"));
}

#[test]
fn storm_repeats_the_faults_that_a_link_has_recorded() {
    use consensus_protocols::protocol::NodeId;
    use consensus_simulation::scenario::{Verb, link};
    let clients = json!({ "clients": { "count": 1, "operations": 1000 }, "stop": { "at_ms": 3000 } });
    let calm = scenario("raft", partially_synchronous(), json!([]), clients);
    let mut session = Session::try_new(calm.clone()).unwrap();
    session.advance(1_000_000);
    assert!([0, 1].into_iter().all(|node| session.perform(Verb::Crash { node: NodeId(node) })));
    let link = link::try_encode(&session.recording()).unwrap();
    let scripted = file("scripted.json", run_ok(&["scenario", &link]));
    assert_eq!(run_ok(&["storm", &link]), run_ok(&["storm", &scripted]));
    assert_ne!(run_ok(&["storm", &link]), run_ok(&["storm", &file("calm.json", calm.to_json())]));
}
