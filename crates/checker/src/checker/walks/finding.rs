//! Turns a failing random walk into a counterexample: a list of steps, and a scenario that replays them in the
//! simulator.
//!
//! A walk fails by violating either a safety property or a *local rule*, which is a check on a single step of one node.

use super::plan::WalkConfig;
use super::shrinking::Shrinking;
use super::step::{Action, MessageName, Path, Step};
use super::walker::Walker;
use crate::checker::answer_report::describe_step;
use crate::checker::cluster::Counterexample;
use crate::checker::cluster::manual_run::{self, CounterexampleRun, ReplayError, WRITE_US, timed, untimed};
use crate::checker::cluster::trace_step::TraceStep;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::properties::{Property, Status};
use consensus_simulation::scenario::{Count, Pattern, Scenario, Stop, Verb};
use consensus_simulation::simulation::World;

/// A violation that a walk has found.
#[derive(Clone, Debug)]
pub struct Finding {
    /// The shortened walk. Its last step is the one that violates the property or breaks the local rule.
    pub counterexample: Counterexample,
    /// The explanation of the violation, from the local rule or from the simulated run, if either gives one.
    pub why: Option<String>,
    /// Whether a local rule was broken. The simulator does not check local rules, so its run may show no violation.
    pub local: bool,
    /// The scenario without its script, with the number of nodes of the counterexample.
    pub scenario: Scenario,
    /// The values that clients proposed, indexed by command number.
    pub(crate) proposals: Vec<String>,
    /// The one-based number of the failing walk.
    pub walk: u64,
    /// The number of steps in the walk before it was shortened.
    pub length: u32,
}

impl Finding {
    pub(super) fn new(config: &WalkConfig, walk: u64, shrinking: &Shrinking) -> Finding {
        // Replay the shortened walk, and turn each step into both a trace step and the script actions that cause it.
        let Shrinking { path, property, .. } = shrinking;
        let scenario = Scenario { nodes: path.nodes, seed: path.seed, script: Vec::new(), ..config.scenario.clone() };
        let mut walker = Walker::start(config, path);
        let mut script = ScriptBuilder::new(&scenario, path);
        let mut trace = Vec::with_capacity(path.steps.len());
        for (index, &step) in path.steps.iter().enumerate() {
            script.track_new_messages(&walker);
            walker.take(config, step).expect("a step that was taken before");
            let trace_step = walker.describe(step);
            script.add(&walker, step, &trace_step, &path.steps[index + 1..]);
            trace.push(trace_step);
        }

        // Only local rules explain themselves. The simulator does not check them, so it cannot confirm their violation.
        let violation = walker.violations().iter().find(|violation| violation.name == *property);
        let rule_explanation = violation.and_then(|violation| violation.why.clone());
        let expected_violation = if rule_explanation.is_some() { None } else { Some(*property) };
        let run = script.finish(expected_violation).map_err(|error| error.to_string());
        let run_explanation = run.as_ref().ok().and_then(|run| explain_violation(run, property));
        Finding {
            counterexample: Counterexample { property, trace, run },
            local: rule_explanation.is_some(),
            why: rule_explanation.or(run_explanation),
            scenario,
            proposals: walker.proposals(),
            walk,
            length: shrinking.original_length as u32,
        }
    }

    /// Describes the steps, each with the fields of its message.
    pub fn steps(&self) -> Vec<String> {
        let restarts_at_once = true;
        self.counterexample
            .trace
            .iter()
            .map(|step| describe_step(&self.scenario, restarts_at_once, &self.proposals, step))
            .collect()
    }
}

/// Returns the simulator's explanation of why `run` violates `property`.
fn explain_violation(run: &CounterexampleRun, property: &str) -> Option<String> {
    run.violated.iter().find_map(|violated| match &violated.status {
        Status::Violated { why, .. } if violated.name == property => Some(why.clone()),
        _ => None,
    })
}

/// Builds a scenario that reproduces a walk. It uses the manual scheduler, so only the script triggers events.
struct ScriptBuilder {
    run: Scenario,
    /// The messages in flight in the simulated run, oldest first, as indices into [`Walker::sent`].
    in_flight: Vec<usize>,
    /// The length of the prefix of [`Walker::sent`] that has been added to `in_flight`.
    tracked_messages: usize,
}

