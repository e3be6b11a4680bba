//! Joins the items that the selection has chosen into beats.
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
//! 2. [`without_told_losses`] drops the losses that a later beat mentions anyway.
//! 3. [`join_neighbours`] joins the items that have become adjacent.
//! 4. [`interleave_folds`] words the beats, and inserts a fold where repetitions were left out.
//! 5. In a broadcast, [`words::tell_namesakes_apart`] marks the deliveries that would read alike.

use super::beat::{Beat, BeatMessage, Fate};
use super::claim::{BeatClaim, Fold, Reason, Vote};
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
const REACH: usize = 12;

/// One or more items that will become one beat.
struct Joined {
    item: Item,
    /// The nodes of all its items.
    nodes: NodeSet,
    /// Whether its first item was chosen as [`Choice::Again`].
    again: bool,
}

/// Returns the beats of a part of the run, which begins with the event `from`. If the run ends with this part, `end` is
/// its number of events, and a final beat says that it has ended.
pub fn assemble(world: &World, context: &Context<'_>, choices: &[Choice], from: u32, end: Option<u32>) -> Vec<Beat> {
    let chosen = || context.items.iter().zip(choices.iter().copied());
    let told: Vec<(&Item, Choice)> = chosen().filter(|(_, choice)| choice.is_told()).collect();
    let folded: Vec<&Item> = chosen().filter(|(_, choice)| *choice == Choice::Folded).map(|(item, _)| item).collect();
    let joined = join_neighbours(without_told_losses(join_groups(context, &told)));
    let goes_on = end.is_none() && joined.last().is_some_and(|last| last.again);
    let mut beats = interleave_folds(world, context, &joined, &folded, from, goes_on);
    if context.problem == Problem::Broadcast {
        words::tell_namesakes_apart(&mut beats);
    }
    let from = beats.last().map_or(from, |last| last.events.end);
    beats.extend(end.map(|end| words::beat(world, from..end.max(from), BeatClaim::Ended, Vec::new(), &[])));
    beats
}

/// Joins each item with the earlier ones of its group, if their beat can be postponed until this item.
fn join_groups(context: &Context<'_>, told: &[(&Item, Choice)]) -> Vec<Joined> {
    let mut joined: Vec<Joined> = Vec::new();
    for (number, &(item, choice)) in told.iter().enumerate() {
        let new = Joined { item: item.clone(), nodes: NodeSet::of(item.node), again: choice == Choice::Again };
        let earlier = earlier_part(context, &joined, item).filter(|index| may_wait(&joined[*index..], &told[number..]));
        match earlier.map(|index| joined.remove(index)) {
            Some(earlier) => joined.push(join(earlier, new)),
            None if item.late => {}
            None => joined.push(new),
        }
    }
    joined
}

/// Drops each lost message that also appears in a later beat of requests, answers or votes. That beat mentions the loss.
fn without_told_losses(mut joined: Vec<Joined>) -> Vec<Joined> {
    let mut told = BTreeSet::new();
    for Joined { item, .. } in joined.iter_mut().rev() {
        match item.claim {
            BeatClaim::Lost => item.messages.retain(|message| !told.contains(&message.id)),
            BeatClaim::Sent { .. } | BeatClaim::Answered { .. } | BeatClaim::Voted { .. } => {
                told.extend(item.messages.iter().map(|message| message.id));
            }
            _ => {}
        }
    }
    joined.retain(|Joined { item, .. }| item.claim != BeatClaim::Lost || !item.messages.is_empty());
    joined
}

/// Returns whether the first of `joined` can be postponed until after the others, to join the first of the `coming` items.
fn may_wait(joined: &[Joined], coming: &[(&Item, Choice)]) -> bool {
    let ([earlier, between @ ..], [(item, _), ..]) = (joined, coming) else { return false };
    let coming = || coming.iter().map(|(item, _)| item);
    // A late message is not worth reordering the story. It joins its beat only if each beat in between will be postponed as
    // well, or explains how the message's sender chose its value.
    let goes_on = |other: &Joined| {
        let explains = matches!(other.item.claim, BeatClaim::Applied { .. }) && other.nodes.contains(item.node);
        explains || coming().any(|next| !next.late && next.group.is_some() && next.group == other.item.group)
    };
    // The beat in which a node chooses a value must stay before the beat in which it sends that value. So the first can be
    // postponed only if a coming item will postpone the second as well.
    let uses_value = |other: &&Joined| {
        let is_round = other.item.is_in(ThreadKind::Round);
        is_round && matches!(other.item.claim, BeatClaim::Sent { .. }) && !other.nodes.is_disjoint(earlier.nodes)
    };
    let follows = |(nth, other): (usize, &Joined)| {
        other.item.thread != item.thread
            && coming().any(|next| next.group == other.item.group && (nth == 0 || !next.late))
    };
    let keeps_order =
        !matches!(item.claim, BeatClaim::Applied { .. }) || between.iter().filter(uses_value).enumerate().all(follows);
    keeps_order && (!item.late || between.iter().all(goes_on))
}

