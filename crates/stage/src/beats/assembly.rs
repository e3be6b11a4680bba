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

use super::beat::{Beat, BeatMessage, Fate};
use super::claim::{BeatClaim, Fold, Vote};
use super::folds::fold;
use super::item::{Item, Note, ThreadKind, VoteRecord};
use super::selection::{Choice, Context};
use super::words;
use crate::state::run;
use consensus_engine::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_engine::simulation::World;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::ops::Range;

/// The number of earlier beats that are searched, for example for another item of the same group.
const LOOKBACK_BEATS: usize = 12;

/// One or more items that will become one beat.
struct Joined {
    item: Item,
    /// The nodes of all its items.
    nodes: NodeSet,
    /// Whether its first item was chosen as [`Choice::Repeated`].
    is_repeat: bool,
}

/// Returns the beats of the segment of the run that starts at event `from`. If the run ends with this segment, `end` is
/// the run's number of events, and a final beat reports the end.
pub fn assemble(world: &World, context: &Context<'_>, choices: &[Choice], from: u32, end: Option<u32>) -> Vec<Beat> {
    let chosen = || context.items.iter().zip(choices.iter().copied());
    let narrated: Vec<(&Item, Choice)> = chosen().filter(|(_, choice)| choice.is_narrated()).collect();
    let folded: Vec<&Item> = chosen().filter(|(_, choice)| *choice == Choice::Folded).map(|(item, _)| item).collect();
    let joined = join_neighbours(drop_redundant_losses(join_groups(context, &narrated)));
    let omit_last_fold = end.is_none() && joined.last().is_some_and(|last| last.is_repeat);
    let mut beats = interleave_folds(world, context, &joined, &folded, from, omit_last_fold);
    if context.problem == Problem::Broadcast {
        words::distinguish_identical_deliveries(&mut beats);
    }
    let from = beats.last().map_or(from, |last| last.events.end);
    beats.extend(end.map(|end| words::beat(world, from..end.max(from), BeatClaim::Ended, Vec::new(), &[])));
    beats
}

/// Joins each item with the earlier ones of its group, if their beat can be postponed until this item.
fn join_groups(context: &Context<'_>, narrated: &[(&Item, Choice)]) -> Vec<Joined> {
    let mut joined: Vec<Joined> = Vec::new();
    for (number, &(item, choice)) in narrated.iter().enumerate() {
        let new = Joined { item: item.clone(), nodes: NodeSet::of(item.node), is_repeat: choice == Choice::Repeated };
        let earlier =
            find_joinable(context, &joined, item).filter(|index| can_postpone(&joined[*index..], &narrated[number..]));
        match earlier.map(|index| joined.remove(index)) {
            Some(earlier) => joined.push(join(earlier, new)),
            None if item.is_late => {}
            None => joined.push(new),
        }
    }
    joined
}

/// Drops each lost message that also appears in a later beat of requests, answers or votes. That beat mentions the
/// loss.
fn drop_redundant_losses(mut joined: Vec<Joined>) -> Vec<Joined> {
    let mut narrated = BTreeSet::new();
    for Joined { item, .. } in joined.iter_mut().rev() {
        match item.claim {
            BeatClaim::Lost => item.messages.retain(|message| !narrated.contains(&message.id)),
            BeatClaim::Sent { .. } | BeatClaim::Answered { .. } | BeatClaim::Voted { .. } => {
                narrated.extend(item.messages.iter().map(|message| message.id));
            }
            _ => {}
        }
    }
    joined.retain(|Joined { item, .. }| item.claim != BeatClaim::Lost || !item.messages.is_empty());
    joined
}

