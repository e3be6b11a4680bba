//! Decides by experiment whether a run is stalled, slow or recovering, and what would help. All times are in µs.

use super::evidence::{Evidence, has_overgrown_timeouts};
use super::faults::{Fault, longer_timeouts};
use super::repair::Repair;
use super::root_cause::RootCause;
use super::search::{Goal, Search};
use super::trial::{Budget, FORECAST_HORIZONS, Trial, TrialEnd, horizon_us};
use super::{
    MAX_UNEXPLAINED_US, Progress, blame, failover_us, has_clients, is_overdue, leaders, standstill_us, timely_step_us,
};
use crate::diagnosis::{Cause, Diagnosis, long_wait, unavailable_nodes};
use crate::properties::{Name, Status};
use crate::simulation::World;
use consensus_protocols::protocol::{Problem, TimingModel};
use std::rc::Rc;

/// A log can be slow only if a command takes longer than this many timely messages and disk writes.
const USUAL_COMMAND_STEPS: u64 = 8;
/// A wait is long if it takes this many times as long as a change of leader, and as a command.
const LONG_WAIT_FACTOR: u64 = 2;
/// A repair of a run that is not stalled must make it this many times as fast.
const MIN_SPEEDUP: u64 = 3;

/// The result of the experiments on one state of a run.
#[derive(Debug)]
pub(super) struct Finding {
    /// A healthy run counts as recovering, with its next commit close at hand.
    pub progress: Progress,
    pub repairs: Vec<Repair>,
    /// The faults that explain the wait, the main one first.
    pub blamed: Vec<Fault>,
    pub evidence: Evidence,
    /// Whether the properties confirm that all nodes have delivered their commands in one order.
    pub logs_agree: bool,
    /// The time of the next commit, and whether the wait for it is [long](LONG_WAIT_FACTOR).
    next_commit: Option<(u64, bool)>,
    /// The number of commits before the experiments.
    commits: u64,
    /// The time from which the experiments have to be repeated.
    expires_at: u64,
}

impl Finding {
    /// Experiments on `world`. `earlier` is the last finding under the same faults.
    pub(super) async fn of(world: World, earlier: Option<Rc<Finding>>) -> Finding {
        let now = world.now();
        let age_us = now.saturating_sub(world.faults_changed_at());
        let mut finding = Finding {
            progress: Progress::Stalled,
            repairs: Vec::new(),
            blamed: Vec::new(),
            evidence: Evidence::default(),
            logs_agree: false,
            next_commit: None,
            commits: world.new_deliveries(),
            // Timeouts can grow, so look again each time that the faults have become twice as old.
            expires_at: now + age_us.max(failover_us(&world)),
        };
        let mut budget = Budget::default();
        if let Some(proof) = unavailable_nodes(&world) {
            let timeouts = longer_timeouts(&world, world.network().max_timely_delay_us());
            finding.repairs = Search::new(&world, Goal::Commits, budget).repairs(&proof.change, Some(timeouts)).await;
            finding.blamed = blame::repaired_faults(&world, &finding.repairs);
            return finding;
        }

        let mut fork = world.fork();
        fork.start_measuring();
        let mut forecast = Trial::run(fork, FORECAST_HORIZONS * horizon_us(&world), &mut budget).await;
        finding.evidence = Evidence::of(&world, &mut forecast);
        if let Some(earlier) = &earlier {
            finding.evidence.keep_similar(&earlier.evidence);
        }
        let mut search = finding.classify(&world, &forecast).map(|goal| Search::new(&world, goal, budget));

        if let Some(earlier) = earlier.as_ref().filter(|earlier| earlier.is_same_recovery(&finding)) {
            // Towards the end of a wait, no repair could shorten it much. Its cause is still the same.
            finding.repairs.clone_from(&earlier.repairs);
            finding.next_commit = earlier.next_commit;
            finding.evidence.round_trip_us = earlier.evidence.round_trip_us;
        } else if let Some(search) = &mut search {
            // An adversary could always delay messages for longer still.
            let may_timeouts_help = world.scenario().protocol.timing == TimingModel::PartiallySynchronous
                && !world.has_unbounded_adversary()
                && !has_overgrown_timeouts(&world, &finding.evidence);
            let delay_us = finding.evidence.round_trip_us.map_or(0, |round_trip_us| round_trip_us / 2);
            let delay_us = delay_us.max(world.network().max_timely_delay_us());
            let timeouts = may_timeouts_help.then(|| longer_timeouts(&world, delay_us));
            finding.repairs = search.repairs(&[], timeouts).await;
        }
        // A protocol that nothing speeds up is running at its normal pace, unless that is very slow.
        let is_bearable = forecast.latency_us().is_some_and(|latency_us| latency_us <= MAX_UNEXPLAINED_US);
        if finding.progress == Progress::Slow && finding.repairs.is_empty() && is_bearable {
            finding.progress = Progress::Recovering;
        }
        finding.blamed = match earlier {
            Some(earlier) if earlier.has_same_cause(&finding) => earlier.blamed.clone(),
            _ => blame::repaired_faults(&world, &finding.repairs),
        };
        if let Some(search) = search {
            blame::add_triggers(&world, search, &mut finding.blamed).await;
        }
        if finding.progress == Progress::Stalled {
            blame::add_earlier_loss(&world, &mut finding.blamed).await;
        }
        finding.logs_agree = finding.progress != Progress::Recovering && logs_agree(&world);
        finding
    }

