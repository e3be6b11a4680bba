//! Tests staged searches, which first reach intermediate goals such as `committed=1` and continue from there.

use consensus_checker::checker::answer::{self, Answer, AskError};
use consensus_checker::checker::cluster::{Goal, Question};
use consensus_checker::checker::{Bounds, Order, StopReason};
use consensus_simulation::properties::Name;
use consensus_simulation::scenario::Scenario;

fn ask(variant: &str, goals: &[&str]) -> Result<Answer, AskError> {
    ask_within(variant, goals, Bounds::NONE)
}

fn ask_within(variant: &str, goals: &[&str], bounds: Bounds) -> Result<Answer, AskError> {
    let text = r#"{"version": 1, "title": "", "protocol": "raft", "variant": "VARIANT", "nodes": 3, "seed": 1,
        "settings": {"pre_vote": false, "check_quorum": false, "no_op": false},
        "network": {"model": "asynchronous", "scheduler": "manual"},
        "script": [{"do": "propose", "node": 0, "value": "x"}], "stop": {"quiescent": true}}"#;
    let scenario = Scenario::try_from_json(text.replace("VARIANT", variant)).expect("a scenario");
    let mut question = Question { only: vec![Name::LeaderCompleteness], ..Question::default() };
    question.bounds.timeouts = 2;
    question.bounds.timeouts_of[1] = Some(0);
    question.bounds.epochs = Some(2);
    question.bounds.goals = goals.iter().map(|goal| Goal::parse(goal, 3).expect("a goal")).collect();
    answer::try_ask(&scenario, &question, Order::Breadth, bounds, 1)
}

#[test]
fn stages_find_the_same_violation_in_fewer_states() {
    let whole = ask("vote-ignores-log", &[]).expect("an answer");
    let staged = ask("vote-ignores-log", &["leads=1", "committed=1"]).expect("an answer");
    assert_eq!(staged.progress.ended, Some(StopReason::Found));
    assert!(staged.progress.unique < whole.progress.unique, "{}{}", staged.text(), whole.text());
    let found = staged.counterexample.as_ref().expect("a counterexample");
    assert!(found.run.is_ok() && staged.text().contains("by way of"), "{}", staged.text());
    let correct = ask("correct", &["leads=1", "committed=1"]).expect("an answer");
    assert_eq!((correct.progress.ended, correct.violated()), (Some(StopReason::Exhausted), false));
}

#[test]
fn a_violation_before_a_goal_is_found() {
    let answer = ask("vote-ignores-log", &["committed=1", "committed=2"]).expect("an answer");
    assert_eq!(answer.progress.ended, Some(StopReason::Found));
    assert!(answer.counterexample.is_some_and(|found| found.run.is_ok()));
}

#[test]
fn an_unreachable_goal_is_reported() {
    let error = ask("correct", &["leads=1", "committed=2"]).expect_err("nothing is there");
    assert_eq!(error.to_string(), "within the bounds no state was found in which committed=2");
}

#[test]
fn a_stage_that_reaches_a_bound_makes_the_search_inconclusive() {
    let goals = ["committed=1,epoch=2"];
    let whole = ask("correct", &goals).expect("an answer");
    assert_eq!(whole.verdict(), "no violation in runs through the goals; other runs were not explored");
    let within = |kibibytes: u64| ask_within("correct", &goals, Bounds { bytes: kibibytes << 10, ..Bounds::NONE }).ok();
    let cut_short: Vec<Answer> = (1..100)
        .filter_map(|step| within(8 * step))
        .filter(|answer| answer.progress.unique < whole.progress.unique)
        .collect();
    assert!(!cut_short.is_empty() && cut_short.iter().all(Answer::inconclusive));
}

#[test]
fn an_inconclusive_search_reports_its_goal_and_bound() {
    let error =
        ask_within("correct", &["committed=1"], Bounds { states: 2, ..Bounds::NONE }).expect_err("too few states");
    assert_eq!(error, AskError::Inconclusive { goal: "committed=1".to_owned(), reason: StopReason::States });
    assert_eq!(
        error.to_string(),
        "inconclusive: the bound on states was reached before a state was found in which committed=1"
    );
}
