//! Checks that beats (narrated steps) give the cause of each effect: the replies that they count have arrived and are
//! named, and a lost message that stops a round is narrated.

use crate::beats::check::Checked;
use crate::beats::witness::Witness;
use crate::beats::words::named;
use crate::beats::{examine, narrate, opened};
use consensus_engine::session::Session;
use consensus_narration::beats::{Beat, BeatClaim, Fate, Support};
use consensus_presentation::player::Player;
use consensus_presentation::view::ViewOptions;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, Purpose, Wait};
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::{Action, Model, Scenario, Verb};
use consensus_simulation::simulation::{EventKind, MessageStatus, MilestoneKind};
use consensus_views::{english, setup};
use test_support::ensure;

/// The maximum number of nodes that a sentence lists by name.
const MAX_NAMED_NODES: usize = 5;

/// Checks the causes that one beat gives.
pub(super) fn check(witness: &Witness, beat: &Beat) -> Checked {
    beat.support.map_or(Ok(()), |support| check_support(witness, beat, support))?;
    let world = &witness.worlds[beat.events.end as usize];
    match &beat.claim {
        BeatClaim::Answered { answers, asker, tally: Some(tally), .. } => {
            let support = beat.support.ok_or("the asker has no tally")?;
            ensure!(support.node == *asker && support.from.is_subset(tally.have));
            // A node that rejects the request counts only if the sentence mentions its earlier positive answer.
            for answer in answers.iter().filter(|answer| !answer.yes && tally.have.contains(answer.from)) {
                let earlier =
                    beat.sentence.split_once("the earlier answer").and_then(|(_, rest)| rest.split_once("that makes"));
                ensure!(
                    earlier.is_some_and(
                        |(nodes, _)| named(nodes).contains(answer.from) || tally.have.len() > MAX_NAMED_NODES
                    )
                );
            }
            ensure!(beat.sentence.contains("once the answers arrive") || support.from == tally.have);
        }
        BeatClaim::Lost => {
            ensure!(!beat.messages.is_empty() && beat.messages.iter().all(|message| message.fate == Fate::Lost));
            let senders: NodeSet = beat.messages.iter().map(|message| message.from).collect();
            ensure!(
                !beat.sentence.contains("because of the crash")
                    || !senders.is_subset(world.up())
                    || restarts(witness, beat)
            );
        }
        BeatClaim::Faults(faults) if beat.sentence.contains("in the middle of a broadcast") => {
            for part in beat.sentence.split_terminator('.') {
                let (subject, reached) =
                    part.split_once(" crashed in the middle").ok_or("a sentence names no crash")?;
                let fault =
                    faults.iter().find(|fault| named(subject).contains(fault.event.node)).ok_or("no such crash")?;
                let before = witness.around(fault.number).0;
                let sent_by_node: Vec<_> =
                    witness.messages(fault.number).filter(|(sent, _)| sent.from == fault.event.node).collect();
                let last =
                    sent_by_node.iter().filter(|(sent, _)| sent.sent == sent_by_node[sent_by_node.len() - 1].0.sent);
                let last: NodeSet = last.map(|(sent, _)| sent.to).collect();
                ensure!(before.writing(fault.event.node) && !named(reached).is_disjoint(last));
            }
        }
        BeatClaim::Faults(_) if beat.sentence.contains("This stops") => {
            let (senders, asker) = beat.sentence.split("This stops").nth(1).unwrap().split_once(" way to ").unwrap();
            let is_held = |from| {
                world.in_flight().any(|(_, flight)| {
                    flight.from == from && named(asker).contains(flight.to) && world.network().blocked(from, flight.to)
                })
            };
            ensure!(named(senders).iter().all(is_held));
        }
        BeatClaim::Removed { commands, .. } => {
            // A node that has crashed has forgotten what it applied.
            let is_committed = |command| {
                let knows = |number| witness.around(number).1.application(witness.event(number).node).knows(command);
                (0..beat.events.end).rev().any(knows)
            };
            ensure!(!beat.sentence.contains("not committed") || !commands.iter().copied().all(is_committed));
            ensure!(!beat.sentence.contains("sent again") || commands.iter().copied().any(is_committed));
        }
        _ => {}
    }
    Ok(())
}

