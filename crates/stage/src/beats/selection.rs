//! Chooses which items of a run are narrated, and which are *folded* into a summary of repetitions.
//!
//! An *item* is what one event contributes to the narration. A *thread* is a chain of causally related items, and an
//! *attempt* is the thread of an election, view change or ballot. The run is processed in *segments*, each of which
//! ends at the next fault. A Byzantine node runs as two copies, its *twins*, which [`Face`] identifies.
//!
//! After each fault, the first thread of each category is narrated in full. So are the election after which the log
//! grows again, and anything that a script or the user requested.

use super::beat::Beat;
use super::claim::{BeatClaim, Silence};
use super::epochs::EpochHistory;
use super::faces::Face;
use super::item::{Item, Note, Thread, ThreadKind};
use consensus_engine::protocol::{Command, NodeId, Problem};
use consensus_engine::simulation::FIRST_ONE_SHOT;
use std::collections::{BTreeMap, BTreeSet};

/// A narration skips ahead to its first fault if at most this many commands precede it.
const MAX_PRELUDE_COMMANDS: usize = 4;
/// The minimum number of consecutive commands that count as a steady state.
const MIN_STEADY_STATE_COMMANDS: usize = 3;

/// A category of threads or items that can repeat. Each category has its own quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Category {
    FailedAttempt,
    SuccessfulAttempt,
    /// The commands of one leader or twin, or all broadcasts.
    Command(Option<(NodeId, Option<Face>)>),
    /// Two twins send different commands for one log index.
    Conflict,
    Repair,
    Round,
    Other(NodeId),
    StepDown,
    Rule(&'static str),
    MessageFault,
    Removal,
    Loss,
}

/// A segment of the run, with the settings that affect its narration.
pub struct Context<'a> {
    pub problem: Problem,
    /// The name of the rule by which a node rejects a proposal because of a higher ballot.
    pub preemption: Option<&'static str>,
    /// Whether a script or the user delivers each message. The narration then has more detail.
    pub manual_delivery: bool,
    /// Whether a script or the user also fires each timer, so that every event is explicitly requested.
    pub manual_timers: bool,
    /// Whether the script is too repetitive to narrate in full, such as a duel of twenty ballots.
    pub is_long_script: bool,
    /// The `segment_len` items of the segment, followed by some lookahead.
    pub items: &'a [Item],
    pub segment_len: usize,
    pub epochs: &'a EpochHistory,
    /// The narrated steps of the earlier segments.
    pub earlier: &'a [Beat],
    /// Whether the segment ends with a fault, a violation or the end of the run.
    pub has_conclusion: bool,
    /// Returns whether a command was submitted by the user.
    pub is_user_command: &'a dyn Fn(Command) -> bool,
}

impl Context<'_> {
    /// Returns how often a category may be narrated between two faults.
    fn quota(&self, category: Category) -> usize {
        match category {
            Category::MessageFault if self.manual_timers => usize::MAX,
            Category::FailedAttempt if self.problem == Problem::Consensus => 2,
            Category::Command(_) if self.manual_delivery => 2 + usize::from(self.problem == Problem::Broadcast),
            Category::Command(_) if self.problem == Problem::Broadcast => 2,
            Category::SuccessfulAttempt | Category::Repair if self.manual_delivery => 2,
            Category::Round if self.problem == Problem::Replication => 1,
            Category::Round | Category::Other(_) | Category::StepDown => 2,
            Category::Rule(_) | Category::MessageFault | Category::Removal => 3,
            _ => 1,
        }
    }

    /// Returns whether a thread orders commands: it is a command, or an epoch of a log without a leader.
    fn orders_commands(&self, thread: Thread) -> bool {
        thread.kind == ThreadKind::Command || thread.kind == ThreadKind::Round && self.problem == Problem::Replication
    }

    /// Returns whether `first` starts an attempt or a command that a script or the user requested.
    fn is_requested(&self, first: &Item) -> bool {
        let last = first.messages.first().and_then(|message| message.commands().next_back());
        let is_proposed = last.is_some_and(|command| !command.is_noop() && command.client.0 >= FIRST_ONE_SHOT);
        let is_command = first.has_thread_kind(ThreadKind::Command);
        let is_requested = if self.manual_timers {
            is_command || first.has_thread_kind(ThreadKind::Attempt)
        } else {
            is_command && is_proposed
        };
        first.starts_thread && is_requested && !self.is_long_script
    }

    fn segment(&self) -> &[Item] {
        &self.items[..self.segment_len]
    }
}

/// How an item appears in the narration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    Narrated,
    /// The item is a repetition, but is narrated because nothing but further commands follows soon.
    Repeated,
    /// The item is only counted in a summary.
    Folded,
    /// The item is neither narrated nor counted.
    Skipped,
}

