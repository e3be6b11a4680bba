//! Chooses the items that are told. After each fault, the first thread of each kind is told in full, as is the election
//! after which the log grows again, and what a script or a person has asked for. The other threads are repetitions.

use super::beat::Beat;
use super::claim::{BeatClaim, Silence};
use super::epochs::EpochHistory;
use super::faces::Face;
use super::item::{Item, Note, Thread, ThreadKind};
use consensus_engine::protocol::Command;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::simulation::FIRST_ONE_SHOT;
use std::collections::{BTreeMap, BTreeSet};

/// The most commands that are skipped before the first fault of a story.
const PRELUDE: usize = 4;

/// A category of threads or items that can repeat. Each category has its own quota.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Routine {
    Failure,
    Success,
    /// The commands of one leader or of one of its faces, or all broadcasts.
    Command(Option<(NodeId, Option<Face>)>),
    /// The two faces of a liar send different commands for one position.
    Conflict,
    Repair,
    Round,
    Other(NodeId),
    StepDown,
    Rule(&'static str),
    Disturbance,
    Removal,
    Loss,
}

/// What the selection knows of a part of the run.
pub struct Context<'a> {
    pub problem: Problem,
    /// The name of the rule by which a node refuses a proposal for a rival's.
    pub preemption: Option<&'static str>,
    /// Whether a script or a person picks each message. The narration then has more detail.
    pub manual: bool,
    /// Whether a script or a person also fires each timer, so that every event is asked for.
    pub by_hand: bool,
    /// Whether the script asks for so much that it repeats itself, as in a duel of twenty ballots.
    pub is_series: bool,
    /// The items of the part, and those that are known to follow.
    pub items: &'a [Item],
    pub length: usize,
    pub epochs: &'a EpochHistory,
    /// The beats of the earlier parts.
    pub earlier: &'a [Beat],
    /// Whether the part leads to a fault, a violation or the end of the run.
    pub leads_somewhere: bool,
    /// Returns whether the visitor has sent a command.
    pub is_visitors: &'a dyn Fn(Command) -> bool,
}

impl Context<'_> {
    /// Returns how often a routine may be told between two faults.
    fn quota(&self, routine: Routine) -> usize {
        match routine {
            Routine::Disturbance if self.by_hand => usize::MAX,
            Routine::Failure if self.problem == Problem::Consensus => 2,
            Routine::Command(_) if self.manual => 2 + usize::from(self.problem == Problem::Broadcast),
            Routine::Command(_) if self.problem == Problem::Broadcast => 2,
            Routine::Success | Routine::Repair if self.manual => 2,
            Routine::Round if self.problem == Problem::Replication => 1,
            Routine::Round | Routine::Other(_) | Routine::StepDown => 2,
            Routine::Rule(_) | Routine::Disturbance | Routine::Removal => 3,
            _ => 1,
        }
    }

    /// Returns whether a thread orders commands: it is a command, or an epoch of a log without a leader.
    fn orders(&self, thread: Thread) -> bool {
        thread.kind == ThreadKind::Command || thread.kind == ThreadKind::Round && self.problem == Problem::Replication
    }

    /// Returns whether a script or a person has asked for the attempt or the command that an item opens.
    fn is_asked(&self, first: &Item) -> bool {
        let last = first.messages.first().and_then(|message| message.commands().next_back());
        let is_proposed = last.is_some_and(|command| !command.is_noop() && command.client.0 >= FIRST_ONE_SHOT);
        let is_command = first.is_in(ThreadKind::Command);
        let is_asked =
            if self.by_hand { is_command || first.is_in(ThreadKind::Attempt) } else { is_command && is_proposed };
        first.opens && is_asked && !self.is_series
    }

    fn part(&self) -> &[Item] {
        &self.items[..self.length]
    }
}

/// Whether an item is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    Told,
    /// The item repeats earlier ones, but is told because only further commands follow soon.
    Again,
    Folded,
    /// The item gets no beat, and no fold counts it.
    Skipped,
}

impl Choice {
    pub fn is_told(self) -> bool {
        matches!(self, Choice::Told | Choice::Again)
    }
}

/// What has been told so far.
#[derive(Default)]
pub struct Selection {
    threads: BTreeMap<Thread, Choice>,
    /// The groups that were told since the last fault.
    groups: BTreeSet<u32>,
    /// How often each routine was met since the last fault.
    told: BTreeMap<Routine, usize>,
    /// Whether a leader has been elected, and nothing has been committed since.
    awaits_commit: bool,
    /// The last event of the thread that is being told, so that commands are told one at a time.
    busy_until: BTreeMap<Routine, u32>,
    /// The number of attempts or rounds in a row that were folded.
    folded_attempts: usize,
}

