//! Chooses the items that are told. After each fault, the first thread of each kind is told in full, and so is the election
//! that ends the trouble. The others are repetitions.

use super::claim::BeatClaim;
use super::item::{Item, Thread, ThreadKind};
use consensus_engine::protocol::{NodeId, Problem};
use std::collections::{BTreeMap, BTreeSet};

/// The most commands that are passed over before the first fault of a story.
const PRELUDE: usize = 4;

/// What repeats itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Routine {
    Failure,
    Success,
    /// The commands of one leader, or all broadcasts.
    Command(Option<NodeId>),
    Repair,
    Round,
    Other(NodeId),
    StepDown,
    Rule(&'static str),
    Disturbance,
    Removal,
}

/// What the selection knows of a part of the run.
pub struct Outlook<'a> {
    pub problem: Problem,
    /// Whether a script or a person picks each message. More is told then.
    pub manual: bool,
    /// The items of the part, and those that are known to follow.
    pub items: &'a [Item],
    pub length: usize,
    /// Whether the part leads to a fault, a violation or the end of the run.
    pub leads_somewhere: bool,
}

impl Outlook<'_> {
    /// Returns how often something is told between two faults.
    fn quota(&self, routine: Routine) -> usize {
        match routine {
            Routine::Failure if self.problem == Problem::Consensus => 2,
            Routine::Command(_) if self.manual => 2 + usize::from(self.problem == Problem::Broadcast),
            Routine::Command(_) if self.problem == Problem::Broadcast => 2,
            Routine::Success | Routine::Repair if self.manual => 2,
            Routine::Round | Routine::Other(_) | Routine::StepDown => 2,
            Routine::Rule(_) | Routine::Disturbance | Routine::Removal => 3,
            _ => 1,
        }
    }

    fn part(&self) -> &[Item] {
        &self.items[..self.length]
    }
}

/// Whether an item is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Choice {
    Told,
    /// It is told for want of news: nothing but further commands follows soon.
    Again,
    Folded,
    /// It is passed over without a word.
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
    groups: BTreeSet<u32>,
    /// Since the last fault.
    told: BTreeMap<Routine, usize>,
    /// Whether a leader has been elected, and nothing has been committed since.
    awaits_commit: bool,
}

