//! Chooses which items of a run are narrated, and which are *folded* into a summary of repetitions.
//!
//! An *item* is what one event contributes to the narration. A *thread* is a chain of causally related items, and an
//! *attempt* is the thread of an election, view change or ballot. The run is processed in *segments*, each of which
//! ends at the next fault. A *quota* limits how often a category of thread is narrated.
//!
//! After each fault, the first thread of each category is narrated in full. So are the election after which the log
//! grows again, and anything that a script or the user requested.
//!
//! For example, the leader crashes, four elections fail, the fifth succeeds, and 30 commands follow. The narration
//! shows the crash, the first failure, "three more elections fail", the successful election and the first command. A
//! *decisive* thread, like that fifth election, determines the outcome and is exempt from quotas.

mod context;
mod facts;

use super::claim::{BeatClaim, Silence};
use super::item::{Item, Thread, ThreadKind};
use consensus_protocols::protocol::Problem;
use context::Category;
use facts::SegmentFacts;
use std::collections::{BTreeMap, BTreeSet};

pub(super) use context::Context;

/// How an item appears in the narration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Choice {
    Narrated,
    /// The item is a repetition, but is narrated because nothing but further commands follows soon.
    Repeated,
    /// The item is only counted in a summary.
    Folded,
    /// The item is neither narrated nor counted.
    Skipped,
}

impl Choice {
    fn is_narrated(self) -> bool {
        matches!(self, Choice::Narrated | Choice::Repeated)
    }
}

/// The choices made so far, which carry over from one segment to the next.
#[derive(Clone, Default)]
pub(crate) struct Selection {
    threads: BTreeMap<Thread, Choice>,
    /// The ids of the groups of items narrated since the last fault.
    groups: BTreeSet<u32>,
    /// How often each category has occurred since the last fault.
    counts: BTreeMap<Category, usize>,
    /// Whether a leader has been elected, and nothing has been committed since.
    awaits_commit: bool,
    /// For each category, the last event of the thread being narrated, so that commands are narrated one at a time.
    busy_until: BTreeMap<Category, u32>,
    /// The number of attempts or rounds in a row that were folded.
    folded_attempts: usize,
}

impl Selection {
    /// Returns the choice for each item of the segment.
    pub(crate) fn choose(&mut self, context: &Context<'_>) -> Vec<Choice> {
        let mut facts = SegmentFacts::of(context);
        // A narration that begins shortly before a fault skips ahead to it. This applies only to the first segment.
        facts.is_prelude &= self.threads.is_empty() && !context.manual_delivery;
        if facts.conflict.is_some() && !self.consume_quota(context, Category::Conflict) {
            facts.conflict = None;
        }
        let segment = context.segment();
        let mut choices: Vec<Choice> = segment.iter().map(|item| self.choose_item(&facts, item)).collect();
        // A summary never covers a narrated event, so an election in such an event must be narrated too.
        let narrated_events: BTreeSet<u32> = segment
            .iter()
            .zip(&choices)
            .filter(|(_, choice)| choice.is_narrated())
            .map(|(item, _)| item.event)
            .collect();
        for (item, choice) in segment.iter().zip(&mut choices) {
            let elects = matches!(item.claim, BeatClaim::Leads { .. });
            if *choice == Choice::Folded && elects && narrated_events.contains(&item.first_event) {
                *choice = Choice::Narrated;
            }
        }
        choices
    }

    fn choose_item(&mut self, facts: &SegmentFacts<'_>, item: &Item) -> Choice {
        let is_narrated = |thread: &Thread| self.threads.get(thread).is_some_and(|choice| choice.is_narrated());
        let Some(thread) = item.threads().find(is_narrated).or(item.thread) else {
            return self.choose_standalone(facts.context, item);
        };
        if item.claim == BeatClaim::Lost {
            return self.choose_loss(facts, thread, item);
        }
        let choice = self.thread_choice(facts, thread, item);

        let follows_fold = self.folded_attempts > 0;
        if item.starts_thread && matches!(thread.kind, ThreadKind::Attempt | ThreadKind::Round) {
            self.folded_attempts = if choice == Choice::Folded { self.folded_attempts + 1 } else { 0 };
        }

        // The preceding summary has already said that elections fail.
        let reports_failure = matches!(item.claim, BeatClaim::TimedOut { silence: Silence::Unsynchronized { .. }, .. });
        if choice == Choice::Narrated && follows_fold && reports_failure {
            return Choice::Skipped;
        }
        self.choose_within_thread(facts, thread, item, choice)
    }

