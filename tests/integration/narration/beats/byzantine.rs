//! Checks the beats (narrated steps) of runs with Byzantine nodes, and PBFT's vote counts. A Byzantine node (`liar`)
//! runs as two twins, each of which talks to its own audience of honest nodes.

use crate::beats::check::Checked;
use crate::beats::witness::Witness;
use crate::beats::{examine, narrate, opened};
use consensus_checker::swarm;
use consensus_engine::session::Session;
use consensus_narration::beats::{Beat, BeatClaim};
use consensus_protocols::protocol::liars::{self, FIRST_LIAR, LIARS, LIE_FROM_MS};
use consensus_protocols::protocol::{NodeSet, SettingValue};
use consensus_protocols::protocols::registry;
use consensus_simulation::simulation::Random;
use consensus_views::english::number;
use consensus_views::setup;
use std::collections::BTreeMap;
use test_support::effort::TestEffort;
use test_support::ensure;

const LOGS: [&str; 4] = ["raft", "multi-paxos", "zab", "vr"];
const TWINS: [&str; 2] = ["first", "second"];

/// Checks what a beat says about twins, and about the votes for a command.
pub(super) fn check(witness: &Witness, beat: &Beat) -> Checked {
    let world = &witness.worlds[beat.events.end as usize];
    let audiences = world.byzantine_config().audiences;
    for (byzantine_node, twin) in
        world.byzantine_config().nodes.iter().flat_map(|byzantine_node| [(byzantine_node, 0), (byzantine_node, 1)])
    {
        if beat.sentence.contains(&format!("{byzantine_node}’s {} copy", TWINS[twin])) {
            ensure!(world.byzantine_nodes().contains(byzantine_node));
            ensure!(
                beat.messages
                    .iter()
                    .all(|message| message.from != byzantine_node || !audiences[1 - twin].contains(message.to))
            );
        }
        if beat.sentence.contains(&format!("its {} copy has sent", TWINS[twin])) && beat.nodes.contains(byzantine_node)
        {
            let differs = beat.sentence.contains(" instead.");
            let beat_commands = || beat.messages.iter().flat_map(|sent| sent.contents.commands.iter());
            let step = (byzantine_node, beat.messages[0].kind, beat.messages[0].contents.epoch);
            let sent = witness
                .messages(beat.events.end)
                .filter(|(message, contents)| (message.from, message.kind, contents.epoch) == step);
            // A twin's only listeners may be the other Byzantine nodes.
            let hears = |node| {
                audiences[twin].contains(node) || world.byzantine_nodes().contains(node) && node != byzantine_node
            };
            let mut others =
                sent.filter(|(message, _)| hears(message.to)).flat_map(|(_, carried)| carried.commands.iter());
            let is_named = |at: u64| beat.sentence.contains(&format!(" {at}, its "));
            ensure!(others.any(|(at, other)| is_named(*at)
                && beat_commands().any(|entry| entry.0 == *at && (entry.1 != *other) == differs)));
        }
    }
    if matches!(beat.claim, BeatClaim::Sent { .. }) && beat.sentence.contains("; a quorum is ") {
        check_vote_count(witness, beat)?;
    }
    Ok(())
}

/// Counts the votes of PBFT again. A PRE-PREPARE is the primary's PREPARE.
fn check_vote_count(witness: &Witness, beat: &Beat) -> Checked {
    let (vote, scenario) = (&beat.messages[0], witness.last().scenario());
    let name = |kind: u8| scenario.protocol.message_kinds()[usize::from(kind)].name;
    let counts = |kind: u8| kind == vote.kind || (name(kind), name(vote.kind)) == ("PRE-PREPARE", "PREPARE");
    let sent = witness.messages(beat.events.end).filter(|(record, contents)| {
        counts(record.kind) && (contents.epoch, &contents.commands) == (vote.contents.epoch, &vote.contents.commands)
    });
    let voters: NodeSet = sent.map(|(record, _)| record.from).collect();
    let quorum = liars::quorum(scenario.nodes.into());
    let only = if voters.len() < quorum { "only " } else { "" };
    let sentence = beat.sentence.replace(" once the votes arrive", "");
    if scenario.variant == "correct" {
        ensure!(sentence.contains(&format!("makes {only}{}; a quorum is {}.", number(voters.len()), number(quorum))));
    }
    ensure!(sentence.contains(&format!(" {}; a quorum is", number(voters.len()))));
    Ok(())
}