/// Returns a beat for each of `joined`, with folds between them. If the story `goes_on`, no fold follows the last beat.
fn interleave_folds(
    world: &World,
    context: &Context<'_>,
    joined: &[Joined],
    folded: &[&Item],
    first: u32,
    goes_on: bool,
) -> Vec<Beat> {
    let mut beats: Vec<Beat> = Vec::new();
    let next_event = |beats: &[Beat]| beats.last().map_or(first, |last| last.events.end);
    for (index, next) in joined.iter().enumerate() {
        let is_earlier_part = |earlier: &Joined| earlier.item.thread == next.item.thread;
        let continues = next.item.thread.is_some()
            && !next.item.opens
            && joined[..index].iter().rev().take(REACH).any(is_earlier_part);
        let from = next_event(&beats);
        let before = fold(context, folded, from..next.item.event.max(from), continues || next.again);
        beats.extend(before.map(|(events, fold)| folding(world, events, fold)));
        beats.push(beat(world, context, next_event(&beats)..next.item.event + 1, next, &beats));
    }
    if !goes_on && let Some((events, fold)) = fold(context, folded, next_event(&beats)..u32::MAX, false) {
        beats.push(folding(world, events, fold));
    }
    beats
}

/// Returns the index in `joined` of the earlier items of `item`'s group, unless they must stay separate from `item`.
fn earlier_part(context: &Context<'_>, joined: &[Joined], item: &Item) -> Option<usize> {
    let group = Some(item.group?);
    let back = joined.iter().rev().take(REACH).position(|earlier| earlier.item.group == group)?;
    let (earlier, between) = joined[joined.len() - 1 - back..].split_first()?;
    let orders = |claim: &BeatClaim| matches!(claim, BeatClaim::Delivered { .. } | BeatClaim::Applied { .. });
    let separates = |other: &Joined| {
        let shares_node = !other.nodes.is_disjoint(earlier.nodes);
        match (&item.claim, &other.item.claim) {
            (BeatClaim::Faults(_), _) | (_, BeatClaim::Faults(_) | BeatClaim::Violated { .. }) => true,
            (BeatClaim::Removed { .. } | BeatClaim::CaughtUp { .. }, other) => matches!(other, BeatClaim::Leads { .. }),
            (_, BeatClaim::Leads { .. } | BeatClaim::Committed { .. }) if other.item.thread == item.thread => true,
            (_, BeatClaim::Removed { .. } | BeatClaim::Lost) => false,
            _ if other.item.parent == group => true,
            (own, theirs) => {
                shares_node
                    && (context.manual
                        || orders(own) && orders(theirs)
                        || orders(theirs) && other.item.thread == item.thread)
            }
        }
    };
    // The first decision and a delivery that had to wait each keep their own beat, because each has its own reason.
    let has_waited = |item: &Item| item.notes.iter().any(|note| matches!(note, Note::Waited(_)));
    let alone = match context.problem {
        Problem::Consensus => earlier.item.wins(),
        _ => has_waited(item) || has_waited(&earlier.item),
    };
    (!alone && !between.iter().any(separates)).then(|| joined.len() - 1 - back)
}

/// Joins the parts of a request or of a rule that have become neighbours, because the beats between them were postponed.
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

