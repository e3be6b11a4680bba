//! Shrinks a failing run to a small counterexample before it is shown to the student, one candidate at a time.
//!
//! - A safety violation, a broken rule or a failing handler: the run is converted to untimed *moves* (deliveries,
//!   timeouts, requests and crashes), which are removed as long as it fails in the same way. If the failure depends on
//!   timing or on a client's retry, only faults and clients are removed, and only from a random run.
//! - Missing progress: faults and clients are removed from a random run. The run is cut off soon after its deadline.
//! - A violated `never` or `always` goal: the run is cut off at the violation. For the `stays` goal of a random run,
//!   faults and clients are removed too.
//! - Any other unmet goal: the run is not shrunk.

use crate::adversary::Ending;
use crate::attempt::{Attempt, FailureKind, Finding, GOAL, Violation, is_unsafe, violation};
use crate::cluster::Nodes;
use crate::deadline::deadline_ms;
use crate::rules::AnyRule;
use crate::schedule::{self, Player, Schedule};
use consensus_checker::checker::{Pass, Shrinker, halvings};
use consensus_checker::swarm::Minimizer;
use consensus_engine::unmet_goal::first_violation;
use consensus_simulation::scenario::{Condition, Recording, Scenario, Step, Stop, Verb};
use consensus_simulation::simulation::World;

/// Ranges of up to this many moves are tried at every index. Longer ranges are tried without overlap.
const MAX_FINE_WIDTH: usize = 4;

/// The time for which a run without progress is shown after its deadline.
const AFTER_DEADLINE_MS: u64 = 100;

/// The fuel (the interpreter's unit of execution cost) allowed for shrinking a failure: about 150,000
/// small handler calls.
pub(crate) const MAX_FUEL: u64 = 4_000_000_000;

/// The state of shrinking one failure.
pub(crate) struct Shrinking {
    /// The shortest failure so far.
    finding: Finding,
    method: Method,
    /// The bound on the events of a run.
    max_events: u64,
    /// The number of final script steps that must be kept, because they repair the faults or check the goals.
    kept_steps: usize,
    /// The time of the last fault in the original run, in µs.
    stable_since: u64,
}

enum Method {
    /// Removes moves from an untimed schedule.
    Moves(Schedule, Shrinker<()>),
    /// Removes faults and clients from the scenario, in rounds, until a round no longer shortens the script.
    Faults {
        minimizer: Box<Minimizer>,
        /// The length of the script at the start of this round.
        initial_len: usize,
        /// The candidate that is being executed.
        attempt: Option<Box<Attempt>>,
    },
    Done,
}

/// Returns the passes that remove a few moves at every index.
fn fine_passes() -> impl Iterator<Item = Pass<()>> {
    (1..=MAX_FINE_WIDTH).rev().map(|width| Pass { stride: 1, ..Pass::forward((), width) })
}

impl Shrinking {
    /// Chooses how to shrink `finding`, the failure of the run `world`. `ending` is given for random runs only.
    pub(crate) fn new(finding: Finding, world: &World, ending: Option<Ending>, max_events: u64) -> Shrinking {
        let method = Method::Done;
        let stable_since = world.stable_since();
        let mut shrinking =
            Shrinking { finding, method, max_events, kept_steps: ending.unwrap_or_default().kept_steps, stable_since };
        // Skip an expensive run, such as a message flood: each replay takes seconds, and the fuel would
        // cover only a few.
        if Nodes::of(world).is_some_and(|nodes| nodes.fuel > MAX_FUEL / 8) {
            return shrinking;
        }
        // Prefer removing moves, which works if the failure recurs without timing. Otherwise remove the faults of a
        // random run. For a violated goal, that is valid only if the goal applies to any script (`has_general_goals`).
        let kind = shrinking.finding.kind;
        if kind == FailureKind::Safety
            && let Some(all_moves) = schedule::of(world)
            && let Some(moves) = shrinking.try_moves(&all_moves, usize::MAX)
        {
            let coarse =
                halvings(moves.len() / 2).filter(|width| *width > MAX_FINE_WIDTH).map(|width| Pass::forward((), width));
            shrinking.method = Method::Moves(moves, Shrinker::new(coarse.chain(fine_passes())));
        } else if let Some(ending) = ending
            && (kind != FailureKind::Other || (ending.has_general_goals && first_violation(world).is_some()))
        {
            shrinking.method = shrinking.begin_round();
        }
        shrinking
    }

    /// Tries one list of moves, or executes one event. Returns `false` if nothing is left to try.
    pub(crate) fn step(&mut self) -> bool {
        self.method = match std::mem::replace(&mut self.method, Method::Done) {
            Method::Moves(moves, shrinker) => self.remove_moves(moves, shrinker),
            Method::Faults { minimizer, initial_len, attempt } => self.remove_faults(minimizer, initial_len, attempt),
            Method::Done => Method::Done,
        };
        !matches!(self.method, Method::Done)
    }

    fn remove_moves(&mut self, mut moves: Schedule, mut shrinker: Shrinker<()>) -> Method {
        let Some(((), removed)) = shrinker.next(|()| moves.len(), fine_passes) else { return Method::Done };
        let mut candidate = moves.clone();
        candidate.drain(removed);
        if let Some(fewer) = self.try_moves(&candidate, moves.len()) {
            moves = fewer;
            shrinker.accept();
        }
        Method::Moves(moves, shrinker)
    }

