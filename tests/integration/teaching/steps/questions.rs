//! Tests the questions that the lesson editor suggests for a moment of a run.

use crate::steps::lecturer::{at_some_moment, events, player};
use consensus_engine::evaluation;
use consensus_engine::learning::Lesson;
use consensus_engine::learning::lesson::{Answer, Answers, Exercise};
use consensus_engine::session::Session;
use consensus_presentation::player::Player;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Model, Verb, library};
use consensus_teaching::authoring::steps::questions::{Offer, Proposal};
use consensus_teaching::authoring::steps::{lesson, texts, words};
use consensus_teaching::authoring::{Draft, Kind};
use consensus_views::setup;
use std::collections::{BTreeMap, BTreeSet};
use test_support::cases::cases;
use test_support::effort::TestEffort;

fn proposals(page: &Player) -> Vec<Proposal> {
    Offer::at(page.session(), page.shown()).unwrap().questions
}

/// Returns the phrase that identifies a question's template, regardless of its numbers and names.
fn template(ask: &str) -> String {
    let phrases = ["next to become", "take over", "act as", "new commands", "which nodes have", "value is decided"];
    let more = ["the first to", "the next to", "these messages", "lists", "safety properties"];
    phrases.into_iter().chain(more).find(|phrase| ask.contains(phrase)).unwrap_or_else(|| panic!("{ask}")).to_owned()
}

#[test]
fn lessons_from_random_moments_open_there_and_accept_the_proposed_answers() {
    let (mut answers_by_template, mut protocols) = (BTreeMap::<String, Vec<Answer>>::new(), BTreeSet::new());
    let (mut rejected, mut moved, mut late, mut without_question, mut manual) = (0, 0, 0, 0, 0);
    let effort = TestEffort::new(160, 300).overridden_by("RUNS");
    for case in cases(effort.seeds()) {
        let seed = case.seed;
        let page = at_some_moment(case);
        let (session, seen) = (page.session(), page.session().world());
        let Ok(Offer { questions: proposed, text_alone, late_by, realigned, .. }) = Offer::at(session, page.shown())
        else {
            rejected += 1;
            continue;
        };
        let mut file = lesson::new(text_alone, seed);
        proposed.iter().for_each(|proposal| _ = lesson::add(&mut file, proposal.step.clone()));
        assert_eq!(texts::lesson_mistake(&file), None, "seed {seed}");
        let lesson = Lesson::from_json(&Draft::new(Kind::Lesson, file).text().unwrap()).unwrap();
        assert_eq!(lesson.check(), Ok(()), "seed {seed}");

        moved += usize::from(realigned.is_some());
        let mut original = Session::open(realigned.unwrap_or_else(|| session.recording())).unwrap();
        assert_eq!(original.interventions().len(), session.interventions().len(), "seed {seed}");
        assert_eq!(original.world().interventions().len(), seen.interventions().len(), "seed {seed}");
        let opened = lesson.open(0).unwrap().unwrap();
        original.seek(original.world().events() + late_by);
        assert_eq!(events(opened.world()), events(original.world()), "seed {seed}");
        late += usize::from(late_by > 0);
        without_question += usize::from(proposed.is_empty());
        manual += usize::from(seen.network().manual() && !proposed.is_empty());

        for (index, proposal) in (1..).zip(&proposed) {
            let (step, context) = (&lesson.steps[index], format!("seed {seed}: {}", proposal.ask));
            let Exercise::Question(question) = &step.exercise else { panic!("{context}") };
            // Run until the question is judged, as a student's page does.
            let mut student = player(session.scenario());
            student.take(lesson.open(index).unwrap().unwrap());
            assert_eq!(student.session().world().events(), opened.world().events(), "{context}");
            student.watch(vec![question.until.clone()]);
            assert_eq!(student.view().held, [false], "{context}");
            student.skip_until_conditions_hold();
            assert_eq!(student.view().held, [true], "{context}");
            let judged = student.session().world();
            assert_eq!(question.right_answers(judged), std::slice::from_ref(&proposal.answer), "{context}");
            assert_eq!(question.judge(&proposal.answer, judged).unwrap().text, proposal.reply, "{context}");
            original.seek(judged.events());
            assert_eq!(events(judged), events(original.world()), "{context}");

            // Only a prediction that a state lasts may be true already.
            let template = template(&proposal.ask);
            let right = match (&question.answers, &proposal.answer) {
                (Answers::Node { right, .. }, Answer::Nodes(nodes)) => &right[nodes[0].index()],
                (Answers::Choices(choices), Answer::Choice(index)) => &choices[*index].right,
                _ => panic!("{context}"),
            };
            let lasts = ["No node", "No value", "None", "No safety", "Some nodes", "They agree"];
            let may_last = template != "act as" && lasts.iter().any(|prefix| proposal.right.starts_with(prefix));
            assert!(may_last || !evaluation::holds(right, opened.world()), "{context}");
            answers_by_template.entry(template).or_default().push(proposal.answer.clone());
            protocols.insert(seen.scenario().protocol.id);
            if std::env::var_os("SHOW").is_some() {
                println!("{seed}\t{}\t{}\t{}\t{}", step.text, proposal.ask, proposal.right, proposal.reply);
            }
        }
    }
    let all = cases(effort.seeds()).count();
    println!(
        "of {all}: {rejected} refused, {moved} realigned, {late} late, {without_question} without a question, {manual} by hand"
    );
    assert!(
        rejected * 25 <= all
            && moved * 5 <= all
            && late * 7 <= all
            && without_question * 5 <= all
            && manual * 10 >= all
    );
    assert_eq!(
        (protocols.len(), answers_by_template.len()),
        (registry::ALL.len(), 11),
        "{:?}",
        answers_by_template.keys()
    );
    for (template, answers) in answers_by_template {
        let max_count =
            answers.iter().map(|answer| answers.iter().filter(|other| *other == answer).count()).max().unwrap();
        assert!(
            max_count * 6 <= answers.len() * 5,
            "{template}: {max_count} of {} right answers are in one place",
            answers.len()
        );
    }
}

