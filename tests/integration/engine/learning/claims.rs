//! Tests how the model checker verifies a student's claim that a challenge is impossible, and how a grade explains a
//! missed goal.

use super::{challenge, challenges};
use consensus_engine::evaluation::actual;
use consensus_engine::learning::challenge::{Challenge, Solution};
use consensus_engine::learning::claim::Claim;
use consensus_engine::learning::grade::{grade, grade_claim};
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Condition, Recording, Scenario};

/// Returns a Paxos challenge that allows timeouts, but whose search bounds exclude them.
fn without_timeouts(variant: &'static str, states: u32) -> Challenge {
    let mut challenge = challenge("two-decisions-in-paxos");
    challenge.scenario.variant = variant;
    let request = format!(r#"{{"crashes": 1, "timeouts": 0, "states": {states}, "properties": ["Agreement"]}}"#);
    Challenge { solution: Solution::Impossible { request }, ..challenge }
}

fn claim(challenge: &Challenge) -> Claim {
    Claim::of(challenge).unwrap().unwrap()
}

#[test]
fn a_claim_is_refuted_by_an_action_that_its_bounds_omit() {
    let challenge = without_timeouts("any-value", 1_000_000);
    let grade = grade_claim(&challenge, 2).unwrap();
    assert_eq!(
        (grade.met, grade.reasons[0].sentence.as_str()),
        (false, "The checker found a run that reaches the goal.")
    );
    let mismatch = "the challenge allows timeouts, which the bounds in \"impossible\" leave out";
    assert_eq!(claim(&challenge).mismatch.as_deref(), Some(mismatch));
}

#[test]
fn a_verdict_says_what_the_search_left_out() {
    let challenge = without_timeouts("correct", 5_000);
    let verdict = claim(&challenge).examine(&challenge.scenario, 1).unwrap();
    let message = "The checker found no counterexample within its bounds (crashes: 1 · Retry timeouts of a node: 0). It left \
                    out timeouts, which the challenge allows.";
    assert_eq!((verdict.met, verdict.sentence.as_str()), (true, message));
}

#[test]
fn a_search_that_reaches_its_bound_supports_no_claim() {
    let grade = grade_claim(&without_timeouts("correct", 10), 1).unwrap();
    assert!(!grade.met && grade.is_inconclusive(), "{grade:?}");
}

#[test]
fn each_kind_of_action_is_searched_or_reported_as_omitted() {
    let mut challenge = without_timeouts("correct", 10);
    challenge.solution = Solution::Impossible { request: r#"{"timeouts": 0}"#.to_owned() };
    challenge.keep.clear();
    challenge.allow.push("propose");
    let claim = claim(&challenge);
    assert_eq!(claim.searches[0].bounds, "crashes: 1 · lost disks: 1 · Retry timeouts of a node: 1");
    assert_eq!(claim.searches[0].left_out, ["requests beyond those of the script"]);
    assert_eq!(claim.searches[1].left_out[..3], ["timeouts", "crashes", "lost disks"]);
}

#[test]
fn the_shipped_bounds_cover_every_allowed_action() {
    for challenge in challenges() {
        assert_eq!(Claim::of(&challenge).unwrap().and_then(|claim| claim.mismatch), None, "{}", challenge.id);
    }
}

#[test]
fn a_missed_goal_says_what_happened_instead() {
    let challenge = challenge("two-decisions-in-paxos");
    let message = grade(&challenge, &Recording::new(challenge.scenario.clone())).reasons.remove(0).sentence;
    assert!(message.starts_with("The goal is not reached. It requires that Agreement is violated."), "{message}");
    assert!(message.contains(" ms, Agreement holds."), "{message}");

    let file = r#"{"version": 1, "protocol": "fifo", "nodes": 3, "network": {"model": "synchronous"}, "stop": {"at_ms": 900},
        "script": [{"at_ms": 1, "do": "crash", "node": 2}, {"at_ms": 5, "do": "propose", "node": 0, "value": "a"},
        {"at_ms": 800, "do": "heal"}]}"#;
    let mut session = Session::try_new(Scenario::try_from_json(file).unwrap()).unwrap();
    session.run();
    for (goal, expected) in [
        (r#"{"leader": "any"}"#, "no node leads"),
        (r#"{"node": 1, "is": "crashed"}"#, "n2 is down"),
        (r#"{"node": 2, "delivered": "a"}"#, "only n0 and n1 have delivered a"),
        (
            r#"{"any": [{"crashes": 2}, {"node": "any", "delivered": "b"}]}"#,
            "one crash has happened, and no node has delivered b",
        ),
        (r#"{"all": [{"crashes": 1}, {"not": {"network": "whole"}}]}"#, "the network is whole"),
        (r#"{"never": {"node": 2, "is": "crashed"}}"#, "at 1 ms, n2 is down"),
        (r#"{"always": {"nodes_up": 3}, "from_ms": 400}"#, "at 400 ms, two nodes are up"),
        (r#"{"once": {"leader": "any"}, "to_ms": 500}"#, "no node leads at any time in the first 500 ms"),
        (r#"{"finally": {"nodes_up": 3}, "to_ms": 500}"#, "at 500 ms, two nodes are up"),
        (
            r#"{"always": {"leaders": 1}, "for_ms": 500}"#,
            "there was no time in which one node leads; the goal is 500 ms",
        ),
        (r#"{"at_ms": 5000}"#, "the run is at 900 ms"),
        (
            r#"{"never": {"node": 1, "is": "crashed"}, "from_ms": 9, "to_ms": 5000}"#,
            "the run is at 900 ms and has yet to reach 5 s",
        ),
    ] {
        assert_eq!(actual(&Condition::from_json(goal, 3).unwrap(), session.world()), expected, "{goal}");
    }
}