    /// Judges the unchanged continuation of `world`. Returns what a repair has to achieve, if one is needed.
    fn classify(&mut self, world: &World, forecast: &Trial) -> Option<Goal> {
        let Some(first_commit_at) = forecast.first_commit_at else {
            // Retransmissions can use up a trial's events, but no amount of time helps against such an adversary.
            let is_outwaited = world.has_unbounded_adversary()
                && world.scenario().protocol.timing == TimingModel::PartiallySynchronous;
            if forecast.end == TrialEnd::Silent || is_outwaited {
                return Some(Goal::Commits);
            }
            self.progress = Progress::Unknown;
            return None;
        };
        let usual_wait_us = failover_us(world).max(forecast.latency_us().unwrap_or(0));
        let is_long_wait = standstill_us(world) + forecast.wait_us() > LONG_WAIT_FACTOR * usual_wait_us;
        let last_commit_at = forecast.world.last_new_delivery_at();
        self.next_commit = has_clients(world).then_some((first_commit_at, is_long_wait));
        self.expires_at = self.expires_at.min(last_commit_at);
        self.progress = Progress::Recovering;

        if forecast.end == TrialEnd::Silent {
            // The messages from before a fault can still commit a command. The stall begins after that.
            if last_commit_at <= world.now() + failover_us(world) && !is_overdue(world) {
                return None;
            }
            self.progress = Progress::Slow;
            return Some(Goal::Commits);
        }
        if let Some(latency_us) = forecast.latency_us()
            && latency_us > (USUAL_COMMAND_STEPS * timely_step_us(world)).min(MAX_UNEXPLAINED_US)
        {
            self.progress = Progress::Slow;
            return Some(Goal::Latency(latency_us / MIN_SPEEDUP));
        }
        // Look again after a commit that was already under way at the last fault.
        if first_commit_at <= world.faults_changed_at() + USUAL_COMMAND_STEPS * timely_step_us(world) {
            self.expires_at = self.expires_at.min(first_commit_at);
        }
        let needs_repair = forecast.wait_us() > failover_us(world) && leaders::unavailable_primaries(world).is_none();
        needs_repair.then(|| Goal::Wait(forecast.wait_us() / MIN_SPEEDUP))
    }

    /// Returns whether both findings have the same first repair, and differ at most in its alternatives. One that barely
    /// works succeeds at some moments and not at others, which must not change the stated reason.
    fn has_same_cause(&self, later: &Finding) -> bool {
        let first_repairs = self.repairs.first().zip(later.repairs.first());
        self.progress == later.progress && first_repairs.is_some_and(|(one, other)| one.faults == other.faults)
    }

    fn is_same_recovery(&self, later: &Finding) -> bool {
        [self, later].iter().all(|finding| finding.progress == Progress::Recovering) && self.commits == later.commits
    }

    /// Returns the time of the next commit, unless it has happened by `world`.
    pub(crate) fn next_commit_at(&self, world: &World) -> Option<u64> {
        let (at, _) = self.next_commit?;
        (world.new_deliveries() == self.commits).then_some(at)
    }

    /// Returns whether the copy has committed a few commands, and then stalled.
    pub(crate) fn is_almost_stalled(&self) -> bool {
        self.progress == Progress::Slow && self.evidence.latency_us.is_none()
    }

