//! Joins the *items* (facts about single events) that make up one *beat* (a narrated step of a run).
//!
//! Only items of the same *group*, such as the replies to one request, are joined. A beat is shown at its last event,
//! so each join *postpones* the beat past everything in between. Most of this module checks that the new order does
//! not mislead. A *thread* is a chain of causally related items. The parent module has a worked example.
//!
//! For example, the votes of n1 in event 11 and of n2 in event 14 become one beat at event 14, unless a node crashes in
//! between. An item is *late* if it is a slow node's message for a phase that another node has already left. A late
//! item is dropped if it cannot join a beat.

use crate::beats::claim::BeatClaim;
use crate::beats::item::{Item, Note, ThreadKind};
use crate::beats::selection::{Choice, Context};
use consensus_protocols::protocol::{NodeSet, Problem};
use std::collections::BTreeSet;

/// The number of earlier beats that are searched, for example for another item of the same group.
pub(super) const LOOKBACK_BEATS: usize = 12;

/// One or more items that will become one beat.
pub(super) struct Joined {
    pub item: Item,
    /// The nodes of all its items.
    pub nodes: NodeSet,
    /// Whether its first item was chosen as [`Choice::Repeated`].
    pub is_repeat: bool,
}

/// Joins each item with the earlier ones of its group, if their beat can be postponed until this item.
pub(super) fn join_groups(context: &Context<'_>, narrated: &[(&Item, Choice)]) -> Vec<Joined> {
    let mut joined: Vec<Joined> = Vec::new();
    for (number, &(item, choice)) in narrated.iter().enumerate() {
        let new = Joined { item: item.clone(), nodes: NodeSet::of(item.node), is_repeat: choice == Choice::Repeated };
        if let Some(index) = find_joinable(context, &joined, item)
            && can_postpone(&joined[index..], &narrated[number..])
        {
            let earlier = joined.remove(index);
            joined.push(join(earlier, new));
        } else if !item.is_late {
            joined.push(new);
        }
    }
    joined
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
        // Faults and violations keep their order relative to everything else.
        (BeatClaim::Faults(_), _) | (_, BeatClaim::Faults(_) | BeatClaim::Violated { .. }) => true,
        // Log repairs under different leaders stay separate.
        (BeatClaim::Removed { .. } | BeatClaim::CaughtUp { .. }, other) => matches!(other, BeatClaim::Leads { .. }),
        // A thread's messages stay before its result.
        (_, BeatClaim::Leads { .. } | BeatClaim::Committed { .. }) if is_same_thread => true,
        (_, BeatClaim::Removed { .. } | BeatClaim::Lost) => false,
        // A cause stays before its effect.
        _ if between.item.parent == item.group => true,
        // The steps of one node keep their order if a script chose that order, or if it affects the outcome.
        (claim, other) => {
            let shares_node = !between.nodes.is_disjoint(earlier.nodes);
            let order_matters = is_order_sensitive(other) && (is_order_sensitive(claim) || is_same_thread);
            shares_node && (context.manual_delivery || order_matters)
        }
    }
}

/// Returns whether `joined[0]` can be moved after the rest of `joined`, in order to merge with `upcoming[0]`.
fn can_postpone(joined: &[Joined], upcoming: &[(&Item, Choice)]) -> bool {
    let [earlier, between @ ..] = joined else { return false };
    let [(item, _), ..] = upcoming else { return false };

    let chooses_value = matches!(item.claim, BeatClaim::Applied { .. });
    if chooses_value && !sends_stay_after_choice(earlier, between, item, upcoming) {
        return false;
    }
    if !item.is_late {
        return true;
    }

    // A late message is not worth reordering the narration. It joins its beat only if each beat in between will be
    // postponed as well, or explains how the message's sender chose its value.
    between.iter().all(|other| {
        let explains_value = matches!(other.item.claim, BeatClaim::Applied { .. }) && other.nodes.contains(item.node);
        explains_value || will_be_postponed(other, upcoming)
    })
}

/// Returns whether the nodes of `choice` will still choose their value before they send it, if `choice` is postponed
/// until `item`. That requires every beat in `between` in which they send the value to be postponed too.
///
/// In Ben-Or, n0 may toss its coin and send the result before n1 tosses. Merging only the two tosses would show n0
/// sending a value that it has not chosen yet.
fn sends_stay_after_choice(choice: &Joined, between: &[Joined], item: &Item, upcoming: &[(&Item, Choice)]) -> bool {
    let sends = between.iter().filter(|other| {
        other.item.has_thread_kind(ThreadKind::Round)
            && matches!(other.item.claim, BeatClaim::Sent { .. })
            && !other.nodes.is_disjoint(choice.nodes)
    });
    for (index, send) in sends.enumerate() {
        // A late item does not reorder beats, so it is trusted to postpone only the first send.
        let accepts_late_item = index == 0;
        let is_postponed =
            upcoming.iter().any(|(next, _)| next.group == send.item.group && (accepts_late_item || !next.is_late));
        if send.item.thread == item.thread || !is_postponed {
            return false;
        }
    }
    true
}

/// Returns whether an upcoming item that is not late belongs to the group of `beat`.
fn will_be_postponed(beat: &Joined, upcoming: &[(&Item, Choice)]) -> bool {
    beat.item.group.is_some() && upcoming.iter().any(|(next, _)| !next.is_late && next.group == beat.item.group)
}

/// Drops each lost message that also appears in a later beat of requests, answers or votes. That beat mentions the
/// loss.
pub(super) fn drop_redundant_losses(mut joined: Vec<Joined>) -> Vec<Joined> {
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

/// Joins the parts of a request or of a rule that have become neighbours, because the beats between them were
/// postponed.
pub(super) fn join_neighbours(all: Vec<Joined>) -> Vec<Joined> {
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