/// Returns whether `joined[0]` can be moved after the rest of `joined`, in order to merge with `upcoming[0]`.
fn can_postpone(joined: &[Joined], upcoming: &[(&Item, Choice)]) -> bool {
    let [earlier, between @ ..] = joined else { return false };
    let [(item, _), ..] = upcoming else { return false };
    let upcoming = || upcoming.iter().map(|(item, _)| item);

    // The beat in which a node chooses a value must stay before the beat in which it sends that value. The first can
    // therefore be postponed only if an upcoming item will postpone the second as well.
    if matches!(item.claim, BeatClaim::Applied { .. }) {
        let sends_value = |other: &&Joined| {
            let is_round = other.item.has_thread_kind(ThreadKind::Round);
            is_round && matches!(other.item.claim, BeatClaim::Sent { .. }) && !other.nodes.is_disjoint(earlier.nodes)
        };
        let will_be_postponed = |(index, other): (usize, &Joined)| {
            other.item.thread != item.thread
                && upcoming().any(|next| next.group == other.item.group && (index == 0 || !next.is_late))
        };
        if !between.iter().filter(sends_value).enumerate().all(will_be_postponed) {
            return false;
        }
    }

    // A late message is not worth reordering the story. It joins its beat only if each beat in between will be
    // postponed as well, or explains how the message's sender chose its value.
    let keeps_order = |other: &Joined| {
        let explains_value = matches!(other.item.claim, BeatClaim::Applied { .. }) && other.nodes.contains(item.node);
        explains_value || upcoming().any(|next| !next.is_late && next.group.is_some() && next.group == other.item.group)
    };
    !item.is_late || between.iter().all(keeps_order)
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
        let from = next_event(&beats);
        let before = fold(context, folded, from..next.item.event.max(from), continues_thread || next.is_repeat);
        beats.extend(before.map(|(events, fold)| fold_beat(world, events, fold)));
        beats.push(beat(world, context, next_event(&beats)..next.item.event + 1, next, &beats));
    }
    if !omit_last_fold && let Some((events, fold)) = fold(context, folded, next_event(&beats)..u32::MAX, false) {
        beats.push(fold_beat(world, events, fold));
    }
    beats
}

/// Returns the index in `joined` of the earlier items of `item`'s group, unless they must stay separate from `item`.
fn find_joinable(context: &Context<'_>, joined: &[Joined], item: &Item) -> Option<usize> {
    let group = item.group?;
    let distance = joined.iter().rev().take(LOOKBACK_BEATS).position(|earlier| earlier.item.group == Some(group))?;
    let index = joined.len() - 1 - distance;
    let (earlier, between) = joined[index..].split_first()?;
    // The first decision and a delivery that had to wait each keep their own beat, because each has its own reason.
    let has_waited = |item: &Item| item.notes.iter().any(|note| matches!(note, Note::DeliveredAfter(_)));
    let needs_own_beat = match context.problem {
        Problem::Consensus => earlier.item.wins(),
        _ => has_waited(item) || has_waited(&earlier.item),
    };
    if needs_own_beat || between.iter().any(|other| prevents_join(context, earlier, other, item)) {
        return None;
    }
    Some(index)
}

/// Returns whether `earlier` must stay before `between`, and therefore cannot merge with the later `item` of its group.
fn prevents_join(context: &Context<'_>, earlier: &Joined, between: &Joined, item: &Item) -> bool {
    let is_order_sensitive =
        |claim: &BeatClaim| matches!(claim, BeatClaim::Delivered { .. } | BeatClaim::Applied { .. });
    let is_same_thread = between.item.thread == item.thread;
    match (&item.claim, &between.item.claim) {
        (BeatClaim::Faults(_), _) | (_, BeatClaim::Faults(_) | BeatClaim::Violated { .. }) => true,
        (BeatClaim::Removed { .. } | BeatClaim::CaughtUp { .. }, other) => matches!(other, BeatClaim::Leads { .. }),
        (_, BeatClaim::Leads { .. } | BeatClaim::Committed { .. }) if is_same_thread => true,
        (_, BeatClaim::Removed { .. } | BeatClaim::Lost) => false,
        // A cause stays before its effect.
        _ if between.item.parent == item.group => true,
        (claim, other) => {
            let shares_node = !between.nodes.is_disjoint(earlier.nodes);
            let order_matters = is_order_sensitive(other) && (is_order_sensitive(claim) || is_same_thread);
            shares_node && (context.manual_delivery || order_matters)
        }
    }
}

/// Joins the parts of a request or of a rule that have become neighbours, because the beats between them were
/// postponed.
fn join_neighbours(all: Vec<Joined>) -> Vec<Joined> {
    let mut joined: Vec<Joined> = Vec::new();
    for next in all {
        let joins = matches!(next.item.claim, BeatClaim::Sent { .. } | BeatClaim::Applied { .. });
        match joined.pop_if(|last| joins && last.item.group == next.item.group) {
            Some(earlier) => joined.push(join(earlier, next)),
            None => joined.push(next),
        }
    }
    joined
}