    /// Returns whether commands commit only now and then, or each takes longer than any run should.
    pub(crate) fn is_very_slow(&self) -> bool {
        self.progress == Progress::Slow && self.evidence.latency_us.is_none_or(|us| us > MAX_UNEXPLAINED_US)
    }

    pub(crate) fn is_long_wait(&self) -> bool {
        self.next_commit.is_some_and(|(_, is_long_wait)| is_long_wait)
    }

    /// Returns whether the experiments still describe `world`, a later state under the same faults.
    pub(crate) fn is_current(&self, world: &World) -> bool {
        let has_committed = world.new_deliveries() > self.commits;
        let is_overtaken = has_committed && (self.progress == Progress::Stalled || is_overdue(world));
        world.now() < self.expires_at && !is_overtaken
    }

    /// Returns whether there is anything to explain. An ordinary change of leader needs no explanation.
    pub(crate) fn is_notable(&self, world: &World) -> bool {
        // Without a fault to name, what the proposers do says more about a single decision.
        let is_decision = world.scenario().protocol.problem == Problem::Consensus;
        if is_decision && self.blamed.iter().all(Fault::is_timeout) && world.timing_breaches().is_empty() {
            return false;
        }
        match self.progress {
            Progress::Slow => true,
            _ if world.new_deliveries() > self.commits => false,
            Progress::Stalled => true,
            Progress::Unknown => is_overdue(world),
            Progress::Recovering => {
                self.is_long_wait() || is_overdue(world) || leaders::unavailable_primaries(world).is_some()
            }
        }
    }

    /// Returns the category of the first blamed fault.
    pub(crate) fn root_cause(&self, world: &World) -> RootCause {
        let blamed = &self.blamed;
        let other = |kind| RootCause::Diagnosed(Diagnosis::pending(kind, String::new(), world.running()));
        let lacks_honest_quorum = world.byzantine_liveness_caveat().is_some();
        match blamed.first() {
            None if self.progress == Progress::Recovering => {
                leaders::unavailable_primaries(world).unwrap_or(RootCause::NoFault)
            }
            None | Some(Fault::Crashed(_)) if lacks_honest_quorum => RootCause::Byzantine(world.byzantine_nodes()),
            None => RootCause::NoFault,
            Some(Fault::Adversary) => RootCause::Adversary,
            Some(Fault::Lateness) if world.is_unstable() => RootCause::Unstable,
            Some(Fault::Lateness) => RootCause::UnboundedDelays,
            Some(Fault::SlowNode(_) | Fault::SlowLink(..)) => {
                let slowdowns = blamed.iter().filter(|fault| matches!(fault, Fault::SlowNode(_) | Fault::SlowLink(..)));
                RootCause::Slowed(slowdowns.filter_map(Fault::node).collect())
            }
            Some(Fault::Cuts) if self.progress == Progress::Stalled && blamed.iter().all(|fault| !fault.is_delay()) => {
                leaders::old_leader(world)
                    .or_else(|| long_wait::unreachable_leader(world).map(RootCause::Diagnosed))
                    .or_else(|| leaders::outdated_candidates(world))
                    .unwrap_or(RootCause::PartialCuts)
            }
            Some(Fault::Cuts) => RootCause::PartialCuts,
            Some(Fault::Rule(rule)) if rule.delay_us.is_some() => other(Cause::LateMessages),
            Some(Fault::Loss | Fault::Rule(_)) => other(Cause::LostMessages),
            Some(Fault::HeldMessages(_)) => other(Cause::HeldMessage),
            Some(Fault::LongRounds(_)) => other(Cause::SlowProgress),
            Some(Fault::SlowDisks) => other(Cause::SlowDisks),
            Some(Fault::Drift(_) | Fault::ShortTimeouts(_)) => other(Cause::ShortTimeouts),
            Some(Fault::Crashed(_) | Fault::Paused(_)) => other(Cause::SilentQuorum),
        }
    }
}

fn logs_agree(world: &World) -> bool {
    let has_logs = world.scenario().protocol.problem == Problem::Replication && world.new_deliveries() > 0;
    if !has_logs || !world.checks_properties() || !world.byzantine_nodes().is_empty() {
        return false;
    }
    let is_order = |name: &str| [Name::TotalOrder, Name::PrefixConsistency].map(Name::text).contains(&name);
    world.required_properties().iter().any(|property| is_order(property.name) && property.status == Status::Holds)
}
