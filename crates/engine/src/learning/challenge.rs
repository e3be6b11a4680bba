//! Defines challenges and enforces their limits.
//!
//! In a challenge, a learner takes control of a simulated run and tries to reach a goal by *interventions*, such as
//! crashing a node or dropping a message. Some goals are impossible, and the learner wins by saying so. A *handout* is
//! the students' copy of a challenge, without the solution.
//!
//! An intervention is also called a *move*, and its kind, such as `crash`, is its *verb*. The scenario plays by itself
//! until the challenge *opens*, when the learner takes control.

mod read;

use super::error::SolutionError;
use super::help::Help;
use super::personal::Personal;
use super::solution;
use crate::session::{ScriptError, Session};
use consensus_protocols::protocol::{NodeId, SettingsError};
use consensus_simulation::properties::Assumption;
use consensus_simulation::scenario::fields::list;
use consensus_simulation::scenario::{Action, Condition, Intervention, Recording, Scenario, Scheduler, Step, Verb};

/// The fields that hold the solution or give it away. A handout has none of them.
pub const SOLUTION_FIELDS: &[&str] = &["solution", "impossible", "why", "rules", "dead_ends", "after"];

/// The name of the [`Counter`] for crashes.
const CRASH_COUNTER: &str = "crashes";

/// A goal that a learner must reach in a scenario, using only the allowed interventions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Challenge {
    /// The permanent identifier.
    pub id: String,
    /// The title shown to learners.
    pub title: String,
    /// What to do, in one or two sentences.
    pub mission: String,
    /// The run in which a person intervenes.
    pub scenario: Scenario,
    /// The verbs that are allowed.
    pub allow: Vec<&'static str>,
    /// The limits on the learner's interventions.
    pub limits: Limits,
    /// The assumptions that must not break.
    pub keep: Vec<Assumption>,
    /// Another run, which must look the same to one node.
    pub twin: Option<Twin>,
    /// If set, the learner's faults are replayed on all majority-based log protocols, and the longest stalls of two of
    /// them must differ by at least this many µs.
    pub apart_us: Option<u64>,
    /// What must hold at the end of the recording. Its durations count from the moment at which a person takes over.
    pub goal: Condition,
    /// How the challenge is won.
    pub solution: Solution,
    /// In a run of a broken variant: four rules, of which the first is the missing one. Otherwise empty.
    pub rules: Vec<String>,
    /// In an impossible challenge: explanations to choose from, of which the first is right. It can be empty.
    pub why: Vec<Explanation>,
    /// The first hint. It can be empty.
    pub hint: String,
    /// All hints, and the other help for a person who is stuck.
    pub help: Help,
    /// The takeaway, in a sentence or two, shown once the challenge is solved.
    pub after: String,
    /// The instances, if each student gets a personal one.
    pub personal: Option<Personal>,
    /// Whether this is a handout, which does not say how it is won, or whether it can be. Its `solution` has no steps.
    pub handout: bool,
}

/// A right or wrong reason why a challenge is impossible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The reason as it is offered to the learner.
    pub text: String,
    /// The reply to a person who chose it.
    pub reveal: String,
}

/// The limits of a challenge; `None` is no limit.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of interventions.
    pub interventions: Option<usize>,
    /// The maximum number of crashes.
    pub crashes: Option<usize>,
    /// The longest time that a message can be in flight, µs.
    pub late_us: Option<u64>,
}

/// A second run of the same scenario, which one node must be unable to distinguish from the learner's run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Twin {
    /// The node that must observe the same events in both runs.
    pub node: NodeId,
    /// The scenario with the steps of the other run.
    pub scenario: Scenario,
}

/// How a challenge is won.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Solution {
    /// These steps reach the goal. There can be other ways.
    Steps(Vec<Step>),
    /// No run reaches the goal, and a person wins by claiming so. `request` is the question for the checker, the text
    /// that `CheckRequest::from_json` reads.
    Impossible { request: String },
}

/// How much of a limit is used: "crashes 0 of 1".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counter {
    /// What is counted.
    pub name: &'static str,
    /// How many there are.
    pub used: usize,
    /// How many are allowed.
    pub max: usize,
}

impl Challenge {
    /// Returns the same challenge with another seed.
    pub fn with_seed(&self, seed: u64) -> Challenge {
        let mut other = self.clone();
        other.scenario.seed = seed;
        if let Some(twin) = &mut other.twin {
            twin.scenario.seed = seed;
        }
        other
    }

    /// Returns whether interventions of this kind are allowed.
    pub fn allows(&self, action: &Action) -> bool {
        self.allow.contains(&verb(action))
    }

    /// Returns why `action` is not allowed after `interventions`, or `None` if it is.
    pub fn rejection(&self, action: &Action, interventions: &[Intervention]) -> Option<String> {
        if !self.allows(action) {
            let verb = verb(action);
            return Some(format!("{verb} is not allowed in this challenge; allowed: {}", list(&self.allow)));
        }
        let is_crash = matches!(action, Action::Step(Verb::Crash { .. }));
        for Counter { name, used, max: limit } in self.counters(interventions) {
            let counts_action = name != CRASH_COUNTER || is_crash;
            if counts_action && used >= limit {
                return Some(format!("the limit of this challenge is reached: {name}, {limit} of {limit}"));
            }
        }

        let max_delay_us = self.limits.late_us?;
        if added_delay_us(action) <= max_delay_us {
            return None;
        }
        Some(format!("a message can be in flight for at most {} ms in this challenge", max_delay_us / 1000))
    }

