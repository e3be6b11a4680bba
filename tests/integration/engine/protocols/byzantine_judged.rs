//! Tests the verdicts of simulated runs, exhaustive searches, random walks and the linearizability checker on clusters
//! with Byzantine nodes ("liars" in the settings). Such a node equivocates by running as two twins.

use super::byzantine::{run, scenario};
use consensus_checker::checker::answer::{Answer, try_ask};
use consensus_checker::checker::request::CheckRequest;
use consensus_checker::checker::walks::{Plan, Walks};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::properties::{Property, Status, linearizable};
use consensus_simulation::report;
use consensus_simulation::scenario::{Scenario, library};
use consensus_simulation::simulation::EndReason;
use serde_json::{Value, json};

fn search(scenario: &Scenario, request: Value) -> Answer {
    let CheckRequest { question, order, bounds } = CheckRequest::from_json(&request.to_string(), scenario).unwrap();
    try_ask(scenario, &question, order, bounds, 1).unwrap()
}

fn walks_verdict(scenario: &Scenario, nodes: u8) -> String {
    let mut plan = Plan::default();
    (plan.walks, plan.nodes) = (300, nodes..=nodes);
    let mut walks = Walks::new(scenario, plan).unwrap();
    while !walks.advance(1000).ended {}
    walks.outcome().verdict()
}

fn shipped(stem: &str) -> Scenario {
    library::all().chain(library::BUGS).find(|shipped| shipped.stem == stem).expect(stem).try_scenario().unwrap()
}

fn property(session: &Session, name: &str) -> Property {
    session.properties().into_iter().find(|property| property.name == name).expect(name)
}

#[test]
fn a_counterexample_says_whether_it_needs_too_many_byzantine_nodes() {
    let request = || json!({"timeouts": 0, "clients_stay": true});
    let too_few = shipped("pbft-too-few-nodes");
    let expected = "Total order is violated in a run in which at least a third of the nodes are Byzantine (1 Byzantine node among 3 nodes)";
    assert_eq!(search(&too_few, request()).verdict(), expected);
    assert_eq!(walks_verdict(&too_few, 3), expected);

    // The verdict states the walk's cluster size, not the scenario's.
    let in_raft = walks_verdict(&scenario("raft", 5, "asynchronous", json!({"settings": {"liars": 1}})).unwrap(), 3);
    assert!(
        in_raft.ends_with("is violated in a run in which a node is Byzantine (1 Byzantine node among 3 nodes)"),
        "{in_raft}"
    );

    let broken = shipped("pbft-quorum-of-2f");
    assert_eq!(search(&broken, request()).verdict(), "Total order is violated");
    assert_eq!(walks_verdict(&broken, 4), "Total order is violated");
}

/// Searches the first term of Raft, in which n0 is Byzantine and each of the `candidates` can time out once.
fn election(nodes: u8, candidates: &[u8]) -> Answer {
    let settings = json!({"liars": 1, "pre_vote": false, "check_quorum": false});
    let scenario = scenario("raft", nodes, "asynchronous", json!({"settings": settings, "clients": null})).unwrap();
    let mut timeouts = json!({"Election": 0, "Heartbeat": 0});
    candidates.iter().for_each(|node| timeouts[format!("Election@{node}")] = json!(1));
    search(&scenario, json!({"timeouts": timeouts, "epochs": 1, "properties": ["Election Safety"]}))
}

/// Two majorities need n + 1 votes if n is odd, and n + 2 if it is even. The Byzantine node adds only one.
#[test]
fn an_equivocating_voter_elects_two_leaders_on_three_or_five_nodes_but_not_on_four() {
    for nodes in [3, 5] {
        let found = election(nodes, &[1, nodes - 1]).counterexample.expect("two leaders");
        assert_eq!(found.run.unwrap().violated[0].name, "Election Safety", "the run of {nodes} nodes shows it");
    }
    assert_eq!(election(4, &[1, 2, 3]).verdict(), "no violation; every state within the bounds was seen");
}

