//! Summarises repetitive events in a *fold*: a single step of the narration, such as "three more elections fail".
//!
//! An *item* is what one event contributes to the narration, and a *thread* is a chain of causally related items. An
//! *attempt* is the thread of an election, a view change or a ballot.

use super::claim::{BeatClaim, Fold};
use super::item::{Item, Thread, ThreadKind};
use super::selection::Context;
use super::twins::Twin;
use consensus_protocols::protocol::pseudocode::Operand;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use std::ops::Range;

/// The minimum number of failed attempts, or of commands, that are worth a fold.
const MIN_REPETITIONS: usize = 2;
/// The minimum number of commands for a fold that interrupts a narrated thread.
const MIN_COMMANDS_TO_INTERRUPT: usize = 6;

/// Where a fold would appear in the narration.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Placement {
    BetweenThreads,
    /// The fold would interrupt a narrated thread, or a series of narrated commands.
    WithinThread,
    /// No narrated item follows.
    Last,
}

/// Summarises the `folded` items within `events`. Returns the events up to the last such item and the summary, or
/// `None` if there is too little to mention.
pub(crate) fn fold(
    context: &Context<'_>,
    folded: &[&Item],
    events: Range<u32>,
    placement: Placement,
) -> Option<(Range<u32>, Fold)> {
    let start = folded.partition_point(|item| item.event < events.start);
    let end = folded.partition_point(|item| item.event < events.end);
    let items = &folded[start..end];
    let mut fold = count_items(context, items);
    if !is_worth_mentioning(&fold, placement) {
        return None;
    }
    let last_event = items.last()?.event;

    if context.problem == Problem::Consensus && !fold.failed.is_empty() {
        // A ballot whose start was narrated can be rejected during the fold. Report that, or its outcome would be
        // missing.
        fold.ended = narrated_attempts(context, folded, events.start)
            .into_iter()
            .filter_map(|first| rejected_ballot(context, items.iter().copied(), first.thread))
            .collect();
    }
    record_duel(context, items, &mut fold);
    record_open_attempts(context, items, last_event, &mut fold);
    Some((events.start..last_event + 1, fold))
}

/// Returns the first item of each thread that began before `end_event` and was not folded.
fn narrated_attempts<'a>(context: &Context<'a>, folded: &[&Item], end_event: u32) -> Vec<&'a Item> {
    let is_folded = |first: &Item| folded.iter().any(|item| item.starts_thread && item.thread == first.thread);
    context.items.iter().filter(|item| item.starts_thread && item.event < end_event && !is_folded(item)).collect()
}

/// Records in `fold` whether the attempts that will fail are still running at `last_event`, where the fold ends.
///
/// The text then says that they "will fail", because the picture does not show the failure yet.
fn record_open_attempts(context: &Context<'_>, items: &[&Item], last_event: u32, fold: &mut Fold) {
    let attempts = items.iter().filter(|item| item.starts_thread && fold.failed.contains(&item.event));
    let some_have_failed = !fold.ended.is_empty()
        || !fold.preempted.is_empty()
        || attempts.clone().any(|first| has_failed_by(context, first, last_event));
    fold.under_way = !some_have_failed;

    if some_have_failed && context.problem == Problem::Consensus {
        let mut latest = attempts.filter(|first| fold.failed.last() == Some(&first.event));
        fold.last_is_open = latest.any(|first| !has_failed_by(context, first, last_event));
    }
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
            (_, Some(ThreadKind::Attempt)) if opened.is_some_and(|thread| thread.twin == Some(Twin::Second)) => {}
            (_, Some(ThreadKind::Attempt)) if has_failed_by(context, item, u32::MAX) => fold.failed.push(item.event),
            (_, Some(ThreadKind::Command)) if context.problem == Problem::Broadcast => fold.broadcast += 1,
            (_, Some(ThreadKind::Round)) => fold.rounds += 1,
            _ => {}
        }
    }
    fold
}

/// Returns whether a fold reports enough to get its own step.
fn is_worth_mentioning(fold: &Fold, placement: Placement) -> bool {
    let min_failures = if placement == Placement::Last { 1 } else { MIN_REPETITIONS };
    let min_commands = if placement == Placement::WithinThread { MIN_COMMANDS_TO_INTERRUPT } else { MIN_REPETITIONS };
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
    if context.problem != Problem::Consensus {
        return false;
    }
    for item in context.items.iter().filter(|item| item.thread == first.thread) {
        let BeatClaim::Answered { answers, .. } = &item.claim else { continue };
        for reason in answers.iter().filter_map(|answer| answer.reason.as_ref()) {
            // The second operand of the preemption rule is the higher ballot.
            if context.preemption == Some(reason.rule) && is_rival_ballot(context, &reason.values[1], first.node) {
                return true;
            }
        }
    }
    false
}

/// Returns whether a node other than `proposer` sends a request in `ballot`.
fn is_rival_ballot(context: &Context<'_>, ballot: &Operand, proposer: NodeId) -> bool {
    let mut rival_items = context.items.iter().filter(|item| item.node != proposer);
    rival_items.any(|item| matches!(item.claim, BeatClaim::Sent { epoch, .. } if *ballot == Operand::Number(epoch)))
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
fn has_failed_by(context: &Context<'_>, first: &Item, last_event: u32) -> bool {
    let next_index = context.items.partition_point(|item| item.event <= first.event);
    let later = &context.items[next_index..];
    let so_far = later.iter().take_while(|item| item.event <= last_event);

    let is_superseded = so_far.clone().any(|item| starts_attempt_of(item, first.node) || item.wins());
    let is_over = is_superseded || rejected_ballot(context, so_far, first.thread).is_some();
    is_over && !later.iter().any(|item| item.thread == first.thread && item.wins())
}

fn starts_attempt_of(item: &Item, node: NodeId) -> bool {
    item.starts_thread && item.thread.is_some_and(|thread| thread.kind == ThreadKind::Attempt && thread.node == node)
}