    /// Returns the earliest event at which the learner may intervene. This is 0, unless a time window of the goal
    /// begins when the challenge opens: then the learner may not rewind and change earlier events.
    ///
    /// For example, "no leader for 2 s from the opening" must not be won by rewinding to prevent the first election.
    pub fn first_move(&self) -> u32 {
        let opening = self.scenario.opens_at_us.unwrap_or(0);
        let begins_at_opening = |part: &Condition| match part {
            Condition::Over { from_us, .. } | Condition::Lasting { from_us, .. } => {
                *from_us == opening && part.depends_on_history()
            }
            _ => false,
        };
        if opening == 0 || !self.goal.parts().into_iter().any(begins_at_opening) {
            return 0;
        }
        Session::try_new(self.scenario.clone()).map_or(0, |mut session| {
            session.advance(opening - 1);
            session.world().events()
        })
    }

    /// Says why an intervention before [`Challenge::first_move`] does not count.
    pub fn too_early(&self) -> String {
        let opens = self.scenario.opens_at_us.unwrap_or(0) / 1000;
        format!("moves begin at {opens} ms, when the challenge opens")
    }

    /// Returns how much of the limits on interventions and crashes `interventions` use.
    pub fn counters(&self, interventions: &[Intervention]) -> Vec<Counter> {
        let crashes =
            interventions.iter().filter(|intervention| matches!(intervention.action, Action::Step(Verb::Crash { .. })));
        let counters = [
            ("interventions", interventions.len(), self.limits.interventions),
            (CRASH_COUNTER, crashes.count(), self.limits.crashes),
        ];
        counters.into_iter().filter_map(|(name, used, max)| Some(Counter { name, used, max: max? })).collect()
    }

    /// Returns the run at the time at which the learner takes control.
    pub fn open(&self) -> Result<Session, SettingsError> {
        let mut session = Session::try_new(self.scenario.clone())?;
        match self.scenario.network.scheduler {
            Scheduler::Manual => session.run_pending_events(),
            Scheduler::Random | Scheduler::Adversary => session.advance(self.scenario.opens_at_us.unwrap_or(0)),
        }
        Ok(session)
    }

    /// Returns a recording of the reference solution, up to the moment at which it reaches the goal.
    pub fn solved(&self) -> Result<Recording, SolutionError> {
        if self.handout {
            return Err(SolutionError::Handout);
        }
        let Solution::Steps(steps) = &self.solution else {
            return Err(SolutionError::Impossible);
        };
        let mut session = Session::try_new(self.scenario.clone())?;
        solution::play(&mut session, steps)?;
        session.run_until(self.goal.clone());
        Ok(session.recording())
    }

    /// Checks that the reference solution passes through none of the author's dead ends. The error names the field.
    pub fn check_dead_ends(&self) -> Result<(), SolutionError> {
        if self.help.dead_ends.is_empty() || matches!(self.solution, Solution::Impossible { .. }) {
            return Ok(());
        }
        let mut session = Session::with(self.scenario.clone(), self.solved()?.interventions, Default::default())?;
        session.run_until(self.goal.clone());
        self.help.check(self.open()?.world().events(), session.world())
    }

    /// Returns a scenario in which the correct protocol goes through the same steps as `recording`. A step that is
    /// impossible there is left out.
    pub fn on_correct_protocol(recording: Recording) -> Result<Scenario, ScriptError> {
        let mut scenario = Session::as_scenario(recording)?;
        scenario.variant = "correct";
        // The text that says what to watch for describes the broken variant.
        scenario.watch.clear();
        scenario.script.iter_mut().for_each(|step| step.optional = true);
        Ok(scenario)
    }
}

/// Returns the entry of `allow` that permits `action`.
pub fn verb(action: &Action) -> &'static str {
    match action {
        Action::DeliverMessage { .. } => "deliver",
        Action::HoldMessage { .. } | Action::ReleaseMessage { .. } => "hold",
        Action::DelayMessage { .. } => "delay",
        Action::DuplicateMessage { .. } => "duplicate",
        Action::DropMessage { .. } => "drop",
        Action::TakeOver { .. } => "take-over",
        Action::Step(verb) => match verb {
            Verb::Propose { .. } | Verb::ProposeOnce { .. } => "propose",
            Verb::Crash { .. } => "crash",
            Verb::Restart { .. } => "restart",
            Verb::Pause { .. } => "pause",
            Verb::Resume { .. } => "resume",
            Verb::Partition { .. } => "partition",
            Verb::Heal => "heal",
            Verb::Cut { .. } => "cut",
            Verb::Join { .. } => "join",
            Verb::Drop { .. } => "drop",
            Verb::Duplicate { .. } => "duplicate",
            Verb::Delay { .. } => "delay",
            Verb::Slow { .. } | Verb::SlowLink { .. } => "slow",
            Verb::Skew { .. } => "skew",
            Verb::Destabilize(_) => "destabilize",
            Verb::Stabilize => "stabilize",
            Verb::StartAdversary => "start-adversary",
            Verb::StopAdversary => "stop-adversary",
            Verb::Deliver { .. } => "deliver",
            Verb::Fire { .. } => "fire",
            Verb::DisableTcp => "disable-tcp",
            Verb::FixDelay(_) => "fix-delay",
            Verb::Suspend => "suspend",
            Verb::HandBack => "hand-back",
            Verb::Settle => "settle",
            Verb::Expect { .. } => "expect",
        },
    }
}

/// Returns the delay that an action adds to a message, µs.
fn added_delay_us(action: &Action) -> u64 {
    match action {
        Action::DelayMessage { by_us, .. }
        | Action::Step(Verb::Delay { by_us, .. } | Verb::Slow { by_us, .. } | Verb::SlowLink { by_us, .. }) => *by_us,
        _ => 0,
    }
}