#[test]
fn a_byzantine_leader_beside_an_honest_one_does_not_violate_election_safety() {
    let deliver =
        |kind: &str, from: u8, to: u8| json!({"do": "deliver", "match": {"kind": kind, "from": from, "to": to}});
    let elect = |candidate: u8, voter: u8| {
        let fire = json!({"do": "fire", "node": candidate, "timer": "Election"});
        [fire, deliver("RequestVote", candidate, voter), deliver("RequestVoteResponse", voter, candidate)]
    };
    let script = [elect(2, 0), elect(0, 1)].concat();
    let overrides = json!({"settings": {"liars": 1, "pre_vote": false}, "clients": null, "script": script,
        "network": {"model": "asynchronous", "scheduler": "manual"}, "disk": {"min_us": 0, "max_us": 0}});
    let session = run("raft", 3, "asynchronous", overrides);
    let leaders: Vec<_> =
        session.world().leaderships().iter().map(|leadership| (leadership.node, leadership.epoch)).collect();
    assert_eq!(leaders, [(NodeId(2), 1), (NodeId(0), 1)]);
    assert_eq!(property(&session, "Election Safety").status, Status::Holds);
    assert_eq!(election(3, &[0, 2]).verdict(), "no violation; every state within the bounds was seen");
}

#[test]
fn only_invariants_that_apply_to_honest_nodes_are_monitored() {
    for (protocol, expected_invariants) in [
        ("raft", &["Election Safety"][..]),
        ("zab", &["Leadership"]),
        ("vr", &["Committed logs agree", "One primary per view"]),
        ("multi-paxos", &[]),
        ("pbft", &[]),
    ] {
        let session = run(protocol, 4, "synchronous", json!({"settings": {"liars": 1}, "stop": {"at_ms": 1}}));
        let names = session.properties().into_iter().map(|property| property.name);
        assert_eq!(
            names.skip_while(|name| *name != "Linearizability").skip(1).collect::<Vec<_>>(),
            expected_invariants
        );
        let source = property(&session, "State Machine Safety").source;
        assert_eq!(source.contains("Raft"), protocol == "raft", "{source}");
    }
}

