//! Tests lessons and challenges in progress: pages, hints, solutions and *dead ends*, the states from which the goal
//! can no longer be reached.

use consensus_engine::evaluation::holds;
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::learning::{Challenge, Lesson, solution};
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Scenario;
use consensus_teaching::learning::course::{Activity, Why, pages};
use consensus_teaching::learning::help::{Helped, Offer, moves};
use consensus_teaching::learning::rejection;
use consensus_teaching::learning::right_answer::RightAnswer;
use consensus_views::protocols::broadcast::held_back;
use serde_json::{Value, json};
use std::path::Path;
use std::rc::Rc;

fn files(folder: &str) -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www").join(folder);
    let paths = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.filter(|path| !path.ends_with("collection.json")).map(|path| std::fs::read_to_string(path).unwrap()).collect()
}

pub(crate) fn lessons() -> Vec<Rc<Lesson>> {
    files("lessons").iter().map(|text| Rc::new(Lesson::from_json(text).unwrap())).collect()
}

/// Returns every challenge and every step with tasks, each under the id of its file.
fn activities() -> Vec<(String, Activity)> {
    let challenges = files("challenges").into_iter().map(|text| Rc::new(Challenge::from_json(&text).unwrap()));
    let mut all: Vec<_> = challenges.map(|challenge| (challenge.id.clone(), Activity::challenge(challenge))).collect();
    for lesson in lessons() {
        let tasks =
            (0..lesson.steps.len()).filter(|step| matches!(lesson.steps[*step].exercise, Exercise::Tasks { .. }));
        all.extend(tasks.map(|step| (lesson.id.clone(), Activity::lesson(lesson.clone(), step))));
    }
    all
}

fn activity(id: &str) -> Activity {
    activities().into_iter().find(|(activity_id, _)| activity_id == id).unwrap().1
}

fn opening(activity: &Activity) -> Session {
    match activity {
        Activity::Lesson(progress) => progress.lesson.open(progress.step).unwrap().unwrap(),
        Activity::Challenge(attempt) => attempt.challenge.open().unwrap(),
    }
}

/// Returns the dead end at the cursor. `held` remembers the tasks that were done.
fn dead_end(activity: &Activity, session: &Session, held: &mut Vec<bool>) -> Option<String> {
    let awaited = activity.awaited();
    held.resize(awaited.len(), false);
    for (held, condition) in held.iter_mut().zip(&awaited) {
        *held = *held || holds(condition, session.world());
    }
    activity.dead_end(session.world(), held)
}

/// Plays a learner's `steps`, runs for another `then_ms`, and returns the explanation of the dead end, if any.
fn dead_end_after(id: &str, steps: Value, then_ms: u64) -> Option<String> {
    let activity = activity(id);
    let mut session = opening(&activity);
    let mut script = session.scenario().to_value();
    script["script"] = steps;
    solution::play(&mut session, &Scenario::try_from_json(script.to_string()).unwrap().script).expect(id);
    session.advance(session.world().now() + then_ms * 1000);
    dead_end(&activity, &session, &mut Vec::new())
}

#[test]
fn a_dead_end_names_its_cause() {
    let settle = json!({"do": "settle"});
    let fire = |node| json!({"do": "fire", "node": node, "timer": "Election"});
    let crash = |node| json!({"do": "crash", "node": node});
    for (id, steps, then_ms, cause) in [
        ("the-answer-came-first", json!([settle]), 0, "n3 has already delivered “2+2?” at position 1."),
        ("paxos", json!([settle]), 0, "n0’s promise reported red, so n2 had to propose red."),
        ("second-message-first", json!([settle]), 0, "No message is left to deliver."),
        (
            "winner-of-term-4",
            json!([fire(2), settle]),
            0,
            "n1 is already a follower in term 4, so it can only lead a later one.",
        ),
        ("winner-of-term-4", json!([fire(1), fire(1)]), 0, "n1 is already in term 5."),
        (
            "nobody-leads",
            json!([]),
            1000,
            "The goal requires that no node leads at any time in the first 5 s. At 219 ms, n1 leads in term 1.",
        ),
        ("one-slow-node", json!([]), 5000, "The run has ended before the goal was reached."),
        (
            "how-many-may-crash",
            json!([crash(0), crash(1), crash(2)]),
            0,
            "Two of five nodes are no quorum. Crash fewer.",
        ),
        (
            "same-crash-four-protocols",
            json!([crash(2), crash(3), crash(4)]),
            0,
            "There were more crashes than the 2 that the goal allows.",
        ),
        // Another election can still make n2 lead.
        ("electing-a-leader", json!([settle]), 0, ""),
    ] {
        assert_eq!(dead_end_after(id, steps, then_ms).unwrap_or_default(), cause, "{id}");
    }
}