impl Choice {
    pub fn is_narrated(self) -> bool {
        matches!(self, Choice::Narrated | Choice::Repeated)
    }
}

/// The choices made so far, which carry over from one segment to the next.
#[derive(Default)]
pub struct Selection {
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

/// Facts about the threads of a segment, computed before any item is chosen.
struct SegmentFacts<'a> {
    context: &'a Context<'a>,
    /// The threads that elect a leader or reach the first decision.
    winners: BTreeSet<Thread>,
    /// The threads that are narrated regardless of quotas.
    decisive: BTreeSet<Thread>,
    /// The threads of the first two conflicting commands that a Byzantine node sends for one log index.
    conflict: Option<[Thread; 2]>,
    /// The threads of the commands that a Byzantine node sends for the index at which the logs diverge.
    fork: BTreeSet<Thread>,
    /// The threads in which a node wins, commits or delivers.
    successes: BTreeSet<Thread>,
    /// The last event of each thread.
    last_events: BTreeMap<Thread, u32>,
    /// The event from which the segment has only commands, if they continue beyond its end.
    steady_state_from: Option<u32>,
    /// Whether the segment has only a few commands, followed by a fault that is not about a single message.
    is_prelude: bool,
}

impl<'a> SegmentFacts<'a> {
    fn of(context: &'a Context<'a>) -> SegmentFacts<'a> {
        let segment = context.segment();
        let is_noteworthy = |item: &&Item| {
            !item.thread.is_some_and(|thread| context.orders_commands(thread))
                && !matches!(item.claim, BeatClaim::Committed { .. })
        };
        let succeeds = |item: &&Item| item.wins() || matches!(item.claim, BeatClaim::Committed { .. });
        let threads_from = |event: u32| segment.iter().filter(|item| item.starts_thread && item.event >= event).count();
        let steady_state_from = segment.iter().rfind(is_noteworthy).map_or(0, |item| item.event + 1);
        let winners = context.items.iter().filter(|item| item.wins()).filter_map(|item| item.thread);
        SegmentFacts {
            context,
            winners: winners.filter(|thread| !thread.kind.spreads_commands()).collect(),
            decisive: decisive(context),
            conflict: segment.iter().find_map(conflict),
            fork: fork(context),
            successes: context.items.iter().filter(succeeds).flat_map(Item::threads).collect(),
            last_events: segment.iter().flat_map(|item| item.threads().map(|thread| (thread, item.event))).collect(),
            steady_state_from: (!context.has_conclusion
                && threads_from(steady_state_from) >= MIN_STEADY_STATE_COMMANDS)
                .then_some(steady_state_from),
            is_prelude: threads_from(0) <= MAX_PRELUDE_COMMANDS
                && segment
                    .iter()
                    .find(is_noteworthy)
                    .is_some_and(|item| matches!(item.claim, BeatClaim::Faults(_)) && item.messages.is_empty()),
        }
    }

    fn category(&self, thread: Thread) -> Category {
        match thread.kind {
            ThreadKind::Attempt if self.winners.contains(&thread) => Category::SuccessfulAttempt,
            ThreadKind::Attempt => Category::FailedAttempt,
            ThreadKind::Command => {
                Category::Command((self.context.problem == Problem::Replication).then_some((thread.node, thread.face)))
            }
            ThreadKind::Repair => Category::Repair,
            ThreadKind::Round => Category::Round,
            ThreadKind::Other => Category::Other(thread.node),
        }
    }

    /// Returns whether an attempt begins during the decisive election, at a node that is not involved in that election.
    fn is_irrelevant_attempt(&self, attempt: Thread) -> bool {
        let is_in_progress = |thread: &&Thread| {
            (thread.number..self.last_events.get(thread).copied().unwrap_or(0)).contains(&attempt.number)
        };
        let takes_part = |thread: &Thread| {
            self.context.segment().iter().any(|item| item.thread == Some(*thread) && item.node == attempt.node)
        };
        self.decisive
            .iter()
            .filter(is_in_progress)
            .any(|thread| thread.kind == ThreadKind::Attempt && !takes_part(thread))
    }
}