fn restarts(witness: &Witness, beat: &Beat) -> bool {
    beat.events.clone().any(|number| witness.event(number).kind == EventKind::Start)
}

/// Checks that a message from each counted node has arrived. If the node acts on a quorum, it must have one, and the
/// sentence must name its members.
fn check_support(witness: &Witness, beat: &Beat, Support { node, from, need, .. }: Support) -> Checked {
    let (end, world) = (beat.events.end, &witness.worlds[beat.events.end as usize]);
    let grants = witness.arrivals(node, end).filter(|arrival| witness.carried(arrival.data).purpose != Purpose::Refuse);
    let heard: NodeSet = grants.map(|arrival| arrival.peer).chain([node]).collect();
    ensure!(from.is_subset(heard));
    if let BeatClaim::Answered { epoch, .. } = beat.claim {
        // While the node waits for votes or promises, its own tally must match the beat's.
        for wait in world.cluster().waits(node).into_iter().filter(|_| world.byzantine_nodes().is_empty()) {
            if let Wait::Quorum { what: what @ ("votes" | "promises"), epoch: wait_epoch, have, .. } = wait {
                let asks = beat.sentence.contains(if what == "votes" { " vote" } else { " promise" });
                let is_final = !beat.sentence.contains("would vote")
                    && beat.messages.iter().any(|message| message.contents.purpose == Purpose::Support);
                ensure!(
                    wait_epoch != epoch
                        || !asks
                        || !is_final
                        || have.union(NodeSet::of(node)) == from.union(NodeSet::of(node))
                );
            }
        }
    } else {
        ensure!(from.len() >= need);
        let names = beat.sentence.split_once('(').and_then(|(_, rest)| rest.split_once(')'));
        ensure!(from.len() > MAX_NAMED_NODES || names.is_some_and(|(names, _)| named(names) == from));
    }
    Ok(())
}

/// Checks that decisive losses are narrated. If a beat counts a quorum of votes or promises, but too many of them are
/// then lost, another beat must report that before the next attempt.
pub(super) fn losses(witness: &Witness, beats: &[Beat]) -> Checked {
    let (world, end) = (witness.last(), beats.last().map_or(0, |last| last.events.end));
    for (index, beat) in beats.iter().enumerate() {
        let BeatClaim::Answered { asker, tally: Some(tally), commands, .. } = &beat.claim else { continue };
        let rest = &beats[index + 1..];
        let next = rest.iter().position(|beat| beat.folded || matches!(beat.claim, BeatClaim::TimedOut { .. }));
        let (until, rest) = (next.map_or(end, |next| rest[next].events.start), &rest[..next.unwrap_or(rest.len())]);
        let is_lost = |id: &u32| {
            let record = world.trace().messages[*id as usize];
            let is_late = (beat.events.end..until).contains(&record.ended) && record.status == MessageStatus::Lost;
            is_late
                && witness.event(record.ended).kind == EventKind::Lose
                && witness.around(record.ended).0.up().contains(*asker)
        };
        let grants = beat.messages.iter().filter(|message| message.contents.purpose == Purpose::Support);
        let lost: Vec<u32> = grants.map(|message| message.id).filter(is_lost).collect();
        let later = || world.trace().milestones.iter().filter(|milestone| milestone.event >= beat.events.end);
        let succeeds = later().any(|milestone| match milestone.kind {
            MilestoneKind::Elected { .. } => milestone.node == *asker,
            MilestoneKind::Delivered { .. } => world.scenario().protocol.problem == Problem::Consensus,
            _ => false,
        });
        let stops = commands.is_empty() && tally.have.len() >= tally.need && tally.have.len() - lost.len() < tally.need;
        let reports_loss = |beat: &Beat| {
            beat.claim == BeatClaim::Lost && beat.messages.iter().any(|message| lost.contains(&message.id))
        };
        if stops && !succeeds && !rest.iter().any(reports_loss) {
            return Err(format!("no beat tells that {lost:?} are lost after: {}", beat.sentence));
        }
    }
    Ok(())
}

