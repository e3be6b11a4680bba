//! Compares a new *beat* (a narrated step of a run) with the earlier beats, and returns notes that explain apparent
//! gaps: messages narrated out of order, skipped log entries and changed votes. An [`Item`] holds the new beat's facts.

use super::joining::LOOKBACK_BEATS;
use crate::beats::beat::{Beat, BeatMessage};
use crate::beats::claim::BeatClaim;
use crate::beats::item::{Item, Note, VoteRecord};
use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use indexmap::IndexMap;

/// Detects narration that is out of order: notes the nodes that sent this item's messages before their messages in the
/// previous beat, if both are about the same log entry.
pub(super) fn sent_before(item: &Item, earlier: &[Beat]) -> Option<Note> {
    let previous = earlier.last().filter(|beat| beat.position.is_some() && beat.position == item.position)?;
    let (BeatClaim::Sent { kind: item_kind, .. }, BeatClaim::Sent { kind, .. }) = (&item.claim, &previous.claim) else {
        return None;
    };
    let is_overtaken = |message: &&BeatMessage| {
        previous.messages.iter().any(|narrated| narrated.from == message.from && narrated.id > message.id)
    };
    let nodes: NodeSet = item.messages.iter().filter(is_overtaken).map(|message| message.from).collect();
    (item_kind != kind && !nodes.is_empty()).then_some(Note::SentBefore { nodes, kind: *kind })
}

/// Returns the item's notes. A note about a preceding log entry is kept only if the narration has skipped that entry.
pub(super) fn relevant_notes(item: &Item, earlier: &[Beat]) -> Vec<Note> {
    let committed = earlier.last().and_then(|beat| match &beat.claim {
        BeatClaim::Committed { commands, .. } => commands.last(),
        _ => None,
    });
    let last_narrated = item
        .notes
        .iter()
        .position(|note| matches!(note, Note::PrecededBy { command, .. } if Some(command) == committed));

    let mut notes = Vec::new();
    for (index, note) in item.notes.iter().enumerate() {
        if let Note::PrecededBy { command, position, is_uncommitted } = *note {
            // These notes are in log order. Committed entries up to the last narrated commit need no mention.
            let may_be_skipped = is_uncommitted || last_narrated.is_some_and(|last| index > last);
            if !may_be_skipped || command.is_noop() || appears_in_recent_message((position, command), item, earlier) {
                continue;
            }
        }
        notes.push(note.clone());
    }
    notes
}

/// Returns whether a narrated message carries this command at this log index. A new leader can move a command.
fn appears_in_recent_message(entry: (u64, Command), item: &Item, earlier: &[Beat]) -> bool {
    let recent = earlier.iter().rev().take(LOOKBACK_BEATS).flat_map(|beat| &beat.messages);
    recent.chain(&item.messages).any(|message| message.contents.commands.contains(&entry))
}

/// Returns a note for each vote in `item` that differs from what an `earlier` beat reported. `earlier` is ordered
/// newest first.
pub(super) fn vote_changes<'a>(item: &Item, earlier: impl Iterator<Item = &'a Beat> + Clone) -> Vec<Note> {
    let is_vote = matches!(item.claim, BeatClaim::Voted { .. });
    let relevant_beats = earlier.take_while(|beat| !voids_votes(beat, item));

    // Keep the latest record of each voter.
    let mut records = IndexMap::new();
    for note in &item.notes {
        if let Note::CurrentVote(record) = note {
            records.insert(record.vote.from, record);
        }
    }

    let mut changes = Vec::new();
    for VoteRecord { vote, withdrawn } in records.into_values() {
        let Some(former) = relevant_beats.clone().find_map(|beat| candidate_in(beat, vote.from)) else { continue };
        // A beat of votes already says why a node prefers its candidate to itself.
        let is_explained = is_vote && former == vote.from;
        if former != vote.candidate
            && !is_explained
            && let Some(reason) = withdrawn.get(&former)
        {
            changes.push(Note::VoteChanged { vote: *vote, former, reason: reason.clone() });
        }
    }
    changes
}

/// Returns the candidate for which `voter` votes in `beat`, if any.
fn candidate_in(beat: &Beat, voter: NodeId) -> Option<NodeId> {
    let BeatClaim::Voted { votes } = &beat.claim else { return None };
    votes.iter().find(|vote| vote.from == voter).map(|vote| vote.candidate)
}

/// Returns whether a user who has seen `beat` no longer expects the votes from before it to hold in `item`.
fn voids_votes(beat: &Beat, item: &Item) -> bool {
    let is_vote = matches!(item.claim, BeatClaim::Voted { .. });
    match (&beat.claim, &item.claim) {
        (BeatClaim::Leads { .. }, _) => true,
        (BeatClaim::Folded(fold), _) => is_vote || !fold.leaders.is_empty(),
        (BeatClaim::TimedOut { .. }, _) => is_vote,
        // Other nodes have already sent the same report to the same leader.
        (BeatClaim::Sent { kind, to, .. }, BeatClaim::Sent { kind: item_kind, to: leader, .. }) => {
            kind == item_kind && to == leader
        }
        _ => false,
    }
}