    /// Applies the `choice` for a thread to one of its items, with a few exceptions.
    fn choose_within_thread(
        &mut self,
        facts: &SegmentFacts<'_>,
        thread: Thread,
        item: &Item,
        choice: Choice,
    ) -> Choice {
        let is_decisive = facts.decisive.contains(&thread);
        // Candidates for leader often start together, so one folded rival is normal. Paxos proposers take turns.
        let max_concurrent_attempts = if facts.context.problem == Problem::Consensus { 0 } else { 1 };
        let is_overtaken = self.folded_attempts > max_concurrent_attempts;
        match (choice, &item.claim) {
            // Narrating a late reply or coin toss would jump back to a thread from before the summary.
            (Choice::Narrated, BeatClaim::Answered { .. } | BeatClaim::Applied { .. })
                if is_overtaken && !is_decisive && !thread.kind.spreads_commands() =>
            {
                Choice::Folded
            }

            // A thread may win long after it was classified as a failure.
            (Choice::Folded, _) if item.wins() && is_decisive => {
                self.threads.insert(thread, Choice::Narrated);
                self.choose_standalone(facts.context, item)
            }
            // A new leader's first commit is narrated even if the rest of its thread is folded.
            (Choice::Folded, BeatClaim::Committed { .. }) | (Choice::Narrated, BeatClaim::Leads { .. }) => {
                self.choose_standalone(facts.context, item)
            }
            (Choice::Narrated, BeatClaim::Committed { .. }) => {
                self.awaits_commit = false;
                Choice::Narrated
            }
            // A thread that was skipped before the first fault is counted if it continues afterwards.
            (Choice::Skipped, _) if !facts.is_prelude => Choice::Folded,
            _ => choice,
        }
    }

    /// Decides whether a lost message is narrated. Its thread must fail, and must either be narrated or have begun
    /// before the narration.
    fn choose_loss(&mut self, facts: &SegmentFacts<'_>, thread: Thread, item: &Item) -> Choice {
        if facts.successes.contains(&thread) {
            return Choice::Skipped;
        }
        let is_narrated = self.threads.get(&thread).is_some_and(|choice| choice.is_narrated());
        let began_earlier = !self.threads.contains_key(&thread) && self.folded_attempts == 0;
        let continues = item.group.is_some_and(|group| self.groups.contains(&group));
        let is_current = (is_narrated && self.folded_attempts == 0) || continues;
        let is_shown = is_current || (began_earlier && self.consume_quota(facts.context, Category::Loss));
        if !is_shown {
            return Choice::Skipped;
        }
        self.groups.extend(item.group);
        Choice::Narrated
    }

    /// Returns the choice for `thread`. It is made at the thread's first item, and then remembered.
    fn thread_choice(&mut self, facts: &SegmentFacts<'_>, thread: Thread, item: &Item) -> Choice {
        if let Some(&choice) = self.threads.get(&thread) {
            return choice;
        }
        let choice = self.choose_thread(facts, thread, item);
        if choice.is_narrated() {
            self.busy_until.insert(facts.category(thread), facts.last_events[&thread]);
        }
        self.threads.insert(thread, choice);
        choice
    }