fn opening_run() -> Player {
    let mut page = player(&setup::opening());
    page.run_to(setup::OPENING_US);
    page
}

fn leader(page: &Player) -> NodeId {
    page.session().world().leaderships().last().unwrap().node
}

#[test]
fn after_the_crash_of_the_leader_the_first_question_asks_for_the_next_one() {
    let mut page = opening_run();
    let crashed = leader(&page);
    page.act(Action::Step(Verb::Crash { node: crashed }));
    let first = proposals(&page).remove(0);
    assert_eq!(first.step["text"], format!("This is Raft on five nodes. {crashed} has crashed."));
    page.back();
    assert_eq!(proposals(&page)[0].step["text"], format!("This is Raft on five nodes. Next, {crashed} will crash."));
    page.run_to(setup::OPENING_US + 2_000_000);
    assert_eq!((&*first.ask, &first.right), ("Which node is the next to become leader?", &leader(&page).to_string()));
    assert!(first.reply.starts_with(&format!("{} becomes leader in term 2 after ", first.right)), "{}", first.reply);
}

#[test]
fn paxos_asks_for_its_value_only_until_the_stage_shows_it_as_chosen() {
    let mut page = player(&setup::run_of(registry::find("paxos").unwrap(), Model::Synchronous, 3, 1));
    let mut chosen_but_unknown = 0;
    while page.session().world().max_delivered_index() == 0 {
        let is_chosen = format!("{:?}", page.view().picture).contains("chosen: true");
        assert_eq!(proposals(&page).iter().any(|proposal| proposal.ask.contains("Which value")), !is_chosen);
        chosen_but_unknown += usize::from(is_chosen);
        page.step();
    }
    assert!(chosen_but_unknown > 0);
}

#[test]
fn a_broken_variant_asks_for_the_property_that_it_violates() {
    let mut page = player(&library::find("raft-commit-older-term").unwrap().try_scenario().unwrap());
    let asked = proposals(&page).pop().unwrap();
    page.run_to(u64::MAX);
    assert_eq!(asked.right, page.session().world().monitor().violated().unwrap().name);
}

fn asks(page: &Player) -> Vec<String> {
    proposals(page).into_iter().map(|proposal| proposal.ask).collect()
}

#[test]
fn no_question_asks_for_the_first_of_simultaneous_decisions() {
    let mut scenario = library::find("floodset-one-round-less").unwrap().try_scenario().unwrap();
    let asked = asks(&player(&scenario));
    assert!(!asked.is_empty() && asked.iter().all(|ask| !ask.contains("decide")), "{asked:?}");

    // Without the crash, all nodes decide one value together.
    scenario.script.pop();
    let value = proposals(&player(&scenario)).remove(0);
    assert_eq!(value.ask, "Which value is decided in this run?");
    assert!(value.reply.starts_with("n0, n1 and n2 decide “"), "{}", value.reply);
}

#[test]
fn no_node_is_the_first_to_decide_after_another_one_has_decided() {
    let mut page = player(&library::find("paxos-own-value").unwrap().try_scenario().unwrap());
    while page.session().world().max_delivered_index() == 0 {
        page.step();
    }
    while page.session().world().monitor().violated().is_none() {
        assert!(asks(&page).iter().all(|ask| !ask.contains("first to decide")), "{:?}", asks(&page));
        page.step();
    }
}

#[test]
fn the_first_beats_of_paxos_and_the_broadcasts_offer_several_questions() {
    for protocol in
        registry::ALL.iter().filter(|protocol| protocol.id == "paxos" || protocol.problem == Problem::Broadcast)
    {
        let mut page = player(&setup::with_protocol(&setup::opening(), protocol));
        let mut counts = Vec::new();
        for _ in 0..8 {
            counts.push(proposals(&page).len());
            page.next_stop();
        }
        assert!(
            counts.iter().all(|count| *count >= 1) && counts.iter().sum::<usize>() >= 20,
            "{} {counts:?}",
            protocol.id
        );
    }
}

#[test]
fn a_run_that_no_scenario_can_hold_is_rejected_with_its_cause() {
    let mut page = opening_run();
    while page.session().world().in_flight().next().is_none() {
        page.step();
    }
    let id = page.session().world().in_flight().next().unwrap().1.id;
    for (action, expected) in [
        (Action::TakeOver { seed: 1 }, words::TAKEN_OVER),
        (Action::HoldMessage { id }, words::HELD),
        (Action::DeliverMessage { id }, words::DELIVERED_EARLY),
    ] {
        assert!(page.act(action));
        assert_eq!(
            Offer::at(page.session(), page.shown()).map_err(|error| error.to_string()).err().as_deref(),
            Some(expected)
        );
        page.undo();
    }
}
