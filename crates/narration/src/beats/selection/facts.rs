//! Looks through a whole segment to find out which threads succeed, and which matter most to the narration.
//!
//! A *segment* is the part of a run up to the next fault. An *item* is what one event contributes to the narration, a
//! *thread* is a chain of causally related items, and an *attempt* is the thread of an election or ballot. A Byzantine
//! node runs as two copies, its *twins* or *faces*.

use super::context::{Category, Context};
use crate::beats::claim::BeatClaim;
use crate::beats::item::{Item, Note, Thread, ThreadKind};
use consensus_protocols::protocol::Problem;
use std::collections::{BTreeMap, BTreeSet};

/// A narration skips ahead to its first fault if at most this many commands precede it.
const MAX_PRELUDE_COMMANDS: usize = 4;
/// The minimum number of consecutive commands that count as a steady state.
const MIN_STEADY_STATE_COMMANDS: usize = 3;

/// Facts about the threads of a segment, computed before any item is chosen.
pub(super) struct SegmentFacts<'a> {
    pub context: &'a Context<'a>,
    /// The threads that elect a leader or reach the first decision.
    winners: BTreeSet<Thread>,
    /// The threads that are narrated regardless of quotas.
    pub decisive: BTreeSet<Thread>,
    /// The threads of the first two conflicting commands that a Byzantine node sends for one log index.
    pub conflict: Option<[Thread; 2]>,
    /// The threads of the commands that a Byzantine node sends for the index at which the logs diverge.
    pub fork: BTreeSet<Thread>,
    /// The threads in which a node wins, commits or delivers.
    pub successes: BTreeSet<Thread>,
    /// The last event of each thread.
    pub last_events: BTreeMap<Thread, u32>,
    /// The event from which the segment has only commands, if they continue beyond its end.
    pub steady_state_from: Option<u32>,
    /// Whether the segment has only a few commands, followed by a fault that is not about a single message.
    pub is_prelude: bool,
}

impl<'a> SegmentFacts<'a> {
    pub(super) fn of(context: &'a Context<'a>) -> SegmentFacts<'a> {
        let segment = context.segment();
        let successes = context.items.iter().filter(|item| item.wins() || is_commit(item));
        let winners = context.items.iter().filter(|item| item.wins()).filter_map(|item| item.thread);
        SegmentFacts {
            context,
            winners: winners.filter(|thread| !thread.kind.spreads_commands()).collect(),
            decisive: decisive(context),
            conflict: segment.iter().find_map(conflict),
            fork: fork(context),
            successes: successes.flat_map(Item::threads).collect(),
            last_events: segment.iter().flat_map(|item| item.threads().map(|thread| (thread, item.event))).collect(),
            steady_state_from: steady_state_start(context),
            is_prelude: is_prelude(context),
        }
    }

    pub(super) fn category(&self, thread: Thread) -> Category {
        match thread.kind {
            ThreadKind::Attempt if self.winners.contains(&thread) => Category::SuccessfulAttempt,
            ThreadKind::Attempt => Category::FailedAttempt,
            ThreadKind::Command => {
                Category::Command((self.context.problem == Problem::Replication).then_some((thread.node, thread.twin)))
            }
            ThreadKind::Repair => Category::Repair,
            ThreadKind::Round => Category::Round,
            ThreadKind::Other => Category::Other(thread.node),
        }
    }

    /// Returns whether an attempt begins during the decisive election, at a node that is not involved in that election.
    pub(super) fn is_irrelevant_attempt(&self, attempt: Thread) -> bool {
        // An attempt's `number` is the event in which it began.
        let mut elections = self.decisive.iter().filter(|thread| thread.kind == ThreadKind::Attempt);
        elections.any(|election| {
            let last_event = self.last_events.get(election).copied().unwrap_or(0);
            let is_concurrent = (election.number..last_event).contains(&attempt.number);
            let mut items = self.context.segment().iter().filter(|item| item.thread == Some(*election));
            is_concurrent && items.all(|item| item.node != attempt.node)
        })
    }
}

fn is_commit(item: &Item) -> bool {
    matches!(item.claim, BeatClaim::Committed { .. })
}