#[test]
fn a_further_move_does_not_hide_a_dead_end() {
    let settle = json!({"do": "settle"});
    let heartbeat = json!({"do": "fire", "node": 0, "timer": "Heartbeat"});
    for (id, steps, cause) in [
        ("why-consensus", json!([settle, {"do": "crash", "node": 0}]), "A node decided before the crash."),
        ("confirmed-and-then-removed", json!([settle, heartbeat]), "a majority will keep it"),
    ] {
        let message = dead_end_after(id, steps, 0).unwrap_or_default();
        assert!(message.contains(cause), "{id}: {message}");
    }
}

#[test]
fn followers_that_have_removed_a_committed_entry_are_not_a_dead_end() {
    let both = |step: &dyn Fn(u8) -> Value| [step(1), step(2)];
    let entries = |to, skip| json!({"kind": "AppendEntries", "from": 0, "to": to, "skip": skip});
    let steps = [
        both(&|to| json!({"do": "duplicate", "match": entries(to, 0)})),
        both(&|to| json!({"do": "deliver", "match": entries(to, 0), "count": 2})),
        [
            json!({"do": "deliver", "match": {"kind": "AppendEntriesResponse"}, "count": "all"}),
            json!({"do": "fire", "node": 0, "timer": "Heartbeat"}),
        ],
        both(&|to| json!({"do": "deliver", "match": entries(to, 1)})),
    ];
    let steps = steps.into_iter().flatten().chain([json!({"do": "settle"})]).collect();
    assert_eq!(dead_end_after("confirmed-and-then-removed", steps, 0), None);
}

#[test]
fn a_command_that_all_have_but_nobody_has_committed_is_not_a_dead_end() {
    let deliver = |kind, from, to| json!({"do": "deliver", "match": {"kind": kind, "from": from, "to": to}});
    let (entries, answer) = (|to| deliver("AppendEntries", 0, to), |from| deliver("AppendEntriesResponse", from, 0));
    let activity = activity("confirmed-and-then-removed");
    let mut session = opening(&activity);
    let mut scenario = session.scenario().to_value();
    scenario["script"] = json!([entries(1), answer(1), entries(2), answer(2)]);
    let steps = Scenario::try_from_json(scenario.to_string()).unwrap().script;
    solution::play(&mut session, &steps).unwrap();
    // Deliver both at once, so that no message is in flight while both replies to “two” wait for disk writes.
    let with_two: Vec<u32> = session.world().oldest_first(|_| true).map(|(_, flight)| flight.id).collect();
    assert!(with_two.into_iter().all(|id| session.act(consensus_simulation::scenario::Action::DeliverMessage { id })));
    assert_eq!(session.world().in_flight().count(), 0);
    assert_eq!(dead_end(&activity, &session, &mut Vec::new()), None);
}

#[test]
fn every_solution_plays_to_its_goal_without_a_dead_end() {
    let mut played = 0;
    for (id, activity) in activities() {
        let Some(mut session) = activity.solution().unwrap() else { continue };
        let (moves, mut held) = (moves(&session), Vec::new());
        assert_eq!(moves.len(), session.interventions().len(), "{id}");
        assert!(session.world().interventions().is_empty(), "{id} opens before its first step");
        for event in moves.iter().map(|step| step.event).chain([session.head().events()]) {
            session.seek(event);
            // A learner's run has no later steps.
            let mut recording = session.recording();
            recording.interventions.truncate(session.world().interventions().len());
            assert_eq!(dead_end(&activity, &Session::open(recording).unwrap(), &mut held), None, "{id} at {event}");
        }
        assert!(held.iter().all(|held| *held), "{id}: {held:?}");
        played += 1;
    }
    assert!(played >= 60, "{played}");
}

#[test]
fn a_solution_is_a_list_of_instructions() {
    let texts =
        |id| moves(&activity(id).solution().unwrap().unwrap()).into_iter().map(|step| step.text).collect::<Vec<_>>();
    assert_eq!(
        texts("electing-a-leader"),
        [
            "Let the Election timer of n2 fire",
            "Deliver the RequestVote message from n2 to n1",
            "Deliver the RequestVoteResponse message from n1 to n2",
        ]
    );
    assert_eq!(texts("two-leaders-at-once").len(), 1);
    assert!(texts("two-leaders-at-once")[0].ends_with(" s: partition the network: n0 n4 | n1 n2 n3"));
}

#[test]
fn hints_come_one_by_one_and_then_the_solution_unless_it_is_withheld() {
    let activity = activity("majority-is-not-enough");
    let taken = |activity: &Activity, hints| activity.clone().with_help(Helped { hints, watching: false });
    let offers: Vec<_> = (0..=4).filter_map(|hints| taken(&activity, hints).offer()).collect();
    assert_eq!(offers, [Offer::FirstHint, Offer::NextHint, Offer::NextHint, Offer::NextHint, Offer::Solution]);
    assert_eq!(taken(&activity, 2).hints().len(), 2);

    let mut homework = (**activity.challenged().unwrap()).clone();
    homework.help.withhold_solution = true;
    assert_eq!(taken(&Activity::challenge(Rc::new(homework)), 4).offer(), None);

    let Activity::Challenge(watching) = activity.with_help(Helped { hints: 4, watching: true }) else { unreachable!() };
    assert!(!watching.open(), "the author's run is not judged");
}