/// What the items of a part say about its threads.
struct Survey<'a> {
    context: &'a Context<'a>,
    winners: BTreeSet<Thread>,
    decisive: BTreeSet<Thread>,
    /// The threads of the first two commands that a liar sends for one position.
    conflict: Option<[Thread; 2]>,
    /// The threads of the commands that a liar sends for the position at which the logs fork.
    fork: BTreeSet<Thread>,
    /// The threads in which a node wins, commits or delivers.
    successes: BTreeSet<Thread>,
    /// The last event of each thread.
    ends: BTreeMap<Thread, u32>,
    /// The event after which the part has only commands, if they continue beyond it.
    calm_from: Option<u32>,
    /// Whether the part has a few commands only, and then a fault that concerns none of their messages.
    is_prelude: bool,
}

impl<'a> Survey<'a> {
    fn of(context: &'a Context<'a>) -> Survey<'a> {
        let part = context.part();
        let is_news = |item: &&Item| {
            !item.thread.is_some_and(|thread| context.orders(thread))
                && !matches!(item.claim, BeatClaim::Committed { .. })
        };
        let succeeds = |item: &&Item| item.wins() || matches!(item.claim, BeatClaim::Committed { .. });
        let threads_from = |event: u32| part.iter().filter(|item| item.opens && item.event >= event).count();
        let calm_from = part.iter().rfind(is_news).map_or(0, |item| item.event + 1);
        let winners = context.items.iter().filter(|item| item.wins()).filter_map(|item| item.thread);
        Survey {
            context,
            winners: winners.filter(|thread| !thread.kind.spreads_commands()).collect(),
            decisive: decisive(context),
            conflict: part.iter().find_map(conflict),
            fork: fork(context),
            successes: context.items.iter().filter(succeeds).flat_map(Item::threads).collect(),
            ends: part.iter().flat_map(|item| item.threads().map(|thread| (thread, item.event))).collect(),
            calm_from: (!context.leads_somewhere && threads_from(calm_from) > 2).then_some(calm_from),
            is_prelude: threads_from(0) <= PRELUDE
                && part
                    .iter()
                    .find(is_news)
                    .is_some_and(|item| matches!(item.claim, BeatClaim::Faults(_)) && item.messages.is_empty()),
        }
    }

    fn routine(&self, thread: Thread) -> Routine {
        match thread.kind {
            ThreadKind::Attempt if self.winners.contains(&thread) => Routine::Success,
            ThreadKind::Attempt => Routine::Failure,
            ThreadKind::Command => {
                Routine::Command((self.context.problem == Problem::Replication).then_some((thread.node, thread.face)))
            }
            ThreadKind::Repair => Routine::Repair,
            ThreadKind::Round => Routine::Round,
            ThreadKind::Other => Routine::Other(thread.node),
        }
    }

    /// Returns whether an attempt begins during the decisive election, at a node that is not involved in that election.
    fn is_aside(&self, attempt: Thread) -> bool {
        let during =
            |thread: &&Thread| (thread.number..self.ends.get(thread).copied().unwrap_or(0)).contains(&attempt.number);
        let takes_part = |thread: &Thread| {
            self.context.part().iter().any(|item| item.thread == Some(*thread) && item.node == attempt.node)
        };
        self.decisive.iter().filter(during).any(|thread| thread.kind == ThreadKind::Attempt && !takes_part(thread))
    }
}

impl Selection {
    /// Returns the choice for each item of the part.
    pub fn choose(&mut self, context: &Context<'_>) -> Vec<Choice> {
        let mut survey = Survey::of(context);
        // A story that begins shortly before a fault skips ahead to that fault. This applies only to its first part.
        survey.is_prelude &= self.threads.is_empty() && !context.manual;
        if survey.conflict.is_some() && !self.count(context, Routine::Conflict) {
            survey.conflict = None;
        }
        let part = context.part();
        let mut choices: Vec<Choice> = part.iter().map(|item| self.choose_item(&survey, item)).collect();
        // No fold covers an event that is told, so an election in such an event needs a beat of its own.
        let told: BTreeSet<u32> =
            part.iter().zip(&choices).filter(|(_, choice)| choice.is_told()).map(|(item, _)| item.event).collect();
        for (item, choice) in part.iter().zip(&mut choices) {
            let elects = matches!(item.claim, BeatClaim::Leads { .. });
            if *choice == Choice::Folded && elects && told.contains(&item.first_event) {
                *choice = Choice::Told;
            }
        }
        choices
    }