/// Merges `later` into `earlier`, which belongs to the same group. The result ends at the event of `later`.
fn join(earlier: Joined, later: Joined) -> Joined {
    let Joined { mut item, nodes, is_repeat } = earlier;
    match (&mut item.claim, later.item.claim) {
        (BeatClaim::Faults(faults), BeatClaim::Faults(more)) => {
            faults.extend(more);
            // One message can be delayed several times.
            item.messages.retain(|message| later.item.messages.iter().all(|newer| newer.id != message.id));
        }
        (BeatClaim::Sent { from, to, .. }, BeatClaim::Sent { from: senders, to: receivers, .. }) => {
            *from = from.union(senders);
            *to = to.union(receivers);
        }
        (
            BeatClaim::Answered { answers, tally, commands, .. },
            BeatClaim::Answered { answers: more, tally: newer, commands: others, .. },
        ) => {
            if *commands != others {
                commands.clear();
            }
            // A node that rejected the request may grant a retry. Keep only its last reply.
            if let Some(index) = answers.iter().position(|answer| answer.from == later.item.node) {
                answers.remove(index);
                item.messages.remove(index);
            }
            answers.extend(more);
            *tally = newer;
        }
        (BeatClaim::Voted { votes }, BeatClaim::Voted { votes: more }) => {
            votes.retain(|vote| vote.from != later.item.node);
            item.messages.retain(|message| message.from != later.item.node);
            votes.extend(more);
        }
        (
            BeatClaim::Delivered { nodes, reason, .. },
            BeatClaim::Delivered { nodes: more, reason: later_reason, .. },
        ) => {
            // The beat keeps its reason only if all nodes share it. A note, such as the counted messages, is about one
            // node.
            let is_shared = match (reason.as_ref(), later_reason.as_ref()) {
                (Some(first), Some(second)) => first.rule == second.rule && first.operands == second.operands,
                _ => false,
            };
            if !is_shared || !item.notes.is_empty() {
                *reason = None;
            }
            *nodes = nodes.union(more);
        }
        (BeatClaim::Lost, BeatClaim::Lost) => {}
        (BeatClaim::Removed { nodes, commands }, BeatClaim::Removed { nodes: more, commands: others }) => {
            *nodes = nodes.union(more);
            commands.extend(others);
        }
        (BeatClaim::Applied { nodes, .. } | BeatClaim::CaughtUp { nodes }, _) => *nodes = nodes.union(later.nodes),
        (claim, other) => debug_assert!(false, "{claim:?} and {other:?} are of one group"),
    }
    item.event = later.item.event;
    item.messages.extend(later.item.messages);
    item.notes.extend(later.item.notes);
    Joined { item, nodes: nodes.union(later.nodes), is_repeat }
}