/// Asserts that the run's monitor and the history checker agree on linearizability. Returns the verdict, and the number
/// of replies without a result.
fn check_linearizability_both_ways(file: &Value) -> (bool, usize) {
    let session = super::runs::run(file);
    let history = report::history(session.world());
    let holds = property(&session, "Linearizability").status == Status::Holds;
    let verdict = linearizable::parse(&history).ok().and_then(|history| linearizable::check(&history).linearizable);
    assert_eq!(verdict, history.contains(r#""type":"ok""#).then_some(holds), "{file}");
    (holds, history.matches(r#""type":"info""#).count())
}

/// A client that retries learns only that its command was executed, and forked logs disagree on its index.
#[test]
fn a_history_gets_the_verdict_of_its_run_after_a_fork() {
    let logs = library::all()
        .chain(library::BUGS)
        .map(|shipped| shipped.try_scenario().unwrap())
        .filter(|scenario| scenario.protocol.problem == Problem::Replication);
    let (mut verdicts, mut unknown_results) = ([0; 2], 0);
    for scenario in logs.filter(|scenario| scenario.setup().has_byzantine_nodes() || scenario.variant != "correct") {
        let mut file = scenario.to_value();
        verdicts[usize::from(check_linearizability_both_ways(&file).0)] += 1;
        if !scenario.setup().has_byzantine_nodes() {
            continue;
        }
        file["stop"] = json!({"at_ms": 8000});
        for (first, second) in
            (0..scenario.nodes).flat_map(|first| (0..scenario.nodes).map(move |second| (first, second)))
        {
            (file["script"][0]["node"], file["script"][1]["node"]) = (json!(first), json!(second));
            let (holds, without_result) = check_linearizability_both_ways(&file);
            verdicts[usize::from(holds)] += 1;
            unknown_results += without_result;
        }
    }
    assert!(verdicts.iter().all(|count| *count >= 10) && unknown_results >= 10, "{verdicts:?} {unknown_results}");
}

/// Runs PBFT on four replicas, of which n0 is Byzantine. Node `crashed` crashes at 1 ms, and each of the `recipients`
/// then receives a command.
fn with_crash(crashed: u8, lie_from_ms: u64, recipients: &[u8]) -> Session {
    let mut script = vec![json!({"at_ms": 1, "do": "crash", "node": crashed})];
    script.extend(recipients.iter().map(|node| json!({"at_ms": 10, "do": "propose", "node": node, "value": "red"})));
    let settings = json!({"liars": 1, "lie_from_ms": lie_from_ms});
    run("pbft", 4, "synchronous", json!({"settings": settings, "script": script, "clients": null}))
}

#[test]
fn a_byzantine_node_and_a_crash_that_leave_no_honest_quorum_break_an_assumption() {
    let broken = |session: &Session| -> Vec<_> {
        report::Report::of(session.world())
            .assumptions
            .into_iter()
            .map(|broken| (broken.broken, broken.at_ms, broken.by))
            .collect()
    };
    let expected =
        |at_ms| [("A quorum is honest and up.", at_ms, "1 Byzantine node and 1 crash among 4 nodes".to_owned())];
    assert_eq!(broken(&with_crash(3, 0, &[1])), expected(1));
    assert_eq!(broken(&with_crash(3, 10, &[1])), expected(10));
    assert_eq!(broken(&with_crash(0, 0, &[1])), [], "the liar itself has crashed");
    assert_eq!(broken(&with_crash(3, 100_000, &[1])), [], "the liar has not begun");

    let script = json!([{"at_ms": 1, "do": "crash", "node": 3}, {"at_ms": 9, "do": "restart", "node": 3},
        {"at_ms": 20, "do": "expect", "that": {"broken": "any"}}]);
    let recovered = run("pbft", 4, "synchronous", json!({"settings": {"liars": 1}, "script": script}));
    assert_eq!(broken(&recovered), expected(1));
    assert_eq!(recovered.world().ended(), Some(&EndReason::Time), "the expectation is met");
}

/// The twins can still complete a quorum, so the command is pending, not stalled.
#[test]
fn a_command_that_byzantine_nodes_may_block_reports_why_progress_is_not_guaranteed() {
    let script = json!([{"at_ms": 10, "do": "propose", "node": 3, "value": "red"}]);
    let overrides = json!({"settings": {"liars": 3}, "script": script, "clients": null, "stop": {"at_ms": 11}});
    let too_many = run("pbft", 4, "synchronous", overrides);
    for (session, reason) in [
        (with_crash(3, 0, &[1]), "; progress is not promised while fewer than 3 of the 4 nodes are honest and up"),
        (too_many, "; progress is not promised with 3 Byzantine nodes among 4 nodes"),
    ] {
        let report = report::Report::of(session.world());
        let validity = &report.properties[0];
        assert_eq!((validity.name, validity.status), ("Validity", "pending"));
        assert!(validity.why.as_ref().unwrap().ends_with(reason), "{validity:?}");
    }
}

#[test]
fn a_search_names_the_byzantine_nodes_and_their_twins() {
    let too_few = shipped("pbft-too-few-nodes");
    let text = search(&too_few, json!({"timeouts": 0, "clients_stay": true})).text();
    assert!(text.starts_with("pbft, correct, 3 nodes, n0 is Byzantine: "), "{text}");
    for step in ["n1 receives PRE-PREPARE from copy 1 of n0 (", ". copy 2 of n0 receives PREPARE from n2 ("] {
        assert!(text.contains(step), "{text}");
    }
    for (count, header) in
        [(1, "pbft, correct, n0 and n1 are Byzantine: no "), (300, "pbft, correct, 4 nodes, n0 and n1 are Byzantine: ")]
    {
        let mut plan = Plan::default();
        (plan.walks, plan.steps, plan.nodes) = (count, if count == 1 { 2 } else { plan.steps }, 4..=4);
        let mut walks = Walks::new(&shipped("pbft-too-many-liars"), plan).unwrap();
        while !walks.advance(1000).ended {}
        assert!(walks.outcome().text().starts_with(header), "{}", walks.outcome().text());
    }
}
