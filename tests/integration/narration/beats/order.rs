//! Checks that the order of beats (narrated steps) never makes a correct node appear to break a rule, by granting a
//! request in an epoch that it has left or by changing its vote without a reason.

use crate::beats::check::Checked;
use crate::beats::examine_with;
use crate::beats::witness::Witness;
use crate::beats::words::named;
use consensus_narration::beats::{Beat, BeatClaim};
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::simulation::{MilestoneKind, World};
use test_support::ensure;

fn kind(world: &World, kind: u8) -> &'static str {
    world.scenario().protocol.message_kinds()[usize::from(kind)].name
}

/// Checks that a positive reply is narrated in the past tense if its sender has since left the epoch, and that the beat
/// says when the requester has abandoned its attempt.
pub(super) fn consents(witness: &Witness, beat: &Beat, _: &[Beat]) -> Checked {
    let BeatClaim::Answered { kind: request, asker, epoch, answers, .. } = &beat.claim else { return Ok(()) };
    let world = &witness.worlds[beat.events.end as usize];
    let request = kind(world, *request);
    let binding_requests =
        ["RequestVote", "AppendEntries", "Prepare", "Accept", "NEWEPOCH", "NEWLEADER", "PROPOSE", "PREPARE"];
    if !binding_requests.contains(&request)
        || world.scenario().variant != "correct"
        || !world.byzantine_nodes().is_empty()
    {
        return Ok(());
    }
    let has_left = |node: NodeId| world.cluster().summary(node).is_some_and(|summary| summary.epoch > *epoch);
    let granters: Vec<NodeId> = answers.iter().filter(|answer| answer.yes).map(|answer| answer.from).collect();
    let moved: Vec<NodeId> = granters.iter().copied().filter(|node| has_left(*node)).collect();
    let explanation = beat.sentence.split(". ").find_map(|part| part.split_once(" answered before "));
    ensure!(explanation.is_some() != moved.is_empty(), "{moved:?} have left the epoch");
    if let Some((nodes, _)) = explanation {
        ensure!(moved.len() > 5 || named(nodes) == moved.iter().copied().collect());
        let first = beat.sentence.split(". ").next().unwrap();
        let past = [" promised ", " voted ", " accepted ", " acknowledged ", " adopted "];
        ensure!(past.iter().any(|verb| first.contains(verb)));
    }
    let is_abandoned = beat.sentence.contains("has already given up on") || beat.sentence.contains("no longer leads");
    let is_consensus = world.scenario().protocol.problem == Problem::Consensus;
    let has_decided = is_consensus && world.cluster().summary(*asker).is_some_and(|summary| summary.committed > 0);
    let is_leading = world.cluster().summary(*asker).is_some_and(|summary| summary.leads && summary.epoch == *epoch);
    ensure!(is_abandoned || granters.is_empty() || !has_left(*asker) || has_decided, "the asker has left the epoch");
    let mut later = witness.last().trace().milestones.iter().filter(|milestone| milestone.event >= beat.events.end);
    // The announcement of an earlier victory can still wait for the disk.
    let wins =
        later.any(|milestone| (milestone.node, milestone.kind) == (*asker, MilestoneKind::Elected { epoch: *epoch }));
    ensure!(!is_abandoned || !is_leading && (!wins || world.writing(*asker)), "the asker has not given up");
    Ok(())
}

/// Checks that a node which follows the winner of an election was last said to vote for it, or that the change is explained.
pub(super) fn votes(witness: &Witness, beat: &Beat, earlier: &[Beat]) -> Checked {
    let BeatClaim::Sent { kind, from, to, .. } = beat.claim else { return Ok(()) };
    let Some((_, rest)) = beat.sentence.split_once("A quorum now votes for ") else { return Ok(()) };
    let winner = named(rest.split('.').next().unwrap());
    let is_same_election = |other: &&Beat| match &other.claim {
        BeatClaim::Leads { .. } => false,
        BeatClaim::Folded(fold) => fold.leaders.is_empty(),
        BeatClaim::Sent { kind: other_kind, to: leader, .. } => (*other_kind, *leader) != (kind, to),
        _ => true,
    };
    // The quorum is that of the first follower.
    let follower = beat.messages[0].from;
    let narrated_vote = earlier.iter().rev().take_while(is_same_election).find_map(|other| match &other.claim {
        BeatClaim::Voted { votes } => votes.iter().find(|vote| vote.from == follower),
        _ => None,
    });
    let is_honest = !witness.last().byzantine_nodes().contains(follower);
    if is_honest && narrated_vote.is_some_and(|vote| !winner.contains(vote.candidate)) {
        let mut changes = beat.sentence.split(". ").filter_map(|part| part.split_once(" had voted for "));
        ensure!(changes.any(|(nodes, _)| named(nodes).contains(follower) || from.len() > 5), "the vote has changed");
    }
    Ok(())
}

#[test]
fn a_reply_from_an_abandoned_epoch_is_narrated_in_the_past_tense() {
    examine_with(&["paxos", "multi-paxos", "raft", "zab", "vr"], consents);
}

#[test]
fn a_changed_vote_has_its_reason() {
    examine_with(&["zab"], votes);
}