/// Returns whether `item` belongs to the normal replication of commands.
fn is_routine(context: &Context<'_>, item: &Item) -> bool {
    is_commit(item) || item.thread.is_some_and(|thread| context.orders_commands(thread))
}

/// Returns the event after the last item that is not routine, if enough commands follow and no fault ends them.
fn steady_state_start(context: &Context<'_>) -> Option<u32> {
    if context.has_conclusion {
        return None;
    }
    let segment = context.segment();
    let start = segment.iter().rfind(|item| !is_routine(context, item)).map_or(0, |item| item.event + 1);
    let commands = segment.iter().filter(|item| item.starts_thread && item.event >= start).count();
    (commands >= MIN_STEADY_STATE_COMMANDS).then_some(start)
}

/// Returns whether the segment is only a short lead-in to a fault, which the narration can skip.
fn is_prelude(context: &Context<'_>) -> bool {
    let segment = context.segment();
    let Some(interruption) = segment.iter().find(|item| !is_routine(context, item)) else { return false };
    // A fault has messages only if it drops, delays or duplicates single ones.
    let is_major_fault = matches!(interruption.claim, BeatClaim::Faults(_)) && interruption.messages.is_empty();
    let commands = segment.iter().filter(|item| item.starts_thread).count();
    is_major_fault && commands <= MAX_PRELUDE_COMMANDS
}

/// Returns the threads of both commands, if the sender's other twin sent a different command for the same log index.
fn conflict(item: &Item) -> Option<[Thread; 2]> {
    item.notes.iter().find_map(|note| match note {
        Note::OtherTwin { differs: true, thread, .. } => Some([item.thread?, *thread]),
        _ => None,
    })
}

/// Returns the threads in which a Byzantine node sends the two commands on which the logs diverge, if the segment ends
/// with that divergence.
fn fork(context: &Context<'_>) -> BTreeSet<Thread> {
    let segment = context.segment();
    let Some(Item { claim: BeatClaim::Violated { .. }, position: Some(fork_index), .. }) = segment.last() else {
        return BTreeSet::new();
    };
    let last_conflict = segment.iter().rev().filter(|item| item.position == Some(*fork_index)).find_map(conflict);
    last_conflict.map(BTreeSet::from).unwrap_or_default()
}

/// Returns the threads that are narrated regardless of quotas: the user's commands, the thread that decides, the last
/// election if a commit or a violation follows it, and the last thread before a violation.
fn decisive(context: &Context<'_>) -> BTreeSet<Thread> {
    let segment = context.segment();
    let violates = segment.last().is_some_and(|item| matches!(item.claim, BeatClaim::Violated { .. }));
    let mut threads: BTreeSet<Thread> = BTreeSet::new();
    if violates {
        threads.extend(segment.iter().rev().find_map(|item| item.thread));
    }
    threads.extend(segment.iter().filter(|item| handles_user_command(context, item)).filter_map(|item| item.thread));

    match context.problem {
        Problem::Broadcast => {}
        Problem::Consensus => {
            for thread in context.items.iter().filter(|item| item.wins()).filter_map(|item| item.thread) {
                threads.insert(thread);
                if thread.kind == ThreadKind::Round {
                    // The previous round shows how the nodes converged on the value.
                    threads.insert(Thread { number: thread.number.saturating_sub(1), ..thread });
                }
            }
        }
        Problem::Replication => {
            if let Some(election) = segment.iter().rposition(Item::wins)
                && (violates || segment[election..].iter().any(is_commit))
            {
                threads.extend(segment[election].thread);
            }
        }
    }
    threads
}

/// Returns whether `item` shows that its thread carries a command that the user submitted.
fn handles_user_command(context: &Context<'_>, item: &Item) -> bool {
    if item.has_thread_kind(ThreadKind::Command) {
        return item.starts_thread && item.sent_command().is_some_and(|command| context.is_user_command(command));
    }
    // A leaderless log has no thread per command, so narrate the epoch that commits the user's command.
    let BeatClaim::Committed { commands, .. } = &item.claim else { return false };
    item.has_thread_kind(ThreadKind::Round) && commands.iter().any(|command| context.is_user_command(*command))
}