impl Selection {
    /// Returns the choice for each item of the part.
    pub fn choose(&mut self, outlook: &Outlook<'_>) -> Vec<Choice> {
        let part = outlook.part();
        let threads =
            |wanted: fn(&Item) -> bool| outlook.items.iter().filter(move |it| wanted(it)).filter_map(|it| it.thread);
        let winners: BTreeSet<Thread> = threads(Item::wins).filter(|it| !it.kind.spreads_commands()).collect();
        let ends: BTreeMap<Thread, u32> = part.iter().filter_map(|it| Some((it.thread?, it.event))).collect();
        let decisive = decisive(outlook);
        // Behind this event, there is nothing but commands.
        let is_routine = |it: &&Item| {
            it.thread.is_some_and(|it| it.kind == ThreadKind::Command)
                || matches!(it.claim, BeatClaim::Committed { .. })
        };
        let calm_from = part.iter().rfind(|it| !is_routine(it)).map_or(0, |it| it.event + 1);
        let is_calm =
            !outlook.leads_somewhere && part.iter().filter(|it| it.opens && it.event >= calm_from).count() > 2;
        // A story that begins shortly before a fault begins with that fault.
        let is_prelude = self.threads.is_empty()
            && !outlook.manual
            && part.iter().filter(|it| it.opens).count() <= PRELUDE
            && part.iter().find(|it| !is_routine(it)).is_some_and(|it| matches!(it.claim, BeatClaim::Faults(_)));
        // An attempt that begins during the decisive election, at a node that takes no part in it, would only interrupt.
        let is_aside = |attempt: Thread| {
            let during = |it: &&Thread| (it.number..ends.get(it).copied().unwrap_or(0)).contains(&attempt.number);
            let takes_part =
                |it: &Thread| part.iter().any(|item| item.thread == Some(*it) && item.node == attempt.node);
            decisive.iter().filter(during).any(|it| it.kind == ThreadKind::Attempt && !takes_part(it))
        };
        // The last event of the commands that are being told.
        let mut busy: BTreeMap<Routine, u32> = BTreeMap::new();
        let (mut folded_attempts, late) = (0, usize::from(outlook.problem != Problem::Consensus));
        let mut choose = |item: &Item| {
            let Some(thread) = item.thread else { return self.choose_single(outlook, item) };
            let routine = match thread.kind {
                ThreadKind::Attempt if winners.contains(&thread) => Routine::Success,
                ThreadKind::Attempt => Routine::Failure,
                ThreadKind::Command => {
                    Routine::Command((outlook.problem == Problem::Replication).then_some(thread.node))
                }
                ThreadKind::Repair => Routine::Repair,
                ThreadKind::Round => Routine::Round,
                ThreadKind::Other => Routine::Other(thread.node),
            };
            if !self.threads.contains_key(&thread) {
                let is_command = thread.kind == ThreadKind::Command;
                let in_turn =
                    outlook.manual || item.opens && busy.get(&routine).is_none_or(|until| *until < item.event);
                let choice = match () {
                    () if decisive.contains(&thread) => Choice::Told,
                    () if is_command && is_prelude => Choice::Skipped,
                    () if is_command && !in_turn => Choice::Folded,
                    () if routine == Routine::Failure && is_aside(thread) => Choice::Folded,
                    // The rest of a thread that began before the story uses up no quota.
                    () if !item.opens && thread.kind == ThreadKind::Attempt && self.told.is_empty() => Choice::Told,
                    () if self.count(outlook, routine) => Choice::Told,
                    () if is_command && is_calm && item.event >= calm_from => Choice::Again,
                    () => Choice::Folded,
                };
                if choice.is_told() {
                    busy.insert(routine, ends[&thread]);
                }
                self.threads.insert(thread, choice);
            }
            if item.opens && thread.kind == ThreadKind::Attempt {
                folded_attempts = if self.threads[&thread] == Choice::Folded { folded_attempts + 1 } else { 0 };
            }
            match (self.threads[&thread], &item.claim) {
                // A late answer would lead back to before a fold.
                (Choice::Told, BeatClaim::Answered { .. }) if folded_attempts > late && !decisive.contains(&thread) => {
                    Choice::Folded
                }
                // A thread may win long after it was taken for a failure.
                (Choice::Folded, _) if item.wins() && decisive.contains(&thread) => {
                    self.threads.insert(thread, Choice::Told);
                    self.choose_single(outlook, item)
                }
                (Choice::Folded, BeatClaim::Committed { .. }) | (Choice::Told, BeatClaim::Leads { .. }) => {
                    self.choose_single(outlook, item)
                }
                (Choice::Told, BeatClaim::Committed { .. }) => {
                    self.awaits_commit = false;
                    Choice::Told
                }
                (choice, _) => choice,
            }
        };
        part.iter().map(&mut choose).collect()
    }

    /// Chooses an item without regard to a thread.
    fn choose_single(&mut self, outlook: &Outlook<'_>, item: &Item) -> Choice {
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
            BeatClaim::Committed { .. } if std::mem::take(&mut self.awaits_commit) || outlook.manual => {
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
            routine == Routine::Removal && outlook.manual && item.group.is_some_and(|it| !self.groups.insert(it));
        if continues || self.count(outlook, routine) { Choice::Told } else { Choice::Folded }
    }

    /// Counts a repetition; returns whether it is within its quota.
    fn count(&mut self, outlook: &Outlook<'_>, routine: Routine) -> bool {
        let told = self.told.entry(routine).or_default();
        *told += 1;
        *told <= outlook.quota(routine)
    }
}

/// Returns the threads that are told however often their kind was: the one that decides, the last election if something
/// comes of it, and the last one before a violation.
fn decisive(outlook: &Outlook<'_>) -> BTreeSet<Thread> {
    let part = outlook.part();
    let violates = part.last().is_some_and(|it| matches!(it.claim, BeatClaim::Violated { .. }));
    let mut threads: BTreeSet<Thread> =
        part.iter().rev().find_map(|it| it.thread).filter(|_| violates).into_iter().collect();
    match outlook.problem {
        Problem::Broadcast => {}
        Problem::Consensus => threads.extend(outlook.items.iter().filter(|it| it.wins()).filter_map(|it| it.thread)),
        Problem::Replication => {
            let last = part.iter().rposition(Item::wins);
            let commits = |it: &Item| matches!(it.claim, BeatClaim::Committed { .. });
            let last = last.filter(|last| violates || part[*last..].iter().any(commits));
            threads.extend(last.and_then(|last| part[last].thread));
        }
    }
    threads
}
