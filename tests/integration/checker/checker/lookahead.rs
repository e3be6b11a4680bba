//! Tests the lookahead report: which values a run can still decide (its valence), how each next step changes that, and
//! which steps the adversarial scheduler avoids.

use consensus_checker::checker::cluster::Question;
use consensus_checker::checker::decision_rounds::DecisionRounds;
use consensus_checker::checker::lookahead::Lookahead;
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Recording, Scenario, Scheduler, library};
use serde_json::{Value, json};
use test_support::effort::TestEffort;

fn shipped(name: &str) -> Scenario {
    Scenario::try_from_json(library::shipped(name).expect("a shipped scenario").json).expect("a scenario")
}

fn scenario(protocol: &str, network: Value, proposals: &[(u8, &str)], overrides: Value) -> Scenario {
    let script = proposals.iter().map(|(node, value)| json!({ "do": "propose", "node": node, "value": value }));
    let mut file = json!({
        "version": 1, "title": "", "protocol": protocol, "nodes": 3, "seed": 1, "network": network,
        "script": script.collect::<Vec<_>>(), "stop": { "at_ms": 60_000, "events": 3000 }
    });
    for (name, value) in overrides.as_object().expect("an object") {
        file[name] = value.clone();
    }
    Scenario::try_from_json(file.to_string()).expect("a scenario")
}

/// Returns the report at event `event` of a recording.
fn report(recording: &Recording, event: u32) -> Value {
    let recording = Recording { cursor: Some(event.into()), ..recording.clone() };
    let session = Session::open(recording).expect("a session");
    assert_eq!(session.world().events(), event);
    let mut ahead = Lookahead::new(session.world(), &Question::default()).expect("a look ahead");
    while ahead.run(256) {}
    json!(ahead.report())
}

fn flp() -> Recording {
    Recording::new(shipped("paxos-adversary"))
}

fn effect_of<'a>(report: &'a Value, step: &str) -> &'a str {
    let steps = report["steps"].as_array().expect("steps").iter();
    let found = steps.filter(|line| line["step"] == step).map(|line| line["makes"].as_str().expect("a sentence"));
    found.collect::<Vec<_>>().first().unwrap_or_else(|| panic!("no {step}: {report:#}"))
}

#[test]
fn the_effect_of_each_next_step_is_reported() {
    let report = report(&flp(), 200);
    assert_eq!((report["word"].as_str(), report["kind"].as_str()), (Some("bivalent"), Some("bivalent")));
    assert_eq!(report["says"], "red and blue can both still be decided");
    assert_eq!(
        effect_of(&report, "n0 receives Promise from n1 (bal 18, maxVBal 16, maxVal blue)"),
        "makes it blue-valent"
    );
    assert_eq!(effect_of(&report, "n0 receives Promise from n2 (bal 18, maxVBal none)"), "keeps it bivalent");
    assert_eq!(report["steps"][0]["messages"], json!([137]), "the message that it is about");
}

/// Lemma 3 of the FLP paper: the adversary never takes a step that would settle the decision.
#[test]
fn the_steps_that_an_adversary_avoids_are_reported() {
    let recording = flp();
    let (mut avoided, mut picks) = (0, 0);
    for event in (4..400).step_by(3) {
        let report = report(&recording, event);
        assert_eq!(report["word"], "bivalent", "event {event}");
        let adversary_report = &report["adversary"];
        let pick = adversary_report["picks"].as_str();
        picks += u32::from(pick.is_some());
        for line in adversary_report["avoids"].as_array().expect("what it avoids") {
            let line = line.as_str().expect("a sentence");
            assert!(line.contains(": decides ") || line.contains(": makes it "), "{line}");
            assert!(pick.is_none_or(|pick| !line.starts_with(pick)), "event {event}: it picks {line}");
            avoided += 1;
        }
    }
    assert!(avoided > 20 && picks > 100, "{avoided} avoided, {picks} picked");
    let report = report(&recording, 23);
    assert_eq!(report["adversary"]["survived"], "7 deliveries survived: nothing is decided");
    assert_eq!(report["adversary"]["avoids"][0], "n0 receives Accept from n1 (bal 4, val blue): decides blue");
}