    /// Decides whether a thread is narrated, given the `first` of its items that the narration covers.
    ///
    /// The first rule that applies wins. Threads that explain the outcome or were requested are narrated. Threads that
    /// would distract, such as overlapping commands, are not. All others are narrated until their quota is used up.
    fn choose_thread(&mut self, facts: &SegmentFacts<'_>, thread: Thread, first: &Item) -> Choice {
        let context = facts.context;
        let category = facts.category(thread);
        let is_command = thread.kind == ThreadKind::Command;
        if facts.decisive.contains(&thread) || facts.fork.contains(&thread) {
            return Choice::Narrated;
        }

        // If the logs diverge, a Byzantine node's other commands would distract from the two that cause the divergence.
        let is_byzantine = thread.twin.is_some();
        if is_command && is_byzantine && !facts.fork.is_empty() {
            return Choice::Folded;
        }

        // Conflicting commands and requested threads use up the quota, but are narrated even beyond it.
        if facts.conflict.is_some_and(|threads| threads.contains(&thread)) || context.is_requested(first) {
            self.consume_quota(context, category);
            return Choice::Narrated;
        }

        if is_command && facts.is_prelude {
            return Choice::Skipped;
        }
        if is_command && !context.manual_delivery && !self.starts_after_previous(category, first) {
            return Choice::Folded;
        }
        if category == Category::FailedAttempt && facts.is_irrelevant_attempt(thread) {
            return Choice::Folded;
        }

        // The rest of a thread that began before the narration uses no quota.
        if self.was_running_at_start(context, thread, first) {
            return Choice::Narrated;
        }
        if self.consume_quota(context, category) {
            return Choice::Narrated;
        }

        let is_steady_state = facts.steady_state_from.is_some_and(|from| first.event >= from);
        if is_steady_state && context.orders_commands(thread) { Choice::Repeated } else { Choice::Folded }
    }

    /// Returns whether `item` starts a thread after the last narrated thread of `category` has ended.
    fn starts_after_previous(&self, category: Category, item: &Item) -> bool {
        item.starts_thread && self.busy_until.get(&category).is_none_or(|until| *until < item.event)
    }

    /// Returns whether the narration opens in the middle of `thread`, an attempt or an epoch of a leaderless log.
    fn was_running_at_start(&self, context: &Context<'_>, thread: Thread, first: &Item) -> bool {
        let is_epoch = thread.kind == ThreadKind::Round && context.problem == Problem::Replication;
        let is_first_thread = self.counts.keys().all(|category| *category == Category::Loss);
        is_first_thread && !first.starts_thread && (thread.kind == ThreadKind::Attempt || is_epoch)
    }

    /// Decides whether an item is narrated, regardless of its thread.
    fn choose_standalone(&mut self, context: &Context<'_>, item: &Item) -> Choice {
        if item.is_turning_point() {
            self.counts.clear();
            self.groups.clear();
        }
        let category = match &item.claim {
            BeatClaim::Leads { .. } => {
                // Reset the quota, so that the new leader's first command is narrated.
                self.counts.retain(|category, _| !matches!(category, Category::Command(_)));
                self.awaits_commit = true;
                return Choice::Narrated;
            }
            BeatClaim::Committed { .. } => {
                let is_first_commit = std::mem::take(&mut self.awaits_commit);
                return if is_first_commit || context.manual_delivery { Choice::Narrated } else { Choice::Folded };
            }
            BeatClaim::StepsDown { .. } => Category::StepDown,
            BeatClaim::Applied { reason, .. } => Category::Rule(reason.rule),
            BeatClaim::Removed { .. } => Category::Removal,
            BeatClaim::Faults(_) if !item.is_turning_point() => Category::MessageFault,
            _ => return Choice::Narrated,
        };

        // Under manual delivery, a group of removals uses the quota only once.
        if category == Category::Removal
            && context.manual_delivery
            && let Some(group) = item.group
        {
            let is_new_group = self.groups.insert(group);
            if !is_new_group {
                return Choice::Narrated;
            }
        }
        if self.consume_quota(context, category) { Choice::Narrated } else { Choice::Folded }
    }

    /// Counts one occurrence of `category`, and returns whether it is within the quota.
    fn consume_quota(&mut self, context: &Context<'_>, category: Category) -> bool {
        let count = self.counts.entry(category).or_default();
        *count += 1;
        *count <= context.quota(category)
    }
}
