//! Finds the smallest sets of faults whose removal makes a run commit, by trying them on copies.

use super::faults::{Fault, Settings, long_rounds, varied_timeouts};
use super::repair::{Repair, Replay};
use super::trial::{Budget, Rerun, Trial, horizon_us};
use crate::diagnosis::unavailable_nodes;
use crate::replay::{FaultReplay, FaultSchedule};
use crate::scenario::{Action, Verb};
use crate::simulation::World;
use crate::sorting::CompactSort;
use consensus_protocols::protocol::growing_timeouts;

/// A repair must work with this many different random choices, since any change can end a stall by luck.
const SEEDS: u64 = 3;
/// A smaller repair is preferred if its trial takes at most this many times as long.
const MAX_SLOWDOWN: u64 = 2;

/// With more faults than this, pairs are not tried.
const MAX_FAULTS_FOR_PAIRS: usize = 5;

/// What a repair has to achieve, beyond making commands commit.
#[derive(Clone, Copy)]
pub(super) enum Goal {
    Commits,
    /// The median latency is at most this many µs.
    Latency(u64),
    /// The first commit comes within this many µs.
    Wait(u64),
}

pub(super) struct Search<'a> {
    world: &'a World,
    fork: World,
    goal: Goal,
    budget: Budget,
    /// If set, a trial repeats the run without the faults from this time on, in µs. Otherwise it removes them now.
    undoes_since: Option<u64>,
}