#[test]
fn only_the_right_reason_or_a_written_one_makes_a_claim() {
    let written = |text: &str| Why::Written(text.to_owned());
    let reasons =
        [Why::Pending, Why::Chosen(1), written("because"), Why::Chosen(0), written("two majorities intersect")];
    assert_eq!(reasons.map(|why| why.suffices()), [false, false, false, true, true]);
}

#[test]
fn every_lesson_ends_with_what_to_remember() {
    for lesson in lessons() {
        let sums_up: Vec<_> =
            (0..pages(&lesson)).filter(|page| Activity::lesson(lesson.clone(), *page).shows_summary()).collect();
        assert_eq!(sums_up, [pages(&lesson) - 1], "{}", lesson.id);

        // If no step offers challenges, the summary gets its own page.
        let mut shorter = (*lesson).clone();
        shorter.steps.retain(|step| !matches!(step.exercise, Exercise::Challenges(_)));
        let last = shorter.steps.len();
        assert_eq!(pages(&shorter), last + 1);
        let activity = Activity::lesson(Rc::new(shorter.clone()), last);
        assert!(
            activity.shows_summary()
                && activity.awaited().is_empty()
                && !activity.awaits_answer()
                && activity.offer().is_none()
        );

        shorter.remember.clear();
        assert_eq!(pages(&shorter), last);
    }
}

#[test]
fn a_rejected_vote_comes_with_its_reason() {
    let mut session = opening(&activity("winner-of-term-4"));
    let mut script = session.scenario().to_value();
    script["script"] = json!([
        {"do": "fire", "node": 1, "timer": "Election"},
        {"do": "deliver", "match": {"kind": "RequestVote", "to": 0}},
        {"do": "deliver", "match": {"kind": "RequestVote", "to": 2}},
    ]);
    let steps = Scenario::try_from_json(script.to_string()).unwrap().script;
    let rejections = steps.chunks(1).map(|step| {
        solution::play(&mut session, step).unwrap();
        rejection::describe(&session)
    });
    let reason = "n0 refused n1: “the candidate's last term 2 is older than mine, 3.”".to_owned();
    assert_eq!(rejections.collect::<Vec<_>>(), [None, Some(reason), None]);
}

#[test]
fn the_first_lesson_rests_while_fifo_broadcast_holds_a_message_back() {
    let lesson = lessons().into_iter().find(|lesson| lesson.id == "the-answer-came-first").unwrap();
    let note = |session: &Session| held_back::note(session.world(), NodeId(1));
    assert_eq!(note(&lesson.open(0).unwrap().unwrap()), None);
    let mut session = lesson.open(1).unwrap().unwrap();
    assert_eq!(note(&session).unwrap(), "Holds back “three”: message 1 from n0 is missing.");
    session.run();
    assert_eq!(note(&session), None);
}

#[test]
fn the_right_answers_of_every_question_are_named() {
    let mut named = Vec::new();
    for lesson in lessons() {
        for (number, step) in lesson.steps.iter().enumerate() {
            let Exercise::Question(question) = &step.exercise else { continue };
            let mut session = lesson.open(number).unwrap().unwrap();
            session.run_until(question.until.clone());
            let right = RightAnswer::of(question, session.world()).expect(&lesson.id);
            named.push(((lesson.id.clone(), number), right));
        }
    }
    let answer_of = |id: &str, step: usize| &named.iter().find(|(key, _)| *key == (id.to_owned(), step)).unwrap().1;
    let choice = answer_of("the-answer-came-first", 0);
    assert_eq!(choice.sentence, "The right answer is: Keeps it for later.");
    assert_eq!([0, 1, 2].map(|number| choice.has_choice(number)), [false, true, false]);
    assert_eq!(
        (answer_of("electing-a-leader", 0).nodes(), &*answer_of("electing-a-leader", 0).sentence),
        (vec![NodeId(1)], "The right answer is: n1.")
    );
    let order = answer_of("viewstamped-replication", 0);
    assert_eq!((order.nodes(), &*order.sentence), (vec![NodeId(2), NodeId(3)], "The right answer is: n2, then n3."));
    assert_eq!(
        ["one", "two", "four"].map(|command| answer_of("what-committed-means", 0).has_command(command)),
        [false, true, false]
    );
    assert_eq!(answer_of("paxos", 5).sentence, "The right answer is: the moment at 0.088 s.");
}
