//! Tests that the headline (the text above the nodes) reports the most important fact of a situation, and suggests an
//! action that demonstrates the protocol.

use crate::claims::known_cases::{assert_says, view};
use consensus_engine::session::Session;
use consensus_narration::headline::{Headline, Suggestion, Try};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Model, Scenario, Verb, library};
use consensus_simulation::simulation::{Event, EventKind};
use consensus_views::setup;

/// Returns a shipped run without its title, which would replace the generated headline.
fn untitled(name: &str) -> Session {
    let scenario = library::find(name).unwrap().try_scenario().unwrap();
    Session::try_new(Scenario { title: String::new(), ..scenario }).unwrap()
}

/// Runs a scenario for three seconds, and returns it with its latest leader.
fn run_with_leader(scenario: Scenario) -> (Session, NodeId) {
    let mut session = Session::try_new(scenario).unwrap();
    session.advance(3_000_000);
    let leader = session.world().leaderships().last().unwrap().node;
    (session, leader)
}

fn suggestion(session: &mut Session) -> Try {
    view(session).headline.suggestions.first().cloned().unwrap().what
}

#[test]
fn a_node_that_returns_with_a_newer_term_deposes_the_leader() {
    let (mut session, leader) = run_with_leader(setup::opening());
    let cut_off = NodeId((leader.0 + 1) % 5);
    session.perform(Verb::Partition { groups: vec![NodeSet::from_iter([cut_off])] });
    session.advance(6_000_000);
    session.perform(Verb::Heal);
    while session.world().leadership(leader).is_some() {
        assert!(session.step());
    }
    assert_says(&mut session, &[&format!("{leader} steps down"), "No node leads."], &[]);
}

#[test]
fn a_crashed_leader_has_not_stepped_down() {
    let (mut session, leader) = run_with_leader(setup::opening());
    // Crash the leader at the instant at which it receives a message.
    let hears = |event: &Event| event.kind == EventKind::Arrive && event.node == leader;
    while !session.world().trace().events.last().is_some_and(hears) {
        assert!(session.step());
    }
    session.perform(Verb::Crash { node: leader });
    while session.world().leaderships().last().unwrap().node == leader {
        assert_says(&mut session, &[&format!("{leader} is down.")], &["steps down"]);
        assert!(session.step());
    }
}

#[test]
fn a_node_without_its_log_takes_no_part() {
    let (mut session, leader) = run_with_leader(setup::run_of(registry::find("vr").unwrap(), Model::Synchronous, 5, 1));
    let backups: Vec<NodeId> = NodeId::all(5).filter(|node| *node != leader).collect();
    session.perform(Verb::Crash { node: backups[0] });
    session.perform(Verb::Crash { node: backups[1] });
    session.perform(Verb::Restart { node: backups[1], disk_lost: false });
    assert_says(&mut session, &["n2 is recovering, and cannot vote yet."], &[]);
    session.perform(Verb::Crash { node: backups[2] });
    let crash = session.world().events() - 1;
    for node in &backups[..3] {
        session.perform(Verb::Restart { node: *node, disk_lost: false });
    }
    assert_says(&mut session, &["Too few nodes still have the log"], &[]);
    assert_eq!(suggestion(&mut session), Try::Seek(crash));
}

#[test]
fn the_tour_waits_for_a_replica_to_recover_before_it_cuts_the_network() {
    let (mut session, _) = run_with_leader(setup::run_of(registry::find("vr").unwrap(), Model::Synchronous, 5, 1));
    let mut labels = Vec::new();
    while labels.last().is_none_or(|label: &String| !label.to_lowercase().contains("create a partition")) {
        let first = view(&mut session).headline.suggestions.first().cloned();
        if let Some(Suggestion { label, what: Try::Act(actions) }) = first {
            assert!(actions.into_iter().all(|action| session.act(action)));
            labels.push(label);
        }
        assert!(session.step() && session.world().now() < 10_000_000, "{labels:?}");
    }
    assert_eq!(labels, ["Crash the primary", "Restart n0", "Create a partition"]);
    let before = session.world().max_delivered_index();
    session.advance(session.world().now() + 3_000_000);
    assert!(session.world().max_delivered_index() > before + 2, "the larger side goes on");
}