/// Starts a fault-free synchronous run. Logs and broadcasts advance to the time at which the page opens.
fn fault_free_run(id: &str, nodes: u8) -> Session {
    let scenario =
        setup::with_model(&setup::with_protocol(&setup::opening(), registry::find(id).unwrap()), Model::Synchronous);
    let mut session = Session::try_new(Scenario { nodes, ..scenario }).unwrap();
    session.start_nodes();
    if session.scenario().protocol.problem != Problem::Consensus {
        session.advance(setup::OPENING_US);
    }
    session
}

/// Seeks to the end of the first beat that contains `phrase`, and returns that beat.
fn go_to(session: &mut Session, phrase: &str) -> Beat {
    let beats = narrate(session, 2000);
    let found = beats.iter().find(|beat| format!("{} {}", beat.title(), beat.sentence).contains(phrase));
    let beat =
        found.unwrap_or_else(|| panic!("{phrase}: {:#?}", Vec::from_iter(beats.iter().map(|beat| &beat.sentence))));
    session.seek(beat.events.end);
    beat.clone()
}

fn act(session: &mut Session, verb: Verb) {
    assert!(session.act(Action::Step(verb)));
}

#[test]
fn a_candidate_counts_the_votes_that_have_arrived_and_a_cut_names_those_that_it_stops() {
    let mut session = Session::try_new(setup::opening()).unwrap();
    session.advance(setup::OPENING_US);
    let leader = session.world().leaderships().last().unwrap().node;
    act(&mut session, Verb::Crash { node: leader });
    let votes = go_to(&mut session, "once the answers arrive");
    let support = votes.support.unwrap();
    assert!(support.from.len() < support.need, "{support:?}");
    let before = session.world().events();
    act(&mut session, Verb::Partition { groups: vec![NodeSet::of(support.node)] });
    session.seek(before);
    assert_eq!(examine("cut", &session, &mut Default::default()), [""; 0]);
    let voters = english::nodes(votes.messages.iter().map(|message| message.from).collect());
    go_to(&mut session, &format!("This blocks the answers of {voters} to {}.", support.node));
}

#[test]
fn the_accepts_that_are_lost_with_their_proposer_have_a_beat() {
    let mut session = fault_free_run("paxos", 5);
    let proposer = go_to(&mut session, " proposes ").messages[0].from;
    act(&mut session, Verb::Crash { node: proposer });
    assert_eq!(examine("crash", &session, &mut Default::default()), [""; 0]);
    let lost = go_to(&mut session, "because of the crash");
    assert!(lost.sentence.starts_with("Accept with") && lost.messages.len() == 4, "{}", lost.sentence);
}

#[test]
fn an_epoch_of_the_floodset_log_is_told_round_by_round() {
    let mut session = fault_free_run("floodset-log", 4);
    go_to(&mut session, " commits ");
    let names: Vec<String> = narrate(&session, 2000).into_iter().map(|beat| beat.name).collect();
    let first = names.iter().position(|name| name.starts_with("round 1 ")).unwrap();
    let rounds = session.world().tolerated_faults().unwrap() + 1;
    assert!((0..rounds).all(|nth| names[first + nth].starts_with(&format!("round {} ", nth + 1))), "{names:#?}");
    assert!(names[first + rounds].contains(" commits "), "{names:#?}");
}

#[test]
fn a_crash_in_the_middle_of_a_round_names_the_nodes_that_were_reached() {
    let mut session = opened("floodset-rounds");
    go_to(&mut session, "Earlier, n0 crashed in the middle of a broadcast: it sent its Flood only to n1.");
    session.seek(session.scenario().nodes.into());
    assert_eq!(examine("floodset", &session, &mut Default::default()), [""; 0]);
    go_to(&mut session, "n0 crashed in the middle of a broadcast: it sent its Flood only to n1.");
}

