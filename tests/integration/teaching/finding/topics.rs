//! Tests the topics of the shipped content, and the runs and lessons that glossary terms link to.

use super::{challenges, lessons};
use consensus_engine::learning::Challenge;
use consensus_engine::session::Session;
use consensus_presentation::glossary::{self, ENTRIES};
use consensus_simulation::scenario::library;
use consensus_teaching::learning::course::pages;
use consensus_teaching::practice::{KINDS, Kind};
use consensus_teaching::topics::{self, TOPICS, Topic};

fn ids(topics: Vec<&Topic>) -> Vec<&str> {
    topics.iter().map(|topic| topic.id).collect()
}

#[test]
fn everything_has_a_topic_and_no_topic_is_empty() {
    let of_scenario = |shipped: &library::Shipped| {
        (shipped.stem.to_owned(), topics::of_scenario(shipped.stem, &shipped.try_scenario().unwrap()))
    };
    let scenarios: Vec<_> = library::all().chain(library::BUGS).map(of_scenario).collect();
    let challenges: Vec<_> =
        challenges().iter().map(|challenge| (challenge.id.clone(), topics::of_challenge(challenge))).collect();
    for list in [scenarios, challenges] {
        let without: Vec<_> = list.iter().filter(|(_, topics)| topics.is_empty()).collect();
        assert!(without.is_empty(), "add these to a topic in addons/teaching/src/topics/shipped.rs: {without:?}");
        for topic in TOPICS {
            assert!(list.iter().any(|(_, topics)| topics.contains(&topic)), "{}", topic.id);
        }
    }
    let lessons = lessons();
    for topic in TOPICS {
        assert_eq!(topics::find(topic.id), Some(topic));
        assert!(lessons.iter().any(|lesson| lesson.id == topic.lesson), "{}", topic.id);
    }
    assert!(TOPICS.iter().flat_map(Kind::of).eq(KINDS), "the kinds are listed topic by topic");
}

#[test]
fn a_lecturers_challenge_has_the_topics_of_its_run() {
    let topics_of_copy = |id: &str| {
        let shipped = challenges().into_iter().find(|challenge| challenge.id == id).unwrap();
        ids(topics::of_challenge(&Challenge { id: "week-3".to_owned(), ..shipped }))
    };
    assert_eq!(topics_of_copy("red-first-blue-chosen"), ["paxos"]);
    assert_eq!(topics_of_copy("two-leaders-of-one-term"), ["elections", "recovery"]);
    assert_eq!(topics_of_copy("nobody-leads"), [""; 0]);
}

#[test]
fn every_term_leads_to_a_run_and_to_a_page_that_exist() {
    let lessons = lessons();
    for entry in ENTRIES {
        let example = entry.example();
        let lesson = example.lesson.map(|(id, page)| (lessons.iter().find(|lesson| lesson.id == id).expect(id), page));
        assert!(lesson.is_none_or(|(lesson, page)| page < pages(lesson)), "{}", entry.id);
        let is_product_term = [glossary::Section::Runs, glossary::Section::Testing].contains(&entry.section);
        assert!(lesson.is_some() || is_product_term, "{}", entry.id);
        match example.scenario {
            Some(name) => assert!(library::find(name).is_some(), "{name}"),
            None => assert!(lesson.is_some_and(|(lesson, page)| lesson.open(page).unwrap().is_some()), "{}", entry.id),
        }
    }
}

#[test]
fn a_term_that_opens_a_broken_variant_says_so() {
    let is_silent = |entry: &&glossary::Entry| {
        let example = entry.example();
        let scenario = example.scenario.map(|name| library::find(name).unwrap().try_scenario().unwrap());
        scenario.is_some_and(|scenario| scenario.variant != "correct") && !example.note.contains("variant")
    };
    assert_eq!(ENTRIES.iter().filter(is_silent).map(|entry| entry.id).collect::<Vec<_>>(), [""; 0]);
}

/// Returns the rules applied in the first second after a glossary term's example opens, as "node RULE".
fn rules(term: &str) -> Vec<String> {
    let scenario =
        library::find(glossary::find(term).unwrap().example().scenario.unwrap()).unwrap().try_scenario().unwrap();
    let mut session = Session::try_new(scenario.clone()).unwrap();
    session.advance(scenario.opens_at_us.unwrap());
    let first = session.world().events();
    session.advance(session.world().now() + 1_000_000);
    let steps = (first..session.world().events()).filter_map(|event| session.explain(event));
    let named = |explanation: consensus_engine::session::Explanation| {
        explanation
            .reasons
            .iter()
            .map(|reason| format!("{} {}", explanation.event.node, reason.rule.name))
            .collect::<Vec<_>>()
    };
    steps.flat_map(named).collect()
}

#[test]
fn the_runs_of_pre_vote_and_check_quorum_show_them_at_work() {
    let pre_vote = rules("pre-vote");
    for rule in ["n0 ASK_PRE_VOTES", "n2 PRE_VOTE_HEARS_LEADER", "n0 PRE_VOTE_REFUSED"] {
        assert!(pre_vote.iter().any(|applied| applied == rule), "{rule}");
    }
    assert!(rules("check-quorum").iter().any(|rule| rule == "n1 QUORUM_SILENT"));
}
