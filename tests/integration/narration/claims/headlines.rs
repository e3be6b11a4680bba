//! Tests that the headline (the text above the nodes) reports the most important fact of a situation, and suggests an
//! action that demonstrates the protocol.

use crate::claims::known_cases::{assert_says, view};
use consensus_engine::session::Session;
use consensus_narration::headline::{Suggestion, Try};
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
    view(session).headline.suggestion.clone().unwrap().what
}

#[test]
fn elections_behind_a_partial_cut_are_the_headline() {
    let mut session = untitled("outages/cloudflare-2020");
    while !view(&mut session).headline.title.starts_with("Some links are cut.") {
        assert!(session.step() && session.world().now() < 20_000_000);
    }
    let view = assert_says(&mut session, &["re-election", "suspects a crash"], &[]);
    assert_eq!(view.headline.suggestion.as_ref().unwrap().label, "Heal the network");
}

#[test]
fn a_cut_link_is_not_blamed_for_an_election_that_another_fault_has_caused() {
    for is_paused in [false, true] {
        let (mut session, leader) = run_with_leader(setup::opening());
        let followers: Vec<NodeId> = NodeId::all(5).filter(|node| *node != leader).collect();
        // Every possible successor has a cut link.
        for pair in followers.chunks(2) {
            assert!(session.perform(Verb::Cut { from: pair[0], to: pair[1] }));
            assert!(session.perform(Verb::Cut { from: pair[1], to: pair[0] }));
        }
        session.advance(3_500_000);
        assert!(session.perform(if is_paused { Verb::Pause { node: leader } } else { Verb::Crash { node: leader } }));
        while session.world().leaderships().last().unwrap().node == leader {
            assert!(session.step());
        }
        assert_says(&mut session, &[], &["re-election"]);
    }
}

#[test]
fn a_slowed_node_is_not_counted_as_a_spare_one() {
    for is_slowed in [false, true] {
        let (mut session, leader) = run_with_leader(setup::opening());
        let followers: Vec<NodeId> = NodeId::all(5).filter(|node| *node != leader).collect();
        if is_slowed {
            assert!(session.perform(Verb::Slow { node: followers[0], by_us: 30_000 }));
        }
        let faults = [Verb::Crash { node: followers[1] }, Verb::Cut { from: followers[2], to: followers[3] }];
        for (fault, count) in faults.into_iter().zip(["would survive", "can count on"]) {
            assert!(session.perform(fault));
            let (_, body) = &view(&mut session).headline.lead;
            assert_eq!(body.contains(count), !is_slowed, "{body}");
        }
    }
}

#[test]
fn an_answer_that_was_sent_before_its_question_arrived_is_not_passed_off_as_a_reply() {
    for is_slowed in [false, true] {
        let scenario = setup::run_of(registry::find("causal").unwrap(), Model::Synchronous, 4, 113);
        let mut session = Session::try_new(scenario).unwrap();
        session.advance(50_000);
        if is_slowed {
            assert!(session.perform(Verb::Slow { node: NodeId(0), by_us: 200_000 }));
        }
        session.advance(600_000);
        let view = assert_says(&mut session, &["Causal order holds."], &[]);
        assert_eq!(view.headline.lead.1.contains("is no reply"), is_slowed, "{:?}", view.headline.lead);
    }
}

#[test]
fn a_node_that_returns_with_a_newer_term_is_named_as_the_reason() {
    let (mut session, leader) = run_with_leader(setup::opening());
    let cut_off = NodeId((leader.0 + 1) % 5);
    session.perform(Verb::Partition { groups: vec![NodeSet::from_iter([cut_off])] });
    session.advance(6_000_000);
    session.perform(Verb::Heal);
    assert_says(&mut session, &[&format!("{leader} still leads."), &format!("{cut_off} has moved on to")], &[]);
    while session.world().leadership(leader).is_some() {
        assert!(session.step());
    }
    assert_says(&mut session, &[&format!("{cut_off} is in a newer term"), "stepped down because"], &[]);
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
        assert_says(&mut session, &["has crashed"], &["stepped down", "alive"]);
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
    assert_says(&mut session, &["must first recover the log", "One more crash would leave no quorum."], &[]);
    session.perform(Verb::Crash { node: backups[2] });
    let crash = session.world().events() - 1;
    for node in &backups[..3] {
        session.perform(Verb::Restart { node: *node, disk_lost: false });
    }
    assert_says(&mut session, &["no restart helps"], &[]);
    assert_eq!(suggestion(&mut session), Try::Seek(crash));
}

