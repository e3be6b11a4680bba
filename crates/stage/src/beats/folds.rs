//! Summarises repetitive events in a *fold*: a single step of the narration, such as "three more elections fail".
//!
//! An *item* is what one event contributes to the narration, and a *thread* is a chain of causally related items. An
//! *attempt* is the thread of an election, a view change or a ballot.

use super::claim::{BeatClaim, Fold, Reason};
use super::faces::Face;
use super::item::{Item, Thread, ThreadKind};
use super::selection::Context;
use consensus_engine::protocol::pseudocode::Operand;
use consensus_engine::protocol::{NodeSet, Problem};
use std::ops::Range;

/// The minimum number of failed attempts, or of commands, that are worth a fold.
const MIN_REPETITIONS: usize = 2;
/// The minimum number of commands for a fold that interrupts a narrated thread.
const MIN_COMMANDS_TO_INTERRUPT: usize = 6;

/// Summarises the `folded` items within `events`. Returns the events up to the last such item and the summary, or
/// `None` if there is too little to mention. `events.end` is `u32::MAX` if no narrated item follows.
pub fn fold(
    context: &Context<'_>,
    folded: &[&Item],
    events: Range<u32>,
    interrupts_thread: bool,
) -> Option<(Range<u32>, Fold)> {
    let start = folded.partition_point(|item| item.event < events.start);
    let end = folded.partition_point(|item| item.event < events.end);
    let items = &folded[start..end];
    let mut fold = count_items(context, items);
    if !is_worth_mentioning(&fold, interrupts_thread, events.end == u32::MAX) {
        return None;
    }
    let last_event = items.last()?.event;

    if context.problem == Problem::Consensus && !fold.failed.is_empty() {
        let is_folded = |first: &Item| folded.iter().any(|item| item.starts_thread && item.thread == first.thread);
        let was_narrated = |first: &&Item| first.starts_thread && first.event < events.start && !is_folded(first);
        let narrated = context.items.iter().filter(was_narrated);
        fold.ended =
            narrated.filter_map(|first| rejected_ballot(context, items.iter().copied(), first.thread)).collect();
    }
    record_duel(context, items, &mut fold);

    // An attempt that is known to fail may not have failed yet when the fold ends.
    let has_failed =
        |item: &&Item| item.starts_thread && fold.failed.contains(&item.event) && fails(context, item, last_event);
    fold.under_way = fold.ended.is_empty() && fold.preempted.is_empty() && !items.iter().any(has_failed);
    let is_open = |item: &&Item| item.starts_thread && fold.failed.last() == Some(&item.event) && !has_failed(item);
    fold.last_is_open = context.problem == Problem::Consensus && !fold.under_way && items.iter().any(is_open);
    Some((events.start..last_event + 1, fold))
}

/// Counts the new leaders, commits, failed attempts, broadcasts and rounds in `items`.
fn count_items(context: &Context<'_>, items: &[&Item]) -> Fold {
    let mut fold = Fold::default();
    for item in items {
        let opened = if item.starts_thread { item.thread } else { None };
        match (&item.claim, opened.map(|thread| thread.kind)) {
            (BeatClaim::Leads { node, .. }, _) => fold.leaders.push(*node),
            (BeatClaim::Committed { commands, .. }, _) => fold.committed += commands.len(),
            // The engine does not report whether the second copy of a Byzantine node wins.
            (_, Some(ThreadKind::Attempt)) if opened.is_some_and(|thread| thread.face == Some(Face::Second)) => {}
            (_, Some(ThreadKind::Attempt)) if fails(context, item, u32::MAX) => fold.failed.push(item.event),
            (_, Some(ThreadKind::Command)) if context.problem == Problem::Broadcast => fold.broadcast += 1,
            (_, Some(ThreadKind::Round)) => fold.rounds += 1,
            _ => {}
        }
    }
    fold
}

/// Returns whether a fold reports enough to get its own step. `is_last` is set if no narrated item follows it.
fn is_worth_mentioning(fold: &Fold, interrupts_thread: bool, is_last: bool) -> bool {
    let min_failures = if is_last { 1 } else { MIN_REPETITIONS };
    let min_commands = if interrupts_thread { MIN_COMMANDS_TO_INTERRUPT } else { MIN_REPETITIONS };
    !fold.leaders.is_empty()
        || fold.rounds > 0
        || fold.failed.len() >= min_failures
        || fold.committed + fold.broadcast >= min_commands
}

/// Records duelling proposers in `fold` if most of its failed ballots were preempted, at more than one proposer.
fn record_duel(context: &Context<'_>, items: &[&Item], fold: &mut Fold) {
    let attempts = items.iter().filter(|item| item.starts_thread && fold.failed.contains(&item.event));
    let preempted: Vec<&&Item> = attempts.filter(|first| is_preempted(context, first)).collect();
    let rivals: NodeSet = preempted.iter().map(|first| first.node).collect();
    if rivals.len() > 1 && 2 * preempted.len() > fold.failed.len() {
        fold.rivals = rivals;
        fold.preempted = preempted.iter().map(|first| first.event).collect();
    }
}

/// Returns whether the ballot that starts with `first` has an Accept rejected because of another node's higher ballot.
fn is_preempted(context: &Context<'_>, first: &Item) -> bool {
    let is_rival = |ballot: &Operand| {
        let uses_ballot =
            |item: &Item| matches!(item.claim, BeatClaim::Sent { epoch, .. } if *ballot == Operand::Number(epoch));
        context.items.iter().any(|item| item.node != first.node && uses_ballot(item))
    };
    // The second operand of the preemption rule is the higher ballot.
    let preempts = |reason: &Reason| context.preemption == Some(reason.rule) && is_rival(&reason.values[1]);
    let has_preemption = |item: &Item| match &item.claim {
        BeatClaim::Answered { answers, .. } => answers.iter().filter_map(|answer| answer.reason.as_ref()).any(preempts),
        _ => false,
    };
    context.problem == Problem::Consensus
        && context.items.iter().any(|item| item.thread == first.thread && has_preemption(item))
}

/// Returns the ballot of `thread` if a quorum rejects its Accept within `items`.
fn rejected_ballot<'a>(
    context: &Context<'_>,
    items: impl Iterator<Item = &'a Item>,
    thread: Option<Thread>,
) -> Option<u64> {
    let mut rejecting_nodes = NodeSet::default();
    items.filter(|item| item.thread == thread).find_map(|item| {
        let BeatClaim::Answered { answers, epoch, tally: Some(tally), .. } = &item.claim else { return None };
        if context.preemption != Some(answers[0].reason.as_ref()?.rule) {
            return None;
        }
        rejecting_nodes.insert(item.node);
        (rejecting_nodes.len() >= tally.need).then_some(*epoch)
    })
}

/// Returns whether the attempt that starts with `first` is known to fail. It must never win, and by `last_event` a
/// quorum must have rejected it, its node must have retried, or another attempt must have won.
fn fails(context: &Context<'_>, first: &Item, last_event: u32) -> bool {
    let later = || context.items[context.items.partition_point(|item| item.event <= first.event)..].iter();
    let supersedes = |item: &Item| {
        let is_retry = item.starts_thread
            && item.has_thread_kind(ThreadKind::Attempt)
            && item.thread.is_some_and(|thread| thread.node == first.node);
        is_retry || item.wins()
    };
    let so_far = || later().take_while(|item| item.event <= last_event);
    (so_far().any(supersedes) || rejected_ballot(context, so_far(), first.thread).is_some())
        && !later().any(|item| item.thread == first.thread && item.wins())
}