/// Builds the beat for `joined`. `earlier` holds the preceding beats of this segment.
fn beat(world: &World, context: &Context<'_>, events: Range<u32>, joined: &Joined, earlier: &[Beat]) -> Beat {
    let Joined { item, nodes, is_repeat } = joined;
    let with_final_fate = |message: &BeatMessage| {
        let record = &world.trace().messages[message.id as usize];
        let fate = if record.ended < events.end { Fate::of(record.status) } else { Fate::InFlight };
        BeatMessage { fate, ..message.clone() }
    };
    let is_shown = |message: &&BeatMessage| match &item.claim {
        BeatClaim::Voted { votes } if votes.iter().all(Vote::is_for_itself) => message.from == votes[0].from,
        BeatClaim::Voted { votes } => {
            votes.iter().any(|vote| vote.from == message.from && vote.candidate == message.to)
        }
        _ => true,
    };
    let messages = match (&item.claim, &item.notes[..]) {
        (BeatClaim::Delivered { reason: Some(_), .. }, [Note::Counted(counted)]) => counted,
        _ => &item.messages,
    };
    let messages = messages.iter().filter(is_shown).map(with_final_fate).collect();
    let nodes = match &item.claim {
        BeatClaim::Faults(faults) => {
            faults.iter().filter(|fault| fault.event.kind.local()).map(|fault| fault.event.node).collect()
        }
        BeatClaim::Violated { .. } => NodeSet::default(),
        BeatClaim::Lies { nodes, .. } => *nodes,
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

/// Detects narration that is out of order: notes the nodes that sent this item's messages before their messages in the
/// previous beat, if both are about the same log entry.
fn sent_before(item: &Item, earlier: &[Beat]) -> Option<Note> {
    let previous = earlier.last().filter(|beat| beat.position.is_some() && beat.position == item.position)?;
    let (BeatClaim::Sent { kind: item_kind, .. }, BeatClaim::Sent { kind, .. }) = (&item.claim, &previous.claim) else {
        return None;
    };
    let is_overtaken = |message: &&BeatMessage| {
        previous.messages.iter().any(|shown| shown.from == message.from && shown.id > message.id)
    };
    let nodes: NodeSet = item.messages.iter().filter(is_overtaken).map(|message| message.from).collect();
    (item_kind != kind && !nodes.is_empty()).then_some(Note::SentBefore { nodes, kind: *kind })
}

/// Returns the item's notes. A note about a preceding log entry is kept only if the story has skipped that entry.
fn relevant_notes(item: &Item, earlier: &[Beat]) -> Vec<Note> {
    let committed = earlier.last().and_then(|beat| match &beat.claim {
        BeatClaim::Committed { commands, .. } => commands.last(),
        _ => None,
    });
    let last_narrated = item
        .notes
        .iter()
        .position(|note| matches!(note, Note::PrecededBy { command, .. } if Some(command) == committed));
    let is_shown = |command: &Command| {
        let messages = earlier.iter().rev().take(LOOKBACK_BEATS).flat_map(|beat| &beat.messages).chain(&item.messages);
        messages.flat_map(BeatMessage::commands).any(|shown| shown == *command)
    };
    let is_relevant = |(index, note): &(usize, &Note)| match note {
        Note::PrecededBy { command, open } => {
            (*open || last_narrated.is_some_and(|last| *index > last)) && !command.is_noop() && !is_shown(command)
        }
        _ => true,
    };
    item.notes.iter().enumerate().filter(is_relevant).map(|(_, note)| note.clone()).collect()
}

/// Returns a note for each vote in `item` that differs from what an `earlier` beat reported. `earlier` is ordered
/// newest first.
fn vote_changes<'a>(item: &Item, earlier: impl Iterator<Item = &'a Beat> + Clone) -> Vec<Note> {
    let is_vote = matches!(item.claim, BeatClaim::Voted { .. });
    // After such a beat, a reader no longer expects the earlier votes to hold.
    let voids_votes = |beat: &Beat| match (&beat.claim, &item.claim) {
        (BeatClaim::Leads { .. }, _) => true,
        (BeatClaim::Folded(fold), _) => is_vote || !fold.leaders.is_empty(),
        (BeatClaim::TimedOut { .. }, _) => is_vote,
        (BeatClaim::Sent { kind, to, .. }, BeatClaim::Sent { kind: item_kind, to: leader, .. }) => {
            (kind, to) == (item_kind, leader)
        }
        _ => false,
    };
    let narrated_candidate = |node: NodeId| {
        earlier.clone().take_while(|beat| !voids_votes(beat)).find_map(|beat| {
            let BeatClaim::Voted { votes } = &beat.claim else { return None };
            votes.iter().find(|vote| vote.from == node).map(|vote| vote.candidate)
        })
    };
    let mut records = IndexMap::new();
    for note in &item.notes {
        if let Note::CurrentVote(record) = note {
            records.insert(record.vote.from, record);
        }
    }
    let change = |&VoteRecord { vote, ref withdrawn }: &VoteRecord| {
        let former = narrated_candidate(vote.from).filter(|former| *former != vote.candidate)?;
        // A beat of votes says why a node prefers its candidate to itself.
        if is_vote && former == vote.from {
            return None;
        }
        Some(Note::VoteChanged { vote, former, reason: withdrawn.get(&former)?.clone() })
    };
    records.into_values().filter_map(change).collect()
}

/// Builds the beat that presents a fold.
fn fold_beat(world: &World, events: Range<u32>, fold: Fold) -> Beat {
    Beat { folded: true, ..words::beat(world, events, BeatClaim::Folded(fold), Vec::new(), &[]) }
}