    fn choose_item(&mut self, survey: &Survey<'_>, item: &Item) -> Choice {
        let is_told = |thread: &Thread| self.threads.get(thread).is_some_and(|choice| choice.is_told());
        let Some(thread) = item.threads().find(is_told).or(item.thread) else {
            return self.choose_single(survey.context, item);
        };
        if item.claim == BeatClaim::Lost {
            return self.choose_loss(survey, thread, item);
        }
        let choice = self.threads.get(&thread).copied().unwrap_or_else(|| {
            let choice = self.choose_thread(survey, thread, item);
            if choice.is_told() {
                self.busy_until.insert(survey.routine(thread), survey.ends[&thread]);
            }
            self.threads.insert(thread, choice);
            choice
        });
        let follows_fold = self.folded_attempts > 0;
        if item.opens && matches!(thread.kind, ThreadKind::Attempt | ThreadKind::Round) {
            self.folded_attempts = if choice == Choice::Folded { self.folded_attempts + 1 } else { 0 };
        }
        let is_decisive = survey.decisive.contains(&thread);
        // Candidates for a log often begin at the same time. Proposers take turns.
        let is_overtaken = self.folded_attempts > usize::from(survey.context.problem != Problem::Consensus);
        match (choice, &item.claim) {
            // Telling a late answer or coin toss would return to a thread from before the fold.
            (Choice::Told, BeatClaim::Answered { .. } | BeatClaim::Applied { .. })
                if is_overtaken && !is_decisive && !thread.kind.spreads_commands() =>
            {
                Choice::Folded
            }
            // The fold before it has said that elections fail.
            (Choice::Told, BeatClaim::TimedOut { silence: Silence::Unsynchronized { .. }, .. }) if follows_fold => {
                Choice::Skipped
            }
            // A thread may win long after it was taken for a failure.
            (Choice::Folded, _) if item.wins() && is_decisive => {
                self.threads.insert(thread, Choice::Told);
                self.choose_single(survey.context, item)
            }
            (Choice::Folded, BeatClaim::Committed { .. }) | (Choice::Told, BeatClaim::Leads { .. }) => {
                self.choose_single(survey.context, item)
            }
            (Choice::Told, BeatClaim::Committed { .. }) => {
                self.awaits_commit = false;
                Choice::Told
            }
            (Choice::Skipped, _) if !survey.is_prelude => Choice::Folded,
            _ => choice,
        }
    }

    /// Decides whether a lost message is told. That requires a thread that fails, and that is told or began before the
    /// story.
    fn choose_loss(&mut self, survey: &Survey<'_>, thread: Thread, item: &Item) -> Choice {
        let is_told = self.threads.get(&thread).is_some_and(|choice| choice.is_told());
        let began_earlier = !self.threads.contains_key(&thread) && self.folded_attempts == 0;
        let continues = item.group.is_some_and(|group| self.groups.contains(&group));
        let is_due = is_told && self.folded_attempts == 0 || continues;
        if survey.successes.contains(&thread) || !(is_due || began_earlier && self.count(survey.context, Routine::Loss))
        {
            return Choice::Skipped;
        }
        self.groups.extend(item.group);
        Choice::Told
    }

    /// Decides whether a thread is told, given its `first` item in the story.
    fn choose_thread(&mut self, survey: &Survey<'_>, thread: Thread, first: &Item) -> Choice {
        let (routine, is_command) = (survey.routine(thread), thread.kind == ThreadKind::Command);
        let is_free = self.busy_until.get(&routine).is_none_or(|until| *until < first.event);
        let is_out_of_turn = is_command && !survey.context.manual && !(first.opens && is_free);
        // The rest of a thread that began before the story uses up no quota.
        let is_epoch = !is_command && survey.context.orders(thread);
        let is_first = self.told.keys().all(|routine| *routine == Routine::Loss);
        let began_earlier = !first.opens && (thread.kind == ThreadKind::Attempt || is_epoch) && is_first;
        if survey.decisive.contains(&thread) || survey.fork.contains(&thread) {
            Choice::Told
        } else if is_command && thread.face.is_some() && !survey.fork.is_empty() {
            Choice::Folded
        } else if survey.conflict.is_some_and(|threads| threads.contains(&thread)) || survey.context.is_asked(first) {
            self.count(survey.context, routine);
            Choice::Told
        } else if is_command && survey.is_prelude {
            Choice::Skipped
        } else if is_out_of_turn || routine == Routine::Failure && survey.is_aside(thread) {
            Choice::Folded
        } else if began_earlier || self.count(survey.context, routine) {
            Choice::Told
        } else if (is_command || is_epoch) && survey.calm_from.is_some_and(|from| first.event >= from) {
            Choice::Again
        } else {
            Choice::Folded
        }
    }