#[test]
fn the_tour_waits_for_a_replica_to_recover_before_it_cuts_the_network() {
    let (mut session, _) = run_with_leader(setup::run_of(registry::find("vr").unwrap(), Model::Synchronous, 5, 1));
    let mut labels = Vec::new();
    while labels.last().is_none_or(|label: &String| !label.to_lowercase().contains("create a partition")) {
        let first = view(&mut session).headline.suggestion.clone();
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
    assert_says(
        &mut run_with_leader(Scenario::try_from_json(scenario).unwrap()).0,
        &["two of the three nodes"],
        &["four"],
    );
}

#[test]
fn a_command_of_an_earlier_term_waits_for_a_new_one() {
    let scenario = library::bug("raft", "commit-older-term").unwrap().try_scenario().unwrap();
    let mut session = Session::try_new(Scenario { variant: "correct", title: String::new(), ..scenario }).unwrap();
    session.run();
    assert_says(
        &mut session,
        &["“red” is in no log now", "“blue” is from an earlier term", "n4 can commit it only"],
        &[],
    );
}

#[test]
fn each_network_is_named_as_a_cause() {
    for id in ["raft", "multi-paxos", "zab", "vr"] {
        let run =
            |model| setup::with_model(&setup::with_protocol(&setup::opening(), registry::find(id).unwrap()), model);
        assert_says(&mut run_with_leader(run(Model::Synchronous)).0, &["Δ = 36 ms", "means a crash"], &[]);
        for (model, start, stalls, recovers) in [
            (Model::PartiallySynchronous, "Make the network unstable", "The network is unstable, and", "GST has come"),
            (Model::Asynchronous, "Add an adversary", "An adversary stalls the log", "usually"),
        ] {
            let mut session = Session::try_new(run(model)).unwrap();
            session.advance(12_000_000);
            let follow = |session: &mut Session, label: Option<&str>| {
                let suggestions = view(session).headline.summary.suggestions.clone();
                let chosen = suggestions
                    .into_iter()
                    .take(2)
                    .find(|suggestion| label.is_none_or(|label| suggestion.label == label));
                let Try::Act(actions) = chosen.expect(id).what else { panic!("{id}: no step") };
                assert!(actions.into_iter().all(|action| session.act(action)));
            };
            let until = |session: &mut Session, phrase: &str| {
                let limit = session.world().now() + 20_000_000;
                let says = |view: &consensus_presentation::view::View| {
                    format!("{} {:?}", view.headline.title, view.headline.lead).contains(phrase)
                };
                while !says(&view(session)) {
                    assert!(session.world().now() < limit, "{id} never says “{phrase}”");
                    session.play(u64::MAX, 10);
                }
            };
            follow(&mut session, Some(start));
            until(&mut session, stalls);
            follow(&mut session, None);
            until(&mut session, recovers);
        }
    }
}

#[test]
fn one_proposer_ends_the_run_of_the_adversary() {
    let mut session = untitled("paxos-adversary");
    session.seek(400);
    let before = assert_says(&mut session, &["Still nothing is decided", "An adversary chooses"], &[]);
    assert_eq!(before.headline.facts.len(), 3, "both values are possible: {:?}", before.headline.facts);
    let Try::ActAt(event, actions) = suggestion(&mut session) else { panic!("no way out") };
    session.seek(event);
    assert!(actions.into_iter().all(|action| session.act(action)));
    session.run();
    assert_says(&mut session, &["All three decided red", "promise reported red", "n0 had to propose it"], &[]);
}

#[test]
fn a_run_without_a_decision_says_why_it_stops() {
    let mut session = untitled("paxos-adversary");
    session.run();
    assert_says(&mut session, &["The page stops after 601 ballots."], &[]);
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
