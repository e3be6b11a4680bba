//! Tests challenges and lessons whose conditions depend on time, such as the goal "no leader for 5 s".

use consensus_engine::learning::{Challenge, Lesson, grade};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::{Recording, Verb, link};
use serde_json::{Value, json};

/// Parses the fixture challenge, whose goal is 5 s without a leader, after applying `change` to its JSON.
fn modified_challenge(change: impl FnOnce(&mut Value)) -> Result<Challenge, String> {
    let mut file = serde_json::from_str(include_str!("cases/goal-for-5s.json")).unwrap();
    change(&mut file);
    Challenge::from_json(&file.to_string()).map_err(|error| error.to_string())
}

#[test]
fn a_student_who_starts_late_meets_a_goal_with_a_duration() {
    let challenge = modified_challenge(|_| ()).unwrap();
    assert!(grade(&challenge, &challenge.solved().unwrap()).met);
    let (late, _) = link::decode(include_str!("cases/late-student-link.txt").trim()).unwrap();
    assert_eq!(grade(&challenge.with_seed(late.scenario.seed), &late).reasons, []);
}

#[test]
fn a_missed_duration_reports_the_longest_interval_and_its_end() {
    let challenge = modified_challenge(|_| ()).unwrap();
    let mut session = challenge.open().unwrap();
    let groups = NodeId::all(5).map(|node| NodeSet::from_iter([node])).collect();
    assert!(session.perform(Verb::Partition { groups }));
    session.advance(4_500_000);
    assert!(session.perform(Verb::Heal));
    session.run();
    let [first, second] = session.world().leaderships().iter().collect::<Vec<_>>()[..] else { panic!("two leaders") };
    let seconds = |us: u64| (us / 10_000) as f64 / 100.0;
    let (from, length) = (seconds(first.to.unwrap()), seconds(second.from - first.to.unwrap()));
    let expected = format!(
        "The goal is not reached. The longest time without a leader was {length} s, from {from} s until {} became the leader; \
         the goal is 5 s.",
        second.node
    );
    assert_eq!(grade(&challenge, &session.recording()).reasons[0].sentence, expected);
}

#[test]
fn the_time_before_the_student_takes_over_does_not_count() {
    // The first election takes longer than this.
    let challenge = modified_challenge(|file| file["goal"]["for_ms"] = json!(100)).unwrap();
    let mut waiting = Recording::new(challenge.scenario.clone());
    // A student can edit the opening time in a link, so the grader must not rely on it.
    waiting.scenario.opens_at_us = None;
    let expected = "The goal is not reached. There was no time without a leader; the goal is 100 ms.";
    assert_eq!(grade(&challenge, &waiting).reasons[0].sentence, expected);
    let error = modified_challenge(|file| file["goal"]["to_ms"] = json!(5500)).unwrap_err();
    assert_eq!(error, "goal: for_ms does not fit between the opening at 1000 ms and to_ms");
}

#[test]
fn a_lesson_runs_until_a_time() {
    Lesson::from_json(include_str!("cases/lesson-until-time.json")).unwrap().check().unwrap();
}

#[test]
fn a_crash_one_microsecond_before_a_deadline_is_in_time() {
    let before = json!({"all": [{"not": {"at_ms": 3000}}, {"crashes": 1}]});
    let reasons = |goal: &Value, at_us: u64| {
        let challenge =
            modified_challenge(|file| (file["goal"], file["allow"]) = (goal.clone(), json!(["crash"]))).unwrap();
        let mut session = challenge.open().unwrap();
        session.advance(at_us);
        assert!(session.perform(Verb::Crash { node: NodeId(0) }));
        let recording = Recording { cursor: Some(session.world().events().into()), ..session.recording() };
        grade(&challenge, &recording).reasons.into_iter().map(|reason| reason.sentence).collect::<String>()
    };
    let once = json!({"once": before});
    assert_eq!([reasons(&once, 2_999_999), reasons(&before, 2_999_999)], ["", ""]);
    let both = "the run has not reached 3 s and one crash has happened";
    assert_eq!(
        reasons(&once, 3_500_000),
        format!(
            "The goal is not reached. It requires that at some point, {both}, but there is no moment at which {both}."
        )
    );
}

#[test]
fn an_action_before_the_student_takes_over_counts_in_no_part_of_a_goal() {
    for combinator in ["all", "any"] {
        let challenge =
            modified_challenge(|file| file["goal"] = json!({combinator: [file["goal"], {"crashes": 0}]})).unwrap();
        assert!(grade(&challenge, &challenge.solved().unwrap()).met);
        let mut session = consensus_engine::session::Session::try_new(challenge.scenario.clone()).unwrap();
        session.advance(1000);
        assert!(
            session
                .perform(Verb::Partition { groups: NodeId::all(5).map(|node| NodeSet::from_iter([node])).collect() })
        );
        session.run();
        let reasons = grade(&challenge, &session.recording()).reasons;
        assert!(
            reasons.iter().any(|reason| reason.sentence.contains("moves begin at 1000 ms")),
            "{combinator}: {reasons:?}"
        );
    }
}