/// With a replicated log, the adversary also keeps leaders from committing a no-op.
#[test]
fn avoided_steps_are_reported_for_a_replicated_log() {
    let network = json!({ "model": "asynchronous", "min_ms": 1, "scheduler": "adversary" });
    let raft = scenario("raft", network, &[(0, "red"), (1, "blue")], json!({}));
    let recording = Recording::new(raft);
    let avoided = (4..TestEffort::new(160, 400).size() as u32).step_by(20).flat_map(|event| {
        let report = report(&recording, event);
        assert!(report["adversary"]["survived"].as_str().expect("a count").ends_with(" survived: nothing is decided"));
        report["adversary"]["avoids"].as_array().expect("what it avoids").clone()
    });
    let avoided: Vec<String> = avoided.map(|line| line.as_str().expect("a sentence").to_owned()).collect();
    assert!(avoided.iter().any(|line| line.contains(": leaves only the no-op of term ")), "{avoided:?}");
}

#[test]
fn a_univalent_state_is_labelled_with_its_value() {
    let asynchronous = || json!({ "model": "asynchronous", "min_ms": 1 });
    let same = scenario("ben-or", asynchronous(), &[(0, "1"), (1, "1"), (2, "1")], json!({}));
    assert_eq!(report(&Recording::new(same), 9)["word"], "1-valent");
    let differ = scenario("ben-or", asynchronous(), &[(0, "0"), (1, "1"), (2, "1")], json!({}));
    assert_eq!(report(&Recording::new(differ), 9)["word"], "bivalent");
    let one = scenario("paxos", asynchronous(), &[(0, "red")], json!({}));
    let at = report(&Recording::new(one.clone()), 5);
    assert_eq!(
        (at["word"].as_str(), at["says"].as_str()),
        (Some("red-valent"), Some("within the bounds only red can be decided any more"))
    );
    let mut session = Session::try_new(one).expect("a session");
    session.run();
    let end = report(&session.recording(), session.world().events());
    assert_eq!((end["word"].as_str(), end["says"].as_str()), (Some("red-valent"), Some("red is decided")));
}

/// In the synchronous model, crashes determine the decision: here that of the node with the lowest value.
#[test]
fn lookahead_respects_synchronous_rounds() {
    let network = json!({ "model": "synchronous", "min_ms": 5, "delta_ms": 50 });
    let flood =
        scenario("floodset", network, &[(0, "red"), (1, "blue"), (2, "blue")], json!({ "settings": { "f": 1 } }));
    let report = report(&Recording::new(flood), 6);
    assert_eq!(report["word"], "bivalent", "{report:#}");
    assert_eq!(effect_of(&report, "n0 crashes"), "makes it blue-valent");
    assert_eq!(effect_of(&report, "n1 crashes"), "makes it red-valent");
}

/// In a log, the valence is that of the first free slot.
#[test]
fn one_slot_of_a_log_has_a_valence() {
    let network = json!({ "model": "asynchronous", "scheduler": "manual" });
    let script = &[(0, "x"), (1, "y")];
    let settings = json!({ "settings": { "pre_vote": false, "check_quorum": false, "no_op": false } });
    let at = report(&Recording::new(scenario("raft", network, script, settings)), 3);
    assert_eq!(
        (at["word"].as_str(), at["says"].as_str()),
        (Some("bivalent"), Some("index 1: x and y can both still be decided"))
    );
}

#[test]
fn a_broadcast_has_no_valence() {
    let session = Session::try_new(shipped("fifo-two-orders")).expect("a session");
    assert!(Lookahead::new(session.world(), &Question::default()).is_err());
}

/// All seeds decide, and the adversary makes them take longer.
#[test]
fn the_adversary_only_delays_ben_or() {
    let scenario = scenario("ben-or", json!({ "model": "asynchronous" }), &[(0, "0"), (1, "1"), (2, "1")], json!({}));
    let sum = |scheduler| {
        let mut coins = DecisionRounds::new(&scenario, scheduler, 60);
        while coins.run_next_seed().expect("a run") {}
        let (rounds, undecided) = coins.counts();
        println!("{scheduler:?}: {rounds:?}, {undecided} undecided");
        assert_eq!((rounds.iter().sum::<u32>() + undecided, undecided), (60, 0));
        (1..).zip(rounds).map(|(round, count)| round * count).sum::<u32>()
    };
    let (random, adversary) = (sum(Scheduler::Random), sum(Scheduler::Adversary));
    assert!(adversary > random, "{adversary} rounds against {random}");
}