impl ScriptBuilder {
    fn new(scenario: &Scenario, path: &Path) -> ScriptBuilder {
        let crashes_mid_step = path.steps.iter().any(|step| step.cut.is_some());
        let run = manual_run::empty_manual_scenario(scenario, crashes_mid_step);
        ScriptBuilder { run, in_flight: Vec::new(), tracked_messages: 0 }
    }

    fn track_new_messages(&mut self, walker: &Walker) {
        self.in_flight.extend(self.tracked_messages..walker.sent().len());
        self.tracked_messages = walker.sent().len();
    }

    fn push(&mut self, verb: Verb) {
        self.run.script.push(untimed(verb));
    }

    /// Appends the script for `step`, which `walker` has just taken.
    fn add(&mut self, walker: &Walker, step: Step, trace_step: &TraceStep, later_steps: &[Step]) {
        let Step { node, action, .. } = step;
        // If a crash interrupts this step, schedule it in the middle of the first disk write that must not complete.
        let crash_us = trace_step.cut.map(|writes| self.last_event_us() + u64::from(writes) * WRITE_US + WRITE_US / 2);
        match action {
            Action::Deliver(name) => self.add_delivery(walker, node, name, later_steps),
            Action::Fire(timer) => self.push(Verb::Fire { node, timer }),
            Action::Request(_) => {
                self.push(Verb::ProposeOnce { node, value: walker.proposals().pop().unwrap_or_default() })
            }
            Action::Restart { disk_lost } => {
                self.push(Verb::Crash { node });
                self.push(Verb::Restart { node, disk_lost });
            }
        }
        if let Some(at_us) = crash_us {
            self.run.script.push(timed(at_us, Verb::Crash { node }));
            self.push(Verb::Restart { node, disk_lost: false });
        }
    }

    fn add_delivery(&mut self, walker: &Walker, node: NodeId, name: MessageName, later_steps: &[Step]) {
        let index = walker.find(node, name).expect("a message that has arrived");
        let queue_index = self.in_flight.iter().position(|other| *other == index).expect("a message in flight");

        // A script selects a message by sender, receiver and kind, so it must skip older matches.
        let older = self.in_flight[..queue_index].iter().map(|other| walker.sent()[*other]);
        let older_matches =
            older.filter(|sent| (sent.name.from, sent.envelope.to, sent.name.kind) == (name.from, node, name.kind));
        let skip = older_matches.count() as u32;
        let pattern = Pattern { from: Some(name.from), to: Some(node), kind: Some(name.kind), skip };
        self.in_flight.remove(queue_index);

        // Keep a copy in flight if a later step delivers this message again.
        if later_steps.iter().any(|later| later.node == node && later.action == Action::Deliver(name)) {
            self.push(Verb::Duplicate { pattern, count: Count::Number(1) });
            self.in_flight.push(index);
        }
        self.push(Verb::Deliver { pattern, count: Count::Number(1) });
    }

    /// Runs the script built so far. The run terminates, because timers and client retries never fire on their own.
    fn simulate(&self) -> Result<World, ReplayError> {
        manual_run::world_until(&self.run, u64::MAX)
    }

    /// Returns the time of the last event so far, in µs.
    fn last_event_us(&self) -> u64 {
        self.simulate().ok().and_then(|world| Some(world.trace().events.last()?.at)).unwrap_or(0)
    }

    /// Completes the scenario. It stops at the event that violates the property `expected_violation`, or at its last
    /// event for `None`. Fails if the simulator does not reproduce the violation.
    fn finish(mut self, expected_violation: Option<&'static str>) -> Result<CounterexampleRun, ReplayError> {
        let world = self.simulate()?;
        let violating_event = |property: &Property| match property.status {
            Status::Violated { event, .. } if Some(property.name) == expected_violation => Some(event),
            _ => None,
        };
        let events = world.properties(None).iter().find_map(violating_event).map_or(world.events(), |last| last + 1);
        self.run.stop = Stop { at_us: None, events: Some(events.into()), quiescent: false };
        let (_, violated) = manual_run::last_violation(&self.simulate()?);
        if let Some(name) = expected_violation
            && violated.iter().all(|property| property.name != name)
        {
            return Err(ReplayError::NotViolated { property: name });
        }
        Ok(CounterexampleRun { file: Some(self.run.clone()), scenario: self.run, interventions: Vec::new(), violated })
    }
}
