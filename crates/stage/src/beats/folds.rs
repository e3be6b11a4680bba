//! Sums up the items that are not told.

use super::claim::{BeatClaim, Fold, Reason};
use super::faces::Face;
use super::item::{Item, Thread, ThreadKind};
use super::selection::Context;
use consensus_engine::protocol::pseudocode::Operand;
use consensus_engine::protocol::{NodeSet, Problem};
use std::ops::Range;

/// The fewest commits or broadcasts that get a fold: `FEW` between two told threads, and `MANY` in the middle of one.
const FEW: usize = 2;
const MANY: usize = 6;

/// Sums up the folded items among `events`, and returns the sum with the events up to the last such item. Returns `None` if
/// they are too few for a beat. `interrupts` says that the fold would separate two beats of one thread.
pub fn fold(
    context: &Context<'_>,
    folded: &[&Item],
    events: Range<u32>,
    interrupts: bool,
) -> Option<(Range<u32>, Fold)> {
    let items = &folded[folded.partition_point(|item| item.event < events.start)
        ..folded.partition_point(|item| item.event < events.end)];
    let mut fold = Fold::default();
    for item in items {
        let opened = if item.opens { item.thread } else { None };
        match (&item.claim, opened.map(|thread| thread.kind)) {
            (BeatClaim::Leads { node, .. }, _) => fold.leaders.push(*node),
            (BeatClaim::Committed { commands, .. }, _) => fold.committed += commands.len(),
            // The engine does not tell whether a liar's second face wins.
            (_, Some(ThreadKind::Attempt)) if opened.is_some_and(|thread| thread.face == Some(Face::Second)) => {}
            (_, Some(ThreadKind::Attempt)) if fails(context, item, u32::MAX) => fold.failed.push(item.event),
            (_, Some(ThreadKind::Command)) if context.problem == Problem::Broadcast => fold.broadcast += 1,
            (_, Some(ThreadKind::Round)) => fold.rounds += 1,
            _ => {}
        }
    }
    let is_folded = |first: &Item| folded.iter().any(|item| item.opens && item.thread == first.thread);
    let was_told = |first: &&Item| first.opens && first.event < events.start && !is_folded(first);
    if context.problem == Problem::Consensus && !fold.failed.is_empty() {
        let told = context.items.iter().filter(was_told);
        fold.ended = told.filter_map(|first| refused(context, items.iter().copied(), first.thread)).collect();
    }
    let attempts = items.iter().filter(|item| item.opens && fold.failed.contains(&item.event));
    let preempted: Vec<&&Item> = attempts.filter(|first| is_preempted(context, first)).collect();
    let rivals: NodeSet = preempted.iter().map(|first| first.node).collect();
    if rivals.len() > 1 && 2 * preempted.len() > fold.failed.len() {
        (fold.rivals, fold.preempted) = (rivals, preempted.iter().map(|first| first.event).collect());
    }
    let (attempts, commands) = (fold.failed.len() + fold.leaders.len() + fold.rounds, fold.committed + fold.broadcast);
    let worth =
        attempts >= FEW || commands >= if interrupts { MANY } else { FEW } || attempts > 0 && events.end == u32::MAX;
    let last = if worth || !fold.leaders.is_empty() || fold.rounds > 0 { items.last()? } else { return None };
    let has_failed = |item: &&Item| item.opens && fold.failed.contains(&item.event) && fails(context, item, last.event);
    fold.under_way = fold.ended.is_empty() && fold.preempted.is_empty() && !items.iter().any(has_failed);
    let is_open = |item: &&Item| item.opens && fold.failed.last() == Some(&item.event) && !has_failed(item);
    fold.last_is_open = context.problem == Problem::Consensus && !fold.under_way && items.iter().any(is_open);
    Some((events.start..last.event + 1, fold))
}

/// Returns whether an acceptor refuses the Accept of the ballot that `first` opens, for a higher ballot of another node.
fn is_preempted(context: &Context<'_>, first: &Item) -> bool {
    let is_rival = |ballot: &Operand| {
        let begins =
            |item: &Item| matches!(item.claim, BeatClaim::Sent { epoch, .. } if *ballot == Operand::Number(epoch));
        context.items.iter().any(|item| item.node != first.node && begins(item))
    };
    let preempts = |reason: &Reason| context.preemption == Some(reason.rule) && is_rival(&reason.values[1]);
    let refuses = |item: &Item| match &item.claim {
        BeatClaim::Answered { answers, .. } => answers.iter().filter_map(|answer| answer.reason.as_ref()).any(preempts),
        _ => false,
    };
    context.problem == Problem::Consensus
        && context.items.iter().any(|item| item.thread == first.thread && refuses(item))
}

/// Returns the ballot of a thread, if a quorum refuses its Accept in these items.
fn refused<'a>(context: &Context<'_>, items: impl Iterator<Item = &'a Item>, thread: Option<Thread>) -> Option<u64> {
    let mut refusers = NodeSet::default();
    items.filter(|item| item.thread == thread).find_map(|item| {
        let BeatClaim::Answered { answers, epoch, tally: Some(tally), .. } = &item.claim else { return None };
        answers[0].reason.as_ref().filter(|reason| context.preemption == Some(reason.rule))?;
        refusers.insert(item.node);
        (refusers.len() >= tally.need).then_some(*epoch)
    })
}

/// Returns whether the attempt that `first` opens is known to fail: it never wins, and up to the event `last`, a quorum
/// refuses it or a node moves on.
fn fails(context: &Context<'_>, first: &Item, last: u32) -> bool {
    let later = || context.items[context.items.partition_point(|item| item.event <= first.event)..].iter();
    let replaces = |item: &Item| {
        let attempts =
            item.opens && item.is_in(ThreadKind::Attempt) && item.thread.is_some_and(|own| own.node == first.node);
        attempts || item.wins()
    };
    let so_far = || later().take_while(|item| item.event <= last);
    (so_far().any(replaces) || refused(context, so_far(), first.thread).is_some())
        && !later().any(|item| item.thread == first.thread && item.wins())
}