/// Joins two parts of a beat.
fn join(earlier: Joined, later: Joined) -> Joined {
    let Joined { mut item, nodes, again } = earlier;
    match (&mut item.claim, later.item.claim) {
        (BeatClaim::Faults(faults), BeatClaim::Faults(more)) => {
            faults.extend(more);
            // One message can be delayed several times.
            item.messages.retain(|message| later.item.messages.iter().all(|again| again.id != message.id));
        }
        (BeatClaim::Sent { from, to, .. }, BeatClaim::Sent { from: senders, to: receivers, .. }) => {
            (*from, *to) = (from.union(senders), to.union(receivers));
        }
        (
            BeatClaim::Answered { answers, tally, commands, .. },
            BeatClaim::Answered { answers: more, tally: newer, commands: others, .. },
        ) => {
            if *commands != others {
                commands.clear();
            }
            // A node that has refused may agree when it is asked again.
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
        (BeatClaim::Delivered { nodes, reason, .. }, BeatClaim::Delivered { nodes: more, reason: theirs, .. }) => {
            // The beat keeps its reason only if all nodes share it. A note, such as the counted messages, is about one node.
            let is_shared = |own: &Reason| {
                theirs.is_some_and(|theirs| (own.rule, &own.operands) == (theirs.rule, &theirs.operands))
            };
            (*nodes, *reason) = (nodes.union(more), reason.take().filter(|_| item.notes.is_empty()).filter(is_shared));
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
    Joined { item, nodes: nodes.union(later.nodes), again }
}

fn beat(world: &World, context: &Context<'_>, events: Range<u32>, joined: &Joined, earlier: &[Beat]) -> Beat {
    let Joined { item, nodes, again } = joined;
    let at_end = |message: &BeatMessage| {
        let record = &world.trace().messages[message.id as usize];
        let fate = if record.ended < events.end { Fate::of(record.status) } else { Fate::InFlight };
        BeatMessage { fate, ..message.clone() }
    };
    let is_shown = |message: &&BeatMessage| match &item.claim {
        BeatClaim::Voted { votes } if votes.iter().all(Vote::is_for_itself) => message.from == votes[0].from,
        BeatClaim::Voted { votes } => votes.iter().any(|own| own.from == message.from && own.candidate == message.to),
        _ => true,
    };
    let messages = match (&item.claim, &item.notes[..]) {
        (BeatClaim::Delivered { reason: Some(_), .. }, [Note::Counted(counted)]) => counted,
        _ => &item.messages,
    };
    let messages = messages.iter().filter(is_shown).map(at_end).collect();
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
    let position = item.position.filter(|_| run::is_log(world));
    let mut notes = news(item, earlier);
    notes.extend(context.epochs.departures(item));
    notes.extend(vote_changes(item, context.earlier.iter().chain(earlier).rev()));
    notes.extend(sent_before(item, earlier));
    let beat = words::beat(world, events, item.claim.clone(), messages, &notes);
    Beat { nodes, support, position, repeats: *again, ..beat }
}

/// Finds the nodes that have sent an item's messages before those about the same entry that the previous beat has shown.
fn sent_before(item: &Item, earlier: &[Beat]) -> Option<Note> {
    let previous = earlier.last().filter(|beat| beat.position.is_some() && beat.position == item.position)?;
    let (BeatClaim::Sent { kind: own, .. }, BeatClaim::Sent { kind, .. }) = (&item.claim, &previous.claim) else {
        return None;
    };
    let is_overtaken = |message: &&BeatMessage| {
        previous.messages.iter().any(|shown| shown.from == message.from && shown.id > message.id)
    };
    let nodes: NodeSet = item.messages.iter().filter(is_overtaken).map(|message| message.from).collect();
    (own != kind && !nodes.is_empty()).then_some(Note::SentBefore { nodes, kind: *kind })
}

/// Returns the notes of an item. Of the notes on earlier commands in the log, it keeps only those that the story has skipped.
fn news(item: &Item, earlier: &[Beat]) -> Vec<Note> {
    let committed = earlier.last().and_then(|beat| match &beat.claim {
        BeatClaim::Committed { commands, .. } => commands.last(),
        _ => None,
    });
    let last_told =
        item.notes.iter().position(|note| matches!(note, Note::After { command, .. } if Some(command) == committed));
    let is_shown = |command: &Command| {
        let messages = earlier.iter().rev().take(REACH).flat_map(|beat| &beat.messages).chain(&item.messages);
        messages.flat_map(BeatMessage::commands).any(|shown| shown == *command)
    };
    let is_news = |(index, note): &(usize, &Note)| match note {
        Note::After { command, open } => {
            (*open || last_told.is_some_and(|last| *index > last)) && !command.is_noop() && !is_shown(command)
        }
        _ => true,
    };
    item.notes.iter().enumerate().filter(is_news).map(|(_, note)| note.clone()).collect()
}

/// Returns a note for each vote that an item rests on, and that contradicts an `earlier` beat. Those come last first.
fn vote_changes<'a>(item: &Item, earlier: impl Iterator<Item = &'a Beat> + Clone) -> Vec<Note> {
    let is_vote = matches!(item.claim, BeatClaim::Voted { .. });
    // After such a beat, a reader no longer expects the earlier votes to hold.
    let voids_votes = |beat: &Beat| match (&beat.claim, &item.claim) {
        (BeatClaim::Leads { .. }, _) => true,
        (BeatClaim::Folded(fold), _) => is_vote || !fold.leaders.is_empty(),
        (BeatClaim::TimedOut { .. }, _) => is_vote,
        (BeatClaim::Sent { kind, to, .. }, BeatClaim::Sent { kind: own, to: leader, .. }) => {
            (kind, to) == (own, leader)
        }
        _ => false,
    };
    let told_candidate = |node: NodeId| {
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
        let former = told_candidate(vote.from).filter(|former| *former != vote.candidate)?;
        // A beat of votes says why a node prefers its candidate to itself.
        if is_vote && former == vote.from {
            return None;
        }
        Some(Note::VoteChanged { vote, former, reason: withdrawn.get(&former)?.clone() })
    };
    records.into_values().filter_map(change).collect()
}

fn folding(world: &World, events: Range<u32>, fold: Fold) -> Beat {
    Beat { folded: true, ..words::beat(world, events, BeatClaim::Folded(fold), Vec::new(), &[]) }
}
