//! Tests the challenges in `www/challenges`, in which a student must steer a run to a goal. Each reference solution
//! must reach the goal, an untouched run must not, and the checker must confirm each challenge marked as impossible.

use super::{challenge, challenges};
use consensus_engine::learning::challenge::{Challenge, Solution};
use consensus_engine::learning::grade::grade_claim;
use consensus_engine::learning::{Grade, grade};
use consensus_simulation::scenario::Recording;

fn reasons_text(grade: &Grade) -> String {
    grade.reasons.iter().map(|reason| reason.sentence.as_str()).collect::<Vec<_>>().join(" ")
}

/// Asserts that `find_problem` returns `None` for every challenge, and reports all problems at once.
fn check_each_challenge(find_problem: impl Fn(&Challenge) -> Option<String>) {
    let problems: Vec<_> = challenges()
        .iter()
        .filter_map(|challenge| Some(format!("{}: {}", challenge.id, find_problem(challenge)?)))
        .collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn every_reference_solution_meets_its_challenge() {
    check_each_challenge(|challenge| match challenge.solution {
        Solution::Impossible { .. } => None,
        Solution::Steps(_) => match challenge.solved() {
            Ok(recording) => Some(reasons_text(&grade(challenge, &recording))).filter(|why| !why.is_empty()),
            Err(why) => Some(why.to_string()),
        },
    });
}

#[test]
fn an_untouched_run_meets_no_challenge() {
    check_each_challenge(|challenge| {
        let recording = Recording::new(challenge.scenario.clone());
        grade(challenge, &recording).met.then(|| "it is met without a person".to_owned())
    });
}

#[test]
fn the_solution_of_a_broken_variant_fails_on_the_correct_protocol() {
    let mut broken = 0;
    for mut challenge in challenges().into_iter().filter(|challenge| challenge.scenario.variant != "correct") {
        let scenario = Challenge::on_correct_protocol(challenge.solved().expect("a solution"));
        challenge.scenario = scenario.unwrap_or_else(|why| panic!("{}: {why}", challenge.id));
        let grade = grade(&challenge, &Recording::new(challenge.scenario.clone()));
        assert!(reasons_text(&grade).contains("The goal is not reached"), "{}: {}", challenge.id, reasons_text(&grade));
        broken += 1;
    }
    assert!(broken >= 16, "{broken}");
}

#[test]
fn impossible_challenges_are_exhausted_within_their_bounds() {
    let mut impossible = 0;
    for challenge in challenges() {
        if matches!(challenge.solution, Solution::Impossible { .. }) {
            let grade = grade_claim(&challenge, 2).unwrap_or_else(|why| panic!("{}: {why}", challenge.id));
            assert!(grade.met, "{}: {}", challenge.id, reasons_text(&grade));
            impossible += 1;
        }
    }
    assert_eq!(impossible, 4);
}

/// The checker must find the violation in a broken variant; otherwise an exhaustive search would prove nothing.
#[test]
fn the_checker_refutes_a_false_claim() {
    let mut challenge = challenge("two-decisions-in-paxos");
    challenge.scenario.variant = "own-value";
    let grade = grade_claim(&challenge, 2).expect("an answer");
    assert_eq!(reasons_text(&grade), "The checker found a run that reaches the goal.");
}
