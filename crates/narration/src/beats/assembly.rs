//! Merges the selected items into beats.
//!
//! A *beat* is one narrated step of a run, and an *item* is what one event contributes to it. A *thread* is a chain of
//! causally related items, such as an election. A *fold* is a beat that summarises repetitions.
//!
//! # Example
//!
//! Five nodes run Raft, and n0 leads. Leaving aside disk writes, the reader finds four items in these five events:
//!
//! | event | what happens | item | group |
//! |---|---|---|---|
//! | 10 | n0 gets the command A1, and sends AppendEntries to all | `Sent` by n0 | the requests |
//! | 11 | n1 receives it, and acknowledges | `Answered` by n1 | the replies |
//! | 12 | n2 receives it, and acknowledges | `Answered` by n2 | the replies |
//! | 13 | n0 receives the reply of n1, and still lacks a quorum | none | |
//! | 14 | n3 receives AppendEntries, and acknowledges | `Answered` by n3 | the replies |
//!
//! The items of one group are joined, which gives two beats:
//!
//! | events | name |
//! |---|---|
//! | `10..11` | n0 sends A1 |
//! | `11..15` | n1, n2 and n3 acknowledge A1 |
//!
//! A beat ends with the event of its last item, so each join *postpones* it. That must not reorder the story: if a node
//! crashed in event 13, the reply of n3 would get a separate beat after the crash.
//!
//! # Passes
//!
//! 1. [`join_groups`] joins the items of each group.
//! 2. [`drop_redundant_losses`] drops the losses that a later beat mentions anyway.
//! 3. [`join_neighbours`] joins the items that have become adjacent.
//! 4. [`interleave_folds`] writes the text of the beats, and inserts a fold where repetitions were omitted.
//! 5. In a broadcast, [`words::distinguish_identical_deliveries`] marks deliveries that have the same text.

mod continuity;
mod joining;

use super::beat::{Beat, BeatMessage, Fate};
use super::claim::{BeatClaim, Fold, Vote};
use super::folds::{Placement, fold};
use super::item::{Item, Note};
use super::selection::{Choice, Context};
use super::words;
use consensus_protocols::protocol::{NodeSet, Problem};
use consensus_simulation::simulation::World;
use consensus_views::state::run;
use continuity::{relevant_notes, sent_before, vote_changes};
use joining::{Joined, LOOKBACK_BEATS, drop_redundant_losses, join_groups, join_neighbours};
use std::ops::Range;

/// Returns the beats of the segment of the run that starts at event `from`. If the run ends with this segment, `end` is
/// the run's number of events, and a final beat reports the end.
pub(crate) fn assemble(
    world: &World,
    context: &Context<'_>,
    choices: &[Choice],
    from: u32,
    end: Option<u32>,
) -> Vec<Beat> {
    let mut narrated = Vec::new();
    let mut folded = Vec::new();
    for (item, &choice) in context.items.iter().zip(choices) {
        match choice {
            Choice::Narrated | Choice::Repeated => narrated.push((item, choice)),
            Choice::Folded => folded.push(item),
            Choice::Skipped => {}
        }
    }

    let joined = join_groups(context, &narrated);
    let joined = drop_redundant_losses(joined);
    let joined = join_neighbours(joined);

    // A run that goes on one repeated command at a time needs no summary at the end of each segment.
    let omit_last_fold = end.is_none() && joined.last().is_some_and(|last| last.is_repeat);
    let mut beats = interleave_folds(world, context, &joined, &folded, from, omit_last_fold);
    if context.problem == Problem::Broadcast {
        words::distinguish_identical_deliveries(&mut beats);
    }

    if let Some(end) = end {
        let start = beats.last().map_or(from, |last| last.events.end);
        beats.push(words::beat(world, start..end.max(start), BeatClaim::Ended, Vec::new(), &[]));
    }
    beats
}