    /// Replays `moves`. If they reproduce the failure in fewer than `len_to_beat` moves, keeps the new finding and
    /// returns the moves that were executed.
    fn try_moves(&mut self, moves: &Schedule, len_to_beat: usize) -> Option<Schedule> {
        let player = Player::play(&self.finding.recording.scenario, moves, is_unsafe)?;
        let Violation { property, line, .. } = violation(player.world())?;
        if player.played.len() >= len_to_beat || !self.may_replace_finding(property, line) {
            return None;
        }
        let finding = Attempt::finish(Recording::new(player.scenario()), self.max_events)?;
        if !self.may_replace_finding(finding.property, finding.line) {
            return None;
        }
        self.finding = finding;
        Some(player.played)
    }

    /// Returns whether a failure may replace the current one. A broken rule may replace a violated property, because
    /// rules detect a bug earlier.
    fn may_replace_finding(&self, property: &str, line: Option<u32>) -> bool {
        let is_rule = |property: &str| AnyRule::all().any(|rule| rule.name() == property);
        let current = &self.finding;
        let fails_at_source_line = current.line.is_some();
        let is_identical = property == current.property && line == current.line;
        is_identical || (is_rule(property) && !is_rule(current.property) && !fails_at_source_line)
    }

    fn begin_round(&self) -> Method {
        let scenario = self.finding.recording.scenario.clone();
        let initial_len = scenario.script.len();
        Method::Faults { minimizer: Box::new(Minimizer::new(scenario, self.kept_steps)), initial_len, attempt: None }
    }

    /// Starts the round's next candidate. If none is left, starts another round, provided that the script has shrunk.
    fn begin_candidate(&self, mut minimizer: Box<Minimizer>, initial_len: usize) -> Method {
        if let Some(scenario) = minimizer.candidate()
            && let Ok(attempt) = Attempt::new(Recording::new(scenario), self.max_events, None)
        {
            return Method::Faults { minimizer, initial_len, attempt: Some(Box::new(attempt)) };
        }
        let has_shrunk = self.finding.recording.scenario.script.len() < initial_len;
        if has_shrunk { self.begin_round() } else { Method::Done }
    }

    /// Starts the next candidate, executes one of its events, or evaluates it once it has ended.
    fn remove_faults(
        &mut self,
        mut minimizer: Box<Minimizer>,
        initial_len: usize,
        attempt: Option<Box<Attempt>>,
    ) -> Method {
        let Some(mut attempt) = attempt else { return self.begin_candidate(minimizer, initial_len) };
        if attempt.step() {
            return Method::Faults { minimizer, initial_len, attempt: Some(attempt) };
        }
        // Removing steps can postpone a fault that waits for a message, which would leave too little time for the goal.
        let has_time_for_goal = self.finding.property != GOAL || attempt.world.stable_since() <= self.stable_since;
        let current = (self.finding.property, self.finding.line);
        let reproduced =
            attempt.finding().filter(|finding| has_time_for_goal && (finding.property, finding.line) == current);
        minimizer.record(reproduced.as_ref().map(|finding| finding.recording.scenario.clone()));
        if let Some(finding) = reproduced {
            self.finding = finding;
        }
        Method::Faults { minimizer, initial_len, attempt: None }
    }

    /// Returns the shortest failure so far, cut off after its missed deadline or violated goal.
    pub(crate) fn finish(self) -> Finding {
        truncate(&self.finding, self.max_events).unwrap_or(self.finding)
    }
}

/// Returns the same failure in a run that ends earlier, if it is a missed deadline or a violated goal.
fn truncate(finding: &Finding, max_events: u64) -> Option<Finding> {
    if finding.kind != FailureKind::Progress && finding.property != GOAL {
        return None;
    }
    let mut attempt = Attempt::new(finding.recording.clone(), max_events, None).ok()?;
    while attempt.step() {}
    match finding.kind {
        FailureKind::Progress => {
            until_deadline(&attempt.world, max_events).filter(|shorter| shorter.property == finding.property)
        }
        _ => until_goal_violation(&attempt.world, max_events),
    }
}

/// Reruns `world` until just after its deadline, which spares the reader many heartbeats. Returns the failure if the
/// new run is shorter.
fn until_deadline(world: &World, max_events: u64) -> Option<Finding> {
    let mut scenario = Scenario::clone(world.scenario());
    scenario.script.retain(|step| !matches!(step.verb, Verb::Expect { .. }));
    let last_step = scenario.script.iter().filter_map(|step| step.at_us).max().unwrap_or(0);
    let stable_us = world.stable_since().max(scenario.network.gst_us).max(last_step);
    let at_us = (stable_us / 1000 + deadline_ms(world) + AFTER_DEADLINE_MS) * 1000;
    scenario.stop = Stop { at_us: Some(at_us), ..scenario.stop };
    let finding = Attempt::finish(Recording::new(scenario), max_events)?;
    (at_us < world.now()).then_some(finding)
}

/// Reruns `world` with its `expect` step moved to the millisecond after the goal is violated. Returns the failure if
/// the new run is shorter.
fn until_goal_violation(world: &World, max_events: u64) -> Option<Finding> {
    let (condition, past) = first_violation(world)?;
    let Condition::Over { from_us, .. } = condition else { return None };
    let at_us = (past.now().max(from_us) / 1000 + 1) * 1000;
    let mut scenario = Scenario::clone(world.scenario());
    let due = scenario.script.iter().take_while(|step| step.at_us.is_none_or(|at| at < at_us)).count();
    scenario.script.truncate(due);
    scenario.script.push(Step { at_us: Some(at_us), verb: Verb::Expect { condition }, optional: false });
    scenario.stop = Stop { at_us: Some(at_us), ..scenario.stop };
    let finding = Attempt::finish(Recording::new(scenario), max_events)?;
    (finding.property == GOAL && finding.events < world.events()).then_some(finding)
}
