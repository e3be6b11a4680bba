//! Checks what beats (narrated steps) say about committing, removing and catching up on entries against the nodes'
//! logs.

use crate::beats::check::Checked;
use crate::beats::witness::Witness;
use crate::beats::words::named;
use crate::beats::{examine_with, narrate, opened};
use consensus_engine::session::Session;
use consensus_narration::beats::{Beat, BeatClaim};
use consensus_protocols::protocol::{Command, LogEntry, NodeId};
use consensus_simulation::scenario::{Action, Scenario, Verb};
use consensus_simulation::simulation::World;
use std::collections::BTreeMap;
use test_support::ensure;

const WITH_LEADER: [&str; 5] = ["raft", "zab", "vr", "multi-paxos", "pbft"];

fn is_correct_log(world: &World) -> bool {
    let scenario = world.scenario();
    WITH_LEADER.contains(&scenario.protocol.id) && scenario.variant == "correct" && world.byzantine_nodes().is_empty()
}

/// Returns the commands that any node has delivered before `end`, by position.
fn delivered(witness: &Witness, end: u32) -> BTreeMap<u64, Command> {
    let mut commands = BTreeMap::new();
    for number in 0..end {
        let all = &witness.around(number).1.application(witness.event(number).node).delivered;
        let new = all.iter().rev().take_while(|delivery| delivery.event == number);
        commands.extend(new.map(|delivery| (delivery.position, delivery.command)));
    }
    commands
}

/// Checks that a commit beat names the entry for which the node counted a quorum, and that the named nodes stored it.
pub(super) fn commit(witness: &Witness, beat: &Beat, _: &[Beat]) -> Checked {
    let BeatClaim::Committed { node, .. } = beat.claim else { return Ok(()) };
    let (end, protocol) = (beat.events.end, witness.last().scenario().protocol);
    if !is_correct_log(witness.last()) {
        return Ok(());
    }
    let summary = |world: &World| world.cluster().summary(node).unwrap_or_default();
    let position = beat.position.ok_or("a commit has a position")?;
    let commits = |number: &u32| {
        let (before, after) = witness.around(*number);
        summary(before).committed < position && position <= summary(after).committed
    };
    let handler = (0..end).rfind(commits).ok_or("no handler commits it")?;
    let (before, after) = witness.around(handler);
    let reason = beat.sentence.split(". ").next().unwrap();
    if !reason.contains("quorum") {
        // A node can also learn of a commit from another one, or from its disk.
        ensure!(!summary(before).leads || protocol.id == "pbft", "a leader commits without a reason");
        return Ok(());
    }
    let is_per_position = matches!(protocol.id, "multi-paxos" | "pbft");
    let counted = if is_per_position { summary(before).committed + 1 } else { summary(after).committed };
    let entry = after.cluster().log_entry(node, counted);
    let epoch = format!("{} {}", protocol.epoch_word(), summary(after).epoch);
    if protocol.id == "zab" && !summary(before).leads {
        ensure!(reason.contains(&format!("initial history of {epoch}")));
    } else {
        let word = if protocol.id == "pbft" { "number" } else { protocol.position_word };
        ensure!(reason.replace(',', " ").contains(&format!("{word} {counted} ")), "it has counted {word} {counted}");
        ensure!(protocol.id == "pbft" || reason.contains(&epoch));
        ensure!(entry.is_none_or(|entry| entry.command.is_noop() == reason.contains("a no-op")));
        ensure!(protocol.id != "raft" || entry.is_none_or(|entry| entry.epoch == summary(after).epoch));
    }
    // A snapshot can have replaced the entry.
    let Some(entry) = entry else { return Ok(()) };
    let is_same_entry =
        |stored: LogEntry| stored.command == entry.command && (is_per_position || stored.epoch == entry.epoch);
    let has_ever_stored = |other: NodeId| {
        witness.worlds[..=end as usize].iter().rev().any(|world| {
            world.cluster().log_entry(other, counted).is_some_and(is_same_entry)
                || world.application(other).position >= counted
        })
    };
    let quorum = reason.rsplit_once('(').and_then(|(_, rest)| rest.split_once(')'));
    ensure!(quorum.is_none_or(|(nodes, _)| named(nodes).iter().all(has_ever_stored)));
    Ok(())
}