/// Returns a beat for each of `joined`, with folds that summarise the `folded` items between and after them.
fn interleave_folds(
    world: &World,
    context: &Context<'_>,
    joined: &[Joined],
    folded: &[&Item],
    first_event: u32,
    omit_last_fold: bool,
) -> Vec<Beat> {
    let mut beats: Vec<Beat> = Vec::new();
    let next_event = |beats: &[Beat]| beats.last().map_or(first_event, |last| last.events.end);
    for (index, next) in joined.iter().enumerate() {
        let is_same_thread = |earlier: &Joined| earlier.item.thread == next.item.thread;
        let continues_thread = next.item.thread.is_some()
            && !next.item.starts_thread
            && joined[..index].iter().rev().take(LOOKBACK_BEATS).any(is_same_thread);
        let placement =
            if continues_thread || next.is_repeat { Placement::WithinThread } else { Placement::BetweenThreads };

        let from = next_event(&beats);
        if let Some((events, summary)) = fold(context, folded, from..next.item.event.max(from), placement) {
            beats.push(fold_beat(world, events, summary));
        }
        beats.push(beat(world, context, next_event(&beats)..next.item.event + 1, next, &beats));
    }
    if !omit_last_fold
        && let Some((events, summary)) = fold(context, folded, next_event(&beats)..u32::MAX, Placement::Last)
    {
        beats.push(fold_beat(world, events, summary));
    }
    beats
}

/// Builds the beat for `joined`. `earlier` holds the preceding beats of this segment.
fn beat(world: &World, context: &Context<'_>, events: Range<u32>, joined: &Joined, earlier: &[Beat]) -> Beat {
    let Joined { item, nodes, is_repeat } = joined;
    let messages = described_messages(world, item, events.end);
    let nodes = match &item.claim {
        BeatClaim::Faults(faults) => {
            faults.iter().filter(|fault| fault.event.kind.local()).map(|fault| fault.event.node).collect()
        }
        BeatClaim::Violated { .. } => NodeSet::default(),
        BeatClaim::Equivocates { nodes, .. } => *nodes,
        _ => *nodes,
    };
    let support = match item.claim {
        BeatClaim::Answered { tally: None, .. } => None,
        _ => Note::support(&item.notes),
    };
    let position = if run::is_log(world) { item.position } else { None };

    let mut notes = relevant_notes(item, earlier);
    notes.extend(context.epochs.departures(item));
    notes.extend(vote_changes(item, context.earlier.iter().chain(earlier).rev()));
    notes.extend(sent_before(item, earlier));
    let beat = words::beat(world, events, item.claim.clone(), messages, &notes);
    Beat { nodes, support, position, repeats: *is_repeat, ..beat }
}

/// Returns the messages that the beat of `item` describes, with their delivery status just before `end_event`.
fn described_messages(world: &World, item: &Item, end_event: u32) -> Vec<BeatMessage> {
    let candidates = match (&item.claim, &item.notes[..]) {
        // A single node's decision is explained by the messages that the node counted.
        (BeatClaim::Delivered { reason: Some(_), .. }, [Note::Counted(counted)]) => counted,
        _ => &item.messages,
    };

    let mut messages = Vec::new();
    for message in candidates {
        if let BeatClaim::Voted { votes } = &item.claim
            && !represents_vote(message, votes)
        {
            continue;
        }
        let record = &world.trace().messages[message.id as usize];
        let fate = if record.ended < end_event { Fate::of(record.status) } else { Fate::InFlight };
        messages.push(BeatMessage { fate, ..message.clone() });
    }
    messages
}

/// Returns whether `message` carries a vote to its candidate. If every node votes for itself, the first voter's
/// messages serve as an example instead.
fn represents_vote(message: &BeatMessage, votes: &[Vote]) -> bool {
    if votes.iter().all(Vote::is_for_itself) {
        return message.from == votes[0].from;
    }
    votes.iter().any(|vote| vote.from == message.from && vote.candidate == message.to)
}

/// Builds the beat that presents a fold.
fn fold_beat(world: &World, events: Range<u32>, fold: Fold) -> Beat {
    Beat { folded: true, ..words::beat(world, events, BeatClaim::Folded(fold), Vec::new(), &[]) }
}