impl Search<'_> {
    pub(super) fn new(world: &World, goal: Goal, budget: Budget) -> Search<'_> {
        Search { world, fork: world.fork(), goal, budget, undoes_since: None }
    }

    /// Returns the smallest repairs, followed by longer and growing timeouts if they are enough by themselves.
    /// `likely` is tried first.
    pub(crate) async fn repairs(&mut self, likely: &[Verb], longer_timeouts: Option<Settings>) -> Vec<Repair> {
        let mut faults = Fault::active(self.world);
        let is_likely =
            |fault: &&Fault| matches!(&fault.actions(self.world)[..], [Action::Step(verb)] if likely.contains(verb));
        let guess: Vec<Fault> = faults.iter().filter(is_likely).cloned().collect();
        if !guess.is_empty() && self.works(&guess).await {
            return vec![Repair::new(self.world, guess)];
        }
        // If other random choices are enough, every change would seem to help.
        if self.works(&[]).await {
            return Vec::new();
        }

        // Rounds cannot change in the middle of a run, so only a replay can try shorter ones.
        if let Some(rounds) = long_rounds(self.world).map(|fault| vec![fault])
            && let Some(replay) = self.working_replay(&rounds).await
        {
            return vec![Repair { replay: Some(replay), ..Repair::new(self.world, rounds) }];
        }

        // If equal timeouts keep splitting the votes, any other change can end that by luck.
        let varied = varied_timeouts(self.world).map(|settings| vec![Fault::ShortTimeouts(settings)]);
        if let Some(varied) = &varied
            && self.works(varied).await
        {
            return vec![self.complete(varied.clone()).await];
        }

        let mut sets = self.smallest_sets(&faults).await;
        if let Some(varied) = varied
            && sets.is_empty()
            && !faults.is_empty()
        {
            sets.extend(self.shrink([faults.clone(), varied].concat()).await);
        }
        // Waiting longer lets a few commands through a lossy network, but is no cure for it.
        let is_about_loss = sets.iter().any(|set| *set == [Fault::Loss]);
        if let Some(timeouts) = longer_timeouts.map(Fault::ShortTimeouts)
            && !is_about_loss
        {
            let alone = vec![timeouts.clone()];
            if self.works(&alone).await {
                sets.push(alone);
                sets.extend(self.growing_timeouts().await);
            } else if sets.is_empty() && !faults.is_empty() {
                faults.push(timeouts);
                sets.extend(self.shrink(faults).await);
            }
        }

        let mut repairs = Vec::new();
        for set in sets {
            let repair = self.complete(set).await;
            let is_unconfirmed = repair.faults[0].is_timeout() && repair.replay.is_none();
            if !is_unconfirmed || repairs.is_empty() {
                repairs.push(repair);
            }
        }
        repairs
    }

    /// Returns the fewest `suspects` without which the run would have reached the goal. They began after `since`, in µs.
    pub(crate) async fn triggers(mut self, suspects: Vec<Fault>, since: u64) -> Vec<Fault> {
        if suspects.is_empty() {
            return Vec::new();
        }
        self.undoes_since = Some(since);
        self.shrink(suspects).await.unwrap_or_default()
    }

    /// Returns the change to growing timeouts, if the protocol has them and they are enough.
    async fn growing_timeouts(&mut self) -> Option<Vec<Fault>> {
        let are_fixed = self.world.flag(growing_timeouts::SETTING.name) == Some(false);
        let change = vec![Fault::ShortTimeouts(vec![growing_timeouts::ENABLED])];
        (are_fixed && self.works(&change).await).then_some(change)
    }

    /// Returns each fault whose removal is enough. If there is none, returns one combination.
    async fn smallest_sets(&mut self, faults: &[Fault]) -> Vec<Vec<Fault>> {
        // One trial can rule out the many crashes of a large cluster.
        let crashes: Vec<Fault> = faults.iter().filter(|fault| matches!(fault, Fault::Crashed(_))).cloned().collect();
        let may_restart_help = crashes.len() <= 2 || self.works(&crashes).await;
        let mut sets = Vec::new();
        for fault in faults.iter().filter(|fault| may_restart_help || !crashes.contains(fault)) {
            let single = vec![fault.clone()];
            if self.works(&single).await {
                sets.push(single);
            }
        }
        if !sets.is_empty() || faults.len() < 2 {
            return sets;
        }
        if faults.len() <= MAX_FAULTS_FOR_PAIRS {
            for (index, first) in faults.iter().enumerate() {
                for second in &faults[index + 1..] {
                    let pair = vec![first.clone(), second.clone()];
                    if self.works(&pair).await {
                        return vec![pair];
                    }
                }
            }
        }
        Vec::from_iter(self.shrink(faults.to_vec()).await)
    }

    /// Returns a subset of `faults` that works and needs each of its members, if one is found within the budget.
    async fn shrink(&mut self, mut faults: Vec<Fault>) -> Option<Vec<Fault>> {
        if !self.works(&faults).await {
            return None;
        }
        for index in (0..faults.len()).rev() {
            let fault = faults.remove(index);
            if !self.works(&faults).await {
                faults.insert(index, fault);
            }
        }
        (!self.budget.is_exhausted()).then_some(faults)
    }

    /// Turns a set of faults into a repair. Raises a single timeout if that works nearly as well as raising all, and
    /// verifies the replay.
    async fn complete(&mut self, faults: Vec<Fault>) -> Repair {
        if let [others @ .., Fault::ShortTimeouts(settings)] = &faults[..]
            && settings.len() > 1
        {
            let max_us = self.time_to_goal(&faults).await.map_or(u64::MAX, |us| MAX_SLOWDOWN * us);
            let mut candidates = Vec::new();
            for setting in settings {
                let smaller = [others, &[Fault::ShortTimeouts(vec![*setting])]].concat();
                candidates.extend(self.time_to_goal(&smaller).await.filter(|us| *us <= max_us).map(|us| (us, smaller)));
            }
            candidates.compact_sort_by_key(|(us, _)| *us);
            for (_, smaller) in candidates {
                if let Some(replay) = self.working_replay(&smaller).await {
                    return Repair { replay: Some(replay), ..Repair::new(self.world, smaller) };
                }
            }
        }
        Repair { replay: self.working_replay(&faults).await, ..Repair::new(self.world, faults) }
    }

    /// Returns a replay without `faults`, if they need one and it reaches the goal from the present time on.
    async fn working_replay(&mut self, faults: &[Fault]) -> Option<Replay> {
        let replay = Replay::without(self.world, faults)?;
        let mut rerun = Rerun::new(replay.scenario.clone(), FaultSchedule::of(self.world).roles())?;
        rerun.advance(&mut self.budget, self.world.now(), |_| false).await?;
        (super::has_decided(&rerun.world) || self.run_trial(rerun.world.fork()).await.is_some()).then_some(replay)
    }

    /// Returns whether the run reliably reaches the goal without `faults`.
    async fn works(&mut self, faults: &[Fault]) -> bool {
        self.time_to_goal(faults).await.is_some()
    }

    /// Returns the longest time that a trial without `faults` takes, in µs, or `None` if one misses the goal.
    async fn time_to_goal(&mut self, faults: &[Fault]) -> Option<u64> {
        let repaired = self.copy_without(faults).await?;
        if unavailable_nodes(&repaired).is_some() {
            return None;
        }
        // Trials with long timeouts are expensive, and their replay is another trial.
        let is_replayed = matches!(self.goal, Goal::Commits) && faults.iter().any(Fault::is_timeout);
        let seeds = if is_replayed { 1 } else { SEEDS };
        let mut longest_us = 0;
        for seed in 0..seeds {
            let mut copy = repaired.clone();
            // The first copy takes exactly the course that the repaired run will. Without a repair, that is known.
            if seed > 0 || faults.is_empty() {
                copy.reseed(seed);
            }
            longest_us = longest_us.max(self.run_trial(copy).await?);
        }
        Some(longest_us)
    }

    /// Returns a copy of the run at the present time, without `faults`.
    async fn copy_without(&mut self, faults: &[Fault]) -> Option<World> {
        let Some(since) = self.undoes_since else {
            let mut copy = self.fork.clone();
            return faults.iter().all(|fault| fault.remove(&mut copy).is_ok()).then_some(copy);
        };
        let mut schedule = FaultSchedule::of(self.world);
        schedule.retain(|at_us, verb| at_us < since || !faults.iter().any(|fault| fault.is_caused_by(verb)));
        // A replay repeats an intervention up to a microsecond later.
        let now = self.world.now() + 1;
        let mut rerun = Rerun::new(FaultReplay::until(&schedule, now, 0).scenario.into(), schedule.roles())?;
        rerun.advance(&mut self.budget, now, |_| false).await?;
        Some(rerun.world.fork())
    }

    /// Continues `copy`. Returns the virtual duration of the trial, in µs, if it reaches the goal.
    async fn run_trial(&mut self, copy: World) -> Option<u64> {
        if self.budget.is_exhausted() {
            return None;
        }
        let started_at = copy.now();
        let horizon_us = horizon_us(self.world).max(horizon_us(&copy));
        let trial = Trial::run(copy, horizon_us, &mut self.budget).await;
        let reaches_goal = match self.goal {
            Goal::Commits => trial.keeps_committing(),
            Goal::Latency(max_us) => trial.latency_us().is_some_and(|latency_us| latency_us <= max_us),
            Goal::Wait(max_us) => trial.keeps_committing() && trial.wait_us() <= max_us,
        };
        reaches_goal.then(|| trial.world.now() - started_at)
    }
}