/// Checks that removed entries are identified by index, and correctly described as uncommitted or as duplicates.
pub(super) fn removal(witness: &Witness, beat: &Beat, _: &[Beat]) -> Checked {
    let BeatClaim::Removed { commands, .. } = &beat.claim else { return Ok(()) };
    let word = witness.last().scenario().protocol.position_word;
    ensure!(beat.sentence.contains(&format!("({word} ")), "the entries are named only by their commands");
    let committed = delivered(witness, beat.events.end);
    let is_committed = |command: &Command| committed.values().any(|other| other == command);
    if !is_correct_log(witness.last()) {
        return Ok(());
    }
    if ["removed entry is not committed", "removed entries are not committed"]
        .iter()
        .any(|phrase| beat.sentence.contains(phrase))
    {
        ensure!(!commands.iter().filter(|command| !command.is_noop()).any(is_committed));
    }
    if ["removed entry is a duplicate", "removed entries are duplicates"]
        .iter()
        .any(|phrase| beat.sentence.contains(phrase))
    {
        ensure!(commands.iter().all(is_committed));
    }
    Ok(())
}

/// Checks that a node which catches up has had all committed commands, and not just a log of that length.
pub(super) fn catch_up(witness: &Witness, beat: &Beat, _: &[Beat]) -> Checked {
    let BeatClaim::CaughtUp { nodes } = beat.claim else { return Ok(()) };
    if !is_correct_log(witness.last()) {
        return Ok(());
    }
    let committed = delivered(witness, beat.events.end);
    for node in nodes.iter() {
        let mut arrivals = (0..beat.events.end).rev().filter(|number| witness.event(*number).node == node);
        let catches_up = |number: u32| {
            let (before, after) = witness.around(number);
            let has = |world: &World, (position, command): (&u64, &Command)| {
                world.cluster().summary(node).is_some_and(|summary| summary.committed >= *position)
                    || world.cluster().log_entry(node, *position).is_some_and(|entry| entry.command == *command)
            };
            let has_all =
                |world: &World| committed.range(..=after.max_delivered_index()).all(|entry| has(world, entry));
            has_all(after) && (number >= beat.events.start || !has_all(before))
        };
        // In a beat of several nodes, only the last one must catch up in its events.
        let is_last = witness.event(beat.events.end - 1).node == node;
        ensure!(if is_last { arrivals.next().is_some_and(catches_up) } else { arrivals.any(catches_up) });
    }
    Ok(())
}

#[test]
fn a_commit_names_what_its_handler_has_counted() {
    examine_with(&WITH_LEADER, commit);
}

#[test]
fn removed_entries_are_identified_and_their_fate_is_true() {
    examine_with(&WITH_LEADER, removal);
}

#[test]
fn a_node_that_catches_up_has_the_committed_entries() {
    examine_with(&WITH_LEADER, catch_up);
}

#[test]
fn an_entry_of_an_older_term_is_committed_by_the_no_op_of_the_leader() {
    let scenario = Scenario::try_from_json(
        r#"{"version": 1, "protocol": "raft", "nodes": 3, "seed": 113, "settings": {"pre_vote": false, "check_quorum": false},
            "network": {"model": "partially-synchronous", "min_ms": 12, "delta_ms": 36, "drift_ppm": 200, "links": "in-order"},
            "clients": {"count": 3, "operations": 1000000, "state_machine": "log", "think_ms": 500, "timeout_ms": 300, "asks_all": true},
            "script": [{"at_ms": 1115.135, "do": "drop", "match": {"from": 0, "to": 1, "kind": "AppendEntries", "skip": 1}},
                       {"at_ms": 1372.404, "do": "crash", "node": 0}],
            "stop": {"at_ms": 4000}}"#,
    );
    let mut session = Session::try_new(scenario.unwrap()).unwrap();
    session.start_nodes();
    let beats = narrate(&session, 500);
    let commit = beats.iter().find(|beat| beat.name.starts_with("n1 commits")).unwrap();
    let sentence = "A quorum has stored a no-op at index 8 in term 3 (n2 and n1 itself), so n1 commits it. That also commits A2 \
        (index 7, term 1). A leader counts copies only for entries of its own term.";
    assert_eq!(commit.sentence, sentence);
}

#[test]
fn a_new_primary_of_zab_commits_its_initial_history() {
    let mut session = opened("zab-first-run");
    let stored = narrate(&session, 500).into_iter().find(|beat| beat.name.contains(" acknowledge")).unwrap();
    session.seek(stored.events.end);
    let leader = stored.messages[0].to;
    assert!(session.act(Action::Step(Verb::Crash { node: leader })));
    let beats = narrate(&session, 1500);
    let commit = beats.iter().find(|beat| matches!(beat.claim, BeatClaim::Committed { .. })).unwrap();
    assert!(commit.sentence.starts_with("A quorum has adopted the initial history of epoch 2"), "{}", commit.sentence);
}
