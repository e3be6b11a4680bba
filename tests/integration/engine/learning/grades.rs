//! Tests the reasons that the grader gives when a run fails a challenge. Each reason has a message and, where there is
//! one, the event that caused the failure.

use super::challenge;
use consensus_engine::learning::{Challenge, grade};
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Action, Recording, Verb};

/// Runs a challenge for one second, performs the actions in `verbs`, and returns the recording of the finished run.
fn run_with_actions(challenge: &Challenge, verbs: &[Verb]) -> Recording {
    let mut session = Session::try_new(challenge.scenario.clone()).expect("a run");
    session.play(1_000_000, u32::MAX);
    for verb in verbs {
        assert!(session.perform(verb.clone()), "{verb:?} has no effect");
    }
    session.run();
    session.recording()
}

/// Returns each reason why `recording` fails the challenge: its message, and whether it refers to an event.
fn reasons(challenge: &Challenge, recording: &Recording) -> Vec<(String, bool)> {
    let grade = grade(challenge, recording);
    assert_eq!(grade.met, grade.reasons.is_empty());
    grade.reasons.into_iter().map(|reason| (reason.sentence, reason.event.is_some())).collect()
}

const LEADER: NodeId = consensus_simulation::scenario::LEADER;

#[test]
fn the_reference_solution_has_no_reasons() {
    let challenge = challenge("unseat-a-leader");
    let recording = challenge.solved().expect("a solution");
    assert_eq!(reasons(&challenge, &recording), []);
    assert_eq!(grade(&challenge, &recording).interventions, 1);
}

#[test]
fn a_run_of_another_scenario_does_not_count() {
    let challenge = challenge("unseat-a-leader");
    let mut recording = challenge.solved().expect("a solution");
    recording.scenario.seed += 1;
    let expected = "The run does not belong to the challenge “Unseat a leader”: the field “seed” differs.".to_owned();
    assert_eq!(reasons(&challenge, &recording), [(expected, false)]);
}

#[test]
fn texts_and_a_later_end_do_not_matter() {
    let challenge = challenge("unseat-a-leader");
    let mut recording = challenge.solved().expect("a solution");
    recording.scenario.title = "My solution".to_owned();
    recording.scenario.opens_at_us = Some(5);
    recording.scenario.stop.at_us = recording.scenario.stop.at_us.map(|at| at + 1000);
    assert_eq!(reasons(&challenge, &recording), []);
    recording.scenario.stop.at_us = Some(4_000_000);
    let expected = "The run does not belong to the challenge “Unseat a leader”: the field “stop” differs.".to_owned();
    assert_eq!(reasons(&challenge, &recording), [(expected, false)]);
}

#[test]
fn a_node_that_notices_a_difference_is_named() {
    let challenge = challenge("alive-but-silent");
    let reasons_after = |verb| {
        let mut session = challenge.open().expect("a run");
        assert!(session.perform(verb));
        assert!(session.run_until(challenge.goal.clone()));
        reasons(&challenge, &session.recording())
    };
    assert_eq!(reasons_after(Verb::Pause { node: NodeId(4) }), []);
    let late = reasons_after(Verb::Slow { node: NodeId(4), by_us: 250_000 });
    let [(message, true)] = &late[..] else { panic!("{late:?}") };
    let expected =
        "n1 can tell this run from the other one: at 2196 ms, n1 receives RequestVote from n3 here and not there.";
    assert_eq!(message, expected);
}

#[test]
fn a_verb_that_is_not_allowed_does_not_count() {
    let challenge = challenge("unseat-a-leader");
    let recording = run_with_actions(&challenge, &[Verb::Crash { node: LEADER }]);
    let message = "Intervention 1 does not count: crash is not allowed in this challenge; allowed: slow, delay.";
    assert_eq!(reasons(&challenge, &recording), [(message.to_owned(), true)]);
}

#[test]
fn a_limit_counts_only_what_is_limited() {
    let challenge = challenge("done-without-an-answer");
    let crash = Action::Step(Verb::Crash { node: NodeId(0) });
    assert_eq!(challenge.rejection(&crash, &[]), None);
    let recording = challenge.solved().expect("a solution");
    let interventions = &recording.interventions;
    let message = "the limit of this challenge is reached: crashes, 1 of 1";
    assert_eq!(challenge.rejection(&crash, interventions).as_deref(), Some(message));
    assert_eq!(challenge.rejection(&Action::Step(Verb::Settle), interventions), None);
    let counters = challenge.counters(interventions);
    assert_eq!(
        counters.iter().map(|counter| (counter.name, counter.used, counter.max)).collect::<Vec<_>>(),
        [("crashes", 1, 1)]
    );
}

#[test]
fn a_late_message_does_not_count() {
    let challenge = challenge("unseat-a-leader");
    // Each slowdown is within the limit, but a message between the two nodes is late twice.
    let slow = |node| Verb::Slow { node: NodeId(node), by_us: 900_000 };
    let recording = run_with_actions(&challenge, &[slow(0), slow(1), slow(2)]);
    let all_reasons = reasons(&challenge, &recording);
    let late = all_reasons.iter().find(|(message, _)| message.contains("was in flight for"));
    let (message, has_event) = late.unwrap_or_else(|| panic!("{all_reasons:?}"));
    assert!(message.ends_with("at most 1000 ms are allowed."), "{message}");
    assert!(has_event);
    let action = Action::Step(Verb::Slow { node: NodeId(0), by_us: 1_001_000 });
    let message = "a message can be in flight for at most 1000 ms in this challenge";
    assert_eq!(challenge.rejection(&action, &[]).as_deref(), Some(message));
}

#[test]
fn a_broken_assumption_does_not_count() {
    let mut challenge = challenge("unseat-a-leader");
    challenge.allow.push("crash");
    challenge.allow.push("restart");
    challenge.keep.push(consensus_simulation::properties::Assumption::StableStorage);
    let recording = run_with_actions(
        &challenge,
        &[Verb::Crash { node: NodeId(0) }, Verb::Restart { node: NodeId(0), disk_lost: true }],
    );
    let all_reasons = reasons(&challenge, &recording);
    assert!(all_reasons.iter().any(|(message, _)| message.starts_with("An assumption is broken")), "{all_reasons:?}");
}

#[test]
fn a_goal_that_is_missed_is_named() {
    let challenge = challenge("unseat-a-leader");
    let message = "The goal is not reached. It requires that n0 leads or n2 leads. When the run stops at 5000 ms, n1 \
                    leads in term 1.";
    assert_eq!(reasons(&challenge, &run_with_actions(&challenge, &[])), [(message.to_owned(), true)]);
}