#[test]
fn every_delivery_of_lamport_has_its_condition_and_its_timestamp() {
    let beats = narrate(&opened("lamport-one-order"), 600);
    let mut deliveries = 0;
    for beat in &beats {
        let BeatClaim::Delivered { command, .. } = beat.claim else { continue };
        let carries = |beat: &&Beat| {
            matches!(beat.claim, BeatClaim::Sent { .. }) && beat.messages[0].contents.commands[0].1 == command
        };
        let Some(sent) = beats.iter().find(carries) else { continue };
        let stamp = sent.sentence.split_once("logical time ").unwrap().1.split(',').next().unwrap();
        assert!(beat.sentence.ends_with(&format!("has sent a timestamp of at least {stamp}.")), "{}", beat.sentence);
        deliveries += 1;
    }
    assert!(deliveries >= 2);
}

#[test]
fn a_view_change_keeps_a_prepared_command() {
    let mut session = fault_free_run("pbft", 4);
    let prepared = go_to(&mut session, "COMMIT for ");
    let others = NodeSet::all(4).difference(NodeSet::of(NodeId(0)));
    act(&mut session, Verb::Partition { groups: others.iter().map(NodeSet::of).collect() });
    act(&mut session, Verb::Crash { node: NodeId(0) });
    act(&mut session, Verb::Heal);
    let command = prepared.messages[0].contents.commands[0].1;
    let gives_up =
        |beat: &Beat| matches!(&beat.claim, BeatClaim::Removed { commands, .. } if commands.contains(&command));
    assert!(!narrate(&session, 2000).iter().any(gives_up));
    go_to(&mut session, "It carries the prepared commands");
}

#[test]
fn removed_entries_of_an_old_leader_are_reported_as_duplicates() {
    let beats = narrate(&opened("raft-two-leaders"), 3000);
    let removal = beats.iter().find(|beat| matches!(beat.claim, BeatClaim::Removed { .. })).unwrap();
    assert!(
        removal.sentence.contains("duplicates: their commands are committed in other entries."),
        "{}",
        removal.sentence
    );
}

#[test]
fn the_conflict_that_is_told_is_the_one_at_which_the_logs_fork() {
    let session = Session::open(setup::byzantine::with_byzantine_leader(&fault_free_run("pbft", 3)).unwrap()).unwrap();
    let beats = narrate(&session, 1500);
    let fork = beats.iter().position(|beat| matches!(beat.claim, BeatClaim::Violated { .. })).unwrap();
    let conflicts = beats[..fork].iter().filter(|beat| beat.sentence.contains(" instead."));
    assert_eq!(Vec::from_iter(conflicts.map(|beat| beat.position)), [beats[fork].position]);
}

#[test]
fn the_logs_show_the_command_that_a_beat_speaks_of() {
    let session = Session::open(setup::byzantine::with_byzantine_leader(&fault_free_run("raft", 5)).unwrap()).unwrap();
    let mut player = Player::new(session, ViewOptions { columns: 6, details: None, top: 0, perspective: None }, || 0.0);
    let mut after_fork = 0;
    for _ in 0..24 {
        assert!(player.next_beat());
        player.pause();
        let (view, position) = (player.view(), player.beat().unwrap().position);
        assert!(
            position.is_none_or(|position| view.logs.columns.contains(&position)),
            "{position:?}: {:?}",
            view.logs.columns
        );
        after_fork += usize::from(position.is_some() && view.broken.is_some());
    }
    assert!(after_fork > 5);
}

#[test]
fn after_a_heal_the_page_tells_what_becomes_of_the_entries_of_the_old_leader() {
    let mut session = Session::try_new(setup::opening()).unwrap();
    session.advance(setup::OPENING_US);
    let leader = session.world().leaderships().last().unwrap().node;
    act(&mut session, Verb::Partition { groups: vec![NodeSet::of(leader)] });
    session.advance(2 * setup::OPENING_US);
    let mut player =
        Player::new(session, ViewOptions { columns: 12, details: None, top: 0, perspective: None }, || 0.0);
    player.play();
    assert!(player.act(Action::Step(Verb::Heal)));
    let titles = crate::beats::narrating::frames(&mut player, |player| !player.narrated_beats().is_empty());
    assert_eq!(titles.last(), Some(&format!("{leader} removes entries.")), "{titles:#?}");
    assert!(player.playing());
}