#[test]
fn a_quorum_counts_members_only() {
    let scenario = r#"{"version": 1, "protocol": "raft", "nodes": 4, "settings": {"initial_members": 3},
        "network": {"model": "partially-synchronous"}, "stop": {"at_ms": 20000}}"#;
    assert_says(&mut run_with_leader(Scenario::try_from_json(scenario).unwrap()).0, &["two of three nodes"], &["four"]);
}

#[test]
fn a_command_of_an_earlier_term_waits_for_a_new_one() {
    let scenario = library::bug("raft", "commit-older-term").unwrap().try_scenario().unwrap();
    let mut session = Session::try_new(Scenario { variant: "correct", title: String::new(), ..scenario }).unwrap();
    session.run();
    assert_says(&mut session, &["is of an older term, so n4 commits it only together with a new one."], &[]);
}

#[test]
fn each_network_is_named_as_a_cause() {
    for id in ["raft", "multi-paxos", "zab", "vr"] {
        let run =
            |model| setup::with_model(&setup::with_protocol(&setup::opening(), registry::find(id).unwrap()), model);
        for (model, start, stalls) in [
            (Model::PartiallySynchronous, "Make the network unstable", "with timely messages"),
            (Model::Asynchronous, "Add an adversary", "with no adversary"),
        ] {
            let mut session = Session::try_new(run(model)).unwrap();
            session.advance(12_000_000);
            let follow = |session: &mut Session, label: Option<&str>| {
                let suggestions = view(session).headline.suggestions.clone();
                let chosen = suggestions
                    .into_iter()
                    .take(2)
                    .find(|suggestion| label.is_none_or(|label| suggestion.label == label));
                let Try::Act(actions) = chosen.expect(id).what else { panic!("{id}: no step") };
                assert!(actions.into_iter().all(|action| session.act(action)));
            };
            let until = |session: &mut Session, is_done: &dyn Fn(&Headline) -> bool| {
                let limit = session.world().now() + 20_000_000;
                while !is_done(&view(session).headline) {
                    assert!(session.world().now() < limit, "{id}: {}", view(session).headline.text());
                    session.play(u64::MAX, 10);
                }
            };
            follow(&mut session, Some(start));
            until(&mut session, &|headline| headline.text().contains(stalls));
            follow(&mut session, None);
            until(&mut session, &|headline| headline.stall.is_none() && headline.text().contains(" leads "));
        }
    }
}

#[test]
fn one_proposer_ends_the_run_of_the_adversary() {
    let mut session = untitled("paxos-adversary");
    session.seek(400);
    assert_says(&mut session, &["No node has decided.", "An adversary picks each event"], &[]);
    let Try::ActAt(event, actions) = suggestion(&mut session) else { panic!("no way out") };
    session.seek(event);
    assert!(actions.into_iter().all(|action| session.act(action)));
    session.run();
    assert_says(&mut session, &["n0, n1 and n2 have decided red."], &[]);
}

#[test]
fn a_run_without_a_decision_says_why_it_stops() {
    let mut session = untitled("paxos-adversary");
    session.run();
    assert_says(&mut session, &["The run stops here, at its limit of 12,000 events."], &[]);
}

#[test]
fn an_expectation_that_fails_is_the_headline() {
    let scenario = r#"{"version": 1, "protocol": "raft", "nodes": 3, "network": {"model": "partially-synchronous"},
        "script": [{"at_ms": 5000, "do": "expect", "that": {"node": 0, "delivered": "x"}}], "stop": {"at_ms": 6000}}"#;
    let mut session = Session::try_new(Scenario::try_from_json(scenario).unwrap()).unwrap();
    session.run();
    assert_says(&mut session, &["This is not what the scenario expects.", "at 5000 ms: n0 has delivered x"], &[]);
}

#[test]
fn each_protocol_suggests_what_shows_its_point() {
    let at_end = |name: &str| {
        let mut session = untitled(name);
        session.run();
        suggestion(&mut session)
    };
    assert_eq!(at_end("floodset-rounds"), Try::BreakRule("one-round-less", 0));
    assert_eq!(at_end("ben-or-coin"), Try::NextSeed);
    assert_eq!(at_end("paxos-one-value"), Try::Open("paxos-adversary"));
}
