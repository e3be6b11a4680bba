//! Tests the Algorithm panel: running to a line of pseudocode, highlighting executed lines (`lit`), and striking out
//! the lines that a broken variant omits (`struck`).

use consensus_engine::learning::Challenge;
use consensus_engine::session::Session;
use consensus_narration::algorithm::*;
use consensus_presentation::player::{LineFound, Player};
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::{NodeId, SettingValue};
use consensus_protocols::protocols::{raft, registry};
use consensus_simulation::scenario::{Scenario, library};
use consensus_views::setup;
use std::rc::Rc;

fn player(scenario: Scenario) -> Player {
    let options = ViewOptions { columns: 12, details: None, top: 0, perspective: None };
    Player::new(Session::try_new(scenario).unwrap(), options, || 0.0)
}

fn bug_scenario(protocol: &str, variant: &str) -> Scenario {
    library::bug(protocol, variant).unwrap().try_scenario().unwrap()
}

#[test]
fn running_to_a_line_highlights_it_and_shows_the_reason() {
    let mut player = player(setup::opening());
    let (commit, grant) = (raft::pseudocode::COMMIT.name, raft::pseudocode::GRANT_VOTE.name);
    assert_eq!(player.run_to_line(commit, None), LineFound::Later);
    let algorithm = player.algorithm(None).unwrap();
    let line = algorithm.lines().find(|line| line.id == commit).unwrap();
    let step = algorithm.step.as_ref().unwrap();
    assert!(line.lit && algorithm.lines().filter(|line| line.lit).count() <= step.reasons.len());
    let reason = step.reasons.iter().find(|reason| reason.line == line.number).unwrap();
    assert_eq!(reason.sentence, "committed up to index 1, an entry of term 1");
    assert!(step.changes.contains(&Change { name: "commitIndex", before: "0".into(), after: "1".into() }));

    // The leader never grants a vote, so the search fails and the cursor does not move.
    let leader = player.session().world().leaderships().last().unwrap().node;
    let mut scenario = setup::opening();
    scenario.stop.events = Some(u64::from(step.event) + 200);
    let mut player = self::player(scenario);
    player.run_to_line(commit, None);
    assert_eq!(player.run_to_line(grant, Some(leader)), LineFound::Nowhere);
    assert_eq!(player.session().world().events(), step.event + 1);
    player.run_to(u64::MAX / 2);
    assert_eq!(player.run_to_line(grant, None), LineFound::Earlier);
}

#[test]
fn steps_follow_one_node_in_both_directions() {
    let mut player = player(setup::opening());
    let node = Some(NodeId(2));
    let shown = |player: &Player| player.algorithm(node).unwrap().step.unwrap().event;
    let mut steps = Vec::new();
    for _ in 0..8 {
        player.next_step_of(node);
        assert_eq!(shown(&player) + 1, player.session().world().events());
        steps.push(shown(&player));
    }
    assert!(steps.is_sorted_by(|a, b| a < b));
    for step in steps.iter().rev().skip(1) {
        player.previous_step_of(node);
        assert_eq!(shown(&player), *step);
    }
}

#[test]
fn an_extension_appears_when_it_is_switched_on() {
    let has_snapshots = |scenario| {
        let algorithm = player(scenario).algorithm(None).unwrap();
        assert!(algorithm.lines().map(|line| line.number).eq(1..=algorithm.lines().count()));
        algorithm.blocks.iter().any(|block| block.heading == "Snapshots")
    };
    let mut scenario = setup::opening();
    assert!(!has_snapshots(scenario.clone()));
    setup::set(&mut scenario, "snapshot_every", SettingValue::Integer(10));
    assert!(has_snapshots(scenario));
}

#[test]
fn the_state_and_the_messages_of_an_extension_appear_with_it() {
    let heading_of = |scenario: &Scenario, name: &str| {
        let declares_name = |section: &Section| section.declarations.iter().any(|declared| declared.name() == name);
        preamble(scenario).into_iter().find(declares_name).map(|section| section.heading)
    };
    let mut scenario = setup::opening();
    assert_eq!(heading_of(&scenario, "votedFor"), Some("State on the disk"));
    assert_eq!(heading_of(&scenario, "InstallSnapshot"), None);
    setup::set(&mut scenario, "snapshot_every", SettingValue::Integer(10));
    assert_eq!(heading_of(&scenario, "InstallSnapshot"), Some("Messages and their fields"));
}

#[test]
fn every_variant_can_be_struck_out_and_its_run_departs_from_that_line() {
    for protocol in registry::ALL.iter().filter(|protocol| protocol.pseudocode().is_some()) {
        for variant in protocol.variants {
            let scenario = bug_scenario(protocol.id, variant.id);
            let correct = player(Scenario { variant: "correct", ..scenario.clone() }).algorithm(None).unwrap();
            assert!(correct.lines().any(|line| line.variants.contains(&variant)), "{}", variant.code);
            assert!(correct.lines().all(|line| !line.struck));

            let mut player = player(scenario);
            let broken = player.algorithm(None).unwrap();
            let mut struck = broken.lines().filter(|line| line.struck);
            assert!(struck.any(|line| player.run_to_line(line.id, None) == LineFound::Later), "{}", variant.code);
            let step = player.algorithm(None).unwrap().step.unwrap();
            assert!(step.reasons.iter().any(|reason| reason.departs), "{}", variant.code);
        }
    }
}

#[test]
fn a_challenge_that_asks_for_the_missing_rule_does_not_give_it_away() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/challenges/paxos-second-value.json");
    let challenge = Challenge::from_json(&std::fs::read_to_string(file).unwrap()).unwrap();
    let mut player = player(bug_scenario("paxos", challenge.scenario.variant));
    let struck = player.algorithm(None).unwrap().lines().find(|line| line.struck).unwrap().id;
    assert_eq!(player.run_to_line(struck, None), LineFound::Later);
    let event = player.session().world().events() - 1;
    assert!(player.reasons(event).iter().any(|reason| reason.departs));

    player.set_challenge(Rc::new(challenge));
    let concealed = player.algorithm(None).unwrap();
    assert!(concealed.lines().all(|line| !line.lit && !line.struck && line.variants.is_empty()));
    assert_eq!(concealed.step.unwrap().reasons, []);
    assert_eq!(player.reasons(event), []);
    assert_eq!(player.run_to_line(struck, None), LineFound::Nowhere);
}