    /// Decides whether an item is told, regardless of its thread.
    fn choose_single(&mut self, context: &Context<'_>, item: &Item) -> Choice {
        if item.is_turning_point() {
            self.told.clear();
            self.groups.clear();
        }
        let routine = match &item.claim {
            BeatClaim::Leads { .. } => {
                // The new leader's first command is news.
                self.told.retain(|routine, _| !matches!(routine, Routine::Command(_)));
                self.awaits_commit = true;
                return Choice::Told;
            }
            BeatClaim::Committed { .. } if std::mem::take(&mut self.awaits_commit) || context.manual => {
                return Choice::Told;
            }
            BeatClaim::Committed { .. } => return Choice::Folded,
            BeatClaim::StepsDown { .. } => Routine::StepDown,
            BeatClaim::Applied { reason, .. } => Routine::Rule(reason.rule),
            BeatClaim::Removed { .. } => Routine::Removal,
            BeatClaim::Faults(_) if !item.is_turning_point() => Routine::Disturbance,
            _ => return Choice::Told,
        };
        let continues =
            routine == Routine::Removal && context.manual && item.group.is_some_and(|group| !self.groups.insert(group));
        if continues || self.count(context, routine) { Choice::Told } else { Choice::Folded }
    }

    /// Counts a repetition; returns whether it is within its quota.
    fn count(&mut self, context: &Context<'_>, routine: Routine) -> bool {
        let told = self.told.entry(routine).or_default();
        *told += 1;
        *told <= context.quota(routine)
    }
}

/// Returns the thread of an item and that of its rival, if a liar has sent another command for the same position.
fn conflict(item: &Item) -> Option<[Thread; 2]> {
    item.notes.iter().find_map(|note| match note {
        Note::OtherFace { differs: true, thread, .. } => Some([item.thread?, *thread]),
        _ => None,
    })
}

/// Returns the threads in which a liar sends the two commands on which the logs diverge, if the part ends with that
/// divergence.
fn fork(context: &Context<'_>) -> BTreeSet<Thread> {
    let part = context.part();
    let violation = part.last().filter(|last| matches!(last.claim, BeatClaim::Violated { .. }));
    let is_there =
        |item: &&Item| violation.is_some_and(|last| last.position.is_some() && last.position == item.position);
    part.iter().filter(is_there).filter_map(conflict).next_back().into_iter().flatten().collect()
}

/// Returns the threads that are told regardless of any quota: the visitor's commands, the thread that decides, the last
/// election if a commit or a violation follows it, and the last thread before a violation.
fn decisive(context: &Context<'_>) -> BTreeSet<Thread> {
    let part = context.part();
    let violates = part.last().is_some_and(|item| matches!(item.claim, BeatClaim::Violated { .. }));
    let mut threads: BTreeSet<Thread> =
        BTreeSet::from_iter(if violates { part.iter().rev().find_map(|item| item.thread) } else { None });
    let is_followed = |item: &&Item| {
        let last = item.messages.first().and_then(|message| message.commands().next_back());
        item.opens && last.is_some_and(context.is_visitors)
    };
    threads.extend(
        part.iter().filter(is_followed).filter_map(|item| item.thread).filter(|own| own.kind == ThreadKind::Command),
    );
    // A log without a leader has no thread for each command, so the epoch that commits it is told.
    threads.extend(part.iter().filter_map(|item| {
        let BeatClaim::Committed { commands, .. } = &item.claim else { return None };
        item.thread.filter(|own| own.kind == ThreadKind::Round && commands.iter().copied().any(context.is_visitors))
    }));
    match context.problem {
        Problem::Broadcast => {}
        Problem::Consensus => {
            for thread in context.items.iter().filter(|item| item.wins()).filter_map(|item| item.thread) {
                // The round before the deciding one has brought the nodes together.
                let before = Thread { number: thread.number.saturating_sub(1), ..thread };
                threads.extend([thread].into_iter().chain((thread.kind == ThreadKind::Round).then_some(before)));
            }
        }
        Problem::Replication => {
            let last = part.iter().rposition(Item::wins);
            let commits = |item: &Item| matches!(item.claim, BeatClaim::Committed { .. });
            let last = last.filter(|last| violates || part[*last..].iter().any(commits));
            threads.extend(last.and_then(|last| part[last].thread));
        }
    }
    threads
}