/// Asserts that the first beats contain the `expected` phrases in order.
fn assert_narrates(session: &Session, expected: &[&str]) {
    let beats = narrate(session, 1500);
    let story: Vec<String> = beats.iter().take(20).map(|beat| format!("{} {}", beat.title(), beat.details())).collect();
    let text = story.join(" ");
    let mut rest = text.as_str();
    for phrase in expected {
        rest = rest.split_once(phrase).unwrap_or_else(|| panic!("“{phrase}” is missing or too early: {story:#?}")).1;
    }
}

#[test]
fn each_twin_of_a_raft_leader_finds_a_majority() {
    let expected = [
        "n4 becomes Byzantine.",
        "n0 and n1 hear only the first, and n2 and n3 only the second.",
        "n4’s first copy sends AppendEntries to n0 and n1, with “red”.",
        "n4’s second copy sends AppendEntries to n2 and n3, with “blue”. For index 2, its first copy has sent “red” instead.",
        "n0 and n1 acknowledge “red”. With n4 itself, that makes three once the answers arrive; a quorum is three.",
        "n2 and n3 acknowledge “blue”. With n4 itself, that makes three once the answers arrive; a quorum is three.",
        "On a message from n4’s second copy, n2 commits “blue”",
        "is violated.",
    ];
    assert_narrates(&opened("raft-lying-leader"), &expected);
}

#[test]
fn no_twin_of_the_primary_finds_a_quorum_and_the_view_changes() {
    let expected = [
        "n0 becomes Byzantine.",
        "n0’s first copy gives “red” sequence number 1",
        "n0’s second copy gives “blue” sequence number 1",
        "With the PRE-PREPARE of n0, that makes only three; a quorum is four.",
        "With the PRE-PREPARE of n0, that makes only three; a quorum is four.",
        "suspects the primary n0.",
        "calls for view 1.",
        "n1 leads.",
        "and send COMMIT. That makes four once the votes arrive; a quorum is four.",
        "commits “red”.",
    ];
    assert_narrates(&opened("pbft-lying-primary"), &expected);
}

#[test]
fn with_too_many_liars_both_commands_pass_both_rounds() {
    for (stem, lie, tally) in [
        ("pbft-too-few-nodes", "n0 becomes Byzantine.", "makes two once the votes arrive; a quorum is two."),
        ("pbft-too-many-liars", "n0 and n1 become Byzantine.", "makes three once the votes arrive; a quorum is three."),
    ] {
        assert_narrates(&opened(stem), &[lie, " instead.", tally, tally, tally, tally, "is violated."]);
    }
}

#[test]
fn making_the_leader_byzantine_is_narrated_in_every_protocol() {
    for id in LOGS.into_iter().chain(["pbft"]) {
        let mut session =
            Session::try_new(setup::with_protocol(&setup::opening(), registry::find(id).unwrap())).unwrap();
        session.advance(setup::OPENING_US);
        let session = Session::open(setup::byzantine::with_byzantine_leader(&session).unwrap()).unwrap();
        assert_eq!(examine(id, &session, &mut BTreeMap::new()), [""; 0]);
        match id {
            "pbft" => assert_narrates(
                &session,
                &["becomes Byzantine.", " instead.", "only three; a quorum is four.", "calls for view 1.", "n1 leads."],
            ),
            _ => assert_narrates(
                &session,
                &[
                    "becomes Byzantine.",
                    " instead.",
                    "makes three once the answers arrive; a quorum is three.",
                    "is violated.",
                ],
            ),
        }
    }
}

#[test]
fn the_beats_of_random_runs_with_liars_are_true() {
    let (mut counts, mut wrong) = (BTreeMap::new(), Vec::new());
    let effort = TestEffort::new(15, 60);
    for seed in effort.seeds() {
        let id = LOGS.into_iter().chain(["pbft"]).nth(seed as usize % 5).unwrap();
        let (mut scenario, mut random) =
            (swarm::generate(registry::find(id).unwrap(), "correct", seed), Random::stream(seed, 3));
        let values = [1 + random.below(2), random.below(scenario.nodes.into()), random.below(2) * random.below(900)];
        for (setting, value) in [LIARS, FIRST_LIAR, LIE_FROM_MS].iter().zip(values) {
            setup::set(&mut scenario, setting.name, SettingValue::Integer(value));
        }
        // Some randomly generated settings do not allow Byzantine nodes.
        let Ok(mut session) = Session::try_new(scenario) else { continue };
        session.start_nodes();
        wrong.extend(examine(&format!("seed {seed} ({id})"), &session, &mut counts));
    }
    assert!(wrong.is_empty(), "{} beats are wrong: {:#?}", wrong.len(), &wrong[..wrong.len().min(12)]);
    assert!(counts.get("Equivocates").is_some_and(|runs| *runs >= effort.scaled(15)), "{counts:?}");
}