impl Selection {
    /// Returns the choice for each item of the segment.
    pub fn choose(&mut self, context: &Context<'_>) -> Vec<Choice> {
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
            return self.choose_single(facts.context, item);
        };
        if item.claim == BeatClaim::Lost {
            return self.choose_loss(facts, thread, item);
        }
        let choice = self.threads.get(&thread).copied().unwrap_or_else(|| {
            let choice = self.choose_thread(facts, thread, item);
            if choice.is_narrated() {
                self.busy_until.insert(facts.category(thread), facts.last_events[&thread]);
            }
            self.threads.insert(thread, choice);
            choice
        });
        let follows_fold = self.folded_attempts > 0;
        if item.starts_thread && matches!(thread.kind, ThreadKind::Attempt | ThreadKind::Round) {
            self.folded_attempts = if choice == Choice::Folded { self.folded_attempts + 1 } else { 0 };
        }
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
            // The preceding summary has already said that elections fail.
            (Choice::Narrated, BeatClaim::TimedOut { silence: Silence::Unsynchronized { .. }, .. }) if follows_fold => {
                Choice::Skipped
            }
            // A thread may win long after it was classified as a failure.
            (Choice::Folded, _) if item.wins() && is_decisive => {
                self.threads.insert(thread, Choice::Narrated);
                self.choose_single(facts.context, item)
            }
            (Choice::Folded, BeatClaim::Committed { .. }) | (Choice::Narrated, BeatClaim::Leads { .. }) => {
                self.choose_single(facts.context, item)
            }
            (Choice::Narrated, BeatClaim::Committed { .. }) => {
                self.awaits_commit = false;
                Choice::Narrated
            }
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

    /// Decides whether a thread is narrated, given the `first` of its items that the narration covers.
    fn choose_thread(&mut self, facts: &SegmentFacts<'_>, thread: Thread, first: &Item) -> Choice {
        let category = facts.category(thread);
        let is_command = thread.kind == ThreadKind::Command;
        let is_previous_finished = self.busy_until.get(&category).is_none_or(|until| *until < first.event);
        let overlaps = is_command && !facts.context.manual_delivery && !(first.starts_thread && is_previous_finished);
        let is_epoch = !is_command && facts.context.orders_commands(thread);
        let is_first = self.counts.keys().all(|category| *category == Category::Loss);
        // The rest of a thread that began before the narration uses no quota.
        let began_earlier = !first.starts_thread && (thread.kind == ThreadKind::Attempt || is_epoch) && is_first;
        if facts.decisive.contains(&thread) || facts.fork.contains(&thread) {
            Choice::Narrated
        } else if is_command && thread.face.is_some() && !facts.fork.is_empty() {
            Choice::Folded
        } else if facts.conflict.is_some_and(|threads| threads.contains(&thread)) || facts.context.is_requested(first) {
            self.consume_quota(facts.context, category);
            Choice::Narrated
        } else if is_command && facts.is_prelude {
            Choice::Skipped
        } else if overlaps || category == Category::FailedAttempt && facts.is_irrelevant_attempt(thread) {
            Choice::Folded
        } else if began_earlier || self.consume_quota(facts.context, category) {
            Choice::Narrated
        } else if (is_command || is_epoch) && facts.steady_state_from.is_some_and(|from| first.event >= from) {
            Choice::Repeated
        } else {
            Choice::Folded
        }
    }

    /// Decides whether an item is narrated, regardless of its thread.
    fn choose_single(&mut self, context: &Context<'_>, item: &Item) -> Choice {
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
        let continues = category == Category::Removal
            && context.manual_delivery
            && item.group.is_some_and(|group| !self.groups.insert(group));
        if continues || self.consume_quota(context, category) { Choice::Narrated } else { Choice::Folded }
    }

    /// Counts one occurrence of `category`, and returns whether it is within the quota.
    fn consume_quota(&mut self, context: &Context<'_>, category: Category) -> bool {
        let count = self.counts.entry(category).or_default();
        *count += 1;
        *count <= context.quota(category)
    }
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
    let violation = segment.last().filter(|last| matches!(last.claim, BeatClaim::Violated { .. }));
    let is_at_fork =
        |item: &&Item| violation.is_some_and(|last| last.position.is_some() && last.position == item.position);
    segment.iter().filter(is_at_fork).filter_map(conflict).next_back().into_iter().flatten().collect()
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
    let starts_user_command = |item: &&Item| {
        let last = item.messages.first().and_then(|message| message.commands().next_back());
        item.starts_thread && last.is_some_and(context.is_user_command)
    };
    threads.extend(
        segment
            .iter()
            .filter(starts_user_command)
            .filter_map(|item| item.thread)
            .filter(|thread| thread.kind == ThreadKind::Command),
    );
    // A leaderless log has no thread per command, so narrate the epoch that commits the user's command.
    threads.extend(segment.iter().filter_map(|item| {
        let BeatClaim::Committed { commands, .. } = &item.claim else { return None };
        item.thread
            .filter(|thread| thread.kind == ThreadKind::Round && commands.iter().copied().any(context.is_user_command))
    }));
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
            let last = segment.iter().rposition(Item::wins);
            let commits = |item: &Item| matches!(item.claim, BeatClaim::Committed { .. });
            let last = last.filter(|last| violates || segment[*last..].iter().any(commits));
            threads.extend(last.and_then(|last| segment[last].thread));
        }
    }
    threads
}
